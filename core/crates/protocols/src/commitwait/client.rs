//! A client, which sends requests to the servers that own the keys and retries after a timeout. It
//! chooses the timestamps of its reads from its own clock.

use super::declare::{Event, State};
use super::message::{Answer, Found, Message, Transaction, Wish, now, shown, since_start_us, span};
use super::{Config, Node, Record, Timer, owner};
use crate::kit::*;
use happens_before_primitives::order::CompactSort;

/// A transaction in progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Open {
    id: RequestId,
    pub(super) wish: Wish,
    /// A read's timestamp, in µs.
    pub(super) at: u64,
    /// The results of a read that have arrived so far.
    found: Vec<Found>,
    tries: u32,
    /// When it began, in µs on the monotonic clock.
    since_us: u64,
}

/// A client's state, all of which is lost in a crash.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    pub(super) config: Rc<Config>,
    pub(super) open: Option<Open>,
    queue: Vec<(RequestId, Transaction)>,
    /// The timestamp and the duration of the last completed transaction, in µs.
    pub(super) last: Option<(u64, u64)>,
    /// The result of its last read.
    pub(super) read: Vec<Found>,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Client::new(config))
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        Client::on_message(self, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Retry {
            self.on_retry(cx);
        }
    }

    fn on_request(&mut self, id: RequestId, transaction: &Transaction, cx: &mut Context<Node>) {
        Client::on_request(self, id, transaction, cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let arc = self.open.is_some().then_some(Timer::Retry);
        let mut inspection = Inspection { arc, ..Inspection::default() };
        if let Some((stamp, took_us)) = self.last {
            inspection = inspection.field("stamp", shown(stamp)).field("took", span(took_us));
        }
        for (key, version) in &self.read {
            let value = version.as_ref().map_or("nothing", |(_, value)| value);
            inspection = inspection.field(key, value);
        }
        inspection
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        size_of_val(&*self.queue) + size_of_val(&*self.read)
    }
}

impl Client {
    /// Creates an idle client.
    pub fn new(config: &Rc<Config>) -> Client {
        let config = config.clone();
        Client { config, open: None, queue: Vec::new(), last: None, read: Vec::new() }
    }

    /// Queues a transaction, and starts it if the client is idle.
    pub fn on_request(&mut self, id: RequestId, transaction: &Transaction, cx: &mut Context<Node>) {
        self.queue.push((id, transaction.clone()));
        if self.open.is_none() {
            self.start_next(cx);
        }
    }

    fn start_next(&mut self, cx: &mut Context<Node>) {
        cx.cancel_timer(Timer::Retry);
        self.open = None;
        if self.queue.is_empty() {
            return;
        }
        let (id, transaction) = self.queue.remove(0);
        let wish = transaction.wish;
        let mut at = 0;
        if matches!(wish, Wish::Read(_)) {
            // Read at the latest possible time, which is after every finished write (Corbett et al.
            // 2012, section 4.2.2), minus the configured staleness.
            at = now(cx.wall_us(), self.config.uncertainty_us).latest;
            at = at.saturating_sub(self.config.staleness_us);
            cx.event(Event::Choose).index(since_start_us(at)).emit();
        }
        let since_us = cx.now_us();
        self.open = Some(Open { id, wish, at, found: Vec::new(), tries: 0, since_us });
        self.ask(cx);
    }

    /// Sends the request to the owners of the keys that have no result yet.
    fn ask(&mut self, cx: &mut Context<Node>) {
        let Some(open) = &mut self.open else { return };
        open.tries += 1;
        match &open.wish {
            Wish::Put(key, value) => {
                let message = Message::Write(open.id, key.clone(), value.clone());
                cx.send(owner(key, cx.servers()), message, WriteId::NONE);
            }
            Wish::Read(keys) => {
                let known = |key: &&Text| open.found.iter().any(|(known, _)| known == *key);
                let missing: Vec<&Text> = keys.iter().filter(|key| !known(key)).collect();
                for server in (0..cx.servers()).map(NodeId) {
                    let owned = missing.iter().filter(|key| owner(key, cx.servers()) == server);
                    let keys: Vec<Text> = owned.map(|key| (*key).clone()).collect();
                    if !keys.is_empty() {
                        cx.send(server, Message::Read(open.id, keys, open.at), WriteId::NONE);
                    }
                }
            }
        }
        cx.set_timer(Timer::Retry, self.config.patience_us);
    }

    /// Handles a server's reply. A read completes once all its keys have a result.
    pub fn on_message(&mut self, message: &Message, cx: &mut Context<Node>) {
        let Some(open) = &mut self.open else { return };
        if message.request() != open.id {
            return; // A late reply to an earlier request.
        }
        let answer = match (message, &open.wish) {
            (Message::Done(_, stamp), Wish::Put(..)) => Answer::Done(*stamp),
            (Message::Values(_, found), Wish::Read(keys)) => {
                for (key, version) in found {
                    if !open.found.iter().any(|(known, _)| known == key) {
                        open.found.push((key.clone(), version.clone()));
                    }
                }
                if open.found.len() < keys.len() {
                    return;
                }
                // Return the keys in the order of the request.
                let index = |key: &Text| keys.iter().position(|of| of == key).unwrap_or(0) as u64;
                open.found.order_by_key(|(key, _)| index(key));
                self.read = open.found.clone();
                Answer::Values(open.at, open.found.clone())
            }
            _ => return,
        };
        let stamp = match &answer {
            Answer::Done(stamp) | Answer::Values(stamp, _) => *stamp,
        };
        self.last = Some((stamp, cx.now_us().saturating_sub(open.since_us)));
        cx.reply(open.id, answer, WriteId::NONE);
        self.start_next(cx);
    }

    /// Retries after a timeout, or gives up after the last attempt.
    pub fn on_retry(&mut self, cx: &mut Context<Node>) {
        let Some(open) = &self.open else { return };
        if open.tries >= self.config.tries {
            cx.give_up(open.id);
            return self.start_next(cx);
        }
        self.ask(cx);
    }
}
