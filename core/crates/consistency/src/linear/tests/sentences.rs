//! Checks that a violation's sentence lists exactly the states that can be reached by an order that
//! explains the earlier results.

use super::super::*;
use super::agreement::random_history;
use super::brute::{Apply, first_unexplained};
use super::objects::*;
use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

struct Orders<'h, M, I, O> {
    operations: &'h [Operation<I, O>],
    blocked: usize,
    apply: Apply<M, I, O>,
    name: fn(&M) -> String,
    states: BTreeSet<String>,
}

impl<M, I, O: PartialEq> Orders<'_, M, I, O> {
    fn must(&self, index: usize) -> bool {
        let end = |index: usize| self.operations[index].end.as_ref().map(|it| (it.time, it.source));
        end(index).is_some_and(|it| Some(it) < end(self.blocked))
    }

    fn explore(&mut self, taken: &mut Vec<bool>, state: &M) {
        if (0..taken.len()).all(|index| taken[index] || !self.must(index)) {
            self.states.insert((self.name)(state));
        }
        for next in 0..taken.len() {
            let it = &self.operations[next];
            let waits = (0..taken.len()).any(|other| {
                let end = self.operations[other].end.as_ref();
                !taken[other] && end.is_some_and(|end| end.time < it.call)
            });
            if taken[next] || waits || next == self.blocked {
                continue;
            }
            taken[next] = true;
            for (after, output) in (self.apply)(state, &it.input) {
                if it.end.as_ref().is_none_or(|end| end.output == output) {
                    self.explore(taken, &after);
                }
            }
            taken[next] = false;
        }
    }
}

fn agree<S, M: Clone>(
    specification: &S,
    start: &M,
    apply: Apply<M, S::Input, S::Output>,
    input: fn(&mut Random) -> S::Input,
    name: fn(&M) -> String,
) where
    S: Specification + Clone,
    S::Output: PartialEq,
{
    let mut bad = 0;
    for seed in crate::test_seeds::test_seeds(54_000) {
        let mut random = Random(seed.wrapping_mul(0x5851_f42d_4c95_7f2d));
        let history = random_history(&mut random, start, apply, input);
        if first_unexplained(&history, start, apply).is_none() {
            continue;
        }
        bad += 1;
        let operations = history.operations();
        let Verdict::Violated(found) =
            check(specification.clone(), history.clone(), Budget::default())
        else {
            panic!("{seed}: {operations:#?}")
        };
        let mut orders =
            Orders { operations, blocked: found.operation, apply, name, states: BTreeSet::new() };
        orders.explore(&mut alloc::vec![false; operations.len()], start);
        let (_, listed) = found.sentence.split_once(" ends with ").expect("states");
        let listed: BTreeSet<String> =
            listed.split(", ").flat_map(|it| it.split(" or ")).map(String::from).collect();
        if listed.contains("other states") {
            continue;
        }
        assert_eq!(listed, orders.states, "{seed}: {} {operations:#?}", found.sentence);
    }
    assert!(bad > 100, "{bad}");
}

#[test]
fn a_sentence_lists_exactly_the_reachable_states() {
    let maybe = |state: &Option<i64>| state.map_or("nil".to_string(), |it| it.to_string());
    agree(&Register { start: None }, &None, register, register_input, maybe);
    let list = |state: &alloc::collections::VecDeque<i64>| {
        let words: Vec<String> = state.iter().map(i64::to_string).collect();
        alloc::format!("[{}]", words.join(" "))
    };
    agree(&Queue::default(), &Default::default(), queue, queue_input, list);
    let set = |state: &BTreeSet<i64>| {
        let words: Vec<String> = state.iter().map(i64::to_string).collect();
        alloc::format!("[{}]", words.join(" "))
    };
    agree(&Set::default(), &Default::default(), super::objects::set, set_input, set);
}
