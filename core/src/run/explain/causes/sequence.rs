//! Puts the chosen steps into lanes, with the messages that brought them about and the outages and
//! operations that they begin or end.

use super::Failure;
use super::choice::Step;
use super::faults::Fault;
use crate::diagram::{CauseArrow, CauseSpan, CauseStep, Causes, Chip};
use crate::language::{Action, MessageName, shorten};
use crate::run::Run;
use crate::run::narration::Phrases;
use crate::world::jobs::Operations;
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// Beyond this number, a node gets a lane only if a step happens at it.
const LANES_MAX: usize = 5;
/// The most characters of an operation that its span shows.
const REQUEST_MAX: usize = 40;

struct Sequence<'a> {
    run: &'a Run,
    failure: &'a Failure,
    phrases: Phrases<'a>,
    /// The event of each step.
    events: Vec<Option<EventId>>,
    nodes: Vec<u16>,
    causes: Causes,
}

pub(super) fn of(run: &Run, failure: &Failure, steps: Vec<Step>, faults: &[Fault]) -> Causes {
    let revealed_at = || run.trace.get(failure.revealing?).map(|it| it.node);
    let last = failure.nodes.first().copied().filter(|node| node.index() < run.names().len());
    let last = last.or_else(|| revealed_at().filter(|_| !failure.nodes.is_empty()));
    let mut sequence = Sequence {
        run,
        failure,
        phrases: Phrases::new(run),
        events: steps.iter().map(|step| step.event).collect(),
        nodes: Vec::new(),
        causes: Causes::default(),
    };
    for node in steps.iter().filter_map(|step| step.node).chain(last) {
        sequence.nodes.extend(Some(node.0).filter(|node| !sequence.nodes.contains(node)));
    }
    sequence.causes.remark = remark(&steps, faults);
    for step in steps.iter().rev() {
        match (step.fault, step.event) {
            (Some(fault), Some(id)) => sequence.add_effects(id, fault),
            (None, Some(id)) => sequence.add_origin(id),
            _ => {}
        }
    }
    // The step that revealed it may have said too little to have a number.
    failure.revealing.into_iter().filter(|_| last.is_some()).for_each(|id| sequence.add_origin(id));
    let Sequence { mut causes, mut nodes, phrases, .. } = sequence;
    for Step { event, node, text, under, fault } in steps {
        let mut step = CauseStep::default();
        step.time_us = event.and_then(|id| run.trace.get(id)).map_or(0, |it| it.time_us);
        step.necessary_line = fault.filter(|it| it.is_necessary == Some(true)).map(|it| it.line);
        step.node = node.map(|it| it.0);
        (step.text, step.under) = phrases.with_roles((text, under));
        causes.steps.push(step);
    }
    let mut step = CauseStep::default();
    (step.time_us, step.node) = (failure.time_us, last.map(|it| it.0));
    (step.text, step.under) =
        phrases.with_roles((failure.title.clone(), failure.statement.clone()));
    causes.steps.push(step);
    nodes.order();
    causes.lanes = nodes.into_iter().map(|node| (node, phrases.role(node))).collect();
    causes
}

/// What the reader cannot see from the steps about the faults.
fn remark(steps: &[Step], faults: &[Fault]) -> String {
    let necessary = |fault: &&Fault| fault.is_necessary == Some(true);
    let shown = steps.iter().filter_map(|step| step.fault).filter(necessary).count();
    let untested = faults.iter().filter(|fault| fault.is_necessary.is_none()).count();
    match (faults.iter().filter(necessary).count() - shown, untested) {
        (_, 1..) if untested == faults.len() => "No fault could be tested by a replay.".into(),
        (_, 1..) => {
            format!("Only {} of {} faults were tested.", faults.len() - untested, faults.len())
        }
        (1, _) => "One more fault was necessary.".into(),
        (more @ 2.., _) => format!("{more} more faults were necessary."),
        _ if shown == 0 && !faults.is_empty() => "No single fault was necessary.".into(),
        _ => String::new(),
    }
}

