//! Exports a run as a ShiViz log: each step of each process, with its vector clock.

use crate::run::{Run, words_of};
use crate::stamps::Stamps;
use crate::world::{NONE, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write;

/// ShiViz reads its parser from the first line. The second, the delimiter between runs, stays
/// empty.
const PARSER: &str = r"(?<time>\S+) (?<host>\S+) (?<clock>{[^}]*}) (?<event>.*)";

/// A line describes at most this many of its step's events, and counts the rest.
const EVENTS_PER_LINE_MAX: usize = 6;

/// A log ends after this many bytes. Every line has an entry for every node, so the log of a large
/// cluster would otherwise run to gigabytes.
pub const SHIVIZ_BYTES_MAX: usize = 200_000_000;

/// The log up to the run's cursor or [`SHIVIZ_BYTES_MAX`]. Of a long run it covers only the
/// [opening](Run::opening_events). Each line is one step of a process, as
/// in `stamps`: its trigger and its effects. The environment's actions belong to no process, and
/// are left out.
///
/// ShiViz can open the file directly, because its first two lines say how to parse it.
pub fn shiviz(run: &Run) -> String {
    shiviz_within(run, SHIVIZ_BYTES_MAX).0
}

/// The same, ending with the line that reaches `bytes`. If events are left out, the second value is
/// the time of the first of them in µs. The shortened log is still a valid one.
pub fn shiviz_within(run: &Run, bytes: usize) -> (String, Option<u64>) {
    let (names, (events, cut_us)) = (run.names(), run.opening_events());
    let mut steps = steps(names.len(), events);
    let mut clocks = alloc::vec![alloc::vec![0u32; names.len()]; names.len()];
    let mut out = format!("{PARSER}\n\n");
    for index in 0..steps.len() {
        let event = &events[steps[index].events[0] as usize];
        if out.len() >= bytes {
            return (out, Some(event.time_us));
        }
        let (host, clock) = (&names[event.node.index()], &mut clocks[event.node.index()]);
        if let Some(sender) = steps[index].sender {
            let sender = &mut steps[sender];
            clock.iter_mut().zip(&sender.clock).for_each(|(own, sent)| *own = (*own).max(*sent));
            sender.receipts -= 1;
            if sender.receipts == 0 {
                sender.clock = Vec::new();
            }
        }
        clock[event.node.index()] += 1;
        let step = &mut steps[index];
        if step.receipts > 0 {
            step.clock.clone_from(clock);
        }
        // Writing into a String cannot fail.
        let _ = write!(out, "{}us {host} ", event.time_us);
        let mut separator = '{';
        for (count, name) in clock.iter().zip(names).filter(|(count, _)| **count > 0) {
            let _ = write!(out, "{separator}\"{name}\":{count}");
            separator = ',';
        }
        let mut descriptions: Vec<String> = step
            .events
            .iter()
            .take(EVENTS_PER_LINE_MAX)
            .map(|&id| describe_event(run, host, id))
            .collect();
        if step.events.len() > EVENTS_PER_LINE_MAX {
            descriptions.push(format!("and {} more", step.events.len() - EVENTS_PER_LINE_MAX));
        }
        let _ = writeln!(out, "}} {}", descriptions.join("; "));
    }
    (out, cut_us)
}

/// A step of a process.
#[derive(Default)]
struct Step {
    /// Its events, beginning with the one that starts it.
    events: Vec<u32>,
    /// The step that sent the message which this one receives.
    sender: Option<usize>,
    /// How many receipts of its messages are still to be written.
    receipts: u32,
    /// Its vector clock, kept only until those are written.
    clock: Vec<u32>,
}

/// The steps of a run, in an order that is consistent with happens-before.
fn steps(nodes: usize, events: &[TraceEvent]) -> Vec<Step> {
    let stamps = Stamps::of(nodes, events);
    let mut steps: Vec<Step> = Vec::new();
    let mut step_of = alloc::vec![NONE; events.len()];
    for (id, event) in (0u32..).zip(events) {
        let Some((first, _)) = stamps.step_of(id) else { continue };
        if first == id {
            let sender = step_of.get(event.cause as usize).copied();
            // A step that begins with a send is the refusal of a connection.
            let receives = matches!(event.what, TraceEventKind::Receive | TraceEventKind::Send);
            let sender = sender.filter(|step| *step != NONE && receives);
            let sender = sender.map(|step| step as usize);
            if let Some(sender) = sender {
                steps[sender].receipts += 1;
            }
            step_of[id as usize] = steps.len() as u32;
            steps.push(Step { sender, ..Step::default() });
        }
        step_of[id as usize] = step_of[first as usize];
        steps[step_of[id as usize] as usize].events.push(id);
    }
    steps
}

/// An event's description, without its own node's name in front.
fn describe_event(run: &Run, host: &str, id: u32) -> String {
    let description = words_of(run, id);
    let rest = description.trim_prefix(host);
    String::from(rest.trim_start_matches([':', ' ']))
}
