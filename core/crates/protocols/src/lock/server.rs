//! A lock server: a lock manager wrapped around an unmodified Raft server. Raft's messages and
//! writes are forwarded to the simulator, and its replies come back to the lock manager.
//!
//! Each lock is a key in Raft's key-value machine, with a value such as "34 @4 1.1" or "34 free".
//! It changes only by compare-and-set, so fencing tokens come from the replicated log and each
//! change has one winner. Wait queues and lease deadlines exist only in the leader's memory. A new
//! leader therefore restarts every lease at its full length (as etcd does since #4778).

mod claims;
mod graph;

use super::declare::Event;
use super::message::{Ask, Holding, Message, Record, Told, Turn};
use super::rules::Rule;
use super::{Config, Node, Timer};
use crate::fencing::Token;
use crate::kit::Emit;
use crate::kit::client::ClientReply;
use crate::machine::{Answer, Command, Text};
use crate::process::{BootError, ClientNames, Effect, NodeId, Process, RequestId, Stored, WriteId};
use crate::raft;
use alloc::rc::Rc;
use alloc::vec::Vec;
use claims::Claiming;
use litemap::LiteMap;

type Context<'a> = crate::process::Context<'a, Node>;

/// A client that waits for a lock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Waiter {
    /// The waiting client.
    pub client: NodeId,
    /// The client's attempt.
    pub turn: Turn,
    /// The number of its latest Acquire.
    round: u64,
    /// When that request arrived, in local µs.
    asked_us: u64,
}

/// The purpose of a lock's pending Raft command.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Pending {
    /// Creates the lock's key.
    Create,
    /// Grants the lock to a client, in reply to its Acquire number `round`.
    Grant { client: NodeId, turn: Turn, token: Token, round: u64 },
    /// Frees the lock, because its lease has expired or its holder has released it.
    Free { holder: Option<NodeId>, token: Token, tell: Option<(NodeId, Turn)> },
    /// Confirms leadership with a read before renewing the lease or, if `again`, resending the
    /// grant.
    Renew { client: NodeId, turn: Turn, token: Token, round: u64, again: bool },
}

/// A leader's volatile state for one lock.
#[derive(Clone, Debug, Default, Hash)]
struct Lock {
    /// The current lease's token, and its expiry in local µs.
    lease: Option<(Token, u64)>,
    /// The request number and purpose of the Raft command in flight. Invariant: a lock has at most
    /// one, so each decision is made after the previous one has been applied.
    pending: Option<(u64, Pending)>,
    /// The clients waiting for the lock, in arrival order. Invariant: each appears at most once.
    waiting: Vec<Waiter>,
    /// Renewals, releases and repeated Acquires that are queued behind the pending command.
    asked: Vec<(NodeId, Ask)>,
}

/// A lock server, which replicates its locks with Raft.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    raft: raft::Node,
    config: Rc<Config>,
    client_names: ClientNames,
    /// The term that this server leads, or 0 if it is not the leader. Invariant: commands are
    /// proposed only while Raft leads this term. The fields below are reset whenever it changes.
    term: u64,
    /// The number of commands proposed in this term.
    proposed: u64,
    locks: LiteMap<Text, Lock>,
    claims: Vec<(u64, Claiming)>,
    /// With the `stale-edges` bug, every wait-for edge that this leader has ever seen.
    edges: Vec<(NodeId, NodeId)>,
    /// With the `tokens-from-memory` bug, the last token that this leader issued.
    counted: Token,
}

/// Raft's replies to this server's own proposals, each with its request ID.
type Answers = Vec<(RequestId, ClientReply<Answer>)>;

