//! Draws faults that are triggered by a protocol's events.

use super::{Shape, Timed, only, server};
use crate::draw::Purpose;
use crate::language::*;
use crate::rng::Rng;
use alloc::vec::Vec;

/// Adds `when` lines, which inject a fault at the worst moment: after a handler has run, but before
/// its effects are released.
pub(super) fn add_triggers(seed: u64, shape: &Shape, kinds: &mut Vec<Kind>, timed: &mut Timed) {
    let mut rng = Rng::new(seed, Purpose::Generate, 5);
    if rng.percent(65) {
        return;
    }
    let until_us = shape.end_us * rng.between(30, 90) / 100;
    for _ in 0..rng.between(1, 3) {
        kinds.push(random_trigger(&mut rng, shape, until_us));
    }
    let when = |name: &str, then: Action| Kind::When {
        event: EventName::new(name, None),
        again: true,
        by_us: None,
        then,
    };
    if rng.percent(50) {
        // An immediate restart loses only what was in memory.
        kinds.push(when("crash", Action::Restart(Selector::All)));
        kinds.push(when("kill", Action::Restart(Selector::All)));
        return;
    }
    let gap_us = (shape.election_us * rng.between(50, 500) / 100).max(shape.end_us / 200);
    let mut time_us = gap_us;
    while time_us < shape.end_us {
        timed.push((time_us, Action::Restart(Selector::All)));
        time_us += gap_us;
    }
}

fn random_trigger(rng: &mut Rng, shape: &Shape, until_us: u64) -> Kind {
    let name = *rng.pick(shape.protocol.hints.events);
    let rare = *rng.pick(shape.protocol.hints.rare);
    let name = if rng.percent(20) { rare } else { name };
    let at = server(rng.between(1, u64::from(shape.nodes)));
    let of = rng.percent(60).then_some(at);
    let may_repeat = !shape.protocol.hints.frequent.contains(&name);
    let selector = match rng.between(0, 5) {
        0 => Selector::Random,
        1 => Selector::Leader,
        2 => Selector::Follower,
        _ => only(at),
    };
    let span_us = shape.latency_us * rng.between(50, 1_000) / 100;
    let then = match rng.between(0, 9) {
        0..=4 => Action::Crash(selector),
        5 | 6 => Action::Kill(selector),
        7 if !shape.protocol.hints.messages.is_empty() => Action::Timeout(selector),
        _ => Action::Pause(selector, Some(span_us.max(1))),
    };
    Kind::When {
        event: EventName::new(name, of.map(Into::into)),
        again: may_repeat && !matches!(then, Action::Timeout(_)) && rng.percent(70),
        by_us: Some(until_us),
        then,
    }
}
