//! A shared HTTP cache, as in RFC 9111 and RFC 5861: freshness, age, collapsed requests, stale
//! responses and purges. It does no I/O. Its owner passes in the time of a monotonic clock, carries
//! out the [`Action`]s that it returns, and reports each fetch's response or failure.

mod headers;

pub use headers::{CacheControl, Directive, Request, Response};

use crate::kit::{Text, Vec};
use alloc::collections::{BTreeMap, BTreeSet};

/// The rules that a cache follows. A correct one follows them all.
#[derive(Clone, Copy, Debug)]
pub struct Conduct {
    /// A stored response keeps the age with which it arrived.
    pub keeps_age: bool,
    /// Requests for one object share a fetch.
    pub collapses: bool,
    /// Responses that are for one user are not shared.
    pub passes_private: bool,
}

/// What a cache does with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lookup {
    Hit,
    /// It replies with a stale copy, and revalidates that in the background.
    Stale,
    Miss,
    /// The request waits for a fetch that is under way.
    Collapsed,
    /// It forwards a write or an authenticated request, which gets a fetch of its own.
    Pass,
}

/// What the owner has to send. `W` tells it where a reply goes.
#[derive(Clone, Debug)]
pub enum Action<W, B> {
    /// Ask upstream, and then call `on_response` or `on_failure` with this ID.
    Fetch { id: u64, request: Request },
    /// Without a response, this is an error such as 504.
    Reply { to: W, response: Option<Response<B>> },
}

/// A response that keeps ageing.
#[derive(Clone, Debug)]
pub struct Entry<B> {
    /// Its `age_us` is the age at `since_us`.
    pub response: Response<B>,
    since_us: u64,
}

impl<B: Clone> Entry<B> {
    pub fn age_us(&self, now_us: u64) -> u64 {
        self.response.age_us + now_us.saturating_sub(self.since_us)
    }

    fn at(&self, now_us: u64) -> Response<B> {
        Response { age_us: self.age_us(now_us), ..self.response.clone() }
    }
}

#[derive(Clone, Debug)]
struct Fetch<W> {
    request: Request,
    asked_us: u64,
    /// When the object was first purged during this fetch.
    purged_us: Option<u64>,
    /// The waiting requests, with their arrival times. A background revalidation starts with none.
    waiters: Vec<(W, u64)>,
}

/// The stored responses and the fetches under way. Nothing is evicted.
#[derive(Clone, Debug)]
pub struct HttpCache<W, B> {
    conduct: Conduct,
    entries: BTreeMap<Text, Entry<B>>,
    fetches: BTreeMap<u64, Fetch<W>>,
    /// The fetch that other requests for a key can join. Each ID is in `fetches`.
    joinable: BTreeMap<Text, u64>,
    /// The objects whose latest response could not be shared. Requests for them would gain nothing
    /// by waiting for each other, so each gets its own fetch.
    uncacheable: BTreeSet<Text>,
    last_id: u64,
}

impl<W, B: Clone> HttpCache<W, B> {
    /// An empty cache. Its fetches have IDs above `last_id`, which must be at least the highest
    /// that was used before a restart.
    pub fn new(conduct: Conduct, last_id: u64) -> Self {
        let (entries, fetches, joinable, uncacheable) = Default::default();
        HttpCache { conduct, entries, fetches, joinable, uncacheable, last_id }
    }

    pub fn on_request(
        &mut self,
        to: W,
        request: &Request,
        now_us: u64,
    ) -> (Lookup, Vec<Action<W, B>>) {
        let is_shared = self.is_shared(request);
        let usable = |it: &&Entry<B>| {
            let (control, age_us) = (it.response.control, it.age_us(now_us));
            match is_shared {
                true => control.allows_reuse(age_us),
                false => {
                    !request.is_write && control.is_for_everyone() && age_us < control.lifetime_us()
                }
            }
        };
        let Some(entry) = self.entries.get(&request.key).filter(usable) else {
            let fetch = self.forward(request, alloc::vec![(to, now_us)], now_us);
            let lookup = match fetch {
                None => Lookup::Collapsed,
                Some(_) if is_shared => Lookup::Miss,
                Some(_) => Lookup::Pass,
            };
            return (lookup, fetch.into_iter().collect());
        };
        let response = entry.at(now_us);
        let is_fresh = response.age_us < response.control.lifetime_us();
        let mut actions = alloc::vec![Action::Reply { to, response: Some(response) }];
        if is_fresh {
            return (Lookup::Hit, actions);
        }
        actions.extend(self.forward(request, Vec::new(), now_us));
        (Lookup::Stale, actions)
    }

