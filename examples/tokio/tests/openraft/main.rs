//! A key-value store on openraft, which runs unchanged, with its own random election timeouts.

mod store;
mod transport;

use happens_before_tokio::clients::{Operation, Reply, Request};
use happens_before_tokio::{App, Client, Disk, Harness, Network, NodeId, Tokio, WithClients};
use openraft::async_runtime::WatchReceiver;
use openraft::{Config, EmptyNode, ReadPolicy, ServerState, SnapshotPolicy};
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::time::Duration;
use store::Store;
use transport::Rpc;

openraft::declare_raft_types!(pub Types: D = Command, R = Option<Reply>, Node = EmptyNode);

type Raft = openraft::Raft<Types, Store>;

/// openraft wants to display its commands.
#[derive(Debug, Clone, serde::Serialize, serde::Deserialize)]
pub struct Command(Request);

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", self.0)
    }
}

#[derive(Clone)]
struct Server<const FOLLOWERS_READ: bool> {
    raft: Raft,
    store: Store,
    rpc: Rpc,
    nodes: u64,
    has_read_as_follower: Arc<AtomicBool>,
}

impl<const FOLLOWERS_READ: bool> Server<FOLLOWERS_READ> {
    /// A request that fails gets no answer, because a write may still take effect.
    async fn answer(&self, request: Request, client: Client) -> Option<()> {
        let metrics = self.raft.metrics().borrow_watched().clone();
        let leader = metrics.current_leader.map(|id| NodeId(id as u16));
        match (request.operation == Operation::Get, metrics.state.is_leader(), leader) {
            (false, true, _) => {
                client.reply(self.raft.client_write(Command(request)).await.ok()?.data.unwrap());
            }
            (true, true, _) => {
                self.raft.ensure_linearizable(ReadPolicy::ReadIndex).await.ok()?;
                client.reply(self.store.state().machine.apply(&request));
            }
            (true, false, Some(leader)) if FOLLOWERS_READ => {
                let index = self.rpc.read_index(leader).await.ok()?;
                self.raft.wait(None).applied_index_at_least(Some(index), "a read").await.ok()?;
                client.reply(self.store.state().machine.apply(&request));
                self.has_read_as_follower.store(true, Relaxed);
            }
            _ => client.redirect(leader),
        }
        Some(())
    }
}

#[derive(Debug)]
#[allow(dead_code, reason = "recordings show the fields")]
struct View {
    role: ServerState,
    term: u64,
    leader: Option<u64>,
    applied: Option<u64>,
    /// The voters and the learners.
    members: Vec<u64>,
    /// During a change there are two sets of voters.
    voters: Vec<BTreeSet<u64>>,
    has_read_as_follower: bool,
}

impl<const FOLLOWERS_READ: bool> App for Server<FOLLOWERS_READ> {
    type State = View;

    async fn start(network: Network, disk: Disk) -> Self {
        let config = Config {
            heartbeat_interval: 120,
            election_timeout_min: 250,
            election_timeout_max: 500,
            snapshot_policy: SnapshotPolicy::LogsSinceLast(10),
            max_in_snapshot_log_to_keep: 0,
            ..Config::default()
        };
        let (id, config) = (network.id().0.into(), Arc::new(config.validate().unwrap()));
        let (store, rpc) = (Store::open(disk), Rpc::new(&network));
        let raft = Raft::new(id, config, rpc.clone(), store.clone(), store.clone()).await.unwrap();
        let nodes = network.nodes().len() as u64;
        let server = Server { raft, store, rpc, nodes, has_read_as_follower: Arc::default() };
        let Server { raft, rpc, .. } = server.clone();
        tokio::spawn(async move {
            if id == 0 {
                // After a restart this is refused, as it should be.
                _ = raft.initialize((0..nodes).collect::<BTreeSet<_>>()).await;
            }
            loop {
                let packet = network.recv().await;
                tokio::spawn(rpc.clone().handle(raft.clone(), packet));
            }
        });
        server
    }

    async fn serve(&self, request: Request, client: Client) {
        self.answer(request, client).await;
    }

    /// An operator chooses new voters, and the other voters become learners or leave. Only a leader
    /// that is ready for it accepts.
    async fn operate(&self, choice: u64) {
        let voters: BTreeSet<u64> = (0..self.nodes).filter(|id| choice >> id & 1 == 1).collect();
        let (raft, others_stay) = (self.raft.clone(), choice >> self.nodes & 1 == 1);
        tokio::spawn(async move {
            for id in &voters {
                raft.add_learner(*id, EmptyNode {}, false).await?;
            }
            raft.change_membership(voters, others_stay).await
        });
    }

    async fn state(&self) -> View {
        let it = self.raft.metrics().borrow_watched().clone();
        it.running_state.unwrap();
        View {
            role: it.state,
            term: it.current_term,
            leader: it.current_leader,
            applied: self.store.state().last_applied.map(|id| id.index),
            members: it.membership_config.nodes().map(|(id, _)| *id).collect(),
            voters: it.membership_config.get_joint_config().clone(),
            has_read_as_follower: self.has_read_as_follower.load(Relaxed),
        }
    }
}

fn test<const FOLLOWERS_READ: bool>(
    name: &str,
) -> Harness<WithClients<Tokio<Server<FOLLOWERS_READ>>>> {
    Harness::<WithClients<Tokio<Server<FOLLOWERS_READ>>>>::new(name)
        .nodes(3..=5)
        .sometimes("A server restarts from its snapshot", |nodes| {
            nodes.up().any(|(id, it)| nodes.restarted().contains(&id) && it.state.applied.is_some())
        })
        .eventually("All follow one leader and apply the same", Duration::from_secs(8), |nodes| {
            let leaders = nodes.up().map(|(_, it)| &it.state).filter(|it| it.role.is_leader());
            let leader = leaders.max_by_key(|it| it.term).ok_or("There is no leader.")?;
            let members = nodes.up().filter(|(id, _)| leader.members.contains(&id.0.into()));
            let views: Vec<_> =
                members.map(|(_, it)| (it.state.leader, it.state.applied)).collect();
            if views.iter().all(|it| it.0.is_some() && *it == views[0]) {
                Ok(())
            } else {
                Err(format!("The members' leaders and applied indexes are {views:?}."))
            }
        })
}

/// A test with one seed also plays it twice, and compares every event.
#[test]
fn it_survives_crashes_and_every_seed_repeats() {
    for seed in 0..20 {
        let test = test::<false>("openraft").seeds(seed..seed + 1).variations(0);
        assert!(test.run().times("effects", "crashes") > 0);
    }
}

#[test]
fn members_change_and_followers_answer_reads() {
    test::<true>("openraft with changing members")
        .operations_every(Duration::from_millis(200))
        .sometimes("Two sets of voters decide together", |nodes| {
            nodes.up().any(|(_, it)| it.state.voters.len() > 1)
        })
        .sometimes_with("A server leaves and comes back", |left: &mut BTreeSet<NodeId>, nodes| {
            nodes.up().any(|(id, it)| {
                let is_member = it.state.members.contains(&id.0.into());
                left.extend((!is_member && !it.state.members.is_empty()).then_some(id));
                is_member && left.contains(&id)
            })
        })
        .sometimes("A follower answers a read", |nodes| {
            nodes.up().any(|(_, it)| it.state.has_read_as_follower)
        })
        .seeds(0..2)
        .run();
}
