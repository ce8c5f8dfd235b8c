//! Plays a scenario, moves back and forth in it, edits it, and judges the result.
//!
//! A *scenario* is a short text that names a protocol, its nodes and clients, the faults to inject
//! and what to expect. A [`Run`] simulates it. The scenario contains the random seed, so it gives
//! the same events on every machine. This page explains the terms, and [`Run`] has examples and a
//! table of its methods.
//!
//! # Time: cursor, head and end
//!
//! All times are *virtual*, in microseconds since the start. The simulator works in *steps*, such
//! as delivering one message or firing one timer. Each step appends any number of
//! [events](TraceEvent) to the *trace*, and an event's ID is its index there.
//!
//! ```text
//! 0                 cursor              head                end
//! |-------------------|===================|. . . . . . . . . .|
//!     has happened      computed earlier     not computed yet
//! ```
//!
//! - The *cursor* ([`Run::time_us`]) is the present. Methods describe the run at the cursor unless
//!   they say otherwise.
//! - The *head* is the furthest time that has been computed.
//! - The *end* ([`Run::end_us`]) comes from the scenario's `end` line, if it has one. The cursor
//!   never passes it. Without one, [`Run::finish`] stops after 10 s, or 5 s after the last action if that is later.
//!
//! # Seeking
//!
//! [`Run::seek`] moves the cursor in either direction. To go back, the run restores an earlier copy
//! of the simulated world, a *checkpoint*, and replays from there. However the cursor reached a
//! time, the world is exactly what a fresh run of the same scenario gives at that time.
//!
//! # Editing
//!
//! The only way to influence a run is to change its scenario. [`Run::act`] adds a line, such as a
//! crash, just after the cursor, and [`Run::edit`] replaces the whole scenario. Both keep the
//! events that the change cannot affect and discard the rest. So [`Run::text`] always reproduces
//! the run, including everything that you did to it.
//!
//! # Verdicts
//!
//! A protocol declares *checks*, such as "one leader per term", and a scenario can add
//! *expectations* in `expect`, `always` and `never` lines. [`Run::verdicts`] gives a [`Verdict`] on
//! each, and [`Verdict::status`] is one of these:
//!
//! | Status | Meaning |
//! |---|---|
//! | [`Holds`](VerdictStatus::Holds) | It was checked, and no violation was found |
//! | [`Violated`](VerdictStatus::Violated) | The run contains a counterexample |
//! | [`Unknown`](VerdictStatus::Unknown) | A search ran out of budget, or the run cannot tell yet |
//! | [`NotJudged`](VerdictStatus::NotJudged) | It does not apply, or nothing exercised it |
//! | [`NotDue`](VerdictStatus::NotDue) | It is an expectation whose time has not come |
//!
//! A scenario may expect a violation, for example to demonstrate a bug. And a run without one may have
//! shown nothing. So ask [`Run::claims`] whether a run has passed.
//!
//! # Limits
//!
//! One call takes at most 5,000,000 steps, and a trace stops growing at 2,000,000 events.
//! `docs/reference/limits.md` lists the other limits. A run that reaches one stops early, and its
//! verdicts cover only the part that was played. [`Run::limit`] names the limit.
//!
//! # Long runs
//!
//! A run under load, which is one that measures something, goes on past those two limits. It keeps
//! its first 2,000,000 events, the *opening*, and cuts the rest into *segments* of an eighth of that.
//! It holds only the cursor's segment and the one before, and replays others when they are needed.
//! Digests, verdicts and measurements do not depend on this.
//!
//! Past the opening, [`Run::events`] is therefore a window, and questions about causality are
//! answered within it. [`Run::event`] finds any event by its ID.

mod act;
mod build;
mod draw;
mod expect;
mod explain;
mod judge;
pub(crate) mod measure;
mod narration;
mod notes;
mod observe;
mod play;
mod slider;
mod tasks;
#[cfg(test)]
mod tests;

