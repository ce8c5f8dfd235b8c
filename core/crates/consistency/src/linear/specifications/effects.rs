//! Translates operations on registers and strings into effects on a register with unique values,
//! where that is possible.

use super::super::specification::{Effect, Effects};
use crate::machine::Edit;
use alloc::vec::Vec;

/// What an operation does to a register. A value of `None` is nil.
pub enum Touch<'a, V: ?Sized> {
    /// A read that returned this value.
    Reads(Option<&'a V>),
    /// A write of this value.
    Writes(Option<&'a V>),
    /// A successful compare-and-set from the first value to the second.
    Swaps(Option<&'a V>, Option<&'a V>),
}

/// Numbers the values and returns each operation's effect. Returns `None` if a value is written
/// twice, or if the initial value is written.
pub fn of_register<V: Ord + ?Sized>(start: Option<&V>, touches: &[Touch<V>]) -> Option<Effects> {
    let written = touches.iter().filter_map(|touch| match touch {
        Touch::Reads(_) => None,
        Touch::Writes(value) | Touch::Swaps(_, value) => Some(*value),
    });
    let mut values: Vec<(Option<&V>, u32)> = written.zip(1..).collect();
    values.push((start, Effect::START));
    values.sort_unstable();
    if values.array_windows().any(|[one, next]| one.0 == next.0) {
        return None;
    }
    let number = |value: &Option<&V>| {
        let index = values.binary_search_by(|(known, _)| known.cmp(value));
        index.map_or(Effect::NOWHERE, |index| values[index].1)
    };
    let effect = |touch: &Touch<V>| match touch {
        Touch::Reads(value) => Effect::Reads(number(value)),
        Touch::Writes(value) => Effect::Writes(number(value)),
        Touch::Swaps(from, to) => Effect::Swaps(number(from), number(to)),
    };
    Some(Effects::Register(touches.iter().map(effect).collect()))
}

/// The effects of operations on a string register, which may include appends. Returns `None` unless
/// every state of the register is known to be unique.
pub fn of_text(start: Option<&str>, edits: &[Edit]) -> Option<Effects> {
    match edits.iter().map(touch).collect::<Option<Vec<_>>>() {
        Some(touches) => of_register(start, &touches),
        None => of_string(start, edits),
    }
}

fn touch<'a>(edit: &Edit<'a>) -> Option<Touch<'a, str>> {
    match *edit {
        Edit::Reads(text) => Some(Touch::Reads(text)),
        Edit::Writes(text) => Some(Touch::Writes(Some(text))),
        Edit::Swaps(from, to) => Some(Touch::Swaps(Some(from), Some(to))),
        Edit::Appends(_) => None,
    }
}

/// The effects of operations that include appends. Each string that is read must split into written
/// and appended pieces in only one way, so this returns `None` if a piece is empty, occurs twice or
/// is a prefix of another.
///
/// An append that appears in a read becomes a compare-and-set from the string that precedes it
/// there. An append that no read shows may have been applied to any string.
fn of_string(start: Option<&str>, edits: &[Edit]) -> Option<Effects> {
    let mut strings = Strings { pieces: Vec::new(), states: alloc::vec![None; edits.len()] };
    for (index, edit) in edits.iter().enumerate() {
        match edit {
            Edit::Reads(_) => {}
            // The string that a compare-and-set expects could have been built in more than one way.
            Edit::Swaps(..) => return None,
            Edit::Writes(text) | Edit::Appends(text) => strings.pieces.push((text, index as u32)),
        }
    }
    let first = start.unwrap_or_default();
    strings.pieces.extend((!first.is_empty()).then_some((first, Effect::NOWHERE)));
    strings.pieces.sort_unstable();
    let begins = |pair: &[(&str, u32)]| pair[1].0.starts_with(pair[0].0);
    let is_empty = strings.pieces.first().is_some_and(|(text, _)| text.is_empty());
    if is_empty || strings.pieces.windows(2).any(begins) {
        return None;
    }
    let mut effects = alloc::vec![Effect::Hidden; edits.len()];
    for (index, edit) in edits.iter().enumerate() {
        if let Edit::Reads(text) = edit {
            let value = match text {
                None if start.is_none() => Some(Effect::START),
                // No piece is empty, so a register that starts as nil never holds the empty string.
                Some("") if start.is_none() => None,
                None => None,
                Some(text) => strings.value(text, first, edits),
            };
            effects[index] = Effect::Reads(value.unwrap_or(Effect::NOWHERE));
        }
    }
    for (index, edit) in edits.iter().enumerate() {
        match (edit, strings.states[index]) {
            (Edit::Writes(_), _) => effects[index] = Effect::Writes(number(index as u32)),
            (Edit::Appends(_), Some(before)) => {
                effects[index] = Effect::Swaps(before, number(index as u32));
            }
            _ => {}
        }
    }
    Some(Effects::Register(effects))
}

/// The number that identifies the string after this edit.
fn number(edit: u32) -> u32 {
    edit + 1
}

struct Strings<'a> {
    /// The written and appended pieces in sorted order, each with the index of its edit.
    pieces: Vec<(&'a str, u32)>,
    /// For each edit, the number of the string that it was appended to, if a read shows it.
    states: Vec<Option<u32>>,
}

impl Strings<'_> {
    /// The number of a string that was read, or `None` if the register cannot have held it.
    fn value(&mut self, text: &str, first: &str, edits: &[Edit]) -> Option<u32> {
        let (mut value, mut rest) = (Effect::START, text);
        if let Some(after) = text.strip_prefix(first) {
            rest = after;
        }
        let at_first = rest.len() + first.len() == text.len();
        let mut begins = true;
        while !rest.is_empty() {
            let (piece, edit) = self.piece(rest)?;
            rest = &rest[piece.len()..];
            match edits[edit as usize] {
                Edit::Writes(_) if begins && (first.is_empty() || !at_first) => {}
                Edit::Appends(_) if !begins || at_first => {
                    let known = self.states[edit as usize].get_or_insert(value);
                    if *known != value {
                        return None;
                    }
                }
                _ => return None,
            }
            value = number(edit);
            begins = false;
        }
        (at_first || !begins).then_some(value)
    }

    /// The piece that is a prefix of `text`, and the index of its edit.
    fn piece(&self, text: &str) -> Option<(&str, u32)> {
        let after = self.pieces.partition_point(|(piece, _)| *piece <= text);
        let (piece, edit) = self.pieces[after.checked_sub(1)?];
        (text.starts_with(piece) && edit != Effect::NOWHERE).then_some((piece, edit))
    }
}
