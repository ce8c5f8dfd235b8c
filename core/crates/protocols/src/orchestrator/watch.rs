//! List and watch: how a node keeps a cache of the store. It lists all objects once, then applies
//! events, and lists again whenever it finds that it has missed one.

use super::declare::Event;
use super::message::Write;
use super::objects::Cluster;
use super::rules::Rule;
use super::{Config, Message, Node, Plane, Timer, send_to_store};
use crate::kit::*;
use alloc::collections::VecDeque;

/// A node's connection to the store.
#[derive(Clone, Debug)]
pub struct Watcher {
    pub config: Rc<Config>,
    /// `None` until the first list has arrived. From then on its revision never decreases.
    pub cache: Option<Rc<Cluster>>,
    /// Drawn at each start, so that a list that was meant for an earlier process is ignored.
    session: u64,
    /// The updates that have not entered the cache yet, each with the time at which it will.
    lagging: VecDeque<(u64, Message)>,
    /// The idempotent writes whose effect the cache does not show yet.
    unconfirmed: Rc<[Write]>,
}

impl Watcher {
    pub fn start(config: &Rc<Config>, cx: &mut Context<Node>) -> Watcher {
        let session = cx.random(0, u64::MAX >> 1);
        let has_cache = config.caches > 0 && cx.services().count() > Plane::Cache as usize;
        let first =
            if has_cache && !Plane::Cache.runs_on(cx) { Plane::Cache } else { Plane::Store };
        let list = Message::List { watcher: cx.id(), session, known: None };
        cx.send(first.id(cx.servers()), list, WriteId::NONE);
        cx.set_timer(Timer::Resync, config.resync_us);
        let (lagging, unconfirmed) = (VecDeque::new(), Rc::from([]));
        Watcher { config: config.clone(), cache: None, session, lagging, unconfirmed }
    }

    pub fn revision(&self) -> u64 {
        self.cache.as_ref().map_or_default(|cache| cache.revision)
    }

    /// Returns whether the cache has changed.
    pub fn on_message(&mut self, message: &Message, cx: &mut Context<Node>) -> bool {
        if self.config.lag_us == 0 {
            return self.update(message, cx);
        }
        if self.lagging.is_empty() {
            cx.set_timer(Timer::Lag, self.config.lag_us);
        }
        self.lagging.push_back((cx.now_us() + self.config.lag_us, message.clone()));
        false
    }

    /// Returns whether the node should compare the desired and the actual state again.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) -> bool {
        match timer {
            Timer::Resync if self.cache.is_none() || self.config.rules.is_on(Rule::Resync) => {
                self.list(cx);
                cx.set_timer(Timer::Resync, self.config.resync_us);
                true
            }
            Timer::Lag => {
                let Some((_, message)) = self.lagging.pop_front() else { return false };
                if let Some((due_us, _)) = self.lagging.front() {
                    cx.set_timer(Timer::Lag, due_us.saturating_sub(cx.now_us()));
                }
                self.update(&message, cx)
            }
            Timer::Retry => {
                self.send_unconfirmed(cx);
                false
            }
            _ => false,
        }
    }

    /// Sends these writes, and repeats them until a later call replaces them.
    pub fn insist(&mut self, writes: Vec<Write>, cx: &mut Context<Node>) {
        let has_news = writes.iter().any(|write| !self.unconfirmed.contains(write));
        self.unconfirmed = writes.into();
        if has_news {
            self.send_unconfirmed(cx);
        }
    }

    fn send_unconfirmed(&self, cx: &mut Context<Node>) {
        if !self.unconfirmed.is_empty() {
            send_to_store(Message::Write(None, self.unconfirmed.clone()), cx);
            cx.set_timer(Timer::Retry, self.config.resync_us);
        }
    }

    fn list(&self, cx: &mut Context<Node>) {
        let known = self.cache.as_ref().map(|cache| cache.revision);
        send_to_store(Message::List { watcher: cx.id(), session: self.session, known }, cx);
    }

    fn update(&mut self, message: &Message, cx: &mut Context<Node>) -> bool {
        match (message, &mut self.cache) {
            (Message::Objects { session, cluster }, cache) if *session == self.session => {
                match cache {
                    Some(old) if old.revision >= cluster.revision => return false,
                    Some(old) if old.pods != cluster.pods => cx.event(Event::Relist).emit(),
                    _ => {}
                }
                *cache = Some(cluster.clone());
                true
            }
            (Message::Event { previous, revision, changes }, Some(cache))
                if *revision > cache.revision =>
            {
                if *previous > cache.revision && self.config.rules.is_on(Rule::Resync) {
                    self.list(cx);
                    return false;
                }
                let cache = Rc::make_mut(cache);
                changes.iter().for_each(|change| cache.apply(change));
                cache.revision = *revision;
                true
            }
            _ => false,
        }
    }
}
