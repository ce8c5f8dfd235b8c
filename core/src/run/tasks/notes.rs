//! The comments under a `goal` line that say how it may be reached and what that shows.

use super::Change;
use super::challenge::Challenge;
use super::pattern::Pattern;
use crate::scenario::ast::{Goal, Kind, Scenario};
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
    let mut tasks: Vec<Task> = Vec::new();
    let mut is_under_goal = false;
    for (line, statement) in (1..).zip(&scenario.statements) {
        match &statement.kind {
            Kind::Goal(goal) => {
                tasks.push(Task::new(goal));
                is_under_goal = true;
            }
            Kind::Blank => {}
            _ => is_under_goal = false,
        }
        let note = statement.comment.as_deref().and_then(|comment| comment.split_once(':'));
        if let (Some(task), Some((keyword, text)), true) = (tasks.last_mut(), note, is_under_goal) {
            task.read(line, keyword.trim(), text.trim(), scenario);
        }
    }
    tasks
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

    fn read(&mut self, line: u32, keyword: &'a str, text: &'a str, scenario: &Scenario) {
        let mut list = |text: &'a str| {
            let list = Pattern::list(text, scenario.is_design());
            self.patterns.extend(list.iter().map(|pattern| (line, pattern.clone())));
            list
        };
        match keyword {
            "requires" => self.requires.push(list(text)),
            "forbids" => self.forbids.extend(list(text)),
            "allows" => self.allows.get_or_insert_default().extend(list(text)),
            _ if let Some(most) =
                keyword.strip_prefix("at most ").and_then(|it| it.parse().ok()) =>
            {
                self.limits.push((most, list(text)));
            }
            // In other scenarios, this stays an ordinary comment.
            "challenge" if scenario.is_design() => {
                self.challenge = Some((line, Challenge::read(text, scenario)))
            }
            "explanation" => self.explanations.push((Vec::new(), text)),
            "solution" => self.is_watched = text == "watch",
            _ if let Some(patterns) = keyword.strip_prefix("explanation if ") => {
                self.explanations.push((list(patterns), text));
            }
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
