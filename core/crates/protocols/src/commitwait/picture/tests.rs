use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use happens_before::run::Run;
use happens_before_sim::diagram::Panel;

#[test]
fn a_write_commits_once_the_interval_has_passed_its_timestamp() {
    for (time_us, earliest_us, fill, note) in [
        (9_000, 8_000, Fill::Held, "8.5 ms may still be ahead"),
        (9_501, 8_501, Fill::Settled, "8.5 ms has certainly passed"),
    ] {
        let mut run = Run::new(include_str!("../scenarios/commit-wait.hb")).unwrap();
        run.seek(time_us);
        let diagram = run.diagram();
        let [Panel::Lanes(lanes)] = &diagram.panels[..] else { panic!("{:?}", diagram.panels) };
        let clock = &lanes.lanes[lanes.lane_of(NodeId(0)).unwrap() + 1];
        assert_eq!((clock.spans[0].from_us, clock.points[0].time_us), (earliest_us, 8_500));
        assert_eq!(diagram.figure.part("x=1").unwrap().chip.fill, fill);
        assert_eq!(diagram.figure.notes[0].title, note);
    }
}

#[test]
fn without_the_wait_the_later_write_is_ordered_first() {
    let figure = diagram_at(include_str!("../scenarios/no-commit-wait.hb"), 17).figure;
    let order = figure.inside("order").iter().map(|it| (&*it.chip.text, it.chip.is_wrong));
    assert_eq!(order.collect::<Vec<_>>(), [("y=2", true), ("x=none y=2", false), ("x=1", false)]);
}

#[test]
fn a_skipped_wait_is_drawn_and_an_unused_server_is_not() {
    let diagram = diagram_at(include_str!("../scenarios/no-commit-wait.hb"), 4);
    let [Panel::Lanes(lanes)] = &diagram.panels[..] else { panic!("{:?}", diagram.panels) };
    let bar = &lanes.lanes[lanes.lane_of(NodeId(0)).unwrap()].spans[0];
    assert_eq!((&*bar.chip.text, bar.from_us, bar.to_us), ("skipped wait", 1_500, Some(9_500)));
    assert_eq!(lanes.lane_of(NodeId(2)), None);
}
