//! Decides which messages a figure draws, and what it calls them.
//!
//! Heartbeats and the figure's quiet kinds are routine, and are left out unless the figure shows
//! them. Every other message has a label: its own, or else the name of its kind.

use super::messages::Stage;
use crate::declare::{MessageKind, Symbol};
use crate::moving;
use crate::view::{Flight, MessageView, StageView};
use alloc::vec::Vec;
use happens_before_sim::diagram::figure::EndedMessage;
use happens_before_sim::diagram::{Chip, Diagram};

const IN_FLIGHT_MAX: usize = 400;
/// Messages that have arrived stay visible only while fewer than this many messages are drawn.
const LINGERING_MAX: usize = 6;
/// A lost message stays visible for at least this many typical message delays.
const LOST_DELAYS: u64 = 6;
/// This many messages with the same label and the same sender or receiver form a bundle, such as a
/// broadcast or its replies.
const BUNDLE_MIN: usize = 3;

/// A message that is to be drawn.
pub struct Wanted<'a> {
    /// Set while the message is in flight, and so can be clicked.
    pub flight: Option<&'a MessageView>,
    pub ends: [u16; 2],
    pub kind: u8,
    pub stage: Stage,
    pub label: Chip,
    /// Whether it is drawn only as a dot, which the legend explains.
    pub is_routine: bool,
    /// Whether it gets an arrow, because the protocol labelled it or it is held.
    pub is_subject: bool,
}

pub fn wanted<'a>(
    view: &'a StageView,
    diagram: &Diagram,
    kinds: &[MessageKind],
) -> Vec<Wanted<'a>> {
    let figure = &diagram.figure;
    let flying = view.messages.iter().filter(|it| moving::flies(it, view.time_us));
    let flying = flying.filter_map(|message| {
        let own = diagram.messages.iter().find(|(send, _)| *send == message.id).map(|(_, it)| it);
        let is_quiet =
            figure.quiet.contains(&message.kind) || own.is_none() && message.sign == Symbol::Pulse;
        // A held message is always shown, so that the user can release it.
        let is_routine = is_quiet && message.flight != Flight::Held;
        let of_kind = || {
            let kind = kinds.get(usize::from(message.kind));
            let names = kind.into_iter().flat_map(|it| [it.label, it.name]);
            Chip::outlined(names.into_iter().find(|it| !it.is_empty()).unwrap_or("message"))
        };
        let most = if message.flight == Flight::Waits { 0.9 } else { 1.0 };
        (figure.shows_quiet || !is_routine).then(|| Wanted {
            flight: Some(message),
            ends: [message.from, message.to],
            kind: message.kind,
            stage: Stage::Flying(moving::progress(message, view.time_us).min(most)),
            label: own.cloned().unwrap_or_else(of_kind),
            is_routine,
            is_subject: own.is_some() && !is_routine || message.flight == Flight::Held,
        })
    });
    let mut wanted: Vec<Wanted> = flying.take(IN_FLIGHT_MAX).collect();
    let is_recent = |it: &&EndedMessage| {
        let delays = if it.is_lost { figure.linger.max(LOST_DELAYS) } else { figure.linger };
        view.time_us.saturating_sub(it.time_us) < delays.saturating_mul(diagram.delay_us.max(1))
            && !figure.quiet.contains(&it.kind)
    };
    for ended in figure.ended.iter().rev().filter(is_recent) {
        let labelled = || wanted.iter().filter(|it| !it.is_routine);
        let ends = [ended.from, ended.to];
        if labelled().count() < LINGERING_MAX
            && labelled().all(|it| it.ends != ends || ended.is_lost && it.label != ended.label)
        {
            let stage = if ended.is_lost { Stage::Lost } else { Stage::Arrived };
            let (kind, label) = (ended.kind, ended.label.clone());
            wanted.push(Wanted {
                flight: None,
                ends,
                kind,
                stage,
                label,
                is_routine: false,
                is_subject: true,
            });
        }
    }
    wanted
}

impl Wanted<'_> {
    /// The number of messages with this label, if this message is part of a bundle. When there are
    /// many messages (`is_crowd`), any two with the same label form a bundle.
    pub fn bundle(&self, all: &[Wanted], is_crowd: bool) -> Option<usize> {
        let alike = || all.iter().filter(|it| !it.is_routine && it.label == self.label);
        let sharing = |end: usize| alike().filter(|it| it.ends[end] == self.ends[end]).count();
        let count = alike().count();
        let is_bundle = is_crowd && count > 1 || sharing(0).max(sharing(1)) >= BUNDLE_MIN;
        // At the limit, some messages are missing from `all`, so the count would be wrong.
        (is_bundle && all.len() < IN_FLIGHT_MAX).then_some(count)
    }
}
