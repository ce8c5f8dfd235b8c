//! A node's network stack: TCP and UDP on the simulator's unreliable messages. It knows nothing about
//! threads, so a call that would have to wait fails with `EAGAIN`.

mod addresses;
mod calls;
mod connection;
mod options;
mod origins;
mod packet;

pub use addresses::{Addresses, address_of, host_of, node_at};
pub use packet::Packet;

use addresses::Endpoint;
use connection::Connection;
use happens_before_test::library::Random;
use happens_before_test::{Io, Node, NodeId};
use libc::{EPOLLERR, EPOLLHUP, EPOLLIN, EPOLLOUT};
use options::Options;
use origins::Origins;
use packet::{Content, Datagram, Segment, StreamId};
use rand_core::Rng;
use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddr;
use std::time::Duration;

pub type Fd = i32;
/// One of the C library's error numbers.
pub type Errno = i32;
/// Bits such as `EPOLLIN`.
pub type Events = i32;

/// The events that are reported whether or not they are wanted.
pub const HAS_FAILED: Events = EPOLLERR | EPOLLHUP;
/// Sockets have descriptors from this one on. No real one is so high, so a call that is not replaced fails.
pub const FIRST_FD: Fd = 1 << 24;
/// A UDP socket loses the datagrams beyond this many unread ones.
const DATAGRAMS_MAX: usize = 256;

struct Socket {
    role: Role,
    /// What it is bound to. The port is 0 until it is.
    address: SocketAddr,
    is_blocking: bool,
    options: Options,
    /// Counts what an edge-triggered epoll must hear of, except for a connection's own changes.
    changes: u64,
}

enum Role {
    /// A TCP socket that neither listens nor connects yet.
    Unused,
    /// With the connections that it has not accepted yet.
    Listener(VecDeque<StreamId>),
    Stream(StreamId),
    Udp {
        peer: Option<Endpoint>,
        received: VecDeque<(Endpoint, Vec<u8>)>,
    },
}

pub struct Sockets {
    pub addresses: Addresses,
    /// How long a connection tries to deliver something, unless its options say otherwise.
    timeout: Option<Duration>,
    random: Random,
    /// The first descriptor of each socket, by all that it has.
    descriptors: BTreeMap<Fd, Fd>,
    sockets: BTreeMap<Fd, Socket>,
    /// A connection outlasts its socket until its end has been delivered.
    connections: BTreeMap<StreamId, Connection>,
    next_fd: Fd,
    last_stream: u64,
    last_port: u16,
    /// What goes out besides the segments of connections.
    outgoing: Vec<(NodeId, Packet)>,
    /// What the report of a failure should say about the current step.
    pub descriptions: Vec<String>,
    pub origins: Origins,
    /// Why the test fails, if the program has used an address that no node has.
    pub mistake: Option<String>,
}

/// # What the simulator does
impl Sockets {
    pub fn new<N: Node>(io: &mut Io<N>, names: &[String], timeout: Option<Duration>) -> Sockets {
        let mut random = io.rng();
        Sockets {
            addresses: Addresses {
                own: io.id(),
                nodes: io.nodes().len() as u16,
                names: names.to_vec(),
            },
            timeout,
            descriptors: BTreeMap::new(),
            sockets: BTreeMap::new(),
            connections: BTreeMap::new(),
            next_fd: FIRST_FD,
            last_stream: random.next_u64() / 4,
            last_port: random.next_u64() as u16,
            random,
            outgoing: Vec::new(),
            descriptions: Vec::new(),
            origins: Origins::default(),
            mistake: None,
        }
    }

    pub fn receive(&mut self, from: NodeId, packet: &Packet, now: Duration) {
        match packet {
            Packet::Datagram(datagram) => self.receive_datagram(from, datagram),
            Packet::Segment(segment) => {
                if !self.receive_segment(from, segment, now) {
                    self.outgoing.extend(packet.refusal().map(|it| (from, it)));
                }
            }
        }
    }

