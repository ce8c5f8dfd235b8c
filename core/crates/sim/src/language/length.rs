//! How long a run is. Whatever plays a scenario or answers a question about it asks here.

use super::chaos::DEFAULT_UNTIL_US;
use super::cursor::TIME_MAX_US;
use super::tree::*;
use crate::values::Timing;

/// The shortest run of a scenario that has no `end` line, in virtual µs.
pub const PLAY_US: u64 = 10_000_000;

/// How long a run without an `end` goes on after its last timed line, in µs.
const SETTLE_US: u64 = 5_000_000;
const SECOND_US: u64 = 1_000_000;

impl Scenario {
    /// How long its run is, in µs: up to the `end` line, or else 10 s. If a line has a later time, or
    /// an action needs more time to settle, a run without an `end` goes on until 5 s after the last line.
    pub fn length_us(&self) -> u64 {
        let fits = |(_, kind): (u32, &Kind)| match kind.acts() {
            true => kind.over_us() <= Some(PLAY_US - SETTLE_US),
            false => kind.time_us() <= Some(PLAY_US),
        };
        match self.end_us() {
            Some(end_us) => end_us,
            None if self.lines().all(fits) => PLAY_US,
            None => self.length_covering_us(0),
        }
    }

    /// The [length](Scenario::length_us) of the run that answers a question. Without an `end`, it
    /// reaches `shown_us`, the instant that the user is looking at, and every line has time to settle.
    pub fn length_covering_us(&self, shown_us: u64) -> u64 {
        self.end_us().unwrap_or_else(|| {
            let settle_us = self.settle_us();
            let last_us = self.lines().filter_map(|(_, kind)| kind.over_us()).max().unwrap_or(0);
            let needed_us = (last_us + settle_us).max(shown_us).clamp(PLAY_US, TIME_MAX_US);
            needed_us.next_multiple_of(SECOND_US)
        })
    }

    /// The same run with an `end` line at this time, unless it has one. Its lines keep their numbers.
    pub fn with_end(&self, end_us: u64) -> Scenario {
        let mut scenario = self.clone();
        if self.end_us().is_some() {
            return scenario;
        }
        for statement in &mut scenario.statements {
            // Otherwise the new end would change which faults are drawn.
            if let Kind::Chaos(chaos) = &mut statement.kind {
                chaos.until_us.get_or_insert(DEFAULT_UNTIL_US);
            }
        }
        scenario.statements.push(Statement::new(Kind::End(end_us.min(TIME_MAX_US))));
        scenario
    }

    /// A deadline such as `within 8s of crash` must be able to run out.
    fn settle_us(&self) -> u64 {
        let deadlines = self.lines().filter_map(|(_, kind)| match kind {
            Kind::Expect(Expectation::Within(_, span_us, _)) => Some(span_us + SECOND_US),
            _ => None,
        });
        deadlines.fold(SETTLE_US, u64::max)
    }
}

impl Kind {
    /// The action of an `at` or `when` line, unless that is only a caption.
    pub fn action(&self) -> Option<&Action> {
        let (Kind::At { action, .. } | Kind::When { then: action, .. }) = self else { return None };
        Some(action).filter(|it| !matches!(it, Action::Say(_)))
    }

    /// Whether the line does something to the run, unlike a caption or an expectation.
    fn acts(&self) -> bool {
        self.action().is_some() || matches!(self, Kind::Chaos(_) | Kind::Timing(_))
    }

    /// The latest time since the start of the run that this line names, in µs.
    fn time_us(&self) -> Option<u64> {
        let own_us = match self {
            Kind::At { time_us, .. } | Kind::Expect(Expectation::At(_, time_us)) => Some(*time_us),
            Kind::Expect(Expectation::Violated(_, by_us)) => *by_us,
            Kind::Chaos(chaos) => Some(chaos.until_us.unwrap_or(chaos.from_us)),
            Kind::Timing(Timing::Partial { gst_us, .. }) => Some(*gst_us),
            _ => None,
        };
        own_us.max(self.property().and_then(Property::period_end_us))
    }

    /// Like [`time_us`](Kind::time_us), but a fault with a duration counts until it is over.
    fn over_us(&self) -> Option<u64> {
        use Action::{Clog, Disk, Pause, Slow, Suspend};
        let span_us = match self {
            Kind::At {
                action:
                    Pause(_, span_us)
                    | Suspend(_, span_us)
                    | Slow(_, _, span_us)
                    | Disk(_, _, span_us)
                    | Clog { span_us, .. },
                ..
            } => *span_us,
            _ => None,
        };
        Some(self.time_us()? + span_us.unwrap_or(0))
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample::RAFT;
    use super::super::{expand, parse};
    use super::*;
    use alloc::format;
    use alloc::string::ToString;

    fn read(lines: &str) -> Scenario {
        parse(&format!("protocol raft\n{lines}\n"), &[&RAFT]).expect(lines)
    }

    #[test]
    fn a_run_without_an_end_plays_past_its_last_timed_line() {
        for (lines, seconds) in [
            ("", 10),
            ("at 5s crash n1", 10),
            ("at 9s say \"Late.\"\nexpect leader at 10s", 10),
            ("at 5001ms crash n1", 11),
            ("at 9950ms partition n1 | n2", 15),
            ("at 1s pause n1 for 30s", 36),
            ("chaos intensity=5 until 9s", 14),
            ("chaos intensity=5", 10),
            ("at 10000001us crash n1", 16),
            ("at 14300ms crash n1\nat 2s crash n2", 20),
            ("at 12s pause n1 for 30s", 47),
            ("at 12s crash n1\nexpect leader within 8s of crash", 21),
            ("at 20s say \"Late.\"", 25),
            ("expect leader at 12s", 17),
            ("chaos intensity=5 until 30s", 35),
            ("timing partial 50ms gst 15s", 20),
            ("at 3600s crash n1", 3600),
            ("at 20s crash n1\nend 3s", 3),
        ] {
            assert_eq!(read(lines).length_us(), seconds * SECOND_US, "{lines}");
        }
    }

    #[test]
    fn a_question_covers_the_instant_on_screen_and_lets_every_line_settle() {
        for (lines, shown_ms, seconds) in [
            ("", 0, 10),
            ("", 41_200, 42),
            ("at 2s crash n1", 3_000, 10),
            ("at 9900ms crash n1", 9_900, 15),
            ("at 12s crash n1", 30_000, 30),
            ("end 3s", 30_000, 3),
        ] {
            let length_us = read(lines).length_covering_us(shown_ms * 1_000);
            assert_eq!(length_us, seconds * SECOND_US, "{lines}");
        }
    }

    #[test]
    fn a_new_end_changes_no_fault() {
        let endless = read("chaos intensity=9");
        for end_us in [PLAY_US, 90 * SECOND_US] {
            let ended = parse(&endless.with_end(end_us).to_string(), &[&RAFT]).expect("valid");
            assert_eq!(ended.end_us(), Some(end_us));
            assert_eq!(expand(&ended, &RAFT), expand(&endless, &RAFT));
        }
    }
}
