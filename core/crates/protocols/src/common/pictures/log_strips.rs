//! Replicated logs as strips of cells, one for each server. A server that is down shows its disk,
//! and an entry that has just been discarded stays for a while, struck through.
//! Unlike in `log_tapes`, all servers show the same indexes, and a cell can be an empty slot.

use crate::common::parts::epoch_log::{Entry, Log};
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;
use core::ops::RangeInclusive;

/// The tracks that hold the last entries on a server's disk, by index modulo their number.
const ENTRIES: [&str; 4] = ["entry 0", "entry 1", "entry 2", "entry 3"];
/// The last index of a server's log.
const END: &str = "log end";
/// The first entry that a server discarded in a step.
const DISCARDED: &str = "discarded";
const DISCARDED_SHOWN_US: u64 = ms(600);

fn track(index: u64) -> &'static str {
    ENTRIES[(index % ENTRIES.len() as u64) as usize]
}

fn last_indexes(end: u64, count: usize) -> RangeInclusive<u64> {
    end.saturating_sub(count as u64) + 1..=end
}

/// The last entries of one server's log.
pub(crate) struct Tail {
    end: u64,
    chips: Vec<(u64, Chip)>,
}

impl Tail {
    /// `chip` gives the entry at an index, which is pending while it is not on disk.
    pub(crate) fn new(end: u64, chip: impl Fn(u64) -> Option<Chip>) -> Tail {
        let indexes = last_indexes(end, ENTRIES.len());
        Tail { end, chips: indexes.filter_map(|index| Some((index, chip(index)?))).collect() }
    }

    /// The tail of a log whose entries are solid up to `commit`. `chip` gives their text and colour.
    pub(crate) fn of_entries(
        log: &Log,
        commit: u64,
        durable: WriteId,
        chip: impl Fn(u64, &Entry) -> Chip,
    ) -> Tail {
        Tail::new(log.last_index(), |index| {
            let chip = chip(index, log.get(index)?);
            let fill = match index <= commit {
                _ if log.write_of(index) > durable => Fill::Pending,
                true => Fill::Settled,
                false => Fill::Held,
            };
            Some(Chip::new(fill, chip.text).colour(chip.colour))
        })
    }

    fn on_disk(past: &Past, id: NodeId) -> Tail {
        let end = past.samples(END, id).last().map_or_default(|(_, end)| *end as u64);
        Tail::new(end, |index| past.state(track(index), id))
    }

    fn get(&self, index: u64) -> Option<&Chip> {
        self.chips.iter().find(|(at, _)| *at == index).map(|(_, chip)| chip)
    }
}

/// Notes what a server has on disk and what it has discarded. It has no tail while it is down.
pub(crate) fn observe(
    history: &mut History,
    id: NodeId,
    events: &[TraceEvent],
    tail: Option<Tail>,
) {
    let Some(tail) = tail else {
        if events.iter().any(|event| event.what == TraceEventKind::Wipe) {
            history.sample(END, id, 0);
        }
        return;
    };
    let old_end = history.last_sample(END, id).unwrap_or(0) as u64;
    let discarded = last_indexes(old_end, ENTRIES.len()).find_map(|index| {
        let old = history.last_state(track(index), id)?;
        let is_gone = index > tail.end || tail.get(index).is_some_and(|new| new.text != old.text);
        is_gone.then(|| old.clone())
    });
    if let Some(old) = discarded {
        history.point(DISCARDED, id, Chip::held(old.text).colour(old.colour), []);
    }
    if old_end != tail.end {
        history.sample(END, id, tail.end as i64);
    }
    for index in last_indexes(tail.end, ENTRIES.len()) {
        let synced = tail.get(index).filter(|chip| chip.fill != Fill::Pending);
        history.state(track(index), id, synced.cloned());
    }
}

/// The logs of all servers at the same few indexes, so that their cells line up.
pub(crate) struct Logs {
    tails: Vec<Tail>,
    discarded: Vec<Option<Chip>>,
    names: Vec<String>,
    indexes: RangeInclusive<u64>,
    /// The word for a position in the log, such as "index" or "slot".
    noun: &'static str,
}

impl Logs {
    /// Shows the last `count` indexes, up to four. `tail` has no result for a server that is down.
    pub(crate) fn new<P: Protocol>(
        view: &WorldView<P>,
        past: &Past,
        (count, noun): (usize, &'static str),
        tail: impl Fn(NodeId) -> Option<Tail>,
    ) -> Logs {
        let tail = |id| tail(id).unwrap_or_else(|| Tail::on_disk(past, id));
        let tails: Vec<Tail> = view.servers().map(tail).collect();
        let end = tails.iter().map(|tail| tail.end).fold(1, u64::max);
        let is_recent = |it: &Point| view.now_us() < it.time_us + DISCARDED_SHOWN_US;
        let discarded = |id| Some(past.points(DISCARDED, id).pop().filter(is_recent)?.dot);
        Logs {
            tails,
            discarded: view.servers().map(discarded).collect(),
            names: view.servers().map(|id| view.name(id)).collect(),
            indexes: last_indexes(end, count.min(ENTRIES.len())),
            noun,
        }
    }

    /// The last index of a server's log.
    pub(crate) fn end(&self, id: NodeId) -> u64 {
        self.tails[id.index()].end
    }

    pub(crate) fn entry(&self, id: NodeId, index: u64) -> Option<&Chip> {
        self.tails.get(id.index())?.get(index)
    }

    /// Whether a server's log ends before the indexes that are shown.
    fn is_far_behind(&self, id: NodeId) -> bool {
        self.end(id) < *self.indexes.start() && *self.indexes.start() > 1
    }

    /// The name of a cell, such as `n2-1`, or of its server if the index is not shown.
    pub(crate) fn name(&self, id: NodeId, index: u64) -> String {
        let server = &self.names[id.index()];
        if self.indexes.contains(&index) && !self.is_far_behind(id) {
            format!("{server}-{index}")
        } else {
            server.clone()
        }
    }

    /// The cell at an index of a server's log. Without a chip, it is an empty slot.
    pub(crate) fn cell(&self, id: NodeId, index: u64, chip: Option<Chip>) -> Part {
        let texts = self.tails.iter().filter_map(|tail| Some(&*tail.get(index)?.text));
        let widest = texts.chain(["no-op"]).max_by_key(|text| text.chars().count());
        Part::cell(chip.unwrap_or_else(|| Chip::plain(" ")))
            .named(self.name(id, index))
            .subtitle(format!("{} {index}", self.noun))
            .as_wide_as(widest.unwrap_or_default())
    }

    /// A server's cells in a row.
    pub(crate) fn strip(&self, id: NodeId, cell: impl Fn(u64) -> Part) -> Part {
        if self.is_far_behind(id) {
            return Part::text(format!("The log ends at {} {}.", self.noun, self.end(id)));
        }
        Part::row().with_all(self.indexes.clone().map(cell)).with_all(self.discarded(id))
    }

    /// The entry that a server has just discarded, named like `n1-discarded`.
    fn discarded(&self, id: NodeId) -> Option<Part> {
        let cell = Part::cell(self.discarded[id.index()].clone()?).struck_if(true);
        Some(cell.named(format!("{}-discarded", self.names[id.index()])).subtitle("discarded"))
    }
}
