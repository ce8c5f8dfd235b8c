//! Who calls whom, as it follows from a design's `request` and `on` lines.

use super::{Design, Handler, PartId, PartKind, Route, Stage, Step, TableId, TypeId, Verb};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// One part calls another, a queue delivers to a worker, or a database relays its outbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub struct Call {
    /// The caller.
    pub from: PartId,
    /// The callee.
    pub to: PartId,
}

impl Stage {
    /// The call that each of its steps leads to. An outbox's message is sent by its database.
    pub fn calls(&self, from: PartId) -> impl Iterator<Item = (Call, &Step)> {
        let units =
            self.alternatives.iter().flat_map(|steps| steps.chunk_by(|_, next| next.is_joined));
        units.flat_map(move |unit| {
            unit.iter().filter_map(move |step| {
                let from = if step.is_joined && step.verb == Verb::Publish {
                    unit[0].target?
                } else {
                    from
                };
                Some((Call { from, to: step.target? }, step))
            })
        })
    }
}

impl Design {
    /// Whether a step writes to a database, and so can be part of a transaction.
    pub fn is_database_write(&self, step: &Step) -> bool {
        let is_database = step.target.is_some_and(|it| self.parts[it].kind == PartKind::Database);
        is_database && matches!(step.verb, Verb::Put | Verb::Take | Verb::Add | Verb::Insert)
    }

    /// A table in which a request changes a count, if it does.
    pub fn counted_table(&self, route: &Route) -> Option<TableId> {
        let reached = self.reached_from([(route.users, route.request_type)]).into_iter();
        let mut stages = reached.flat_map(|(part, it)| self.stages(part, it));
        stages.find_map(|stage| stage.steps().find(|it| it.verb.changes_count())?.table)
    }

    /// Whether a failure line could reverse the step with this index in an `on` line.
    pub fn can_undo(&self, handler: &Handler, index: usize) -> bool {
        let groups = handler.stages.iter().flat_map(|stage| &stage.alternatives);
        let units = groups.flat_map(|steps| steps.chunk_by(|_, next| next.is_joined));
        units.flat_map(|unit| unit.iter().map(move |step| (unit, step))).nth(index).is_some_and(
            |(unit, step)| {
                let is_party =
                    step.target.is_some_and(|it| self.parts[it].kind == PartKind::ThirdParty);
                (is_party || step.verb.needs_table())
                    && unit.iter().all(|it| !matches!(it.verb, Verb::Publish | Verb::Put))
            },
        )
    }

    /// The `on` line that a part follows for a type of request.
    pub fn handler(&self, part: PartId, request_type: TypeId) -> Option<&Handler> {
        let find =
            |wanted| self.handlers.iter().find(|it| it.part == part && it.request_type == wanted);
        find(Some(request_type)).or_else(|| find(None))
    }

    /// The hop that follows a part in the path of a type of request.
    pub fn next_hop(&self, part: PartId, request_type: TypeId) -> Option<Step> {
        let mut routes = self.routes.iter().filter(|route| route.request_type == request_type);
        routes.find_map(|route| {
            let callers = core::iter::once(Some(route.users));
            let callers = callers.chain(route.path.iter().map(|hop| hop.target));
            callers.zip(&route.path).find(|(from, _)| *from == Some(part)).map(|(_, hop)| *hop)
        })
    }

    /// Everything that a part does with a request: its `on` line, and then the next hop of the
    /// path. Unless the line has a `work` step, the part's own work comes first.
    pub fn stages(&self, part: PartId, request_type: TypeId) -> Vec<Stage> {
        let handler = self.handler(part, request_type);
        let mut stages = handler.map(|it| it.stages.clone()).unwrap_or_default();
        if !stages.iter().flat_map(Stage::steps).any(|step| step.verb == Verb::Work) {
            stages.insert(0, Stage::of(Step::new(Verb::Work, None)));
        }
        stages.extend(self.next_hop(part, request_type).map(Stage::of));
        self.read_puts_as_fills(&mut stages);
        stages
    }

