//! The cheapest test of linearizability (Herlihy and Wing 1990): the protocol's own order of
//! commands, such as its log, serves as the witness, at O(1) per answer. An answer that it does not
//! explain goes to the search in `live`.

use crate::chunks::Chunked;
use crate::machine::Machine;
use crate::process::RequestId;
use alloc::collections::VecDeque;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use litemap::LiteMap;

/// Replays a protocol's own order of commands on a single copy of the state machine, to see whether
/// that order explains the clients' answers.
#[derive(Clone, Debug)]
pub struct Witness<M: Machine> {
    copy: M,
    last_applied: u64,
    /// Each client's highest request number in the order so far.
    sessions: LiteMap<u16, u64>,
    /// For each pending operation that is in the order: its index there, and the single copy's
    /// answer.
    explained: LiteMap<RequestId, (u64, M::Answer)>,
    /// For each pending read that bypasses the order: its read points, with the answers there. A
    /// read that is retried may be served twice, and either answer may reach the client.
    reads: LiteMap<RequestId, Vec<(u64, M::Answer)>>,
    /// The copy's latest states, for reads at servers that lag behind. They are kept only from the
    /// first read point on.
    states: VecDeque<(u64, M)>,
    /// The highest index of any operation that has returned.
    floor: u64,
    /// The value of `floor` when each pending operation began. Real-time order requires the
    /// operation to come after that index.
    floors: LiteMap<RequestId, u64>,
    /// The parts of the state in which it has failed to explain an answer. Another order must
    /// explain that answer together with all later ones, so this witness no longer counts there.
    refuted: Vec<String>,
}

impl<M: Machine> Default for Witness<M> {
    fn default() -> Self {
        Witness {
            copy: M::default(),
            last_applied: 0,
            sessions: LiteMap::new(),
            explained: LiteMap::new(),
            reads: LiteMap::new(),
            states: VecDeque::new(),
            floor: 0,
            floors: LiteMap::new(),
            refuted: Vec::new(),
        }
    }
}

impl<M: Machine> Witness<M> {
    /// Estimates the bytes that it owns on the heap.
    pub fn heap_size(&self) -> usize {
        self.copy.weight()
            + self.sessions.len() * size_of::<(u16, u64)>()
            + self.floors.len() * size_of::<(RequestId, u64)>()
            + self.explained.len() * size_of::<(RequestId, (u64, M::Answer))>()
            + self.reads.iter().map(|(_, points)| size_of_val(&**points)).sum::<usize>()
            + self.states.iter().map(|(_, copy)| size_of::<M>() + copy.weight()).sum::<usize>()
    }

    /// Records that an operation begins.
    pub fn invoked(&mut self, id: RequestId) {
        self.floors.insert(id, self.floor);
    }

    /// Whether `index` is the first index of the order that no node has applied yet.
    pub fn awaits(&self, index: u64) -> bool {
        index == self.last_applied + 1
    }

    /// Records that a node has applied the entry at `index` of the order. `command` is its request
    /// and its index in `commands`.
    ///
    /// Only the first node to apply an index counts, and a request takes effect only once, however
    /// often the order contains it.
    pub fn applied(
        &mut self,
        index: u64,
        command: Option<(RequestId, usize)>,
        commands: &Chunked<M::Command>,
    ) {
        if !self.awaits(index) {
            return;
        }
        if !self.states.is_empty() {
            self.save_state();
        }
        self.last_applied = index;
        let Some((id, command_index)) = command else { return };
        match self.sessions.get_mut(&id.client.0) {
            Some(last) if id.number <= *last => return,
            Some(last) => *last = id.number,
            None => _ = self.sessions.insert(id.client.0, id.number),
        }
        let Some(command) = commands.get(command_index) else { return };
        let answer = self.copy.apply(command);
        if self.floors.contains_key(&id) {
            self.explained.insert(id, (index, answer));
        }
    }

    /// Records that a crash has truncated the order to `positions` entries, and that no client was
    /// told of the lost ones. If any applied entry was lost, the witness starts over, and the
    /// entries must be applied again from the first.
    pub fn recovered(&mut self, positions: u64) {
        if positions >= self.last_applied {
            return;
        }
        let old = core::mem::take(self);
        self.floor = old.floor;
        self.floors = old.floors;
        self.refuted = old.refuted;
        for (id, mut points) in old.reads {
            points.retain(|(index, _)| *index <= positions);
            self.reads.insert(id, points);
        }
    }

    /// Saves the copy's current state, because a lagging server may still read it.
    fn save_state(&mut self) {
        if self.states.back().is_none_or(|(last, _)| *last < self.last_applied) {
            self.states.push_back((self.last_applied, self.copy.clone()));
        }
        if self.states.len() > STATES_MAX {
            self.states.pop_front();
        }
    }

    /// Records that a node has answered a read-only command from the state after `index` of the
    /// order.
    pub fn read(&mut self, index: u64, id: RequestId, command: &M::Command) {
        self.save_state();
        let state = self.states.iter_mut().rev().find(|(other, _)| *other == index);
        let (Some((_, state)), true) = (state, self.floors.contains_key(&id)) else { return };
        if state.only_reads(command) {
            let point = (index, state.apply(command));
            match self.reads.get_mut(&id) {
                Some(points) => points.push(point),
                None => drop(self.reads.insert(id, alloc::vec![point])),
            }
        }
    }

    /// Records that a client has stopped waiting, so its operation no longer needs an explanation.
    pub fn given_up(&mut self, id: RequestId) {
        self.floors.remove(&id);
        self.explained.remove(&id);
        self.reads.remove(&id);
    }

