//! smoltcp's TCP between two hosts, on a simulated device and a faulty network.

use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use smoltcp::iface::{Config, Interface, SocketHandle, SocketSet};
use smoltcp::phy::{self, DeviceCapabilities, Medium};
use smoltcp::socket::tcp::{CongestionControl, RecvError, Socket, SocketBuffer, State};
use smoltcp::time::Instant;
use smoltcp::wire::{HardwareAddress, IpAddress, IpCidr, TcpPacket};
use std::{fmt, ops::Deref, time::Duration};

const CONNECTIONS: u16 = 3;

// Each test uses some of these features, because one bug would otherwise hide the next.
const BOTH_DIRECTIONS: u8 = 1;
const CONGESTION_CONTROL: u8 = 2;
const CLOSE: u8 = 4;
/// The receive buffer is small and the application may read late, so the window closes.
const SMALL_WINDOW: u8 = 8;

struct Device {
    mtu: usize,
    inbound: Option<Vec<u8>>,
    outbound: Vec<Vec<u8>>,
}

struct Rx(Vec<u8>);
struct Tx<'a>(&'a mut Vec<Vec<u8>>);

impl phy::Device for Device {
    type RxToken<'a> = Rx;
    type TxToken<'a> = Tx<'a>;

    fn receive(&mut self, _: Instant) -> Option<(Rx, Tx<'_>)> {
        Some((Rx(self.inbound.take()?), Tx(&mut self.outbound)))
    }

    fn transmit(&mut self, _: Instant) -> Option<Tx<'_>> {
        Some(Tx(&mut self.outbound))
    }

    fn capabilities(&self) -> DeviceCapabilities {
        let mut capabilities = DeviceCapabilities::default();
        capabilities.medium = Medium::Ip;
        capabilities.max_transmission_unit = self.mtu;
        capabilities
    }
}

impl phy::RxToken for Rx {
    fn consume<R, F: FnOnce(&[u8]) -> R>(self, read: F) -> R {
        read(&self.0)
    }
}

impl phy::TxToken for Tx<'_> {
    fn consume<R, F: FnOnce(&mut [u8]) -> R>(self, length: usize, write: F) -> R {
        assert!(self.0.len() < 10_000, "one poll sends packets without end");
        let mut packet = vec![0; length];
        let result = write(&mut packet);
        self.0.push(packet);
        result
    }
}

/// What the application has done with one socket.
#[derive(Debug, Default)]
struct Stream {
    written: usize,
    closed: bool,
    read: usize,
    is_corrupt: bool,
    /// Why there is nothing more to read.
    end: Option<RecvError>,
    was_open: bool,
    will_read: bool,
}

/// A host that uses the features in `USES`.
struct Host<const USES: u8> {
    interface: Interface,
    device: Device,
    sockets: SocketSet<'static>,
    streams: Vec<(SocketHandle, Stream)>,
    read_delay: Duration,
    next_poll: Option<Instant>,
}

#[derive(Clone, Debug)]
enum Timer {
    Poll(Instant),
    Read(usize),
}

fn address(node: u16) -> IpAddress {
    IpAddress::v4(10, 0, 0, 1 + node as u8)
}

fn byte_at(offset: usize) -> u8 {
    (offset % 251) as u8
}

impl<const USES: u8> Host<USES> {
    fn poll(&mut self, io: &mut Io<Self>) {
        let now = Instant::from_micros(io.now().as_micros() as i64);
        self.interface.poll(now, &mut self.device, &mut self.sockets);
        for packet in self.device.outbound.drain(..) {
            io.send(NodeId(1 - io.id().0), packet);
        }
        for (index, (handle, stream)) in self.streams.iter_mut().enumerate() {
            let socket = self.sockets.get::<Socket>(*handle);
            stream.was_open |= socket.may_recv() || !socket.is_open();
            let has_news = socket.can_recv() || stream.was_open && !socket.may_recv();
            if has_news && stream.end.is_none() && !stream.will_read {
                stream.will_read = true;
                io.set_timer(self.read_delay, Timer::Read(index));
            }
        }
        if let Some(delay) = self.interface.poll_delay(now, &self.sockets) {
            let delay = delay.max(smoltcp::time::Duration::from_millis(1));
            if self.next_poll.is_none_or(|it| now + delay < it) {
                self.next_poll = Some(now + delay);
                io.set_timer(delay.into(), Timer::Poll(now + delay));
            }
        }
    }

