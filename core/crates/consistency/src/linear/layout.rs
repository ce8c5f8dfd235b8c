//! Prepares the operations of one part for the search, as a doubly linked list of calls and returns
//! in time order. At equal times, calls come first.

use super::history::History;
use super::memory::Linearized;
use super::specification::Specification;
use alloc::vec::Vec;

/// The head of the list; the event with index 0 follows it as node 1.
pub const HEAD: u32 = 0;

/// How many earlier operations are compared with one to find an equal input. Missing an equal one
/// costs the search steps but changes no verdict, and comparing all pairs would be quadratic.
const COMPARED_MAX: usize = 512;

/// How strictly an operation constrains the search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It must take effect as the history records it.
    Bound,
    /// It need not take effect, but if it does, it must have the recorded result.
    Optional,
    /// It may take effect at any time with any result, or not at all. If the specification allows
    /// repeats, it may do so any number of times.
    Free,
}

/// An operation selected for a search: its index in the history, and its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chosen {
    pub operation: u32,
    pub role: Role,
}

/// Selects the operations that can affect the returns up to `moment`, a pair of time and source.
/// Operations called after it are left out, and those that return after it are optional.
pub fn prefix<I, O>(
    history: &History<I, O>,
    operations: impl Iterator<Item = u32>,
    moment: (u64, u64),
) -> Vec<Chosen> {
    let all = history.operations();
    let role = |operation: u32| {
        let end = all[operation as usize].end.as_ref();
        match end.is_some_and(|end| (end.time, end.source) > moment) {
            true => Role::Optional,
            false => Role::Bound,
        }
    };
    operations
        .filter(|&operation| all[operation as usize].call <= moment.0)
        .map(|operation| Chosen { operation, role: role(operation) })
        .collect()
}

/// An operation as the search sees it.
#[derive(Clone, Copy, Debug)]
pub struct Member {
    /// Index in the history.
    pub operation: u32,
    pub bit: u32,
    /// The node of its return, or `None` if it is open.
    pub returns: Option<u32>,
    /// The previous open operation with the same input. That one must be linearized first, which
    /// loses nothing, because it could replace this one in any order.
    pub twin: Option<u32>,
    /// Whether its result is known and must be matched.
    pub knows: bool,
    /// Whether it may take effect any number of times.
    pub repeats: bool,
    /// Whether it is read-only and has a known result.
    pub reads: bool,
}

/// A call or a return, linked to the nearest events that are still in the list.
#[derive(Clone, Copy, Debug)]
pub struct Node {
    pub member: u32,
    pub is_return: bool,
    pub next: u32,
    pub previous: u32,
}

/// A member's properties, collected before the events are sorted.
struct Kept {
    operation: u32,
    returned: bool,
    knows: bool,
    repeats: bool,
    reads: bool,
}

/// The initial state of a search.
pub struct Layout {
    pub members: Vec<Member>,
    /// The head, then all events in order.
    pub nodes: Vec<Node>,
    /// How many operations have to be linearized.
    pub left: usize,
    /// The set of linearized operations, which starts empty.
    pub linearized: Linearized,
}

impl Layout {
    /// Builds the list from operations given in any order. Read-only operations that need not take
    /// effect are left out, because they cannot affect the verdict.
    pub fn new<S: Specification>(
        specification: &S,
        history: &History<S::Input, S::Output>,
        chosen: &[Chosen],
    ) -> Layout {
        let operations = history.operations();
        // Events are (time, is a return, source, member), so calls sort before returns at equal
        // times.
        let mut events: Vec<(u64, bool, u64, u32)> = Vec::new();
        let mut kept: Vec<Kept> = Vec::new();
        let mut repeating: Vec<&S::Input> = Vec::new();
        for &Chosen { operation, role } in chosen {
            let it = &operations[operation as usize];
            let free = role == Role::Free;
            let end = it.end.as_ref().filter(|_| role == Role::Bound);
            let knows = it.end.is_some() && !free;
            let output = it.output().filter(|_| knows);
            if end.is_none() && specification.only_reads(&it.input, output) {
                continue;
            }
            let repeats = free && specification.repeats(&it.input);
            if repeats {
                if repeating.iter().rev().take(COMPARED_MAX).any(|other| **other == it.input) {
                    continue;
                }
                repeating.push(&it.input);
            }
            let member = kept.len() as u32;
            let (call, source) = if free { (0, 0) } else { (it.call, it.source) };
            events.push((call, false, source, member));
            if let Some(end) = end {
                events.push((end.time, true, end.source, member));
            }
            let reads = output.is_some() && specification.only_reads(&it.input, output);
            kept.push(Kept { operation, returned: end.is_some(), knows, repeats, reads });
        }
        events.sort_unstable();
        let left = kept.iter().filter(|it| it.returned).count();
        let member = |&Kept { operation, knows, repeats, reads, .. }: &Kept| Member {
            operation,
            bit: 0,
            returns: None,
            twin: None,
            knows,
            repeats,
            reads,
        };
        let mut layout = Layout {
            members: kept.iter().map(member).collect(),
            nodes: Vec::with_capacity(events.len() + 1),
            left,
            linearized: Linearized::new(left, kept.len() - left),
        };
        layout.nodes.push(Node { member: 0, is_return: false, next: 1, previous: 0 });
        let (mut returned, mut open) = (0, Vec::<u32>::new());
        for (index, &(_, is_return, _, member)) in events.iter().enumerate() {
            let node = index as u32 + 1;
            layout.nodes.push(Node { member, is_return, next: node + 1, previous: node - 1 });
            let it = &mut layout.members[member as usize];
            if is_return {
                it.returns = Some(node);
            } else if kept[member as usize].returned {
                it.bit = returned;
                returned += 1;
            } else if !it.repeats {
                it.bit = layout.linearized.open_bit(open.len()) as u32;
                let input = |of: u32| &operations[kept[of as usize].operation as usize].input;
                let is_twin = |twin: u32| {
                    !kept[member as usize].knows
                        && !kept[twin as usize].knows
                        && input(twin) == input(member)
                };
                it.twin = open.iter().rev().take(COMPARED_MAX).copied().find(|&twin| is_twin(twin));
                open.push(member);
            }
        }
        if let Some(last) = layout.nodes.last_mut() {
            last.next = HEAD;
        }
        layout
    }
}