impl Server {
    /// Recovers the embedded Raft server from disk.
    pub fn boot(
        config: &Rc<Config>,
        disk: &mut dyn Iterator<Item = Stored<'_, Record>>,
        cx: &mut Context,
    ) -> Result<Server, BootError> {
        let mut of_raft = disk.filter_map(|stored| match stored {
            Stored::Record(Record::Raft(record)) => Some(Stored::Record(record)),
            Stored::Record(Record::File(_)) => None,
            Stored::Torn => Some(Stored::Torn),
            Stored::Corrupt => Some(Stored::Corrupt),
        });
        let (mut booted, mut effects) = (Err(BootError("")), Vec::new());
        cx.run_nested(&mut effects, |inner| {
            booted = raft::Node::boot(inner, &config.raft, &mut of_raft);
        });
        forward_effects(effects, cx);
        Ok(Server {
            raft: booted?,
            config: config.clone(),
            client_names: cx.client_names(),
            term: 0,
            proposed: 0,
            locks: LiteMap::new(),
            claims: Vec::new(),
            edges: Vec::new(),
            counted: Token(config.first_token.saturating_sub(1)),
        })
    }

    /// The embedded Raft node.
    pub fn raft(&self) -> &raft::Node {
        &self.raft
    }

    pub(super) fn server(&self) -> Option<&raft::Server> {
        match &self.raft {
            raft::Node::Server(server) => Some(server),
            raft::Node::Client(_) => None,
        }
    }

    /// Runs `act` on the embedded Raft node, and then advances the locks as far as possible.
    pub fn drive(
        &mut self,
        cx: &mut Context,
        act: impl FnOnce(&mut raft::Node, &mut crate::process::Context<raft::Node>),
    ) {
        let mut answers = self.run_raft(cx, act);
        self.reset_on_leadership_change(cx);
        loop {
            for (id, reply) in answers {
                self.on_answer(id, &reply, cx);
            }
            answers = self.advance_all(cx);
            if answers.is_empty() {
                break;
            }
        }
        self.set_expiry(cx);
    }

    fn run_raft(
        &mut self,
        cx: &mut Context,
        act: impl FnOnce(&mut raft::Node, &mut crate::process::Context<raft::Node>),
    ) -> Answers {
        let (raft, mut effects) = (&mut self.raft, Vec::new());
        cx.run_nested(&mut effects, |inner| act(raft, inner));
        forward_effects(effects, cx)
    }

    /// Submits a command or a read to Raft, and returns its request number and any immediate
    /// replies. The number includes the term, so it keeps increasing across restarts and Raft's
    /// session table does not mistake it for a retry.
    fn propose(&mut self, command: Command, cx: &mut Context) -> (u64, Answers) {
        let leads = self.server().is_some_and(|raft| raft.leads() && raft.term() == self.term);
        cx.ensure(leads, "lock.only_leader_proposes");
        self.proposed += 1;
        let number = (self.term << 24) + self.proposed;
        let id = RequestId { client: cx.id(), number };
        let message = raft::Message::Request(id, command);
        let me = cx.id();
        (number, self.run_raft(cx, |raft, inner| raft.on_message(me, &message, inner)))
    }

    /// Clears the leader-only state when this server gains or loses leadership.
    fn reset_on_leadership_change(&mut self, cx: &mut Context) {
        let term = self.server().filter(|raft| raft.leads()).map_or_default(raft::Server::term);
        if term != self.term {
            self.term = term;
            self.proposed = 0;
            self.locks = LiteMap::new();
            self.claims.clear();
            self.edges.clear();
            self.counted = Token(self.config.first_token.saturating_sub(1));
            cx.cancel_timer(Timer::Expire);
        }
    }

    // ---- Clients ----

    /// Handles a client's request, or redirects the client if this server is not the leader.
    pub fn on_ask(&mut self, from: NodeId, ask: &Ask, cx: &mut Context) {
        if self.term == 0 {
            let leader = self.server().and_then(raft::Server::leader);
            let hint = leader.filter(|&leader| leader != cx.id());
            tell(from, Told::Elsewhere(turn_of(ask), hint), cx);
            return;
        }
        match ask {
            Ask::Acquire { lock, turn, round } => self.on_acquire(from, lock, *turn, *round, cx),
            Ask::Renew { lock, .. } | Ask::Release { lock, .. } => {
                self.lock(lock).asked.push((from, ask.clone()));
            }
            Ask::Claim { .. } | Ask::Look { .. } | Ask::Put { .. } => {
                let answers = self.on_claim(from, ask, cx);
                for (id, reply) in answers {
                    self.on_answer(id, &reply, cx);
                }
            }
        }
        self.drive(cx, |_, _| {});
    }

