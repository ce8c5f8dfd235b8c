//! The checks on replicas. They log every update that any replica accepts, and compare each replica
//! with its earlier self, with the other replicas, and with the specification in `model`.

mod clients;
mod model;

use super::declare::{Event, Invariant};
use super::message::{Message, Record};
use super::server::Server;
use super::store::{Store, Update};
use super::{Crdt, Node};
use crate::common::checks::folded::Folded;
use crate::kit::*;
use alloc::format;
use clients::Clients;
use model::Model;

/// What the checks know about one replica.
#[derive(Clone, Default)]
struct Replica {
    /// Its state after its last step. It is empty while the replica is down.
    store: Rc<Store>,
    /// The specification, applied to the updates in `store`.
    model: Model,
    /// The updates that it has accepted, in order.
    log: Chunked<Rc<Update>>,
    /// How many of them it has sent to other replicas.
    sent: u64,
    /// How many of them it must keep, because a client has been told about the last one.
    acknowledged: u64,
    /// While it is down: how many of them are on its disk.
    kept: Option<u64>,
    on_disk: Folded<u64>,
    /// Its state and its model when it last started. The next start goes on from there.
    at_start: (Rc<Store>, Model),
}

#[derive(Clone)]
pub struct Invariants {
    replicas: Vec<Replica>,
    /// The pairs in which, since the last update or crash, the first had nothing to send the second.
    in_sync: Vec<(NodeId, NodeId)>,
    clients: Clients,
    examined: Examined,
}

