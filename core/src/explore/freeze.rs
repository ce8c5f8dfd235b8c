//! Freezes a scenario: rewrites it so that its faults are explicit and its run is the same.
//! Selectors become node names, rates become faults of single messages, and triggers become `at`
//! lines where that gives the same run.

use super::recording::{Recording, affected_nodes, record};
use crate::draw::StableHasher;
use crate::language::*;
use crate::language::{Diagnostic, parse};
use crate::process::NodeId;
use crate::protocols::{DECLARATIONS, find};
use crate::run::expand_chaos;
use crate::world::{
    EventId, Kernel, LineClass, Loss, NONE, TraceEvent, TraceEventKind, link_setting_code,
};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use happens_before_primitives::order::CompactSort;

/// The result of [`freeze`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frozen {
    /// The frozen scenario.
    pub text: String,
    /// Whether its run has the same digest as the original. If not, the runs differ only in when
    /// messages are recorded as lost, because a line that drops or delays a message changes where
    /// on its way that happens.
    pub exact: bool,
}

/// Rewrites a scenario so that its lines name the nodes and messages that its faults hit. The run
/// stays the same.
///
/// # Errors
/// The scenario is invalid.
pub fn freeze(text: &str) -> Result<Frozen, Vec<Diagnostic>> {
    let scenario = parse(text, DECLARATIONS)?;
    let Some(protocol) = find(scenario.protocol()) else { return Err(Vec::new()) };
    let until_us = scenario.length_us();
    let mut scenario = expand_chaos(&scenario, protocol.declaration);
    if scenario.length_us() != until_us {
        scenario = scenario.with_end(until_us);
    }
    let original = record(&scenario, protocol, until_us);
    let mut frozen = expand_rates(&resolve_selectors(&scenario, &original), &original);
    // Rewrite the last trigger first, so that the line numbers of the remaining ones stay valid.
    for line in trigger_lines(&frozen).into_iter().rev() {
        let recording = record(&frozen, protocol, until_us);
        let expected = trace_hash(&recording.trace);
        let rewrites = [expand_trigger, name_trigger_nodes, name_trigger_targets];
        let mut candidates = rewrites.into_iter().map(|rewrite| rewrite(&frozen, &recording, line));
        let runs_the_same = |candidate: &Scenario| {
            trace_hash(&record(candidate, protocol, until_us).trace) == expected
        };
        if let Some(candidate) = candidates.find(runs_the_same) {
            frozen = candidate;
        }
    }
    let digest = record(&frozen, protocol, until_us).world.kernel.digest_value();
    let exact = digest == original.world.kernel.digest_value();
    Ok(Frozen { text: frozen.to_string(), exact })
}

/// A hash of the trace without the events that freezing may change: losses, duplications, changes
/// of rate, and the events that record a line being run or skipped.
pub(super) fn trace_hash(trace: &[TraceEvent]) -> u64 {
    let rate_codes = [LinkSetting::Loss(0), LinkSetting::Duplicate(0), LinkSetting::Reorder(0)]
        .map(|law| link_setting_code(law).0);
    let mut hasher = StableHasher::default();
    for event in trace {
        let is_rate = event.what == TraceEventKind::Law && rate_codes.contains(&event.sub);
        if !is_rate
            && !matches!(
                event.what,
                TraceEventKind::Lost
                    | TraceEventKind::Line
                    | TraceEventKind::Skipped
                    | TraceEventKind::Doubled
            )
        {
            let header = (event.time_us, event.what as u8, event.sub, event.node, event.peer);
            (header, event.a, event.b, event.c).hash(&mut hasher);
        }
    }
    hasher.finish()
}

