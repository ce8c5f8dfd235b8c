//! The scenarios in `tests/stored/` still pass, with their digests and their captions' pins.

use crate::common::call;
use crate::stored::{read, stored};
use happens_before_test::parallel;
use serde_json::Value;

/// What is wrong with a scenario that should have this digest. A comment that is no longer
/// understood and a pin that no longer matches are only notes for `test`, so those count too.
fn problems(text: &str, digest: &str) -> Vec<String> {
    let said = call(&["test", "-", "--json"], text);
    let results: Value = serde_json::from_str(&said.out).expect(&said.err);
    let result = &results[0];
    let remarks = ["problems", "notes"].iter().flat_map(|key| result[key].as_array().expect(key));
    // Some of the files expect a check that finds nothing to judge. They play, but cannot pass.
    let (unjudged, mut problems): (Vec<_>, Vec<_>) =
        remarks.map(Value::to_string).partition(|it| it.contains(": not judged: "));
    let status = if unjudged.is_empty() { "holds" } else { "unknown" };
    for (key, expected) in [("status", status), ("digest", digest)] {
        if result[key] != expected {
            problems.push(format!("its {key} is {}, not {expected}", result[key]));
        }
    }
    problems
}

/// Tests the files of `digests.tsv` that have a JavaScript program, or else all the others.
fn assert_all_pass(have_programs: bool) {
    let table = read("digests.tsv");
    let rows = table.lines().filter(|row| !row.starts_with('#'));
    let files: Vec<_> = rows
        .map(|row| row.split_once('\t').expect(row))
        .filter(|(path, _)| read(path).contains("\n| ") == have_programs)
        .collect();
    assert!(!files.is_empty());
    let found = parallel::map(0..files.len() as u64, parallel::cores(), |index| {
        let (path, digest) = files[index as usize];
        let problems = problems(&read(path), digest);
        problems.iter().map(|it| format!("{path}: {it}\n")).collect::<String>()
    });
    let found: String = found.into_iter().collect();
    assert!(found.is_empty(), "{found}");
}

#[test]
fn stored_scenarios_keep_their_digests_and_pins() {
    assert_all_pass(false);
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn stored_scenarios_with_programs_keep_their_digests_and_pins() {
    assert_all_pass(true);
}

#[test]
fn a_scenario_that_no_longer_works_is_reported() {
    let text = read("scenario-1/pins-with-a-variant.hb");
    let digest = text.split(' ').nth(2).expect("the file begins with its digest");
    assert_eq!(problems(&text, digest), [""; 0]);
    let (unpinned, _) = text.rsplit_once(' ').expect("the file ends with a pin");
    for (broken, digest, expected) in [
        (text.clone(), "0000000000000000", "its digest is"),
        (format!("{unpinned} 0123456789\n"), digest, "not pinned to its run"),
        (format!("{text}expect answered 1000\n"), digest, "its status is"),
        (text.replace("crash", "crush"), digest, "unknown action"),
        (format!("{text}# figure: gone\n"), digest, "has no figure"),
    ] {
        let problems = problems(&broken, digest);
        assert!(problems.iter().any(|it| it.contains(expected)), "{expected}: {problems:?}");
    }
}

#[test]
fn a_stored_scenario_without_an_end_has_time_to_settle_and_keeps_its_words() {
    let file = stored("scenario-1/no-end.hb");
    let file = file.to_str().expect("UTF-8");
    let report: Value = serde_json::from_str(&call(&["run", file, "--json"], "").out).expect(file);
    assert_eq!(report["ended_us"], 14_000_000);
    assert!(call(&["run", file], "").out.contains("pay $20"));
}