fn lost_update(node: NodeId) -> Finding {
    let statement = format!("{} has lost an update that it had acknowledged.", server_name(node));
    Invariant::Durability.finding(node, statement)
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Self {
        let replicas = alloc::vec![Replica::default(); servers.into()];
        let (clients, examined) = Default::default();
        Invariants { replicas, in_sync: Vec::new(), clients, examined }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for effect in effects {
            match effect {
                Effect::Send { to, message: Message::Request(id, call), .. } => {
                    self.clients.note_request(*id, *to, call);
                }
                Effect::Reply { request, response, .. } => {
                    if let Some(dot) = self.clients.check_reply(*request, response, found) {
                        let acknowledged = &mut self.replicas[dot.replica.index()].acknowledged;
                        *acknowledged = dot.count.max(*acknowledged);
                        self.examined.note(Invariant::Durability.index());
                    }
                }
                Effect::Write(Record::Request(id, _, update)) => {
                    self.clients.note_update(*id, update.as_ref().map(|update| update.dot));
                    update.iter().for_each(|update| self.check_dot(node, update, found));
                }
                // A message that still waits for the disk comes by again when it leaves.
                Effect::Send { message, after, .. }
                    if after.0 <= kernel.node(node).disk.durable =>
                {
                    self.note_sent(node, message);
                }
                Effect::Mark(mark) if mark.event == Event::InSync.index() => {
                    self.check_convergence((node, mark.peer.unwrap_or(node)), found);
                }
                _ => {}
            }
        }
        if let Node::Server(server) = process {
            self.check_state(node, server, found);
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if let Some(replica) = self.replicas.get_mut(node.index()) {
            (replica.store, replica.model) = Default::default();
            let own = |record: &Record| match record {
                Record::Request(_, _, Some(update)) | Record::Applied(update) => {
                    if update.dot.replica == node { update.dot.count } else { 0 }
                }
                Record::Request(..) => 0,
                Record::Merged(store) => store.seen.get(&node),
            };
            let kept =
                replica.on_disk.follow(records, |most, record| *most = own(record).max(*most));
            replica.kept = Some(*kept);
            self.in_sync.clear();
        }
    }

    fn committed(&self) -> u64 {
        self.replicas.iter().map(|replica| replica.acknowledged).sum()
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let of = |(place, replica): (usize, &Replica)| {
            let later = later.map(|later| &later.replicas[place].log);
            replica.model.weight() + replica.log.weight(later, |_| size_of::<Update>())
        };
        self.replicas.iter().enumerate().map(of).sum::<usize>() + self.clients.weight()
    }
}

impl Invariants {
    pub(super) fn judgement(&self, view: &WorldView<Crdt>, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Convergence) => return self.judge_convergence(view),
            Some(Invariant::Bounds) => {
                return Judgement::of(self.clients.counter_reads, "counter read", "counter reads");
            }
            Some(Invariant::Specification) => ("replica value", "replica values"),
            Some(Invariant::SameValue) => {
                ("comparison between replicas", "comparisons between replicas")
            }
            Some(Invariant::Monotonic) => ("change of an existing key", "changes of existing keys"),
            Some(Invariant::Dots) => ("update", "updates"),
            Some(Invariant::Durability) => ("acknowledged update", "acknowledged updates"),
            _ => ("balance after a withdrawal", "balances after a withdrawal"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// A replica that is still down has had no step in which to show what it has lost.
    pub(super) fn conclude(&self, view: &WorldView<Crdt>, check: u8) -> Result<Judgement, Finding> {
        let has_lost = |node: &NodeId| {
            let replica = &self.replicas[node.index()];
            replica.kept.is_some_and(|kept| kept < replica.acknowledged)
        };
        match view.servers().find(has_lost) {
            Some(node) if check == Invariant::Durability.index() => Err(lost_update(node)),
            _ => Ok(self.judgement(view, check)),
        }
    }

    /// Convergence holds only while all replicas have the same updates and the same values.
    fn judge_convergence(&self, view: &WorldView<Crdt>) -> Judgement {
        if self.replicas.len() == 1 {
            return Judgement::not_judged("there is only one replica");
        }
        if self.examined.count(Invariant::Dots.index()) == 0 {
            return Judgement::not_judged("no updates so far");
        }
        if let Some(down) = view.servers().find(|node| view.process(*node).is_none()) {
            return Judgement::TooEarly(format!("{} is down", server_name(down)));
        }
        if let Some((_, difference)) = view.servers().find_map(|it| self.difference(NodeId(0), it))
        {
            return Judgement::TooEarly(difference);
        }
        let lags = |node: &NodeId| !self.is_up_to_date(&self.replicas[node.index()].store);
        match view.servers().find(lags) {
            Some(node) => {
                Judgement::TooEarly(format!("{} still lacks an update", server_name(node)))
            }
            None => Judgement::Holds(format!("{} replicas", self.replicas.len())),
        }
    }

    /// Whether a state has every update that any running replica has.
    pub fn is_up_to_date(&self, store: &Store) -> bool {
        self.replicas.iter().all(|replica| store.seen.descends(&replica.store.seen))
    }

    fn note_sent(&mut self, node: NodeId, message: &Message) {
        let count = match message {
            Message::State(store) => store.seen.get(&node),
            Message::Operations(updates) => {
                updates.iter().rfind(|it| it.dot.replica == node).map_or_default(|it| it.dot.count)
            }
            _ => return,
        };
        let sent = &mut self.replicas[node.index()].sent;
        *sent = count.max(*sent);
    }

    /// A dot that was lost in a crash may be used again, but only if it never left its replica.
    fn check_dot(&mut self, node: NodeId, update: &Rc<Update>, found: &mut Findings) {
        let (replica, count) = (&mut self.replicas[node.index()], update.dot.count);
        self.examined.note(Invariant::Dots.index());
        if count <= replica.sent {
            let name = server_name(node);
            let statement = format!("{name} gave the dot {name}:{count} to two different updates.");
            found.push(
                Invariant::Dots.finding(node, statement).value(format_args!("{name}:{count}")),
            );
        }
        replica.log.truncate(count as usize - 1);
        replica.log.push(update.clone());
        self.in_sync.clear();
    }

    fn check_state(&mut self, node: NodeId, server: &Server, found: &mut Findings) {
        let (replica, store) = (&mut self.replicas[node.index()], &server.store);
        let is_starting = replica.kept.take().is_some();
        if Rc::ptr_eq(&replica.store, store) {
            return;
        }
        let before = core::mem::replace(&mut replica.store, store.clone());
        let mut learned = before.clone();
        if is_starting && store.seen.descends(&replica.at_start.0.seen) {
            (learned, replica.model) = replica.at_start.clone();
        }
        let name = server_name(node);
        if store.seen.get(&node) < replica.acknowledged {
            found.push(lost_update(node));
        }
        let changed = store.objects.iter().filter(|(key, it)| before.objects.get(*key) != Some(it));
        let mut keys: Vec<Text> = changed.map(|(key, _)| key.clone()).collect();
        for update in self.updates_between(&learned, store) {
            if !keys.contains(&update.call.key) {
                keys.push(update.call.key.clone());
            }
            self.replicas[node.index()].model.learn(update, server.config.has_two_phase_sets);
        }
        if is_starting {
            let replica = &mut self.replicas[node.index()];
            replica.at_start = (store.clone(), replica.model.clone());
        }
        for key in &keys {
            let model = &self.replicas[node.index()].model;
            model.check(node, key, &store.value(key), found);
            self.examined.note(Invariant::Specification.index());
            self.examined.add(Invariant::Overdraft.index(), model.is_balance(key).into());
            self.examined
                .add(Invariant::Monotonic.index(), before.objects.contains_key(key).into());
            // In the order of states, a ≤ b means that a correct merge of the two gives b.
            let object = store.object(key);
            if before.object(key).merged(&object, Rules::without(0)) != object {
                let statement = format!("{name}'s new state of {key} undoes an earlier update.");
                found.push(Invariant::Monotonic.finding(node, statement).key(key));
            }
        }
        for (other, theirs) in (0..).map(NodeId).zip(&self.replicas) {
            if other == node || theirs.store.seen != store.seen {
                continue;
            }
            self.examined.add(Invariant::SameValue.index(), (!store.objects.is_empty()).into());
            if let Some((key, difference)) = self.difference(node, other) {
                let statement = format!("With the same updates, {difference}.");
                found.push(Invariant::SameValue.finding(node, statement).key(key));
            }
        }
    }

    fn updates_between(&self, before: &Store, after: &Store) -> Vec<Rc<Update>> {
        let mut updates = Vec::new();
        for (origin, count) in after.seen.iter() {
            let log = &self.replicas[origin.index()].log;
            let places = before.seen.get(origin)..count;
            updates.extend(places.filter_map(|place| log.get(place as usize).cloned()));
        }
        updates
    }

    /// Once no replica has anything to send to any other, all must have the same values.
    fn check_convergence(&mut self, pair: (NodeId, NodeId), found: &mut Findings) {
        if self.in_sync.contains(&pair) {
            return;
        }
        self.in_sync.push(pair);
        let servers = self.replicas.len();
        if self.in_sync.len() == servers * (servers - 1)
            && let Some((key, difference)) =
                self.in_sync.iter().find_map(|&(a, b)| self.difference(a, b))
        {
            let statement = format!("After anti-entropy, {difference}.");
            found.push(Invariant::Convergence.finding(pair.0, statement).key(key));
        }
    }

    /// Describes the first key whose value differs between two replicas.
    fn difference(&self, a: NodeId, b: NodeId) -> Option<(&Text, String)> {
        let (ours, theirs) = (&self.replicas[a.index()].store, &self.replicas[b.index()].store);
        let (key, _) = ours.objects.iter().chain(theirs.objects.iter()).find(|(key, _)| {
            ours.objects.get(*key) != theirs.objects.get(*key)
                && ours.value(key) != theirs.value(key)
        })?;
        let (ours, theirs) = (ours.value(key).with_braces(), theirs.value(key).with_braces());
        let (a, b) = (server_name(a), server_name(b));
        Some((key, format!("{key} is {ours} at {a} but {theirs} at {b}")))
    }
}
