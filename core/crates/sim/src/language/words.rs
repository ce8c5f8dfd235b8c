//! The language's keywords, each with a usage example for hints and completion, and the rules for
//! the names of nodes, checks and events. A protocol's own words are in its declaration.

use super::tree::{ChaosKind, Name, NodeName, Selector};
use crate::declare::{CheckInfo, Declaration, EventKind, WORLD_EVENTS};
use alloc::string::String;
use alloc::vec::Vec;

/// A keyword that begins a line or an action.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Keyword {
    pub word: &'static str,
    /// An example of its use. Words in capitals are placeholders.
    pub usage: &'static str,
}

const fn keyword(word: &'static str, usage: &'static str) -> Keyword {
    Keyword { word, usage }
}

/// The keywords that begin a line.
pub(crate) const STATEMENTS: &[Keyword] = &[
    keyword("scenario", "scenario \"TITLE\""),
    keyword("protocol", "protocol NAME with bug A, B"),
    keyword("nodes", "nodes 5"),
    keyword("seed", "seed 42"),
    keyword("latency", "latency 20ms..40ms"),
    keyword("loss", "loss 1%"),
    keyword("duplicate", "duplicate 2%"),
    keyword("reorder", "reorder 5%"),
    keyword("bandwidth", "bandwidth 100KB/s"),
    keyword("order", "order fifo"),
    keyword("disk", "disk 1ms..3ms"),
    keyword("timing", "timing synchronous 50ms"),
    keyword("failures", "failures crash-stop"),
    keyword("set", "set PARAMETER 75ms"),
    keyword("client", "client c1 at n3 every 100ms OPERATION or OPERATION"),
    keyword("log", "log n1 1 1 4"),
    keyword("at", "at 900ms ACTION"),
    keyword("when", "when EVENT of n1 again by 2s: ACTION"),
    keyword("drop", "drop n3->n1 MESSAGE #4"),
    keyword("hold", "hold n3->n1 MESSAGE #4"),
    keyword("delay", "delay n3->n1 MESSAGE #4 by 50ms"),
    keyword("chaos", "chaos intensity=5 crash partition pause clock disk link"),
    keyword("expect", "expect PROPERTY at 2s"),
    keyword("always", "always PROPERTY"),
    keyword("goal", "goal \"DESCRIPTION\" violated CHECK"),
    keyword("never", "never PROPERTY"),
    keyword("end", "end 4s"),
];

/// The keywords that begin a line only in a design.
pub(crate) const DESIGN_STATEMENTS: &[Keyword] = &[
    keyword("part", "part app service"),
    keyword("table", "table seats in db keys 100 initially 1"),
    keyword("request", "request shoppers view 90% -> gateway -> app"),
    keyword("on", "on app view: get cache, else get db, fill cache"),
];

/// The keywords of lines and actions that a design cannot have.
pub(crate) const NOT_IN_DESIGNS: &[&str] =
    &["nodes", "client", "log", "tell", "traitor", "timeout", "adversary"];

/// The keywords that begin an action. A client's name can also begin one.
pub(crate) const ACTIONS: &[Keyword] = &[
    keyword("crash", "crash n3"),
    keyword("kill", "kill n3"),
    keyword("restart", "restart n3"),
    keyword("pause", "pause n3 for 300ms"),
    keyword("suspend", "suspend n3 for 300ms"),
    keyword("resume", "resume n3"),
    keyword("slow", "slow n3 by 5ms for 2s"),
    keyword("wipe", "wipe n3"),
    keyword("disk", "disk n3 lies"),
    keyword("cut", "cut n1--n2"),
    keyword("heal", "heal"),
    keyword("partition", "partition n1 n2 | n3 n4 n5"),
    keyword("clog", "clog n1->n2 for 2s"),
    keyword("drift", "drift n2 500ppm"),
    keyword("step", "step n2 by -5s"),
    keyword("slew", "slew n2 by 20ms"),
    keyword("timeout", "timeout n3"),
    keyword("set", "set PARAMETER 75ms"),
    keyword("tell", "tell n3 COMMAND"),
    keyword("traitor", "traitor n3 lies"),
    keyword("adversary", "adversary within 200ms"),
    keyword("drop", "drop n3->n1 MESSAGE #4"),
    keyword("hold", "hold n3->n1 MESSAGE #4"),
    keyword("deliver", "deliver n3->n1 MESSAGE #4"),
    keyword("delay", "delay n3->n1 MESSAGE #4 by 50ms"),
    keyword("duplicate", "duplicate n3->n1 MESSAGE #4"),
    keyword("latency", "latency 20ms..40ms"),
    keyword("loss", "loss 1%"),
    keyword("reorder", "reorder 5%"),
    keyword("bandwidth", "bandwidth 100KB/s"),
    keyword("order", "order fifo"),
    keyword("say", "say \"CAPTION\" \"SECOND LINE\""),
];

