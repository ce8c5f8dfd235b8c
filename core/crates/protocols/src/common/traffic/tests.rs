//! Tests of the parts that need a node's context: alarms, load and the pool.

use super::alarms::Alarms;
use super::load::{Generator, Keys, Load, Spread};
use super::pool::{Pool, Work};
use crate::echo::Echo;
use crate::kit::*;
use alloc::vec;
use happens_before_sim::host::Host;

type AnyNode = <Echo as Protocol>::Process;
type Timer = <AnyNode as Process>::Timer;

/// A node with one timer, whose clock the test moves.
struct Rig {
    host: Host,
    due_us: Option<u64>,
}

impl Rig {
    fn new() -> Rig {
        Rig { host: Host::new(NodeId(0), 1, 7), due_us: None }
    }

    fn run<T>(&mut self, handler: impl FnOnce(&mut Context<AnyNode>) -> T) -> T {
        let mut effects = Vec::new();
        let result = self.host.run(&mut effects, handler);
        for effect in effects {
            self.due_us = if let Effect::SetTimer(_, at_us) = effect { Some(at_us) } else { None };
        }
        result
    }

    /// Moves the clock to the timer, and returns that time.
    fn fire(&mut self) -> Option<u64> {
        self.host.monotonic_us = self.due_us.take()?;
        Some(self.host.monotonic_us)
    }

    /// Each time at which the timer fires, with the items that are due then.
    fn ring(&mut self, alarms: &mut Alarms<Timer, char>) -> Vec<(u64, String)> {
        let next = || {
            let now_us = self.fire()?;
            Some((now_us, self.run(|cx| core::iter::from_fn(|| alarms.take_due(cx)).collect())))
        };
        core::iter::from_fn(next).collect()
    }
}

const TIMER: Timer = <AnyNode as ClientProtocol>::RETRY_TIMER;

#[test]
fn alarms_ring_in_order_of_time_and_then_of_setting() {
    let (mut rig, mut alarms) = (Rig::new(), Alarms::new(TIMER));
    for (delay_us, item) in [(30, 'a'), (10, 'b'), (30, 'c'), (0, 'd')] {
        rig.run(|cx| alarms.set(delay_us, item, cx));
    }
    assert_eq!(rig.ring(&mut alarms), [(0, "d".into()), (10, "b".into()), (30, "ac".into())]);
    rig.run(|cx| alarms.set(5, 'e', cx));
    assert_eq!(rig.ring(&mut alarms), [(35, "e".into())]);
}

#[test]
fn a_cancelled_alarm_does_not_ring_or_hold_up_the_others() {
    let (mut rig, mut alarms) = (Rig::new(), Alarms::new(TIMER));
    let first = rig.run(|cx| alarms.set(10, 'a', cx));
    rig.run(|cx| alarms.set(20, 'b', cx));
    assert_eq!([alarms.cancel(first), alarms.cancel(first)], [Some('a'), None]);
    assert_eq!(rig.ring(&mut alarms), [(10, String::new()), (20, "b".into())]);
}

#[test]
fn an_alarm_that_is_set_while_others_ring_rings_too() {
    let (mut rig, mut alarms) = (Rig::new(), Alarms::new(TIMER));
    rig.run(|cx| alarms.set(10, 'a', cx));
    rig.fire();
    rig.run(|cx| {
        assert_eq!(alarms.take_due(cx), Some('a'));
        alarms.set(5, 'b', cx);
        assert_eq!(alarms.take_due(cx), None);
    });
    assert_eq!(rig.ring(&mut alarms), [(15, "b".into())]);
}

