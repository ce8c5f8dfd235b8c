//! The client library. Its context turns what it has read and written into the dependencies of its
//! next write (§4.3), and it reads two keys in at most two rounds (§4.6).

use super::declare::{Config, Event, Rule, State};
use super::machine::{Call, Values};
use super::message::{Dependency, Message, Put, Record, Version, Write};
use super::{Node, Timer};
use crate::kit::*;

/// The highest version of one key that happens before the client's next operation.
#[derive(Clone, Debug)]
struct Known {
    dependency: Dependency,
    /// That write's own dependencies. They are kept only until the client's next write, which
    /// implies everything in the context.
    implies: Option<Rc<[Dependency]>>,
}

/// One key of a read in progress.
#[derive(Clone, Debug)]
pub struct Fetch {
    pub key: Text,
    /// The version that the second round needs.
    version: Option<Version>,
    is_done: bool,
    pub write: Option<Rc<Write>>,
}

/// A crash erases all of it, so a restarted client begins with an empty context.
#[derive(Clone, Debug)]
pub struct Client {
    config: Rc<Config>,
    site: u16,
    /// In the order of the keys.
    context: Vec<Known>,
    /// The first operation is in progress, and the others wait for it.
    pub queue: Vec<(RequestId, Call)>,
    tries: u32,
    fetches: Vec<Fetch>,
    /// What the last operation that was answered wrote or read.
    pub last: Vec<Fetch>,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Client {
            config: config.clone(),
            site: config.topology.site_of_client(&config.first_servers, cx.client_index()),
            context: Vec::new(),
            queue: Vec::new(),
            tries: 0,
            fetches: Vec::new(),
            last: Vec::new(),
        })
    }

    fn on_request(&mut self, id: RequestId, call: &Call, cx: &mut Context<Node>) {
        self.queue.push((id, call.clone()));
        if self.queue.len() == 1 {
            self.begin(cx);
        }
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Some(&(open, _)) = self.queue.first() else { return };
        match message {
            Message::Stored(write) if write.put.id == open => self.on_stored(write, cx),
            Message::Value { id, key, is_latest, write } if *id == open => {
                self.on_value(open, key, *is_latest, write, cx);
            }
            _ => {}
        }
    }

    /// No reply came in time. Only one shard of the site has the key, so the client asks it again.
    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        let Some(&(id, _)) = self.queue.first() else { return };
        if self.tries < self.config.tries {
            return self.send(cx);
        }
        cx.give_up(id);
        self.finish(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("site", super::topology::site_name(self.site))
            .field("context", list(&self.dependencies()))
            .field("nearest", list(&self.nearest()))
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }
}

pub fn list(dependencies: &[Dependency]) -> String {
    dependencies.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
}

impl Client {
    fn dependencies(&self) -> Vec<Dependency> {
        let is_sent = self.config.rules.is_on(Rule::SendDependencies);
        self.context.iter().filter(|_| is_sent).map(|known| known.dependency.clone()).collect()
    }

    /// The dependencies that no other one implies (Figure 6).
    pub fn nearest(&self) -> Vec<Dependency> {
        let mut nearest = self.dependencies();
        for implied in self.context.iter().filter_map(|known| known.implies.as_ref()) {
            // Like the context, a write's dependencies are sorted by key.
            let place = |of: &Dependency| implied.partition_point(|it| it.key < of.key);
            nearest.retain(|dependency| implied.get(place(dependency)) != Some(dependency));
        }
        nearest
    }

    /// Adds a write to the context, with everything that it depends on.
    fn learn(&mut self, write: &Write) {
        for dependency in write.put.dependencies.iter() {
            self.raise(Known { dependency: dependency.clone(), implies: None });
        }
        self.raise(Known {
            dependency: write.name(),
            implies: Some(write.put.dependencies.clone()),
        });
    }

    fn raise(&mut self, new: Known) {
        let place = self.context.partition_point(|it| it.dependency.key < new.dependency.key);
        match self.context.get_mut(place).filter(|it| it.dependency.key == new.dependency.key) {
            Some(old) if old.dependency.version < new.dependency.version => *old = new,
            Some(_) => {}
            None => self.context.insert(place, new),
        }
    }