impl Sequence<'_> {
    /// The place of the step that an event belongs to, or else the place between two steps.
    fn place(&self, id: EventId) -> u8 {
        let step_of = |id: EventId| self.run.start_of_step(id);
        let mut events = self.events.iter().chain([&self.failure.revealing]);
        let own = events.position(|it| it.map(step_of) == Some(step_of(id)));
        let between = || 2 * self.events.iter().filter(|it| **it < Some(id)).count();
        own.map_or_else(between, |step| 2 * step + 1) as u8
    }

    /// The place after the failure.
    fn end(&self) -> u8 {
        2 * self.events.len() as u8 + 2
    }

    /// Gives a node a lane if there is room, and says whether it has one.
    fn admits(&mut self, node: u16) -> bool {
        if !self.nodes.contains(&node) && self.nodes.len() < LANES_MAX {
            self.nodes.push(node);
        }
        self.nodes.contains(&node)
    }

    fn first_after(&self, id: EventId, is_it: impl Fn(&TraceEvent) -> bool) -> Option<EventId> {
        let mut later = self.run.trace.known(id + 1..self.failure.event);
        later.find(|(_, event)| is_it(event)).map(|(id, _)| id)
    }

    fn add_span(&mut self, node: Option<u16>, places: (u8, u8), chip: Chip) {
        if node.is_none_or(|node| self.admits(node)) {
            let mut span = CauseSpan::default();
            (span.node, span.places, span.chip) = (node, places, chip);
            self.causes.spans.extend(Some(span).filter(|span| !self.causes.spans.contains(span)));
        }
    }

    fn add_arrow(&mut self, send: EventId) {
        let Some(sent) = self.run.trace.get(send).filter(|it| it.node != it.peer) else { return };
        let receipt = self.first_after(send, |it| it.what == Kind::Receive && it.cause == send);
        self.add_arrow_to(send, &sent, receipt);
    }

    fn add_arrow_to(&mut self, send: EventId, sent: &TraceEvent, receipt: Option<EventId>) {
        let from = self.place(send);
        let mut arrow = CauseArrow::default();
        arrow.from = (sent.node.0, from);
        arrow.to = (sent.peer.0, receipt.map_or(from + 1, |id| self.place(id)));
        (arrow.label, arrow.is_lost) = (self.phrases.label(send), receipt.is_none());
        let is_new = !self.causes.arrows.contains(&arrow) && sent.node != sent.peer;
        if is_new && self.admits(sent.node.0) && self.admits(sent.peer.0) {
            self.causes.arrows.push(arrow);
        }
    }

    /// Adds the message that brought an event about, and the operation that the event ends.
    fn add_origin(&mut self, id: EventId) {
        let (run, start) = (self.run, self.run.start_of_step(id));
        if let Some(receipt) = run.trace.get(start).filter(|it| it.what == Kind::Receive)
            && let Some(sent) = run.trace.get(receipt.cause)
        {
            self.add_arrow_to(receipt.cause, &sent, Some(start));
        }
        let Some(event) = run.trace.get(id) else { return };
        let is_operation = matches!(event.what, Kind::Request | Kind::Answer | Kind::GiveUp);
        let is_request =
            |it: &(EventId, TraceEvent)| it.1.what == Kind::Request && it.1.a == event.a;
        if let Some(operation) = run.world().members.history().get(event.a as usize)
            && is_operation
            && let Some((request, _)) = run.trace.known(0..id + 1).find(is_request)
        {
            let text = shorten(&operation.request, REQUEST_MAX);
            let end = if event.what == Kind::Request { self.end() } else { self.place(id) };
            let chip =
                if event.what == Kind::Answer { Chip::held(text) } else { Chip::pending(text) };
            self.add_span(Some(event.node.0), (self.place(request), end), chip);
        }
    }

    /// Adds what a fault did: an outage, a partition, or the fate of a message.
    fn add_effects(&mut self, id: EventId, fault: &Fault) {
        if let Action::Fate(_, message) = &fault.action {
            return self.send_of(message).into_iter().for_each(|send| self.add_arrow(send));
        }
        for (effect_id, effect) in self.run.effects_of(id) {
            let (word, ends): (&str, &[Kind]) = match effect.what {
                Kind::Crash | Kind::Kill => ("down", &[Kind::Boot]),
                Kind::Pause | Kind::Suspend => ("paused", &[Kind::Resume, Kind::Crash, Kind::Kill]),
                Kind::Partition => ("partitioned", &[Kind::Heal, Kind::Partition]),
                _ => continue,
            };
            let node = Some(effect.node.0).filter(|_| effect.what != Kind::Partition);
            let is_end = |it: &TraceEvent| ends.contains(&it.what) && it.node == effect.node;
            let end = self.first_after(effect_id, is_end).map_or(self.end(), |id| self.place(id));
            self.add_span(node, (self.place(id), end), Chip::faulty(word));
        }
    }

    fn send_of(&self, message: &MessageName) -> Option<EventId> {
        let (kernel, kinds) = (&self.run.world().kernel, self.run.declaration().messages);
        let ends = (kernel.find(&message.link.from)?, kernel.find(&message.link.to)?);
        let kind = kinds.iter().position(|kind| kind.name == message.kind)? as u8;
        let wanted = (Kind::Send, ends, kind, message.count);
        let mut events = self.run.trace.known(0..self.failure.event);
        events.find(|(_, it)| (it.what, (it.node, it.peer), it.sub, it.c) == wanted).map(|it| it.0)
    }
}
