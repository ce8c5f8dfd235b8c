//! What must hold of writes: against the order in which they really were made, and in which
//! clients came to see them.

use super::declare::Invariant;
use super::message::{Answer, Message, Record, Taken};
use super::register::Register;
use super::{Kind, Node};
use crate::common::checks::folded::Folded;
use crate::kit::*;
use alloc::format;
use happens_before_primitives::clocks::Hlc;
use litemap::LiteMap;

/// What decides between two writes.
type Rank = (Hlc, NodeId);

/// What is known of a key.
#[derive(Clone, Debug, Default)]
struct Truth {
    /// For each replica, by the numbers of its writes: the highest rank up to there.
    ranks: Vec<Chunked<Rank>>,
    /// The highest of those that were acknowledged, and whose.
    done: Option<(Rank, RequestId)>,
    /// What each replica has.
    states: Vec<Option<Register>>,
}

/// A write that a client has begun.
#[derive(Clone, Debug)]
struct Asked {
    key: Text,
    /// What had been acknowledged before.
    done: Option<(Rank, RequestId)>,
    /// Its rank, once a replica has taken it.
    rank: Option<Rank>,
}

/// The checks.
#[derive(Clone, Debug)]
pub struct Invariants {
    replicas: usize,
    keys: LiteMap<Text, Truth>,
    /// By client, then number; those that have not been answered.
    asked: LiteMap<(NodeId, u64), Asked>,
    /// For each replica, the registers on its disk when it last stopped or started.
    disks: Vec<Folded<LiteMap<Text, Register>>>,
    examined: Examined,
}

fn key_of(request: RequestId) -> (NodeId, u64) {
    (request.client, request.number)
}

