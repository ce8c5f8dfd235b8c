//! A Redlock client. It acquires the lock by the steps in the Redis documentation. It then reads
//! the file, edits it, checks that the lock is still valid, and writes the file.

use super::declare::Event;
use super::message::{Message, Mine};
use super::{Config, Node, Rule, Timer};
use crate::common::files::{self, Answer, Command, File, Signature, Write};
use crate::fencing::{Lease, Rates, Token};
use crate::kit::Emit;
use crate::machine::Text;
use crate::process::{NodeId, RequestId, WriteId};
use crate::renaming::PerNode;
use alloc::rc::Rc;
use alloc::vec::Vec;

type Context<'a> = crate::process::Context<'a, Node>;

/// The phase of a client's operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Requesting the lock from all instances.
    Locking,
    /// Holding the lock, and reading the file to edit.
    Fetching,
    /// Editing the file.
    Working,
    /// Writing the edited file.
    Writing,
    /// Backing off before the next attempt.
    Resting,
    /// Reading a file without taking the lock.
    Reading,
}

#[derive(Clone, Debug, Hash)]
struct Open {
    id: RequestId,
    command: Command,
    attempt: u64,
    tries: u32,
    phase: Phase,
    /// Step 1: "it gets the current time".
    start_us: u64,
    /// Each instance's reply, if it has replied.
    said: PerNode<Option<bool>>,
    validity: Option<Lease>,
    read: Rc<[File]>,
}

/// A client's state.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    config: Rc<Config>,
    queue: Vec<(RequestId, Command)>,
    open: Option<Open>,
}

impl Client {
    /// Creates an idle client.
    pub fn new(config: &Rc<Config>) -> Client {
        Client { config: config.clone(), queue: Vec::new(), open: None }
    }

    /// The phase of the current operation, if there is one.
    pub fn phase(&self) -> Option<Phase> {
        self.open.as_ref().map(|open| open.phase)
    }

    /// The lock that the client believes it holds, and its lease by the client's own clock.
    pub fn relies_on(&self) -> Option<(Text, Lease)> {
        let open = self.open.as_ref()?;
        let Command::Edit(file, _) = &open.command else { return None };
        open.validity.map(|validity| (file.clone(), validity))
    }

    /// The lock request in progress: the lock's name, the value, each instance's reply, and the
    /// number of grants needed.
    pub(super) fn asks_for(&self) -> Option<(Text, Mine, &[Option<bool>], usize)> {
        let open = self.open.as_ref().filter(|open| open.phase == Phase::Locking)?;
        let (lock, mine) = open.key()?;
        Some((lock, mine, &open.said.0, self.grants_needed(open.said.0.len())))
    }

    /// The instances' replies in its latest attempt, and how many must say yes.
    pub(super) fn replies(&self) -> Option<(&[Option<bool>], usize)> {
        let open = self.open.as_ref().filter(|open| open.attempt > 0)?;
        Some((&open.said.0, self.grants_needed(open.said.0.len())))
    }

    /// How many of `of` instances must grant the lock.
    fn grants_needed(&self, of: usize) -> usize {
        let majority = self.config.rules.is_on(Rule::Majority);
        if majority { of / 2 + 1 } else { of.div_ceil(2).saturating_sub(1).max(1) }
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
        let reads = matches!(command, Command::Read(_));
        self.open = Some(Open {
            id,
            command,
            attempt: 0,
            tries: 0,
            phase: Phase::Reading,
            start_us: 0,
            said: PerNode(Vec::new()),
            validity: None,
            read: Rc::new([]),
        });
        if reads { self.ask_store(Phase::Reading, cx) } else { self.lock(cx) }
    }

    /// Steps 1 and 2: notes the time, and asks all instances for the lock "using the same key name
    /// and random value".
    fn lock(&mut self, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        open.attempt += 1;
        open.phase = Phase::Locking;
        open.start_us = cx.now_us();
        open.said = PerNode(alloc::vec![None; usize::from(cx.servers())]);
        let Some((file, mine)) = open.key() else { return };
        for node in (0..cx.servers()).map(NodeId) {
            cx.send(node, Message::Set(file.clone(), mine), WriteId::NONE);
        }
        cx.set_timer(Timer::Retry, self.config.retry_us);
    }

    /// Counts an instance's reply, and ends the attempt once a majority is reached or is
    /// impossible.
    pub fn on_said(&mut self, from: NodeId, mine: Mine, yes: bool, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        if open.phase != Phase::Locking || open.key().is_none_or(|(_, own)| own != mine) {
            return;
        }
        let Some(said) = open.said.get_mut(from.index()) else { return };
        *said = Some(yes);
        let of = open.said.len();
        let need = self.grants_needed(of);
        let Some(open) = &self.open else { return };
        let count = |wanted: Option<bool>| open.said.iter().filter(|said| **said == wanted).count();
        if count(Some(true)) >= need {
            self.on_majority(cx);
        } else if count(Some(true)) + count(None) < need {
            self.fail(cx);
        }
    }

    /// Steps 3 and 4: "if the client was able to acquire the lock in the majority of the
    /// instances, and the total time elapsed to acquire the lock is less than lock validity
    /// time"; "its validity time is considered to be the initial validity time minus the time
    /// elapsed".
    fn on_majority(&mut self, cx: &mut Context) {
        let (now_us, ttl_us) = (cx.now_us(), self.config.ttl_us);
        let Some(open) = &mut self.open else { return };
        let elapsed = self.config.rules.is_on(Rule::Elapsed);
        let from_us = if elapsed { open.start_us } else { now_us };
        let rates = Rates { bound_ppm: self.config.drift_ppm };
        let validity = Lease::asked_at(from_us, ttl_us, rates);
        if !validity.holds_at(now_us) {
            self.fail(cx);
            return;
        }
        open.validity = Some(validity);
        cx.event(Event::Hold).emit();
        self.ask_store(Phase::Fetching, cx);
    }

