//! Describes violations in English.

use super::{Action, History, Pattern, Violation};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Describes an operation: "P1's write of 3 to x (op 7)", or with names, "c1's write of 3 to x
/// (line 9)".
fn op(history: &History, index: u32) -> String {
    let op = &history.ops[index as usize];
    let mut text = match history.processes.get(&op.process) {
        Some(name) => name.clone(),
        None => sentence(&["P", &op.process.to_string()]),
    };
    text.push_str(match op.action {
        Action::Write(_) => "'s write of ",
        Action::Read(_) => "'s read of ",
    });
    match op.action {
        Action::Write(value) | Action::Read(Some(value)) => match history.values.get(&value) {
            Some(name) => text.push_str(name),
            None => text.push_str(&value.to_string()),
        },
        Action::Read(None) => text.push_str("the initial nil"),
    }
    text.push_str(match op.action {
        Action::Write(_) => " to ",
        Action::Read(_) => " from ",
    });
    match history.keys.get(op.key as usize) {
        Some(name) => text.push_str(name),
        None => text.push_str(&op.key.to_string()),
    }
    let location = match history.places.get(index as usize) {
        Some(source) => source.clone(),
        None => sentence(&["op ", &(u64::from(index) + 1).to_string()]),
    };
    sentence(&[&text, " (", &location, ")"])
}

fn sentence(parts: &[&str]) -> String {
    parts.concat()
}

pub(super) fn thin_air(history: &History, read: u32) -> Violation {
    let sentence = sentence(&[&op(history, read), " returned a value that nobody wrote."]);
    Violation { pattern: Pattern::ThinAirRead, ops: alloc::vec![read], sentence }
}

pub(super) fn initial(history: &History, pattern: Pattern, write: u32, read: u32) -> Violation {
    let (write_text, read_text) = (op(history, write), op(history, read));
    let sentence = sentence(&[&write_text, " must come before ", &read_text, "."]);
    Violation { pattern, ops: alloc::vec![write, read], sentence }
}

pub(super) fn stale(history: &History, source: u32, write: u32, read: u32) -> Violation {
    let [source_text, write_text, read_text] = [source, write, read].map(|at| op(history, at));
    let sentence = sentence(&[
        &write_text,
        " comes after ",
        &source_text,
        " and causally precedes ",
        &read_text,
        ", which still returned the older value.",
    ]);
    Violation { pattern: Pattern::WriteCORead, ops: alloc::vec![source, write, read], sentence }
}

/// Describes a cycle. A long cycle is cut off after its first operations.
pub(super) fn cycle(history: &History, pattern: Pattern, cycle: Vec<u32>) -> Violation {
    const SHOWN: usize = 12;
    let mut sentence = String::new();
    for (index, at) in cycle.iter().take(SHOWN).enumerate() {
        sentence.push_str(if index > 0 { " must come before " } else { "" });
        sentence.push_str(&op(history, *at));
    }
    sentence.push_str(match cycle.len() {
        0..=SHOWN => ", which must come before the first: a cycle.",
        _ => ", and so on, in a cycle back to the first.",
    });
    Violation { pattern, ops: cycle, sentence }
}

pub(super) fn differ(history: &History, first: u32, other: u32) -> String {
    sentence(&["The final reads differ: ", &op(history, first), " and ", &op(history, other), "."])
}
