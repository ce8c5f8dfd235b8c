//! The lock service as its figures, its checks and its clients see it.

mod explanations;
mod figures;
mod lies;
mod promises;

use crate::test_seeds::random_seeds;
use crate::testing::{play, violated};
use crate::world::TraceEventKind;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

/// A scenario of the catalogue.
fn catalogue(name: &str) -> &'static str {
    let entry = happens_before::catalogue::CATALOGUE.iter().find(|entry| entry.name == name);
    entry.unwrap_or_else(|| panic!("no scenario {name}")).text
}

/// Some of the events in their order: "grant c1 33" is a grant to c1, "c1 pause" what the world
/// does to it.
fn told(run: &Run, names: &[&str]) -> Vec<String> {
    let world = run.world();
    let name = |node: crate::process::NodeId| {
        world.names().get(node.index()).map_or(String::new(), |name| format!("{name}"))
    };
    let line = |event: &crate::world::TraceEvent| match event.what {
        TraceEventKind::Mark => {
            let event_name = run.declaration().events[usize::from(event.sub)].name;
            let who = match event_name {
                "hold" | "work" | "check" | "late" | "rejected" => name(event.node),
                _ => name(event.peer),
            };
            names.contains(&event_name).then(|| format!("{event_name} {who} {}", event.b))
        }
        TraceEventKind::Pause => Some(format!("pause {}", name(event.node))),
        TraceEventKind::Resume => Some(format!("resume {}", name(event.node))),
        TraceEventKind::Answer => Some(format!("answer {}", name(event.node))),
        _ => None,
    };
    run.events().iter().filter_map(line).collect()
}

/// Three seconds of work under a lease of one.
const LONG_WORK: &str = "protocol lock\nnodes 5\nset keep-alive on\nset work 3s\nclient c1\n";

#[test]
fn renewals_count_that_take_longer_than_the_time_between_two() {
    let run = play(&format!(
        "{LONG_WORK}latency 100ms\nset election-timeout 1s..2s\nset client-timeout 1s\n\
         at 5s c1 edit x a\nend 12s\n"
    ));
    assert_eq!(told(&run, &["hold", "late", "write"]), ["hold c1 1", "write c1 1", "answer c1"]);
    assert!(violated(&run).is_empty());
}

#[test]
fn a_lease_is_kept_alive_over_the_death_of_the_leader() {
    for seed in random_seeds(0..8) {
        let text =
            format!("{LONG_WORK}seed {seed}\nat 2s c1 edit x a\nat 3s crash leader\nend 9s\n");
        let run = play(&text);
        let told = told(&run, &["hold", "late", "write"]);
        assert_eq!(told, ["hold c1 1", "write c1 1", "answer c1"], "seed {seed}");
        assert!(violated(&run).is_empty());
    }
}
