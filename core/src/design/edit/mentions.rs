//! Keeps faults, expectations and buttons in step with parts and instances that are renamed or gone.

use super::draft::Draft;
use super::goals::check_in;
use super::lines::{Line, Lines, is_arrow, words_of};
use super::{Refusable, explained, parsed};
use crate::design::{Design, Metric, Setting, Verb};
use crate::language::{Keyword, directives_in, token_ranges};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The new name of each part, instance and type of request, or `None` if it is gone.
pub(super) type Names = BTreeMap<String, Option<String>>;

/// An instance's name also changes with its part's settings: `db-primary` becomes `db` when the last
/// replica goes.
fn names(old: &Design, new: &Draft) -> Names {
    let remains = |part| !new.removed.contains(&part);
    let (mut names, instances) = (Names::new(), new.design.instances());
    for before in old.instances() {
        let after = instances.iter().find(|it| (it.part, it.duty) == (before.part, before.duty));
        names.insert(before.name, after.filter(|it| remains(it.part)).map(|it| it.name.clone()));
    }
    // A goal can be about a type of request, unless a part has the same name.
    for id in old.sent_types().filter(|it| old.part_named(&old.types[*it]).is_none()) {
        let is_sent = new.design.sent_types().any(|it| it == id);
        names
            .entry(old.types[id].clone())
            .or_insert_with(|| is_sent.then(|| new.design.types[id].clone()));
    }
    for (id, part) in old.parts.iter().enumerate() {
        names.insert(part.name.clone(), remains(id).then(|| new.name(id).into()));
    }
    names
}

/// Whether a part's name can stand at this place in a statement or an action. A part may be called
/// `users` or `queue`, and those words have other meanings in other places.
fn is_name_place(words: &[&str], place: usize) -> bool {
    let (before, after) = (&words[..place], &words[place + 1..]);
    let next = after.first().copied().unwrap_or_default();
    if before.last().is_some_and(|&it| is_arrow(it) || it == "of") || is_arrow(next) {
        return true;
    }
    let is_subject = matches!(next, "recent" | "replica") || Metric::named(next).is_some();
    match before {
        ["expect" | "always" | "never"] | ["goal", _] => {
            is_subject
                || Metric::named(words[place]).is_none() && check_in(&words[place..]).is_none()
        }
        ["expect" | "always" | "never" | "goal", ..] => is_subject && before.ends_with(&["and"]),
        ["part" | "request" | "on"] => true,
        ["request" | "on", _, _, .., last] => Verb::ALL.iter().any(|verb| verb.word() == *last),
        ["at", _, action @ ..] => is_target(action, next),
        ["when", ..] => {
            before.splitn(2, |&it| it == ":").nth(1).is_some_and(|it| is_target(it, next))
        }
        action => is_target(action, next),
    }
}

/// The actions that are followed by the names of nodes.
pub(super) const ON_NODES: &[&str] = &[
    "crash",
    "kill",
    "restart",
    "pause",
    "suspend",
    "resume",
    "slow",
    "wipe",
    "disk",
    "isolate",
    "partition",
    "drift",
    "step",
    "slew",
    "timeout",
];

/// Whether a name can follow these first words of an action.
fn is_target(action: &[&str], next: &str) -> bool {
    match action {
        ["set"] => Setting::named(next).is_some(),
        ["set", _, word] => word.ends_with("region"),
        _ => !action.contains(&"set") && action.iter().any(|word| ON_NODES.contains(word)),
    }
}

/// A statement with the new names, or `None` if what it is about is gone.
pub(super) fn renamed(source: &str, names: &Names) -> Option<String> {
    let (words, ranges) = (words_of(source), token_ranges(source));
    let fate =
        |place: usize| names.get(*words.get(place)?).filter(|_| is_name_place(&words, place));
    let mut result = String::from(source);
    for place in (1..words.len()).rev() {
        match fate(place) {
            Some(Some(name)) => result.replace_range(ranges[place].clone(), name),
            Some(None) => {
                // A list such as `crash app cache` goes on without it.
                let (left, right) = ((0..place).rev().map_while(fate), (place..).map_while(fate));
                left.chain(right).find(|it| it.is_some())?;
                result.replace_range(ranges[place - 1].end..ranges[place].end, "");
            }
            None => {}
        }
    }
    Some(result)
}

/// Splits `# button: "LABEL" EFFECTS` before its effects.
fn button(source: &str) -> Option<(&str, &str)> {
    let note = directives_in(source).next().filter(|it| it.keyword == Keyword::Button)?;
    let text_start = source.rfind(note.text).filter(|_| words_of(source).is_empty())?;
    Some(source.split_at(text_start + token_ranges(note.text).first()?.end))
}

/// Whether it is one of the lines that [`write`](super::write) is in charge of, or has no names.
fn is_structure(line: &Line) -> bool {
    matches!(
        line.keyword(),
        "part" | "table" | "request" | "on" | "set" | "protocol" | "scenario" | "chaos"
    )
}

/// Rewrites the lines that mention parts, and returns how many it had to remove.
pub(super) fn update(lines: &mut Lines, old: &Design, new: &Draft) -> Refusable<usize> {
    let (names, mut dropped) = (names(old, new), 0);
    for index in (0..lines.all.len()).rev() {
        let line = &mut lines.all[index];
        if let Some((label, effects)) = button(&line.source) {
            let effects: Option<Vec<_>> =
                effects.split(';').map(|it| renamed(it, &names)).collect();
            dropped += usize::from(effects.is_none());
            match effects {
                Some(effects) => line.source = format!("{label}{}", effects.join(";")),
                None => drop(lines.all.remove(index)),
            }
        } else if is_structure(line) {
            continue;
        } else if let Some(source) = renamed(&line.source, &names) {
            line.is_written |= source != line.source;
            line.source = source;
        } else {
            drop_line(lines, index)?;
            dropped += 1;
        }
    }
    Ok(dropped)
}

/// Removes the lines about calls and replicas that the design no longer has, and returns their
/// number. Any other error refuses the edit.
pub(super) fn drop_invalid(lines: &mut Lines) -> Refusable<usize> {
    let mut dropped = 0;
    while let Err(errors) = parsed(&lines.text()) {
        let is_obsolete = |line: &Line| {
            let depends = line.words().iter().any(|&word| is_arrow(word) || word == "replica");
            depends && !line.is_written && !is_structure(line)
        };
        let mut indexes = errors.iter().map(|error| (error.line as usize).wrapping_sub(1));
        let Some(index) = indexes.find(|&it| lines.all.get(it).is_some_and(is_obsolete)) else {
            return Err(format!("That is not possible: {}", explained(&errors)));
        };
        drop_line(lines, index)?;
        dropped += 1;
    }
    Ok(dropped)
}

fn drop_line(lines: &mut Lines, index: usize) -> Refusable<()> {
    if let ["goal", task, ..] = lines.all[index].words()[..] {
        return Err(format!("The task {task} is about something that this would remove."));
    }
    lines.remove(index);
    Ok(())
}
