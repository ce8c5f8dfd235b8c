//! Puts the proofs into words: what happened, what is to blame, and what each experiment showed.

use super::search::{Experiment, SEED_SHIFT, SEEDS, Search, run_id};
use super::suspects::{Harm, Round, Suspect};
use crate::design::answers::report::{Table, capitalised, list};
use crate::design::{Design, Metric};
use crate::diagram::duration_text;
use crate::run::measure::error_kinds::is_stale_read;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::RangeInclusive;

/// A headline that has no verdict yet names at most this many of the faults and changes.
const EVENTS_MAX: usize = 2;

/// What happens to a design.
const CIRCUMSTANCES: RangeInclusive<Round> = Round::Triggers..=Round::Conditions;
/// What its author has chosen.
const CHOICES: RangeInclusive<Round> = Round::Safeguards..=Round::Workload;

pub struct Story<'a> {
    pub design: &'a Design,
    pub search: &'a Search<'a>,
    /// What is wrong, as a clause.
    pub symptom: &'a str,
    pub proofs: &'a [Experiment],
}

/// The words of an experiment, such as "with unlimited workers for db".
pub fn experiment(search: &Search, experiment: Experiment) -> String {
    list(&Vec::from_iter(search.members(experiment).map(|it| &*it.experiment)))
}

fn statements(suspects: &[&Suspect]) -> String {
    list(&Vec::from_iter(suspects.iter().map(|it| it.statement())))
}

impl<'a> Story<'a> {
    /// Capitalises a clause unless it begins with a name, which keeps its spelling.
    pub fn sentence(&self, clause: &str) -> String {
        let word = clause.split(' ').next().unwrap_or_default();
        let is_plain =
            word.chars().all(char::is_alphabetic) && self.design.part_named(word).is_none();
        format!("{}.", if is_plain { capitalised(clause) } else { clause.into() })
    }

