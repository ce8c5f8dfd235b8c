//! Availability, retries, recovery and convergence.

use super::super::rules::Rule;
use super::passes;
use crate::check::tallies::{self, Add, Outcome};
use crate::test_seeds::test_seeds;
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const MODES: [&str; 2] = ["states", "operations"];

#[test]
fn a_key_value_workload_is_answered_on_both_sides_of_a_partition() {
    for ship in MODES {
        let run = play(&format!(
            "protocol crdt\nnodes 5\nset ship {ship}\n\
             client c1 at n1 every 100ms put x or get x\nclient c2 at n4 every 100ms put x or get x\n\
             at 200ms partition n1 n2 n3 c1 | n4 n5 c2\nat 2050ms crash c1 c2\nat 2100ms heal\nend 5s"
        ));
        let history = run.world().members.history();
        let answered = history.iter().filter(|it| it.returned_us.is_some()).count();
        assert!(answered >= 38 && history.len() <= answered + 2, "{answered}");
        assert_eq!(violated(&run), ["Linearizable"]);
        let values = ["n1", "n2", "n3", "n4", "n5"].map(|node| field(&run, node, "x"));
        assert!(
            values[0].contains(" | ") && values.iter().all(|it| *it == values[0]),
            "{values:?}"
        );
    }
}

#[test]
fn a_single_replica_is_linearizable() {
    let workload = "put x or get x or increment x 2 or withdraw x 3 or add x a or remove x a";
    passes(&format!(
        "protocol crdt\nnodes 1\nduplicate 20%\nloss 10%\nclient c1 every 70ms {workload}\n\
         client c2 every 90ms {workload}\nend 3s\nexpect linearizable\nexpect refused > 0"
    ));
}

#[test]
fn a_client_stays_with_its_replica_and_its_retry_counts_once() {
    passes(
        "protocol crdt\nlatency 10ms\nclient c1 at n2\ndrop n2->c1 reply #1\nat 10ms c1 increment n\n\
         at 50ms crash n2\nat 600ms restart n2\nend 1s\n\
         expect answered = 0 at 600ms\nexpect answered 1\nexpect n1 n 1\nexpect n2 n 1",
    );
}

#[test]
fn a_refused_withdrawal_is_not_carried_out_by_a_late_duplicate() {
    passes(
        "protocol crdt\nnodes 1\nlatency 10ms\nclient c1\nclient c2\nhold c1->n1 request #1\n\
         at 10ms c1 withdraw b 5\nat 300ms c2 increment b 5\nat 400ms deliver c1->n1 request #1\n\
         end 1s\nexpect refused = 1\nexpect n1 b 5",
    );
}

#[test]
fn a_remove_that_is_retried_after_a_crash_may_find_nothing_to_remove() {
    passes(
        "protocol crdt\nseed 2\nlatency 10ms\ndisk 1ms\nclient c1 at n1\nclient c2 at n2\n\
         at 0s disk n2 slow by 200ms\nat 0s c1 add s a\nat 30ms c2 remove s a\n\
         at 60ms crash n2\nat 70ms restart n2\nend 2s\n\
         expect answered 2\nexpect n2 s a\nexpect acknowledged updates survive",
    );
}

#[test]
#[ignore = "long"]
fn random_runs_find_the_bugs_in_merging_and_delivery() {
    let rules = [
        Rule::MergeByMaximum,
        Rule::MergeRespectsRemoves,
        Rule::DropRemovedDots,
        Rule::DropDotlessElements,
        Rule::CausalOrder,
        Rule::ApplyOnce,
    ];
    random_runs_find("crdt", &rules.map(|rule| *rule.row()), 0..400);
}

#[test]
fn a_long_backlog_arrives_through_a_third_replica() {
    for ship in MODES {
        passes(&format!(
            "protocol crdt\nlatency 1ms\ndisk 100us\nset ship {ship}\nset compare 100ms\n\
             client c1 at n1 every 5ms increment n\nat 0ms partition n1 n2 | n3\nat 1003ms crash c1\n\
             at 1100ms crash n1\nat 1100ms heal\nend 2500ms\nexpect n2 n 200\nexpect n3 n 200"
        ));
    }
}

/// Once the faults are over, `tallies::set` judges each replica's set as a final read.
#[test]
fn no_acknowledged_add_is_lost_under_chaos() {
    for seed in test_seeds(72) {
        let (ship, sets) =
            (MODES[seed as usize % 2], ["or-set", "two-phase"][seed as usize / 2 % 2]);
        let mut text = format!(
            "protocol crdt\nseed {seed}\nset ship {ship}\nset sets {sets}\nset compare 200ms\n\
             set client-tries 2\nclient c1\nclient c2\nclient c3\n\
             chaos intensity=8 crash partition link until 2s\nend 5s\n"
        );
        for element in 1..=30 {
            text += &format!("at {}ms c{} add s {element}\n", 60 * element, 1 + element % 3);
        }
        let run = crate::testing::holds(&text);
        let number = |word: &str| word.parse::<i64>().expect("elements are numbers");
        let history = run.world().members.history().iter();
        let adds = history.map(|it| Add {
            value: number(it.request.trim_start_matches("add s ")),
            called: it.invoked_us,
            returned: it.returned_us.unwrap_or(0),
            outcome: if it.returned_us.is_some() { Outcome::Ok } else { Outcome::Info },
        });
        let adds: Vec<Add> = adds.collect();
        for node in ["n1", "n2", "n3"] {
            let read: Vec<i64> = field(&run, node, "s").split(' ').map(number).collect();
            let tally = tallies::set(&adds, &read);
            assert!(tally.holds() && tally.ok.len() > 10, "seed {seed}, {node}: {tally:?}");
        }
    }
}

#[test]
fn an_amount_that_is_not_a_positive_number_is_reported() {
    for amount in ["0", "many", "99999999999"] {
        let run =
            play(&format!("protocol crdt\nclient c1\nat 1ms c1 increment n {amount}\nend 1s"));
        let idle: String = format!("{:?}", run.without_effect());
        assert!(idle.contains("missing or invalid"), "{amount}: {idle}");
    }
}

#[test]
fn convergence_holds_only_while_the_replicas_agree() {
    let mut run = play(
        "protocol crdt\nlatency 5ms\nclient c1 at n1\nclient c2 at n2\nat 0ms partition n1 | n2 n3\n\
         at 100ms c1 increment x\nat 100ms c2 increment x\nat 300ms c2 increment x 4\n\
         at 1s heal\nat 3s crash n3\nend 4s",
    );
    for (time_ms, expected) in [
        (50, "not judged: no updates so far"),
        (200, "too early to tell: n1 still lacks an update"),
        (900, "too early to tell: x is 1 at n1 but 5 at n2"),
        (2_900, "3 replicas"),
        (4_000, "too early to tell: n3 is down"),
    ] {
        run.seek(time_ms * 1_000);
        let verdict = run.verdicts().into_iter().find(|it| it.formal == "Convergence");
        assert_eq!(verdict.expect("listed").detail, expected);
    }
}
