//! What the protocol declares: parameters, states, commands, events and checks.

use super::message::Kind;
use super::pieces::{Bitfield, PIECES_MAX, Piece};
use super::rules::Rule;
use crate::kit::Field::{From, Index, Node, To};
use crate::kit::Synchrony::{Asynchronous, Partial};
use crate::kit::*;

choices! {
    /// Whether peers upload to each other.
    pub enum Sharing {
        On = "on",
        Off = "off",
        SideBySide = "side-by-side",
    }
}

/// The number of nodes, without the tracker.
#[derive(Clone, Copy, Debug)]
pub struct Nodes(u16);

impl Setting for Nodes {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], setup: &Setup) -> Nodes {
        Nodes(setup.servers)
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        nodes: Nodes,
        sharing: Sharing = choice("sharing", Sharing::TABLE,
            "Whether peers upload to each other, or only download from n1. With `side-by-side`, \
             the first half of the nodes share, and the others download from a server of their \
             own."),
        pub(super) pieces: Piece = count("pieces", 8, 1..=PIECES_MAX,
            "How many pieces the file has.").sampled_from(&[1, 4, 8, 16, 24]),
        pub(super) piece_kilobytes: u32 = count("piece-size", 250, 1..=1_000_000,
            "The size of a piece, in kilobytes of 1,000 bytes."),
        seed_rate: u64 = count("seed-rate", 250, 1..=10_000_000,
            "How many kilobytes per second the original seed can upload in total.").per_second(),
        peer_rate: u64 = count("peer-rate", 250, 0..=10_000_000,
            "How many kilobytes per second each other peer can upload in total.").per_second(),
        pub(super) initial_pieces: usize = count("initial-pieces", 0, 0..=PIECES_MAX,
            "How many random pieces a peer has when it starts with an empty disk.")
            .sampled_from(&[0, 0, 0, 2]),
        pub(super) slots: usize = count("slots", 4, 1..=128,
            "How many neighbours a peer unchokes at once, including the optimistic one.")
            .sampled_from(&[1, 2, 4]),
        pub(super) rechoke_us: u64 = duration(
            "rechoke-interval", secs(10), ms(10)..=secs(3_600), Scale::MaxLatencies(15),
            "How often a peer chooses whom to unchoke, and sends keep-alives."),
        pub(super) optimistic_us: u64 = duration(
            "optimistic-interval", secs(30), ms(10)..=secs(3_600), Scale::MaxLatencies(45),
            "How often the optimistic slot moves on. It does so at a rechoke, so this is rounded \
             up to a multiple of the rechoke interval."),
        pub(super) random_first: usize = count("random-first", 1, 0..=PIECES_MAX,
            "Until a peer has this many pieces, it requests random ones instead of the rarest.")
            .sampled_from(&[0, 1, 4]),
        pub(super) skips_endgame: bool = choice("endgame", &["on", "off"],
            "Whether a peer that has requested all its missing pieces asks other neighbours for \
             them too."),
        pub(super) request_timeout_us: u64 = duration(
            "request-timeout", secs(20), ms(1)..=secs(3_600), Scale::MaxLatencies(25),
            "How long a peer waits for a piece before it may request it again."),
        pub(super) announce_us: u64 = duration(
            "announce-interval", secs(60), ms(10)..=secs(3_600), Scale::MaxLatencies(60),
            "How often a peer reports to the tracker and asks for other peers."),
        pub(super) peer_list: usize = count("peer-list", 50, 1..=128,
            "The most peers that the tracker names in one reply.").sampled_from(&[2, 50, 50]),
        pub(super) leaves_when_done: bool = switch("leave-when-done",
            "Whether a peer leaves as soon as its download is finished."),
    }
}

impl Config {
    pub(super) fn file(&self) -> Bitfield {
        Bitfield::up_to(self.pieces)
    }

    /// The node that publishes the file for this one. Nodes with different origins never meet.
    pub(super) fn origin(&self, node: NodeId) -> NodeId {
        let half = self.nodes.0.div_ceil(2);
        NodeId(if self.sharing == Sharing::SideBySide && node.0 >= half { half } else { 0 })
    }

    /// Whether this node belongs to a swarm, and not to a server and its clients.
    pub(super) fn is_in_swarm(&self, node: NodeId) -> bool {
        self.sharing != Sharing::Off && self.origin(node) == NodeId(0)
    }

