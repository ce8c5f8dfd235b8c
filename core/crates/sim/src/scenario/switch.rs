//! Rewrites a scenario for another protocol, keeping its seed, network, faults and clients.
//!
//! A line that the new protocol does not understand is disabled: it becomes a comment that names
//! its protocol, such as `# only raft: set pre-vote on`. Switching back restores it. Everything
//! else is kept byte for byte, and nothing is run.

use super::ast::*;
use super::chaos::expand;
use super::check::nodes_in_range;
use super::diagnose::{Diagnostic, Place};
use super::edit::{freeze_chaos, insert_line};
use super::lex::lex;
use super::parse::{self, parse};
use super::protocol_names::default_nodes;
use crate::declare::Declaration;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The start of a disabled line. The protocol's name, a colon, a space and the original line
/// follow.
const ONLY: &str = "# only ";
/// The start of the list of bugs in a `protocol` line.
const WITH: &str = " with bug";

/// The result of [`switch`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Switched {
    /// The source of the scenario for the new protocol.
    pub text: String,
    /// The lines that this switch turned into comments, in order.
    pub aside: Vec<Aside>,
}

/// A line that [`switch`] turned into a comment, because it does not apply to the new protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Aside {
    /// Its line number in the new source, from 1.
    pub line: u32,
    /// The reason, as one sentence.
    pub why: String,
}

/// Rewrites a scenario of the protocol `from` for the protocol `to`, keeping its seed, network,
/// faults and clients.
///
/// A line that does not apply to `to` becomes a comment such as `# only raft: set pre-vote on`, and
/// switching back restores it. The number of lines stays the same, with two exceptions. A `chaos`
/// line is written out if it would generate different faults for `to`, and a `nodes` line is added
/// if the two protocols have different defaults.
///
/// # Errors
///
/// Returns the scenario's errors under `from`, or an error if `to` cannot run with its number of
/// nodes.
pub fn switch(
    text: &str,
    from: &Declaration,
    to: &Declaration,
) -> Result<Switched, Vec<Diagnostic>> {
    let scenario = parse(text, &[from])?;
    if from.name == to.name {
        return Ok(Switched { text: text.to_string(), aside: Vec::new() });
    }
    // The other protocol's default must not change the number of nodes.
    let nodes = scenario.nodes();
    let has_nodes = scenario.lines().any(|(_, kind)| matches!(kind, Kind::Nodes(_)));
    if !has_nodes && nodes != default_nodes(to) {
        let protocol = scenario.lines().find(|(_, kind)| matches!(kind, Kind::Protocol { .. }));
        let (line, place) = (protocol.map_or(1, |(line, _)| line), Place { column: 1, length: 8 });
        return match nodes_in_range(to, nodes, line, place) {
            Some(wrong) => Err(alloc::vec![wrong]),
            None => switch(&insert_line(text, line + 1, &format!("nodes {nodes}")), from, to),
        };
    }
    let (switched, other) = switch_lines(text, &scenario, from, to)?;
    if expand(&scenario, from) == expand(&other, to) {
        return Ok(switched);
    }
    let Some(frozen) = freeze_chaos(text, &scenario, from) else { return Ok(switched) };
    let scenario = parse(&frozen, &[from])?;
    switch_lines(&frozen, &scenario, from, to).map(|(switched, _)| switched)
}

/// A line that is being converted to the new protocol.
struct Line<'a> {
    /// The original line, without its ending.
    body: &'a str,
    /// `\n` or `\r\n`, or empty after the last line.
    ending: &'a str,
    /// The protocol that the line belongs to: the one in its `# only` prefix, or else the
    /// scenario's.
    of: &'a str,
    /// The line without any `# only` prefix.
    says: String,
    /// Why the line is disabled under the new protocol, if it is.
    aside: Option<String>,
}

impl Line<'_> {
    fn was_aside(&self) -> bool {
        self.says.len() < self.body.len() && self.body.starts_with(ONLY)
    }

    fn written(&self) -> String {
        match &self.aside {
            Some(_) if self.was_aside() => self.body.to_string(),
            Some(_) => format!("{ONLY}{}: {}", self.of, self.body),
            None => self.says.clone(),
        }
    }
}

