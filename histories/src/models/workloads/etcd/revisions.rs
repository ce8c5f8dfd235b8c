//! Infers from the responses which write created each revision. Exactly one write creates each
//! revision, so a timed-out write can only have created one that a read attributes to it, or one
//! that is unaccounted for. Without this, the search tries every subset and order of such writes.

use super::store::{Input, Limit, Request, Response, Step, Store};
use crate::value::Value;
use happens_before_consistency::linear::{History, Operation};
use std::collections::{BTreeMap, BTreeSet};

/// The key and value of a put.
type Put<'a> = (&'a str, &'a Value);

/// What a history reveals about its revisions.
#[derive(Default)]
pub struct Evidence<'a> {
    /// Revisions that were made by writes with a response.
    acknowledged: BTreeSet<i64>,
    /// The revisions at which reads found each key and value.
    found: BTreeMap<Put<'a>, BTreeSet<i64>>,
    /// How many puts of each key and value there are, over all requests.
    writers: BTreeMap<Put<'a>, usize>,
    /// The order of each return, with the highest revision returned so far.
    reached: Vec<(u64, i64)>,
    /// Whether some response has no revision, in which case the last revision is unbounded.
    is_unbounded: bool,
    /// How many requests may have made a revision that is not among the acknowledged ones.
    possible_writes: usize,
}

impl<'a> Evidence<'a> {
    pub fn of(history: &'a History<Input, Response>) -> Self {
        let mut it = Evidence::default();
        for Operation { input: Input { request, .. }, end, .. } in history.operations() {
            puts(request).for_each(|put| *it.writers.entry(put).or_default() += 1);
            let response = end.as_ref().map(|end| &end.output);
            match response.filter(|it| it.revision != 0 && has_written(request, it)) {
                Some(response) => drop(it.acknowledged.insert(response.revision)),
                None => it.possible_writes += usize::from(request.may_write(response)),
            }
            let Some(end) = end else { continue };
            if matches!(request, Request::Range(_) | Request::Txn { .. }) {
                it.is_unbounded |= end.output.revision == 0;
                it.reached.push((end.time, end.output.revision));
            }
            let entries = end.output.outcomes.iter().flat_map(|outcome| &outcome.entries);
            for (key, entry) in entries.chain(&end.output.earlier).filter(|it| it.1.revision != 0) {
                it.found.entry((key, &entry.value)).or_default().insert(entry.revision);
            }
        }
        it.reached.sort_unstable();
        let mut highest = 1;
        for (_, revision) in &mut it.reached {
            highest = highest.max(*revision);
            *revision = highest;
        }
        it
    }

    /// The highest revision returned before the event with index `order`.
    fn reached_before(&self, order: u64) -> i64 {
        let count = self.reached.partition_point(|(returned, _)| *returned < order);
        count.checked_sub(1).map_or(1, |last| self.reached[last].1)
    }

    /// A revision that no operation of the history can have made.
    pub fn foreign_revision(&self) -> Option<i64> {
        let last = self.reached_before(u64::MAX);
        let own = (self.acknowledged.len() + self.possible_writes) as i64;
        let unwritten = self.found.iter().filter(|(put, _)| !self.writers.contains_key(put));
        let mut revisions = unwritten.flat_map(|(_, revisions)| revisions).copied();
        (last > 1 + own)
            .then_some(last)
            .or_else(|| revisions.find(|it| !self.acknowledged.contains(it)))
    }

    /// Restricts each unanswered transaction to the revisions that it could have created. Returns
    /// the store that enforces this and the restricted history, or `None` if there is no such
    /// transaction. The result is linearizable exactly if the original is, provided that reads at a
    /// given revision are correct.
    pub fn limit_open_writes(
        &self,
        history: &History<Input, Response>,
    ) -> Option<(Store, History<Input, Response>)> {
        let is_open = |it: &Operation<Input, Response>| {
            it.end.is_none() && matches!(it.input.request, Request::Txn { .. })
        };
        if !history.operations().iter().any(is_open) {
            return None;
        }
        let mut claimed = self.acknowledged.clone();
        claimed.extend(self.found.values().flatten());
        let last = if self.is_unbounded { i64::MAX } else { self.reached_before(u64::MAX) };
        let last_unclaimed = (1..=last).rev().find(|it| !claimed.contains(it)).unwrap_or(1);
        let mut limited = History::new();
        for it in history.operations() {
            let limit = is_open(it).then(|| self.limit(it, last_unclaimed));
            let input = Input { request: it.input.request.clone(), limit };
            let operation = limited.call(it.process, it.call, it.source, input);
            if let Some(end) = &it.end {
                limited.returns(operation, end.time, end.source, end.output.clone()).ok()?;
            }
        }
        Some((Store { claimed, last_unclaimed }, limited))
    }

    fn limit(&self, open: &'a Operation<Input, Response>, last_unclaimed: i64) -> Limit {
        let floor = self.reached_before(open.call);
        let mut limit =
            Limit { attributed: Vec::new(), may_take_unclaimed: last_unclaimed > floor };
        for put in puts(&open.input.request) {
            let Some(revisions) = self.found.get(&put) else { continue };
            let free =
                revisions.iter().filter(|it| **it > floor && !self.acknowledged.contains(it));
            limit.attributed.extend(free);
            // If no other request puts the value that was read, this one created exactly that
            // revision.
            limit.may_take_unclaimed &= self.writers[&put] > 1;
        }
        limit
    }
}

/// What a request puts, in either of its branches.
fn puts(request: &Request) -> impl Iterator<Item = Put<'_>> {
    let branches = match request {
        Request::Txn { then, otherwise, .. } => [&then[..], otherwise],
        _ => [&[][..]; 2],
    };
    branches.into_iter().flatten().filter_map(|step| match step {
        Step::Put { key, value, .. } => Some((key.as_str(), value)),
        _ => None,
    })
}

/// Whether a request with this response certainly created a revision. A put with a lease does not
/// count, because the lease may have expired.
fn has_written(request: &Request, response: &Response) -> bool {
    let Request::Txn { then, otherwise, .. } = request else { return false };
    let steps = if response.failed { otherwise } else { then };
    steps.iter().any(|step| matches!(step, Step::Put { lease: 0, .. }))
        || response.outcomes.iter().any(|outcome| outcome.deleted > 0)
}
