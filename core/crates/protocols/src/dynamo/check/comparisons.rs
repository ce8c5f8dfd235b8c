//! Follows each round of anti-entropy from message to message, for the checks on Merkle trees and
//! for the picture. Whether data really differs is decided by fingerprints of the stored objects,
//! which are independent of the servers' trees.

use super::super::declare::{Event, Invariant};
use super::super::merkle::Place;
use super::super::message::{Hashes, Message};
use super::super::picture::KeyCache;
use super::super::{Node, Server};
use crate::draw::StableHasher;
use crate::kit::*;
use crate::process::Mark;
use alloc::collections::BTreeSet;
use alloc::format;
use core::hash::{Hash, Hasher};
use happens_before_primitives::merkle::Digest;

/// Once this many rounds are tracked, finished ones are forgotten.
const ROUNDS_KEPT: usize = 32;
/// A round never ends if one of its messages is lost. With this many open rounds, the oldest is
/// assumed to be lost.
const OPEN_ROUNDS_MAX: usize = 256;

/// One level of a descent.
#[derive(Clone, Debug)]
pub struct Level {
    pub sent: Hashes,
    /// The fingerprints of the sender's data below these nodes, when it sent them.
    fingerprints: Vec<u64>,
    /// The receiver's hashes of the same nodes, once it has compared them.
    pub compared: Option<Vec<Digest>>,
    /// Whether the receiver's decision violated a check.
    pub is_wrong: bool,
}

/// One round of anti-entropy.
#[derive(Clone, Debug)]
pub struct Comparison {
    round: u64,
    /// The server that began it, which sends the even levels, and the other one.
    pub servers: [NodeId; 2],
    pub levels: Vec<Rc<Level>>,
    /// How many keys each of the two has sent.
    pub keys: [Option<usize>; 2],
    /// The bytes of all messages with hashes, and of all messages with keys.
    pub bytes: [u64; 2],
    pub is_over: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Comparisons {
    /// Oldest first.
    rounds: Vec<Comparison>,
    /// The round that the picture follows.
    shown: u64,
    pub has_loaded_keys: bool,
    pub key_cache: KeyCache,
    /// The rounds that were assumed to be lost.
    dropped: BTreeSet<u64>,
    /// Whether a dropped round continued after all, so that its decisions were not checked.
    has_missed_a_round: bool,
    examined: Examined,
}

/// For each of these nodes, the sum of the fingerprints of all objects below it.
fn fingerprints(server: &Server, hashes: &Hashes) -> Vec<u64> {
    let mut sums = alloc::vec![0u64; hashes.nodes.len()];
    for (key, kept) in server.store.iter() {
        let place = server.trees.place_of(key, hashes.level);
        if let Ok(position) = hashes.nodes.binary_search_by_key(&place, |node| node.0) {
            let mut hasher = StableHasher::default();
            (key, &kept.object).hash(&mut hasher);
            sums[position] = sums[position].wrapping_add(hasher.finish());
        }
    }
    sums
}

impl Comparisons {
    pub fn judgement(&self, check: u8) -> Judgement {
        if self.has_missed_a_round {
            let why = format!("more than {OPEN_ROUNDS_MAX} rounds of anti-entropy were unfinished");
            Judgement::Unknown(why)
        } else if check == Invariant::EqualHashes.index() {
            self.examined.judgement(check, "skipped subtree", "skipped subtrees")
        } else {
            self.examined.judgement(check, "sent leaf", "sent leaves")
        }
    }

    pub fn shown(&self) -> Option<&Comparison> {
        self.rounds.iter().find(|it| it.round == self.shown)
    }

    /// Follows one step of a server. A message that waits for the disk appears in the effects of
    /// two steps, but only the step that created it also has an event.
    pub fn follow(
        &mut self,
        node: NodeId,
        server: &Server,
        effects: &[EffectOf<Node>],
        found: &mut Findings,
    ) {
        self.key_cache.clear();
        let mut event = None;
        for effect in effects {
            match effect {
                Effect::Mark(mark) => {
                    self.note_event(node, server, mark, found);
                    event = Some(mark);
                }
                Effect::Send { message, .. } => {
                    self.note_message(node, server, event, message, found)
                }
                _ => {}
            }
        }
    }

    fn note_event(&mut self, node: NodeId, server: &Server, mark: &Mark, found: &mut Findings) {
        let (round, event) = (mark.index, Event::at(mark.event));
        match (event, mark.peer) {
            (Some(Event::Compare), Some(peer)) => {
                if self.shown().is_none_or(|it| it.is_over || it.servers[0] == node) {
                    self.shown = round;
                }
                self.make_room();
                let (servers, levels) = ([node, peer], Vec::new());
                let (keys, bytes) = Default::default();
                self.rounds.push(Comparison {
                    round,
                    servers,
                    levels,
                    keys,
                    bytes,
                    is_over: false,
                });
            }
            (Some(Event::HashesMatch | Event::Compared), _) => {
                let Some((comparison, examined)) = self.open(round) else { return };
                if event == Some(Event::HashesMatch) {
                    comparison.judge(node, server, mark.epoch, &|_| false, examined, found);
                }
                comparison.is_over = true;
            }
            _ => {}
        }
    }

