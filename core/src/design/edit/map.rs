//! Edits the comments that give the boxes of the service map their display names and places.

use super::Refusable;
use super::draft::Draft;
use super::lines::{Line, Lines};
use crate::design::{Design, PartId, Setting};
use crate::language::design_lines::{MapFact, MapNote, check_name};
use crate::language::directives_in;
use alloc::format;
use alloc::string::String;

fn note_in(line: &Line, design: &Design) -> Option<MapNote> {
    let directive = directives_in(&line.source).next().filter(|_| line.keyword().is_empty())?;
    MapNote::read(directive, design)?.ok()
}

/// Removes the notes that say the same kind of thing about the same box as this one.
fn remove_rivals(lines: &mut Lines, design: &Design, note: &MapNote) {
    lines.all.retain(|line| note_in(line, design).is_none_or(|it| !it.rivals(note)));
}

/// Writes a note in place of its rival, or else after the `part` lines and the other notes.
fn write(lines: &mut Lines, design: &Design, note: &MapNote) -> Result<(), String> {
    let source = note.line(design);
    if source.contains(char::is_control) {
        return Err("it has a control character".into());
    }
    // A name must not smuggle in another directive.
    let mut directives = directives_in(&source);
    let only = directives.next().filter(|_| directives.next().is_none());
    only.and_then(|it| MapNote::read(it, design)).ok_or("it cannot contain “#” there")??;
    let is_rival = |line: &Line| note_in(line, design).is_some_and(|it| it.rivals(note));
    let precedes = |line: &Line| line.keyword() == "part" || note_in(line, design).is_some();
    let rival = lines.all.iter().position(is_rival);
    let index = rival.or_else(|| Some(lines.all.iter().rposition(precedes)? + 1));
    remove_rivals(lines, design, note);
    lines.insert(index.unwrap_or(0), &source);
    Ok(())
}

pub(super) fn name(
    lines: &mut Lines,
    draft: &mut Draft,
    part: PartId,
    name: &str,
) -> Refusable<String> {
    let design = &draft.design;
    let display_name = |part| {
        lines.all.iter().filter_map(|line| note_in(line, design)).find_map(|it| match it.fact {
            MapFact::Name(name) if it.part == part => Some(name),
            _ => None,
        })
    };
    let is_called =
        |other| draft.name(other) == name || display_name(other).as_deref() == Some(name);
    if draft.parts().any(|other| other != part && is_called(other)) {
        return Err(format!("Another part is already called {name}."));
    }
    if display_name(part).is_none() && (name.is_empty() || check_name(name).is_ok()) {
        return draft.rename(part, name);
    }
    let (note, own) = (MapNote::new(part, false, MapFact::Name(name.into())), draft.name(part));
    if name.is_empty() || name == own {
        remove_rivals(lines, design, &note);
        return Ok(format!("Removed the display name of {own}."));
    }
    write(lines, design, &note).map_err(|why| format!("Cannot use that name: {why}."))?;
    Ok(format!("{own} is now shown as “{name}”."))
}

pub(super) fn place(
    lines: &mut Lines,
    design: &Design,
    part: PartId,
    is_replica: bool,
    (along, across): (u16, u16),
) -> Refusable<String> {
    let note = MapNote::new(part, is_replica, MapFact::Place(along, across));
    let name = format!("{}{}", design.parts[part].name, if is_replica { " replica" } else { "" });
    write(lines, design, &note).map_err(|why| format!("Cannot move {name}: {why}."))?;
    Ok(format!("Moved {name}."))
}

pub(super) fn reset_places(lines: &mut Lines, draft: &Draft, part: Option<PartId>) -> String {
    let is_reset = |note: MapNote| {
        matches!(note.fact, MapFact::Place(..)) && part.is_none_or(|it| it == note.part)
    };
    lines.all.retain(|line| !note_in(line, &draft.design).is_some_and(is_reset));
    format!("Put {} back.", part.map_or("all boxes", |it| draft.name(it)))
}

/// Rewrites the notes about a part that was renamed, and removes those about boxes that are gone.
pub(super) fn follow(lines: &mut Lines, old: &Design, new: &Draft) {
    lines.all.retain_mut(|line| {
        let Some(note) = note_in(line, old) else { return true };
        let part = &new.design.parts[note.part];
        if part.name != old.parts[note.part].name {
            line.source = note.line(&new.design);
        }
        !new.removed.contains(&note.part) && (!note.is_replica || part.is_on(Setting::Replicas))
    });
}
