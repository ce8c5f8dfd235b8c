use super::{count, scenario, statements};
use crate::check::transactions::{History, Model, Op, Outcome, Transaction, check};
use crate::kit::*;
use crate::test_seeds::test_seeds;
use crate::transactions::declare::Control;
use alloc::format;
use happens_before::run::Run;
use std::println;

const KEYS: [&str; 3] = ["x", "y", "z"];

/// The committed transactions as registers, from nothing but the clients' requests and answers.
fn recorded(run: &Run) -> History {
    let key = |name: &str| KEYS.iter().position(|known| *known == name).unwrap() as u32;
    let mut history = History::default();
    let mut add = |outcome, ops| {
        let process = history.transactions.len() as u64;
        history.transactions.push(Transaction { process, called: 0, returned: 1, outcome, ops });
    };
    let mut open: [Option<Vec<Op>>; 5] = Default::default();
    for operation in run.world().members.history().iter() {
        let (block, answer) = (&mut open[operation.id.client.index()], &operation.answer);
        let outcome = if answer.is_empty() { Outcome::Info } else { Outcome::Ok };
        let ops = match operation.request.split(' ').collect::<Vec<_>>()[..] {
            ["begin"] if answer.starts_with('T') => {
                *block = Some(Vec::new());
                continue;
            }
            ["commit"] => {
                let ops = block.take().filter(|_| !answer.starts_with("aborted"));
                add(outcome, ops.unwrap_or_default());
                continue;
            }
            ["write", name, value] => {
                alloc::vec![Op::Write { key: key(name), value: value.parse().unwrap() }]
            }
            ["read", name] => alloc::vec![Op::Read { key: key(name), value: answer.parse().ok() }],
            ["scan"] => {
                let value = |name| answer.split(", ").find_map(|row| row.strip_prefix(name));
                let value = |name| value(name).map(|it: &str| it.trim().parse().unwrap());
                KEYS.map(|name| Op::Read { key: key(name), value: value(name) }).to_vec()
            }
            _ => continue,
        };
        match block {
            Some(block) => block.extend(ops),
            None => add(outcome, ops),
        }
    }
    history
}

/// The checks during a run build their own graph, and trust the rows to name their writers.
#[test]
fn the_whole_history_shows_no_anomaly_that_the_checks_missed() {
    for seed in test_seeds(126) {
        println!("seed {seed}");
        let control = Control::TABLE[(seed as usize + 4) % Control::TABLE.len()];
        let steps = "begin or begin or begin or commit or commit or read x or read y or read z or \
                     scan or write x or write y or write z";
        let run = scenario(&format!(
            "nodes 2; seed {seed}; set accounts 0; set control {control}; set deadlock-timeout 30ms
             client c1 every 21ms {steps}; client c2 every 23ms {steps}; client c3 every 25ms {steps}
             end 2s"
        ));
        let report = check(&recorded(&run), |_| 100_000).expect("every write has its own value");
        assert!(report.reads > 0);
        let promised = match control {
            "read-uncommitted" => Model::ReadUncommitted,
            "read-committed" => Model::ReadCommitted,
            "snapshot" => Model::SnapshotIsolation,
            _ => Model::Serializable,
        };
        assert!(report.allows(promised), "{control}: {:?}", report.findings);
        // A dirty read is judged only when its writer ends, which may be after the run.
        let is_missed = !report.allows(Model::Serializable) && statements(&run).is_empty();
        assert!(!is_missed || control == "read-uncommitted", "{control}: {:?}", report.findings);
    }
}

#[test]
fn contention_costs_optimists_retries_and_pessimists_waits() {
    let measure = |control: &str, clients: u16| {
        let mut lines = format!("nodes 1; set control {control}; end 3s");
        for client in 1..=clients {
            lines += &format!("; client c{client} every 50ms transfer x y");
        }
        let run = scenario(&lines);
        assert_eq!(statements(&run), [""; 0]);
        (count(&run, "retry"), count(&run, "block"))
    };
    assert_eq!([measure("optimistic", 1), measure("locking", 1)], [(0, 0); 2]);
    let (few, many, locking) =
        (measure("optimistic", 2), measure("optimistic", 6), measure("locking", 6));
    assert!(0 < few.0 && few.0 < many.0, "{few:?} {many:?}");
    assert!(locking.0 == 0 && locking.1 > many.1, "{locking:?} {many:?}");
}

#[test]
fn a_crowd_of_clients_takes_turns() {
    let mut lines = String::from("nodes 1; end 2s");
    for client in 1..=20 {
        lines += &format!("; client c{client}; at 0ms c{client} write x {client}");
    }
    let run = scenario(&format!("{lines}; never n1 transactions > 16; expect answered 20"));
    assert!(run.verdicts().iter().all(|verdict| !verdict.fails), "{:?}", run.verdicts());
}
