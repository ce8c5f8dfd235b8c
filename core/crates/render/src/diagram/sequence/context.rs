//! Finds the entries that get a row beside the steps of a violation: the inside of each cited
//! operation, and whatever joins the steps to each other.

use super::Step;
use super::transcript::{Entry, Transcript};
use crate::world::TraceEventKind as Kind;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// How many rows of its causal past a failure with fewer than two steps opens on.
const PAST_ROWS: usize = 7;
/// How many of the latest entries are searched for those rows.
const PAST_ENTRIES: usize = 200;
/// The messages between two steps are shown if there are no more than this many.
const HOPS_MAX: usize = 3;
/// The most messages that are followed from a reply back to its request.
const CHAIN_MAX: usize = 10;

impl Transcript {
    /// The entries without a number that join the steps to each other and to the violation.
    pub(super) fn context(&self, steps: &BTreeMap<usize, Step>) -> BTreeSet<usize> {
        let last = self.causes.steps.last().and_then(|it| it.event).unwrap_or_default();
        let (revealing, end) = (self.entry_of(last), self.position(last.saturating_add(1)));
        // A check may fail at any timer.
        let says_something =
            |it: &usize| self.entries[*it].message.is_some() || self.entries[*it].is_eventful();
        let mut shown = BTreeSet::from_iter(revealing.filter(says_something));
        for index in steps.keys().copied().chain(revealing) {
            let entry = &self.entries[index];
            let chain: Vec<usize> = self.ancestors(index).take(HOPS_MAX).collect();
            let hops = chain.iter().position(|it| steps.contains_key(it)).unwrap_or(0);
            shown.extend(&chain[..hops]);
            if let Some(&request) = entry.operation.and_then(|it| self.requests.get(&it)) {
                shown.extend(self.inside(request, index));
            } else if steps.get(&index).is_some_and(|it| it.is_necessary) {
                shown.extend(self.origin(index).map(|it| self.arrival(it)));
            }
            if entry.kind == Kind::Send {
                shown.extend(entry.message.and_then(|it| self.messages[it].end));
            }
            let outages = self
                .outages
                .iter()
                .filter(|it| self.entry_of(it.2) == Some(index) && entry.faults.len() == 1);
            let is_told = |it: usize| {
                let at = |it: usize| (self.entries[it].node, self.entries[it].time_us);
                steps.keys().any(|&step| at(step) == at(it))
            };
            shown.extend(
                outages.filter_map(|it| self.entry_of(it.3?)).take(1).filter(|&it| !is_told(it)),
            );
        }
        shown.retain(|&it| it < end && self.is_listed(&self.entries[it]));
        // The last messages before a missed deadline are arbitrary, and the stall sums them up.
        if steps.len() < 2 && self.stall.is_empty() {
            let operation = steps.keys().copied().find(|&it| self.entries[it].operation.is_some());
            let last = revealing.or(operation);
            let chain =
                (last.into_iter().flat_map(|it| [it].into_iter().chain(self.ancestors(it))))
                    .filter(|&it| self.entries[it].message.is_some());
            let chain: Vec<usize> = chain.take(PAST_ROWS).collect();
            shown.extend(if chain.len() >= HOPS_MAX { chain } else { self.causal_past(last, end) });
        }
        shown
    }

    /// The latest entries that can have influenced one, or else the latest of all before `end`.
    fn causal_past(&self, of: Option<usize>, end: usize) -> Vec<usize> {
        let own = of.and_then(|it| self.entries[it].node);
        let mut ends = alloc::vec![if own.is_some() { 0 } else { end }; self.names.len()];
        own.into_iter().zip(of).for_each(|(node, index)| ends[usize::from(node)] = index + 1);
        let (mut past, last) = (Vec::new(), of.map_or(end, |it| end.min(it + 1)));
        for (index, entry) in
            self.entries[..end].iter().enumerate().rev().skip(end - last).take(PAST_ENTRIES)
        {
            let is_in_past = entry.node.is_none_or(|node| index < ends[usize::from(node)]);
            if is_in_past
                && entry.kind == Kind::Receive
                && let Some(message) = entry.message
            {
                let message = &self.messages[message];
                let end = &mut ends[usize::from(message.from)];
                *end = (message.start + 1).max(*end);
            }
            let is_news = !self.is_routine(entry);
            past.extend((is_in_past && is_news && self.is_listed(entry)).then_some(index));
            if past.len() == PAST_ROWS {
                break;
            }
        }
        past
    }

    /// The entries that led to one, latest first. A timer ends them: whatever set it was long ago.
    fn ancestors(&self, index: usize) -> impl Iterator<Item = usize> {
        let cause = |it: &usize| {
            let Entry { cause, kind, .. } = &self.entries[*it];
            cause.filter(|_| !matches!(kind, Kind::Timer | Kind::Request))
        };
        core::iter::successors(cause(&index), cause)
    }

    /// The entry at which a request reaches its server, or else its own.
    fn arrival(&self, request: usize) -> usize {
        self.entries[request].sent.first().and_then(|&it| self.messages[it].end).unwrap_or(request)
    }

    /// The messages from an operation's request to this end of it.
    fn inside(&self, request: usize, end: usize) -> impl Iterator<Item = usize> {
        let chain = self.ancestors(end).take_while(move |it| *it > request);
        let messages = chain.filter(|it| self.entries[*it].message.is_some());
        messages.take(CHAIN_MAX).chain([self.arrival(request)])
    }

    /// The request that a message serves, if it serves one.
    fn origin(&self, index: usize) -> Option<usize> {
        self.entries[index].message?;
        self.ancestors(index).take(CHAIN_MAX).find(|it| self.entries[*it].kind == Kind::Request)
    }
}