/// Replaces the selectors of `at` lines with node names, and removes the lines that had no effect.
pub(super) fn resolve_selectors(scenario: &Scenario, recording: &Recording) -> Scenario {
    let mut frozen = scenario.clone();
    for effect in &recording.lines {
        let statement = &mut frozen.statements[effect.line as usize - 1];
        let Kind::At { action, .. } = &mut statement.kind else { continue };
        match &effect.action {
            Some(named) => *action = named.clone(),
            None => statement.kind = Kind::Blank,
        }
    }
    // Remove the lines that have become blank, unless they have a comment.
    let was_blank = |index: usize| scenario.statements[index].kind == Kind::Blank;
    let mut index = 0;
    frozen.statements.retain(|statement| {
        index += 1;
        statement.kind != Kind::Blank || statement.comment.is_some() || was_blank(index - 1)
    });
    frozen
}

/// Whether a line sets the rate of loss, duplication or reordering.
pub(super) fn is_rate(kind: &Kind) -> bool {
    let (Kind::Network { setting, .. } | Kind::At { action: Action::Network(_, setting), .. }) =
        kind
    else {
        return false;
    };
    matches!(setting, LinkSetting::Loss(_) | LinkSetting::Duplicate(_) | LinkSetting::Reorder(_))
}

/// Replaces the `loss`, `duplicate` and `reorder` lines with one line for each message that they
/// hit.
pub(super) fn expand_rates(scenario: &Scenario, recording: &Recording) -> Scenario {
    let mut frozen = scenario.clone();
    if !frozen.statements.iter().any(|s| is_rate(&s.kind)) {
        return frozen;
    }
    frozen.statements.retain(|statement| !is_rate(&statement.kind));
    let fates = drawn_fates(recording);
    let fates = fates.into_iter().map(Statement::new);
    let at = timed_lines_index(&frozen);
    frozen.statements.splice(at..at, fates);
    frozen
}

/// A line for each message that was randomly lost, duplicated or reordered.
fn drawn_fates(recording: &Recording) -> Vec<Kind> {
    let (trace, kernel) = (&recording.trace, &recording.world.kernel);
    let kinds = recording.world.members.declaration().messages;
    let fate_line = |send: EventId, fate: Fate| {
        let sent = trace[send as usize];
        let link = Link::new(kernel.node_name(sent.node), kernel.node_name(sent.peer));
        let kind = kinds[usize::from(sent.sub)].name;
        Kind::Fate { fate, message: MessageName::new(link, kind, sent.c) }
    };
    let mut fates = Vec::new();
    let mut lost = Vec::new();
    for event in trace {
        match event.what {
            TraceEventKind::Lost if event.sub == Loss::Drawn as u8 => {
                lost.push(event.cause);
                fates.push(fate_line(event.cause, Fate::Drop));
            }
            TraceEventKind::Doubled => fates.push(fate_line(event.cause, Fate::Duplicate)),
            _ => {}
        }
    }
    for &(send, by_us) in recording.reordered.iter().filter(|(send, _)| !lost.contains(send)) {
        fates.push(fate_line(send, Fate::Delay(by_us)));
    }
    fates
}

/// The index at which `at` lines belong: that of the first one, or else before the expectations and
/// the end.
fn timed_lines_index(scenario: &Scenario) -> usize {
    let statements = &scenario.statements;
    let timed = statements.iter().position(|s| matches!(s.kind, Kind::At { .. }));
    let is_closing = |s: &Statement| {
        matches!(
            s.kind,
            Kind::Expect(_) | Kind::Goal(_) | Kind::Always(_) | Kind::Never(_) | Kind::End(_)
        )
    };
    let closing = || statements.iter().position(is_closing);
    timed.or_else(closing).unwrap_or(statements.len())
}

/// Adds `at` lines, each after any existing line with the same time.
pub(super) fn with_timed_lines(scenario: &Scenario, added: Vec<(u64, Action)>) -> Scenario {
    let at = timed_lines_index(scenario);
    let mut rest = scenario.statements.clone();
    let mut timed: Vec<(u64, Statement)> = Vec::new();
    rest.retain(|statement| match statement.kind {
        Kind::At { time_us, .. } => {
            timed.push((time_us, statement.clone()));
            false
        }
        _ => true,
    });
    let new = |(time_us, action)| (time_us, Statement::new(Kind::At { time_us, action }));
    timed.extend(added.into_iter().map(new));
    timed.order_by_key(|&(time_us, _)| time_us);
    let at = at.min(rest.len());
    rest.splice(at..at, timed.into_iter().map(|(_, statement)| statement));
    Scenario::new(rest)
}

