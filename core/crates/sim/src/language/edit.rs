//! Edits to a scenario's source, such as adding an action, changing the seed or fixing a bug. An
//! edit changes only the lines that it concerns, and keeps the rest byte for byte.

use super::action;
use super::chaos::expand;
use super::cursor::{Cursor, Dialect};
use super::design_lines::Checked;
use super::diagnose::Diagnostic;
use super::lex::{Token, lex};
use super::tree::*;
use super::validate::{Context, validate_mention};
use crate::declare::Declaration;
use crate::values::Span;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Inserts the line `at TIME ACTION`, and returns the new source and the number of the new line.
/// `scenario` must be the result of parsing `text`.
///
/// The line goes after the last `at` line whose time is not later. If there is none, it goes before
/// the first `at` line, or else before the expectations, goals and `end`, or else at the end.
pub fn insert_action(
    text: &str,
    scenario: &Scenario,
    time_us: u64,
    action: &Action,
) -> (String, u32) {
    let line = insertion_line(scenario, time_us);
    (insert_line(text, line, &format!("at {} {action}", Span(time_us))), line)
}

/// The line number at which to insert an action with this time.
pub(crate) fn insertion_line(scenario: &Scenario, time_us: u64) -> u32 {
    let timed = || {
        scenario.lines().filter_map(|(line, kind)| match kind {
            Kind::At { time_us, .. } => Some((line, *time_us)),
            _ => None,
        })
    };
    if let Some((line, _)) = timed().filter(|(_, at)| *at <= time_us).last() {
        return line + 1;
    }
    if let Some((line, _)) = timed().next() {
        return line;
    }
    let is_footer = |kind: &Kind| {
        matches!(
            kind,
            Kind::Expect(_) | Kind::Goal(_) | Kind::Always(_) | Kind::Never(_) | Kind::End(_)
        )
    };
    let statements = &scenario.statements;
    let Some(mut k) = statements.iter().position(|s| is_footer(&s.kind)) else {
        return statements.len() as u32 + 1;
    };
    // Insert above the comments that belong to that line, and above the blank lines before them.
    let above = |k: usize, comment: bool| {
        k > 0
            && statements[k - 1].kind == Kind::Blank
            && statements[k - 1].comment.is_some() == comment
    };
    while above(k, true) {
        k -= 1;
    }
    while above(k, false) {
        k -= 1;
    }
    k as u32 + 1
}

/// Inserts `content` so that it becomes line number `line`, with the scenario's line ending.
pub(crate) fn insert_line(text: &str, line: u32, content: &str) -> String {
    let ending = line_ending(text);
    let above = text.split_inclusive('\n').take(line.saturating_sub(1) as usize);
    let at = above.map(str::len).sum();
    let (before, after) = text.split_at_checked(at).unwrap_or((text, ""));
    if before.is_empty() || before.ends_with('\n') {
        return format!("{before}{content}{ending}{after}");
    }
    // The scenario did not end with a newline, so the result does not either.
    format!("{before}{ending}{content}{after}")
}

/// The line ending that the scenario uses: CRLF if any line has it, and otherwise LF.
fn line_ending(text: &str) -> &'static str {
    if text.split('\n').any(|line| line.ends_with('\r')) { "\r\n" } else { "\n" }
}

/// Parses a single action such as `crash n3`, and validates it against a scenario and its protocol.
///
/// # Errors
///
/// Returns the syntax error, or all validation errors. They are reported on line 1.
pub fn parse_action(
    text: &str,
    scenario: &Scenario,
    declaration: &Declaration,
) -> Result<Action, Vec<Diagnostic>> {
    let only_error = |error: Diagnostic| alloc::vec![error];
    let dialect = Dialect::new(declaration.runs_designs());
    let mut cursor = Cursor::new(1, lex(1, text).map_err(only_error)?, dialect);
    let action = action::action(&mut cursor).map_err(only_error)?;
    cursor.finish().map_err(only_error)?;
    let context = Context {
        protocol: Some(declaration),
        nodes: Some(scenario.nodes()),
        clients: (!cursor.in_design()).then(|| scenario.client_names(declaration)),
        design: scenario.roster().map(Checked::new),
        services: scenario.services(declaration),
    };
    let errors: Vec<Diagnostic> = cursor
        .mentions
        .iter()
        .filter_map(|(location, mention)| validate_mention(mention, &context, 1, *location))
        .collect();
    if errors.is_empty() { Ok(action) } else { Err(errors) }
}

