//! A pattern in a task's rule, such as `crash n1` or `set r`, which stands for a kind of change.

use super::Change;
use crate::declare::Declaration;
use crate::language::{name, span_us};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::RangeInclusive;
use happens_before_sim::design::Setting;

/// The words that a change can begin with, and how a sentence refers to such a change.
const VERBS: [(&str, &str); 44] = [
    ("crash", "a crash"),
    ("kill", "a killed process"),
    ("restart", "a restart"),
    ("pause", "a pause"),
    ("suspend", "a suspended machine"),
    ("resume", "a node that resumes"),
    ("slow", "a slow node"),
    ("wipe", "a wiped disk"),
    ("disk", "a change to a disk"),
    ("cut", "a cut link"),
    ("heal", "a healed network"),
    ("partition", "a partition"),
    ("isolate", "a part that is cut off"),
    ("part", "another part"),
    ("table", "a change to a table"),
    ("on", "a change to the steps"),
    ("clog", "a clogged link"),
    ("drift", "a drifting clock"),
    ("step", "a clock that jumps"),
    ("slew", "a clock that slews"),
    ("timeout", "a forced timeout"),
    ("tell", "a command"),
    ("traitor", "a traitor"),
    ("adversary", "an adversary"),
    ("drop", "a dropped message"),
    ("hold", "a held message"),
    ("deliver", "a released message"),
    ("delay", "a delayed message"),
    ("duplicate", "a duplicated message"),
    ("latency", "another latency"),
    ("loss", "another loss rate"),
    ("reorder", "another reordering rate"),
    ("bandwidth", "another bandwidth"),
    ("order", "another delivery order"),
    ("request", "a client's request"),
    ("set", "a changed parameter"),
    ("bug", "a bug"),
    ("fix", "a bug to be switched off"),
    ("remove", "a removed action"),
    ("program", "a program of your own"),
    ("nodes", "another number of nodes"),
    ("client", "a change to the clients"),
    ("timing", "another timing model"),
    ("chaos", "random faults"),
];

/// Settings for which "another" and the word itself will do.
const NOUNS: [&str; 5] = ["protocol", "seed", "end", "log", "failures"];

const ANY_TIME: RangeInclusive<u64> = 0..=u64::MAX;

#[derive(Clone, Debug)]
pub(super) struct Pattern<'a> {
    words: Vec<&'a str>,
    /// When the change must take effect, in µs.
    times_us: RangeInclusive<u64>,
    is_of_design: bool,
}

