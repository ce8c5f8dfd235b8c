//! The plain presentation of lessons and blocks: the author's names, and only the parts that the
//! story uses. It has no code for any one protocol.
//!
//! Where there is too little room, the parts that a `# point:` names and the figure's key are the
//! last to be left out.

use crate::declare::Family;
use crate::diagram::figure::{Element, ElementKind, PartName};
use crate::diagram::{Diagram, Panel};
use crate::run::{Presentation, Run};
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

/// The name of a figure's legend, and of a part that explains its cells.
pub(in crate::run) const KEY: &str = "key";

/// A part and everything inside it.
fn span_of(parts: &[Element], at: usize) -> Range<usize> {
    let inside = parts[at + 1..].iter().take_while(|it| it.depth > parts[at].depth);
    at..at + 1 + inside.count()
}

/// The parts around a part, the innermost first.
fn containers_of(parts: &[Element], at: usize) -> Vec<usize> {
    let mut depth = parts[at].depth;
    let is_further_out = |index: &usize| {
        let is_out = parts[*index].depth < depth;
        depth = depth.min(parts[*index].depth);
        is_out
    };
    (0..at).rev().filter(is_further_out).collect()
}

/// The title that a reader sees on a part.
pub(in crate::run) fn title_of<'a>(part: &'a Element, panels: &'a [Panel]) -> &'a str {
    match panels.get(usize::from(part.count)).filter(|_| part.kind == ElementKind::Panel) {
        Some(Panel::Table(it)) => &it.title,
        Some(Panel::Lanes(it)) => &it.title,
        Some(Panel::Graph(it)) => &it.title,
        Some(Panel::Gauge(it)) => &it.title,
        Some(Panel::Plot(it)) => &it.title,
        Some(Panel::Queues(it)) => &it.title,
        Some(Panel::Bars(it)) => &it.title,
        _ => &part.title,
    }
}

#[doc(hidden)]
impl Run {
    /// Changes how [`diagram`](Run::diagram) and the still pictures present the run.
    pub fn set_presentation(&mut self, presentation: Presentation) {
        if presentation != self.presentation {
            self.presentation = presentation;
            self.outlook.take();
        }
    }

    /// How the run is presented.
    pub fn presentation(&self) -> Presentation {
        self.presentation
    }

    pub(super) fn make_plain(&self, diagram: &mut Diagram) {
        diagram.figure.is_plain = true;
        let notes = self.picture_notes();
        self.drop_fixed_roles(diagram);
        notes.hidden.iter().for_each(|(_, name)| self.hide(diagram, name));
        let pointed = notes.points.iter().flat_map(|(_, names)| names).map(String::as_str);
        for name in pointed.chain([KEY]) {
            for at in self.parts_called(diagram, name) {
                let parts = &mut diagram.figure.parts;
                let around = containers_of(parts, at);
                // Half of a supporting panel would make no sense.
                let top = around.last().copied().unwrap_or(at);
                let shown = span_of(parts, if top == 0 { at } else { top });
                let kept: Vec<usize> =
                    shown.filter(|&it| it == at || !parts[it].is_optional).chain(around).collect();
                kept.into_iter().for_each(|it| parts[it].is_essential = true);
            }
        }
    }

    /// The indexes of the parts that have this name or title, or that stand for this node.
    pub(super) fn parts_called(&self, diagram: &Diagram, name: &str) -> Vec<usize> {
        let node = self.node_named(name).map(|it| it.0);
        let is_called = |part: &Element| {
            part.name == name
                || (part.node.is_some() && part.node == node)
                || (part.node.is_none() && title_of(part, &diagram.panels) == name)
        };
        (0..diagram.figure.parts.len()).filter(|&at| is_called(&diagram.figure.parts[at])).collect()
    }

    /// A display name replaces the title that its node has had from the start, such as "Server". A
    /// role that can pass to another node stays, and so does whatever the title says later.
    fn drop_fixed_roles(&self, diagram: &mut Diagram) {
        let notes = self.picture_notes();
        if notes.names.is_empty() {
            return;
        }
        let opening = notes.opening_titles.get_or_init(|| {
            let parts = self.twin().whole_diagram().figure.parts;
            // A title with a number states a fact.
            let roles = parts.into_iter().filter(|it| !it.title.contains(char::is_numeric));
            roles.filter_map(|it| Some((it.node?, it.title))).collect()
        });
        let states = self.declaration().states;
        let has = |family| states.iter().any(|it| it.family == family);
        let can_pass = |title: &str| {
            let roles =
                states.iter().filter(|it| matches!(it.family, Family::Leads | Family::Follows));
            let mut roles = roles.filter(|_| has(Family::Leads) && has(Family::Follows));
            roles.any(|it| it.name.eq_ignore_ascii_case(title))
        };
        for part in &mut diagram.figure.parts {
            let Some(node) = part.node.filter(|node| notes.names.iter().any(|it| it.0 == *node))
            else {
                continue;
            };
            if opening.iter().any(|it| it.0 == node && it.1 == part.title) && !can_pass(&part.title)
            {
                part.title.clear();
            }
        }
    }

