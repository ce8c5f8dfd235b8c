//! The authorization server. It keeps the policy, logs users in, signs tokens, reports revocations
//! and keeps the audit log. Every reply waits for the disk, so a crash takes back nothing it said.

use super::credentials::{Credentials, Session};
use super::declare::{Event, State};
use super::message::Decision;
use super::policy::{Change, Policy};
use super::rules::Rule;
use super::token::{Claims, RevocationList, Token};
use super::{AUTHORITY, Answer, Config, Message, Node, Record, Timer};
use crate::kit::*;
use litemap::LiteMap;

/// A user who has logged in.
#[derive(Clone, Copy, Debug)]
struct Account {
    /// The latest login, and the version of the policy then. A retry of it gets the same session.
    login: (RequestId, u64),
    /// The latest period whose code has been accepted. It never decreases.
    used_period: u64,
    /// Sessions from before this version of the policy have been revoked.
    sessions_from: u64,
}

/// The server n1. Its state follows from its log.
#[derive(Clone, Debug)]
pub struct Authority {
    config: Rc<Config>,
    policy: Policy,
    accounts: LiteMap<Text, Account>,
    pub(super) revoked: RevocationList,
    /// For each client, the number of its latest change. Older ones are never applied.
    changes: LiteMap<NodeId, u64>,
    /// The number of the latest token.
    issued: u64,
    /// For each service, the number of its latest decision in the audit log.
    audited: LiteMap<NodeId, u64>,
    /// The length of the audit log.
    pub(super) entries: u64,
    logins: u64,
}

impl Actor<Node> for Authority {
    fn runs_on(_: &Config, cx: &Context<Node>) -> bool {
        cx.id() == AUTHORITY
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut authority = Authority {
            config: config.clone(),
            policy: Policy::default(),
            accounts: LiteMap::new(),
            revoked: RevocationList::default(),
            changes: LiteMap::new(),
            issued: 0,
            audited: LiteMap::new(),
            entries: 0,
            logins: 0,
        };
        replay(disk, |record, _| authority.apply(record))?;
        if !config.rules.is_on(Rule::DurableRevocations) {
            authority.revoked = RevocationList::default();
        }
        Ok(authority)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let reply = match message {
            Message::Change(changes) => self.on_changes(from, changes, cx),
            Message::Login(id, credentials) => Some(match self.on_login(*id, credentials, cx) {
                Ok(session) => Message::Session(*id, session),
                Err(answer) => refuse(*id, answer, cx),
            }),
            Message::Refresh(id, session, audience) => {
                Some(self.on_refresh(*id, session, *audience, cx))
            }
            Message::Poll { asked_us } => {
                Some(Message::List { asked_us: *asked_us, list: self.revoked.clone() })
            }
            Message::Introspect { asked_us, token } => Some(Message::Status {
                asked_us: *asked_us,
                token: token.clone(),
                is_active: self.is_active(token, cx),
            }),
            Message::Audit(decisions) => Some(self.on_audit(from, decisions, cx)),
            _ => None,
        };
        if let Some(reply) = reply {
            cx.send(from, reply, cx.written());
        }
    }

    fn status(&self) -> NodeStatus {
        State::Authority.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("version", self.policy.version)
            .field("logins", self.logins)
            .field("tokens", self.issued)
            .field("revoked", self.revoked.users())
            .field("audited", self.entries)
    }
}

impl Authority {
    /// The number of a service's latest decision in the audit log.
    pub(super) fn audited(&self, service: NodeId) -> u64 {
        self.audited.get(&service).copied().unwrap_or(0)
    }

    fn on_changes(
        &mut self,
        from: NodeId,
        changes: &[(RequestId, Change)],
        cx: &mut Context<Node>,
    ) -> Option<Message> {
        let (version, revoked) = (self.policy.version, self.revoked.clone());
        for (id, change) in changes {
            if self.changes.get(&from).is_none_or(|latest| *latest < id.number) {
                self.store(Record::Changed(*id, change.clone()), cx);
            }
        }
        if self.revoked != revoked {
            cx.event(Event::Revoke).peer(from).emit();
        }
        if self.policy.version > version {
            cx.event(Event::Change).peer(from).index(self.policy.version).emit();
        }
        changes.last().map(|(id, _)| Message::Changed(*id))
    }