/// Returns the source with another seed. If it has no `seed` line, one is added below the
/// `scenario`, `protocol` and `nodes` lines. `scenario` must be the result of parsing `text`.
pub fn set_seed(text: &str, scenario: &Scenario, seed: u64) -> String {
    let find = |wanted: fn(&Kind) -> bool| {
        scenario.lines().filter(|(_, kind)| wanted(kind)).map(|(line, _)| line).last()
    };
    if let Some(line) = find(|kind| matches!(kind, Kind::Seed(_))) {
        return replace(text, line, &seed.to_string(), |tokens| {
            tokens.get(1).map(|token| (token.start, token.end()))
        });
    }
    let is_header =
        |kind: &Kind| matches!(kind, Kind::Title(_) | Kind::Protocol(_) | Kind::Nodes(_));
    let line = find(is_header).map_or(1, |line| line + 1);
    insert_line(text, line, &format!("seed {seed}"))
}

/// Returns the source with this bug switched off, or unchanged if the bug was not on. `scenario`
/// must be the result of parsing `text`.
pub fn remove_bug(text: &str, scenario: &Scenario, bug: &str) -> String {
    let line = scenario.protocol_line();
    let (Some((line, _)), true) = (line, scenario.bugs().iter().any(|known| known == bug)) else {
        return text.to_string();
    };
    let kept: Vec<&str> =
        scenario.bugs().iter().map(String::as_str).filter(|known| *known != bug).collect();
    let list =
        if kept.is_empty() { String::new() } else { format!(" with bug {}", kept.join(", ")) };
    // Replace everything from the end of the protocol's name to the end of the last bug.
    replace(text, line, &list, |tokens| Some((tokens.get(1)?.end(), tokens.last()?.end())))
}

/// Returns the source with one line turned into the comment `# WHY: LINE`. Lines count from 1.
pub fn comment_out(text: &str, line: u32, why: &str) -> String {
    let before = |tokens: &[Token]| statement_bytes(tokens).map(|(start, _)| (start, start));
    replace(text, line, &format!("# {why}: "), before)
}

/// Adds or replaces the `chaos` line, or removes it if `chaos` is `None`. Returns the new source
/// and the number of that line, or 0 if there is none.
///
/// The new line is not validated until the result is parsed.
pub fn set_chaos(text: &str, scenario: &Scenario, chaos: Option<&str>) -> (String, u32) {
    match (scenario.chaos(), chaos) {
        (Some((line, _)), Some(chaos)) => (replace(text, line, chaos, statement_bytes), line),
        (Some((line, _)), None) => (splice(text, line, ""), 0),
        (None, Some(chaos)) => {
            let line = insertion_line(scenario, 0);
            (insert_line(text, line, chaos), line)
        }
        (None, None) => (text.to_string(), 0),
    }
}

/// Replaces the `chaos` line with one `at` line for each action that it generates, and keeps the
/// original above them as a comment. The result gives exactly the same run. Returns `None` if there
/// is no `chaos` line.
pub fn freeze_chaos(text: &str, scenario: &Scenario, declaration: &Declaration) -> Option<String> {
    let (line, chaos) = scenario.chaos()?;
    let ending = line_ending(text);
    let mut lines = format!("# {chaos}{ending}");
    for (time_us, action) in expand(scenario, declaration) {
        lines.push_str(&format!("at {} {action}{ending}", Span(time_us)));
    }
    Some(splice(text, line, &lines))
}

/// The byte range from the first to the last token of a line.
pub(crate) fn statement_bytes(tokens: &[Token]) -> Option<(usize, usize)> {
    Some((tokens.first()?.start, tokens.last()?.end()))
}

/// Replaces a line, including its line ending, with `lines`, which must have their own endings.
pub(crate) fn splice(text: &str, line: u32, lines: &str) -> String {
    let mut out = String::new();
    for (number, old) in (1..).zip(text.split_inclusive('\n')) {
        out.push_str(if number == line { lines } else { old });
    }
    out
}

