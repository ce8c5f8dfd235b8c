//! A part's steps for one type of request, and what they write and cause further down.

use super::{Effects, Plan, reads_replica};
use crate::kit::Vec;
use alloc::collections::{BTreeMap, BTreeSet};
use happens_before_sim::design::{PartId, PartKind, Stage, Step, TypeId, Verb};

/// A step with its link and the positions of its effects.
#[derive(Clone, Copy)]
pub struct Action {
    pub step: Step,
    /// An index into the plan's links. `work` has none.
    pub link: Option<usize>,
    /// How many effects the program calls for before this step.
    pub effects_before: Effects,
    /// How many each of its calls calls for.
    pub effects_each: Effects,
}

impl Action {
    pub const OWN_WORK: Action = Action {
        step: Step::new(Verb::Work, None),
        link: None,
        effects_before: Effects::NONE,
        effects_each: Effects::NONE,
    };
}

#[derive(Default)]
pub struct Program {
    /// For each stage its alternatives, and for each of those the actions that run in parallel. A
    /// queue has one stage, which calls each of its workers.
    pub stages: Vec<Vec<Vec<Action>>>,
    pub footprint: Footprint,
}

/// What a request does at a part and beyond it.
#[derive(Clone, Default)]
pub struct Footprint {
    /// Whether it can change anything.
    pub is_write: bool,
    /// Whether it can read a key.
    pub is_read: bool,
    /// The stores that it is meant to write to, each with the number of keys from its own on.
    pub writes: BTreeMap<PartId, u32>,
    effects: Effects,
    third_parties: BTreeSet<PartId>,
}

impl Footprint {
    fn include(&mut self, other: &Footprint, more_keys: u32) {
        self.is_write |= other.is_write;
        self.is_read |= other.is_read;
        self.third_parties.extend(&other.third_parties);
        for (&store, keys) in &other.writes {
            let known = self.writes.entry(store).or_default();
            *known = (keys + more_keys).max(*known);
        }
    }
}

impl Plan {
    /// Adds the program for this part and type, and all that it leads to. No request can loop.
    pub(super) fn compile(&mut self, part: PartId, request_type: TypeId) -> Footprint {
        if let Some(known) = self.parts[part].programs.get(&(request_type as u16)) {
            return known.footprint.clone();
        }
        let mut program = Program::default();
        for stage in self.stages(part, request_type) {
            let effects_before = program.footprint.effects;
            let (mut alternatives, mut first) = (Vec::new(), None);
            for steps in &stage.alternatives {
                // A fallback stands in for what failed, so their effects have the same positions.
                let mut own = Footprint { effects: effects_before, ..Footprint::default() };
                let action = |step| self.compile_step(part, request_type, step, &mut own);
                alternatives.push(steps.iter().map(action).collect());
                let first: &Footprint = first.get_or_insert_with(|| own.clone());
                self.group(first.third_parties.iter(), own.third_parties.iter());
                self.group(first.writes.keys(), own.writes.keys());
                // In `get cache, else put db`, success does not mean that anything was written.
                if first.writes.is_empty() {
                    own.writes.clear();
                }
                program.footprint.include(&own, 0);
                program.footprint.effects = program.footprint.effects.max(own.effects);
            }
            program.stages.push(alternatives);
        }
        let footprint = program.footprint.clone();
        self.parts[part].programs.insert(request_type as u16, program);
        footprint
    }

    /// If a fallback uses one part in place of another, they belong to one group.
    fn group<'a, I: Iterator<Item = &'a PartId>>(&mut self, first: I, fallback: I) {
        let [first, fallback] = [first, fallback].map(BTreeSet::from_iter);
        let differing: Vec<_> =
            first.symmetric_difference(&fallback).map(|it| self.parts[**it].group).collect();
        if let [one, other] = differing[..]
            && first.len() == fallback.len()
        {
            let later = self.parts.iter_mut().filter(|part| part.group == one.max(other));
            later.for_each(|part| part.group = one.min(other));
        }
    }

    fn stages(&self, part: PartId, request_type: TypeId) -> Vec<Stage> {
        if self.parts[part].kind != PartKind::Queue {
            return self.design.stages(part, request_type);
        }
        let mut stage = Stage::of(Action::OWN_WORK.step);
        let deliveries = self.links[self.parts[part].links.clone()].iter().map(|link| {
            let mut step = Step::new(Verb::Call, Some(link.to));
            step.request_type = self.design.type_named(self.part_name(part));
            step
        });
        stage.alternatives[0] = deliveries.collect();
        alloc::vec![stage]
    }

    fn compile_step(
        &mut self,
        part: PartId,
        request_type: TypeId,
        step: &Step,
        sum: &mut Footprint,
    ) -> Action {
        let Some(target) = step.target else { return Action { step: *step, ..Action::OWN_WORK } };
        let mut each = Footprint::default();
        match step.verb {
            Verb::Call if self.parts[target].kind == PartKind::ThirdParty => {
                (each.effects, each.is_write) = (Effects::one_at(target, self), true);
                each.third_parties.insert(target);
            }
            Verb::Call | Verb::Publish => {
                each = self.compile(target, step.request_type.unwrap_or(request_type));
            }
            Verb::Put => each.writes.extend([(target, 1), (self.parts[target].backing, 1)]),
            Verb::Get => each.is_read = true,
            _ => {}
        }
        each.is_write |= matches!(step.verb, Verb::Put | Verb::Delete | Verb::Publish);
        let effects_before = sum.effects;
        sum.include(&each, step.times - 1);
        sum.effects = sum.effects.plus(each.effects, step.times);
        let link = self.link(part, target, reads_replica(&self.design, step));
        Action { step: *step, link, effects_before, effects_each: each.effects }
    }
}
