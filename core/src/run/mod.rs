//! A run: a text being played. What page, tests and tools all drive. It holds the world at
//! the cursor, the trace up to the head, and checkpoints to go back to.
//!
//! Invariant: the world at the cursor is what a fresh run of the text gives at that time.

mod account;
mod actions;
mod again;
mod ails;
mod build;
mod cap;
mod causes;
mod change;
mod checkpoints;
mod cite;
mod compare;
mod cones;
mod counts;
mod cuts;
mod diagram;
mod feasible;
mod former_names;
mod ghosts;
mod inspect;
mod judge;
mod look;
mod measurements;
mod menus;
mod outages;
#[cfg(test)]
mod papers;
mod pins;
mod properties;
mod stall;
mod story;
mod tell;
#[cfg(test)]
mod tests;
mod unjudged;
mod verdict;
mod warnings;
mod why_not;
mod yielding;

pub use account::{Account, Before, Fired, Handled};
pub use actions::ActionView;
pub use again::{FieldChange, StateChange};
pub use ails::AilNote;
pub use build::{names_of, world_among};
pub use cap::{PartitionReport, Side};
pub use checkpoints::BYTES_MAX;
pub use cite::cite;
pub use compare::{Parting, compare};
pub use cones::{Chronicle, Link, Order};
pub use counts::{Counts, KindCount, Path};
pub use cuts::Cut;
pub use former_names::former_check_name;
pub use judge::GoalView;
pub use look::{OperationState, OperationView, seconds};
pub use measurements::Measurements;
pub use menus::Choice;
pub use story::{Beat, Deed, FlagView, LineState, LineView};
pub(crate) use tell::with_text;
pub use tell::{words, words_of};
pub use unjudged::why_unjudged;
pub use verdict::{Outcome, Verdict, VerdictStatus};
pub use yielding::StepGuard;

use crate::check::Violation;
use crate::declare::Declaration;
use crate::protocols::{PROTOCOLS, Registered};
use crate::scenario::ast::{Action, Scenario};
use crate::scenario::{
    Diagnostic, Switched, insert_action, parse, parse_action, protocol_of_alias, set_time, switch,
};
use crate::stamps::Stamps;
use crate::world::{Limit, TraceEvent, TraceEventKind, World};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
pub(crate) use build::{parameters_at, parameters_of, world_of};
use checkpoints::{Checkpoint, Checkpoints, RECORDS_PER_STEP};
use core::cell::RefCell;
use ghosts::Ghosts;
pub(crate) use judge::Judge;
use story::Story;
use yielding::Yielding;

/// A tool plays a text without an `end` for so long, µs.
pub const PLAY_US: u64 = 10_000_000;

/// One call of `advance` handles at most so many steps: a run at one instant can't hang a tab.
pub const STEPS_PER_CALL: u64 = 5_000_000;

/// One call of `advance` lets guest programs do about so much counted work.
const GUEST_WORK_PER_CALL: u64 = 5_000_000;

/// A run has at most so many events: 64 MB of trace. `advance` and `step` go no further.
pub const EVENTS_MAX: usize = 2_000_000;

/// Why `advance` came back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The time is reached.
    Reached,
    /// A check failed at the last event.
    Violated,
    /// The text's end is reached.
    Ended,
    /// So many steps are enough for one call, or the run has reached a [limit](Run::limit).
    Budget,
}

/// What an action writes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Edit {
    /// Number of the new line, from 1.
    pub line: u32,
    /// The new line.
    pub text: String,
    /// Its time, µs.
    pub at: u64,
    /// The whole new text.
    pub replaced: String,
}

/// See the file's head.
pub struct Run {
    text: String,
    scenario: Scenario,
    /// The protocols that its text may name.
    known: &'static [Registered],
    protocol: &'static Registered,
    names: Vec<String>,
    world: World,
    now_us: u64,
    head_us: u64,
    trace: Vec<TraceEvent>,
    checkpoints: Checkpoints,
    story: Story,
    judge: Judge,
    ghosts: Ghosts,
    /// Stamps of the trace's events, as far as somebody has asked.
    stamps: RefCell<Stamps>,
    drawn: RefCell<diagram::Drawn>,
    yielding: Yielding,
}

impl Run {
    /// A run of this text, at time 0.
    ///
    /// # Errors
    /// Everything that is wrong with the text.
    pub fn new(text: &str) -> Result<Run, Vec<Diagnostic>> {
        Run::among(text, PROTOCOLS).map_err(build::mention_selection)
    }

