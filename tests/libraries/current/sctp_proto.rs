//! sctp-proto's streams between a client and a server, on a faulty network.

use bytes::Bytes;
use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use sctp_proto::{
    Association, ClientConfig, DatagramEvent, Endpoint, Event, Payload, PayloadProtocolIdentifier,
    ReliabilityType, ServerConfig, TransportConfig,
};
use std::time::{Duration, Instant};
use std::{cell::Cell, collections::BTreeSet, fmt, net::SocketAddr, sync::Arc};

/// Stream 0 is reliable and ordered, 1 is reliable and unordered, and 2 is partially reliable.
const STREAMS: usize = 3;
const UNORDERED: usize = 1;
const PARTIAL: usize = 2;

/// The type of an INIT chunk.
const INIT: u8 = 1;

/// The workaround is to discard an INIT that arrives after the handshake.
const LATE_INIT: u8 = 1;
/// The workaround is to open every stream on both sides as soon as they are connected.
const BLOCKED_STREAM: u8 = 2;

thread_local! {
    /// The state of the generator that sctp-proto draws from. The simulator seeds it.
    static RANDOM: Cell<u64> = const { Cell::new(0) };
}

fn fill(bytes: &mut [u8]) {
    for byte in bytes {
        RANDOM.set(RANDOM.get().wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1));
        *byte = (RANDOM.get() >> 56) as u8;
    }
}

/// A peer that works around the bugs in `AVOIDS`.
struct Peer<const AVOIDS: u8> {
    endpoint: Endpoint,
    association: Option<Association>,
    is_connected: bool,
    lost: Option<String>,
    partial_is_unordered: bool,
    read_delay: Duration,
    will_read: bool,
    next_timeout: Option<Instant>,
    /// The messages of each stream.
    sent: [Vec<Vec<u8>>; STREAMS],
    received: [Vec<Vec<u8>>; STREAMS],
}

#[derive(Clone, Debug)]
enum Timer {
    Timeout,
    Read,
}

/// A label for the other node. No socket is opened.
fn remote() -> SocketAddr {
    SocketAddr::from(([192, 0, 2, 1], 5_000))
}

/// Opens the stream, unless it is open already.
fn open(association: &mut Association, id: usize) {
    if association.stream(id as u16).is_err() {
        association.open_stream(id as u16, PayloadProtocolIdentifier::Binary).unwrap();
    }
}

impl<const AVOIDS: u8> Peer<AVOIDS> {
    fn flush(&mut self, io: &mut Io<Self>) {
        let Some(association) = &mut self.association else { return };
        let now = io.instant();
        while let Some(event) = association.poll() {
            match event {
                Event::Connected => {
                    self.is_connected = true;
                    if AVOIDS & BLOCKED_STREAM != 0 {
                        (0..STREAMS).for_each(|id| open(association, id));
                    }
                }
                Event::AssociationLost { reason } | Event::HandshakeFailed { reason } => {
                    self.lost = Some(reason.to_string());
                }
                Event::Stream(_) if !self.will_read => {
                    self.will_read = true;
                    io.set_timer(self.read_delay, Timer::Read);
                }
                _ => {}
            }
        }
        while let Some(transmit) = association.poll_transmit(now) {
            let Payload::RawEncode(packets) = transmit.payload else { unreachable!() };
            for packet in packets {
                io.send(NodeId(1 - io.id().0), packet.to_vec());
            }
        }
        if let Some(time) = association.poll_timeout()
            && self.next_timeout.is_none_or(|it| time < it)
        {
            self.next_timeout = Some(time);
            io.set_timer(time.saturating_duration_since(now), Timer::Timeout);
        }
    }

    fn read(&mut self) {
        let Some(association) = &mut self.association else { return };
        for (id, received) in self.received.iter_mut().enumerate() {
            let Ok(mut stream) = association.stream(id as u16) else { continue };
            while let Ok(Some(chunks)) = stream.read() {
                let mut message = vec![0; chunks.len()];
                chunks.read(&mut message).unwrap();
                received.push(message);
            }
        }
    }
}

impl<const AVOIDS: u8> Node for Peer<AVOIDS> {
    type Message = Vec<u8>;
    type Timer = Timer;

