//! The names that earlier releases used, so that programs written against them still compile.
//! Nothing else in this repository uses them.
//!
//! Each module here is re-exported by the module of the same name. Enums and tuple structs keep
//! their old names by `pub use`, which cannot warn: a type alias would lose their variants and
//! constructors.
#![allow(deprecated, missing_docs)]

pub(crate) mod scenario;

use crate::explore::ReferenceChecker;
use crate::process::NodeId;
use crate::recorded::Recorded;
use crate::run::{AppliedAction, Beat, Edit, FaultNote, Run};
use crate::scenario::Diagnostic;
use crate::world::{EventId, World};
use alloc::string::String;
use alloc::vec::Vec;

pub(crate) mod exhaust {
    use crate::explore::exhaust::{Counterexample, StartResult, counterexample_text};
    pub use crate::explore::exhaust::{SearchError as NoSearch, Unsupported as Unfit};
    use alloc::string::String;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `StartResult`")]
    pub type Begun = StartResult;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `Counterexample`")]
    pub type Way = Counterexample;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `counterexample_text`")]
    pub fn retell(text: &str, from_us: u64, way: &Counterexample) -> Option<String> {
        counterexample_text(text, from_us, way)
    }
}

pub(crate) mod explore {
    pub use super::scenario::{
        chaos_scenario, demand_progress, ignored_expectations, is_promised, promised_under,
        random_scenario, random_scenario_of, violates_under, violates_with,
    };
    pub use crate::explore::ShrinkError as NoShrink;
    use crate::explore::{CrossChecks, PromiseResult, ReferenceChecker, SystemModel, random_bugs};
    use alloc::string::String;
    use alloc::vec::Vec;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `CrossChecks`")]
    pub type Extent = CrossChecks;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `PromiseResult`")]
    pub type Kept = PromiseResult;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `ReferenceChecker`")]
    pub type Twin = ReferenceChecker;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `SystemModel`")]
    pub type Words = SystemModel;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `random_bugs`")]
    pub fn some_bugs(seed: u64) -> Vec<String> {
        random_bugs(seed)
    }
}

pub(crate) mod export {
    pub use crate::export::BlockError as Wrong;
    use crate::export::{BlockError, block_scenario, describe, key_instant};
    use crate::run::Run;
    use alloc::string::String;
    use alloc::vec::Vec;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `block_scenario`")]
    pub fn played(text: &str, options: &str) -> Result<String, BlockError> {
        block_scenario(text, options)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `describe`")]
    pub fn telling(run: &Run) -> Vec<String> {
        describe(run)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `key_instant`")]
    pub fn telling_instant(run: &mut Run) -> u64 {
        key_instant(run)
    }
}

pub(crate) mod protocols {
    pub use crate::explore::exhaust::EXPLORERS;
}

pub(crate) mod recorded {
    #[cfg(feature = "serde")]
    #[doc(hidden)]
    #[deprecated(note = "renamed to `ExternalViolation`")]
    pub type Extra = crate::recorded::ExternalViolation;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `ReadError`")]
    pub type Wrong = crate::recorded::ReadError;
}

pub(crate) mod run {
    pub use super::scenario::{names_of, why_unjudged};
    use crate::run::{AppliedAction, Divergence, FaultNote};

    #[doc(hidden)]
    #[deprecated(note = "renamed to `FaultNote`")]
    pub type AilNote = FaultNote;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `AppliedAction`")]
    pub type Deed = AppliedAction;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `Divergence`")]
    pub type Parting = Divergence;
}

#[doc(hidden)]
impl Recorded {
    #[deprecated(note = "renamed to `captions`")]
    pub fn beats(&self) -> (Vec<Beat>, usize) {
        self.captions()
    }

    #[deprecated(note = "renamed to `event_text`")]
    pub fn said(&self, event: EventId) -> &str {
        self.event_text(event)
    }

    #[deprecated(note = "renamed to `describe_event`")]
    pub fn words(&self, event: EventId) -> String {
        self.describe_event(event)
    }
}

#[doc(hidden)]
impl Run {
    #[deprecated(note = "renamed to `active_faults`")]
    pub fn ails(&self, name: &str) -> Vec<FaultNote> {
        self.active_faults(name)
    }

    #[deprecated(note = "renamed to `applied_actions`")]
    pub fn deeds(&self) -> Vec<AppliedAction> {
        self.applied_actions()
    }

    #[deprecated(note = "renamed to `preview`")]
    pub fn ghost(&self, action: &str) -> Result<Edit, Vec<Diagnostic>> {
        self.preview(action)
    }

    #[deprecated(note = "renamed to `fault_note`")]
    pub fn note(&self, action: &str) -> Option<FaultNote> {
        self.fault_note(action)
    }

    #[deprecated(note = "renamed to `pending_captions`")]
    pub fn unspoken(&self) -> Vec<u32> {
        self.pending_captions()
    }
}

#[doc(hidden)]
impl ReferenceChecker {
    #[deprecated(note = "renamed to `reset_server`")]
    pub fn forget(&mut self, id: NodeId) {
        self.reset_server(id);
    }

    #[deprecated(note = "renamed to `check_server`")]
    pub fn look(&mut self, world: &World, id: NodeId) -> Option<&'static str> {
        self.check_server(world, id)
    }
}
