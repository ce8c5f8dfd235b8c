//! A part's steps for one type of request, and what they write and cause further down.

use super::{Commit, Deeds, Effects, Plan, deed_of, reads_replica};
use crate::kit::Vec;
use alloc::collections::{BTreeMap, BTreeSet};
use happens_before_sim::design::{
    Changes, PartId, PartKind, Setting, Stage, Step, TableId, TypeId, Verb,
};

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
    /// An index into the plan's commits. A transaction is one action, with its first step.
    pub commit: Option<u16>,
    /// Its stage, and its position among all of the program's actions.
    pub position: (usize, u16),
}

impl Action {
    pub const OWN_WORK: Action = Action {
        step: Step::new(Verb::Work, None),
        link: None,
        effects_before: Effects::NONE,
        effects_each: Effects::NONE,
        commit: None,
        position: (0, 0),
    };
}

#[derive(Default)]
pub struct Program {
    /// For each stage its alternatives, and for each of those the actions that run in parallel. A
    /// queue has one stage, which calls each of its workers.
    pub stages: Vec<Vec<Vec<Action>>>,
    /// The actions that its failure line reverses, in that line's order.
    pub undoable: Vec<Action>,
    pub footprint: Footprint,
}

/// What a request does at a part and beyond it.
#[derive(Clone, Default)]
pub struct Footprint {
    /// Whether it can change anything.
    pub is_write: bool,
    /// Whether it can read a key.
    pub is_read: bool,
    /// The stores and tables that it is meant to put to, each with the number of keys from its own on.
    pub writes: BTreeMap<(PartId, Option<TableId>), u32>,
    /// Whether it is meant to make a commit.
    commits: bool,
    /// What every such request must do if it does anything.
    pub deeds: Deeds,
    effects: Effects,
    third_parties: BTreeSet<PartId>,
}

impl Footprint {
    /// Whether success tells the user that something was saved.
    pub fn saves(&self) -> bool {
        self.commits || !self.writes.is_empty()
    }

    /// Whether any check needs to know what becomes of such a request.
    pub fn is_followed(&self) -> bool {
        self.saves() || self.deeds.count_ones() > 1
    }

    fn include(&mut self, other: &Footprint, more_keys: u32) {
        self.is_write |= other.is_write;
        self.is_read |= other.is_read;
        self.commits |= other.commits;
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
        let (mut program, mut count) = (Program::default(), 0);
        for (index, stage) in self.stages(part, request_type).iter().enumerate() {
            let effects_before = program.footprint.effects;
            let (mut alternatives, mut first, mut deeds) = (Vec::new(), None, Deeds::MAX);
            for steps in &stage.alternatives {
                // A fallback stands in for what failed, so their effects have the same positions.
                let mut own = Footprint { effects: effects_before, ..Footprint::default() };
                let action = |unit| {
                    count += 1;
                    Action {
                        position: (index, count),
                        ..self.compile_unit(part, request_type, unit, &mut own)
                    }
                };
                alternatives.push(steps.chunk_by(|_, next| next.is_joined).map(action).collect());
                let first: &Footprint = first.get_or_insert_with(|| own.clone());
                self.group(
                    first.third_parties.iter().copied().collect(),
                    own.third_parties.iter().copied().collect(),
                );
                self.group(
                    first.writes.keys().map(|it| it.0).collect(),
                    own.writes.keys().map(|it| it.0).collect(),
                );
                // In `get cache, else put db`, success does not mean that anything was written.
                if !first.saves() {
                    (own.writes, own.commits) = Default::default();
                }
                deeds &= own.deeds;
                program.footprint.include(&own, 0);
                program.footprint.effects = program.footprint.effects.max(own.effects);
            }
            program.footprint.deeds |= deeds;
            program.stages.push(alternatives);
        }
        self.add_undoable(&mut program, part, request_type);
        let footprint = program.footprint.clone();
        self.parts[part].programs.insert(request_type as u16, program);
        footprint
    }

