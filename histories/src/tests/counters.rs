//! Maelstrom's rule for counters: each final read is a possible sum.

use super::console::log;
use super::{edn, judged, verdict};
use crate::fuzz::{Case, Draws};
use crate::test_seeds::random_seeds;
use crate::{Options, check};

fn final_read(kind: &str, value: i64) -> String {
    format!(
        "{{:process 99 :type :invoke :f :read :value nil :final? true}}\n\
         {{:process 99 :type :{kind} :f :read :value {value} :final? true}}\n"
    )
}

#[test]
fn a_final_read_is_one_of_the_possible_sums() {
    const SEED: u64 = 6;
    println!("seed {SEED}");
    for case in random_seeds(0..300) {
        let _case = Case(case);
        let mut draws = Draws::new(SEED, case);
        let (mut text, mut sums) = (String::new(), vec![0]);
        for process in 0..1 + draws.below(5) as u64 {
            let amount = draws.below(13) as i64 - 6;
            let ending = ["nil", "fail", "info", "info"][draws.below(4)];
            text += &edn(&[(process, "add", &amount.to_string(), ending)]);
            let added = sums.iter().map(|sum| sum + amount);
            sums = match ending {
                "nil" => added.collect(),
                "info" => added.chain(sums.iter().copied()).collect(),
                _ => sums,
            };
        }
        let read = sums[draws.below(sums.len())] + draws.below(3) as i64 - 1;
        let expected = if sums.contains(&read) { "ok" } else { "violated" };
        assert_eq!(verdict(&(text + &final_read("ok", read))), expected);
    }
}

#[test]
fn without_a_final_read_nothing_is_known() {
    let text = edn(&[(0, "add", "3", "3"), (0, "read", "nil", "0")]);
    assert_eq!(verdict(&(text + &final_read("fail", 0))), "unknown");
    assert_eq!(verdict(&final_read("ok", 0)), "ok");
}

#[test]
fn a_counter_has_an_initial_value() {
    let text = edn(&[(0, "add", "3", "3"), (0, "read", "nil", "13")]);
    let options = Options { init: Some("10".to_string()), ..Options::default() };
    assert_eq!((verdict(&text), check(&text, &options).unwrap().verdict), ("violated", "ok"));
}

#[test]
fn the_final_reads_of_a_log_follow_the_recovery() {
    let rows = |last: u8| {
        format!(
            "0\t:invoke\t:add\t4\n0\t:ok\t:add\t4\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t0\n|\
                 0\t:invoke\t:read\tnil\n0\t:ok\t:read\t{last}\n"
        )
    };
    let logged = |last| {
        let recovery = log(&["jepsen.generator.interpreter: Waiting for recovery..."]);
        log(&["maelstrom.net: Starting Maelstrom network"]) + &rows(last).replace('|', &recovery)
    };
    assert_eq!((verdict(&logged(4)), verdict(&logged(3))), ("ok", "violated"));
    let bare = judged(&rows(4).replace('|', "")).unwrap();
    assert!(bare.verdict == "violated" && bare.explanation[0].contains("history.edn"));
}
