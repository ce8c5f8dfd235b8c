//! Editors change a shared text with cola, and retransmit each edit until it is acknowledged.

use cola::{Anchor, AnchorBias, Deletion, Insertion, Replica, Text};
use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use std::collections::{BTreeMap, BTreeSet};
use std::{fmt, ops::Range, time::Duration};

const RETRANSMISSION_TIMEOUT: Duration = Duration::from_millis(200);
/// The author of the initial text. The ID of every other replica ends in its node's number.
const ORIGIN: u64 = 9;
const INITIAL_LENGTH: usize = 4;

/// A character is identified by its author and by the number of characters that it wrote earlier.
type Character = (u64, usize);

#[derive(Clone, Debug)]
enum Edit {
    Insert(Insertion),
    Delete(Deletion),
    /// An anchor that sticks to the start of the character.
    Mark(Anchor, Character),
}

#[derive(Clone, Debug)]
enum Packet {
    Edit(usize, Edit),
    Ack(usize),
}

/// With `DEDUPLICATES`, the transport passes each edit to cola only once.
struct Editor<const DEDUPLICATES: bool> {
    replica: Replica,
    buffer: Vec<Character>,
    /// The offset of the last local edit's end, where the user may go on typing.
    cursor: usize,
    marks: Vec<(Anchor, Character)>,
    /// The edits that this node has made.
    edits: Vec<Edit>,
    /// The characters that this node's user has deleted.
    deleted: BTreeSet<Character>,
    unacknowledged: BTreeSet<(NodeId, usize)>,
    received: BTreeSet<(NodeId, usize)>,
    has_used_backlog: bool,
    has_split_deletion: bool,
}

impl<const DEDUPLICATES: bool> Editor<DEDUPLICATES> {
    fn transmit(&self, to: NodeId, number: usize, io: &mut Io<Self>) {
        if self.unacknowledged.contains(&(to, number)) {
            io.send(to, Packet::Edit(number, self.edits[number].clone()));
            io.set_timer(RETRANSMISSION_TIMEOUT, (to, number));
        }
    }

    fn insert(&mut self, offset: usize, text: &Text) {
        self.buffer.splice(offset..offset, characters(text));
        if offset < self.cursor {
            self.cursor += text.temporal_range().len();
        }
    }

    fn delete(&mut self, ranges: Vec<Range<usize>>) {
        let is_sorted = ranges.windows(2).all(|pair| pair[0].end < pair[1].start);
        assert!(is_sorted, "the ranges overlap or are out of order: {ranges:?}");
        self.has_split_deletion |= ranges.len() > 1;
        for range in ranges.into_iter().rev() {
            self.cursor -= self.cursor.min(range.end).saturating_sub(range.start);
            self.buffer.drain(range);
        }
    }

    fn integrate(&mut self, edit: &Edit) {
        match edit {
            Edit::Insert(insertion) => {
                if let Some(offset) = self.replica.integrate_insertion(insertion) {
                    self.insert(offset, insertion.text());
                }
            }
            Edit::Delete(deletion) => {
                let ranges = self.replica.integrate_deletion(deletion);
                self.delete(ranges);
            }
            Edit::Mark(anchor, character) => self.marks.push((*anchor, *character)),
        }
        // One pass can leave insertions behind that it has itself made ready.
        while self.drain_insertions() {}
        for ranges in self.replica.backlogged_deletions().collect::<Vec<_>>() {
            self.delete(ranges);
        }
    }

    /// Returns a visible character whose anchor does not resolve to its offset.
    fn misplaced_mark(&self) -> Option<Character> {
        let misplaced = self.marks.iter().find(|(anchor, character)| {
            let offset = self.buffer.iter().position(|it| it == character);
            offset.is_some() && self.replica.resolve_anchor(*anchor) != offset
        });
        misplaced.map(|(_, character)| *character)
    }

    fn inserted(&self) -> impl Iterator<Item = Character> {
        let texts = self.edits.iter().filter_map(|edit| match edit {
            Edit::Insert(insertion) => Some(insertion.text()),
            _ => None,
        });
        texts.flat_map(characters)
    }

    /// Applies the backlogged insertions that are ready, and returns whether there were any.
    fn drain_insertions(&mut self) -> bool {
        let ready: Vec<_> = self.replica.backlogged_insertions().collect();
        for (text, offset) in &ready {
            self.insert(*offset, text);
        }
        self.has_used_backlog |= !ready.is_empty();
        !ready.is_empty()
    }
}

fn initial_text() -> impl Iterator<Item = Character> {
    (0..INITIAL_LENGTH).map(|time| (ORIGIN, time))
}

fn characters(text: &Text) -> impl Iterator<Item = Character> + use<> {
    let author = text.inserted_by();
    text.temporal_range().map(move |time| (author, time))
}

impl<const DEDUPLICATES: bool> Node for Editor<DEDUPLICATES> {
    type Message = Packet;
    type Timer = (NodeId, usize);

