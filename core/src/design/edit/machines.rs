//! Keeps a fault of one machine a fault of one machine when a design gains or loses instances.

use super::lines::{Lines, words_of};
use super::mentions::{Names, ON_NODES, renamed};
use super::parsed;
use crate::design::{Design, Duty, Instance};
use alloc::string::String;
use alloc::vec::Vec;

/// For each machine of the first design whose name means something else in the second, the
/// machine that plays its role there.
pub(in crate::design) fn counterparts(first: &Design, second: &Design) -> Vec<(String, String)> {
    let others = second.instances();
    let counterpart = |node: Instance| {
        let part = second.part_named(&first.parts[node.part].name)?;
        let own = || others.iter().filter(|it| it.part == part && it.duty != Duty::Controls);
        let is_main = matches!(node.duty, Duty::Serves(_) | Duty::Stores { copy: 0, .. });
        let same = own().find(|it| it.duty == node.duty);
        let other = same.or_else(|| own().next().filter(|_| is_main))?;
        (other.name != node.name).then(|| (node.name, other.name.clone()))
    };
    first.instances().into_iter().filter_map(counterpart).collect()
}

/// A line with the other machines' names, if it is a fault of machines or its repair. A fault of
/// a link stays between the parts.
pub(in crate::design) fn retargeted(line: &str, counterparts: &[(String, String)]) -> String {
    let words = words_of(line);
    let is_of_machines =
        !words.contains(&"set") && words.iter().any(|word| ON_NODES.contains(word));
    let is_event = matches!(words.first(), Some(&"at" | &"when"));
    if is_event && is_of_machines { with_names(line, counterparts) } else { line.into() }
}

/// A line in which parts and instances have other names, given as pairs of the old and the new.
pub(in crate::design) fn with_names(line: &str, names: &[(String, String)]) -> String {
    let names: Names = names.iter().map(|(old, new)| (old.clone(), Some(new.clone()))).collect();
    renamed(line, &names).unwrap_or_else(|| line.into())
}

/// An edited scenario in which the faults of a part that had one machine still hit only one.
pub(in crate::design) fn keep_machines(text: &str, before: &Design) -> String {
    let Some(after) = parsed(text).ok().and_then(|it| it.design()) else { return text.into() };
    let mut counterparts = counterparts(before, &after);
    // The edit has renamed all other instances.
    counterparts.retain(|(old, _)| before.part_named(old).is_some());
    let mut lines = Lines::new(text);
    lines.all.iter_mut().for_each(|line| line.source = retargeted(&line.source, &counterparts));
    lines.text()
}