    fn note_message(
        &mut self,
        node: NodeId,
        server: &Server,
        event: Option<&Mark>,
        message: &Message,
        found: &mut Findings,
    ) {
        let (round, objects) = match message {
            Message::Hashes(hashes) if event.is_some() => (hashes.round, None),
            Message::Leaves(it) if event.is_some() => (it.round, Some(&it.objects)),
            Message::Compare(round, objects) | Message::Differ(round, objects) => {
                (*round, Some(objects))
            }
            _ => return,
        };
        let is_picture_free = self.shown().is_none_or(|it| it.is_over);
        let Some((comparison, examined)) = self.open(round) else { return };
        let level = event.map_or_default(|event| event.epoch);
        match message {
            Message::Hashes(sent) => {
                let has_children = |it: Place| {
                    let first = Place { index: 2 * it.index, ..it };
                    sent.nodes.binary_search_by_key(&first, |node| node.0).is_ok()
                };
                if sent.level > 0 {
                    comparison.judge(node, server, level, &has_children, examined, found);
                }
                if !comparison.is_over {
                    let (sent, fingerprints) = (sent.clone(), fingerprints(server, sent));
                    comparison.levels.push(Rc::new(Level {
                        sent,
                        fingerprints,
                        compared: None,
                        is_wrong: false,
                    }));
                    comparison.bytes[0] += u64::from(message.bytes());
                }
            }
            Message::Leaves(leaves) => {
                let is_sent = |it| leaves.places.binary_search(&it).is_ok();
                comparison.judge(node, server, level, &is_sent, examined, found);
            }
            _ => {}
        }
        let keys = &mut comparison.keys[usize::from(node != comparison.servers[0])];
        if let (Some(objects), None) = (objects, &keys) {
            *keys = Some(objects.len());
            comparison.bytes[1] += u64::from(message.bytes());
        }
        if is_picture_free {
            self.shown = round;
        }
    }

    fn make_room(&mut self) {
        if self.rounds.len() < ROUNDS_KEPT {
            return;
        }
        match self.rounds.iter().position(|it| it.is_over) {
            Some(index) => drop(self.rounds.remove(index)),
            None if self.rounds.len() >= OPEN_ROUNDS_MAX => {
                self.dropped.insert(self.rounds.remove(0).round);
            }
            None => {}
        }
    }

    fn open(&mut self, round: u64) -> Option<(&mut Comparison, &mut Examined)> {
        self.has_missed_a_round |= self.dropped.contains(&round);
        let comparison = self.rounds.iter_mut().rfind(|it| it.round == round && !it.is_over)?;
        Some((comparison, &mut self.examined))
    }

    /// Stops following the rounds of a server that has gone down.
    pub fn abandon(&mut self, node: NodeId) {
        self.key_cache.clear();
        self.rounds.iter_mut().for_each(|it| it.is_over |= it.servers.contains(&node));
    }

    pub fn weight(&self) -> usize {
        self.rounds.iter().map(|it| size_of::<Comparison>() + size_of_val(&*it.levels)).sum()
    }
}

impl Comparison {
    /// Judges a server's decision about each node of the level that it has received.
    fn judge(
        &mut self,
        node: NodeId,
        server: &Server,
        level: u64,
        is_pursued: &dyn Fn(Place) -> bool,
        examined: &mut Examined,
        found: &mut Findings,
    ) {
        let is_next =
            |it: &&mut Rc<Level>| u64::from(it.sent.level) == level && it.compared.is_none();
        let Some(last) = self.levels.last_mut().filter(is_next).map(Rc::make_mut) else {
            // A very late duplicate has forked the descent, and the branches cannot be told apart.
            self.is_over = true;
            return;
        };
        let (sent, own) = (&last.sent, fingerprints(server, &last.sent));
        let ([a, b], known) = (self.servers.map(server_name), found.len());
        for (position, &(place, _)) in sent.nodes.iter().enumerate() {
            let differs = own[position] != last.fingerprints[position];
            if !is_pursued(place) {
                examined.note(Invariant::EqualHashes.index());
            } else if sent.level == sent.depth {
                examined.note(Invariant::OnlyDifferences.index());
            }
            if differs && !is_pursued(place) {
                let statement = format!("{a} and {b} have equal hashes, but their data differs.");
                found.push(
                    Invariant::EqualHashes.finding(node, statement).cite(Event::Compare.cited()),
                );
            } else if !differs && is_pursued(place) && sent.level == sent.depth {
                let statement = format!(
                    "{a} and {b} exchange leaf {}, although it is equal on both.",
                    place.index
                );
                found.push(
                    Invariant::OnlyDifferences
                        .finding(node, statement)
                        .value(place.index)
                        .cite(Event::Compare.cited()),
                );
            }
        }
        last.is_wrong = found.len() > known;
        let hash = |node: &(Place, Digest)| server.trees.hash_at(sent.level, node.0);
        last.compared = Some(sent.nodes.iter().map(|it| hash(it).unwrap_or_default()).collect());
    }
}
