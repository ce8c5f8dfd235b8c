//! Draws stages and panels at many sizes.

use super::ink::Ink;
use super::{key_ring, table};
use crate::plane::distance;
use crate::run::Run;
use crate::tests::stage;
use crate::{Picture, Size, Stage};
use happens_before_sim::diagram::*;

fn picture(diagram: &Diagram, width: f64, height: f64) -> Picture {
    let run = Run::new("protocol echo").expect("a valid scenario");
    Stage::sized(&stage(3, 1), run.declaration(), Some(diagram), Size { width, height }).picture()
}

#[test]
fn a_stage_is_laid_out_for_its_room() {
    let diagram = Diagram::new(Arrangement::Ring).panel(Table::new("Logs", ""));
    let size = |width, height| picture(&diagram, width, height).ring;
    assert_eq!(size(1300.0, 650.0), Size { width: 1000.0, height: 500.0 });
    assert_eq!(size(760.0, 300.0), Size { width: 760.0, height: 380.0 });
    for width in [320.0, 688.0] {
        let picture = picture(&diagram, width, 500.0);
        assert_eq!((picture.ring.width, picture.rack.width), (width, width));
    }
}

#[test]
fn absurd_rooms_give_a_picture_of_a_sensible_size() {
    use Arrangement::*;
    let lengths = [0.0, -5.0, 1.0, f64::NAN, f64::INFINITY, 1e300];
    for arrangement in [Ring, Tiers, SpaceTime, Columns, KeyRing] {
        let ring = happens_before_sim::diagram::KeyRing::new("", "");
        let diagram = Diagram::new(arrangement).panel(ring).panel(Plot::new("", ""));
        for (width, height) in lengths.iter().flat_map(|&a| lengths.map(|b| (a, b))) {
            let picture = picture(&diagram, width, height);
            assert!((320.0..=2400.0).contains(&picture.ring.width) && picture.ring.height <= 900.0);
            assert!(picture.groups.iter().all(|group| !group.svg.contains("NaN")));
        }
    }
}

#[test]
fn a_display_name_is_written_as_text_and_read_out() {
    for (arrangement, key) in [(Arrangement::Ring, "notes"), (Arrangement::Logs, "node:n1")] {
        let mut diagram = Diagram::new(arrangement);
        diagram.names = alloc::vec![(0, "<cache>".into()), (999, "nobody".into())];
        let groups = picture(&diagram, 884.0, 412.0).groups;
        assert!(groups.iter().any(|it| it.key == key && it.svg.contains(">&lt;cache&gt;<")));
        assert!(groups.iter().any(|it| it.key == "node:n1" && it.label.starts_with("<cache>, n1")));
    }
}

#[test]
fn a_caption_can_point_at_a_node_without_a_figure() {
    for arrangement in [Arrangement::Ring, Arrangement::Logs] {
        let mut diagram = Diagram::new(arrangement);
        diagram.highlights = alloc::vec!["n2".into(), "nobody".into()];
        let groups = picture(&diagram, 884.0, 412.0).groups;
        assert_eq!(groups.iter().map(|it| it.svg.matches("hb-glow").count()).sum::<usize>(), 1);
    }
}

#[test]
fn a_table_is_complete_at_its_natural_width_and_grows_with_more_room() {
    let mut row = Row::default();
    (row.label, row.note) = ("a rather long label".into(), "and a note".into());
    row.cells = alloc::vec![alloc::vec![Chip::held("prepared"), Chip::held("commit")]; 2];
    let mut logs = Table::new("Logs", "");
    logs.rows.push(row);
    let svg = |width: f64| {
        let area = [0.0, 0.0, width, 200.0];
        let mut ink = Ink::new(area);
        table::draw(&mut ink, &logs, area);
        ink.pen.take()
    };
    let width = table::width(&logs);
    assert_eq!(svg(width).matches(">prepared<").count(), 2);
    assert!(!svg(width).contains('…') && svg(width).contains(">and a note<"));
    assert!(svg(width / 2.0).contains('…'));
    assert!(svg(width * 2.0).contains("font-size=\"15\""));
}

#[test]
fn close_tokens_move_apart_along_the_ring() {
    let positions = [65_500, 0, 40, 90, 30_000];
    let ring = positions.iter().fold(KeyRing::new("", ""), |it, &at| it.token(at, Chip::held(1)));
    let area = [0.0, 0.0, 400.0, 400.0];
    let mut ink = Ink::new(area);
    key_ring::draw(&mut ink, &ring, area);
    assert_eq!(ink.chips.len(), positions.len());
    for (index, (_, a)) in ink.chips.iter().enumerate() {
        let apart = |b: &[f64; 4]| distance((a[0], a[1]), (b[0], b[1])) >= a[2] - a[0];
        assert!(ink.chips[..index].iter().all(|(_, b)| apart(b)));
    }
}
