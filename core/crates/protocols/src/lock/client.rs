//! A lock client. It acquires the locks for its operation, reads the files, edits them, checks its
//! lease, writes them back and releases the locks. Kleppmann (2016) marks this sequence "THIS CODE
//! IS BROKEN", and it is, unless storage checks fencing tokens. A client keeps nothing on disk.

use super::declare::Event;
use super::message::{Ask, Message, Told, Turn};
use super::rules::Rule;
use super::{Config, Node, Timer};
use crate::common::files::{self, Answer, Command, File, Signature, Write};
use crate::fencing::{Lease, Rates, Token};
use crate::kit::Emit;
use crate::machine::Text;
use crate::process::{NodeId, RequestId, WriteId};
use alloc::rc::Rc;
use alloc::vec::Vec;

/// A lying client adds this to its token.
pub(super) const INVENTED_LEAD: u64 = 100;

type Context<'a> = crate::process::Context<'a, Node>;

/// A lock that the client has been granted.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Held {
    /// The lock's name.
    pub lock: Text,
    /// The grant's fencing token.
    pub token: Token,
    /// How long the client may rely on the lock, by its own clock. `None` if locks never expire.
    pub lease: Option<Lease>,
    /// The number of the latest renewal request.
    renewal: u64,
    /// The unanswered renewal requests, each with its number and its send time in local µs.
    renewals: Vec<(u64, u64)>,
}

/// The current step of a client's operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Acquiring the next lock.
    Acquiring,
    /// Reading the files that it will edit.
    Fetching,
    /// Editing the files locally.
    Working,
    /// Writing the files back.
    Writing,
    /// Releasing its locks after a successful write.
    Done,
    /// Releasing its locks after a failed attempt.
    Again,
    /// Backing off before the next attempt.
    Resting,
    /// Reading a file without a lock.
    Reading,
    /// Claiming a name by compare-and-set.
    Claiming,
    /// Checking whether a name is free.
    Looking,
    /// Writing a name that it has found to be free.
    Putting,
}

/// The operation in progress.
#[derive(Clone, Debug, Hash)]
struct Open {
    id: RequestId,
    command: Command,
    locks: Vec<Text>,
    attempt: u64,
    tries: u32,
    phase: Phase,
    /// When each Acquire for the next lock was sent in this attempt, in local µs.
    asked_us: Vec<u64>,
    /// The service has replied with Wait, so the next retry goes to the same server.
    settled: bool,
    /// Invariant: locks are acquired in the order of `locks`, and the client has all of them before
    /// it reads or writes.
    held: Vec<Held>,
    read: Rc<[File]>,
    /// Whether this attempt's write carries invented tokens.
    is_lying: bool,
}

/// A client's state.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    config: Rc<Config>,
    /// The lock server that it sends requests to.
    target: NodeId,
    queue: Vec<(RequestId, Command)>,
    /// Invariant: one operation runs at a time. Later ones wait in `queue`.
    open: Option<Open>,
    /// Whether it has been told to invent the token for its next write.
    pub(super) will_lie: bool,
}

impl Client {
    /// Creates a client that contacts `target` first.
    pub fn new(config: &Rc<Config>, target: NodeId) -> Client {
        Client { config: config.clone(), target, queue: Vec::new(), open: None, will_lie: false }
    }

    /// The lock server that the client sends requests to.
    pub fn target(&self) -> NodeId {
        self.target
    }

    /// The locks that the client has been granted and has not finished releasing.
    pub fn held(&self) -> &[Held] {
        self.open.as_ref().map_or(&[], |open| &open.held)
    }

    /// The locks that the client relies on, from receiving the grant until it starts to release
    /// them.
    pub fn relies_on(&self) -> &[Held] {
        match self.phase() {
            Some(Phase::Acquiring | Phase::Fetching | Phase::Working | Phase::Writing) => {
                self.held()
            }
            _ => &[],
        }
    }

    /// The operation in progress. An answered operation counts until its locks are released.
    pub fn operation(&self) -> Option<RequestId> {
        self.open.as_ref().map(|open| open.id)
    }

    /// The current step of the operation in progress.
    pub fn phase(&self) -> Option<Phase> {
        self.open.as_ref().map(|open| open.phase)
    }

    /// The files as they were last read for this operation.
    pub(super) fn fetched(&self) -> &[File] {
        self.open.as_ref().map_or(&[], |open| &open.read)
    }

