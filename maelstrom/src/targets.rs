//! The checks on a finished test's figures: answers, availability, messages and latency.
//!
//! A miss that the driver's own lag can explain is unknown, and the nodes are not blamed for it.

use crate::advice::{self, Clues};
use crate::declare::{Config, check};
use crate::history::{History, Line};
use crate::lag::Lag;
use crate::request::Request;
use crate::summary::Summary;
use happens_before::check::Judgement;
use happens_before::language::Span;

/// About one `cas` in seven should succeed, so this many refusals without a success are no accident.
const REFUSALS_MAX: u64 = 75;
const TIMEOUTS_EXCUSED: &str = "the timeouts may not be the nodes' fault";

/// The statement of a violation.
pub struct Miss(pub String);

type Outcome = Result<Judgement, Miss>;

pub struct Test<'a> {
    pub history: &'a History,
    pub summary: &'a Summary,
    pub clues: &'a Clues,
    pub config: &'a Config,
    pub lag: &'a Lag,
}

impl Test<'_> {
    pub fn judge(&self) -> [(u8, Outcome); 4] {
        [
            (check::ANSWERS, self.answers()),
            (check::AVAILABILITY, self.availability()),
            (check::MESSAGES, self.messages()),
            (check::LATENCY, self.latency()),
        ]
    }

    fn holds_for_operations(&self) -> Outcome {
        Ok(Judgement::of(self.summary.operations.started, "operation", "operations"))
    }

    fn excused(&self, consequence: &str) -> Outcome {
        Ok(Judgement::Unknown(self.lag.excuse(consequence)))
    }

    /// Whether an operation timed out, and the driver used up more than a quarter of its time.
    fn is_excused(&self, line: &Line) -> bool {
        line.entry.error.as_ref().is_some_and(|error| error.is_timeout())
            && 4 * self.lag.within(line.called_us, line.time_us) > self.config.timeout_us
    }

    /// The share of the time with requests in which the driver was late.
    fn late_share(&self) -> f64 {
        let limit_us = self.config.time_limit_us;
        self.lag.within(0, limit_us) as f64 / limit_us.max(1) as f64
    }

    fn answers(&self) -> Outcome {
        let mut verdict =
            Judgement::of(self.summary.by_type.len() as u64, "type of request", "types of request");
        for (kind, counts) in self.summary.by_type.iter().filter(|(_, counts)| counts.ok == 0) {
            let lines = || self.history.iter().filter(|line| line.entry.request.kind() == *kind);
            let is_handled = |Line { entry, .. }: &&Line| {
                entry.ending.as_ref().is_some_and(|ending| ending.is_handled(&entry.request))
            };
            if (1..REFUSALS_MAX).contains(&(lines().filter(is_handled).count() as u64)) {
                continue;
            }
            if 2 * lines().filter(|line| self.is_excused(line)).count() as u64 > counts.started {
                verdict = self.excused(TIMEOUTS_EXCUSED)?;
                continue;
            }
            if self.clues.outages.cover(kind) {
                verdict = Judgement::Unknown(format!(
                    "no {kind} request succeeded, but each was made during a fault or just after \
                     one; use a longer time limit or shorter faults"
                ));
                continue;
            }
            return Err(Miss(format!(
                "No {kind} request succeeded: {} failed, and {} timed out or had an unknown outcome.{}",
                counts.failed,
                counts.unknown,
                advice::for_errors(
                    lines(),
                    self.summary.operations.ok > 0,
                    self.clues,
                    self.config
                )
            )));
        }
        let doubt =
            self.clues.stalls.doubt(self.config).filter(|_| matches!(verdict, Judgement::Holds(_)));
        Ok(doubt.map_or(verdict, Judgement::Unknown))
    }

    fn availability(&self) -> Outcome {
        let (counts, ppm) = (self.summary.operations, self.config.targets.availability_ppm);
        let suffice = |successes: u64| successes * 1_000_000 >= counts.started * ppm;
        if suffice(counts.ok) {
            return self.holds_for_operations();
        }
        // The commit after a poll is not counted as an operation.
        let lines =
            || self.history.iter().filter(|it| !matches!(*it.entry.request, Request::Commit(_)));
        if suffice(counts.ok + lines().filter(|line| self.is_excused(line)).count() as u64) {
            return self.excused(TIMEOUTS_EXCUSED);
        }
        let (ok, all, percent) = (counts.ok, counts.started, ppm as f64 / 1e4);
        // If nothing succeeded, the check of the answers has given the advice.
        let advice = (ok > 0).then(|| advice::for_errors(lines(), true, self.clues, self.config));
        Err(Miss(format!(
            "Only {ok} of {all} operations succeeded, and the target is {percent}%.{}",
            advice.unwrap_or_default()
        )))
    }

    fn messages(&self) -> Outcome {
        let limit = self.config.targets.messages_per_op;
        let rate = self.summary.messages_per_op().filter(|rate| limit > 0 && *rate >= limit as f64);
        let Some(rate) = rate else { return self.holds_for_operations() };
        // While the driver is late, clients make fewer requests, and nodes may send everything twice.
        let late = self.late_share();
        if late > 0.05 && rate * (1.0 - late) / (1.0 + late) < limit as f64 {
            return self
                .excused("there were fewer operations, and the nodes may have retried more");
        }
        Err(Miss(format!(
            "The servers sent {rate:.1} messages per operation; the target is under {limit}."
        )))
    }

    fn latency(&self) -> Outcome {
        const UNMEASURED: &str = "the latencies are not the nodes' own";
        let targets = self.config.targets;
        if !self.config.workload.is_set() {
            return Ok(Judgement::not_judged("only broadcast and g-set have a stable latency"));
        }
        let Some(latency) = self.summary.stable_latency else {
            return Ok(Judgement::Unknown("the last read found no values".to_string()));
        };
        // Reads are too rare then to show when a value arrived.
        if self.late_share() > 0.5 {
            return self.excused(UNMEASURED);
        }
        // A single stall can delay one value, but it takes many to move the median.
        let figures = [
            ("median", latency.median_us, targets.median_latency_us, self.late_share() > 0.05),
            ("highest", latency.max_us, targets.max_latency_us, true),
        ];
        let reads = self.summary.by_type.get("read").map_or_default(|counts| counts.ok);
        let mut verdict = Judgement::of(reads, "read", "reads");
        for (which, us, limit_us, is_affected) in figures {
            if limit_us == 0 || us < limit_us {
                continue;
            }
            if !is_affected || us - self.lag.most_within(us) >= limit_us {
                let (time, limit) = (Span(us), Span(limit_us));
                let what =
                    format!("The {which} stable latency is {time}; the target is under {limit}.");
                return Err(Miss(what));
            }
            verdict = self.excused(UNMEASURED)?;
        }
        Ok(verdict)
    }
}
