//! Hints for random scenarios.

use crate::common::random::*;
use crate::language::{Action, Selector, Timing};

pub(super) const RANDOM_RUNS: RandomRuns = RandomRuns {
    operation_steps: |_| 6,
    parameters,
    replies: &["done", "values"],
    events: &["stamp", "stamp", "commit", "commit", "serve"],
    rare: &["hold", "choose"],
    frequent: &["serve", "hold", "choose"],
    ..RandomRuns::DEFAULT
};

/// The uncertainty ranges from far below the message latency to far above it. In two thirds of the
/// runs, every clock stays within the bound. The others are asynchronous, and their clocks may
/// exceed it.
fn parameters(pace: &Pace, seed: u64, kinds: &mut Vec<Kind>) {
    let mut rng = Rng::new(seed, Purpose::Generate, 25);
    let uncertainty_us = (pace.latency.high * *rng.pick(&[5, 30, 100, 300, 1_000]) / 100).max(500);
    kinds.push(set("uncertainty", exactly(uncertainty_us)));
    if rng.percent(25) {
        kinds.push(set("staleness", exactly(uncertainty_us * rng.between(50, 400) / 100)));
    }
    let is_wild = rng.percent(33);
    if is_wild {
        kinds.push(Kind::Timing(Timing::Asynchronous));
    }
    // Each change of rate adds a µs or two of rounding error, so leave a margin.
    let most_us = if is_wild { 4 * uncertainty_us } else { uncertainty_us - 100 } as i64;
    let whom = (1..=pace.nodes).map(server).chain([Name { prefix: 'c', number: 1 }]);
    for name in whom {
        let pause_us = pace.latency.high * *rng.pick(&[5, 50, 150]);
        wander(&mut rng, name, most_us, pause_us, kinds);
    }
}

/// Moves a clock repeatedly by steps, slews and drift, keeping its error within `most_us`.
/// `pause_us` is the approximate time between two moves.
fn wander(rng: &mut Rng, name: Name, most_us: i64, pause_us: u64, kinds: &mut Vec<Kind>) {
    let mut at = |time_us: u64, action| kinds.push(Kind::At { time_us, action });
    let who = || Selector::of([name]);
    let (mut off_us, mut time_us) = (0, 0);
    for _ in 0..rng.small(40) {
        let to_us = rng.between(0, 2 * most_us as u64) as i64 - most_us;
        let by_us = to_us - off_us;
        if by_us == 0 {
            continue;
        }
        match rng.between(0, 3) {
            0 | 1 => at(time_us, Action::Step(who(), by_us)),
            2 => {
                let ppm = rng.between(100_000, 500_000);
                at(time_us, Action::Slew(who(), by_us, ppm as u32));
                time_us += by_us.unsigned_abs() * 1_000_000 / ppm + 1;
            }
            _ => {
                // Drift for just long enough to reach the target offset.
                let ppm = rng.between(100_000, 500_000) as i32;
                at(time_us, Action::Drift(who(), if by_us < 0 { -ppm } else { ppm }));
                time_us += by_us.unsigned_abs() * 1_000_000 / ppm as u64;
                at(time_us, Action::Drift(who(), 0));
                time_us += 1;
            }
        }
        off_us = to_us;
        time_us += pause_us * rng.between(10, 400) / 100 + 1;
    }
}
