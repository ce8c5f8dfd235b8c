//! Explains why an operation has no reply: which logs and disks have it, and what the leader is
//! waiting for.

use super::{View, joint_requirement, leader, running, server};
use crate::common::explain::waiting::{self, Asking};
use crate::process::{NodeId, RequestId};
use crate::raft::message::{Message, Outcome};
use crate::raft::server::Role;
use crate::raft::{Kind, Node, Rule, Server, Timer};
use crate::world::{Location, Reason, Transit};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The reasons why the request has no reply, or none if it has one.
pub fn why_none(view: &View, id: RequestId) -> Vec<Reason> {
    let client = match view.process(id.client) {
        Some(Node::Client(client)) if view.has_started(id) => client,
        _ => return view.unanswered(id),
    };
    let Some((leads, of)) = leader(view) else {
        let sentence = "There is no leader that can commit it.".into();
        let mut because = alloc::vec![Reason::new(sentence, "Raft §5.3")];
        because.extend(held_by_followers(view, id, None));
        because.extend(super::leader::why_none(view).into_iter().take(1));
        return because;
    };
    if let Some(index) = index_of(of, id) {
        if index > of.commit_index {
            return Entry { view, leads, of, index }.why_uncommitted();
        }
        return waiting::answer_is_lost(view, client, id, leads, Kind::Reply.index());
    }
    if of.sessions.get(&id.client).is_some_and(|(last, _)| *last >= id.number) {
        return waiting::answer_is_lost(view, client, id, leads, Kind::Reply.index());
    }
    if let Some(because) = why_read_waits(view, leads, of, id) {
        return because;
    }
    let mut because = Vec::new();
    if let Some(target) = of.transfer_target() {
        let (leads, target) = (view.name(leads), view.name(target));
        let sentence =
            format!("{leads} is transferring leadership to {target} and is not taking commands.");
        because.push(Reason::new(sentence, "Raft dissertation §3.10"));
    }
    because.extend(held_by_followers(view, id, Some((leads, of))));
    let asking = Asking {
        id,
        leads,
        ask: Kind::Request.index(),
        reply: Kind::Reply.index(),
        elsewhere: Some(Kind::Redirect.index()),
    };
    because.extend(asking.why(view, client));
    because
}

/// The highest index at which the server's log has the request.
fn index_of(server: &Server, id: RequestId) -> Option<u64> {
    let holds = |index: &u64| {
        let entry = server.log.get(*index);
        entry.and_then(|entry| entry.command()).is_some_and(|(known, _)| known == id)
    };
    (server.log.base() + 1..=server.log.last_index()).rev().find(holds)
}

/// Names the servers that have the request in their logs, when the leader does not.
fn held_by_followers(
    view: &View,
    id: RequestId,
    leader: Option<(NodeId, &Server)>,
) -> Option<Reason> {
    let has = |(_, server): &(NodeId, &Server)| index_of(server, id).is_some();
    let holders: Vec<NodeId> = running(view).filter(has).map(|(id, _)| id).collect();
    if holders.is_empty() {
        return None;
    }
    let whose = view.list(holders.iter().copied());
    let logs = if holders.len() == 1 { "the log" } else { "the logs" };
    Some(match leader {
        None => {
            Reason::new(format!("It is in {logs} of {whose}, but is not committed."), "Raft §5.3")
        }
        Some((leads, of)) => {
            let (leads, term) = (view.name(leads), of.current_term);
            let sentence = format!(
                "It is in {logs} of {whose}, but {leads} leads term {term} without it and will \
                 overwrite it."
            );
            Reason::new(sentence, "Raft §5.3")
        }
    })
}

/// Explains a pending read that bypasses the log.
fn why_read_waits(view: &View, leads: NodeId, of: &Server, id: RequestId) -> Option<Vec<Reason>> {
    let (index, confirmed) = of.reads.waits_for(id)?;
    let name = view.name(leads);
    Some(alloc::vec![if confirmed {
        let sentence = format!(
            "{name} can answer the read once it has applied index {index}. So far it has applied \
             up to index {}.",
            of.last_applied
        );
        Reason::new(sentence, "Raft dissertation §6.4")
    } else {
        let sentence = format!(
            "{name} has the read and is waiting for a majority to confirm that it still leads."
        );
        Reason::new(sentence, "Raft dissertation §6.4")
    }])
}

