//! The checks of HTTP responses: their lifetime, purges, privacy, and concurrent fetches.

use super::super::message::{Content, Scope};
use super::{Invariant, Issued, Message, Node, Step, Unanswered};
use crate::common::parts::http_cache::{Directive, Request, Response};
use crate::common::pictures::text::shortened;
use crate::kit::*;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;

/// A statement has room for so many characters of a key or a user's name.
const NAME_MAX: usize = 16;

#[derive(Clone, Debug)]
struct Asked {
    request: Request,
    sent_us: u64,
    /// The ID of the latest purge of the object that had finished by then.
    purge: Option<u64>,
}

/// Until when a request may get a response, in true time.
#[derive(Clone, Copy, Debug)]
struct Lifetime {
    usable_us: u64,
    after_error_us: u64,
}

impl Lifetime {
    /// It reads the headers itself, so that it does not share a mistake with the caches.
    fn of(response: &Response<Content>, now_us: u64) -> Lifetime {
        let control = response.control;
        let [usable_us, after_error_us] =
            [control.while_revalidate_us, control.while_revalidate_us.max(control.if_error_us)]
                .map(|stale_us| match (control.directive, control.shared_max_age_us) {
                    (Directive::Private | Directive::NoStore | Directive::NoCache, _) => 0,
                    (_, Some(shared_us)) => shared_us,
                    (Directive::MustRevalidate | Directive::ProxyRevalidate, _) => {
                        control.max_age_us
                    }
                    (Directive::Absent | Directive::Public, _) => control.max_age_us + stale_us,
                })
                .map(|age_us| now_us + age_us.saturating_sub(response.age_us));
        Lifetime { usable_us, after_error_us }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Audit {
    unanswered: Unanswered<Asked>,
    produced: Issued<Lifetime>,
    purges: BTreeMap<Scope, u64>,
    /// For each cache, the anonymous fetches that have been neither answered nor given up.
    fetching: BTreeMap<NodeId, BTreeMap<Text, u64>>,
    last_failure_us: Option<u64>,
    /// The objects of which the origin has forbidden sharing a response. A cache that has seen that
    /// gives each request its own fetch, until it gets a response that it may share.
    unshared: BTreeSet<Text>,
}

impl Audit {
    pub(super) fn sent(&mut self, process: &Node, to: NodeId, message: &Message, step: &mut Step) {
        match (message, process) {
            (Message::Get(id, request), _) => {
                let purges = [None, Some(request.key.clone())].map(|it| self.purges.get(&it));
                let purge = purges.into_iter().flatten().max().copied();
                let asked = Asked { request: request.clone(), sent_us: step.now_us, purge };
                self.unanswered.insert(step.node, *id, asked);
                let Node::Cache(cache) = process else { return };
                let is_exempt =
                    self.unshared.contains(&request.key) && cache.http.is_uncacheable(&request.key);
                if request.user.is_none() && !request.is_write && !is_exempt {
                    let open = self.fetching.entry(step.node).or_default();
                    let is_alone = open.insert(request.key.clone(), *id).is_none();
                    step.judge_object(Invariant::OneFetch, Some(&request.key), is_alone, || {
                        let key = shortened(&request.key, NAME_MAX);
                        format!("A cache fetches {key} while its last fetch is unanswered.")
                    });
                }
            }
            (Message::Response(id, response), Node::Origin(_)) => {
                let asked = self.answered(to, *id);
                if matches!(response.control.directive, Directive::Private | Directive::NoStore) {
                    self.unshared.extend(asked.map(|it| it.request.key));
                }
                self.produced.note(response.body.serial, Lifetime::of(response, step.now_us));
            }
            (Message::Response(id, response), _) => {
                if let Some(asked) = self.answered(to, *id) {
                    self.judge(&asked, &response.body, step);
                }
            }
            (Message::Error(id), _) => drop(self.answered(to, *id)),
            _ => {}
        }
    }

    pub(super) fn purged(&mut self, id: u64, scope: &Scope) {
        self.purges.insert(scope.clone(), id);
    }

    pub(super) fn fetch_failed(&mut self, cache: NodeId, now_us: u64) {
        self.last_failure_us = Some(now_us);
        self.abandon_fetches(cache);
    }

    pub(super) fn abandon_fetches(&mut self, cache: NodeId) {
        self.fetching.remove(&cache);
    }

    pub(super) fn heap_size(&self, later: Option<&Self>) -> usize {
        self.produced.0.weight(later.map(|it| &it.produced.0), |_| 0) + self.unanswered.heap_size()
    }

    fn answered(&mut self, sender: NodeId, id: u64) -> Option<Asked> {
        let asked = self.unanswered.take(sender, id)?;
        if let Some(open) = self.fetching.get_mut(&sender)
            && open.get(&asked.request.key) == Some(&id)
        {
            open.remove(&asked.request.key);
        }
        Some(asked)
    }

    fn judge(&self, asked: &Asked, content: &Content, step: &mut Step) {
        let key = || shortened(&asked.request.key, NAME_MAX);
        let served = || format!("A cache serves version {} of {}", content.version, key());
        if let Some(lifetime) = self.produced.get(content.serial) {
            let has_failed = self.last_failure_us >= Some(asked.sent_us);
            let until_us = if has_failed { lifetime.after_error_us } else { lifetime.usable_us };
            let now_us = step.now_us;
            step.judge_object(
                Invariant::Lifetime,
                Some(&asked.request.key),
                asked.sent_us <= until_us,
                || format!("{}, which expired {} ago.", served(), duration_text(now_us - until_us)),
            );
        }
        if let Some(purge) = asked.purge {
            step.judge_object(
                Invariant::Purge,
                Some(&asked.request.key),
                content.serial > purge,
                || format!("{} from before a finished purge.", served()),
            );
        }
        if let Some(owner) = &content.owner {
            step.judge_object(
                Invariant::Private,
                Some(&asked.request.key),
                content.owner == asked.request.user,
                || {
                    let other = asked.request.user.as_deref().unwrap_or("a stranger");
                    let [owner, other] = [owner, other].map(|it| shortened(it, NAME_MAX));
                    format!("A cache serves {owner}'s {} to {other}.", key())
                },
            );
        }
    }
}
