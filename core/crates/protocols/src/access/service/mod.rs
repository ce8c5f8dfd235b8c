//! A service. It verifies the token of each request by its own clock, finds out whether the token
//! is revoked, and applies the rules in it.

mod attacker;
mod audit;

use super::declare::{Admin, Event, Revocation, State};
use super::message::{Call, Decision};
use super::rules::Rule;
use super::token::{RevocationList, Token};
use super::{AUTHORITY, Answer, Config, Message, Node, Record, Timer};
use crate::kit::*;
use alloc::collections::VecDeque;
use attacker::Attacker;
use audit::Outbox;

/// Any server but n1. Only its decisions survive a crash.
#[derive(Clone, Debug)]
pub struct Service {
    pub(super) config: Rc<Config>,
    /// The newest revocation list, and the monotonic time at which it was asked for.
    pub(super) list: Option<(u64, RevocationList)>,
    /// The calls that wait for introspection, each with the time of its question, oldest first.
    waiting: VecDeque<(u64, Call)>,
    pub(super) outbox: Outbox,
    attacker: Attacker,
}

impl Actor<Node> for Service {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut outbox = Outbox::default();
        replay(disk, |record, _| outbox.apply(record))?;
        outbox.ship(config, cx);
        let (waiting, attacker) = Default::default();
        let service = Service { config: config.clone(), list: None, waiting, outbox, attacker };
        if config.revocation == Revocation::List {
            service.poll(cx);
        }
        Ok(service)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Request(call) => self.on_call(from, call, cx),
            Message::List { asked_us, list } => self.on_list(*asked_us, list, cx),
            Message::Status { asked_us, token, is_active } => {
                self.on_status(*asked_us, token, *is_active, cx);
            }
            Message::Logged(number) => self.outbox.on_logged(*number, &self.config, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Poll => self.poll(cx),
            Timer::Introspection => self.expire_questions(cx),
            Timer::Audit => self.outbox.ship(&self.config, cx),
            Timer::Retry => {}
        }
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context<Node>) {
        self.attacker.set_active(Admin::at(command) == Some(Admin::Compromise), cx);
    }

    fn status(&self) -> NodeStatus {
        if self.is_compromised() { State::Compromised.status() } else { State::Service.status() }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let revoked = self.list.as_ref().map_or("unknown".into(), |(_, list)| list.users());
        Inspection::default()
            .field("allowed", self.outbox.allowed)
            .field("rejected", self.outbox.decided - self.outbox.allowed)
            .field("unlogged", self.outbox.unlogged())
            .field("revoked", revoked)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        (self.outbox.unlogged() + self.waiting.len()) * size_of::<Decision>()
    }
}

impl Service {
    pub(super) fn is_compromised(&self) -> bool {
        self.attacker.is_active()
    }

    /// The revocation list, unless it is too old to be trusted at this monotonic time.
    pub(super) fn trusted_list(&self, now_us: u64) -> Option<&RevocationList> {
        let (asked_us, list) = self.list.as_ref()?;
        (now_us <= asked_us + self.config.list_trusted_us()).then_some(list)
    }

    fn on_call(&mut self, from: NodeId, call: &Call, cx: &mut Context<Node>) {
        if from.0 >= cx.servers() {
            self.attacker.see(call, cx);
        }
        if let Err(answer) = self.verify(&call.token, cx) {
            return self.decide(call, answer, cx);
        }
        match self.config.revocation {
            Revocation::Expiry => self.conclude(call, Some(true), cx),
            Revocation::List => {
                let list = self.trusted_list(cx.now_us());
                self.conclude(call, list.map(|it| !it.contains(&call.token.claims)), cx);
            }
            Revocation::Introspection => {
                let (asked_us, token) = (cx.now_us(), call.token.clone());
                cx.event(Event::Introspect).index(token.claims.number).emit();
                cx.send(AUTHORITY, Message::Introspect { asked_us, token }, WriteId::NONE);
                self.waiting.push_back((asked_us, call.clone()));
                self.expire_questions(cx);
            }
        }
    }

