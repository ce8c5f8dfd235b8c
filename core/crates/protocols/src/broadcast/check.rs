//! The broadcast invariants, checked after every handler for the process that ran it. Each order is
//! checked only if the run is configured to provide it. Causality is tracked independently of the
//! protocol's vectors and timestamps: a message's causes are whatever its sender had broadcast or
//! delivered before it.

use super::declare::{Event, Invariant};
use super::group::Delivered;
use super::message::{Item, Record};
use super::{Broadcast, Node, Order, Server};
use crate::common::checks::deferred::ensure_none;
use crate::common::checks::remains::{concluded, unrecovered};
use crate::draw::StableHasher;
use crate::kit::*;
use alloc::format;
use core::hash::{Hash, Hasher};

/// A message's sender, its sequence number and a hash of its text.
type Message = (NodeId, u64, u64);

/// A message as its sender broadcast it.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Posted {
    number: u64,
    text: u64,
    /// How many messages the sender had delivered before this broadcast.
    causes: usize,
    at_us: u64,
}

/// The checker's record of one process.
#[derive(Clone, Debug, Default)]
struct Known {
    posted: Chunked<Posted>,
    has_reused_numbers: bool,
    /// Every message it has delivered, across restarts.
    delivered: Chunked<Message>,
    /// How many entries of `delivered` it has replayed or delivered since it last started.
    seen: usize,
    /// By sender: how many of its messages have been delivered.
    counts: Vec<usize>,
    /// For each sender, a bit set of the sequence numbers that have been delivered.
    has: Vec<Vec<u64>>,
    /// For each sender, the length of the prefix of that sender's deliveries that this process is
    /// known to have delivered too. Saves `check_causal` from starting over.
    covers: Vec<usize>,
    /// Hashes of the items that it has written to disk, synced or not, by sender and sequence
    /// number.
    holds: Vec<Chunked<u64>>,
    /// How many of its disk records the checker has read.
    records: usize,
    /// For each peer, how many of this process's items have been verified to be on that peer's
    /// disk.
    owed: Vec<u64>,
    /// By process: the highest that `owed` has been, since a crash resets it.
    counted: Vec<u64>,
}

impl Known {
    fn has(&self, origin: NodeId, number: u64) -> bool {
        let words = &self.has[origin.index()];
        words.get(number as usize / 64).is_some_and(|word| word >> (number % 64) & 1 == 1)
    }

    /// The latest broadcast with this number that matches. Numbers increase, unless the sender
    /// has lost its records.
    fn find_posted(&self, number: u64, matches: impl Fn(&Posted) -> bool) -> Option<&Posted> {
        let is_it = |posted: &&Posted| posted.number == number && matches(posted);
        if self.has_reused_numbers {
            return self.posted.iter().rev().find(is_it);
        }
        self.posted.get(self.posted.partition_point(|it| it.number < number)).filter(is_it)
    }

    fn note(&mut self, (origin, number, text): Message) {
        let words = &mut self.has[origin.index()];
        let word = number as usize / 64;
        if words.len() <= word {
            words.resize(word + 1, 0);
        }
        words[word] |= 1 << (number % 64);
        self.counts[origin.index()] += 1;
        self.delivered.push((origin, number, text));
        self.seen = self.delivered.len();
    }

    /// Updates `holds` from the disk records written since the last call.
    fn follow(&mut self, records: &Chunked<Record>) {
        for record in records.iter_from(self.records) {
            let Record::Got(origin, number, item) = record else { continue };
            let Some(items) = self.holds.get_mut(origin.index()) else { continue };
            while (items.len() as u64) < *number {
                items.push(0);
            }
            if let Some(slot) = items.get_mut(*number as usize - 1) {
                *slot = hash_of(item);
            }
        }
        self.records = records.len();
    }
}

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    known: Vec<Known>,
    /// Total order: the reference sequence. The first process to reach a position defines it.
    sequence: Chunked<Message>,
    /// The time of the latest step.
    now_us: u64,
    examined: Examined,
}

fn hash_of(content: &impl Hash) -> u64 {
    let mut hasher = StableHasher::default();
    content.hash(&mut hasher);
    hasher.finish()
}

