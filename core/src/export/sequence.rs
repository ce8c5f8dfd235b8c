//! Draws the sequence view of a run or a recording at its cursor, or gives it in words.

use super::still::{Still, words_above};
use crate::picture::Size;
use crate::picture::Words;
use crate::picture::sequence::Query;
use crate::recorded::Recorded;
use crate::run::{Run, seconds};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const WIDE_PX: f64 = 904.0;
const NARROW_PX: f64 = 390.0;

/// Moves the cursor to the run's first violation, or else to its end, and returns that time in
/// virtual µs.
pub fn sequence_instant(run: &mut Run) -> u64 {
    run.seek(run.length_us());
    let instant_us = run.violations().first().map_or(run.time_us(), |it| it.time_us);
    run.seek(instant_us);
    instant_us
}

/// The rows of the sequence view, each as a sentence. After a violation they are the steps that led
/// to it, and its whole statement follows.
pub fn sequence_words(run: &Run, query: &Query) -> Vec<String> {
    let mut rows = run.transcript().sequence(query).describe();
    rows.extend(
        run.violations()
            .first()
            .map(|it| format!("Violated: {}", run.with_display_names(&it.statement))),
    );
    rows
}

/// The sequence view as an SVG file. It is as wide as `room`, and as tall as its rows. Of `still`, it
/// uses the theme, the lines of the caption and whether it is narrow.
pub fn sequence(run: &Run, query: &Query, still: &Still, room: Option<Size>) -> String {
    let sequence = run.transcript().sequence(query);
    let mut words = words_above(run, still, sequence.describe());
    if let Some(violation) = run.causes().and_then(|it| it.steps.last()) {
        words.caption = format!("Violated: {}", violation.under);
    }
    sequence.document(width(still, room), &words, still.theme)
}

/// Like [`sequence_words`], for a recording.
pub fn recorded_sequence_words(recorded: &Recorded, query: &Query) -> Vec<String> {
    let mut rows = recorded.transcript().sequence(query).describe();
    rows.extend(recorded.violation().map(|it| format!("Violated: {}", it.statement)));
    rows
}

/// Like [`sequence`], for a recording.
pub fn recorded_sequence(
    recorded: &Recorded,
    query: &Query,
    still: &Still,
    room: Option<Size>,
) -> String {
    let sequence = recorded.transcript().sequence(query);
    let (protocol, time) = (recorded.declaration().title, seconds(recorded.time_us()));
    let title = Some(recorded.title()).filter(|it| !it.is_empty()).unwrap_or(protocol);
    let words = Words {
        title: format!("{title} at {time}"),
        description: sequence.describe().join(" "),
        caption: recorded
            .violation()
            .map_or(title.into(), |it| format!("Violated: {}", it.statement)),
        about: format!("{protocol} · {time}"),
        lines: still.lines,
    };
    sequence.document(width(still, room), &words, still.theme)
}

fn width(still: &Still, room: Option<Size>) -> f64 {
    room.map_or(if still.narrow { NARROW_PX } else { WIDE_PX }, |it| it.width)
}
