//! One edge of a CDN. It caches the responses to requests that change nothing.

use super::io::Io;
use super::job::Origin;
use crate::common::parts::http_cache::{
    self, Action, CacheControl, Conduct, Directive, HttpCache, Lookup, Response,
};
use crate::kit::{Text, Vec};
use crate::system::message::{Outcome, Reply, Request, Values};
use crate::system::plan::PartPlan;
use crate::system::report::{Report, Ticket};
use alloc::collections::VecDeque;
use happens_before_sim::design::{PartKind, Setting, Verb};

#[derive(Clone)]
pub struct Edge {
    pub(super) cache: HttpCache<Ticket, Values>,
    /// The fetches that have yet to get their jobs.
    pub(super) fetches: VecDeque<(Ticket, Origin)>,
}

/// Whether this part is a CDN that may answer the request from its cache.
pub(super) fn is_cacheable(request: &Request, part: &PartPlan) -> bool {
    part.kind == PartKind::Cdn
        && request.verb == Verb::Call
        && part.programs.get(&request.request_type).is_some_and(|it| !it.footprint.is_write)
}

fn url(request_type: u16, key: u32) -> Text {
    alloc::format!("{request_type}/{key}").as_str().into()
}

impl Edge {
    pub(super) fn new() -> Edge {
        let conduct = Conduct { keeps_age: true, collapses: true, passes_private: true };
        Edge { cache: HttpCache::new(conduct, 0), fetches: VecDeque::new() }
    }

    pub(super) fn finish(&mut self, ticket: &Ticket, origin: Origin, reply: Reply, io: &mut Io) {
        let (request, now_us) = (&ticket.request, io.cx.now_us());
        let actions = match (origin, reply.outcome.is_success()) {
            (Origin::Fetch(id), true) => {
                io.report(Report::Filled(reply.values.clone()));
                let ended = self.cache.on_response(id, &response(&reply.values, io), now_us);
                ended.map(|(_, actions)| actions).unwrap_or_default()
            }
            (Origin::Fetch(id), false) => self.cache.on_failure(id, now_us).unwrap_or_default(),
            (_, true) if is_cacheable(request, io.part) => {
                let get = http_cache::Request::get(url(request.request_type, request.key));
                let (lookup, actions) = self.cache.on_request(*ticket, &get, now_us);
                io.report(Report::Lookup { is_hit: matches!(lookup, Lookup::Hit | Lookup::Stale) });
                actions
            }
            (_, true) => {
                // A write that passes through invalidates this edge, just as a purge does.
                for &request_type in io.part.programs.keys() {
                    self.cache.purge(Some(&url(request_type, request.key)), now_us);
                }
                return io.answer(ticket, reply);
            }
            (_, false) => return io.answer(ticket, reply),
        };
        self.carry_out(actions, ticket, io);
    }

    fn carry_out(&mut self, actions: Vec<Action<Ticket, Values>>, cause: &Ticket, io: &mut Io) {
        for action in actions {
            match action {
                Action::Fetch { id, .. } => {
                    // Others may join the fetch, so one request's deadline must not end it.
                    let request = Request { deadline_us: u64::MAX, ..cause.request };
                    self.fetches.push_back((Ticket { request, ..*cause }, Origin::Fetch(id)));
                }
                Action::Reply { to, response } => {
                    io.answer(
                        &to,
                        response.map_or(Reply::of(Outcome::CallFailed), |it| Reply::with(it.body)),
                    );
                }
            }
        }
    }
}

fn response(values: &Values, io: &Io) -> Response<Values> {
    let control = CacheControl {
        directive: Directive::Public,
        max_age_us: io.get(Setting::Ttl),
        shared_max_age_us: None,
        while_revalidate_us: io.get(Setting::StaleWhileRevalidate),
        if_error_us: io.get(Setting::StaleIfError),
    };
    Response { body: values.copied_to(io.cx.id()), control, age_us: 0, is_not_modified: false }
}