    /// The lock that the client is waiting for, and the attempt that requested it.
    pub fn asks_for(&self) -> Option<(&Text, Turn)> {
        let open = self.open.as_ref().filter(|open| open.phase == Phase::Acquiring)?;
        Some((open.locks.get(open.held.len())?, open.turn()))
    }

    /// Starts an operation, or queues it if another is in progress.
    pub fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        if self.open.is_some() {
            self.queue.push((id, command.clone()));
        } else {
            self.begin(id, command.clone(), cx);
        }
    }

    fn begin(&mut self, id: RequestId, command: Command, cx: &mut Context) {
        cx.ensure(self.open.is_none(), "lock.one_operation_at_a_time");
        let locks = if self.config.locks { command.locks() } else { Vec::new() };
        let phase = match &command {
            Command::Read(_) => Phase::Reading,
            Command::Claim(..) if self.config.cas => Phase::Claiming,
            Command::Claim(..) => Phase::Looking,
            _ => Phase::Acquiring,
        };
        self.open = Some(Open {
            id,
            command,
            locks,
            attempt: 1,
            tries: 0,
            phase,
            asked_us: Vec::new(),
            settled: false,
            held: Vec::new(),
            read: Rc::new([]),
            is_lying: false,
        });
        if phase == Phase::Acquiring { self.next_lock(cx) } else { self.send(cx) }
    }

    /// Moves to `phase` and sends its request.
    fn enter(&mut self, phase: Phase, cx: &mut Context) {
        if let Some(open) = &mut self.open {
            (open.phase, open.tries, open.settled) = (phase, 0, false);
        }
        self.send(cx);
    }

    /// Sends the current phase's request, and sets the retry timer.
    fn send(&mut self, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        open.tries += 1;
        if open.phase == Phase::Acquiring {
            open.asked_us.push(cx.now_us());
        }
        let (target, store) = (self.target, store(cx));
        match open.message() {
            Some(Message::ToStore(ask)) => cx.send(store, Message::ToStore(ask), WriteId::NONE),
            Some(message) => cx.send(target, message, WriteId::NONE),
            None => {}
        }
        cx.set_timer(Timer::Retry, self.config.retry_us);
    }

    /// Requests the next lock, or reads the files once the client has them all.
    fn next_lock(&mut self, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        open.asked_us.clear();
        let phase =
            if open.held.len() < open.locks.len() { Phase::Acquiring } else { Phase::Fetching };
        self.enter(phase, cx);
    }

    // ---- The lock service ----

    /// Handles a reply from the lock service.
    pub fn on_told(&mut self, from: NodeId, told: &Told, cx: &mut Context) {
        match told {
            Told::Granted { lock, turn, token, round } => {
                self.on_granted(from, lock, *turn, (*token, *round), cx);
            }
            Told::Renewed { lock, turn, round } => self.on_renewed(lock, *turn, *round),
            Told::Gone { lock, turn } => {
                if let Some(held) = self.held_in(lock, *turn) {
                    held.lease = held.lease.map(|_| Lease::asked_at(0, 0, Rates::EQUAL));
                    held.renewals.clear();
                }
            }
            Told::Wait { lock, turn } => {
                if self.asks_for() == Some((lock, *turn))
                    && let Some(open) = &mut self.open
                {
                    open.settled = true;
                }
            }
            Told::Deadlock { lock, turn } => {
                if self.asks_for() == Some((lock, *turn)) {
                    self.start_over(cx);
                }
            }
            Told::Released { lock, turn } => self.on_released(lock, *turn, cx),
            Told::Elsewhere(turn, hint) => self.on_elsewhere(from, *turn, *hint, cx),
            Told::Claimed(turn, won) => {
                if self.is_current(*turn, &[Phase::Claiming, Phase::Putting]) {
                    self.answer(Answer::Claimed(*won), cx);
                    self.finish_operation(cx);
                }
            }
            Told::Looked(turn, taken) => {
                if !self.is_current(*turn, &[Phase::Looking]) {
                } else if *taken {
                    self.answer(Answer::Claimed(false), cx);
                    self.finish_operation(cx);
                } else {
                    self.enter(Phase::Putting, cx);
                }
            }
        }
    }

    fn is_current(&self, turn: Turn, phases: &[Phase]) -> bool {
        self.open.as_ref().is_some_and(|open| open.turn() == turn && phases.contains(&open.phase))
    }

    fn held_in(&mut self, lock: &Text, turn: Turn) -> Option<&mut Held> {
        let open = self.open.as_mut().filter(|open| open.turn() == turn)?;
        open.held.iter_mut().find(|held| held.lock == *lock)
    }

    /// The lease as the client must count it. It starts when the request was sent, and is shortened
    /// in case the service's clock runs faster (Gray and Cheriton 1989).
    fn lease(&self, asked_us: u64, cx: &Context) -> Lease {
        let rules = self.config.rules;
        let from_us = if rules.is_on(Rule::LeaseFromAsking) { asked_us } else { cx.now_us() };
        let bound_ppm = if rules.is_on(Rule::RateMargin) { self.config.drift_ppm } else { 0 };
        Lease::asked_at(from_us, self.config.lease_us, Rates { bound_ppm })
    }

    fn on_granted(
        &mut self,
        from: NodeId,
        lock: &Text,
        turn: Turn,
        (token, round): (Token, u64),
        cx: &mut Context,
    ) {
        let known = self.held_in(lock, turn).is_some();
        if known {
            return; // a duplicate
        }
        if self.asks_for() != Some((lock, turn)) {
            // This grant is for an abandoned attempt. Release it now, because nothing else will.
            let release = Ask::Release { lock: lock.clone(), turn, token };
            cx.send(from, Message::Ask(release), WriteId::NONE);
            return;
        }
        // The service started the lease after receiving request number `round`, so it is safe to
        // count from when that request was sent.
        let asked_us = self
            .open
            .as_ref()
            .and_then(|open| open.asked_us.get((round as usize).saturating_sub(1)).copied());
        let asked_us = asked_us.unwrap_or(0);
        let lease = self.config.leases.then(|| self.lease(asked_us, cx));
        let Some(open) = &mut self.open else { return };
        let (lock, renewals) = (lock.clone(), Vec::new());
        open.held.push(Held { lock, token, lease, renewal: 0, renewals });
        cx.event(Event::Hold).index(token.0).emit();
        if self.config.keep_alive && self.config.leases {
            cx.set_timer(Timer::KeepAlive, self.config.lease_us / 3);
        }
        self.next_lock(cx);
    }

    /// Renews the leases well before they expire. If the server has stopped responding, tries the
    /// next one: leases survive a failover, so a new leader can renew them.
    pub fn on_keep_alive(&mut self, cx: &mut Context) {
        let overdue_before_us = cx.now_us().saturating_sub(self.config.retry_us);
        let is_overdue =
            |held: &Held| held.renewals.first().is_some_and(|(_, at)| *at <= overdue_before_us);
        if self.relies_on().iter().any(is_overdue) {
            self.target = NodeId((self.target.0 + 1) % cx.servers().max(1));
        }
        self.renew(cx);
    }

    fn renew(&mut self, cx: &mut Context) {
        let (now_us, target, lease_us) = (cx.now_us(), self.target, self.config.lease_us);
        let renews = self.config.keep_alive && self.config.leases;
        if !renews || self.relies_on().is_empty() {
            return;
        }
        let Some(open) = &mut self.open else { return };
        let turn = open.turn();
        for held in &mut open.held {
            held.renewal += 1;
            // Forget requests that are older than a lease, because their replies could not extend
            // it.
            held.renewals.retain(|(_, asked_us)| now_us.saturating_sub(*asked_us) < lease_us);
            held.renewals.push((held.renewal, now_us));
            let (lock, token, round) = (held.lock.clone(), held.token, held.renewal);
            let renew = Ask::Renew { lock, turn, token, round };
            cx.send(target, Message::Ask(renew), WriteId::NONE);
        }
        cx.set_timer(Timer::KeepAlive, lease_us / 3);
    }

    /// Extends a lease, counting from when the answered request was sent, not from any later one.
    fn on_renewed(&mut self, lock: &Text, turn: Turn, round: u64) {
        let (rules, lease_us) = (self.config.rules, self.config.lease_us);
        let bound_ppm = if rules.is_on(Rule::RateMargin) { self.config.drift_ppm } else { 0 };
        let Some(held) = self.held_in(lock, turn) else { return };
        if let Some(answered) = held.renewals.iter().position(|(known, _)| *known == round) {
            let (_, asked_us) = held.renewals[answered];
            held.renewals.drain(..=answered);
            let renewal = Lease::asked_at(asked_us, lease_us, Rates { bound_ppm });
            held.lease = held.lease.map(|lease| lease.renewed(renewal));
        }
    }

    fn on_released(&mut self, lock: &Text, turn: Turn, cx: &mut Context) {
        if !self.is_current(turn, &[Phase::Done, Phase::Again]) {
            return;
        }
        let Some(open) = &mut self.open else { return };
        open.held.retain(|held| held.lock != *lock);
        if open.held.is_empty() { self.after_release(cx) } else { self.send(cx) }
    }

    fn on_elsewhere(&mut self, from: NodeId, turn: Turn, hint: Option<NodeId>, cx: &mut Context) {
        let current = self.open.as_ref().is_some_and(|open| open.turn() == turn);
        if !current || from != self.target {
            return;
        }
        let delay_us = self.config.retry_us / 4;
        self.target = hint.unwrap_or(self.target);
        match (hint, self.is_waiting_for_service()) {
            (Some(_), true) => self.send(cx),
            (None, true) => cx.set_timer(Timer::Retry, delay_us),
            // The redirected request was a renewal.
            (Some(_), false) => self.renew(cx),
            (None, false) => cx.set_timer(Timer::KeepAlive, delay_us),
        }
    }

    fn is_waiting_for_service(&self) -> bool {
        !matches!(
            self.phase(),
            None | Some(
                Phase::Fetching | Phase::Working | Phase::Writing | Phase::Reading | Phase::Resting
            )
        )
    }

    // ---- Storage ----

    /// Handles a reply from storage.
    pub fn on_stored(&mut self, told: &files::Told, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        let phase = open.phase;
        match told {
            files::Told::Fetched { id, attempt, files }
                if (*id, *attempt, phase) == (open.id, open.attempt, Phase::Fetching) =>
            {
                open.read = files.clone();
                open.phase = Phase::Working;
                let token = open.token();
                cx.cancel_timer(Timer::Retry);
                cx.event(Event::Work).index(token).emit();
                cx.set_timer(Timer::Work, self.config.work_us);
            }
            files::Told::Written { id, files } if *id == open.id => {
                let locked = !open.held.is_empty();
                self.answer(Answer::Files(files.to_vec()), cx);
                if locked { self.enter(Phase::Done, cx) } else { self.finish_operation(cx) }
            }
            files::Told::Refused { id, attempt, token, .. }
                if (*id, *attempt) == (open.id, open.attempt) =>
            {
                cx.event(Event::Rejected).index(token.0).emit();
                self.start_over(cx);
            }
            files::Told::Conflict { id, attempt } if (*id, *attempt) == (open.id, open.attempt) => {
                cx.event(Event::Rejected).emit();
                self.start_over(cx);
            }
            files::Told::Content { id, file } if *id == open.id => {
                self.answer(Answer::Files(alloc::vec![file.clone()]), cx);
                self.finish_operation(cx);
            }
            _ => {}
        }
    }

    /// Checks the leases after editing, and then writes. The check cannot make the write safe,
    /// because any amount of time may pass before the write reaches storage.
    pub fn on_worked(&mut self, cx: &mut Context) {
        let now_us = cx.now_us();
        let Some(open) = self.open.as_mut().filter(|open| open.phase == Phase::Working) else {
            return;
        };
        let token = open.token();
        cx.ensure(open.held.len() == open.locks.len(), "lock.writer_acquired_every_lock");
        open.is_lying = core::mem::take(&mut self.will_lie);
        if open.is_lying {
            cx.event(Event::Invent).index(token + INVENTED_LEAD).emit();
            return self.enter(Phase::Writing, cx);
        }
        let has_expired = |held: &Held| held.lease.is_some_and(|lease| !lease.holds_at(now_us));
        if self.config.look && open.held.iter().any(has_expired) {
            cx.event(Event::Late).index(token).emit();
            self.start_over(cx);
            return;
        }
        cx.event(Event::Check).index(token).emit();
        self.enter(Phase::Writing, cx);
    }

    // ---- Timeouts and completion ----

    /// Handles a request's timeout, or the end of a back-off.
    pub fn on_retry(&mut self, cx: &mut Context) {
        let max_tries = self.config.tries;
        let Some(open) = &mut self.open else { return };
        match open.phase {
            Phase::Resting => self.next_lock(cx),
            Phase::Working => {}
            Phase::Done | Phase::Again if open.tries >= max_tries => {
                open.held.clear();
                self.after_release(cx);
            }
            _ if open.tries >= max_tries => self.give_up(cx),
            _ => {
                if !core::mem::take(&mut open.settled) && self.is_waiting_for_service() {
                    self.target = NodeId((self.target.0 + 1) % cx.servers().max(1));
                }
                self.send(cx);
            }
        }
    }

    /// Abandons the current attempt: releases the locks, and then tries again.
    fn start_over(&mut self, cx: &mut Context) {
        cx.cancel_timer(Timer::Work);
        let Some(open) = &mut self.open else { return };
        if open.held.is_empty() {
            open.phase = Phase::Again;
            self.after_release(cx);
        } else {
            self.enter(Phase::Again, cx);
        }
    }

    fn after_release(&mut self, cx: &mut Context) {
        let max_tries = u64::from(self.config.tries);
        let Some(open) = &mut self.open else { return };
        if open.phase == Phase::Done {
            self.finish_operation(cx);
        } else if open.attempt >= max_tries {
            self.give_up(cx);
        } else {
            open.attempt += 1;
            open.phase = Phase::Resting;
            let rest_us = cx.random(0, self.config.retry_us);
            cx.set_timer(Timer::Retry, rest_us);
        }
    }

    fn answer(&mut self, answer: Answer, cx: &mut Context) {
        if let Some(open) = &self.open
            && open.phase != Phase::Done
        {
            cx.reply(open.id, answer, WriteId::NONE);
        }
    }

    fn give_up(&mut self, cx: &mut Context) {
        if let Some(open) = &self.open {
            cx.give_up(open.id);
        }
        self.finish_operation(cx);
    }

    fn finish_operation(&mut self, cx: &mut Context) {
        for timer in [Timer::Retry, Timer::Work, Timer::KeepAlive] {
            cx.cancel_timer(timer);
        }
        self.open = None;
        if !self.queue.is_empty() {
            let (id, command) = self.queue.remove(0);
            self.begin(id, command, cx);
        }
    }
}

