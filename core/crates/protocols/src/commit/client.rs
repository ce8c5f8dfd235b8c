//! A client. It sends transfers to the coordinator, and reads to the account's participant.

use super::bank::{Answer, Request};
use super::declare::State;
use super::{Config, Message, Node, Record, Timer};
use crate::kit::*;

/// A client with one operation open at a time.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    config: Rc<Config>,
    /// The replica that it takes to be the leader.
    coordinator: NodeId,
    /// The first is open, and the others wait for it.
    queue: Vec<(RequestId, Request)>,
    /// How often the open operation has been sent.
    pub(super) tries: u32,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let named = config.first_servers.get(usize::from(cx.client_index())).copied().flatten();
        let coordinator = named.filter(|it| config.is_coordinator(*it)).unwrap_or(NodeId(0));
        Ok(Client { config: config.clone(), coordinator, queue: Vec::new(), tries: 0 })
    }

    fn on_request(&mut self, id: RequestId, request: &Request, cx: &mut Context<Node>) {
        if !request.fits(self.config.accounts()) {
            return cx.reply(id, Answer::NoSuchAccount, WriteId::NONE);
        }
        self.queue.push((id, *request));
        if self.queue.len() == 1 {
            self.send(cx);
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Some(&(open, _)) = self.queue.first() else { return };
        match *message {
            Message::Reply(id, answer) if id == open => {
                cx.reply(id, answer, WriteId::NONE);
                self.next(cx);
            }
            Message::Redirect(id, leader) if id == open && from == self.coordinator => {
                self.coordinator = leader;
                self.retry(id, cx);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        let (Timer::Retry, Some(&(id, request))) = (timer, self.queue.first()) else { return };
        if !matches!(request, Request::Read(_)) {
            self.coordinator = NodeId((self.coordinator.0 + 1) % self.config.coordinators());
        }
        self.retry(id, cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        size_of_val(&*self.queue)
    }
}

impl Client {
    fn send(&mut self, cx: &mut Context<Node>) {
        let Some(&(id, request)) = self.queue.first() else { return cx.cancel_timer(Timer::Retry) };
        let server = match request {
            Request::Read(account) => self.config.holder(account),
            _ => self.coordinator,
        };
        self.tries += 1;
        cx.send(server, Message::Request(id, request), WriteId::NONE);
        cx.set_timer(Timer::Retry, self.config.retries.retry_us);
    }

    fn retry(&mut self, id: RequestId, cx: &mut Context<Node>) {
        if self.tries < self.config.retries.tries {
            return self.send(cx);
        }
        cx.give_up(id);
        self.next(cx);
    }

    fn next(&mut self, cx: &mut Context<Node>) {
        self.queue.remove(0);
        self.tries = 0;
        self.send(cx);
    }
}
