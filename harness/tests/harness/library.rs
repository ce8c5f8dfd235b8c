//! Libraries under the harness: what `Io` promises, and how properties are judged and shrunk.

use happens_before_test::library::TimerId;
use happens_before_test::{Cluster, Failure, Harness, Io, Node, NodeId, Servers};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

pub const fn ms(count: u64) -> Duration {
    Duration::from_millis(count)
}

const CORRECT: u8 = 0;
/// A peer that has been silent for too long is never taken back.
const NEVER_FORGIVES: u8 = 1;
/// Two seconds after a peer has come back, it is dropped for good.
const DROPS_LATE: u8 = 2;

/// Pings its peers, and counts those that it has heard from in the last 600 ms.
#[derive(Debug)]
struct Detector<const BUG: u8> {
    members: usize,
    heard: BTreeMap<NodeId, Duration>,
    banned: BTreeSet<NodeId>,
}

impl<const BUG: u8> Node for Detector<BUG> {
    type Message = &'static str;
    /// A peer to ban, or else the next round of pings.
    type Timer = Option<NodeId>;

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(ms(100), None);
        let heard: BTreeMap<_, _> = io.peers().map(|peer| (peer, io.now())).collect();
        Detector { members: heard.len(), heard, banned: BTreeSet::new() }
    }

    fn on_message(&mut self, from: NodeId, _: &'static str, io: &mut Io<Self>) {
        let is_back = self.heard.insert(from, io.now()).is_none();
        match BUG {
            NEVER_FORGIVES if is_back => _ = self.banned.insert(from),
            DROPS_LATE if is_back => _ = io.set_timer(ms(2_000), Some(from)),
            _ => {}
        }
    }

    fn on_timer(&mut self, ban: Option<NodeId>, io: &mut Io<Self>) {
        self.banned.extend(ban);
        self.heard.retain(|_, heard| io.now() - *heard < ms(600));
        self.members = self.heard.keys().filter(|peer| !self.banned.contains(peer)).count();
        if ban.is_none() {
            io.peers().for_each(|peer| io.send(peer, "ping"));
            io.set_timer(ms(100), None);
        }
    }
}

fn everyone_is_known<const BUG: u8>(nodes: Servers<Cluster<Detector<BUG>>>) -> Result<(), String> {
    let lacking = nodes.up().find(|(_, it)| it.members + 1 != nodes.count());
    lacking.map_or(Ok(()), |(id, it)| Err(format!("{} has {}", nodes.name(id), it.members)))
}

fn converges<const BUG: u8>(name: &str) -> Harness<Cluster<Detector<BUG>>> {
    let test = Harness::new(name).nodes(2..=4).lasting(ms(6_000));
    test.eventually("Everyone is known", ms(4_000), everyone_is_known::<BUG>)
}

pub fn actions(failure: &Failure) -> Vec<&str> {
    failure.shrunk.lines().filter_map(|line| line.strip_prefix("at ")?.split(' ').nth(1)).collect()
}

#[test]
fn a_correct_library_converges_in_every_run() {
    let tally = converges::<CORRECT>("correct").chaos(1..=10, "").seeds(0..40).run();
    let (_, counts) = tally.checks().next().expect("it has one");
    assert_eq!((counts.holds, counts.runs()), (40, 40));
}

/// The truth about a shrunk scenario is known: the faulty library fails it, and the correct one passes.
fn shrunk_failures_keep_their_meaning<const BUG: u8>(seeds: std::ops::Range<u64>) {
    let (mut found, mut short) = (0, 0);
    for seed in seeds.clone() {
        let Err(failure) = converges::<BUG>("meaning").seeds(seed..seed + 1).try_run() else {
            continue;
        };
        found += 1;
        // Several brief faults can add up to one long silence, and then each of them is needed.
        short += usize::from(actions(&failure).len() <= 4);
        let again = converges::<BUG>("again").scenario(&failure.shrunk).try_run();
        assert_eq!(again.expect_err("it fails again").time_us, failure.shrunk_us, "seed {seed}");
        let correct = converges::<CORRECT>("control").scenario(&failure.shrunk).try_run();
        assert!(correct.is_ok(), "seed {seed}: a correct library fails too: {failure}");
    }
    println!("{found} failures in the seeds {seeds:?}, {short} of at most four actions");
    assert!(short * 100 >= found * 95);
    assert!(found * 3 >= seeds.count());
}

#[test]
fn a_failure_to_converge_shrinks_to_a_fault_and_its_repair() {
    shrunk_failures_keep_their_meaning::<NEVER_FORGIVES>(0..6);
}

#[test]
#[ignore = "long"]
fn damage_that_shows_after_the_cluster_has_looked_whole_is_found() {
    shrunk_failures_keep_their_meaning::<DROPS_LATE>(0..6);
}

