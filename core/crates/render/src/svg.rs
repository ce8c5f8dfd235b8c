//! Whole SVG pictures: the poster in the HTML, which the page takes over group by group,
//! and a file that stands alone.

use super::layout::{Layout, Shape, Size};
use super::pen::Pen;
use super::sheet::{Theme, Words, sheet};
use super::{all, moving, words};
use crate::declare::Declaration;
use crate::view::StageView;
use alloc::string::String;

/// Both drawings as inline `<svg>` elements with the page's own groups, and what moves in
/// the groups "timers" and "messages", so that a script can take over with no jump.
pub fn poster(view: &StageView, declaration: &Declaration, shape: Shape) -> String {
    let layout = Layout::new(view, shape);
    let mut pen = Pen::default();
    for (drawing, size) in [("ring", layout.ring), ("rack", layout.rack)] {
        pen.open("svg", "hb-picture").raw(" data-drawing=\"").raw(drawing).raw("\" viewBox=\"0 0 ");
        pen.num(size.width).raw(" ").num(size.height).raw("\"").attribute("width", size.width);
        pen.attribute("height", size.height).raw(" role=\"img\" aria-label=\"");
        if drawing == "ring" {
            pen.text(&words::stage(view));
        } else {
            pen.text(&view.rack);
        }
        pen.raw("\">");
        contents(&mut pen, view, declaration, &layout, drawing);
        pen.raw("</svg>");
    }
    pen.take()
}

/// The groups of one drawing.
fn contents(
    pen: &mut Pen,
    view: &StageView,
    declaration: &Declaration,
    layout: &Layout,
    drawing: &str,
) {
    for group in all(view, declaration, layout, None).iter().filter(|g| g.drawing == drawing) {
        pen.raw("<g data-key=\"").text(&group.key).raw("\">").raw(&group.svg).raw("</g>");
    }
    if drawing == "ring" {
        pen.raw("<g data-key=\"timers\">");
        moving::timers(pen, view, layout);
        pen.raw("</g><g data-key=\"messages\">");
        moving::messages(pen, view, layout);
        pen.raw("</g>");
    }
}

/// A picture that stands alone: ring and rack under some words.
pub fn document(
    view: &StageView,
    declaration: &Declaration,
    shape: Shape,
    words: &Words,
    theme: Theme,
) -> String {
    let layout = Layout::new(view, shape);
    let (ring, rack) = (layout.ring, layout.rack);
    let rows = if view.rack.is_empty() { 0.0 } else { rack.height };
    let (body, rack) = match shape {
        Shape::Wide => (Size { width: 904.0, height: ring.height + BELOW }, (588.0, 0.0)),
        Shape::Phone => {
            (Size { width: ring.width, height: ring.height + rows + BELOW }, (0.0, ring.height))
        }
    };
    sheet(words, theme, body, |pen, top| {
        for (drawing, (x, y)) in [("ring", (0.0, 0.0)), ("rack", rack)] {
            if drawing == "rack" && view.rack.is_empty() && shape == Shape::Phone {
                continue;
            }
            pen.raw("<g transform=\"translate(").point((x, top + y)).raw(")\">");
            contents(pen, view, declaration, &layout, drawing);
            pen.raw("</g>");
        }
    })
}

/// Free space below the drawing, px.
const BELOW: f64 = 12.0;
