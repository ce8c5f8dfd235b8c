//! The row of sentences under a figure, which tells the steps of a violation and opens the sequence.

use super::{BADGE_RADIUS, Step, TITLE, instant_text, steps_of};
use crate::Group;
use crate::diagram::figure::paint::rect;
use crate::diagram::figure::words::Words;
use crate::diagram::ink::Ink;
use crate::diagram::text::{Style, wrap};
use crate::pen::Anchor;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::Causes;

pub(crate) const HEIGHT: f64 = 40.0;
const INDENT: f64 = 2.0 * BADGE_RADIUS + 6.0;
const GAP: f64 = 14.0;
const SENTENCE: Style = Style::NOTE.coloured("hb-fi");

/// The narrowest width at which a sentence takes two lines.
fn two_lines(text: &str) -> f64 {
    let longest = text.split_whitespace().map(|it| SENTENCE.width(it)).fold(0.0, f64::max);
    let least = longest.max(SENTENCE.width(text) / 2.0) + 0.5;
    let mut widths = (0..40).map(|step| least + 6.0 * f64::from(step));
    widths.find(|&it| wrap(SENTENCE, text, it).len() <= 2).unwrap_or(2.0 * least)
}

/// A step's accessible name. Its number and its text are side by side, as they are drawn.
fn label_of(step: &Step, time_us: u64) -> String {
    let number = step.number.map_or_default(|it| format!("Step {it}: "));
    let sentences = format!("{} {}", step.text, step.under);
    format!("{number}{} At {}.", sentences.trim_end(), instant_text(time_us))
}

/// The title and as many whole steps as fit. Faults give way first, and then the earliest steps. Each is a group whose key begins with
/// `step:`, and which has a `g.hb-step` with a `data-time`.
pub(crate) fn groups(causes: &Causes, drawing: &'static str, top: f64, width: f64) -> Vec<Group> {
    let margin = if width >= 700.0 { 24.0 } else { 10.0 };
    let group = |key: String, label, time_us, [left, right]: [f64; 2], draw: &dyn Fn(&mut Ink)| {
        let mut ink = Ink::new([left, top, right, top + HEIGHT]);
        ink.pen.open("g", "hb-step").raw(" data-time=\"").int(time_us).raw("\">");
        let area = [left - 4.0, top + 2.0, right + 4.0, top + HEIGHT - 1.0];
        rect(&mut ink, "hb-step-area hb-clear", area, 8.0);
        draw(&mut ink);
        Group::of(drawing, "step:", &key, ink.pen.raw("</g>"), label)
    };
    let write = |ink: &mut Ink, words: &Words, left: f64| {
        let top = top + (HEIGHT + 1.0 - words.size[1]) / 2.0;
        words.draw(ink, [left, top, left, top], Anchor::Start, None);
    };
    let steps: Vec<(Step, _)> = steps_of(causes).filter(|(it, _)| !it.is_violation).collect();
    let about = match steps.len() {
        0 | 1 => "The sequence".into(),
        count => format!("All {count} steps"),
    };
    let label = format!("{TITLE}: {about}");
    let about = format!("{about} ›");
    let title =
        Words::default().with(Style::SMALL_BOLD, TITLE, width).with(Style::NOTE, &about, width);
    let mut left = margin + title.size[0];
    let violated_us = causes.steps.last().map_or_default(|it| it.time_us);
    let mut groups = alloc::vec![group("all".into(), label, violated_us, [margin, left], &|ink| {
        write(ink, &title, margin);
    })];
    let mut rule = Ink::new([0.0; 4]);
    rule.line("hb-rule", (margin, top + 0.5), (width - margin, top + 0.5));
    groups.push(Group::of(drawing, "steps", "", &mut rule.pen, String::new()));
    let words_of = |step: &Step| Words::default().with(SENTENCE, &step.text, two_lines(&step.text));
    let mut shown: Vec<_> = (1..)
        .zip(&steps)
        .map(|(position, (step, own))| (position, step, own, words_of(step)))
        .collect();
    while !shown.is_empty()
        && left + shown.iter().map(|it| GAP + INDENT + it.3.size[0]).sum::<f64>() > width - margin
    {
        shown.remove(shown.iter().position(|it| it.2.necessary_line.is_some()).unwrap_or(0));
    }
    for (position, step, own, words) in shown {
        let (start, end) = (left + GAP, left + GAP + INDENT + words.size[0]);
        let label = label_of(step, own.time_us);
        groups.push(group(format!("{position}"), label, own.time_us, [start, end], &|ink| {
            step.draw_badge(ink, (start + BADGE_RADIUS, top + (HEIGHT + 1.0) / 2.0));
            write(ink, &words, start + INDENT);
        }));
        left = end;
    }
    groups
}
