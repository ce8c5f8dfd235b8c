//! openraft's calls and replies, on the simulated network.

use crate::Types;
use crate::runtime::{Network, Packet};
use happens_before_test::NodeId;
use openraft::error::{InstallSnapshotError, RPCError, RaftError};
use openraft::network::RPCOption;
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse, InstallSnapshotRequest};
use openraft::raft::{InstallSnapshotResponse, VoteRequest, VoteResponse};
use openraft::{EmptyNode, Raft, RaftNetwork, RaftNetworkFactory};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::{Value, to_value};
use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::{Arc, Mutex};
use tokio::sync::{mpsc::UnboundedSender, oneshot};

#[derive(Serialize, Deserialize)]
enum Wire {
    Append(u64, AppendEntriesRequest<Types>),
    Vote(u64, VoteRequest<u64>),
    Snapshot(u64, InstallSnapshotRequest<Types>),
    Reply(u64, Value),
}

#[derive(Clone)]
pub struct Rpc {
    to: NodeId,
    outgoing: UnboundedSender<Packet>,
    calls: Arc<Mutex<Calls>>,
}

/// The number of the last call, and those without a reply.
type Calls = (u64, BTreeMap<u64, oneshot::Sender<Value>>);

type Failed<E = openraft::error::Infallible> = RPCError<u64, EmptyNode, RaftError<u64, E>>;

impl Rpc {
    pub fn new(network: &Network) -> Rpc {
        // A reply to a call from before a restart must not be taken for that of a new one.
        let calls = (RandomState::new().hash_one(()) / 2, BTreeMap::new());
        Rpc {
            to: network.id,
            outgoing: network.outgoing.clone(),
            calls: Arc::new(Mutex::new(calls)),
        }
    }

    fn send(&self, to: NodeId, wire: Wire) {
        _ = self.outgoing.send((to, serde_json::to_vec(&wire).unwrap()));
    }

    /// openraft puts its own time limit on every call.
    async fn call<T: DeserializeOwned>(&self, wire: impl FnOnce(u64) -> Wire) -> T {
        let (sender, reply) = oneshot::channel();
        let number = {
            let (last, open) = &mut *self.calls.lock().unwrap();
            *last += 1;
            open.insert(*last, sender);
            *last
        };
        self.send(self.to, wire(number));
        serde_json::from_value(reply.await.unwrap()).unwrap()
    }

    pub async fn handle(self, raft: Raft<Types>, (from, bytes): Packet) {
        let (number, reply) = match serde_json::from_slice(&bytes).unwrap() {
            Wire::Append(number, it) => (number, raft.append_entries(it).await.ok().map(to_value)),
            Wire::Vote(number, it) => (number, raft.vote(it).await.ok().map(to_value)),
            Wire::Snapshot(number, it) => {
                (number, raft.install_snapshot(it).await.ok().map(to_value))
            }
            Wire::Reply(number, value) => {
                _ = self.calls.lock().unwrap().1.remove(&number).map(|it| it.send(value));
                return;
            }
        };
        if let Some(reply) = reply {
            self.send(from, Wire::Reply(number, reply.unwrap()));
        }
    }
}

impl RaftNetworkFactory<Types> for Rpc {
    type Network = Rpc;

    async fn new_client(&mut self, to: u64, _: &EmptyNode) -> Rpc {
        Rpc { to: NodeId(to as u16), ..self.clone() }
    }
}

impl RaftNetwork<Types> for Rpc {
    async fn append_entries(
        &mut self,
        it: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Result<AppendEntriesResponse<u64>, Failed> {
        Ok(self.call(|number| Wire::Append(number, it)).await)
    }

    async fn vote(
        &mut self,
        it: VoteRequest<u64>,
        _: RPCOption,
    ) -> Result<VoteResponse<u64>, Failed> {
        Ok(self.call(|number| Wire::Vote(number, it)).await)
    }

    async fn install_snapshot(
        &mut self,
        it: InstallSnapshotRequest<Types>,
        _: RPCOption,
    ) -> Result<InstallSnapshotResponse<u64>, Failed<InstallSnapshotError>> {
        Ok(self.call(|number| Wire::Snapshot(number, it)).await)
    }
}