    /// Records that an operation returns. Returns whether the order explains its answer and
    /// respects real time.
    pub fn returned(&mut self, id: RequestId, answer: &M::Answer) -> bool {
        self.returned_in("", id, answer)
    }

    /// Like [`Witness::returned`], for an operation on one part of the state. Parts are judged
    /// independently (locality, Herlihy and Wing 1990, §3).
    pub fn returned_in(&mut self, part: &str, id: RequestId, answer: &M::Answer) -> bool {
        let floor = self.floors.remove(&id).unwrap_or(0);
        let in_order = self.explained.remove(&id).filter(|(index, _)| *index > floor);
        // A read is ordered directly after the entry at its read point, and several reads may share
        // that position.
        let points = self.reads.remove(&id).unwrap_or_default().into_iter();
        let candidates = points.filter(|(index, _)| *index >= floor).chain(in_order);
        let explaining = candidates.filter(|(_, expected)| expected == answer);
        let index = explaining.map(|(index, _)| index).min();
        self.floor = self.floor.max(index.unwrap_or(0));
        let explained = index.is_some();
        let refuted = self.refuted.iter().any(|other| other == part);
        if !explained && !refuted {
            self.refuted.push(part.to_string());
        }
        explained && !refuted
    }
}

/// The number of states that are kept for lagging reads. A read that lags further goes to the
/// search.
const STATES_MAX: usize = 64;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::{Answer, Command, KeyValue};
    use crate::process::NodeId;
    use alloc::string::ToString;

    fn put(value: &str) -> Command {
        Command::Put("x".into(), value.into())
    }
    fn get() -> Command {
        Command::Get("x".into())
    }
    fn read(value: &str) -> Option<Answer> {
        Some(Answer::Value(Some(value.into())))
    }

    #[test]
    fn a_witness_that_failed_once_explains_nothing_more() {
        let client = |number| RequestId { client: NodeId(3), number };
        let commands = [put("1"), get(), get()].into_iter().collect();
        let mut witness = Witness::<KeyValue>::default();
        for number in 1..=3 {
            witness.invoked(client(number));
            witness.applied(number, Some((client(number), number as usize - 1)), &commands);
        }
        assert!(witness.returned(client(1), &Answer::Done));
        assert!(!witness.returned(client(2), &Answer::Value(None)), "the order gives 1");
        assert!(!witness.returned(client(3), &Answer::Value(Some("1".into()))));
    }

    /// Clients 1 to 9 have one operation each. The first `puts` of them write 1, 2, ..., which are
    /// applied in that order. The others read.
    fn witness_of(puts: u16) -> (Witness<KeyValue>, impl Fn(u16) -> RequestId) {
        let client = |number| RequestId { client: NodeId(number), number: 1 };
        let commands: Chunked<Command> = (1..=puts).map(|value| put(&value.to_string())).collect();
        let mut witness = Witness::<KeyValue>::default();
        (1..=9).for_each(|number| witness.invoked(client(number)));
        witness.read(0, client(9), &get());
        for index in 1..=puts {
            let command = Some((client(index), usize::from(index) - 1));
            witness.applied(index.into(), command, &commands);
        }
        (witness, client)
    }

    #[test]
    fn a_read_is_explained_by_its_read_point() {
        // Both reads lag behind the log, and they return in the opposite order to their read
        // points.
        let (mut witness, client) = witness_of(3);
        witness.read(2, client(4), &get());
        witness.read(1, client(5), &get());
        assert!(witness.returned(client(4), &read("2").unwrap()));
        assert!(witness.returned(client(5), &read("1").unwrap()), "the reads are concurrent");
        assert!(witness.returned(client(9), &Answer::Value(None)), "before the first entry");

        // A read may share its read point with one that has returned, but may not use an earlier
        // one.
        witness.invoked(client(6));
        witness.read(2, client(6), &get());
        assert!(witness.returned(client(6), &read("2").unwrap()));
        witness.invoked(client(7));
        witness.read(1, client(7), &get());
        assert!(!witness.returned(client(7), &read("1").unwrap()), "2 was read before it began");
    }

    #[test]
    fn a_read_that_is_served_twice_may_return_either_answer() {
        for (answer, explained) in [("1", true), ("3", true), ("2", false)] {
            let (mut witness, client) = witness_of(3);
            witness.read(3, client(4), &get());
            witness.read(1, client(4), &get());
            assert_eq!(witness.returned(client(4), &read(answer).unwrap()), explained, "{answer}");
        }
    }

    #[test]
    fn entries_lost_in_a_crash_explain_nothing() {
        let (mut witness, client) = witness_of(3);
        let commands = ["1", "2", "3", "4"].map(put).into_iter().collect();
        witness.read(1, client(5), &get());
        witness.read(3, client(6), &get());
        witness.recovered(2);
        for index in [1, 2] {
            witness.applied(index, Some((client(index as u16), index as usize - 1)), &commands);
        }
        witness.applied(3, Some((client(4), 3)), &commands);
        witness.read(3, client(7), &get());
        assert!(witness.returned(client(2), &Answer::Done));
        assert!(witness.returned(client(7), &read("4").unwrap()), "4 took the place of 3");
        let mut again = witness.clone();
        assert!(!again.returned(client(6), &read("3").unwrap()), "3 was never there");
        assert!(!witness.returned(client(3), &Answer::Done), "the write has left the order");
    }

    #[test]
    fn a_write_or_a_very_old_state_gives_no_read_point() {
        let (mut witness, client) = witness_of(2);
        witness.read(2, client(4), &put("7"));
        assert!(!witness.returned(client(4), &Answer::Done));
        let (mut witness, client) = witness_of(70);
        witness.read(1, client(4), &get());
        assert!(!witness.returned(client(4), &read("1").unwrap()), "its state is no longer kept");
    }
}
