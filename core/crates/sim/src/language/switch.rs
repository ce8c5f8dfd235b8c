//! Rewrites a scenario for another protocol, keeping its seed, network, faults and clients.
//!
//! A line that the new protocol does not understand is disabled: it becomes a comment that names
//! its protocol, such as `# only raft: set pre-vote on`. Switching back restores it. Everything
//! else is kept byte for byte, and nothing is run.

use super::chaos::expand;
use super::diagnose::{Diagnostic, Location};
use super::edit::{freeze_chaos, insert_line};
use super::lex::lex;
use super::parse::{self, parse};
use super::picture_note::PictureNote;
use super::protocol_line::default_nodes;
use super::tree::*;
use super::validate::nodes_in_range;
use crate::declare::Declaration;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The start of a disabled line. The protocol's name, a colon, a space and the original line
/// follow.
const DISABLED_PREFIX: &str = "# only ";
/// The start of the list of bugs in a `protocol` line.
const WITH_BUG: &str = " with bug";

/// The result of [`switch`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Switched {
    /// The source of the scenario for the new protocol.
    pub text: String,
    /// The lines that this switch turned into comments, in order.
    pub aside: Vec<DisabledLine>,
}

/// A line that [`switch`] turned into a comment, because it does not apply to the new protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct DisabledLine {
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
/// nodes, or if either protocol runs designs.
pub fn switch(
    text: &str,
    from: &Declaration,
    to: &Declaration,
) -> Result<Switched, Vec<Diagnostic>> {
    let scenario = parse(text, &[from])?;
    if from.name == to.name {
        return Ok(Switched { text: text.to_string(), aside: Vec::new() });
    }
    let protocol = scenario.protocol_line();
    let (line, location) =
        (protocol.map_or(1, |(line, _)| line), Location { column: 1, length: 8 });
    if from.runs_designs() || to.runs_designs() {
        let other = if from.runs_designs() { to.title } else { from.title };
        let message = format!("a design and {other} cannot run the same scenario.");
        let hint = "A design has its own parts, so it can only be compared with another design.";
        return Err(alloc::vec![Diagnostic::new(line, location, message, hint)]);
    }
    // The other protocol's default must not change the number of nodes.
    let nodes = scenario.nodes();
    let has_nodes = scenario.lines().any(|(_, kind)| matches!(kind, Kind::Nodes(_)));
    if !has_nodes && nodes != default_nodes(to) {
        return match nodes_in_range(to, nodes, line, location) {
            Some(error) => Err(alloc::vec![error]),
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

impl Scenario {
    /// The lines of this protocol that a [`switch`] has turned into comments.
    #[doc(hidden)]
    pub fn disabled_lines(&self, protocol: &str) -> Vec<Kind> {
        let prefix = format!("{DISABLED_PREFIX}{protocol}: ");
        let comments = self.statements.iter().filter(|it| it.kind == Kind::Blank);
        comments.filter_map(|it| parse::kind_of(it.to_string().strip_prefix(&prefix)?)).collect()
    }
}

/// A line that is being converted to the new protocol.
struct Line<'a> {
    /// The original line, without its ending.
    body: &'a str,
    /// `\n` or `\r\n`, or empty after the last line.
    ending: &'a str,
    /// The protocol that the line belongs to: the one in its `# only` prefix, or else the
    /// scenario's.
    protocol: &'a str,
    /// The line without any `# only` prefix.
    content: String,
    /// Why the line is disabled under the new protocol, if it is.
    disabled: Option<String>,
}

impl Line<'_> {
    fn was_disabled(&self) -> bool {
        self.content.len() < self.body.len() && self.body.starts_with(DISABLED_PREFIX)
    }

    fn written(&self) -> String {
        match &self.disabled {
            Some(_) if self.was_disabled() => self.body.to_string(),
            Some(_) => format!("{DISABLED_PREFIX}{}: {}", self.protocol, self.body),
            None => self.content.clone(),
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
    let mut bugs_removed = false;
    for (line, statement) in lines.iter_mut().zip(&scenario.statements) {
        if let Kind::Protocol(protocol) = &statement.kind {
            (line.content, bugs_removed) = protocol_line(line.body, &protocol.bugs, from, to);
        }
    }
    for line in lines.iter_mut().filter(|line| line.protocol != to.name) {
        let kind = parse::kind_of(&line.content);
        line.disabled = kind
            .and_then(|kind| protocol_specific_reason(&kind, bugs_removed || line.was_disabled()))
            .or_else(|| picture_specific_reason(&line.content))
            .map(String::from);
    }
    loop {
        let text: String = lines.iter().map(|line| line.written() + line.ending).collect();
        match parse(&text, &[to]) {
            Ok(other) => {
                // Lines that were already disabled are not reported again.
                let numbered = (1u32..).zip(lines).filter(|(_, line)| !line.was_disabled());
                let disabled = numbered
                    .filter_map(|(line, converted)| {
                        converted.disabled.map(|why| DisabledLine { line, why })
                    })
                    .collect();
                return Ok((Switched { text, aside: disabled }, other));
            }
            Err(errors) => disable_invalid_lines(&mut lines, scenario, errors)?,
        }
    }
}

fn line_of<'a>(raw: &'a str, from: &Declaration) -> Line<'a> {
    let body = raw.trim_end_matches(['\r', '\n']);
    let named = body.strip_prefix(DISABLED_PREFIX).and_then(|rest| rest.split_once(": "));
    let (protocol, content) =
        named.filter(|(protocol, _)| is_protocol_name(protocol)).unwrap_or((from.name, body));
    let ending = raw.get(body.len()..).unwrap_or("");
    Line { body, ending, protocol, content: content.to_string(), disabled: None }
}

/// Whether this word could be the name of a protocol.
fn is_protocol_name(word: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    !word.is_empty() && word.chars().all(is_allowed)
}

/// Why a line must be disabled even if the new protocol can parse it: it describes the run of its
/// own protocol and no other.
fn protocol_specific_reason(kind: &Kind, bugs_removed: bool) -> Option<&'static str> {
    let property = match kind {
        Kind::At { action: Action::Say(..), .. } | Kind::When { then: Action::Say(..), .. } => {
            return Some("This caption describes the other protocol's run.");
        }
        Kind::Goal(_) => return Some("This goal belongs to the other protocol."),
        Kind::Expect(Expectation::Violated(..)) => {
            return bugs_removed.then_some("The bug that violates this check is not switched on.");
        }
        _ => kind.property()?,
    };
    let is_specific = match property {
        Property::Field { field, .. } => field != "status",
        other => matches!(
            other,
            Property::Leader(Some(_)) | Property::Committed(_) | Property::Messages(..)
        ),
    };
    is_specific.then_some("This line is about the state of the other protocol's servers.")
}

