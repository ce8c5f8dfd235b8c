//! The coordinator (§4.5). It sends a request to all N replicas of the key, and answers the client
//! once W have stored a write or R have replied to a read. `stand_in` handles replicas that time
//! out.

use super::super::declare::Event;
use super::super::message::{Message, Op};
use super::super::object::{Dot, Object, Seen, Version};
use super::super::{Rule, Timer};
use super::{Context, Server};
use crate::kit::*;
use happens_before_primitives::clocks::DottedVersion;

/// The kind of request being coordinated.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// A write, with its dot and the object as it was right after the write.
    Put(Dot, Object),
    /// A read, with the replies so far.
    Get(Vec<(NodeId, Object)>),
}

/// A request that a coordinator is working on. It is lost in a crash, which leaves the client
/// without a known outcome.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pending {
    pub(in crate::dynamo) op: Op,
    pub(in crate::dynamo) id: RequestId,
    pub(in crate::dynamo) key: Text,
    pub(in crate::dynamo) kind: Kind,
    /// The coordinator's own reply, and the disk write that it is waiting for.
    pub(in crate::dynamo) own: Option<(WriteId, Object)>,
    /// The servers that have replied, including the coordinator.
    pub(in crate::dynamo) from: Vec<NodeId>,
    /// The number of replies that count towards the quorum.
    pub(in crate::dynamo) count: u16,
    /// Pairs of a silent replica and the server that was asked to stand in for it.
    pub(in crate::dynamo) asked: Vec<(NodeId, NodeId)>,
    /// Whether the reply has been sent to the client.
    pub(in crate::dynamo) is_answered: bool,
    /// The local time at which replicas that have not replied are suspected, in µs.
    pub(super) silent_us: u64,
    /// The local time at which the request is dropped, in µs.
    pub(super) over_us: u64,
}

impl Server {
    /// The pending request with this ID, if the client has not been answered yet.
    pub(in crate::dynamo) fn coordinates(&self, id: RequestId) -> Option<&Pending> {
        self.pending.iter().find(|pending| pending.id == id && !pending.is_answered)
    }

    /// §4.5: "the coordinator generates the vector clock for the new version and writes the new
    /// version locally. The coordinator then sends the new version ... to the N highest-ranked
    /// reachable nodes".
    pub(super) fn on_put(
        &mut self,
        id: RequestId,
        key: &Text,
        value: &Text,
        seen: &Seen,
        cx: &mut Context,
    ) {
        match self.written.get(&id.client).copied() {
            // The client has already moved on to a later request.
            Some((last, _)) if last > id.number => return,
            Some((last, dot)) if last == id.number => return self.retry_write(id, key, dot, cx),
            _ => {}
        }
        let rules = self.config.rules;
        let mut object = self.object(key);
        let version = Version {
            clock: DottedVersion::new(object.next_dot(cx.id(), seen), seen.clone()),
            stamp_us: cx.wall_us() / self.config.resolution_us * self.config.resolution_us,
            request: id,
            text: value.clone(),
        };
        let dot = version.dot();
        if self.config.last_write_wins {
            let (stamp_us, writer) = tag(&version);
            cx.tagged(stamp_us, writer, id);
        }
        let blindly = !rules.is_on(Rule::OnlyWhatWasSeen);
        object.add(version, blindly, rules.is_on(Rule::TotalOrder));
        if object.count() > 1 {
            cx.event(Event::Siblings).index(object.count()).emit();
        }
        self.write_object(key, object, cx);
        self.written.insert(id.client, (id.number, dot));
        cx.event(Event::Put).peer(id.client).index(dot.count).emit();
        self.replicate_write(id, key, dot, cx);
    }

    /// Handles a retry of a write that missed its quorum or whose reply was lost. The write keeps
    /// its version, and is sent to the replicas again.
    fn retry_write(&mut self, id: RequestId, key: &Text, dot: Dot, cx: &mut Context) {
        if self.pending.iter().all(|pending| pending.id != id) {
            self.replicate_write(id, key, dot, cx);
        }
    }

