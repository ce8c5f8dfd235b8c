//! Tests of the lock service: DDIA's figures, the guarantees and client behaviour.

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

/// The text of a scenario in the catalogue.
fn catalogue(name: &str) -> &'static str {
    let entry = happens_before::catalogue::CATALOGUE.iter().find(|entry| entry.name == name);
    entry.unwrap_or_else(|| panic!("no scenario {name}")).text
}

/// The named events in order, such as "grant c1 33", along with every pause, resume and answer.
fn event_lines(run: &Run, names: &[&str]) -> Vec<String> {
    let world = run.world();
    let name = |node: crate::process::NodeId| {
        world.kernel.nodes.get(node.index()).map_or_default(|it| format!("{}", it.name))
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

/// Three seconds of work under a one-second lease.
const LONG_WORK: &str = "protocol lock\nnodes 5\nset keep-alive on\nset work 3s\nclient c1\n";

#[test]
fn a_renewal_counts_even_if_its_reply_follows_the_next_request() {
    let run = play(&format!(
        "{LONG_WORK}latency 100ms\nset election-timeout 1s..2s\nset client-timeout 1s\n\
         at 5s c1 edit x a\nend 12s\n"
    ));
    assert_eq!(
        event_lines(&run, &["hold", "late", "write"]),
        ["hold c1 1", "write c1 1", "answer c1"]
    );
    assert!(violated(&run).is_empty());
}

#[test]
fn a_lease_is_renewed_across_a_leader_crash() {
    for seed in random_seeds(0..8) {
        let text =
            format!("{LONG_WORK}seed {seed}\nat 2s c1 edit x a\nat 3s crash leader\nend 9s\n");
        let run = play(&text);
        let events = event_lines(&run, &["hold", "late", "write"]);
        assert_eq!(events, ["hold c1 1", "write c1 1", "answer c1"], "seed {seed}");
        assert!(violated(&run).is_empty());
    }
}