    /// A run of a text that names one of these protocols, of this crate or of any other.
    ///
    /// # Errors
    /// Everything that is wrong with the text.
    pub fn among(text: &str, known: &'static [Registered]) -> Result<Run, Vec<Diagnostic>> {
        let scenario = parse(text, &declarations(known))?;
        let named = |protocol: &&Registered| protocol.declaration.name == scenario.protocol();
        let Some(protocol) = known.iter().find(named) else { return Err(Vec::new()) };
        let world = build::world_of(&scenario, protocol);
        let names =
            names_of(&scenario, protocol.declaration).iter().map(ToString::to_string).collect();
        let story = Story::new(&scenario, protocol.declaration, &world);
        let judge = Judge::new(&scenario, protocol.declaration, &world);
        let mut run = Run {
            text: text.to_string(),
            scenario,
            known,
            protocol,
            names,
            world,
            now_us: 0,
            head_us: 0,
            trace: Vec::new(),
            checkpoints: Checkpoints::new(),
            story,
            judge,
            ghosts: Ghosts::default(),
            stamps: RefCell::default(),
            drawn: RefCell::default(),
            yielding: Yielding::default(),
        };
        // The start is no checkpoint: it is made of the text again.
        run.collect();
        Ok(run)
    }

    /// Keeps no more checkpoints: the way back begins at the start. A program that plays short runs
    /// only saves the code that copies a world.
    pub fn keep_no_checkpoints(&mut self) {
        self.checkpoints.stop();
    }

    // ---- what it is ----

