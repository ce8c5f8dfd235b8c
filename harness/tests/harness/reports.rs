//! Reports say nothing false: about repeating, about shrinking, and about where a mistake is.

use crate::gossip::Gossip;
use crate::library::{actions, ms};
use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

const IN_RECEIVER: usize = 0;
const IN_CONTENT: usize = 1;
const IN_FIRST_RUN: usize = 2;

static COUNTERS: [AtomicU64; 3] = [const { AtomicU64::new(0) }; 3];

/// Reads a counter that outlives its run, and panics after a few messages.
#[derive(Debug)]
struct Unrepeatable<const WHERE: usize>(u32);

impl<const WHERE: usize> Node for Unrepeatable<WHERE> {
    type Message = u64;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(ms(100), ());
        Unrepeatable(0)
    }

    fn on_message(&mut self, _: NodeId, _: u64, _: &mut Io<Self>) {
        self.0 += 1;
        assert!(self.0 < 5, "too many questions");
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        let count = COUNTERS[WHERE].fetch_add(1, Relaxed);
        // The message waits for this, so it is not in the step in which the runs diverge.
        io.write(());
        match WHERE {
            IN_RECEIVER => io.send(NodeId((count % 7 % 3) as u16), 0),
            IN_CONTENT => io.send(NodeId(0), 7_000 + count),
            _ => io.send(NodeId((count == 0).into()), 0),
        }
        io.set_timer(ms(100), ());
    }
}

#[test]
fn a_failure_that_does_not_repeat_says_so_and_shows_the_first_difference() {
    fn sides<const WHERE: usize>() -> [String; 2] {
        let test = Harness::<Cluster<Unrepeatable<WHERE>>>::new("unrepeatable").chaos(0..=0, "");
        let failure = test.seeds(0..1).try_run().expect_err("it panics");
        assert_eq!(failure.check, "The same seed gives the same run", "{failure}");
        assert!(
            failure.statement.contains("too many questions") && failure.trace.is_err(),
            "{failure}"
        );
        ["in one run:", "in the other:"].map(|start| {
            let side = failure.statement.lines().find_map(|it| it.trim().strip_prefix(start));
            side.unwrap_or_else(|| panic!("{failure}")).trim().to_string()
        })
    }
    for [one, other] in [sides::<IN_RECEIVER>(), sides::<IN_FIRST_RUN>()] {
        assert!(one != other && one.contains(" sends message #1 to n"), "{one} / {other}");
    }
    let [one, other] = sides::<IN_CONTENT>();
    assert!(
        one != other && [&one, &other].iter().all(|it| it.contains("to n1: 7")),
        "{one} / {other}"
    );
}

/// Fails once a node has had two particular operations, however many others it has had.
#[derive(Debug, Default)]
struct Picky([bool; 2]);

impl Node for Picky {
    type Message = ();
    type Timer = ();

    fn start(_: &mut Io<Self>) -> Self {
        Picky::default()
    }

    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}

    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        self.0[0] |= choice < 100;
        self.0[1] |= choice > 9_900 && io.now() > ms(55_000);
        assert!(self.0 != [true; 2], "both have come");
    }
}

fn busy() -> Harness<Cluster<Picky>> {
    Harness::<Cluster<Picky>>::new("busy").lasting(ms(60_000)).operations_every(ms(5)).seeds(0..1)
}

#[test]
fn twelve_thousand_operations_shrink_to_the_two_that_matter() {
    let failure = busy().shrinking(ms(600_000)).try_run().expect_err("both come");
    assert_eq!(actions(&failure), ["tell", "tell"], "{failure}");
    assert!(!failure.shrunk.contains(['#']) && !failure.shrunk.contains("chaos"), "{failure}");
}

#[test]
#[ignore = "long"]
fn shrinking_that_is_out_of_time_says_so_and_a_long_scenario_goes_into_a_file() {
    let failure = busy().shrinking(ms(0)).try_run().expect_err("both come");
    let report = failure.to_string();
    assert!(
        report.contains("# Shrinking stopped early, after 0 runs, at the time limit"),
        "{report}"
    );
    assert!(report.lines().count() < 80, "{report}");
    let (_, path) = report.lines().find_map(|it| it.split_once(" lines are in ")).expect("a file");
    let kept = std::fs::read_to_string(path.trim_matches(['\'', '"'])).expect("it is saved");
    assert_eq!(busy().scenario(&kept).try_run().expect_err("again").time_us, failure.shrunk_us);
}

#[test]
fn a_mistake_is_named_by_the_call_that_made_it() {
    type Test = Harness<Cluster<Gossip>>;
    type Change = fn(Test) -> Test;
    let cases: [(Change, &str); 10] = [
        (|it| it.line("latncy 5ms"), "error in `.line(\"latncy 5ms\")`: "),
        (|it| it.line("nodes 4"), "`.nodes(3..=3)`"),
        (|it| it.line("end 1s"), "`.line(\"end 1s\")`"),
        (|it| it.nodes(0..=0), "error in `.nodes(0..=0)`: "),
        (|it| it.chaos(5..=5, "crsh"), "error in `.chaos(5..=5, \"crsh\")`: "),
        (|it| it.clients(2).workload("often"), ".workload(\"often\")`: "),
        (|it| it.seeds(0..0), "has no seed"),
        (|it| it.bug("none"), "error in `.bug(…)`: "),
        (|it| it.lasting(ms(u64::MAX)).chaos(0..=0, ""), "which follows from `.lasting("),
        (|it| it.lasting(ms(86_400_000)).operations_every(ms(1)), "ask for 86400000 operations"),
    ];
    let message = |test: Test| {
        let panic = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| test.try_run()));
        *panic.expect_err("it is refused").downcast::<String>().expect("a message")
    };
    for (change, expected) in cases {
        let message = message(change(Harness::new("mistake")));
        assert!(message.contains(expected), "{message}");
        let has_number = |rest: &str| rest.starts_with(|c: char| c.is_ascii_digit());
        assert!(
            !message.split("line ").skip(1).any(has_number) && !message.contains("-->"),
            "{message}"
        );
    }
    let own = message(Harness::new("own").scenario("protocol library\nnodes x").line("latncy 5ms"));
    assert!(own.contains("--> own:2:") && own.contains("error in `.line("), "{own}");
}
