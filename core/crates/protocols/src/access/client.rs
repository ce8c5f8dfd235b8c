//! A client: the browser of a user, an administrator or an attacker. It keeps one token for each
//! service, and asks for a new one when that is rejected or does not allow what the user wants.

use super::credentials::{Credentials, Session};
use super::declare::{Event, State};
use super::message::Call;
use super::request::Access;
use super::token::Token;
use super::{AUTHORITY, Answer, Config, Message, Node, Record, Request, Timer};
use crate::kit::*;
use alloc::collections::VecDeque;
use litemap::LiteMap;

/// What the first operation in the queue is waiting for.
#[derive(Clone, Debug)]
enum Step {
    /// The acknowledgement of the changes at the front of the queue, which travel together.
    Changing,
    LoggingIn(Credentials),
    /// A token for this service.
    Refreshing(NodeId),
    /// This service's decision. A token that was fetched for this call is not replaced again.
    Calling {
        service: NodeId,
        call: Call,
        is_fresh: bool,
    },
}

/// A client's state. All of it is lost in a crash.
#[derive(Clone, Debug)]
pub struct UserAgent {
    config: Rc<Config>,
    /// The service for requests that name none.
    home: NodeId,
    /// The open operation, followed by those that have not begun.
    queue: VecDeque<(RequestId, Request)>,
    /// It is `None` exactly while the queue is empty.
    step: Option<Step>,
    /// How often the current step's message has been sent.
    tries: u32,
    pub(super) session: Option<Session>,
    /// By audience. All belong to the user of the session.
    tokens: LiteMap<NodeId, Token>,
    /// The token that was last received or presented.
    pub(super) latest: Option<Token>,
    /// What the user typed at the latest login here.
    typed: Option<Credentials>,
    /// What has leaked from other clients, by user.
    pub(super) stolen: LiteMap<Text, Credentials>,
    pub(super) has_administered: bool,
    answer: Option<Answer>,
}

impl Actor<Node> for UserAgent {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let named = config.first_servers.get(usize::from(cx.client_index())).copied().flatten();
        Ok(UserAgent {
            config: config.clone(),
            home: named.filter(|it| *it != AUTHORITY).unwrap_or(NodeId(1)),
            queue: VecDeque::new(),
            step: None,
            tries: 0,
            session: None,
            tokens: LiteMap::new(),
            latest: None,
            typed: None,
            stolen: LiteMap::new(),
            has_administered: false,
            answer: None,
        })
    }

    fn on_request(&mut self, id: RequestId, request: &Request, cx: &mut Context<Node>) {
        self.queue.push_back((id, request.clone()));
        self.advance(cx);
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Leak(credentials) => {
                cx.event(Event::Leak).peer(from).emit();
                self.stolen.insert(credentials.user().clone(), credentials.clone());
            }
            Message::Changed(last) => {
                while self.queue.front().is_some_and(|(id, _)| id.number <= last.number) {
                    self.finish(Answer::Ok, cx);
                }
            }
            _ => self.on_reply(message, cx),
        }
        self.advance(cx);
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        if self.tries < self.config.retries.tries {
            return self.send(cx);
        }
        if let Some((id, _)) = self.queue.pop_front() {
            cx.give_up(id);
        }
        self.step = None;
        self.advance(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let claims = self.latest.as_ref().map(|token| &token.claims);
        let roles = claims.map(|it| it.roles.join(", ")).filter(|it| !it.is_empty());
        Inspection::default()
            .field("user", self.session.as_ref().map_or("nobody", |it| &it.user))
            .field("token", claims.map_or_default(|it| it.number))
            .field("roles", roles.unwrap_or("none".into()))
            .field("result", self.answer.map_or("none".into(), |it| it.to_string()))
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.queue.len() * size_of::<(RequestId, Request)>()
    }
}

impl UserAgent {
    /// Begins operations until one of them has to wait.
    fn advance(&mut self, cx: &mut Context<Node>) {
        while self.step.is_none()
            && let Some((id, request)) = self.queue.front().cloned()
        {
            self.begin(id, &request, cx);
        }
        cx.ensure(self.step.is_none() == self.queue.is_empty(), "a step has an operation");
    }

