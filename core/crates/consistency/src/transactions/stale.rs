//! Finds stale reads of registers without knowing the version order. Under strong snapshot
//! isolation, each register is linearizable by itself (Herlihy and Wing 1990): a transaction's
//! access takes effect between its call and its return, and a read followed by a write acts as a
//! compare-and-set. Values are unique, so this can be decided by sorting.

use super::super::linear::{self, Budget, Register, RegisterInput, RegisterOutput, Verdict};
use super::versions::accesses;
use super::{Anomaly, History, Notes, Outcome, words};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// The steps that may be spent on shrinking the counterexample for each key.
const EXPLANATION_STEPS: u64 = 20_000;

/// The history of one register, and the transaction behind each of its operations.
#[derive(Default)]
struct Key {
    history: linear::History<RegisterInput<i64>, RegisterOutput<i64>>,
    by: Vec<u32>,
}

/// Reports every register that is not linearizable. Assumes that there are no aborted, intermediate
/// or garbage reads, and that each transaction is internally consistent.
pub(super) fn note(history: &History, notes: &mut Notes) {
    let mut keys: BTreeMap<u32, Key> = BTreeMap::new();
    for (index, transaction) in (0..).zip(&history.transactions) {
        let is_ok = match transaction.outcome {
            Outcome::Ok => true,
            Outcome::Info => false,
            Outcome::Fail => continue,
        };
        for (key, access) in accesses(transaction) {
            let (input, output) = match (access.read, access.written) {
                (None, None) => continue,
                (Some(read), None) => (RegisterInput::Read, RegisterOutput::Value(read)),
                (None, written) => (RegisterInput::Write(written), RegisterOutput::Done),
                (Some(read), written) => (RegisterInput::Cas(read, written), RegisterOutput::Done),
            };
            let key = keys.entry(key).or_default();
            let called = transaction.called;
            let operation = key.history.call(transaction.process, called, called, input);
            if is_ok {
                let returned = transaction.returned;
                // This cannot fail: the call was just recorded, and validation has checked the
                // times.
                let _ = key.history.returns(operation, returned, returned, output);
            }
            key.by.push(index);
        }
    }
    let budget = Budget { explanation_steps: EXPLANATION_STEPS, ..Budget::default() };
    for (key, Key { history: of_key, by }) in keys {
        if let Verdict::Violated(found) = linear::check(Register { start: None }, of_key, budget) {
            let by: Vec<u32> = found.shrunk.iter().map(|operation| by[*operation]).collect();
            notes.note(Anomaly::StaleRead, &by, || {
                let line = words::sentence(history).text("No order of ").all(&by);
                let line = line.text(" that respects real time explains what was read from ");
                line.key(key).text(".").done()
            });
        }
    }
}
