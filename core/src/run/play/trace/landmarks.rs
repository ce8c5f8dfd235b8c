//! What a long run keeps of the events outside its window: all notable events, and those routine
//! ones that captions, the narration and the explanation of a violation refer to.

use super::Window;
use crate::run::observe::critical_path::{Path, critical_path};
use crate::world::{EventId, NONE, TraceEvent, TraceEventKind};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::ops::Range;

/// After each action, each kind of routine event is kept at this many instants. The narration
/// chooses from them.
const FIRST_INSTANTS: u8 = 8;

/// Whether events of this kind are part of a protocol's ordinary traffic. All others are notable.
#[inline]
pub fn is_routine(what: TraceEventKind) -> bool {
    use TraceEventKind::{Doubled, Durable, Lost, Mark, Receive, Send, Timer, Waits};
    matches!(what, Send | Receive | Timer | Mark | Durable | Lost | Waits | Doubled)
}

#[derive(Default)]
pub struct Landmarks {
    /// In order of ID, with IDs as causes.
    events: Vec<(EventId, TraceEvent)>,
    /// The critical path of each answer that has one, in order of ID.
    paths: Vec<(EventId, Path)>,
    /// The first ID and the number of disk syncs of each stretch that has been read.
    syncs: Vec<(EventId, u64)>,
}

impl Landmarks {
    pub fn len(&self) -> usize {
        self.events.len()
    }

    /// Chooses the landmarks among the events with these IDs, and forgets any later ones.
    /// `captioned` lists the events on which captions fell due.
    pub fn read(&mut self, window: &Window, ids: Range<EventId>, captioned: &[EventId]) {
        self.forget_from(ids.start);
        let mut kept: BTreeSet<EventId> =
            captioned.iter().copied().filter(|id| ids.contains(id)).collect();
        // For each kind of routine event: at how many instants it is kept, and the last of them.
        let mut firsts: Vec<(u8, u64)> = Vec::new();
        // An explanation looks for the last time that a node did something.
        let mut last_marks: Vec<Vec<EventId>> = Vec::new();
        let (mut line, mut syncs) = (None, 0);
        for (id, event) in window.numbered(ids.start).take(ids.len()) {
            match event.what {
                TraceEventKind::Line | TraceEventKind::Resume => {
                    line = if event.what == TraceEventKind::Line { Some(id) } else { line };
                    firsts.clear();
                }
                TraceEventKind::Answer => {
                    self.paths.extend(critical_path(id, |id| window.get(id)).map(|it| (id, it)))
                }
                TraceEventKind::Durable => syncs += 1,
                TraceEventKind::Mark => {
                    let (node, mark) = (event.node.index(), usize::from(event.sub));
                    last_marks.resize(last_marks.len().max(node + 1), Vec::new());
                    let of_node = &mut last_marks[node];
                    of_node.resize(of_node.len().max(mark + 1), NONE);
                    of_node[mark] = id;
                }
                _ => {}
            }
            if !is_routine(event.what) || line == Some(event.cause) {
                kept.insert(id);
                continue;
            }
            let kind = usize::from(event.sub) << u8::BITS | event.what as usize;
            if kind >= firsts.len() {
                firsts.resize(kind + 1, (0, u64::MAX));
            }
            let (instants, last_us) = &mut firsts[kind];
            if *instants < FIRST_INSTANTS && *last_us != event.time_us {
                (*instants, *last_us) = (*instants + 1, event.time_us);
                kept.insert(id);
                // Only its send says what kind of message was lost.
                kept.extend((event.what == TraceEventKind::Lost).then_some(event.cause));
            }
        }
        kept.extend(last_marks.into_iter().flatten());
        self.events.extend(kept.range(ids.clone()).filter_map(|&id| Some((id, window.get(id)?))));
        self.syncs.push((ids.start, syncs));
    }

    /// Forgets the stretches that begin at this ID or later.
    pub fn forget_from(&mut self, id: EventId) {
        self.events.truncate(self.position(id));
        self.paths.truncate(self.paths.partition_point(|(answer, _)| *answer < id));
        self.syncs.retain(|(first, _)| *first < id);
    }

    fn position(&self, id: EventId) -> usize {
        self.events.partition_point(|(known, _)| *known < id)
    }

    pub fn among(&self, ids: Range<EventId>) -> &[(EventId, TraceEvent)] {
        self.events.get(self.position(ids.start)..self.position(ids.end)).unwrap_or_default()
    }

    pub fn get(&self, id: EventId) -> Option<TraceEvent> {
        self.events.get(self.position(id)).filter(|(known, _)| *known == id).map(|(_, it)| *it)
    }

    pub fn path_to(&self, answer: EventId) -> Option<Path> {
        let index = self.paths.binary_search_by_key(&answer, |(id, _)| *id).ok()?;
        Some(self.paths[index].1)
    }

    /// The number of disk syncs before an ID at which a stretch begins.
    pub fn syncs_before(&self, id: EventId) -> u64 {
        self.syncs.iter().filter(|(first, _)| *first < id).map(|(_, syncs)| syncs).sum()
    }
}
