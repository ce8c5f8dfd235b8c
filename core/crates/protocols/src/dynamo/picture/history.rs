//! What the pictures remember: the replies that formed each quorum, and the versions that each
//! server has held.

use super::super::declare::Event;
use super::super::message::{Kind, Message};
use super::super::{Client, Version};
use super::{View, client, homes, object_chip, server, value_chip};
use crate::common::pictures::operations::latest_key;
use crate::kit::*;
use crate::machine::Command;
use alloc::format;

/// A client's track of replies. The dot's colour is the number of the operation, and it is settled
/// once there is a quorum. Each label is a reply, and its colour is the index of the server.
const REPLIES: &str = "replies";
/// The last state recorded in `REPLIES`, which prevents duplicates.
const PROGRESS: &str = "progress";
/// A server's track of versions. The dot is the key, and the labels are values and version vectors
/// in turn.
const VERSIONS: &str = "versions";
const LATEST_VERSIONS: &str = "latest versions";

/// The replies that a coordinator received for one operation until it had a quorum.
#[derive(Default)]
pub(super) struct Replies {
    /// The servers that were asked, each with its value if it has replied.
    pub servers: Vec<(NodeId, Option<String>)>,
    pub is_quorum: bool,
}

pub(super) fn replies(past: &Past, id: RequestId) -> Replies {
    let mut replies = Replies::default();
    for point in past.points(REPLIES, id.client).into_iter().filter(|it| it.dot.colour == id.number)
    {
        replies.is_quorum = point.dot.fill == Fill::Settled;
        for label in point.labels {
            let server = NodeId(label.colour as u16);
            replies.servers.retain(|(known, _)| *known != server);
            replies.servers.push((server, (label.fill != Fill::Pending).then_some(label.text)));
        }
    }
    replies
}

/// A value and its version vector.
pub(super) type Held = (String, String);

/// A server's current versions of a key, even while it is down, and those that its latest change
/// replaced.
pub(super) fn versions(view: &View, past: &Past, id: NodeId, key: &Text) -> [Vec<Held>; 2] {
    let held = |point: &Point| -> Vec<Held> {
        point.labels.chunks(2).map(|it| (it[0].text.clone(), it[1].text.clone())).collect()
    };
    let points = past.points(VERSIONS, id);
    let mut noted = points.iter().rev().filter(|it| *it.dot.text == **key).map(held);
    let now = match server(view, id) {
        Some(server) => server.object(key).versions().map(described).collect(),
        None => noted.next().unwrap_or_default(),
    };
    let mut replaced = noted.find(|before| *before != now).unwrap_or_default();
    replaced.retain(|version| !now.contains(version));
    [now, replaced]
}

fn described(version: &Version) -> Held {
    let mut vector = version.clock.past.clone();
    vector.set(version.dot().replica, version.dot().count);
    let entries = vector.iter().map(|(server, count)| format!("{}:{count}", server_name(*server)));
    (version.text.to_string(), format!("[{}]", entries.collect::<Vec<_>>().join(" ")))
}

pub(in super::super) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    observe_versions(view, id, events, history);
    for waiting in view.clients() {
        if let Some(Client { open: Some((request, command)), target, .. }) = client(view, waiting)
            && *target == id
        {
            observe_coordinator(view, id, events, (*request, command), history);
        }
    }
}

fn observe_versions(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let Some(key) = latest_key(view) else { return };
    let versions: Vec<Held> = match server(view, id) {
        Some(server) => server.object(&key).versions().map(described).collect(),
        None if events.iter().any(|it| it.what == TraceEventKind::Wipe) => Vec::new(),
        None => return,
    };
    let texts = || versions.iter().flat_map(|(value, vector)| [value, vector]);
    let all = Chip::plain(texts().fold(key.to_string(), |all, text| all + " " + text));
    if history.last_state(LATEST_VERSIONS, id) != Some(&all) {
        history.state(LATEST_VERSIONS, id, Some(all));
        history.point(VERSIONS, id, Chip::plain(key), texts().map(Chip::plain));
    }
}

/// Notes the replies that a coordinator has for a request, until they form a quorum.
fn observe_coordinator(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    (request, command): (RequestId, &Command),
    history: &mut History,
) {
    let (Some(server), client) = (server(view, id), request.client) else { return };
    let noted = history.last_state(PROGRESS, client).cloned().unwrap_or_default();
    if (noted.colour, noted.fill) == (request.number, Fill::Settled) {
        return;
    }
    let reply = |from: NodeId, read: Option<String>| {
        let text = match command {
            Command::Put(_, value) => value_chip(Some(value)).text,
            _ => read.unwrap_or_else(|| "?".into()),
        };
        Chip::held(text).colour(from.0.into())
    };
    let (labels, is_quorum): (Vec<Chip>, bool) = if let Some(pending) =
        server.pending.iter().find(|it| it.id == request)
    {
        let asked = homes(view, &pending.key).chain(pending.asked.iter().map(|it| it.1));
        let read = |replica: NodeId| match &pending.kind {
            super::super::Kind::Get(answers) => {
                answers.iter().find(|it| it.0 == replica).map(|it| object_chip(&it.1).text)
            }
            super::super::Kind::Put(..) => None,
        };
        let asked = asked.map(|it| Chip::pending("").colour(it.0.into()));
        let replies = pending.from.iter().map(|&from| reply(from, read(from)));
        (asked.chain(replies).collect(), pending.is_answered)
    } else {
        // A coordinator drops a request in the same step in which the last replica replies.
        let is_quorum = |event: &TraceEvent| {
            event.peer == client && matches!(Event::of(event), Some(Event::Written | Event::Read))
        };
        let is_answer = |(_, message): (_, &Message)| match message {
            Message::Written(it, ..) | Message::Found(it, _) => *it == request,
            _ => false,
        };
        if !events.iter().any(is_quorum) || !view.flights().any(is_answer) {
            return;
        }
        let is_reply = |event: &&TraceEvent| {
            event.what == TraceEventKind::Receive
                && [Kind::Taken.index(), Kind::Have.index()].contains(&event.sub)
        };
        let last = match events.iter().find(is_reply) {
            Some(event) => {
                let label = history.received(event).and_then(|it| it.text.split_once(' '));
                reply(event.peer, label.map(|(_, value)| value.into()))
            }
            None => reply(id, Some(object_chip(&server.object(command.key())).text)),
        };
        (alloc::vec![last], true)
    };
    let fill = if is_quorum { Fill::Settled } else { Fill::Pending };
    let progress = Chip::new(fill, labels.len()).colour(request.number);
    if progress != noted {
        history.state(PROGRESS, client, Some(progress.clone()));
        history.point(REPLIES, client, progress, labels);
    }
}
