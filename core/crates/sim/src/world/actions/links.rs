//! Faults of links, and their repair: settings, cuts, clogs and partitions.

use super::{LineId, Outcome};
use crate::process::NodeId;
use crate::scenario::ast::{Link, LinkSetting, MessageName, Name, Selector};
use crate::world::trace::with_link_setting;
use crate::world::{
    CLOG, CUT, HEAL, Held, Loss, NO_NODE, PARTITION, Skip, TraceEvent, TraceEventKind, World, find,
};
use alloc::vec::Vec;

impl World {
    pub(super) fn cut(&mut self, a: Name, b: Name, both: bool) -> Outcome {
        let (Some(a), Some(b)) = (find(self.names(), a), find(self.names(), b)) else {
            return Err((Skip::Nobody, None));
        };
        let mut is_new = self.kernel.links.cut(a, b);
        if both {
            is_new |= self.kernel.links.cut(b, a);
        }
        if !is_new {
            return Err((Skip::IsCut, Some(a)));
        }
        let event =
            TraceEvent { peer: b, a: u32::from(both), ..self.kernel.event(TraceEventKind::Cut, a) };
        self.record_fault(event, Some(CUT));
        self.lose_severed_flights();
        Ok(())
    }

    /// One direction of a link stops carrying one kind of message.
    pub(super) fn cut_kind(&mut self, name: &MessageName) -> Outcome {
        let (from, to, kind, _) = self.message_key(name).ok_or((Skip::Nobody, None))?;
        if self.kernel.links.kind_cuts.contains(&(from, to, kind)) {
            return Err((Skip::IsCut, Some(NodeId(from))));
        }
        self.kernel.links.kind_cuts.push((from, to, kind));
        self.kernel.digest(&kind);
        let event = self.kernel.event(TraceEventKind::Cut, NodeId(from));
        self.record_fault(
            TraceEvent { peer: NodeId(to), c: u32::from(kind) + 1, ..event },
            Some(CUT),
        );
        self.lose_severed_flights();
        Ok(())
    }

    /// Changes a link setting for the messages that are sent from now on.
    pub(super) fn change_link_setting(
        &mut self,
        link: Option<Link>,
        setting: LinkSetting,
    ) -> Outcome {
        let mut event = with_link_setting(self.kernel.event(TraceEventKind::Law, NO_NODE), setting);
        let endpoints = match link {
            None => None,
            Some(link) => {
                let endpoints = (find(self.names(), link.from), find(self.names(), link.to));
                let (Some(from), Some(to)) = endpoints else { return Err((Skip::Nobody, None)) };
                (event.node, event.peer) = (from, to);
                Some((from, to))
            }
        };
        self.kernel.links.set(endpoints, setting);
        if matches!(setting, LinkSetting::Fifo(false)) {
            self.kernel.release_unordered_flights();
        }
        self.kernel.digest(&setting);
        self.record_fault(event, None);
        Ok(())
    }

    pub(super) fn clog(&mut self, a: Name, b: Name, both: bool, span_us: Option<u64>) -> Outcome {
        let (Some(a), Some(b)) = (find(self.names(), a), find(self.names(), b)) else {
            return Err((Skip::Nobody, None));
        };
        let expiry = self.kernel.schedule_expiry(span_us);
        let directions = [(a, b), (b, a)];
        for &(from, to) in directions.iter().take(1 + usize::from(both)) {
            let clogs = &mut self.kernel.links.clogs;
            clogs.retain(|clog| (clog.0, clog.1) != (from.0, to.0));
            clogs.push((from.0, to.0, expiry));
            let event = self.kernel.event(TraceEventKind::Clog, from);
            self.record_fault(TraceEvent { peer: to, a: 1, ..event }, Some(CLOG));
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
        for &(from, to, _) in &ended {
            let event = self.kernel.event(TraceEventKind::Clog, NodeId(from));
            self.record_fault(TraceEvent { peer: NodeId(to), ..event }, Some(CLOG));
            self.kernel.release_flights(|flight| {
                (flight.from.0, flight.to.0) == (from, to) && flight.held == Some(Held::ByClog)
            });
        }
        !ended.is_empty()
    }

    /// Ends all cuts and clogs and the partition, or only the cuts and clogs between two nodes.
    pub(super) fn heal(&mut self, link: Option<(Name, Name)>) -> Outcome {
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
                let (Some(a), Some(b)) = (find(&self.names, a), find(&self.names, b)) else {
                    return Err((Skip::Nobody, None));
                };
                let had_cuts =
                    links.uncut(|from, to| [(a.0, b.0), (b.0, a.0)].contains(&(from, to)));
                let is_on_link = |clog: &(u16, u16, u32)| {
                    (clog.0, clog.1) == (a.0, b.0) || (clog.0, clog.1) == (b.0, a.0)
                };
                self.unclog(is_on_link) || had_cuts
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
            for id in self.select(selector, line) {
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
        let severed = self
            .kernel
            .find_flights(|flight| !links.carries(flight.from, flight.to, flight.face.kind));
        for slot in severed {
            self.lose(slot, Loss::Cut);
        }
    }
}
