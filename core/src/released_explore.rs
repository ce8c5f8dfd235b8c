//! Deprecated aliases.
#![allow(deprecated, missing_docs)]

use crate::explore::ReferenceChecker;
use crate::process::NodeId;
use crate::world::World;

pub(crate) mod explore {
    pub use crate::explore::ShrinkError as NoShrink;
    use crate::explore::{CrossChecks, PromiseResult, ReferenceChecker, SystemModel, random_bugs};
    use alloc::string::String;
    use alloc::vec::Vec;

    #[deprecated(note = "renamed to `CrossChecks`")]
    pub type Extent = CrossChecks;
    #[deprecated(note = "renamed to `PromiseResult`")]
    pub type Kept = PromiseResult;
    #[deprecated(note = "renamed to `ReferenceChecker`")]
    pub type Twin = ReferenceChecker;
    #[deprecated(note = "renamed to `SystemModel`")]
    pub type Words = SystemModel;

    #[deprecated(note = "renamed to `random_bugs`")]
    pub fn some_bugs(seed: u64) -> Vec<String> {
        random_bugs(seed)
    }
}

pub(crate) mod exhaust {
    use crate::explore::exhaust::{Counterexample, StartResult, counterexample_text};
    pub use crate::explore::exhaust::{SearchError as NoSearch, Unsupported as Unfit};
    use alloc::string::String;

    #[deprecated(note = "renamed to `StartResult`")]
    pub type Begun = StartResult;
    #[deprecated(note = "renamed to `Counterexample`")]
    pub type Way = Counterexample;

    #[deprecated(note = "renamed to `counterexample_text`")]
    pub fn retell(text: &str, from_us: u64, way: &Counterexample) -> Option<String> {
        counterexample_text(text, from_us, way)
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
