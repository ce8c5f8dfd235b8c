//! What a system under load shows: flows of messages, queues, and bars to compare.

use super::Chip;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// A stream of messages between two nodes, drawn as one arrow whose width shows its rate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Flow {
    /// The sender.
    pub from: u16,
    /// The receiver.
    pub to: u16,
    /// Messages per second.
    pub per_second: u64,
    /// Its colour, and the word in its label: "retries" gives "280 retries/s".
    pub chip: Chip,
}

/// Queues, each with the workers that serve it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Queues {
    /// Its title.
    pub title: String,
    /// How to read it.
    pub subtitle: String,
    /// From top to bottom.
    pub queues: Vec<Queue>,
}

/// One row of [`Queues`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Queue {
    /// The bold words at its start.
    pub label: String,
    /// A few words at its end.
    pub note: String,
    /// The waiting requests, the next to be served first, as runs of equal chips with their
    /// lengths. In a long queue one drawn cell stands for several requests.
    pub waiting: Vec<(u64, Chip)>,
    /// How many requests can wait. It is 0 if there is no queue, and `None` if there is no bound.
    pub capacity: Option<u64>,
    /// What each worker is doing; `None` for an idle one.
    pub workers: Vec<Option<Chip>>,
}

impl Queues {
    /// Adds rows.
    pub fn queues(mut self, queues: impl IntoIterator<Item = Queue>) -> Queues {
        self.queues.extend(queues);
        self
    }
}

impl Queue {
    /// An empty queue without workers.
    pub fn new(label: impl Display, capacity: Option<u64>) -> Queue {
        Queue { label: label.to_string(), capacity, ..Queue::default() }
    }

    /// Adds waiting requests, the next to be served first. Only their colours and fills are drawn.
    pub fn waiting(mut self, requests: impl IntoIterator<Item = Chip>) -> Queue {
        for chip in requests {
            match self.waiting.last_mut() {
                Some((length, last)) if *last == chip => *length += 1,
                _ => self.waiting.push((1, chip)),
            }
        }
        self
    }

    /// Adds workers.
    pub fn workers(mut self, workers: impl IntoIterator<Item = Option<Chip>>) -> Queue {
        self.workers.extend(workers);
        self
    }

    /// Sets the words at its end.
    pub fn note(self, note: impl Display) -> Queue {
        Queue { note: note.to_string(), ..self }
    }
}

/// Horizontal bars on one scale, such as the keys of each node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Bars {
    /// Its title.
    pub title: String,
    /// How to read it.
    pub subtitle: String,
    /// From top to bottom.
    pub bars: Vec<Bar>,
    /// A vertical rule, such as an even share or a limit, and its label.
    pub rule: Option<(u64, String)>,
}

/// One row of [`Bars`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Bar {
    /// The bold words at its start.
    pub label: String,
    /// Its length.
    pub value: u64,
    /// An earlier length or a capacity, drawn as a dashed outline.
    pub outline: u64,
    /// Its colour and fill, and the text at its end.
    pub chip: Chip,
}

impl Bars {
    /// Adds rows.
    pub fn bars(mut self, bars: impl IntoIterator<Item = Bar>) -> Bars {
        self.bars.extend(bars);
        self
    }

    /// Sets the vertical rule.
    pub fn rule(self, value: u64, label: impl Display) -> Bars {
        Bars { rule: Some((value, label.to_string())), ..self }
    }
}

impl Bar {
    /// A bar of this length.
    pub fn new(label: impl Display, value: u64, chip: Chip) -> Bar {
        Bar { label: label.to_string(), value, outline: 0, chip }
    }

    /// Sets the length of the dashed outline.
    pub fn outline(self, outline: u64) -> Bar {
        Bar { outline, ..self }
    }
}
