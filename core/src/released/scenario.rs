//! The released functions that take or return the [released syntax tree](crate::scenario). Each
//! converts, and calls the function that its comment names.

use crate::declare::Declaration;
use crate::explore::{self, Counter, Proposal, Tally};
use crate::language;
use crate::protocols::{self, Registered};
use crate::run::{self, Run};
use crate::scenario::{Name, Scenario};
use crate::world::World;
use alloc::string::String;
use alloc::vec::Vec;

/// [`explore::chaos_run`]
pub fn chaos_scenario(seed: u64, bugs: &[String]) -> Scenario {
    Scenario::from(&explore::chaos_run(seed, bugs))
}

/// [`explore::random_run`] for Raft
pub fn random_scenario(seed: u64, bugs: &[String]) -> Scenario {
    random_scenario_of("raft", seed, bugs)
}

/// [`explore::random_run`]
pub fn random_scenario_of(protocol: &str, seed: u64, bugs: &[String]) -> Scenario {
    Scenario::from(&explore::random_run(protocol, seed, bugs))
}

/// [`explore::liveness_test`]
pub fn demand_progress(scenario: Scenario) -> Scenario {
    Scenario::from(&explore::liveness_test((&scenario).into()))
}

/// [`explore::violates_any`] for a built-in protocol
pub fn violates_under(scenario: &Scenario, seed: u64) -> bool {
    protocols::find(scenario.protocol()).is_some_and(|it| violates_with(scenario, it, seed))
}

/// [`explore::violates_any`]
pub fn violates_with(scenario: &Scenario, protocol: &Registered, seed: u64) -> bool {
    explore::violates_any(&scenario.into(), protocol, seed)
}

/// [`explore::promises`]
pub fn is_promised(scenario: &Scenario, declaration: &Declaration, check: usize) -> bool {
    explore::promises(&scenario.into(), declaration, check)
}

/// [`explore::promises_under`]
pub fn promised_under(
    scenario: &Scenario,
    declaration: &Declaration,
    check: usize,
    timing: &str,
    failures: &str,
) -> bool {
    explore::promises_under(&scenario.into(), declaration, check, timing, failures)
}

/// [`explore::count_ignored_expectations`]
pub fn ignored_expectations(scenario: &Scenario) -> usize {
    explore::count_ignored_expectations(&scenario.into())
}

/// [`language::Scenario::node_names`]
pub fn names_of(scenario: &Scenario, declaration: &Declaration) -> Vec<Name> {
    language::Scenario::from(scenario).node_names(declaration).iter().map(Name::from).collect()
}

/// [`run::why_switched_off`]
pub fn why_unjudged(
    scenario: &Scenario,
    declaration: &'static Declaration,
    check: usize,
) -> Option<String> {
    run::why_switched_off(&scenario.into(), declaration, check)
}

#[doc(hidden)]
impl Run {
    /// [`Run::parsed`]
    pub fn scenario(&self) -> &Scenario {
        self.released.get_or_init(|| self.parsed().into())
    }
}

#[doc(hidden)]
impl Proposal {
    /// [`Proposal::candidate`]
    pub fn scenario(&self) -> &Scenario {
        &self.released
    }
}

#[doc(hidden)]
impl Counter {
    /// [`Counter::tally`]
    pub fn finish(self, scenario: &Scenario, world: &World, random: bool) -> Tally {
        self.tally(&scenario.into(), world, random)
    }
}
