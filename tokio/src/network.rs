//! A node's view of the network: its name, its streams and its datagrams.

use crate::machine::Machine;
use crate::net::{address_of, host_of};
use crate::{App, Listener, Services, Stream, Tokio};
use happens_before_test::{Io, NodeId};
use std::fmt::{self, Debug};
use std::io::{self, ErrorKind};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::{Mutex, watch};

type Datagram = (NodeId, Vec<u8>);

/// A node's access to the simulated network. Clones share it.
///
/// The nodes have the host names `n1`, `n2` and so on, and the addresses 127.1.0.1, 127.1.0.2 and so on.
/// `localhost` is the node itself.
#[derive(Clone)]
pub struct Network(Arc<Inner>);

struct Inner {
    id: NodeId,
    nodes: u16,
    started: Duration,
    machine: Arc<Machine>,
    services: Option<Arc<Services>>,
    /// Whether the program has been asked to stop.
    stop: watch::Sender<bool>,
    incoming: Queue,
    outgoing: Queue,
}

struct Queue(UnboundedSender<Datagram>, Mutex<UnboundedReceiver<Datagram>>);

impl Queue {
    fn new() -> Queue {
        let (sender, receiver) = unbounded_channel();
        Queue(sender, Mutex::new(receiver))
    }
}

impl Network {
    /// This node. `NodeId(0)` is `n1`.
    pub fn id(&self) -> NodeId {
        self.0.id
    }

    /// All nodes, including this one.
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = NodeId> + use<> {
        (0..self.0.nodes).map(NodeId)
    }

    /// A node's host name, such as `n1`.
    pub fn host(&self, node: NodeId) -> String {
        host_of(node)
    }

    /// The machine's monotonic clock at this start, which tells one incarnation from another.
    pub fn started(&self) -> Duration {
        self.0.started
    }

    /// Listens for streams on a port.
    ///
    /// # Errors
    /// `AddrInUse` if this node already has a listener on the port.
    pub fn listen(&self, port: u16) -> io::Result<Listener> {
        Listener::bind((address_of(self.id()), port).into())
    }

    /// Opens a stream to an address such as `"n1:80"`.
    ///
    /// # Errors
    /// `ConnectionRefused` if nobody listens there, and `TimedOut` if the node has no power or cannot
    /// be reached for two minutes.
    ///
    /// # Panics
    /// If the address has no port. One that names no node fails the test too.
    pub async fn connect(&self, address: &str) -> io::Result<Stream> {
        let Some((host, Ok(port))) =
            address.rsplit_once(':').map(|(host, port)| (host, port.parse::<u16>()))
        else {
            panic!("“{address}” has no port. Write an address such as “n1:80”")
        };
        let node = self.0.machine.lock().sockets.look_up(host).ok_or(ErrorKind::HostUnreachable)?;
        Stream::connect((address_of(node), port).into()).await
    }

    /// Sends a datagram, without waiting for the disk. It may be lost, late, out of order or duplicated.
    ///
    /// # Errors
    /// `HostUnreachable` if there is no such node.
    pub fn send(&self, to: NodeId, bytes: impl Into<Vec<u8>>) -> io::Result<()> {
        if to.0 >= self.0.nodes {
            let why = format!("there is no node {}", self.host(to));
            return Err(io::Error::new(ErrorKind::HostUnreachable, why));
        }
        _ = self.0.outgoing.0.send((to, bytes.into()));
        Ok(())
    }

    /// Waits for the next datagram, and returns it with its sender. It is safe to cancel.
    pub async fn recv(&self) -> (NodeId, Vec<u8>) {
        self.0.incoming.1.lock().await.recv().await.expect("the network keeps a sender")
    }

    pub(crate) fn new<A: App>(
        io: &Io<Tokio<A>>,
        machine: Arc<Machine>,
        services: Option<Arc<Services>>,
    ) -> Network {
        Network(Arc::new(Inner {
            id: io.id(),
            nodes: io.nodes().len() as u16,
            started: io.now(),
            machine,
            services,
            stop: watch::Sender::new(false),
            incoming: Queue::new(),
            outgoing: Queue::new(),
        }))
    }

    pub(crate) fn services(&self) -> Option<Arc<Services>> {
        self.0.services.clone()
    }

    pub(crate) fn stop(&self) -> &watch::Sender<bool> {
        &self.0.stop
    }

    pub(crate) fn deliver(&self, from: NodeId, bytes: Vec<u8>) {
        _ = self.0.incoming.0.send((from, bytes));
    }

    pub(crate) fn take_datagrams(&self) -> Vec<Datagram> {
        let mut sent = self.0.outgoing.1.try_lock().expect("only the worker takes them");
        std::iter::from_fn(|| sent.try_recv().ok()).collect()
    }
}

impl Debug for Network {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Network").field(&self.host(self.id())).finish()
    }
}