    fn start(io: &mut Io<Self>) -> Self {
        Editor {
            replica: Replica::new(ORIGIN, INITIAL_LENGTH).fork(u64::from(io.id().0) + 1),
            buffer: initial_text().collect(),
            cursor: 0,
            marks: Vec::new(),
            edits: Vec::new(),
            deleted: BTreeSet::new(),
            unacknowledged: BTreeSet::new(),
            received: BTreeSet::new(),
            has_used_backlog: false,
            has_split_deletion: false,
        }
    }

    fn on_message(&mut self, from: NodeId, packet: Packet, io: &mut Io<Self>) {
        match packet {
            Packet::Edit(number, edit) => {
                io.send(from, Packet::Ack(number));
                if self.received.insert((from, number)) || !DEDUPLICATES {
                    self.integrate(&edit);
                }
            }
            Packet::Ack(number) => _ = self.unacknowledged.remove(&(from, number)),
        }
    }

    fn on_timer(&mut self, (to, number): Self::Timer, io: &mut Io<Self>) {
        self.transmit(to, number, io);
    }

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        if io.random(0..=1) == 0 {
            self.cursor = io.random(0..=self.buffer.len() as u64) as usize;
        }
        let cursor = self.cursor;
        let edit = match choice % 16 {
            0 => {
                self.replica = self.replica.fork(self.replica.id() + 10);
                return;
            }
            1 if cursor < self.buffer.len() => {
                let anchor = self.replica.create_anchor(cursor, AnchorBias::Right);
                self.marks.push((anchor, self.buffer[cursor]));
                Edit::Mark(anchor, self.buffer[cursor])
            }
            2..=6 if cursor > 0 => {
                self.cursor = cursor.saturating_sub(io.random(1..=5) as usize);
                self.deleted.extend(self.buffer.drain(self.cursor..cursor));
                Edit::Delete(self.replica.deleted(self.cursor..cursor))
            }
            _ => {
                let length = io.random(1..=3) as usize;
                let insertion = self.replica.inserted(cursor, length);
                self.insert(cursor, insertion.text());
                self.cursor += length;
                Edit::Insert(insertion)
            }
        };
        let number = self.edits.len();
        self.edits.push(edit);
        for peer in io.peers() {
            self.unacknowledged.insert((peer, number));
            self.transmit(peer, number, io);
        }
    }
}

impl<const DEDUPLICATES: bool> fmt::Debug for Editor<DEDUPLICATES> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Editor").field("buffer", &self.buffer).finish()
    }
}

/// Nodes do not crash, because cola leaves storage to the application.
fn test<const DEDUPLICATES: bool>(name: &str) -> Harness<Cluster<Editor<DEDUPLICATES>>> {
    Harness::<Cluster<Editor<DEDUPLICATES>>>::new(name)
        .nodes(2..=4)
        .chaos(1..=10, "partition pause link")
        .operations_every(Duration::from_millis(100))
        .sometimes("An insertion waits in the backlog", |nodes| {
            nodes.up().any(|(_, it)| it.has_used_backlog)
        })
        .sometimes("A concurrent insertion splits a deletion", |nodes| {
            nodes.up().any(|(_, it)| it.has_split_deletion)
        })
        .eventually("All replicas are equal", Duration::from_secs(4), |nodes| {
            let all: BTreeMap<_, _> =
                nodes.up().map(|(id, it)| (&it.buffer, nodes.name(id))).collect();
            if all.len() <= 1 { Ok(()) } else { Err(format!("They are {all:?}.")) }
        })
        .eventually(
            "The text is what was inserted and not deleted",
            Duration::from_secs(4),
            |nodes| {
                let inserted = nodes.up().flat_map(|(_, it)| it.inserted()).chain(initial_text());
                let deleted = nodes.up().flat_map(|(_, it)| it.deleted.iter().copied()).collect();
                let expected = &inserted.collect::<BTreeSet<_>>() - &deleted;
                match nodes.up().find(|(_, it)| expected != it.buffer.iter().copied().collect()) {
                    Some((id, it)) => {
                        Err(format!("{} is {it:?}, not {expected:?}.", nodes.name(id)))
                    }
                    None => Ok(()),
                }
            },
        )
        .eventually("Anchors follow their characters", Duration::from_secs(4), |nodes| {
            let misplaced = nodes.up().find_map(|(id, it)| Some((id, it.misplaced_mark()?)));
            match misplaced {
                Some((id, it)) => Err(format!("{} misplaces {it:?}.", nodes.name(id))),
                None => Ok(()),
            }
        })
        .seeds(0..10)
}

#[test]
fn replicas_converge() {
    test::<true>("cola").run();
}

/// cola ignores a duplicate of an edit that it has applied, but not of one that is in its backlog.
#[test]
fn a_duplicate_of_a_backlogged_edit_panics() {
    let test = test::<false>("cola with duplicates").shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the backlog panics");
    assert_eq!(failure.check, "Assumptions hold");
    assert!(failure.to_string().contains("`Result::unwrap_err()`"));
}
