//! The client. It sees only its own request, its clock, and whether a reply arrives.

use super::declare::{Event, State};
use super::schema::Addition;
use super::wire::{Bytes, VALUE_MAX};
use super::{Call, Config, Key, Message, Method, Node, Payload, Record, Rule, Timer, Total};
use crate::kit::*;
use alloc::format;

/// A client's state: all of it is lost in a crash.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    pub(super) config: Rc<Config>,
    /// The server that it uses. It never fails over to another.
    pub server: NodeId,
    /// The outstanding operation, and the number of attempts so far.
    pub open: Option<(RequestId, Call, u32)>,
    /// The last completed operation and its result.
    pub last: Option<(Call, Total)>,
    queue: Vec<(RequestId, Call)>,
    /// The version and bytes of its latest addition. A retry repeats them, even after an upgrade.
    pub(super) encoded: Option<(u8, Bytes)>,
    /// Set to the operation's ID if the latest reply was a rejection.
    pub(super) rejected: Option<RequestId>,
}

/// With the bug `key-per-try`, a key's number is the request number times this, plus the attempt.
pub(super) const TRIES_MAX: u64 = 1_000_000;

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let server = first_server(cx, &config.first_servers, 0);
        let (config, queue) = (config.clone(), Vec::new());
        Ok(Client { config, server, open: None, last: None, queue, encoded: None, rejected: None })
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        if config.is_encoded && config.version != self.config.version {
            cx.event(Event::NewVersion).index(config.version.into()).emit();
        }
        self.config = config.clone();
    }

    fn on_request(&mut self, id: RequestId, call: &Call, cx: &mut Context<Node>) {
        if self.config.is_encoded && call.amount() > VALUE_MAX {
            cx.event(Event::TooLarge).emit();
            return cx.give_up(id);
        }
        if self.open.is_some() {
            self.queue.push((id, *call));
            return;
        }
        self.open = Some((id, *call, 0));
        self.ask(cx);
    }

    fn on_message(&mut self, _from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Some((open, call, _)) = self.open else { return };
        match *message {
            Message::Reply { id, total } if id == open => {
                (self.last, self.rejected) = (Some((call, total)), None);
                cx.reply(id, total, WriteId::NONE);
            }
            // A retry would repeat the same bytes. Another copy of them may still be accepted by a
            // different version, so the outcome of the operation is unknown.
            Message::Rejected { id } if id == open => {
                self.rejected = Some(id);
                cx.give_up(id);
            }
            _ => return, // a duplicate, or a reply that came too late
        }
        self.next(cx);
    }

    /// No reply came in time. The client cannot tell why.
    fn on_timer(&mut self, _timer: Timer, cx: &mut Context<Node>) {
        let Some((id, _, attempt)) = self.open else { return };
        cx.event(Event::Timeout).peer(self.server).index(id.number).emit();
        if self.config.retries && attempt < self.config.tries {
            self.ask(cx);
            return;
        }
        cx.give_up(id);
        self.next(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let open = self.open.map(|(_, call, attempt)| format!("{call}, try {attempt}"));
        let answer = self.last.map(|(_, total)| total.to_string());
        let answer = self.rejected.map(|_| "rejected".into()).or(answer);
        Inspection { arc: self.open.map(|_| Timer::Patience), ..Inspection::default() }
            .field("waits for", open.as_deref().unwrap_or("nothing"))
            .field("answered", answer.as_deref().unwrap_or("nothing"))
    }
}

impl Client {
    fn ask(&mut self, cx: &mut Context<Node>) {
        let Some((id, call, attempt)) = &mut self.open else { return };
        *attempt += 1;
        let (id, call, attempt) = (*id, *call, *attempt);
        if attempt > 1 {
            cx.event(Event::Retry).peer(self.server).index(u64::from(attempt)).emit();
        }
        let key = self.config.keys.then(|| self.key(id, attempt));
        let method = match call {
            Call::Add(amount) => Method::Add(self.payload(amount, attempt)),
            Call::Read => Method::Read,
        };
        cx.send(self.server, Message::Request { id, attempt, key, method }, WriteId::NONE);
        cx.set_timer(Timer::Patience, self.config.timeout_us);
    }

    /// The argument of an addition. If requests are encoded, only the first attempt encodes it.
    fn payload(&mut self, amount: u64, attempt: u32) -> Payload {
        if let Some(schema) = self.config.schema()
            && attempt == 1
        {
            let (amount, tip) = (Some(amount), Some(self.config.tip));
            let bytes = schema.write(&Addition { amount, tip, unknown: Vec::new() });
            self.encoded = Some((schema.version, bytes));
        }
        match &self.encoded {
            Some((_, bytes)) => Payload::Encoded(bytes.clone()),
            None => Payload::Plain(amount),
        }
    }

    /// The idempotency key. Without bugs it is unique to this client and operation, and the same
    /// for every attempt.
    fn key(&self, id: RequestId, attempt: u32) -> Key {
        let rules = self.config.rules;
        let of_try = id.number * TRIES_MAX + u64::from(attempt);
        let per_operation = rules.is_on(Rule::KeyPerOperation);
        Key {
            client: if rules.is_on(Rule::KeyNamesClient) { id.client.0 } else { 0 },
            number: if per_operation { id.number } else { of_try },
        }
    }

    fn next(&mut self, cx: &mut Context<Node>) {
        cx.cancel_timer(Timer::Patience);
        self.open = None;
        if !self.queue.is_empty() {
            let (id, call) = self.queue.remove(0);
            self.open = Some((id, call, 0));
            self.ask(cx);
        }
    }
}
