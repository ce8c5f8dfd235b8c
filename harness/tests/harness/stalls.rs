//! A missed deadline says what is stuck, and whether more time would do.

use happens_before_test::{Cluster, Failure, Harness, Io, Node, NodeId};
use std::assert_matches;
use std::time::Duration;

const TICK: Duration = Duration::from_millis(50);
const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);

/// n2 registers with n1, and then downloads three parts. It has two bugs. It sends `Register` only
/// once. And n1 forgets in a restart which part comes next, which n2 never takes back.
#[derive(Debug)]
struct Joiner {
    is_registered: bool,
    next_part: u8,
    operations: u64,
}

#[derive(Clone, Debug)]
enum Join {
    Ping(#[allow(dead_code)] u8),
    Register,
    Welcome,
    Fetch { part: u8 },
    Part { part: u8 },
    OutOfOrder { expected: u8 },
}

impl Node for Joiner {
    type Message = Join;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        if io.id() == N2 {
            (0..3).for_each(|it| io.send(N1, Join::Ping(it)));
            io.send(N1, Join::Register);
            io.set_timer(TICK, ());
        }
        Joiner { is_registered: false, next_part: 0, operations: 0 }
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        io.set_timer(TICK, ());
        (0..3).for_each(|it| io.send(N1, Join::Ping(it)));
        if self.is_registered && self.next_part < 3 {
            io.send(N1, Join::Fetch { part: self.next_part });
        }
    }

    fn on_operation(&mut self, _: u64, _: &mut Io<Self>) {
        self.operations += 1;
    }

    fn on_message(&mut self, from: NodeId, message: Join, io: &mut Io<Self>) {
        match message {
            Join::Ping(_) => {}
            Join::Register => io.send(from, Join::Welcome),
            Join::Welcome => self.is_registered = true,
            Join::Fetch { part } if part > self.next_part => {
                io.send(from, Join::OutOfOrder { expected: self.next_part })
            }
            Join::Fetch { part } => {
                self.next_part = part + 1;
                io.send(from, Join::Part { part });
            }
            Join::Part { part } => self.next_part = self.next_part.max(part + 1),
            Join::OutOfOrder { expected } => _ = expected,
        }
    }
}

fn joins(name: &str, seconds: u64, faults: &str) -> Harness<Cluster<Joiner>> {
    let scenario = format!("scenario \"{name}\"\nprotocol library\nnodes 2\nseed 1\n{faults}");
    Harness::<Cluster<Joiner>>::new(name).scenario(&scenario).eventually(
        "The download ends",
        Duration::from_secs(seconds),
        |nodes| match nodes.get(N2).is_some_and(|it| it.next_part == 3) {
            true => Ok(()),
            false => Err("It has not.".into()),
        },
    )
}

const LOST: &str = "at 0s kill n1\nat 100ms restart n1\nend 3s\n";

fn failure(test: Harness<Cluster<Joiner>>) -> Box<Failure> {
    test.try_run().expect_err("n2 is stuck")
}

