//! Chooses the steps that explain a failure. In order of preference they are: the faults that were
//! necessary, where the bug acted, the step that revealed the failure, what the checker cites,
//! events in the causal past that name what the evidence names, and the chain of messages that led there.

use super::Failure;
use super::faults::Fault;
use super::past::CausalPast;
use crate::declare::Field;
use crate::language::Action;
use crate::process::NodeId;
use crate::run::Run;
use crate::run::narration::Phrases;
use crate::world::jobs::Operations;
use crate::world::{EventId, TraceEvent, TraceEventKind};
use alloc::string::String;
use alloc::vec::Vec;
use core::mem::discriminant;
use happens_before_primitives::order::CompactSort;

/// The most steps before the failure itself.
const STEPS_MAX: usize = 5;
/// Events that are only related are added until there are this many steps, and a timer or a receipt
/// only if there are fewer than this many.
const STEPS_WANTED: usize = 4;
const STEPS_MIN: usize = 2;
/// This many faults come before the evidence.
const FIRST_FAULTS: usize = 2;
/// The chain of messages is followed through no more events than this.
const CHAIN_MAX: usize = 8;

pub(super) const NECESSARY: &str = "Without this, the violation does not happen.";

pub(super) struct Step<'a> {
    /// Only a fault that applies from the start has none.
    pub event: Option<EventId>,
    pub node: Option<NodeId>,
    pub text: String,
    pub under: String,
    pub fault: Option<&'a Fault>,
}

/// How much an event's sentence tells the reader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Interest {
    /// The simulator's machinery, such as a timer or a receipt.
    Low,
    /// One of the protocol's events that has no caption.
    Some,
    /// An event with a caption, a client's operation, or a restart.
    High,
}

struct Chooser<'a> {
    run: &'a Run,
    failure: &'a Failure,
    faults: &'a [Fault],
    phrases: Phrases<'a>,
    steps: Vec<Step<'a>>,
}

/// The steps in order of time.
pub(super) fn choose<'a>(
    run: &'a Run,
    failure: &'a Failure,
    past: &CausalPast,
    faults: &'a [Fault],
) -> Vec<Step<'a>> {
    let mut chooser =
        Chooser { run, failure, faults, phrases: Phrases::new(run), steps: Vec::new() };
    let is_shown = |fault: &&Fault| fault.is_necessary.unwrap_or(fault.is_related);
    let (proved, untested): (Vec<&Fault>, Vec<&Fault>) =
        faults.iter().filter(is_shown).partition(|fault| fault.is_necessary.is_some());
    // A forced timeout only sets the stage.
    let first =
        proved.iter().chain(&untested).filter(|it| !matches!(it.action, Action::Timeout(_)));
    first.for_each(|fault| chooser.add_other_fault(fault, FIRST_FAULTS));
    let bug = chooser.bug(past);
    let onset = past.events.iter().rfind(|(_, it)| Some(it.time_us) == failure.onset_us);
    let cited = || failure.cited.iter().rev().copied().chain(onset.map(|it| it.0));
    for id in bug.into_iter().chain(failure.revealing).chain(cited()) {
        chooser.add(id, STEPS_MAX, Interest::High);
    }
    proved.iter().for_each(|fault| chooser.add_other_fault(fault, STEPS_MAX));
    chooser.add_related(past, |chooser, event| chooser.shared_with_evidence(event) > 0);
    cited().for_each(|id| chooser.add(id, STEPS_WANTED, Interest::Some));
    chooser.follow_chain();
    chooser.add_related(past, |_, event| {
        failure.nodes.is_empty() || failure.nodes.contains(&event.node)
    });
    failure.revealing.into_iter().for_each(|id| chooser.add(id, STEPS_MIN, Interest::Low));
    chooser.steps.order_by_key(|step| step.event);
    chooser.steps
}

impl<'a> Chooser<'a> {
    fn push(&mut self, step: Step<'a>) {
        let step_of = |step: &Step| step.event.map(|id| self.run.start_of_step(id));
        let is_same = |it: &Step| it.event.is_some() && step_of(it) == step_of(&step);
        if self.steps.len() < STEPS_MAX && !self.steps.iter().any(is_same) {
            self.steps.push(step);
        }
    }

    fn add_fault(&mut self, fault: &'a Fault) {
        if self.steps.iter().any(|it| it.fault.is_some_and(|it| core::ptr::eq(it, fault))) {
            return;
        }
        let text = self.phrases.action(&fault.action, &fault.nodes);
        let under = match fault.is_necessary {
            Some(true) => NECESSARY,
            _ => "",
        };
        let node = fault.nodes.iter().find(|node| self.failure.nodes.contains(node));
        let node = node.or(fault.nodes.first()).copied();
        self.push(Step { event: fault.event, node, text, under: under.into(), fault: Some(fault) });
    }

    /// Adds a fault if there are fewer steps than `most`. It stands for all of its kind at its instant,
    /// and no kind takes up all the steps.
    fn add_other_fault(&mut self, fault: &'a Fault, most: usize) {
        let time_of = |fault: &Fault| Some(self.run.trace.get(fault.event?)?.time_us);
        let known = self.steps.iter().filter_map(|it| it.fault);
        let alike: Vec<_> =
            known.filter(|it| discriminant(&it.action) == discriminant(&fault.action)).collect();
        let is_new =
            alike.len() < FIRST_FAULTS && alike.iter().all(|it| time_of(it) != time_of(fault));
        if self.steps.len() < most && is_new {
            self.add_fault(fault);
        }
    }