    /// Returns whether the response was stored, or `None` if the fetch has already ended.
    pub fn on_response(
        &mut self,
        id: u64,
        response: &Response<B>,
        now_us: u64,
    ) -> Option<(bool, Vec<Action<W, B>>)> {
        let Fetch { request, asked_us, purged_us, waiters } = self.finish(id)?;
        // The response may have spent the whole round trip in the network (RFC 9111 §4.2.3).
        let entry = match self.conduct.keeps_age {
            true => Entry { response: response.clone(), since_us: asked_us },
            false => {
                Entry { response: Response { age_us: 0, ..response.clone() }, since_us: now_us }
            }
        };
        let is_storable = self.is_storable(&request, response.control);
        if request.is_write {
            // RFC 9111 §4.4.
            self.purge(Some(&request.key), now_us);
        } else if is_storable {
            self.uncacheable.remove(&request.key);
        } else if self.is_shared(&request) {
            self.entries.remove(&request.key);
            self.uncacheable.insert(request.key.clone());
        }
        let mut actions = Vec::new();
        for (place, (to, arrived_us)) in waiters.into_iter().enumerate() {
            // A request that joined later is reusing the response, so it must still be allowed to.
            let is_usable = match is_storable {
                true => {
                    arrived_us <= asked_us
                        || response.control.allows_reuse(entry.age_us(arrived_us))
                }
                false => arrived_us <= asked_us && place == 0,
            };
            if is_usable && (request.is_write || purged_us.is_none_or(|it| arrived_us < it)) {
                actions.push(Action::Reply { to, response: Some(entry.at(now_us)) });
            } else {
                actions.extend(self.forward(&request, alloc::vec![(to, arrived_us)], now_us));
            }
        }
        let is_latest = self.entry(&request.key).is_none_or(|it| it.since_us <= entry.since_us);
        let is_stored = is_storable && is_latest && purged_us.is_none();
        if is_stored {
            self.entries.insert(request.key, entry);
        }
        Some((is_stored, actions))
    }

    /// Ends a fetch after an error or a timeout. Returns `None` if it has already ended.
    pub fn on_failure(&mut self, id: u64, now_us: u64) -> Option<Vec<Action<W, B>>> {
        let Fetch { request, waiters, .. } = self.finish(id)?;
        let entry = self.entries.get(&request.key).filter(|_| self.is_shared(&request));
        let stale = entry.map(|it| it.at(now_us));
        let stale = stale.filter(|it| it.control.allows_after_error(it.age_us));
        let reply = |(to, _)| Action::Reply { to, response: stale.clone() };
        Some(waiters.into_iter().map(reply).collect())
    }

    /// Removes one object, or all of them, and returns what was stored. A fetch that is under way
    /// may bring an old response, so that is neither stored nor given to later requests.
    pub fn purge(&mut self, key: Option<&Text>, now_us: u64) -> BTreeMap<Text, Entry<B>> {
        for fetch in self.fetches.values_mut() {
            if key.is_none_or(|key| *key == fetch.request.key) {
                fetch.purged_us.get_or_insert(now_us);
            }
        }
        match key {
            Some(key) => self.entries.remove_entry(key).into_iter().collect(),
            None => core::mem::take(&mut self.entries),
        }
    }

    pub fn entry(&self, key: &str) -> Option<&Entry<B>> {
        self.entries.get(key)
    }

    pub fn objects(&self) -> usize {
        self.entries.len()
    }

    /// How many fetches of an object are under way, and how many requests wait for them.
    pub fn pending(&self, key: &str) -> (usize, usize) {
        let fetches = self.fetches.values().filter(|it| &*it.request.key == key);
        fetches.fold((0, 0), |(count, waiting), it| (count + 1, waiting + it.waiters.len()))
    }

    pub fn heap_size(&self) -> usize {
        let waiters: usize = self.fetches.values().map(|it| size_of_val(&*it.waiters)).sum();
        let fetches = self.fetches.len() * size_of::<Fetch<W>>();
        let marks = self.uncacheable.len() * size_of::<Text>();
        waiters + 2 * (fetches + marks + self.entries.len() * size_of::<Entry<B>>())
    }

    /// Whether the latest response for this object could not be shared.
    pub fn is_uncacheable(&self, key: &Text) -> bool {
        self.uncacheable.contains(key)
    }

    fn is_shared(&self, request: &Request) -> bool {
        !request.is_write && (request.user.is_none() || !self.conduct.passes_private)
    }

    fn is_storable(&self, request: &Request, control: CacheControl) -> bool {
        match control.directive {
            Directive::NoStore => false,
            Directive::Private if self.conduct.passes_private => false,
            _ => self.is_shared(request) || (!request.is_write && control.is_for_everyone()),
        }
    }

    /// Adds the waiters to the object's fetch, or starts one.
    fn forward(
        &mut self,
        request: &Request,
        waiters: Vec<(W, u64)>,
        now_us: u64,
    ) -> Option<Action<W, B>> {
        let id = self.last_id + 1;
        let may_share = self.is_shared(request) && !self.uncacheable.contains(&request.key);
        if self.conduct.collapses && may_share {
            let joined = *self.joinable.entry(request.key.clone()).or_insert(id);
            if let Some(fetch) = self.fetches.get_mut(&joined) {
                fetch.waiters.extend(waiters);
                return None;
            }
        }
        self.last_id = id;
        let fetch = Fetch { request: request.clone(), asked_us: now_us, purged_us: None, waiters };
        self.fetches.insert(id, fetch);
        Some(Action::Fetch { id, request: request.clone() })
    }

    fn finish(&mut self, id: u64) -> Option<Fetch<W>> {
        let fetch = self.fetches.remove(&id)?;
        if self.joinable.get(&fetch.request.key) == Some(&id) {
            self.joinable.remove(&fetch.request.key);
        }
        Some(fetch)
    }
}