    fn begin(&mut self, id: RequestId, request: &Request, cx: &mut Context<Node>) {
        match request {
            // The timer lets the other changes of this instant join the same message.
            Request::Change(_) => {
                (self.step, self.tries, self.has_administered) = (Some(Step::Changing), 0, true);
                cx.set_timer(Timer::Retry, 0);
            }
            Request::Login(user) => {
                let typed = Credentials::typed_by(user, cx.wall_us(), self.config.code_period_us);
                self.typed = Some(typed.clone());
                self.log_in(typed, cx);
            }
            Request::Impersonate(user) => {
                let stolen = self.stolen.get(user).cloned();
                self.log_in(stolen.unwrap_or_else(|| Credentials::guessed_for(user)), cx);
            }
            Request::Leak => {
                let Some(typed) = &self.typed else { return self.finish(Answer::NotLoggedIn, cx) };
                let (me, first) = (cx.id(), cx.servers());
                let clients = (first..first + self.config.first_servers.len() as u16).map(NodeId);
                send_all(clients.filter(|it| *it != me), Message::Leak(typed.clone()), cx);
                self.finish(Answer::Ok, cx);
            }
            Request::Access(access) => {
                let service = access.service.unwrap_or(self.home);
                let suffices =
                    |it: &&Token| access.is_forged || it.claims.rights.permit(&access.wanted);
                match self.tokens.get(&service).filter(suffices).cloned() {
                    _ if service.0 >= cx.servers() => self.finish(Answer::NoSuchService, cx),
                    _ if self.session.is_none() => self.finish(Answer::NotLoggedIn, cx),
                    Some(token) => self.call(id, access, token, false, cx),
                    None => self.enter(Step::Refreshing(service), cx),
                }
            }
        }
    }

    /// A new login ends the previous one, even if it fails.
    fn log_in(&mut self, credentials: Credentials, cx: &mut Context<Node>) {
        (self.session, self.latest) = (None, None);
        self.tokens.clear();
        self.enter(Step::LoggingIn(credentials), cx);
    }

    fn call(
        &mut self,
        id: RequestId,
        access: &Access,
        mut token: Token,
        is_fresh: bool,
        cx: &mut Context<Node>,
    ) {
        if access.is_forged && !token.claims.rights.permit(&access.wanted) {
            cx.event(Event::Forge).index(token.claims.number).emit();
            token = token.edited_to_allow(&access.wanted);
        }
        self.latest = Some(token.clone());
        let (service, wanted) = (token.claims.audience, access.wanted.clone());
        self.enter(Step::Calling { service, call: Call { id, token, wanted }, is_fresh }, cx);
    }

    /// Ignores whatever does not answer the current step.
    fn on_reply(&mut self, message: &Message, cx: &mut Context<Node>) {
        let Some(((open, request), step)) = self.queue.front().cloned().zip(self.step.clone())
        else {
            return;
        };
        match (message, step, request) {
            (Message::Session(id, session), Step::LoggingIn(_), _) if *id == open => {
                self.session = Some(session.clone());
                self.finish(Answer::Ok, cx);
            }
            (Message::Refusal(id, answer), Step::LoggingIn(_) | Step::Refreshing(_), _)
                if *id == open =>
            {
                self.finish(*answer, cx);
            }
            (Message::Token(id, token), Step::Refreshing(service), Request::Access(access))
                if *id == open =>
            {
                self.tokens.insert(service, token.clone());
                self.call(open, &access, token.clone(), true, cx);
            }
            (
                &Message::Reply { id, token, answer },
                Step::Calling { service, call, is_fresh },
                _,
            ) if (id, token) == (open, call.token.claims.number) => {
                let is_spent = matches!(answer, Answer::Expired | Answer::Revoked);
                if is_spent {
                    self.tokens.remove(&service);
                }
                if is_spent && !is_fresh {
                    self.enter(Step::Refreshing(service), cx);
                } else {
                    self.finish(answer, cx);
                }
            }
            _ => {}
        }
    }

    fn enter(&mut self, step: Step, cx: &mut Context<Node>) {
        (self.step, self.tries) = (Some(step), 0);
        self.send(cx);
    }

    fn send(&mut self, cx: &mut Context<Node>) {
        let Some(&(id, _)) = self.queue.front() else { return };
        let (to, message) = match (&self.step, &self.session) {
            (Some(Step::Changing), _) => {
                let changes = self.queue.iter().map_while(|(id, request)| match request {
                    Request::Change(change) => Some((*id, change.clone())),
                    _ => None,
                });
                (AUTHORITY, Message::Change(changes.collect()))
            }
            (Some(Step::LoggingIn(typed)), _) => (AUTHORITY, Message::Login(id, typed.clone())),
            (Some(Step::Refreshing(service)), Some(session)) => {
                (AUTHORITY, Message::Refresh(id, session.clone(), *service))
            }
            (Some(Step::Calling { service, call, .. }), _) => {
                (*service, Message::Request(call.clone()))
            }
            _ => return,
        };
        self.tries += 1;
        cx.send(to, message, WriteId::NONE);
        cx.set_timer(Timer::Retry, self.config.retries.retry_us);
    }

    fn finish(&mut self, answer: Answer, cx: &mut Context<Node>) {
        if let Some((id, _)) = self.queue.pop_front() {
            cx.reply(id, answer, WriteId::NONE);
        }
        (self.step, self.answer) = (None, Some(answer));
        cx.cancel_timer(Timer::Retry);
    }
}