    fn lock(&mut self, name: &Text) -> &mut Lock {
        self.locks.entry(name.clone()).or_default()
    }

    /// A lock's state, according to the entries that this server has applied.
    pub fn holding(&self, name: &str) -> Holding {
        let value = self.server().and_then(|raft| raft.machine().get(name));
        Holding::parse(value.map_or("", |value| value), self.config.first_token)
    }

    /// The term that this server leads, or 0 if it is not the leader.
    pub(super) fn term(&self) -> u64 {
        self.term
    }

    /// The clients waiting for a lock, in arrival order. Empty except on a leader.
    pub(super) fn waiting(&self, name: &Text) -> Vec<NodeId> {
        let lock = self.locks.get(name);
        lock.map_or_default(|lock| lock.waiting.iter().map(|waiter| waiter.client).collect())
    }

    /// When a lock's lease expires in local µs, and whether that is by the monotonic clock. Returns
    /// `None` if there is no lease or locks never expire.
    pub(super) fn lease_until(&self, name: &Text) -> Option<(u64, bool)> {
        let (token, until_us) = self.locks.get(name)?.lease.filter(|_| self.config.leases)?;
        let monotonic = self.config.rules.is_on(Rule::MonotonicLease);
        (token == self.holding(name).token).then_some((until_us, monotonic))
    }

    /// The edges that the bug `stale-edges` never removes from the wait-for graph.
    pub(super) fn remembered_edges(&self) -> &[(NodeId, NodeId)] {
        &self.edges
    }

    fn exists(&self, name: &str) -> bool {
        self.server().is_some_and(|raft| raft.machine().get(name).is_some())
    }

    fn on_acquire(&mut self, from: NodeId, name: &Text, turn: Turn, round: u64, cx: &mut Context) {
        let holding = self.holding(name);
        if holding.owner == Some((from, turn)) {
            // The client already holds the lock, but the grant was lost or is still on its way.
            let ask = Ask::Acquire { lock: name.clone(), turn, round };
            self.lock(name).asked.push((from, ask));
            return;
        }
        let asked_us = cx.now_us();
        let lock = self.lock(name);
        let known = lock.waiting.iter().position(|known| known.client == from);
        let is_new = known.is_none();
        match known {
            Some(queued) => {
                let waiter = &mut lock.waiting[queued];
                if (turn, round) >= (waiter.turn, waiter.round) {
                    (waiter.turn, waiter.round, waiter.asked_us) = (turn, round, asked_us);
                }
            }
            None => {
                lock.waiting.push(Waiter { client: from, turn, round, asked_us });
                self.record_stale_edge(from, name);
            }
        }
        let Some((holder, _)) = holding.owner.filter(|(holder, _)| *holder != from) else { return };
        if self.config.deadlocks && self.would_deadlock(from, name) {
            self.lock(name).waiting.retain(|waiter| waiter.client != from);
            cx.event(Event::Deadlock).peer(from).index(u64::from(holder.0)).emit();
            tell(from, Told::Deadlock { lock: name.clone(), turn }, cx);
            return;
        }
        if is_new {
            cx.event(Event::Queue).peer(from).index(holding.token.0).emit();
        }
        tell(from, Told::Wait { lock: name.clone(), turn }, cx);
    }

    // ---- Locks ----

    /// The current time on the clock that measures leases.
    fn lease_clock_us(&self, cx: &Context) -> u64 {
        if self.config.rules.is_on(Rule::MonotonicLease) { cx.now_us() } else { cx.wall_us() }
    }

    /// Takes the next step for every lock, and returns Raft's immediate replies.
    fn advance_all(&mut self, cx: &mut Context) -> Answers {
        if self.term == 0 {
            return Answers::new();
        }
        self.adopt_leases(cx);
        let names: Vec<Text> = self.locks.iter().map(|(name, _)| name.clone()).collect();
        let mut answers = Answers::new();
        for name in names {
            answers.extend(self.advance(&name, cx));
        }
        answers
    }

