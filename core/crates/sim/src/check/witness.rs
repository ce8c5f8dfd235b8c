//! Whether one copy of a machine could have given clients their answers (linearizability,
//! Herlihy and Wing 1990), the cheapest way: the protocol's own order as a witness, O(1) per
//! answer. What it does not explain is searched for (`live`).

use crate::chunks::Chunked;
use crate::machine::Machine;
use crate::process::RequestId;
use alloc::collections::VecDeque;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use litemap::LiteMap;

/// The protocol's own order, replayed on one copy of the machine.
#[derive(Clone, Debug)]
pub struct Witness<M: Machine> {
    copy: M,
    next: u64,
    /// Highest operation of each client that the order holds.
    sessions: LiteMap<u16, u64>,
    /// Place in the order and the one copy's answer, for operations not yet returned.
    explained: LiteMap<RequestId, (u64, M::Answer)>,
    /// Read points of commands that stand in no place of the order, not yet returned: a client
    /// that asks again may be read for twice, and either answer may reach it.
    reads: LiteMap<RequestId, Vec<(u64, M::Answer)>>,
    /// From the first read point on: the last states of the copy, for servers that read behind
    /// what others have applied.
    states: VecDeque<(u64, M)>,
    /// The highest place among returned operations.
    floor: u64,
    /// That floor when an operation began: what returned before must stand before.
    floors: LiteMap<RequestId, u64>,
    /// Parts of which it failed to explain an answer: some other order has to explain that one
    /// together with all that follow, so of them it explains nothing any more.
    refuted: Vec<String>,
}

impl<M: Machine> Default for Witness<M> {
    fn default() -> Self {
        Witness {
            copy: M::default(),
            next: 0,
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
    /// About how many bytes it owns on the heap.
    pub fn weight(&self) -> usize {
        self.copy.weight()
            + self.sessions.len() * size_of::<(u16, u64)>()
            + self.floors.len() * size_of::<(RequestId, u64)>()
            + self.explained.len() * size_of::<(RequestId, (u64, M::Answer))>()
            + self.reads.iter().map(|(_, points)| size_of_val(&**points)).sum::<usize>()
            + self.states.iter().map(|(_, copy)| size_of::<M>() + copy.weight()).sum::<usize>()
    }

    /// An operation begins.
    pub fn invoked(&mut self, id: RequestId) {
        self.floors.insert(id, self.floor);
    }

    /// Whether this is the first place of the order that nobody has applied.
    pub fn awaits(&self, index: u64) -> bool {
        index == self.next + 1
    }

    /// Some node has applied the command at this place of the order; the first to do so
    /// counts. A command counts once, however often the order holds it.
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
            self.keep_state();
        }
        self.next = index;
        let Some((id, place)) = command else { return };
        match self.sessions.get_mut(&id.client.0) {
            Some(last) if id.number <= *last => return,
            Some(last) => *last = id.number,
            None => _ = self.sessions.insert(id.client.0, id.number),
        }
        let Some(command) = commands.get(place) else { return };
        let answer = self.copy.apply(command);
        if self.floors.contains_key(&id) {
            self.explained.insert(id, (index, answer));
        }
    }

    /// The order ends behind so many positions: what stood further on is taken back, and nobody
    /// was told of it. They are applied again from the first, unless all of them are known.
    pub fn recovered(&mut self, positions: u64) {
        if positions >= self.next {
            return;
        }
        let known = core::mem::take(self);
        self.floor = known.floor;
        self.floors = known.floors;
        self.refuted = known.refuted;
        for (id, mut points) in known.reads {
            points.retain(|(index, _)| *index <= positions);
            self.reads.insert(id, points);
        }
    }

    /// The copy as it is now is one that somebody may yet read.
    fn keep_state(&mut self) {
        if self.states.back().is_none_or(|(last, _)| *last < self.next) {
            self.states.push_back((self.next, self.copy.clone()));
        }
        if self.states.len() > STATES_KEPT {
            self.states.pop_front();
        }
    }

    /// Some node has answered a command that only reads from the state after this place of the
    /// order.
    pub fn read(&mut self, index: u64, id: RequestId, command: &M::Command) {
        self.keep_state();
        let state = self.states.iter_mut().rev().find(|(known, _)| *known == index);
        let (Some((_, state)), true) = (state, self.floors.contains_key(&id)) else { return };
        if state.only_reads(command) {
            let point = (index, state.apply(command));
            match self.reads.get_mut(&id) {
                Some(points) => points.push(point),
                None => drop(self.reads.insert(id, alloc::vec![point])),
            }
        }
    }

    /// A client stops waiting: nothing has to be explained to it any more.
    pub fn given_up(&mut self, id: RequestId) {
        self.floors.remove(&id);
        self.explained.remove(&id);
        self.reads.remove(&id);
    }

