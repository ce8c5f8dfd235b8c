//! Tests of the lanes' labels and axis, and of the positions that they record for notes.

use super::*;
use crate::place::meet;
use happens_before_sim::diagram::{Arrangement, Chip, Plot};

const NOW_US: u64 = 500_000;
const AREAS: [Area; 2] = [[0.0, 0.0, 1230.0, 400.0], [0.0, 0.0, 320.0, 200.0]];

fn example() -> (Lanes, Diagram) {
    let states = [
        Span::new(300_000, None, Chip::held("bob on")),
        Span::new(NOW_US, None, Chip::held("none")),
    ];
    let event = Point::new(400_000, Chip::settled("A"), [Chip::plain("sent")]);
    let lanes = Lanes::new("", "")
        .lanes([Lane::new("client").points([event]), Lane::new("store").spans(states)])
        .arrow((0, 320_000), (1, 340_000), Chip::plain("read"))
        .arrow((0, NOW_US - 5_000), (1, NOW_US + 20_000), Chip::plain("write"));
    let plot = Plot::new("", "").series(Chip::held("a long name"), alloc::vec![(0, 1)]);
    let mut diagram = Diagram::new(Arrangement::SpaceTime).panel(lanes.clone()).panel(plot);
    diagram.delay_us = 20_000;
    (lanes, diagram)
}

fn drawn(area: Area) -> (Ink, Grid) {
    let (lanes, diagram) = example();
    let (mut ink, grid) = (Ink::new(area), Grid::new(&lanes, &diagram, NOW_US, area, false));
    draw(&mut ink, &lanes, &grid, NOW_US, false);
    (ink, grid)
}

fn place(ink: &Ink, text: &str) -> Area {
    assert!(ink.pen.out.contains(&alloc::format!(">{text}<")), "{text} is written");
    ink.chips.iter().find(|(chip, _)| chip.text == text).expect("it is recorded").1
}

#[test]
fn a_state_that_has_just_begun_is_labelled_beyond_the_playhead() {
    for area in AREAS {
        let (ink, grid) = drawn(area);
        let [left, _, right, _] = place(&ink, "none");
        assert_eq!(left, grid.axis.x(NOW_US));
        assert!(right - left >= Style::MONO.width("none") && right <= area[2]);
    }
}

#[test]
fn a_label_is_on_its_arrow_and_clear_of_the_head() {
    for area in AREAS {
        let (ink, grid) = drawn(area);
        let (pill, tip) = (place(&ink, "read"), (grid.axis.x(340_000), grid.y(1) - grid.bar / 2.0));
        assert!(crosses(&((grid.axis.x(320_000), grid.y(0)), tip), pill));
        assert!(!meet(&pill, &around(tip, 12.0, 12.0)));
    }
}

#[test]
fn events_and_messages_in_flight_are_recorded_and_the_axis_fits_them() {
    let (ink, grid) = drawn(AREAS[0]);
    assert!(["A", "sent", "write"].iter().all(|text| place(&ink, text)[2] <= AREAS[0][2]));
    assert!(ink.pen.out.contains("hb-firm hb-dashed"));
    assert!(grid.axis.from_us == 290_000 && grid.axis.to_us >= NOW_US + 20_000);
    assert_eq!((grid.bar, grid.zoom), (30.0, ZOOM_MAX));
}

#[test]
fn a_plot_has_its_playhead_where_the_lanes_have_theirs() {
    let ((_, diagram), (_, grid)) = (example(), drawn(AREAS[0]));
    let mut ink = Ink::new(AREAS[0]);
    crate::diagram::plot::draw(&mut ink, &Plot::new("", ""), &diagram, NOW_US, AREAS[0]);
    let x = crate::pen::Pen::default().num(grid.axis.x(NOW_US)).take();
    assert!(ink.pen.out.contains(&alloc::format!("\"hb-mark\" d=\"M{x} ")));
}
