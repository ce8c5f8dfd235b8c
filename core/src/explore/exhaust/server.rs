//! One server in the untimed model, and how it handles one input. It runs the same handlers in the
//! same order as `world::Processes` does, but without an event queue. The result depends only on
//! the server and the input, so it can be cached.

use super::{CommandOf, Explored, MessageOf, ProcessOf, RecordOf, TimerOf};
use crate::chunks::Chunked;
use crate::host::Host;
use crate::process::{
    Context, DiskEvent, Effect, EffectOf, NodeId, Process, RequestId, Stored, WriteId,
};
use crate::renaming::hash_set;
use crate::world::WALL_START_US;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

/// A server's process, disk and timers.
pub(super) struct Server<P: Explored> {
    pub node: NodeId,
    /// `None` while the server is down.
    pub process: Option<ProcessOf<P>>,
    /// Whether it has failed an assertion, after which it does nothing.
    pub halted: bool,
    pub records: Chunked<RecordOf<P>>,
    /// The number of synced records.
    pub durable: u64,
    /// The position up to which a sync is in progress.
    pub syncing: Option<u64>,
    /// The position up to which records have been compacted away.
    pub compacted: u64,
    /// Pending compactions: the record that must be synced first, and the position to compact up
    /// to.
    pub compactions: Vec<(u64, u64)>,
    /// Effects that wait for the disk.
    pub held: Vec<EffectOf<ProcessOf<P>>>,
    /// Armed timers.
    pub timers: Vec<TimerOf<P>>,
}

impl<P: Explored> Clone for Server<P> {
    fn clone(&self) -> Self {
        Server {
            node: self.node,
            process: self.process.clone(),
            halted: self.halted,
            records: self.records.clone(),
            durable: self.durable,
            syncing: self.syncing,
            compacted: self.compacted,
            compactions: self.compactions.clone(),
            held: self.held.clone(),
            timers: self.timers.clone(),
        }
    }
}

impl<P: Explored> Server<P> {
    /// The number of records written.
    pub(super) fn written(&self) -> u64 {
        self.records.len() as u64
    }

    /// Hashes what can affect the server's future. Many histories lead to equivalent synced
    /// records, so the protocol decides what matters about them. Unsynced records are hashed one by
    /// one, because any prefix of them may survive a crash.
    pub(super) fn hash_abstract<H: Hasher>(&self, state: &mut H) {
        self.node.hash(state);
        self.process.hash(state);
        self.halted.hash(state);
        let (compacted, synced) = (self.compacted as usize, self.durable as usize);
        if self.compactions.is_empty() {
            P::disk(&mut self.records.iter().take(synced).skip(compacted), state);
        } else {
            // A pending compaction refers to absolute positions, so every record matters.
            (&self.compactions, self.compacted, synced).hash(state);
            self.records.iter().take(synced).for_each(|record| record.hash(state));
        }
        self.written().saturating_sub(self.durable).hash(state);
        self.records.iter_from(synced).for_each(|record| record.hash(state));
        self.syncing.map(WriteId).hash(state);
        // Held effects are only ever released, and their order does not change what is then in
        // flight.
        hash_set(self.held.iter(), state);
        hash_set(self.timers.iter(), state);
    }

    /// Hashes every field, for interning.
    pub(super) fn hash_exact<H: Hasher>(&self, state: &mut H) {
        (self.node, &self.process, self.halted, &self.records, self.durable).hash(state);
        (self.syncing, self.compacted, &self.compactions).hash(state);
        (&self.held, &self.timers).hash(state);
    }
}

/// An input for a server to handle.
pub(super) enum Input<P: Explored> {
    Message(NodeId, Rc<MessageOf<P>>),
    Timer(TimerOf<P>),
    /// The sync in progress completes.
    Sync,
    /// The server crashes and reboots. This number of unsynced records survives.
    Crash(u64),
    /// A server that is down boots.
    Boot,
}

/// A call to one of the checker's methods, with its arguments.
pub(super) enum CheckerCall<P: Explored> {
    Booted(ProcessOf<P>, Chunked<RecordOf<P>>),
    Handled(ProcessOf<P>, Vec<EffectOf<ProcessOf<P>>>),
    Released(Chunked<RecordOf<P>>),
    Ended(Chunked<RecordOf<P>>),
}

/// A call to the checker, with the server's status and disk positions at that moment.
pub(super) struct Observation<P: Explored> {
    pub call: CheckerCall<P>,
    pub up: bool,
    pub written: u64,
    pub durable: u64,
}

