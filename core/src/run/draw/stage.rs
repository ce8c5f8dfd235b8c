//! Builds the stage: the nodes, links and messages as they are at the cursor, ready to be drawn.

use super::lost_entries;
use crate::check::Violation;
use crate::declare::Family;
use crate::diagram::Diagram;
use crate::process::{NodeId, Role};
use crate::run::Run;
use crate::run::explain::active_faults;
use crate::view::{
    Accused, Flight as Fate, MessageView, NodeFault, NodeView, StageView, Status, TimerView,
    recent_losses,
};
use crate::world::{Cause, Flight, Held, TimerSlot, TraceEvent};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// No log table shows more than this many entries from the end of a log.
const SHOWN_CELLS_MAX: usize = 64;
const ACCUSED_CELLS_MAX: usize = 2_000;

#[doc(hidden)]
impl Run {
    /// The nodes, links and messages at the cursor, ready to be drawn.
    pub fn stage(&self) -> StageView {
        self.stage_with(self.messages(), &|_| true)
    }

    /// Like [`stage`](Run::stage), but without messages if the diagram shows flows instead.
    pub fn stage_for(&self, diagram: &Diagram) -> StageView {
        self.stage_with_logs(diagram, &|_| true)
    }

    /// The same with the logs of only some nodes, because those take most of the time.
    pub(crate) fn stage_with_logs(
        &self,
        diagram: &Diagram,
        of: &dyn Fn(NodeId) -> bool,
    ) -> StageView {
        self.stage_with(if diagram.shows_messages() { self.messages() } else { Vec::new() }, of)
    }

    fn stage_with(
        &self,
        messages: Vec<MessageView>,
        has_log: &dyn Fn(NodeId) -> bool,
    ) -> StageView {
        let world = &self.world;
        let kernel = &world.kernel;
        let groups = &kernel.links.groups;
        let group_count = groups.iter().copied().max().unwrap_or(0);
        let members_of = |group: u16| {
            let of = (0..groups.len() as u16).filter(|&id| groups[usize::from(id)] == group);
            of.collect::<Vec<u16>>()
        };
        let declaration = self.declaration();
        let rack_note = match (declaration.epoch, declaration.service_epoch) {
            _ if !self.counts_epochs() => String::new(),
            (epoch, "") => format!("numbers are {epoch}s"),
            (epoch, other) => {
                format!("numbers are {epoch}s; for {} they are {other}s", declaration.service(0))
            }
        };
        StageView {
            time_us: self.now_us,
            nodes: kernel.ids().map(|id| self.node_view(id, has_log(id))).collect(),
            rack: declaration.rack.to_string(),
            rack_note,
            committed: world.members.committed(),
            groups: (1..=group_count).map(members_of).filter(|group| !group.is_empty()).collect(),
            cuts: kernel.links.cuts.to_vec(),
            clogs: kernel.links.clogs.iter().map(|clog| (clog.0, clog.1)).collect(),
            laws: active_faults::link_overrides(&kernel.links, declaration),
            messages,
            ghosts: self.lost_entries(),
            accused: self.accused(),
            moved: Vec::new(),
        }
    }

    /// Whether the protocol counts epochs with these settings. This never changes during a run.
    pub(in crate::run) fn counts_epochs(&self) -> bool {
        let declaration = self.declaration();
        let counted = declaration.counted;
        !declaration.epoch.is_empty() && self.scenario.meets(counted, declaration)
    }

    fn node_view(&self, id: NodeId, has_log: bool) -> NodeView {
        let kernel = &self.world.kernel;
        let declaration = self.declaration();
        let node = kernel.node(id);
        let status = node.effective_status();
        let reported = self.world.members.status(id).filter(|_| status != Status::Down);
        let summary = self.world.members.summary(id).filter(|_| status != Status::Down);
        let is_client = kernel.is_client(id);
        let resting = match node.role {
            Role::Server => declaration.states[0].family,
            Role::Service => Family::Store,
            Role::Client => Family::Client,
        };
        let family = match reported {
            Some(reported) if !is_client => self.world.family(reported.state),
            _ => resting,
        };
        let role = match reported {
            Some(reported) if declaration.states[usize::from(reported.state)].shown => {
                let word = declaration.states[usize::from(reported.state)].name;
                let lacks_quorum = family == Family::Leads
                    && !declaration.runs_designs()
                    && !self.reaches_quorum(id);
                if lacks_quorum { format!("{word}, cannot commit") } else { word.to_string() }
            }
            _ => String::new(),
        };
        let epoch = reported.map_or_default(|reported| reported.epoch);
        let word = self.epoch_word(node.role);
        // A user's program has no known epoch until it reports one.
        let is_known = epoch > 0 || !declaration.has_guests();
        let counts = !is_client && is_known && self.counts_epochs();
        let epoch_label = if counts { format!("{word} {epoch}") } else { String::new() };
        let timer = summary.as_ref().and_then(|summary| summary.arc).and_then(|slot| {
            // A suspended machine's clock is stopped, so none of its timers runs.
            let runs = |timer: &&TimerSlot| timer.armed && !node.clock.is_stopped();
            let timer = node.timers.get(usize::from(slot)).filter(runs)?;
            let due_us = node.clock.due_us(timer.deadline_us);
            Some(TimerView { since_us: timer.since_us, due_us })
        });
        let history = self.world.members.history();
        let last = if is_client {
            history.iter().rev().find(|operation| operation.id.client == id)
        } else {
            None
        };
        // A client that is down waits for nothing, though its operation stays open.
        let waits = |operation: &&crate::world::Operation| {
            operation.returned_us.is_none() && !operation.given_up
        };
        let open = last.filter(waits).filter(|_| status != Status::Down);
        // The table shows the index that a violation names, however long the log is.
        let is_accused = self
            .violations()
            .first()
            .is_some_and(|it| it.time_us == self.now_us && !it.cells.is_empty());
        let cells_max = if is_accused { ACCUSED_CELLS_MAX } else { SHOWN_CELLS_MAX };
        let cells = has_log.then(|| lost_entries::cells_of(&self.world, id, cells_max));
        let cells = cells.unwrap_or_default();
        let machine = summary.as_ref().map_or_default(|summary| summary.state.clone());
        let mut ails = active_faults::on_node(node, kernel.now_us);
        let note = (status == Status::Down).then(|| self.world.members.note_while_down(id));
        ails.extend(note.flatten().map(|words| NodeFault { fault: "", words: words.into() }));
        NodeView {
            name: self.names[id.index()].clone(),
            status,
            ails,
            family,
            role,
            epoch,
            epoch_label,
            timer,
            votes: summary.and_then(|summary| summary.votes),
            first: cells.first,
            cells: cells.cells,
            state: last.map_or(machine, |operation| operation.request.clone()),
            waiting_since_us: open.map(|operation| operation.invoked_us),
            answer: last.map_or_default(|operation| operation.answer.clone()),
        }
    }

