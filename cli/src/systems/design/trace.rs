//! `design trace FILE`: where one request spent its time.

use super::text::aligned;
use crate::shared::arguments::time_of;
use crate::shared::output::{out, out_line, plain, print_json};
use crate::shared::play;
use crate::shared::status::Status;
use happens_before::diagram::{RequestTrace, TraceSpan, duration_text, offset_text};
use happens_before::language::Span;
use happens_before::run::{Run, Stop, seconds};
use serde_json::{Value, json};
use std::path::PathBuf;

/// The width of the bar of a span that lasts for the whole trace.
const BAR_CHARS: i64 = 30;

/// Which request to trace.
#[derive(clap::Args)]
pub struct Arguments {
    /// A design's scenario file, or - for standard input.
    file: PathBuf,
    /// Choose among the latest requests at this time [default: the first violation of a data
    /// check, or else the end]
    #[arg(long, value_name = "TIME", value_parser = time_of)]
    at: Option<u64>,
    /// The request, as --list names it [default: the one that violated a data check, or else the
    /// slowest]
    #[arg(long, value_name = "NAME", conflicts_with = "list")]
    request: Option<String>,
    /// List the requests to choose from.
    #[arg(long)]
    list: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

/// Prints a trace, or the list of them. It judges nothing.
pub fn run(arguments: &Arguments) -> Result<Status, Status> {
    let source = super::read(&arguments.file)?;
    let until_us = arguments.at.unwrap_or(source.end_us());
    if until_us > source.end_us() {
        eprintln!("error: --at must be within the run, which ends at {}", Span(source.end_us()));
        return Err(Status::Unreadable);
    }
    let mut run = Run::new(source.played()).map_err(|_| Status::Unreadable)?;
    let is_at_violation = arguments.at.is_none() && run.advance(until_us) == Stop::Violated;
    let until_us = if is_at_violation { run.time_us() } else { until_us };
    let status = play::seek(&mut run, Some(until_us), arguments.file.display());
    let (traces, now) = (run.traces(), seconds(run.time_us()));
    if traces.is_empty() {
        eprintln!("warning: there is no request to trace at {now}. Choose another time with --at.");
        return Err(Status::Unknown);
    }
    if arguments.list {
        if arguments.json {
            print_json(&Vec::from_iter(traces.iter().map(as_json)));
        } else {
            traces.iter().for_each(|trace| out_line!("{}", summary(trace)));
        }
        return Ok(status);
    }

    let violation = run.violations().first().filter(|_| is_at_violation);
    let is_blamed = |trace: &RequestTrace| {
        violation.is_some_and(|it| run.evidence(it).keys.contains(&trace.name))
    };
    let chosen = match &arguments.request {
        Some(name) => traces.iter().find(|trace| trace.name == *name),
        None => traces.iter().max_by_key(|trace| (is_blamed(trace), trace.duration_us)),
    };
    let Some(trace) = chosen else {
        eprintln!(
            "error: that request is not among the latest at {now}. --list shows those that are."
        );
        return Err(Status::Unreadable);
    };
    if arguments.json {
        print_json(&as_json(trace));
        return Ok(status);
    }
    if let Some(violation) = violation.filter(|_| is_blamed(trace)) {
        out_line!(
            "VIOLATED: {} {}",
            plain(&violation.statement),
            plain(&run.explain(violation).sentence)
        );
    }
    out!("{}\n\n{}", summary(trace), waterfall(&trace.actual.spans));
    Ok(status)
}

fn summary(trace: &RequestTrace) -> String {
    let (began, took) = (seconds(trace.started_us), duration_text(trace.duration_us));
    plain(&format!("{} began at {began} and took {took}: {}", trace.name, trace.outcome.text))
}

fn waterfall(spans: &[TraceSpan]) -> String {
    let length_us = spans.iter().map(|span| span.to_us).max().unwrap_or(0).max(1);
    let column = |us: i64| (us.max(0) * BAR_CHARS / length_us) as usize;
    let row = |span: &TraceSpan| {
        let (from, to) = (column(span.from_us), column(span.to_us));
        vec![
            "  ".repeat(span.depth.into()) + &span.label,
            offset_text(span.from_us),
            duration_text(span.to_us.abs_diff(span.from_us)),
            " ".repeat(from) + &"=".repeat(to.saturating_sub(from).max(1)),
            span.chip.text.clone(),
        ]
    };
    aligned(&Vec::from_iter(spans.iter().map(row)))
}

fn as_json(trace: &RequestTrace) -> Value {
    let span = |TraceSpan { label, depth, from_us, to_us, chip, .. }: &TraceSpan| {
        json!({
            "label": label, "depth": depth, "from_us": from_us, "to_us": to_us, "note": chip.text,
        })
    };
    json!({
        "request": trace.name,
        "outcome": trace.outcome.text,
        "started_us": trace.started_us,
        "duration_us": trace.duration_us,
        "spans": Vec::from_iter(trace.actual.spans.iter().map(span)),
    })
}
