//! A log of the latest things that were done with keys, from which a data error's history is told.
//!
//! It keeps about 131,000 entries, so a very old cause can be missing from a history.

use super::Case;
use crate::kit::{NodeId, Rc, Vec};
use crate::system::message::{Outcome, Request, Stamp, Values};
use crate::system::report::Report;
use crate::system::rows::Row;
use alloc::collections::VecDeque;
use happens_before_sim::design::{PartKind, Verb};

const PAGE_ENTRIES: usize = 512;
const PAGES_MAX: usize = 256;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    /// A primary has applied a write.
    Stored,
    /// A replica has applied it.
    Copied,
    /// A database, a cache or a CDN has answered with a value.
    Read,
    Missed,
    /// A writer has put its value into a cache.
    Cached,
    /// A cache or a CDN has stored a value that was read from the peer.
    Filled,
    Invalidated,
    Published,
    /// A third party has been called.
    Called,
    Effect,
    /// A primary has answered with a count, or has changed it.
    CountRead,
    Counted,
    /// It has found nothing left to take.
    SoldOut,
    /// A primary has made the plan's commit with this index.
    Committed(u16),
    /// An effect or a commit has been reversed.
    Undone,
    /// An attempt at that has failed.
    NotUndone,
    /// An attempt at a write has failed, as its caller sees it.
    Failed(Outcome),
    Retried,
    /// A user has been told that a write succeeded.
    Told,
    /// A copy has begun to act as a primary. It concerns all keys.
    Leads,
    /// A node has gone down. So does this.
    Stopped,
}

#[derive(Clone, Copy, Debug)]
pub struct Entry {
    pub time_us: u64,
    pub deed: Deed,
    pub node: NodeId,
    /// The other end of the call, or else the node itself.
    pub peer: NodeId,
    pub key: u32,
    /// The request that did it, if that is known.
    pub request: Stamp,
    /// The value that was read or stored.
    pub value: Stamp,
    pub count: i32,
    /// What a request meant to add to the count.
    pub change: i8,
}

#[derive(Clone, Default)]
pub struct Journal {
    /// Checkpoints share the full pages.
    pages: VecDeque<Rc<[Entry]>>,
    latest: Vec<Entry>,
}

