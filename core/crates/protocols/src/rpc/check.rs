//! The checks. The servers' disks show how often each operation has taken effect, and the clients
//! show what it returned.

use super::compatibility::Compatibility;
use super::declare::{Event, Invariant};
use super::{Call, Node, Record, Total};
use crate::common::checks::deferred::Deferred;
use crate::kit::*;
use alloc::collections::BTreeSet;
use alloc::{format, vec};
use litemap::LiteMap;

/// One operation at its server.
#[derive(Clone, Debug, Default)]
struct Traced {
    /// The counter's value after each execution. Effects lost in a crash are removed.
    totals: Vec<Total>,
    /// An effect was written at some point, even if a crash has since lost it.
    has_written: bool,
    is_answered: bool,
}

impl Traced {
    fn is_lost(&self) -> bool {
        self.is_answered && self.has_written && self.totals.is_empty()
    }
}

/// The checker's record of one server.
#[derive(Clone, Debug, Default)]
struct Log {
    /// By client, then request number.
    operations: LiteMap<NodeId, Chunked<Traced>>,
    /// Each effect that has not been lost, with the counter after it, in the order of the disk.
    effects: Chunked<(RequestId, Total)>,
    /// The operations that have ever lost an effect.
    erased: BTreeSet<RequestId>,
    /// The counter after each effect that repeated an earlier one.
    repeats: BTreeSet<u64>,
    /// Answered operations that a crash has erased. They are reported when the server restarts.
    lost: Deferred,
    /// The clients that have a key in its table, if that can overflow.
    keys: Vec<NodeId>,
    /// For each client that has lost its key that way, the operation that took its place.
    evictors: LiteMap<NodeId, RequestId>,
}

impl Log {
    /// Compares the table after an operation's effect with the one before.
    fn note_evictions(&mut self, id: RequestId, keys: Vec<NodeId>) {
        for client in self.keys.iter().filter(|it| !keys.contains(it)) {
            self.evictors.insert(*client, id);
        }
        self.keys = keys;
        self.evictors.remove(&id.client);
    }

    fn update<T>(&mut self, id: RequestId, change: impl FnOnce(&mut Traced) -> T) -> T {
        let operations = self.operations.entry(id.client).or_default();
        while operations.len() as u64 <= id.number {
            operations.push(Traced::default());
        }
        change(operations.get_mut(id.number as usize).expect("it was just added"))
    }

    /// Notes an effect, and returns how many its operation now has.
    fn add_effect(&mut self, id: RequestId, total: Total) -> usize {
        let times = self.update(id, |traced| {
            traced.has_written = true;
            traced.totals.push(total);
            traced.totals.len()
        });
        if times > 1 {
            self.repeats.insert(total.0);
        }
        self.effects.push((id, total));
        times
    }

    /// Forgets the effects after the first `kept`.
    fn erase_effects(&mut self, kept: usize) {
        for index in (kept..self.effects.len()).rev() {
            let Some(&(id, total)) = self.effects.get(index) else { continue };
            if self.update(id, |traced| traced.totals.pop().is_some() && !traced.totals.is_empty())
            {
                self.repeats.remove(&total.0);
            }
            self.erased.insert(id);
        }
        self.effects.truncate(kept);
    }
}

/// How often each operation has taken effect, and which have been answered.
#[derive(Clone, Debug)]
pub struct Invariants {
    servers: Vec<Log>,
    client_names: ClientNames,
    examined: Examined,
    /// A client got a reply to an addition that no server has executed.
    has_foreign_reply: bool,
    compatibility: Compatibility,
}

/// Such as "c2's operation 7".
fn operation_name(id: RequestId, clients: &ClientNames) -> String {
    format!("{}'s operation {}", clients.of(id.client), id.number)
}

fn lost_effect(id: RequestId, server: NodeId, clients: &ClientNames) -> Finding {
    let (operation, name) = (operation_name(id, clients), server_name(server));
    let statement = format!("{operation} was confirmed, but {name} has lost its effect.");
    Invariant::AtLeastOnce
        .finding(server, statement)
        .operation(id)
        .cite(Event::Execute.cited().at(server).peer(id.client).index(id.number))
}

impl Invariants {
    /// Fails if a server has lost an answered operation, and has not restarted.
    pub(super) fn judgement(&self, check: u8) -> Result<Judgement, Finding> {
        self.servers.iter().try_for_each(|log| log.lost.ensure_none(check))?;
        Ok(match Invariant::at(check) {
            Some(Invariant::AtMostOnce) => self.examined.judgement(check, "effect", "effects"),
            Some(Invariant::AtLeastOnce) if self.has_foreign_reply => {
                Judgement::not_judged("a client got the reply to another operation")
            }
            Some(Invariant::AtLeastOnce) => {
                self.examined.judgement(check, "answered addition", "answered additions")
            }
            Some(Invariant::Accepted | Invariant::SameMeaning) => self.examined.judgement(
                check,
                "request of the other version",
                "requests of the other version",
            ),
            Some(Invariant::FieldsSurvive) => {
                self.examined.judgement(check, "tip before an upgrade", "tips before an upgrade")
            }
            _ => self.examined.judgement(check, "reply", "replies"),
        })
    }

    /// Whether the effect that left this total repeated an earlier effect of the same operation.
    pub(super) fn is_repeat(&self, server: NodeId, total: Total) -> bool {
        self.servers.get(server.index()).is_some_and(|log| log.repeats.contains(&total.0))
    }

