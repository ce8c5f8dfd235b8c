//! "Why" on designs after public outages and bug reports. Each has the mechanism of its source, with
//! invented numbers, and was written without sight of the code. The causes are model-labelled.

use super::{findings, source};
use happens_before::design::answers::Inquiry;
use happens_before_test::parallel;

/// `bench/SCORES.md` has the score.
#[test]
#[ignore = "long"]
fn the_mistakes_of_public_reports_are_named() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/rust/designs/truth/outages");
    let files = Vec::from_iter(std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()));
    let missed = parallel::map(0..files.len() as u64, parallel::cores(), |index| {
        let text = std::fs::read_to_string(&files[index as usize]).unwrap();
        let words = |of: &str| {
            let start = format!("# The {of} has the words ");
            text.lines().find_map(|it| it.strip_prefix(&start).map(String::from))
        };
        let is_named = match (words("cause"), words("remedy")) {
            (Some(words), _) => {
                let report = Inquiry::why(&source(&text), None).finish();
                println!("{} words: {}", report.headline.split(' ').count(), report.headline);
                findings(&report)["causes"].as_array().unwrap().iter().any(|cause| {
                    let has = |words| cause["statement"].as_str().unwrap().contains(words);
                    cause["role"] == "setting" && words.split('|').any(has)
                })
            }
            // The report's fix gives up a part of the work, so it must be a remedy and not a cause.
            (_, words) => {
                let report = Inquiry::remedies(&source(&text), None).finish();
                report
                    .remedies
                    .iter()
                    .any(|it| it.cures && it.title.contains(words.as_ref().unwrap()))
            }
        };
        (!is_named).then_some(&files[index as usize])
    });
    let missed = Vec::from_iter(missed.into_iter().flatten());
    println!("missed: {missed:#?}");
    assert!(files.len() == 30 && missed.len() <= 1);
}
