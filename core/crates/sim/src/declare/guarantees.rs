//! What a protocol guarantees: its checks, the assumptions under which they hold, and the faults
//! and bugs that break them.

use super::{Given, same};

/// The two names of a check.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct CheckInfo {
    /// The name that users see, such as "One leader per term". Scenarios write it in lower case.
    pub plain: &'static str,
    /// The name in the literature, such as "Election safety".
    pub formal: &'static str,
}

impl CheckInfo {
    /// The check that fails when a protocol's own assertion does. Every protocol has it.
    pub const ASSERTIONS: CheckInfo = CheckInfo { plain: "Assumptions hold", formal: "Assertions" };

    /// The check that the clients' history is linearizable, under the name that users see.
    pub const fn linearizable(plain: &'static str) -> CheckInfo {
        CheckInfo { plain, formal: "Linearizable" }
    }

    /// Whether the protocol or the simulator judges this check.
    pub const fn kind(&self) -> CheckKind {
        CheckKind::of(self.formal)
    }
}

/// Which code judges a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CheckKind {
    /// The protocol's own checker.
    Invariant,
    /// The simulator, from the clients' history.
    Linearizability,
    /// The simulator, from failed calls of `Context::ensure`.
    Assertions,
}

impl CheckKind {
    /// The kind of the check with this formal name. Two names are reserved for the simulator's own
    /// checks; outside protocols and recordings rely on them, so they never change.
    pub const fn of(formal: &str) -> CheckKind {
        if same(formal, CheckInfo::linearizable("").formal) {
            CheckKind::Linearizability
        } else if same(formal, CheckInfo::ASSERTIONS.formal) {
            CheckKind::Assertions
        } else {
            CheckKind::Invariant
        }
    }
}

/// Limits a check to runs in which a choice parameter has certain values. Other runs do not judge
/// it.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Conditional {
    /// The formal name of the check.
    pub check: &'static str,
    /// The name of the parameter.
    pub parameter: &'static str,
    /// The parameter's values under which the check is judged.
    pub words: &'static [&'static str],
}

/// A [`Conditional`] with these fields.
pub const fn conditional(
    check: &'static str,
    parameter: &'static str,
    words: &'static [&'static str],
) -> Conditional {
    Conditional { check, parameter, words }
}

/// A claim that a check is never violated under certain assumptions. A protocol needs these if it
/// relies on timing, or if its guarantees depend on its settings.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Promise {
    /// The formal name of the check.
    pub check: &'static str,
    /// The settings under which it holds.
    pub given: Given,
    /// The weakest timing model in which it holds: `synchronous`, `partial` or `asynchronous`.
    pub timing: &'static str,
    /// The worst failure model in which it holds: `crash-stop` or `crash-recovery`.
    pub failures: &'static str,
}

impl Promise {
    /// Limits the promise to runs in which crashed nodes never restart.
    pub const fn crash_stop(self) -> Promise {
        Promise { failures: "crash-stop", ..self }
    }
}

/// A promise that holds even if crashed nodes restart. [`Promise::crash_stop`] weakens it.
pub const fn promise(check: &'static str, given: Given, timing: &'static str) -> Promise {
    Promise { check, given, timing, failures: "crash-recovery" }
}

/// Which faults a protocol tolerates. A `chaos` line stays within this model by default, and the
/// playground points out faults that are beyond it.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct FaultModel {
    /// The faults that can break its safety. It tolerates all others.
    pub beyond: &'static [UntoleratedFault],
    /// What the protocol needs to make progress, in one sentence.
    pub live_while: &'static str,
}

/// A fault that a protocol does not tolerate.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct UntoleratedFault {
    /// The fault's word in [`FAULTS`](crate::faults::FAULTS).
    pub fault: &'static str,
    /// Why the fault breaks the protocol, in one sentence.
    pub because: &'static str,
    /// The settings under which the fault is not tolerated.
    pub given: Given,
}

/// A fault that the protocol does not tolerate under any settings.
pub const fn untolerated(fault: &'static str, because: &'static str) -> UntoleratedFault {
    UntoleratedFault { fault, because, given: &[] }
}

/// The faults that lose synced data. Hardly any protocol that relies on its disk tolerates them.
pub const LOST_DISKS: &[UntoleratedFault] = &[
    UntoleratedFault {
        fault: "wipe",
        because: "A server that loses its disk forgets what it has promised.",
        given: &[],
    },
    UntoleratedFault {
        fault: "disk lies",
        because: "A server must not acknowledge data that is not on its disk.",
        given: &[],
    },
];

/// A bug that a scenario can switch on, by switching one of the protocol's safety rules off.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Bug {
    /// Its name after `with bug` in a scenario, in kebab case.
    pub name: &'static str,
    /// The rule that it switches off, as a bit mask for
    /// [`Setup::rules_off`](crate::world::Setup::rules_off): `1 << 0`, `1 << 1`, and so on. A mask
    /// of 0 would switch nothing, so a scenario that names such a bug is refused.
    pub rule: u32,
    /// The label of the button that fixes the bug, such as "Keep votes on disk".
    pub repair: &'static str,
    /// What goes wrong without the rule, in one sentence.
    pub about: &'static str,
    /// The section of the paper that states the rule, or a real system that had this bug.
    pub source: &'static str,
}
