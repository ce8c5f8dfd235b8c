//! The `protocol` line: finds it, and resolves its name. A protocol may have aliases, and some names
//! imply a mode.

use super::diagnose::{Diagnostic, nearest, suggest};
use super::lex::{Token, TokenKind, lex};
use crate::declare::{Declaration, Mode};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The number of servers in a scenario without a `nodes` line, if the protocol allows it.
pub(crate) const DEFAULT_NODES: u16 = 3;

/// `protocol raft with bug forget-vote`, and what it implies.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ProtocolLine {
    /// The protocol's canonical name, even if the line has another.
    pub name: String,
    /// The names of the bugs that are switched on.
    pub bugs: Vec<String>,
    /// The mode that the line names, such as `3pc`.
    pub mode: Option<ImpliedSetting>,
    /// The number of servers if the scenario has no `nodes` line.
    pub default_nodes: u16,
}

impl ProtocolLine {
    /// The line for a protocol that can run with three servers, or whose scenario has a `nodes` line.
    pub fn new(name: &str, bugs: &[String]) -> ProtocolLine {
        ProtocolLine {
            name: name.into(),
            bugs: bugs.into(),
            mode: None,
            default_nodes: DEFAULT_NODES,
        }
    }
}

/// The parameter that a [`Mode`] sets. A `set` line overrides it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ImpliedSetting {
    /// The mode's usual name.
    pub mode: String,
    /// The parameter's name.
    pub parameter: String,
    /// Its value.
    pub value: String,
}

impl ImpliedSetting {
    pub(crate) fn of(Mode { names, parameter, value, .. }: Mode) -> ImpliedSetting {
        let mode = names.first().copied().unwrap_or_default().into();
        ImpliedSetting { mode, parameter: parameter.into(), value: value.into() }
    }
}

/// The words after the keyword, if this is a `protocol` line.
fn words_after_keyword(line: &str) -> Option<Vec<Token<'_>>> {
    let mut words = lex(1, line.contains("protocol").then_some(line)?).ok()?.tokens;
    words.first().filter(|first| first.raw == "protocol")?;
    words.retain(|token| token.kind == TokenKind::Word);
    Some(words.split_off(1))
}

/// The name in a scenario's first `protocol` line, as it is written. The rest of the scenario need
/// not be valid.
pub fn written_protocol(text: &str) -> Option<&str> {
    text.lines().find_map(|line| Some(words_after_keyword(line)?.first()?.raw))
}

/// The protocol that a name refers to, and the mode that it implies. Canonical names take
/// precedence over aliases, so a user's protocol can be called anything.
pub fn resolve_protocol<'a>(
    name: &str,
    protocols: &[&'a Declaration],
) -> Option<(&'a Declaration, Option<Mode>)> {
    let named = protocols.iter().find(|it| it.name == name);
    if let Some(&it) =
        named.or_else(|| protocols.iter().find(|it| it.names.aliases.contains(&name)))
    {
        return Some((it, None));
    }
    protocols.iter().find_map(|&it| {
        let mode = it.names.mode(name)?;
        let has_mode = it.parameters.iter().any(|known| known.name == mode.parameter);
        has_mode.then_some((it, Some(mode)))
    })
}

/// The error for a line such as `protocol two phase commit`.
pub(crate) fn split_name(
    line: u32,
    source: &str,
    protocols: &[&Declaration],
) -> Option<Diagnostic> {
    let tokens = words_after_keyword(source)?;
    let words: Vec<&str> = tokens.iter().map(|it| it.raw).take_while(|it| *it != "with").collect();
    let joined = words.join("-").to_ascii_lowercase();
    resolve_protocol(&joined, protocols).filter(|_| words.len() > 1)?;
    let hint = format!("Did you mean {joined}?");
    Some(Diagnostic::new(line, tokens[0].location, "a protocol's name is a single word.", hint))
}

/// The hint for an unknown protocol. It suggests the closest names, or else lists all protocols.
pub fn suggest_protocol(name: &str, protocols: &[&Declaration]) -> String {
    let name = name.to_ascii_lowercase().replace('_', "-");
    let canonical: Vec<&str> = protocols.iter().map(|it| it.name).collect();
    let others = protocols.iter().flat_map(|it| it.names.all());
    let all: Vec<&str> = canonical.iter().copied().chain(others).collect();
    let related = protocols.iter().filter(|it| it.names.related.contains(&name.as_str()));
    let related: Vec<&str> = related.map(|it| it.name).collect();
    if !related.is_empty() {
        return format!("Did you mean {}?", related.join(" or "));
    }
    let find = |wanted: &str| all.iter().copied().find(|known| *known == wanted);
    // `raft-consensus` contains a name, and `zoo` begins one.
    let begun = || all.iter().copied().find(|known| name.len() > 2 && known.starts_with(&name));
    // A long last word in common does not make `lazy-replication` a typo of `quorum-replication`.
    let is_typo = |near: &&str| match (name.rsplit_once('-'), near.rsplit_once('-')) {
        (Some((start, end)), Some((near_start, near_end))) if end == near_end => {
            nearest(start, &[near_start]).is_some()
        }
        _ => true,
    };
    let near = find(&name).or_else(|| nearest(&name, &all).filter(is_typo));
    match near.or_else(|| name.split('-').find_map(find)).or_else(begun) {
        Some(near) => format!("Did you mean {near}?"),
        None => suggest("", &canonical),
    }
}