    fn begin(&mut self, cx: &mut Context<Node>) {
        if let Some((_, Call::Get(keys))) = self.queue.first() {
            let fetch =
                |key: &Text| Fetch { key: key.clone(), version: None, is_done: false, write: None };
            self.fetches = keys.iter().map(fetch).collect();
        }
        self.tries = 0;
        self.send(cx);
    }

    fn shard_for(&self, key: &str) -> NodeId {
        self.config.topology.shard_for(self.site, key)
    }

    /// Sends the write, or asks for the keys that are still missing.
    fn send(&mut self, cx: &mut Context<Node>) {
        let Some((id, call)) = self.queue.first().cloned() else { return };
        if let Call::Put(key, value) = call {
            let (dependencies, nearest) = (self.dependencies().into(), self.nearest());
            let shard = self.shard_for(&key);
            cx.send(
                shard,
                Message::Put(Put { id, key, value, dependencies, nearest }),
                WriteId::NONE,
            );
        }
        for Fetch { key, version, .. } in self.fetches.iter().filter(|fetch| !fetch.is_done) {
            let get = Message::Get { id, key: key.clone(), version: *version };
            cx.send(self.shard_for(key), get, WriteId::NONE);
        }
        self.tries += 1;
        cx.set_timer(Timer::Retry, self.config.timeout_us);
    }

    fn on_stored(&mut self, write: &Rc<Write>, cx: &mut Context<Node>) {
        self.context.iter_mut().for_each(|known| known.implies = None);
        self.learn(write);
        let key = write.put.key.clone();
        self.last =
            alloc::vec![Fetch { key, version: None, is_done: true, write: Some(write.clone()) }];
        cx.reply(write.put.id, Values(Vec::new()), WriteId::NONE);
        self.finish(cx);
    }

    fn on_value(
        &mut self,
        id: RequestId,
        key: &Text,
        is_latest: bool,
        write: &Option<Rc<Write>>,
        cx: &mut Context<Node>,
    ) {
        for fetch in self.fetches.iter_mut().filter(|it| it.key == *key && !it.is_done) {
            // A delayed reply from the first round does not answer the second.
            if is_latest == fetch.version.is_none() {
                (fetch.is_done, fetch.write) = (true, write.clone());
            }
        }
        if !self.fetches.iter().all(|fetch| fetch.is_done) {
            return;
        }
        let is_first_round = self.fetches.iter().all(|fetch| fetch.version.is_none());
        if is_first_round && self.config.rules.is_on(Rule::SecondRound) && self.find_outdated(cx) {
            self.tries = 0;
            return self.send(cx);
        }
        self.last = self.fetches.clone();
        let writes: Vec<_> = self.fetches.iter().map(|fetch| fetch.write.clone()).collect();
        if self.config.rules.is_on(Rule::ReadsInContext) {
            writes.iter().flatten().for_each(|write| self.learn(write));
        }
        let values = writes.iter().map(|write| Some(write.as_ref()?.put.value.clone()));
        cx.reply(id, Values(values.collect()), WriteId::NONE);
        self.finish(cx);
    }

    /// Reopens each fetch whose result is older than another result depends on (Figure 7). The
    /// second round asks for exactly that version: a newer one could bring new dependencies.
    fn find_outdated(&mut self, cx: &mut Context<Node>) -> bool {
        let writes: Vec<_> = self.fetches.iter().filter_map(|fetch| fetch.write.clone()).collect();
        for fetch in &mut self.fetches {
            let dependencies = writes.iter().flat_map(|write| write.put.dependencies.iter());
            let needed = dependencies.filter(|it| it.key == fetch.key).map(|it| it.version).max();
            if needed > fetch.write.as_ref().map(|write| write.version) {
                (fetch.version, fetch.is_done) = (needed, false);
                let shard = self.config.topology.shard_for(self.site, &fetch.key);
                cx.event(Event::SecondRound)
                    .peer(shard)
                    .index(needed.map_or_default(|it| it.time))
                    .emit();
            }
        }
        self.fetches.iter().any(|fetch| !fetch.is_done)
    }

    fn finish(&mut self, cx: &mut Context<Node>) {
        cx.cancel_timer(Timer::Retry);
        self.queue.remove(0);
        self.fetches.clear();
        self.begin(cx);
    }
}
