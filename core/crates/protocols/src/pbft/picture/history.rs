//! What the picture remembers, because the replicas forget it: which messages have arrived, and
//! whose votes made each quorum.

use super::super::declare::Event;
use super::super::message::{Kind, Vote};
use super::super::replica::Replica;
use super::{View, replica, request_text};
use crate::kit::*;

/// Every pre-prepare that a primary has made. `detail` is its request, as [`request_key`] gives it.
pub const PROPOSED: &str = "proposed";
/// The pre-prepares that a replica has accepted, and the messages that it has rejected.
pub const ACCEPTED: &str = "accepted";
pub const REJECTED: &str = "rejected";
/// The quorums that a replica has had. `detail` is the [`Voters`].
pub const PREPARED: &str = "prepared";
pub const COMMITTED: &str = "committed";
pub const STABLE: &str = "stable";
/// The checkpoints that a replica has taken, and those that it has installed from `detail`.
pub const TAKEN: &str = "taken";
pub const INSTALLED: &str = "installed";
/// A replica has left its view, or has asked for what follows the number that it has executed.
pub const LEFT_VIEW: &str = "left view";
pub const ASKED: &str = "asked";
/// The tracks that belong to no replica in particular are kept at this one.
pub const SHARED: NodeId = NodeId(0);

/// A set of replicas, with one bit for each.
#[derive(Clone, Copy, Default)]
pub struct Voters(pub u64);

impl Voters {
    pub fn of(nodes: impl IntoIterator<Item = NodeId>) -> Voters {
        Voters(nodes.into_iter().fold(0, |bits, node| bits | 1 << node.0))
    }

    pub fn has(self, node: NodeId) -> bool {
        self.0 >> node.0 & 1 == 1
    }

    pub fn count(self) -> usize {
        self.0.count_ones() as usize
    }
}

/// Whose votes of this kind match the pre-prepare that a replica has accepted. The primary's
/// pre-prepare counts as its prepare.
pub fn voters(replica: &Replica, kind: Kind, sequence: u64) -> Option<Voters> {
    let (tally, accepted) = (replica.tally(sequence)?, replica.log.pre_prepare(sequence)?);
    let (votes, primary) = match kind {
        Kind::Prepare => (&tally.prepares, Some(replica.config.primary(accepted.view))),
        _ => (&tally.commits, None),
    };
    let matching = votes.iter().filter(|vote| vote.digest == accepted.digest);
    Some(Voters::of(matching.map(Vote::voter).chain(primary)))
}

pub fn request_key(id: RequestId) -> u64 {
    id.number << 16 | u64::from(id.client.0)
}

/// One event of a track.
pub struct Entry {
    pub time_us: u64,
    pub view: u64,
    /// A sequence number, or the number of a client's request.
    pub number: u64,
    pub detail: u64,
    pub text: String,
}

/// The history holds only chips, so the numbers are stored as their colours.
fn note(history: &mut History, track: &'static str, node: NodeId, text: &str, numbers: [u64; 3]) {
    history.point(track, node, Chip::plain(text), numbers.map(|it| Chip::default().colour(it)));
}

/// The latest entries of a track, oldest first.
pub fn entries(past: &Past, track: &'static str, node: NodeId) -> Vec<Entry> {
    let entry = |Point { time_us, dot, labels, .. }: Point| {
        let [view, number, detail] = [0, 1, 2].map(|place| labels[place].colour);
        Entry { time_us, view, number, detail, text: dot.text }
    };
    past.points(track, node).into_iter().map(entry).collect()
}

/// The messages of one kind that were sent to a node and have ended. `detail` is the sender, plus
/// [`LOST`] if the message never arrived.
pub fn track_of(kind: Kind) -> &'static str {
    match kind {
        Kind::Request => "requests",
        Kind::PrePrepare => "pre-prepares",
        Kind::Prepare => "prepares",
        Kind::Commit => "commits",
        Kind::Reply => "replies",
        Kind::Checkpoint => "checkpoints",
        Kind::ViewChange => "view-changes",
        Kind::NewView => "new-views",
        Kind::Status => "statuses",
        Kind::State => "states",
    }
}

pub const LOST: u64 = 1 << 16;

fn note_message(view: &View, event: &TraceEvent, history: &mut History) -> Option<()> {
    let (sent, from, to, lost) = match event.what {
        TraceEventKind::Receive => (event, event.peer, event.node, 0),
        TraceEventKind::Lost => {
            (view.events().get(event.cause as usize)?, event.node, event.peer, LOST)
        }
        _ => return None,
    };
    let text = history.received(event).map(|label| label.text.clone()).unwrap_or_default();
    let numbers = [sent.a.into(), sent.b.into(), u64::from(from.0) + lost];
    note(history, track_of(Kind::at(sent.sub)?), to, &text, numbers);
    Some(())
}

fn note_step(replica: &Replica, event: &TraceEvent, history: &mut History) -> Option<()> {
    let (id, view, number) = (event.node, u64::from(event.a), u64::from(event.b));
    let (step, peer) = (Event::of(event)?, u64::from(event.peer.0));
    let votes = |kind| voters(replica, kind, number).unwrap_or_default().0;
    let (track, detail) = match step {
        Event::PrePrepare | Event::Prepare | Event::EnterView => {
            let all = replica.log.pre_prepares();
            for it in all.filter(|it| step == Event::EnterView || it.sequence == number) {
                let numbers = [it.view, it.sequence, it.id().map_or_default(request_key)];
                note(history, ACCEPTED, id, &request_text(it), numbers);
                if replica.config.primary(it.view) == id {
                    note(history, PROPOSED, SHARED, &request_text(it), numbers);
                }
            }
            return Some(());
        }
        Event::Prepared => (PREPARED, votes(Kind::Prepare)),
        Event::Commit => (COMMITTED, votes(Kind::Commit)),
        Event::Stable => {
            (STABLE, Voters::of(replica.log.stable.signatures.iter().map(|it| it.signer())).0)
        }
        Event::Reject => (REJECTED, peer),
        Event::Install => (INSTALLED, peer),
        Event::Checkpoint => (TAKEN, 0),
        Event::ViewChange => (LEFT_VIEW, 0),
        Event::Resend => (ASKED, 0),
        _ => return None,
    };
    note(history, track, id, "", [view, number, detail]);
    Some(())
}

pub(in super::super) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    for event in events {
        note_message(view, event, history);
        replica(view, id).and_then(|replica| note_step(replica, event, history));
    }
}
