//! What the pictures of the lock protocols share: the storage, and the clients' beliefs over time.

use super::{Ask, Storage, Told};
use crate::fencing::Token;
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// What a client believes.
pub(crate) const BELIEF: &str = "belief";
/// Whether two clients think that they hold the same lock, noted under the first server.
const OVERLAP: (&str, NodeId) = ("overlap", NodeId(0));
/// A file's contents or highest token, and the requests that the storage rejected.
const FILE: &str = "file";
/// The storage's latest decision.
const DECISION: &str = "decision";
/// The picture is about so many of the latest operations.
const OPERATIONS_MAX: usize = 100;
/// So many locks and so many clients get a lane.
pub(crate) const LOCK_LANES_MAX: usize = 3;
pub(crate) const CLIENT_LANES_MAX: usize = 6;

/// What the latest operations are about, in alphabetical order.
#[derive(Default)]
pub(crate) struct Subjects<'a> {
    pub files: Vec<&'a str>,
    /// The names that clients register.
    pub names: Vec<&'a str>,
    /// Some operation takes two locks, so a deadlock is possible.
    pub can_deadlock: bool,
}

impl<'a> Subjects<'a> {
    pub fn of<P: Protocol>(view: &WorldView<'a, P>) -> Subjects<'a> {
        let mut subjects = Subjects::default();
        for operation in view.operations().iter().rev().take(OPERATIONS_MAX) {
            let mut words = operation.request.split(' ');
            match words.next() {
                Some("claim") => subjects.names.extend(words.next()),
                Some("both") => {
                    subjects.files.extend(words.take(2));
                    subjects.can_deadlock = true;
                }
                _ => subjects.files.extend(words.next()),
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

/// Tracks belong to nodes, so a file's track goes by a hash of its name.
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

/// "245 ms left", or "expired".
pub(crate) fn countdown(left_us: u64) -> String {
    match left_us {
        0 => "expired".to_string(),
        _ => format!("{} left", duration_text(left_us.div_ceil(1_000).saturating_mul(1_000))),
    }
}

/// A message's label in the colour of the token that it carries.
pub(crate) fn with_token(text: &str, token: Token) -> Chip {
    Chip::outlined(text).colour(token.0)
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
        _ => None,
    }
}

/// A client between operations, with the outcome of its latest one.
pub(crate) fn idle<P: Protocol>(view: &WorldView<P>, id: NodeId) -> Look {
    let look = Look::new(id, Chip::outlined(""));
    let mut latest = view.operations().iter().rev().take(OPERATIONS_MAX);
    match latest.find(|operation| operation.id.client == id) {
        _ if view.process(id).is_none() => look.note("down"),
        Some(operation) if operation.given_up => look.status("gave up"),
        Some(operation) if operation.returned_us.is_some() => {
            look.status("finished").note(format!("reply: {}", operation.answer))
        }
        _ => look.status("idle"),
    }
}

/// Notes whether two clients think that they hold the same lock, given every client's locks.
pub(crate) fn observe_overlap(history: &mut History, mut locks: Vec<Text>) {
    locks.order();
    let overlaps = locks.windows(2).any(|pair| pair[0] == pair[1]);
    history.state(OVERLAP.0, OVERLAP.1, overlaps.then(|| Chip::plain("both think they hold it")));
}

/// Rings the interval in which a node violated a check, if `concerns` accepts the violation.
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

/// What the storage checks before it writes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Checks {
    Nothing,
    Tokens,
    Versions,
}

/// What the storage did with a client's request.
pub(crate) enum Decision {
    Accepted(Token),
    Rejected(Token),
    Conflict,
}

/// The storage node in a picture.
pub(crate) struct Store<'a> {
    pub id: NodeId,
    /// Its state, unless it is down.
    pub storage: Option<&'a Storage>,
    pub checks: Checks,
}

impl Store<'_> {
    pub fn observe(&self, decision: Option<(String, Decision)>, history: &mut History) {
        let Some(storage) = self.storage else { return history.state(DECISION, self.id, None) };
        let writer = storage.shown().1.last().map_or(0, |(token, _)| token.0);
        for (name, file) in storage.files() {
            let (token, contents) = (file.highest(), file.peek());
            let chip = match self.checks {
                Checks::Tokens if token == Token::NONE => None,
                Checks::Tokens => Some(Chip::settled(format!("token {token}")).colour(token.0)),
                _ => Some(Chip::settled(format!("\"{contents}\"")).colour(writer)),
            };
            history.state(FILE, track_of(name), chip);
        }
        let Some((client, decision)) = decision else { return };
        let (sentence, rejection) = match decision {
            Decision::Accepted(Token::NONE) => (format!("accepted {client}'s write"), None),
            Decision::Accepted(token) => {
                (format!("accepted {client}'s write with token {token}"), None)
            }
            Decision::Rejected(token) => (
                format!("rejected {client}'s request with token {token}"),
                Some(with_token("rejected", token)),
            ),
            Decision::Conflict => (
                format!("rejected {client}'s write: the file has changed"),
                Some(Chip::outlined("conflict")),
            ),
        };
        let fill = if rejection.is_some() { Fill::Outlined } else { Fill::Plain };
        history.state(DECISION, self.id, Some(Chip::new(fill, sentence)));
        if let Some(label) = rejection {
            history.point(FILE, self.id, Chip::outlined("×").colour(label.colour), [label]);
        }
    }

    pub fn look(&self) -> Look {
        Look::new(self.id, Chip::outlined("")).status("storage").store()
    }

    /// `has_lost_update` says that the check against lost updates has failed.
    pub fn table(&self, past: &Past, files: &[&str], has_lost_update: bool) -> Table {
        let (subtitle, column) = match self.checks {
            Checks::Nothing => ("accepts every write", None),
            Checks::Tokens => ("checks fencing tokens", Some("highest token")),
            Checks::Versions => ("writes by compare-and-set", Some("version")),
        };
        let table = Table::new("Storage", subtitle).columns(["contents"].into_iter().chain(column));
        let Some(storage) = self.storage else { return table.placeholder("The storage is down.") };
        let row = |name: &&str| {
            let (file, token) = (storage.file(name), storage.highest(name));
            let contents = match file.edits {
                0 => Chip::plain("empty"),
                _ => Chip::outlined(format!("\"{file}\"")),
            };
            // The check does not say which file has lost an update.
            let contents = contents.wrong_if(has_lost_update && files.len() == 1);
            Row::new(name).cell(contents).cells(match self.checks {
                Checks::Nothing => None,
                Checks::Tokens if token == Token::NONE => Some(Chip::plain("none")),
                Checks::Tokens => Some(Chip::settled(token).colour(token.0)),
                Checks::Versions => Some(Chip::outlined(file.edits)),
            })
        };
        let decision = past
            .state(DECISION, self.id)
            .map(|it| Row::new("").highlight_if(it.fill == Fill::Outlined).note(it.text));
        table.rows(files.iter().map(row)).rows(decision).placeholder("No file has been used yet.")
    }

    /// The lane of the only file. With several files there is no room for it.
    pub fn lane<P: Protocol>(
        &self,
        view: &WorldView<P>,
        past: &Past,
        files: &[&str],
    ) -> Option<Lane> {
        let note = if self.checks == Checks::Tokens { "highest token" } else { "contents" };
        let spans = match files {
            [] => Vec::new(),
            [file] => past.spans(FILE, track_of(file)),
            _ => return None,
        };
        let lane = Lane::new("Storage").for_nodes([self.id]).note(note);
        let spans = accuse(view, spans, |violation| violation.nodes == [self.id]);
        Some(lane.spans(spans).points(past.points(FILE, self.id)))
    }
}
