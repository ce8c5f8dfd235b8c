//! Whether each line that asks for something has had its effect. A run in which one has not is
//! another run than its author meant, so it cannot pass.

use super::claims::{Claim, ClaimKind, ClaimStatus};
use super::warnings::setting_of;
use crate::check::Judgement;
use crate::declare::{Declaration, Unit};
use crate::faults::FAULTS;
use crate::language::{
    Action, CHAOS, CHAOS_ACTIONS_MAX, Chaos, ChaosKind, Kind, OperationCall, Range, Scenario, Value,
};
use crate::run::expect::verdict::Verdict;
use crate::run::observe::line_effects::{LineEffects, rank_of};
use crate::run::{Run, seconds};
use crate::world::{Command, LineClass, World};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use litemap::LiteMap;

/// A scenario, and the world in which it has been played.
pub(crate) struct Played<'a> {
    pub scenario: &'a Scenario,
    pub world: &'a World,
}

impl Played<'_> {
    pub fn of(run: &Run) -> Played<'_> {
        Played { scenario: &run.scenario, world: &run.world }
    }

    /// One claim for each line that asks for something, with the line's number. A mistake is unknown.
    /// A line that might have had its effect with another seed is not judged.
    pub fn claims(&self, effects: &LineEffects, until_us: u64) -> Vec<(u32, Claim)> {
        let mut missed = BTreeMap::new();
        missed.extend(
            self.ignored_commands().into_iter().chain(effects.missed(self.world, until_us)),
        );
        let mut claims = Vec::new();
        for (line, kind) in self.scenario.lines() {
            let mut add = |name: String, status, why: &str| {
                claims
                    .push((line, Claim::new(ClaimKind::Action, name, status).because(why).asked()));
            };
            if let Some(why) = self.mistake(line, kind) {
                add(kind.to_string(), ClaimStatus::Unknown, &why);
            } else if let Kind::Chaos(chaos) = kind {
                for (word, is_injected) in self.injected(line, chaos, until_us) {
                    let word = word.map_or_default(|word| format!(" {word}"));
                    let why = format!(
                        "chaos injects no{word} fault in this run; it may need more intensity, time or nodes"
                    );
                    let name = format!("chaos{word}");
                    match is_injected {
                        true => add(name, ClaimStatus::Holds, ""),
                        false => add(name, ClaimStatus::NotJudged, &why),
                    }
                }
            } else if let Some(why) = missed.get(&line) {
                add(kind.to_string(), ClaimStatus::NotJudged, why);
            } else if kind.action().is_some() || matches!(kind, Kind::Fate { .. }) {
                add(kind.to_string(), ClaimStatus::Holds, "");
            }
        }
        claims
    }

    /// Why a line cannot do what it says, whatever happens in the run.
    pub fn mistake(&self, line: u32, kind: &Kind) -> Option<String> {
        match (kind, kind.action()) {
            (Kind::At { time_us, .. }, Some(_))
                if self.scenario.end_us().is_some_and(|end_us| end_us < *time_us) =>
            {
                Some("the run ends before its time comes".into())
            }
            (Kind::Chaos(chaos), _) => self.chaos_mistake(line, chaos),
            (Kind::Client { operations, .. }, _) => {
                operations.iter().find_map(|call| self.incomplete(call))
            }
            (_, Some(Action::Request(_, call))) => self.incomplete(call),
            _ => self.unused_value(line, kind),
        }
    }

    fn declaration(&self) -> &'static Declaration {
        self.world.members.declaration()
    }

    /// `tell` lines that every node ignored, every time.
    pub fn ignored_commands(&self) -> Vec<(u32, String)> {
        let plan = self.world.plan();
        let mut lines: LiteMap<u32, &Command> = LiteMap::new();
        for command in self.world.commands() {
            let line = match command.line {
                (LineClass::At, rank) => plan.at.get(rank as usize).map(|at| at.line),
                (_, rank) => plan.when.get(rank as usize).map(|when| when.line),
            };
            if let Some(line) = line
                && (command.ignored.is_none() || !lines.contains_key(&line))
            {
                lines.insert(line, command);
            }
        }
        let describe = |(line, command): (&u32, &&Command)| {
            let (node, why) = (self.world.kernel.name_of(command.node), command.ignored?);
            Some((*line, format!("the command is ignored, because {node} {why}")))
        };
        lines.iter().filter_map(describe).collect()
    }

    /// Why a value that a line sets is not the one that the nodes use.
    fn unused_value(&self, line: u32, kind: &Kind) -> Option<String> {
        let (node, name, value) = setting_of(kind)?;
        let (kernel, declaration) = (&self.world.kernel, self.declaration());
        let id = node.and_then(|node| kernel.find(&node.into()));
        let is_load = matches!(name, "rate" | "users") && declaration.roles.len() >= 2;
        if let Some((node, _)) = node.zip(id).filter(|(_, id)| !kernel.is_client(*id)) {
            if name.starts_with("client-") {
                return Some(format!("only clients use {name}, and {node} is not a client"));
            } else if is_load {
                return Some(format!("only clients generate load, and {node} is not a client"));
            }
        }
        if is_load && *value != Value::Count(0) && !kernel.ids().any(|id| kernel.is_client(id)) {
            return Some(NO_CLIENT.into());
        }
        let index = declaration.parameters.iter().position(|known| known.name == name)?;
        let action = match kind {
            Kind::Set { .. } => None,
            _ => Some(rank_of(self.world, line)?),
        };
        let (used, why) = self.world.overruled(action, id, index)?;
        let used = match declaration.parameters[index].unit {
            Unit::Choice(words) => Value::Word(words.get(used as usize)?.to_string()),
            Unit::Count => Value::Count(used),
            _ => Value::Duration(Range { low: used, high: used }),
        };
        (used != *value).then(|| format!("{name} is {used}, not {value}, because {why}"))
    }

    fn chaos_mistake(&self, line: u32, chaos: &Chaos) -> Option<String> {
        let is_excluded = |kind: &ChaosKind| {
            let mut faults = FAULTS.iter().filter(|fault| fault.kind == *kind);
            !chaos.beyond_model
                && chaos.kinds.contains(kind)
                && !faults.any(|fault| fault.is_tolerated(self.declaration(), self.scenario))
        };
        let excluded = CHAOS.iter().filter(|(_, kind)| is_excluded(kind));
        let excluded: Vec<&str> = excluded.map(|(word, _)| *word).collect();
        if !excluded.is_empty() {
            return Some(format!(
                "chaos injects no {} faults, because they are outside the fault model of {}; add \
                 “beyond-model” to inject them anyway",
                excluded.join(" or "),
                self.declaration().title
            ));
        }
        let drawn = self.world.plan().at.iter().filter(|at| at.line == line);
        let last = drawn.skip(CHAOS_ACTIONS_MAX - 1).last()?;
        (last.time_us < self.scenario.length_us()).then(|| {
            format!(
                "chaos reaches its limit of {CHAOS_ACTIONS_MAX} actions, and injects no faults after {}",
                seconds(last.time_us)
            )
        })
    }

    /// Each kind of fault that a `chaos` line names, and whether it has drawn one. `None` is any kind.
    fn injected(
        &self,
        line: u32,
        chaos: &Chaos,
        until_us: u64,
    ) -> Vec<(Option<&'static str>, bool)> {
        let drawn =
            self.world.plan().at.iter().filter(|at| at.line == line && at.time_us <= until_us);
        let kinds: Vec<ChaosKind> = drawn.filter_map(|at| Some(at.action.fault()?.kind)).collect();
        if chaos.kinds.is_empty() {
            return alloc::vec![(None, !kinds.is_empty())];
        }
        let named = CHAOS.iter().filter(|(_, kind)| chaos.kinds.contains(kind));
        named.map(|(word, kind)| (Some(*word), kinds.contains(kind))).collect()
    }

    fn incomplete(&self, call: &OperationCall) -> Option<String> {
        if self.world.members.understands(call) {
            return None;
        }
        let operation = self.declaration().operations.iter().find(|it| it.name == call.name);
        let usage = operation.map_or_default(|operation| {
            let (usage, about) = operation.usage().unwrap_or((operation.name, operation.about));
            format!(". {usage}: {}", about.trim_end_matches('.'))
        });
        Some(format!("“{call}” is never sent, because an argument is missing or invalid{usage}"))
    }
}