#[doc(inline)]
pub use crate::diagram::{CauseStep, Causes, Stall};
#[doc(inline)]
pub use crate::language::Diagnostic;
#[doc(hidden)]
pub use crate::language::PLAY_US;
#[doc(inline)]
pub use crate::picture::sequence::Transcript;
#[doc(hidden)]
pub use act::action_bar::ActionView;
pub use act::changes::Edit;
#[doc(hidden)]
pub use act::menus::Choice;
#[doc(hidden)]
pub use build::world_among;
#[doc(hidden)]
pub use draw::highlights::CaptionPoint;
pub(crate) use draw::outlook::CAPTIONS_SAMPLED_MAX;
#[doc(hidden)]
pub use expect::GoalView;
#[doc(hidden)]
pub use expect::unjudged::why_switched_off;
pub use expect::verdict::{Verdict, VerdictStatus};
#[doc(hidden)]
pub use explain::account::{Account, Before, Fired, Handled};
#[doc(hidden)]
pub use explain::active_faults::FaultNote;
#[doc(hidden)]
pub use explain::chronicle::{Chronicle, Link, Order};
pub use explain::cuts::Cut;
#[doc(hidden)]
pub use explain::divergence::{Divergence, compare};
#[doc(hidden)]
pub use explain::operations::{OperationState, OperationView};
pub(crate) use explain::state_change::merge_fields;
#[doc(hidden)]
pub use explain::state_change::{FieldChange, StateChange};
pub use judge::claims::{Claim, ClaimKind, ClaimStatus, Claims, Conclusion};
pub(crate) use judge::effects::Played;
#[doc(hidden)]
pub use judge::lines::{Departure, LineState, LineView};
#[doc(hidden)]
pub use judge::shortfalls::Shortfall;
#[doc(hidden)]
pub use measure::counts::{Counts, KindCount};
#[doc(hidden)]
pub use measure::measurements::Measurements;
pub use measure::partition_report::{PartitionReport, Side};
#[doc(hidden)]
pub use narration::cite::cite;
#[doc(hidden)]
pub use notes::Presentation;
#[doc(hidden)]
pub use observe::captions::Beat;
#[doc(hidden)]
pub use observe::critical_path::Path;
#[doc(hidden)]
pub use observe::describe::{seconds, words};
pub(crate) use observe::describe::{sentence, with_text};
pub(crate) use observe::line_effects::LineEffects;
#[doc(hidden)]
pub use observe::line_effects::{AppliedAction, FlagView};
#[doc(hidden)]
pub use play::checkpoints::BYTES_MAX;
pub use play::cursor::Stop;
#[doc(hidden)]
pub use play::events::words_of;
#[doc(hidden)]
pub use play::trace::LONG_RUN_EVENTS_MAX;
#[cfg(feature = "serde")]
pub(crate) use play::trace::is_routine;
#[doc(hidden)]
pub use play::yielding::{OnProgress, StepGuard};
#[doc(hidden)]
pub use slider::{OutcomeTone, OutcomeView, PlayedPosition, SliderView};
#[doc(hidden)]
pub use tasks::{Assessment, Change};

use crate::check::Violation;
use crate::declare::Declaration;
use crate::language::{Scenario, parse};
use crate::process::NodeId;
use crate::protocols::{PROTOCOLS, Registered};
use crate::stamps::Stamps;
#[cfg(doc)]
use crate::world::TraceEvent;
use crate::world::{EventId, Plan, World};
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
pub(crate) use build::{expand_chaos, parameters_at, parameters_of, read, world_of};
use core::cell::{OnceCell, RefCell};
use draw::lost_entries::LostEntryCache;
pub(crate) use expect::Judge;
use happens_before_sim::design::Design;
use play::checkpoints::Checkpoints;
use play::trace::Trace;
use play::trace_index::TraceIndex;
use play::yielding::Yielding;

/// The most steps that one call of [`Run::advance`], [`Run::seek`] or [`Run::finish`] takes. A run
/// that never gets past one instant therefore cannot hang its caller. In a long run the count starts
/// again with each segment.
#[doc(hidden)]
pub const STEPS_PER_CALL: u64 = 5_000_000;

/// Roughly how much counted work guest programs may do in one call of `advance`.
const GUEST_WORK_PER_CALL: u64 = 5_000_000;

/// The number of events at which a run stops, which is 64 MB of trace. A run under load becomes a
/// [long run](self#long-runs) instead, unless it makes so many in one second of virtual time.
#[doc(hidden)]
pub const EVENTS_MAX: usize = 2_000_000;

