//! Chooses the steps that explain a failure: what its check cites, where a bug acted, what became of
//! the operations' messages, and the faults that were necessary. Nothing is added to fill the room.

use super::faults::{Fault, Need};
use super::fields::FieldHistory;
use super::past::CausalPast;
use super::{Failure, changes, instants, messages, values};
use crate::declare::{Bug, Field};
use crate::language::listed;
use crate::process::NodeId;
use crate::run::Run;
use crate::run::narration::Phrases;
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The most faults that are steps although no check cites them.
const FAULTS_MAX: usize = 5;
/// If more are necessary, most only shift the timing, so just this many are steps.
const LATEST_FAULTS: usize = 2;
/// The most of them that no replay has shown to be necessary.
const UNTESTED_MAX: usize = 2;

pub(super) struct Step<'a> {
    /// Only a fault that applies from the start has none.
    pub event: Option<EventId>,
    pub node: Option<NodeId>,
    pub text: String,
    pub under: String,
    pub fault: Option<&'a Fault>,
}

struct Chooser<'a> {
    run: &'a Run,
    failure: &'a Failure,
    faults: &'a [Fault],
    phrases: Phrases<'a>,
    fields: FieldHistory,
    steps: Vec<Step<'a>>,
}

/// The steps in order of time.
pub(super) fn choose<'a>(
    run: &'a Run,
    failure: &'a Failure,
    past: &CausalPast,
    faults: &'a [Fault],
) -> Vec<Step<'a>> {
    let mut chooser = Chooser {
        run,
        failure,
        faults,
        phrases: Phrases::new(run),
        fields: FieldHistory::of(run, failure),
        steps: Vec::new(),
    };
    for (id, sentence) in failure.told.iter().filter(|it| !it.1.is_empty()) {
        chooser.add_as(*id, sentence.clone(), String::new());
    }
    let parting = run.parting_from_correct(failure.last_cause);
    chooser.add_bug(past, parting.as_ref().map_or_default(|it| it.first_effect));
    let untold = failure.cited.iter().filter(|&&id| !failure.has_sentence_for(id));
    untold.for_each(|&id| chooser.add_cited(id));
    for id in instants::cited(run, &chooser.phrases, failure, past) {
        chooser.add_unless_needless(chooser.most_telling(id));
    }
    let operations = messages::Operations::cited(run, failure);
    for (id, sentence) in
        operations.fates(&chooser.phrases).into_iter().chain(operations.repeats(&chooser.phrases))
    {
        chooser.add_as(id, sentence, String::new());
    }
    for (id, sentence) in values::steps(run, failure, &operations, &chooser.phrases) {
        let arrival = run.trace.get(id).filter(|it| it.what == Kind::Receive);
        chooser.add_as(
            id,
            sentence,
            arrival.map(|it| changes::of(run, id, &it)).unwrap_or_default(),
        );
    }
    operations.replies().for_each(|(_, id, _)| chooser.add_if_it_changes(run.start_of_step(id)));
    let change =
        operations.last_server().and_then(|(node, during)| chooser.fields.latest(node, during));
    operations.outage().into_iter().chain(change).for_each(|id| chooser.add(id));
    let revealing = failure.revealing.map(|id| chooser.most_telling(id));
    revealing.filter(|&id| chooser.is_telling(id)).into_iter().for_each(|id| chooser.add(id));
    let rival = failure.revealing.and_then(|id| chooser.fields.rival_of(id));
    let earlier = failure.revealing.and_then(|id| chooser.fields.before(id));
    rival.or(earlier).into_iter().for_each(|id| chooser.add(id));
    // Where two nodes reach the same state, the cause is usually in those that have let them.
    for id in rival.into_iter().flat_map(|it| failure.revealing.into_iter().chain([it])) {
        let receipt = run.trace.get(id).filter(|it| it.what == Kind::Receive);
        receipt.into_iter().for_each(|it| chooser.add_if_it_changes(run.start_of_step(it.cause)));
    }
    chooser.add_faults();
    chooser.add_heal();
    if let Some((id, node)) = chooser.last_stop() {
        chooser.add_outage(id, node, past, !operations.is_empty());
    }
    chooser.add_named_nodes(past);
    parting.into_iter().for_each(|it| chooser.add_parting(it.event, it.bug));
    chooser.steps.order_by_key(|step| step.event);
    chooser.merge_equal_reads();
    chooser.steps
}

