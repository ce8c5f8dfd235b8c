//! A scenario's faults and changes as suspects. Lines that act on the same thing are one suspect.

use super::suspects::{Harm, Round, Suspect};
use crate::design::answers::change::Change;
use crate::design::answers::report::quoted;
use crate::design::answers::source::{Line, Role as LineRole, Source};
use crate::design::{Design, Nature, PartId, PartKind, Setting, Unit};
use crate::diagram::duration_text;
use crate::language::design_lines::Assignment;
use crate::language::{Action, DiskFault, Kind, LinkSetting, NodeName, Selector};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};

/// The triggers beyond this number are tested together.
const TRIGGERS_MAX: usize = 8;

struct Group<'a> {
    key: String,
    /// Each with its index.
    lines: Vec<(usize, &'a Line)>,
}

/// Those that begin shortly before the worst instant come first.
pub fn of(source: &Source, worst_us: u64) -> Vec<Suspect> {
    let mut groups: Vec<Group> = Vec::new();
    for (index, line) in source.numbered(LineRole::Event) {
        let key = match action_of(line) {
            Some(Action::Restart(_) | Action::Resume(_) | Action::Heal(_) | Action::HealCore) => {
                continue;
            }
            Some(Action::ChangeDesign(it)) => format!("set {} {}", it.target, it.setting.word()),
            Some(Action::Network(link, setting)) => {
                format!("{link:?} {:?}", core::mem::discriminant(setting))
            }
            Some(action) => action.to_string(),
            None => line.text.clone(),
        };
        match groups.iter_mut().find(|it| it.key == key) {
            Some(group) => group.lines.push((index, line)),
            None => groups.push(Group { key, lines: vec![(index, line)] }),
        }
    }
    groups.iter_mut().for_each(|group| group.lines.sort_by_key(|(_, line)| time_of(line)));
    groups.sort_by_key(|group| {
        let time_us = time_of(group.lines[0].1).unwrap_or(0);
        (time_us > worst_us, time_us.abs_diff(worst_us))
    });
    let rest = groups.split_off(groups.len().min(TRIGGERS_MAX));
    let mut suspects: Vec<Suspect> = groups.iter().map(|it| suspect(&source.design, it)).collect();
    suspects.extend((!rest.is_empty()).then(|| {
        let words = [
            "one or more of the other faults and changes take effect".into(),
            "without the other faults and changes".into(),
        ];
        let change = Change::without(rest.iter().flat_map(|it| &it.lines).map(|it| it.0));
        Suspect::new(&source.design, Round::Triggers, &[], words, change)
    }));
    suspects
}

fn action_of(line: &Line) -> Option<&Action> {
    match &line.kind {
        Kind::At { action, .. } | Kind::When { then: action, .. } => Some(action),
        _ => None,
    }
}

fn time_of(line: &Line) -> Option<u64> {
    if let Kind::At { time_us, .. } = line.kind { Some(time_us) } else { None }
}

/// The parts that the name of a part, an instance or a region stands for.
fn parts_named(design: &Design, name: &str) -> Vec<PartId> {
    let named = design.part_named(name);
    let nodes = design.instances().into_iter();
    let own = nodes.filter(|it| {
        it.name == name || Some(it.part) == named || it.region.is_some() && it.region == named
    });
    let mut parts: Vec<PartId> = own.map(|it| it.part).collect();
    parts.dedup();
    parts
}

/// The caller and the callee, if a link is that of one call.
pub fn ends(design: &Design, one: &NodeName, other: &NodeName) -> Vec<PartId> {
    let [one, other] = [one, other].map(|it| parts_named(design, &it.to_string()));
    let joins = |from, to| one.contains(from) && other.contains(to);
    let calls = design.calls();
    let call = calls.iter().find(|it| joins(&it.from, &it.to) || joins(&it.to, &it.from));
    call.map(|it| vec![it.from, it.to]).unwrap_or_default()
}