    /// Starts a full-length lease for each held lock that has none on this leader. The previous
    /// leader may have renewed it just before being replaced.
    fn adopt_leases(&mut self, cx: &mut Context) {
        let Some(raft) = self.server() else { return };
        let first = self.config.first_token;
        let held = raft.machine().pairs().filter(|(name, _)| !name.starts_with('@'));
        let held: Vec<(Text, Token)> = held
            .map(|(name, value)| (name.clone(), Holding::parse(value, first)))
            .filter(|(_, holding)| holding.owner.is_some())
            .map(|(name, holding)| (name, holding.token))
            .collect();
        let now_us = self.lease_clock_us(cx);
        let length_us = if self.config.rules.is_on(Rule::LeasesOutliveLeaders) {
            self.config.lease_us
        } else {
            0
        };
        for (name, token) in held {
            let lock = self.lock(&name);
            if lock.lease.is_none_or(|(known, _)| known != token) {
                lock.lease = Some((token, now_us.saturating_add(length_us)));
            }
        }
    }

    /// Whether the lease with this token has expired by this server's clock.
    fn has_expired(&self, name: &Text, token: Token, cx: &Context) -> bool {
        let now_us = self.lease_clock_us(cx);
        let lease = self.locks.get(name).and_then(|lock| lock.lease);
        self.config.leases && lease.is_some_and(|(known, until)| known == token && now_us >= until)
    }

    fn advance(&mut self, name: &Text, cx: &mut Context) -> Answers {
        let stale_us = cx.now_us().saturating_sub(3 * self.config.retry_us);
        let lock = self.lock(name);
        if lock.pending.is_some() {
            return Answers::new();
        }
        // Drop the waiters that have stopped retrying.
        lock.waiting.retain(|waiter| waiter.asked_us >= stale_us);
        let holding = self.holding(name);
        if let Some((holder, _)) = holding.owner
            && self.has_expired(name, holding.token, cx)
        {
            cx.event(Event::Expire).peer(holder).index(holding.token.0).emit();
            return self.free(name, holding, None, cx);
        }
        if !self.lock(name).asked.is_empty() {
            let (from, ask) = self.lock(name).asked.remove(0);
            return self.on_holder_request(from, &ask, holding, cx);
        }
        let Some(waiter) = self.lock(name).waiting.first().cloned() else { return Answers::new() };
        if holding.owner.is_some() {
            return Answers::new();
        }
        if !self.exists(name) {
            // Compare-and-set needs the key to exist.
            let empty = Command::Append(name.clone(), "".into());
            return self.start(name, Pending::Create, empty, cx);
        }
        let token = self.next_token(holding);
        let owner = Some((waiter.client, waiter.turn));
        let cas_command = self.cas_command(name, holding, Holding { token, owner });
        let Waiter { client, turn, round, .. } = waiter;
        self.start(name, Pending::Grant { client, turn, token, round }, cas_command, cx)
    }

    /// The next token is one more than the last in the replicated log.
    fn next_token(&mut self, holding: Holding) -> Token {
        if self.config.rules.is_on(Rule::TokensReplicated) {
            return Token(holding.token.0 + 1);
        }
        self.counted = Token(self.counted.0 + 1);
        self.counted
    }

    fn cas_command(&self, name: &Text, from: Holding, to: Holding) -> Command {
        let value = self.server().and_then(|raft| raft.machine().get(name).cloned());
        let from = value.unwrap_or_else(|| from.text());
        Command::Cas { key: name.clone(), from, to: to.text() }
    }

    fn start(
        &mut self,
        name: &Text,
        pending: Pending,
        command: Command,
        cx: &mut Context,
    ) -> Answers {
        cx.ensure(self.lock(name).pending.is_none(), "lock.one_pending_command_per_lock");
        let (number, answers) = self.propose(command, cx);
        self.lock(name).pending = Some((number, pending));
        answers
    }

    fn free(
        &mut self,
        name: &Text,
        holding: Holding,
        tell: Option<(NodeId, Turn)>,
        cx: &mut Context,
    ) -> Answers {
        let cas_command =
            self.cas_command(name, holding, Holding { token: holding.token, owner: None });
        let holder = holding.owner.map(|(holder, _)| holder);
        self.start(name, Pending::Free { holder, token: holding.token, tell }, cas_command, cx)
    }

