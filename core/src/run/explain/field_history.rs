//! Plays a run again, and follows how the fields of its servers change. For code without captions,
//! such as a library under the harness, that is all there is to tell what it has done.

use crate::diagram::message_fields;
use crate::process::NodeId;
use crate::run::Run;
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Reading the fields is what takes time, so a long run has only this many of its last events read.
const EVENTS_MAX: EventId = 400_000;
/// The most characters of an earlier value that is kept.
const KEPT_MAX: usize = 30;
/// A struct that is longer than this is followed field by field.
const WHOLE_MAX: usize = 120;
/// A field that changes in more than one of this many steps of its node is a counter.
const STEPS_PER_CHANGE: usize = 8;

/// Whether a field is not part of a node's own state. Only a program's `log` is what it has printed.
pub(super) fn is_ignored(run: &Run, name: &str) -> bool {
    ["status", "disk", "clock", "wall clock", "inbox"].contains(&name)
        || name == "log" && run.declaration().has_guests()
}

/// A step that has changed a field.
pub(super) struct Change {
    /// Its first event at the field's node.
    pub step: EventId,
    pub time_us: u64,
    /// The values before and after it, if they are short.
    pub before: Option<String>,
    pub after: Option<String>,
}

#[derive(Default)]
pub(super) struct Field {
    pub name: String,
    pub value: String,
    /// Its value before the last change, however long.
    pub previous: String,
    pub changes: Vec<Change>,
}

#[derive(Default)]
pub(super) struct Server {
    /// A server that is down keeps its last fields, so that its restart is compared with them.
    pub fields: Vec<Field>,
    pub last_timer_us: Option<u64>,
    steps: usize,
}

pub(super) struct FieldHistory {
    pub servers: Vec<Server>,
    /// The world at its end.
    pub world: World,
}

impl FieldHistory {
    /// The history of the first `events` events, as far as they happen by `until_us`. However long the
    /// run is, it covers the time from `from_us` on.
    pub fn of(run: &Run, events: EventId, (from_us, until_us): (u64, u64)) -> FieldHistory {
        let first = events.saturating_sub(EVENTS_MAX);
        let is_early =
            |world: &World| world.kernel.events < first && world.kernel.now_us <= from_us;
        let mut world = run.world_from(run.checkpoints.last_with(|it| is_early(&it.world)));
        world.play_until(until_us, |it| !is_early(it));
        let mut servers = Vec::from_iter((0..world.kernel.servers).map(|_| Server::default()));
        for (node, server) in (0..).map(NodeId).zip(&mut servers) {
            server.read(run, &world, node, None);
        }
        world.play_until(until_us, |world| {
            let out = &world.kernel.out;
            for (node, server) in (0..).map(NodeId).zip(&mut servers) {
                let is_own = |it: &TraceEvent| it.node == node && it.what != Kind::Line;
                let Some(own) = out.iter().position(is_own) else { continue };
                if out[own].what == Kind::Timer {
                    server.last_timer_us = Some(out[own].time_us);
                }
                let step = world.kernel.events - (out.len() - own) as EventId;
                server.read(run, world, node, Some(step));
            }
            world.kernel.events >= events
        });
        FieldHistory { servers, world }
    }

    /// Every field with its node, except the counters, such as a count of ticks.
    pub fn state_fields(&self) -> impl Iterator<Item = (NodeId, &Field)> {
        (0..).map(NodeId).zip(&self.servers).flat_map(|(node, server)| {
            let changes_max = 3.max(server.steps / STEPS_PER_CHANGE);
            let fields = server.fields.iter().filter(move |it| it.changes.len() <= changes_max);
            fields.map(move |field| (node, field))
        })
    }
}

impl Server {
    /// Takes the node's fields after a step of its own, or at the start.
    fn read(&mut self, run: &Run, world: &World, node: NodeId, step: Option<EventId>) {
        let Some(inspection) = world.members.inspect(node) else { return };
        let own = inspection.fields.into_iter().filter(|it| !is_ignored(run, &it.0));
        let kept = |value: &String| (value.len() <= KEPT_MAX).then(|| value.clone());
        let mut before = core::mem::take(&mut self.fields);
        for (name, value) in own.flat_map(inner_fields) {
            let known = before.iter().position(|it| it.name == name).map(|it| before.remove(it));
            let mut field = known.unwrap_or_else(|| Field { name, ..Field::default() });
            let old = core::mem::replace(&mut field.value, value);
            if let Some(step) = step.filter(|_| old != field.value) {
                let (time_us, before, after) =
                    (world.kernel.now_us, kept(&old), kept(&field.value));
                field.changes.push(Change { step, time_us, before, after });
                field.previous = old;
            }
            self.fields.push(field);
        }
        self.steps += 1;
    }
}

/// A long struct, such as a library's own node, is followed field by field. A short one stays whole,
/// because it may be a variant whose name matters most.
fn inner_fields((name, value): (String, String)) -> Vec<(String, String)> {
    let is_struct = value.starts_with(char::is_uppercase)
        && value.split_once(" {").is_some_and(|it| it.0.chars().all(char::is_alphanumeric));
    let inner =
        if is_struct && value.len() > WHOLE_MAX { message_fields(&value) } else { Vec::new() };
    if inner.is_empty() {
        return alloc::vec![(name, value)];
    }
    inner.into_iter().map(|(path, it)| (format!("{name}.{path}"), it.into())).collect()
}
