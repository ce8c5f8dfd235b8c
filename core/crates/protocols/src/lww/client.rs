//! A client, which always uses the same replica and retries after a timeout. It remembers the
//! versions that it has seen of each key, and sends them with its next write.

use super::declare::State;
use super::message::{Answer, Message, Record};
use super::{Config, Node, Timer};
use crate::kit::*;
use crate::machine::Command;
use happens_before_primitives::clocks::Hlc;

/// A client's state, all of which is lost in a crash.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    pub(super) home: NodeId,
    retry: RetryPolicy,
    open: Option<(RequestId, Command)>,
    tries: u32,
    queue: Vec<(RequestId, Command)>,
    pub(super) seen: Vec<(Text, super::register::Context)>,
    /// The latest timestamp that it has received.
    time: Hlc,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Client::new(first_server(cx, &config.first_servers, 0), config.retry))
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        Client::on_message(self, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Retry {
            self.on_retry(cx);
        }
    }

    fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context<Node>) {
        Client::on_request(self, id, command, cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }
}

impl Client {
    /// Creates a client that uses the replica `home`.
    pub fn new(home: NodeId, retry: RetryPolicy) -> Client {
        Client {
            home,
            retry,
            open: None,
            tries: 0,
            queue: Vec::new(),
            seen: Vec::new(),
            time: Hlc::default(),
        }
    }

    /// Queues an operation, and starts it if the client is idle.
    pub fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context<Node>) {
        self.queue.push((id, command.clone()));
        if self.open.is_none() {
            self.start_next(cx);
        }
    }

    fn start_next(&mut self, cx: &mut Context<Node>) {
        cx.cancel_timer(Timer::Retry);
        self.open = (!self.queue.is_empty()).then(|| self.queue.remove(0));
        self.tries = 0;
        self.ask(cx);
    }

    fn ask(&mut self, cx: &mut Context<Node>) {
        let Some((id, command)) = &self.open else { return };
        let known = self.seen.iter().find(|(key, _)| key == command.key());
        let seen = known.map_or_else(Default::default, |(_, seen)| seen.clone());
        let message = match command {
            Command::Put(key, value) => {
                Message::Put(*id, key.clone(), value.clone(), seen, self.time)
            }
            other => Message::Get(*id, other.key().clone(), self.time),
        };
        self.tries += 1;
        cx.send(self.home, message, WriteId::NONE);
        cx.set_timer(Timer::Retry, self.retry.retry_us);
    }

    /// Completes the current operation, and remembers the versions and the timestamp in the reply.
    pub fn on_message(&mut self, message: &Message, cx: &mut Context<Node>) {
        let Some((open, _)) = &self.open else { return };
        if message.request() != Some(*open) {
            return; // A late reply to an earlier request.
        }
        let open = *open;
        let (key, seen, time, answer) = match message {
            Message::Done(_, key, seen, time) => (key, seen, time, Answer::Done),
            Message::Value(_, key, value, seen, time) => {
                (key, seen, time, Answer::Value(value.clone()))
            }
            _ => return,
        };
        match self.seen.iter_mut().find(|(known, _)| known == key) {
            Some((_, known)) => known.merge(seen),
            None => self.seen.push((key.clone(), seen.clone())),
        }
        self.time = self.time.max(*time);
        cx.reply(open, answer, WriteId::NONE);
        self.start_next(cx);
    }

    /// Retries after a timeout, or gives up after the last attempt.
    pub fn on_retry(&mut self, cx: &mut Context<Node>) {
        let Some((open, _)) = &self.open else { return };
        if self.tries >= self.retry.tries {
            cx.give_up(*open);
            return self.start_next(cx);
        }
        self.ask(cx);
    }
}