    /// If a fallback uses one part in place of another, they belong to one group.
    fn group(&mut self, first: BTreeSet<PartId>, fallback: BTreeSet<PartId>) {
        let differing: Vec<_> =
            first.symmetric_difference(&fallback).map(|it| self.parts[*it].group).collect();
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

    fn add_undoable(&mut self, program: &mut Program, part: PartId, request_type: TypeId) {
        let design = self.design.clone();
        for undo in design.handler(part, request_type).iter().flat_map(|it| &it.failure) {
            let is_undone = |it: &&Action| match it.commit {
                Some(id) => self.commits[usize::from(id)]
                    .writes
                    .iter()
                    .any(|it| it.1 == undo.table && undo.table.is_some()),
                None => undo.undoes(&it.step),
            };
            let actions: Vec<Action> = program
                .stages
                .iter()
                .flatten()
                .flatten()
                .rev()
                .filter(is_undone)
                .copied()
                .collect();
            for action in actions {
                if program.undoable.iter().all(|it| it.position != action.position) {
                    program.undoable.push(action);
                }
            }
            undo.target.into_iter().for_each(|it| self.parts[it].has_refunds = true);
        }
    }

    /// Compiles a step, or the steps of a transaction.
    fn compile_unit(
        &mut self,
        part: PartId,
        request_type: TypeId,
        unit: &[Step],
        sum: &mut Footprint,
    ) -> Action {
        let step = unit[0];
        let Some(target) = step.target else { return Action { step, ..Action::OWN_WORK } };
        let mut each = Footprint::default();
        for step in unit {
            let own = self.footprint_of(step, request_type);
            each.include(&own, 0);
            (each.deeds, each.effects) =
                (each.deeds | own.deeds, each.effects.plus(own.effects, 1));
        }
        let commit =
            (unit.len() > 1 || step.verb.needs_table()).then(|| self.add_commit(target, unit));
        if step.share_ppm.is_some() {
            (each.writes, each.commits, each.deeds) = Default::default();
        }
        let is_required = self.parts[part].kind == PartKind::Queue
            || self.design.call_setting(part, target, Setting::Required) > 0;
        sum.deeds |= if is_required { each.deeds } else { 0 };
        let effects_before = sum.effects;
        sum.include(&each, step.times - 1);
        sum.effects = sum.effects.plus(each.effects, step.times);
        let link = self.link(part, target, reads_replica(&self.design, &step));
        Action { step, link, effects_before, effects_each: each.effects, commit, position: (0, 0) }
    }

    /// What one call of a step does.
    fn footprint_of(&mut self, step: &Step, request_type: TypeId) -> Footprint {
        let (mut own, Some(target)) = (Footprint::default(), step.target) else {
            return Footprint::default();
        };
        let kind = self.parts[target].kind;
        match step.verb {
            Verb::Call if kind == PartKind::ThirdParty => {
                (own.effects, own.is_write) = (Effects::one_at(target, self), true);
                own.third_parties.insert(target);
            }
            Verb::Call | Verb::Publish => {
                own = self.compile(target, step.request_type.unwrap_or(request_type))
            }
            Verb::Put => own
                .writes
                .extend([target, self.parts[target].backing].map(|it| ((it, step.table), 1))),
            Verb::Get => own.is_read = true,
            verb => own.commits = verb.needs_table(),
        }
        own.is_write |= step.verb.is_write();
        if matches!(kind, PartKind::ThirdParty | PartKind::Queue)
            || self.design.is_database_write(step)
        {
            own.deeds |= self.add_deed(deed_of(step.verb, step.table, target));
        }
        own
    }

    fn add_commit(&mut self, database: PartId, unit: &[Step]) -> u16 {
        let (messages, writes): (Vec<&Step>, Vec<&Step>) =
            unit.iter().partition(|it| it.verb == Verb::Publish);
        let changes = match unit {
            [Step { verb, table: Some(id), .. }] if verb.changes_count() => {
                self.design.tables[*id].changes
            }
            _ => Changes::Atomic,
        };
        let outbox = messages.first().and_then(|it| self.link(database, it.target?, false));
        self.commits.push(Commit {
            writes: writes.iter().map(|it| (it.verb, it.table)).collect(),
            outbox,
            changes,
        });
        (self.commits.len() - 1) as u16
    }
}
