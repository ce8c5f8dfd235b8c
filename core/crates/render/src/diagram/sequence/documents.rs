//! A sequence as SVG files: whole, at each stop, animated, and in two halves for a page.

use super::stops::{Appearance, Part, Timing};
use super::{Sequence, shifted};
use crate::diagram::ink::Ink;
use crate::diagram::text::Style;
use crate::layout::Size;
use crate::pen::{Anchor, Pen};
use crate::sheet::{Theme, Words, sheet};
use crate::style;
use crate::text_length::with_text_lengths;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The line below the rows that counts the steps.
const FOOTER: f64 = 26.0;
/// An animation shows a stop for this long, and for some time more for each character of its sentence.
const STOP_MS: usize = 900;
const LETTER_MS: usize = 25;
const STOP_MAX_MS: usize = 6_000;
/// It shows the whole picture for this long before it begins again.
const REST_MS: usize = 3_000;

/// The names and the rows as two SVG documents, so that a page can keep the names in view.
pub struct Halves {
    /// Their width, which is more than was asked for only if the lanes do not fit.
    pub width: f64,
    /// Its `data-height` is its height with the participants' values.
    pub head: String,
    /// The rows.
    pub body: String,
}

/// All parts of a drawing for a reader who steps.
struct Film {
    head: Vec<Part>,
    body: Vec<Part>,
    head_height: f64,
    size: Size,
}

impl Sequence {
    /// A standalone SVG document of at least this width, with the diagram under a caption.
    pub fn document(&self, width: f64, words: &Words, theme: Theme) -> String {
        let (svg, size) = self.draw(width).whole();
        sheet(words, theme, size, |pen, top| shifted(pen, top, &svg))
    }

    /// Such a document for each stop, in which what has not happened is faint. They all have one size.
    pub fn documents(&self, width: f64, words: &Words, theme: Theme) -> Vec<String> {
        let film = self.film(width);
        let document = |(stop, description)| {
            let words = Words { description, ..words.clone() };
            film.document(&words, theme, "", &mut |part| part.at(stop))
        };
        self.describe().into_iter().enumerate().map(document).collect()
    }

    /// One document that goes through the stops by itself. Without animations, it is the whole picture.
    pub fn animation(&self, width: f64, words: &Words, theme: Theme) -> String {
        let lengths_ms = self
            .describe()
            .into_iter()
            .map(|it| (STOP_MS + LETTER_MS * it.chars().count()).min(STOP_MAX_MS));
        let mut starts_ms = alloc::vec![0];
        lengths_ms.for_each(|length| starts_ms.push(starts_ms[starts_ms.len() - 1] + length));
        let (film, mut names) = (self.film(width), BTreeMap::new());
        let total_ms = starts_ms[starts_ms.len() - 1] + REST_MS;
        let mut layer = |part: &Part,
                         class: &str,
                         opacity: fn(Appearance) -> &'static str,
                         at_rest: &str| {
            let rest = starts_ms.len() - 1;
            let stops = part.timing.turning_points().into_iter().filter(|&stop| stop < rest);
            let changes = stops.map(|stop| (opacity(part.timing.at(stop)), &starts_ms[stop]));
            let mut changes = Vec::from_iter(changes.chain([(at_rest, &starts_ms[rest])]));
            changes.dedup_by_key(|it| it.0);
            let frame = |(opacity, ms): (&str, &usize)| {
                let thousandths = *ms as u64 * 100_000 / total_ms as u64;
                format!("{}.{:03}%{{opacity:{opacity}}}", thousandths / 1_000, thousandths % 1_000)
            };
            let next = names.len();
            let name =
                *names.entry(String::from_iter(changes.into_iter().map(frame))).or_insert(next);
            format!(
                "<g class=\"hb-moves{class}\" opacity=\"{at_rest}\" style=\"animation-name:hb-{name}\">{}</g>",
                part.svg
            )
        };
        let mut layers = |part: &Part| {
            let usual = |it| match it {
                Appearance::Absent | Appearance::New => "0",
                Appearance::Faint => style::FAINT,
                Appearance::Plain => "1",
            };
            let at_rest = match &part.timing {
                Timing::Lasting => return part.svg.clone(),
                Timing::From(..) => "1",
                Timing::During(_) => "0",
            };
            layer(part, "", usual, at_rest)
                + &layer(part, " hb-now", |it| if it == Appearance::New { "1" } else { "0" }, "0")
        };
        let [head, body] = [&film.head, &film.body].map(|parts| {
            alloc::vec![Part {
                svg: parts.iter().map(&mut layers).collect(),
                timing: Timing::Lasting
            }]
        });
        let frames = String::from_iter(
            names.iter().map(|(frames, name)| format!("@keyframes hb-{name}{{{frames}}}")),
        );
        let rules = format!(
            "<style>@media (prefers-reduced-motion:no-preference){{.hb-moves{{animation:{total_ms}ms step-end infinite}}{frames}}}</style>"
        );
        Film { head, body, ..film }.document(words, theme, &rules, &mut |part| part.svg.clone())
    }

    /// The drawing for a page's column of this width.
    pub fn halves(&self, width: f64, theme: Theme) -> Halves {
        let layout = self.layout(width);
        let document = |parts: &[Part], (height, full_height): (f64, f64)| {
            let mut markup = Pen::default();
            markup.rect(
                "hb-fs",
                (layout.width / 2.0, full_height / 2.0),
                (layout.width, full_height),
                0.0,
            );
            let markup =
                markup.out + &with_text_lengths(&String::from_iter(parts.iter().map(Part::marked)));
            let mut pen = Pen::default();
            pen.raw(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"hb-picture\" viewBox=\"0 0 ",
            )
            .point((layout.width, height))
            .raw("\"");
            pen.attribute("width", layout.width)
                .attribute("height", height)
                .attribute("data-height", full_height);
            pen.raw("><style>")
                .raw(&style::needed_by(&markup, theme))
                .raw("</style>")
                .raw(&markup)
                .raw("</svg>")
                .take()
        };
        let header = layout.draw_header();
        Halves {
            width: layout.width,
            head: document(&header.parts, header.heights),
            body: document(&layout.draw_body(), (layout.height, layout.height)),
        }
    }

    fn film(&self, width: f64) -> Film {
        let (layout, count) =
            (self.layout(width), self.rows.iter().filter(|it| !it.is_minor).count());
        let (header, mut body, mut ink) =
            (layout.draw_header(), layout.draw_body(), Ink::new([0.0; 4]));
        for stop in 0..count {
            let at = (layout.margin + 8.0, layout.height + FOOTER / 2.0);
            ink.write(Style::FAINT, at, Anchor::Start, &format!("Step {} of {count}", stop + 1));
            body.push(Part { svg: ink.pen.take(), timing: Timing::During(stop..stop + 1) });
        }
        let size = Size { width: layout.width, height: header.heights.1 + layout.height + FOOTER };
        Film { head: header.parts, body, head_height: header.heights.1, size }
    }
}

impl Film {
    fn document(
        &self,
        words: &Words,
        theme: Theme,
        rules: &str,
        markup: &mut dyn FnMut(&Part) -> String,
    ) -> String {
        sheet(words, theme, self.size, |pen, top| {
            shifted(pen.raw(rules), top, &String::from_iter(self.head.iter().map(&mut *markup)));
            shifted(pen, top + self.head_height, &String::from_iter(self.body.iter().map(markup)));
        })
    }
}
