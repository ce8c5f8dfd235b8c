//! A connection delivers in order or breaks, and both ends are told.

use crate::library::ms;
use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use std::collections::BTreeMap;
use std::time::Duration;

/// Sends each peer a numbered stream on every connection, and asserts that it gets the same.
#[derive(Debug, Default)]
struct Streams<const CONNECTS: bool> {
    open: BTreeMap<NodeId, Stream>,
    breaks: u32,
}

#[derive(Debug, Default)]
struct Stream {
    /// A random name for what this end sends, and the name of what it receives.
    name: u64,
    peer_name: Option<u64>,
    sent: u64,
    received: u64,
}

impl<const CONNECTS: bool> Node for Streams<CONNECTS> {
    type Message = (u64, u64);
    type Timer = ();

    const CONNECTION_TIMEOUT: Option<Duration> = if CONNECTS { Some(ms(500)) } else { None };

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(ms(50), ());
        let open = io.peers().filter(|_| !CONNECTS).map(|peer| (peer, Stream::default()));
        Streams { open: open.collect(), breaks: 0 }
    }

    fn on_connect(&mut self, peer: NodeId, io: &mut Io<Self>) {
        let stream = Stream { name: io.random(0..=u64::MAX), ..Stream::default() };
        assert!(self.open.insert(peer, stream).is_none(), "it was open already");
    }

    fn on_disconnect(&mut self, peer: NodeId, _: &mut Io<Self>) {
        self.open.remove(&peer).expect("it was open");
        self.breaks += 1;
    }

    fn on_message(&mut self, from: NodeId, (name, number): (u64, u64), _: &mut Io<Self>) {
        let stream = self.open.get_mut(&from).expect("the connection is open");
        assert_eq!((*stream.peer_name.get_or_insert(name), stream.received), (name, number));
        stream.received += 1;
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        io.write(());
        for (peer, stream) in &mut self.open {
            // The second message is ready to leave before the first.
            io.send(*peer, (stream.name, stream.sent));
            io.send_at_once(*peer, (stream.name, stream.sent + 1));
            stream.sent += 2;
        }
        io.set_timer(ms(100), ());
    }
}

fn test<const CONNECTS: bool>(network: &str) -> Harness<Cluster<Streams<CONNECTS>>> {
    let test = Harness::<Cluster<Streams<CONNECTS>>>::new("streams").nodes(2..=3).line(network);
    test.lasting(ms(5_000)).eventually("Every stream flows", ms(4_000), |nodes| {
        let flows = |it: &Streams<CONNECTS>| it.open.values().filter(|it| it.received > 4).count();
        match nodes.up().find(|(_, it)| flows(it) + 1 != nodes.count()) {
            Some((id, it)) => Err(format!("{} is {it:?}", nodes.name(id))),
            None => Ok(()),
        }
    })
}

fn streams_stay_whole(seeds: std::ops::Range<u64>) {
    for network in ["", "loss 10%\nduplicate 20%\nreorder 30%", "latency 1ms..150ms"] {
        let test = test::<true>(network).chaos(1..=10, "").seeds(seeds.clone());
        test.sometimes("One breaks", |nodes| nodes.up().any(|(_, it)| it.breaks > 0)).run();
    }
}

#[test]
fn a_stream_has_no_gap_and_comes_back_after_every_fault() {
    streams_stay_whole(0..3);
    assert!(test::<false>("").try_run().is_err(), "plain messages do not form a stream");
}

#[test]
#[ignore = "long"]
fn streams_stay_whole_in_many_runs() {
    streams_stay_whole(0..1_100);
}

#[test]
fn only_a_restart_or_a_long_silence_breaks_a_connection() {
    for (faults, breaks) in [
        ("loss 10%", [0, 0]),
        ("at 1s partition n1 | n2\nat 1200ms heal", [0, 0]),
        ("at 1s partition n1 | n2\nat 2s heal", [1, 1]),
        ("at 1s cut n1->n2\nat 2s heal", [1, 1]),
        ("at 1s crash n2\nat 1s restart n2", [1, 0]),
    ] {
        let [first, second] = breaks;
        let expected = format!("expect n1 breaks {first}\nexpect n2 breaks {second}");
        let text = format!("protocol library\nnodes 2\nseed 1\n{faults}\nend 7s\n{expected}");
        test::<true>("").scenario(&text).run();
    }
}

/// Counts its broken connections, which have TCP's timing.
#[derive(Debug)]
struct Patient {
    breaks: u32,
}

impl Node for Patient {
    type Message = ();
    type Timer = ();

    const CONNECTION_TIMEOUT: Option<Duration> = Some(ms(60_000));
    const HAS_TCP_TIMING: bool = true;

    fn start(_: &mut Io<Self>) -> Self {
        Patient { breaks: 0 }
    }

    fn on_disconnect(&mut self, _: NodeId, _: &mut Io<Self>) {
        self.breaks += 1;
    }

    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}

    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}
}

#[test]
fn with_the_timing_of_tcp_a_crash_breaks_a_connection_at_once_and_a_partition_does_not() {
    for (fault, breaks) in [("crash n2", 1), ("partition n1 | n2", 0)] {
        let text = format!(
            "protocol library\nnodes 2\nat 1s {fault}\nend 1200ms\nexpect n1 breaks {breaks}"
        );
        Harness::<Cluster<Patient>>::new("patient").scenario(&text).seeds(0..1).run();
    }
}

/// n1 sends three messages on its first connection and closes it. The fourth must not arrive.
#[derive(Debug, Default)]
struct Closing {
    log: Vec<&'static str>,
}

impl Node for Closing {
    type Message = &'static str;
    type Timer = ();

    const CONNECTION_TIMEOUT: Option<Duration> = Some(ms(500));

    fn start(_: &mut Io<Self>) -> Self {
        Closing::default()
    }

    fn on_connect(&mut self, peer: NodeId, io: &mut Io<Self>) {
        if self.log.is_empty() && peer == NodeId(1) {
            ["a", "b", "c"].into_iter().for_each(|it| io.send(peer, it));
            io.disconnect(peer);
            io.send(peer, "too late");
        }
        self.log.push("open");
    }

    fn on_disconnect(&mut self, _: NodeId, _: &mut Io<Self>) {
        self.log.push("closed");
    }

    fn on_message(&mut self, _: NodeId, message: &'static str, _: &mut Io<Self>) {
        self.log.push(message);
    }

    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}
}

#[test]
fn a_node_that_closes_a_connection_still_delivers_what_it_has_sent() {
    // The test's line is in the scenario too, as it is in that of a report.
    let text = "protocol library\nnodes 2\nseed 1\nlatency 5ms\ndrop n1->n2 message #2\nend 5s";
    let test = Harness::<Cluster<Closing>>::new("closing").line("latency 5ms").scenario(text);
    let test = test.always("Both have seen it all within 2 s", |nodes| {
        let log = |id| nodes.get(NodeId(id)).map(|it| it.log.join(" ")).unwrap_or_default();
        let logs = [log(0), log(1)];
        match nodes.now() < ms(2_000) || logs == ["open closed open", "open a b c closed open"] {
            true => Ok(()),
            false => Err(format!("{logs:?}")),
        }
    });
    test.run();
}