    /// Removes the parts and arrows of this name, and whatever was attached to them. The lead as a whole
    /// stays, and so does the note about a violation.
    fn hide(&self, diagram: &mut Diagram, name: &str) {
        let called = self.parts_called(diagram, name);
        let figure = &mut diagram.figure;
        figure.hides_legend |= name == KEY;
        let mut gone: Vec<Element> = Vec::new();
        for at in called.into_iter().rev().filter(|&at| at > 0) {
            let depth = figure.parts[at].depth;
            let container = containers_of(&figure.parts, at).first().map(|&it| &figure.parts[it]);
            // The cells of a grid would move up by one.
            let filler = container.filter(|it| it.count > 0).map(|_| {
                let mut filler = Element::default();
                (filler.depth, filler.kind) = (depth, ElementKind::Text);
                filler
            });
            gone.extend(figure.parts.splice(span_of(&figure.parts, at), filler));
        }
        let nodes: Vec<u16> = gone
            .iter()
            .filter_map(|it| it.node)
            .chain(self.node_named(name).map(|it| it.0))
            .collect();
        let is_gone = |target: &str| {
            let node = PartName::node(target).or_else(|| self.node_named(target));
            gone.iter().any(|it| it.name == target) || node.is_some_and(|it| nodes.contains(&it.0))
        };
        figure.arrows.retain(|it| it.name != name && !is_gone(&it.from) && !is_gone(&it.to));
        figure.brackets.retain(|it| !is_gone(&it.from) && !is_gone(&it.to));
        figure.notes.retain(|it| it.is_wrong || !is_gone(&it.at));
        for note in figure.notes.iter_mut().filter(|it| is_gone(&it.at)) {
            note.at.insert(0, PartName::RED_OR);
        }
        figure.hidden.extend(nodes);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::export::{Still, still};

    fn drawn(text: &str, time_us: u64, presentation: Presentation) -> String {
        let mut run = Run::new(text).unwrap();
        run.set_presentation(presentation);
        run.seek(time_us);
        let svg = still(&run, &Still::default());
        svg.split_once("</style>").unwrap().1.into()
    }

    #[test]
    fn a_named_node_shows_its_name_and_only_a_role_that_can_pass() {
        let saga = "protocol saga\nclient c1\n# name: n4 Bank\nat 50ms c1 order\n";
        let [detailed, plain] =
            [Presentation::Detailed, Presentation::Plain].map(|it| drawn(saga, 300_000, it));
        assert!(["Bank", ">n4", "Shipping", "seed 1"].iter().all(|it| detailed.contains(it)));
        assert!(plain.contains("Bank") && plain.contains(">n3"));
        assert!([">n4", "Shipping", "seed 1"].iter().all(|it| !plain.contains(it)));

        let backup = "protocol primary-backup\nnodes 2\n# name: n1 Oslo\n# name: n2 Riga\n";
        let plain = drawn(backup, 100_000, Presentation::Plain).to_lowercase();
        assert!(plain.contains(">backup") && plain.contains(">oslo<") && !plain.contains(">n1"));

        let raft = "protocol raft\nnodes 3\n# name: n1 Oslo\nat 10ms timeout n1\n";
        let plain = drawn(raft, 300_000, Presentation::Plain);
        assert!(plain.contains(">leader<") && plain.contains(">Oslo<") && !plain.contains(">n1<"));

        let clocks = "protocol clocks\nnodes 2\n# name: n1 Oslo\n";
        let plain = drawn(clocks, 50_000, Presentation::Plain);
        assert!(plain.contains(">Oslo<") && !plain.contains(">n1<") && plain.contains(">n2<"));
    }

    #[test]
    fn hidden_parts_are_left_out_of_plain_figures_only() {
        let text = "protocol raft\nnodes 3\n# hide: logs n3\n";
        let [detailed, plain] =
            [Presentation::Detailed, Presentation::Plain].map(|it| drawn(text, 500_000, it));
        assert!(detailed.contains(">Logs<") && detailed.contains(">n3<"));
        assert!(!plain.contains(">Logs<") && !plain.contains(">n3<") && plain.contains(">n2<"));
    }

    #[test]
    fn the_caption_comes_before_the_statement_of_a_violation() {
        let text = "protocol cache-aside with bug no-lease\nnodes 1\nclient c1\nclient c2\n\
            at 10ms c1 get price\ndelay c1->n1 set #1 by 300ms\nat 150ms c2 put price 20\n\
            at 600ms c2 get price\nat 600ms say \"The price is old.\"\nend 900ms\n";
        let [detailed, plain] =
            [Presentation::Detailed, Presentation::Plain].map(|it| drawn(text, 700_000, it));
        assert!(detailed.contains("Violated:") && detailed.contains("How it happened"));
        assert!(plain.contains("The price is old.") && plain.contains("hb-eb"));
        assert!(!plain.contains("Violated:") && !plain.contains("How it happened"));
    }
}
