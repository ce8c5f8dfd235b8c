//! "How it happened": derives the few events that led to a violation, for any protocol.
//!
//! [`faults`] finds out by replay which faults were necessary, and the [`rules`] choose the steps.
//! Nothing is computed until somebody draws the violation.
//! A design has too many requests for that choice, and tells the [`history`] of the key itself.

pub(super) mod changes;
mod choice;
mod faults;
mod fields;
mod history;
mod instants;
mod messages;
mod parting;
mod past;
mod places;
mod requests;
mod rules;
mod values;

use crate::check::Violation;
use crate::diagram::{CauseStep, Causes};
use crate::language::{Scenario, shorten};
use crate::process::NodeId;
use crate::run::Run;
use crate::run::build;
use crate::run::narration::Phrases;
use crate::world::{EventId, Halt};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::OnceCell;
use faults::Need;

/// All replays for one violation together take no more steps than this, and users' programs do no
/// more work.
const REPLAY_STEPS_MAX: u64 = 400_000;
const REPLAY_GUEST_WORK_MAX: u64 = 300_000_000;
/// The most characters of the violation's own sentence that its step quotes.
const STATEMENT_MAX: usize = 160;

/// The causes, and the number of events that must have happened for them to be shown.
pub(in crate::run) type CauseCache = OnceCell<(EventId, Causes)>;

/// Plays a scenario that lacks a fault, and says what that shows about the fault.
type Recurs<'a> = &'a mut dyn FnMut(&Scenario) -> Need;

/// What is to be explained.
struct Failure {
    title: String,
    statement: String,
    time_us: u64,
    /// Only events with a lower ID can have caused it.
    event: EventId,
    /// The last event that has a part in it. A check of a history fails long after that.
    last_cause: EventId,
    /// The sentences that may cite instants and nodes.
    explanation: String,
    /// The checker's own sentences for some of the events that it cites.
    told: Vec<(EventId, String)>,
    /// The nodes concerned. The first is where it is shown.
    nodes: Vec<NodeId>,
    /// The events that the checker cites.
    cited: Vec<EventId>,
    /// The event whose step revealed it.
    revealing: Option<EventId>,
    /// When things began to go wrong, according to the protocol.
    onset_us: Option<u64>,
    /// The evidence's keys and values.
    names: Vec<String>,
    /// The indexes, epochs and other numbers that it names.
    numbers: Vec<u64>,
}

impl Failure {
    /// Whether the checker has said what this event means.
    fn has_sentence_for(&self, event: EventId) -> bool {
        self.told.iter().any(|(id, sentence)| *id == event && !sentence.is_empty())
    }
}

fn first_sentence(statement: &str) -> String {
    shorten(statement.find(". ").map_or(statement, |end| &statement[..=end]), STATEMENT_MAX)
}

impl Run {
    /// The few events that led to the first violation. There are none before the cursor reaches it.
    ///
    /// The first call replays the scenario without each of its faults in turn, within a fixed budget
    /// of steps. A fault is called necessary only if such a replay has no violation of that check.
    ///
    /// ```
    /// use happens_before::catalogue::CATALOGUE;
    /// use happens_before::run::Run;
    ///
    /// let scenario = CATALOGUE.iter().find(|it| it.name == "ack-before-work").expect("it exists");
    /// let mut run = Run::new(scenario.text).expect("a valid scenario");
    /// assert!(run.causes().is_none());
    /// run.finish();
    /// let steps = &run.causes().expect("it has a violation").steps;
    /// assert!(steps.iter().any(|it| it.text.contains("crashes") && it.necessary_line.is_some()));
    /// ```
    pub fn causes(&self) -> Option<&Causes> {
        let (due, causes) = match (self.causes.get(), self.violations().first()) {
            (Some(known), _) => known,
            (None, Some(violation)) => {
                self.causes.get_or_init(|| (violation.event + 1, self.causes_of(violation)))
            }
            (None, None) => return None,
        };
        (*due <= self.event_count()).then_some(causes)
    }

