//! What the pictures of the lock protocols share: labels, and the clients' beliefs over time.

use super::{Ask, Told};
use crate::common::pictures::operations;
use crate::fencing::Token;
use crate::kit::figure::Note;
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// What a client believes.
pub(crate) const BELIEF: &str = "belief";
/// Whether two clients think that they hold the same lock, noted under the first server.
const OVERLAP: (&str, NodeId) = ("overlap", NodeId(0));
/// How many of the latest operations the picture covers.
const OPERATIONS_MAX: usize = 100;
/// The maximum numbers of locks and of clients that get a lane.
pub(crate) const LOCK_LANES_MAX: usize = 3;
pub(crate) const CLIENT_LANES_MAX: usize = 6;

/// The files and names that the latest operations use, in alphabetical order.
#[derive(Default)]
pub(crate) struct Subjects {
    pub files: Vec<Text>,
    /// The names that clients register.
    pub names: Vec<Text>,
    /// Some operation takes two locks, so a deadlock is possible.
    pub can_deadlock: bool,
}

impl Subjects {
    pub fn of<P: Protocol>(view: &WorldView<P>) -> Subjects {
        let mut subjects = Subjects::default();
        let operations = view.operations().iter().rev().take(OPERATIONS_MAX);
        for operation in operations.filter_map(|it| view.operation_data(it)) {
            match operation.kind.name() {
                "claim" => subjects.names.extend(operation.key),
                "both" => {
                    let second = operation.values.first().cloned();
                    subjects.files.extend(operation.key.into_iter().chain(second));
                    subjects.can_deadlock = true;
                }
                _ => subjects.files.extend(operation.key),
            }
        }
        for list in [&mut subjects.files, &mut subjects.names] {
            list.order();
            list.dedup();
        }
        subjects
    }

    /// Whether the clients only register names, which needs neither tokens nor the storage.
    pub fn are_only_names(&self) -> bool {
        self.files.is_empty() && !self.names.is_empty()
    }
}

/// Tracks are keyed by node ID, so a file's track uses a hash of its name.
pub(crate) fn track_of(name: &str) -> NodeId {
    NodeId(name.bytes().fold(0, |hash: u16, byte| hash.wrapping_mul(257).wrapping_add(byte.into())))
}

/// How long it is until a node's monotonic clock or wall clock shows a time.
pub(crate) fn left_us<P: Protocol>(
    view: &WorldView<P>,
    id: NodeId,
    until_us: u64,
    is_monotonic: bool,
) -> u64 {
    let (monotonic_us, wall_us) = view.clocks_us(id);
    until_us.saturating_sub(if is_monotonic { monotonic_us } else { wall_us })
}

/// "250 ms left", or "expired". It counts in coarse steps, because recordings store each change.
pub(crate) fn countdown(left_us: u64) -> String {
    let step_us = if left_us > secs(1) { ms(100) } else { ms(25) };
    match left_us.div_ceil(step_us).saturating_mul(step_us) {
        0 => "expired".to_string(),
        left_us => format!("{} left", duration_text(left_us)),
    }
}

/// A message's label, with the token that it carries and in that token's colour.
pub(crate) fn with_token(text: &str, token: Token) -> Chip {
    match token {
        Token::NONE => Chip::outlined(text),
        _ => Chip::outlined(format!("{text} {token}")).colour(token.0),
    }
}

pub(crate) fn request_label(ask: &Ask) -> Option<Chip> {
    Some(match ask {
        Ask::Fetch { files, .. } => with_token("read", files.first()?.1),
        Ask::Write { writes, .. } => with_token("write", writes.first()?.token),
        Ask::Read { .. } => Chip::outlined("read"),
    })
}

pub(crate) fn reply_label(told: &Told) -> Option<Chip> {
    match told {
        Told::Refused { token, .. } => Some(with_token("rejected", *token)),
        Told::Conflict { .. } => Some(Chip::outlined("conflict")),
        Told::Written { .. } => Some(Chip::outlined("ok")),
        _ => None,
    }
}

/// The label of an idle client: the outcome of its latest operation.
pub(crate) fn outcome<P: Protocol>(view: &WorldView<P>, id: NodeId) -> String {
    match operations::latest(view, id).next() {
        _ if view.process(id).is_none() => String::new(),
        Some(operation) if operation.given_up => "gave up".to_string(),
        Some(operation) if operation.returned_us.is_some() => "finished".to_string(),
        _ => "idle".to_string(),
    }
}

/// When a check was first violated.
pub(crate) fn violated_us<P: Protocol>(view: &WorldView<P>, check: u8) -> Option<u64> {
    view.violations().iter().find(|it| it.check == check).map(|it| it.time_us)
}

/// The clients that have violated mutual exclusion, for as long as `holds` is true of them all.
pub(crate) fn rivals<'a, P: Protocol>(
    view: &WorldView<'a, P>,
    one_holder: u8,
    holds: impl Fn(NodeId) -> bool,
) -> &'a [NodeId] {
    let violation = view.violations().iter().find(|it| it.check == one_holder);
    violation.map(|it| &it.nodes[..]).filter(|it| it.iter().all(|&id| holds(id))).unwrap_or(&[])
}

/// The red note for these [`rivals`], if there are any.
pub(crate) fn rivals_note(rivals: &[NodeId]) -> Option<Note> {
    Some(Note::new(*rivals.first()?, "Two holders", "").wrong_if(true))
}

/// Notes whether two clients think that they hold the same lock, given every client's locks.
pub(crate) fn observe_overlap(history: &mut History, mut locks: Vec<Text>) {
    locks.order();
    let overlaps = locks.array_windows().any(|[one, next]| one == next);
    history.state(OVERLAP.0, OVERLAP.1, overlaps.then(|| Chip::plain("both think they hold it")));
}

/// Marks the interval in which a node violated a check, if `concerns` accepts the violation.
pub(crate) fn accuse<P: Protocol>(
    view: &WorldView<P>,
    mut spans: Vec<Span>,
    concerns: impl Fn(&Violation) -> bool,
) -> Vec<Span> {
    for time_us in view.violations().iter().filter(|it| concerns(it)).map(|it| it.time_us) {
        let covers = |span: &&mut Span| {
            span.from_us <= time_us && span.to_us.is_none_or(|to_us| time_us < to_us)
        };
        spans.iter_mut().filter(covers).for_each(|span| span.chip.is_wrong = true);
    }
    spans
}

/// Adds a lane for each client's beliefs, and shades the times at which they contradict each other.
/// `one_holder` is the check for mutual exclusion.
pub(crate) fn with_clients<P: Protocol>(
    lanes: Lanes,
    view: &WorldView<P>,
    past: &Past,
    one_holder: u8,
) -> Lanes {
    let lane = |id| {
        let concerns = |it: &Violation| it.check == one_holder && it.nodes.contains(&id);
        Lane::of(view, id).note("what it believes").spans(accuse(
            view,
            past.spans(BELIEF, id),
            concerns,
        ))
    };
    lanes.lanes(view.clients().take(CLIENT_LANES_MAX).map(lane)).bands(accuse(
        view,
        past.spans(OVERLAP.0, OVERLAP.1),
        |it| it.check == one_holder,
    ))
}