/// Replaces a whole line, and keeps its line ending.
pub(crate) fn replace_line(text: &str, line: u32, content: &str) -> String {
    let old = text.split_inclusive('\n').nth(line as usize - 1).unwrap_or_default();
    let ending = &old[old.trim_end_matches(['\r', '\n']).len()..];
    splice(text, line, &format!("{content}{ending}"))
}

/// Replaces part of one line. `select` picks the byte range from the line's tokens.
pub(crate) fn replace(
    text: &str,
    line: u32,
    new: &str,
    select: impl Fn(&[Token]) -> Option<(usize, usize)>,
) -> String {
    let above = text.split_inclusive('\n').take(line as usize - 1).map(str::len).sum::<usize>();
    let source = text.get(above..).unwrap_or("").split('\n').next().unwrap_or("");
    let range = lex(line, source).ok().and_then(|lexed| select(&lexed.tokens));
    let Some((start, end)) = range else { return text.to_string() };
    let mut out = String::new();
    for part in [text.get(..above + start), Some(new), text.get(above + end..)] {
        out.push_str(part.unwrap_or(""));
    }
    out
}

#[cfg(test)]
mod tests {
    use super::super::parse;
    use super::super::sample::{RAFT, SCENARIOS};
    use super::*;
    use crate::language::random::Random;
    use crate::test_seeds::random_seeds;

    fn read(text: &str) -> Scenario {
        parse(text, &[&RAFT]).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"))
    }

    fn inserted(text: &str, time_us: u64) -> (String, u32) {
        let scenario = read(text);
        let crash = parse_action("crash n3", &scenario, &RAFT).expect("parses");
        insert_action(text, &scenario, time_us, &crash)
    }

    #[test]
    fn an_action_is_inserted_in_time_order() {
        let text = "protocol raft\n\nat 1s  heal # a\nat 3s heal\n\nend 4s\n";
        let at = |line: &str| text.replace("at 3s heal\n", &format!("{line}\nat 3s heal\n"));
        assert_eq!(inserted(text, 2_000_000), (at("at 2s crash n3"), 4));
        assert_eq!(
            inserted(text, 1_000_000),
            (at("at 1s crash n3"), 4),
            "after a line with the same time"
        );
        let first = text.replace("at 1s", "at 500ms crash n3\nat 1s");
        assert_eq!(inserted(text, 500_000), (first, 3));
        let last = text.replace("at 3s heal\n", "at 3s heal\nat 3500ms crash n3\n");
        assert_eq!(inserted(text, 3_500_000), (last, 5));
    }

    #[test]
    fn the_first_action_goes_before_the_expectations() {
        let text = "protocol raft\n# why\n\n# what must hold\nexpect leader\nend 4s\n";
        let expected = "protocol raft\n# why\nat 1234.568ms crash n3\n\n\
                        # what must hold\nexpect leader\nend 4s\n";
        assert_eq!(inserted(text, 1_234_568), (expected.to_string(), 3));
        assert_eq!(
            inserted("protocol raft\n", 1),
            ("protocol raft\nat 1us crash n3\n".to_string(), 2)
        );
        assert_eq!(inserted("protocol raft", 1), ("protocol raft\nat 1us crash n3".to_string(), 2));
        let windows = inserted("protocol raft\r\n\r\nend 1s", 1);
        assert_eq!(windows, ("protocol raft\r\nat 1us crash n3\r\n\r\nend 1s".to_string(), 2));
    }

    #[test]
    fn an_inserted_line_is_all_that_changes() {
        for seed in random_seeds(0..2_000) {
            let mut random = Random(seed);
            let sample = random.scenario();
            let text = sample.to_string();
            let text = if random.coin() { text.replace('\n', "\r\n") } else { text };
            let time_us = random.below(3_000_000) as u64;
            let action = random.action();
            let (new, line) = insert_action(&text, &sample, time_us, &action);
            let mut statements = sample.statements.clone();
            let kind = Kind::At { time_us, action };
            statements.insert(line as usize - 1, Statement { kind, comment: None });
            assert_eq!(read(&new).statements, statements, "seed {seed}");
            let mut lines: Vec<&str> = new.split_inclusive('\n').collect();
            lines.remove(line as usize - 1);
            assert_eq!(lines.concat(), text, "seed {seed}");
        }
    }

