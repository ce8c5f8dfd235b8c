use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use happens_before_sim::diagram::Panel;

#[test]
fn an_exchange_shows_four_timestamps_and_their_arithmetic() {
    let diagram = diagram_at(include_str!("../scenarios/four-timestamps.hb"), 160);
    let [Panel::Lanes(lanes), _] = &diagram.panels[..] else { panic!("{:?}", diagram.panels) };
    let labels = lanes.lanes.iter().flat_map(|it| &it.points).flat_map(|it| &it.labels);
    let readings: Vec<_> = labels.map(|it| &*it.text).filter(|it| it.starts_with('t')).collect();
    assert_eq!(readings, ["t2=120 ms", "t3=130 ms", "t1=-150 ms", "t4=-100 ms"]);
    let value = |name| &*diagram.figure.part(name).unwrap().chip.text;
    let values = ["out", "back", "offset", "delay", "correction"].map(value);
    assert_eq!(values, ["+270 ms", "-230 ms", "+250 ms", "40 ms", "+250 ms"]);
}

#[test]
fn a_slewed_clock_is_plotted_between_events() {
    let diagram = diagram_at(include_str!("../scenarios/led-never-back.hb"), 450);
    let [_, Panel::Plot(plot)] = &diagram.panels[..] else { panic!("{:?}", diagram.panels) };
    assert_eq!(plot.series[1].label.text, "n2 +145 ms");
}

#[test]
fn two_sources_outvote_a_falseticker() {
    let figure = diagram_at(include_str!("../scenarios/two-of-three.hb"), 150).figure;
    let verdict = |name| &*figure.part(name).unwrap().subtitle;
    let verdicts = ["offset-n1", "offset-n2", "offset-n3"].map(verdict);
    assert_eq!(verdicts, ["agrees", "agrees", "outvoted"]);
    assert_eq!(figure.notes[0].title, "Falseticker");
}