#[test]
#[ignore = "long"]
fn no_shrunk_scenario_fails_a_correct_library() {
    shrunk_failures_keep_their_meaning::<NEVER_FORGIVES>(100..400);
    shrunk_failures_keep_their_meaning::<DROPS_LATE>(400..700);
    converges::<CORRECT>("correct").chaos(1..=10, "").seeds(0..300).run();
}

#[test]
fn a_run_whose_fault_never_ends_is_not_judged() {
    let reason = |lines: &str| {
        let text = format!("protocol library\nnodes 3\nseed 1\n{lines}");
        let failure = converges::<CORRECT>("open").scenario(&text).try_run();
        failure.expect_err("nothing was judged").statement
    };
    assert!(reason("at 1s crash n2\nend 20s").ends_with("n2 is down at the end."));
    assert!(reason("at 1s cut n1->n2\nend 20s").contains("the network is not healed"));
    assert!(reason("at 1s pause n1 for 3s\nend 6s").ends_with("before the deadline at 8.000 s."));
}

#[test]
fn an_invariant_that_looks_at_the_clock_keeps_its_repairs() {
    fn test<const BUG: u8>() -> Harness<Cluster<Detector<BUG>>> {
        let test = Harness::new("clock").chaos(5..=8, "partition until 5s");
        test.always("Whole after 9 s", |nodes| match nodes.world().kernel.now_us {
            ..9_000_000 => Ok(()),
            _ => everyone_is_known::<BUG>(nodes),
        })
    }
    let failure = test::<NEVER_FORGIVES>().try_run().expect_err("it never forgives");
    assert_eq!(actions(&failure), ["partition", "heal"], "{failure}");
    test::<CORRECT>().scenario(&failure.shrunk).run();
}

#[test]
fn a_line_that_fails_is_shrunk() {
    fn test<const BUG: u8>() -> Harness<Cluster<Detector<BUG>>> {
        Harness::new("lines").chaos(5..=8, "partition clock link until 5s")
    }
    let failure = test::<NEVER_FORGIVES>().line("expect n1 members 2").try_run().expect_err("no");
    assert_eq!((actions(&failure).len(), failure.shrunk_us), (2, 10_000_000), "{failure}");
    test::<CORRECT>().scenario(&failure.shrunk).run();

    let failure = test::<CORRECT>().line("never n1 members 1").try_run().expect_err("it has");
    assert_eq!(failure.check, "never n1 members 1");
    assert!((1..=3).contains(&actions(&failure).len()), "{failure}");
    let time = format!("not met at {:.3} s", (failure.time_us / 1_000) as f64 / 1e3);
    assert!(failure.statement.starts_with(&time), "{failure}");
}

#[test]
fn a_situation_that_never_occurs_fails_the_sweep() {
    let test = |kinds: &str| {
        let test = Harness::<Cluster<Detector<CORRECT>>>::new("situations").seeds(0..10);
        test.chaos(5..=5, kinds).sometimes("One is down", |nodes| nodes.up().count() < 3)
    };
    assert_eq!(test("crash").run().times("sometimes", "One is down"), 10);
    let failure = test("partition").try_run().expect_err("nothing crashes");
    assert_eq!(failure.check, "One is down");
    assert!(failure.statement.starts_with("This occurs in none of 100 runs"), "{failure}");
}

#[test]
fn the_recording_ends_at_the_failure_and_shows_states_and_messages() {
    let failure = converges::<NEVER_FORGIVES>("recorded").try_run().expect_err("it fails");
    let file = std::fs::read_to_string(failure.trace.as_ref().expect("recorded")).expect("there");
    let end: serde_json::Value = serde_json::from_str(file.lines().last().unwrap()).unwrap();
    assert_eq!([&end["end"], &end["violations"][0]["t"]], [failure.shrunk_us; 2]);
    assert_eq!(end["violations"][0]["check"], "Everyone is known");
    for shown in [r#""text":"\"ping\"""#, r#"["members","0"]"#, "members: 0"] {
        assert!(file.contains(shown), "{shown}");
    }
    assert!(file.contains("Without this, the violation does not happen."), "a replay has shown it");
}

/// What the nodes of [`Witness`] have seen: starts, messages sent, messages received, duplicates.
static SEEN: [AtomicU64; 4] = [const { AtomicU64::new(0) }; 4];

/// Counts for itself what the network does to it, and then falls silent.
#[derive(Debug)]
struct Witness(BTreeSet<(NodeId, u64)>);

impl Node for Witness {
    type Message = u64;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        SEEN[0].fetch_add(1, Relaxed);
        io.set_timer(ms(20), ());
        Witness(BTreeSet::new())
    }

    fn on_message(&mut self, from: NodeId, number: u64, _: &mut Io<Self>) {
        SEEN[if self.0.insert((from, number)) { 2 } else { 3 }].fetch_add(1, Relaxed);
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        for peer in io.peers().filter(|_| io.now() < ms(5_000)).collect::<Vec<_>>() {
            SEEN[1].fetch_add(1, Relaxed);
            let number = io.random(0..=u64::MAX);
            io.send(peer, number);
        }
        io.set_timer(ms(20), ());
    }
}

