//! BitTorrent: peers that download a file in pieces, and upload those pieces to each other.
//!
//! n1 is the original seed, the other servers are peers, and the service t1 is the tracker.

mod check;
mod declare;
mod message;
mod peer;
mod picture;
mod pieces;
mod random;
mod rules;
mod situation;
#[cfg(test)]
mod tests;
mod tracker;

use crate::kit::*;
use declare::{Admin, Config};
use message::{Message, Record};

/// The protocol.
pub struct Swarm;

/// A peer's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Timer {
    /// It chooses whom to unchoke, and sends keep-alives.
    Rechoke,
    /// It reports to the tracker.
    Announce,
    /// The last byte of a piece leaves its uplink.
    Upload,
    /// It has waited too long for a piece from this neighbour.
    Request(NodeId),
}

nodes! {
    /// A peer or the tracker.
    #[derive(Clone, Debug)]
    #[non_exhaustive]
    pub enum Node {
        Peer(peer::Peer),
        Tracker(tracker::Tracker),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = UnitRequest;
        type Response = Done;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Swarm {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names =
        Names::aliases(&["bittorrent", "torrent", "p2p", "peer-to-peer", "file-sharing"])
            .related(&["libtorrent", "qbittorrent"]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = |view, check| view.checker().judgement(check),
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        adjust_random_run = random::adjust,
    }

    /// Every peer wants the file, so none can stand in for another.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, arguments: &[u64]) -> Option<&'static str> {
        let Node::Peer(peer) = node else { return Some("is not a peer") };
        peer.ignores(Admin::at(command)?, arguments)
    }
}
