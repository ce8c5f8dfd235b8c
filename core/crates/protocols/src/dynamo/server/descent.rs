//! Anti-entropy by Merkle trees (§4.7). Two replicas take turns: each compares the hashes that it
//! receives with its own, and answers with the children of those that differ. At the leaves they
//! exchange keys. Writes go on meanwhile, and what a round misses is left to the next one.

use super::super::Rule;
use super::super::declare::Event;
use super::super::merkle::Place;
use super::super::message::{Hashes, Leaves, Message, Objects};
use super::repair::drop_known;
use super::{Context, Server};
use crate::kit::*;

/// How many answered messages a server remembers.
const ANSWERED_MAX: usize = 64;

impl Server {
    pub(super) fn send_roots(&mut self, peer: NodeId, round: u64, cx: &mut Context) {
        self.refresh_trees(cx);
        self.send_hashes(peer, round, 0, self.trees.shared_roots([cx.id(), peer]), cx);
    }

    /// Compares one level, and then stops, descends, or sends the leaves that differ.
    pub(super) fn on_hashes(&mut self, from: NodeId, hashes: &Hashes, cx: &mut Context) {
        let Hashes { round, depth, level, ref nodes } = *hashes;
        // Ignore duplicates, because each would start a descent of its own.
        if self.answered.contains(&(round, level)) {
            return;
        }
        self.answered.truncate(ANSWERED_MAX - 1);
        self.answered.insert(0, (round, level));
        if depth != self.trees.depth {
            // Trees of different depths have no hashes in common.
            return self.send_all_keys(from, round, cx);
        }
        self.refresh_trees(cx);
        let differing = nodes.iter().filter(|it| self.trees.hash_at(level, it.0) != Some(it.1));
        let places: Vec<Place> = differing.map(|(place, _)| *place).collect();
        if places.is_empty() {
            cx.event(Event::HashesMatch).peer(from).epoch(level.into()).index(round).emit();
        } else if level < depth {
            cx.event(Event::Descend)
                .peer(from)
                .epoch(level.into())
                .index(places.len() as u64)
                .emit();
            let children =
                |it: &Place| [0, 1].map(|side| Place { index: 2 * it.index + side, ..*it });
            self.send_hashes(
                from,
                round,
                level + 1,
                places.iter().flat_map(children).collect(),
                cx,
            );
        } else {
            let objects = self.objects_in(&places);
            cx.event(Event::SendLeaves)
                .peer(from)
                .epoch(level.into())
                .index(objects.len() as u64)
                .emit();
            self.send_for_repair(from, Message::Leaves(Leaves { round, places, objects }), cx);
        }
    }

    /// Merges the other replica's keys, and answers with those of the same leaves that it lacks.
    pub(super) fn on_leaves(&mut self, from: NodeId, leaves: &Leaves, cx: &mut Context) {
        for (key, object) in &leaves.objects {
            self.merge_object(key, object, cx);
        }
        let mut mine = self.objects_in(&leaves.places);
        drop_known(&mut mine, &leaves.objects);
        if !self.config.rules.is_on(Rule::RepairBothWays) {
            mine.clear();
        }
        self.send_for_repair(from, Message::Differ(leaves.round, mine), cx);
    }

    fn refresh_trees(&mut self, cx: &mut Context) {
        cx.ensure(self.trees.refresh(&self.store), "every key belongs to a leaf");
    }

    fn send_hashes(
        &mut self,
        peer: NodeId,
        round: u64,
        level: u8,
        places: Vec<Place>,
        cx: &mut Context,
    ) {
        let hashed = |place| Some((place, self.trees.hash_at(level, place)?));
        let nodes = places.into_iter().filter_map(hashed).collect();
        let hashes = Hashes { round, depth: self.trees.depth, level, nodes };
        self.send_for_repair(peer, Message::Hashes(hashes), cx);
    }

    fn objects_in(&self, leaves: &[Place]) -> Objects {
        let is_in = |key| leaves.binary_search(&self.trees.place_of(key, self.trees.depth)).is_ok();
        let stored = self.store.iter().filter(|(key, _)| is_in(key));
        stored.map(|(key, kept)| (key.clone(), kept.object.clone())).collect()
    }
}