#[test]
fn the_effects_are_what_the_nodes_saw() {
    let run = |kinds: &str, line: &str| {
        let test = Harness::<Cluster<Witness>>::new("witness").line(line).seeds(0..1);
        let tally = test.chaos(8..=8, kinds).variations(0).run();
        // A single seed is played three times.
        (tally, SEEN.each_ref().map(|count| count.swap(0, Relaxed) / 3))
    };
    let (tally, [starts, sent, received, _]) = run("crash partition disk until 5s", "loss 1%");
    assert_eq!(tally.times("effects", "crashes"), starts - 3);
    assert_eq!(tally.times("effects", "lost messages"), sent - received);
    assert!(tally.times("effects", "partitions") > 0 && starts > 3);
    // It has no storage, so the disk faults did nothing.
    assert!(tally.rows("faults").any(|(name, it)| name.starts_with("disk") && it.times > 0));
    assert_eq!(tally.times("effects", "failed syncs"), 0);

    let (tally, [.., duplicates]) = run("partition from 6s", "duplicate 5%");
    assert_eq!(tally.times("effects", "duplicated messages"), duplicates);
    assert!(tally.times("faults", "partition") > 0 && duplicates > 0);
    assert_eq!(tally.times("effects", "partitions"), 0, "they came after the last message");
}

/// Sets more timers than the simulator has slots, with values that are neither `Copy` nor distinct.
#[derive(Debug)]
struct Timers {
    fired: Vec<Duration>,
    cancelled: Option<TimerId>,
}

impl Node for Timers {
    type Message = ();
    type Timer = Box<Duration>;

    fn start(io: &mut Io<Self>) -> Self {
        for after in (0..600).rev().map(|index| ms(index / 2 + 1)) {
            io.set_timer(after, Box::new(io.now() + after));
        }
        io.set_timer(Duration::MAX, Box::new(Duration::MAX));
        Timers { fired: Vec::new(), cancelled: Some(io.set_timer(ms(2), Box::default())) }
    }

    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}

    fn on_timer(&mut self, due: Box<Duration>, io: &mut Io<Self>) {
        assert!(!due.is_zero() && *due <= io.now() && self.fired.last() <= Some(&due));
        self.cancelled.take().into_iter().for_each(|timer| io.cancel_timer(timer));
        self.fired.push(*due);
    }
}

#[test]
fn timers_fire_once_and_in_order_whatever_the_clock_does() {
    let test = Harness::<Cluster<Timers>>::new("timers").line("latency 1ms..2ms").lasting(ms(400));
    test.seeds(0..5)
        .eventually("All have fired", ms(500), |nodes| {
            nodes.up().for_each(|(_, node)| assert_eq!(node.fired.len(), 600));
            Ok(())
        })
        .run();
}

/// Hands out increasing numbers, and either waits for its disk or does not.
#[derive(Debug)]
struct Counter<const WAITS: bool> {
    last: u64,
    seen: BTreeSet<(NodeId, u64)>,
}

impl<const WAITS: bool> Node for Counter<WAITS> {
    type Message = u64;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        Counter { last: io.records().last().copied().unwrap_or(0), seen: BTreeSet::new() }
    }

    fn on_message(&mut self, from: NodeId, number: u64, _: &mut Io<Self>) {
        assert!(self.seen.insert((from, number)), "a number was handed out twice");
    }

    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}

    fn on_operation(&mut self, _: u64, io: &mut Io<Self>) {
        self.last += 1;
        io.write("a record of another type");
        io.write(self.last);
        for peer in io.peers() {
            if WAITS { io.send(peer, self.last) } else { io.send_at_once(peer, self.last) }
        }
    }
}

#[test]
#[ignore = "long"]
fn a_message_waits_for_the_disk_unless_it_is_sent_at_once() {
    fn test<const WAITS: bool>() -> Harness<Cluster<Counter<WAITS>>> {
        let test = Harness::new("disk").line("disk 20ms..60ms").chaos(8..=8, "crash disk");
        test.operations_every(ms(50)).seeds(0..20)
    }
    assert!(test::<true>().run().times("effects", "failed syncs") > 0);
    let failure = test::<false>().try_run().expect_err("a power cut loses a number");
    assert!(failure.statement.contains("handed out twice"), "{failure}");
    assert!(
        failure.shrunk.contains("disk 20ms..60ms") && actions(&failure).len() <= 6,
        "{failure}"
    );
}

#[test]
fn operations_that_a_library_does_not_implement_are_an_error() {
    let test = Harness::<Cluster<Detector<CORRECT>>>::new("none").operations_every(ms(500));
    let failure = test.try_run().expect_err("nothing would be tested");
    assert!(failure.statement.contains("does not implement `on_operation`"), "{failure}");
}