/// An entry of the leader's log that is not committed.
struct Entry<'a> {
    view: &'a View<'a>,
    leads: NodeId,
    of: &'a Server,
    index: u64,
}

impl Entry<'_> {
    fn term(&self) -> u64 {
        self.of.log.term_at(self.index).unwrap_or(0)
    }

    /// Whether the server's log has this entry.
    fn is_in_log(&self, server: &Server) -> bool {
        server.log.term_at(self.index) == Some(self.term())
    }

    /// Whether the server has synced this entry, according to its disk.
    fn is_stored(&self, id: NodeId) -> bool {
        let Some(server) = server(self.view, id) else { return false };
        self.is_in_log(server) && server.log.durable_index(self.view.durable(id)) >= self.index
    }

    /// Whether the leader knows that a server has it on its disk.
    fn is_acknowledged(&self, id: NodeId) -> bool {
        let Role::Leader(all) = &self.of.role else { return false };
        all.get(id.index()).is_some_and(|progress| progress.matched >= self.index)
            && !self.is_forgotten(id)
    }

    /// Whether a server has lost what it had acknowledged.
    fn is_forgotten(&self, id: NodeId) -> bool {
        server(self.view, id).is_some_and(|server| self.of.has_lost_acked_entries(id, server))
    }

    fn why_uncommitted(&self) -> Vec<Reason> {
        let Entry { view, leads, of, index } = self;
        let (name, term) = (view.name(*leads), self.term());
        let configuration = of.configuration();
        let everyone = configuration.everyone();
        let voters = || everyone.iter().copied().filter(|&voter| configuration.votes(voter));
        let stored: Vec<NodeId> = voters().filter(|&voter| self.is_stored(voter)).collect();
        let need = of.quorum(configuration.voting());
        let subject = format!("{name}'s entry at index {index}, from term {term}");
        if of.has_quorum(|voter| self.is_acknowledged(voter)) {
            let sentence = format!(
                "{subject}, is on a majority of the disks, but it can only commit together with an \
                 entry from the current term, {}.",
                of.current_term
            );
            let mut because = alloc::vec![Reason::new(sentence, "Raft §5.4.2")];
            because.push(self.own_entry());
            return because;
        }
        let on = match stored.len() {
            0 => "is not on any disk yet".into(),
            1 => format!("is only on {}'s disk", view.list(stored.iter().copied())),
            _ => format!("is on the disks of {}", view.list(stored.iter().copied())),
        };
        let sentence = match (joint_requirement(of), stored.len()) {
            (Some(each), _) => format!("{subject}, {on}. It needs {each}."),
            (None, few) if few < need => {
                format!("{subject}, {on}. It has {few} of the {need} copies that it needs.")
            }
            _ => format!("{subject}, {on}. {name} needs acknowledgements from {need} servers."),
        };
        let mut because = alloc::vec![Reason::new(sentence, "Raft §5.3")];
        let obstacles: Vec<(NodeId, Obstacle)> =
            voters().filter_map(|voter| Some((voter, self.obstacle(voter)?))).collect();
        because.extend(Reason::grouped(&obstacles, |obstacle, voters| {
            self.describe_obstacle(obstacle, &voters)
        }));
        because
    }

    /// Describes the current-term entry that the leader must commit first.
    fn own_entry(&self) -> Reason {
        let Entry { view, leads, of, .. } = self;
        let (name, term) = (view.name(*leads), of.current_term);
        let own = of.log.range_of(term).map(|(first, _)| first);
        match own {
            None if !of.config.rules.is_on(Rule::CommitOwnTerm) => {
                Reason::new(format!("{name} has not counted it yet."), "Raft §5.3")
            }
            None => {
                let sentence = format!("{name} has no entry from term {term} yet.");
                Reason::new(sentence, "Raft §8")
            }
            Some(first) => {
                let on: Vec<NodeId> = running(view)
                    .filter(|(id, server)| {
                        server.log.term_at(first) == Some(term)
                            && server.log.durable_index(view.durable(*id)) >= first
                    })
                    .map(|(id, _)| id)
                    .collect();
                let disks = match on.len() {
                    0 => "no disk yet".into(),
                    _ => format!("the disks of {}", view.list(on)),
                };
                let sentence =
                    format!("Its first entry from term {term}, at index {first}, is on {disks}.");
                Reason::new(sentence, "Raft §5.4.2")
            }
        }
    }

    /// Whether the leader does not know yet how far a voter's log agrees with its own.
    fn is_probing(&self, id: NodeId) -> bool {
        let Role::Leader(all) = &self.of.role else { return false };
        all.get(id.index()).is_some_and(|progress| progress.probing)
    }

    /// Where the message that carries this entry to a voter is, if it is still going to arrive.
    fn coming(&self, id: NodeId) -> Option<Transit> {
        let carries = |message: &Message| match message {
            Message::AppendEntries(append) => {
                let last = append.prev_index + append.entries.len() as u64;
                (append.prev_index + 1..=last).contains(&self.index)
            }
            _ => false,
        };
        match self.view.locate(self.leads, id, &carries)? {
            Location::Inbox | Location::Link | Location::Held => Some(Transit::Sent),
            Location::Sender | Location::Disk => Some(Transit::Unsent),
            Location::Lost | Location::Gone => None,
        }
    }

    /// Why the leader does not count a voter for this entry, or `None` if it does.
    fn obstacle(&self, id: NodeId) -> Option<Obstacle> {
        let Entry { view, leads, of, index } = self;
        if self.is_acknowledged(id) || id == *leads && self.is_stored(id) {
            return None;
        }
        let cause = view.why_unreachable(*leads, id);
        if self.is_stored(id) {
            let is = |message: &Message| match message {
                Message::Appended(it) => {
                    matches!(it.outcome, Outcome::Stored(last) if last >= *index)
                }
                Message::Installed(it) => it.done && it.last_index >= *index,
                _ => false,
            };
            if let Some(coming) = view.in_transit_if(id, *leads, &is) {
                return Some(Obstacle::AckInTransit(coming));
            }
            return Some(match cause {
                Some(cause) => Obstacle::StoredButUnreachable(cause),
                // The voter is busy, and has not yet handled the completion of its sync.
                None if view.locate(id, *leads, &is) == Some(Location::Disk) => {
                    Obstacle::AckInTransit(Transit::Unsent)
                }
                None if self.is_probing(id) => Obstacle::Probing,
                None => Obstacle::AckMissing,
            });
        }
        if let Some(cause) = cause {
            return Some(Obstacle::Unreachable(cause));
        }
        if self.is_forgotten(id) {
            return Some(Obstacle::Forgotten);
        }
        if self.is_in_log(server(view, id)?) {
            return Some(Obstacle::Disk);
        }
        let Role::Leader(all) = &of.role else { return None };
        let progress = all.get(id.index())?;
        Some(if progress.snapshot.is_some() {
            Obstacle::Snapshot
        } else if self.is_probing(id) {
            Obstacle::Probing
        } else if progress.next <= *index {
            let in_flight = progress.next - 1 - progress.matched;
            let is_full = in_flight >= of.config.in_flight;
            if is_full { Obstacle::Window(progress.matched) } else { Obstacle::Batching }
        } else if let Some(coming) = self.coming(id) {
            Obstacle::EntryInTransit(coming)
        } else if view.in_transit(id, *leads, &[Kind::Refused.index()]).is_some() {
            Obstacle::Refused
        } else {
            Obstacle::Lost
        })
    }

    fn describe_obstacle(&self, obstacle: &Obstacle, voters: &[NodeId]) -> Reason {
        let Entry { view, leads, .. } = self;
        let (names, leads_name) = (view.list(voters.iter().copied()), view.name(*leads));
        let many = voters.len() > 1;
        let (sentence, source) = match obstacle {
            Obstacle::AckInTransit(Transit::Unsent) if many => {
                (format!("{names} have not sent their acknowledgements yet."), "Raft §5.3")
            }
            Obstacle::AckInTransit(Transit::Sent) if many => {
                (format!("The acknowledgements from {names} are on their way."), "Raft §5.3")
            }
            Obstacle::AckInTransit(coming) => {
                (format!("The acknowledgement from {names} is {coming}."), "Raft §5.3")
            }
            Obstacle::StoredButUnreachable(cause) => {
                (format!("{names} has stored it, but {cause}."), "")
            }
            Obstacle::AckMissing => {
                let sentence = format!(
                    "{leads_name} has not heard that {names} stored it, and no acknowledgement is \
                     on its way."
                );
                (sentence, "Raft §5.3")
            }
            Obstacle::Unreachable(cause) => return Reason::unreachable(cause),
            Obstacle::Forgotten => {
                let have = if many { "have" } else { "has" };
                let sentence = format!(
                    "{names} {have} lost acknowledged entries, which {leads_name} will not send \
                     again in this term."
                );
                (sentence, "")
            }
            Obstacle::Disk if many => {
                (format!("{names} have it, but not yet on their disks."), "Raft figure 2")
            }
            Obstacle::Disk => {
                (format!("{names} has it, but not yet on its disk."), "Raft figure 2")
            }
            Obstacle::Snapshot => (format!("A snapshot has to reach {names} first."), "Raft §7"),
            Obstacle::Probing => {
                let sentence = format!(
                    "{leads_name} must first find out how much of its log is already on {names}."
                );
                (sentence, "Raft §5.3")
            }
            Obstacle::Window(matched) => {
                let sentence = format!(
                    "{names} acknowledged up to index {matched}, and the in-flight limit is \
                     reached."
                );
                (sentence, "Raft dissertation §10.2.2")
            }
            Obstacle::Batching => {
                let gather = self.of.config.gather;
                let sentence = format!(
                    "It will be sent once earlier entries are acknowledged by {names}, or once \
                     {gather} entries are waiting."
                );
                (sentence, "")
            }
            Obstacle::EntryInTransit(coming) => (format!("It is {coming} to {names}."), ""),
            Obstacle::Refused => {
                let lack = if many { "lack" } else { "lacks" };
                let sentence = format!(
                    "{names} {lack} an earlier entry, and {leads_name} is about to find that out."
                );
                (sentence, "Raft §5.3")
            }
            Obstacle::Lost => {
                let again = view.due_in(*leads, Timer::Heartbeat);
                let sentence = format!(
                    "The message to {names} was lost. {leads_name} checks for missing \
                     acknowledgements {again}."
                );
                (sentence, "Raft §5.3")
            }
        };
        Reason::new(sentence, source)
    }
}

/// Why a leader does not count a voter for an entry.
#[derive(PartialEq)]
enum Obstacle {
    /// The entry is stored, and the acknowledgement is on its way.
    AckInTransit(Transit),
    /// The entry is stored, but the voter and the leader cannot reach each other.
    StoredButUnreachable(String),
    /// The entry is stored, but no acknowledgement is on its way.
    AckMissing,
    /// The voter and the leader cannot reach each other.
    Unreachable(String),
    /// The voter has lost what it had acknowledged.
    Forgotten,
    /// The voter has not synced the entry yet.
    Disk,
    /// The voter needs a snapshot first.
    Snapshot,
    /// The leader is still looking for the last index at which the logs match.
    Probing,
    /// The in-flight limit is reached. Holds the voter's matchIndex.
    Window(u64),
    /// The leader is waiting for a full batch, because earlier entries are still in flight.
    Batching,
    /// The entry is on its way.
    EntryInTransit(Transit),
    /// The entry overtook an earlier one, and was refused.
    Refused,
    /// The message with the entry was lost.
    Lost,
}
