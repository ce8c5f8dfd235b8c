//! What the narration says about the start of a run, lost messages, clients and load.

use crate::declare::Declaration;
use crate::diagram::duration_text;
use crate::language::listed;
use crate::language::shorten;
use crate::measure::{Measure, Meter, SAMPLE_US};
use crate::run::Run;
use crate::world::{Loss, Operation, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A caption's two lines: what happened, and why it matters.
pub(super) type Sentences = (String, String);

/// The most characters of a request or an answer that a caption quotes.
pub(super) const QUOTE_MAX: usize = 40;

/// The first caption of a run that has no other.
pub(super) fn opening(run: &Run) -> Sentences {
    let (scenario, declaration) = (run.parsed(), run.declaration());
    let nodes = scenario.nodes();
    let plural = if nodes == 1 { "" } else { "s" };
    let start = match run.design() {
        Some(design) => format!("The system starts with {} parts", design.parts.len()),
        None => format!("{}: the run starts with {nodes} node{plural}", declaration.title),
    };
    match scenario.bugs() {
        [] => (format!("{start}."), String::new()),
        [name] => {
            let bug = declaration.bugs.iter().find(|bug| bug.name == name);
            (format!("{start} and the bug {name}."), bug.map_or_default(|bug| bug.about).into())
        }
        names => (format!("{start} and several bugs."), format!("They are {}.", listed(names))),
    }
}

/// A lost message, given the event that sent it.
pub(super) fn lost(
    event: &TraceEvent,
    send: &TraceEvent,
    names: &[String],
    declaration: &Declaration,
) -> Option<Sentences> {
    let (from, to) = (names.get(event.node.index())?, names.get(event.peer.index())?);
    let kind = declaration.messages.get(usize::from(send.sub))?.label;
    let under = match event.sub {
        why if why == Loss::Down as u8 => format!("{to} is down, so nothing receives it."),
        why if why == Loss::Cut as u8 => {
            format!("The network does not deliver it, and {from} is not told.")
        }
        why if why == Loss::Full as u8 => "There is no room for it in the queue.".into(),
        _ => format!("{to} never sees it, and {from} is not told."),
    };
    let what =
        if kind.ends_with("message") { kind.into() } else { format!("“{kind}” message") };
    Some((format!("{from}'s {what} to {to} is lost."), under))
}

/// The beginning or the end of a client's operation.
pub(super) fn operation(event: &TraceEvent, client: &str, operation: &Operation) -> Sentences {
    let request = shorten(&operation.request, QUOTE_MAX);
    let waited = duration_text(event.time_us - operation.invoked_us);
    match event.what {
        TraceEventKind::Request => {
            (format!("{client} begins the operation “{request}”."), String::new())
        }
        TraceEventKind::Answer => (
            format!("{client}'s “{request}” returns “{}”.", shorten(&operation.answer, QUOTE_MAX)),
            format!("The client waited {waited} for this answer."),
        ),
        _ => (
            format!("{client} gives up on “{request}” after {waited}."),
            "Without an answer, the client cannot know whether the operation took effect.".into(),
        ),
    }
}

/// How much of the load succeeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Health {
    Good,
    Degraded,
    Collapsed,
}

/// The second before a sample, unless it had too few requests to say anything.
pub(super) fn load(meter: &Meter, time_us: u64) -> Option<(Health, Sentences)> {
    const REQUESTS_MIN: u64 = 10;
    let read = |measure| meter.sampled(measure, time_us);
    let load = read(Measure::Load).filter(|&load| load >= REQUESTS_MIN)?;
    let goodput = read(Measure::Goodput)?;
    let health = match goodput * 100 / load {
        // So few may simply still be on their way.
        _ if goodput + REQUESTS_MIN > load => Health::Good,
        0..40 => Health::Collapsed,
        40..85 => Health::Degraded,
        _ => Health::Good,
    };
    let count = |measure, one: &str, many: &str| match read(measure)? {
        0 => None,
        1 => Some(format!("1 {one}")),
        count => Some(format!("{count} {many}")),
    };
    let facts = [
        count(Measure::Errors, "error", "errors"),
        count(Measure::Retries, "extra attempt", "extra attempts"),
        count(Measure::QueueDepth, "request in the queues", "requests in the queues"),
        read(Measure::P99).map(|us| format!("a p99 latency of {}", duration_text(us))),
    ];
    let facts: Vec<String> = facts.into_iter().flatten().collect();
    // The caption stays while the load changes, so it says when it was measured.
    let until = duration_text(time_us / SAMPLE_US * SAMPLE_US);
    let text =
        format!("In the second up to {until}: {load} new requests, and {goodput} successes.");
    let under = if facts.is_empty() {
        String::new()
    } else {
        format!("The system had {}.", listed(&facts))
    };
    Some((health, (text, under)))
}
