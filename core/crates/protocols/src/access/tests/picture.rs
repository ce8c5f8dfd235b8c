//! Each figure shows its key fact.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use happens_before_sim::diagram::Panel;

#[test]
fn an_edited_token_is_marked_and_so_is_the_decision_that_accepts_it() {
    let figure = diagram_at(include_str!("../scenarios/forged-token.hb"), 600).figure;
    assert!(figure.inside("token-c1").iter().any(|it| it.chip.text == "edited after signing"));
    assert!(figure.part("decision-n2").expect("it is drawn").chip.is_wrong);
}

#[test]
fn a_lane_shows_the_accesses_after_the_revocation() {
    let diagram = diagram_at(include_str!("../scenarios/dismissed-employee.hb"), 3_500);
    let [Panel::Lanes(lanes)] = &diagram.panels[..] else { panic!("there are no lanes") };
    let (revoked, accesses) = (&lanes.lanes[0].spans[1], &lanes.lanes[0].points);
    assert_eq!(revoked.from_us, ms(1_237));
    assert!(accesses.iter().filter(|it| it.time_us > revoked.from_us).count() >= 8);
}

#[test]
fn the_table_tells_own_rules_from_inherited_ones() {
    let figure = diagram_at(include_str!("../scenarios/role-hierarchy.hb"), 900).figure;
    let chip = |name| figure.part(name).expect("it is drawn").chip.clone();
    assert_eq!(chip("editor-write-wiki"), Chip::settled("allow"));
    assert_eq!(chip("editor-read-wiki"), Chip::held("allow"));
    assert_eq!(chip("bob-write-wiki"), Chip::pending("deny"));
}
