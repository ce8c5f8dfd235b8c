//! renet's reliable channels between a client and a server, on a faulty network.

use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use renet::{ChannelConfig, ConnectionConfig, RenetClient, SendType};
use std::{collections::BTreeSet, fmt, time::Duration};

const ORDERED: u8 = 0;
const UNORDERED: u8 = 1;
const TICK: Duration = Duration::from_millis(100);
const SLICE: usize = 1_200;
const MEMORY: usize = 20 * SLICE;

/// One end of a connection. `RenetServer` only keeps a `RenetClient` for each of its clients, so
/// both ends use that type. Messages on the unordered channel have at most `LONGEST` bytes.
struct Peer<const LONGEST: usize> {
    connection: RenetClient,
    last_tick: Duration,
    /// The messages of each channel.
    sent: [Vec<Vec<u8>>; 2],
    received: [Vec<Vec<u8>>; 2],
}

impl<const LONGEST: usize> Node for Peer<LONGEST> {
    type Message = Vec<u8>;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        let resend_time = Duration::from_millis(io.setting("resend time", &[300, 200]));
        let channel = |channel_id, send_type| ChannelConfig {
            channel_id,
            max_memory_usage_bytes: MEMORY,
            send_type,
        };
        let channels = vec![
            channel(ORDERED, SendType::ReliableOrdered { resend_time }),
            channel(UNORDERED, SendType::ReliableUnordered { resend_time }),
        ];
        let mut connection = RenetClient::new(ConnectionConfig {
            available_bytes_per_tick: io.setting("bytes per tick", &[60_000, 5_000]),
            server_channels_config: channels.clone(),
            client_channels_config: channels,
        });
        connection.set_connected();
        io.set_timer(TICK, ());
        let last_tick = Duration::from_micros(io.now().as_micros() as u64);
        Peer { connection, last_tick, sent: Default::default(), received: Default::default() }
    }

    fn on_message(&mut self, _: NodeId, packet: Vec<u8>, _: &mut Io<Self>) {
        self.connection.process_packet(&packet);
        for channel in [ORDERED, UNORDERED] {
            while let Some(message) = self.connection.receive_message(channel) {
                self.received[usize::from(channel)].push(message.to_vec());
            }
        }
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        let now = Duration::from_micros(io.now().as_micros() as u64);
        self.connection.update(now - self.last_tick);
        self.last_tick = now;
        for packet in self.connection.get_packets_to_send() {
            io.send(NodeId(1 - io.id().0), packet);
        }
        io.set_timer(TICK, ());
    }

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        let channel = (choice % 2) as u8;
        let lengths = [2, 100, SLICE - 1, SLICE, SLICE + 1, 2 * SLICE, 3_000];
        let length = lengths[io.random(0..=6) as usize];
        let length = if channel == UNORDERED { length.min(LONGEST) } else { length };
        if self.connection.can_send_message(channel, length) {
            let sent = &mut self.sent[usize::from(channel)];
            let mut message = (sent.len() as u16).to_be_bytes().to_vec();
            message.extend((2..length).map(|at| ((at + sent.len()) % 251) as u8));
            self.connection.send_message(channel, message.clone());
            sent.push(message);
        }
    }

    fn describe(packet: &Vec<u8>) -> String {
        match packet[0] {
            0 => "messages",
            2 => "slice",
            _ => "ack",
        }
        .into()
    }
}

impl<const LONGEST: usize> fmt::Debug for Peer<LONGEST> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Peer")
            .field("sent", &self.sent.each_ref().map(Vec::len))
            .field("received", &self.received.each_ref().map(Vec::len))
            .field("disconnected", &self.connection.disconnect_reason())
            .finish()
    }
}

fn number(message: &[u8]) -> usize {
    usize::from(u16::from_be_bytes([message[0], message[1]]))
}

/// The memory that these messages need, with each rounded up to whole slices.
fn memory(messages: &[Vec<u8>]) -> usize {
    messages.iter().map(|it| it.len().next_multiple_of(SLICE)).sum()
}

/// The numbers of the messages that have been checked, for each node and channel.
type Checked = [[BTreeSet<usize>; 2]; 2];

/// A connection does not survive a restart, so there are no crashes.
fn test<const LONGEST: usize>(name: &str) -> Harness<Cluster<Peer<LONGEST>>> {
    Harness::<Cluster<Peer<LONGEST>>>::new(name)
        .nodes(2..=2)
        .seeds(0..10)
        .chaos(1..=10, "partition pause link")
        .line("latency 10ms..100ms")
        .lasting(Duration::from_secs(15))
        .operations_every(Duration::from_millis(80))
        .always_with("Messages arrive once, whole and in order", |checked: &mut Checked, nodes| {
            let peers: Vec<_> = nodes.up().map(|(_, it)| it).collect();
            let [a, b] = peers[..] else { return Ok(()) };
            for ((from, to), checked) in [(a, b), (b, a)].into_iter().zip(checked) {
                for (channel, checked) in checked.iter_mut().enumerate() {
                    for message in &to.received[channel][checked.len()..] {
                        let number = number(message);
                        let in_order = channel == usize::from(UNORDERED) || number == checked.len();
                        let is_whole = from.sent[channel].get(number) == Some(message);
                        if !(in_order && is_whole && checked.insert(number)) {
                            return Err(format!("Message {number} of channel {channel} is wrong."));
                        }
                    }
                }
            }
            Ok(())
        })
        .always("Only a full channel disconnects", |nodes| {
            let peers: Vec<_> = nodes.up().map(|(_, it)| it).collect();
            let [a, b] = peers[..] else { return Ok(()) };
            for (from, to) in [(a, b), (b, a)] {
                let unread = |it: usize| memory(&from.sent[it]) - memory(&to.received[it]);
                if to.connection.is_disconnected() && unread(0).max(unread(1)) <= MEMORY {
                    let unread = [unread(0), unread(1)];
                    return Err(format!(
                        "{to:?} has at most {unread:?} of {MEMORY} bytes to read."
                    ));
                }
            }
            Ok(())
        })
        .sometimes("A message overtakes another", |nodes| {
            nodes.up().any(|(_, it)| match &it.received[usize::from(UNORDERED)][..] {
                [.., first, second] => number(first) > number(second),
                _ => false,
            })
        })
        .sometimes("A sender's channel is full", |nodes| {
            nodes.up().any(|(_, it)| !it.connection.can_send_message(ORDERED, SLICE))
        })
        .eventually("Every message arrives", Duration::from_secs(8), |nodes| {
            let peers: Vec<_> = nodes.up().map(|(_, it)| it).collect();
            let [a, b] = peers[..] else { return Err("A node is down.".into()) };
            let has_all = |from: &Peer<LONGEST>, to: &Peer<LONGEST>| {
                from.sent.iter().map(Vec::len).eq(to.received.iter().map(Vec::len))
            };
            let is_lost = peers.iter().any(|it| it.connection.is_disconnected());
            if is_lost || has_all(a, b) && has_all(b, a) {
                Ok(())
            } else {
                Err(format!("They are {peers:?}."))
            }
        })
}

/// Only the ordered channel has messages that need several slices.
#[test]
fn messages_arrive() {
    test::<SLICE>("renet").run();
}

/// A resent slice of a message that has been read reserves memory that is never released. See
/// `reproductions/renet_slice_leak.rs`.
#[test]
fn the_unordered_channel_leaks_memory() {
    let test = test::<3_000>("renet-leak").seeds(8..9).shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the receiver disconnects");
    assert_eq!(failure.check, "Only a full channel disconnects");
}
