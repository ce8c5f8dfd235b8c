//! Clauses for a protocol's [`Situation`], and whole situations for families of protocols.
//!
//! The generic functions only collect facts, so that the wording is compiled once.

use crate::common::pictures::text::{shortened, thousands};
use crate::kit::*;
use crate::language::listed;
use crate::world::Operation;
use alloc::format;

/// A longer list of nodes is given as a number.
const LISTED_MAX: usize = 4;
/// The most characters of a key or a value that a clause quotes.
const QUOTE_MAX: usize = 24;

/// A number with its noun: "no entries", "1 entry" or "1,200 entries".
pub(crate) fn number_of(count: u64, noun: &str) -> String {
    match count {
        0 => format!("no {}", plural(noun)),
        1 => format!("1 {noun}"),
        _ => format!("{} {}", thousands(count), plural(noun)),
    }
}

fn plural(noun: &str) -> String {
    match noun.strip_suffix("ry") {
        Some(stem) => format!("{stem}ries"),
        None => format!("{noun}{}", if noun.ends_with('s') { "es" } else { "s" }),
    }
}

/// "1 entry is" or "3 entries are".
pub(crate) fn are(count: u64, noun: &str) -> String {
    format!("{} {}", number_of(count, noun), if count == 1 { "is" } else { "are" })
}

/// "1 entry has" or "3 entries have".
pub(crate) fn have(count: u64, noun: &str) -> String {
    format!("{} {}", number_of(count, noun), if count == 1 { "has" } else { "have" })
}

/// A count and its verb, for when the noun was just mentioned: "none have", "1 has" or "3 have".
pub(crate) fn others(count: u64, [one, many]: [&str; 2]) -> String {
    let number = if count == 0 { "none".into() } else { thousands(count) };
    format!("{number} {}", if count == 1 { one } else { many })
}

/// "2 of the 5 peers have", or whichever form fits the numbers, with a singular or plural verb.
pub(crate) fn share(part: usize, all: usize, noun: &str, [one, many]: [&str; 2]) -> String {
    let whole = number_of(all as u64, noun);
    match (part, all) {
        (0, 0 | 1) => format!("no {noun} {one}"),
        (0, 2) => format!("neither {noun} {one}"),
        (0, _) => format!("none of the {whole} {one}"),
        (1, 1) => format!("the only {noun} {one}"),
        (1, _) => format!("1 of the {whole} {one}"),
        (2, 2) => format!("both {} {many}", plural(noun)),
        _ if part == all => format!("all {whole} {many}"),
        _ => format!("{} of the {whole} {many}", thousands(part as u64)),
    }
}

/// Lists the nodes, followed by the singular or plural predicate. `None` if there are no nodes.
pub(crate) fn nodes_that(kernel: &Kernel, nodes: &[NodeId], forms: [&str; 2]) -> Option<String> {
    let names = || listed(nodes.iter().map(|id| kernel.name_of(*id)).collect::<Vec<_>>());
    match nodes.len() {
        0 => None,
        1 => Some(format!("{} {}", names(), forms[0])),
        2..=LISTED_MAX => Some(format!("{} {}", names(), forms[1])),
        count => Some(format!("{count} nodes {}", forms[1])),
    }
}

/// A key or a value, in quotation marks.
pub(crate) fn quoted(text: &str) -> String {
    format!("“{}”", shortened(text, QUOTE_MAX))
}

/// The processes of all nodes that are not down.
pub(crate) fn processes<'a, P: Protocol>(
    view: &'a WorldView<P>,
) -> impl Iterator<Item = (NodeId, &'a P::Process)> {
    view.kernel().ids().filter_map(|id| Some((id, view.process(id)?)))
}

/// The nodes that are not down and whose process matches.
pub(crate) fn nodes_where<P: Protocol>(
    view: &WorldView<P>,
    matches: fn(&P::Process) -> bool,
) -> Vec<NodeId> {
    processes(view).filter(|(_, process)| matches(process)).map(|(id, _)| id).collect()
}

/// "n1 is down" or "n1 is paused", if that is so.
pub(crate) fn stopped<P: Protocol>(view: &WorldView<P>, id: NodeId) -> Option<String> {
    view.why_unreachable(id, id)
}