    fn start(io: &mut Io<Self>) -> Self {
        sctp_proto::set_fill(fill);
        RANDOM.set(io.random(0..=u64::MAX));
        let transport = TransportConfig::default()
            .with_max_receive_buffer_size(io.setting("receive buffer", &[1 << 20, 12_000]))
            .with_max_init_retransmits(None)
            .with_rto_initial_ms(500)
            .with_rto_min_ms(io.setting("minimum RTO", &[200, 1_000]))
            .with_rto_max_ms(3_000);
        let transport = Arc::new(transport);
        let is_server = io.id() == NodeId(0);
        let mut server = ServerConfig::new();
        server.transport = transport.clone();
        let mut endpoint = Endpoint::new(Arc::default(), is_server.then(|| Arc::new(server)));
        let association = (!is_server).then(|| {
            let mut client = ClientConfig::new();
            client.transport = transport;
            endpoint.connect(io.instant(), client, remote()).unwrap().1
        });
        let mut peer = Peer {
            endpoint,
            association,
            is_connected: false,
            lost: None,
            partial_is_unordered: io.setting("partial is unordered", &[false, true]),
            read_delay: Duration::from_millis(io.setting("read delay", &[0, 500])),
            will_read: false,
            next_timeout: None,
            sent: Default::default(),
            received: Default::default(),
        };
        peer.flush(io);
        peer
    }

    fn on_message(&mut self, _: NodeId, packet: Vec<u8>, io: &mut Io<Self>) {
        if AVOIDS & LATE_INIT != 0 && self.is_connected && packet[12] == INIT {
            return;
        }
        RANDOM.set(io.random(0..=u64::MAX));
        match self.endpoint.handle(io.instant(), remote(), None, None, Bytes::from(packet)) {
            Some((_, DatagramEvent::NewAssociation(new))) => {
                assert!(self.association.replace(new).is_none(), "there is a second association");
            }
            Some((_, DatagramEvent::AssociationEvent(event))) => {
                self.association.as_mut().unwrap().handle_event(event);
            }
            None => {}
        }
        self.flush(io);
    }

    fn on_timer(&mut self, timer: Timer, io: &mut Io<Self>) {
        match timer {
            Timer::Timeout => {
                if self.next_timeout.take_if(|it| *it <= io.instant()).is_some() {
                    self.association.as_mut().unwrap().handle_timeout(io.instant());
                }
            }
            Timer::Read => {
                self.will_read = false;
                self.read();
            }
        }
        self.flush(io);
    }

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        let is_open = self.is_connected && self.lost.is_none();
        let Some(association) = self.association.as_mut().filter(|_| is_open) else { return };
        let id = choice as usize % STREAMS;
        open(association, id);
        let mut stream = association.stream(id as u16).unwrap();
        if stream.buffered_amount().unwrap() > 15_000 {
            return;
        }
        let (unordered, (reliability, limit)) = if id == PARTIAL {
            let (rexmit, timed) = (ReliabilityType::Rexmit, ReliabilityType::Timed);
            let policies = [(rexmit, 0), (rexmit, 1), (timed, 300), (ReliabilityType::Reliable, 0)];
            (self.partial_is_unordered, io.setting("partial reliability", &policies))
        } else {
            (id == UNORDERED, (ReliabilityType::Reliable, 0))
        };
        stream.set_reliability_params(unordered, reliability, limit).unwrap();
        let (sent, length) =
            (&mut self.sent[id], [2, 300, 1_500, 3_000][io.random(0..=3) as usize]);
        let mut message = (sent.len() as u16).to_be_bytes().to_vec();
        message.extend((2..length).map(|at| ((at + sent.len()) % 251) as u8));
        let written = stream.write_with_ppi(&message, PayloadProtocolIdentifier::Binary);
        assert_eq!(written, Ok(length));
        sent.push(message);
        self.flush(io);
    }

    fn describe(packet: &Vec<u8>) -> String {
        let word = |at: usize| u32::from_be_bytes(packet[at..at + 4].try_into().unwrap());
        match packet[12] {
            0 => format!("data tsn={} stream={} flags={}", word(16), packet[21], packet[13]),
            INIT => "init".into(),
            2 => "init-ack".into(),
            3 => format!("sack tsn={} window={}", word(16), word(20)),
            10 => "cookie-echo".into(),
            11 => "cookie-ack".into(),
            192 => format!("forward tsn={}", word(16)),
            kind => format!("chunk {kind}"),
        }
    }
}

impl<const AVOIDS: u8> fmt::Debug for Peer<AVOIDS> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Peer")
            .field("connected", &self.is_connected)
            .field("lost", &self.lost)
            .field("sent", &self.sent.each_ref().map(Vec::len))
            .field("received", &self.received.each_ref().map(Vec::len))
            .finish()
    }
}