pub(super) fn describe(message: &Delivered) -> String {
    format!("“{}” from {}", message.text, server_name(message.origin))
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let servers = usize::from(servers);
        let known = Known {
            counts: alloc::vec![0; servers],
            has: alloc::vec![Vec::new(); servers],
            covers: alloc::vec![0; servers],
            holds: alloc::vec![Chunked::default(); servers],
            owed: alloc::vec![0; servers],
            counted: alloc::vec![0; servers],
            ..Known::default()
        };
        Invariants {
            known: alloc::vec![known; servers],
            sequence: Chunked::default(),
            now_us: 0,
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        let (Node::Server(server), Some(known)) = (process, self.known.get_mut(node.index()))
        else {
            return;
        };
        known.follow(records);
        known.seen = 0;
        // Record broadcasts that reached the disk just before a crash and so never emitted their
        // event.
        let posts = (1..).zip(server.group.own.iter());
        let posts = posts.filter(|(_, item)| matches!(item, Item::Post(_)));
        let missed: Vec<u64> =
            posts.skip(known.posted.len()).map(|(number, _): (u64, _)| number).collect();
        missed.into_iter().for_each(|number| self.record_broadcast(node, server, number));
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.now_us = kernel.now_us;
        let Node::Server(server) = process else { return };
        let is_delivery = |effect: &&EffectOf<Node>| match effect {
            Effect::Mark(mark) => mark.event == Event::Deliver.index(),
            _ => false,
        };
        let fresh_count = fresh.iter().filter(is_delivery).count();
        let replayed = server.group.delivered.len().saturating_sub(fresh_count);
        self.check_replay(node, server, replayed, found);
        for effect in fresh {
            match effect {
                Effect::Mark(mark) if mark.event == Event::Post.index() => {
                    self.record_broadcast(node, server, mark.index);
                }
                Effect::Mark(mark) if mark.event == Event::Deliver.index() => {
                    let one = server.group.delivered.get((mark.epoch as usize).max(1) - 1);
                    one.into_iter().for_each(|one| self.check_delivery(node, server, one, found));
                }
                _ => {}
            }
        }
        self.check_owed(node, server, found);
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        _kernel: &Kernel,
        _found: &mut Findings,
    ) {
        if let Some(known) = self.known.get_mut(node.index()) {
            known.follow(records);
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        let Some(known) = self.known.get_mut(node.index()) else { return };
        known.records = 0;
        known.holds.iter_mut().for_each(|items| *items = Chunked::default());
        known.follow(records);
        // The crash may have lost items that were already verified, so verify them again.
        self.known.iter_mut().for_each(|other| other.owed[node.index()] = 0);
        self.known[node.index()].owed.fill(0);
    }

    fn share_with(&mut self, earlier: &Invariants) {
        self.sequence.share(&earlier.sequence);
        for (known, before) in self.known.iter_mut().zip(&earlier.known) {
            known.posted.share(&before.posted);
            known.delivered.share(&before.delivered);
            for (items, before) in known.holds.iter_mut().zip(&before.holds) {
                items.share(before);
            }
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let of = |(index, known): (usize, &Known)| {
            let later = later.and_then(|later| later.known.get(index));
            let holds = known.holds.iter().enumerate().map(|(index, items)| {
                items.weight(later.and_then(|later| later.holds.get(index)), |_| 0)
            });
            known.posted.weight(later.map(|later| &later.posted), |_| 0)
                + known.delivered.weight(later.map(|later| &later.delivered), |_| 0)
                + holds.sum::<usize>()
                + known.has.iter().map(|words| size_of_val(&**words)).sum::<usize>()
        };
        self.known.iter().enumerate().map(of).sum::<usize>()
            + self.sequence.weight(later.map(|later| &later.sequence), |_| 0)
    }

    fn committed(&self) -> u64 {
        self.known.iter().map(|known| known.delivered.len() as u64).min().unwrap_or(0)
    }
}

impl Invariants {
    pub(super) fn judgement(&self, view: &WorldView<Broadcast>, check: u8) -> Judgement {
        match Invariant::at(check) {
            Some(Invariant::Agreement) => match self.missed(view) {
                Some((node, sender)) => Judgement::TooEarly(format!(
                    "{} has yet to deliver a message from {}",
                    server_name(node),
                    server_name(sender)
                )),
                None => self.examined.judgement(check, "acknowledgement", "acknowledgements"),
            },
            Some(Invariant::Integrity) => self.examined.judgement(check, "delivery", "deliveries"),
            _ => self.examined.judgement(check, "ordered delivery", "ordered deliveries"),
        }
    }

    /// A crash may have erased an acknowledged message since its sender's last step.
    pub(super) fn conclude(
        &self,
        view: &WorldView<Broadcast>,
        check: u8,
    ) -> Result<Judgement, Finding> {
        if check == Invariant::Agreement.index() {
            let (mut copy, mut found) = (self.clone(), Findings::default());
            for node in view.servers() {
                if let Some(Node::Server(server)) = view.process(node) {
                    copy.check_owed(node, server, &mut found);
                }
            }
            ensure_none(found, check)?;
        }
        Ok(self.judgement(view, check))
    }

    /// A process that lacks a message, and its sender. A message that is merely on its way does
    /// not count: the two must be cut off, or a resend must be overdue.
    fn missed(&self, view: &WorldView<Broadcast>) -> Option<(NodeId, NodeId)> {
        let mut pairs = view.servers().flat_map(|node| view.servers().map(move |it| (node, it)));
        pairs.find(|&(node, sender)| {
            let delivered = self.known[node.index()].counts[sender.index()];
            self.known[sender.index()].posted.get(delivered).is_some_and(|posted| {
                view.now_us() > posted.at_us + 2 * view.config_of(sender).resend_us
                    || !view.reaches(sender, node)
            })
        })
    }

    /// Checks that the deliveries replayed from disk after a restart match the original ones.
    fn check_replay(&mut self, node: NodeId, server: &Server, upto: usize, found: &mut Findings) {
        while self.known[node.index()].seen < upto {
            let seen = self.known[node.index()].seen;
            let Some(one) = server.group.delivered.get(seen) else { return };
            let message = (one.origin, one.number, hash_of(&one.text));
            match self.known[node.index()].delivered.get(seen) {
                Some(known) if *known == message => self.known[node.index()].seen += 1,
                Some(_) => {
                    let statement = format!(
                        "After a restart, {} has {} in place of its delivery {}.",
                        server_name(node),
                        describe(one),
                        seen + 1
                    );
                    found.push(Invariant::Integrity.finding(node, statement).value(describe(one)));
                    self.known[node.index()].seen = upto;
                }
                // The message reached the disk, but the process crashed before emitting the event.
                None => self.check_delivery(node, server, one, found),
            }
        }
    }

    fn record_broadcast(&mut self, node: NodeId, server: &Server, number: u64) {
        let Some(Item::Post(post)) = server.group.own.get((number as usize).max(1) - 1) else {
            return;
        };
        let known = &mut self.known[node.index()];
        let causes = known.delivered.len();
        known.has_reused_numbers |= known.posted.last().is_some_and(|last| last.number >= number);
        known.posted.push(Posted { number, text: hash_of(&post.text), causes, at_us: self.now_us });
    }

    fn check_delivery(
        &mut self,
        node: NodeId,
        server: &Server,
        one: &Delivered,
        found: &mut Findings,
    ) {
        let message = (one.origin, one.number, hash_of(&one.text));
        let position = self.known[node.index()].seen;
        let known = self.known[node.index()].delivered.get(position);
        if known.is_some_and(|known| *known == message) {
            // The process lost its log in a restart and is repeating an earlier delivery.
            self.known[node.index()].seen += 1;
            return;
        }
        self.examined.note(Invariant::Integrity.index());
        self.check_integrity(node, one, message, found);
        if server.config().order != Order::None {
            self.check_fifo(node, one, found);
        }
        if matches!(server.config().order, Order::Causal | Order::Total) {
            self.check_causal(node, one, found);
        }
        if server.config().order == Order::Total {
            self.check_total(node, one, message, found);
        }
        self.known[node.index()].note(message);
    }

    /// Checks that a message is delivered at most once, and only if it was broadcast.
    fn check_integrity(
        &self,
        node: NodeId,
        one: &Delivered,
        (origin, number, text): Message,
        found: &mut Findings,
    ) {
        let sender = &self.known[origin.index()];
        let was_posted = sender.find_posted(number, |posted| posted.text == text).is_some();
        let twice = self.known[node.index()].has(origin, number);
        if was_posted && !twice {
            return;
        }
        let what = if twice { "a second time" } else { "although it was never broadcast" };
        let statement = format!("{} delivers {} {what}.", server_name(node), describe(one));
        found.push(
            Invariant::Integrity
                .finding(node, statement)
                .value(describe(one))
                .cite(broadcast_of(one))
                .cite(broadcast_of(one).previous()),
        );
    }

    /// Checks that each sender's messages are delivered in the order in which it broadcast them.
    fn check_fifo(&mut self, node: NodeId, one: &Delivered, found: &mut Findings) {
        let count = self.known[node.index()].counts[one.origin.index()];
        let posted = &self.known[one.origin.index()].posted;
        self.examined.add(Invariant::Fifo.index(), (posted.len() > 1).into());
        let expected = posted.get(count);
        if expected.is_some_and(|posted| posted.number != one.number) {
            let statement = format!(
                "{} delivers {} before an earlier message from that sender.",
                server_name(node),
                describe(one)
            );
            found.push(
                Invariant::Fifo
                    .finding(node, statement)
                    .value(describe(one))
                    .cite(broadcast_of(one)),
            );
        }
    }

    /// Checks that this process has delivered everything the sender had delivered before the
    /// broadcast. Direct causes suffice: a missing indirect cause was reported at an earlier
    /// delivery.
    fn check_causal(&mut self, node: NodeId, one: &Delivered, found: &mut Findings) {
        let sender = &self.known[one.origin.index()];
        let posted = sender.find_posted(one.number, |_| true);
        let Some(causes) = posted.map(|posted| posted.causes) else { return };
        self.examined.add(Invariant::Causal.index(), (causes > 0).into());
        let mut covers = self.known[node.index()].covers[one.origin.index()];
        while covers < causes {
            let Some(&(origin, number, _)) = sender.delivered.get(covers) else { break };
            if !self.known[node.index()].has(origin, number) {
                let statement = format!(
                    "{} delivers {} before its cause, #{number} from {}.",
                    server_name(node),
                    describe(one),
                    server_name(origin)
                );
                let nodes = alloc::vec![node, one.origin];
                found.push(
                    Invariant::Causal
                        .finding(node, statement)
                        .value(describe(one))
                        .cite(broadcast_of(one))
                        .cite(Event::Deliver.cited().at(one.origin).peer(origin).index(number))
                        .nodes(nodes),
                );
                break;
            }
            covers += 1;
        }
        self.known[node.index()].covers[one.origin.index()] = covers;
    }

    /// Checks that every process delivers a prefix of the same sequence.
    fn check_total(
        &mut self,
        node: NodeId,
        one: &Delivered,
        message: Message,
        found: &mut Findings,
    ) {
        let position = self.known[node.index()].delivered.len();
        match self.sequence.get(position) {
            None => self.sequence.push(message),
            Some(known) if *known == message => self.examined.note(Invariant::Total.index()),
            Some((origin, number, _)) => {
                let index = position as u64 + 1;
                let statement = format!(
                    "{} delivers {} where others delivered #{number} from {}.",
                    server_name(node),
                    describe(one),
                    server_name(*origin)
                );
                let cells = alloc::vec![(node, index)];
                let violation = Invariant::Total
                    .finding(node, statement)
                    .value(describe(one))
                    .cite(broadcast_of(one))
                    .cite(Event::Deliver.cited().peer(*origin).index(*number));
                found.push(violation.cells(cells).index(index));
            }
        }
    }

    /// Checks that a sender stops resending an item only once the peer has it on disk. Every
    /// process then receives the item eventually, provided that the sender recovers.
    fn check_owed(&mut self, node: NodeId, server: &Server, found: &mut Findings) {
        for (index, peer) in server.peers.iter().enumerate() {
            let mut owed = self.known[node.index()].owed[index];
            while owed < peer.has && index != node.index() {
                let item = server.group.own.get(owed as usize);
                let there = self.known[index].holds[node.index()].get(owed as usize);
                if item.map(hash_of) != there.copied() {
                    let other = NodeId(index as u16);
                    let statement = format!(
                        "{} will not resend #{}, although {} does not have it on disk.",
                        server_name(server.id()),
                        owed + 1,
                        server_name(other)
                    );
                    let nodes = alloc::vec![node, other];
                    let violation = Invariant::Agreement
                        .finding(node, statement)
                        .value(owed + 1)
                        .cite(Event::Post.cited().at(node).index(owed + 1));
                    found.push(violation.nodes(nodes));
                    break;
                }
                owed += 1;
            }
            let known = &mut self.known[node.index()];
            known.owed[index] = owed;
            let fresh = owed.saturating_sub(known.counted[index]);
            known.counted[index] += fresh;
            self.examined.add(Invariant::Agreement.index(), fresh);
        }
    }
}

/// Cites the event at which a delivered message was broadcast.
fn broadcast_of(one: &Delivered) -> Citation {
    Event::Post.cited().at(one.origin).index(one.number)
}

/// Reports whether Agreement can be judged after data loss. The check only tracks unacknowledged
/// messages, so it can miss one that was lost after being acknowledged.
pub(super) fn examine_loss(view: &WorldView<Broadcast>, check: u8) -> Remains {
    if check != Invariant::Agreement.index() {
        return Remains::Intact;
    }
    concluded(view, check).then(|| unrecovered(view)).then(|| Remains::NotExamined)
}
