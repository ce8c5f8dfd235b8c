//! The table of replicated logs that several pictures share. It has a column for each of the last
//! indexes, and shows the disk of a server that is down.

use crate::common::parts::epoch_log::{Entry, Log};
use crate::kit::*;
use alloc::format;
use core::ops::RangeInclusive;

/// The tracks that hold the last entries on a server's disk, by index modulo their number.
const ENTRIES: [&str; 7] =
    ["entry 0", "entry 1", "entry 2", "entry 3", "entry 4", "entry 5", "entry 6"];
/// The last index on a server's disk.
const END: &str = "log end";
/// The index up to which a server knew its log to be committed.
const COMMIT: &str = "commit";

/// A server's log, as the table reads it.
pub(crate) trait ShownLog {
    /// The last index that holds anything.
    fn end(&self) -> u64;
    /// The index up to which the server knows its log to be committed.
    fn commit(&self) -> u64;
    /// The entry at an index. It is pending while it is not on disk.
    fn chip(&self, index: u64) -> Option<Chip>;
}

/// A log of entries with epochs, coloured by epoch.
pub(crate) struct EpochLog<'a> {
    pub log: &'a Log,
    pub commit: u64,
    pub durable: WriteId,
    pub text: fn(&Entry) -> String,
}

impl ShownLog for EpochLog<'_> {
    fn end(&self) -> u64 {
        self.log.last_index()
    }

    fn commit(&self) -> u64 {
        self.commit
    }

    fn chip(&self, index: u64) -> Option<Chip> {
        let entry = self.log.get(index)?;
        let fill = if self.log.write_of(index) > self.durable {
            Fill::Pending
        } else if index <= self.commit {
            Fill::Settled
        } else {
            Fill::Held
        };
        Some(Chip::new(fill, (self.text)(entry)).colour(entry.epoch))
    }
}

/// The indexes up to `end` that can have a column.
fn last_indexes(end: u64) -> RangeInclusive<u64> {
    end.saturating_sub(ENTRIES.len() as u64) + 1..=end
}

fn track(index: u64) -> &'static str {
    ENTRIES[(index % ENTRIES.len() as u64) as usize]
}

/// Notes what a server has on disk, so that it can be shown while the server is down.
pub(crate) fn observe(
    history: &mut History,
    id: NodeId,
    events: &[TraceEvent],
    log: Option<&impl ShownLog>,
) {
    let has = |what| events.iter().any(|event| event.what == what);
    let Some(log) = log else {
        if has(TraceEventKind::Wipe) {
            history.sample(END, id, 0);
            history.sample(COMMIT, id, 0);
        }
        return;
    };
    let is_same = history.last_sample(COMMIT, id) == Some(log.commit() as i64);
    if is_same && !has(TraceEventKind::Durable) && !has(TraceEventKind::Boot) {
        return;
    }
    history.sample(END, id, log.end() as i64);
    history.sample(COMMIT, id, log.commit() as i64);
    for index in last_indexes(log.end()) {
        history.state(track(index), id, log.chip(index).filter(|it| it.fill != Fill::Pending));
    }
}

/// One server's row.
pub(crate) struct LogRow {
    pub id: NodeId,
    /// The index up to which the server knows its log to be committed, or knew it when it was up.
    pub commit: u64,
    end: u64,
    /// The entries at the log's last indexes.
    chips: Vec<(u64, Chip)>,
}

impl LogRow {
    /// The row of a server's log. Without one it shows what was on the disk when it went down.
    pub(crate) fn new(past: &Past, id: NodeId, log: Option<&impl ShownLog>) -> LogRow {
        let noted = |name| past.samples(name, id).last().map_or(0, |(_, value)| *value as u64);
        let (end, commit) =
            log.map_or_else(|| (noted(END), noted(COMMIT)), |log| (log.end(), log.commit()));
        let chip = |index| match log {
            Some(log) => Some((index, log.chip(index)?)),
            None => Some((index, past.state(track(index), id)?)),
        };
        LogRow { id, commit, end, chips: last_indexes(end).filter_map(chip).collect() }
    }

    fn cell(&self, index: u64, violations: &[Violation]) -> Option<Chip> {
        let is_wrong = violations.iter().any(|it| it.cells.contains(&(self.id, index)));
        let chip = self.chips.iter().find(|(at, _)| *at == index).map(|(_, chip)| chip.clone());
        let chip = chip.or_else(|| is_wrong.then(|| Chip::outlined("missing")))?;
        Some(chip.wrong_if(is_wrong))
    }
}

/// How a protocol wants its logs shown.
pub(crate) struct LogTable {
    /// The table, without columns or rows.
    pub table: Table,
    /// About how many characters the entries of a row may take. Older entries are left out.
    pub characters: usize,
    /// Each row has a rule after its committed entries.
    pub has_rule: bool,
}

impl LogTable {
    /// Adds a row for each log. `finish` adds the protocol's own note to it.
    pub(crate) fn of<P: Protocol>(
        self,
        view: &WorldView<P>,
        logs: &[LogRow],
        finish: impl Fn(&LogRow, Row) -> Row,
    ) -> Table {
        const PADDING: usize = 3;
        let violations = view.violations();
        let wrong = violations.iter().flat_map(|it| &it.cells).map(|(_, index)| *index);
        let end = logs.iter().map(|log| log.end).chain(wrong).fold(1, u64::max);
        let (mut first, mut characters) = (end, 0);
        for index in last_indexes(end).rev() {
            let chips = logs.iter().filter_map(|log| log.cell(index, violations));
            characters += chips.map(|chip| chip.text.chars().count()).max().unwrap_or(0) + PADDING;
            if characters <= self.characters {
                first = index;
            }
        }
        let row = |log: &LogRow| {
            let cell = |row: Row, index| row.list(log.cell(index, violations));
            let mut row = (first..=end).fold(Row::new(view.name(log.id)), cell);
            if self.has_rule && log.commit + 1 >= first {
                row = row.rule_after((log.commit.min(end) + 1 - first) as u16);
            }
            if view.process(log.id).is_none() {
                row = row.note("down");
            } else if log.end < first && first > 1 {
                row = row.note(format!("ends at {}", log.end));
            }
            finish(log, row)
        };
        self.table.columns(first..=end).rows(logs.iter().map(row))
    }
}
