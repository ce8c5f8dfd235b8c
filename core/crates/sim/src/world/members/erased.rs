//! A [`Processes`] as the world sees it: the [`Members`] trait, in which no protocol's types appear.

use super::handler::guarded;
use super::{Processes, emit_mark, variant};
use crate::check::Judgement;
use crate::check::{Checker, Violation};
use crate::chunks::Chunked;
use crate::declare::Declaration;
use crate::diagram::{Chip, Diagram, History, Past, RequestTrace};
use crate::measure::Meter;
use crate::process::{BootError, Cells, Effect, NodeId, NodeStatus, Process, Stored, WriteId};
use crate::released::forward;
use crate::scenario::ast::{DiskFault, OperationCall, Scenario};
use crate::world::World;
use crate::world::kernel::{Input, Kernel, Operation};
use crate::world::scene::{Question, Reason, WhyNot, WorldView};
use crate::world::trace::{EventId, TraceEvent, TraceEventKind};
use crate::world::{Cause, Judged, MachineOf, Members, Protocol, Seen, Setup};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::any::Any;

impl<P: Protocol> Members for Processes<P> {
    fn copy(&self) -> Option<Box<dyn Members>> {
        (self.copy)(self)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }

    fn lean_on(&mut self, earlier: &dyn Members) {
        if let Some(earlier) = earlier.as_any().downcast_ref() {
            self.share_with(earlier);
        }
    }

    fn weight(&self, later: &dyn Members) -> usize {
        self.weight_beyond(later.as_any().downcast_ref())
    }

