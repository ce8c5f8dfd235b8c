//! What one member believes about another.

use super::super::declare::Invariant;
use super::super::{Member, Standing};
use super::View;
use crate::kit::*;

/// What one member believes about another, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Belief {
    Alive,
    Silent,
    Suspect,
    Dead,
}

impl Belief {
    pub(super) const DOUBTS: [Belief; 3] = [Belief::Silent, Belief::Suspect, Belief::Dead];

    pub(super) fn of(observer: &Member, subject: NodeId) -> Belief {
        match observer.others.get(subject.index()).map(|it| (it.view.standing, it.view.silent)) {
            Some((Standing::Dead, _)) => Belief::Dead,
            Some((Standing::Suspect, _)) => Belief::Suspect,
            Some((Standing::Alive, true)) => Belief::Silent,
            _ => Belief::Alive,
        }
    }

    pub(super) fn chip(self, text: impl core::fmt::Display) -> Chip {
        match self {
            Belief::Alive => Chip::outlined(text),
            Belief::Silent => Chip::pending(text).colour(2),
            Belief::Suspect => Chip::held(text).colour(2),
            Belief::Dead => Chip::settled(text).colour(3),
        }
    }

    pub(super) fn word(self) -> &'static str {
        ["alive", "silent", "suspect", "dead"][self as usize]
    }

    pub(super) fn participle(self) -> &'static str {
        ["believed alive", "silent", "suspected", "declared dead"][self as usize]
    }
}

/// What the other members that are not down believe about one.
pub(super) fn beliefs(view: &View, subject: NodeId) -> impl Iterator<Item = (NodeId, Belief)> {
    let others = view.servers().filter(move |&id| id != subject);
    others.filter_map(move |id| Some((id, Belief::of(view.process(id)?, subject))))
}

pub(super) fn worst(view: &View, subject: NodeId) -> Belief {
    beliefs(view, subject).map(|(_, belief)| belief).max().unwrap_or(Belief::Alive)
}

/// Whether a check has failed for this pair, and the belief that failed it is still held.
pub(super) fn is_wrong(view: &View, observer: NodeId, subject: NodeId, belief: Belief) -> bool {
    let mut own = view.violations().iter().filter(|it| it.nodes == [observer, subject]);
    own.any(|violation| match Invariant::at(violation.check) {
        Some(Invariant::Completeness) => belief == Belief::Alive && !view.is_running(subject),
        Some(Invariant::Accuracy) => belief != Belief::Alive && view.is_running(subject),
        Some(Invariant::NoResurrection) => belief == Belief::Suspect,
        _ => belief == Belief::Dead,
    })
}
