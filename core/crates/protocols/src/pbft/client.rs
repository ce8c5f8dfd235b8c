//! The client (§4.1). It trusts no single replica, and waits for f + 1 matching replies.

use super::declare::{Event, Rule, State};
use super::log::Record;
use super::message::{Message, Request};
use super::{Config, Node, Timer};
use crate::kit::*;
use crate::machine::{Answer, Command};

/// A client's state, all of which is lost in a crash.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    config: Rc<Config>,
    /// The replica that it believes to be the primary.
    primary: NodeId,
    /// The first request is open, and the others wait for it to end.
    requests: Vec<Rc<Request>>,
    tries: u32,
    /// The replies to the latest request that it sent, at most one from each replica, with its
    /// view.
    pub(super) replies: Vec<(NodeId, u64, Answer)>,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let named = config.first_servers.get(usize::from(cx.client_index())).copied().flatten();
        let primary = named.unwrap_or(config.primary(1));
        let (requests, replies) = (Vec::new(), Vec::new());
        Ok(Client { config: config.clone(), primary, requests, tries: 0, replies })
    }

    fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context<Node>) {
        self.requests.push(Rc::new(Request::new(id, command, cx)));
        if self.requests.len() == 1 {
            self.send_to_primary(cx);
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        if let Message::Reply { view, id, answer } = message {
            self.on_reply(from, *view, *id, answer, cx);
        }
    }

    /// §4.1: without enough replies in time, the client sends its request to all replicas.
    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        let Some(request) = self.requests.first() else { return };
        if self.tries >= self.config.retry.tries {
            cx.give_up(request.id);
            return self.finish(cx);
        }
        self.tries += 1;
        cx.event(Event::Retry).index(request.id.number).emit();
        send_all(cx.peers(), Message::Request(request.clone()), cx);
        cx.set_timer(Timer::Retry, self.config.retry.retry_us);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("primary", server_name(self.primary))
            .field("replies", self.replies.len())
    }
}

impl Client {
    fn send_to_primary(&mut self, cx: &mut Context<Node>) {
        let Some(request) = self.requests.first() else { return cx.cancel_timer(Timer::Retry) };
        self.tries = 1;
        self.replies.clear();
        cx.send(self.primary, Message::Request(request.clone()), WriteId::NONE);
        cx.set_timer(Timer::Retry, self.config.retry.retry_us);
    }

    /// How many matching replies it waits for.
    pub(super) fn needed(&self) -> usize {
        if self.config.rules.is_on(Rule::MatchingReplies) { self.config.faults() + 1 } else { 1 }
    }

    /// §4.1: of f + 1 different replicas that give the same result, at least one is loyal.
    fn on_reply(
        &mut self,
        from: NodeId,
        view: u64,
        id: RequestId,
        answer: &Answer,
        cx: &mut Context<Node>,
    ) {
        if self.requests.first().is_none_or(|open| open.id != id) {
            return;
        }
        self.replies.retain(|(replica, ..)| *replica != from);
        self.replies.push((from, view, answer.clone()));
        let matching = self.replies.iter().filter(|(.., other)| other == answer);
        if matching.clone().count() >= self.needed() {
            // A traitor cannot raise the lowest of these views above that of a loyal replica.
            self.primary = self.config.primary(matching.map(|it| it.1).min().unwrap_or(view));
            cx.reply(id, answer.clone(), WriteId::NONE);
            self.finish(cx);
        }
    }

    fn finish(&mut self, cx: &mut Context<Node>) {
        self.requests.remove(0);
        self.send_to_primary(cx);
    }
}