/// Why a comment about the picture must be disabled. Servers and clients keep their names.
fn picture_specific_reason(source: &str) -> Option<&'static str> {
    let lexed = lex(1, source).ok().filter(|lexed| lexed.tokens.is_empty())?;
    let statement = Statement { kind: Kind::Blank, comment: lexed.comment.map(String::from) };
    match statement.picture_note()?.ok()? {
        PictureNote::Name(node, _) if matches!(node.prefix, 'n' | 'c') => None,
        _ => Some("This line is about the other protocol's picture."),
    }
}

/// Disables the lines that have errors under the new protocol. If any of them were disabled before
/// the switch, only those are disabled in this round, because another line may be wrong only in
/// combination with them. Fails if the `protocol` or `nodes` line would have to go.
fn disable_invalid_lines(
    lines: &mut [Line],
    scenario: &Scenario,
    errors: Vec<Diagnostic>,
) -> Result<(), Vec<Diagnostic>> {
    let index_of = |diagnostic: &Diagnostic| diagnostic.line.saturating_sub(1) as usize;
    let was_disabled = |k: usize| lines.get(k).is_some_and(Line::was_disabled);
    let any_was_disabled = errors.iter().any(|diagnostic| was_disabled(index_of(diagnostic)));
    let chosen: Vec<bool> =
        errors.iter().map(|d| !any_was_disabled || was_disabled(index_of(d))).collect();
    for (diagnostic, _) in errors.iter().zip(chosen).filter(|(_, chosen)| *chosen) {
        let k = index_of(diagnostic);
        let kind = scenario.statements.get(k).map(|statement| &statement.kind);
        let is_required = matches!(kind, Some(Kind::Protocol(_) | Kind::Nodes(_)));
        match lines.get_mut(k) {
            Some(line) if !is_required => {
                line.disabled.get_or_insert_with(|| capitalised(&diagnostic.message));
            }
            _ => return Err(errors),
        }
    }
    Ok(())
}

/// Capitalises an error message, so that it can stand alone.
fn capitalised(message: &str) -> String {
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
    let part = |start: usize, end: usize| body.get(start..end).unwrap_or("");
    let (tail, mut notes) = notes_of(part(last.end(), body.len()));
    let restored =
        notes.iter().position(|(protocol, _)| *protocol == to.name).map(|k| notes.remove(k).1);
    let known = |bug: &&str| to.bugs.iter().any(|known| known.name == *bug);
    let (kept, removed): (Vec<&str>, Vec<&str>) = bugs.iter().map(String::as_str).partition(known);
    let as_written = part(name.end(), last.end());
    let removed_list = if kept.is_empty() { as_written.to_string() } else { with_bugs(&removed) };
    let with = match (restored, removed.is_empty()) {
        (None, true) => as_written.to_string(),
        (Some(restored), _) if kept.is_empty() => restored,
        (restored, _) => {
            let more = restored.as_deref().unwrap_or("").trim_start_matches(WITH_BUG);
            let more = more.trim_start_matches('s').split(',');
            let more = more.map(str::trim).filter(|bug| !bug.is_empty() && !kept.contains(bug));
            let all: Vec<&str> = kept.iter().copied().chain(more).collect();
            with_bugs(&all)
        }
    };
    let bugs_removed = !removed.is_empty();
    if bugs_removed {
        notes.push((from.name, removed_list));
    }
    let mut line = format!("{}{}{with}{tail}", part(0, name.start), to.name);
    for (protocol, bugs) in notes {
        line += &format!(" {DISABLED_PREFIX}{protocol}:{bugs}");
    }
    (line, bugs_removed)
}