/// Whether two nodes are running, and their link works in both directions.
fn can_talk(kernel: &Kernel, a: NodeId, b: NodeId) -> bool {
    let is_linked = a == b || kernel.links.connected(a, b) && kernel.links.connected(b, a);
    kernel.node(a).ready() && kernel.node(b).ready() && is_linked
}

fn servers(kernel: &Kernel) -> impl Iterator<Item = NodeId> + use<> {
    (0..kernel.servers).map(NodeId)
}

/// Why none of the `askers` can talk with `needed` servers, if that is so.
pub(crate) fn no_quorum(
    kernel: &Kernel,
    askers: &mut dyn Iterator<Item = NodeId>,
    needed: usize,
    noun: &str,
) -> Option<String> {
    let running = servers(kernel).filter(|id| kernel.node(*id).ready()).count();
    if running < needed {
        let only = if running == 0 { "" } else { "only " };
        let running = share(running, kernel.servers.into(), noun, ["is", "are"]);
        return Some(format!("{only}{running} running and a quorum needs {needed}"));
    }
    let reached = |id| servers(kernel).filter(|peer| can_talk(kernel, id, *peer)).count();
    let most = askers.filter(|id| kernel.node(*id).ready()).map(reached).max()?;
    let quorum = number_of(needed as u64, noun);
    (most < needed).then(|| format!("the network keeps a quorum of {quorum} out of reach"))
}

/// Why no server can talk with a majority of the servers, if that is so.
pub(crate) fn no_majority(kernel: &Kernel, noun: &str) -> Option<String> {
    no_quorum(kernel, &mut servers(kernel), majority(kernel.servers).into(), noun)
}

/// The servers that believe they are the leader, each with its epoch.
pub(crate) fn leaders<P: Protocol>(view: &WorldView<P>) -> Vec<(NodeId, u64)> {
    let leading = |id| {
        let status = view.process(id)?.status();
        let state = P::DECLARATION.states.get(usize::from(status.state))?;
        (state.family == Family::Leads).then_some((id, status.epoch))
    };
    view.servers().filter_map(leading).collect()
}

/// Summarises a replicated log: its leader, its progress, and why it is stuck, if it is. `title` is
/// the protocol's word for a leader, and `epoch` its word for an epoch.
pub(crate) fn replicated_log(
    kernel: &Kernel,
    leaders: &[(NodeId, u64)],
    [title, epoch]: [&str; 2],
    progress: String,
    obstacle: Option<String>,
) -> Situation {
    let Some(&(newest, number)) = leaders.iter().max_by_key(|(_, number)| *number) else {
        return match obstacle {
            None => Situation::new(format!("there is no {title}")).and(progress),
            _ => Situation::new(progress).stuck(&format!("no {title} can be elected"), obstacle),
        };
    };
    let during = if number == 0 { String::new() } else { format!(" in {epoch} {number}") };
    let leads = format!("{} is the {title}{during}", kernel.name_of(newest));
    let rivals: Vec<NodeId> = leaders.iter().map(|it| it.0).filter(|id| *id != newest).collect();
    let beliefs = ["still believes that it leads", "still believe that they lead"];
    let is_alone = kernel.servers > 1
        && servers(kernel).all(|id| id == newest || !can_talk(kernel, newest, id));
    let situation = match nodes_that(kernel, &rivals, beliefs) {
        Some(rivals) => Situation::new(format!("{leads}, but {rivals}")).and(progress),
        None if !kernel.node(newest).ready() => Situation::new(format!(
            "{} is paused, and was the {title}{during}",
            kernel.name_of(newest)
        ))
        .and(progress),
        None if is_alone => {
            Situation::new(format!("{leads}, but can reach no other server")).and(progress)
        }
        None => Situation::new(format!("{leads}, and {progress}")),
    };
    situation.stuck("nothing new can be committed", obstacle)
}

