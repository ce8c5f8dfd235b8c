//! What a replica stores under one key, as chips.

use super::super::machine::Value;
use super::super::store::{Dot, Object, Vector};
use super::colour;
use crate::kit::*;
use alloc::format;

/// A state shows this many entries, and counts the others.
const ENTRIES_MAX: usize = 4;

pub(super) const COUNTER: &str = "Counter";
pub(super) const OR_SET: &str = "OR-set";
pub(super) const REGISTER: &str = "Multi-value register";

/// The value as a client would read it.
pub(super) fn value_text(object: &Object) -> String {
    match object.value() {
        value if value == Value::default() => "nothing".to_string(),
        Value { set: Some(set), .. } if set.len() > ENTRIES_MAX => format!("{} items", set.len()),
        value => value.with_braces(),
    }
}

/// A value or an element with the dot of an update that put it there.
fn tagged(text: &Text, dot: &Dot) -> Chip {
    let text = format!("{text} {}:{}", server_name(dot.replica), dot.count);
    Chip::held(text).colour(colour(dot.replica))
}

fn counts(vector: &Vector, sign: char) -> impl Iterator<Item = Chip> {
    vector.iter().map(move |(&replica, count)| {
        Chip::held(format!("{} {sign}{count}", server_name(replica))).colour(colour(replica))
    })
}

/// What a merge works on: a counter's entries, tagged elements or values, and tombstones.
pub(super) fn entries(object: &Object) -> Vec<Chip> {
    let Object { register, counter, or_set, two_phase_set } = object;
    let elements = or_set.entries().flat_map(|(it, dots)| dots.iter().map(|dot| tagged(it, dot)));
    let mut entries: Vec<Chip> = counts(counter.increments().entries(), '+')
        .chain(counts(counter.decrements().entries(), '-'))
        .chain(elements)
        .chain(register.entries().map(|(dot, value)| tagged(value, dot)))
        .chain(two_phase_set.iter().map(Chip::held))
        .chain(two_phase_set.tombstones().map(|it| Chip::held(format!("tombstone {it}"))))
        .collect();
    if entries.len() > ENTRIES_MAX {
        let more = entries.split_off(ENTRIES_MAX - 1).len();
        entries.push(Chip::plain(format!("{more} more")));
    }
    entries
}

/// The type's name. A key that has been used as several types is named after the first.
pub(super) fn type_name(object: &Object, has_two_phase_sets: bool) -> &'static str {
    match object.value() {
        Value { counter: Some(_), .. } => COUNTER,
        Value { set: Some(_), .. } if has_two_phase_sets => "Two-phase set",
        Value { set: Some(_), .. } => OR_SET,
        _ => REGISTER,
    }
}
