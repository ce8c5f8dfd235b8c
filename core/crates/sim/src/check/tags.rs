//! A witness of linearizability for registers that have no log.
//!
//! Each write has a tag, and each read has the tag of the write whose value it returns. The history
//! is linearizable if the tags respect real time and each read returns the value that was written
//! with its tag (Lynch, "Distributed Algorithms", 1996, lemma 13.16). This costs O(log n) per
//! answer, however many operations are pending. It never reports a violation: an answer that it
//! cannot explain goes to the search in `live`.

use crate::chunks::Chunked;
use crate::machine::{Machine, Text};
use crate::process::RequestId;
use alloc::vec::Vec;
use core::marker::PhantomData;
use litemap::LiteMap;

/// The sequence number that a writer chose, and the writer's id to break ties. `(0, 0)` is the tag
/// of the initial value.
pub type Tag = (u64, u64);

/// The number of writes that are kept for each register. A read of an older one goes to the search.
const WRITES_MAX: usize = 64;

#[derive(Clone, Debug, Default)]
struct Register {
    /// The highest tag of any operation that has returned.
    floor: Tag,
    /// The writes by tag, each with its request and the index of its command.
    writes: LiteMap<Tag, (RequestId, usize)>,
    /// The tags have failed to explain an answer, so they no longer count for this register.
    refuted: bool,
}

/// Checks whether the order of tags explains the clients' answers, separately for each register.
#[derive(Clone, Debug)]
pub struct Tags<M> {
    registers: LiteMap<Text, Register>,
    /// For each pending operation, its register's `floor` when it began.
    floors: LiteMap<RequestId, Tag>,
    /// The tags of pending operations. One that was retried may have several.
    placed: LiteMap<RequestId, Vec<Tag>>,
    /// An operation has returned from a register that had no tags, so tags no longer count
    /// anywhere.
    untagged: bool,
    machine: PhantomData<M>,
}

impl<M> Default for Tags<M> {
    fn default() -> Self {
        Tags {
            registers: LiteMap::new(),
            floors: LiteMap::new(),
            placed: LiteMap::new(),
            untagged: false,
            machine: PhantomData,
        }
    }
}

impl<M: Machine> Tags<M> {
    /// Estimates the bytes that it owns on the heap.
    pub fn heap_size(&self) -> usize {
        let writes = self.registers.iter().map(|(_, register)| register.writes.len());
        self.registers.len() * size_of::<(Text, Register)>()
            + writes.sum::<usize>() * size_of::<(Tag, (RequestId, usize))>()
            + self.floors.len() * size_of::<(RequestId, Tag)>()
            + self.placed.iter().map(|(_, tags)| size_of_val(&**tags)).sum::<usize>()
    }

    /// Records that an operation begins. This stores nothing until the protocol uses tags.
    pub fn invoked(&mut self, id: RequestId, command: &M::Command) {
        let register = self.registers.get(M::default().part(command));
        if let Some(register) = register.filter(|register| register.floor != (0, 0)) {
            self.floors.insert(id, register.floor);
        }
    }

    /// Records an operation's tag: a write's own, or for a read that of the write whose value it
    /// returns. `index` is the operation's index in `commands`.
    pub fn placed(
        &mut self,
        id: RequestId,
        tag: Tag,
        index: usize,
        commands: &Chunked<M::Command>,
    ) {
        let Some(command) = commands.get(index) else { return };
        let machine = M::default();
        let part = machine.part(command);
        if self.registers.get(part).is_none() {
            self.registers.insert(part.into(), Register::default());
        }
        let Some(register) = self.registers.get_mut(part) else { return };
        if !machine.only_reads(command) {
            let floor = self.floors.get(&id).copied().unwrap_or_default();
            let is_tag_taken = register.writes.get(&tag).is_some_and(|(writer, _)| *writer != id);
            let has_other_tag = self.placed.get(&id).is_some_and(|tags| !tags.contains(&tag));
            // Tags fail if two writes share one, if a write has two, or if a write's tag is not
            // above those that had returned when it began.
            register.refuted |= is_tag_taken || has_other_tag || tag <= floor;
            register.writes.insert(tag, (id, index));
            if register.writes.len() > WRITES_MAX
                && let Some(lowest) = register.writes.iter().next().map(|(tag, _)| *tag)
            {
                register.writes.remove(&lowest);
            }
        }
        match self.placed.get_mut(&id) {
            Some(tags) if tags.contains(&tag) => {}
            Some(tags) => tags.push(tag),
            None => drop(self.placed.insert(id, alloc::vec![tag])),
        }
    }