/// The storage node.
fn store(cx: &Context) -> NodeId {
    cx.services().next().unwrap_or(NodeId(0))
}

impl Open {
    fn turn(&self) -> Turn {
        Turn { operation: self.id.number, attempt: self.attempt }
    }

    /// The token of the first lock, or 0 if there is none.
    fn token(&self) -> u64 {
        self.held.first().map_or_default(|held| held.token.0)
    }

    fn token_of(&self, file: &Text) -> Token {
        let held = self.held.iter().find(|held| held.lock == *file);
        held.map_or(Token::NONE, |held| held.token)
    }

    /// The request to send in the current phase, if there is one.
    fn message(&self) -> Option<Message> {
        let (id, attempt, turn) = (self.id, self.attempt, self.turn());
        Some(match self.phase {
            Phase::Acquiring => {
                let lock = self.locks.get(self.held.len())?.clone();
                let round = self.asked_us.len() as u64;
                Message::Ask(Ask::Acquire { lock, turn, round })
            }
            Phase::Done | Phase::Again => {
                let held = self.held.last()?;
                let (lock, token) = (held.lock.clone(), held.token);
                Message::Ask(Ask::Release { lock, turn, token })
            }
            Phase::Fetching => {
                let files = self.command.locks();
                let files = files.iter().map(|file| (file.clone(), self.token_of(file))).collect();
                Message::ToStore(files::Ask::Fetch { id, attempt, files })
            }
            Phase::Writing => {
                let files = self.command.locks();
                let (lead, signature) = if self.is_lying {
                    (INVENTED_LEAD, Signature::Missing)
                } else {
                    (0, Signature::Valid)
                };
                let write = |(file, read): (&Text, &File)| Write {
                    file: file.clone(),
                    token: Token(self.token_of(file).0 + lead),
                    from: read.edits,
                    content: read.edited(self.command.value()),
                };
                let writes = files.iter().zip(self.read.iter()).map(write).collect();
                Message::ToStore(files::Ask::Write { id, attempt, writes, signature })
            }
            Phase::Reading => {
                let Command::Read(file) = &self.command else { return None };
                Message::ToStore(files::Ask::Read { id, file: file.clone() })
            }
            Phase::Claiming | Phase::Looking | Phase::Putting => {
                let Command::Claim(name, who) = &self.command else { return None };
                let (name, who) = (name.clone(), who.clone());
                Message::Ask(match self.phase {
                    Phase::Claiming => Ask::Claim { name, who, turn },
                    Phase::Looking => Ask::Look { name, who, turn },
                    _ => Ask::Put { name, who, turn },
                })
            }
            Phase::Working | Phase::Resting => return None,
        })
    }
}
