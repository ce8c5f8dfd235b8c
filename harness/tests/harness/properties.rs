//! What a property's verdict means: its memory, convergence that lasts, and kept scenarios.

use crate::gossip::Gossip;
use crate::library::ms;
use happens_before_test::happens_before::protocols::raft::Raft;
use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// A property that is true from `from_ms` on, except for `gap_ms` in every half second, in a run of one
/// second without faults. Its deadline is 4 s after the harness's last line, which is at 10 ms.
fn verdict(from_ms: u64, gap_ms: u64) -> Result<u64, String> {
    let test =
        Harness::<Cluster<Ticks>>::new("flaps").nodes(1..=1).chaos(0..=0, "").lasting(ms(1_000));
    let test = test.seeds(0..2).eventually("It is true", ms(4_000), move |nodes| {
        let now_ms = nodes.world().kernel.now_us / 1_000;
        if now_ms >= from_ms && now_ms % 500 < 500 - gap_ms { Ok(()) } else { Err("No".into()) }
    });
    let tally = test.try_run().map_err(|failure| failure.statement)?;
    Ok(tally.checks().next().expect("it has one").1.holds)
}

#[derive(Debug)]
struct Ticks;

impl Node for Ticks {
    type Message = ();
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(ms(5), ());
        Ticks
    }

    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        io.set_timer(ms(5), ());
    }
}

#[test]
fn a_property_must_be_true_by_its_deadline_and_stay_true() {
    for from_ms in [0, 2_900, 3_500, 4_000] {
        assert_eq!(verdict(from_ms, 0), Ok(2), "true from {from_ms} ms");
        for gap_ms in [10, 250, 480] {
            let why = verdict(from_ms, gap_ms).expect_err("it flaps");
            assert!(why.contains("but did not stay true."), "{from_ms} {gap_ms}: {why}");
        }
    }
    let late = "No. The cluster has had 4 s without faults, since 0.010 s. It does become true, but \
                only after 4.09 s.";
    assert_eq!(verdict(4_100, 0), Err(late.into()));
}

#[test]
fn replicas_that_differ_only_while_clients_write_have_converged() {
    let test = Harness::<Raft>::new("busy").workload("every 300ms put x").lasting(ms(2_000));
    // Without the no-op, a new leader applies older entries only after the next write.
    let test = test.line("set no-op on");
    let test = test.seeds(0..5).eventually("All have the same value", ms(4_000), |nodes| {
        let value = |(id, _)| nodes.world().members.stored_value(id, "x");
        let values: BTreeSet<_> = nodes.up().map(value).collect();
        if values.len() == 1 { Ok(()) } else { Err(format!("{values:?}")) }
    });
    let tally = test.run();
    assert!(tally.checks().any(|(name, it)| name == "All have the same value" && it.holds == 5));
}

#[test]
fn a_memory_lasts_for_one_run_and_sees_every_crash_and_restart() {
    let test = Harness::<Cluster<Ticks>>::new("memory").lasting(ms(3_000)).chaos(8..=8, "crash");
    test.seeds(0..10)
        .always_with("Changes add up", |down: &mut BTreeSet<NodeId>, nodes| {
            nodes.crashed().iter().for_each(|id| assert!(down.insert(*id)));
            nodes.restarted().iter().for_each(|id| assert!(down.remove(id)));
            assert_eq!(down.len() + nodes.up().count(), nodes.count());
            Ok(())
        })
        .sometimes_with("Three restarts", |count: &mut usize, nodes| {
            *count += nodes.restarted().len();
            *count >= 3
        })
        .run();
}

#[test]
fn a_property_that_remembers_finds_what_a_crash_has_lost() {
    let test =
        || Harness::<Cluster<Gossip>>::new("loss").line("disk 300ms").operations_every(ms(300));
    let failure =
        test().always_with("No set shrinks", |sizes: &mut BTreeMap<NodeId, usize>, nodes| {
            match nodes.up().find(|(id, it)| sizes.insert(*id, it.0.len()) > Some(it.0.len())) {
                Some((id, _)) => Err(format!("{} has lost a value.", nodes.name(id))),
                None => Ok(()),
            }
        });
    let failure = failure.try_run().expect_err("a value is in the set before it is on the disk");
    assert!(
        crate::library::actions(&failure).ends_with(&["tell", "crash", "restart"]),
        "{failure}"
    );

    let failure =
        test().eventually_with("No value is lost", ms(3_000), |all: &mut BTreeSet<u64>, nodes| {
            all.extend(nodes.up().flat_map(|(_, it)| &it.0));
            if nodes.up().all(|(_, it)| it.0 == *all) { Ok(()) } else { Err("One is gone.".into()) }
        });
    assert_eq!(failure.try_run().expect_err("one is lost for good").check, "No value is lost");
}

#[test]
fn a_kept_scenario_passes_once_the_bug_is_fixed() {
    let test = |has_bug: bool| {
        Harness::<Cluster<Gossip>>::new("kept")
            .operations_every(ms(500))
            .sometimes("A set has ten values", |nodes| nodes.up().any(|(_, it)| it.0.len() >= 10))
            .eventually("All are up", ms(1_000), |_| Ok(()))
            .always("None is down", move |nodes| match has_bug && nodes.up().count() < 3 {
                true => Err("One is.".into()),
                false => Ok(()),
            })
    };
    let failure = test(true).try_run().expect_err("one crashes");
    assert_eq!(
        test(true).scenario(&failure.shrunk).try_run().expect_err("again").check,
        "None is down"
    );
    test(false).scenario(&failure.shrunk).run();
}
