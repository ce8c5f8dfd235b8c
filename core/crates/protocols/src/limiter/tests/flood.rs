//! A flood from many sources.

use super::number;
use crate::common::testing::pictures::diagram_at;
use crate::testing::play_unjudged;
use crate::testing::{play, violated};
use alloc::format;

const FLOOD: &str = include_str!("../scenarios/distributed-flood.hb");

#[test]
fn a_flood_passes_every_limit_and_starves_an_ordinary_client() {
    let run = play_unjudged(&format!("{FLOOD}set arrivals even\n"));
    for client in 1..=13 {
        assert_eq!(number(&run, &format!("c{client}"), "limited"), 0);
    }
    assert_eq!(violated(&run), [""; 0]);
    assert!(number(&play(FLOOD), "c1", "served-per-second") < 10);
}

#[test]
fn priority_protects_that_client_and_a_lower_limit_does_not() {
    let served = |text: &str| number(&play_unjudged(text), "c1", "served-per-second");
    assert!(served(&format!("{FLOOD}set shedding priority\n")) >= 18);
    for limit in [15, 4] {
        assert!(served(&FLOOD.replace("\nset limit 30", &format!("\nset limit {limit}"))) < 10);
    }
}

#[test]
fn the_sources_are_drawn_as_one_crowd_with_one_arrow() {
    let figure = diagram_at(FLOOD, 5_000).figure;
    assert_eq!(figure.inside("crowd").iter().filter(|it| it.node.is_some()).count(), 12);
    assert_eq!(figure.arrows.iter().filter(|it| it.from == "crowd").count(), 1);
}
