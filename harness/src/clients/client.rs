//! A client of a [`Store`]. Unlike the kit's client it repeats a write only if the store says that it
//! may, so the store needs no table of sessions.

use super::protocol::{Body, Member, Message, Settings};
use super::{Attempt, RequestId, Response, Store};
use crate::library::{NodeId, WriteId};
use happens_before::machine::{Answer, Command};
use happens_before::process::{self, Context};
use std::cell::Cell;
use std::collections::VecDeque;
use std::rc::Rc;

/// One operation in this many goes to a random server, so that servers other than the leader are
/// asked too.
const RANDOM_SERVER_INTERVAL: u64 = 4;

/// After a refusal that names no server, a client waits for this share of its timeout.
const PAUSE_SHARE: u64 = 8;

/// It stores nothing, so a crash loses all its operations.
pub(super) struct Client {
    /// The server that has the open operation, or gets the next.
    pub target: NodeId,
    timeout_us: u64,
    /// The open operation, and those that wait for it.
    queue: VecDeque<(process::RequestId, Command)>,
    /// How often the open operation has been sent.
    attempts: u32,
    /// Whether the last attempt was refused, so that it has had no effect.
    is_refused: bool,
    /// Shared with the last attempt's message.
    is_spent: Rc<Cell<bool>>,
    /// Whether the scenario has named the server to ask first, and it has not been asked yet.
    has_first_server: bool,
}

impl Client {
    pub fn new<S: Store>(settings: &Settings, cx: &mut Context<Member<S>>) -> Client {
        let named = settings.first_servers.get(usize::from(cx.client_index())).copied().flatten();
        Client {
            target: named.unwrap_or_else(|| any_server(cx)),
            timeout_us: settings.timeout_us,
            queue: VecDeque::new(),
            attempts: 0,
            is_refused: false,
            is_spent: Rc::default(),
            has_first_server: named.is_some(),
        }
    }

    pub fn on_request<S: Store>(
        &mut self,
        operation: (process::RequestId, Command),
        cx: &mut Context<Member<S>>,
    ) {
        self.queue.push_back(operation);
        if self.queue.len() == 1 {
            self.begin(cx);
        }
    }

    pub fn on_response<S: Store>(
        &mut self,
        (id, attempt): Attempt,
        response: &Response,
        cx: &mut Context<Member<S>>,
    ) {
        let Some((open, command)) = self.queue.front().filter(|it| RequestId::new(it.0) == id)
        else {
            return;
        };
        match response {
            Response::Reply(reply) => {
                let answer = reply.answer();
                assert!(fits(command, &answer), "{reply:?} is no reply to “{command}”");
                cx.reply(*open, answer, WriteId::NONE);
                self.end(cx);
            }
            // An earlier attempt's refusal says nothing about the last one.
            Response::Redirect(_) if attempt != self.attempts || self.is_refused => {}
            Response::Redirect(Some(server)) if *server != self.target => {
                assert!(
                    server.0 < cx.servers(),
                    "a client was redirected to {server:?}, which is no server"
                );
                self.target = *server;
                self.send(cx);
            }
            Response::Redirect(_) => {
                self.is_refused = true;
                cx.set_timer((), self.timeout_us / PAUSE_SHARE);
            }
        }
    }

    pub fn on_timeout<S: Store>(&mut self, cx: &mut Context<Member<S>>) {
        let Some((id, command)) = self.queue.front() else { return };
        // A fixed order could lead back, again and again, to a leader that has been cut off.
        let others = u64::from(cx.servers()).saturating_sub(1).max(1);
        self.target = NodeId((self.target.0 + cx.random(1, others) as u16) % cx.servers());
        // A real client knows when it could not connect. That keeps the writes whose outcome is unknown,
        // which make the check expensive and weak, to those that a server has seen.
        let has_arrived = self.is_spent.replace(true);
        if !has_arrived
            || self.is_refused
            || S::RETRIES_WRITES
            || matches!(command, Command::Get(_))
        {
            self.send(cx);
        } else {
            cx.give_up(*id);
            self.end(cx);
        }
    }

    fn begin<S: Store>(&mut self, cx: &mut Context<Member<S>>) {
        if !std::mem::take(&mut self.has_first_server) && cx.random(1, RANDOM_SERVER_INTERVAL) == 1
        {
            self.target = any_server(cx);
        }
        self.attempts = 0;
        self.send(cx);
    }

    fn send<S: Store>(&mut self, cx: &mut Context<Member<S>>) {
        let Some((id, command)) = self.queue.front().cloned() else { return };
        (self.attempts, self.is_refused) = (self.attempts + 1, false);
        self.is_spent = Rc::default();
        let request =
            Body::Request { id, attempt: self.attempts, command, is_spent: self.is_spent.clone() };
        cx.send(self.target, Message(request), WriteId::NONE);
        cx.set_timer((), self.timeout_us);
    }

    fn end<S: Store>(&mut self, cx: &mut Context<Member<S>>) {
        self.queue.pop_front();
        if self.queue.is_empty() { cx.cancel_timer(()) } else { self.begin(cx) }
    }
}

fn any_server<S: Store>(cx: &mut Context<Member<S>>) -> NodeId {
    NodeId(cx.random(0, u64::from(cx.servers()) - 1) as u16)
}

fn fits(command: &Command, answer: &Answer) -> bool {
    match command {
        Command::Get(_) => matches!(answer, Answer::Value(_)),
        Command::Put(..) | Command::Append(..) => *answer == Answer::Done,
        Command::Cas { .. } => matches!(answer, Answer::Swapped(_)),
    }
}
