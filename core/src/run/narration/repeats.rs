//! Limits how often a kind of event is narrated in an episode, and counts the events that this
//! leaves out.

use super::phrases::Phrases;
use crate::process::NodeId;
use crate::run::Beat;
use crate::world::{EventId, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// A kind of event, as its [`TraceEventKind`] and a number that tells its variants apart.
pub(super) type Topic = (TraceEventKind, u16);

/// The events of one topic that have got no caption in an episode.
struct Omitted {
    topic: Topic,
    count: u32,
    last: (EventId, TraceEvent),
}

#[derive(Default)]
pub(super) struct Repeats {
    /// Whether each node has room of its own, and what is left out is counted.
    is_by_node: bool,
    /// Whether events are missing from the trace, so that a count may be too low.
    pub has_gap: bool,
    /// For each node, or else for all together, the topics of this episode's captions.
    told: Vec<Vec<Topic>>,
    omitted: Vec<Omitted>,
    /// What earlier episodes have left out, and whether its count may be too low.
    ended: Vec<(Omitted, bool)>,
}

impl Repeats {
    pub fn by_node() -> Repeats {
        Repeats { is_by_node: true, ..Repeats::default() }
    }

    fn place(&self, node: NodeId) -> usize {
        if self.is_by_node { node.index() } else { 0 }
    }

    /// How many captions of this episode count against an event.
    pub fn told(&self, event: &TraceEvent, topic: Topic) -> usize {
        let own = self.told.get(self.place(event.node)).into_iter().flatten();
        own.filter(|it| **it == topic).count()
    }

    /// How many captions this episode has for all topics of one kind.
    pub fn topics_of(&self, what: TraceEventKind) -> usize {
        self.told.iter().flatten().filter(|it| it.0 == what).count()
    }

    /// Whether an event gets a caption, which it does unless its topic has had `most`.
    pub fn admits(
        &mut self,
        (id, event): (EventId, &TraceEvent),
        topic: Topic,
        most: usize,
    ) -> bool {
        if self.told(event, topic) < most {
            let place = self.place(event.node);
            self.told.resize_with(self.told.len().max(place + 1), Vec::new);
            self.told[place].push(topic);
            return true;
        }
        match self.omitted.iter_mut().find(|it| it.topic == topic) {
            Some(known) => (known.count, known.last) = (known.count + 1, (id, *event)),
            None if self.is_by_node => {
                self.omitted.push(Omitted { topic, count: 1, last: (id, *event) })
            }
            None => {}
        }
        false
    }

    /// Gives these kinds of event their room back.
    pub fn end_episode(&mut self, ends: impl Fn(TraceEventKind) -> bool) {
        self.told.iter_mut().for_each(|topics| topics.retain(|it| !ends(it.0)));
        let omitted = self.omitted.extract_if(.., |it| ends(it.topic.0));
        self.ended.extend(omitted.map(|it| (it, self.has_gap)));
    }

    /// For each topic of which an episode has left out events, a caption for the last of them that
    /// counts the others.
    pub fn summaries(mut self, phrases: &Phrases) -> Vec<Beat> {
        // The label of a lost message takes a replay up to its send.
        self.ended.order_by_key(|(it, _)| it.last.1.cause);
        let summary = |(Omitted { count, last: (id, event), .. }, has_gap): &(Omitted, bool)| {
            let text = phrases.with_roles(phrases.event(*id, event)?).0;
            let others = match (count - 1, has_gap) {
                (0, false) => String::new(),
                (0, true) => " (Others like it may be left out.)".into(),
                (1, false) => " (1 more like it is left out.)".into(),
                (others, false) => format!(" ({others} more like it are left out.)"),
                (others, true) => format!(" ({others} or more like it are left out.)"),
            };
            Some(super::beat(event.time_us, *id, (text + &others, String::new())))
        };
        self.ended.iter().filter_map(summary).collect()
    }
}
