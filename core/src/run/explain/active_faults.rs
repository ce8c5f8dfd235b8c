//! Describes the faults that are in effect on nodes and links.

use crate::faults::FAULTS;
use crate::language::{Action, DiskFault, LinkSetting, Shift, Span};
use crate::run::Run;
use crate::view::{LinkOverride, NodeFault, Status};
use crate::world::{Links, Node, WALL_START_US};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The faults in effect on a node, other than simply being paused or down.
pub(in crate::run) fn on_node(node: &Node, now_us: u64) -> Vec<NodeFault> {
    let mut active = Vec::new();
    let mut add = |fault: &'static str, words: String| active.push(NodeFault { fault, words });
    if node.status == Status::Down && !node.parting.is_empty() {
        add("", node.parting.to_string());
    }
    if node.status == Status::Paused && node.clock.is_stopped() {
        add("suspend", "suspended".to_string());
    }
    if node.slow.0 > 0 {
        add("slow", format!("slow by {}", Span(node.slow.0)));
    }
    let ppm = node.clock.ppm();
    if ppm != 0 {
        let direction = if ppm > 0 { "fast" } else { "slow" };
        let amount = match ppm.unsigned_abs() {
            ppm if ppm.is_multiple_of(10_000) => format!("{}%", ppm / 10_000),
            ppm => format!("{ppm}ppm"),
        };
        add("drift", format!("clocks {amount} {direction}"));
    }
    // Report a wall clock only if a fault has moved it: one that follows a time server moves all
    // the time, and correctly. The offset is taken at the last step, which is all that a recording
    // knows. It is in whole ms, because a slew changes it continuously.
    let local_us = node.clock.local_us(now_us);
    if node.wall.moved_us(local_us) / 1_000 != 0 {
        let offset_us = node.wall.read_us(local_us) as i64 - (WALL_START_US + now_us) as i64;
        let offset_us = offset_us / 1_000 * 1_000;
        if offset_us != 0 {
            add("step", format!("wall clock {}", Shift(offset_us)));
        }
    }
    for (fault, _) in &node.disk.faults {
        match fault {
            DiskFault::Lies => add("disk lies", "disk lies".to_string()),
            DiskFault::Fails => add("disk fails", "disk fails".to_string()),
            DiskFault::Full => add("disk full", "disk full".to_string()),
            DiskFault::Tears => add("disk tears", "disk tears".to_string()),
            DiskFault::Slow(us) => add("disk slow", format!("disk slow by {}", Span(*us))),
            DiskFault::Corrupts(_) | DiskFault::Sound => {}
        }
    }
    match node.disk.rotten.as_slice() {
        [] => {}
        [record] => add("disk corrupts", format!("record {record} corrupt")),
        more => add("disk corrupts", format!("{} records corrupt", more.len())),
    }
    active
}

/// The links whose settings differ from those of the whole network.
pub(in crate::run) fn link_overrides(
    links: &Links,
    declaration: &crate::declare::Declaration,
) -> Vec<LinkOverride> {
    let shared = links.laws.each();
    let mut views = Vec::new();
    // One line of a design can give thousands of links the same settings.
    let (mut described, mut words) = (&[][..], String::new());
    for ((from, to), settings) in links.overrides() {
        if settings != described {
            let own = settings.iter().filter(|setting| !shared.contains(setting));
            (described, words) = (settings, own.map(short_text).collect::<Vec<_>>().join(", "));
        }
        if !words.is_empty() {
            views.push(LinkOverride { from, to, words: words.clone() });
        }
    }
    if links.kind_cuts.is_empty() {
        return views;
    }
    let mut indexes: BTreeMap<_, _> = views.iter().map(|it| (it.from, it.to)).zip(0..).collect();
    for &(from, to, kind) in &links.kind_cuts {
        let words = format!("no {}", declaration.messages[usize::from(kind)].name);
        let index = *indexes.entry((from, to)).or_insert(views.len());
        match views.get_mut(index) {
            Some(view) => view.words += &format!(", {words}"),
            None => views.push(LinkOverride { from, to, words }),
        }
    }
    views
}

/// A link setting as a short label, such as "200ms" or "loss 20%".
fn short_text(setting: &LinkSetting) -> String {
    let line = Action::Network(None, *setting).to_string();
    match line.strip_prefix("latency ") {
        Some(range) => range.to_string(),
        None => line,
    }
}

/// A fault, and what it models.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct FaultNote {
    /// The fault in words, such as "disk slow by 20ms".
    pub words: String,
    /// What it models in the real world.
    pub models: &'static str,
    /// Why the fault is outside the protocol's fault model. Empty if the protocol tolerates it.
    pub beyond: &'static str,
}

#[doc(hidden)]
impl Run {
    /// The faults in effect on the named node at the cursor. Empty if there is no such node.
    pub fn active_faults(&self, name: &str) -> Vec<FaultNote> {
        let kernel = &self.world.kernel;
        let Some(index) = self.names.iter().position(|known| known == name) else {
            return Vec::new();
        };
        let node = &kernel.nodes[index];
        let mut active = on_node(node, kernel.now_us);
        if node.status == Status::Paused && !node.clock.is_stopped() {
            active.insert(0, NodeFault { fault: "pause", words: "paused".to_string() });
        }
        let note = |NodeFault { fault, words }: NodeFault| {
            let known = FAULTS.iter().find(|known| known.word == fault);
            let beyond = known.map_or("", |known| {
                known.why_untolerated(self.declaration(), &self.scenario).unwrap_or_default()
            });
            FaultNote { words, models: known.map_or_default(|known| known.models), beyond }
        };
        active.into_iter().map(note).collect()
    }

    /// Describes the fault that an action, such as `disk n1 full`, would inject. Returns `None` if
    /// the action is invalid or is not a fault.
    pub fn fault_note(&self, action: &str) -> Option<FaultNote> {
        let parsed =
            crate::language::parse_action(action, &self.scenario, self.protocol.declaration);
        let parsed = parsed.ok()?;
        let (fault, beyond) = (parsed.fault()?, self.why_untolerated(&parsed, None));
        Some(FaultNote { words: action.to_string(), models: fault.models, beyond })
    }
}