    /// Sends the key's object, which includes this write, to its N replicas.
    fn replicate_write(&mut self, id: RequestId, key: &Text, dot: Dot, cx: &mut Context) {
        let (object, write, after) =
            (self.object(key), self.object_write(key), self.required_write(key));
        let op = self.begin(id, key, Kind::Put(dot, object.clone()), cx);
        for home in self.homes(key, cx) {
            if home == cx.id() {
                self.queue_own_reply(op, write, object.clone());
            } else {
                cx.send(home, Message::Store(op, key.clone(), object.clone(), None), after);
            }
        }
        self.stand_in(op, cx);
        self.count_own_replies(cx);
    }

    /// §4.5: "for a get() request, the coordinator requests all existing versions of data for
    /// that key from the N highest-ranked reachable nodes ..., and then waits for R responses".
    pub(super) fn on_get(&mut self, id: RequestId, key: &Text, cx: &mut Context) {
        if self.pending.iter().any(|pending| pending.id == id) {
            return;
        }
        let op = self.begin(id, key, Kind::Get(Vec::new()), cx);
        let homes = self.homes(key, cx);
        for home in homes {
            if home == cx.id() {
                self.queue_own_reply(op, self.required_write(key), self.object(key));
            } else {
                cx.send(home, Message::Fetch(op, key.clone()), WriteId::NONE);
            }
        }
        self.stand_in(op, cx);
        self.count_own_replies(cx);
    }

    /// Queues the coordinator's own reply, which skips the network but still waits for the disk.
    pub(super) fn queue_own_reply(&mut self, op: Op, write: WriteId, object: Object) {
        if let Some(pending) = self.pending.iter_mut().find(|pending| pending.op == op) {
            pending.own = Some((write, object));
        }
    }

    fn begin(&mut self, id: RequestId, key: &Text, kind: Kind, cx: &mut Context) -> Op {
        let op = Op(cx.random(1, u64::MAX >> 1));
        let now_us = cx.now_us();
        self.pending.push(Pending {
            op,
            id,
            key: key.clone(),
            kind,
            own: None,
            from: Vec::new(),
            count: 0,
            asked: Vec::new(),
            is_answered: false,
            silent_us: now_us + self.config.silence_us,
            over_us: now_us + 4 * self.config.silence_us,
        });
        self.reset_deadline_timer(cx);
        op
    }

    /// The key's replicas: the first N servers from its position on the ring (§4.2).
    pub(in crate::dynamo) fn homes(&self, key: &Text, cx: &Context) -> Vec<NodeId> {
        self.config.ring(key, cx.servers()).take(usize::from(self.config.n(cx.servers()))).collect()
    }

    /// Counts the coordinator's own replies whose disk writes have been synced.
    pub(super) fn count_own_replies(&mut self, cx: &mut Context) {
        let rules = self.config.rules;
        let mut ready = Vec::new();
        for pending in &mut self.pending {
            let waits = match pending.kind {
                Kind::Put(..) => rules.is_on(Rule::SyncBeforeAck),
                Kind::Get(_) => true,
            };
            let durable = self.durable;
            if let Some((_, object)) = pending.own.take_if(|(write, _)| !waits || *write <= durable)
            {
                ready.push((pending.op, matches!(pending.kind, Kind::Put(..)), object));
            }
        }
        for (op, writes, object) in ready {
            if writes {
                self.on_taken(cx.id(), op, cx);
            } else {
                self.on_have(cx.id(), op, &object, cx);
            }
        }
    }

