//! Checks that a lock has at most one holder and that no update is lost. Whether a client holds a
//! lock is judged by its own state and its own clock.

use super::Node;
use super::declare::{Event, Invariant};
use super::message::Record;
use crate::check::{Checker, Examined, Finding, Findings, Judgement};
use crate::chunks::Chunked;
use crate::common::checks::deferred::Deferred;
use crate::common::files::{self, Found, Synced, Watch};
use crate::fencing::Lease;
use crate::machine::Text;
use crate::process::{Effect, EffectOf, NodeId};
use crate::world::Kernel;
use alloc::format;
use litemap::LiteMap;

/// The checks' state.
#[derive(Clone, Debug, Hash)]
pub struct Invariants {
    servers: u16,
    relies_on: LiteMap<NodeId, (Text, Lease)>,
    store: Watch,
    synced: Synced,
    /// The updates that a crash of the store has erased.
    lost: Deferred,
    examined: Examined,
}

fn of_store(record: &Record) -> Option<&files::Record> {
    if let Record::File(record) = record { Some(record) } else { None }
}

/// Redlock has no tokens, so only a lost update matters.
fn violation(what: Found, store: NodeId) -> Option<Finding> {
    let Found::Lost(statement) = what else { return None };
    Some(Invariant::NoLostUpdate.finding(store, statement).cite(Event::Write.cited().at(store)))
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            servers,
            relies_on: LiteMap::new(),
            store: Watch::default(),
            synced: Synced::default(),
            lost: Deferred::default(),
            examined: Examined::default(),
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
        match process {
            Node::Client(client) => {
                let now = client.relies_on();
                let before = self.relies_on.remove(&node);
                let Some(mine) = now else { return };
                self.relies_on.insert(node, mine.clone());
                if before.as_ref() != Some(&mine) {
                    self.examined.note(Invariant::OneHolder.index());
                    self.one_holder(node, &mine, kernel, found);
                }
            }
            Node::Store(_) => {
                let mut report = |what| found.extend(violation(what, node));
                for effect in fresh {
                    if let Effect::Write(Record::File(record)) = effect {
                        self.examined.note(Invariant::NoLostUpdate.index());
                        self.store.written(record, &mut report);
                    }
                }
            }
            Node::Instance(_) => {}
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.lost.report(found);
        if node.0 == self.servers {
            self.synced.follow(records, kernel.node(node).disk.durable, of_store);
        }
    }

    /// The number of writes that the store has accepted.
    fn committed(&self) -> u64 {
        self.store.count()
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.relies_on.remove(&node);
        if node.0 == self.servers {
            self.store.ended(records.iter().filter_map(of_store));
            let mut defer =
                |what| violation(what, node).into_iter().for_each(|it| self.lost.push(it));
            self.synced.compare(&self.store, records.len(), &mut defer);
        }
    }
}

impl Invariants {
    /// Fails if a crash of the store has erased synced records, and no step has followed.
    pub(super) fn judgement(&self, check: u8) -> Result<Judgement, Finding> {
        self.lost.ensure_none(check)?;
        Ok(match Invariant::at(check) {
            Some(Invariant::OneHolder) => {
                self.examined.judgement(check, "acquired lock", "acquired locks")
            }
            _ => self.examined.judgement(check, "write", "writes"),
        })
    }

    fn one_holder(
        &self,
        node: NodeId,
        mine: &(Text, Lease),
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let name = |client: NodeId| kernel.name_of(client);
        for (other, (lock, lease)) in self.relies_on.iter().filter(|(other, _)| **other != node) {
            let shows_us = kernel.node(*other).clock.local_us(kernel.now_us);
            if *lock == mine.0 && lease.holds_at(shows_us) {
                let statement =
                    format!("{} and {} both hold the lock on “{lock}”.", name(*other), name(node));
                let nodes = alloc::vec![*other, node];
                let violation = Invariant::OneHolder
                    .finding(node, statement)
                    .key(lock)
                    .cite(Event::Hold.cited().at(*other))
                    .cite(Event::Hold.cited().at(node));
                found.push(violation.nodes(nodes));
            }
        }
    }
}
