//! Whether one event happened before another, and an event's causal past and future. Each query
//! visits a step at most once.

use super::{Stamps, Step};
use crate::process::NodeId;
use crate::trace::{EventId, NONE};
use alloc::vec::Vec;

/// One message in a causal chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hop {
    /// The event that sent it.
    pub send: EventId,
    /// The event that received it.
    pub receive: EventId,
}

/// How an event `a` is related to an event `b`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Relation {
    /// Both belong to one step of one process.
    Same,
    /// `a` happened before `b`, through this chain of messages. The chain is a shortest one, and
    /// each message in it leaves as early as possible. If it is empty, both events are at the same
    /// node.
    Before(Vec<Hop>),
    /// `b` happened before `a`, through this chain of messages.
    After(Vec<Hop>),
    /// No chain of messages leads from either event to the other.
    Concurrent,
}

/// An element of a linked list of messages that leads to the target step.
#[derive(Clone, Copy)]
struct ChainLink {
    hop: Hop,
    next: u32,
    /// The number of messages from here to the target, including this one.
    length: u32,
}

impl Stamps {
    /// How `a` is related to `b`, or `None` if one of them belongs to no process.
    pub fn relation(&self, a: EventId, b: EventId) -> Option<Relation> {
        let [a, b] = [a, b].map(|event| self.step_of.get(event as usize).copied());
        let (a, b) = (a.filter(|&a| a != NONE)?, b.filter(|&b| b != NONE)?);
        let relate = |chain: Option<Vec<Hop>>, ordered: fn(Vec<Hop>) -> Relation| {
            chain.map_or(Relation::Concurrent, ordered)
        };
        // The order of the steps is consistent with happens-before.
        Some(match a.cmp(&b) {
            core::cmp::Ordering::Equal => Relation::Same,
            core::cmp::Ordering::Less => relate(self.shortest_chain(a, b), Relation::Before),
            core::cmp::Ordering::Greater => relate(self.shortest_chain(b, a), Relation::After),
        })
    }

    /// The frontier of an event's causal past. For each node, this is the last event of the last
    /// step that happened before the event or contains it. All of the node's steps up to there
    /// could have influenced the event.
    pub fn past(&self, event: EventId) -> Option<Vec<Option<EventId>>> {
        let counts = self.counts(event)?;
        let last = |(index, &count): (usize, &u32)| {
            let step = self.timelines[index].steps.get(count.checked_sub(1)? as usize)?;
            Some(self.steps[*step as usize].last)
        };
        Some(counts.iter().enumerate().map(last).collect())
    }

    /// The frontier of an event's causal future. For each node, this is the first event of the
    /// first step that happened after the event or contains it. The event could have influenced all
    /// of the node's steps from there on.
    pub fn future(&self, event: EventId) -> Option<Vec<Option<EventId>>> {
        let start = *self.step_of.get(event as usize)?;
        let mut from: Vec<Option<&Step>> = alloc::vec![None; self.timelines.len()];
        from[self.steps.get(start as usize)?.node.index()] = self.steps.get(start as usize);
        for step in &self.steps[start as usize + 1..] {
            if from[step.node.index()].is_none()
                && let Some(sender) = self.step(step.sent)
                && from[sender.node.index()].is_some_and(|reached| reached.rank <= sender.rank)
            {
                from[step.node.index()] = Some(step);
            }
        }
        Some(from.into_iter().map(|step| step.map(|step| step.first)).collect())
    }

    /// A shortest chain of messages from step `a` to the later step `b`, if there is one. It walks
    /// backwards over the steps between them, and keeps each node's shortest chain to `b`.
    fn shortest_chain(&self, a: u32, b: u32) -> Option<Vec<Hop>> {
        let mut links: Vec<ChainLink> = Vec::new();
        // For each step, the shortest chain that starts with one of its messages.
        let mut chain_from_step = alloc::vec![NONE; (b - a) as usize];
        // For each node, the shortest chain from its later steps to `b`, if any. `NONE` is the
        // empty chain.
        let mut chain_from_node: Vec<Option<u32>> = alloc::vec![None; self.timelines.len()];
        chain_from_node[self.steps[b as usize].node.index()] = Some(NONE);
        let length =
            |links: &[ChainLink], link: u32| links.get(link as usize).map_or_default(|l| l.length);
        for index in (a..=b).rev() {
            let step = &self.steps[index as usize];
            let own = chain_from_step.get((index - a) as usize).copied().unwrap_or(NONE);
            let best = &mut chain_from_node[step.node.index()];
            let is_as_short = |current: u32| length(&links, own) <= length(&links, current);
            if own != NONE && best.is_none_or(is_as_short) {
                *best = Some(own);
            }
            let Some(next) = *best else { continue };
            if index == a {
                return Some(collect_hops(&links, next));
            }
            let Some(&sender) = self.step_of.get(step.sent as usize) else { continue };
            if sender < a || sender == NONE {
                continue;
            }
            let length = length(&links, next) + 1;
            let current = &mut chain_from_step[(sender - a) as usize];
            if links.get(*current as usize).is_none_or(|current| length <= current.length) {
                *current = links.len() as u32;
                let hop = Hop { send: step.sent, receive: step.first };
                links.push(ChainLink { hop, next, length });
            }
        }
        None
    }

    /// A step's vector. If it is not stored, it is computed by visiting each step of its past once.
    pub(super) fn counts_of(&self, step: u32) -> Vec<u32> {
        let width = self.timelines.len();
        let from = step as usize * width;
        if let Some(kept) = self.vectors.get(from..from + width) {
            return kept.to_vec();
        }
        let Step { node, rank, .. } = self.steps[step as usize];
        let mut counts = alloc::vec![0; width];
        let mut pending: Vec<(NodeId, u32)> = alloc::vec![(node, rank)];
        while let Some((node, rank)) = pending.pop() {
            let counted = counts[node.index()];
            counts[node.index()] = counted.max(rank);
            let timeline = &self.timelines[node.index()].steps;
            for &step in timeline.get(counted as usize..rank as usize).unwrap_or(&[]) {
                if let Some(sender) = self.step(self.steps[step as usize].sent)
                    && counts[sender.node.index()] < sender.rank
                {
                    pending.push((sender.node, sender.rank));
                }
            }
        }
        counts
    }
}

fn collect_hops(links: &[ChainLink], first: u32) -> Vec<Hop> {
    let mut chain = Vec::new();
    let mut next = links.get(first as usize);
    while let Some(link) = next {
        chain.push(link.hop);
        next = links.get(link.next as usize);
    }
    chain
}