/// What is the same for every handler in a search.
pub(super) struct Environment<P: Explored> {
    pub config: Rc<<ProcessOf<P> as Process>::Config>,
    pub servers: u16,
    /// The time that all clocks show.
    pub now_us: u64,
    /// Whether a sync completes within the step that wrote.
    pub sync_at_once: bool,
}

impl<P: Explored> Environment<P> {
    /// The clock is stopped, and the k-th random draw of a handler is always the same.
    fn host(&self, node: NodeId) -> Host {
        let (monotonic_us, wall_us) = (self.now_us, WALL_START_US + self.now_us);
        Host { monotonic_us, wall_us, ..Host::keyed(node, self.servers, 0, 0) }
    }
}

/// One step of a server while it is being executed.
pub(super) struct Execution<'a, P: Explored> {
    pub environment: &'a Environment<P>,
    pub server: Server<P>,
    /// Effects that have been neither applied nor held yet.
    pending: Vec<EffectOf<ProcessOf<P>>>,
    /// The messages sent to other servers.
    pub sent: Vec<(NodeId, MessageOf<P>)>,
    /// The calls to replay to the checker.
    pub observations: Vec<Observation<P>>,
    /// The name of the assertion that failed, if one did.
    pub broken: Option<&'static str>,
    /// Whether the process has exited or refused to boot.
    has_exited: bool,
}

