//! Tests that restricting timed-out writes to certain revisions never changes the verdict.

use super::revisions::Evidence;
use super::store::{Condition, Input, Request, Response, Step, Store};
use crate::test_seeds::random_seeds;
use crate::value::Value;
use happens_before_consistency::linear::{Budget, History, Specification, Verdict, check};
use happens_before_primitives::draw::mix;

/// Overlapping requests on two keys, of which many writes time out. Now and then the server loses
/// a write.
fn history(seed: u64) -> History<Input, Response> {
    let mut count = mix(seed);
    let mut below = |bound: u64| {
        count = count.wrapping_add(1);
        (mix(count) >> 16) % bound
    };
    let (mut history, mut state) = (History::new(), Store::default().start());
    for number in 0..9 {
        let key = ["a", "b"][below(2) as usize].to_string();
        let get = Step::Range { start: key.clone(), end: String::new(), limit: 0 };
        let put = Step::Put { key: key.clone(), value: Value::Int(below(5) as i64), lease: 0 };
        let txn = |conditions, then, otherwise| Request::Txn { conditions, then, otherwise };
        let request = match below(6) {
            0 | 1 => Request::Range(get),
            2 => txn(vec![], vec![Step::Delete(key)], vec![]),
            3 => txn(vec![Condition::Revision(key, below(4) as i64)], vec![put], vec![get]),
            _ => txn(vec![], vec![put], vec![]),
        };
        let times_out = request.may_write(None) && below(2) == 0;
        let is_lost = below(if times_out { 3 } else { 8 }) == 0;
        let response = if is_lost { state.clone().apply(&request) } else { state.apply(&request) };
        let called = 100 + 10 * number - below(if times_out { 60 } else { 15 });
        let operation = history.call(number, called, number, Input { request, limit: None });
        if !times_out {
            history.returns(operation, 100 + 10 * number + below(15), number, response).unwrap();
        }
    }
    history
}

#[test]
fn the_limited_search_agrees_with_the_plain_one() {
    let mut counts = [0; 2];
    for seed in random_seeds(0..1_500) {
        let history = history(seed);
        let Some((store, limited)) = Evidence::of(&history).limit_open_writes(&history) else {
            continue;
        };
        let budget = Budget { explanation_steps: 0, ..Budget::default() };
        let expected = check(Store::default(), history, budget) == Verdict::Linearizable;
        assert_eq!(check(store, limited, budget) == Verdict::Linearizable, expected, "seed {seed}");
        counts[usize::from(expected)] += 1;
    }
    assert!(counts.iter().all(|count| *count > 100), "{counts:?}");
}
