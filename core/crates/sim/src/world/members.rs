//! The thin typed shim between the kernel and one protocol: it holds what has the
//! protocol's types (processes, messages, records, effects) behind one object-safe trait.
//! Never decides anything: it translates.

mod erased;
mod guests;
mod handler;
mod history;
mod slab;
mod still;
mod variant;
mod weight;

use super::kernel::{Input, Kernel, Operation, Raised};
use super::network::Printed;
use super::settings::Settings;
use super::trace::{NO_NODE, TraceEvent, TraceEventKind};
use super::whereabouts::Place;
use super::{Guard, Judged, MachineOf, Members, Protocol, Seen, Setup};
use crate::check::{Checker, Linearization, Tags, Violation, Witness};
use crate::chunks::Chunked;
use crate::draw::Apart;
use crate::host::Host;
use crate::machine::Machine;
use crate::measure::Meter;
use crate::process::{
    BootError, Context, Effect, EffectOf, Inspection, Mark, NodeId, Process, RequestId, Stored,
    Wire, WriteId,
};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
pub use guests::Activity;
use guests::Guests;
use handler::guarded;
pub use history::ANSWER_BYTES_MAX;
use history::Volume;
use slab::Slab;

/// What a node has of its own on the typed side.
struct Member<P: Protocol> {
    process: Option<P::Process>,
    /// Its own parameters, if they differ from everyone else's.
    config: Option<Rc<<P::Process as Process>::Config>>,
    host: Host,
    records: Chunked<<P::Process as Process>::Record>,
    torn: bool,
    /// Timers by slot.
    timers: Vec<<P::Process as Process>::Timer>,
    /// Effects of a handler that have not left.
    fresh: Vec<EffectOf<P::Process>>,
    /// What it has marked among them is in the trace.
    told: bool,
    /// Effects that wait for the disk.
    held: Vec<EffectOf<P::Process>>,
    /// Places in the history of the requests given to this client, by their number.
    requests: Chunked<u32>,
    outstanding: u32,
}

impl<P: Protocol<Process: Clone>> Clone for Member<P> {
    fn clone(&self) -> Self {
        Member {
            process: self.process.clone(),
            config: self.config.clone(),
            host: self.host.clone(),
            records: self.records.clone(),
            torn: self.torn,
            timers: self.timers.clone(),
            fresh: self.fresh.clone(),
            told: self.told,
            held: self.held.clone(),
            requests: self.requests.clone(),
            outstanding: self.outstanding,
        }
    }
}

/// The typed side of a world.
pub struct Processes<P: Protocol> {
    pub(super) config: Rc<<P::Process as Process>::Config>,
    settings: Rc<Settings>,
    pub(super) meter: Meter,
    members: Vec<Member<P>>,
    payloads: Slab<<P::Process as Process>::Message>,
    commands: Chunked<<MachineOf<P> as Machine>::Command>,
    answers: Chunked<Option<<MachineOf<P> as Machine>::Answer>>,
    pub(super) history: Chunked<Operation>,
    volume: Volume,
    guests: Guests,
    fresh_value: u64,
    pub(super) check: P::Check,
    witness: Witness<MachineOf<P>>,
    tags: Tags<MachineOf<P>>,
    linearization: Linearization<MachineOf<P>>,
    /// What a check finds while it looks at the kernel; empty between steps.
    found: Vec<Violation>,
    judged: Judged,
    refused: u64,
    /// How to clone it, if that can be done.
    copy: fn(&Processes<P>) -> Option<Box<dyn Members>>,
    /// None where a protocol is trusted: what panics, panics.
    guard: Option<Guard>,
}

impl<P: Protocol<Process: Clone>> Clone for Processes<P> {
    fn clone(&self) -> Self {
        Processes {
            config: self.config.clone(),
            settings: self.settings.clone(),
            meter: self.meter.clone(),
            members: self.members.clone(),
            payloads: self.payloads.clone(),
            commands: self.commands.clone(),
            answers: self.answers.clone(),
            history: self.history.clone(),
            volume: self.volume,
            guests: self.guests.clone(),
            fresh_value: self.fresh_value,
            check: self.check.clone(),
            witness: self.witness.clone(),
            tags: self.tags.clone(),
            linearization: self.linearization.clone(),
            found: Vec::new(),
            judged: self.judged,
            refused: self.refused,
            copy: self.copy,
            guard: self.guard,
        }
    }
}

/// An effect whose message is hashed apart.
type Sent<'a, P> = Effect<
    &'a Apart<'a, <<P as Protocol>::Process as Process>::Message>,
    <<P as Protocol>::Process as Process>::Record,
    <<P as Protocol>::Process as Process>::Response,
    <<P as Protocol>::Process as Process>::Timer,