#[test]
fn poisson_arrivals_have_the_rate_and_exponential_gaps() {
    let (mut rig, load) = (Rig::new(), Load { per_second: 1_000, gaps: Spread::Exponential });
    let mut generator = rig.run(|cx| Generator::start(TIMER, load, cx));
    let arrive = |_| (rig.fire().expect("the timer is set"), rig.run(|cx| generator.arrive(cx)));
    let arrivals: Vec<(u64, u64)> = (0..10_000).map(arrive).collect();
    assert!(arrivals[9_999].0.abs_diff(secs(10)) < ms(300), "{:?}", arrivals[9_999]);
    assert!(arrivals.is_sorted_by(|before, after| before.1 < after.1), "IDs must differ");
    // The share of gaps that are longer than their mean is 1/e.
    let long = arrivals.array_windows().filter(|[one, next]| next.0 - one.0 > ms(1)).count();
    assert!(long.abs_diff(3_679) < 150, "{long}");
}

#[test]
fn a_generator_reschedules_only_when_its_load_changes() {
    let (mut rig, even) = (Rig::new(), |per_second| Load { per_second, gaps: Spread::Constant });
    let mut generator = rig.run(|cx| Generator::start(TIMER, even(100), cx));
    rig.host.monotonic_us = ms(4);
    for (per_second, due_us) in [(100, Some(ms(10))), (0, None), (500, Some(ms(6)))] {
        rig.run(|cx| generator.reconfigure(even(per_second), cx));
        assert_eq!(rig.due_us, due_us, "at {per_second} per second");
    }
}

#[test]
fn keys_are_drawn_by_their_popularity() {
    let (parameters, first_servers) = (Vec::new(), Vec::new());
    let setup =
        Setup { servers: 1, services: 0, clients: 0, parameters, rules_off: 0, first_servers };
    let percents = [[25, 25, 25, 25], [48, 24, 16, 12], [62, 12, 12, 12]];
    for (popularity, percents) in (0..).zip(percents) {
        let keys = Keys::read(&[(4, 4), (popularity, popularity)], &setup);
        let (mut rig, mut counts) = (Rig::new(), [0u64; 4]);
        (0..10_000).for_each(|_| counts[rig.run(|cx| keys.draw(cx)) as usize] += 1);
        let is_close =
            counts.iter().zip(percents).all(|(count, it)| count.abs_diff(it * 100) < 200);
        assert!(is_close, "{:?}: {counts:?}", keys.popularity);
    }
}

/// Starts all the jobs that can start.
fn start(pool: &mut Pool<char>, work: &Work) -> String {
    let mut next =
        |cx: &mut Context<AnyNode>| pool.start_next(work, cx).and_then(|it| pool.job(it).copied());
    Rig::new().run(|cx| core::iter::from_fn(|| next(cx)).collect())
}

const WORK: Work = Work { workers: 2, queue: 2, mean_us: 1, spread: Spread::Constant };

#[test]
fn a_pool_serves_in_order_and_refuses_beyond_its_queue() {
    let mut pool = Pool::default();
    let refused: Vec<char> = ('a'..='e').filter_map(|job| pool.offer(job, &WORK).err()).collect();
    assert_eq!((refused, start(&mut pool, &WORK)), (vec!['e'], "ab".into()));
    assert_eq!([pool.finish(1), pool.finish(1)], [Some('b'), None]);
    assert_eq!((start(&mut pool, &WORK), pool.job(1), pool.held()), ("c".into(), Some(&'c'), 3));
}

#[test]
fn a_pool_without_a_queue_accepts_only_for_idle_workers() {
    let (mut pool, work) = (Pool::default(), Work { queue: 0, ..WORK });
    let offer = |job| (pool.offer(job, &work).is_ok(), start(&mut pool, &work).len());
    assert_eq!(['a', 'b', 'c'].map(offer), [(true, 1), (true, 1), (false, 0)]);
}

#[test]
fn a_pool_that_shrinks_keeps_its_jobs() {
    let (mut pool, small) = (Pool::default(), Work { workers: 1, queue: 0, ..WORK });
    assert!(('a'..='d').all(|job| pool.offer(job, &WORK).is_ok()));
    start(&mut pool, &WORK);
    assert_eq!((pool.offer('e', &small), pool.finish(0)), (Err('e'), Some('a')));
    assert_eq!(start(&mut pool, &small), "", "b still occupies the only worker");
    assert_eq!(start(&mut pool, &Work { workers: 3, ..WORK }), "cd");
}
