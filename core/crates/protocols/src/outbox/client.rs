//! A client. It sends changes to its service and reads to the consumer, one operation at a time.
//! It never retries, so nothing repairs a change that was left half done.

use super::data::{Action, Answer, Change, Request};
use super::declare::{Config, State};
use super::message::{Message, Record};
use super::{Node, Timer};
use crate::common::parts::numbered::message_number;
use crate::kit::*;

/// A client's memory.
#[derive(Clone)]
pub struct Client {
    config: Rc<Config>,
    /// The owner of whatever it registers.
    name: Text,
    /// The first one has been sent.
    pending: Vec<(RequestId, Request)>,
    /// The version of this client's latest write to each key.
    written: Vec<(Text, u32)>,
    /// The key of the latest reply, and the version that it reported.
    pub(super) latest: Option<(Text, u32)>,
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
            name: cx.client_names().of(cx.id()).to_string().into(),
            pending: Vec::new(),
            written: Vec::new(),
            latest: None,
        })
    }

    fn on_request(&mut self, id: RequestId, request: &Request, cx: &mut Context<Node>) {
        self.pending.push((id, request.clone()));
        if self.pending.len() == 1 {
            self.send_next(cx);
        }
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Reply { number, answer, version } = message else { return };
        if self.pending.first().is_none_or(|(id, _)| self.number(*id, cx) != *number) {
            return;
        }
        let (id, Request { key, .. }) = self.pending.remove(0);
        if *answer == Answer::Ok {
            self.written.retain(|(known, _)| *known != key);
            self.written.push((key.clone(), *version));
        }
        self.latest = Some((key, *version));
        // The machine has only one state. Saying so spares the simulator a search for each reply.
        cx.read_at(0, id);
        cx.reply(id, answer.clone(), WriteId::NONE);
        self.send_next(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        let Timer::GiveUp = timer else { return };
        if !self.pending.is_empty() {
            cx.give_up(self.pending.remove(0).0);
            self.send_next(cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        size_of_val(&*self.pending) + size_of_val(&*self.written)
    }
}

impl Client {
    fn number(&self, id: RequestId, cx: &Context<Node>) -> u32 {
        message_number(cx.client_index(), self.config.nodes.clients, id.number)
    }

    fn send_next(&self, cx: &mut Context<Node>) {
        let Some((id, Request { key, action })) = self.pending.first().cloned() else {
            return cx.cancel_timer(Timer::GiveUp);
        };
        let number = self.number(id, cx);
        cx.set_timer(Timer::GiveUp, self.config.client_us);
        let Some(mut action) = action else {
            let own = self.written.iter().find(|(known, _)| *known == key);
            let version =
                own.filter(|_| self.config.reads_wait).map_or_default(|(_, version)| *version);
            let query = Message::Query { number, key, version };
            return cx.send(self.config.nodes.consumer, query, WriteId::NONE);
        };
        if let Action::Register(owner) = &mut action {
            *owner = self.name.clone();
        }
        let service = first_server(cx, &self.config.first_servers, 0);
        cx.send(service, Message::Request(Change { number, key, action }), WriteId::NONE);
    }
}
