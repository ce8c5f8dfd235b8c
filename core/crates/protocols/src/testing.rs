//! Helpers for the protocols' tests.
//!
//! `Run` comes from the crate `happens-before`, which is built against the ordinary build of this
//! one. To look inside a process, start from [`world`], which uses the test build's types.

use crate::check::{Checker, Finding, Findings};
use crate::chunks::Chunked;
use crate::declare::Bug;
pub(crate) use crate::play::{holds, passes, play, play_unjudged};
use crate::process::{EffectOf, NodeId};
use crate::world::{Protocol, Registered, TraceEvent, TraceEventKind, World};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::Range;
use happens_before::explore::{promises, random_text_of};
use happens_before::run::{Run, world_among};
use happens_before_sim::diagram::Diagram;

/// A catalogue scenario's diagram at the instant at which an event first happens.
pub(crate) fn diagram_after(scenario: &str, event: &str) -> Diagram {
    let mut run = play(happens_before::catalogue::find(scenario).expect("in the catalogue").text);
    let kinds = run.declaration().events;
    let is_it = |it: &&TraceEvent| {
        it.what == TraceEventKind::Mark && kinds[usize::from(it.sub)].name == event
    };
    let time_us = run.events().iter().find(is_it).expect("the event happens").time_us;
    run.seek(time_us + 1);
    run.diagram()
}

/// Formal names of the checks that a run violates, in the order in which they fail.
pub(crate) fn violated(run: &Run) -> Vec<&'static str> {
    let checks = run.declaration().checks;
    let mut names: Vec<&str> = Vec::new();
    for violation in run.violations() {
        let name = checks[usize::from(violation.check)].formal;
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

/// What a node says of itself under a name; empty if it does not.
pub(crate) fn field(run: &Run, node: &str, name: &str) -> String {
    let fields = run.inspect(node).unwrap_or_default();
    fields.into_iter().find(|(known, _)| known == name).map(|(_, value)| value).unwrap_or_default()
}

/// Within these seeds, some random run with each bug violates a check that the protocol promises.
pub(crate) fn random_runs_find(protocol: &str, bugs: &[Bug], seeds: Range<u64>) {
    for bug in bugs {
        let shows = |&seed: &u64| {
            let text = random_text_of(protocol, seed, &[bug.name.to_string()]);
            let run = play_unjudged(&text);
            let mut checks = run.violations().iter().map(|violation| usize::from(violation.check));
            checks.any(|check| promises(run.parsed(), run.declaration(), check))
        };
        assert!(seeds.clone().any(|seed| shows(&seed)), "{} in {seeds:?}", bug.name);
    }
}

/// A world of this text, at its beginning.
pub(crate) fn world<P: Protocol<Process: Clone>>(text: &str) -> World {
    world_among(text, &[Registered::of::<P>()])
        .unwrap_or_else(|wrong| panic!("{wrong:#?} in\n{text}"))
}

/// A protocol's checks that are shown what no mistake of ours brings about: so it is seen that
/// they can fail.
pub(crate) struct Witness<P: Protocol> {
    check: P::Check,
    found: Findings,
}

impl<P: Protocol> Witness<P> {
    /// Has seen nothing.
    pub(crate) fn new(world: &World) -> Witness<P> {
        Witness { check: P::Check::new(world.kernel.servers), found: Findings::default() }
    }

    /// A node starts in the state that it has in this world, from an empty disk.
    pub(crate) fn boots(&mut self, world: &World, node: NodeId) {
        self.check.booted(node, process::<P>(world, node), &Chunked::default());
    }

    /// A node has done this, and is in the state that `like` has in this world.
    pub(crate) fn sees(
        &mut self,
        world: &World,
        node: NodeId,
        like: NodeId,
        done: &[EffectOf<P::Process>],
    ) {
        let process = process::<P>(world, like);
        self.check.after_handler(node, process, done, &world.kernel, &mut self.found);
    }

    /// Whether the check of this formal name has failed.
    pub(crate) fn objects(&self, formal: &str) -> bool {
        let name = |violation: &Finding| P::DECLARATION.checks[usize::from(violation.check)].formal;
        self.found.iter().any(|violation| name(violation) == formal)
    }
}

/// A node's process.
pub(crate) fn process<P: Protocol>(world: &World, node: NodeId) -> &P::Process {
    world.process_of::<P>(node).expect("it is up")
}

/// A check's status and reason at the end of a scenario, such as "holds: 18 reads".
pub(crate) fn verdict_on(formal: &str, text: &str) -> String {
    let verdicts = play_unjudged(text).verdicts();
    let verdict = verdicts.iter().find(|it| it.formal == formal).expect("a listed check");
    alloc::format!("{}: {}", verdict.status().word(), verdict.reason())
}

/// The explanation of each violation in a scenario, in order.
pub(crate) fn explanations(scenario: &str) -> Vec<String> {
    let run = play(scenario);
    let explain = |it| run.world().members.explain(it, run.events(), run.names()).sentence;
    run.violations().iter().map(explain).collect()
}

/// Asserts that a measured value differs from the expected one by at most this percentage of it.
#[track_caller]
pub(crate) fn assert_within_percent(what: &str, measured: f64, expected: f64, percent: f64) {
    std::println!("{what}: {measured:.4}, expected {expected}");
    let error_percent = (measured / expected - 1.0).abs() * 100.0;
    assert!(error_percent <= percent, "{what}: {measured} is not within {percent}% of {expected}");
}
