//! How things stand: how many peers have the file, and whether a piece is out of reach.

use super::pieces::Bitfield;
use super::{Node, Swarm};
use crate::common::explain::situation::{processes, share};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Swarm>) -> Situation {
    let accounts = &view.checker().accounts;
    // The first account is that of the original seed.
    let (finished, peers) =
        (accounts.iter().skip(1).filter(|it| it.finished_us.is_some()).count(), accounts.len() - 1);
    let present = || {
        processes(view).filter_map(|(id, node)| match node {
            Node::Peer(peer) if !peer.is_away => Some((id, peer)),
            _ => None,
        })
    };
    // A node that has just gone may have sent a piece that is still on its way.
    let is_settled = view
        .flights()
        .all(|(it, _)| it.from.index() >= accounts.len() || present().any(|(id, _)| id == it.from));
    let gone = Bitfield::up_to(view.config().pieces)
        .iter()
        .find(|piece| present().all(|(_, it)| !it.storage.written.contains(*piece)));
    let obstacle = gone
        .filter(|_| is_settled && finished < peers)
        .map(|piece| format!("no node in the swarm has piece {piece}"));
    Situation::new(format!("{} the whole file", share(finished, peers, "peer", ["has", "have"])))
        .stuck("no more downloads can finish", obstacle)
}
