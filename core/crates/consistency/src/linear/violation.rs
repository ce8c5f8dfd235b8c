//! Explains why a history is not linearizable, with the operations involved and a sentence.

use super::history::History;
use super::part::Part;
use super::specification::Specification;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The evidence that a history is not linearizable. Operations are given as indexes in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The operation with the earliest return that no linearization can explain.
    pub operation: usize,
    /// When it returned.
    pub time: u64,
    /// Line or index of that return in the source.
    pub source: u64,
    /// Whether this is known to be the earliest unexplained return across all parts. It is false if
    /// the budget ran out before that was decided.
    pub first: bool,
    /// Some of the longest partial linearizations of the part that contains `operation`. None of
    /// them gets past its return.
    pub longest: Vec<Vec<usize>>,
    /// A small counterexample that includes `operation`. It is not linearizable even if every other
    /// operation may take effect at any time with any result, or not at all.
    pub shrunk: Vec<usize>,
    /// A sentence that describes the violation.
    pub sentence: String,
    /// The number of steps that it took to find the violation.
    pub steps: u64,
}

/// Builds the report for a refuted part. Shrinking fills in `shrunk` later.
pub fn report<S: Specification>(
    specification: &S,
    history: &History<S::Input, S::Output>,
    part: &Part<S>,
) -> Option<Violation> {
    let furthest = part.furthest();
    let (time, source, operation) = furthest.blocked?;
    let it = history.operations().get(operation as usize)?;
    let mut sentence = specification.name_input(&it.input);
    sentence.push(' ');
    sentence.push_str(&specification.name_output(it.output()?));
    let states = states(specification, part);
    sentence.push_str(if states.is_empty() {
        // The budget ran out before the states were found.
        "; no order that explains the earlier results allows this"
    } else {
        "; every order that explains the earlier results ends with "
    });
    sentence.push_str(&states);
    Some(Violation {
        operation: operation as usize,
        time,
        source,
        first: true,
        longest: part.longest(),
        shrunk: Vec::new(),
        sentence,
        steps: 0,
    })
}

/// Lists the states in which the furthest orders end, such as "1, 2 or 3".
fn states<S: Specification>(specification: &S, part: &Part<S>) -> String {
    let furthest = part.furthest();
    let mut sentence = String::new();
    let mut names: Vec<String> =
        furthest.states.iter().map(|&state| specification.name_state(part.state(state))).collect();
    names.order();
    for (index, name) in names.iter().enumerate() {
        let last = index + 1 == names.len() && !furthest.more_states;
        sentence.push_str(match index {
            0 => "",
            _ if last => " or ",
            _ => ", ",
        });
        sentence.push_str(name);
    }
    if furthest.more_states {
        sentence.push_str(" or other states");
    }
    sentence
}
