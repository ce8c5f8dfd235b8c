//! Which captions are still true after an edit. A run is a function of its scenario, so two
//! scenarios with the same settings give the same run until their timed actions differ. A caption's
//! pin is a checksum of the settings and of the actions up to the caption's instant: while it
//! matches, the caption describes what its author saw.

use crate::draw::StableHasher;
use crate::language::{Kind, RunNote, Runs, Scenario, Statement, remove_bug};
use crate::run::{Run, Stop};
use crate::world::Plan;
use alloc::string::String;
use alloc::vec::Vec;
use core::hash::Hasher;
use core::ops::Range;

/// A pin has two halves of this size: one for the whole scenario, one for the part so far.
const HALF_BITS: u32 = 20;
const HALF_MASK: u64 = (1 << HALF_BITS) - 1;
const ALWAYS: Range<u64> = 0..u64::MAX;

/// When a caption may be shown in the run of one scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::run) enum Validity {
    /// If it falls due within these times, µs.
    During(Range<u64>),
    /// Until a check is violated or a disk is faulty.
    WhileHealthy,
    /// Never: it is for the run with the bug, and the bug is off.
    OnlyBuggy,
    /// Never: it is for the fixed run, and the bug is on.
    OnlyFixed,
    /// Never: it is pinned to a scenario that differs from this one before the caption's instant.
    OtherRun,
}

/// The checksums of one scenario.
pub(in crate::run) struct Checksums {
    has_bug: bool,
    /// The checksum of the settings, without the seed.
    similar: u64,
    /// The checksums of the settings plus the first 0, 1, 2... timed actions, as (time of the last
    /// action in µs, checksum).
    prefixes: Vec<(u64, u64)>,
}

impl Checksums {
    pub(in crate::run) fn new(scenario: &Scenario, plan: &Plan) -> Checksums {
        let mut hasher = StableHasher::default();
        for (_, kind) in scenario.lines().filter(|(_, kind)| is_setting(kind)) {
            hasher.write(kind.pinned_text().as_bytes());
        }
        let similar = hasher.finish() >> (u64::BITS - 2 * HALF_BITS);
        hasher.write_u64(scenario.seed());
        let mut prefixes = alloc::vec![(0, hasher.finish() & HALF_MASK)];
        for at in &plan.at {
            hasher.write_u64(at.time_us);
            hasher.write(at.action.pinned_text().as_bytes());
            prefixes.push((at.time_us, hasher.finish() & HALF_MASK));
        }
        Checksums { has_bug: !scenario.bugs().is_empty(), similar, prefixes }
    }

    /// The checksum of the settings and of all actions up to and including this time.
    fn until(&self, time_us: u64) -> u64 {
        self.prefixes[self.prefixes.partition_point(|&(from_us, _)| from_us <= time_us) - 1].1
    }

    /// The pin of a caption that falls due at this time.
    fn pin(&self, time_us: u64) -> u64 {
        (self.until(u64::MAX) << HALF_BITS) | self.until(time_us)
    }

    /// The times at which this run is the one that a pin was made for.
    fn matching(&self, pin: u64) -> Option<Range<u64>> {
        if pin >> HALF_BITS == self.until(u64::MAX) {
            return Some(ALWAYS);
        }
        let index = self.prefixes.iter().position(|&(_, sum)| sum == pin & HALF_MASK)?;
        let next_us = self.prefixes.get(index + 1).map_or(u64::MAX, |&(from_us, _)| from_us);
        Some(self.prefixes[index].0..next_us)
    }

    pub(in crate::run) fn validity(&self, caption: &Statement) -> Validity {
        let Some(RunNote { runs, pins, .. }) = caption.run_note() else {
            return Validity::During(ALWAYS);
        };
        match runs {
            Runs::Any => Validity::During(ALWAYS),
            Runs::Buggy if !self.has_bug => Validity::OnlyBuggy,
            Runs::Fixed if self.has_bug => Validity::OnlyFixed,
            Runs::Similar if pins.is_empty() || pins.contains(&self.similar) => {
                Validity::WhileHealthy
            }
            Runs::Similar => Validity::OtherRun,
            _ if pins.is_empty() => Validity::During(ALWAYS),
            _ => {
                let times = pins.iter().find_map(|&pin| self.matching(pin));
                times.map_or(Validity::OtherRun, Validity::During)
            }
        }
    }
}