>;

impl<P: Protocol> Processes<P> {
    /// Nothing has started yet; a run of it goes back by its checkpoints.
    pub fn new(setup: &Setup) -> Processes<P>
    where
        P::Process: Clone,
    {
        Processes { copy: |cast| Some(Box::new(cast.clone())), ..Processes::unguarded(setup) }
    }

    /// The same for processes that cannot be cloned, or are not trusted: a run of it goes back
    /// by starting over.
    pub fn guest(setup: &Setup, guard: Guard) -> Processes<P> {
        Processes { guard: Some(guard), ..Processes::unguarded(setup) }
    }

    fn unguarded(setup: &Setup) -> Processes<P> {
        let member = |place| Member {
            process: None,
            config: None,
            host: Host::new(NodeId(place), setup.servers, 0),
            records: Chunked::default(),
            torn: false,
            timers: Vec::new(),
            fresh: Vec::new(),
            told: false,
            held: Vec::new(),
            requests: Chunked::default(),
            outstanding: 0,
        };
        Processes {
            config: Rc::new(P::config(setup)),
            settings: Rc::new(Settings { shared: setup.clone(), own: Vec::new() }),
            meter: Meter::default(),
            members: (0..setup.servers + setup.services + setup.clients).map(member).collect(),
            payloads: Slab::new(),
            commands: Chunked::default(),
            answers: Chunked::default(),
            history: Chunked::default(),
            volume: Volume::default(),
            guests: Guests::default(),
            fresh_value: 0,
            check: P::Check::new(setup.servers),
            witness: Witness::default(),
            tags: Tags::default(),
            linearization: Linearization::default(),
            found: Vec::new(),
            judged: Judged::default(),
            refused: 0,
            copy: |_| None,
            guard: None,
        }
    }

    /// A node's process; none while it is down.
    pub fn process(&self, node: NodeId) -> Option<&P::Process> {
        self.members.get(node.index())?.process.as_ref()
    }

    /// The protocol's checker.
    pub fn checker(&self) -> &P::Check {
        &self.check
    }

    /// Enters an operation in the history; the input by which its client hears of it.
    fn begin(
        &mut self,
        kernel: &mut Kernel,
        client: NodeId,
        command: <MachineOf<P> as Machine>::Command,
    ) -> Input {
        let member = &mut self.members[client.index()];
        let place = self.history.len() as u32;
        member.requests.push(place);
        member.outstanding += 1;
        let id = RequestId { client, number: member.requests.len() as u64 };
        self.history.push(Operation {
            id,
            invoked_us: kernel.now_us,
            returned_us: None,
            given_up: false,
            request: command.to_string(),
            answer: String::new(),
        });
        self.count_request(kernel, &command);
        if const { !P::DECLARATION.has_guests() } {
            self.tags.invoked(id, &command);
            self.witness.invoked(id);
        }
        self.commands.push(command);
        self.answers.push(None);
        kernel.raised.push((Raised::World(super::REQUEST), client));
        let event = TraceEvent { a: place, ..kernel.event(TraceEventKind::Request, client) };
        let event = kernel.emit(event);
        Input::Request { place, event }
    }

    /// A boot that nobody sees: what it would do is thrown away.
    fn rehearse(&self, kernel: &Kernel, id: NodeId) -> Result<P::Process, BootError> {
        let member = &self.members[id.index()];
        let node = kernel.node(id);
        let mut effects = Vec::new();
        let mut host = kernel.host(id);
        host.written = WriteId(member.records.len() as u64);
        host.compacted = WriteId(node.disk.compacted);
        let mut cx = Context::new(&mut host, &mut effects);
        let (rotten, first) = (&node.disk.rotten, node.disk.compacted as usize);
        let kept = (first as u64 + 1..).zip(member.records.iter_from(first));
        let mut disk = kept.map(|(place, record)| {
            if rotten.contains(&place) { Stored::Corrupt } else { Stored::Record(record) }
        });
        let mut booted = Err(BootError("the process panics when it reads this disk"));
        let config = member.config.as_ref().unwrap_or(&self.config);
        let mut call = || booted = P::Process::boot(&mut cx, config, &mut disk);
        match guarded(self.guard, &mut call) {
            Ok(()) => booted,
            Err(_) => Err(BootError("the process panics when it reads this disk")),
        }
    }

