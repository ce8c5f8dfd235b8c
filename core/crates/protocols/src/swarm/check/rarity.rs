//! "No skipped piece is lost". Rarest first cannot save a piece whose only holder leaves at once,
//! so a loss counts only if a peer knowingly chose a more common piece instead.

use super::super::declare::Invariant;
use super::super::peer::Peer;
use super::super::pieces::{Bitfield, Piece};
use super::progress::{downloaders, held};
use super::{Account, about_piece};
use crate::kit::*;
use alloc::format;

/// The pieces that a peer could have requested from this neighbour, and that were rarer than the
/// one it chose, according to the announcements that had reached it.
pub fn skipped(account: &Account, peer: &Peer, of: NodeId, chosen: Piece) -> Bitfield {
    if account.records.len() < peer.config.random_first {
        return Bitfield::default();
    }
    let connected = || peer.neighbours.values().filter(|it| it.is_connected);
    let copies = |piece| connected().filter(|it| it.heard.have.contains(piece)).count();
    let written = account.records.iter().map(|it| it.piece).collect();
    let offered = peer.neighbours[&of].heard.have & peer.config.file();
    let chosen_copies = copies(chosen);
    (offered - written - peer.requested()).iter().filter(|it| copies(*it) < chosen_copies).collect()
}

/// Looks for a skipped piece whose last copy has gone.
pub fn lost_piece(accounts: &[Account]) -> Option<Finding> {
    downloaders(accounts).find_map(|(id, account)| {
        let piece = (account.skipped - held(accounts, id, |it| it.is_present)).first()?;
        let name = server_name(id);
        let statement = format!("Piece {piece} is gone. {name} skipped it for a more common one.");
        Some(about_piece(Invariant::Skipped, id, piece, statement))
    })
}
