use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use std::collections::BTreeSet;
use std::time::Duration;

/// A set that every node stores, and sends to a random peer ten times a second.
#[derive(Debug)]
pub struct Gossip {
    values: BTreeSet<u64>,
}

impl Gossip {
    fn add(&mut self, value: u64, io: &mut Io<Self>) {
        if self.values.insert(value) {
            io.write(value);
        }
    }
}

impl Node for Gossip {
    type Message = BTreeSet<u64>;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(Duration::ZERO, ());
        Gossip { values: io.records().copied().collect() }
    }

    fn on_message(&mut self, _: NodeId, values: BTreeSet<u64>, io: &mut Io<Self>) {
        values.into_iter().for_each(|value| self.add(value, io));
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        let peers: Vec<NodeId> = io.peers().collect();
        let peer = peers[io.random(0..=peers.len() as u64 - 1) as usize];
        io.send(peer, self.values.clone());
        io.set_timer(Duration::from_millis(100), ());
    }

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        self.add(choice, io);
    }
}

pub fn every_node_learns_every_value() {
    Harness::<Cluster<Gossip>>::new("gossip")
        .nodes(2..=5)
        .seeds(0..20)
        .operations_every(Duration::from_millis(500))
        .sometimes("A node is down", |nodes| nodes.up().count() < nodes.count())
        .eventually("All sets are equal", Duration::from_secs(3), |nodes| {
            let sets: BTreeSet<_> = nodes.up().map(|(_, node)| &node.values).collect();
            if sets.len() == 1 { Ok(()) } else { Err(format!("The sets are {sets:?}.")) }
        })
        .run();
}
