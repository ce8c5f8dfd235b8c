//! A client and its session. It remembers what it has written and read, and sends that as a token
//! with each request (Terry et al., §4).

use super::declare::{Config, Event, Guarantees, Rule, State};
use super::message::{Message, Record, Request, Token, Version};
use super::{Node, Timer};
use crate::kit::*;
use crate::machine::{Answer, Command};

/// How an operation ended.
#[derive(Clone, Copy, Debug)]
pub enum Outcome {
    /// A read that found nothing has no version.
    Answered {
        by: NodeId,
        version: Option<Version>,
    },
    /// The session's guarantees can no longer be met, so a new session has begun.
    Refused,
    TimedOut,
}

/// A crash erases all of it, which also ends the session.
#[derive(Clone, Debug)]
pub struct Client {
    config: Rc<Config>,
    writes: Token,
    reads: Token,
    /// Where the next read goes.
    replica: NodeId,
    /// Where the next write goes.
    primary: NodeId,
    /// The server that was last tried as the primary without a redirect. Redirects alone could
    /// keep leading back to a deposed primary.
    guess: NodeId,
    /// The first operation is in progress, and the others wait for it.
    pub queue: Vec<(RequestId, Command)>,
    tries: u32,
    pub last: Option<Outcome>,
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
            writes: Token::default(),
            reads: Token::default(),
            replica: first_server(cx, &config.first_servers, 0),
            primary: NodeId(0),
            guess: NodeId(0),
            queue: Vec::new(),
            tries: 0,
            last: None,
        })
    }

    fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context<Node>) {
        self.queue.push((id, command.clone()));
        if self.queue.len() == 1 {
            self.send(cx);
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Some(&(open, _)) = self.queue.first() else { return };
        match *message {
            Message::Reply { id, ref answer, version } if id == open => {
                self.on_reply(from, id, answer, version, cx);
            }
            Message::Redirect { id, primary } if id == open => self.on_redirect(from, primary, cx),
            Message::Refusal { id } if id == open => self.on_refusal(id, cx),
            _ => {}
        }
    }

    /// No reply came in time, so the client tries the next server.
    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        let Some(&(id, _)) = self.queue.first() else { return };
        if self.is_reading() {
            self.replica = next(self.replica, cx);
        } else {
            self.guess = next(self.guess, cx);
            self.primary = self.guess;
        }
        if self.tries >= self.config.tries {
            cx.give_up(id);
            return self.finish(Outcome::TimedOut, cx);
        }
        cx.event(Event::Retry).peer(self.target()).emit();
        self.send(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("wrote", self.writes.index())
            .field("read", self.reads.index())
            .field("next read at", server_name(self.replica))
    }
}

fn next(server: NodeId, cx: &Context<Node>) -> NodeId {
    NodeId((server.0 + 1) % cx.servers())
}

impl Client {
    fn is_reading(&self) -> bool {
        matches!(self.queue.first(), Some((_, Command::Get(_))))
    }

    fn target(&self) -> NodeId {
        if self.is_reading() { self.replica } else { self.primary }
    }

    /// Each guarantee makes one kind of request depend on the session's writes or on its reads.
    pub fn token(&self, is_read: bool) -> Token {
        let Config { rules, guarantees, .. } = *self.config;
        let mut token = Token::default();
        if !rules.is_on(Rule::SendToken) || is_read && !rules.is_on(Rule::TokenAfterSwitch) {
            return token;
        }
        let (after_writes, after_reads) = if is_read {
            (Guarantees::ReadYourWrites, Guarantees::MonotonicReads)
        } else {
            (Guarantees::MonotonicWrites, Guarantees::WritesFollowReads)
        };
        for (guarantee, set) in [(after_writes, &self.writes), (after_reads, &self.reads)] {
            if guarantees.includes(guarantee) {
                set.0.iter().for_each(|&position| token.add(position));
            }
        }
        token
    }

    fn send(&mut self, cx: &mut Context<Node>) {
        let Some((id, command)) = self.queue.first().cloned() else { return };
        self.tries += 1;
        let token = self.token(self.is_reading());
        cx.send(self.target(), Message::Request(Request { id, command, token }), WriteId::NONE);
        cx.set_timer(Timer::Retry, self.config.timeout_us);
    }

    fn on_reply(
        &mut self,
        from: NodeId,
        id: RequestId,
        answer: &Answer,
        version: Option<Version>,
        cx: &mut Context<Node>,
    ) {
        let (rules, is_read) = (self.config.rules, self.is_reading());
        match version {
            Some(version) if !is_read => self.writes.add(version.position),
            Some(version) if rules.is_on(Rule::TrackReads) => self.reads.add(version.position),
            _ => {}
        }
        if !is_read {
            (self.primary, self.guess) = (from, from);
        } else if !self.config.is_sticky && rules.is_on(Rule::TokenAfterSwitch) {
            self.replica = next(self.replica, cx);
        }
        cx.reply(id, answer.clone(), WriteId::NONE);
        self.finish(Outcome::Answered { by: from, version }, cx);
    }

    /// If the server knows no primary, the client waits for its timeout.
    fn on_redirect(&mut self, from: NodeId, primary: Option<NodeId>, cx: &mut Context<Node>) {
        if let Some(primary) = primary
            && from == self.primary
            && self.tries < self.config.tries
        {
            self.primary = primary;
            self.send(cx);
        }
    }

    /// No server will ever have the write that the token names. The operation fails, and the
    /// client starts a new session. An earlier try of a write may still take effect.
    fn on_refusal(&mut self, id: RequestId, cx: &mut Context<Node>) {
        (self.writes, self.reads) = (Token::default(), Token::default());
        cx.give_up(id);
        self.finish(Outcome::Refused, cx);
    }

    fn finish(&mut self, outcome: Outcome, cx: &mut Context<Node>) {
        cx.cancel_timer(Timer::Retry);
        self.queue.remove(0);
        (self.last, self.tries) = (Some(outcome), 0);
        self.send(cx);
    }
}
