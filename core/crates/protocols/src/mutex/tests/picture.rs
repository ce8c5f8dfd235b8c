//! What the picture shows at telling instants.

use crate::kit::*;
use crate::testing::play;
use happens_before_sim::diagram::Panel;

fn first_cell(diagram: &Diagram, panel: usize) -> &[Chip] {
    let Panel::Table(table) = &diagram.panels[panel] else { panic!("no table") };
    &table.rows[0].cells[0]
}

#[test]
fn the_first_in_the_queue_has_the_resource() {
    let mut run = play(include_str!("../scenarios/five-and-a-printer.hb"));
    run.seek(150_000);
    let diagram = run.diagram();
    let queue = first_cell(&diagram, 1).iter().map(|chip| &*chip.text);
    assert!(queue.eq(["1 n1", "1 n2", "1 n3", "1 n4", "1 n5"]));
    assert_eq!(first_cell(&diagram, 2), [Chip::settled("n1").colour(1)]);
}

#[test]
fn two_holders_are_both_wrong() {
    let mut run = play(include_str!("../scenarios/tie.hb"));
    run.seek(run.violations()[0].time_us + 1);
    let diagram = run.diagram();
    let holders = first_cell(&diagram, 2).iter().map(|it| (&*it.text, it.is_wrong));
    assert!(holders.eq([("n1", true), ("n2", true)]));
}
