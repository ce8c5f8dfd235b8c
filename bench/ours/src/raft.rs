//! Our Raft as the page runs it, all rules on, without the simulated world.

use crate::checksum::{Applied, Checksum, Payload};
use crate::{Cluster, Ticking};
use happens_before::host::Host;
use happens_before::kit::client::ClientReply;
use happens_before::process::{DiskEvent, Effect, EffectOf, NodeId, Process, RequestId, WriteId};
use happens_before::protocols::raft::{self, Config, Raft, Record, Timer};
use happens_before::world::{Protocol, Setup};
use std::collections::VecDeque;
use std::rc::Rc;

type Node = raft::Node<Checksum>;
type Message = raft::Message<Checksum>;
/// Sender, receiver, message.
type Network = VecDeque<(u32, u32, Message)>;

/// A vector with one record per entry, like the peer libraries' in-memory storage.
#[derive(Default)]
struct Disk {
    records: Vec<Record<Checksum>>,
    synced: u64,
}

/// A server, its disk, and its pending effects.
struct Server {
    node: Node,
    host: Host,
    disk: Disk,
    effects: Vec<EffectOf<Node>>,
    /// When each kind of timer is due, by its own clock, µs.
    timers: [Option<u64>; 8],
    /// Commands that it has answered.
    answered: u64,
}

/// A cluster of our Raft servers, connected by a message queue.
pub struct Ours {
    servers: Vec<Server>,
    network: Network,
    delivered: u64,
}

/// The only client's ID, which follows those of the servers.
fn client(servers: u16) -> NodeId {
    NodeId(servers)
}

/// The checksum of the commands that a server has applied.
pub fn checksum(node: &Node) -> u64 {
    let Node::Server(server) = node else { panic!("it was booted as a server") };
    server.machine().digest
}

fn config(servers: u16) -> Config {
    let declared = Raft::DECLARATION.parameters.iter();
    let setup = Setup {
        servers,
        services: 0,
        clients: 1,
        parameters: declared.map(|parameter| parameter.default).collect(),
        rules_off: 0,
        first_servers: vec![None],
    };
    Raft::config(&setup)
}

/// Creates servers for `in_heap`, with the same timeouts as the peer library.
pub fn ticking(servers: u16) -> Vec<impl Ticking> {
    let election_us = (100_000, 200_000);
    Server::all(servers, Config { heartbeat_us: 10_000, election_us, ..config(servers) })
}

impl Server {
    fn all(servers: u16, config: Config) -> Vec<Server> {
        let config = Rc::new(config);
        let server = |place| {
            let mut host = Host::new(NodeId(place), servers, 1);
            // The peers log nothing either.
            host.observed = false;
            let mut effects = Vec::new();
            let mut disk = std::iter::empty();
            let booted = host.run(&mut effects, |cx| Node::boot(cx, &config, &mut disk));
            let node = booted.unwrap_or_else(|why| panic!("{}", why.0));
            let (disk, timers) = (Disk::default(), [None; 8]);
            Server { node, host, disk, effects, timers, answered: 0 }
        };
        (0..servers).map(server).collect()
    }

    #[inline(always)]
    fn handle(
        &mut self,
        handler: impl FnOnce(&mut Node, &mut happens_before::process::Context<Node>),
    ) {
        let node = &mut self.node;
        self.host.run_writing(&mut self.disk.records, &mut self.effects, |cx| handler(node, cx));
    }

    #[inline(always)]
    fn drain_into(&mut self, network: &mut Network) {
        self.drain(&mut |to, (from, message)| {
            network.push_back((from.0.into(), to as u32, message));
        });
    }
}

impl Ticking for Server {
    type Message = (NodeId, Message);

    fn tick(&mut self, now_us: u64) {
        self.host.monotonic_us = now_us;
        for timer in [Timer::Election, Timer::Heartbeat] {
            if self.timers[timer as usize].take_if(|due_us| *due_us <= now_us).is_some() {
                self.handle(|node, cx| node.on_timer(timer, cx));
            }
        }
    }

    fn step(&mut self, now_us: u64, (from, message): (NodeId, Message)) {
        self.host.monotonic_us = now_us;
        self.handle(|node, cx| node.on_message(from, &message, cx));
    }

    fn leads(&self) -> bool {
        matches!(&self.node, Node::Server(server) if server.leads())
    }