/// Summarises an election, given the leader that each running node believes in.
pub(crate) fn election(kernel: &Kernel, beliefs: &[(NodeId, Option<NodeId>)]) -> Situation {
    let those = |matches: &dyn Fn(NodeId, Option<NodeId>) -> bool| -> Vec<NodeId> {
        beliefs.iter().filter(|it| matches(it.0, it.1)).map(|it| it.0).collect()
    };
    let leaders = those(&|id, leader| leader == Some(id));
    let Some(lead) = nodes_that(kernel, &leaders, ["is the leader", "each claim to lead"]) else {
        let forms = ["still follows a former leader", "still follow a former leader"];
        let misled = nodes_that(kernel, &those(&|_, leader| leader.is_some()), forms);
        return Situation::new("there is no leader").and(misled);
    };
    let others = those(&|_, leader| leader != Some(leaders[0]));
    Situation::new(match nodes_that(kernel, &others, ["does not know it", "do not know it"]) {
        _ if leaders.len() > 1 => lead,
        Some(unaware) => format!("{lead}, but {unaware}"),
        None => format!("{lead}, and every node that is up knows it"),
    })
}

/// Whether the replicas of a store agree. `values` has each replica's value for each of its keys.
pub(crate) fn replicas(kernel: &Kernel, values: &[(NodeId, &Text, String)]) -> Situation {
    let is_up = |id: &NodeId| kernel.node(*id).effective_status() != crate::view::Status::Down;
    let up: Vec<NodeId> = servers(kernel).filter(is_up).collect();
    let Some((_, first_key, first_value)) = values.first() else {
        return Situation::new("no replica that is up holds a value");
    };
    let mut holders = alloc::collections::BTreeMap::<&Text, Vec<(NodeId, &str)>>::new();
    for (id, key, value) in values {
        holders.entry(key).or_default().push((*id, value));
    }
    for (key, held) in &holders {
        let value_at = |id: NodeId| held.iter().find(|it| it.0 == id).map(|it| it.1);
        if let Some(&other) = up.iter().find(|id| value_at(**id) != Some(held[0].1)) {
            let has = |id| {
                let value = value_at(id).map_or("nothing".into(), quoted);
                format!("{} has {value}", kernel.name_of(id))
            };
            let (key, one, other) = (quoted(key), has(held[0].0), has(other));
            return Situation::new(format!("the replicas differ on {key}: {one} and {other}"));
        }
    }
    let which = if up.len() == usize::from(kernel.servers) { "" } else { " that is up" };
    Situation::new(match holders.len() {
        1 => format!("every replica{which} has {} for {}", quoted(first_value), quoted(first_key)),
        keys => format!("every replica{which} has the same values for {keys} keys"),
    })
}

/// How many of the clients' operations have been answered.
pub(crate) fn answered(operations: &Chunked<Operation>, noun: &str) -> String {
    if operations.is_empty() {
        return format!("no {noun} has been made");
    }
    let count = operations.iter().filter(|it| it.returned_us.is_some()).count();
    format!("{} been answered", share(count, operations.len(), noun, ["has", "have"]))
}

/// How the requests to a service are faring.
pub(crate) fn service<P: Protocol>(view: &WorldView<P>) -> Situation {
    traffic(view.meter(), view.now_us(), view.operations())
}

fn traffic(meter: &Meter, now_us: u64, operations: &Chunked<Operation>) -> Situation {
    /// Below this many requests per second, report the totals instead of the recent rates.
    const RECENT_MIN: u64 = 10;
    let [load, good, bad] =
        [Measure::Load, Measure::Goodput, Measure::Errors].map(|it| meter.total(it));
    let overall = match (load, good + bad) {
        (0, _) => return Situation::new(answered(operations, "request")),
        (_, 0) => format!("{} been made, and none has ended", have(load, "request")),
        _ => format!(
            "{} succeeded, and {} failed",
            have(good, "request"),
            others(bad, ["has", "have"])
        ),
    };
    let recent = |measure| meter.read(measure, now_us).unwrap_or(0);
    let queued = recent(Measure::QueueDepth);
    let queued = (queued > 0).then(|| format!("{} waiting in queues", are(queued, "request")));
    // The samples of the first second are extrapolated.
    if now_us <= secs(1) || recent(Measure::Load) < RECENT_MIN {
        return Situation::new(overall).and(queued);
    }
    let good = number_of(recent(Measure::Goodput), "request");
    let bad = others(recent(Measure::Errors), ["failed"; 2]);
    Situation::new(format!("in the last second, {good} succeeded and {bad}"))
        .and(format!("in the whole run, {overall}"))
        .and(queued)
}
