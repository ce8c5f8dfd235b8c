//! What one balancer knows about one server.

use super::Config;
use super::rules::Rule;
use crate::common::traffic::balance::Streak;

/// A server in slow start gets at least this percentage of its share.
const LEAST_SHARE_PERCENT: u64 = 10;

#[derive(Clone, Debug, Default)]
pub struct Backend {
    /// The requests that it has neither answered nor let time out.
    pub outstanding: u64,
    /// Its errors and timeouts within the last two health intervals.
    pub errors: u64,
    /// The requests that it held at its last health check.
    reported: u64,
    /// How many of those came from other balancers.
    foreign: u64,
    /// It is 0 until the server has reported one.
    pub weight: u64,
    pub is_ejected: bool,
    /// The probe that it has yet to answer.
    pub probe: Option<u64>,
    streak: Streak,
    /// When it was added or readmitted, unless it has been there from the beginning.
    joined_us: Option<u64>,
}

impl Backend {
    /// The controller has put it into service, after checking that it is ready.
    pub fn join(&mut self, now_us: u64) {
        let Backend { outstanding, errors, .. } = *self;
        *self = Backend { outstanding, errors, joined_us: Some(now_us), ..Backend::default() };
    }

    pub fn report(&mut self, load: u64, weight: u64) {
        (self.reported, self.weight) = (load, weight);
        self.foreign = load.saturating_sub(self.outstanding);
    }

    /// Counts the result of a probe, and says whether that has ejected or readmitted the server.
    pub fn count_probe(&mut self, has_passed: bool, config: &Config, now_us: u64) -> bool {
        self.probe = None;
        let flips = self.streak.flips(has_passed, self.is_ejected, config.threshold);
        if !flips || !config.rules.is_on(Rule::EjectFailed) {
            return false;
        }
        (self.is_ejected, self.joined_us) = (!has_passed, Some(now_us));
        true
    }

    /// The best estimate of the requests that it holds.
    pub fn held(&self, config: &Config) -> u64 {
        self.outstanding + if config.uses_reports { self.foreign } else { 0 }
    }

    /// The load by which the policies compare it with others.
    pub fn load(&self, config: &Config) -> u64 {
        let is_stale = config.uses_reports && !config.rules.is_on(Rule::CountOwnRequests);
        let held = if is_stale { self.reported } else { self.held(config) };
        held + if config.rules.is_on(Rule::ErrorsCountAsLoad) { self.errors } else { 0 }
    }

    /// During slow start, the percentage of requests for which it is a candidate.
    pub fn slow_start_percent(&self, config: &Config, now_us: u64) -> Option<u64> {
        let age_us = now_us.saturating_sub(self.joined_us?);
        (age_us < config.slow_start_us && !self.is_ejected)
            .then(|| (age_us * 100 / config.slow_start_us).max(LEAST_SHARE_PERCENT))
    }
}