    /// Makes the disk ready to be booted from; whether its last record is torn. A process that
    /// starts in spite of a corrupt record cuts its log there.
    fn read_disk(&mut self, kernel: &mut Kernel, id: NodeId) -> Result<bool, BootError> {
        let torn = core::mem::take(&mut self.members[id.index()].torn);
        let Some(&first) = kernel.node(id).disk.rotten.iter().min() else { return Ok(torn) };
        self.rehearse(kernel, id)?;
        let disk = &mut kernel.node_mut(id).disk;
        disk.rotten.clear();
        disk.written = first - 1;
        disk.safe = disk.safe.min(disk.written);
        self.members[id.index()].records.truncate(disk.written as usize);
        Ok(false)
    }

    /// Any effect but a message.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn leave(&mut self, kernel: &mut Kernel, id: NodeId, effect: EffectOf<P::Process>) {
        kernel.digest(&effect);
        match effect {
            Effect::Write(record) => {
                self.members[id.index()].records.push(record);
                let writer = Some(kernel.cause);
                let disk = &mut kernel.node_mut(id).disk;
                disk.written += 1;
                disk.writers.0 = writer;
            }
            Effect::Compact { upto, at } => {
                let disk = &mut kernel.node_mut(id).disk;
                disk.compactions.push((at.0, upto.0));
                disk.compact();
                self.count_snapshot(kernel);
            }
            Effect::SetTimer(timer, deadline_us) => match self.slot(kernel, id, timer) {
                Some(slot) => kernel.set_timer(id, slot, deadline_us),
                None => self.halt(kernel, id, "more than 256 timers are set at once"),
            },
            Effect::CancelTimer(timer) => {
                if let Some(slot) = self.slot_of(id, timer) {
                    kernel.cancel_timer(id, slot);
                }
            }
            Effect::Reply { request, response, .. } => {
                self.returned(kernel, id, request, Some(response));
            }
            Effect::GiveUp(request) => self.returned(kernel, id, request, None),
            Effect::Applied { index, request } => {
                // All servers apply it, and only the first one says something new.
                let request = request.filter(|_| self.witness.awaits(index));
                let command = request.and_then(|id| self.place_of(id).map(|place| (id, place)));
                self.witness.applied(index, command, &self.commands);
            }
            Effect::Recovered(positions) => self.witness.recovered(positions),
            Effect::Mark(mark) if !self.members[id.index()].told => emit_mark(kernel, id, mark),
            Effect::Read { index, request } => {
                if let Some(command) = self.place_of(request).and_then(|at| self.commands.get(at)) {
                    self.witness.read(index, request, command);
                }
            }
            Effect::Placed { number, writer, request } => {
                if let Some(place) = self.place_of(request) {
                    self.tags.placed(request, (number, writer), place, &self.commands);
                }
            }
            Effect::StepClock(by_us) => kernel.set_wall(id, by_us, None),
            Effect::SlewClock { by_us, ppm } => kernel.set_wall(id, by_us, Some(ppm)),
            Effect::Send { .. } | Effect::Mark(_) | Effect::Exit(_) | Effect::Broken(_) => {}
        }
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn send(
        &mut self,
        kernel: &mut Kernel,
        from: NodeId,
        to: NodeId,
        message: <P::Process as Process>::Message,
        after: WriteId,
    ) {
        let content = Apart::new(&message);
        kernel.digest(&Sent::<P>::Send { to, message: &content, after });
        let hash = content.hash_value();
        let face = Printed {
            kind: message.kind(),
            epoch: message.epoch(),
            number: message.number(),
            bytes: message.bytes(),
        };
        if const { P::DECLARATION.has_guests() }
            && let Some(body) = P::body(&message)
        {
            self.guests.keep(kernel, body);
        }
        let handle = self.payloads.put(message);
        match kernel.send(from, to, handle, hash, face) {
            0 => self.free(handle),
            1 => {}
            _ => self.share(handle),
        }
    }

    /// The slot of a timer that the node has set since it started.
    pub(super) fn slot_of(&self, id: NodeId, timer: <P::Process as Process>::Timer) -> Option<u8> {
        let timers = &self.members.get(id.index())?.timers;
        timers.iter().position(|&known| known == timer).map(|place| place as u8)
    }

    /// The slot for a timer that is being set: its own, a new one, or, when there are as many as a
    /// slot's number can tell apart, that of a timer that is not set. None if all are.
    fn slot(
        &mut self,
        kernel: &Kernel,
        id: NodeId,
        timer: <P::Process as Process>::Timer,
    ) -> Option<u8> {
        if let Some(slot) = self.slot_of(id, timer) {
            return Some(slot);
        }
        let timers = &mut self.members[id.index()].timers;
        if let Ok(slot) = u8::try_from(timers.len()) {
            timers.push(timer);
            return Some(slot);
        }
        let free = kernel.node(id).timers.iter().position(|timer| !timer.armed)?;
        timers[free] = timer;
        u8::try_from(free).ok()
    }

