//! The trait for sequential specifications, which describe how a single copy of an object behaves.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Debug;
use core::hash::Hash;

/// The states in which an operation may leave the object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcomes<State> {
    /// The operation cannot have had this result in this state.
    Illegal,
    /// The operation is legal and leaves the state unchanged.
    Same,
    /// The operation is legal and leads to this state.
    One(State),
    /// The operation is legal and may lead to any of these states.
    Several(Vec<State>),
}

impl<State> Outcomes<State> {
    /// Overwrites `state` with the next state. Returns false unless there is exactly one.
    pub(super) fn store_in(self, state: &mut State) -> bool {
        match self {
            Outcomes::Same => {}
            Outcomes::One(after) => *state = after,
            Outcomes::Illegal | Outcomes::Several(_) => return false,
        }
        true
    }
}

/// What an operation does to a register that never holds the same value twice. Each value is
/// represented by a number no greater than the number of operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// It reads this value.
    Reads(u32),
    /// It writes this value.
    Writes(u32),
    /// It replaces the first value with the second, like a successful compare-and-set.
    Swaps(u32, u32),
    /// It writes a value that is never read.
    Hidden,
}

impl Effect {
    /// The initial value.
    pub const START: u32 = 0;

    /// A value that is never written.
    pub const NOWHERE: u32 = u32::MAX;
}

/// What an operation does to a queue in which no value is enqueued twice. Each value is represented
/// by a number no greater than the number of operations, or by [`Effect::NOWHERE`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Passage {
    /// It enqueues this value.
    Enters(u32),
    /// It dequeues this value.
    Leaves(u32),
    /// It dequeues the front value, if there is one, but its result is unknown.
    LeavesUnseen,
    /// It finds the queue empty.
    FindsNothing,
}

/// The effects of operations on an object whose values are unique.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effects {
    /// The object is a register. There is one effect for each operation.
    Register(Vec<Effect>),
    /// The object is a FIFO queue. There is one effect for each operation.
    Queue(Vec<Passage>),
}

/// The sequential specification that a history is checked against. All methods must be pure.
pub trait Specification {
    /// State of one part.
    type State: Clone + Eq + Hash + Debug;
    /// An operation with its arguments. Open operations with equal inputs must be interchangeable.
    type Input: Clone + PartialEq + Debug;
    /// The result of an operation.
    type Output: Clone + Debug;
    /// Identifies an independent part of the object.
    type Key: Clone + Ord + Debug;

    /// Whether [`can_lead`](Self::can_lead) is implemented, so that the search should call it.
    const LOOKS_AHEAD: bool = false;

    /// The initial state of every part.
    fn start(&self) -> Self::State;

    /// The states that can follow when an operation takes effect in `state` and returns `output`.
    /// If `output` is `None`, the operation never returned, and any result is allowed.
    fn step(
        &self,
        state: &Self::State,
        input: &Self::Input,
        output: Option<&Self::Output>,
    ) -> Outcomes<Self::State>;

    /// Applies an operation to a state in place. Returns false, and leaves the state as it is,
    /// unless [`step`](Self::step) gives exactly one state. Override it where copying a state costs
    /// more than changing it, as for a string that is appended to.
    fn apply(
        &self,
        state: &mut Self::State,
        input: &Self::Input,
        output: Option<&Self::Output>,
    ) -> bool {
        self.step(state, input, output).store_in(state)
    }

    /// Whether the operation leaves unchanged every state in which it is legal. If `output` is
    /// `None`, this must hold for every possible result. It is true for a read or a failed
    /// compare-and-set, but not for a write, even one that writes the current value.
    fn only_reads(&self, input: &Self::Input, output: Option<&Self::Output>) -> bool {
        let _ = (input, output);
        false
    }

    /// Whether the result reveals anything about the state. A write's acknowledgement does not. If
    /// no result in a history does, there is nothing to check.
    fn tells(&self, input: &Self::Input, output: &Self::Output) -> bool {
        let _ = (input, output);
        true
    }

    /// The part that an operation accesses. Operations on different parts must commute, because
    /// each part is checked separately from [`start`](Self::start) (locality, Herlihy and Wing
    /// 1990). Return a part for all operations or for none: those without one form a single part.
    fn part(&self, input: &Self::Input) -> Option<Self::Key> {
        let _ = input;
        None
    }

    /// Whether some of `others`, each applied at most once and in any order, can turn `state` into
    /// one in which the read-only operation `input` returns `output`. It is called only if that
    /// result is illegal in `state` itself. False prunes the search, so return true if in doubt.
    fn can_lead(
        &self,
        state: &Self::State,
        (input, output): (&Self::Input, &Self::Output),
        others: &[&Self::Input],
    ) -> bool {
        let _ = (state, input, output, others);
        true
    }

    /// Whether repeating such operations any number of times reaches only a few states, as with
    /// writes but not appends. Shrinking may then let a freed operation take effect repeatedly,
    /// which makes the search faster.
    fn repeats(&self, input: &Self::Input) -> bool {
        let _ = input;
        false
    }

    /// The effects of one part's operations, if the part is a register or a queue that cannot hold
    /// the same value twice in any order. The checker then needs no search. An operation without a
    /// result never returned. Open read-only operations are not passed in.
    fn effects(&self, operations: &[(&Self::Input, Option<&Self::Output>)]) -> Option<Effects> {
        let _ = operations;
        None
    }

    /// Describes an operation, such as `get(k3)`.
    fn name_input(&self, input: &Self::Input) -> String;

    /// Describes a result, as the words that follow the operation, such as `returned 3`.
    fn name_output(&self, output: &Self::Output) -> String;

    /// Describes a state, as the words that follow "ends with" in a violation's sentence.
    fn name_state(&self, state: &Self::State) -> String;

    /// Estimates how many bytes a state owns on the heap.
    fn weight(&self, state: &Self::State) -> usize {
        let _ = state;
        0
    }
}