/// Whether a line can affect the run from its start. The seed is summed separately, and what a
/// `chaos` line draws is among the timed actions.
fn is_setting(kind: &Kind) -> bool {
    let is_other = matches!(
        kind,
        Kind::Blank
            | Kind::Title(_)
            | Kind::Seed(_)
            | Kind::At { .. }
            | Kind::Chaos(_)
            | Kind::Expect(_)
            | Kind::Goal(_)
            | Kind::Always(_)
            | Kind::Never(_)
            | Kind::End(_)
    );
    !is_other && !kind.is_caption()
}

/// A scenario that has been played to see when its captions fall due.
struct Played {
    checksums: Checksums,
    /// The first time of each caption that falls due, as (line, µs).
    due: Vec<(u32, u64)>,
}

impl Played {
    fn pin(&self, line: u32) -> Option<u64> {
        let &(_, time_us) = self.due.iter().find(|(due_line, _)| *due_line == line)?;
        Some(self.checksums.pin(time_us))
    }
}

#[doc(hidden)]
impl Run {
    /// The `# run:` notes whose pins are missing or out of date, as (line, the note as it should
    /// be). Writing them declares that the captions are true of the scenario as it is now.
    pub fn renewed_run_notes(&self) -> Vec<(u32, RunNote)> {
        let noted = |(line, statement): (u32, &Statement)| Some((line, statement.run_note()?));
        let notes: Vec<_> = (1..).zip(&self.scenario.statements).filter_map(noted).collect();
        let Some(written) = notes.first().and_then(|_| self.played(&self.text)) else {
            return Vec::new();
        };
        let has_bug = written.checksums.has_bug;
        let fixed = if has_bug { self.played(&self.without_any_bug()) } else { None };
        let renewed = |(line, old): (u32, RunNote)| {
            let after_fix = || fixed.as_ref().and_then(|fixed| fixed.pin(line));
            let pins = match old.runs {
                Runs::Any => Vec::new(),
                Runs::Similar => alloc::vec![written.checksums.similar],
                // Without the bug there is no buggy run to pin.
                Runs::Buggy if !has_bug => return None,
                Runs::Fixed if has_bug => after_fix().into_iter().collect(),
                Runs::Both => written.pin(line).into_iter().chain(after_fix()).collect(),
                _ => written.pin(line).into_iter().collect(),
            };
            (pins != old.pins).then(|| (line, RunNote::new(old.runs, pins)))
        };
        notes.into_iter().filter_map(renewed).collect()
    }

    /// The scenario with a `# run:` note on each caption that has none. Start from it to change
    /// the run on a reader's behalf: captions that the change makes doubtful are then hidden.
    pub fn text_with_run_notes(&self) -> String {
        let bare = |(_, it): &(u32, &Statement)| it.kind.is_caption() && it.run_note().is_none();
        let bare: Vec<_> = (1..).zip(&self.scenario.statements).filter(bare).collect();
        let Some(written) = bare.first().and_then(|_| self.played(&self.text)) else {
            return self.text.clone();
        };
        let this = if written.checksums.has_bug { Runs::Buggy } else { Runs::This };
        bare.into_iter().fold(self.text.clone(), |text, (line, statement)| {
            let repeats = matches!(statement.kind, Kind::When { again: true, .. });
            let note = match written.pin(line) {
                Some(pin) if !repeats => RunNote::new(this, alloc::vec![pin]),
                // It is meant for every such event, or for one that only a reader can cause.
                _ => RunNote::new(Runs::Similar, alloc::vec![written.checksums.similar]),
            };
            note.added_to(&text, line)
        })
    }

    fn without_any_bug(&self) -> String {
        self.scenario.bugs().iter().fold(self.text.clone(), |text, bug| {
            match self.parse_scenario(&text) {
                Ok(scenario) => remove_bug(&text, &scenario, bug),
                Err(_) => text,
            }
        })
    }

    /// Plays a scenario until all its captions have fallen due, or as far as `finish` would.
    fn played(&self, text: &str) -> Option<Played> {
        const SLICE_US: u64 = 100_000;
        let mut run = Run::among(text, &self.known).ok()?;
        run.keep_no_checkpoints();
        let end_us = run.length_us();
        while run.index.captions.awaits_an_event() && run.now_us < end_us {
            if run.seek(run.now_us + SLICE_US) == Stop::Budget {
                break;
            }
        }
        let checksums = Checksums::new(&run.scenario, run.world.plan());
        Some(Played { checksums, due: run.index.captions.first_times().collect() })
    }
}