    fn members(&self, proof: Experiment, rounds: &RangeInclusive<Round>) -> Vec<&'a Suspect> {
        self.search.members(proof).filter(|it| rounds.contains(&it.round)).collect()
    }

    fn first_of(&self, rounds: RangeInclusive<Round>) -> Option<Vec<&'a Suspect>> {
        self.proofs.iter().map(|it| self.members(*it, &rounds)).find(|it| !it.is_empty())
    }

    /// The triggers in the order of their lines, and then the conditions.
    fn circumstances(&self) -> Vec<&'a Suspect> {
        let proofs = self.proofs.iter().filter(|it| !self.repeats_condition(**it));
        let mut all = Vec::from_iter(proofs.flat_map(|it| self.members(*it, &CIRCUMSTANCES)));
        all.sort_by_key(|it| (it.round, it.change.removed_lines.first().copied()));
        all
    }

    /// Whether an earlier proof has another condition of the same part, as a rate limit and its burst are.
    fn repeats_condition(&self, proof: Experiment) -> bool {
        let conditions = |proof| self.members(proof, &(Round::Conditions..=Round::Conditions));
        let earlier = self.proofs.iter().take_while(|it| **it != proof);
        let mut earlier = earlier.flat_map(|it| conditions(*it));
        matches!(conditions(proof)[..], [own] if earlier.any(|it| it.parts == own.parts))
    }

    /// The likeliest mistake in the design. It has several parts if none of them can be spared. One that
    /// does not cure the problem is outranked by a trigger that does.
    pub fn mistake(&self) -> Option<Vec<&'a Suspect>> {
        let circumstances = self.circumstances();
        let first = |rounds| {
            self.proofs
                .iter()
                .map(|it| (*it, self.members(*it, &rounds)))
                .find(|it| !it.1.is_empty())
        };
        let (proof, named) = first(CHOICES).or_else(|| first(Round::Times..=Round::Times))?;
        let is_trigger =
            |it: &&Experiment| self.search.members(**it).all(|it| it.round == Round::Triggers);
        let is_undone = self.proofs.iter().filter(is_trigger).any(|it| self.search.is_cure(*it));
        let is_usual_work = named[0].round >= Round::Workload;
        let is_untouched = named.iter().all(|it| it.is_default || it.round >= Round::Workload);
        let is_size = named[0].round == Round::Capacity || named[0].suspicion == 0;
        let has = |is_meant: fn(&Suspect) -> bool| circumstances.iter().any(|it| is_meant(it));
        // The load, the time of work and the machines were no problem before.
        let was_fine = named[0].round == Round::Workload && is_undone
            || is_usual_work
                && named.iter().all(|it| circumstances.iter().any(|other| other.parts == it.parts))
            || is_untouched && has(Suspect::is_reconfiguration)
            || is_undone && is_size && has(|it| it.harm == Harm::Slowness);
        (!was_fine && (self.search.is_cure(proof) || !is_undone)).then_some(named)
    }

    /// Whether a proof only shows another way to remove the problem.
    fn is_alternative(&self, proof: Experiment) -> bool {
        let choices = self.members(proof, &CHOICES);
        let is_alone = self.members(proof, &CIRCUMSTANCES).is_empty();
        let is_named = |named: Vec<&Suspect>| core::ptr::eq(named[0], choices[0]);
        !choices.is_empty() && is_alone && !self.mistake().is_some_and(is_named)
            || self.repeats_condition(proof)
    }

    /// What is to blame, and the circumstances in which it does harm. A mistake in the design comes
    /// first, then a change to it, then what the design has to live with, then a trigger, and last an overloaded part.
    fn blame(&self) -> Option<[Vec<&'a Suspect>; 2]> {
        let circumstances = self.circumstances();
        if let Some(mistake) = self.mistake() {
            return Some([mistake, circumstances]);
        }
        if circumstances.iter().any(|it| it.is_reconfiguration()) {
            return Some(
                circumstances
                    .into_iter()
                    .partition::<Vec<_>, _>(|it| it.is_reconfiguration())
                    .into(),
            );
        }
        let (triggers, conditions): (Vec<_>, Vec<_>) =
            circumstances.into_iter().partition(|it| it.round == Round::Triggers);
        match (&triggers[..], &conditions[..]) {
            ([], []) => Some([self.first_of(Round::Bottlenecks..=Round::Retries)?, Vec::new()]),
            (_, []) => Some([triggers, Vec::new()]),
            _ => Some([conditions, triggers]),
        }
    }

    /// The headline, and the causes that it names. It is `None` if nothing has been proved.
    fn accusation(&self) -> Option<(String, Vec<&'a Suspect>)> {
        let [blamed, circumstances] = self.blame()?;
        let (triggers, conditions): (Vec<_>, Vec<_>) =
            circumstances.iter().copied().partition(|it| it.round == Round::Triggers);
        let mut cause = statements(&blamed);
        if !conditions.is_empty() {
            let joint = if blamed.iter().all(|it| it.is_amount) { " while" } else { ", and" };
            cause += &format!("{joint} {}", statements(&conditions));
        }
        let (events, symptom) = (self.events(&triggers), self.sentence(self.symptom));
        let headline = format!("{events} {symptom} That is because {cause}.");
        Some((headline.trim_start().into(), [blamed, circumstances].concat()))
    }

    /// These triggers as a sentence, or nothing.
    fn events(&self, triggers: &[&Suspect]) -> String {
        if triggers.is_empty() { String::new() } else { self.sentence(&statements(triggers)) }
    }

    /// The faults and changes shortly before this time as a sentence, whether or not they are causes.
    pub fn events_before(&self, time_us: u64) -> String {
        let earlier =
            self.search.suspects.iter().filter(|it| it.time_us.is_some_and(|us| us <= time_us));
        let mut nearest = Vec::from_iter(earlier.take(EVENTS_MAX));
        nearest.sort_by_key(|it| it.change.removed_lines.first().copied());
        self.events(&nearest)
    }

    /// What is to blame so far, as a sentence.
    pub fn likely_cause(&self) -> Option<String> {
        let [blamed, ..] = self.blame()?;
        // The headline already says what happens.
        let cause = match &blamed[..] {
            [Suspect { time_us: Some(time_us), .. }] => {
                format!("what happens at {}", duration_text(*time_us))
            }
            _ => format!("that {}", statements(&blamed)),
        };
        Some(format!("So far, the likeliest cause is {cause}."))
    }

    /// The likeliest setting that looks like the cause until its experiment is played on, as a sentence.
    pub fn reprieve(&self) -> Option<String> {
        let alone = self
            .search
            .runs
            .iter()
            .filter(|it| (1..=self.search.suspects.len()).contains(&(**it as usize)));
        let postponed = alone.filter_map(|run| {
            let seen = self.search.results.get(run).filter(|it| it.only_buys_time())?;
            self.search.problem.is_gone(seen).then_some((run, seen.reprieve.as_ref()?))
        });
        let (run, reprieve) = postponed.min_by_key(|it| it.0)?;
        let experiment = capitalised(&experiment(self.search, *run));
        Some(format!("{experiment}, the run looks cured, but that {}.", reprieve.words()))
    }

    /// What happened, and what is to blame. It is `None` if nothing has been proved.
    pub fn headline(&self) -> Option<String> {
        self.accusation().map(|it| it.0)
    }

    /// What an experiment showed, with both figures.
    pub fn proof(&self, proof: Experiment) -> String {
        let (problem, seen) = (&self.search.problem, &self.search.results[&proof]);
        let rest = match problem.is_gone(seen) {
            _ if problem.is_absent(seen) => "",
            true => ", but requests fail or wait more in other ways",
            false => ", but some of the problem remains",
        };
        let outcome = problem.outcome(seen);
        format!("{}, {outcome}{rest}.", capitalised(&experiment(self.search, proof)))
    }

    /// How a data error came about.
    pub fn mechanism(&self) -> Vec<String> {
        let Some(error) = &self.search.problem.error else { return Vec::new() };
        let stale = self.search.results[&0].whole.get(Metric::StaleReads);
        let stale = stale.filter(|count| *count > 1 && is_stale_read(error));
        let stale = stale.map(|count| format!("In the whole run, {count} reads are stale."));
        [error.explanation.clone()].into_iter().chain(stale).collect()
    }

    /// The proofs of the chain. One begins with its cause, unless the headline or the caption has that.
    pub fn proofs(&self, caption: &str) -> Vec<String> {
        let accusation = self.accusation().filter(|_| self.search.last.is_some());
        let named = accusation.map(|it| it.1).unwrap_or_default();
        let told = |&proof: &Experiment| {
            let mut others = Vec::from_iter(self.search.members(proof));
            others.retain(|other| !named.iter().any(|it| core::ptr::eq(*it, *other)));
            others.retain(|it| !caption.to_lowercase().contains(&it.clause.to_lowercase()));
            match others[..] {
                [] => self.proof(proof),
                _ => format!("{} {}", self.sentence(&statements(&others)), self.proof(proof)),
            }
        };
        self.proofs.iter().filter(|it| !self.is_alternative(**it)).map(told).collect()
    }

    /// The other settings that are just as able to cure the problem.
    pub fn alternatives(&self) -> Option<Table> {
        let mut table = Table::new("Other explanations", &["Cause", "Experiment"]);
        for &proof in self.proofs.iter().filter(|it| self.is_alternative(**it)) {
            let cause = self.sentence(&statements(&Vec::from_iter(self.search.members(proof))));
            table.add([cause.into(), self.proof(proof).into()], Some(proof));
        }
        (!table.rows.is_empty()).then_some(table.folded(true))
    }

    /// A row for each experiment with the scenario's own seed, those that prove something first.
    pub fn experiments(&self) -> Option<Table> {
        let (runs, proofs) = (&self.search.runs, self.proofs);
        let mut table =
            Table::new("Experiments", &["Replay", "Result", "Seeds without the problem"]);
        let others =
            runs.iter().filter(|it| (1..1 << SEED_SHIFT).contains(*it) && !proofs.contains(it));
        for &tried in proofs.iter().chain(others) {
            let Some(seen) = self.search.results.get(&tried).filter(|it| !it.is_stopped) else {
                continue;
            };
            let seeds = (0..SEEDS).map(|seed| run_id(tried, seed)).filter(|it| runs.contains(it));
            let all: Vec<bool> = seeds
                .filter_map(|it| Some(self.search.problem.is_absent(self.search.results.get(&it)?)))
                .collect();
            let tally = format!("{} of {}", all.iter().filter(|it| **it).count(), all.len());
            let name = capitalised(&experiment(self.search, tried));
            table.add(
                [name.into(), self.search.problem.outcome(seen).into(), tally.into()],
                Some(tried),
            );
        }
        (!table.rows.is_empty()).then_some(table.folded(true))
    }
}
