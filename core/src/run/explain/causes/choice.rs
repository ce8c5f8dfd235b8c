//! Collects the steps that the [rules](super::rules) choose, and puts them into words. Nothing is added
//! to fill the room.

use super::faults::Fault;
use super::fields::Fields;
use super::messages::Operations;
use super::parting::Parting;
use super::past::CausalPast;
use super::rules::RULES;
use super::{Failure, changes};
use crate::language::listed;
use crate::process::NodeId;
use crate::run::Run;
use crate::run::narration::Phrases;
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

pub(super) struct Step<'a> {
    /// Only a fault that applies from the start has none.
    pub event: Option<EventId>,
    pub node: Option<NodeId>,
    pub text: String,
    pub under: String,
    pub fault: Option<&'a Fault>,
}

/// What the rules know about a failure, and the steps that they have chosen so far.
pub(super) struct Chooser<'a> {
    pub run: &'a Run,
    pub failure: &'a Failure,
    pub past: &'a CausalPast,
    pub faults: &'a [Fault],
    pub phrases: Phrases<'a>,
    pub fields: Fields,
    pub operations: Operations<'a>,
    pub parting: Option<Parting>,
    pub steps: Vec<Step<'a>>,
}

/// The steps in order of time.
pub(super) fn choose<'a>(
    run: &'a Run,
    failure: &'a Failure,
    past: &'a CausalPast,
    faults: &'a [Fault],
) -> Vec<Step<'a>> {
    let mut chooser = Chooser {
        run,
        failure,
        past,
        faults,
        phrases: Phrases::new(run),
        fields: Fields::of(run, failure),
        operations: Operations::cited(run, failure),
        parting: run.parting_from_correct(failure.last_cause),
        steps: Vec::new(),
    };
    for (_, add_steps) in RULES.iter().filter(|(name, _)| *name != run.left_out_rule) {
        add_steps(&mut chooser);
    }
    super::requests::add(&mut chooser);
    chooser.steps.order_by_key(|step| step.event);
    chooser.merge_equal_reads();
    chooser.steps
}

impl<'a> Chooser<'a> {
    /// The step that an event belongs to. A message and the end of an operation stand by themselves.
    pub fn position(&self, id: EventId) -> Option<usize> {
        let row = |id: EventId| match self.run.trace.get(id) {
            Some(event) if matches!(event.what, Kind::Send | Kind::Answer | Kind::GiveUp) => id,
            _ => self.run.start_of_step(id),
        };
        let own = row(id);
        self.steps.iter().position(|it| it.event.map(row) == Some(own))
    }

    /// Adds an event with these sentences. If a line of the scenario made it, that is its fault.
    pub fn add_as(&mut self, id: EventId, text: String, under: String) {
        let Some(event) = self.run.trace.get(id).filter(|_| self.position(id).is_none()) else {
            return;
        };
        let node = Some(event.node).filter(|node| node.index() < self.run.names().len());
        let fault = self.fault_of(id, &event);
        let under = fault.map_or(under, |it| it.need.sentence().into());
        self.steps.push(Step { event: Some(id), node, text, under, fault });
    }

