//! The specification TwoPhase of Gray and Lamport, and the mapping from the real protocol's states
//! to its states.

use crate::commit::coordinator::Stage;
use crate::commit::ledger::{Entry, Phase};
use crate::commit::message::{Decision, Group};
use crate::commit::{Message, Node, Record};
use crate::kit::*;
use alloc::collections::BTreeSet;
use core::cell::RefCell;

const PARTICIPANTS_MAX: usize = 5;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Rm {
    #[default]
    Working,
    Prepared,
    Committed,
    Aborted,
}

/// A state of the specification. Sets of resource managers are bit masks. `tmState` is left out,
/// because it is "init" exactly until Commit or Abort is in `msgs`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct TwoPhase {
    rm_state: [Rm; PARTICIPANTS_MAX],
    tm_prepared: u16,
    sent_prepared: u16,
    sent_commit: bool,
    sent_abort: bool,
}

impl TwoPhase {
    fn is_init(self) -> bool {
        !self.sent_commit && !self.sent_abort
    }

    fn with(mut self, rm: usize, state: Rm) -> TwoPhase {
        self.rm_state[rm] = state;
        self.sent_prepared |= u16::from(state == Rm::Prepared) << rm;
        self
    }

    /// `TPNext`: each action with the condition that enables it.
    fn successors(self, participants: usize) -> impl Iterator<Item = TwoPhase> {
        let all_prepared = self.tm_prepared == (1 << participants) - 1;
        let of_manager = [
            (self.is_init() && all_prepared, TwoPhase { sent_commit: true, ..self }),
            (self.is_init(), TwoPhase { sent_abort: true, ..self }),
        ];
        let of_participant = move |rm: usize| {
            let (is_working, bit) = (self.rm_state[rm] == Rm::Working, 1 << rm);
            let received = TwoPhase { tm_prepared: self.tm_prepared | bit, ..self };
            [
                (self.is_init() && self.sent_prepared & bit != 0, received),
                (is_working, self.with(rm, Rm::Prepared)),
                (is_working || self.sent_abort, self.with(rm, Rm::Aborted)),
                (self.sent_commit, self.with(rm, Rm::Committed)),
            ]
        };
        let actions = of_manager.into_iter().chain((0..participants).flat_map(of_participant));
        actions.filter_map(|(is_enabled, next)| is_enabled.then_some(next))
    }

    pub fn reachable(participants: usize) -> BTreeSet<TwoPhase> {
        let (mut seen, mut frontier) = (BTreeSet::new(), alloc::vec![TwoPhase::default()]);
        while let Some(state) = frontier.pop() {
            if seen.insert(state) {
                frontier.extend(state.successors(participants));
            }
        }
        seen
    }
}

std::thread_local! {
    /// The images of all states that `Mapping` has seen on this thread.
    pub(super) static IMAGES: RefCell<BTreeSet<TwoPhase>> = RefCell::default();
}

/// Maps a run with one transaction to the specification. A participant's state is what its disk
/// holds, and the manager has committed once its commit record is durable. It has aborted once
/// anyone sends Abort to a participant that has not committed: in the specification the manager may
/// abort at any time, which covers a peer's answer to an inquiry as well.
#[derive(Clone, Hash)]
pub(super) struct Mapping(TwoPhase);

impl Checker<Node> for Mapping {
    fn new(_: u16) -> Mapping {
        Mapping(TwoPhase::default())
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        _: &mut Findings,
    ) {
        let state = &mut self.0;
        if let Node::Coordinator(coordinator) = process
            && let [active] = coordinator.memory.active[..]
            && matches!(active.stage, Stage::Voting | Stage::Logging(Phase::Committed))
            && state.is_init()
        {
            let Group(voters) = active.txn.participants;
            state.tm_prepared |= (voters & !active.awaited.0) >> 1;
        }
        for effect in fresh.iter().filter(|it| it.after().0 <= kernel.node(node).disk.durable) {
            if let Effect::Send { to, message: Message::Abort(_), .. } = effect {
                state.sent_abort |= state.rm_state[to.index() - 1] != Rm::Committed;
            }
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        _: &mut Findings,
    ) {
        for record in records.iter().take(kernel.node(node).disk.durable as usize) {
            let rm_state = match record {
                Record::Prepared(_) => Rm::Prepared,
                Record::Decided(_, Decision::Commit, _) => Rm::Committed,
                Record::Decided(_, Decision::Abort, _) => Rm::Aborted,
                other => {
                    self.0.sent_commit |=
                        matches!(other, Record::Coordinator(Entry::Reached(_, Phase::Committed)));
                    continue;
                }
            };
            self.0 = self.0.with(node.index() - 1, rm_state);
        }
        IMAGES.with_borrow_mut(|images| images.insert(self.0));
    }
}

#[test]
fn it_has_the_published_number_of_states() {
    assert_eq!([3, 5].map(|participants| TwoPhase::reachable(participants).len()), [288, 8_832]);
}
