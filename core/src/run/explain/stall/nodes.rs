//! Plays a run again up to a missed deadline, and follows how the fields of its servers change. A field
//! that is still changing then, such as a count of ticks, would hide each node's last real change.

use super::super::causes::{REPLAY_STEPS_MAX, changes};
use super::super::inspect;
use crate::diagram::{StallRow, instant_text, message_fields};
use crate::picture::sequence::Recurrence;
use crate::process::NodeId;
use crate::run::narration::Phrases;
use crate::run::{FieldChange, Run};
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind, World};
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;
use core::ops::Range;
use happens_before_primitives::order::CompactSort;

/// The most rows under each heading.
const NODES_MAX: usize = 5;
/// The most characters of a short value, and of all the settled fields of one node.
const VALUE_MAX: usize = 60;
const SETTLED_MAX: usize = 320;
/// The most fields that are listed as still changing.
const CHANGING_MAX: usize = 4;
/// A field that keeps returning to no more than this many values goes round in a cycle.
const CYCLE_MAX: usize = 3;

/// One field of one server.
#[derive(Default)]
struct Field {
    name: String,
    value: String,
    /// The step that last changed it, and its value before that.
    last_change: Option<(EventId, String)>,
    changes: Recurrence,
    /// Its first few different values in the second half of the period.
    late_values: Vec<String>,
}

/// The servers' fields up to the deadline.
pub(super) struct NodeHistories {
    period: Range<u64>,
    /// A node that is down keeps its last fields, so that its restart is compared with them.
    fields: Vec<Vec<Field>>,
    statuses: Vec<&'static str>,
    /// When a timer last fired at each server.
    last_timers_us: Vec<Option<u64>>,
    /// The first event of each step that has changed a field.
    changing_steps: BTreeSet<EventId>,
}

impl NodeHistories {
    pub fn of(run: &Run, period: &Range<u64>) -> NodeHistories {
        // Reading the fields is what takes time, so a long run has only its end read.
        let first = run.event_count().saturating_sub(REPLAY_STEPS_MAX as EventId);
        let is_early =
            |world: &World| world.kernel.events <= first && world.kernel.now_us <= period.start;
        let mut world = run.world_from(run.checkpoints.last_with(|it| is_early(&it.world)));
        while is_early(&world) && first > 0 && world.step() {
            world.kernel.out.clear();
        }
        let servers = (0..world.kernel.servers).map(NodeId);
        let mut histories = NodeHistories {
            period: period.clone(),
            fields: servers.clone().map(|_| Vec::new()).collect(),
            statuses: Vec::new(),
            last_timers_us: servers.clone().map(|_| None).collect(),
            changing_steps: BTreeSet::new(),
        };
        servers.clone().for_each(|node| histories.read(run, &world, node, None));
        while world.kernel.events < run.event_count()
            && world.next_time().is_some_and(|us| us <= period.end)
        {
            let first = world.kernel.events;
            if !world.step() {
                break;
            }
            let events = core::mem::take(&mut world.kernel.out);
            for node in servers.clone() {
                let is_own = |it: &TraceEvent| it.node == node && it.what != Kind::Line;
                if let Some(own) = events.iter().position(is_own) {
                    if events[own].what == Kind::Timer {
                        histories.last_timers_us[node.index()] = Some(events[own].time_us);
                    }
                    histories.read(run, &world, node, Some(first + own as EventId));
                }
            }
        }
        histories.statuses =
            servers.map(|it| inspect::status_word(world.kernel.node(it))).collect();
        histories
    }

    /// Takes a node's fields after a step of its own, or at the start.
    fn read(&mut self, run: &Run, world: &World, node: NodeId, step: Option<EventId>) {
        let Some(inspection) = world.members.inspect(node) else { return };
        let own = inspection.fields.into_iter().filter(|it| !changes::is_ignored(run, &it.0));
        let (now_us, period) = (world.kernel.now_us, &self.period);
        let mut before = core::mem::take(&mut self.fields[node.index()]);
        for (name, value) in own.flat_map(inner_fields) {
            let known = before.iter().position(|it| it.name == name).map(|it| before.remove(it));
            let mut field = known.unwrap_or_else(|| Field { name, ..Field::default() });
            let old = core::mem::replace(&mut field.value, value);
            if let Some(step) = step.filter(|_| old != field.value) {
                self.changing_steps.insert(step);
                field.changes.note(now_us, period);
                let is_late = now_us >= period.start.midpoint(period.end);
                if is_late
                    && field.late_values.len() <= CYCLE_MAX
                    && !field.late_values.contains(&old)
                {
                    field.late_values.push(old.clone());
                }
                field.last_change = Some((step, old));
            }
            self.fields[node.index()].push(field);
        }
    }

    pub fn has_changed(&self, step: EventId) -> bool {
        self.changing_steps.contains(&step)
    }