    fn declaration(&self) -> &'static Declaration {
        P::DECLARATION
    }

    fn prepare(&mut self, kernel: &mut Kernel, node: NodeId, terms: &[u64]) {
        let records = P::starting_log(terms);
        let disk = &mut kernel.node_mut(node).disk;
        disk.written = records.len() as u64;
        (disk.durable, disk.safe) = (disk.written, disk.written);
        self.members[node.index()].records = records.into_iter().collect();
    }

    fn boot(&mut self, kernel: &mut Kernel, id: NodeId) -> Result<(), BootError> {
        let node = kernel.node_mut(id);
        node.incarnation += 1;
        node.timers.clear();
        node.parting = "";
        node.disk.syncing = None;
        node.disk.session += 1;
        node.disk.failed = false;
        let incarnation = node.incarnation;
        kernel.digest(&(id, incarnation));
        let torn = self.read_disk(kernel, id)?;
        let disk = &mut kernel.node_mut(id).disk;
        disk.durable = disk.written;
        if !disk.has(DiskFault::Lies) {
            disk.safe = disk.written;
            disk.compact();
        }
        let first = disk.compacted as usize;
        let member = &mut self.members[id.index()];
        member.host = kernel.host(id);
        let mut refusal = Ok(());
        let outcome = guarded(self.guard, &mut || {
            let tail = torn.then_some(Stored::Torn);
            let mut disk = member.records.iter_from(first).map(Stored::Record).chain(tail);
            let cx = &mut kernel.context(&mut member.host, &mut member.fresh, &mut self.meter);
            match P::Process::boot(cx, member.config.as_ref().unwrap_or(&self.config), &mut disk) {
                Ok(booted) => member.process = Some(booted),
                Err(why) => refusal = Err(why),
            }
        });
        self.review(kernel, id, outcome);
        let (a, b) = (incarnation, u32::from(torn));
        let event = TraceEvent { a, b, ..kernel.event(TraceEventKind::Boot, id) };
        kernel.cause = kernel.emit(event);
        if const { P::DECLARATION.has_guests() } {
            self.follow_guest(kernel, id);
        }
        let member = &self.members[id.index()];
        if let Some(process) = &member.process {
            self.check.booted(id, process, &member.records);
        }
        self.checked_guarded(kernel, id);
        refusal
    }

    fn handle(&mut self, kernel: &mut Kernel, id: NodeId, input: &Input) {
        if self.guard.is_some() {
            self.handle_guarded(kernel, id, input);
        } else {
            self.dispatch(kernel, id, input);
            if const { P::DECLARATION.has_guests() } {
                self.follow_guest(kernel, id);
            }
            self.review(kernel, id, Ok(()));
            self.checked(kernel, id);
        }
        if let Input::Message { payload, .. } = *input {
            self.payloads.free(payload);
        }
    }

    fn tell(&mut self, kernel: &mut Kernel, id: NodeId) {
        let member = &mut self.members[id.index()];
        if core::mem::replace(&mut member.told, true) {
            return;
        }
        for effect in &member.fresh {
            if let Effect::Mark(mark) = effect {
                emit_mark(kernel, id, *mark);
            }
        }
    }

    fn release(&mut self, kernel: &mut Kernel, id: NodeId) {
        let mut effects = core::mem::take(&mut self.members[id.index()].fresh);
        let durable = kernel.node(id).disk.durable;
        for effect in effects.drain(..) {
            match effect {
                _ if effect.after().0 > durable => self.members[id.index()].held.push(effect),
                Effect::Send { to, message, after } => self.send(kernel, id, to, message, after),
                _ => self.leave(kernel, id, effect),
            }
        }
        let member = &mut self.members[id.index()];
        // What stood in for it has never had an item: to drop it would only cost a call.
        core::mem::forget(core::mem::replace(&mut member.fresh, effects));
        self.check.released(id, &member.records, kernel, &mut self.found);
        self.report(kernel);
        kernel.start_sync(id);
    }

    fn end(&mut self, kernel: &mut Kernel, id: NodeId, keep: u64, torn: bool) {
        let member = &mut self.members[id.index()];
        member.process = None;
        self.meter.stopped(id, kernel.now_us);
        kernel.node_mut(id).face = None;
        member.fresh.clear();
        member.held.clear();
        member.timers.clear();
        member.outstanding = 0;
        let disk = &mut kernel.node_mut(id).disk;
        disk.written = disk.safe + keep;
        // What a failed sync should have stored was never there; behind it something may be.
        while disk.written > disk.safe && disk.holes.contains(&disk.written) {
            disk.written -= 1;
        }
        let written = disk.written;
        disk.compactions.retain(|(at, _)| *at <= written);
        disk.durable = disk.durable.min(written);
        disk.rotten.append(&mut disk.holes);
        disk.rotten.retain(|&record| record <= written);
        member.records.truncate(written as usize);
        member.torn = torn;
        self.check.ended(id, &member.records);
        while let Some(input) = kernel.node_mut(id).inbox.pop_front() {
            if let Input::Message { payload, .. } = input {
                self.payloads.free(payload);
            }
        }
    }

    fn wipe(&mut self, id: NodeId) {
        let member = &mut self.members[id.index()];
        member.records.truncate(0);
        member.torn = false;
        self.check.ended(id, &member.records);
    }

    fn free(&mut self, payload: u32) {
        self.payloads.free(payload);
    }

    fn request(
        &mut self,
        kernel: &mut Kernel,
        client: NodeId,
        call: &OperationCall,
    ) -> Option<Input> {
        self.fresh_value += 1;
        let command = P::request(call, self.fresh_value)?;
        Some(self.begin(kernel, client, command))
    }

    fn spelled(&self, place: u32) -> Option<OperationCall> {
        let place = place as usize;
        let mut words = self.history.get(place)?.request.split(' ').map(ToString::to_string);
        let call = OperationCall { name: words.next()?, arguments: words.collect() };
        // No value is drawn as 0.
        (P::request(&call, 0).as_ref() == self.commands.get(place)).then_some(call)
    }

    fn patience(&self, node: NodeId) -> Option<u8> {
        self.slot_of(node, forward::election_timer::<P>()?)
    }

    fn timer(&self, node: NodeId, slot: u8) -> Option<u64> {
        let timers = &self.members[node.index()].timers;
        timers.get(usize::from(slot)).map(variant::variant_of)
    }

    fn face(&self, node: NodeId) -> Option<NodeStatus> {
        self.members[node.index()].process.as_ref().map(forward::status)
    }

    fn inspect(&self, node: NodeId) -> Option<Seen> {
        let process = self.members[node.index()].process.as_ref()?;
        Some(self.with_slot(node, process.inspect()))
    }

    fn glance(&self, node: NodeId) -> Option<Seen> {
        let process = self.members[node.index()].process.as_ref()?;
        Some(self.with_slot(node, forward::summary(process)))
    }

    fn cells(&self, node: NodeId, most: usize) -> Option<Cells> {
        Some(self.members[node.index()].process.as_ref()?.cells(most))
    }

    fn remains(&self, kernel: &Kernel, id: NodeId, most: usize) -> Cells {
        let process = self.rehearse(kernel, id);
        process.map_or(Cells::default(), |process| process.cells(most))
    }

    fn suffices(&self, servers: u16, up: &[NodeId]) -> bool {
        P::suffices(&self.config, servers, up)
    }

    fn history(&self) -> &Chunked<Operation> {
        &self.history
    }

    fn outstanding(&self, client: NodeId) -> u32 {
        self.members[client.index()].outstanding
    }

    fn share(&mut self, payload: u32) {
        self.payloads.share(payload);
    }

    fn can_commit(&self, leader: NodeId, servers: u16, reached: &[NodeId]) -> bool {
        let reached = reached.iter().filter_map(|&id| Some((id, self.process(id)?)));
        let reached: Vec<(NodeId, &P::Process)> = reached.collect();
        self.process(leader).is_none_or(|process| P::can_commit(process, servers, &reached))
    }

    fn committed(&self) -> u64 {
        self.check.committed()
    }

    fn judged(&self) -> Judged {
        self.judged
    }

    fn refused(&self) -> u64 {
        self.refused
    }

    fn search(&self, budget: u64) -> crate::check::Verdict {
        let (history, commands) = (&self.history, &self.commands);
        crate::check::search::<MachineOf<P>>(history, commands, &self.answers, None, budget)
    }

    fn explain(&self, violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        P::explain(violation, trace, names)
    }

    fn why_not(&self, kernel: &Kernel, trace: &[TraceEvent], question: Question) -> Vec<Reason> {
        P::why_not(&WorldView::new(self, kernel, trace), question)
    }

    fn waits(&self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<WhyNot> {
        P::waits(&WorldView::new(self, kernel, trace))
    }

    fn diagram(&self, world: &World, trace: &[TraceEvent], now_us: u64, past: &Past) -> Diagram {
        let (view, violations) = (WorldView::new(self, &world.kernel, trace), world.violations());
        P::diagram(&WorldView { now_us, violations, ..view }, past)
    }

    fn observe(
        &self,
        world: &World,
        trace: &[TraceEvent],
        node: NodeId,
        events: &[TraceEvent],
        history: &mut History,
    ) {
        let (view, violations) = (WorldView::new(self, &world.kernel, trace), world.violations());
        P::observe(&WorldView { violations, ..view }, node, events, history);
    }

    fn label(&self, payload: u32) -> Option<Chip> {
        P::label(self.payloads.get(payload)?)
    }

    fn configure(&mut self, node: NodeId, setup: &Setup) {
        self.members[node.index()].config = Some(Rc::new(P::config(setup)));
        Rc::make_mut(&mut self.settings).configure(node, setup.clone());
    }

    fn set_parameter(&mut self, node: Option<NodeId>, parameter: usize, value: (u64, u64)) {
        Rc::make_mut(&mut self.settings).change(node, parameter, value);
        self.config = Rc::new(P::config(&self.settings.shared));
        for (node, setup) in &self.settings.own {
            self.members[node.index()].config = Some(Rc::new(P::config(setup)));
        }
    }

    fn parameters(&self, node: Option<NodeId>) -> &[(u64, u64)] {
        &self.settings.of(node).parameters
    }

    fn undecided(&self, check: u8) -> Option<String> {
        self.check.undecided(check)
    }

    fn applies(&self, check: u8) -> bool {
        self.check.applies(check)
    }

    fn judgement(&self, world: &World, check: u8, now_us: u64) -> Judgement {
        let (view, violations) = (WorldView::new(self, &world.kernel, &[]), world.violations());
        P::judgement(&WorldView { now_us, violations, ..view }, check)
    }

    fn final_judgement(
        &self,
        world: &World,
        check: u8,
        now_us: u64,
    ) -> Result<Judgement, Violation> {
        let (view, violations) = (WorldView::new(self, &world.kernel, &[]), world.violations());
        P::final_judgement(&WorldView { now_us, violations, ..view }, check)
    }

    fn load(&mut self, scenario: &Scenario, kernel: &mut Kernel) {
        if let Some(config) = Rc::get_mut(&mut self.config) {
            P::load(config, scenario, kernel);
        }
    }

    fn text_of(&self, event: EventId) -> Option<&str> {
        if const { P::DECLARATION.has_guests() } { self.guests.text(event) } else { None }
    }

    fn meter(&self) -> Option<&Meter> {
        self.meter.is_used().then_some(&self.meter)
    }

    fn traces(&self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<RequestTrace> {
        P::traces(&WorldView::new(self, kernel, trace))
    }

    fn refuse_connection(&mut self, kernel: &mut Kernel, from: NodeId, to: NodeId, payload: u32) {
        if let Some(refusal) = self.payloads.get(payload).and_then(P::connection_refused) {
            self.send(kernel, to, from, refusal, WriteId::NONE);
        }
    }

    fn relies_on(&self, node: NodeId) -> Vec<NodeId> {
        self.process(node).map_or(Vec::new(), P::relies_on)
    }

    fn ignores_order(&self, node: NodeId, order: u8, arguments: &[u64]) -> Option<&'static str> {
        P::ignores_command(self.process(node)?, order, arguments)
    }

    fn overrules(
        &self,
        node: Option<NodeId>,
        servers: u16,
        parameter: &str,
    ) -> Option<(u64, &'static str)> {
        let own = node.and_then(|node| self.members[node.index()].config.as_ref());
        P::overrules(own.unwrap_or(&self.config), servers, parameter)
    }

    fn understands(&self, call: &OperationCall) -> bool {
        P::request(call, 1).is_some()
    }

    fn is_abridged(&self, place: usize) -> bool {
        let returned = self.history.get(place).is_some_and(|it| it.returned_us.is_some());
        returned && self.answers.get(place).is_some_and(Option::is_none)
    }
}