impl<'a, P: Explored> Execution<'a, P> {
    pub(super) fn new(environment: &'a Environment<P>, server: Server<P>) -> Execution<'a, P> {
        Execution {
            environment,
            server,
            pending: Vec::new(),
            sent: Vec::new(),
            observations: Vec::new(),
            broken: None,
            has_exited: false,
        }
    }

    /// Handles one input and everything that follows from it immediately.
    pub(super) fn handle(&mut self, input: &Input<P>) {
        match input {
            Input::Message(from, message) => {
                self.run_handler(|process, cx| process.on_message(*from, message, cx));
                self.finish_handler();
            }
            Input::Timer(timer) => {
                self.server.timers.retain(|armed| armed != timer);
                self.run_handler(|process, cx| process.on_timer(*timer, cx));
                self.finish_handler();
            }
            Input::Sync => {
                if let Some(upto) = self.server.syncing.take() {
                    self.complete_sync(upto);
                }
            }
            Input::Crash(keep) => {
                self.stop(*keep);
                self.boot();
            }
            Input::Boot => self.boot(),
        }
        self.sync_all();
    }

    /// Releases the effects that were pending when the search started.
    pub(super) fn release_pending(&mut self, pending: Vec<EffectOf<ProcessOf<P>>>) {
        self.pending = pending;
        self.release();
        self.sync_all();
    }

    fn observe(&mut self, call: CheckerCall<P>) {
        let Server { process, durable, .. } = &self.server;
        let (up, written, durable) = (process.is_some(), self.server.written(), *durable);
        self.observations.push(Observation { call, up, written, durable });
    }

    fn observe_handled(&mut self) {
        if let Some(process) = &self.server.process {
            self.observe(CheckerCall::Handled(process.clone(), self.pending.clone()));
        }
    }

    fn with_context<T>(
        &mut self,
        handler: impl FnOnce(&mut Option<ProcessOf<P>>, &mut Context<ProcessOf<P>>) -> T,
    ) -> T {
        let mut host = self.environment.host(self.server.node);
        host.written = WriteId(self.server.written());
        host.compacted = WriteId(self.server.compacted);
        let mut cx = Context::new(&mut host, &mut self.pending);
        let result = handler(&mut self.server.process, &mut cx);
        for effect in &self.pending {
            match effect {
                Effect::Broken(name) if self.broken.is_none() => self.broken = Some(name),
                Effect::Exit(_) => self.has_exited = true,
                _ => {}
            }
        }
        if self.broken.is_some() {
            self.server.halted = true;
            self.pending.clear();
        }
        result
    }

    fn run_handler(&mut self, handler: impl FnOnce(&mut ProcessOf<P>, &mut Context<ProcessOf<P>>)) {
        self.with_context(|process, cx| {
            if let Some(process) = process {
                handler(process, cx);
            }
        });
        self.observe_handled();
    }

    fn boot(&mut self) {
        self.server.durable = self.server.written();
        self.compact();
        self.server.syncing = None;
        self.server.timers.clear();
        self.server.halted = false;
        let (first, records) = (self.server.compacted as usize, self.server.records.clone());
        let config = self.environment.config.clone();
        let refused = self.with_context(|process, cx| {
            let mut disk = records.iter_from(first).map(Stored::Record);
            let booted = P::Process::boot(cx, &config, &mut disk);
            let refused = booted.is_err();
            *process = booted.ok();
            refused
        });
        if let Some(process) = &self.server.process {
            self.observe(CheckerCall::Booted(process.clone(), self.server.records.clone()));
        }
        self.observe_handled();
        self.has_exited |= refused;
        self.finish_handler();
    }

    /// Releases a handler's effects, unless the handler ended the process.
    fn finish_handler(&mut self) {
        if core::mem::take(&mut self.has_exited) {
            let keep = self.server.written() - self.server.durable;
            self.stop(keep);
        } else {
            self.release();
        }
    }

    /// Stops the process. The first `keep` unsynced records survive.
    fn stop(&mut self, keep: u64) {
        let server = &mut self.server;
        server.process = None;
        server.halted = false;
        server.held.clear();
        server.timers.clear();
        server.syncing = None;
        let written = server.durable + keep;
        server.records.truncate(written as usize);
        server.compactions.retain(|(at, _)| *at <= written);
        self.pending.clear();
        self.observe(CheckerCall::Ended(self.server.records.clone()));
    }

    fn release(&mut self) {
        for effect in core::mem::take(&mut self.pending) {
            if effect.after().0 > self.server.durable {
                self.server.held.push(effect);
            } else {
                self.apply(effect);
            }
        }
        self.observe(CheckerCall::Released(self.server.records.clone()));
        self.start_sync();
    }

    fn apply(&mut self, effect: EffectOf<ProcessOf<P>>) {
        match effect {
            // Messages to clients are discarded, because they affect no server.
            Effect::Send { to, message, .. } if to.0 < self.environment.servers => {
                self.sent.push((to, message));
            }
            Effect::Write(record) => self.server.records.push(record),
            Effect::Compact { upto, at } => {
                self.server.compactions.push((at.0, upto.0));
                self.compact();
            }
            Effect::SetTimer(timer, _) if !self.server.timers.contains(&timer) => {
                self.server.timers.push(timer);
            }
            Effect::CancelTimer(timer) => self.server.timers.retain(|armed| *armed != timer),
            _ => {}
        }
    }

    /// Applies the pending compactions whose records are now synced.
    fn compact(&mut self) {
        let Server { durable, compacted, compactions, .. } = &mut self.server;
        for (_, upto) in compactions.extract_if(.., |(at, _)| *at <= *durable) {
            *compacted = upto.max(*compacted);
        }
    }

    fn start_sync(&mut self) {
        let written = self.server.written();
        if self.server.syncing.is_none() && written > self.server.durable {
            self.server.syncing = Some(written);
        }
    }

    fn complete_sync(&mut self, upto: u64) {
        self.server.durable = upto;
        self.compact();
        for effect in core::mem::take(&mut self.server.held) {
            let is_released = effect.after().0 <= upto;
            if is_released { &mut self.pending } else { &mut self.server.held }.push(effect);
        }
        if self.server.process.is_some() && !self.server.halted {
            self.run_handler(|process, cx| process.on_disk(DiskEvent::Durable(WriteId(upto)), cx));
            self.finish_handler();
        } else {
            self.pending.clear();
        }
        self.start_sync();
    }

    /// Unless syncs are separate transitions, a step leaves nothing unsynced.
    fn sync_all(&mut self) {
        while self.environment.sync_at_once
            && let Some(upto) = self.server.syncing.take()
        {
            self.complete_sync(upto);
        }
    }
}

/// A client's request. The client does nothing after sending it.
pub(super) struct ClientRequest<P: Explored> {
    pub client: NodeId,
    pub process: ProcessOf<P>,
    /// The effects of the client's request handler.
    pub pending: Vec<EffectOf<ProcessOf<P>>>,
    /// The first message that it sends. The search delivers it to any server.
    pub message: Rc<MessageOf<P>>,
}

impl<P: Explored> ClientRequest<P> {
    /// Boots a new client and gives it this command. It is `None` if the client sends nothing.
    pub(super) fn new(
        environment: &Environment<P>,
        client: NodeId,
        command: &CommandOf<P>,
    ) -> Option<ClientRequest<P>> {
        let mut pending = Vec::new();
        let mut host = environment.host(client);
        let mut cx = Context::new(&mut host, &mut pending);
        let mut disk = core::iter::empty();
        let mut process = P::Process::boot(&mut cx, &environment.config, &mut disk).ok()?;
        process.on_request(RequestId { client, number: 1 }, command, &mut cx);
        let message = pending.iter().find_map(|effect| match effect {
            Effect::Send { message, .. } => Some(Rc::new(message.clone())),
            _ => None,
        })?;
        Some(ClientRequest { client, process, pending, message })
    }
}