impl Invariants {
    fn on_disk(&mut self, node: NodeId, records: &Chunked<Record>) -> &LiteMap<Text, Register> {
        self.disks[node.index()].follow(records, |registers, record| {
            registers.insert(record.key.clone(), record.register.clone());
        })
    }

    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Causal) => {
                ("write whose client had seen a value", "writes whose clients had seen a value")
            }
            Some(Invariant::RealTime) => {
                ("write after an acknowledged one", "writes after an acknowledged one")
            }
            Some(Invariant::NoLostUpdate) => {
                ("write to an existing key", "writes to existing keys")
            }
            _ => ("comparison between replicas", "comparisons between replicas"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// A write as people call it: clients stand behind the replicas.
    fn name(&self, request: RequestId) -> String {
        let client = request.client.index() + 1 - self.replicas.min(request.client.index());
        format!("c{client}")
    }

    fn truth(&mut self, key: &Text) -> &mut Truth {
        let ranks = alloc::vec![Chunked::default(); self.replicas];
        let states = alloc::vec![None; self.replicas];
        let new = Truth { ranks, states, done: None };
        self.keys.entry(key.clone()).or_insert(new)
    }

    /// A client asks or has its answer.
    fn client(&mut self, effect: &EffectOf<Node>) {
        match effect {
            Effect::Send { message: Message::Put(id, key, ..), .. }
                if !self.asked.contains_key(&key_of(*id)) =>
            {
                let done = self.truth(key).done;
                self.asked.insert(key_of(*id), Asked { key: key.clone(), done, rank: None });
            }
            Effect::Reply { request, response: Answer::Done, .. } => {
                let Some(asked) = self.asked.remove(&key_of(*request)) else { return };
                let Some(rank) = asked.rank else { return };
                let truth = self.truth(&asked.key);
                if truth.done.is_none_or(|(known, _)| known < rank) {
                    truth.done = Some((rank, *request));
                }
            }
            // A write that no replica has accepted yet may still arrive, and is judged then.
            Effect::GiveUp(request)
                if self.asked.get(&key_of(*request)).is_some_and(|it| it.rank.is_some()) =>
            {
                self.asked.remove(&key_of(*request));
            }
            _ => {}
        }
    }

    /// A replica has taken a write.
    fn taken(
        &mut self,
        at: NodeId,
        key: &Text,
        taken: &Taken,
        kind: Kind,
    ) -> Vec<(Invariant, String)> {
        let rank = (taken.time, at);
        let mut wrong = Vec::new();
        let own = self.name(taken.request);
        let truth = self.truth(key);
        let upto = |replica: &NodeId, count: u64| {
            let ranks = truth.ranks.get(replica.index())?;
            ranks.get(count.checked_sub(1)? as usize).copied()
        };
        let seen = taken.seen.iter().filter_map(|(replica, count)| upto(replica, count)).max();
        let orders = kind != Kind::Vector;
        if orders && seen.is_some_and(|seen| seen > rank) {
            let said = "has a lower timestamp than a write that it had seen";
            wrong.push((Invariant::Causal, format!("{own}'s write {said}.")));
        }
        let ranks = &mut truth.ranks[at.index()];
        ranks.truncate(taken.count.saturating_sub(1) as usize);
        ranks.push(ranks.last().map_or(rank, |last| (*last).max(rank)));
        self.examined.add(Invariant::Causal.index(), (orders && seen.is_some()).into());
        let Some(asked) = self.asked.get_mut(&key_of(taken.request)) else { return wrong };
        asked.rank = Some(rank);
        self.examined.add(Invariant::RealTime.index(), (orders && asked.done.is_some()).into());
        if let Some((_, by)) = asked.done.filter(|(done, _)| orders && *done > rank) {
            let statement = format!(
                "{own}'s write has a lower timestamp than an earlier, finished write by {}.",
                self.name(by)
            );
            wrong.push((Invariant::RealTime, statement));
        }
        wrong
    }

    /// A replica has a new state of a key.
    fn state(&mut self, at: NodeId, record: &Record, kind: Kind) -> Vec<(Invariant, String)> {
        let (mut replaced, mut overwrites, mut comparisons) = (None, 0, 0);
        let truth = self.truth(&record.key);
        let mut wrong = Vec::new();
        let known = record.register.context();
        let text = record.register.text();
        if kind == Kind::Vector
            && let (Some(before), Some(taken)) = (&truth.states[at.index()], &record.taken)
        {
            overwrites += 1;
            let unseen = |write: &&&super::Write| write.count > taken.seen.get(&write.at);
            let kept = record.register.writes();
            let gone = |write: &&&super::Write| {
                !kept.iter().any(|kept| (kept.at, kept.count) == (write.at, write.count))
            };
            let before = before.writes();
            if let Some(write) = before.iter().filter(unseen).find(gone) {
                replaced = Some((taken.request, write.request));
            }
        }
        for (place, other) in truth.states.iter().enumerate() {
            let Some(other) = other.as_ref().filter(|_| place != at.index()) else { continue };
            if other.context() != known {
                continue;
            }
            comparisons += 1;
            if !same_values(other, &record.register) {
                let statement = format!(
                    "n{} and n{} have seen the same writes to {}, but store {text} and {}.",
                    at.0 + 1,
                    place + 1,
                    record.key,
                    other.text(),
                );
                wrong.push((Invariant::Convergence, statement));
                break;
            }
        }
        truth.states[at.index()] = Some(record.register.clone());
        self.examined.add(Invariant::NoLostUpdate.index(), overwrites);
        self.examined.add(Invariant::Convergence.index(), comparisons);
        if let Some((by, old)) = replaced {
            let (by, old) = (self.name(by), self.name(old));
            let statement = format!("{by} overwrites a value from {old} that it had not seen.");
            wrong.push((Invariant::NoLostUpdate, statement));
        }
        wrong
    }
}

fn same_values(a: &Register, b: &Register) -> bool {
    let names = |register: &Register| -> Vec<(NodeId, u64)> {
        register.writes().iter().map(|write| (write.at, write.count)).collect()
    };
    names(a) == names(b)
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let (keys, asked, examined) = Default::default();
        let disks = alloc::vec![Folded::default(); servers.into()];
        Invariants { replicas: usize::from(servers), keys, asked, disks, examined }
    }

    fn booted(&mut self, node: NodeId, _process: &Node, records: &Chunked<Record>) {
        if node.index() >= self.replicas {
            return;
        }
        for (_, truth) in self.keys.iter_mut() {
            truth.states[node.index()] = None;
        }
        for (key, register) in self.on_disk(node, records).clone() {
            self.truth(&key).states[node.index()] = Some(register);
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if node.index() < self.replicas {
            self.on_disk(node, records);
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        _kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Replica(replica) = process else {
            return fresh.iter().for_each(|effect| self.client(effect));
        };
        let kind = replica.config.kind;
        for effect in fresh {
            let Effect::Write(record) = effect else { continue };
            let mut wrong = Vec::new();
            if let Some(taken) = &record.taken {
                wrong = self.taken(node, &record.key, taken, kind);
            }
            wrong.extend(self.state(node, record, kind));
            let violation = |(check, statement): (Invariant, _)| {
                check.finding(node, statement).key(&record.key)
            };
            found.extend(wrong.into_iter().map(violation));
        }
    }
}