    /// Handles a release, a renewal or a holder's repeated Acquire.
    fn on_holder_request(
        &mut self,
        from: NodeId,
        ask: &Ask,
        holding: Holding,
        cx: &mut Context,
    ) -> Answers {
        match ask {
            Ask::Release { lock, turn, .. } => {
                let owner = holding.owner == Some((from, *turn));
                // Only the current holder may release the lock, so a late release changes nothing.
                let anyone = !self.config.rules.is_on(Rule::OwnerReleases);
                if owner || (anyone && holding.owner.is_some()) {
                    return self.free(lock, holding, Some((from, *turn)), cx);
                }
                tell(from, Told::Released { lock: lock.clone(), turn: *turn }, cx);
            }
            Ask::Renew { lock, turn, token, round } => {
                if holding.owner != Some((from, *turn)) {
                    tell(from, Told::Gone { lock: lock.clone(), turn: *turn }, cx);
                } else if self.config.rules.is_on(Rule::RenewConfirmed) {
                    // Use a linearizable read to confirm that this server was still the leader
                    // after the request arrived (dissertation §6.4).
                    let read = Command::Get(lock.clone());
                    let (client, turn, token, round) = (from, *turn, *token, *round);
                    let pending = Pending::Renew { client, turn, token, round, again: false };
                    return self.start(lock, pending, read, cx);
                } else {
                    self.renew(lock, from, *turn, *token, *round, cx);
                }
            }
            Ask::Acquire { lock, turn, round } if holding.owner == Some((from, *turn)) => {
                let read = Command::Get(lock.clone());
                let (client, turn, token, round) = (from, *turn, holding.token, *round);
                let pending = Pending::Renew { client, turn, token, round, again: true };
                return self.start(lock, pending, read, cx);
            }
            _ => {}
        }
        Answers::new()
    }

    fn renew(
        &mut self,
        name: &Text,
        client: NodeId,
        turn: Turn,
        token: Token,
        round: u64,
        cx: &mut Context,
    ) {
        let until_us = self.lease_clock_us(cx).saturating_add(self.config.lease_us);
        self.lock(name).lease = Some((token, until_us));
        cx.event(Event::Renew).peer(client).index(token.0).emit();
        tell(client, Told::Renewed { lock: name.clone(), turn, round }, cx);
    }

    // ---- Raft's replies ----

    fn on_answer(&mut self, id: RequestId, reply: &ClientReply<Answer>, cx: &mut Context) {
        if let Some(queued) = self.claims.iter().position(|(number, _)| *number == id.number) {
            let (_, claiming) = self.claims.remove(queued);
            self.on_claim_answer(claiming, reply, cx);
            return;
        }
        let is_match = |lock: &Lock| lock.pending.as_ref().is_some_and(|(n, _)| *n == id.number);
        let name = self.locks.iter().find(|(_, lock)| is_match(lock)).map(|(name, _)| name.clone());
        let Some(name) = name else { return };
        let Some((_, pending)) = self.lock(&name).pending.take() else { return };
        let ClientReply::Result(answer) = reply else { return };
        let is_swapped = matches!(answer, Answer::Swapped(true));
        match pending {
            Pending::Grant { client, turn, token, round } if is_swapped => {
                let until_us = self.lease_clock_us(cx).saturating_add(self.config.lease_us);
                let lock = self.lock(&name);
                lock.lease = Some((token, until_us));
                lock.waiting.retain(|waiter| waiter.client != client || waiter.turn > turn);
                cx.event(Event::Grant).peer(client).index(token.0).emit();
                tell(client, Told::Granted { lock: name, turn, token, round }, cx);
            }
            Pending::Free { holder, token, tell: Some((client, turn)) } if is_swapped => {
                cx.event(Event::Release).peer(holder).index(token.0).emit();
                tell(client, Told::Released { lock: name, turn }, cx);
            }
            Pending::Renew { client, turn, token, round, again } => {
                // This lock had no other command in flight, so its applied state is up to date.
                if self.holding(&name).owner != Some((client, turn)) {
                    tell(client, Told::Gone { lock: name, turn }, cx);
                } else if again {
                    let until_us = self.lease_clock_us(cx).saturating_add(self.config.lease_us);
                    self.lock(&name).lease = Some((token, until_us));
                    tell(client, Told::Granted { lock: name, turn, token, round }, cx);
                } else {
                    self.renew(&name, client, turn, token, round, cx);
                }
            }
            // The key was created, a lease expired, or the compare-and-set lost to an earlier
            // leader's entry. There is no reply to send, and `advance` takes the next step.
            _ => {}
        }
    }