    /// Everything that a service can check without asking anybody.
    fn verify(&self, token: &Token, cx: &Context<Node>) -> Result<(), Answer> {
        let (claims, Config { rules, leeway_us, .. }) = (&token.claims, &*self.config);
        if rules.is_on(Rule::CheckSignature) && !token.is_genuine() {
            Err(Answer::BadSignature)
        } else if rules.is_on(Rule::CheckAudience) && claims.audience != cx.id() {
            Err(Answer::WrongAudience)
        } else if claims.is_early(cx.wall_us(), *leeway_us) {
            Err(Answer::Early)
        } else if claims.has_expired(cx.wall_us(), *leeway_us) {
            Err(Answer::Expired)
        } else {
            Ok(())
        }
    }

    /// Decides about a verified token. `is_active` is `None` if the service could not find out.
    fn conclude(&mut self, call: &Call, is_active: Option<bool>, cx: &mut Context<Node>) {
        let claims = &call.token.claims;
        if is_active.is_none() {
            cx.event(Event::Unverified).peer(call.id.client).index(claims.number).emit();
        }
        let answer = match is_active {
            Some(false) => Answer::Revoked,
            None if self.config.rules.is_on(Rule::FailClosed) => Answer::Unavailable,
            _ if claims.rights.permit(&call.wanted) => Answer::Ok,
            _ => Answer::Denied,
        };
        self.decide(call, answer, cx);
    }

    /// The reply waits until the decision is on disk, so that no access goes unrecorded.
    fn decide(&mut self, call: &Call, answer: Answer, cx: &mut Context<Node>) {
        let (id, token) = (call.id, call.token.claims.number);
        let event = match answer {
            Answer::Ok => Some(Event::Permit),
            Answer::Denied => Some(Event::Forbid),
            Answer::BadSignature => Some(Event::BadSignature),
            Answer::WrongAudience => Some(Event::WrongAudience),
            Answer::Early => Some(Event::Early),
            Answer::Expired => Some(Event::Expired),
            Answer::Revoked => Some(Event::Revoked),
            _ => None,
        };
        if let Some(event) = event {
            cx.event(event).peer(id.client).index(token).emit();
        }
        let stored = self.outbox.record(call, answer, &self.config, cx);
        cx.send(id.client, Message::Reply { id, token, answer }, stored);
    }

    /// An unanswered poll is repeated after the timeout, or after the interval if that is shorter.
    fn poll(&self, cx: &mut Context<Node>) {
        cx.send(AUTHORITY, Message::Poll { asked_us: cx.now_us() }, WriteId::NONE);
        cx.set_timer(Timer::Poll, self.config.timeout_us.min(self.config.poll_us));
    }

    fn on_list(&mut self, asked_us: u64, list: &RevocationList, cx: &mut Context<Node>) {
        cx.ensure(asked_us <= cx.now_us(), "a list arrives after it was asked for");
        if self.list.as_ref().is_some_and(|(newest_us, _)| asked_us <= *newest_us) {
            return;
        }
        let old = self.list.replace((asked_us, list.clone())).unwrap_or_default().1;
        if old != *list {
            cx.event(Event::Learn).emit();
        }
        cx.set_timer(Timer::Poll, (asked_us + self.config.poll_us).saturating_sub(cx.now_us()));
    }

    /// After a pause an answer can be handled before the timer, so its age is checked first.
    fn on_status(&mut self, asked_us: u64, token: &Token, is_active: bool, cx: &mut Context<Node>) {
        self.expire_questions(cx);
        let is_it = |it: &(u64, Call)| it.0 == asked_us && it.1.token == *token;
        let position = self.waiting.iter().position(is_it);
        if let Some((_, call)) = position.and_then(|it| self.waiting.remove(it)) {
            self.conclude(&call, Some(is_active), cx);
        }
    }

    /// Stops waiting for the answers that are overdue, and sets the timer for the next.
    fn expire_questions(&mut self, cx: &mut Context<Node>) {
        while let Some((asked_us, call)) = self.waiting.front().cloned() {
            let left_us = (asked_us + self.config.timeout_us).saturating_sub(cx.now_us());
            if left_us > 0 {
                return cx.set_timer(Timer::Introspection, left_us);
            }
            self.waiting.pop_front();
            self.conclude(&call, None, cx);
        }
    }
}
