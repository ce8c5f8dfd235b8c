//! What has arrived at each replica: its clients' reads and writes, and copies of other writes.

use super::super::declare::Event;
use super::super::message::Kind as MessageKind;
use super::super::{Context as Vector, Kind, Node, Replica, Write};
use super::{View, colour, replica, time_text, vector_text};
use crate::common::checks::remains::is_wiped;
use crate::common::pictures::operations;
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// A point's dot is the value. Its labels are the key, the [`Cause`], the node that it came from,
/// the write's ID and its version.
const ARRIVALS: &str = "arrivals";
/// The key of a replica's latest arrival, and the IDs of the writes then stored for that key.
const ON_DISK: &str = "on disk";
/// At most this many siblings of a key are drawn at one replica.
const SIBLINGS_MAX: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    Read,
    Write,
    /// A client's write that lost to the stored one.
    DroppedWrite,
    Copy,
    /// Another replica's value that lost to the stored one.
    DroppedCopy,
}

impl Cause {
    const ALL: [Cause; 5] =
        [Cause::Read, Cause::Write, Cause::DroppedWrite, Cause::Copy, Cause::DroppedCopy];

    pub(super) fn is_copy(self) -> bool {
        matches!(self, Cause::Copy | Cause::DroppedCopy)
    }

    pub(super) fn is_dropped(self) -> bool {
        matches!(self, Cause::DroppedWrite | Cause::DroppedCopy)
    }
}

#[derive(Clone)]
pub(super) struct Arrival {
    pub replica: NodeId,
    pub time_us: u64,
    pub cause: Cause,
    /// The client or replica that it came from.
    pub from: NodeId,
    pub value: Chip,
    /// The replica that accepted the write and its count of writes, like `n1.2`.
    pub id: String,
    /// The write's timestamp or version vector.
    pub version: String,
}

impl Arrival {
    /// The replica still has this write, or had it when it went down.
    pub(super) fn is_stored(&self, view: &View, past: &Past, key: &Text, all: &[Arrival]) -> bool {
        if let Some(replica) = replica(view, self.replica) {
            return stored(replica, key).any(|write| write_id(write) == self.id);
        }
        if is_wiped(view, self.replica) {
            return false;
        }
        let noted = past.state(ON_DISK, self.replica);
        match noted.as_ref().and_then(|it| it.text.split_once(' ')) {
            Some((own_key, ids)) if own_key == &**key => {
                ids.split(' ').any(|id| id == self.id) && self.cause != Cause::Read
            }
            _ => latest_kept(all, self.replica).is_some_and(|it| it.id == self.id),
        }
    }
}

fn write_id(write: &Write) -> String {
    format!("{}.{}", server_name(write.at), write.count)
}

fn stored<'a>(replica: &'a Replica, key: &Text) -> impl Iterator<Item = &'a Write> + use<'a> {
    replica.registers.get(key).into_iter().flat_map(|it| it.writes()).take(SIBLINGS_MAX)
}

fn latest_kept(all: &[Arrival], replica: NodeId) -> Option<&Arrival> {
    all.iter().rfind(|it| it.replica == replica && matches!(it.cause, Cause::Write | Cause::Copy))
}

fn copy(view: &View, replica: &Replica, from: NodeId, key: &str, write: &Write) -> Arrival {
    Arrival {
        replica: replica.id,
        time_us: view.now_us(),
        cause: Cause::Copy,
        from,
        value: Chip::held(format!("{key}={}", write.value))
            .colour(colour(view, write.request.client)),
        id: write_id(write),
        version: match view.config().kind {
            // Only the arrival at the write's own replica knows its version vector.
            Kind::Vector => String::new(),
            kind => time_text(kind, write.time),
        },
    }
}

/// A client's open request with this verb, without the verb.
fn request<'a>(view: &'a View, client: NodeId, verb: &str) -> Option<&'a str> {
    let latest = operations::recent(view);
    let open =
        latest.filter(|it| it.id.client == client && it.returned_us.is_none() && !it.given_up);
    open.last()?.request.strip_prefix(verb)
}

/// The version vector of an accepted write: its client's context plus the write's own dot.
fn version_vector(view: &View, key: &str, accepted: &TraceEvent) -> String {
    let seen = match view.process(accepted.peer) {
        Some(Node::Client(client)) => client.seen.iter().find(|(known, _)| &**known == key),
        _ => None,
    };
    let none = Vector::new();
    let seen = seen.map_or(&none, |(_, seen)| seen);
    vector_text(view, |id| if id == accepted.node { accepted.b.into() } else { seen.get(&id) })
}

