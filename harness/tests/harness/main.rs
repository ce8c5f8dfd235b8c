//! Tests of the harness through its public interface: what passes, what fails, and how it is
//! reported.

mod auction;
mod buggy_store;
mod clients;
mod connections;
mod doubts;
mod failures;
mod gossip;
mod library;
mod names;
mod notes;
mod one_server;
mod progress;
mod properties;
mod reports;
mod stalls;
mod steps;
mod store;
mod tickets;
mod varied;
mod verdicts;

use happens_before_test::Harness;
use happens_before_test::happens_before::protocols::raft::Raft;

#[test]
fn protocols_with_and_without_the_kit_survive_chaos() {
    store::survives_chaos();
    auction::no_bid_is_lost();
}

/// `npm run test:ci` runs these two as doc tests.
#[test]
#[ignore = "long"]
fn nodes_with_and_without_clients_survive_chaos() {
    gossip::every_node_learns_every_value();
    one_server::clients_see_one_copy();
}

#[test]
fn a_failure_of_a_built_in_protocol_has_a_link() {
    let never = Harness::<Raft>::new("link").always("never", |_| Err("as it should".to_string()));
    let link = never.try_run().expect_err("it fails at once").link.expect("the page has Raft");
    assert!(link.contains("#1="), "{link}");
}

#[test]
fn a_rule_is_switched_off_by_its_name() {
    let failure = Harness::<Raft>::new("bugs").bug("forget-vote").bug("forget-term");
    let failure = failure.always("never", |_| Err("as it should".to_string())).try_run();
    let text = failure.expect_err("it fails at once").text;
    assert!(text.contains("protocol raft with bug forget-vote, forget-term\n"), "{text}");
}

/// The examples are compiled and run by the long tests.
#[test]
fn the_guide_quotes_the_example() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/guides/test-your-rust-code.md");
    let guide = std::fs::read_to_string(path).expect(path);
    let examples = [
        include_str!("../../../examples/foca/tests/foca.rs"),
        include_str!("../../../examples/stores/tests/raft_io.rs"),
    ];
    let regions = examples.iter().flat_map(|it| it.split("// #region ").skip(1));
    let quoted = regions.filter_map(|it| it.split("// #endregion").next()?.split_once('\n'));
    assert_eq!(quoted.filter(|(_, code)| guide.contains(code.trim_end())).count(), 5);
}
