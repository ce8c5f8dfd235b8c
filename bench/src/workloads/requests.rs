//! Systems under load: how many requests are simulated in a second, and in how much memory.

use super::How;
use crate::measure::{Contest, Line, US, rate};
use crate::memory::megabytes;
use happens_before::language::Draft;
use happens_before::measure::Measure;
use happens_before::protocols::PROTOCOLS;
use happens_before::run::{Run, world_among};
use happens_before::world::World;
use happens_before_workloads::Done;

/// Ten servers at 80% utilisation behind a balancer, with every check on.
const BALANCER: &str = "protocol balancer\nnodes 10\nseed 1\nlatency 200us..400us\nclient c1\n\
                        set rate 1000\nset service-time 8ms\nset policy two-choices\n";
const SHOP: &str = include_str!("../../../core/crates/protocols/src/system/tests/steady.hb");

/// Counts the successful requests, and asserts that none has failed.
fn done(world: &World) -> Done {
    let total = |measure| world.members.meter().map_or_default(|meter| meter.total(measure));
    assert!(world.violations().is_empty() && total(Measure::Errors) == 0);
    Done { count: total(Measure::Goodput), digest: world.kernel.digest_value() }
}

/// As a sweep or a test plays it: each event is dropped once it has happened.
fn without_trace(scenario: &str, requests: u64) -> Done {
    let mut world = world_among(scenario, PROTOCOLS).unwrap_or_else(|wrong| panic!("{wrong:?}"));
    while done(&world).count < requests {
        for _ in 0..100 {
            assert!(world.step());
        }
        world.kernel.out.clear();
    }
    done(&world)
}

/// As the page and the command play it, with a trace and checkpoints for rewinding.
fn with_trace(scenario: &str, until_us: u64) -> Done {
    let mut run = Run::new(scenario).unwrap_or_else(|wrong| panic!("{wrong:?}"));
    run.advance(until_us);
    assert_eq!(run.time_us(), until_us, "the run was cut short");
    done(run.world())
}

fn measure(workload: &'static str, setting: &str, how: &How, play: &dyn Fn() -> Done) -> Vec<Line> {
    let (unit, counts, rounds) = ("requests/s", "requests", how.size(1, 5));
    let contest = Contest { workload, setting, unit, counts, rounds };
    let mut lines = contest.hold(&[(US, &|| rate(play))]);
    let peak = Line::of(workload, setting, US, "MB", vec![megabytes(play).0]);
    lines.push(Line { did: lines[0].did.clone(), digest: lines[0].digest.clone(), ..peak });
    lines
}

/// Measures a million requests without the trace, and `seconds` of virtual time with it.
fn both(workload: &'static str, scenario: &str, seconds: u64, how: &How) -> Vec<Line> {
    let dropped = || without_trace(scenario, how.size(2_000, 1_000_000));
    let kept = || with_trace(scenario, how.size(2, seconds) * 1_000_000);
    let mut lines = measure(workload, "trace dropped", how, &dropped);
    lines.extend(measure(workload, "with trace and checkpoints", how, &kept));
    lines
}

pub fn requests(how: &How) -> Vec<Line> {
    both("requests", BALANCER, 180, how)
}

pub fn design(how: &How) -> Vec<Line> {
    let mut draft = Draft::new(SHOP);
    draft.put("set shoppers rate 2000");
    draft.put("end 600s");
    both("design", &draft.to_string(), 600, how)
}
