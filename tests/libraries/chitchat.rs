//! chitchat, a gossip library on tokio, with keys that are set and deleted.

use crate::transport;
use chitchat::ChitchatHandle;
use happens_before_tokio::{App, Cluster, Disk, Harness, Network, Tokio};
use std::time::Duration;

struct Member(ChitchatHandle);

impl App for Member {
    type State = usize;

    async fn start(network: Network, _: Disk) -> Member {
        // Tombstones are collected soon enough for that to happen during an outage.
        Member(transport::spawn(network, Duration::from_millis(500)).await)
    }

    async fn operate(&self, choice: u64) {
        let key = (choice % 3).to_string();
        let change = |it: &mut chitchat::Chitchat| match it.self_node_state() {
            state if choice.is_multiple_of(2) && state.contains_key(&key) => state.delete(&key),
            state => state.set(&key, choice),
        };
        self.0.with_chitchat(change).await;
    }

    async fn state(&self) -> usize {
        self.0.with_chitchat(|it| it.live_nodes().count()).await
    }

    fn describe(bytes: &[u8]) -> String {
        transport::describe(bytes)
    }
}

/// It checks only that nothing panics.
#[test]
fn issue_178_a_late_delta_breaks_an_assertion() {
    let test = Harness::<Cluster<Tokio<Member>>>::new("chitchat 178").nodes(3..=5);
    test.operations_every(Duration::from_millis(100)).run();
}
