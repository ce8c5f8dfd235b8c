//! Why a promise of primary-backup was broken, in one sentence with times, read off the trace.

use super::declare::Event;
use crate::kit::*;
use alloc::format;

/// The cause of a violation: who took over before it, what was acknowledged, what fault came
/// first.
pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let before = &trace[..(violation.event as usize).min(trace.len())];
    let name = |event: &TraceEvent| names.get(event.node.index()).map_or("?", String::as_str);
    let took_over = before.iter().rev().find(|event| Event::of(event) == Some(Event::Leader));
    let acknowledged = before.iter().find(|event| {
        Event::of(event) == Some(Event::Commit)
            && violation.index > 0
            && u64::from(event.b) >= violation.index
    });
    let fault = before.iter().rev().find(|event| {
        matches!(
            event.what,
            TraceEventKind::Crash
                | TraceEventKind::Kill
                | TraceEventKind::Partition
                | TraceEventKind::Cut
        )
    });
    let mut sentence = String::new();
    if let Some(event) = acknowledged {
        let at = at(event.time_us);
        sentence += &format!("{} acknowledged entry {} at {at}", name(event), violation.index);
    }
    if let Some(event) = took_over {
        let also = if sentence.is_empty() { "" } else { "; " };
        sentence += &format!("{also}{} took over at {}", name(event), at(event.time_us));
    }
    if let Some(event) = fault.filter(|_| took_over.is_some()) {
        let what = match event.what {
            TraceEventKind::Crash => "a crash",
            TraceEventKind::Kill => "a kill",
            TraceEventKind::Partition => "a partition",
            _ => "a cut",
        };
        sentence += &format!(", after {what} at {}", at(event.time_us));
    }
    if !sentence.is_empty() {
        sentence.push('.');
    }
    let time_us = acknowledged.or(fault).map(|event| event.time_us);
    Cause { sentence, time_us, arrows: Vec::new() }
}

/// Virtual time as captions say it.
fn at(time_us: u64) -> String {
    format!("{}.{:03} s", time_us / 1_000_000, time_us / 1_000 % 1_000)
}
