//! Adds and removes a design's expectations and promised data checks.

use super::lines::{Line, Lines, words_of};
use super::{Refusable, unknown};
use crate::design::PROTOCOL;
use crate::language::{check_called, check_words};
use crate::protocols::DECLARATIONS;
use alloc::format;
use alloc::string::String;

/// Whether it is an `expect`, `always` or `never` line. A `goal` line is a task for the reader, so
/// the editor leaves it alone.
pub(super) fn is_expectation(line: &Line) -> bool {
    matches!(line.keyword(), "expect" | "always" | "never")
}

/// The data check that a property names, as an index into the protocol's checks.
pub(super) fn check_in(property: &[&str]) -> Option<usize> {
    let declaration = DECLARATIONS.iter().find(|it| it.name == PROTOCOL)?;
    let words = property.trim_prefix(&["violated"]);
    let is_end =
        |&end: &usize| matches!(words.get(end), None | Some(&("at" | "by" | "within" | "after")));
    (1..=words.len())
        .filter(is_end)
        .find_map(|end| check_called(declaration, &words[..end].join(" ")))
}

/// The data check that an expectation or a task names.
pub(super) fn check_of(line: &Line) -> Option<usize> {
    match &line.words()[..] {
        ["expect" | "always" | "never", property @ ..] | ["goal", _, property @ ..] => {
            check_in(property)
        }
        _ => None,
    }
}

pub(super) fn expect(lines: &mut Lines, property: &str) -> Refusable<String> {
    if property.contains(char::is_control) {
        return Err("A goal must be a single line.".into());
    }
    let statement = format!("expect {property}");
    let wanted = words_of(&statement);
    let is_same =
        |line: &&mut Line| line.words().iter().rev().skip(1).eq(wanted.iter().rev().skip(1));
    if let Some(line) = lines.all.iter_mut().find(is_same) {
        line.rewrite(&statement);
    } else {
        // The comments below a `goal` line belong to it, so nothing may come between them.
        let after_last = lines.all.iter().rposition(is_expectation).map(|index| index + 1);
        let first_task = lines.all.iter().position(|line| line.keyword() == "goal");
        lines.insert(after_last.or(first_task).unwrap_or(lines.all.len()), &statement);
    }
    Ok(format!("The design now expects: {property}."))
}

pub(super) fn remove(lines: &mut Lines, number: usize) -> Refusable<String> {
    let line = lines.all.get(number.wrapping_sub(1)).filter(|line| is_expectation(line));
    let line = line.ok_or_else(|| format!("Line {number} is not an expectation."))?;
    let summary = format!("Removed “{}”.", line.statement());
    lines.remove(number - 1);
    Ok(summary)
}

pub(super) fn promise(lines: &mut Lines, name: &str, is_promised: bool) -> Refusable<String> {
    let words = check_words(name);
    let check = check_in(&[&words]).ok_or_else(|| unknown("data check", name))?;
    if is_promised {
        return expect(lines, &words);
    }
    while let Some(index) = lines.all.iter().position(|line| check_of(line) == Some(check)) {
        if !is_expectation(&lines.all[index]) {
            return Err(format!("The task in line {} needs this check.", index + 1));
        }
        lines.remove(index);
    }
    Ok(format!("The design no longer promises that {words}."))
}
