//! Says whether an action leaves the protocol's fault model. For a fault of a clock, that depends on
//! its size if the protocol has a parameter that bounds it.

use crate::language::{Action, Kind, Selector};
use crate::run::{Run, parameters_at};
use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// How much faster one clock may run than another, in parts per million.
const RATE_BOUND: &str = "clock-drift-bound";
/// The most by which a clock may differ from the true time, in µs.
const OFFSET_BOUND: &str = "uncertainty";
const MILLION: i128 = 1_000_000;

#[derive(Clone, Copy, Default)]
struct Clock {
    ppm: i128,
    /// Its offset in µs at `since_us`.
    offset_us: i128,
    since_us: u64,
}

impl Clock {
    fn offset_at(self, time_us: u64) -> i128 {
        self.offset_us + self.ppm * i128::from(time_us.saturating_sub(self.since_us)) / MILLION
    }
}

impl Run {
    /// Why the protocol does not tolerate this action at this time. It is empty if it does. Without a
    /// time, it is that of the action's first line, or else the cursor's.
    pub(in crate::run) fn why_untolerated(
        &self,
        action: &Action,
        time_us: Option<u64>,
    ) -> &'static str {
        let why =
            action.fault().and_then(|it| it.why_untolerated(self.declaration(), self.parsed()));
        why.filter(|_| !self.is_within_bound(action, time_us)).unwrap_or_default()
    }

    fn is_within_bound(&self, action: &Action, time_us: Option<u64>) -> bool {
        let own = clocks_of(action);
        if own.is_empty() {
            return false;
        }
        let mut lines: Vec<(u64, &Action)> = Vec::new();
        for (_, kind) in self.parsed().lines() {
            match kind {
                Kind::At { time_us, action } => lines.push((*time_us, action)),
                // At worst, a trigger fires at once.
                Kind::When { then, .. } => lines.push((0, then)),
                _ => {}
            }
        }
        let first = lines.iter().find(|it| it.1 == action).map(|it| it.0);
        let time_us = time_us.or(first).unwrap_or(self.now_us);
        lines.extend(first.is_none().then_some((time_us, action)));
        lines.retain(|it| !clocks_of(it.1).is_empty());
        lines.order_by_key(|it| it.0);
        let (earlier, later) = lines.split_at(lines.partition_point(|it| it.0 <= time_us));
        let clocks = clocks_after(earlier);
        if let Some(bound) = self.bound(RATE_BOUND).filter(|_| matches!(action, Action::Drift(..)))
        {
            let rates = || clocks.values().map(|it| MILLION + it.ppm).chain([MILLION]);
            let (slowest, fastest) = (rates().min().unwrap_or(0), rates().max().unwrap_or(0));
            return fastest * MILLION <= slowest * (MILLION + bound);
        }
        self.bound(OFFSET_BOUND).is_some_and(|bound| {
            own.iter().all(|name| {
                let next = later.iter().find(|it| clocks_of(it.1).contains(name));
                let until_us = next.map_or(self.length_us(), |it| it.0);
                let clock = clocks.get(name).copied().unwrap_or_default();
                [time_us, until_us].iter().all(|us| clock.offset_at(*us).abs() <= bound)
            })
        })
    }

    fn bound(&self, parameter: &str) -> Option<i128> {
        let index = self.declaration().parameters.iter().position(|it| it.name == parameter)?;
        Some(parameters_at(self.parsed(), self.declaration(), None)[index].0.into())
    }
}

/// The clocks that an action changes, by their nodes' names. A selector such as `leader` counts as one.
fn clocks_of(action: &Action) -> Vec<String> {
    let (Action::Drift(nodes, _) | Action::Step(nodes, _) | Action::Slew(nodes, ..)) = action
    else {
        return Vec::new();
    };
    match nodes {
        Selector::Names(names) => names.iter().map(ToString::to_string).collect(),
        other => alloc::vec![other.to_string()],
    }
}

/// A slew counts as if it took no time.
fn clocks_after(lines: &[(u64, &Action)]) -> BTreeMap<String, Clock> {
    let mut clocks: BTreeMap<String, Clock> = BTreeMap::new();
    for &(time_us, action) in lines {
        for name in clocks_of(action) {
            let clock = clocks.entry(name).or_default();
            (clock.offset_us, clock.since_us) = (clock.offset_at(time_us), time_us);
            match action {
                Action::Drift(_, ppm) => clock.ppm = (*ppm).into(),
                Action::Step(_, us) | Action::Slew(_, us, _) => clock.offset_us += i128::from(*us),
                _ => {}
            }
        }
    }
    clocks
}

#[cfg(test)]
mod tests {
    use crate::run::Run;
    use alloc::vec::Vec;

    fn departures(text: &str) -> Vec<u32> {
        let mut run = Run::new(&alloc::format!("{text}\nend 2s")).expect("a valid scenario");
        run.finish();
        run.departures().iter().map(|it| it.line).collect()
    }

    #[test]
    fn a_clock_leaves_the_fault_model_only_beyond_its_bound() {
        let leases =
            |lines: &str| departures(&alloc::format!("protocol raft\nset reads lease\n{lines}"));
        assert_eq!(leases("at 1s drift n1 50ppm\nat 1s drift leader 9000ppm"), []);
        assert_eq!(leases("at 1s drift n1 -20000ppm"), [3]);
        assert_eq!(leases("at 500ms drift n1 6000ppm\nat 1s drift n2 -6000ppm"), [4]);
        let waits = |lines: &str| departures(&alloc::format!("protocol commit-wait\n{lines}"));
        assert_eq!(waits("at 1ms step n1 by 3ms\nat 1ms step n2 by -4ms"), []);
        assert_eq!(waits("at 1ms step n1 by 3ms\nat 1s step n1 by 3ms"), [3]);
        assert_eq!(waits("at 1ms drift n1 3000ppm"), [2]);
        assert_eq!(waits("at 1ms drift n1 3000ppm\nat 1s drift n1 0ppm"), []);
    }
}
