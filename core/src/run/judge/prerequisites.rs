//! Finds the parameters that do nothing, because the scenario lacks a setting that they need.

use super::warnings::setting_of;
use crate::declare::Unit;
use crate::run::{Run, parameters_at};
use crate::world::Prerequisite;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl Run {
    /// Says which setting a parameter needs, if no node has that at any time. A bug may give any
    /// parameter an effect.
    pub(super) fn unmet_prerequisite(&self, name: &str) -> Option<String> {
        let is_unmet = |it: &&Prerequisite| {
            it.parameters.contains(&name)
                && self.scenario.bugs().is_empty()
                && !self.ever_has(it.on, it.words, it.least)
                && it.alternative.is_none_or(|(choice, word)| !self.ever_has(choice, &[word], 0))
        };
        let Prerequisite { on, words, least, .. } =
            self.protocol.prerequisites.iter().find(is_unmet)?;
        let needed: Vec<String> = words.iter().map(|word| format!("“set {on} {word}”")).collect();
        Some(match needed.is_empty() {
            true => format!("{name} does nothing without “set {on} {least}” or more"),
            false => format!("{name} does nothing without {}", needed.join(" or ")),
        })
    }

    /// Whether, at some node and time, a choice is one of these words or a count is at least this.
    fn ever_has(&self, name: &str, words: &[&str], least: u64) -> bool {
        let declaration = self.declaration();
        let mut parameters = declaration.parameters.iter().enumerate();
        let Some((index, parameter)) = parameters.find(|(_, it)| it.name == name) else {
            return true;
        };
        let settings = self.scenario.lines().filter_map(|(_, kind)| setting_of(kind));
        let values = settings.filter(|it| it.1 == name).map(|it| it.2.numbers(parameter).0);
        let shared = parameters_at(&self.scenario, declaration, None)[index].0;
        values.chain([shared]).any(|value| match parameter.unit {
            Unit::Choice(all) => all.get(value as usize).is_some_and(|word| words.contains(word)),
            _ => value >= least,
        })
    }
}