/// The number of servers without a `nodes` line.
pub(crate) fn default_nodes(declaration: &Declaration) -> u16 {
    DEFAULT_NODES.max(declaration.nodes.0).min(declaration.nodes.1)
}

#[cfg(test)]
mod tests {
    use super::super::sample::RAFT;
    use super::super::{Value, parse};
    use super::*;
    use crate::declare::{Names, Unit, choice};
    use alloc::string::ToString;

    const COMMIT: Declaration = Declaration {
        name: "commit",
        names: Names::aliases(&["2pc", "two-phase-commit"]).modes(&[Mode::new(
            "commit",
            "variant",
            "three-phase",
            &["three-phase-commit", "3pc"],
        )]),
        nodes: (4, 9),
        parameters: &[choice("variant", Unit::Choice(&["two-phase", "three-phase"]), "")],
        ..RAFT
    };

    #[test]
    fn an_alias_is_the_same_scenario() {
        let read = |text| parse(text, &[&RAFT, &COMMIT]).expect(text);
        assert_eq!(read("protocol 2pc"), read("protocol commit"));
        assert_eq!(read("protocol 2pc").to_string(), "protocol commit\n");
        let custom = Declaration { name: "2pc", ..RAFT };
        let scenario = parse("protocol 2pc", &[&COMMIT, &custom]).expect("parses");
        assert_eq!(scenario.protocol(), "2pc");
    }

    #[test]
    fn a_line_implies_a_mode_and_a_number_of_nodes() {
        let read = |text: &str| parse(text, &[&COMMIT]).expect(text);
        let word = |word: &str| Some(Value::Word(word.into()));
        let scenario = read("protocol 3pc\nat 1s crash n4\n");
        assert_eq!((scenario.protocol(), scenario.nodes()), ("commit", 4));
        assert_eq!(scenario.parameter("variant"), word("three-phase"));
        assert_eq!(scenario.to_string(), "protocol three-phase-commit\nat 1s crash n4\n");
        assert_eq!(read(&scenario.to_string()), scenario);
        let explicit = read("protocol 3pc\nnodes 5\nset variant two-phase");
        assert_eq!((explicit.parameter("variant"), explicit.nodes()), (word("two-phase"), 5));
    }

    #[test]
    fn a_mode_can_set_a_number_or_a_duration() {
        const NAMES: Names = Names::NONE.modes(&[
            Mode::new("raft", "batch", "1", &["unbatched"]),
            Mode::new("raft", "heartbeat", "5ms", &["eager"]),
        ]);
        let read = |text| parse(text, &[&Declaration { names: NAMES, ..RAFT }]).expect(text);
        assert_eq!(read("protocol unbatched").parameter("batch"), Some(Value::Count(1)));
        let heartbeat = Value::Duration(super::super::Range { low: 5_000, high: 5_000 });
        assert_eq!(read("protocol eager").parameter("heartbeat"), Some(heartbeat));
    }

    #[test]
    fn a_shared_last_word_is_not_a_near_miss() {
        let dynamo =
            Declaration { name: "dynamo", names: Names::aliases(&["quorum-replication"]), ..RAFT };
        let names = Names::NONE.related(&["chain-replication"]);
        let backup = Declaration { name: "primary-backup", names, ..RAFT };
        for (name, hint) in [
            ("chain-replication", "Did you mean primary-backup?"),
            ("lazy-replication", "Choose from: dynamo, primary-backup."),
            ("quorom-replication", "Did you mean quorum-replication?"),
        ] {
            assert_eq!(suggest_protocol(name, &[&dynamo, &backup]), hint);
        }
    }

    #[test]
    fn a_near_miss_gets_the_closest_name() {
        let raft = Declaration { names: Names::NONE.related(&["etcd"]), ..RAFT };
        for (name, hint) in [
            ("2PC", "Did you mean 2pc?"),
            ("two_phase_comit", "Did you mean two-phase-commit?"),
            ("raft-consensus", "Did you mean raft?"),
            ("etcd", "Did you mean raft?"),
            ("comm", "Did you mean commit?"),
            ("telnet", "Choose from: raft, commit."),
        ] {
            assert_eq!(suggest_protocol(name, &[&raft, &COMMIT]), hint);
        }
        let errors = parse("protocol two phase commit", &[&COMMIT]).expect_err("three words");
        assert_eq!(errors[0].hint, "Did you mean two-phase-commit?");
    }
}