    /// Handles the expiry timer by freeing any locks whose leases have expired.
    pub fn on_expire(&mut self, cx: &mut Context) {
        self.drive(cx, |_, _| {});
    }

    /// Sets the timer for the next lease to expire.
    fn set_expiry(&mut self, cx: &mut Context) {
        if self.term == 0 || !self.config.leases {
            return;
        }
        let now_us = self.lease_clock_us(cx);
        let is_idle = |lock: &&Lock| lock.pending.is_none();
        let ends =
            self.locks.iter().map(|(_, lock)| lock).filter(is_idle).filter_map(|lock| lock.lease);
        let due = ends.map(|(_, until_us)| until_us).filter(|&until_us| until_us > now_us).min();
        match due {
            Some(until_us) => cx.set_timer(Timer::Expire, until_us - now_us),
            None => cx.cancel_timer(Timer::Expire),
        }
    }
}

/// The client attempt that a request belongs to.
pub fn turn_of(ask: &Ask) -> Turn {
    match ask {
        Ask::Acquire { turn, .. }
        | Ask::Renew { turn, .. }
        | Ask::Release { turn, .. }
        | Ask::Claim { turn, .. }
        | Ask::Look { turn, .. }
        | Ask::Put { turn, .. } => *turn,
    }
}

fn tell(client: NodeId, told: Told, cx: &mut Context) {
    cx.send(client, Message::Told(told), WriteId::NONE);
}

/// Forwards Raft's effects to the simulator, and returns its replies to this server. Its reports of
/// applied commands are dropped, because clients' operations are checked against storage's order,
/// not Raft's.
fn forward_effects(
    effects: Vec<crate::process::EffectOf<raft::Node>>,
    cx: &mut Context,
) -> Answers {
    let mut answers = Answers::new();
    for effect in effects {
        match effect {
            Effect::Send { to, message: raft::Message::Reply(id, reply), .. } if to == cx.id() => {
                answers.push((id, reply));
            }
            Effect::Send { message: raft::Message::Reply(..), .. } => {}
            Effect::Send { to, message, after } => cx.send(to, Message::Raft(message), after),
            Effect::Write(record) => {
                cx.write(Record::Raft(record));
            }
            Effect::Compact { upto, at } => cx.compact(upto, at),
            Effect::SetTimer(timer, at_us) => {
                cx.set_timer(Timer::Raft(timer), at_us.saturating_sub(cx.now_us()));
            }
            Effect::CancelTimer(timer) => cx.cancel_timer(Timer::Raft(timer)),
            Effect::Mark(mark) => {
                if let Some(event) = raft::Event::at(mark.event).and_then(Event::of_raft) {
                    cx.event(event).peer(mark.peer).epoch(mark.epoch).index(mark.index).emit();
                }
            }
            Effect::Exit(why) => cx.exit(why),
            Effect::Broken(name) => {
                cx.ensure(false, name);
            }
            Effect::StepClock(by_us) => cx.step_clock(by_us),
            Effect::SlewClock { by_us, ppm } => cx.slew_clock(by_us, ppm),
            Effect::Reply { .. }
            | Effect::GiveUp(_)
            | Effect::Applied { .. }
            | Effect::Read { .. }
            | Effect::Recovered(_)
            | Effect::Placed { .. } => {}
        }
    }
    answers
}

impl Server {
    /// The embedded Raft node, for sharing memory with an earlier state.
    pub(super) fn raft_mut(&mut self) -> &mut raft::Node {
        &mut self.raft
    }

    /// A label for a cell of the log table, such as "34 c2".
    pub(super) fn label(&self, holding: Holding) -> alloc::string::String {
        match holding.owner {
            Some((client, _)) => {
                alloc::format!("{} {}", holding.token, self.client_names.of(client))
            }
            None => holding.short(0),
        }
    }
}
