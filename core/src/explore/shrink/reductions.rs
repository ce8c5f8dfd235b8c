//! What a shrinker may change without changing what a failure means.

use super::passes::Pass;
use crate::language::{Action, Kind, Scenario};

/// What a shrinker may change, besides removing faults.
///
/// A safety property must hold whatever happens, so any smaller scenario that violates it shows a
/// bug. Other properties need something from the scenario. No correct protocol converges after a
/// partition that never heals, or answers requests that nobody makes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reductions {
    /// Remove a repair whose fault stays. Otherwise a repair goes only with its fault.
    pub repairs: bool,
    /// Move lines earlier and round durations, which can make a fault last longer.
    pub times: bool,
    /// Remove clients, requests and commands.
    pub workload: bool,
    /// Remove servers.
    pub nodes: bool,
    /// Remove or round the network's, the disk's and the protocol's settings.
    pub settings: bool,
}

impl Reductions {
    /// Everything, as for a safety property.
    pub const ALL: Reductions =
        Reductions { repairs: true, times: true, workload: true, nodes: true, settings: true };

    /// Only faults are removed, each with its repair. That is fair to any property.
    pub const FAULTS: Reductions =
        Reductions { repairs: false, times: false, workload: false, nodes: false, settings: false };

    pub(super) fn allows(self, pass: Pass) -> bool {
        match pass {
            Pass::Clients | Pass::Workloads | Pass::Requests => self.workload,
            Pass::Nodes => self.nodes,
            Pass::Settings => self.settings,
            Pass::Gaps | Pass::Times | Pass::Values => self.times,
            Pass::IdleRepairs => !self.repairs,
            _ => true,
        }
    }

    /// Whether the passes that remove faults may remove this line. A command or a changed parameter
    /// may be what ends a fault, so neither counts as one.
    pub(super) fn may_remove(self, scenario: &Scenario, kind: &Kind) -> bool {
        let is_command = matches!(kind, Kind::At { action: Action::Tell(..), .. });
        self.repairs || scenario.is_fault(kind) || self.workload && is_command
    }
}
