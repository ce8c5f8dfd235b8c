//! Faults of links, and their repair: settings, cuts, clogs and partitions.

use super::{LineId, Outcome, Skipped};
use crate::language::{Link, LinkSetting, NodeName, Selector};
use crate::process::NodeId;
use crate::trace::with_link_setting;
use crate::world::{
    CLOG, CUT, HEAL, Held, Loss, NO_NODE, PARTITION, Raised, Skip, TraceEvent, TraceEventKind,
    World,
};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

impl World {
    /// The links that two names stand for. There are several if one is a design's part or region.
    fn links_between(
        &self,
        from: &NodeName,
        to: &NodeName,
    ) -> Result<Vec<(NodeId, NodeId)>, Skipped> {
        let links = self.kernel.links_between(from, to);
        if links.is_empty() { Err((Skip::Nobody, None)) } else { Ok(links) }
    }

    /// Records the fault of one link. A line raises its event only once for each sender.
    fn record_link_fault(&mut self, event: TraceEvent, raised: u8) {
        let is_repeat = self.kernel.roster().is_some()
            && self.kernel.raised.contains(&(Raised::World(raised), event.node));
        self.record_fault(event, (!is_repeat).then_some(raised));
    }

    pub(super) fn cut(&mut self, a: &NodeName, b: &NodeName, both: bool) -> Outcome {
        let links = self.links_between(a, b)?;
        let mut outcome = Err((Skip::IsCut, Some(links[0].0)));
        for (a, b) in links {
            if self.kernel.links.cut(a, b) | (both && self.kernel.links.cut(b, a)) {
                let event = self.kernel.event(TraceEventKind::Cut, a);
                self.record_link_fault(TraceEvent { peer: b, a: u32::from(both), ..event }, CUT);
                outcome = Ok(());
            }
        }
        outcome.map(|()| self.lose_severed_flights())
    }

    /// One direction of a link stops carrying one kind of message.
    pub(super) fn cut_kind(&mut self, link: &Link, name: &str) -> Outcome {
        let kinds = self.members.declaration().messages;
        let kind = kinds.iter().position(|kind| kind.name == name);
        let kind = kind.ok_or((Skip::Nobody, None))? as u8;
        let links = self.links_between(&link.from, &link.to)?;
        let mut outcome = Err((Skip::IsCut, Some(links[0].0)));
        for (from, to) in links {
            if self.kernel.links.cut_kind(from, to, kind) {
                self.kernel.digest(&kind);
                let event = self.kernel.event(TraceEventKind::Cut, from);
                self.record_link_fault(
                    TraceEvent { peer: to, c: u32::from(kind) + 1, ..event },
                    CUT,
                );
                outcome = Ok(());
            }
        }
        outcome.map(|()| self.lose_severed_flights())
    }

    /// Changes a link setting for the messages that are sent from now on.
    pub(super) fn change_link_setting(
        &mut self,
        link: Option<&Link>,
        setting: LinkSetting,
    ) -> Outcome {
        let event = with_link_setting(self.kernel.event(TraceEventKind::Law, NO_NODE), setting);
        let links = match link {
            None => alloc::vec![(NO_NODE, NO_NODE)],
            Some(link) => self.links_between(&link.from, &link.to)?,
        };
        for &ends in &links {
            self.kernel.links.set(link.map(|_| ends), setting);
        }
        if matches!(setting, LinkSetting::Fifo(false)) {
            self.kernel.release_unordered_flights();
        }
        self.kernel.digest(&setting);
        for (node, peer) in links {
            self.record_fault(TraceEvent { node, peer, ..event }, None);
        }
        Ok(())
    }

    pub(super) fn clog(
        &mut self,
        a: &NodeName,
        b: &NodeName,
        both: bool,
        span_us: Option<u64>,
    ) -> Outcome {
        let mut links = self.links_between(a, b)?;
        if both {
            links.extend(self.links_between(b, a)?);
        }
        let expiry = self.kernel.schedule_expiry(span_us);
        for (from, to) in links {
            self.kernel.links.clog(from, to, expiry);
            let event = self.kernel.event(TraceEventKind::Clog, from);
            self.record_link_fault(TraceEvent { peer: to, a: 1, ..event }, CLOG);
        }
        Ok(())
    }