    /// The names of the rules that choose the steps of [`causes`](Run::causes).
    #[doc(hidden)]
    pub fn step_rules() -> impl Iterator<Item = &'static str> {
        rules::RULES.iter().map(|(name, _)| *name)
    }

    /// From now on, chooses the steps without this one of the rules, to measure what it adds.
    #[doc(hidden)]
    pub fn leave_out_rule(&mut self, name: &'static str) {
        self.left_out_rule = name;
        self.causes.take();
    }

    /// Gives the step that begins with this event a sentence from the node's own code, which says more
    /// than the simulator knows. Call it before the run is explained.
    #[doc(hidden)]
    pub fn describe_step(&mut self, event: EventId, sentence: String) {
        self.described_steps.insert(event, sentence);
    }

    /// Says which earlier steps of its node a step goes on from, each by its first event. The messages that
    /// have led to such a step are shown with it.
    #[doc(hidden)]
    pub fn link_step(&mut self, event: EventId, earlier: Vec<EventId>) {
        self.earlier_steps.insert(event, earlier);
    }

    /// Explains a failure at the cursor that none of the run's checks has found, such as a test's own
    /// assertion. [`causes`](Run::causes), the diagram and a recording then show it, until the next
    /// edit.
    ///
    /// `revealing` is an event of the step that made it fail, if one did. `recurs` says whether a
    /// changed scenario fails in the same way, or `None` if it cannot tell.
    #[doc(hidden)]
    pub fn explain_failure(
        &mut self,
        title: &str,
        statement: &str,
        revealing: Option<EventId>,
        recurs: &mut dyn FnMut(&Scenario) -> Option<bool>,
    ) {
        let event = self.event_count();
        let failure = Failure {
            title: title.into(),
            statement: first_sentence(statement),
            time_us: self.now_us,
            event,
            last_cause: event.saturating_sub(1),
            explanation: String::new(),
            told: Vec::new(),
            nodes: Vec::new(),
            cited: Vec::new(),
            revealing: revealing.filter(|id| *id < event).map(|id| self.start_of_step(id)),
            onset_us: None,
            names: Vec::new(),
            numbers: Vec::new(),
        };
        let recurs = &mut |changed: &Scenario| match recurs(changed) {
            Some(true) => Need::Needless,
            Some(false) => Need::Necessary,
            None => Need::Untested,
        };
        let mut causes = self.derive_causes(&failure, recurs);
        causes.stall = self
            .missed_deadline()
            .filter(|it| it.time_us == self.now_us)
            .cloned()
            .unwrap_or_default();
        self.causes = (event, causes).into();
    }

    /// Like [`explain_failure`](Run::explain_failure), for a deadline that is missed at the cursor. The
    /// time for it began at `since_us`. The causes then also say [what is stuck](Causes::stall).
    #[doc(hidden)]
    pub fn explain_stall(
        &mut self,
        title: &str,
        statement: &str,
        since_us: u64,
        recurs: &mut dyn FnMut(&Scenario) -> Option<bool>,
    ) {
        self.explain_failure(title, statement, None, recurs);
        let stall = self.stall_during(since_us..self.now_us);
        if let Some((_, causes)) = self.causes.get_mut() {
            causes.stall = stall;
        }
    }

    fn causes_of(&self, violation: &Violation) -> Causes {
        let evidence = self.evidence(violation);
        let check = self.declaration().checks[usize::from(violation.check)].plain;
        let revealing = self.trace.get(violation.event).map(|it| it.cause);
        let revealing =
            revealing.filter(|&id| self.trace.get(id).is_some() && !evidence.is_in_hindsight);
        let (cause, mut cited) = (self.explain(violation), self.proof(violation));
        cited.retain(|&id| Some(id) != revealing || evidence.steps.iter().any(|it| it.0 == id));
        let latest = cited.last().filter(|_| evidence.is_in_hindsight);
        let latest = latest.map(|&id| self.end_in_step(id).map_or(id, |it| it.0));
        // The checks of users' programs cite their events as data.
        let is_read = !self.declaration().has_guests();
        let named = evidence.keys.iter().chain(&evidence.values);
        let named = named.filter_map(|it| it.trim_start_matches(char::is_alphabetic).parse().ok());
        let statement = evidence.summary.as_ref().unwrap_or(&violation.statement);
        let described = evidence.described.iter().filter_map(|(citation, sentence)| {
            Some((self.cited_event(citation, violation)?, sentence.clone()))
        });
        let failure = Failure {
            title: format!("{}.", self.failure_of(check)),
            statement: first_sentence(statement),
            time_us: violation.time_us,
            event: violation.event,
            last_cause: latest.unwrap_or(EventId::MAX).min(violation.event.saturating_sub(1)),
            explanation: if is_read {
                format!("{statement} {}", cause.sentence)
            } else {
                String::new()
            },
            told: described.chain(evidence.steps.iter().cloned()).collect(),
            nodes: violation.nodes.clone(),
            cited,
            revealing,
            onset_us: cause.time_us.filter(|_| is_read),
            names: evidence.keys.iter().chain(&evidence.values).cloned().collect(),
            numbers: named.chain([violation.index, violation.epoch]).filter(|it| *it > 0).collect(),
        };
        // Real processes cannot be replayed, and a long run would use up the budget at once.
        let is_live = self.declaration().has_guests() && self.scenario.program().next().is_none();
        let can_replay = !is_live && u64::from(violation.event) < REPLAY_STEPS_MAX;
        let mut budget = (if can_replay { REPLAY_STEPS_MAX } else { 0 }, REPLAY_GUEST_WORK_MAX);
        let recurs = &mut |changed: &Scenario| self.recurs(changed, violation, &mut budget);
        let errors = self.world.members.data_errors(&self.world, self.now_us, true);
        let mut causes = match errors.iter().find(|it| it.check == Some(violation.check)) {
            Some(error) => history::with_faults(self, &failure, error.history.clone(), recurs),
            None => self.derive_causes(&failure, recurs),
        };
        if let Some(since_us) = evidence.stalled_since_us {
            causes.stall = self.stall_during(since_us..violation.time_us);
        }
        causes
    }

    fn derive_causes(&self, failure: &Failure, recurs: Recurs) -> Causes {
        let past = past::CausalPast::of(self, failure);
        let faults = faults::test(self, failure, &past, recurs);
        let steps = choice::choose(self, failure, &past, &faults);
        let (phrases, mut causes) = (Phrases::new(self), Causes::default());
        causes.remark =
            faults::remark(&Vec::from_iter(steps.iter().filter_map(|it| it.fault)), &faults);
        let mut push = |event, time_us, node: Option<NodeId>, sentences, necessary_line| {
            let mut step = CauseStep::default();
            (step.event, step.time_us, step.necessary_line) = (event, time_us, necessary_line);
            step.node = node.map(|it| it.0).filter(|&it| usize::from(it) < self.names.len());
            (step.text, step.under) = phrases.with_roles(sentences);
            causes.steps.push(step);
        };
        for choice::Step { event, node, text, under, fault } in steps {
            let time_us = event.and_then(|id| self.trace.get(id)).map_or_default(|it| it.time_us);
            let line = fault.filter(|it| it.need == Need::Necessary).map(|it| it.line);
            push(event, time_us, node, (text, under), line);
        }
        let event = failure.revealing.unwrap_or(failure.event);
        let node = failure
            .nodes
            .first()
            .copied()
            .or_else(|| Some(self.trace.get(failure.revealing?)?.node));
        push(
            Some(event),
            failure.time_us,
            node,
            (failure.title.clone(), failure.statement.clone()),
            None,
        );
        places::fill(&mut causes, self, &phrases, failure.event);
        causes
    }

    /// Whether another scenario has the same violation at any time up to its end. The budget is in
    /// steps and in guest work.
    fn recurs(
        &self,
        scenario: &Scenario,
        violation: &Violation,
        (steps, work): &mut (u64, u64),
    ) -> Need {
        if *steps == 0 {
            return Need::Untested;
        }
        *steps -= 1;
        // Without an `end`, the run may have been watched past its length.
        let until_us = self.end_us().unwrap_or(self.length_us().max(2 * violation.time_us));
        let mut world = build::world_of(scenario, &self.protocol);
        world.set_end(build::final_judgement_us(&self.scenario, self.protocol.declaration));
        let halt = world.play_until(until_us, |world| {
            world.violations().iter().any(|it| it.check == violation.check)
                || world.kernel.steps >= *steps
                || world.kernel.guest_work() > *work
        });
        *steps = steps.saturating_sub(world.kernel.steps);
        *work = work.saturating_sub(world.kernel.guest_work());
        match world.violations().iter().find(|it| it.check == violation.check) {
            Some(other)
                if other.nodes == violation.nodes
                    && world.evidence(other).keys == self.evidence(violation).keys =>
            {
                Need::Needless
            }
            Some(_) => Need::Changes,
            None if halt == Halt::Reached => Need::Necessary,
            None => Need::Untested,
        }
    }
}
