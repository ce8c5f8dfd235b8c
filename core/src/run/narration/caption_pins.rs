//! Writes the `# run:` notes that pin captions to the run that their author saw.

use crate::language::{Kind, RunNote, Runs, Statement, remove_bug};
use crate::run::observe::validity::Checksums;
use crate::run::{Run, Stop};
use alloc::string::String;
use alloc::vec::Vec;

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
