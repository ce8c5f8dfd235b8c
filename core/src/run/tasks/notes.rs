//! The comments under a `goal` line that say how it may be reached and what that shows.

use super::Change;
use super::challenge::Challenge;
use super::pattern::Pattern;
use crate::language::{Goal, Keyword, Scenario};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A goal with its rules and explanations.
pub(super) struct Task<'a> {
    pub goal: &'a Goal,
    /// Each list needs one matching change.
    requires: Vec<Vec<Pattern<'a>>>,
    forbids: Vec<Pattern<'a>>,
    allows: Option<Vec<Pattern<'a>>>,
    /// How many of the changes may match each list.
    limits: Vec<(usize, Vec<Pattern<'a>>)>,
    /// Each with the changes that it is for. The general one has none.
    explanations: Vec<(Vec<Pattern<'a>>, &'a str)>,
    is_watched: bool,
    /// The line of a `# challenge:` rule, and the rule or its mistake.
    pub challenge: Option<(u32, Result<Challenge, String>)>,
    /// Every pattern with its line.
    pub patterns: Vec<(u32, Pattern<'a>)>,
}

pub(super) fn tasks_in(scenario: &Scenario) -> Vec<Task<'_>> {
    let tasks = scenario.goals_with_notes().map(|(goal, notes)| {
        let mut task = Task::new(goal);
        notes.for_each(|(line, note)| task.read(line, note.keyword, note.text, scenario));
        task
    });
    tasks.collect()
}

impl<'a> Task<'a> {
    fn new(goal: &'a Goal) -> Task<'a> {
        Task {
            goal,
            requires: Vec::new(),
            forbids: Vec::new(),
            allows: None,
            limits: Vec::new(),
            explanations: Vec::new(),
            is_watched: false,
            challenge: None,
            patterns: Vec::new(),
        }
    }

    fn read(&mut self, line: u32, keyword: Keyword<'a>, text: &'a str, scenario: &Scenario) {
        let mut list = |text: &'a str| {
            let list = Pattern::list(text, scenario.is_design());
            self.patterns.extend(list.iter().map(|pattern| (line, pattern.clone())));
            list
        };
        match keyword {
            Keyword::Requires => self.requires.push(list(text)),
            Keyword::Forbids => self.forbids.extend(list(text)),
            Keyword::Allows => self.allows.get_or_insert_default().extend(list(text)),
            Keyword::AtMost(most) => self.limits.push((most, list(text))),
            // In other scenarios, this stays an ordinary comment.
            Keyword::Challenge if scenario.is_design() => {
                self.challenge = Some((line, Challenge::read(text, scenario)))
            }
            Keyword::Explanation => self.explanations.push((Vec::new(), text)),
            Keyword::ExplanationIf(patterns) => self.explanations.push((list(patterns), text)),
            Keyword::Solution => self.is_watched = text == "watch",
            _ => {}
        }
    }

    /// Why a run that reaches the goal after these changes does not count. Empty if it does.
    pub fn objection(&self, changes: &[&Change]) -> String {
        let is_met = |any: &&Vec<Pattern>| changes.iter().any(|change| has_match(any, change));
        let needs = self.requires.iter().find(|any| !is_met(any)).map(|any| {
            let mut phrases: Vec<String> = any.iter().map(Pattern::phrase).collect();
            phrases.dedup();
            match &phrases[..] {
                [first, second] if any.iter().all(Pattern::is_plain) => {
                    format!("needs {first} or {second}")
                }
                [only] => format!("needs {only}"),
                _ => format!("needs {}, or a change with the same effect", phrases[0]),
            }
        });
        let refuses = changes.iter().find(|change| !self.permits(change)).map(|change| {
            if self.is_watched && self.allows.is_none() {
                "is to watch the scenario as it was given".into()
            } else if change.words.starts_with("end") {
                "must be done in time".into()
            } else {
                change.refusal()
            }
        });
        let refuses = refuses.or_else(|| {
            self.limits.iter().find_map(|(most, any)| {
                let matching = changes.iter().filter(|change| has_match(any, change));
                let count: usize = matching.map(|change| change.count).sum();
                (count > *most)
                    .then(|| format!("allows {} at most {}", any[0].phrase(), times(*most)))
            })
        });
        match (needs, refuses) {
            (None, None) => String::new(),
            (Some(needs), Some(refuses)) => format!("This task {needs}, and it {refuses}."),
            (Some(why), None) | (None, Some(why)) => format!("This task {why}."),
        }
    }

    fn permits(&self, change: &Change) -> bool {
        let has_rules = !self.requires.is_empty() || !self.forbids.is_empty();
        let is_required = || self.requires.iter().any(|any| has_match(any, change));
        match &self.allows {
            _ if has_match(&self.forbids, change) => false,
            _ if change.words.starts_with("end") => true,
            Some(allows) => has_match(allows, change) || is_required(),
            None => has_rules || !self.is_watched,
        }
    }

    /// The first explanation that is for one of these changes, or else the general one.
    pub fn explanation(&self, changes: &[&Change]) -> &'a str {
        let mut all = self.explanations.iter();
        let special = all.clone().find(|(any, _)| changes.iter().any(|it| has_match(any, it)));
        special.or_else(|| all.find(|(any, _)| any.is_empty())).map_or("", |(_, text)| text)
    }
}

fn has_match(patterns: &[Pattern], change: &Change) -> bool {
    patterns.iter().any(|pattern| pattern.matches(change))
}

fn times(count: usize) -> String {
    match count {
        1 => "once".into(),
        2 => "twice".into(),
        _ => format!("{count} times"),
    }
}
