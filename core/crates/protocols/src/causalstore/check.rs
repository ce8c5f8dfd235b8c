//! The checks. They work out what happens before each write from what its client had written and
//! read, and never trust the dependencies that the write carries.

use super::client::{Client, Fetch};
use super::declare::{Event, Invariant};
use super::machine::Call;
use super::message::{Record, Version, Write};
use super::shard::Shard;
use super::topology::site_name;
use super::{CausalStore, Node};
use crate::common::checks::client_history::{Checks, ClientHistory, Rank, Seen, quoted};
use crate::draw::mix;
use crate::kit::*;
use alloc::format;
use litemap::LiteMap;

const CHECKS: Checks =
    Checks { causal: Invariant::Causal.index(), sequential: Invariant::Sequential.index() };
/// So many of the latest writes are kept for the picture.
const RECENT_MAX: usize = 4;

/// The highest version of each key among the writes that happen before something.
type Causes = LiteMap<Text, Rc<Write>>;

#[derive(Clone, Debug, Default)]
struct Session {
    open: Option<RequestId>,
    causes: Causes,
    /// The causes of each of the client's writes, by request number. They outlast a restart.
    writes: Chunked<(u64, Rc<Causes>)>,
}

/// What one shard has of one key.
#[derive(Clone, Debug)]
struct Replica {
    highest: Version,
    /// A hash of the set of all its versions.
    fingerprint: u64,
    /// What a read returns.
    shown: Rc<Write>,
}

/// The checker.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    /// By node. Those of shards stay empty.
    sessions: Vec<Session>,
    /// By shard and key.
    replicas: Vec<LiteMap<Text, Replica>>,
    history: ClientHistory,
    examined: Examined,
    /// How many writes the shards have accepted from their own clients.
    accepted: u64,
    /// The latest writes of all clients, oldest first.
    pub recent: Vec<Rc<Write>>,
}

fn describe(write: &Write) -> String {
    format!("{} = {}", quoted(&write.put.key), quoted(&write.put.value))
}