    fn read(&mut self, index: usize) {
        let (handle, stream) = &mut self.streams[index];
        let mut buffer = [0; 2_000];
        stream.will_read = false;
        match self.sockets.get_mut::<Socket>(*handle).recv_slice(&mut buffer) {
            Ok(length) => {
                let expected = (stream.read..stream.read + length).map(byte_at);
                stream.is_corrupt |= !expected.eq(buffer[..length].iter().copied());
                stream.read += length;
            }
            Err(end) => stream.end = Some(end),
        }
    }

    fn sockets(&self) -> impl Iterator<Item = &Socket<'static>> {
        self.streams.iter().map(|(handle, _)| self.sockets.get::<Socket>(*handle))
    }
}

impl<const USES: u8> Node for Host<USES> {
    type Message = Vec<u8>;
    type Timer = Timer;

    fn start(io: &mut Io<Self>) -> Self {
        let NodeId(node) = io.id();
        let mtu = io.setting("MTU", &[1_500, 576]);
        let mut device = Device { mtu, inbound: None, outbound: Vec::new() };
        let mut config = Config::new(HardwareAddress::Ip);
        config.random_seed = io.random(0..=u64::MAX);
        let now = Instant::from_micros(io.now().as_micros() as i64);
        let mut interface = Interface::new(config, &mut device, now);
        interface.update_ip_addrs(|it| it.push(IpCidr::new(address(node), 24)).unwrap());

        let (buffer, read_delay) = if USES & SMALL_WINDOW != 0 {
            (io.setting("buffer", &[512, 2_048, 4_096]), io.setting("read delay", &[0, 100, 700]))
        } else {
            (io.setting("buffer", &[60_000, 200_000]), 0)
        };
        let controls = [CongestionControl::None, CongestionControl::Reno, CongestionControl::Cubic];
        let count = if USES & CONGESTION_CONTROL != 0 { controls.len() } else { 1 };
        let control = io.setting("congestion control", &controls[..count]);
        let nagle = io.setting("Nagle", &[true, false]);
        let mut sockets = SocketSet::new(Vec::new());
        let mut streams = Vec::new();
        for port in 1_000..1_000 + CONNECTIONS {
            let new_buffer = |length| SocketBuffer::new(vec![0; length]);
            let mut socket = Socket::new(new_buffer(buffer), new_buffer(4_096));
            socket.set_congestion_control(control);
            socket.set_nagle_enabled(nagle);
            match node {
                0 => socket.listen(port).unwrap(),
                _ => socket.connect(interface.context(), (address(0), port), port).unwrap(),
            }
            streams.push((sockets.add(socket), Stream::default()));
        }
        let read_delay = Duration::from_millis(read_delay);
        let mut host = Host { interface, device, sockets, streams, read_delay, next_poll: None };
        host.poll(io);
        host
    }

    fn on_message(&mut self, _: NodeId, packet: Vec<u8>, io: &mut Io<Self>) {
        self.device.inbound = Some(packet);
        self.poll(io);
    }

    fn on_timer(&mut self, timer: Timer, io: &mut Io<Self>) {
        match timer {
            Timer::Poll(time) if self.next_poll == Some(time) => self.next_poll = None,
            Timer::Poll(_) => return,
            Timer::Read(index) => self.read(index),
        }
        self.poll(io);
    }

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        let (handle, stream) = &mut self.streams[(choice % u64::from(CONNECTIONS)) as usize];
        let socket = self.sockets.get_mut::<Socket>(*handle);
        if socket.may_send() && (USES & BOTH_DIRECTIONS != 0 || io.id() == NodeId(0)) {
            let length = io.random(1..=2_000) as usize;
            let data: Vec<_> = (stream.written..stream.written + length).map(byte_at).collect();
            stream.written += socket.send_slice(&data).unwrap();
            if USES & CLOSE != 0 && io.random(0..=19) == 0 {
                socket.close();
                stream.closed = true;
            }
            self.poll(io);
        }
    }

    fn describe(packet: &Vec<u8>) -> String {
        let it = TcpPacket::new_unchecked(&packet[20..]);
        let kinds = [
            (it.syn(), "syn"),
            (it.fin(), "fin"),
            (it.rst(), "rst"),
            (!it.payload().is_empty(), "data"),
        ];
        let kind = kinds.iter().find(|(is_set, _)| *is_set).map_or("ack", |(_, kind)| kind);
        let (port, length, window) = (it.dst_port(), it.payload().len(), it.window_len());
        let (seq, ack) = (it.seq_number(), it.ack_number());
        format!("{kind} port={port} seq={seq} len={length} ack={ack} win={window}")
    }
}

