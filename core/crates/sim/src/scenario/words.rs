//! The language's keywords, each with a usage example for hints and completion, and the rules for
//! the names of nodes, checks and events. A protocol's own words are in its declaration.

use super::ast::{ChaosKind, Name, Selector};
use crate::declare::{CheckInfo, Declaration, EventKind, WORLD_EVENTS};
use alloc::string::String;
use alloc::vec::Vec;

/// A keyword that begins a line or an action.
#[derive(Clone, Copy, Debug)]
pub(super) struct Form {
    pub word: &'static str,
    /// An example of its use. Words in capitals are placeholders.
    pub form: &'static str,
}

const fn form(word: &'static str, form: &'static str) -> Form {
    Form { word, form }
}

/// The keywords that begin a line.
pub(super) const STATEMENTS: &[Form] = &[
    form("scenario", "scenario \"TITLE\""),
    form("protocol", "protocol NAME with bug A, B"),
    form("nodes", "nodes 5"),
    form("seed", "seed 42"),
    form("latency", "latency 20ms..40ms"),
    form("loss", "loss 1%"),
    form("duplicate", "duplicate 2%"),
    form("reorder", "reorder 5%"),
    form("bandwidth", "bandwidth 100KB/s"),
    form("order", "order fifo"),
    form("disk", "disk 1ms..3ms"),
    form("timing", "timing synchronous 50ms"),
    form("failures", "failures crash-stop"),
    form("set", "set PARAMETER 75ms"),
    form("client", "client c1 at n3 every 100ms OPERATION or OPERATION"),
    form("log", "log n1 1 1 4"),
    form("at", "at 900ms ACTION"),
    form("when", "when EVENT of n1 again by 2s: ACTION"),
    form("drop", "drop n3->n1 MESSAGE #4"),
    form("hold", "hold n3->n1 MESSAGE #4"),
    form("delay", "delay n3->n1 MESSAGE #4 by 50ms"),
    form("chaos", "chaos intensity=5 crash partition pause clock disk link"),
    form("expect", "expect PROPERTY at 2s"),
    form("always", "always PROPERTY"),
    form("goal", "goal \"DESCRIPTION\" violated CHECK"),
    form("never", "never PROPERTY"),
    form("end", "end 4s"),
];

/// The keywords that begin an action. A client's name can also begin one.
pub(super) const ACTIONS: &[Form] = &[
    form("crash", "crash n3"),
    form("kill", "kill n3"),
    form("restart", "restart n3"),
    form("pause", "pause n3 for 300ms"),
    form("suspend", "suspend n3 for 300ms"),
    form("resume", "resume n3"),
    form("slow", "slow n3 by 5ms for 2s"),
    form("wipe", "wipe n3"),
    form("disk", "disk n3 lies"),
    form("cut", "cut n1--n2"),
    form("heal", "heal"),
    form("partition", "partition n1 n2 | n3 n4 n5"),
    form("clog", "clog n1->n2 for 2s"),
    form("drift", "drift n2 500ppm"),
    form("step", "step n2 by -5s"),
    form("slew", "slew n2 by 20ms"),
    form("timeout", "timeout n3"),
    form("set", "set PARAMETER 75ms"),
    form("tell", "tell n3 COMMAND"),
    form("traitor", "traitor n3 lies"),
    form("adversary", "adversary within 200ms"),
    form("drop", "drop n3->n1 MESSAGE #4"),
    form("hold", "hold n3->n1 MESSAGE #4"),
    form("deliver", "deliver n3->n1 MESSAGE #4"),
    form("delay", "delay n3->n1 MESSAGE #4 by 50ms"),
    form("duplicate", "duplicate n3->n1 MESSAGE #4"),
    form("latency", "latency 20ms..40ms"),
    form("loss", "loss 1%"),
    form("reorder", "reorder 5%"),
    form("bandwidth", "bandwidth 100KB/s"),
    form("order", "order fifo"),
    form("say", "say \"CAPTION\" \"SECOND LINE\""),
];

/// The selectors that an action can use instead of node names.
pub(super) const SELECTORS: &[(&str, Selector)] = &[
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
pub(super) fn heads(forms: &[Form]) -> Vec<&'static str> {
    forms.iter().map(|form| form.word).collect()
}

/// The usage example for a keyword, or an empty string if the table does not have it.
pub(super) fn form_of(forms: &[Form], word: &str) -> &'static str {
    forms.iter().find(|form| form.word == word).map_or("", |form| form.form)
}

/// Parses the name of a node, such as `n3`: a lower-case letter and a number from 1 without leading
/// zeros. It also accepts `n0` and services such as `lin-kv`, which exist when the nodes run a
/// user's program.
pub fn name(word: &str) -> Option<Name> {
    if word == "n0" {
        return Some(Name { prefix: 'n', number: 0 });
    }
    if let Some(service) =
        crate::declare::NodeKind::NAMED_SERVICES.iter().find(|it| it.name == word)
    {
        return Some(Name { prefix: service.prefix, number: 1 });
    }
    let mut rest = word.chars();
    let prefix = rest.next().filter(char::is_ascii_lowercase)?;
    let digits = rest.as_str();
    if digits.starts_with('0') || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    digits.parse().ok().map(|number| Name { prefix, number })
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
pub(super) fn manners(declaration: &Declaration) -> Vec<&'static str> {
    declaration.orders.iter().filter_map(|order| order.name.strip_prefix(TRAITOR)).collect()
}

/// The name by which a scenario refers to the linearizability check, whatever the protocol calls
/// it.
pub const LINEARIZABLE: &str = "linearizable";

/// The index in [`Declaration::checks`] of the check with this plain, former or formal name. The
/// name must be in the form that [`check_words`] gives.
pub fn check_index(declaration: &Declaration, name: &str) -> Option<usize> {
    let meant = |check: &CheckInfo| {
        check_words(check.plain) == name
            || name == LINEARIZABLE && check.kind() == crate::declare::CheckKind::Linearizability
    };
    let renamed = |check: &CheckInfo| {
        super::former_names::current(name).any(|current| check_words(check.plain) == current)
    };
    let checks = declaration.checks;
    let formal = || checks.iter().position(|check| check_words(check.formal) == name);
    checks.iter().position(meant).or_else(|| checks.iter().position(renamed)).or_else(formal)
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
        for wrong in ["", "n", "c0", "n03", "N3", "3", "n65536", "n-1", "n+1", "node3", "é1"] {
            assert_eq!(name(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn check_names_in_a_text() {
        assert_eq!(check_words("Same index, same term: same log"), "same index same term same log");
    }
}