    /// Whether any effect on this server repeated an earlier one.
    pub(super) fn has_repeats(&self, server: NodeId) -> bool {
        self.servers.get(server.index()).is_some_and(|log| !log.repeats.is_empty())
    }

    fn executed(&mut self, server: NodeId, id: RequestId, total: Total) -> Option<Finding> {
        self.examined.note(Invariant::AtMostOnce.index());
        let often = match self.servers[server.index()].add_effect(id, total) {
            1 => return None,
            2 => "twice".into(),
            times => format!("{times} times"),
        };
        let (operation, name) = (operation_name(id, &self.client_names), server_name(server));
        let statement = format!("{operation} has taken effect {often} on {name}.");
        let execution =
            |id: RequestId| Event::Execute.cited().at(server).peer(id.client).index(id.number);
        let finding = Invariant::AtMostOnce.finding(server, statement).operation(id);
        let own = self.client_names.of(id.client);
        let first = format!("{name} executes {own}'s request.");
        let finding = finding.cite_as(execution(id).previous(), first).cite(execution(id));
        let Some(&evictor) = self.servers[server.index()].evictors.get(&id.client) else {
            return Some(finding);
        };
        let other = self.client_names.of(evictor.client);
        let eviction = format!(
            "{name} executes {other}'s request. Its table is full, so it evicts {own}'s key."
        );
        Some(finding.cite_as(execution(evictor), eviction))
    }

    fn answered(
        &mut self,
        server: NodeId,
        id: RequestId,
        (is_read, total): (bool, Total),
        found: &mut Findings,
    ) {
        let clients = &self.client_names;
        let Some(log) = self.servers.get_mut(server.index()) else { return };
        self.examined.note(Invariant::OwnAnswer.index());
        self.examined.add(Invariant::AtLeastOnce.index(), (!is_read).into());
        let traced = log.update(id, |traced| {
            traced.is_answered = true;
            traced.clone()
        });
        found.extend(traced.is_lost().then(|| lost_effect(id, server, clients)));
        let wrong = if traced.totals.contains(&total) {
            return;
        } else if traced.has_written {
            "no stored effect matches"
        } else if traced.totals.is_empty() {
            self.has_foreign_reply |= !is_read;
            "it was never executed"
        } else {
            "it read another value"
        };
        let statement = format!("{} returned {total}, but {wrong}.", operation_name(id, clients));
        found.push(Invariant::OwnAnswer.finding(id.client, statement).value(total).operation(id));
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let servers = vec![Log::default(); servers.into()];
        let (examined, compatibility) = Default::default();
        let client_names = ClientNames::default();
        Invariants { servers, client_names, examined, has_foreign_reply: false, compatibility }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        if let Node::Server(server) = process {
            self.compatibility.booted(node, server, records);
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.client_names.clone_from(kernel.client_names());
        if let Some(log) = self.servers.get_mut(node.index()) {
            log.lost.report(found);
        }
        self.compatibility.after_handler(node, process, fresh, &mut self.examined, found);
        let writes = fresh.iter().any(|effect| matches!(effect, Effect::Write(_)));
        for effect in fresh {
            match (effect, process) {
                (Effect::Write(Record::Effect { id, total, .. }), Node::Server(server)) => {
                    found.extend(self.executed(node, *id, *total));
                    if let Some(keys) = server.evictable_keys() {
                        self.servers[node.index()].note_evictions(*id, keys);
                    }
                }
                (Effect::Mark(mark), Node::Server(server)) if !writes => {
                    let reader = mark.peer.filter(|_| mark.event == Event::Execute.index());
                    let Some(client) = reader else { continue };
                    let id = RequestId { client, number: mark.index };
                    self.servers[node.index()].update(id, |read| read.totals.push(server.total));
                }
                (Effect::Reply { request, response, .. }, Node::Client(client)) => {
                    let is_read = client.last.is_some_and(|(call, _)| call == Call::Read);
                    self.answered(client.server, *request, (is_read, *response), found);
                }
                _ => {}
            }
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        let clients = &self.client_names;
        let Some(log) = self.servers.get_mut(node.index()) else { return };
        let stored = || {
            records.iter().filter_map(|record| match record {
                Record::Effect { id, total, .. } => Some((*id, *total)),
                Record::Entry { .. } => None,
            })
        };
        let kept = stored().zip(log.effects.iter()).take_while(|(a, b)| a == *b).count();
        log.erase_effects(kept);
        for (id, total) in stored().skip(kept) {
            log.add_effect(id, total);
        }
        let erased = Vec::from_iter(log.erased.iter().copied());
        if let Some(id) = erased.into_iter().find(|&id| log.update(id, |it| it.is_lost())) {
            log.lost.push(lost_effect(id, node, clients));
        }
    }

    /// How many additions have been answered.
    fn committed(&self) -> u64 {
        self.examined.count(Invariant::AtLeastOnce.index())
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let mut weight = self.compatibility.heap_size(later.map(|it| &it.compatibility));
        for (index, log) in self.servers.iter().enumerate() {
            weight += log.effects.weight(later.map(|it| &it.servers[index].effects), |_| 0);
            for (client, operations) in log.operations.iter() {
                let later = later.and_then(|later| later.servers[index].operations.get(client));
                weight += operations.weight(later, |traced| size_of_val(&*traced.totals));
            }
        }
        weight
    }
}
