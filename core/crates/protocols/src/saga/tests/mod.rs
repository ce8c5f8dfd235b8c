//! The outcomes that the model checker finds, and recovery from a crash at any instant.

use super::check::Invariants;
use super::message::Phase;
use super::steps::Status;
use super::{Node, Record, Saga};
use crate::common::testing::explore::{bounds, explore, with_split_syncs};
use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::testing::{field, play, violated};
use alloc::collections::BTreeSet;
use alloc::format;
use core::cell::RefCell;
use happens_before::explore::exhaust::Bounds;

/// What Garcia-Molina and Salem allow for three steps, if the last one cannot be undone.
const OUTCOMES: [&str; 4] = ["", "T1 C1", "T1 T2 C2 C1", "T1 T2 T3"];

std::thread_local! {
    static SEEN: RefCell<BTreeSet<String>> = RefCell::default();
}

/// The real checks, which also collect the effects of every order in each state after its end.
#[derive(Clone, Hash)]
struct Collector(Invariants);

impl Checker<Node> for Collector {
    fn new(servers: u16) -> Collector {
        Collector(Invariants::new(servers))
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.0.after_effects(node, records, kernel, found);
        for order in self.0.orders.iter().filter(|it| matches!(it.phase, Some(Phase::Ended(_)))) {
            let effects = order.effects().map(|(step, status)| {
                format!("{}{}", if status == Status::Done { 'T' } else { 'C' }, step as u8 + 1)
            });
            SEEN.with_borrow_mut(|seen| seen.insert(effects.collect::<Vec<_>>().join(" ")));
        }
    }
}

fn outcomes(lines: &str, bounds: Bounds) -> Vec<String> {
    SEEN.take();
    assert_eq!(
        explore::<Saga, Collector>(&format!("protocol saga\nnodes 4\n{lines}"), bounds),
        None
    );
    SEEN.take().into_iter().collect()
}

#[test]
fn orchestration_has_exactly_four_outcomes() {
    assert_eq!(outcomes("", with_split_syncs(2, 1)), OUTCOMES);
}

#[test]
#[ignore = "long"]
fn it_has_no_more_with_two_crashes_a_duplicate_and_a_retry() {
    let bounds = Bounds { duplicates: 1, retries: 1, ..with_split_syncs(2, 2) };
    assert_eq!(outcomes("", bounds), OUTCOMES);
}

/// Nothing times out for good in choreography, so only the services' answers decide.
#[test]
fn choreography_has_one_of_them_for_each_step_that_can_be_rejected() {
    for (cause, outcome) in
        ["set stock 0", "set funds 0", "at 0ms tell n4 fail", ""].iter().zip(OUTCOMES)
    {
        let lines = format!("set style choreography\n{cause}");
        assert_eq!(outcomes(&lines, bounds(1, 0)), [outcome]);
    }
}

#[test]
#[ignore = "long"]
fn choreography_has_no_others_after_a_crash() {
    // A shipping service that restarts is no longer failing.
    let lines = "set style choreography\nat 0ms tell n4 fail";
    assert_eq!(outcomes(lines, with_split_syncs(1, 1)), OUTCOMES[2..]);
}

#[test]
fn the_model_checker_finds_every_bug() {
    for bug in super::rules::Rule::TABLE.iter().map(|bug| bug.name) {
        let scenario = format!("protocol saga with bug {bug}\nnodes 4");
        assert!(explore::<Saga, Invariants>(&scenario, with_split_syncs(2, 1)).is_some(), "{bug}");
    }
}

#[test]
fn an_order_completes_once_whenever_all_servers_crash() {
    for style in ["orchestration", "choreography"] {
        for at in (15..200).step_by(10) {
            let run = play(&format!(
                "protocol saga\nnodes 4\nlatency 20ms\ndisk 5ms\nset style {style}\nclient c1\n\
                 at 0ms c1 order 30\nat {at}ms crash all\nat 300ms restart all\nend 3s\n"
            ));
            let state = [("n1", "unfinished"), ("n2", "stock"), ("n3", "card"), ("n4", "parcels")];
            let state = state.map(|(node, name)| field(&run, node, name));
            assert_eq!(state, ["0", "99", "970", "1"], "{style} {at}");
            assert_eq!((run.counts().answered, violated(&run)), (1, Vec::new()), "{style} {at}");
        }
    }
}

#[test]
fn the_picture_shows_what_each_service_did_for_each_order() {
    let figure = diagram_at(include_str!("../scenarios/saga-isolation.hb"), 900).figure;
    let texts = |name| figure.inside(name).iter().map(|it| &*it.chip.text).collect::<Vec<_>>();
    assert_eq!(texts("reserve"), ["#1 reserved", "#2 rejected"]);
    assert!(figure.inside("reserve")[0].is_struck);
    assert_eq!([texts("charge"), texts("release")], [["#1 declined"], ["#1 released"]]);
    assert!(figure.arrows.iter().any(|it| it.from == "charge" && it.to == "release"));
    for order in ["order-1", "order-2"] {
        assert_eq!(figure.part(order).expect("it is drawn").chip.text, "cancelled");
    }
}
