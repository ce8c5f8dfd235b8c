//! The progress of each client's latest operation. A client forgets a phase in the step that
//! completes its quorum, so the replies are recorded as they arrive.

use super::super::declare::Event;
use super::super::message::{Kind, Phase};
use super::super::{Node, content_text};
use super::View;
use crate::common::pictures::operations;
use crate::kit::*;
use crate::world::Operation;

/// The number of the latest operation that a client has started.
const OPERATION: &str = "operation";
/// The value that it writes or writes back, once it is in its second phase.
const UPDATE: &str = "update";
/// The replies that it has counted. A label's colour identifies the replica, and a point without
/// labels starts a new operation.
const VALUES: &str = "values";
const ACKS: &str = "acks";
/// The moments at which a client completed an operation, coloured by the operation's tag.
const COMPLETED: &str = "completed";

pub(in super::super) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let Some(Node::Client(client)) = view.process(id) else { return };
    let ends_phase = |event: &TraceEvent| {
        matches!(Event::of(event), Some(Event::Choose | Event::WriteBack | Event::Complete))
    };
    for reply in events.iter().filter(|event| event.what == TraceEventKind::Receive) {
        let is_ack = reply.sub == Kind::Ack.index();
        let (track, phase) = if is_ack { (ACKS, Phase::Update) } else { (VALUES, Phase::Query) };
        let open = client.open.as_ref().filter(|open| open.phase == phase);
        let is_counted = open.is_some_and(|open| open.from.get(reply.peer.index()) == Some(&true));
        if is_counted || events.iter().any(ends_phase) {
            let chip = history.received(reply).cloned().unwrap_or_else(|| Chip::outlined("?"));
            history.point(track, id, chip, [Chip::default().colour(reply.peer.0.into())]);
        }
    }
    for event in events.iter().filter(|event| Event::of(event) == Some(Event::Complete)) {
        history.point(COMPLETED, id, Chip::default().colour(event.a.into()), []);
    }
    let Some(open) = &client.open else { return };
    let number = Chip::default().colour(open.id.number);
    if history.last_state(OPERATION, id) != Some(&number) {
        history.state(OPERATION, id, Some(number));
        for track in [VALUES, ACKS] {
            history.point(track, id, Chip::default(), []);
        }
    }
    let value = || Chip::held(content_text(&open.content)).colour(open.tag.number);
    history.state(UPDATE, id, (open.phase == Phase::Update).then(value));
}

/// The latest operation that a client has started.
pub(super) struct Progress<'a> {
    pub operation: &'a Operation,
    /// What each replica has replied to the query.
    pub values: Vec<Option<Chip>>,
    /// The value of the second phase, if that has begun.
    pub update: Option<Chip>,
    /// Whether each replica has acknowledged that value.
    pub acks: Vec<bool>,
    /// The tag number of the completed operation, or 0 if it has not completed.
    pub colour: u64,
    pub is_read: bool,
    /// Whether the client is still working on it.
    pub is_open: bool,
}

impl<'a> Progress<'a> {
    pub fn of(view: &View<'a>, past: &Past, id: NodeId) -> Option<Progress<'a>> {
        let number = past.state(OPERATION, id)?.colour;
        let operation = operations::latest(view, id).find(|it| it.id.number == number)?;
        let replies = |track| {
            let mut replies = alloc::vec![None; view.kernel().servers.into()];
            let points = past.points(track, id).into_iter().rev();
            for point in points.take_while(|point| !point.labels.is_empty()) {
                replies[point.labels[0].colour as usize] = Some(point.dot);
            }
            replies
        };
        Some(Progress {
            operation,
            values: replies(VALUES),
            update: past.state(UPDATE, id),
            acks: replies(ACKS).iter().map(Option::is_some).collect(),
            colour: colour(&past.points(COMPLETED, id), operation),
            is_read: operations::is_called(view, operation, "get"),
            is_open: matches!(view.process(id), Some(Node::Client(it)) if it.open.is_some()),
        })
    }

    /// Which replicas have replied in the latest phase.
    pub fn replies(&self) -> Vec<bool> {
        match self.update {
            Some(_) => self.acks.clone(),
            None => self.values.iter().map(Option::is_some).collect(),
        }
    }

    pub fn count(&self) -> usize {
        self.replies().into_iter().filter(|has_replied| *has_replied).count()
    }

    /// What the client is doing in the latest phase.
    pub fn phase(&self) -> &'static str {
        match self.update {
            None => "querying",
            Some(_) if self.is_read => "writing back",
            Some(_) => "updating",
        }
    }
}

fn colour(completed: &[Point], operation: &Operation) -> u64 {
    let point = completed.iter().find(|it| Some(it.time_us) == operation.returned_us);
    point.map_or_default(|it| it.dot.colour)
}

/// The clients' operations, each in the colour of its tag.
pub(super) fn history(view: &View, past: &Past) -> Lanes {
    let completed: Vec<_> = view.clients().map(|id| (id, past.points(COMPLETED, id))).collect();
    Lanes::history(view, |operation| {
        let own = completed.iter().find(|(id, _)| *id == operation.id.client);
        own.map_or_default(|(_, points)| colour(points, operation))
    })
}