    /// What is due to be sent, for the first time or again.
    pub fn take_packets(&mut self, now: Duration) -> Vec<(NodeId, Packet)> {
        let mut packets = std::mem::take(&mut self.outgoing);
        for (id, connection) in &mut self.connections {
            let segments = connection.take_segments(now, self.timeout, &mut self.random);
            packets.extend(segments.into_iter().map(|it| (id.peer, Packet::Segment(it))));
        }
        self.connections.retain(|_, it| !it.is_over(now));
        packets
    }

    /// When [`take_packets`](Self::take_packets) may have more.
    pub fn deadline(&self) -> Option<Duration> {
        self.connections.values().filter_map(|it| it.deadline(self.timeout)).min()
    }

    /// Resets one of the open connections at both its ends, as a proxy might.
    pub fn reset(&mut self, choice: u64) {
        let mut open = Vec::from_iter(self.connections.iter_mut().filter(|it| it.1.is_in_use()));
        let Some(place) = choice.checked_rem(open.len() as u64) else { return };
        let (id, connection) = &mut open[place as usize];
        connection.abort();
        let [own, peer] = [self.addresses.own, id.peer].map(host_of);
        self.descriptions
            .push(format!("A connection between {own} and {peer} is reset, as by a proxy."));
    }

    /// Closes every socket, as the operating system does when a process ends, and returns all that has not
    /// been delivered. It is sent only this once.
    pub fn close_all(&mut self, now: Duration) -> Vec<(NodeId, Packet)> {
        while let Some((&fd, _)) = self.descriptors.first_key_value() {
            _ = self.close(fd);
        }
        self.connections.values_mut().for_each(|it| it.resend_at(now));
        self.take_packets(now)
    }

    /// A socket's events, and a number that grows whenever it may have new ones.
    pub fn events(&self, fd: Fd) -> (Events, u64) {
        let Some(socket) = self.descriptors.get(&fd).map(|it| &self.sockets[it]) else {
            return (0, 0);
        };
        let readable = |is_empty: bool| if is_empty { 0 } else { EPOLLIN };
        match &socket.role {
            Role::Unused => (EPOLLOUT | EPOLLHUP, 0),
            Role::Listener(backlog) => (readable(backlog.is_empty()), socket.changes),
            Role::Udp { received, .. } => {
                (readable(received.is_empty()) | EPOLLOUT, socket.changes)
            }
            Role::Stream(id) => self.connections[id].events(),
        }
    }

    fn receive_datagram(&mut self, node: NodeId, datagram: &Datagram) {
        let from = Endpoint { node, port: datagram.from_port };
        for socket in self.sockets.values_mut().filter(|it| it.address.port() == datagram.to_port) {
            if let Role::Udp { peer, received } = &mut socket.role
                && peer.is_none_or(|it| it == from)
                && received.len() < DATAGRAMS_MAX
            {
                socket.changes += 1;
                return received.push_back((from, datagram.bytes.clone()));
            }
        }
    }

    /// Returns whether any socket takes it.
    fn receive_segment(&mut self, peer: NodeId, segment: &Segment, now: Duration) -> bool {
        let id = segment.receivers_id(peer);
        if let Some(connection) = self.connections.get_mut(&id) {
            if matches!(segment.content, Content::Bytes(_)) && !segment.is_delivered() {
                connection.arrival = self.origins.step;
            }
            self.descriptions.extend(connection.receive(segment, now));
            return true;
        }
        let Content::Connect { from_port, to_port } = segment.content else { return false };
        for socket in self.sockets.values_mut().filter(|it| it.address.port() == to_port) {
            if let Role::Listener(backlog) = &mut socket.role
                && !segment.is_delivered()
            {
                let connection =
                    Connection::accept(id, (to_port, from_port), socket.options.timers());
                self.connections.insert(id, connection);
                backlog.push_back(id);
                socket.changes += 1;
                return true;
            }
        }
        false
    }
}