/// Converts each line, and returns the result together with its syntax tree.
fn switch_lines(
    text: &str,
    scenario: &Scenario,
    from: &Declaration,
    to: &Declaration,
) -> Result<(Switched, Scenario), Vec<Diagnostic>> {
    let mut lines: Vec<Line> = text.split_inclusive('\n').map(|raw| line_of(raw, from)).collect();
    let mut mended = false;
    for (line, statement) in lines.iter_mut().zip(&scenario.statements) {
        if let Kind::Protocol { bugs, .. } = &statement.kind {
            (line.says, mended) = protocol_line(line.body, bugs, from, to);
        }
    }
    for line in lines.iter_mut().filter(|line| line.of != to.name) {
        let kind = parse::kind_of(&line.says);
        line.aside =
            kind.and_then(|kind| claim(&kind, mended || line.was_aside())).map(String::from);
    }
    loop {
        let text: String = lines.iter().map(|line| line.written() + line.ending).collect();
        match parse(&text, &[to]) {
            Ok(other) => {
                // Lines that were already disabled are not reported again.
                let of_lines = (1u32..).zip(lines).filter(|(_, line)| !line.was_aside());
                let aside = of_lines
                    .filter_map(|(line, left)| left.aside.map(|why| Aside { line, why }))
                    .collect();
                return Ok((Switched { text, aside }, other));
            }
            Err(wrong) => set_aside(&mut lines, scenario, wrong)?,
        }
    }
}

fn line_of<'a>(raw: &'a str, from: &Declaration) -> Line<'a> {
    let body = raw.trim_end_matches(['\r', '\n']);
    let named = body.strip_prefix(ONLY).and_then(|rest| rest.split_once(": "));
    let (of, says) = named.filter(|(of, _)| is_name(of)).unwrap_or((from.name, body));
    let ending = raw.get(body.len()..).unwrap_or("");
    Line { body, ending, of, says: says.to_string(), aside: None }
}

/// Whether this word could be the name of a protocol.
fn is_name(word: &str) -> bool {
    let fine = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    !word.is_empty() && word.chars().all(fine)
}

/// Why a line must be disabled even if the new protocol can parse it: it describes the run of its
/// own protocol and no other.
fn claim(kind: &Kind, mended: bool) -> Option<&'static str> {
    let property = match kind {
        Kind::At { action: Action::Say(..), .. } | Kind::When { then: Action::Say(..), .. } => {
            return Some("This caption describes the other protocol's run.");
        }
        Kind::Goal(_) => return Some("This goal belongs to the other protocol."),
        Kind::Expect(Expectation::Violated(..)) => {
            return mended.then_some("The bug that violates this check is not switched on.");
        }
        Kind::Expect(
            Expectation::Finally(property)
            | Expectation::At(property, _)
            | Expectation::Within(property, ..),
        )
        | Kind::Always(property)
        | Kind::Never(property) => property,
        _ => return None,
    };
    let own = match property {
        Property::Field { field, .. } => field != "status",
        Property::Check(name) => super::MessageCount::compared_in(name).is_some(),
        other => matches!(other, Property::Leader(Some(_)) | Property::Committed(_)),
    };
    own.then_some("This line is about the state of the other protocol's servers.")
}

/// Disables the lines that have errors under the new protocol. If any of them were disabled before
/// the switch, only those are disabled in this round, because another line may be wrong only in
/// combination with them. Fails if the `protocol` or `nodes` line would have to go.
fn set_aside(
    lines: &mut [Line],
    scenario: &Scenario,
    wrong: Vec<Diagnostic>,
) -> Result<(), Vec<Diagnostic>> {
    let place = |diagnostic: &Diagnostic| diagnostic.line.saturating_sub(1) as usize;
    let was_aside = |k: usize| lines.get(k).is_some_and(Line::was_aside);
    let before = wrong.iter().any(|diagnostic| was_aside(place(diagnostic)));
    let chosen: Vec<bool> = wrong.iter().map(|d| !before || was_aside(place(d))).collect();
    for (diagnostic, _) in wrong.iter().zip(chosen).filter(|(_, chosen)| *chosen) {
        let k = place(diagnostic);
        let kind = scenario.statements.get(k).map(|statement| &statement.kind);
        let needed = matches!(kind, Some(Kind::Protocol { .. } | Kind::Nodes(_)));
        match lines.get_mut(k) {
            Some(line) if !needed => {
                line.aside.get_or_insert_with(|| sentence(&diagnostic.message));
            }
            _ => return Err(wrong),
        }
    }
    Ok(())
}