fn number(message: &[u8]) -> usize {
    usize::from(u16::from_be_bytes([message[0], message[1]]))
}

/// The numbers of the messages that have been checked, for each node and stream.
type Checked = [[BTreeSet<usize>; STREAMS]; 2];

/// There are no crashes, and retransmissions have no limit, so the association may not be lost.
fn test<const AVOIDS: u8>(name: &str) -> Harness<Cluster<Peer<AVOIDS>>> {
    Harness::<Cluster<Peer<AVOIDS>>>::new(name)
        .nodes(2..=2)
        .seeds(0..10)
        .chaos(1..=10, "partition pause link")
        .line("latency 10ms..100ms")
        .lasting(Duration::from_secs(20))
        .operations_every(Duration::from_millis(100))
        .always_with("Messages arrive once, whole and in order", |checked: &mut Checked, nodes| {
            let peers: Vec<_> = nodes.up().map(|(_, it)| it).collect();
            let [a, b] = peers[..] else { return Ok(()) };
            for ((from, to), checked) in [(a, b), (b, a)].into_iter().zip(checked) {
                for (id, checked) in checked.iter_mut().enumerate() {
                    for message in &to.received[id][checked.len()..] {
                        let number = number(message);
                        let in_order = match id {
                            UNORDERED => true,
                            PARTIAL => from.partial_is_unordered || checked.last() < Some(&number),
                            _ => number == checked.len(),
                        };
                        let is_whole = from.sent[id].get(number) == Some(message);
                        if !(in_order && is_whole && checked.insert(number)) {
                            return Err(format!(
                                "Message {number} of stream {id} is repeated or wrong. \
                                 In order: {in_order}. Whole: {is_whole}."
                            ));
                        }
                    }
                }
            }
            Ok(())
        })
        .always("The association is not lost", |nodes| {
            match nodes.up().find(|(_, it)| it.lost.is_some()) {
                Some((id, it)) => Err(format!("{} is {it:?}.", nodes.name(id))),
                None => Ok(()),
            }
        })
        .sometimes("A fast retransmission happens", |nodes| {
            let mut associations = nodes.up().filter_map(|(_, it)| it.association.as_ref());
            associations.any(|it| it.stats().get_num_fast_retrans() > 0)
        })
        .sometimes("A retransmission timer expires", |nodes| {
            let mut associations = nodes.up().filter_map(|(_, it)| it.association.as_ref());
            associations.any(|it| it.stats().get_num_t3timeouts() > 0)
        })
        .sometimes("An ordered message is abandoned", |nodes| {
            nodes.up().any(|(_, it)| {
                let received = &it.received[PARTIAL];
                let has_gap = received.last().is_some_and(|last| number(last) >= received.len());
                has_gap && !it.partial_is_unordered
            })
        })
        .eventually("Every reliable message arrives", Duration::from_secs(120), |nodes| {
            let peers: Vec<_> = nodes.up().map(|(_, it)| it).collect();
            let [a, b] = peers[..] else { return Err("A node is down.".into()) };
            let has_all = |from: &Peer<AVOIDS>, to: &Peer<AVOIDS>| {
                to.is_connected
                    && (0..PARTIAL).all(|id| from.sent[id].len() == to.received[id].len())
            };
            if has_all(a, b) && has_all(b, a) {
                Ok(())
            } else {
                Err(format!("They are {peers:?}."))
            }
        })
}

#[test]
fn messages_arrive() {
    test::<{ LATE_INIT | BLOCKED_STREAM }>("sctp-proto").run();
}

/// A delayed or duplicated INIT closes the association. See `reproductions/sctp_proto_late_init.rs`.
#[test]
fn a_late_init_closes_the_association() {
    let test = test::<BLOCKED_STREAM>("sctp-proto-init").seeds(67..68).shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the server closes");
    assert_eq!(failure.check, "The association is not lost");
}

/// The receiver ignores a FORWARD TSN for a stream that it does not know yet, and later messages
/// fill its buffer. See `reproductions/sctp_proto_blocked_stream.rs`.
#[test]
fn an_abandoned_first_message_blocks_its_stream() {
    let test = test::<LATE_INIT>("sctp-proto-blocked").seeds(122..123).shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the receive buffer is exhausted");
    assert_eq!(failure.check, "The association is not lost");
}