fn rank(write: &Write) -> Rank {
    (write.version.time, write.version.origin.0.into())
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Causal) => return self.history.causal_judgement(),
            Some(Invariant::Sequential) => return self.history.sequential_judgement(),
            Some(Invariant::Visibility) => {
                ("stored copy of a write with causes", "stored copies of writes with causes")
            }
            Some(Invariant::Snapshot) => ("snapshot with a value", "snapshots with a value"),
            Some(Invariant::Convergence) => {
                ("comparison between sites", "comparisons between sites")
            }
            _ => ("request", "requests"),
        };
        self.examined.judgement(check, singular, plural)
    }

    pub(super) fn conclude(
        &self,
        view: &WorldView<CausalStore>,
        check: u8,
    ) -> Result<Judgement, Finding> {
        if check == CHECKS.sequential {
            return self.history.final_sequential_judgement(CHECKS, view.kernel());
        }
        Ok(self.judgement(check))
    }

    fn causes_of(&self, write: &Write) -> Option<&Rc<Causes>> {
        let RequestId { client, number } = write.put.id;
        let writes = &self.sessions.get(client.index())?.writes;
        writes.get(writes.partition_point(|(earlier, _)| *earlier < number)).map(|(_, it)| it)
    }

    /// Whether a shard has this write, or a higher version of its key.
    pub fn has(&self, shard: NodeId, write: &Write) -> bool {
        let replica = self.replicas[shard.index()].get(&write.put.key);
        replica.is_some_and(|replica| replica.highest >= write.version)
    }

    fn store(&mut self, node: NodeId, shard: &Shard, write: &Write) {
        let (replicas, Write { put, version }) = (&mut self.replicas[node.index()], write);
        let Some(shown) = shard.latest.get(&put.key).cloned() else { return };
        let hash = mix(mix(version.sequence + 1) ^ u64::from(version.origin.0));
        let (highest, fingerprint) = match replicas.get(&put.key) {
            Some(old) => (old.highest.max(*version), old.fingerprint.wrapping_add(hash)),
            None => (*version, hash),
        };
        replicas.insert(put.key.clone(), Replica { highest, fingerprint, shown });
    }

    fn follow_shard(
        &mut self,
        node: NodeId,
        shard: &Shard,
        effects: &[EffectOf<Node>],
        found: &mut Findings,
    ) {
        let topology = shard.config.topology;
        let writes = effects.iter().filter_map(|effect| match effect {
            Effect::Write(Record::Write(write)) => Some(write),
            _ => None,
        });
        for write in writes.clone() {
            self.store(node, shard, write);
            if write.version.origin == node {
                self.accepted += 1;
                self.recent.push(write.clone());
                self.recent.drain(..self.recent.len().saturating_sub(RECENT_MAX));
            }
            let has_causes = self.causes_of(write).is_some_and(|causes| !causes.is_empty());
            self.examined.add(Invariant::Visibility.index(), has_causes.into());
            let mut causes = self.causes_of(write).into_iter().flat_map(|causes| causes.iter());
            let missing =
                causes.find(|(key, cause)| !self.has(topology.shard_for(shard.site(), key), cause));
            if let Some((_, cause)) = missing {
                let (site, effect, cause) =
                    (site_name(shard.site()), describe(write), describe(cause));
                let text = format!("Site {site} shows {effect} before its cause, {cause}.");
                let violation = Invariant::Visibility
                    .finding(node, text)
                    .key(&write.put.key)
                    .value(effect)
                    .value(cause);
                found.push(violation.index(write.version.time));
            }
        }
        for key in writes.map(|write| &write.put.key) {
            let Some(own) = self.replicas[node.index()].get(key) else { continue };
            let all = self.replicas.iter().filter_map(|replicas| replicas.get(key));
            let mut alike = all.filter(|other| other.fingerprint == own.fingerprint);
            self.examined.add(Invariant::Convergence.index(), alike.clone().count() as u64 - 1);
            if let Some(other) = alike.find(|other| other.shown.version != own.shown.version) {
                let shown =
                    |it: &Write| Event::Show.cited().peer(it.version.origin).index(it.version.time);
                let (first, second) = (shown(&other.shown), shown(&own.shown));
                let (own, other) = (describe(&own.shown), quoted(&other.shown.put.value));
                let text = format!("Two sites have the same writes, but show {own} and {other}.");
                found.push(
                    Invariant::Convergence
                        .finding(node, text)
                        .key(key)
                        .value(own)
                        .value(other)
                        .cite(first)
                        .cite(second),
                );
            }
        }
    }

    fn follow_client(
        &mut self,
        node: NodeId,
        client: &Client,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for effect in effects {
            let Effect::Reply { response, .. } = effect else { continue };
            let is_read = !response.0.is_empty();
            if is_read {
                self.check_read(node, &client.last, kernel, found);
            }
            for write in client.last.iter().filter_map(|fetch| fetch.write.as_ref()) {
                self.add_cause(node, write);
                if !is_read {
                    self.history.acknowledge(write.put.id, rank(write));
                }
            }
        }
        let session = &mut self.sessions[node.index()];
        if let Some((id, Call::Put(key, value))) = client.queue.first()
            && session.open.replace(*id) != Some(*id)
        {
            session.writes.push((id.number, Rc::new(session.causes.clone())));
            self.history.begin_write(*id, key, value);
        }
    }

    /// A write, and all that happens before it, happens before the client's next operation.
    fn add_cause(&mut self, client: NodeId, write: &Rc<Write>) {
        let inherited = self.causes_of(write).cloned().unwrap_or_default();
        let causes = &mut self.sessions[client.index()].causes;
        for write in inherited.iter().map(|(_, cause)| cause).chain([write]) {
            if causes.get(&write.put.key).is_none_or(|old| old.version < write.version) {
                causes.insert(write.put.key.clone(), write.clone());
            }
        }
    }

    fn check_read(
        &mut self,
        client: NodeId,
        results: &[Fetch],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let is_snapshot = results.len() > 1 && results.iter().any(|fetch| fetch.write.is_some());
        self.examined.add(Invariant::Snapshot.index(), is_snapshot.into());
        for write in results.iter().filter_map(|fetch| fetch.write.as_ref()) {
            let missed = results.iter().find_map(|other| {
                let cause = self.causes_of(write)?.get(&other.key)?;
                (Some(cause.version) > other.write.as_ref().map(|it| it.version)).then_some(cause)
            });
            if let Some(cause) = missed {
                let (name, effect, cause) =
                    (kernel.node(client).name, describe(write), describe(cause));
                let text = format!("{name} read {effect} without its cause, {cause}.");
                found.push(
                    Invariant::Snapshot
                        .finding(client, text)
                        .key(&write.put.key)
                        .value(effect)
                        .value(cause),
                );
            }
        }
        // The history has only reads of single keys. Reading the first key again after the second
        // makes each value answer for the other's causes.
        let again = results.first().filter(|_| results.len() > 1);
        for Fetch { key, write, .. } in results.iter().chain(again) {
            let seen = write.as_ref().map(|write| Seen {
                writer: write.put.id,
                value: &write.put.value,
                rank: rank(write),
            });
            found.extend(self.history.read(client, key, seen, CHECKS, kernel));
        }
    }

    /// A shard must answer a client in the step in which the request arrives. That answer waits for
    /// nothing but the shard's own disk.
    fn check_local(
        &mut self,
        node: NodeId,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
    ) -> Option<Finding> {
        let input = kernel.out.last().filter(|event| event.what == TraceEventKind::Receive);
        let client = input.map(|event| event.peer).filter(|peer| kernel.is_client(*peer))?;
        self.examined.note(Invariant::Local.index());
        if effects.iter().any(|effect| matches!(effect, Effect::Send { to, .. } if *to == client)) {
            return None;
        }
        let (shard, client) = (kernel.node(node).name, kernel.node(client).name);
        let text = format!("{shard} did not answer {client}'s request from its own data.");
        Some(Invariant::Local.finding(node, text))
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let replicas = alloc::vec![LiteMap::new(); usize::from(servers)];
        Invariants { replicas, ..Invariants::default() }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        if let Node::Shard(shard) = process {
            self.replicas[node.index()] = LiteMap::new();
            for record in records.iter() {
                if let Record::Write(write) = record {
                    self.store(node, shard, write);
                }
            }
            return;
        }
        if self.sessions.len() <= node.index() {
            self.sessions.resize(node.index() + 1, Session::default());
        }
        self.sessions[node.index()].causes = Causes::new();
        self.history.start_session(node);
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        match process {
            Node::Client(client) => self.follow_client(node, client, effects, kernel, found),
            Node::Shard(shard) => {
                self.follow_shard(node, shard, effects, found);
                found.extend(self.check_local(node, effects, kernel));
            }
        }
    }

    fn committed(&self) -> u64 {
        self.accepted
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let sessions = self.sessions.iter().enumerate().map(|(node, session)| {
            let later = later.and_then(|later| later.sessions.get(node)).map(|it| &it.writes);
            session
                .writes
                .weight(later, |(_, causes)| causes.len() * size_of::<(Text, Rc<Write>)>())
        });
        sessions.sum::<usize>() + self.history.weight(later.map(|later| &later.history))
    }
}