impl<'a> Chooser<'a> {
    /// The step that an event belongs to. A message and the end of an operation stand by themselves.
    fn position(&self, id: EventId) -> Option<usize> {
        let row = |id: EventId| match self.run.trace.get(id) {
            Some(event) if matches!(event.what, Kind::Send | Kind::Answer | Kind::GiveUp) => id,
            _ => self.run.start_of_step(id),
        };
        let own = row(id);
        self.steps.iter().position(|it| it.event.map(row) == Some(own))
    }

    /// Adds an event with these sentences. If a line of the scenario made it, that is its fault.
    fn add_as(&mut self, id: EventId, text: String, under: String) {
        let Some(event) = self.run.trace.get(id).filter(|_| self.position(id).is_none()) else {
            return;
        };
        let node = Some(event.node).filter(|node| node.index() < self.run.names().len());
        let fault = self.fault_of(id, &event);
        let under = fault.map_or(under, |it| it.need.sentence().into());
        self.steps.push(Step { event: Some(id), node, text, under, fault });
    }

    fn fault_of(&self, id: EventId, event: &TraceEvent) -> Option<&'a Fault> {
        let is_effect = !matches!(event.what, Kind::Request | Kind::Receive);
        let is_its = |it: &&Fault| {
            it.shown_at == Some(id)
                || it.event == Some(id)
                || is_effect && it.event == Some(event.cause)
        };
        self.faults.iter().find(is_its)
    }

    /// Adds an event in its usual words.
    fn add(&mut self, id: EventId) {
        let Some(event) = self.run.trace.get(id) else { return };
        if let Some(fault) = self.fault_of(id, &event) {
            self.add_fault(fault);
        } else if let Some((text, _)) = self.phrases.event(id, &event) {
            self.add_as(
                id,
                text,
                changes::of(self.run, id, &event) + &changes::unsynced(self.run, id),
            );
            self.run.receipt_before_sync(&event).into_iter().for_each(|(id, _)| self.add(id));
        }
    }

    /// Adds a step of code without captions, if it changes its node.
    fn add_if_it_changes(&mut self, id: EventId) {
        if self.run.trace.get(id).is_some_and(|it| !changes::of(self.run, id, &it).is_empty()) {
            self.add(id);
        }
    }

    /// Of the steps in a row in which the same read gets the same answer, the first stands for all.
    fn merge_equal_reads(&mut self) {
        let read_of = |step: &Step| {
            let end = self.run.trace.get(step.event?).filter(|it| it.what == Kind::Answer)?;
            let operation = self.run.world().members.history().get(end.a as usize)?;
            let is_read = matches!(operation.request.split(' ').next(), Some("read" | "get"));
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

    /// A protocol's explanation may blame a fault that a replay has shown to be needless.
    fn add_unless_needless(&mut self, id: EventId) {
        let fault = self.run.trace.get(id).and_then(|event| self.fault_of(id, &event));
        if fault.is_none_or(|it| it.need != Need::Needless) {
            self.add(id);
        }
    }

    /// One step stands for a whole operation.
    fn add_cited(&mut self, id: EventId) {
        let (run, id) = (self.run, self.most_telling(id));
        let end = run.trace.get(id).filter(|it| it.what == Kind::Request).and_then(|request| {
            let mut later = run.trace.known(id..self.failure.event);
            later
                .find(|(_, it)| matches!(it.what, Kind::Answer | Kind::GiveUp) && it.a == request.a)
        });
        self.add(end.map(|it| it.0).filter(|&end| end <= self.failure.last_cause).unwrap_or(id));
    }

    fn add_fault(&mut self, fault: &'a Fault) {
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

    fn add_faults(&mut self) {
        let is_at_step = |steps: &[Step], fault: &Fault| {
            fault.nodes.iter().any(|node| steps.iter().any(|it| it.node == Some(*node)))
        };
        let necessary = self.faults.iter().filter(|it| it.need == Need::Necessary).count();
        let most = if necessary > FAULTS_MAX { LATEST_FAULTS } else { FAULTS_MAX };
        let (mut added, mut untested) = (0, 0);
        for fault in self.faults.iter().filter(|it| !it.is_staged()) {
            let is_wanted = match fault.need {
                Need::Necessary => true,
                Need::Changes => fault.is_related && is_at_step(&self.steps, fault),
                Need::Untested => fault.is_related && untested < UNTESTED_MAX,
                Need::Needless => false,
            };
            let before = self.steps.len();
            if is_wanted && added < most {
                self.add_fault(fault);
            }
            if self.steps.len() > before {
                (added, untested) =
                    (added + 1, untested + usize::from(fault.need == Need::Untested));
            }
        }
    }

    /// Adds the end of a partition that is a step, if an operation or a message after it is one too.
    /// Otherwise the check would seem to demand agreement during the partition.
    fn add_heal(&mut self) {
        let own =
            self.steps.iter().filter_map(|it| Some((it.event?, self.run.trace.get(it.event?)?)));
        let with_effects = own.clone().flat_map(|it| self.run.effects_of(it.0).chain([it]));
        let split = with_effects.filter(|it| matches!(it.1.what, Kind::Partition | Kind::Cut));
        let arrivals = own.filter(|it| matches!(it.1.what, Kind::Answer | Kind::Receive));
        let answer = arrivals.map(|it| it.0).max();
        let Some((split, answer)) = split.map(|it| it.0).max().zip(answer).filter(|it| it.0 < it.1)
        else {
            return;
        };
        let is_of_network =
            |it: &TraceEvent| matches!(it.what, Kind::Partition | Kind::Cut | Kind::Heal);
        let last = self.run.trace.known(split..answer).filter(|it| is_of_network(&it.1)).last();
        last.filter(|it| it.1.what == Kind::Heal).into_iter().for_each(|it| self.add(it.0));
    }

    /// Adds the first thing that others did about a node while it was away. In code without captions,
    /// it adds what the node has lost in its restart and where that came from, unless a history says more.
    fn add_outage(&mut self, id: EventId, node: NodeId, past: &CausalPast, is_of_history: bool) {
        let mut later = self.run.trace.known(id..self.failure.last_cause);
        let end =
            later.find(|(_, it)| matches!(it.what, Kind::Boot | Kind::Resume) && it.node == node);
        let during = id..end.map_or(self.failure.last_cause, |it| it.0);
        let is_about = |(id, it): &&(EventId, TraceEvent)| {
            during.contains(id) && it.peer == node && self.phrases.is_narrated(it)
        };
        past.events.iter().rfind(is_about).into_iter().for_each(|it| self.add(it.0));
        if let Some((boot, event)) = end.filter(|it| it.1.what == Kind::Boot)
            && !is_of_history
            && !changes::of(self.run, boot, &event).is_empty()
        {
            let others = self.fields.around_loss(node, id..boot);
            others.into_iter().chain([boot]).for_each(|id| self.add(id));
        }
    }

    /// The latest event of a step that stops a node, with that node.
    fn last_stop(&self) -> Option<(EventId, NodeId)> {
        let own = self.steps.iter().filter_map(|it| it.event);
        let events = own.flat_map(|id| {
            self.run.effects_of(id).chain(self.run.trace.get(id).map(|it| (id, it)))
        });
        let stops = events.filter(|(_, it)| {
            matches!(it.what, Kind::Crash | Kind::Kill | Kind::Exit | Kind::Pause | Kind::Suspend)
        });
        stops.map(|(id, it)| (id, it.node)).max()
    }

    /// Adds the latest deed of each node that the explanation names and that no step has.
    fn add_named_nodes(&mut self, past: &CausalPast) {
        for node in instants::nodes_in(self.run, &self.failure.explanation) {
            let is_its = |it: &TraceEvent| it.node == node || it.peer == node;
            let mut shown = self.steps.iter().filter_map(|it| self.run.trace.get(it.event?));
            if !shown.any(|it| is_its(&it)) && self.steps.iter().all(|it| it.node != Some(node)) {
                let deed = past.events.iter().find(|(id, it)| is_its(it) && self.is_telling(*id));
                deed.into_iter().for_each(|it| self.add(it.0));
            }
        }
    }

    /// Whether an event's sentence says more than that the simulator has done its work.
    fn is_telling(&self, id: EventId) -> bool {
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
    fn most_telling(&self, id: EventId) -> EventId {
        let (run, start) = (self.run, self.run.start_of_step(id));
        let is_before = |(id, _): &(EventId, TraceEvent)| *id < self.failure.event;
        let effects = || run.effects_of(start).filter(is_before);
        let is_told =
            |it: &TraceEvent| self.phrases.is_narrated(it) && !run.declaration().has_guests();
        let other = match run.trace.get(id).map(|it| (it.what, it)) {
            Some((Kind::Answer | Kind::GiveUp | Kind::Request, _)) | None => return id,
            Some((Kind::Mark, event)) if self.phrases.is_narrated(&event) => return id,
            Some((Kind::Line, _)) => effects().find(|(_, it)| it.what == Kind::Request),
            _ => run
                .end_in_step(start)
                .filter(is_before)
                .or_else(|| effects().filter(|(_, it)| is_told(it)).last())
                .or_else(|| {
                    effects()
                        .find(|(_, it)| it.what == Kind::Mark && !run.declaration().has_guests())
                }),
        };
        other.map_or(start, |it| it.0)
    }

    /// How many of the evidence's keys, values and numbers an event names.
    fn shared_with_evidence(&self, event: &TraceEvent) -> usize {
        if event.what == Kind::Mark {
            let kind = self.run.declaration().events.get(usize::from(event.sub));
            let has = |field: Field| kind.is_some_and(|it| it.fields.contains(&field));
            let own =
                [(event.a, has(Field::Term) || has(Field::Value)), (event.b, has(Field::Index))];
            let is_named =
                |(it, has): &&(u32, bool)| *has && self.failure.numbers.contains(&u64::from(*it));
            return own.iter().filter(is_named).count();
        }
        let operation = self.run.world().members.operation_data(event.a as usize);
        let arguments = operation.iter().flat_map(|it| it.key.iter().chain(&it.values));
        arguments.filter(|word| self.failure.names.iter().any(|name| **name == ***word)).count()
    }

    /// Adds the event at which a bug acted, if the protocol's narration names any. It has no effect
    /// before `first_effect`. Of the others, it is the one that has most in common with the evidence, and
    /// then the latest.
    fn add_bug(&mut self, past: &CausalPast, first_effect: EventId) {
        let failure = self.failure;
        let fit = |(id, mark): &&(EventId, TraceEvent)| {
            let is_witness = [mark.node, mark.peer].iter().any(|it| failure.nodes.contains(it));
            let is_onset = Some(mark.time_us) == failure.onset_us;
            let shared = self.shared_with_evidence(mark);
            let is_cited = failure.cited.contains(id) && !failure.has_sentence_for(*id);
            let is_onset = is_onset && !failure.has_sentence_for(*id);
            (*id >= first_effect, is_cited, is_onset, shared + usize::from(is_witness), *id)
        };
        let marks = past.events.iter().filter(|(_, mark)| self.phrases.is_about_bug(mark));
        if let Some((id, mark)) = marks.max_by_key(fit)
            && let Some((text, under)) = self.phrases.event(*id, mark)
        {
            self.position(*id).into_iter().for_each(|known| _ = self.steps.remove(known));
            self.steps.push(Step {
                event: Some(*id),
                node: Some(mark.node),
                text,
                under,
                fault: None,
            });
        }
    }

    /// If no step shows the scenario's bug, adds the one at which the run parts from the correct one.
    fn add_parting(&mut self, id: EventId, bug: &Bug) {
        let is_bug = |it: &Step| {
            let event = it.event.and_then(|id| self.run.trace.get(id));
            !it.under.is_empty() && event.is_some_and(|it| self.phrases.is_about_bug(&it))
        };
        if self.steps.iter().any(is_bug) {
            return;
        }
        let id = self.most_telling(id);
        if self.position(id).is_none() {
            self.add(id);
        }
        if let Some(step) = self.position(id).map(|it| &mut self.steps[it]) {
            let sentence = format!(
                "Here the run first differs from one without the bug “{}”. What it does: {}",
                bug.name, bug.about
            );
            step.under = format!("{} {sentence}", step.under).trim().into();
        }
    }
}