/// The rows under a heading of the report, with single spaces.
fn rows(failure: &Failure, heading: &str) -> Vec<String> {
    let report = failure.to_string();
    let lines = report.lines().skip_while(|it| it.trim() != heading).skip(1);
    let rows = lines.take_while(|it| it.starts_with("      "));
    rows.map(|it| it.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn a_stall_shows_the_message_that_was_never_sent_again_and_the_states() {
    let failure = failure(joins("lost", 2, LOST));
    let lost = rows(&failure, "Lost, and never sent again:");
    assert_matches!(&lost[..], [only] if only.ends_with("n2 -> n1 Register"), "{failure}");
    let state = "n1, n2 is_registered=false next_part=0 operations=0";
    assert_eq!(rows(&failure, "State at the deadline:"), [state], "{failure}");
    assert!(failure.statement.ends_with("It is still false after 20 s."), "{failure}");
    let recording = std::fs::read_to_string(failure.trace.expect("a path")).expect("a file");
    assert!(recording.contains("Lost, and never sent again"), "the recording has the stall too");
}

#[test]
fn a_livelock_shows_the_last_changes_and_the_messages_that_repeat() {
    // Shrinking would turn this stall into the other one.
    let test = joins("cycle", 2, "at 190ms kill n1\nat 400ms restart n1\nend 3s\n");
    let failure = failure(test.shrinking(Duration::ZERO));
    let changes = rows(&failure, "Last change of each node:");
    assert!(changes.last().is_some_and(|it| it.ends_with("→ 0, in a restart")), "{failure}");
    let repeats = rows(&failure, "Repeated until the deadline:").join("\n");
    assert!(repeats.contains("n2 -> n1 Fetch part="), "{failure}");
    assert!(repeats.contains("n1 -> n2 OutOfOrder expected=0"), "{failure}");
}

#[test]
fn a_kept_stall_does_not_pass_with_a_longer_deadline() {
    assert_eq!(failure(joins("kept", 4, LOST)).time_us, 4_100_000);
    let tally = joins("kept", 4, "at 1s kill n1\nat 1100ms restart n1\nend 2s\n").run();
    assert!(tally.checks().any(|(name, it)| name == "The download ends" && it.holds == 1));
}

#[test]
fn a_kept_scenario_has_its_open_faults_repaired_before_it_is_judged() {
    assert_eq!(failure(joins("down", 2, "at 0s kill n1\nend 10s\n")).time_us, 12_000_000);
    joins("down", 2, "at 1s kill n1\nend 2s\n").run();
}

#[test]
fn a_kept_scenario_that_cannot_be_judged_is_no_pass() {
    let failure = failure(joins("slow disk", 2, "at 1s disk n1 slow by 5ms\nend 2s\n"));
    assert!(failure.statement.contains("judged in none"), "{failure}");
}

#[test]
fn a_slow_cluster_is_not_called_stuck() {
    let failure = failure(joins("slow", 2, "latency 400ms..400ms\nend 3s\n"));
    let slow = "slow, not stuck: they were still making changes at the deadline, and needed 3.2";
    assert!(failure.statement.contains(slow), "{failure}");
}

#[test]
fn two_failures_with_one_seed_keep_their_own_recordings() {
    let [first, second] = [2, 1].map(|it| failure(joins("twice", it, LOST)).trace.expect("a file"));
    assert_ne!(first, second);
    assert!(first.exists() && second.exists());
}

#[test]
fn a_varied_run_has_about_as_many_operations_as_the_test_asks_for() {
    Harness::<Cluster<Joiner>>::new("operations")
        .operations_every(Duration::from_millis(250))
        .lasting(Duration::from_secs(5))
        .seeds(0..6)
        .shrinking(Duration::ZERO)
        .always_with("At most 34 operations", |(total, seen): &mut (u64, [u64; 3]), nodes| {
            nodes.crashed().iter().for_each(|id| seen[usize::from(id.0)] = 0);
            for (id, it) in nodes.up() {
                let before = std::mem::replace(&mut seen[usize::from(id.0)], it.operations);
                *total += it.operations.saturating_sub(before);
            }
            if *total <= 34 { Ok(()) } else { Err("There are more.".into()) }
        })
        .run();
}

/// n2 sends a deposit until it is confirmed. n1 books it once it is on the disk, as asynchronous code
/// does after `sync().await`, and does not notice a repeat.
#[derive(Debug, Default)]
struct Account {
    booked: u64,
    is_confirmed: bool,
}

#[derive(Clone, Debug)]
enum Bank {
    Ping,
    Deposit,
    Booked,
}

impl Node for Account {
    type Message = Bank;
    type Timer = u64;

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(TICK, 1);
        Account::default()
    }

    fn on_timer(&mut self, count: u64, io: &mut Io<Self>) {
        io.set_timer(TICK / 5, count + 1);
        io.peers().for_each(|peer| io.send_at_once(peer, Bank::Ping));
        if io.id() == N2 && !self.is_confirmed && count.is_multiple_of(30) {
            io.send(N1, Bank::Deposit);
        }
    }

    fn on_message(&mut self, _: NodeId, message: Bank, io: &mut Io<Self>) {
        match message {
            Bank::Ping => {}
            Bank::Deposit => _ = io.write(()),
            Bank::Booked => self.is_confirmed = true,
        }
    }

    fn on_sync(&mut self, _: happens_before_test::library::WriteId, io: &mut Io<Self>) {
        self.booked += 1;
        io.send(N2, Bank::Booked);
    }
}

#[test]
fn a_change_after_a_sync_shows_the_message_that_caused_it() {
    let scenario = "protocol library\nnodes 2\nat 340ms clog n1->n2 for 500ms\nend 2s\n";
    let test = Harness::<Cluster<Account>>::new("sync").scenario(scenario);
    let test = test.seeds(0..1).always("Booked once", |nodes| {
        match nodes.get(N1).is_some_and(|it| it.booked > 1) {
            true => Err("It was booked twice.".into()),
            false => Ok(()),
        }
    });
    let report = test.try_run().map(|_| ()).expect_err("the retry is booked too").to_string();
    assert!(report.contains("n1 has synced what it wrote on “Deposit” from n2"), "{report}");
}