    /// An operation returns: does the order explain its answer and its place in time?
    pub fn returned(&mut self, id: RequestId, answer: &M::Answer) -> bool {
        self.returned_in("", id, answer)
    }

    /// The same of an operation on a part of the state (locality, Herlihy and Wing 1990, §3).
    pub fn returned_in(&mut self, part: &str, id: RequestId, answer: &M::Answer) -> bool {
        let floor = self.floors.remove(&id).unwrap_or(0);
        let in_order = self.explained.remove(&id).filter(|(index, _)| *index > floor);
        // A read stands right behind the entry of its read point, beside other reads.
        let points = self.reads.remove(&id).unwrap_or_default().into_iter();
        let candidates = points.filter(|(index, _)| *index >= floor).chain(in_order);
        let explaining = candidates.filter(|(_, expected)| expected == answer);
        let index = explaining.map(|(index, _)| index).min();
        self.floor = self.floor.max(index.unwrap_or(0));
        let explained = index.is_some();
        let refuted = self.refuted.iter().any(|known| known == part);
        if !explained && !refuted {
            self.refuted.push(part.to_string());
        }
        explained && !refuted
    }
}

/// So many states are kept for reads behind what others have applied. A read further behind is
/// searched for.
const STATES_KEPT: usize = 64;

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
        assert!(!witness.returned(client(2), &Answer::Value(None)), "its order says 1");
        assert!(!witness.returned(client(3), &Answer::Value(Some("1".into()))));
    }

    /// Clients 1 to 9 of one operation each; the first ones put 1, 2, ... and are applied in
    /// that order, the others read.
    fn witness_of(puts: u16) -> (Witness<KeyValue>, impl Fn(u16) -> RequestId) {
        let client = |number| RequestId { client: NodeId(number), number: 1 };
        let commands: Chunked<Command> = (1..=puts).map(|put_| put(&put_.to_string())).collect();
        let mut witness = Witness::<KeyValue>::default();
        (1..=9).for_each(|number| witness.invoked(client(number)));
        witness.read(0, client(9), &get());
        for place in 1..=puts {
            let command = Some((client(place), usize::from(place) - 1));
            witness.applied(place.into(), command, &commands);
        }
        (witness, client)
    }

    #[test]
    fn a_read_is_explained_by_its_read_point() {
        // Behind what others have applied, and two that return in the other order.
        let (mut witness, client) = witness_of(3);
        witness.read(2, client(4), &get());
        witness.read(1, client(5), &get());
        assert!(witness.returned(client(4), &read("2").unwrap()));
        assert!(witness.returned(client(5), &read("1").unwrap()), "it began before that returned");
        assert!(witness.returned(client(9), &Answer::Value(None)), "before the first entry");

        // Beside another read of the same state, not behind it.
        witness.invoked(client(6));
        witness.read(2, client(6), &get());
        assert!(witness.returned(client(6), &read("2").unwrap()));
        witness.invoked(client(7));
        witness.read(1, client(7), &get());
        assert!(!witness.returned(client(7), &read("1").unwrap()), "2 was read before it began");
    }

    #[test]
    fn a_read_asked_for_twice_may_return_either_answer() {
        for (answer, explained) in [("1", true), ("3", true), ("2", false)] {
            let (mut witness, client) = witness_of(3);
            witness.read(3, client(4), &get());
            witness.read(1, client(4), &get());
            assert_eq!(witness.returned(client(4), &read(answer).unwrap()), explained, "{answer}");
        }
    }

    #[test]
    fn what_a_power_cut_takes_back_is_not_explained() {
        let (mut witness, client) = witness_of(3);
        let commands = ["1", "2", "3", "4"].map(put).into_iter().collect();
        witness.read(1, client(5), &get());
        witness.read(3, client(6), &get());
        witness.recovered(2);
        for place in [1, 2] {
            witness.applied(place, Some((client(place as u16), place as usize - 1)), &commands);
        }
        witness.applied(3, Some((client(4), 3)), &commands);
        witness.read(3, client(7), &get());
        assert!(witness.returned(client(2), &Answer::Done));
        assert!(witness.returned(client(7), &read("4").unwrap()), "4 took the place of 3");
        let mut again = witness.clone();
        assert!(!again.returned(client(6), &read("3").unwrap()), "3 was never there");
        assert!(!witness.returned(client(3), &Answer::Done), "it has no place any more");
    }

    #[test]
    fn what_is_no_read_has_no_read_point() {
        let (mut witness, client) = witness_of(2);
        witness.read(2, client(4), &put("7"));
        assert!(!witness.returned(client(4), &Answer::Done));
        let (mut witness, client) = witness_of(70);
        witness.read(1, client(4), &get());
        assert!(!witness.returned(client(4), &read("1").unwrap()), "too far behind: search");
    }
}