fn suspect(design: &Design, group: &Group) -> Suspect {
    let mut line = group.lines[0].1;
    let of_nodes = |nodes: &Selector, harm, verbs: [&str; 2]| {
        let names: Vec<String> = match nodes {
            Selector::Names(names) => names.iter().map(ToString::to_string).collect(),
            _ => vec![nodes.to_string()],
        };
        let parts = names.iter().flat_map(|it| parts_named(design, it)).collect();
        let subject = crate::language::listed(names.iter().map(String::as_str));
        (harm, parts, format!("{subject} {}", verbs[usize::from(names.len() > 1)]), subject)
    };
    let of_link = |from: &NodeName, to: &NodeName, what: &str| {
        (
            Harm::Call,
            ends(design, from, to),
            format!("the link between {from} and {to} {what}"),
            format!("{from}->{to}"),
        )
    };
    let texts: Vec<&str> = group.lines.iter().map(|it| &*it.1.text).collect();
    let mut experiment = format!("without {}", quoted(&texts));
    let (harm, parts, clause, subject) = match action_of(line) {
        Some(Action::Crash(it)) => of_nodes(it, Harm::Outage, ["crashes", "crash"]),
        Some(Action::Kill(it)) => of_nodes(it, Harm::Outage, ["is killed", "are killed"]),
        Some(Action::Pause(it, _) | Action::Suspend(it, _)) => {
            of_nodes(it, Harm::Outage, ["pauses", "pause"])
        }
        Some(Action::Isolate(it)) => of_nodes(it, Harm::Outage, ["is cut off", "are cut off"]),
        Some(Action::Wipe(it)) => {
            of_nodes(it, Harm::Outage, ["loses its disk", "lose their disks"])
        }
        Some(Action::Slow(it, ..)) => of_nodes(it, Harm::Slowness, ["slows down", "slow down"]),
        Some(Action::Disk(it, DiskFault::Slow(_), _)) => {
            of_nodes(it, Harm::Slowness, ["gets a slow disk", "get slow disks"])
        }
        Some(Action::Disk(it, ..)) => {
            of_nodes(it, Harm::Outage, ["gets a faulty disk", "get faulty disks"])
        }
        Some(Action::Cut { a, b, .. }) => of_link(a, b, "is cut"),
        Some(Action::Clog { a, b, .. }) => of_link(a, b, "is clogged"),
        Some(Action::Network(Some(link), LinkSetting::Loss(1..))) => {
            of_link(&link.from, &link.to, "starts to lose messages")
        }
        Some(Action::Network(Some(link), LinkSetting::Latency(..))) => {
            of_link(&link.from, &link.to, "gets another latency")
        }
        Some(Action::Partition(_)) => {
            (Harm::Other, Vec::new(), "the network is partitioned".into(), String::new())
        }
        Some(Action::ChangeDesign(first)) => {
            let changes = group.lines.iter().filter_map(|(_, line)| match action_of(line)? {
                Action::ChangeDesign(it) => Some((it, *line)),
                _ => None,
            });
            let before = value_before(design, first);
            let furthest = changes.rev().max_by_key(|it| it.0.number.abs_diff(before));
            let (furthest, its_line) = furthest.unwrap_or((first, line));
            line = its_line;
            let (target, setting) = (&first.target, first.setting);
            experiment = match setting {
                Setting::Time | Setting::Rate => {
                    format!("with {target} back at {}", value_text(setting, before))
                }
                _ => experiment,
            };
            let parts = [Some(&target.part), target.callee.as_ref()].into_iter().flatten();
            let parts = parts.flat_map(|it| parts_named(design, &it.text)).collect();
            (harm_of(furthest, before), parts, change_clause(furthest, before), target.to_string())
        }
        action => {
            let text = action.map_or(line.text.clone(), ToString::to_string);
            (Harm::Other, Vec::new(), format!("the line “{text}” takes effect"), String::new())
        }
    };
    let change = Change::without(group.lines.iter().map(|it| it.0));
    let suspect = Suspect::new(design, Round::Triggers, &parts, [clause, experiment], change);
    let reconfigured = match action_of(line) {
        Some(Action::ChangeDesign(it)) if is_choice(design, it) => Some(it.setting),
        _ => None,
    };
    let remedy =
        reconfigured.map(|it| format!("Take back the change of {} for {subject}", it.word()));
    Suspect { harm, subject, reconfigured, remedy, time_us: time_of(line), ..suspect }
}

/// Whether the design's author chooses this, unlike its load, or how well a part is doing.
fn is_choice(design: &Design, change: &Assignment) -> bool {
    let kind = design.part_named(&change.target.part.text).map(|it| design.parts[it].kind);
    let is_given =
        matches!(change.setting.nature(), Nature::Load | Nature::Work | Nature::Condition);
    !is_given && kind != Some(PartKind::ThirdParty)
}

fn value_before(design: &Design, change: &Assignment) -> u64 {
    let part = parts_named(design, &change.target.part.text).first().copied();
    let part = design.part_named(&change.target.part.text).or(part);
    match (part, change.target.callee.as_ref().and_then(|it| design.part_named(&it.text))) {
        (Some(from), Some(to)) => design.call_setting(from, to, change.setting),
        (part, _) => part.map_or_default(|it| design.parts[it].get(change.setting)),
    }
}

fn value_text(setting: Setting, value: u64) -> String {
    match setting.unit() {
        Unit::Duration => duration_text(value),
        unit => unit.text(value),
    }
}

fn harm_of(change: &Assignment, before: u64) -> Harm {
    match change.setting {
        Setting::Time | Setting::P99 | Setting::Slowdown if change.number > before => {
            Harm::Slowness
        }
        Setting::Errors => Harm::Errors,
        Setting::RateLimit => Harm::Quota,
        _ if change.target.callee.is_some() => Harm::Call,
        _ => Harm::Other,
    }
}

fn change_clause(change: &Assignment, before: u64) -> String {
    let (target, setting) = (&change.target, change.setting);
    let [old, new] = [before, change.number].map(|it| value_text(setting, it));
    let direction = if change.number > before { "rises" } else { "falls" };
    match setting {
        Setting::Time if change.number > before => format!("{target} slows from {old} to {new}"),
        Setting::Slowdown => format!("{target} becomes {new} times slower"),
        Setting::Rate => format!("the load from {target} {direction} from {old} to {new}"),
        Setting::Errors if before == 0 => format!("{target} starts to fail {new} of its calls"),
        Setting::RateLimit if before == 0 => format!("{target} gets a rate limit of {new}"),
        _ => format!("the setting {} of {target} goes from {old} to {new}", setting.word()),
    }
}
