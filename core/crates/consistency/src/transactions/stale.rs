//! Reads of registers that were stale, though no order of versions is known that says so. Under
//! strong snapshot isolation each register alone is linearizable (Herlihy and Wing 1990): its
//! transactions read and write it between their call and their return, and between a read and the
//! write that follows it nobody else writes. As no value is written twice that is decided by
//! sorting.

use super::super::linear::{self, Budget, Register, RegisterInput, RegisterOutput, Verdict};
use super::versions::accesses;
use super::{Anomaly, History, Notes, Outcome, words};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// Steps that may be spent on leaving out transactions that have no part in it, for each key.
const EXPLANATION_STEPS: u64 = 20_000;

/// One register: what was done to it, and by which transactions.
#[derive(Default)]
struct Key {
    history: linear::History<RegisterInput<i64>, RegisterOutput<i64>>,
    by: Vec<u32>,
}

/// Notes every register that is not linearizable. Reads must be of values that may be read, and
/// the same within a transaction.
pub(super) fn note(history: &History, notes: &mut Notes) {
    let mut keys: BTreeMap<u32, Key> = BTreeMap::new();
    for (place, transaction) in (0..).zip(&history.transactions) {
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
                // It was called just now, and not after its return.
                let _ = key.history.returns(operation, returned, returned, output);
            }
            key.by.push(place);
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