    fn on_login(
        &mut self,
        id: RequestId,
        credentials: &Credentials,
        cx: &mut Context<Node>,
    ) -> Result<Session, Answer> {
        let (user, period) = (credentials.user(), credentials.period());
        let period = period.ok_or(Answer::WrongPassword)?;
        let account = self.accounts.get(user);
        if let Some(&Account { login: (latest, version), .. }) = account
            && latest == id
        {
            return Ok(Session::sign(user, version, cx));
        }
        // The code may have changed on its way here.
        let current = cx.wall_us() / self.config.code_period_us;
        if period != current && period + 1 != current {
            return Err(Answer::WrongCode);
        }
        let is_used = account.is_some_and(|it| period <= it.used_period);
        if is_used && self.config.rules.is_on(Rule::CodeOnce) {
            return Err(Answer::UsedCode);
        }
        if self.policy.is_disabled(user) {
            return Err(Answer::Disabled);
        }
        self.store(Record::LoggedIn { id, user: user.clone(), period }, cx);
        cx.event(Event::Login).peer(id.client).emit();
        Ok(Session::sign(user, self.policy.version, cx))
    }

    fn on_refresh(
        &mut self,
        id: RequestId,
        session: &Session,
        audience: NodeId,
        cx: &mut Context<Node>,
    ) -> Message {
        let user = &session.user;
        let Some(account) = self.accounts.get(user).filter(|_| session.is_genuine()) else {
            return Message::Refusal(id, Answer::NotLoggedIn);
        };
        if self.config.rules.is_on(Rule::CheckOnRefresh) {
            if session.version < account.sessions_from {
                return refuse(id, Answer::Disabled, cx);
            }
            cx.ensure(!self.policy.is_disabled(user), "a revoked account has no valid session");
        }
        let claims = Claims {
            number: self.issued + 1,
            subject: user.clone(),
            roles: self.policy.roles_of(user),
            rights: self.policy.rights_of(user),
            version: self.policy.version,
            audience,
            start_us: cx.wall_us(),
            expiry_us: cx.wall_us() + self.config.lifetime_us,
        };
        let token = Token::sign(claims, cx);
        self.store(Record::Issued(token.clone()), cx);
        cx.event(Event::Issue).peer(id.client).index(self.issued).emit();
        Message::Token(id, token)
    }

    /// A service has checked the times by its own clock and leeway before it asks.
    fn is_active(&self, token: &Token, cx: &mut Context<Node>) -> bool {
        let is_genuine = token.is_genuine();
        cx.ensure(!is_genuine || token.claims.number <= self.issued, "every token is in the log");
        is_genuine && !self.revoked.contains(&token.claims)
    }

    fn on_audit(&mut self, from: NodeId, batch: &[Decision], cx: &mut Context<Node>) -> Message {
        let known = self.audited(from);
        for decision in batch.iter().filter(|it| it.number > known) {
            self.store(Record::Audited(from, decision.clone()), cx);
        }
        if self.audited(from) > known {
            cx.event(Event::Audit).peer(from).emit();
        }
        Message::Logged(self.audited(from))
    }

    fn store(&mut self, record: Record, cx: &mut Context<Node>) {
        self.apply(&record);
        cx.write(record);
    }

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Changed(id, change) => {
                self.changes.insert(id.client, id.number);
                self.change(change);
            }
            Record::LoggedIn { id, user, period } => {
                let login = (*id, self.policy.version);
                let new = Account { login, used_period: 0, sessions_from: 0 };
                let account = self.accounts.entry(user.clone()).or_insert(new);
                (account.login, account.used_period) = (login, account.used_period.max(*period));
                self.logins += 1;
            }
            Record::Issued(token) => self.issued = token.claims.number,
            Record::Audited(service, decision) => {
                self.audited.insert(*service, decision.number);
                self.entries += 1;
            }
            Record::Decided(_) | Record::Shipped(_) => {}
        }
    }

    /// A token carries a copy of its user's rights, so taking any away has to revoke it.
    fn change(&mut self, change: &Change) {
        let before = self.policy.clone();
        self.policy.apply(change);
        for (user, account) in self.accounts.iter_mut() {
            if self.policy.takes_from(user, &before) {
                self.revoked.add(user, self.policy.version);
            }
            if self.policy.is_disabled(user) {
                account.sessions_from = self.policy.version;
            }
        }
    }
}

fn refuse(id: RequestId, answer: Answer, cx: &mut Context<Node>) -> Message {
    let event = match answer {
        Answer::WrongPassword => Event::WrongPassword,
        Answer::WrongCode => Event::WrongCode,
        Answer::UsedCode => Event::UsedCode,
        _ => Event::Disabled,
    };
    cx.event(event).peer(id.client).emit();
    Message::Refusal(id, answer)
}
