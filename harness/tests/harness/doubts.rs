//! A program that keeps the harness from judging it does not pass, and no restart hides its fault.

use crate::buggy_store::{BuggyStore, EXITS_AFTER_A_RESTART};
use crate::library::ms;
use happens_before_test::clients::{Operation, Request, StateMachine, Store, WithClients};
use happens_before_test::{Cluster, Failure, Harness, Io, Node, NodeId, Servers};
use std::time::Duration;

const CORRECT: u8 = 0;
/// After a pause it is marked as stuck, but goes on answering.
const STICKS: u8 = 1;
/// After a pause it answers nothing until it restarts.
const FALLS_SILENT: u8 = 2;
/// After a pause it answers only reads until it restarts.
const DROPS_WRITES: u8 = 3;
/// After a pause it refuses everything until it restarts.
const REFUSES: u8 = 4;
/// With some of its disks, it answers nothing for ever.
const WEDGES: u8 = 5;

const TICK: Duration = Duration::from_millis(20);

/// One durable server.
#[derive(Debug)]
struct Server<const BUG: u8> {
    state: StateMachine,
    ticked: Duration,
    is_stuck: bool,
}

impl<const BUG: u8> Node for Server<BUG> {
    type Message = ();
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        let mut state = StateMachine::default();
        let count = io.records::<Request>().map(|it| state.apply(it)).count();
        io.set_timer(TICK, ());
        Server { state, ticked: io.now(), is_stuck: BUG == WEDGES && count % 3 == 2 }
    }

    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        self.is_stuck |= ![CORRECT, WEDGES].contains(&BUG) && io.now() > self.ticked + 5 * TICK;
        self.ticked = io.now();
        io.set_timer(TICK, ());
    }
}

impl<const BUG: u8> Store for Server<BUG> {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        match BUG {
            FALLS_SILENT | WEDGES if self.is_stuck => {}
            DROPS_WRITES if self.is_stuck && request.operation != Operation::Get => {}
            REFUSES if self.is_stuck => io.redirect(request.id, None),
            _ => {
                io.write(request.clone());
                io.reply(request.id, self.state.apply(&request));
            }
        }
    }
}

fn test<const BUG: u8>() -> Harness<WithClients<Server<BUG>>> {
    Harness::new("doubts").nodes(1..=1).lasting(ms(4_000)).seeds(0..20).variations(0)
}

fn never_stuck<const BUG: u8>(
    test: Harness<WithClients<Server<BUG>>>,
) -> Harness<WithClients<Server<BUG>>> {
    test.eventually("Nobody is stuck", ms(2_000), |nodes| {
        match nodes.up().any(|(_, it)| it.is_stuck) {
            true => Err("It is stuck.".into()),
            false => Ok(()),
        }
    })
}

/// The failure of a store with this bug, whose scenario fails again, and passes without the bug.
fn failure_of<const BUG: u8>() -> Box<Failure> {
    let failure = test::<BUG>().shrinking(Duration::ZERO).try_run().expect_err("it is silent");
    assert!(failure.trace.is_ok(), "{failure}");
    let again = Harness::<WithClients<Server<BUG>>>::new("again").shrinking(Duration::ZERO);
    assert_eq!(again.scenario(&failure.shrunk).try_run().expect_err("again").check, failure.check);
    never_stuck(Harness::<WithClients<Server<CORRECT>>>::new("fixed"))
        .scenario(&failure.shrunk)
        .run();
    failure
}

#[test]
fn the_last_power_cut_does_not_hide_a_stuck_server() {
    let failure = never_stuck(test::<STICKS>()).try_run().expect_err("only a restart frees it");
    assert_eq!(failure.check, "Nobody is stuck");
    assert!(failure.shrunk.contains("pause") || failure.shrunk.contains("slow"), "{failure}");
    let tally = never_stuck(test::<CORRECT>()).run();
    assert!(tally.checks().any(|(name, it)| name == "Nobody is stuck" && it.holds == 20));
}

#[test]
fn the_end_of_the_clients_is_not_blamed_as_a_fault() {
    let changes = |last: &mut (StateMachine, u64),
                   nodes: Servers<'_, WithClients<Server<CORRECT>>>| {
        let now_us = nodes.world().kernel.now_us;
        if let Some((_, server)) = nodes.up().find(|(_, it)| it.state != last.0) {
            *last = (server.state.clone(), now_us);
        }
        if now_us < last.1 + 1_000_000 { Ok(()) } else { Err("It is idle.".to_string()) }
    };
    let test = test::<CORRECT>().chaos(0..=0, "").eventually_with("It changes", ms(2_000), changes);
    let failure = test.try_run().expect_err("the clients stop");
    assert!(failure.shrunk.contains("kill c1"), "{failure}");
    assert!(!failure.to_string().contains("is killed. *"), "{failure}");
}

#[test]
#[ignore = "long"]
fn a_store_that_is_deaf_for_ever_in_some_runs_fails() {
    let failure = failure_of::<WEDGES>();
    assert_eq!(failure.check, "Acknowledged writes survive");
    assert!(failure.statement.contains("has had 60 s without faults"), "{failure}");
}

#[test]
#[ignore = "long"]
fn a_store_that_only_a_restart_brings_back_fails() {
    for failure in [failure_of::<FALLS_SILENT>(), failure_of::<REFUSES>()] {
        assert!(failure.statement.contains("The last one was answered at"), "{failure}");
    }
}

#[test]
#[ignore = "long"]
fn a_store_that_takes_no_writes_until_it_restarts_fails() {
    let failure = failure_of::<DROPS_WRITES>();
    assert_eq!(failure.check, "Clients are answered");
    assert!(failure.statement.starts_with("No “append y” was answered"), "{failure}");
}

#[test]
fn a_failure_is_recorded_after_every_kind_of_fault() {
    for fault in [
        "drift n1 1ppm",
        "step n1 by 1s",
        "slew n1 by 1ms",
        "suspend n2 for 5ms",
        "slow n2 by 1ms for 5ms",
        "crash n2",
        "kill n2\nat 2ms restart n2",
        "wipe n2\nat 2ms restart n2",
        "disk n2 fails for 5ms",
        "disk n2 lies for 5ms",
        "partition n1 | n2",
        "clog n1->n2 for 5ms",
        "loss 50%",
    ] {
        let lines = "protocol library\nnodes 2\nseed 1\nat 50ms pause n1 for 200ms\nend 1s";
        let failure = Harness::<Cluster<Server<STICKS>>>::new("faults")
            .scenario(&format!("{lines}\nat 1ms {fault}"))
            .shrinking(Duration::ZERO)
            .always("Nobody is stuck", |nodes| match nodes.up().any(|(_, it)| it.is_stuck) {
                true => Err("It is stuck.".into()),
                false => Ok(()),
            })
            .try_run()
            .expect_err("the pause leaves it stuck");
        assert!(failure.trace.is_ok(), "{fault}: {failure}");
    }
}

#[test]
fn a_server_that_exits_after_the_last_restart_fails() {
    let test = |bug: u64| {
        let faults = "at 1s kill n1\nat 1100ms restart all\nend 5s";
        Harness::<BuggyStore>::new("exits")
            .scenario(&format!("protocol buggy\nnodes 2\nset bug {bug}\n{faults}"))
            .eventually("All is well", ms(2_000), |_| Ok(()))
    };
    let failure = test(EXITS_AFTER_A_RESTART).try_run().expect_err("n1 is not there to be judged");
    assert_eq!(failure.check, "All is well");
    assert!(failure.statement.contains("n1 has stopped by itself"), "{failure}");
    test(0).run();
}