/// The key that a step of a replica was about, and what arrived in it.
fn step(
    view: &View,
    replica: &Replica,
    events: &[TraceEvent],
    history: &History,
) -> Option<(Text, Vec<Arrival>)> {
    let receipt = events.iter().find(|it| it.what == TraceEventKind::Receive)?;
    let arrival = |cause, value| Arrival {
        replica: replica.id,
        time_us: view.now_us(),
        cause,
        from: receipt.peer,
        value,
        id: String::new(),
        version: String::new(),
    };
    if receipt.sub == MessageKind::Get.index() {
        let key: Text = request(view, receipt.peer, "get ")?.into();
        let value = replica.registers.get(&key).map_or("none".to_string(), |it| it.text());
        let read = arrival(Cause::Read, Chip::outlined(format!("{key}={value}")));
        return Some((key, alloc::vec![read]));
    }
    let (event, mark) = events.iter().find_map(|event| Some((event, Event::of(event)?)))?;
    if receipt.sub == MessageKind::Put.index() {
        let (key, value) = request(view, receipt.peer, "put ")?.split_once(' ')?;
        let value = Chip::held(format!("{key}={value}")).colour(colour(view, receipt.peer));
        let write = Arrival {
            id: format!("{}.{}", server_name(replica.id), event.b),
            version: match view.config().kind {
                Kind::Vector => version_vector(view, key, event),
                kind => time_text(kind, replica.clock),
            },
            ..arrival(if mark == Event::Drop { Cause::DroppedWrite } else { Cause::Write }, value)
        };
        return Some((key.into(), alloc::vec![write]));
    }
    let label = history.received(receipt)?;
    let key: Text = label.text.split_once('=')?.0.into();
    let arrivals = match mark {
        Event::Drop => alloc::vec![arrival(Cause::DroppedCopy, label.clone())],
        _ => stored(replica, &key).map(|it| copy(view, replica, receipt.peer, &key, it)).collect(),
    };
    Some((key, arrivals))
}

pub(in crate::lww) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let Some(replica) = replica(view, id) else { return };
    let Some((key, arrivals)) = step(view, replica, events, history) else { return };
    let ids: Vec<String> = stored(replica, &key).map(write_id).collect();
    history.state(ON_DISK, id, Some(Chip::plain(format!("{key} {}", ids.join(" ")))));
    for Arrival { cause, from, value, id: write, version, .. } in arrivals {
        let labels =
            [key.to_string(), (cause as u8).to_string(), from.0.to_string(), write, version];
        history.point(ARRIVALS, id, value, labels.map(Chip::plain));
    }
}

fn noted(replica: NodeId, point: Point, key: &str) -> Option<Arrival> {
    let [own_key, cause, from, id, version] = &point.labels[..] else { return None };
    let arrival = Arrival {
        replica,
        time_us: point.time_us,
        cause: *Cause::ALL.get(cause.text.parse::<usize>().ok()?)?,
        from: NodeId(from.text.parse().ok()?),
        value: point.dot,
        id: id.text.clone(),
        version: version.text.clone(),
    };
    (own_key.text == key).then_some(arrival)
}

/// The latest arrivals for one key, oldest first. Each write arrives at a replica only once, and
/// every write that a running replica stores is among them.
pub(super) fn arrivals(view: &View, past: &Past, key: &Text) -> Vec<Arrival> {
    let of_replica =
        |id| past.points(ARRIVALS, id).into_iter().filter_map(move |it| noted(id, it, key));
    let mut found: Vec<Arrival> = view.servers().flat_map(of_replica).collect();
    found.order_by_key(|it| it.time_us);
    for replica in view.servers().filter_map(|id| replica(view, id)) {
        found.extend(stored(replica, key).map(|write| copy(view, replica, write.at, key, write)));
    }
    let mut all: Vec<Arrival> = Vec::new();
    for mut arrival in found {
        let is_original = |it: &&Arrival| match arrival.cause {
            Cause::DroppedCopy => {
                let is_kept = matches!(it.cause, Cause::Write | Cause::Copy);
                is_kept && it.replica == arrival.from && it.value.text == arrival.value.text
            }
            _ => arrival.cause == Cause::Copy && it.id == arrival.id,
        };
        match all.iter().rfind(is_original).cloned() {
            Some(Arrival { value, id, version, .. }) => {
                arrival = Arrival { value, id, version, ..arrival }
            }
            None if arrival.cause == Cause::DroppedCopy => continue,
            None => {}
        }
        let is_known = all.iter().any(|it| it.replica == arrival.replica && it.id == arrival.id);
        if !(arrival.cause.is_copy() && is_known) {
            all.push(arrival);
        }
    }
    all
}