    fn messages(&self) -> Vec<MessageView> {
        let mut views: Vec<MessageView> =
            self.world.kernel.flights().map(|flight| self.message_view(flight)).collect();
        for (id, event) in recent_losses(self.events().iter(), self.now_us) {
            views.extend(self.lost_view(self.id_at(id), event));
        }
        views.order_by_key(|view| view.id);
        views
    }

    fn message_view(&self, flight: &Flight) -> MessageView {
        let kind = self.declaration().messages[usize::from(flight.face.kind)];
        let fate = match (flight.held, flight.lost) {
            (Some(Held::ByLine), _) => Fate::Held,
            (Some(_), _) => Fate::Waits,
            (None, Some(_)) => Fate::Lost,
            // It is overdue, so something is holding it back.
            (None, None) if flight.planned_us < self.now_us => Fate::Waits,
            (None, None) => Fate::Arrives,
        };
        MessageView {
            id: flight.face.send,
            from: flight.from.0,
            to: flight.to.0,
            kind: flight.face.kind,
            sign: kind.sign,
            epoch: flight.face.epoch,
            number: flight.face.number,
            sent_us: flight.sent_us,
            planned_us: flight.planned_us,
            until_us: flight.until_us,
            flight: fate,
        }
    }

    fn lost_view(&self, id: u32, lost: &TraceEvent) -> Option<MessageView> {
        let sent = self.events().get(lost.cause as usize)?;
        let kind = self.declaration().messages[usize::from(sent.sub)];
        Some(MessageView {
            id,
            from: sent.node.0,
            to: sent.peer.0,
            kind: sent.sub,
            sign: kind.sign,
            epoch: u64::from(sent.a),
            number: u64::from(sent.b),
            sent_us: sent.time_us,
            planned_us: sent.time_us + u64::from(lost.b),
            until_us: lost.time_us,
            flight: Fate::Lost,
        })
    }

    /// The first violation up to the cursor, with the protocol's explanation of its cause.
    pub fn violation(&self) -> Option<(&Violation, Cause)> {
        let violation = self.violations().first()?;
        Some((violation, self.explain(violation)))
    }

    /// The nodes and log entries to highlight while the cursor is at the first violation.
    fn accused(&self) -> Option<Accused> {
        let violation = self.violations().first().filter(|it| it.time_us == self.now_us)?;
        Some(Accused {
            nodes: violation.nodes.iter().map(|node| node.0).collect(),
            cells: violation.cells.iter().map(|&(node, index)| (node.0, index)).collect(),
            arrows: self.explain(violation).arrows,
        })
    }

    /// A one-line summary, such as "Raft with a bug · 5 nodes · seed 7".
    pub fn subtitle(&self) -> String {
        let scenario = &self.scenario;
        // The bugs are not named here, because the scenario names them.
        let with = match scenario.bugs().len() {
            0 => "",
            1 => " with a bug",
            _ => " with bugs",
        };
        let title = self.declaration().title;
        if self.declaration().runs_designs() {
            return format!("{title}{with} · seed {}", scenario.seed());
        }
        let nodes = scenario.nodes();
        let plural = if nodes == 1 { "" } else { "s" };
        format!("{title}{with} · {nodes} node{plural} · seed {}", scenario.seed())
    }

    /// The midpoint of the network's latency range, in µs. It sets a player's default pace.
    pub fn median_flight_us(&self) -> u64 {
        let (range, _) = self.world.kernel.links.laws.latency;
        ((range.low + range.high) / 2).max(1)
    }
}

impl Run {
    /// What the protocol calls the epoch of a node with this role, such as "term".
    pub(in crate::run) fn epoch_word(&self, role: Role) -> &'static str {
        let declaration = self.declaration();
        match role {
            Role::Service if !declaration.service_epoch.is_empty() => declaration.service_epoch,
            _ => declaration.epoch,
        }
    }
}
