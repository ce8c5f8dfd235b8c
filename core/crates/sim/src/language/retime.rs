//! Changes the time of an `at` line or removes a line, as dragging a marker on the timeline does.
//! All other lines are kept byte for byte. The result is not validated.

use super::edit::{insertion_line, replace, splice};
use super::tree::{Kind, Scenario, Statement};
use crate::values::Span;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Changes the time of an `at` line, and returns the new source and the line's new number. Returns
/// `None` if the line is not an `at` line. `scenario` must be the result of parsing `text`.
///
/// If the line would be out of time order, it moves to its new position, together with the comments
/// directly above it.
pub fn set_time(text: &str, scenario: &Scenario, line: u32, time_us: u64) -> Option<(String, u32)> {
    let index = (line as usize).checked_sub(1)?;
    time_of(scenario.statements.get(index)?)?;
    let retimed = replace(text, line, &Span(time_us).to_string(), |tokens| {
        let time = tokens.get(1)?;
        // In `at 2 s` the unit is a word of its own.
        let unit = tokens.get(2).filter(|_| time.raw.ends_with(|c: char| c.is_ascii_digit()));
        Some((time.start, unit.unwrap_or(time).end()))
    });
    let (above, below) = (&scenario.statements[..index], &scenario.statements[index + 1..]);
    let before = above.iter().rev().find_map(time_of);
    let after = below.iter().find_map(time_of);
    if before.is_none_or(|us| us <= time_us) && after.is_none_or(|us| time_us <= us) {
        return Some((retimed, line));
    }
    let comment = |s: &Statement| s.kind == Kind::Blank && s.comment.is_some();
    let first = index - above.iter().rev().take_while(|s| comment(s)).count();
    let mut rest = scenario.clone();
    rest.statements.drain(first..=index);
    let to = insertion_line(&rest, time_us) as usize - 1;
    Some((move_lines(&retimed, first, index, to), (to + index - first) as u32 + 1))
}

/// Returns the source without this line. Lines count from 1.
pub fn remove_line(text: &str, line: u32) -> String {
    splice(text, line, "")
}

fn time_of(statement: &Statement) -> Option<u64> {
    match statement.kind {
        Kind::At { time_us, .. } => Some(time_us),
        _ => None,
    }
}

/// Moves the lines `first..=last` so that they start at index `to` among the remaining lines. All
/// indexes count from 0. The line endings stay where they are, because the last line may have none.
fn move_lines(text: &str, first: usize, last: usize, to: usize) -> String {
    let ending = |line: &str| line.len() - line.trim_end_matches(['\r', '\n']).len();
    let (mut contents, endings): (Vec<&str>, Vec<&str>) =
        text.split_inclusive('\n').map(|line| line.split_at(line.len() - ending(line))).unzip();
    let block: Vec<&str> = contents.drain(first..=last).collect();
    contents.splice(to..to, block);
    contents.into_iter().zip(endings).flat_map(|(content, ending)| [content, ending]).collect()
}

#[cfg(test)]
mod tests {
    use super::super::parse;
    use super::super::sample::RAFT;
    use super::*;

    fn retimed(text: &str, line: u32, time_us: u64) -> Option<(String, u32)> {
        set_time(text, &parse(text, &[&RAFT]).expect("parses"), line, time_us)
    }

    #[test]
    fn only_the_time_changes() {
        let text = "protocol raft\r\n at  1s   heal # why\r\nat 3s crash n1\r\nend 4s";
        let (new, line) = retimed(text, 2, 2_500_000).expect("an at line");
        assert_eq!((new.as_str(), line), (text.replace("1s", "2500ms").as_str(), 2));
        // At the same time as the next line, it stays before that line.
        assert_eq!(retimed(text, 2, 3_000_000).map(|(_, line)| line), Some(2));
        for other in [0, 1, 4, 5, 99] {
            assert_eq!(retimed(text, other, 5), None, "{other}");
        }
    }

    #[test]
    fn a_retimed_line_moves_into_time_order() {
        let text =
            "protocol raft\n\n# one\n# two\nat 1s crash n1 # a\nat 2s heal\nat 3s restart n1";
        let after =
            "protocol raft\n\nat 2s heal\n# one\n# two\nat 2500ms crash n1 # a\nat 3s restart n1";
        assert_eq!(retimed(text, 5, 2_500_000), Some((after.to_string(), 6)));
        let last =
            "protocol raft\n\nat 2s heal\nat 3s restart n1\n# one\n# two\nat 4s crash n1 # a";
        assert_eq!(retimed(text, 5, 4_000_000), Some((last.to_string(), 7)));
        let first =
            "protocol raft\n\n# one\n# two\nat 500ms restart n1\nat 1s crash n1 # a\nat 2s heal";
        assert_eq!(retimed(text, 7, 500_000), Some((first.to_string(), 5)));
    }

    #[test]
    fn a_line_is_removed() {
        assert_eq!(remove_line("a\r\nb\r\nc", 2), "a\r\nc");
        assert_eq!(remove_line("a\nb", 9), "a\nb");
    }
}
