//! The evidence that violations carry, compared with their sentences and with the trace.

use crate::play::play_unjudged;
use crate::test_seeds::random_seeds;
use happens_before::catalogue::CATALOGUE;
use happens_before::explore::random_text_of;
use happens_before::protocols::DECLARATIONS;
use happens_before::run::{Run, words_of};
use happens_before::world::NONE;
use std::collections::BTreeSet;

/// Checks the evidence of each violation, and returns how many have more data than a node list.
fn assert_consistent(run: &Run, context: &str) -> usize {
    let mut with_data = 0;
    for violation in run.violations() {
        let (evidence, proof) = (run.evidence(violation), run.proof(violation));
        let context = format!("{violation:?}\n{evidence:?}\nin {context}");
        for value in evidence.values.iter().chain(&evidence.expected) {
            // A long value is shortened in the sentence.
            let start: String = value.chars().take(12).collect();
            assert!(violation.statement.contains(&start), "{context}");
        }
        assert!(evidence.keys.iter().all(|key| !key.is_empty()), "{context}");
        assert!(proof.iter().all(|event| *event < violation.event), "{context}");
        let step = run.event(violation.event).unwrap().cause;
        assert!(step == NONE || proof.contains(&step), "{context}");
        let has_citation = proof.iter().any(|event| *event != step);
        let has_cells = violation.index > 0 || !violation.cells.is_empty();
        let has_words = !evidence.keys.is_empty() || !evidence.values.is_empty();
        with_data += usize::from(has_citation || has_cells || has_words);
    }
    with_data
}

#[test]
fn evidence_agrees_with_the_sentence_in_the_catalogue() {
    let (mut violations, mut with_data, mut bare) = (0, 0, BTreeSet::new());
    for entry in CATALOGUE.iter().filter(|it| it.text.contains("expect violat")) {
        let run = play_unjudged(entry.text);
        let count = assert_consistent(&run, entry.name);
        bare.extend((count < run.violations().len()).then_some(entry.name));
        (violations, with_data) = (violations + run.violations().len(), with_data + count);
    }
    assert!(
        violations > 200 && with_data * 10 > violations * 8,
        "{with_data} of {violations}; {bare:?} have none"
    );
    println!("{with_data} of {violations}; {bare:?} have none");
}

#[test]
fn evidence_agrees_with_the_sentence_in_random_runs_with_each_bug() {
    for declaration in DECLARATIONS {
        for (bug, seed) in declaration.bugs.iter().zip(random_seeds(0..100)) {
            let text = random_text_of(declaration.name, seed, &[bug.name.to_string()]);
            assert_consistent(&play_unjudged(&text), &text);
        }
    }
}

#[test]
fn two_leaders_are_proved_by_both_elections() {
    let has_two_leaders = |run: &Run| {
        let is_it = |check: u8| {
            run.declaration().checks[usize::from(check)]
                .formal
                .eq_ignore_ascii_case("election safety")
        };
        run.violations().first().is_some_and(|it| is_it(it.check))
    };
    let raft = CATALOGUE.iter().filter(|it| it.text.contains("protocol raft"));
    let run = raft.map(|it| play_unjudged(it.text)).find(has_two_leaders).unwrap();
    let violation = &run.violations()[0];
    let proof: Vec<String> =
        run.proof(violation).into_iter().map(|it| words_of(&run, it)).collect();
    for node in &violation.nodes {
        let name = &run.names()[node.index()];
        let is_elected = |words: &String| words.starts_with(name) && words.contains("leader");
        assert!(proof.iter().any(is_elected), "{name} in {proof:?}");
    }
}
