//! automerge's sync protocol. It needs an ordered connection, and a new sync state for each.

use automerge::sync::{self, SyncDoc};
use automerge::transaction::Transactable;
use automerge::{ActorId, AutoCommit, ChangeHash, ROOT, ReadDoc};
use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use std::{collections::BTreeMap, fmt, time::Duration};

struct Replica {
    doc: AutoCommit,
    /// The heads that have been written to the disk.
    heads: Vec<ChangeHash>,
    peers: BTreeMap<NodeId, sync::State>,
}

impl Replica {
    fn flush(&mut self, io: &mut Io<Self>) {
        let heads = self.doc.get_heads();
        if heads != self.heads {
            io.write(self.doc.save_after(&self.heads));
            self.heads = heads;
        }
        for (peer, state) in &mut self.peers {
            if let Some(message) = self.doc.sync().generate_sync_message(state) {
                io.send(*peer, message.encode());
            }
        }
    }

    fn content(&self) -> Vec<String> {
        let value = |key: &String| self.doc.get(ROOT, key).unwrap().unwrap().0;
        self.doc.keys(ROOT).map(|key| format!("{key} = {}", value(&key))).collect()
    }
}

impl Node for Replica {
    type Message = Vec<u8>;
    type Timer = ();

    const CONNECTION_TIMEOUT: Option<Duration> = Some(Duration::from_millis(500));

    fn on_connect(&mut self, peer: NodeId, io: &mut Io<Self>) {
        self.peers.insert(peer, sync::State::new());
        self.flush(io);
    }

    fn on_disconnect(&mut self, peer: NodeId, _: &mut Io<Self>) {
        self.peers.remove(&peer);
    }

    fn start(io: &mut Io<Self>) -> Self {
        let actor = ActorId::from(io.random(0..=u64::MAX).to_be_bytes());
        let mut doc = AutoCommit::new();
        io.records::<Vec<u8>>().for_each(|changes| _ = doc.load_incremental(changes).unwrap());
        Replica { heads: doc.get_heads(), doc: doc.with_actor(actor), peers: BTreeMap::new() }
    }

    fn on_message(&mut self, from: NodeId, bytes: Vec<u8>, io: &mut Io<Self>) {
        let (state, message) = (self.peers.get_mut(&from), sync::Message::decode(&bytes));
        self.doc.sync().receive_sync_message(state.unwrap(), message.unwrap()).unwrap();
        self.flush(io);
    }

    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        self.doc.put(ROOT, format!("k{}", choice % 3), choice).unwrap();
        self.flush(io);
    }

    fn describe(bytes: &Vec<u8>) -> String {
        let it = sync::Message::decode(bytes).unwrap();
        format!("{} heads, needs {}, {} changes", it.heads.len(), it.need.len(), it.changes.len())
    }
}

impl fmt::Debug for Replica {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Replica")
            .field("connections", &self.peers.len())
            .field("content", &self.content())
            .finish()
    }
}

#[test]
fn replicas_converge() {
    Harness::<Cluster<Replica>>::new("automerge")
        .nodes(2..=4)
        .operations_every(Duration::from_millis(200))
        .sometimes("A connection has broken", |nodes| {
            nodes.up().any(|(_, it)| !it.heads.is_empty() && it.peers.len() + 1 < nodes.count())
        })
        .eventually("All replicas are equal", Duration::from_secs(4), |nodes| {
            let all: Vec<_> = nodes.up().map(|(_, it)| (&it.heads, it.content())).collect();
            if all.iter().all(|it| *it == all[0]) {
                Ok(())
            } else {
                Err(format!("They are {all:?}."))
            }
        })
        .run();
}