    /// What is seen of a process, its arc as a timer's slot.
    fn with_slot(&self, id: NodeId, seen: Inspection<<P::Process as Process>::Timer>) -> Seen {
        let arc = seen.arc.and_then(|timer| self.slot_of(id, timer));
        let Inspection { votes, note, state, fields, .. } = seen;
        Inspection { arc, votes, note, state, fields }
    }

    /// What a message in flight carries.
    pub fn message(&self, payload: u32) -> Option<&<P::Process as Process>::Message> {
        self.payloads.get(payload)
    }

    /// Messages from one node to another that have not left, and what they wait for.
    pub(super) fn unsent(
        &self,
        from: NodeId,
        to: NodeId,
    ) -> impl Iterator<Item = (Place, &<P::Process as Process>::Message)> {
        let member = &self.members[from.index()];
        let held = member.held.iter().map(|effect| (Place::Disk, effect));
        let fresh = member.fresh.iter().map(|effect| (Place::Sender, effect));
        held.chain(fresh).filter_map(move |(place, effect)| match effect {
            Effect::Send { to: receiver, message, .. } if *receiver == to => Some((place, message)),
            _ => None,
        })
    }

    /// The place of an operation in the history.
    pub(super) fn place_of(&self, id: RequestId) -> Option<usize> {
        let number = usize::try_from(id.number.checked_sub(1)?).ok()?;
        let requests = &self.members.get(id.client.index())?.requests;
        requests.get(number).map(|&place| place as usize)
    }

    #[inline(never)]
    fn returned(
        &mut self,
        kernel: &mut Kernel,
        id: NodeId,
        request: RequestId,
        response: Option<<MachineOf<P> as Machine>::Answer>,
    ) {
        let Some(place) = self.place_of(request) else { return };
        let Some(operation) = self.history.get_mut(place) else { return };
        if operation.returned_us.is_some() || operation.given_up {
            return;
        }
        // Mostly the client says so itself.
        let client = &mut self.members[request.client.index()];
        client.outstanding = client.outstanding.saturating_sub(1);
        let Some(answer) = response else {
            operation.given_up = true;
            self.witness.given_up(request);
            if let Some(command) = self.commands.get(place) {
                self.tags.given_up(request, command);
            }
            kernel.raised.push((Raised::World(super::GIVE_UP), id));
            let event = TraceEvent { a: place as u32, ..kernel.event(TraceEventKind::GiveUp, id) };
            kernel.emit(event);
            return;
        };
        operation.returned_us = Some(kernel.now_us);
        let is_whole;
        (operation.answer, is_whole) = self.volume.keep_answer(answer.to_string());
        kernel.raised.push((Raised::World(super::ANSWER), id));
        let event = TraceEvent { a: place as u32, ..kernel.event(TraceEventKind::Answer, id) };
        kernel.emit(event);
        self.judged.answers += 1;
        self.refused += u64::from(MachineOf::<P>::is_refusal(&answer));
        if const { P::DECLARATION.has_guests() } {
            // Its own checker judges the history.
            return;
        }
        let machine = MachineOf::<P>::default();
        let command = self.commands.get(place);
        // A machine without state gives the same answer in every order.
        let is_stateless = size_of::<MachineOf<P>>() == 0;
        let by_itself =
            is_stateless && command.is_some_and(|it| machine.clone().apply(it) == answer);
        // The witness remembers each part that it fails to explain, so name one only if it matters.
        let needs_order = !is_stateless && const { Self::checks_linearizability() };
        let part = command.filter(|_| needs_order).map_or("", |command| machine.part(command));
        let by_order = self.witness.returned_in(part, request, &answer);
        let by_tags = self.tags.returned(request, &answer, place, &self.commands);
        let explained = by_order || by_tags || by_itself;
        if let Some(known) = self.answers.get_mut(place) {
            *known = Some(answer);
        }
        let is_open = !self.judged.unknown && !self.judged.violated;
        if !explained && is_open && const { Self::checks_linearizability() } {
            self.judge(kernel, id, place);
        }
        if !is_whole && let Some(known) = self.answers.get_mut(place) {
            *known = None;
        }
    }
}

fn emit_mark(kernel: &mut Kernel, id: NodeId, mark: Mark) {
    let (a, b) = (mark.epoch as u32, mark.index as u32);
    let peer = mark.peer.unwrap_or(NO_NODE);
    kernel.emit(TraceEvent {
        a,
        b,
        peer,
        sub: mark.event,
        ..kernel.event(TraceEventKind::Mark, id)
    });
}
