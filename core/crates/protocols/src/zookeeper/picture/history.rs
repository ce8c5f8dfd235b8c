//! What the picture remembers, and the lanes that show it.

use super::super::declare::Event;
use super::{View, owners, sessions};
use crate::kit::*;

/// What a client or a worker believes about itself.
const BELIEF: &str = "belief";
/// An owner's latest znode, also after its deletion: its parent, with its number as the colour.
pub(super) const ZNODE: &str = "znode";
/// The watches that have woken a client, each with the number of the znode as its colour.
pub(super) const WOKEN: &str = "woken";
/// The tokens that a store has rejected.
pub(super) const REJECTED: &str = "rejected";

pub(in super::super) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    // A node that is down believes nothing, and that is its lane's latest state.
    let nothing = view.process(id).is_none().then(|| Chip::plain(""));
    history.state(BELIEF, id, sessions::belief(view, id).or(nothing));
    for event in events {
        match Event::of(event) {
            Some(Event::Wake) => {
                history.point(WOKEN, id, Chip::plain("").colour(event.b.into()), [])
            }
            Some(Event::Fence) => {
                let token = Chip::plain(format_args!("{}:{}", event.a, event.b));
                history.point(REJECTED, id, token, []);
            }
            _ => {}
        }
    }
    for parent in view.checker().tree().parents.iter().filter(|_| id.0 < view.kernel().servers) {
        for znode in &parent.children {
            let owner = znode.session.owner;
            let is_newest = |it: &Chip| *it.text != *parent.path || it.colour < znode.sequence;
            if history.last_state(ZNODE, owner).is_none_or(is_newest) {
                history.state(ZNODE, owner, Some(Chip::plain(&parent.path).colour(znode.sequence)));
            }
        }
    }
}

pub(super) fn beliefs(view: &View, past: &Past) -> Lanes {
    let lanes = owners(view).map(|id| Lane::of(view, id).spans(past.spans(BELIEF, id)));
    Lanes::new("Beliefs", "what each node thinks is true").lanes(lanes)
}
