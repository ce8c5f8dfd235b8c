//! The two services that clients use besides the ensemble: workers, which register themselves, and
//! a store, which checks fencing tokens.

use super::declare::{Event, STORE, State, WORKER, WORKERS};
use super::message::{Header, Packet, Request, Response};
use super::rules::Rule;
use super::session::{Notice, Session};
use super::{Config, Message, Node, Record, Timer};
use crate::kit::*;
use crate::zab::Zxid;

/// A service instance. It is listed under `/workers` for as long as its session lasts.
#[derive(Clone, Debug, Hash)]
pub struct Worker {
    pub session: Session,
    /// It believes that it has a znode.
    pub is_registered: bool,
    pub served: u64,
}

impl Actor<Node> for Worker {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        config.services.index_of(WORKER, cx.id()).is_some()
    }

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let server = NodeId(cx.id().0 % cx.servers());
        let mut session = Session::open(config, server, cx);
        session.request(&WORKERS.into(), Request::Create, cx);
        Ok(Worker { session, is_registered: false, served: 0 })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Session(header, packet) => self.on_session(*header, packet, cx),
            Message::Call(id) => self.on_call(from, *id, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Ping => self.session.on_ping_timer(cx),
            Timer::Reconnect => {
                let notice = self.session.on_reconnect_timer(cx);
                self.on_notice(notice, cx);
            }
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        State::Worker.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("server", server_name(self.session.connection.peer))
            .field("session", self.session.state.name())
            .field("registered", if self.is_registered { "yes" } else { "no" })
            .field("served", self.served)
    }
}

impl Worker {
    fn on_session(&mut self, header: Header, packet: &Packet, cx: &mut Context<Node>) {
        for (_, packet) in self.session.connection.receive(header, packet) {
            let notice = self.session.on_packet(packet, cx);
            self.on_notice(notice, cx);
        }
    }

    /// A worker whose session has expired registers again.
    fn on_notice(&mut self, notice: Option<Notice>, cx: &mut Context<Node>) {
        match notice {
            Some(Notice::Response(_, _, Response::Created(_))) => self.is_registered = true,
            Some(Notice::Expired) => {
                self.is_registered = false;
                self.session.request(&WORKERS.into(), Request::Create, cx);
            }
            _ => {}
        }
    }

    /// A worker serves whoever calls. It cannot know whether it is still listed.
    fn on_call(&mut self, from: NodeId, id: RequestId, cx: &mut Context<Node>) {
        self.served += 1;
        cx.event(Event::Serve).peer(from).emit();
        cx.send(from, Message::Served(id), WriteId::NONE);
    }
}

/// The highest fencing token for each path.
#[derive(Clone, Debug, Default, Hash)]
pub struct Tokens(pub Vec<(Text, Zxid)>);

impl Tokens {
    pub fn highest(&self, path: &Text) -> Zxid {
        self.0.iter().find(|(known, _)| known == path).map_or(Zxid::default(), |(_, token)| *token)
    }

    pub fn note(&mut self, path: &Text, token: Zxid) {
        let highest = self.highest(path).max(token);
        self.0.retain(|(known, _)| known != path);
        self.0.push((path.clone(), highest));
    }
}

/// The resource that locks and elections protect. It knows nothing about sessions.
#[derive(Clone, Debug, Hash)]
pub struct Store {
    config: Rc<Config>,
    pub tokens: Tokens,
}

impl Actor<Node> for Store {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        config.services.index_of(STORE, cx.id()).is_some()
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut tokens = Tokens::default();
        replay(disk, |record, _| {
            if let Record::Write(path, token) = record {
                tokens.note(path, *token);
            }
        })?;
        Ok(Store { config: config.clone(), tokens })
    }

    /// A later holder's znode was created by a later transaction, so a lower zxid is stale.
    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Write(path, token) = message else { return };
        let is_accepted =
            *token >= self.tokens.highest(path) || !self.config.set.rules.is_on(Rule::CheckTokens);
        if is_accepted {
            self.tokens.note(path, *token);
            cx.write(Record::Write(path.clone(), *token));
        }
        let event = if is_accepted { Event::Write } else { Event::Fence };
        cx.event(event).peer(from).epoch(token.epoch).index(token.counter).emit();
        cx.send(from, Message::Written { token: *token, is_accepted }, cx.written());
    }

    fn status(&self) -> NodeStatus {
        State::Store.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        self.tokens.0.iter().fold(Inspection::default(), |it, (path, token)| it.field(path, token))
    }
}