fn with_bugs(bugs: &[&str]) -> String {
    if bugs.is_empty() { String::new() } else { format!("{WITH_BUG} {}", bugs.join(", ")) }
}

/// Splits the comment of a `protocol` line into the author's own part and the lists of bugs that
/// are kept for other protocols.
fn notes_of(tail: &str) -> (&str, Vec<(&str, String)>) {
    let mut pieces = tail.split(" # only ");
    let own = pieces.next().unwrap_or("");
    let mut notes = Vec::new();
    for piece in pieces {
        match piece.split_once(':') {
            Some((protocol, bugs)) if is_protocol_name(protocol) && bugs.starts_with(WITH_BUG) => {
                notes.push((protocol, bugs.to_string()));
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

    fn to_other(text: &str) -> Switched {
        switch(text, &RAFT, &OTHER).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"))
    }

    fn to_raft(text: &str) -> String {
        switch(text, &OTHER, &RAFT).unwrap_or_else(|errors| panic!("{text}\n{errors:?}")).text
    }

    #[test]
    fn an_unknown_line_is_disabled_and_restored() {
        let text = "scenario \"A\"\r\nprotocol  raft with bug forget-vote # why\n\
                    \tset heartbeat 80ms\nclient c1 every 100ms put x\nlog n1 1\n\
                    drop n1->n2 append #4 # not this\n\
                    at 1s crash n1\nat 2s say \"Look.\"\nwhen vote: crash n2\n\
                    expect linearizable\nexpect one leader per term\nexpect n1 term 2 at 1s\n\
                    expect leader\nexpect violated linearizable\nend 4s";
        let switched = to_other(text);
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
            switched.aside.iter().map(|disabled| (disabled.line, disabled.why.as_str())).collect();
        assert_eq!(why[0], (3, "Unknown parameter “heartbeat”."));
        assert_eq!(why[1], (5, "Other does not support initial logs."));
        assert_eq!(why.len(), 8);
        assert_eq!(to_raft(&switched.text), text);
        assert_eq!(switch(text, &RAFT, &RAFT).map(|same| same.text), Ok(text.to_string()));
    }

    #[test]
    fn unknown_bugs_are_kept_in_a_comment() {
        let text = "protocol raft with bugs forget-vote,forget-term\n";
        let other = "protocol other # only raft: with bugs forget-vote,forget-term\n";
        assert_eq!(to_other(text).text, other);
        assert_eq!(to_raft(other), text);
        let both = "protocol other with bug hasty # only raft: with bug forget-vote\n";
        let text = "protocol raft with bug forget-vote # only other: with bug hasty\n";
        assert_eq!(to_raft(both), text);
        assert_eq!(to_other(text).text, both);
        let own = "protocol raft # only other: things\n";
        assert_eq!(to_other(own).text, own.replace("raft", "other"), "an author's comment");
    }

    #[test]
    fn a_comment_that_no_protocol_can_read_stays() {
        let text = "protocol raft\n# only raft: a story\n# only others: at 1s crash n1\n";
        let other = "protocol other\n# only raft: a story\nat 1s crash n1\n";
        assert_eq!(to_other(text).text, other, "any protocol that can parse a line enables it");
        assert_eq!(to_raft(other), "protocol raft\n# only raft: a story\nat 1s crash n1\n");
    }

    #[test]
    fn an_invalid_scenario_or_node_count_is_an_error() {
        let errors = switch("protocol raft\nnodes 1\n", &RAFT, &OTHER).expect_err("too few");
        assert_eq!(errors[0].message, "other cannot run with a node count of 1.");
        assert!(switch("protocol raft\nnonsense\n", &RAFT, &OTHER).is_err());
    }

    #[test]
    fn the_number_of_nodes_stays() {
        let larger = Declaration { nodes: (4, 9), ..OTHER };
        let switched = switch("protocol other\nat 1s crash n4\n", &larger, &RAFT).expect("it fits");
        assert_eq!(switched.text, "protocol raft\nnodes 4\nat 1s crash n4\n");
        let errors = switch("protocol raft\n", &RAFT, &larger).expect_err("too few");
        assert_eq!(errors[0].message, "other cannot run with a node count of 3.");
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
        assert_eq!(lines(&to_other(text).text), 0);
        let frail = switch(text, &RAFT, &FRAIL).expect("it can be read").text;
        assert!(lines(&frail) > 5, "{frail}");
        assert!(frail.contains("# chaos intensity=9 crash"));
        let drawn = parse(text, &[&RAFT]).map(|scenario| expand(&scenario, &RAFT).len());
        assert_eq!(Ok(lines(&frail)), drawn);
    }
}
