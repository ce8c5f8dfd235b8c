//! Checks each answer for linearizability as it arrives. The cheap witnesses come first: the
//! protocol's own order, its tags, and the linearization found so far. Only an answer that none of
//! them explains costs a search.

use super::Clients;
use super::effects::UntypedEffect;
use super::history::{History, QUOTED_CHARS_MAX};
use crate::check::{Finding, Linearization, Recorded, Tags, Verdict, Witness, conflict, search};
use crate::declare::{CheckKind, Declaration};
use crate::language::shorten;
use crate::machine::{Edit, Machine};
use crate::process::{Effect, NodeId, RequestId};
use crate::world::{HistoryStatus, Kernel};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_consistency::linear::doubled_append;

/// Steps that one search for a linearization may take while a run is played.
const SEARCH_BUDGET: u64 = 200_000;
/// Up to this many operations, searching the whole history for each answer is cheap enough.
const SHORT_HISTORY_MAX: usize = 64;

/// The index of the linearizability check among a protocol's checks, if it has one.
pub(super) const fn check_index(declaration: &Declaration) -> Option<u8> {
    let mut index = 0;
    while index < declaration.checks.len() {
        if matches!(declaration.checks[index].kind(), CheckKind::Linearizability) {
            return Some(index as u8);
        }
        index += 1;
    }
    None
}

#[derive(Clone, Default)]
pub(super) struct LinearizabilityChecker<M: Machine> {
    witness: Witness<M>,
    tags: Tags<M>,
    linearization: Linearization<M>,
    /// The first search that did not succeed. There are no more searches after it.
    failure: Option<Verdict>,
}

impl<M: Machine> LinearizabilityChecker<M> {
    pub fn status(&self, history: &History) -> HistoryStatus {
        HistoryStatus {
            answers: history.answered,
            unknown: self.failure == Some(Verdict::Unknown),
            violated: self.failure == Some(Verdict::Violated),
        }
    }

    /// The newest operation has just been invoked.
    pub fn invoked(&mut self, clients: &Clients<M>) {
        if let Some(operation) = clients.history.operations.last()
            && let Some(command) = clients.commands.last()
        {
            self.tags.invoked(operation.id, command);
            self.witness.invoked(operation.id);
        }
    }

    /// Learns from an effect how the protocol orders operations. Call it before the effect is
    /// carried out.
    pub fn observe(&mut self, clients: &Clients<M>, effect: &UntypedEffect) {
        let (history, commands) = (&clients.history, &clients.commands);
        let command_of = |request: RequestId| commands.get(history.index_of(request)?);
        match *effect {
            // Every server applies each command, and only the first to do so says anything new.
            Effect::Applied { index, request } if self.witness.awaits(index) => {
                let command = request.and_then(|id| Some((id, history.index_of(id)?)));
                self.witness.applied(index, command, commands);
            }
            Effect::Recovered(positions) => self.witness.recovered(positions),
            Effect::Read { index, request } => {
                if let Some(command) = command_of(request) {
                    self.witness.read(index, request, command);
                }
            }
            Effect::Placed { number, writer, request } => {
                if let Some(index) = history.index_of(request) {
                    self.tags.placed(request, (number, writer), index, commands);
                }
            }
            Effect::GiveUp(request) if history.index_if_open(request).is_some() => {
                self.witness.given_up(request);
                if let Some(command) = command_of(request) {
                    self.tags.given_up(request, command);
                }
            }
            _ => {}
        }
    }