    #[test]
    fn a_single_action_is_validated() {
        let scenario = read("protocol raft\nclient c1\n");
        let message = |text: &str| match parse_action(text, &scenario, &RAFT) {
            Ok(action) => action.to_string(),
            Err(errors) => errors[0].message.clone(),
        };
        assert_eq!(message("partition n1|n2 n3"), "partition n1 | n2 n3");
        assert_eq!(message("crash n4"), "there is no n4.");
        assert_eq!(message("c1 put x 100"), "c1 put x 100");
        assert_eq!(message("c2 put x 100"), "there is no c2.");
        assert_eq!(message(""), "an action is missing here.");
        assert_eq!(message("heal \"x"), "this string has no closing quote.");
    }

    #[test]
    fn the_seed_is_changed_or_added() {
        let change = |text: &str| set_seed(text, &read(text), 7);
        assert_eq!(change("seed  42 # x\r\nprotocol raft\r\n"), "seed  7 # x\r\nprotocol raft\r\n");
        assert_eq!(
            change("protocol raft\nnodes 5\nend 1s\n"),
            "protocol raft\nnodes 5\nseed 7\nend 1s\n"
        );
        assert_eq!(change("# a\nprotocol raft"), "# a\nprotocol raft\nseed 7");
        for text in SCENARIOS.iter().filter(|text| !text.is_empty()) {
            assert_eq!(read(&change(text)).seed(), 7, "{text}");
        }
    }

    #[test]
    fn a_bug_is_removed() {
        let fix = |text: &str, bug: &str| remove_bug(text, &read(text), bug);
        let text = "protocol  raft with bug forget-vote,forget-term # x\nnodes 3\n";
        assert_eq!(fix(text, "forget-vote"), "protocol  raft with bug forget-term # x\nnodes 3\n");
        assert_eq!(fix(text, "commit-earlier-term"), text);
        assert_eq!(
            fix("\nprotocol raft with bug forget-vote\n", "forget-vote"),
            "\nprotocol raft\n"
        );
    }

    #[test]
    fn a_chaos_line_is_added_replaced_and_removed() {
        let set = |text: &str, chaos| set_chaos(text, &read(text), chaos);
        let text = "protocol raft\n\nat 3s heal\nend 4s\n";
        let (with, line) = set(text, Some("chaos intensity=5 crash"));
        assert_eq!(line, 3);
        assert_eq!(with, "protocol raft\n\nchaos intensity=5 crash\nat 3s heal\nend 4s\n");
        let (other, line) = set(&with, Some("chaos seed=7 intensity=2"));
        assert_eq!((read(&other).chaos().map(|(_, c)| c.seed), line), (Some(Some(7)), 3));
        assert_eq!(set(&other, None), (text.to_string(), 0));
        assert_eq!(set(text, None), (text.to_string(), 0));
        let noted = with.replace("crash\n", "crash # why\n");
        assert!(set(&noted, Some("chaos intensity=1")).0.contains("chaos intensity=1 # why\n"));
    }

    #[test]
    fn freezing_chaos_writes_out_the_same_actions() {
        let text = "protocol raft\nchaos intensity=9 crash link\nend 4s\n";
        let frozen = freeze_chaos(text, &read(text), &RAFT).expect("there is chaos");
        let lines: Vec<(u64, Action)> = read(&frozen)
            .lines()
            .filter_map(|(_, kind)| match kind {
                Kind::At { time_us, action } => Some((*time_us, action.clone())),
                _ => None,
            })
            .collect();
        assert!(lines.len() > 5);
        assert_eq!(lines, expand(&read(text), &RAFT));
        assert!(frozen.starts_with("protocol raft\n# chaos intensity=9 crash link\nat "));
        assert!(frozen.ends_with("\nend 4s\n"));
        assert_eq!(freeze_chaos("protocol raft", &read("protocol raft"), &RAFT), None);
    }
}
