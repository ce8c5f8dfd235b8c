//! Reads the last line of a recording: its violations, verdicts, captions and faults.

use super::fields::{
    existing_node, items_or_empty, keyword, leak, link, must_be, node_indexes, number, number_or,
    text, text_or_empty, to_u32, whole_number,
};
use super::{Read, Value};
use crate::recorded::keywords::LINE_STATES;
use crate::recorded::{Recorded, Violated};
use crate::run::{Beat, CaptionPoint, FlagView, LineView, Verdict};
use alloc::string::String;
use alloc::vec::Vec;

pub fn read<V: Value>(recorded: &mut Recorded, line: &V) -> Read<()> {
    recorded.end_us = recorded.end_us.max(number(line, "end")?);
    recorded.digest = text_or_empty(line, "digest");
    if let Some(series) = line.field("series") {
        recorded.series = super::measured::series(&series)?;
    }
    for value in items_or_empty(line, "violations")? {
        let violated = violated(recorded, &value)?;
        recorded.violations.push(violated);
    }
    for value in items_or_empty(line, "verdicts")? {
        recorded.verdicts.push(verdict(&value)?);
    }
    for value in items_or_empty(line, "captions")? {
        recorded.captions.push(Beat {
            time: number(&value, "time")?,
            line: to_u32(number_or(&value, "line", 0)?, "line")?,
            text: text(&value, "text")?,
            under: text_or_empty(&value, "under"),
            event: to_u32(number_or(&value, "event", 0)?, "event")?,
            question: text_or_empty(&value, "question"),
            answers: strings(&value, "answers")?,
            bears_out: text_or_empty(&value, "bears_out"),
        });
    }
    recorded.captions_total = number_or(line, "captions_total", 0)? as usize;
    for value in items_or_empty(line, "points")? {
        recorded.points.push(CaptionPoint {
            line: to_u32(number(&value, "line")?, "line")?,
            time: number(&value, "time")?,
            event: to_u32(number_or(&value, "event", 0)?, "event")?,
            until: number(&value, "until")?,
            names: strings(&value, "names")?,
        });
    }
    for value in items_or_empty(line, "flags")? {
        recorded.flags.push(FlagView {
            time: number(&value, "time")?,
            label: text(&value, "label")?,
            line: to_u32(number_or(&value, "line", 0)?, "line")?,
            played: false,
        });
    }
    for value in items_or_empty(line, "lines")? {
        recorded.lines.push(line_view(&value)?);
    }
    Ok(())
}

fn strings<V: Value>(value: &V, name: &str) -> Read<Vec<String>> {
    let items = items_or_empty(value, name)?;
    items.iter().map(|it| it.text().ok_or_else(|| must_be(name, "strings"))).collect()
}

fn violated<V: Value>(recorded: &Recorded, value: &V) -> Read<Violated> {
    let nodes = |name: &str| match value.field(name) {
        Some(list) => node_indexes(recorded, &list),
        None => Ok(Vec::new()),
    };
    let cell = |cell: &V| {
        let parts = cell.items().unwrap_or_default();
        let [node, index] = parts.as_slice() else { return Err(must_be("cells", "pairs")) };
        let node = existing_node(recorded, node).ok_or_else(|| must_be("cells", "nodes"))?;
        Ok((node, whole_number(index).ok_or_else(|| must_be("cells", "indexes"))?))
    };
    let arrows = items_or_empty(value, "arrows")?;
    Ok(Violated {
        check: text(value, "check")?,
        time_us: number(value, "t")?,
        event: to_u32(number(value, "event")?, "event")?,
        statement: text_or_empty(value, "statement"),
        nodes: nodes("nodes")?,
        cells: items_or_empty(value, "cells")?.iter().map(cell).collect::<Read<Vec<_>>>()?,
        arrows: arrows.iter().map(|pair| link(recorded, pair)).collect::<Read<Vec<_>>>()?,
        cause: text_or_empty(value, "cause"),
        cause_us: value.field("cause_t").map(|_| number(value, "cause_t")).transpose()?,
    })
}

fn verdict<V: Value>(value: &V) -> Read<Verdict> {
    use crate::run::VerdictStatus::{self, Holds, NotDue, NotJudged, Unknown, Violated};
    const OUTCOMES: [(VerdictStatus, &str); 4] =
        [(Holds, "Holds"), (Violated, "Violated"), (Unknown, "Unknown"), (NotDue, "Pending")];
    let is = |name: &str| value.field(name).and_then(|field| field.truth()).unwrap_or(false);
    let (formal, detail) = (text_or_empty(value, "formal"), text_or_empty(value, "detail"));
    // The format has four outcomes, and tells the other cases apart by the detail. Up to 0.2.4, a
    // check that was not judged was written as `Holds`.
    let stored = keyword(value, "outcome", &OUTCOMES)?;
    let status = match stored {
        Holds | NotDue if detail.starts_with("not judged: ") => NotJudged,
        NotDue if !formal.is_empty() => Unknown,
        status => status,
    };
    Ok(Verdict {
        plain: text(value, "plain")?,
        formal,
        status,
        is_pending: stored == NotDue && status != NotJudged,
        detail,
        expected: is("expected"),
        line: to_u32(number_or(value, "line", 0)?, "line")?,
        fails: is("fails"),
    })
}

fn line_view<V: Value>(value: &V) -> Read<LineView> {
    Ok(LineView {
        state: keyword(value, "state", &LINE_STATES)?,
        at: value.field("at").map(|_| number(value, "at")).transpose()?,
        resolved: text_or_empty(value, "resolved"),
        reason: text_or_empty(value, "reason"),
        violated: value.field("violated").and_then(|field| field.truth()).unwrap_or(false),
        models: leak(text_or_empty(value, "models")),
        beyond: leak(text_or_empty(value, "beyond")),
    })
}