    /// In `get cache, else get db, put cache`, the `put` can only mean to store what was read.
    fn read_puts_as_fills(&self, stages: &mut [Stage]) {
        let is_cache =
            |step: &Step| step.target.is_some_and(|it| self.parts[it].kind == PartKind::Cache);
        let writes = |it: &Step| it.verb.is_write() && it.verb != Verb::Delete && !is_cache(it);
        if stages.iter().flat_map(Stage::steps).any(writes) {
            return;
        }
        let mut asked = Vec::new();
        for stage in stages {
            for step in stage.alternatives.iter_mut().flatten() {
                if step.verb == Verb::Put && asked.contains(&step.target) {
                    step.verb = Verb::Fill;
                }
            }
            let with_fallback = stage.alternatives.iter().rev().skip(1).flatten();
            asked.extend(with_fallback.filter(|it| it.verb == Verb::Get).map(|it| it.target));
        }
    }

    /// The workers that have an `on` line for a queue. Each gets every message.
    pub fn subscribers(&self, queue: PartId) -> Vec<PartId> {
        let messages = self.type_named(&self.parts[queue].name);
        let subscribes = |it: &&Handler| {
            messages.is_some()
                && it.request_type == messages
                && self.parts[it.part].kind == PartKind::Worker
        };
        self.handlers.iter().filter(subscribes).map(|it| it.part).collect()
    }

    /// The parts that a part passes a request on to, each with the request's type there and the
    /// verb. A queue passes it on to its workers.
    pub fn successors(&self, part: PartId, request_type: TypeId) -> Vec<(PartId, TypeId, Verb)> {
        if self.parts[part].kind == PartKind::Queue {
            let messages = self.type_named(&self.parts[part].name).unwrap_or(request_type);
            return self.subscribers(part).iter().map(|&it| (it, messages, Verb::Call)).collect();
        }
        let stages = self.stages(part, request_type);
        let successor = |step: &Step| {
            Some((step.target?, step.request_type.unwrap_or(request_type), step.verb))
        };
        stages.iter().flat_map(Stage::steps).filter_map(successor).collect()
    }

    /// Each part that handles a request once it has reached `start`, with the request's type there.
    /// A purge is no request, so it does not lead through a CDN.
    pub fn reached_from(
        &self,
        start: impl IntoIterator<Item = (PartId, TypeId)>,
    ) -> BTreeSet<(PartId, TypeId)> {
        let (mut reached, mut open) = (BTreeSet::new(), Vec::from_iter(start));
        while let Some((part, request_type)) = open.pop() {
            if reached.insert((part, request_type)) {
                let next = self.successors(part, request_type).into_iter();
                open.extend(next.filter(|it| it.2 != Verb::Delete).map(|it| (it.0, it.1)));
            }
        }
        reached
    }

    /// Each part that the users' requests reach, with their type there.
    pub fn reached(&self) -> BTreeSet<(PartId, TypeId)> {
        self.reached_from(self.routes.iter().map(|route| (route.users, route.request_type)))
    }

    /// The types of request that users send.
    pub fn sent_types(&self) -> impl Iterator<Item = TypeId> {
        (0..self.types.len()).filter(|id| self.routes.iter().any(|it| it.request_type == *id))
    }

    /// The calls that the users' requests lead to, in the order of their parts.
    pub fn calls(&self) -> Vec<Call> {
        let mut calls = BTreeSet::new();
        for (from, request_type) in self.reached() {
            if self.parts[from].kind == PartKind::Queue {
                calls.extend(self.subscribers(from).into_iter().map(|to| Call { from, to }));
            }
            for stage in self.stages(from, request_type) {
                calls.extend(stage.calls(from).map(|(call, _)| call));
            }
        }
        calls.into_iter().collect()
    }

    /// Whether a request at this part can lead to a write, a message or a third party's effect.
    pub fn is_write(&self, part: PartId, request_type: TypeId) -> bool {
        let writes = |&(to, _, verb): &(PartId, TypeId, Verb)| {
            verb.is_write() || self.parts[to].kind == PartKind::ThirdParty
        };
        let reached = self.reached_from([(part, request_type)]);
        reached.iter().any(|&(part, it)| self.successors(part, it).iter().any(writes))
    }
}