/// Capitalises an error message, so that it can stand alone.
fn sentence(message: &str) -> String {
    let mut rest = message.chars();
    let first = rest.next().map(|first| first.to_ascii_uppercase());
    first.into_iter().chain(rest).collect()
}

/// Rewrites the `protocol` line for the new protocol, and returns whether any bugs were removed.
/// Bugs that the new protocol lacks move into a comment, `# only raft: with bug x`, and the bugs
/// that such a comment has kept for the new protocol are restored.
fn protocol_line(
    body: &str,
    bugs: &[String],
    from: &Declaration,
    to: &Declaration,
) -> (String, bool) {
    let tokens = lex(1, body).map(|lexed| lexed.tokens).unwrap_or_default();
    let (Some(name), Some(last)) = (tokens.get(1), tokens.last()) else {
        return (body.to_string(), false);
    };
    let part = |from: usize, to: usize| body.get(from..to).unwrap_or("");
    let (tail, mut notes) = notes_of(part(last.end(), body.len()));
    let restored = notes.iter().position(|(of, _)| *of == to.name).map(|k| notes.remove(k).1);
    let known = |bug: &&str| to.bugs.iter().any(|known| known.name == *bug);
    let (kept, gone): (Vec<&str>, Vec<&str>) = bugs.iter().map(String::as_str).partition(known);
    let as_written = part(name.end(), last.end());
    let gone_as = if kept.is_empty() { as_written.to_string() } else { with_bugs(&gone) };
    let with = match (restored, gone.is_empty()) {
        (None, true) => as_written.to_string(),
        (Some(restored), _) if kept.is_empty() => restored,
        (restored, _) => {
            let more = restored.as_deref().unwrap_or("").trim_start_matches(WITH);
            let more = more.trim_start_matches('s').split(',');
            let more = more.map(str::trim).filter(|bug| !bug.is_empty() && !kept.contains(bug));
            let all: Vec<&str> = kept.iter().copied().chain(more).collect();
            with_bugs(&all)
        }
    };
    let mended = !gone.is_empty();
    if mended {
        notes.push((from.name, gone_as));
    }
    let mut line = format!("{}{}{with}{tail}", part(0, name.start), to.name);
    for (of, bugs) in notes {
        line += &format!(" {ONLY}{of}:{bugs}");
    }
    (line, mended)
}

fn with_bugs(bugs: &[&str]) -> String {
    if bugs.is_empty() { String::new() } else { format!("{WITH} {}", bugs.join(", ")) }
}

/// Splits the comment of a `protocol` line into the author's own part and the lists of bugs that
/// are kept for other protocols.
fn notes_of(tail: &str) -> (&str, Vec<(&str, String)>) {
    let mut pieces = tail.split(" # only ");
    let own = pieces.next().unwrap_or("");
    let mut notes = Vec::new();
    for piece in pieces {
        match piece.split_once(':') {
            Some((of, bugs)) if is_name(of) && bugs.starts_with(WITH) => {
                notes.push((of, bugs.to_string()));
            }
            // This only resembles a list of bugs, so the whole comment is the author's.
            _ => return (tail, Vec::new()),
        }
    }
    (own, notes)
}

#[cfg(test)]
mod tests {
    use super::super::sample::RAFT;
    use super::*;
    use crate::declare::{Bug, FaultModel, MessageKind, Symbol, UntoleratedFault};

    /// Has little of `RAFT`'s vocabulary, and a bug of its own.
    const OTHER: Declaration = Declaration {
        bugs: &[Bug { name: "hasty", rule: 1, repair: "", about: "", source: "" }],
        nodes: (2, 9),
        ..Declaration::minimal(
            "other",
            &[MessageKind { name: "ask", sign: Symbol::Ask, label: "" }],
        )
    };

    fn there(text: &str) -> Switched {
        switch(text, &RAFT, &OTHER).unwrap_or_else(|wrong| panic!("{text}\n{wrong:?}"))
    }

    fn back(text: &str) -> String {
        switch(text, &OTHER, &RAFT).unwrap_or_else(|wrong| panic!("{text}\n{wrong:?}")).text
    }