    /// Step 5: "it will try to unlock all the instances (even the instances it believed it was
    /// not able to lock)", and tries again "after a random delay".
    fn fail(&mut self, cx: &mut Context) {
        cx.event(Event::Fail).emit();
        self.start_over(cx);
    }

    fn start_over(&mut self, cx: &mut Context) {
        self.unlock(cx);
        let Some(open) = &mut self.open else { return };
        if open.attempt >= u64::from(self.config.tries) {
            cx.give_up(open.id);
            self.start_next(cx);
            return;
        }
        open.phase = Phase::Resting;
        let rest_us = cx.random(0, self.config.retry_us);
        cx.cancel_timer(Timer::Work);
        cx.set_timer(Timer::Retry, rest_us);
    }

    fn unlock(&mut self, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        open.validity = None;
        let Some((file, mine)) = open.key().filter(|_| open.attempt > 0) else { return };
        for node in (0..cx.servers()).map(NodeId) {
            cx.send(node, Message::Delete(file.clone(), mine), WriteId::NONE);
        }
    }

    fn ask_store(&mut self, phase: Phase, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        open.tries = if open.phase == phase { open.tries + 1 } else { 1 };
        open.phase = phase;
        let store = cx.services().next().unwrap_or(NodeId(0));
        if let Some(ask) = open.ask() {
            cx.send(store, Message::ToStore(ask), WriteId::NONE);
        }
        cx.set_timer(Timer::Retry, self.config.retry_us);
    }

    /// Handles a reply from the store.
    pub fn on_stored(&mut self, told: &files::Told, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        match told {
            files::Told::Fetched { id, attempt, files }
                if (*id, *attempt, open.phase) == (open.id, open.attempt, Phase::Fetching) =>
            {
                open.read = files.clone();
                open.phase = Phase::Working;
                cx.cancel_timer(Timer::Retry);
                cx.event(Event::Work).emit();
                cx.set_timer(Timer::Work, self.config.work_us);
            }
            files::Told::Written { id, files } if *id == open.id => {
                cx.reply(*id, Answer::Files(files.to_vec()), WriteId::NONE);
                self.unlock(cx);
                self.start_next(cx);
            }
            files::Told::Conflict { id, attempt } if (*id, *attempt) == (open.id, open.attempt) => {
                self.start_over(cx);
            }
            files::Told::Content { id, file } if *id == open.id => {
                cx.reply(*id, Answer::Files(alloc::vec![file.clone()]), WriteId::NONE);
                self.start_next(cx);
            }
            _ => {}
        }
    }

    /// Writes the file once the edit is finished.
    pub fn on_worked(&mut self, cx: &mut Context) {
        if self.phase() == Some(Phase::Working) {
            self.write(cx);
        }
    }

    /// Writes the file if the lock is still valid. Every retry checks again, because the earlier
    /// attempt may never have reached the store.
    fn write(&mut self, cx: &mut Context) {
        let now_us = cx.now_us();
        let validity = self.open.as_ref().and_then(|open| open.validity);
        if validity.is_none_or(|validity| !validity.holds_at(now_us)) {
            cx.event(Event::Late).emit();
            self.start_over(cx);
            return;
        }
        cx.event(Event::Check).emit();
        self.ask_store(Phase::Writing, cx);
    }

    /// Handles a timeout, or the end of a backoff.
    pub fn on_retry(&mut self, cx: &mut Context) {
        let Some(open) = &self.open else { return };
        match open.phase {
            Phase::Resting => self.lock(cx),
            Phase::Locking => self.fail(cx),
            Phase::Working => {}
            Phase::Writing if open.tries < self.config.tries => self.write(cx),
            phase if open.tries < self.config.tries => self.ask_store(phase, cx),
            _ => {
                cx.give_up(open.id);
                self.unlock(cx);
                self.start_next(cx);
            }
        }
    }

    fn start_next(&mut self, cx: &mut Context) {
        cx.cancel_timer(Timer::Retry);
        cx.cancel_timer(Timer::Work);
        self.open = None;
        if !self.queue.is_empty() {
            let (id, command) = self.queue.remove(0);
            self.begin(id, command, cx);
        }
    }
}

impl Open {
    fn key(&self) -> Option<(Text, Mine)> {
        let Command::Edit(file, _) = &self.command else { return None };
        let (client, operation) = (self.id.client, self.id.number);
        Some((file.clone(), Mine { client, operation, attempt: self.attempt }))
    }

    fn ask(&self) -> Option<files::Ask> {
        let (id, attempt) = (self.id, self.attempt);
        match (&self.command, self.phase) {
            (Command::Read(file), _) => Some(files::Ask::Read { id, file: file.clone() }),
            (Command::Edit(file, _), Phase::Fetching) => {
                let files = Rc::new([(file.clone(), Token::NONE)]);
                Some(files::Ask::Fetch { id, attempt, files })
            }
            (Command::Edit(file, value), Phase::Writing) => {
                let read = self.read.first()?;
                let write = Write {
                    file: file.clone(),
                    token: Token::NONE,
                    from: read.edits,
                    content: read.edited(value),
                };
                let signature = Signature::NotNeeded;
                Some(files::Ask::Write { id, attempt, writes: Rc::new([write]), signature })
            }
            _ => None,
        }
    }
}
