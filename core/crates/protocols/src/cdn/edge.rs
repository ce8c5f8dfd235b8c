//! An edge or the shield: an HTTP cache on the network. It restarts empty.

use super::declare::{Event, Rule, State};
use super::message::{Content, Ids, reply};
use super::{Config, Message, Node, Record, Timer};
use crate::common::parts::http_cache::{Action, Conduct, Entry, HttpCache, Lookup, Request};
use crate::common::traffic::alarms::Alarms;
use crate::kit::*;
use alloc::collections::BTreeMap;

/// A node that waits for a response, and its request's ID and ETag.
type Waiter = (NodeId, u64, Option<u64>);

#[derive(Clone, Debug)]
pub struct Cache {
    config: Rc<Config>,
    state: State,
    pub(super) http: HttpCache<Waiter, Content>,
    /// The IDs of fetches. One that has ended stays until its time is up.
    timeouts: Alarms<Timer, u64>,
    /// What the latest purge with any effect removed, for the picture.
    pub(super) discarded: BTreeMap<Text, Entry<Content>>,
    /// By [`Lookup`].
    lookups: [u64; 5],
    fetches: u64,
    not_modified: u64,
    /// The version that was last stored, or 0.
    version: u64,
}

impl Actor<Node> for Cache {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        cx.role() == Role::Server || config.layout.shield() == Some(cx.id())
    }

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let conduct = Conduct {
            keeps_age: config.rules.is_on(Rule::KeepAge),
            collapses: config.rules.is_on(Rule::Collapse),
            passes_private: config.rules.is_on(Rule::PassPrivate),
        };
        Ok(Cache {
            config: config.clone(),
            state: if cx.role() == Role::Server { State::Edge } else { State::Shield },
            http: HttpCache::new(conduct, Ids::starting_at(cx.now_us()).last),
            timeouts: Alarms::new(Timer::Timeout),
            discarded: BTreeMap::new(),
            lookups: [0; 5],
            fetches: 0,
            not_modified: 0,
            version: 0,
        })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Get(id, request) => self.look_up((from, *id, request.etag), request, cx),
            Message::Response(id, response) => {
                let outcome = self.http.on_response(*id, response, cx.now_us());
                let Some((is_stored, actions)) = outcome else { return };
                self.not_modified += u64::from(response.is_not_modified);
                if is_stored {
                    self.version = response.body.version;
                    let event =
                        if response.is_not_modified { Event::Revalidated } else { Event::Store };
                    cx.event(event).peer(from).index(self.version).emit();
                }
                self.carry_out(actions, cx);
            }
            Message::Error(id) => self.fail(*id, cx),
            Message::Purge(id, scope) => {
                let discarded = self.http.purge(scope.as_ref(), cx.now_us());
                if !discarded.is_empty() {
                    self.discarded = discarded;
                    cx.event(Event::Discard).emit();
                }
                cx.send(from, Message::Purged(*id), WriteId::NONE);
            }
            Message::Probe => cx.send(from, Message::Alive, WriteId::NONE),
            _ => {}
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        while let Some(id) = self.timeouts.take_due(cx) {
            self.fail(id, cx);
        }
    }

    fn status(&self) -> NodeStatus {
        self.state.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let (count, requests) = (|it: Lookup| self.lookups[it as usize], self.lookups.iter().sum());
        let hits = count(Lookup::Hit) + count(Lookup::Stale);
        Inspection::default()
            .field("objects", self.http.objects())
            .field("version", self.version)
            .field("requests", requests)
            .field("hits", hits)
            .field("stale-hits", count(Lookup::Stale))
            .field("collapsed", count(Lookup::Collapsed))
            .field("fetches", self.fetches)
            .field("not-modified", self.not_modified)
            .field("hits-per-1000", (1_000 * hits).checked_div(requests).unwrap_or(0))
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let discarded = self.discarded.len() * size_of::<Entry<Content>>();
        self.http.heap_size() + self.timeouts.heap_size() + discarded
    }
}

impl Cache {
    fn look_up(&mut self, waiter: Waiter, request: &Request, cx: &mut Context<Node>) {
        let (lookup, actions) = self.http.on_request(waiter, request, cx.now_us());
        self.lookups[lookup as usize] += 1;
        let version = self.http.entry(&request.key).map_or_default(|it| it.response.body.version);
        let (event, version) = match lookup {
            Lookup::Hit => (Event::Hit, version),
            Lookup::Stale => (Event::Stale, version),
            Lookup::Miss => (Event::Miss, 0),
            Lookup::Collapsed => (Event::Collapse, 0),
            Lookup::Pass if request.is_write => (Event::PassWrite, 0),
            Lookup::Pass => (Event::Pass, 0),
        };
        cx.event(event).peer(waiter.0).index(version).emit();
        cx.ensure(actions.is_empty() == (lookup == Lookup::Collapsed), "a request is acted on");
        self.carry_out(actions, cx);
    }

    fn fail(&mut self, id: u64, cx: &mut Context<Node>) {
        let Some(actions) = self.http.on_failure(id, cx.now_us()) else { return };
        if let Some(Action::Reply { response: Some(_), .. }) = actions.first() {
            cx.event(Event::StaleOnError).emit();
        }
        let upstream = self.config.layout.upstream_of(cx.id());
        cx.event(Event::FetchFailed).peer(upstream).emit();
        self.carry_out(actions, cx);
    }

    fn carry_out(&mut self, actions: Vec<Action<Waiter, Content>>, cx: &mut Context<Node>) {
        let upstream = self.config.layout.upstream_of(cx.id());
        // The shield may have a stale copy to offer once its own fetch has timed out.
        let hops = if upstream == self.config.layout.origin() { 1 } else { 2 };
        for action in actions {
            match action {
                Action::Fetch { id, request } => {
                    self.fetches += 1;
                    self.timeouts.set(hops * self.config.timeout_us, id, cx);
                    // The response may serve several requests, so only this cache's own copy counts.
                    let copy = self.http.entry(&request.key).filter(|_| !request.is_write);
                    let etag = copy.and_then(|it| it.response.body.etag());
                    cx.send(upstream, Message::Get(id, Request { etag, ..request }), WriteId::NONE);
                }
                Action::Reply { to: (to, id, etag), response } => {
                    let message = response.map_or(Message::Error(id), |it| reply(id, etag, it));
                    cx.send(to, message, WriteId::NONE);
                }
            }
        }
    }
}