    #[inline(always)]
    fn propose(&mut self, now_us: u64, number: u64) {
        self.host.monotonic_us = now_us;
        let client = client(self.host.servers);
        let request = Message::Request(RequestId { client, number }, Payload::of(number));
        self.handle(|node, cx| node.on_message(client, &request, cx));
    }

    #[inline(always)]
    fn drain(&mut self, send: &mut impl FnMut(usize, (NodeId, Message))) {
        while !self.effects.is_empty() || self.disk.synced < self.host.written.0 {
            let (me, durable) = (self.host.id, WriteId(self.disk.records.len() as u64));
            for effect in self.effects.drain(..) {
                assert!(effect.after() <= durable, "it leaves before it is stored");
                match effect {
                    // Commands are proposed by a direct call, so replies bypass the network too. As
                    // with the peer libraries, only messages between servers go through it.
                    Effect::Send {
                        message: Message::Reply(id, ClientReply::Result(Applied)),
                        ..
                    } => {
                        self.answered += 1;
                        assert_eq!(id.number, self.answered, "commands are answered in order");
                    }
                    Effect::Send { to, message, .. } => send(to.index(), (me, message)),
                    Effect::SetTimer(timer, due_us) => self.timers[timer as usize] = Some(due_us),
                    Effect::CancelTimer(timer) => self.timers[timer as usize] = None,
                    Effect::Broken(what) => panic!("{what}"),
                    _ => {
                        panic!("a server without conflicts, snapshots and reads wants nothing else")
                    }
                }
            }
            if std::mem::replace(&mut self.disk.synced, durable.0) < durable.0 {
                self.handle(|node, cx| node.on_disk(DiskEvent::Durable(durable), cx));
            }
        }
    }

    fn applied(&self) -> u64 {
        self.answered
    }

    fn checksum(&self) -> u64 {
        checksum(&self.node)
    }
}

impl Ours {
    fn fire(&mut self, place: usize, timer: Timer) {
        let server = &mut self.servers[place];
        server.host.monotonic_us = server.timers[timer as usize].take().unwrap_or(0);
        server.handle(|node, cx| node.on_timer(timer, cx));
        server.drain_into(&mut self.network);
    }

    /// Delivers one message, and returns its receiver's index.
    #[inline(always)]
    fn arrive(&mut self) -> Option<usize> {
        let (from, to, message) = &self.network.pop_front()?;
        self.delivered += 1;
        let Server { node, host, disk, effects, .. } = &mut self.servers[*to as usize];
        host.run_writing(
            &mut disk.records,
            effects,
            #[inline(always)]
            |cx| node.on_message(NodeId(*from as u16), message, cx),
        );
        Some(*to as usize)
    }
}

impl Cluster for Ours {
    fn new(servers: u16) -> Ours {
        // Allow as many commands in flight, and batches as large, as the peer libraries do.
        let config = Config { batch: 1_000, in_flight: 1 << 20, gather: 1_000, ..config(servers) };
        let servers = Server::all(servers, config);
        let mut ours = Ours { servers, network: VecDeque::new(), delivered: 0 };
        ours.servers.iter_mut().for_each(|server| server.drain_into(&mut ours.network));
        ours.fire(0, Timer::Election);
        while ours.deliver_one() {}
        ours
    }

    fn propose(&mut self, number: u64) {
        let leader = &mut self.servers[0];
        leader.propose(leader.host.monotonic_us, number);
    }

    fn drain_leader(&mut self) {
        self.servers[0].drain_into(&mut self.network);
    }

    #[inline(always)]
    fn deliver_one(&mut self) -> bool {
        let Some(place) = self.arrive() else { return false };
        self.servers[place].drain_into(&mut self.network);
        true
    }

    fn deliver_all(&mut self) {
        for _ in 0..self.network.len() {
            self.arrive();
        }
        self.servers.iter_mut().for_each(|server| server.drain_into(&mut self.network));
    }

    fn beat(&mut self) {
        self.fire(0, Timer::Heartbeat);
    }

    fn applied(&self) -> u64 {
        self.servers[0].answered
    }

    fn digests(&self) -> Vec<u64> {
        self.servers.iter().map(Server::checksum).collect()
    }

    fn delivered(&self) -> u64 {
        self.delivered
    }
}
