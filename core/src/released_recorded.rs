//! The names that earlier releases used for recordings and exports.
#![allow(deprecated)]

use crate::recorded::Recorded;
use crate::run::Beat;
use crate::world::EventId;
use alloc::string::String;
use alloc::vec::Vec;

#[doc(hidden)]
pub(crate) mod export {
    pub use crate::export::BlockError as Wrong;
    use crate::export::{BlockError, block_scenario, describe, key_instant};
    use crate::run::Run;
    use alloc::string::String;
    use alloc::vec::Vec;

    #[deprecated(note = "renamed to `block_scenario`")]
    pub fn played(text: &str, options: &str) -> Result<String, BlockError> {
        block_scenario(text, options)
    }

    #[deprecated(note = "renamed to `describe`")]
    pub fn telling(run: &Run) -> Vec<String> {
        describe(run)
    }

    #[deprecated(note = "renamed to `key_instant`")]
    pub fn telling_instant(run: &mut Run) -> u64 {
        key_instant(run)
    }
}

#[doc(hidden)]
pub(crate) mod recorded {
    #[cfg(feature = "serde")]
    #[deprecated(note = "renamed to `ExternalViolation`")]
    pub type Extra = crate::recorded::ExternalViolation;
    #[deprecated(note = "renamed to `ReadError`")]
    pub type Wrong = crate::recorded::ReadError;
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