    pub fn fault_of(&self, id: EventId, event: &TraceEvent) -> Option<&'a Fault> {
        let is_effect = !matches!(event.what, Kind::Request | Kind::Receive);
        let is_its = |it: &&Fault| {
            it.shown_at == Some(id)
                || it.event == Some(id)
                || is_effect && it.event == Some(event.cause)
        };
        self.faults.iter().find(is_its)
    }

    /// Adds an event in its usual words.
    pub fn add(&mut self, id: EventId) {
        let Some(event) = self.run.trace.get(id) else { return };
        if let Some(fault) = self.fault_of(id, &event) {
            self.add_fault(fault);
        } else if let Some((text, _)) = self.phrases.event(id, &event) {
            self.add_as(
                id,
                self.place_of(&event) + &text,
                changes::of(self.run, id, &event) + &changes::unsynced(self.run, id),
            );
            self.run.receipt_before_sync(&event).into_iter().for_each(|(id, _)| self.add(id));
        }
    }

    /// An event without a caption has only its definition, which names no node. This goes before it.
    fn place_of(&self, event: &TraceEvent) -> String {
        let [node, peer] = [event.node, event.peer].map(|it| self.phrases.name(it.0));
        match peer {
            _ if event.what != Kind::Mark || self.phrases.is_narrated(event) => String::new(),
            "" => format!("At {node}: "),
            _ => format!("At {node}, for {peer}: "),
        }
    }

    /// Adds a step of code without captions, if it changes its node.
    pub fn add_if_it_changes(&mut self, id: EventId) {
        if self.run.trace.get(id).is_some_and(|it| !changes::of(self.run, id, &it).is_empty()) {
            self.add(id);
        }
    }

    /// Of the steps in a row in which the same read gets the same answer, the first stands for all.
    fn merge_equal_reads(&mut self) {
        let read_of = |step: &Step| {
            let end = self.run.trace.get(step.event?).filter(|it| it.what == Kind::Answer)?;
            let operation = self.run.world().members.history().get(end.a as usize)?;
            let kind = self.run.world().members.operation_data(end.a as usize)?.kind;
            let is_read = ["read", "get"].contains(&kind.name());
            is_read.then_some((&operation.request, &operation.answer))
        };
        let name = |step: &Step| step.node.map_or_default(|it| self.phrases.name(it.0));
        let mut steps = core::mem::take(&mut self.steps).into_iter().peekable();
        while let Some(mut step) = steps.next() {
            let mut others = Vec::new();
            let is_equal = |it: &Step| read_of(it).is_some() && read_of(it) == read_of(&step);
            while let Some(other) = steps.next_if(is_equal) {
                others.extend(Some(name(&other)).filter(|it| !others.contains(it)));
            }
            if !others.is_empty() {
                step.under = format!("The next read by {} returns the same.", listed(others));
            }
            self.steps.push(step);
        }
    }

    pub fn add_fault(&mut self, fault: &'a Fault) {
        if self.steps.iter().any(|it| it.fault.is_some_and(|it| core::ptr::eq(it, fault))) {
            return;
        }
        let node = fault.nodes.iter().find(|node| self.failure.nodes.contains(node));
        let node = node.or(fault.nodes.first()).copied();
        let shown = fault.shown_at.and_then(|id| Some((id, self.run.trace.get(id)?)));
        let text = self.phrases.fault(&fault.action, &fault.nodes, shown);
        let told = shown.filter(|it| it.1.what == Kind::Told);
        let changed = match (told, fault.event) {
            (Some((id, it)), _) => changes::of(self.run, id, &it),
            (_, line) => line.map_or_default(|id| changes::unsynced(self.run, id)),
        };
        let under = format!("{changed} {}", fault.need.sentence()).trim().into();
        let step = Step { event: fault.shown_at, node, text, under, fault: Some(fault) };
        match fault.shown_at.and_then(|id| self.position(id)) {
            Some(known) => self.steps[known].fault = self.steps[known].fault.or(Some(fault)),
            // The remark counts those that repeat another.
            None if self.steps.iter().any(|it| it.text == step.text && fault.is_of_message()) => {}
            None => self.steps.push(step),
        }
    }

    /// Whether an event's sentence says more than that the simulator has done its work.
    pub fn is_telling(&self, id: EventId) -> bool {
        self.run.trace.get(id).is_some_and(|event| match event.what {
            Kind::Mark => self.phrases.is_narrated(&event),
            // Messages are all there is to tell about users' own code.
            Kind::Receive => {
                !self.run.text_of(id).unwrap_or_default().is_empty()
                    || !self.phrases.has_narration()
            }
            Kind::Timer | Kind::Durable => !changes::of(self.run, id, &event).is_empty(),
            Kind::Request | Kind::Send => false,
            _ => true,
        })
    }

    /// The event that says most about the step that this one belongs to.
    pub fn most_telling(&self, id: EventId) -> EventId {
        let (run, start) = (self.run, self.run.start_of_step(id));
        let is_before = |(id, _): &(EventId, TraceEvent)| *id < self.failure.event;
        let effects = || run.effects_of(start).filter(is_before);
        let is_told =
            |it: &TraceEvent| self.phrases.is_narrated(it) && !run.declaration().has_guests();
        let other = match run.trace.get(id).map(|it| (it.what, it)) {
            Some((Kind::Answer | Kind::GiveUp | Kind::Request, _)) | None => return id,
            Some((Kind::Mark, event)) if self.phrases.is_narrated(&event) => return id,
            Some((Kind::Line, _)) => effects().find(|(_, it)| it.what == Kind::Request),
            Some((what, _)) => {
                let told = || effects().filter(|(_, it)| is_told(it)).last();
                let other = run.end_in_step(start).filter(is_before).or_else(told);
                if other.is_none() && what == Kind::Mark && !run.declaration().has_guests() {
                    return id;
                }
                other
            }
        };
        other.map_or(start, |it| it.0)
    }
}
