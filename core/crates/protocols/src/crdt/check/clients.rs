//! The check on what clients see of counters, by the history checker `tallies::counter`.
//!
//! That checker expects a read to include every acknowledged update. A CRDT promises this only for
//! the updates that the reader's own replica has acknowledged, so all others count as uncertain.
//! Updates are summed as they come, which keeps the cost of a read constant.

use super::super::declare::Invariant;
use super::super::machine::{Call, Reply};
use super::super::store::Dot;
use crate::check::tallies::{CounterOp, Outcome, counter};
use crate::kit::*;
use alloc::format;

/// The sum of some increments, and the sum of some decrements.
type Sums = [i64; 2];

/// A client's latest request.
#[derive(Clone)]
struct Request {
    id: RequestId,
    replica: NodeId,
    call: Call,
    /// The updates of its key that its replica had acknowledged when it began.
    certain: Sums,
    /// The update that it has become.
    dot: Option<Dot>,
}

#[derive(Clone, Default)]
pub struct Clients {
    requests: Vec<Request>,
    /// For a key: the updates that one replica has acknowledged, or without a replica, all that were
    /// requested and not refused.
    sums: Vec<(Text, Option<NodeId>, Sums)>,
    /// How many reads were of a key that is used as a counter.
    pub counter_reads: u64,
}

impl Clients {
    pub fn note_request(&mut self, id: RequestId, replica: NodeId, call: &Call) {
        if self.requests.iter().any(|request| request.id == id) {
            return;
        }
        self.count(call, None, 1);
        let certain = self.sums_of(&call.key, Some(replica));
        self.requests.retain(|request| request.id.client != id.client);
        self.requests.push(Request { id, replica, call: call.clone(), certain, dot: None });
    }

    /// A request that a crash has undone is carried out again, and may then change nothing.
    pub fn note_update(&mut self, id: RequestId, dot: Option<Dot>) {
        if let Some(request) = self.requests.iter_mut().find(|request| request.id == id) {
            request.dot = dot;
        }
    }

    /// Judges a reply, and returns the dot of the update that it acknowledges.
    pub fn check_reply(
        &mut self,
        id: RequestId,
        reply: &Reply,
        found: &mut Findings,
    ) -> Option<Dot> {
        let request = self.requests.iter().find(|request| request.id == id)?.clone();
        match reply {
            Reply::Done => self.count(&request.call, Some(request.replica), 1),
            Reply::Refused => self.count(&request.call, None, -1),
            Reply::Value(value) => self.check_read(&request, value.counter.unwrap_or(0), found),
        }
        request.dot
    }

    fn check_read(&mut self, read: &Request, value: i64, found: &mut Findings) {
        let (key, certain) = (&read.call.key, read.certain);
        let requested = self.sums_of(key, None);
        self.counter_reads += u64::from(requested != [0; 2]);
        let add = |amount, outcome| CounterOp::Add { amount, called: 0, returned: 0, outcome };
        let history = [
            add(certain[0], Outcome::Ok),
            add(certain[1], Outcome::Ok),
            add(requested[0] - certain[0], Outcome::Info),
            add(requested[1] - certain[1], Outcome::Info),
            CounterOp::Read { value, called: 1, returned: 1 },
        ];
        for wrong in counter(&history) {
            let (least, most) = (wrong.least, wrong.most);
            let statement = format!("A read of {key} returned {value}, outside {least} to {most}.");
            found.push(
                Invariant::Bounds
                    .finding(read.id.client, statement)
                    .key(key)
                    .value(value)
                    .operation(read.id),
            );
        }
    }

    fn sums_of(&self, key: &Text, replica: Option<NodeId>) -> Sums {
        self.sums.iter().find(|it| it.0 == *key && it.1 == replica).map_or([0; 2], |it| it.2)
    }

    /// Adds a call's change to a sum, or with `times` = -1 takes it back.
    fn count(&mut self, Call { key, action }: &Call, replica: Option<NodeId>, times: i64) {
        if action.change() != 0 {
            let mut sums = self.sums_of(key, replica);
            sums[usize::from(action.change() < 0)] += times * action.change();
            self.sums.retain(|it| it.0 != *key || it.1 != replica);
            self.sums.push((key.clone(), replica, sums));
        }
    }

    pub fn weight(&self) -> usize {
        size_of_val(&*self.requests) + size_of_val(&*self.sums)
    }
}