    /// Records that an operation returns. Returns whether the tags explain its answer and respect
    /// real time.
    pub fn returned(
        &mut self,
        id: RequestId,
        answer: &M::Answer,
        index: usize,
        commands: &Chunked<M::Command>,
    ) -> bool {
        let floor = self.floors.remove(&id).unwrap_or_default();
        let tags = self.placed.remove(&id).unwrap_or_default();
        let Some(command) = commands.get(index) else { return false };
        let machine = M::default();
        let Some(register) = self.registers.get_mut(machine.part(command)) else {
            self.untagged = true;
            return false;
        };
        // If the tags cannot explain this answer, another order must explain it and the rest of
        // this register's history. So the register counts as refuted until the answer is explained.
        // Registers are judged independently (locality, Herlihy and Wing 1990).
        let was_valid = !core::mem::replace(&mut register.refuted, true) && !self.untagged;
        let is_read = machine.only_reads(command);
        let explains = |tag: &Tag| {
            let mut copy = M::default();
            if *tag != (0, 0) {
                let write = register.writes.get(tag).and_then(|(_, index)| commands.get(*index));
                let Some(write) = write else { return false };
                if !is_read {
                    return copy.apply(write) == *answer;
                }
                copy.apply(write);
            }
            *tag >= floor && copy.apply(command) == *answer
        };
        let Some(tag) = tags.into_iter().filter(explains).min() else { return false };
        register.floor = register.floor.max(tag);
        register.refuted = !was_valid;
        was_valid
    }

    /// Records that a client has stopped waiting. A write may still take effect, so it keeps its
    /// floor and its tag.
    pub fn given_up(&mut self, id: RequestId, command: &M::Command) {
        if M::default().only_reads(command) {
            self.floors.remove(&id);
            self.placed.remove(&id);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::{Answer, Command, KeyValue};
    use crate::process::NodeId;

    struct Fixture {
        tags: Tags<KeyValue>,
        commands: Chunked<Command>,
    }

    fn id(number: usize) -> RequestId {
        RequestId { client: NodeId(3), number: number as u64 }
    }

    impl Fixture {
        fn new() -> Fixture {
            Fixture { tags: Tags::default(), commands: Chunked::default() }
        }
        fn begins(&mut self, command: Command) -> usize {
            self.tags.invoked(id(self.commands.len()), &command);
            self.commands.push(command);
            self.commands.len() - 1
        }
        fn put(&mut self, value: &str) -> usize {
            self.begins(Command::Put("x".into(), value.into()))
        }
        fn get(&mut self) -> usize {
            self.begins(Command::Get("x".into()))
        }
        fn placed(&mut self, op: usize, tag: Tag) {
            self.tags.placed(id(op), tag, op, &self.commands);
        }
        fn done(&mut self, op: usize) -> bool {
            self.tags.returned(id(op), &Answer::Done, op, &self.commands)
        }
        fn saw(&mut self, op: usize, tag: Tag, value: Option<&str>) -> bool {
            self.placed(op, tag);
            let answer = Answer::Value(value.map(Into::into));
            self.tags.returned(id(op), &answer, op, &self.commands)
        }
    }

    #[test]
    fn tags_that_respect_real_time_explain_the_answers() {
        let mut fixture = Fixture::new();
        let first = fixture.get();
        assert!(fixture.saw(first, (0, 0), None));
        let (one, reader) = (fixture.put("1"), fixture.get());
        fixture.placed(one, (1, 5));
        assert!(fixture.saw(reader, (1, 5), Some("1")), "read while the write is open");
        let two = fixture.put("2");
        fixture.placed(two, (2, 6));
        assert!(fixture.done(two) && fixture.done(one), "returned in another order");
        let last = fixture.get();
        assert!(fixture.saw(last, (2, 6), Some("2")));
    }

    #[test]
    fn wrong_tags_explain_nothing_from_then_on() {
        let fixture = || {
            let mut fixture = Fixture::new();
            let one = fixture.put("1");
            fixture.placed(one, (1, 5));
            assert!(fixture.done(one));
            fixture
        };
        let mut old = fixture();
        let reader = old.get();
        assert!(!old.saw(reader, (0, 0), None), "the write completed before the read began");
        let reader = old.get();
        assert!(!old.saw(reader, (1, 5), Some("1")), "once refuted it stays so");
        let mut wrong = fixture();
        let reader = wrong.get();
        assert!(!wrong.saw(reader, (1, 5), Some("2")), "that was not written with this tag");
        let mut same = fixture();
        let two = same.put("2");
        same.placed(two, (1, 5));
        assert!(!same.done(two), "two writes with one tag");
        let mut late = fixture();
        let two = late.put("2");
        late.placed(two, (1, 4));
        assert!(!late.done(two), "its tag is below that of a completed write");
    }

    #[test]
    fn without_tags_nothing_is_explained_or_stored() {
        let mut fixture = Fixture::new();
        let one = fixture.put("1");
        assert!(!fixture.done(one));
        assert_eq!(fixture.tags.heap_size(), 0);
    }
}