impl Journal {
    #[inline]
    pub(super) fn record(&mut self, report: &Report, case: &Case) {
        let Case { node, now_us: time_us, plan, .. } = *case;
        let entry = |deed, key, request| Entry {
            time_us,
            deed,
            node,
            peer: node,
            key,
            request,
            value: request,
            count: 0,
            change: 0,
        };
        let of = |deed, request: &Request, peer| Entry {
            peer,
            ..entry(deed, request.key, request.stamp)
        };
        match report {
            &Report::Stored(key, stamp) => self.push(entry(Deed::Stored, key, stamp)),
            &Report::Copied(key, stamp) => self.push(entry(Deed::Copied, key, stamp)),
            &Report::Effect(stamp, _) => self.push(entry(Deed::Effect, u32::MAX, stamp)),
            &Report::Refund(stamp, _) => self.push(entry(Deed::Undone, u32::MAX, stamp)),
            &Report::SoldOut(stamp, key) => self.push(entry(Deed::SoldOut, key, stamp)),
            Report::CountRead(request, count) => {
                self.push(Entry { count: *count, ..of(Deed::CountRead, request, node) })
            }
            Report::Counted(it) => self.push(Entry {
                count: it.after,
                change: it.change as i8,
                ..entry(Deed::Counted, it.key, it.request.stamp)
            }),
            Report::Committed(request, rows) => match (rows.0.last(), request.operation.0) {
                (Some(Row::Done(_)), Some(it)) => {
                    self.push(of(Deed::Committed(it.commit), request, node))
                }
                (Some(Row::Undone(_)), _) => self.push(of(Deed::Undone, request, node)),
                _ => {}
            },
            Report::Leads(_) => self.push(entry(Deed::Leads, u32::MAX, Stamp::default())),
            Report::Filled(values) => {
                for value in values.all() {
                    let filled = entry(Deed::Filled, value.key, Stamp::default());
                    self.push(Entry { peer: value.source, value: value.stamp, ..filled });
                }
            }
            Report::Answered(ticket, outcome @ (Outcome::Ok | Outcome::Miss), values) => {
                let (request, caller) = (&ticket.request, ticket.attempt.0);
                match (case.part.kind, request.verb) {
                    (_, Verb::Undo) => {}
                    (_, Verb::Delete) => self.push(of(Deed::Invalidated, request, caller)),
                    (_, Verb::Publish) => self.push(of(Deed::Published, request, caller)),
                    (PartKind::Cache, Verb::Put) => self.push(of(Deed::Cached, request, caller)),
                    (PartKind::ThirdParty, _) => self.push(of(Deed::Called, request, caller)),
                    _ if *outcome == Outcome::Miss => self.push(of(Deed::Missed, request, caller)),
                    (PartKind::Cdn, _) if plan.writes(case.part.id, request) => {
                        self.push(of(Deed::Invalidated, request, caller));
                    }
                    (PartKind::Cdn, _) | (_, Verb::Get) => {
                        self.push_reads(of(Deed::Read, request, caller), values);
                    }
                    _ => {}
                }
            }
            Report::Sent { attempt, .. } if attempt.request.is_retry => {
                let is_write = plan.writes(plan.links[attempt.link].to, &attempt.request);
                if let Some(to) = attempt.to.filter(|_| is_write) {
                    self.push(of(Deed::Retried, &attempt.request, to));
                }
            }
            Report::Returned { attempt, outcome, .. } if !outcome.is_success() => {
                let callee = &plan.parts[plan.links[attempt.link].to];
                if plan.writes(callee.id, &attempt.request) || attempt.request.operation.0.is_some()
                {
                    let to = attempt.to.unwrap_or(callee.node(0));
                    let deed = if attempt.request.verb == Verb::Undo {
                        Deed::NotUndone
                    } else {
                        Deed::Failed(*outcome)
                    };
                    self.push(of(deed, &attempt.request, to));
                }
            }
            Report::Ended { request, outcome: Outcome::Ok, .. }
                if plan.writes(case.part.id, request) =>
            {
                self.push(of(Deed::Told, request, node));
            }
            _ => {}
        }
    }

    pub(super) fn record_stop(&mut self, node: NodeId, time_us: u64) {
        let (request, value) = Default::default();
        self.push(Entry {
            time_us,
            deed: Deed::Stopped,
            node,
            peer: node,
            key: u32::MAX,
            request,
            value,
            count: 0,
            change: 0,
        });
    }

    fn push_reads(&mut self, read: Entry, values: &Values) {
        for value in values.all() {
            self.push(Entry { key: value.key, value: value.stamp, ..read });
        }
    }

    fn push(&mut self, entry: Entry) {
        self.latest.push(entry);
        if self.latest.len() == PAGE_ENTRIES {
            self.pages.push_back(self.latest.as_slice().into());
            self.latest.clear();
            if self.pages.len() > PAGES_MAX {
                self.pages.pop_front();
            }
        }
    }

    /// The entries that pass a test, and those that concern all keys, in order.
    pub fn select(&self, is_wanted: impl Fn(&Entry) -> bool) -> Vec<Entry> {
        let all = self.pages.iter().flat_map(|page| page.iter()).chain(&self.latest);
        all.filter(|it| matches!(it.deed, Deed::Leads | Deed::Stopped) || is_wanted(it))
            .copied()
            .collect()
    }

    pub fn heap_size(&self, later: Option<&Journal>) -> usize {
        let kept_from_us = later.and_then(|it| Some(it.pages.front()?[0].time_us));
        let own = self.pages.partition_point(|it| kept_from_us.is_none_or(|us| it[0].time_us < us));
        (own * PAGE_ENTRIES + self.latest.len()) * size_of::<Entry>() + 16 * self.pages.len()
    }
}
