//! What the picture shows at telling instants.

use crate::kit::*;
use crate::testing::play;
use happens_before_sim::diagram::Panel;

fn row(diagram: &Diagram, panel: usize, row: usize) -> &Row {
    let Panel::Table(table) = &diagram.panels[panel] else { panic!("no table") };
    &table.rows[row]
}

#[test]
fn a_held_message_shows_its_vector_and_what_it_needs() {
    let mut run = play(include_str!("../scenarios/answer-waits.hb"));
    run.seek(300_000);
    let diagram = run.diagram();
    assert_eq!(row(&diagram, 2, 2).cells[3], [Chip::pending("answer [1 1 0]").colour(2)]);
    assert_eq!(row(&diagram, 2, 2).note, "needs #1 from n1");
}

#[test]
fn only_the_delivery_that_came_before_its_cause_is_wrong() {
    let diagram = play(include_str!("../scenarios/answer-first.hb")).diagram();
    let delivered = row(&diagram, 1, 2).cells[0].iter().map(|it| (&*it.text, it.is_wrong));
    assert!(delivered.eq([("answer", true), ("question", false)]));
}
