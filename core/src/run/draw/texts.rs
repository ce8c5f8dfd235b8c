//! Finds all the text of a diagram, so that a scenario's names and words hold everywhere in it.

use crate::diagram::{Chip, Diagram, Lanes, Panel};
use alloc::string::String;
use alloc::vec::Vec;

/// Every text that a reader may see in a diagram, except on a service map, which has names of its own.
/// The names by which parts refer to each other are not among them.
pub(in crate::run) fn texts_of(diagram: &mut Diagram) -> Vec<&mut String> {
    let mut found = Found::default();
    let figure = &mut diagram.figure;
    for it in &mut figure.parts {
        found.texts([&mut it.title, &mut it.subtitle, &mut it.spacing, &mut it.width]);
        found.chips([&mut it.chip]);
    }
    found.texts(figure.notes.iter_mut().flat_map(|it| [&mut it.title, &mut it.text]));
    found.chips(figure.arrows.iter_mut().map(|it| &mut it.label));
    found.chips(figure.brackets.iter_mut().map(|it| &mut it.label));
    found.chips(figure.ended.iter_mut().map(|it| &mut it.label));
    for it in &mut diagram.looks {
        found.texts([&mut it.status, &mut it.note, &mut it.value.text]);
    }
    found.chips(diagram.flows.iter_mut().map(|it| &mut it.chip));
    found.chips(diagram.messages.iter_mut().map(|(_, label)| label));
    found.chips(&mut diagram.legend);
    diagram.panels.iter_mut().for_each(|panel| found.panel(panel));
    let causes = &mut diagram.causes;
    found.texts(causes.steps.iter_mut().flat_map(|it| [&mut it.text, &mut it.under]));
    found.texts(causes.arrows.iter_mut().map(|it| &mut it.label).chain([&mut causes.remark]));
    found.chips(causes.spans.iter_mut().map(|it| &mut it.chip));
    found.0
}

#[derive(Default)]
struct Found<'a>(Vec<&'a mut String>);

impl<'a> Found<'a> {
    fn texts(&mut self, texts: impl IntoIterator<Item = &'a mut String>) {
        self.0.extend(texts);
    }

    fn chips(&mut self, chips: impl IntoIterator<Item = &'a mut Chip>) {
        self.texts(chips.into_iter().map(|chip| &mut chip.text));
    }

    fn panel(&mut self, panel: &'a mut Panel) {
        match panel {
            Panel::Table(it) => {
                self.texts([&mut it.title, &mut it.subtitle, &mut it.placeholder]);
                self.texts(&mut it.columns);
                for row in &mut it.rows {
                    self.texts([&mut row.label, &mut row.note]);
                    self.chips(row.cells.iter_mut().flatten());
                }
            }
            Panel::Lanes(it) => self.lanes(it),
            Panel::Graph(it) => {
                self.texts([&mut it.title, &mut it.subtitle]);
                self.chips(&mut it.vertices);
                self.chips(it.edges.iter_mut().map(|edge| &mut edge.label));
            }
            Panel::Gauge(it) => {
                self.texts([&mut it.title, &mut it.subtitle, &mut it.summary.text]);
                self.texts(it.parts.iter_mut().flat_map(|(_, chip, note)| [&mut chip.text, note]));
            }
            Panel::Plot(it) => {
                self.texts([&mut it.title, &mut it.subtitle]);
                self.chips(it.series.iter_mut().map(|series| &mut series.label));
                self.texts(it.rules.iter_mut().map(|(_, label)| label));
                self.chips(it.bands.iter_mut().map(|band| &mut band.chip));
            }
            Panel::Queues(it) => {
                self.texts([&mut it.title, &mut it.subtitle]);
                for queue in &mut it.queues {
                    self.texts([&mut queue.label, &mut queue.note]);
                    self.chips(queue.waiting.iter_mut().map(|(_, chip)| chip));
                    self.chips(queue.workers.iter_mut().flatten());
                }
            }
            Panel::Bars(it) => {
                self.texts([&mut it.title, &mut it.subtitle]);
                self.texts(it.bars.iter_mut().flat_map(|bar| [&mut bar.label, &mut bar.chip.text]));
                self.texts(it.rule.iter_mut().map(|(_, label)| label));
            }
            Panel::KeyRing(it) => {
                self.texts([&mut it.title, &mut it.subtitle, &mut it.centre.0, &mut it.centre.1]);
                for arc in &mut it.arcs {
                    self.chips(arc.moves_to.iter_mut().chain([&mut arc.chip]));
                }
                self.chips(it.tokens.iter_mut().map(|(_, chip)| chip));
                self.texts(it.keys.iter_mut().map(|(.., note)| note));
                self.chips(it.hops.iter_mut().map(|(.., chip)| chip));
            }
            Panel::Waterfall(it) => {
                self.texts([&mut it.title, &mut it.subtitle]);
                self.texts(it.spans.iter_mut().flat_map(|it| [&mut it.label, &mut it.chip.text]));
            }
            Panel::Scatter(it) => {
                self.texts([&mut it.title, &mut it.subtitle, &mut it.across.0, &mut it.up.0]);
                for band in &mut it.bands {
                    self.chips(band.boxes.iter_mut().map(|it| &mut it.chip));
                    self.chips([&mut band.heading]);
                }
                self.chips(it.lines.iter_mut().map(|line| &mut line.label));
                self.chips(it.dots.iter_mut().map(|dot| &mut dot.chip));
            }
            _ => {}
        }
    }

    fn lanes(&mut self, lanes: &'a mut Lanes) {
        self.texts([&mut lanes.title, &mut lanes.subtitle]);
        self.chips(lanes.arrows.iter_mut().map(|it| &mut it.chip));
        self.chips(lanes.bands.iter_mut().map(|it| &mut it.chip));
        for lane in &mut lanes.lanes {
            self.texts([&mut lane.label, &mut lane.note]);
            self.chips(lane.spans.iter_mut().chain(&mut lane.faults).map(|it| &mut it.chip));
            for point in &mut lane.points {
                self.chips(point.labels.iter_mut().chain([&mut point.dot]));
            }
        }
    }
}
