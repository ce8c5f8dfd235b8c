//! The tutorial "Write a protocol": its code is in `tests/tutorial/`, and the page shows exactly that.

#[path = "../tutorial/chaos.rs"]
mod chaos;

use crate::ids::Ids;
use happens_before::export::{Still, still};
use happens_before::run::Run;
use happens_before::world::Registered;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/guides/write-a-protocol.md");
const SCENARIO: &str = include_str!("../tutorial/ids/scenarios/same-id-twice.hb");

/// The page's code blocks in this language, with a blank line between them.
fn shown(language: &str) -> String {
    let page = std::fs::read_to_string(PAGE).expect(PAGE);
    let blocks = page.split("```").skip(1).step_by(2);
    let blocks = blocks.filter_map(|block| block.strip_prefix(language)?.strip_prefix('\n'));
    blocks.collect::<Vec<_>>().join("\n")
}

fn finished(scenario: &str) -> Run {
    const KNOWN: &[Registered] = &[Registered::of::<Ids>()];
    let mut run = Run::among(scenario, KNOWN).expect("a valid scenario");
    run.finish();
    run
}

#[test]
fn the_page_shows_the_files_that_are_tested() {
    let code = [include_str!("../tutorial/ids/mod.rs"), include_str!("../tutorial/chaos.rs")];
    assert_eq!(shown("rust"), code.join("\n"));
    assert_eq!(shown("markdown"), include_str!("../tutorial/ids/README.md"));
    assert_eq!(shown("lines"), SCENARIO);
}

#[test]
fn the_scenario_fails_with_the_bug_and_holds_without_it() {
    let run = finished(SCENARIO);
    let verdicts = run.verdicts();
    assert!(verdicts.iter().all(|verdict| !verdict.fails), "{verdicts:#?}");
    assert_eq!(run.violations()[0].statement, "ID 1 was handed out twice.");
    assert!(run.without_effect().is_empty() && run.pending_captions().is_empty());

    let fixed = finished(&SCENARIO.replace(" with bug reply-before-sync", ""));
    assert_eq!(fixed.violations(), []);
    assert!(fixed.operations().iter().any(|operation| operation.answer == "1"));
}

#[test]
fn the_picture_shows_the_nodes_and_the_violation() {
    let svg = still(&finished(SCENARIO), &Still::default());
    for part in ["<svg", ">n1<", ">c1<", ">c2<", ">reserved<", "handed out twice"] {
        assert!(svg.contains(part), "{part} is not in {svg}");
    }
}