// ---- triggers ----

/// The line numbers of the `when` lines, except those that only show a caption.
pub(super) fn trigger_lines(scenario: &Scenario) -> Vec<u32> {
    let acts =
        |kind: &Kind| matches!(kind, Kind::When { then, .. } if !matches!(then, Action::Say(..)));
    scenario.lines().filter(|(_, kind)| acts(kind)).map(|(line, _)| line).collect()
}

/// One firing of a trigger.
struct Firing {
    time_us: u64,
    /// The node whose event fired it.
    at: Option<NodeId>,
    /// The nodes that it affected.
    nodes: Vec<NodeId>,
}

fn firings(recording: &Recording, line: u32) -> Vec<Firing> {
    let script = &recording.world.plan().when;
    let Some(rank) = script.iter().position(|when| when.line == line) else { return Vec::new() };
    let trace = &recording.trace;
    let is_this_trigger = |e: &TraceEvent| e.sub == LineClass::When as u8 && e.a == rank as u32;
    let skipped: Vec<u32> = trace
        .iter()
        .filter(|e| e.what == TraceEventKind::Skipped && is_this_trigger(e))
        .map(|e| e.cause)
        .collect();
    let mut firings = Vec::new();
    for (id, event) in (0u32..).zip(trace) {
        if event.what != TraceEventKind::Line || !is_this_trigger(event) || skipped.contains(&id) {
            continue;
        }
        let cause = trace.get(event.cause as usize);
        let at = cause.map(|cause| cause.node).filter(|node| *node != crate::world::NO_NODE);
        firings.push(Firing { time_us: event.time_us, at, nodes: affected_nodes(trace, id) });
    }
    firings
}

/// The action with these nodes in place of its selector.
fn with_targets(action: &Action, nodes: &[NodeId], kernel: &Kernel) -> Action {
    let mut action = action.clone();
    if let Some(selector) = action.selector_mut()
        && !nodes.is_empty()
    {
        *selector = Selector::of(nodes.iter().map(|id| kernel.node_name(*id)));
    }
    action
}

fn trigger_action(scenario: &Scenario, line: u32) -> Option<&Action> {
    match &scenario.statements.get(line as usize - 1)?.kind {
        Kind::When { then, .. } => Some(then),
        _ => None,
    }
}

/// Replaces a trigger with an `at` line for each firing. This changes the run if the trigger fired
/// between a handler and the release of its effects.
pub(super) fn expand_trigger(scenario: &Scenario, recording: &Recording, line: u32) -> Scenario {
    let Some(then) = trigger_action(scenario, line) else { return scenario.clone() };
    let timed = firings(recording, line)
        .iter()
        .map(|firing| (firing.time_us, with_targets(then, &firing.nodes, &recording.world.kernel)))
        .collect();
    let mut rest = scenario.clone();
    rest.statements.remove(line as usize - 1);
    with_timed_lines(&rest, timed)
}

/// Names a trigger's targets, if they were the same in every firing. Removes a trigger that never
/// fired.
pub(super) fn name_trigger_targets(
    scenario: &Scenario,
    recording: &Recording,
    line: u32,
) -> Scenario {
    let mut named = scenario.clone();
    let all = firings(recording, line);
    let Some(first) = all.first() else {
        named.statements.remove(line as usize - 1);
        return named;
    };
    if let Kind::When { then, .. } = &mut named.statements[line as usize - 1].kind
        && all.iter().all(|firing| firing.nodes == first.nodes)
    {
        *then = with_targets(then, &first.nodes, &recording.world.kernel);
    }
    named
}