/// A scenario being played: the simulated world, the trace of its events, and the verdicts so far.
///
/// The [module's page](self) explains the cursor, editing, verdicts and limits.
///
/// # Methods by purpose
///
/// | To | Use |
/// |---|---|
/// | Start | [`new`](Self::new), or [`among`](Self::among) for a protocol of your own |
/// | Play and rewind | [`finish`](Self::finish), [`seek`](Self::seek), [`step`](Self::step), [`step_back`](Self::step_back), [`time_us`](Self::time_us), [`limit`](Self::limit) |
/// | Judge | [`claims`](Self::claims), [`verdicts`](Self::verdicts), [`violations`](Self::violations), [`stall`](Self::stall) |
/// | Change the scenario | [`act`](Self::act), [`edit`](Self::edit), [`text`](Self::text) |
/// | Look at nodes and events | [`inspect`](Self::inspect), [`events`](Self::events), [`digest`](Self::digest) |
/// | Explain | [`evidence`](Self::evidence), [`proof`](Self::proof), [`causes`](Self::causes), [`transcript`](Self::transcript), [`missed_deadline`](Self::missed_deadline) |
/// | Analyse | [`cuts`](Self::cuts), [`partition_report`](Self::partition_report) |
///
/// # Play and judge
///
/// ```
/// use happens_before::run::{Conclusion, Run, VerdictStatus};
///
/// let mut run = Run::new(
///     "protocol raft
///      nodes 3
///      client c1 every 100ms put x
///      at 900ms crash leader
///      expect leader within 1s of crash
///      end 2s",
/// )
/// .expect("a valid scenario");
/// let expectation = |run: &Run| run.verdicts().pop().expect("expectations come last");
/// assert_eq!(expectation(&run).status(), VerdictStatus::NotDue);
///
/// run.finish();
/// assert_eq!(run.claims().conclusion(), Conclusion::Holds);
/// assert_eq!(expectation(&run).status(), VerdictStatus::Holds);
/// ```
///
/// # Step and seek
///
/// ```
/// use happens_before::run::{Run, Stop};
///
/// let mut run = Run::new("protocol raft\nnodes 3\nend 2s").expect("a valid scenario");
/// assert_eq!(run.seek(500_000), Stop::Reached);
/// let (events, digest) = (run.events().len(), run.digest());
///
/// assert!(run.step());
/// assert!(run.events().len() > events);
/// assert!(run.step_back());
/// assert_eq!(run.events().len(), events);
///
/// // Going to the end and back gives the same run.
/// assert_eq!(run.seek(5_000_000), Stop::Ended);
/// run.seek(500_000);
/// assert_eq!(run.digest(), digest);
/// ```
///
/// # Add a fault
///
/// ```
/// use happens_before::run::Run;
///
/// let mut run = Run::new("protocol raft\nnodes 3\nend 2s").expect("a valid scenario");
/// assert!(run.act("crash leader").is_err()); // There is no leader yet.
///
/// run.seek(1_000_000);
/// let edit = run.act("crash leader").expect("there is a leader now");
/// assert_eq!(edit.at, 1_000_001);
/// assert!(run.text().contains("crash leader"));
/// run.finish();
///
/// // The edited scenario reproduces the run.
/// let mut replay = Run::new(run.text()).expect("a valid scenario");
/// replay.finish();
/// assert_eq!(replay.digest(), run.digest());
/// ```
///
/// # Inspect a node
///
/// ```
/// use happens_before::run::Run;
/// use std::collections::BTreeMap;
///
/// let scenario = "protocol raft\nnodes 3\nat 20ms timeout n1\nat 1s crash n1\nend 2s";
/// let mut run = Run::new(scenario).expect("a valid scenario");
/// let n1 = |run: &Run| BTreeMap::from_iter(run.inspect("n1").expect("n1 exists"));
///
/// run.seek(500_000);
/// assert_eq!(n1(&run)["state"], "leader");
/// assert_eq!(n1(&run)["term"], "1");
///
/// run.seek(1_000_000);
/// assert_eq!(n1(&run)["status"], "down");
/// ```
pub struct Run {
    text: String,
    scenario: Scenario,
    /// The protocols that the scenario may name.
    known: Rc<[Registered]>,
    protocol: Registered,
    names: Vec<String>,
    /// The world at the cursor. It always equals that of a fresh run at the same time.
    world: World,
    now_us: u64,
    head_us: u64,
    trace: Trace,
    replayed: RefCell<play::events::ReplayCache>,
    checkpoints: Checkpoints,
    index: TraceIndex,
    judge: Judge,
    lost_entry_cache: LostEntryCache,
    /// The logical timestamps of the events that are kept, computed on demand.
    stamps: RefCell<Stamps>,
    diagram_cache: RefCell<draw::diagram::DiagramCache>,
    narration: RefCell<narration::NarrationCache>,
    picture_notes: OnceCell<notes::PictureNotes>,
    causes: explain::causes::CauseCache,
    left_out_rule: &'static str,
    /// The sentences that the nodes' own code has for some steps, by the steps' first events.
    described_steps: BTreeMap<EventId, String>,
    /// The earlier steps that their code goes on from.
    earlier_steps: BTreeMap<EventId, Vec<EventId>>,
    missed_deadline: OnceCell<Stall>,
    outlook: OnceCell<draw::outlook::SharedOutlook>,
    yielding: Yielding,
    presentation: Presentation,
}

