//! The story in the report of `run`: the page's captions and narration, and the violations.

use happens_before::run::{Beat, Run, seconds};

/// A longer story keeps its first and last narrated lines, and those just before a violation.
const NARRATED_MAX: usize = 40;
const BEFORE_VIOLATION: usize = 8;

struct Line {
    time_us: u64,
    text: String,
    kind: Kind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Narrated,
    Caption,
    Violation,
}

/// The story of a finished run, as lines of text.
pub fn story(run: &Run) -> String {
    let violations = run.violations().iter().map(|violation| {
        let text = format!("VIOLATED: {} {}", violation.statement, run.explain(violation).sentence);
        let text = run.with_display_names(text.trim_end());
        Line { time_us: violation.time_us, text, kind: Kind::Violation }
    });
    let mut lines: Vec<Line> =
        run.whole_story().into_iter().map(line_of).chain(violations).collect();
    lines.sort_by_key(|line| line.time_us);
    abridged(&lines)
}

/// A scenario's own caption is in quotes, and keeps its second line.
fn line_of(Beat { time, line, text, under, .. }: Beat) -> Line {
    let (text, kind) = match line {
        0 => (text, Kind::Narrated),
        _ if under.is_empty() => (format!("“{text}”"), Kind::Caption),
        _ => (format!("“{text}”\n{:11}“{under}”", ""), Kind::Caption),
    };
    Line { time_us: time, text, kind }
}

fn abridged(lines: &[Line]) -> String {
    let narrated: Vec<usize> =
        (0..lines.len()).filter(|&it| lines[it].kind == Kind::Narrated).collect();
    let violation = lines.iter().position(|line| line.kind == Kind::Violation).unwrap_or(0);
    let is_shown = |index: usize| {
        narrated.binary_search(&index).ok().is_none_or(|rank| {
            rank.min(narrated.len() - 1 - rank) < NARRATED_MAX / 2
                || (index..index + BEFORE_VIOLATION).contains(&violation)
        })
    };
    let (mut out, indexes) = (String::new(), Vec::from_iter(0..lines.len()));
    for stretch in indexes.chunk_by(|a, b| !is_shown(*a) && !is_shown(*b)) {
        let Line { time_us, text, .. } = &lines[stretch[0]];
        out += &match stretch.len() {
            1 => format!("{:>9}  {text}\n", seconds(*time_us)),
            count => format!("{:>9}  ... {count} more lines\n", seconds(*time_us)),
        };
    }
    out
}