    /// For each node, the last step that changed a field which has since settled.
    pub fn last_changes(&self, run: &Run) -> Vec<StallRow> {
        let phrases = Phrases::new(run);
        let last_of = |(node, fields): (u16, &Vec<Field>)| {
            let settled = || fields.iter().filter(|it| !it.changes.goes_on(&self.period));
            let step = settled().filter_map(|it| Some(it.last_change.as_ref()?.0)).max()?;
            let changed =
                settled().filter(|it| it.last_change.as_ref().is_some_and(|it| it.0 == step));
            let parts: Vec<String> = changes::first_few(changed.map(Field::last_change).collect());
            let event = run.trace.get(step)?;
            let what = parts.join("; ") + &occasion(&phrases, &event);
            Some((
                step,
                StallRow::new(instant_text(event.time_us), phrases.name(node).into(), what),
            ))
        };
        let mut rows: Vec<_> = (0..).zip(&self.fields).filter_map(last_of).collect();
        rows.order_by_key(|it| it.0);
        rows.drain(rows.len().saturating_sub(NODES_MAX)..).map(|it| it.1).collect()
    }

    /// Each node's fields. Nodes in the same state share a row.
    pub fn states(&self, run: &Run) -> Vec<StallRow> {
        let mut rows: Vec<StallRow> = Vec::new();
        for (node, name) in run.display_names().into_iter().take(self.fields.len()).enumerate() {
            let what = match self.statuses[node] {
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
        let last_us = self.last_timers_us[node].filter(|&time_us| time_us < half_us);
        last_us.map_or_default(|it| format!(" (no timer since {})", instant_text(it)))
    }

    /// Whether any field is still changing at the deadline.
    pub fn has_changing_fields(&self) -> bool {
        self.fields.iter().flatten().any(|it| it.changes.goes_on(&self.period))
    }

    fn state(&self, node: usize) -> String {
        let (changing, mut settled): (Vec<&Field>, Vec<&Field>) =
            self.fields[node].iter().partition(|it| it.changes.goes_on(&self.period));
        let text = |it: &Field| format!("{}={}", it.name, beginning_of(&it.value));
        let all = settled.len();
        // What has never changed, and is the same at every node, says least.
        let is_common = |field: &Field| {
            let has_it = |it: &Vec<Field>| {
                it.iter().any(|it| (&it.name, &it.value) == (&field.name, &field.value))
            };
            field.last_change.is_none() && self.fields.iter().all(has_it)
        };
        while settled.iter().map(|it| text(it).len() + 1).sum::<usize>() > SETTLED_MAX {
            let worth = |it: &usize| (!is_common(settled[*it]), Reverse(settled[*it].value.len()));
            let Some(least) = (0..settled.len()).min_by_key(worth) else { break };
            settled.remove(least);
        }
        let mut words: Vec<String> = settled.iter().map(|it| text(it)).collect();
        words.extend((settled.len() < all).then(|| "…".into()));
        let changing: Vec<String> =
            changing.iter().take(CHANGING_MAX).map(|it| it.course()).collect();
        match (words.join(" "), changing.join("; ")) {
            (settled, changing) if changing.is_empty() => settled,
            (settled, changing) => {
                format!("{settled} (still changing: {changing})").trim_start().into()
            }
        }
    }
}

impl Field {
    fn last_change(&self) -> String {
        let before = self.last_change.as_ref().map(|it| it.1.clone()).filter(|it| !it.is_empty());
        changes::part(&FieldChange {
            name: self.name.clone(),
            before,
            after: Some(self.value.clone()),
        })
    }

    /// How it has changed towards the end, such as "term=20…41" or "phase=Idle⇄Fetching".
    fn course(&self) -> String {
        let Field { name, value, late_values, .. } = self;
        let is_short = late_values.iter().chain([value]).all(|it| it.len() <= VALUE_MAX / 2);
        match late_values.first().filter(|_| is_short) {
            Some(_) if late_values.len() <= CYCLE_MAX && late_values.contains(value) => {
                format!("{name}={}", late_values.join("⇄"))
            }
            Some(first) if first != value => format!("{name}={first}…{value}"),
            _ => self.last_change(),
        }
    }
}

/// A long struct, such as a library's own node, is followed field by field.
fn inner_fields((name, value): (String, String)) -> Vec<(String, String)> {
    let is_struct = value.starts_with(char::is_uppercase)
        && value.split_once(" {").is_some_and(|it| it.0.chars().all(char::is_alphanumeric));
    // A short one stays whole, because it may be a variant whose name matters most.
    let inner =
        if is_struct && value.len() > 2 * VALUE_MAX { message_fields(&value) } else { Vec::new() };
    match inner.is_empty() {
        true => alloc::vec![(name, value)],
        false => {
            inner.into_iter().map(|(path, it)| (format!("{name}.{path}"), it.into())).collect()
        }
    }
}

/// A value, or as many of its first items as fit. Its two ends together would read as one item.
fn beginning_of(value: &str) -> String {
    let Some((end, _)) = value.char_indices().nth(2 * VALUE_MAX) else { return value.into() };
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
