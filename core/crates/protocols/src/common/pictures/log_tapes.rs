//! Replicated logs as tapes with a mark at the commit index. A server that is down shows its disk,
//! and entries that a server has discarded stay at the end of its tape, struck through.
//! Unlike in `log_strips`, each server shows the end of its own log.

use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;
use core::ops::RangeInclusive;

/// The tracks that hold the last entries of a server's log, by index modulo their number.
const ENTRIES: [&str; 6] = ["entry 0", "entry 1", "entry 2", "entry 3", "entry 4", "entry 5"];
/// The last index of a server's log and its commit index, each as the colour of a chip.
const END: &str = "log end";
const COMMIT: &str = "commit";
/// Each point has the entries that a server discarded in one step. The dot's colour is the index of
/// the first.
const DISCARDED: &str = "discarded";
/// Discarded entries stay visible until the log has grown this far past the first of them.
const DISCARDED_SHOWN_FOR: u64 = 2;

/// A server's log, as a tape needs to see it.
pub(crate) trait ShownLog {
    /// The last index that holds anything.
    fn end(&self) -> u64;
    /// The index up to which the server knows its log to be committed.
    fn commit(&self) -> u64;
    /// The index up to which a snapshot has replaced the entries.
    fn compacted(&self) -> u64 {
        0
    }
    /// The entry at an index. It is pending while it is not on disk.
    fn chip(&self, index: u64) -> Option<Chip>;
}

/// The indexes up to `end` that can have a cell.
fn last_indexes(end: u64) -> RangeInclusive<u64> {
    end.saturating_sub(ENTRIES.len() as u64) + 1..=end
}

fn track(index: u64) -> &'static str {
    ENTRIES[(index % ENTRIES.len() as u64) as usize]
}

fn is_same(a: &Chip, b: Option<&Chip>) -> bool {
    b.is_some_and(|b| (&a.text, a.colour) == (&b.text, b.colour))
}

/// Notes the end of a server's log and what it has discarded. It has no log while it is down.
pub(crate) fn observe(
    history: &mut History,
    id: NodeId,
    events: &[TraceEvent],
    log: Option<&impl ShownLog>,
) {
    let number = |value| Some(Chip::plain("").colour(value));
    let Some(log) = log else {
        if events.iter().any(|event| event.what == TraceEventKind::Wipe) {
            history.state(END, id, None);
            history.state(COMMIT, id, None);
        }
        return;
    };
    let old_end = history.last_state(END, id).map_or_default(|it| it.colour);
    let discarded =
        last_indexes(old_end).filter(|index| *index > log.compacted()).filter_map(|index| {
            let old = history.last_state(track(index), id)?;
            (!is_same(old, log.chip(index).as_ref())).then(|| (index, old.clone()))
        });
    let (indexes, chips): (Vec<u64>, Vec<Chip>) = discarded.unzip();
    if let Some(&first) = indexes.first() {
        history.point(DISCARDED, id, Chip::plain("").colour(first), chips);
    }
    history.state(END, id, number(log.end()));
    history.state(COMMIT, id, number(log.commit()));
    for index in last_indexes(log.end()) {
        history.state(track(index), id, log.chip(index));
    }
}

/// The end of one server's log.
pub(crate) struct Tape {
    pub id: NodeId,
    /// The index up to which the server knows its log to be committed, or knew it when it was up.
    pub commit: u64,
    pub end: u64,
    entries: Vec<(u64, Chip)>,
    /// What it has just truncated, or lost in a crash.
    pub discarded: Vec<(u64, Chip)>,
}

impl Tape {
    /// Without a log, the tape shows what was on the disk when the server went down.
    pub(crate) fn new(past: &Past, id: NodeId, log: Option<&impl ShownLog>) -> Tape {
        let noted = |name| past.state(name, id).map_or_default(|it| it.colour);
        let (end, commit) =
            log.map_or_else(|| (noted(END), noted(COMMIT)), |log| (log.end(), log.commit()));
        let chip = |index| match log {
            Some(log) => Some((index, log.chip(index)?)),
            None => Some((index, past.state(track(index), id)?)),
        };
        let is_kept = |(_, chip): &(u64, Chip)| log.is_some() || chip.fill != Fill::Pending;
        let (entries, mut discarded): (Vec<_>, Vec<_>) =
            last_indexes(end).filter_map(chip).partition(is_kept);
        let latest = past.points(DISCARDED, id).pop().filter(|_| discarded.is_empty());
        if let Some(point) = latest.filter(|it| end < it.dot.colour + DISCARDED_SHOWN_FOR) {
            discarded = (point.dot.colour..).zip(point.labels).collect();
        }
        let mut tape = Tape { id, commit, end, entries, discarded: Vec::new() };
        discarded.retain(|(index, chip)| !is_same(chip, tape.entry(*index)));
        tape.discarded = discarded;
        tape
    }

    pub(crate) fn entry(&self, index: u64) -> Option<&Chip> {
        self.entries.iter().find(|(at, _)| *at == index).map(|(_, chip)| chip)
    }

    /// The name of the cell at an index, such as `n2-1`, or of the whole tape if it has none.
    pub(crate) fn name(&self, index: u64) -> String {
        let server = server_name(self.id);
        if self.entry(index).is_some() {
            format!("{server}-{index}")
        } else if self.discarded.iter().any(|it| it.0 == index) {
            self.discarded_name(index)
        } else {
            format!("{server}-log")
        }
    }

    pub(crate) fn discarded_name(&self, index: u64) -> String {
        format!("{}-discarded-{index}", server_name(self.id))
    }

    /// The tape, with a marker of this name at the commit index unless the name is empty. `cell`
    /// draws an entry.
    pub(crate) fn part(
        &self,
        violations: &[Violation],
        marker: &str,
        cell: impl Fn(Chip) -> Part,
    ) -> Part {
        let is_wrong = |index| violations.iter().any(|it| it.cells.contains(&(self.id, index)));
        let entry = |(index, chip): &(u64, Chip)| {
            cell(chip.clone().wrong_if(is_wrong(*index))).named(self.name(*index))
        };
        let struck = |(index, chip): &(u64, Chip)| {
            let is_missed = is_wrong(*index) && self.entry(*index).is_none();
            let chip = Chip::outlined(&chip.text).colour(chip.colour).wrong_if(is_missed);
            cell(chip).struck_if(true).named(self.discarded_name(*index))
        };
        let is_missing = is_wrong(self.end + 1) && self.discarded.is_empty();
        let committed = self.entries.partition_point(|(index, _)| *index <= self.commit);
        let (server, earlier) = (server_name(self.id), last_indexes(self.end).start() - 1);
        let marker =
            (!marker.is_empty()).then(|| Part::marker(marker).named(format!("{server}-mark")));
        Part::strip()
            .named(format!("{server}-log"))
            .with_all((earlier > 0).then(|| Part::text(format!("+{earlier}"))))
            .with_all(self.entries[..committed].iter().map(entry))
            .with_all(marker)
            .with_all(self.entries[committed..].iter().map(entry))
            .with_all(self.discarded.iter().map(struck))
            .with_all(is_missing.then(|| cell(Chip::pending("missing").wrong_if(true))))
    }
}