impl Run {
    /// Parses a scenario for one of the built-in protocols, and returns its run at time 0.
    ///
    /// # Errors
    /// Returns a diagnostic for each mistake in the scenario.
    pub fn new(text: &str) -> Result<Run, Vec<Diagnostic>> {
        Run::among(text, PROTOCOLS).map_err(build::mention_selection)
    }

    /// Like [`new`](Run::new), but the scenario must name one of the `known` protocols. They may
    /// come from any crate, and are listed with [`Registered::of`].
    ///
    /// # Errors
    /// Returns a diagnostic for each mistake in the scenario.
    pub fn among(text: &str, known: &[Registered]) -> Result<Run, Vec<Diagnostic>> {
        let (scenario, protocol) = read(text, known)?;
        Ok(Run::start(text.to_string(), scenario, known.into(), protocol, Trace::new(EVENTS_MAX)))
    }

    fn start(
        text: String,
        scenario: Scenario,
        known: Rc<[Registered]>,
        protocol: Registered,
        trace: Trace,
    ) -> Run {
        let world = build::world_of(&scenario, &protocol);
        let names = world.kernel.ids().map(|id| world.kernel.name_of(id)).collect();
        let index = TraceIndex::new(&scenario, protocol.declaration, &world);
        let judge = Judge::new(&scenario, protocol.declaration, &world);
        let mut run = Run {
            text,
            scenario,
            known,
            protocol,
            names,
            world,
            now_us: 0,
            head_us: 0,
            trace,
            replayed: RefCell::default(),
            checkpoints: Checkpoints::new(),
            index,
            judge,
            lost_entry_cache: LostEntryCache::default(),
            stamps: RefCell::default(),
            diagram_cache: RefCell::default(),
            narration: RefCell::default(),
            picture_notes: OnceCell::new(),
            causes: OnceCell::new(),
            left_out_rule: "",
            described_steps: BTreeMap::new(),
            earlier_steps: BTreeMap::new(),
            missed_deadline: OnceCell::new(),
            outlook: OnceCell::new(),
            yielding: Yielding::default(),
            presentation: Presentation::default(),
        };
        // The start needs no checkpoint, because it can be rebuilt from the scenario.
        run.collect_events();
        run
    }

    /// Stops taking checkpoints, so a run that has none yet rewinds by replaying from the start. A
    /// program that plays only short runs then never executes the code that copies a world.
    #[doc(hidden)]
    pub fn keep_no_checkpoints(&mut self) {
        self.checkpoints.stop();
    }

    /// Stops recording the calls of a design's requests. The run is faster, but has no waterfalls, and
    /// its diagnosis cannot say where requests spend their time.
    #[doc(hidden)]
    pub fn keep_no_spans(&mut self) {
        self.world.kernel.keeps_spans = false;
    }

    /// The scenario's text, including all edits.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The parsed scenario.
    #[doc(hidden)]
    pub fn parsed(&self) -> &Scenario {
        &self.scenario
    }

