//! Complete SVG pictures: standalone files, and the poster, which is the static picture in the HTML
//! that the page later updates group by group.

use super::layout::{Shape, Size};
use super::pen::Pen;
use super::sheet::{Theme, Words, sheet};
use super::{Group, Stage, moving, words};
use alloc::string::String;

/// Free space below the drawing, px.
const BELOW: f64 = 12.0;

impl Stage<'_> {
    /// Both drawings as inline `<svg>` elements, with the same groups as the live page. The
    /// animated parts are in the groups "timers" and "messages", so a script can take over
    /// seamlessly.
    pub fn poster(&self) -> String {
        let (mut pen, groups) = (Pen::default(), self.groups());
        for (drawing, size) in [("ring", self.layout.ring), ("rack", self.layout.rack)] {
            pen.open("svg", "hb-picture")
                .raw(" data-drawing=\"")
                .raw(drawing)
                .raw("\" viewBox=\"0 0 ");
            pen.num(size.width).raw(" ").num(size.height).raw("\"").attribute("width", size.width);
            pen.attribute("height", size.height).raw(" role=\"img\" aria-label=\"");
            match drawing {
                "ring" => pen.text(&words::stage(self.view)),
                _ if self.is_diagram() => pen.text(&self.describe().join(" ")),
                _ => pen.text(&self.view.rack),
            };
            pen.raw("\">");
            self.contents(&mut pen, &groups, drawing);
            pen.raw("</svg>");
        }
        pen.take()
    }

    /// The groups of one drawing.
    fn contents(&self, pen: &mut Pen, groups: &[Group], drawing: &str) {
        for group in groups.iter().filter(|group| group.drawing == drawing) {
            pen.raw("<g data-key=\"").text(&group.key).raw("\">").raw(&group.svg).raw("</g>");
        }
        if drawing == "ring" {
            pen.raw("<g data-key=\"timers\">");
            moving::timers(pen, self.view, &self.layout, &self.timed_nodes());
            pen.raw("</g><g data-key=\"messages\">");
            moving::messages(pen, self.view, &self.layout);
            pen.raw("</g>");
        }
    }

    /// A standalone SVG document with both drawings under a caption.
    pub fn document(&self, words: &Words, theme: Theme) -> String {
        let (ring, rack, shape) = (self.layout.ring, self.layout.rack, self.layout.shape);
        let has_rack = self.is_diagram() || !self.view.rack.is_empty() || self.strip.is_some();
        let below = ring.height + if has_rack { rack.height } else { 0.0 };
        // A narrow diagram has no legend of its own; the page has it in a dialog.
        let legend = (shape == Shape::Phone && self.placed.is_some()).then(|| self.legend());
        let (body, rack) = match shape {
            Shape::Wide => {
                let width = match self.placed {
                    Some(_) => ring.width + 20.0,
                    None if self.is_diagram() => ring.width,
                    None => 904.0,
                };
                (Size { width, height: ring.height.max(rack.height) + BELOW }, (588.0, 0.0))
            }
            Shape::Phone => {
                let legend = legend.as_ref().map_or_default(|(_, size)| size.height + BELOW);
                (Size { width: ring.width, height: below + legend + BELOW }, (0.0, ring.height))
            }
        };
        let groups = self.groups();
        sheet(words, theme, body, |pen, top| {
            for (drawing, (x, y)) in [("ring", (0.0, 0.0)), ("rack", rack)] {
                if drawing == "rack" && !has_rack && shape == Shape::Phone {
                    continue;
                }
                pen.raw("<g transform=\"translate(").point((x, top + y)).raw(")\">");
                self.contents(pen, &groups, drawing);
                pen.raw("</g>");
            }
            if let Some((svg, _)) = &legend {
                pen.raw("<g transform=\"translate(").point((14.0, top + below + BELOW));
                pen.raw(")\">").raw(svg).raw("</g>");
            }
        })
    }
}
