//! Edits the steps that a part runs for one type of request, which the editor shows as a flat list.

use super::draft::Draft;
use super::{Refusable, StepChange, unknown};
use crate::design::{PartId, PartKind, Stage, Step, TypeId, Verb};
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

/// How a step follows the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize, serde::Deserialize),
    serde(rename_all = "snake_case")
)]
#[non_exhaustive]
pub enum Join {
    /// It runs once that one has succeeded.
    Then,
    /// It runs in parallel.
    And,
    /// It runs only if that one fails or misses.
    Else,
}

pub(super) fn flatten(stages: &[Stage]) -> Vec<(Join, Step)> {
    let mut list = Vec::new();
    for stage in stages {
        let mut join = Join::Then;
        for group in &stage.alternatives {
            list.extend(group.iter().map(|&step| (core::mem::replace(&mut join, Join::And), step)));
            join = Join::Else;
        }
    }
    list
}

fn nest(list: Vec<(Join, Step)>) -> Vec<Stage> {
    let mut stages: Vec<Stage> = Vec::new();
    for (join, step) in list {
        match (join, stages.last_mut().map(|stage| &mut stage.alternatives)) {
            (Join::And, Some(groups)) => groups.last_mut().into_iter().for_each(|it| it.push(step)),
            (Join::Else, Some(groups)) => groups.push(vec![step]),
            _ => stages.push(Stage::of(step)),
        }
    }
    stages
}

/// Removes steps. The fallback of a removed step takes its place.
pub(super) fn retain_steps(stages: &mut Vec<Stage>, mut keep: impl FnMut(&Step) -> bool) {
    for stage in stages.iter_mut() {
        stage.alternatives.iter_mut().for_each(|group| group.retain(&mut keep));
        stage.alternatives.retain(|group| !group.is_empty());
    }
    stages.retain(|stage| !stage.alternatives.is_empty());
}

impl Draft {
    pub fn add_step(
        &mut self,
        part: PartId,
        request: TypeId,
        verb: &str,
        target: Option<PartId>,
    ) -> Refusable<String> {
        self.check_handles(part, request)?;
        let known = Verb::ALL.iter().find(|it| it.word() == verb);
        let known = *known.ok_or_else(|| unknown("step", verb))?;
        if !target.map_or(known == Verb::Work, |it| known.applies_to(self.kind(it))) {
            let target = target.map_or("nothing", |it| self.name(it));
            return Err(format!("A step cannot {verb} {target}."));
        }
        let is_callback = |&to: &PartId| {
            let is_new = !self.callees(part).contains(&to) && self.leads_to(to, part);
            let loops = self.design.reached_from([(to, request)]).contains(&(part, request));
            self.kind(to) == PartKind::Service && (is_new || loops)
        };
        let step = match target.filter(is_callback) {
            Some(to) => self.callback(to),
            None => Step::new(known, target),
        };
        self.append(part, request, Stage::of(step));
        Ok(self.steps_summary(part, request))
    }

    pub fn change_step(
        &mut self,
        part: PartId,
        request: TypeId,
        index: usize,
        change: StepChange,
    ) -> Refusable<String> {
        self.check_handles(part, request)?;
        let mut list = flatten(&self.stages(part, request));
        let (_, step) = *list.get(index).ok_or("There is no such step.")?;
        match change {
            StepChange::Earlier | StepChange::Join(_) if index == 0 => {
                return Err("No step comes before this one.".into());
            }
            StepChange::Later if index + 1 == list.len() => {
                return Err("No step comes after this one.".into());
            }
            StepChange::Replica(_) if !self.does(&step, Verb::Get, PartKind::Database) => {
                return Err("Only a read of a database can go to a replica.".into());
            }
            StepChange::Earlier => swap(&mut list, index),
            StepChange::Later => swap(&mut list, index + 1),
            StepChange::Join(join) => list[index].0 = join,
            StepChange::Replica(is_replica) => list[index].1.is_replica = is_replica,
            StepChange::Remove => {}
        }
        let (mut stages, mut places) = (nest(list), 0..);
        retain_steps(&mut stages, |_| change != StepChange::Remove || places.next() != Some(index));
        self.set_stages(part, request, stages);
        Ok(self.steps_summary(part, request))
    }

    fn check_handles(&self, part: PartId, request: TypeId) -> Refusable<()> {
        if self.kind(part).runs_steps() && self.requests_at(part).contains(&request) {
            return Ok(());
        }
        Err(format!("{} runs no steps for {}.", self.name(part), self.design.types[request]))
    }

    fn steps_summary(&self, part: PartId, request: TypeId) -> String {
        let stages = self.stages(part, request);
        let steps =
            if stages.is_empty() { "work".into() } else { self.design.stages_text(&stages) };
        format!("On {}, {} now runs: {steps}.", self.design.types[request], self.name(part))
    }
}

/// Swaps a step with the one before it. Across a comma the two stages swap as a whole, so that a
/// fallback stays with the step that it is for.
fn swap(list: &mut [(Join, Step)], second: usize) {
    let begins = |&place: &usize| list[place].0 == Join::Then;
    if begins(&second) {
        let start = (0..second).rfind(begins).unwrap_or(0);
        let end = (second + 1..list.len()).find(begins).unwrap_or(list.len());
        list[start..end].rotate_left(second - start);
    } else {
        (list[second - 1].1, list[second].1) = (list[second].1, list[second - 1].1);
    }
}