    #[test]
    fn what_the_other_has_no_word_for_is_a_comment_and_comes_back() {
        let text = "scenario \"A\"\r\nprotocol  raft with bug forget-vote # why\n\tset heartbeat 80ms\n\
                    client c1 every 100ms put x\nlog n1 1\ndrop n1->n2 append #4 # not this\n\
                    at 1s crash n1\nat 2s say \"Look.\"\nwhen vote: crash n2\n\
                    expect linearizable\nexpect one leader per term\nexpect n1 term 2 at 1s\n\
                    expect leader\nexpect violated linearizable\nend 4s";
        let switched = there(text);
        let expected = "scenario \"A\"\r\nprotocol  other # why # only raft: with bug forget-vote\n\
                        # only raft: \tset heartbeat 80ms\nclient c1 every 100ms put x\n\
                        # only raft: log n1 1\n# only raft: drop n1->n2 append #4 # not this\n\
                        at 1s crash n1\n# only raft: at 2s say \"Look.\"\n\
                        # only raft: when vote: crash n2\nexpect linearizable\n\
                        # only raft: expect one leader per term\n\
                        # only raft: expect n1 term 2 at 1s\nexpect leader\n\
                        # only raft: expect violated linearizable\nend 4s";
        assert_eq!(switched.text, expected);
        let why: Vec<(u32, &str)> =
            switched.aside.iter().map(|aside| (aside.line, aside.why.as_str())).collect();
        assert_eq!(why[0], (3, "Unknown parameter “heartbeat”."));
        assert_eq!(why[1], (5, "Other does not support initial logs."));
        assert_eq!(why.len(), 8);
        assert_eq!(back(&switched.text), text);
        assert_eq!(switch(text, &RAFT, &RAFT).map(|same| same.text), Ok(text.to_string()));
    }

    #[test]
    fn mistakes_wait_in_a_comment() {
        let text = "protocol raft with bugs forget-vote,forget-term\n";
        let other = "protocol other # only raft: with bugs forget-vote,forget-term\n";
        assert_eq!(there(text).text, other);
        assert_eq!(back(other), text);
        let both = "protocol other with bug hasty # only raft: with bug forget-vote\n";
        let text = "protocol raft with bug forget-vote # only other: with bug hasty\n";
        assert_eq!(back(both), text);
        assert_eq!(there(text).text, both);
        let own = "protocol raft # only other: things\n";
        assert_eq!(there(own).text, own.replace("raft", "other"), "an author's comment");
    }

    #[test]
    fn a_comment_that_no_protocol_can_read_stays() {
        let text = "protocol raft\n# only raft: a story\n# only others: at 1s crash n1\n";
        let other = "protocol other\n# only raft: a story\nat 1s crash n1\n";
        assert_eq!(there(text).text, other, "whoever can read a line takes it");
        assert_eq!(back(other), "protocol raft\n# only raft: a story\nat 1s crash n1\n");
    }

    #[test]
    fn it_must_be_possible_at_all() {
        let wrong = switch("protocol raft\nnodes 1\n", &RAFT, &OTHER).expect_err("too few");
        assert_eq!(wrong[0].message, "other cannot run with a node count of 1.");
        assert!(switch("protocol raft\nnonsense\n", &RAFT, &OTHER).is_err());
    }

    #[test]
    fn the_number_of_nodes_stays() {
        let larger = Declaration { nodes: (4, 9), ..OTHER };
        let switched = switch("protocol other\nat 1s crash n4\n", &larger, &RAFT).expect("it fits");
        assert_eq!(switched.text, "protocol raft\nnodes 4\nat 1s crash n4\n");
        let wrong = switch("protocol raft\n", &RAFT, &larger).expect_err("too few");
        assert_eq!(wrong[0].message, "other cannot run with a node count of 3.");
    }

    #[test]
    fn chaos_is_the_same_even_where_the_other_tolerates_less() {
        const FRAIL: Declaration = Declaration {
            faults: FaultModel {
                beyond: &[UntoleratedFault { fault: "crash", because: "", given: &[] }],
                live_while: "",
            },
            ..OTHER
        };
        let text = "protocol raft\nchaos intensity=9 crash\nend 4s\n";
        let lines = |text: &str| text.lines().filter(|line| line.starts_with("at ")).count();
        assert_eq!(lines(&there(text).text), 0);
        let frail = switch(text, &RAFT, &FRAIL).expect("it can be read").text;
        assert!(lines(&frail) > 5, "{frail}");
        assert!(frail.contains("# chaos intensity=9 crash"));
        let drawn = parse(text, &[&RAFT]).map(|scenario| expand(&scenario, &RAFT).len());
        assert_eq!(Ok(lines(&frail)), drawn);
    }
}
