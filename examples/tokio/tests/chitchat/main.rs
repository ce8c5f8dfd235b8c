//! chitchat, a gossip library on tokio, runs unchanged. Only its transport is replaced.

mod transport;

use chitchat::{ChitchatHandle, ChitchatId};
use happens_before_tokio::{App, Cluster, Disk, Harness, Network, Tokio};
use std::collections::BTreeMap;
use std::time::Duration;

struct Member(ChitchatHandle);

#[derive(Debug, PartialEq)]
struct View {
    live: usize,
    /// The value of each live node's only key.
    values: BTreeMap<String, String>,
}

impl App for Member {
    type State = View;

    async fn start(network: Network, _: Disk) -> Member {
        Member(transport::spawn(network, Duration::from_secs(600)).await)
    }

    async fn operate(&self, choice: u64) {
        self.0.with_chitchat(|it| it.self_node_state().set("key", choice)).await;
    }

    async fn state(&self) -> View {
        let view = |it: &mut chitchat::Chitchat| {
            let value = |id: &ChitchatId| {
                Some((id.node_id.to_string(), it.node_state(id)?.get("key")?.to_string()))
            };
            View {
                live: it.live_nodes().count(),
                values: it.live_nodes().filter_map(value).collect(),
            }
        };
        self.0.with_chitchat(view).await
    }

    fn describe(bytes: &[u8]) -> String {
        transport::describe(bytes)
    }
}

fn test(name: &str) -> Harness<Cluster<Tokio<Member>>> {
    Harness::new(name).nodes(3..=5).operations_every(Duration::from_millis(500)).seeds(0..20)
}

#[test]
fn all_nodes_get_the_same_view() {
    test("chitchat")
        .eventually("All views are equal and complete", Duration::from_secs(60), |nodes| {
            let views: Vec<&View> = nodes.up().map(|(_, node)| &node.state).collect();
            let is_right = |view: &&View| *view == views[0] && view.live == nodes.count();
            if views.iter().all(is_right) { Ok(()) } else { Err(format!("{views:?}")) }
        })
        .run();
}

/// A test with one seed also plays it twice, and compares every event.
#[test]
fn every_seed_repeats() {
    for seed in 0..10 {
        test("repeats").seeds(seed..seed + 1).variations(0).run();
    }
}

#[test]
fn a_false_property_shrinks_to_one_fault() {
    let test =
        test("false property").always("Nobody sees more nodes than there are", |nodes| match nodes
            .up()
            .find(|(_, node)| node.state.live > nodes.count())
        {
            Some((id, node)) => Err(format!("{} sees {} nodes.", nodes.name(id), node.state.live)),
            None => Ok(()),
        });
    let failure = test.try_run().expect_err("a restarted node is live under two generations");
    let actions = failure.shrunk.lines().filter(|line| line.starts_with("at "));
    assert_eq!(actions.count(), 2, "a crash and its restart: {failure}");
}