    /// How long this node takes to upload one piece, if it uploads at all.
    pub(super) fn upload_us(&self, node: NodeId) -> Option<u64> {
        let rate = match self.origin(node) == node {
            true => self.seed_rate,
            false if self.is_in_swarm(node) => self.peer_rate,
            false => 0,
        };
        (rate > 0).then(|| secs(self.piece_kilobytes.into()).div_ceil(rate))
    }
}

states! {
    pub enum State {
        Downloading = state("downloading", Family::Follows),
        Complete = state("complete", Family::Learns),
        Away = state("away", Family::Follows).labelled(),
        Tracker = state("tracker", Family::Store),
    }
}

commands! {
    pub enum Admin {
        Leave = command("leave", &[], "Leave the swarm",
            "The peer closes its connections and tells the tracker. It keeps its pieces."),
        Join = command("join", &[], "Join the swarm again", "A peer that has left comes back."),
        FreeRide = command("free-ride", &[], "Stop uploading",
            "The peer keeps downloading, but chokes everyone until it behaves or restarts."),
        Corrupt = command("corrupt", &[], "Upload corrupt pieces",
            "The peer damages every piece that it uploads, until it behaves or restarts."),
        Behave = command("behave", &[], "Upload normally again",
            "The peer stops free riding or corrupting pieces."),
        Give = command("give", &[CommandArgument::Number], "Give it a piece",
            "The peer gets the piece with this number from outside the swarm."),
    }
}

events! {
    pub enum Event {
        Introduce = event("introduce", &[Node, Index],
            "A peer learns of new peers from the tracker. The index is their number.", "BEP 3"),
        Rechoke = event("rechoke", &[Node], "A peer chooses again whom to unchoke.", "BEP 3"),
        Optimistic = event("optimistic", &[Node, To],
            "A peer gives its optimistic slot to a neighbour.", "BEP 3"),
        Unchoke = event("unchoke", &[Node, To], "A peer lets a neighbour download.", "BEP 3"),
        Choke = event("choke", &[Node, To], "A peer stops serving a neighbour.", "BEP 3"),
        Pick = event("pick", &[Node, To, Index], "A peer requests a piece.", ""),
        Endgame = event("endgame", &[Node, To, Index],
            "A peer requests one of its last pieces from a further neighbour.", "BEP 3"),
        Trade = event("trade", &[Node, From, Index],
            "A peer accepts a piece from a node other than the original seed.", ""),
        Piece = event("piece", &[Node, From, Index], "A peer accepts a piece from any node.", ""),
        BadPiece = event("bad-piece", &[Node, From, Index],
            "A piece does not match its hash, so the peer discards it and bans the sender.", ""),
        Timeout = event("request-timeout", &[Node, To, Index],
            "A peer stops waiting for a piece.", ""),
        Disconnect = event("disconnect", &[Node, From], "A peer drops a silent neighbour.", ""),
        Recover = event("recover", &[Node, Index],
            "A peer restarts with pieces on its disk. The index is their number.", ""),
        Finish = event("finish", &[Node], "A peer has stored its last missing piece.", ""),
        Leave = event("leave", &[Node], "A peer leaves the swarm.", ""),
    }
}

checks! {
    pub enum Invariant {
        Original = invariant("A finished file is the original", "Integrity"),
        Announced = invariant("Announced pieces are verified and stored", "Truthful announcements"),
        Slots = invariant("Uploads stay within the slots", "Bounded uploads"),
        Finishes = invariant("Everyone finishes", "Completion"),
        Skipped = invariant("No skipped piece is lost", "Rarest first"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "BitTorrent",
    source: "Cohen, The BitTorrent Protocol Specification (BEP 3), 2008",
    nodes: (2, 128),
    services: &[NodeKind { prefix: 't', name: "tracker" }],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::Original.promised(&[], Asynchronous),
        Invariant::Announced.promised(&[], Asynchronous),
        Invariant::Slots.promised(&[], Asynchronous),
        Invariant::Finishes.promised(&[], Partial),
        Invariant::Skipped.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: &[],
        live_while: "The tracker has introduced the peers, and every piece is on a node that they \
                     can reach and that uploads it intact.",
    },
    ..Declaration::minimal("swarm", Kind::TABLE)
};
