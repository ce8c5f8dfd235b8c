//! What the servers last did before a missed deadline, and their state at it. A field that is still
//! changing then, such as a count of ticks, would hide each node's last real change.

use crate::diagram::{StallRow, instant_text};
use crate::picture::sequence::Recurrence;
use crate::process::NodeId;
use crate::run::explain::causes::changes;
use crate::run::explain::field_history::{Field, FieldHistory};
use crate::run::narration::Phrases;
use crate::run::observe::inspect::status_word;
use crate::run::{FieldChange, Run};
use crate::world::{TraceEvent, TraceEventKind as Kind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;
use core::ops::Range;
use happens_before_primitives::order::CompactSort;

/// The most rows under each heading.
const NODES_MAX: usize = 5;
/// The most characters of one value, and of all the settled fields of one node.
const VALUE_MAX: usize = 120;
const SETTLED_MAX: usize = 320;
/// The most fields that are listed as still changing.
const CHANGING_MAX: usize = 4;
/// A field that keeps returning to no more than this many values goes round in a cycle.
const CYCLE_MAX: usize = 3;

/// The servers' fields up to the end of a period without progress.
pub(super) struct StalledNodes<'a> {
    pub history: &'a FieldHistory,
    pub period: Range<u64>,
}

impl StalledNodes<'_> {
    fn is_changing(&self, field: &Field) -> bool {
        let mut times = Recurrence::default();
        field.changes.iter().for_each(|it| times.note(it.time_us, &self.period));
        times.goes_on(&self.period)
    }

    fn fields(&self) -> impl Iterator<Item = &Vec<Field>> {
        self.history.servers.iter().map(|it| &it.fields)
    }

    /// For each node, the last step that changed a field which has since settled.
    pub fn last_changes(&self, run: &Run) -> Vec<StallRow> {
        let phrases = Phrases::new(run);
        let last_of = |(node, fields): (u16, &Vec<Field>)| {
            let settled = || fields.iter().filter(|it| !self.is_changing(it));
            let last_step = |field: &Field| field.changes.last().map(|it| it.step);
            let step = settled().filter_map(last_step).max()?;
            let changed = settled().filter(|it| last_step(it) == Some(step));
            let parts = changes::first_few(changed.map(last_change).collect());
            let event = run.trace.get(step)?;
            let what = parts.join("; ") + &occasion(&phrases, &event);
            Some((
                step,
                StallRow::new(instant_text(event.time_us), phrases.name(node).into(), what),
            ))
        };
        let mut rows: Vec<_> = (0..).zip(self.fields()).filter_map(last_of).collect();
        rows.order_by_key(|it| it.0);
        rows.drain(rows.len().saturating_sub(NODES_MAX)..).map(|it| it.1).collect()
    }

    /// Each node's fields. Nodes in the same state share a row.
    pub fn states(&self, run: &Run) -> Vec<StallRow> {
        let mut rows: Vec<StallRow> = Vec::new();
        for (node, name) in
            run.display_names().into_iter().take(self.history.servers.len()).enumerate()
        {
            let what = match status_word(self.history.world.kernel.node(NodeId(node as u16))) {
                "up" => self.state(node) + &self.idle_timers(node),
                "down" => "is down".into(),
                status => format!("is {status}: {}", self.state(node)),
            };
            match rows.iter_mut().find(|it| it.what == what) {
                Some(row) => row.who += &format!(", {name}"),
                None if what.is_empty() => {}
                None => rows.push(StallRow::new(String::new(), name, what)),
            }
        }
        if rows.len() > NODES_MAX {
            let others: Vec<String> = rows.drain(NODES_MAX - 1..).map(|it| it.who).collect();
            rows.push(StallRow::new(
                String::new(),
                "…".into(),
                format!("and {}", others.join(", ")),
            ));
        }
        rows
    }

    /// A remark if a node's timers used to fire, and have stopped.
    fn idle_timers(&self, node: usize) -> String {
        let half_us = self.period.start.midpoint(self.period.end);
        let last_us = self.history.servers[node].last_timer_us.filter(|&time_us| time_us < half_us);
        last_us.map_or_default(|it| format!(" (no timer since {})", instant_text(it)))
    }

    /// Whether any field is still changing at the deadline.
    pub fn has_changing_fields(&self) -> bool {
        self.fields().flatten().any(|it| self.is_changing(it))
    }

    fn state(&self, node: usize) -> String {
        let (changing, mut settled): (Vec<&Field>, Vec<&Field>) =
            self.history.servers[node].fields.iter().partition(|it| self.is_changing(it));
        let text = |it: &Field| format!("{}={}", it.name, beginning_of(&it.value));
        let all = settled.len();
        // What has never changed, and is the same at every node, says least.
        let is_common = |field: &Field| {
            let has_it = |it: &Vec<Field>| {
                it.iter().any(|it| (&it.name, &it.value) == (&field.name, &field.value))
            };
            field.changes.is_empty() && self.fields().all(has_it)
        };
        while settled.iter().map(|it| text(it).len() + 1).sum::<usize>() > SETTLED_MAX {
            let worth = |it: &usize| (!is_common(settled[*it]), Reverse(settled[*it].value.len()));
            let Some(least) = (0..settled.len()).min_by_key(worth) else { break };
            settled.remove(least);
        }
        let mut words: Vec<String> = settled.iter().map(|it| text(it)).collect();
        words.extend((settled.len() < all).then(|| "…".into()));
        let changing: Vec<String> =
            changing.iter().take(CHANGING_MAX).map(|it| self.course(it)).collect();
        match (words.join(" "), changing.join("; ")) {
            (settled, changing) if changing.is_empty() => settled,
            (settled, changing) => {
                format!("{settled} (still changing: {changing})").trim_start().into()
            }
        }
    }

    /// How a field has changed in the second half of the period, such as "term=20…41" or
    /// "phase=Idle⇄Fetching".
    fn course(&self, field: &Field) -> String {
        let Field { name, value, changes, .. } = field;
        let half_us = self.period.start.midpoint(self.period.end);
        let mut earlier: Vec<&str> = Vec::new();
        for change in changes.iter().filter(|it| it.time_us >= half_us) {
            let (Some(before), Some(_)) = (&change.before, &change.after) else {
                return last_change(field);
            };
            if earlier.len() <= CYCLE_MAX && !earlier.contains(&&**before) {
                earlier.push(before);
            }
        }
        match earlier.first() {
            Some(_) if earlier.len() <= CYCLE_MAX && earlier.contains(&&**value) => {
                format!("{name}={}", earlier.join("⇄"))
            }
            Some(first) if first != value => format!("{name}={first}…{value}"),
            _ => last_change(field),
        }
    }
}

fn last_change(Field { name, value, previous, .. }: &Field) -> String {
    let before = Some(previous.clone()).filter(|it| !it.is_empty());
    changes::part(&FieldChange { name: name.clone(), before, after: Some(value.clone()) })
}

/// A value, or as many of its first items as fit. Its two ends together would read as one item.
fn beginning_of(value: &str) -> String {
    let Some((end, _)) = value.char_indices().nth(VALUE_MAX) else { return value.into() };
    format!("{}…", &value[..value[..end].rfind(", ").map_or(end, |comma| comma + 2)])
}

/// What a node was handling, as the end of a sentence.
fn occasion(phrases: &Phrases, event: &TraceEvent) -> String {
    match event.what {
        Kind::Receive => {
            format!(", on “{}” from {}", phrases.label(event.cause), phrases.name(event.peer.0))
        }
        Kind::Timer => ", on a timer".into(),
        Kind::Durable => ", after a sync".into(),
        Kind::Boot | Kind::Restart => ", in a restart".into(),
        Kind::Told => ", in an operation".into(),
        _ => String::new(),
    }
}
