//! What a test allows its varied runs to do.
//!
//! The rules aim operations at the moments of faults, and could add several times as many as the
//! test asked for. A correct system might then miss its deadline, so a paced run limits them.

use super::conditions::CONDITIONS;
use super::rules::RULES_MAX;
use super::sampler::{Sampler, Stream};
use crate::declare::Declaration;
use crate::faults::FAULTS;
use crate::language::{Chaos, Failures, Kind, LinkSetting, Scenario};
use crate::process::NodeId;
use alloc::vec::Vec;

/// As in a `chaos` line, an outage lasts for at most this many latencies.
const OUTAGE_LATENCIES_MAX: u64 = 40;

/// The limits of a test's varied runs.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Scope {
    /// The faults that may be injected, by their words in [`FAULTS`]. With `latency`, the network as a
    /// whole may be faster or slower.
    pub faults: Vec<&'static str>,
    /// When the faults may begin.
    pub from_us: u64,
    /// When all of them are over.
    pub until_us: u64,
    /// The longest usual latency, which is the scale of short delays.
    pub latency_us: u64,
    /// How long one outage may last, which is the scale of long delays.
    pub outage_max_us: u64,
    /// How frequent the faults are, from 1 to 10.
    pub intensity: u8,
    /// Whether more than half of the servers stay up and connected.
    pub keeps_majority: bool,
    /// Whether `duplicate` may also apply to the network as a whole, which can multiply its traffic.
    pub duplicates_at_random: bool,
    /// A command that gives a server work, and the largest number that it takes.
    pub operation: Option<(&'static str, u64)>,
    /// The servers that get that command, unless all do.
    pub operated: Vec<NodeId>,
    /// The servers that have no faults of their own. Their links still have.
    pub spared: Vec<NodeId>,
    /// The rules give one operation in this time at most, on average. With 0 there is no limit.
    pub operation_interval_us: u64,
    /// The seed of the conditions and the rules, if it is not the scenario's. Runs that share it have
    /// the same pattern of faults, and so tend to find the same bug.
    pub pattern: Option<u64>,
    /// One bit for each condition and rule that is left out. There are at most [`Scope::PARTS`].
    pub omitted: u32,
    /// Whether [`warm_up`](Scope::warm_up) has been called.
    pub(super) is_warm: bool,
}

impl Scope {
    /// The most conditions and rules that a run has.
    pub const PARTS: u32 = CONDITIONS + RULES_MAX;

    /// Allows these faults until that time, on a network with this latency.
    pub fn new(faults: &[&'static str], until_us: u64, latency_us: u64) -> Scope {
        let latency_us = latency_us.max(1_000);
        Scope {
            faults: faults.to_vec(),
            from_us: 0,
            until_us,
            latency_us,
            outage_max_us: OUTAGE_LATENCIES_MAX * latency_us,
            intensity: 5,
            keeps_majority: false,
            duplicates_at_random: true,
            operation: None,
            operated: Vec::new(),
            spared: Vec::new(),
            operation_interval_us: 0,
            pattern: None,
            omitted: 0,
            is_warm: false,
        }
    }

    /// What a `chaos` line allows, except for the settings that the scenario has fixed.
    pub fn of_chaos(
        chaos: &Chaos,
        until_us: u64,
        scenario: &Scenario,
        declaration: &Declaration,
    ) -> Scope {
        let faults = FAULTS.iter().filter(|fault| {
            (chaos.kinds.is_empty() || chaos.kinds.contains(&fault.kind))
                && (chaos.beyond_model || fault.is_tolerated(declaration, scenario))
        });
        let faults: Vec<&str> = faults.map(|fault| fault.word).collect();
        let until_us = chaos.until_us.unwrap_or(until_us);
        let mut scope = Scope {
            from_us: chaos.from_us,
            intensity: chaos.intensity,
            keeps_majority: chaos.keep_majority,
            ..Scope::new(&faults, until_us, scenario.latency().high)
        };
        // A fault model lists what `chaos` draws, so it may not name the faults of single messages.
        scope.forbid_if(!scope.allows("loss"), &["drop"]);
        let may_be_late = ["reorder", "latency", "clog"].iter().all(|it| scope.allows(it));
        scope.forbid_if(!may_be_late, &["delay", "hold"]);
        scope.forbid_if(scenario.failures() == Failures::CrashStop, &["crash", "kill"]);
        for (_, kind) in scenario.lines() {
            scope.forbid_if(true, fixed_by(kind));
        }
        scope
    }

    /// Makes it the scope of a warm run, whose faults hit a cluster that has state. They begin after a
    /// calm period, and late copies of messages follow each outage.
    pub fn warm_up(&mut self, seed: u64) {
        let period_ms = self.until_us.saturating_sub(self.from_us) / 1_000;
        let calm_ms = Sampler::of(seed, Stream::WarmUp).between(period_ms / 25, period_ms / 5);
        self.from_us += 1_000 * calm_ms;
        self.is_warm = true;
    }

    pub(super) fn allows(&self, fault: &str) -> bool {
        self.faults.contains(&fault)
    }

    pub(super) fn keeps(&self, part: u32) -> bool {
        self.omitted & 1 << part == 0
    }

    fn forbid_if(&mut self, condition: bool, faults: &[&str]) {
        self.faults.retain(|fault| !(condition && faults.contains(fault)));
    }
}

/// The faults that would undo one of the test's own lines.
fn fixed_by(kind: &Kind) -> &'static [&'static str] {
    use crate::language::Action::Network;
    match kind {
        Kind::Network { setting, .. } | Kind::At { action: Network(_, setting), .. } => {
            match setting {
                LinkSetting::Latency(..) => &["latency"],
                LinkSetting::Loss(_) => &["loss", "drop"],
                LinkSetting::Duplicate(_) => &["duplicate"],
                LinkSetting::Reorder(_) => &["reorder", "delay", "hold"],
                LinkSetting::Fifo(true) => &["loss", "drop", "duplicate", "reorder", "hold"],
                LinkSetting::Fifo(false) | LinkSetting::Bandwidth(_) => &[],
            }
        }
        Kind::Disk(_) => &["disk slow"],
        _ => &[],
    }
}