    /// Ends the clogs that `matches` accepts, and releases their messages. Returns whether there
    /// were any.
    pub(in crate::world) fn unclog(&mut self, matches: impl Fn(&(u16, u16, u32)) -> bool) -> bool {
        let clogs = &mut self.kernel.links.clogs;
        let ended: Vec<(u16, u16, u32)> =
            clogs.iter().filter(|clog| matches(clog)).copied().collect();
        clogs.retain(|clog| !matches(clog));
        if ended.is_empty() {
            return false;
        }
        let held = self.kernel.flights.iter().filter(|(_, it)| it.held == Some(Held::ByClog));
        let mut held: Vec<_> =
            held.map(|(slot, it)| ((it.from.0, it.to.0), it.face.send, slot)).collect();
        held.order();
        for &(from, to, _) in &ended {
            let event = self.kernel.event(TraceEventKind::Clog, NodeId(from));
            self.record_link_fault(TraceEvent { peer: NodeId(to), ..event }, CLOG);
            let first = held.partition_point(|(link, ..)| *link < (from, to));
            for (.., slot) in held[first..].iter().take_while(|(link, ..)| *link == (from, to)) {
                self.kernel.reschedule(*slot, self.kernel.now_us);
            }
        }
        true
    }

    /// Ends all cuts and clogs and the partition, or only the cuts and clogs between two nodes.
    pub(super) fn heal(&mut self, link: Option<&(NodeName, NodeName)>) -> Outcome {
        let links = &mut self.kernel.links;
        let healed = match link {
            None => {
                let had_no_cuts = !links.has_cuts();
                links.cuts.clear();
                links.kind_cuts.clear();
                links.groups.clear();
                self.unclog(|_| true) || !had_no_cuts
            }
            Some((a, b)) => {
                let links = self.links_between(a, b)?;
                let has = |from, to| links.binary_search(&(NodeId(from), NodeId(to))).is_ok();
                let is_named = |from, to| has(from, to) || has(to, from);
                let had_cuts = self.kernel.links.uncut(is_named);
                self.unclog(|clog| is_named(clog.0, clog.1)) || had_cuts
            }
        };
        if !healed {
            return Err((Skip::Whole, None));
        }
        self.record_fault(self.kernel.event(TraceEventKind::Heal, NO_NODE), Some(HEAL));
        Ok(())
    }

    /// A node joins the first group that selects it. Servers that no group selects join the last
    /// one, and other nodes that none selects can reach everyone.
    pub(super) fn partition(&mut self, groups: &[Selector], line: LineId) -> Outcome {
        let mut group_of = alloc::vec![0u16; self.kernel.nodes.len()];
        for (group, selector) in groups.iter().enumerate() {
            for id in self.selected(selector, line) {
                if group_of[id.index()] == 0 {
                    group_of[id.index()] = group as u16 + 1;
                }
            }
        }
        for group in &mut group_of[..usize::from(self.kernel.servers)] {
            if *group == 0 {
                *group = groups.len() as u16;
            }
        }
        self.divide(group_of)
    }

    /// Cuts some nodes off from all others, in addition to any partition that is in force.
    pub(super) fn isolate(&mut self, selector: &Selector, line: LineId) -> Outcome {
        let isolated = self.selected(selector, line);
        let mut group_of = self.kernel.links.groups.clone();
        group_of.resize(self.kernel.nodes.len(), 1);
        // Each group splits in two. Users in no group go on reaching all other nodes.
        let (mut groups, mut has_new_cuts) = (Vec::new(), false);
        for (id, group) in self.kernel.ids().zip(&mut group_of) {
            let half = (*group, isolated.contains(&id));
            if half == (0, false) {
                let links = &mut self.kernel.links;
                for &node in &isolated {
                    has_new_cuts |= links.cut(id, node) | links.cut(node, id);
                }
                continue;
            }
            if !groups.contains(&half) {
                groups.push(half);
            }
            *group = groups.iter().take_while(|it| **it != half).count() as u16 + 1;
        }
        if has_new_cuts {
            // The line has an effect even if the groups stay as they are.
            self.kernel.links.groups.clear();
        }
        self.divide(group_of)
    }

    /// Replaces the partition, given each node's group.
    fn divide(&mut self, group_of: Vec<u16>) -> Outcome {
        let mut named = group_of.iter().filter(|&&group| group != 0);
        let first = named.next();
        if named.all(|group| Some(group) == first) || self.kernel.links.groups == group_of {
            return Err((Skip::NotDivided, None));
        }
        self.kernel.digest(&group_of);
        self.kernel.links.groups = group_of;
        self.record_fault(self.kernel.event(TraceEventKind::Partition, NO_NODE), Some(PARTITION));
        self.lose_severed_flights();
        Ok(())
    }

    /// Loses the messages in flight on links that no longer carry them.
    pub(in crate::world) fn lose_severed_flights(&mut self) {
        let links = &self.kernel.links;
        let severed = self.kernel.find_flights(|flight| {
            let is_spared = flight.held == Some(Held::ByLine)
                && (links.spares_held || links.copied.contains(&flight.face.send));
            !is_spared && !links.carries(flight.from, flight.to, flight.face.kind)
        });
        for slot in severed {
            self.lose(slot, Loss::Cut);
        }
    }
}