/// Like [`name_trigger_targets`], and also names the node whose event fires the trigger, if that
/// was always the same. This changes the run if the event is something that one node's handler does
/// to another node.
pub(super) fn name_trigger_nodes(
    scenario: &Scenario,
    recording: &Recording,
    line: u32,
) -> Scenario {
    let mut named = name_trigger_targets(scenario, recording, line);
    let all = firings(recording, line);
    let Some(at) = all.first().and_then(|firing| firing.at) else { return named };
    if let Kind::When { event, .. } = &mut named.statements[line as usize - 1].kind
        && event.of.is_none()
        && all.iter().all(|firing| firing.at == Some(at))
    {
        event.of = Some(recording.world.kernel.node_name(at));
    }
    named
}

// ---- clients ----

/// Replaces the clients' periodic workloads with one line for each request.
pub(super) fn expand_workloads(scenario: &Scenario, recording: &Recording) -> Scenario {
    let world = &recording.world;
    let mut requests = Vec::new();
    for event in &recording.trace {
        // Skip scripted requests, which have their line as their cause.
        if event.what != TraceEventKind::Request || event.cause != NONE {
            continue;
        }
        let mut workloads = world.plan().workloads.iter();
        let Some(workload) = workloads.find(|it| it.client == event.node) else { continue };
        // Prefer the operation as it ran. The workload may omit a value, and the generated value
        // would change once other operations are removed.
        let regular = || workload.drawn(&world.kernel, event.time_us).clone();
        let call = world.members.call_of(event.a).unwrap_or_else(regular);
        requests.push((event.time_us, Action::Request(world.kernel.node(event.node).name, call)));
    }
    let mut idle = scenario.clone();
    for statement in &mut idle.statements {
        if let Kind::Client { every_us, operations, .. } = &mut statement.kind {
            *every_us = None;
            operations.clear();
        }
    }
    with_timed_lines(&idle, requests)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::random_text;

    /// The hash of a scenario's trace.
    fn trace_hash_of(text: &str) -> u64 {
        let scenario = parse(text, DECLARATIONS).expect("parses");
        let protocol = find(scenario.protocol()).expect("is known");
        trace_hash(&record(&scenario, protocol, scenario.length_us()).trace)
    }

    fn frozen(text: &str) -> (Scenario, bool) {
        let frozen = freeze(text).expect("parses");
        (parse(&frozen.text, DECLARATIONS).expect("the frozen scenario parses"), frozen.exact)
    }

    #[test]
    fn a_frozen_scenario_names_nodes_and_messages_and_gives_the_same_run() {
        let text = "protocol raft\nnodes 5\nseed 7\nduplicate 3%\nclient c1 every 50ms put x\n\
                    at 900ms crash leader\nat 950ms resume all\nat 1500ms restart all\n\
                    at 2s partition leader | all\nat 3s heal\nend 4s\n";
        let (scenario, exact) = frozen(text);
        assert!(exact, "nothing is lost by a draw");
        let text = scenario.to_string();
        assert!(!text.contains("leader") && !text.contains("all"), "{text}");
        assert!(!text.contains("resume") && text.contains("duplicate n"), "{text}");
        assert_eq!(text.matches("restart n").count(), 1, "{text}");
        assert_eq!(freeze(&text).expect("parses").text, text, "it is frozen already");
    }

    #[test]
    fn a_drawn_loss_is_a_dropped_message() {
        let text = "protocol raft\nseed 7\nloss 10%\nclient c1 every 50ms put x\nend 3s\n";
        let (scenario, _) = frozen(text);
        let frozen = scenario.to_string();
        assert!(frozen.contains("drop n") && !frozen.contains("loss"), "{frozen}");
        assert_eq!(trace_hash_of(text), trace_hash_of(&frozen));
    }

    #[test]
    fn a_reordered_message_becomes_a_delayed_one() {
        let text = "protocol raft\nseed 7\nreorder 10%\nclient c1 every 50ms put x\nend 3s\n";
        let (scenario, exact) = frozen(text);
        let frozen = scenario.to_string();
        assert!(exact && frozen.contains("delay n") && !frozen.contains("reorder"), "{frozen}");
        assert_eq!(trace_hash_of(text), trace_hash_of(&frozen));
    }

    #[test]
    fn a_trigger_becomes_a_timed_line_if_the_run_stays_the_same() {
        let (scenario, exact) =
            frozen("protocol raft\nseed 7\nat 1s crash n2\nwhen crash: restart all\nend 2s\n");
        assert!(exact);
        let text = scenario.to_string();
        assert!(text.contains("at 1s crash n2\nat 1s restart n2\n"), "{text}");
        // An `at` line cannot run between a handler and the release of its messages.
        let (scenario, exact) =
            frozen("protocol raft\nseed 7\nwhen leader: pause leader for 300ms\nend 2s\n");
        assert!(exact);
        let text = scenario.to_string();
        assert!(text.contains("when leader of n") && text.contains(": pause n"), "{text}");
    }

    #[test]
    fn an_expanded_workload_makes_the_same_requests_in_every_protocol() {
        let requests_of = |recording: &Recording| -> Vec<_> {
            let history = recording.world.members.history().iter();
            history
                .map(|operation| (operation.invoked_us, operation.id, operation.request.clone()))
                .collect()
        };
        let (mut seen, mut drawn) = (Vec::<String>::new(), 0);
        for entry in crate::catalogue::CATALOGUE {
            let scenario = parse(entry.text, DECLARATIONS).expect("parses");
            let protocol = find(scenario.protocol()).expect("is known");
            let is_seen = seen.iter().any(|name| name == scenario.protocol());
            if is_seen || !entry.text.contains(" every ") {
                continue;
            }
            let regular = record(&scenario, protocol, 1_000_000);
            let written = expand_workloads(&scenario, &regular).to_string();
            let again = parse(&written, DECLARATIONS).expect("the rewritten scenario parses");
            assert_eq!(
                requests_of(&regular),
                requests_of(&record(&again, protocol, 1_000_000)),
                "{written}"
            );
            // If the protocol spells out an operation itself, it must be the one that the workload
            // drew.
            let world = &regular.world;
            for (index, operation) in (0..).zip(world.members.history().iter()) {
                let mut workloads = world.plan().workloads.iter();
                let workload = workloads.find(|workload| workload.client == operation.id.client);
                let Some(spelled) = world.members.call_of(index) else { continue };
                if let Some(workload) =
                    workload.filter(|it| operation.invoked_us % it.every_us == 0)
                {
                    assert_eq!(
                        workload.drawn(&world.kernel, operation.invoked_us).name,
                        spelled.name
                    );
                    drawn += 1;
                }
            }
            seen.push(scenario.protocol().to_string());
        }
        assert!(seen.len() > 9 && drawn > 5, "{drawn} of {seen:?}");
    }

    #[test]
    fn chaos_is_written_out() {
        let text = "protocol raft\nseed 9\nlatency 5ms..10ms\nchaos intensity=8\n\
                    client c1 every 20ms put x\nend 5s\n";
        let (scenario, _) = frozen(text);
        assert!(scenario.chaos().is_none());
        assert!(scenario.statements.len() > 10, "{scenario}");
        assert_eq!(trace_hash_of(text), trace_hash_of(&scenario.to_string()));
    }

    #[test]
    #[ignore = "long"]
    fn freezing_a_random_scenario_keeps_its_trace() {
        for seed in crate::test_seeds::test_seeds(60) {
            let text = random_text(seed, &[]);
            let (scenario, exact) = frozen(&text);
            let again = scenario.to_string();
            assert_eq!(trace_hash_of(&text), trace_hash_of(&again), "seed {seed}\n{again}");
            // A delayed message that is then cut off is also recorded as lost at another point, and
            // chaos can cause all of these.
            let may_move_losses =
                ["loss", "reorder", "chaos"].iter().any(|word| text.contains(word));
            assert!(exact || may_move_losses, "seed {seed}");
        }
    }
}
