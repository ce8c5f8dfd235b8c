//! The specification: the value that a key must have after some updates. It looks only at what
//! clients asked for and at the happens-before order, and uses none of the CRDTs' code.

use super::super::declare::Invariant;
use super::super::machine::{Action, Value, ordered, siblings};
use super::super::store::Update;
use crate::kit::*;
use alloc::format;
use litemap::LiteMap;

/// The updates of one key.
#[derive(Clone, Default)]
struct Updates {
    /// The sum of all changes to the counter, if there were any.
    sum: Option<i64>,
    /// Whether any of them was a plain decrement, which is allowed to go below zero.
    has_decrement: bool,
    has_withdrawal: bool,
    /// The puts, adds and removes that no other update overrides.
    latest: Vec<Rc<Update>>,
}

/// The specified values of one replica.
#[derive(Clone, Default)]
pub struct Model(LiteMap<Text, Updates>);

/// Whether one update makes another irrelevant.
fn overrides(update: &Update, other: &Update, is_two_phase: bool) -> bool {
    match (&update.call.action, &other.call.action) {
        (Action::Put(_), Action::Put(_)) => update.follows(other),
        (Action::Remove(a), Action::Add(b) | Action::Remove(b)) if is_two_phase => a == b,
        (Action::Add(_), Action::Remove(_)) if is_two_phase => false,
        (Action::Add(a) | Action::Remove(a), Action::Add(b) | Action::Remove(b)) => {
            a == b && update.follows(other)
        }
        _ => false,
    }
}

impl Model {
    /// Takes in an update. The order in which they come does not matter.
    pub fn learn(&mut self, update: Rc<Update>, is_two_phase: bool) {
        let key = update.call.key.clone();
        let mut known = self.0.get(&key).cloned().unwrap_or_default();
        let change = update.call.action.change();
        if change != 0 {
            known.sum = Some(known.sum.unwrap_or(0).saturating_add(change));
            known.has_decrement |= matches!(update.call.action, Action::Decrement(_));
            known.has_withdrawal |= matches!(update.call.action, Action::Withdraw(_));
        } else if !known.latest.iter().any(|other| overrides(other, &update, is_two_phase)) {
            known.latest.retain(|other| !overrides(&update, other, is_two_phase));
            known.latest.push(update);
        }
        self.0.insert(key, known);
    }

    /// Compares a replica's value of a key with the specified one.
    pub fn check(&self, node: NodeId, key: &Text, actual: &Value, found: &mut Findings) {
        let known = self.0.get(key).cloned().unwrap_or_default();
        let (mut values, mut elements) = (Vec::new(), Vec::new());
        for update in &known.latest {
            match &update.call.action {
                Action::Put(value) => values.push(value),
                Action::Add(element) => elements.push(element),
                _ => {}
            }
        }
        // An empty set is as good as none.
        let is_set = actual.set.is_some() || !elements.is_empty();
        let expected = Value {
            register: siblings(&mut values.into_iter()),
            counter: known.sum,
            set: is_set.then(|| ordered(&mut elements.into_iter())),
        };
        let state = || format!("{key} is {} at {}", actual.with_braces(), server_name(node));
        if *actual != expected {
            let statement =
                format!("{}, but its updates give {}.", state(), expected.with_braces());
            found.push(
                Invariant::Specification
                    .finding(node, statement)
                    .key(key)
                    .value(actual.with_braces())
                    .expected(expected.with_braces()),
            );
        }
        if !known.has_decrement && actual.counter.is_some_and(|balance| balance < 0) {
            let statement = format!("{}, although every withdrawal was checked.", state());
            found.push(
                Invariant::Overdraft.finding(node, statement).key(key).value(actual.with_braces()),
            );
        }
    }

    /// Whether a key is a counter that withdrawals have reduced, and nothing else has.
    pub fn is_balance(&self, key: &Text) -> bool {
        self.0.get(key).is_some_and(|known| known.has_withdrawal && !known.has_decrement)
    }

    pub fn weight(&self) -> usize {
        self.0.iter().map(|(_, it)| size_of::<(Text, Updates)>() + size_of_val(&*it.latest)).sum()
    }
}