    /// The text.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The text as data.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// What its protocol declares.
    pub fn declaration(&self) -> &'static Declaration {
        self.protocol.declaration
    }

    /// The nodes' names in order.
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// The cursor, virtual µs: everything at or before it has happened.
    pub fn time_us(&self) -> u64 {
        self.now_us
    }

    /// How far the run has been computed, virtual µs.
    pub fn head_us(&self) -> u64 {
        self.head_us
    }

    /// When the text says that it ends, virtual µs.
    pub fn end_us(&self) -> Option<u64> {
        self.scenario.end_us()
    }

    /// Whether the cursor is at the text's end.
    pub fn ended(&self) -> bool {
        self.end_us().is_some_and(|end_us| self.now_us >= end_us)
    }

    /// Events up to the cursor.
    pub fn events(&self) -> &[TraceEvent] {
        &self.trace[..self.world.kernel.events as usize]
    }

    /// Events up to the head.
    pub fn all_events(&self) -> &[TraceEvent] {
        &self.trace
    }

    /// Steps up to the cursor.
    pub fn steps(&self) -> u64 {
        self.world.kernel.steps
    }

    /// The digest of all steps up to the cursor, 16 hex digits.
    pub fn digest(&self) -> String {
        alloc::format!("{:016x}", self.world.kernel.digest_value())
    }

    /// The world at the cursor.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// When the next step is due, virtual µs.
    pub fn next_time(&mut self) -> Option<u64> {
        self.world.next_time()
    }

    /// Violations up to the cursor, the first of each check.
    pub fn violations(&self) -> &[Violation] {
        self.world.violations()
    }

    // ---- forward ----

    /// Plays all that happens up to `until_us`, at most to the text's end, where all that it
    /// expects is judged. Stops at a violation; calling again goes on.
    pub fn advance(&mut self, until_us: u64) -> Stop {
        self.play(until_us, true)
    }

    fn play(&mut self, until_us: u64, stop_at_violation: bool) -> Stop {
        let until_us = until_us.min(self.end_us().unwrap_or(u64::MAX));
        let mut left = STEPS_PER_CALL;
        let work_max = self.guest_work_max();
        let takes_breaks = stop_at_violation || self.yielding.is_on();
        self.yielding.has_yielded = false;
        while let Some(next_us) = self.world.next_time().filter(|&next_us| next_us <= until_us) {
            if left == 0 || self.is_full() {
                return Stop::Budget;
            }
            left -= 1;
            let before = self.world.violations().len();
            let needs_break = takes_breaks && self.world.kernel.guest_work() > work_max;
            if needs_break || !self.one_step(next_us) {
                self.yielding.has_yielded = true;
                return Stop::Budget;
            }
            if stop_at_violation && self.world.violations().len() > before {
                self.judge_the_end();
                return Stop::Violated;
            }
        }
        // The last step may have dropped a message, so the end is not judged.
        if self.world.is_overloaded() {
            return Stop::Budget;
        }
        self.now_us = self.now_us.max(until_us);
        if self.now_us >= self.head_us {
            self.judge.before(self.now_us + 1, &self.world);
            self.head_us = self.now_us;
        }
        self.judge_the_end();
        if self.ended() { Stop::Ended } else { Stop::Reached }
    }

    /// The limit that keeps the run from taking another step, if it has reached one at the cursor.
    pub fn limit(&self) -> Option<Limit> {
        self.world.limit().or(self.is_full().then_some(Limit::Events(EVENTS_MAX as u64)))
    }

    /// The limit that has kept [`finish`](Run::finish) from getting as far as `until_us`, if any.
    pub fn limit_before(&self, until_us: u64) -> Option<Limit> {
        let is_short = self.now_us < until_us || self.world.is_overloaded();
        is_short.then(|| self.limit().unwrap_or(Limit::Steps(STEPS_PER_CALL)))
    }

    /// Whether the run may take no further step.
    fn is_full(&self) -> bool {
        self.world.kernel.events as usize >= EVENTS_MAX || self.world.is_overloaded()
    }

    /// Decides what is expected by the end, once the last step of that instant is made.
    fn judge_the_end(&mut self) {
        if self.ended() && self.world.next_time().is_none_or(|next_us| next_us > self.now_us) {
            self.judge.before(self.now_us + 1, &self.world);
            self.judge.finish(self.now_us, &self.world);
        }
    }

    /// False if the step was interrupted. The world is then as it was before.
    fn one_step(&mut self, next_us: u64) -> bool {
        let is_new = self.world.kernel.events as usize == self.trace.len();
        if is_new {
            self.judge.before(next_us, &self.world);
        }
        let steps = self.world.kernel.steps;
        if !self.yielding.step(&mut self.world) {
            self.restore(steps);
            return false;
        }
        self.now_us = self.world.kernel.now_us;
        let from = self.trace.len();
        self.collect();
        if is_new {
            self.head_us = self.head_us.max(self.now_us);
            self.judge.after(&self.trace[from..], &self.world);
            let due = self.checkpoints.spend(self.effort_since(from));
            // Only after a step that made an event: stepping back may end at a checkpoint.
            if due && self.trace.len() > from {
                self.checkpoints.keep(&mut self.world, self.judge.progress());
            }
        }
        true
    }

    /// Takes the new events out of the world; those of a past that is played again are known.
    fn collect(&mut self) {
        let first = self.world.kernel.events as usize - self.world.kernel.out.len();
        for (k, event) in self.world.kernel.out.drain(..).enumerate() {
            // Somebody's process may do another thing when it is played again: then that is what
            // happened. Ours never do, as the laws show.
            if self.trace.get(first + k) != Some(&event) {
                if first + k < self.trace.len() {
                    self.drawn.take();
                }
                self.trace.truncate(first + k);
                self.stamps.take();
                self.trace.push(event);
            }
        }
        self.story.scan(self.world.kernel.events, &self.trace, &self.names, &self.world);
    }

    /// What it cost to make the events from this one on.
    fn effort_since(&self, from: usize) -> u64 {
        let boots = self.trace[from..].iter().filter(|event| event.what == TraceEventKind::Boot);
        let read = boots.map(|event| self.world.kernel.node(event.node).disk.written);
        1 + read.sum::<u64>() / RECORDS_PER_STEP
    }

    /// On to the next event; false when nothing is left.
    pub fn step(&mut self) -> bool {
        let before = self.world.kernel.events;
        self.yielding.has_yielded = false;
        if self.is_full() {
            return false;
        }
        let end_us = self.end_us().unwrap_or(u64::MAX);
        while self.world.kernel.events == before {
            match self.world.next_time().filter(|&next_us| next_us <= end_us) {
                Some(next_us) => self.yielding.has_yielded = !self.one_step(next_us),
                None => return false,
            }
            if self.yielding.has_yielded {
                return true;
            }
        }
        self.judge_the_end();
        true
    }

    // ---- back ----

    /// A copy of a world that was kept. Where none is, processes that cannot be cloned are told
    /// again all that they were told, from the start.
    fn copy_of(&self, kept: Option<&Checkpoint>) -> World {
        kept.and_then(|checkpoint| checkpoint.world.copy()).unwrap_or_else(|| {
            let mut world = build::world_of(&self.scenario, self.protocol);
            world.kernel.out.clear();
            world
        })
    }

    /// Back to the event before; false at the start.
    pub fn step_back(&mut self) -> bool {
        let now_events = self.world.kernel.events;
        let target = self.world.kernel.steps;
        if target <= 1 {
            return false;
        }
        // Step counts of the last step that made an event, found by playing up to here.
        self.world = self.copy_of(self.checkpoints.last_with(|kept| kept.steps < target));
        let mut last = self.world.kernel.steps;
        let mut events = self.world.kernel.events;
        while self.world.kernel.steps + 1 < target {
            self.world.step();
            self.collect();
            if self.world.kernel.events > events && self.world.kernel.events < now_events {
                (last, events) = (self.world.kernel.steps, self.world.kernel.events);
            }
        }
        if self.world.kernel.steps != last {
            self.world = self.copy_of(self.checkpoints.last_with(|kept| kept.steps < target));
            while self.world.kernel.steps < last {
                self.world.step();
                self.collect();
            }
        }
        self.now_us = self.world.kernel.now_us;
        true
    }

    /// The cursor goes to `time_us`, back or forth; what was computed beyond stays known.
    pub fn seek(&mut self, time_us: u64) -> Stop {
        let kept = self.checkpoints.last_with(|kept| kept.time_us <= time_us);
        let nearer = kept.is_some_and(|kept| kept.steps > self.world.kernel.steps);
        if time_us < self.now_us || nearer {
            self.world = self.copy_of(kept);
            self.now_us = self.world.kernel.now_us;
        }
        self.play(time_us, false)
    }

    // ---- acting ----

    /// What `act` would write, and where.
    ///
    /// # Errors
    /// What is wrong with the action.
    pub fn ghost(&self, action: &str) -> Result<Edit, Vec<Diagnostic>> {
        self.written(action).map(|(edit, _)| edit)
    }

    fn written(&self, action: &str) -> Result<(Edit, Action), Vec<Diagnostic>> {
        let parsed = parse_action(action, &self.scenario, self.protocol.declaration)?;
        let at = self.now_us + 1;
        let (replaced, line) = insert_action(&self.text, &self.scenario, at, &parsed);
        let text = replaced.lines().nth(line as usize - 1).unwrap_or("").to_string();
        Ok((Edit { line, text, at, replaced }, parsed))
    }

    /// Does something 1 µs after the cursor, by writing a line. What was known of the future
    /// is gone; later lines stay. Captions without a `# run:` note get one, see
    /// [`text_with_run_notes`](Run::text_with_run_notes).
    ///
    /// # Errors
    /// What is wrong with the action or with the text that it would make, or why it cannot be done
    /// now: `crash leader` needs a leader. The run then stays as it is. Asking for what is already
    /// so, such as `heal` with nothing cut, is not an error.
    pub fn act(&mut self, action: &str) -> Result<Edit, Vec<Diagnostic>> {
        let (mut edit, parsed) = self.written(action)?;
        self.check_feasible(action, &parsed, &edit)?;
        if !matches!(parsed, Action::Say(_)) {
            // Notes are comments, so the lines and their numbers are the same.
            let noted = self.text_with_run_notes();
            edit.replaced = insert_action(&noted, &self.scenario, edit.at, &parsed).0;
        }
        self.edit(&edit.replaced)?;
        Ok(edit)
    }

    /// What another time for an `at` line would write; none for any other line.
    pub fn retimed(&self, line: u32, time_us: u64) -> Option<Edit> {
        let (replaced, line) = set_time(&self.text, &self.scenario, line, time_us)?;
        let text = replaced.lines().nth(line as usize - 1).unwrap_or("").to_string();
        Some(Edit { line, text, at: time_us, replaced })
    }

    /// The text under another protocol of this build, by its name.
    ///
    /// # Errors
    /// What keeps it from running there; nothing is said of a protocol that is not known.
    pub fn switched(&self, protocol: &str) -> Result<Switched, Vec<Diagnostic>> {
        let called = |name: &str| self.known.iter().find(|it| it.declaration.name == name);
        let other = called(protocol).or_else(|| called(protocol_of_alias(protocol)?));
        switch(&self.text, self.declaration(), other.ok_or(Vec::new())?.declaration)
    }

    fn parsed(&self, text: &str) -> Result<Scenario, Vec<Diagnostic>> {
        parse(text, &declarations(self.known))
    }

    /// How many checkpoints there are to go back to, and how many bytes they own.
    pub fn checkpoints(&self) -> (usize, usize) {
        (self.checkpoints.len(), self.checkpoints.bytes())
    }

    // ---- judging ----

    /// Whether each check and each expectation of the text holds, as known at the cursor.
    pub fn verdicts(&self) -> Vec<Verdict> {
        self.judge.verdicts(self.now_us, &self.world)
    }

    /// The checks that the scenario's settings switch off, which [`verdicts`](Run::verdicts) leaves
    /// out. None of them is judged.
    pub fn switched_off(&self) -> Vec<Verdict> {
        self.judge.switched_off(&self.world)
    }

    /// What the text sets as goals, and which of them are reached, as far as the cursor.
    pub fn goals(&self) -> Vec<GoalView> {
        self.judge.goals(self.now_us)
    }

    /// Plays to the end (or for `PLAY_US`), whatever is violated on the way, and judges all.
    pub fn finish(&mut self) -> Vec<Verdict> {
        let until_us = self.end_us().unwrap_or(PLAY_US);
        while self.now_us < until_us {
            if self.play(until_us, false) == Stop::Budget {
                return self.verdicts(); // what comes later nobody knows
            }
        }
        self.judge.finish(self.now_us, &self.world);
        self.verdicts()
    }
}

/// What these protocols declare.
fn declarations(known: &[Registered]) -> Vec<&'static Declaration> {
    known.iter().map(|protocol| protocol.declaration).collect()
}