    /// Counts a replica's acknowledgement, and answers the client once W replicas have the write.
    pub(super) fn on_taken(&mut self, from: NodeId, op: Op, cx: &mut Context) {
        let rules = self.config.rules;
        let Some(pending) = self.pending.iter_mut().find(|pending| pending.op == op) else {
            self.on_delivered(from, op, cx);
            return;
        };
        if pending.from.contains(&from) && rules.is_on(Rule::ASet) {
            return;
        }
        pending.from.push(from);
        pending.count += 1;
        // §4.5: "if at least W-1 nodes respond then the write is considered successful".
        if pending.count >= self.config.w(cx.servers()) && !pending.is_answered {
            pending.is_answered = true;
            let Kind::Put(dot, object) = &pending.kind else { return };
            let answer = Message::Written(pending.id, *dot, object.clone());
            cx.event(Event::Written).peer(pending.id.client).index(u64::from(pending.count)).emit();
            cx.send(pending.id.client, answer, WriteId::NONE);
        }
        self.remove_complete(cx);
    }

    /// Records a replica's reply to a read, and answers the client with the merge of R replies.
    pub(super) fn on_have(&mut self, from: NodeId, op: Op, object: &Object, cx: &mut Context) {
        let (r, last) = (self.config.r(cx.servers()), self.config.last_write_wins);
        let Some(pending) = self.pending.iter_mut().find(|pending| pending.op == op) else {
            return;
        };
        let Kind::Get(answers) = &mut pending.kind else { return };
        if answers.iter().any(|(known, _)| *known == from) {
            return;
        }
        answers.push((from, object.clone()));
        pending.from.push(from);
        pending.count += 1;
        if pending.count >= r && !pending.is_answered {
            pending.is_answered = true;
            let merged = merged(answers, last);
            let id = pending.id;
            if last {
                let (stamp_us, writer) = merged.versions().next().map_or((0, 0), tag);
                cx.tagged(stamp_us, writer, id);
            }
            cx.event(Event::Read).peer(id.client).index(merged.count()).emit();
            cx.send(id.client, Message::Found(id, merged), WriteId::NONE);
        }
        self.remove_complete(cx);
    }

    /// Drops the requests to which all replicas have replied, and performs read repair.
    fn remove_complete(&mut self, cx: &mut Context) {
        let n = self.config.n(cx.servers());
        let done = |pending: &Pending| pending.is_answered && pending.from.len() >= usize::from(n);
        while let Some(index) = self.pending.iter().position(done) {
            let pending = self.pending.remove(index);
            self.repair_stale(&pending, cx);
        }
    }

    /// Read repair. §5: "if stale versions were returned in any of the responses, the coordinator
    /// updates those nodes with the latest version".
    pub(super) fn repair_stale(&mut self, pending: &Pending, cx: &mut Context) {
        let Kind::Get(answers) = &pending.kind else { return };
        if self.config.no_read_repair {
            return;
        }
        let merged = merged(answers, self.config.last_write_wins);
        for (from, _) in answers.iter().filter(|(_, object)| *object != merged) {
            cx.event(Event::Repair).peer(*from).index(merged.count()).emit();
            if *from == cx.id() {
                self.merge_object(&pending.key, &merged, cx);
            } else {
                let store = Message::Store(pending.op, pending.key.clone(), merged.clone(), None);
                cx.send(*from, store, WriteId::NONE);
            }
        }
    }

    /// Sets the timer for the earliest deadline.
    pub(super) fn reset_deadline_timer(&mut self, cx: &mut Context) {
        let due = |pending: &Pending| pending.silent_us.min(pending.over_us);
        match self.pending.iter().map(due).min() {
            Some(due_us) => {
                let now_us = cx.now_us();
                cx.set_timer(Timer::Patience, due_us.saturating_sub(now_us).max(1));
            }
            None => cx.cancel_timer(Timer::Patience),
        }
    }
}

/// Merges the replies to a read ("syntactic reconciliation", §4.4).
fn merged(answers: &[(NodeId, Object)], last_write_wins: bool) -> Object {
    let mut merged = Object::new(last_write_wins);
    for (_, object) in answers {
        merged.merge(object, true);
    }
    merged
}

/// A version's position in the last-write-wins order: its timestamp, and then its dot.
fn tag(version: &Version) -> (u64, u64) {
    let dot = version.dot();
    (version.stamp_us.max(1), u64::from(dot.replica.0) << 48 | dot.count)
}
