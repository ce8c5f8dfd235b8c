//! What nodes send to each other.

use crate::labels::Label;
use happens_before_test::NodeId;
use happens_before_test::happens_before::draw::hash_of;
use std::fmt::{self, Debug};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

/// A message between the nodes of a tokio program.
#[derive(Clone)]
pub enum Packet {
    /// Of UDP, or of [`Network::send`](crate::Network::send).
    Datagram(Datagram),
    /// Of TCP.
    Segment(Arc<Segment>),
}

#[derive(Clone, Hash)]
pub struct Datagram {
    pub from_port: u16,
    pub to_port: u16,
    pub bytes: Vec<u8>,
}

/// Identifies a connection at one of its ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StreamId {
    pub peer: NodeId,
    /// Its opener counts from a random number, because the peer may still hold a connection from before a
    /// restart.
    pub number: u64,
    pub is_opener: bool,
}

/// How many segments of one direction have arrived in order. The sender shares it with the receiver, which
/// stands in for TCP's acknowledgements: they would double the messages of a run, and explain nothing.
#[derive(Clone, Default)]
pub struct Receipt(Arc<AtomicU64>);

impl Receipt {
    pub fn count(&self) -> u64 {
        self.0.load(Relaxed)
    }

    pub fn add_one(&self) {
        self.0.fetch_add(1, Relaxed);
    }
}

pub struct Segment {
    /// The connection at the sender's end.
    pub id: StreamId,
    /// Its place among the segments of its direction. That of a reset means nothing.
    pub sequence: u64,
    pub receipt: Receipt,
    pub content: Content,
    pub label: Option<Label>,
}

#[derive(Debug, Hash)]
pub enum Content {
    Connect {
        from_port: u16,
        to_port: u16,
    },
    Accept,
    Bytes(Vec<u8>),
    /// The sender has read this many more bytes.
    Window(usize),
    /// Asks whether the peer is still there.
    Probe,
    /// The sender will write nothing more.
    Close,
    Reset,
}

impl Segment {
    pub fn receivers_id(&self, sender: NodeId) -> StreamId {
        StreamId { peer: sender, number: self.id.number, is_opener: !self.id.is_opener }
    }

    /// Whether a reset answers it if its connection is gone. A reset or a late copy gets no answer.
    pub fn calls_for_reset(&self) -> bool {
        !matches!(self.content, Content::Reset) && !self.is_delivered()
    }

    pub fn is_delivered(&self) -> bool {
        self.sequence < self.receipt.count()
    }
}

/// The digest of a run is made from this.
impl Debug for Packet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Packet::Datagram(datagram) => hash_of(datagram).fmt(f),
            Packet::Segment(it) => hash_of(&(self.stream(), it.sequence, &it.content)).fmt(f),
        }
    }
}

impl Packet {
    /// A datagram of [`Network::send`](crate::Network::send). No socket has its port.
    pub(crate) fn without_ports(bytes: Vec<u8>) -> Packet {
        Packet::Datagram(Datagram { from_port: 0, to_port: 0, bytes })
    }

    /// The bytes of such a datagram, or else the packet itself.
    pub(crate) fn into_portless(self) -> Result<Vec<u8>, Packet> {
        match self {
            Packet::Datagram(Datagram { to_port: 0, bytes, .. }) => Ok(bytes),
            packet => Err(packet),
        }
    }

    /// A number for its connection and its direction.
    pub(crate) fn stream(&self) -> Option<u64> {
        let Packet::Segment(segment) = self else { return None };
        Some(2 * segment.id.number + u64::from(segment.id.is_opener))
    }

    pub(crate) fn has_data(&self) -> bool {
        match self {
            Packet::Datagram(_) => true,
            Packet::Segment(segment) => matches!(segment.content, Content::Bytes(_)),
        }
    }

    /// What a machine answers if no socket takes this.
    pub(crate) fn refusal(&self) -> Option<Packet> {
        let Packet::Segment(segment) = self else { return None };
        let (id, receipt) = (segment.receivers_id(segment.id.peer), Receipt::default());
        segment.calls_for_reset().then(|| {
            Packet::Segment(Arc::new(Segment {
                id,
                sequence: 0,
                receipt,
                content: Content::Reset,
                label: None,
            }))
        })
    }

    pub(crate) fn describe(&self, describe_bytes: fn(&[u8]) -> String) -> String {
        match self {
            Packet::Datagram(datagram) => describe_bytes(&datagram.bytes),
            Packet::Segment(segment) => match (&segment.label, &segment.content) {
                (Some(label), _) => label.text(describe_bytes),
                (None, Content::Connect { to_port, .. }) => {
                    format!("Connect {{ port: {to_port} }}")
                }
                (None, Content::Window(bytes)) => format!("Window {{ bytes: {bytes} }}"),
                (None, content) => format!("{content:?}"),
            },
        }
    }
}