impl<const USES: u8> fmt::Debug for Host<USES> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let streams = self.streams.iter().map(|(_, it)| (it.written, it.read));
        f.debug_list().entries(self.sockets().map(Socket::state).zip(streams)).finish()
    }
}

/// Checks both directions of each connection. `holds` gets the sender and then the receiver.
fn each_direction<'a, const USES: u8>(
    hosts: impl Iterator<Item = (NodeId, &'a (impl Deref<Target = Host<USES>> + 'a))>,
    holds: impl Fn(&Stream, &Stream) -> bool,
) -> Result<(), String> {
    let hosts: Vec<_> = hosts.map(|(_, it)| &**it).collect();
    let [a, b] = hosts[..] else { return Ok(()) };
    let mut pairs = a.streams.iter().zip(&b.streams).chain(b.streams.iter().zip(&a.streams));
    match pairs.find(|((_, from), (_, to))| !holds(from, to)) {
        Some(((_, from), (_, to))) => Err(format!("{from:?} sends to {to:?}, on {hosts:?}.")),
        None => Ok(()),
    }
}

/// There are no crashes, and the sockets have no timeout, so no connection may be lost.
fn safety<const USES: u8>(name: &str) -> Harness<Cluster<Host<USES>>> {
    Harness::<Cluster<Host<USES>>>::new(name)
        .nodes(2..=2)
        .seeds(0..10)
        .chaos(1..=10, "partition pause link")
        .line("latency 10ms..100ms")
        .lasting(Duration::from_secs(20))
        .operations_every(Duration::from_millis(100))
        .always("Bytes arrive once and in order", |nodes| {
            each_direction(nodes.up(), |from, to| !to.is_corrupt && to.read <= from.written)
        })
        .always("A stream ends only after its last byte", |nodes| {
            each_direction(nodes.up(), |from, to| {
                to.end != Some(RecvError::Finished) || from.closed && to.read == from.written
            })
        })
        .sometimes("A send buffer is full", |nodes| {
            nodes.up().any(|(_, it)| it.sockets().any(|it| it.may_send() && !it.can_send()))
        })
}

/// The retransmission timeout grows to 60 s, so recovery can take minutes.
fn delivery<const USES: u8>(name: &str) -> Harness<Cluster<Host<USES>>> {
    safety::<USES>(name).eventually("Everything arrives", Duration::from_secs(300), |nodes| {
        each_direction(nodes.up(), |from, to| {
            let end = from.closed.then_some(RecvError::Finished);
            to.was_open && to.read == from.written && to.end == end
        })
    })
}

#[test]
fn bytes_arrive_in_one_direction() {
    delivery::<CONGESTION_CONTROL>("smoltcp-congestion").run();
}

#[test]
fn closing_is_safe_with_a_large_window() {
    safety::<{ BOTH_DIRECTIONS | CONGESTION_CONTROL | CLOSE }>("smoltcp-close")
        .sometimes("Both sides close a connection", |nodes| {
            nodes.up().any(|(_, it)| it.sockets().any(|it| it.state() == State::TimeWait))
        })
        .run();
}

/// After both sides time out, each discards the other's ACKs. See `reproductions/smoltcp_livelock.rs`.
#[test]
fn both_sides_can_retransmit_for_ever() {
    let test = delivery::<{ BOTH_DIRECTIONS | CONGESTION_CONTROL }>("smoltcp-livelock")
        .shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the connection makes no progress");
    assert_eq!(failure.check, "Everything arrives");
}

/// A fast retransmit does not resend a lone FIN. See `reproductions/smoltcp_lost_fin.rs`.
#[test]
fn a_fin_can_be_lost() {
    let test = delivery::<CLOSE>("smoltcp-fin").shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the stream never ends");
    assert_eq!(failure.check, "Everything arrives");
}

/// A zero window cancels the retransmission timer. See `reproductions/smoltcp_zero_window.rs`.
#[test]
fn a_sender_can_stall_after_a_zero_window() {
    let test = delivery::<SMALL_WINDOW>("smoltcp-window").shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the sender stalls");
    assert_eq!(failure.check, "Everything arrives");
}

/// A FIN beyond the window is accepted. See `reproductions/smoltcp_truncation.rs`.
#[test]
fn a_stream_can_be_truncated() {
    let test = safety::<{ BOTH_DIRECTIONS | CLOSE | SMALL_WINDOW }>("smoltcp-truncation")
        .seeds(53..54)
        .shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the stream ends early");
    assert_eq!(failure.check, "A stream ends only after its last byte");
}
