//! Test helpers that the lock service and Redlock share.

use crate::declare::CheckKind;
use crate::test_seeds::random_seeds;
use crate::testing::{play, violated};
use alloc::vec::Vec;
use happens_before::catalogue::{CATALOGUE, FILES};
use happens_before::explore::{System, Trial, promises};
use happens_before::protocols::FOLDERS;

/// Plays random runs, which must violate no promised check. Returns the number of answers.
pub(crate) fn tries(protocol: &str, lines: &str, system: System, seeds: u64) -> usize {
    let mut answers = 0;
    for seed in random_seeds(0..seeds) {
        let text = Trial { protocol, lines, bugs: &[], system, nodes: (3, 5) }.text(seed);
        let run = play(&text);
        let promised = |check| promises(run.parsed(), run.declaration(), usize::from(check));
        let broken = run.violations().iter().find(|violation| promised(violation.check));
        assert_eq!(broken, None, "in\n{text}");
        answers += run.world().members.history_status().answers as usize;
    }
    answers
}

/// Every check but the assertions is violated by one of the scenarios in this folder.
pub(crate) fn assert_every_check_fails_in_a_scenario(folder: &str) {
    let own = CATALOGUE.iter().zip(FILES).filter(|(_, file)| file.folder == folder);
    let seen: Vec<&str> = own.flat_map(|(entry, _)| violated(&play(entry.text))).collect();
    let folder = FOLDERS.iter().find(|it| it.name == folder).expect("registered");
    for check in folder.declaration.checks.iter().filter(|it| it.kind() != CheckKind::Assertions) {
        assert!(seen.contains(&check.formal), "{}", check.plain);
    }
}