/// The selectors that an action can use instead of node names.
pub(crate) const SELECTORS: &[(&str, Selector)] = &[
    ("leader", Selector::Leader),
    ("old-leader", Selector::OldLeader),
    ("follower", Selector::Follower),
    ("majority", Selector::Majority),
    ("random", Selector::Random),
    ("all", Selector::All),
];

/// The kinds of fault that `chaos` can inject, each with its keyword.
pub const CHAOS: &[(&str, ChaosKind)] = &[
    ("crash", ChaosKind::Crash),
    ("partition", ChaosKind::Partition),
    ("pause", ChaosKind::Pause),
    ("clock", ChaosKind::Clock),
    ("disk", ChaosKind::Disk),
    ("link", ChaosKind::Link),
];

/// The keywords in a table.
pub(crate) fn keywords(table: &[Keyword]) -> Vec<&'static str> {
    table.iter().map(|keyword| keyword.word).collect()
}

/// The usage example for a keyword, or an empty string if the table does not have it.
pub(crate) fn usage_of(table: &[Keyword], word: &str) -> &'static str {
    table.iter().find(|keyword| keyword.word == word).map_or_default(|keyword| keyword.usage)
}

/// The [key](Name) of the node with a name that [`NodeName::parse`] accepts.
pub fn name(word: &str) -> Option<Name> {
    NodeName::parse(word).as_ref().map(Name::from)
}

/// Converts a check's name to the form that scenarios use: lower case, with no punctuation except
/// hyphens and apostrophes.
pub fn check_words(plain: &str) -> String {
    let mut out = String::new();
    for word in plain.split(|c: char| !c.is_alphanumeric() && c != '-' && c != '\'') {
        if !word.is_empty() {
            out.extend((!out.is_empty()).then_some(' '));
            out.push_str(&word.to_ascii_lowercase());
        }
    }
    out
}

/// The prefix of the commands that turn a node into a traitor. `traitor n2 lies` is short for
/// `tell n2 traitor-lies`.
pub const TRAITOR: &str = "traitor-";

/// The ways in which this protocol's traitors can behave.
pub(crate) fn behaviours(declaration: &Declaration) -> Vec<&'static str> {
    declaration.orders.iter().filter_map(|command| command.name.strip_prefix(TRAITOR)).collect()
}

/// The name by which a scenario refers to the linearizability check, whatever the protocol calls
/// it.
pub const LINEARIZABLE: &str = "linearizable";

/// The index in [`Declaration::checks`] of the check with this plain, former or formal name. The
/// name must be in the form that [`check_words`] gives.
pub fn check_index(declaration: &Declaration, name: &str) -> Option<usize> {
    let is_current = |check: &CheckInfo| {
        check_words(check.plain) == name
            || name == LINEARIZABLE && check.kind() == crate::declare::CheckKind::Linearizability
    };
    let is_former = |check: &CheckInfo| {
        super::former_checks::current(name).any(|current| check_words(check.plain) == current)
    };
    let checks = declaration.checks;
    let formal = || checks.iter().position(|check| check_words(check.formal) == name);
    checks.iter().position(is_current).or_else(|| checks.iter().position(is_former)).or_else(formal)
}

/// Like [`check_index`], but ignores the case and punctuation of the name.
pub fn check_called(declaration: &Declaration, words: &str) -> Option<usize> {
    check_index(declaration, &check_words(words))
}

/// The event with this name, which may be the protocol's or the simulator's.
pub fn event(declaration: &Declaration, name: &str) -> Option<&'static EventKind> {
    declaration.events.iter().chain(WORLD_EVENTS).find(|event| event.name == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names() {
        assert_eq!(name("n3"), Some(Name { prefix: 'n', number: 3 }));
        assert_eq!(name("c65535"), Some(Name { prefix: 'c', number: 65535 }));
        for invalid in ["", "n", "c0", "n03", "N3", "3", "n65536", "n-1", "n+1", "node3", "é1"] {
            assert_eq!(name(invalid), None, "{invalid}");
        }
    }

    #[test]
    fn check_names_are_normalised() {
        assert_eq!(check_words("Same index, same term: same log"), "same index same term same log");
    }
}