pub(super) const NO_CLIENT: &str =
    "there is no client to generate the load; add the line “client c1”";

#[doc(hidden)]
impl Run {
    /// The lines that had no effect by the head, or not the one that they ask for, as (line, why).
    pub fn without_effect(&self) -> Vec<(u32, String)> {
        let claims = Played::of(self).claims(&self.index.lines, self.head_us).into_iter();
        let missed = claims.filter(|(_, claim)| claim.status != ClaimStatus::Holds);
        missed.map(|(line, claim)| (line, claim.reason)).collect()
    }

    /// The faults that have found nothing to strike, each with the reason.
    pub(crate) fn faults_without_target(&self) -> Vec<(&Kind, String)> {
        let missed = self.index.lines.without_target(&self.world).into_iter();
        let lines =
            missed.map(|(line, why)| (&self.scenario.statements[line as usize - 1].kind, why));
        lines.filter(|(line, _)| line.fault().is_some()).collect()
    }

    /// An unknown verdict for each line that cannot do what it says, whatever happens in the run.
    pub fn mistakes(&self) -> Vec<Verdict> {
        let verdict = |(line, kind): (u32, &Kind)| {
            let why = Judgement::Unknown(Played::of(self).mistake(line, kind)?);
            Some(Verdict { plain: kind.to_string(), line, ..Verdict::of_judgement(why, true) })
        };
        self.scenario.lines().filter_map(verdict).collect()
    }
}