    /// Checks the answer that `node` has just given to the operation at `index`. A violation is
    /// reported under `check`.
    pub fn answered(
        &mut self,
        clients: &Clients<M>,
        kernel: &mut Kernel,
        (node, index): (NodeId, usize),
        check: u8,
    ) {
        if self.has_witness(clients, index) || self.failure.is_some() {
            return;
        }
        let Clients { history, commands, answers } = clients;
        let operations = &history.operations;
        let recorded = Recorded { operations, commands, answers };
        if operations.len() > SHORT_HISTORY_MAX && self.linearization.explains(&recorded, index) {
            return;
        }
        // Only the part of the state that this operation touches has a new answer to explain.
        let verdict = search::<M>(operations, commands, answers, Some(index), SEARCH_BUDGET);
        self.failure = (verdict != Verdict::Linearizable).then_some(verdict);
        if verdict != Verdict::Violated {
            return;
        }
        let conflict = doubled(clients, index).or_else(|| {
            let other = conflict::<M>(operations, commands, answers, index)?;
            let is_read = matches!(edit_of(clients, other), Some(Edit::Reads(_)));
            Some(Conflict { index: other, role: if is_read { Role::Read } else { Role::Write } })
        });
        let other = conflict.as_ref().and_then(|it| operations.get(it.index));
        if let Some((statement, own)) =
            describe(kernel, history, index, conflict).zip(operations.get(index))
        {
            let finding = Finding::new(check, node, statement).value(&own.answer).operation(own.id);
            let key =
                commands.get(index).map(|it| M::default().part(it)).filter(|it| !it.is_empty());
            let finding = key.into_iter().fold(finding, Finding::key);
            kernel.found.push(other.iter().fold(finding, |finding, it| finding.operation(it.id)));
        }
    }

    /// Whether the protocol's own order or its tags explain an answer. Both are told of it anyway.
    fn has_witness(&mut self, clients: &Clients<M>, index: usize) -> bool {
        let (Some(operation), Some(command), Some(Some(answer))) = (
            clients.history.operations.get(index),
            clients.commands.get(index),
            clients.answers.get(index),
        ) else {
            return false;
        };
        // A machine without state gives the same answer in every order.
        let (mut machine, is_stateless) = (M::default(), size_of::<M>() == 0);
        // The witness remembers each part that it fails to explain. A stateless machine has none.
        let part = if is_stateless { "" } else { machine.part(command) };
        let by_order = self.witness.returned_in(part, operation.id, answer);
        let by_tags = self.tags.returned(operation.id, answer, index, &clients.commands);
        by_order || by_tags || is_stateless && machine.apply(command) == *answer
    }

    pub fn heap_size(&self) -> usize {
        self.witness.heap_size() + self.tags.heap_size() + self.linearization.heap_size()
    }
}

/// The operation that rules an answer out.
struct Conflict {
    index: usize,
    role: Role,
}

enum Role {
    Read,
    Write,
    /// An append that the answer has more than once.
    Doubled,
}

fn edit_of<M: Machine>(clients: &Clients<M>, index: usize) -> Option<Edit<'_>> {
    M::edit(clients.commands.get(index)?, clients.answers.get(index).and_then(Option::as_ref))
}

/// The append that took effect more than once, if the read at `index` shows one.
fn doubled<M: Machine>(clients: &Clients<M>, index: usize) -> Option<Conflict> {
    let Some(Edit::Reads(Some(value))) = edit_of(clients, index) else { return None };
    let machine = M::default();
    let key = machine.part(clients.commands.get(index)?);
    let (mut written, mut pieces, mut appends) = (Vec::new(), Vec::new(), Vec::new());
    for (other, _) in clients.commands.iter().enumerate().filter(|it| machine.part(it.1) == key) {
        match edit_of(clients, other) {
            Some(Edit::Writes(value) | Edit::Swaps(_, value)) => written.push(value),
            Some(Edit::Appends(piece)) => {
                pieces.push(piece);
                appends.push(other);
            }
            _ => {}
        }
    }
    let index = appends[doubled_append(value, &written, &pieces)?];
    Some(Conflict { index, role: Role::Doubled })
}

/// Names the client whose answer is impossible, and the operation that rules it out.
fn describe(
    kernel: &Kernel,
    history: &History,
    index: usize,
    conflict: Option<Conflict>,
) -> Option<String> {
    let quote = |index: usize| {
        let operation = history.operations.get(index)?;
        let client = kernel.node(operation.id.client).name;
        let request = shorten(&operation.request, QUOTED_CHARS_MAX);
        Some((format!("{client}'s “{request}”"), shorten(&operation.answer, QUOTED_CHARS_MAX)))
    };
    let (request, answer) = quote(index)?;
    let ending = match conflict {
        None => "which no order of operations explains".into(),
        Some(conflict) => match (quote(conflict.index)?, conflict.role) {
            ((other, its_answer), Role::Read) => format!("but {other} returned “{its_answer}”"),
            ((other, _), Role::Write) => format!("despite {other}"),
            ((other, _), Role::Doubled) => format!("so {other} took effect twice"),
        },
    };
    Some(format!("{request} returned “{answer}”, {ending}."))
}
