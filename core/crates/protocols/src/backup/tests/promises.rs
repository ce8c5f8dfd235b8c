//! The table of promises, tried: under random faults nothing that is promised there is broken,
//! and what is not promised can be.

use crate::scenario::parse;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::explore::{System, Trial, promised_under};
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;

/// What a number of seeds gave: each formal name of a check that was violated, with the first
/// seed and how often; and operations answered.
struct Tried {
    broken: Vec<(&'static str, u64, u64)>,
    answered: u64,
}

impl Tried {
    fn names(&self) -> Vec<&'static str> {
        self.broken.iter().map(|(name, ..)| *name).collect()
    }
}

/// Plays seeds; a broken promise stops.
fn trial(lines: &str, system: System, seeds: core::ops::Range<u64>, nodes: (u64, u64)) -> Tried {
    let trial = Trial { protocol: "primary-backup", lines, bugs: &[], system, nodes };
    let mut tried = Tried { broken: Vec::new(), answered: 0 };
    let (timing, failures) = match system {
        System::Calm => ("synchronous", "crash-recovery"),
        System::Wild => ("asynchronous", "crash-recovery"),
    };
    for seed in seeds {
        let text = trial.text(seed);
        let scenario = parse(&text, DECLARATIONS).expect("a text");
        let mut run = Run::new(&text).expect("a text");
        run.finish();
        let checks = run.declaration().checks;
        for violation in run.violations() {
            let check = usize::from(violation.check);
            let promised = promised_under(&scenario, run.declaration(), check, timing, failures);
            let shown: String = text.lines().take(60).collect::<Vec<_>>().join("\n");
            assert!(!promised, "seed {seed}: {} {violation:?}\n{shown}", checks[check].formal);
            let name = checks[check].formal;
            match tried.broken.iter_mut().find(|(known, ..)| *known == name) {
                Some((.., times)) => *times += 1,
                None => tried.broken.push((name, seed, 1)),
            }
        }
        let answers = run.operations();
        tried.answered +=
            answers.iter().filter(|operation| !operation.answer.is_empty()).count() as u64;
    }
    tried
}

/// Runs of each kind; `HAPPENS_BEFORE_TRIALS` asks for more.
const RUNS: u64 = 150;

fn seeds() -> core::ops::Range<u64> {
    let wanted = option_env!("HAPPENS_BEFORE_TRIALS").and_then(|number| number.parse().ok());
    0..wanted.unwrap_or(RUNS)
}

#[test]
#[ignore = "long"]
fn sync_keeps_everything_where_the_failure_detector_never_errs() {
    let tried = trial("set mode sync", System::Calm, seeds(), (1, 5));
    assert_eq!(tried.names(), [""; 0], "all of it is promised");
    assert!(tried.answered > 20 * RUNS);
}

#[test]
#[ignore = "long"]
fn who_waits_for_all_loses_nothing_whatever_the_network_does() {
    let lines = "set mode sync\nset exclude off";
    let tried = trial(lines, System::Wild, seeds(), (2, 3));
    assert_eq!(tried.names(), ["Pb1"], "two may believe, and only one can acknowledge");
    assert!(tried.answered > 5 * RUNS);
}

#[test]
#[ignore = "long"]
fn sync_loses_writes_where_the_slow_are_taken_for_dead() {
    let tried = trial("set mode sync", System::Wild, seeds(), (2, 3));
    for check in ["Pb1", "Acknowledged survives", "Linearizable"] {
        assert!(tried.names().contains(&check), "{check}: {:?}", tried.broken);
    }
}

#[test]
#[ignore = "long"]
fn async_loses_writes_in_the_mildest_system() {
    let tried = trial("set mode async", System::Calm, seeds(), (2, 5));
    assert!(tried.names().contains(&"Acknowledged survives"), "{:?}", tried.broken);
    assert!(!tried.names().contains(&"Pb1"), "{:?}", tried.broken);
}

#[test]
#[ignore = "long"]
fn every_mode_keeps_what_epochs_give() {
    for lines in ["set mode async", "set mode semi-sync", "set mode semi-sync\nset acks 2"] {
        trial(lines, System::Wild, 0..60, (2, 5));
    }
}
