//! Tests of a scatter plot's layout and its text description.

use super::*;
use crate::place::meet;
use alloc::vec;
use happens_before_sim::diagram::Span;

const MINUTE_US: u64 = 60_000_000;
const NOW_US: u64 = 9 * MINUTE_US;
const AREAS: [Area; 2] = [[0.0, 0.0, 900.0, 500.0], [0.0, 0.0, 300.0, 260.0]];

fn example() -> Scatter {
    let minutes = |count: u64| count * MINUTE_US;
    let closed = Span::new(minutes(5), Some(minutes(6)), Chip::held("closed"));
    Scatter::new("Readings", "")
        .across("Event time", 0..minutes(10))
        .up("Arrival time", minutes(4)..minutes(10))
        .diagonal("no delay")
        .bands([
            ScatterBand::new(0..minutes(2), Chip::settled("sum 5")).named("first").boxes([closed]),
            ScatterBand::new(minutes(2)..minutes(4), Chip::pending("sum 7")),
        ])
        .line(Chip::settled("watermark 2:00"), vec![(minutes(6), minutes(2) as i64)])
        .dots([
            ScatterDot::new(minutes(1), Some(minutes(5)), Chip::settled(5)).named("early"),
            ScatterDot::new(minutes(1), Some(minutes(8)), Chip::outlined(9))
                .named("late")
                .struck_if(true),
            ScatterDot::new(minutes(3), None, Chip::pending(7)).named("waiting"),
        ])
}

fn drawn(scatter: &Scatter, area: Area) -> Ink {
    let mut ink = Ink::new(area);
    draw(&mut ink, scatter, NOW_US, area);
    ink
}

fn place(ink: &Ink, name: &str) -> Point {
    centre(ink.chips.iter().find(|(chip, _)| chip.text == name).expect("it is recorded").1)
}

#[test]
fn event_time_runs_to_the_right_and_arrival_time_upwards() {
    for area in AREAS {
        let ink = drawn(&example(), area);
        let [early, late, waiting] = ["early", "late", "waiting"].map(|name| place(&ink, name));
        assert!(early.0 == late.0 && late.0 < waiting.0);
        assert!(early.1 > late.1 && late.1 > waiting.1);
        assert!((waiting.1 - Axes::new(&example(), area).y(NOW_US)).abs() < 0.01);
        assert!((place(&ink, "first").0 - early.0).abs() < 0.01);
        assert!(place(&ink, "watermark").1 < waiting.1);
        assert_eq!(ink.pen.out.matches("hb-strike-out").count(), 1);
        for text in [">Event time<", ">Arrival time<", ">watermark 2:00<", ">9:00<", ">2:00<"] {
            assert!(ink.pen.out.contains(text), "{text} in {area:?}");
        }
    }
}

#[test]
fn a_narrow_band_keeps_the_last_word_of_its_heading() {
    let [wide, narrow] = AREAS.map(|area| drawn(&example(), area).pen.out);
    assert!(wide.contains(">sum 7<") && !narrow.contains(">sum 7<") && !narrow.contains('…'));
    assert_eq!(narrow.matches(">7<").count(), 2);
}

#[test]
fn in_a_crowd_every_dot_is_drawn_and_no_text_overlaps() {
    let crowd =
        (0..100).map(|it| ScatterDot::new(it * 1_000_000, Some(NOW_US), Chip::held(100 + it)));
    let ink = drawn(&example().dots(crowd), AREAS[0]);
    assert_eq!(ink.chips.iter().filter(|(chip, _)| chip.fill == Fill::Held).count(), 100);
    // The thin areas are the pieces of the line.
    let texts: Vec<&Area> = ink.taken.iter().filter(|it| it[2] - it[0] > 1.5).collect();
    for (position, area) in texts.iter().enumerate() {
        assert!(!texts[..position].iter().any(|other| meet(area, other)));
    }
}

#[test]
fn a_note_cannot_cover_a_line() {
    let (ink, axes) = (drawn(&example(), AREAS[0]), Axes::new(&example(), AREAS[0]));
    let at = |minutes: u64| around((axes.x(minutes * MINUTE_US), axes.y(7 * MINUTE_US)), 9.0, 9.0);
    assert!(!ink.is_free(at(2)) && ink.is_free(at(3)));
}

#[test]
fn a_scatter_plot_is_described_for_screen_readers() {
    let words = [
        "0:00 to 2:00: sum 5",
        "2:00 to 4:00: sum 7 (pending)",
        "watermark 2:00",
        "5 from 1:00, arrived at 5:00",
        "9 from 1:00, arrived at 8:00, discarded",
        "7 (pending) from 3:00, on its way",
    ];
    assert_eq!(describe(&example()), words);
}

#[test]
fn extreme_values_are_drawn_without_a_panic() {
    for (from_us, to_us) in [(0, 0), (u64::MAX, 0), (0, u64::MAX), (u64::MAX, u64::MAX)] {
        let scatter = example()
            .across("", from_us..to_us)
            .up("", from_us..to_us)
            .line(Chip::held("x"), vec![(u64::MAX, i64::MIN), (0, i64::MAX)])
            .bands([ScatterBand::new(to_us..from_us, Chip::plain("x"))]);
        for area in [AREAS[0], [0.0; 4]] {
            let svg = drawn(&scatter, area).pen.out;
            assert!(!["NaN", "inf", "width=\"-", "height=\"-"].iter().any(|it| svg.contains(it)));
        }
    }
}