impl<'a> Pattern<'a> {
    /// Reads a list of patterns that are separated by commas.
    pub fn list(text: &'a str, is_of_design: bool) -> Vec<Pattern<'a>> {
        text.split(',').map(|text| Pattern::read(text, is_of_design)).collect()
    }

    /// The words may end with `after TIME`, `before TIME` or both.
    fn read(text: &'a str, is_of_design: bool) -> Pattern<'a> {
        let mut words: Vec<&str> = text.split_whitespace().collect();
        let (mut from_us, mut until_us) = (0, u64::MAX);
        while let [.., bound @ ("after" | "before"), time] = words[..]
            && let Some(time_us) = span_us(time)
        {
            *(if bound == "after" { &mut from_us } else { &mut until_us }) = time_us;
            words.truncate(words.len() - 2);
        }
        Pattern { words, times_us: from_us..=until_us, is_of_design }
    }

    /// Whether the change begins with the same word, and has the others in the same order.
    pub fn matches(&self, change: &Change) -> bool {
        let Some((&verb, rest)) = self.words.split_first() else { return false };
        let mut words = change.words.split_whitespace();
        let mut first = words.next();
        // A request is also known by its client, as in `c1 put`.
        if first == Some("request") && verb != "request" {
            first = words.next();
        }
        let mut words = words.map(|word| word.trim_end_matches([':', ','])).flat_map(spellings);
        let is_in_time = change.time_us.is_some_and(|time_us| self.times_us.contains(&time_us));
        is_in_time
            && first == Some(verb)
            && rest.iter().all(|wanted| words.any(|word| word == *wanted))
    }

    /// A noun phrase for a change that matches. It leaves out which node, which is for the reader
    /// to work out.
    pub fn phrase(&self) -> String {
        match self.kind_phrase() {
            phrase if self.times_us == ANY_TIME => phrase,
            phrase if phrase.ends_with("place") => format!("{phrase} and at the right moment"),
            phrase => format!("{phrase} at the right moment"),
        }
    }

    /// Whether it names neither a place nor a time, so that its phrase is short.
    pub fn is_plain(&self) -> bool {
        self.times_us == ANY_TIME && !self.words.iter().skip(1).any(is_place)
    }

    fn kind_phrase(&self) -> String {
        let mut nouns = self.words.iter().skip(1).filter(|word| name(word).is_none());
        let names_a_node = self.words.iter().skip(1).any(is_place);
        match (self.words.first().copied().unwrap_or_default(), nouns.next()) {
            ("set", _)
                if let [_, _, setting, ..] = self.words[..]
                    && self.is_of_design
                    && Setting::named(setting).is_some() =>
            {
                format!("the right value for {setting}")
            }
            ("set", Some(part)) if self.is_of_design && Setting::named(part).is_none() => {
                format!("another setting for {part}")
            }
            ("request", _) if self.is_of_design => "a change to the requests".into(),
            ("set", Some(parameter)) if nouns.next().is_some() => {
                format!("the right value for {parameter}")
            }
            ("set", Some(parameter)) => format!("another value for {parameter}"),
            ("bug", Some(_)) => "the right bug".into(),
            ("tell", Some(command)) => format!("the command “{command}”"),
            ("traitor", Some(behaviour)) => format!("a traitor that {behaviour}"),
            (client, _) if name(client).is_some() => {
                format!("the request “{}”", self.words.join(" "))
            }
            (verb, _) => match VERBS.iter().find(|(known, _)| *known == verb) {
                Some((_, phrase)) if names_a_node => format!("{phrase} in the right place"),
                Some((_, phrase)) => phrase.to_string(),
                None => format!("another {verb}"),
            },
        }
    }

    /// Why no change can match, if that is plain from the words.
    pub fn mistake(&self, declaration: &Declaration) -> Option<String> {
        let Some((&verb, rest)) = self.words.split_first() else {
            return Some("this rule has an empty pattern".into());
        };
        let noun = rest.iter().copied().find(|word| name(word).is_none());
        let unknown = |what: &str, is_known: &dyn Fn(&str) -> bool| {
            let noun = noun.filter(|noun| !is_known(noun))?;
            Some(format!("{} has no {what} called “{noun}”", declaration.name))
        };
        match verb {
            // The first word may be a part that the reader has yet to add.
            "set" if self.is_of_design => {
                let is_known = |word| {
                    Setting::named(word).is_some()
                        || declaration.parameters.iter().any(|it| it.name == word)
                };
                let [first, second, ..] = *rest else { return None };
                (!is_known(first) && !is_known(second))
                    .then(|| format!("a design has no setting called “{second}”"))
            }
            "set" => {
                unknown("parameter", &|it| declaration.parameters.iter().any(|p| p.name == it))
            }
            "bug" | "fix" => {
                unknown("bug", &|it| declaration.bugs.iter().any(|bug| bug.name == it))
            }
            "isolate" | "part" | "table" | "on" if !self.is_of_design => {
                Some(format!("only a design has changes that begin with “{verb}”"))
            }
            _ if VERBS.iter().any(|(known, _)| *known == verb) => None,
            _ if NOUNS.contains(&verb) || name(verb).is_some() => None,
            _ => Some(format!("no change begins with “{verb}”; write an action or a setting")),
        }
    }
}

fn is_place(word: &&str) -> bool {
    name(word).is_some() || word.contains("->")
}

/// A link also answers to each of its ends, and a link in both directions to either spelling.
fn spellings(word: &str) -> Vec<String> {
    let mut all = alloc::vec![word.to_string()];
    if let Some((a, b)) = word.split_once("--") {
        all.extend([format!("{b}--{a}"), a.to_string(), b.to_string(), a.to_string()]);
    } else if let Some((a, b)) = word.split_once("->") {
        all.extend([a.to_string(), b.to_string()]);
    }
    all
}