    fn interest(&self, event: &TraceEvent) -> Interest {
        use TraceEventKind::{Durable, Mark, Receive, Send, Timer};
        match event.what {
            Mark if !self.phrases.is_narrated(event) => Interest::Some,
            // Messages are all there is to tell about a protocol without captions.
            Receive | Send if !self.phrases.has_narration() => Interest::High,
            Receive | Send | Timer | Durable => Interest::Low,
            _ => Interest::High,
        }
    }

    /// Adds an event, or else the one that says most about its step, if there are fewer steps than
    /// `most` and it is interesting enough.
    fn add(&mut self, id: EventId, most: usize, least: Interest) {
        let run = self.run;
        let Some(event) = run.trace.get(id).filter(|_| self.steps.len() < most) else { return };
        let by_line = |it: &&Fault| it.event == Some(id) || it.event == Some(event.cause);
        if let Some(fault) = self.faults.iter().find(by_line) {
            return self.add_fault(fault);
        }
        let (id, event) = self.most_telling(id, event);
        if self.interest(&event) >= least
            && let Some((text, under)) = self.phrases.event(id, &event)
            && self.steps.iter().all(|it| it.text != text || self.phrases.is_about_bug(&event))
        {
            let node = Some(event.node).filter(|node| node.index() < run.names().len());
            self.push(Step { event: Some(id), node, text, under, fault: None });
        }
    }

    /// How many of the evidence's keys, values and numbers an event names.
    fn shared_with_evidence(&self, event: &TraceEvent) -> usize {
        if event.what == TraceEventKind::Mark {
            let fields = self
                .run
                .declaration()
                .events
                .get(usize::from(event.sub))
                .map_or(&[][..], |it| it.fields);
            let has = |field: Field| fields.contains(&field);
            let own =
                [(event.a, has(Field::Term) || has(Field::Value)), (event.b, has(Field::Index))];
            return own
                .iter()
                .filter(|(it, has)| *has && self.failure.numbers.contains(&u64::from(*it)))
                .count();
        }
        let operation = self.run.world().members.operation_data(event.a as usize);
        let arguments = operation.iter().flat_map(|it| it.key.iter().chain(&it.values));
        arguments.filter(|word| self.failure.names.iter().any(|name| **name == ***word)).count()
    }

    /// Adds the latest events of the causal past that pass a test. Of the protocol's own, it takes
    /// one of each kind.
    fn add_related(&mut self, past: &CausalPast, is_related: impl Fn(&Self, &TraceEvent) -> bool) {
        for (id, event) in &past.events {
            if self.steps.len() < STEPS_WANTED && is_related(self, event) && self.is_new(event) {
                self.add(*id, STEPS_WANTED, Interest::High);
            }
        }
    }

    fn most_telling(&self, id: EventId, event: TraceEvent) -> (EventId, TraceEvent) {
        use TraceEventKind::{Answer, GiveUp, Line, Mark, Request};
        let is_before = |(id, _): &(EventId, TraceEvent)| *id < self.failure.event;
        let effects = || self.run.effects_of(self.run.start_of_step(id)).filter(is_before);
        let other = match event.what {
            Answer | GiveUp => None,
            Mark if self.phrases.is_narrated(&event) => None,
            // One step stands for a whole operation.
            Request => (self.run.trace.known(id..self.failure.event))
                .find(|(_, it)| matches!(it.what, Answer | GiveUp) && it.a == event.a),
            Line => effects().find(|(_, it)| it.what == Request),
            _ => effects()
                .find(|(_, it)| it.what == Answer)
                .or_else(|| effects().filter(|(_, it)| self.phrases.is_narrated(it)).last()),
        };
        other.unwrap_or((id, event))
    }

    /// The event at which a bug acted, if the protocol's narration names any. Of several, it is the
    /// one that has most in common with the evidence, and then the latest.
    fn bug(&self, past: &CausalPast) -> Option<EventId> {
        let failure = self.failure;
        let fit = |(id, mark): &&(EventId, TraceEvent)| {
            let is_witness = [mark.node, mark.peer].iter().any(|it| failure.nodes.contains(it));
            let is_onset = Some(mark.time_us) == failure.onset_us;
            let shared = self.shared_with_evidence(mark);
            (failure.cited.contains(id), is_onset, shared + usize::from(is_witness), *id)
        };
        let marks = past.events.iter().filter(|(_, mark)| self.phrases.is_about_bug(mark));
        marks.max_by_key(fit).map(|(id, _)| *id)
    }

    /// Whether an event is not one of the protocol's own of which there is a step already.
    fn is_new(&self, event: &TraceEvent) -> bool {
        let mut known = self.steps.iter().filter_map(|step| self.run.trace.get(step.event?));
        event.what != TraceEventKind::Mark
            || !known.any(|it| (it.what, it.sub) == (event.what, event.sub))
    }

    /// Goes back from the revealing step to what caused it, and so on.
    fn follow_chain(&mut self) {
        let run = self.run;
        let cause = |id: &EventId| Some(run.start_of_step(run.trace.get(*id)?.cause));
        for id in core::iter::successors(self.failure.revealing, cause).take(CHAIN_MAX) {
            if run.trace.get(id).is_some_and(|event| self.is_new(&self.most_telling(id, event).1)) {
                self.add(id, STEPS_WANTED, Interest::High);
            }
        }
    }
}