    /// The protocol's declaration: its messages, parameters, checks and bugs.
    #[doc(hidden)]
    pub fn declaration(&self) -> &'static Declaration {
        self.protocol.declaration
    }

    /// The names of all nodes, indexed by node ID: servers, then services, then clients.
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// The cursor's time, in virtual µs. Everything up to this time has happened, although stepping
    /// or a violation can leave the cursor between two steps of the same instant.
    pub fn time_us(&self) -> u64 {
        self.now_us
    }

    /// The furthest time that has been computed, in virtual µs.
    #[doc(hidden)]
    pub fn head_us(&self) -> u64 {
        self.head_us
    }

    /// The time of the scenario's `end` line, in virtual µs.
    pub fn end_us(&self) -> Option<u64> {
        self.scenario.end_us()
    }

    /// How long [`finish`](Run::finish) plays, in virtual µs. See [`Scenario::length_us`].
    #[doc(hidden)]
    pub fn length_us(&self) -> u64 {
        self.scenario.length_us()
    }

    /// Whether the cursor is at the scenario's end.
    #[doc(hidden)]
    pub fn ended(&self) -> bool {
        self.end_us().is_some_and(|end_us| self.now_us >= end_us)
    }

    /// The number of simulator steps up to the cursor.
    #[doc(hidden)]
    pub fn steps(&self) -> u64 {
        self.world.kernel.steps
    }

    /// A hash of all steps up to the cursor, as 16 hex digits. It is the same on every machine.
    pub fn digest(&self) -> String {
        alloc::format!("{:016x}", self.world.kernel.digest_value())
    }

    /// The world at the cursor.
    #[doc(hidden)]
    pub fn world(&self) -> &World {
        &self.world
    }

    /// For [`World::add_line`]. The run's text lacks such a line, so it can then only go forwards.
    #[doc(hidden)]
    pub fn world_mut(&mut self) -> &mut World {
        &mut self.world
    }

    /// When the next step is due, in virtual µs. Returns `None` if nothing is scheduled.
    #[doc(hidden)]
    pub fn next_time(&mut self) -> Option<u64> {
        self.world.next_time()
    }

    /// The first violation of each check, up to the cursor.
    pub fn violations(&self) -> &[Violation] {
        self.world.violations()
    }

    fn node_named(&self, name: &str) -> Option<NodeId> {
        let index = self.names.iter().position(|known| known == name)?;
        Some(NodeId(index as u16))
    }

    /// The plan of another scenario, for this run's nodes.
    fn plan_of(&self, scenario: &Scenario) -> Plan {
        let kernel = &self.world.kernel;
        let names: Vec<_> = kernel.ids().map(|id| kernel.node_name(id)).collect();
        Plan::new(scenario, self.protocol.declaration, &names)
    }

    /// The design with its settings at the cursor, if the scenario describes one.
    #[doc(hidden)]
    pub fn design(&self) -> Option<Rc<Design>> {
        self.world.members.design()
    }

    fn parse_scenario(&self, text: &str) -> Result<Scenario, Vec<Diagnostic>> {
        parse(text, &build::declarations(&self.known))
    }

    /// The number of checkpoints, and the bytes that they own.
    #[doc(hidden)]
    pub fn checkpoints(&self) -> (usize, usize) {
        (self.checkpoints.len(), self.checkpoints.bytes())
    }

    /// The verdicts at the cursor: first on the protocol's checks, then on the scenario's
    /// expectations.
    pub fn verdicts(&self) -> Vec<Verdict> {
        self.judge.verdicts(self.now_us, &self.world)
    }

    /// How the lines about the whole run that are not due yet would be judged if it ended at the
    /// cursor. That includes a design's `goal` lines. Only a run without an `end` has such verdicts,
    /// because a player never reaches its end.
    #[doc(hidden)]
    pub fn verdicts_so_far(&self) -> Vec<Verdict> {
        match self.end_us() {
            Some(_) => Vec::new(),
            None => self.judge.verdicts_so_far(self.now_us, &self.world),
        }
    }

    /// When an `expect`, `always` or `never` line was first found not to hold, with its number. It
    /// may be after the cursor, up to the head.
    #[doc(hidden)]
    pub fn first_failed_line(&self) -> Option<(u32, u64)> {
        self.judge.first_failed_line()
    }

    /// The checks that the scenario's settings switch off, which [`verdicts`](Run::verdicts) leaves
    /// out. None of them is judged.
    pub fn switched_off(&self) -> Vec<Verdict> {
        self.judge.switched_off(&self.world)
    }

    /// The scenario's `goal` lines, and which of them have been reached by the cursor.
    #[doc(hidden)]
    pub fn goals(&self) -> Vec<GoalView> {
        self.judge.goals(self.now_us)
    }
}
