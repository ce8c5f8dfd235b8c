//! An answer grows while its runs come in, and ends the same way in whatever order they do.

use super::{SERVICE, SHOP, play, source};
use crate::design::answers::{Inquiry, Report, Source, Trial};
use crate::draw::Purpose;
use crate::rng::Rng;
use alloc::vec::Vec;

/// More workers would hide that the bank slows down, but they need not wait for it at all.
const SLOW_BANK: &str = "part bank third-party\non app view: call bank\nset bank time 300ms\n\
                         set bank distribution constant\nset shoppers rate 2\n\
                         at 1s set shoppers rate 20\nend 6s";

fn overloaded() -> Source {
    source(SERVICE, "at 1s set shoppers rate 70\nend 5s\nexpect p99 < 400ms")
}

/// The stage and the report after each run, when one worker plays them.
fn growth(source: &Source) -> Vec<(&'static str, Report)> {
    let (mut inquiry, mut seen) = (Inquiry::remedies(source, None), Vec::new());
    while let Some(&run) = inquiry.wanted().first() {
        play(&mut inquiry, run);
        seen.push((inquiry.stage().name(), inquiry.report()));
    }
    seen
}

#[test]
fn the_symptom_comes_first_and_a_remedy_before_the_unlikely_causes() {
    let seen = growth(&overloaded());
    let (first, last) = (&seen[0].1, &seen[seen.len() - 1].1);
    let symptom = last.headline.split(" That is because").next().expect("a sentence");
    assert!(first.headline.starts_with(symptom) && !first.is_explained, "{}", first.headline);
    assert!(first.headline.starts_with("The load from shoppers rises"), "{}", first.headline);
    let likely = seen[1].1.likely_cause.as_deref();
    assert_eq!(likely, Some("So far, the likeliest cause is what happens at 1 s."));
    let mut headlines = Vec::from_iter(seen.iter().map(|it| &it.1.headline));
    headlines.dedup();
    assert_eq!(headlines, [&first.headline, &last.headline]);

    let has_card = seen.iter().position(|it| !it.1.unconfirmed.is_empty()).expect("a card");
    assert!(seen[has_card].1.remedies.is_empty() && has_card < seen.len() / 2, "{has_card}");
    assert_eq!(seen[has_card].1.unconfirmed[0].title, last.remedies[0].title);
    assert_eq!(last.earlier_headline, None);

    let mut stages = Vec::from_iter(seen.iter().map(|it| it.0));
    stages.dedup();
    let expected = [
        "Checking the faults and changes",
        "Checking the settings",
        "Trying remedies",
        "Confirming the remedies with other seeds",
        "Checking the less likely causes",
    ];
    assert_eq!(stages, expected);
}

#[test]
fn only_the_remedies_that_are_shown_are_confirmed_and_only_those_can_be_cures() {
    let report = Inquiry::remedies(&overloaded(), None).finish();
    assert!((1..=3).contains(&report.remedies.len()), "{:?}", report.remedies);
    assert!(report.remedies.iter().all(|it| it.cures && !it.is_folded));
    assert!(!report.unconfirmed.is_empty());
    assert!(report.unconfirmed.iter().all(|it| !it.cures && it.is_folded));
}

#[test]
fn an_answer_that_later_experiments_change_says_what_it_was() {
    let seen = growth(&source(SERVICE, SLOW_BANK));
    let last = &seen[seen.len() - 1].1;
    let earlier = last.earlier_headline.as_ref().expect("another headline");
    assert!(earlier.contains("“workers 2” is too low"), "{earlier}");
    assert!(last.headline.contains("“blocking on”"), "{}", last.headline);
    let mut guesses = seen.iter().filter_map(|it| it.1.likely_cause.as_ref());
    assert!(guesses.any(|it| it.contains("“workers 2” is too low")));
}

#[test]
fn the_answer_does_not_depend_on_the_workers_or_on_the_order_of_their_results() {
    let crashes = source(SHOP, "at 1s crash db\nat 2s crash gateway\nend 4s");
    for (seed, source) in (0..).zip([crashes, source(SERVICE, SLOW_BANK)]) {
        let (mut rng, mut inquiry) =
            (Rng::new(seed, Purpose::Generate, 0), Inquiry::remedies(&source, None));
        let mut playing = Vec::new();
        while !inquiry.wanted().is_empty() {
            for run in inquiry.wanted() {
                if playing.len() < 8 && playing.iter().all(|(it, _)| *it != run) {
                    playing.push((run, inquiry.job(run).expect("a job")));
                }
            }
            let (run, job) = playing.remove(rng.between(0, playing.len() as u64 - 1) as usize);
            inquiry.record(run, Trial::new(job).finish());
            assert!(!inquiry.stage().name().is_empty() && !inquiry.report().headline.is_empty());
        }
        assert_eq!(inquiry.report(), Inquiry::remedies(&source, None).finish(), "seed {seed}");
    }
}
