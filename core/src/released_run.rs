//! The names that earlier releases used in [`crate::run`], so that old programs still compile.
#![allow(deprecated)]

use crate::run::{AppliedAction, Edit, FaultNote, Run};
use crate::scenario::Diagnostic;
use alloc::vec::Vec;

#[doc(hidden)]
pub(crate) mod run {
    use crate::run::{AppliedAction, Divergence, FaultNote};

    #[deprecated(note = "renamed to `FaultNote`")]
    pub type AilNote = FaultNote;
    #[deprecated(note = "renamed to `AppliedAction`")]
    pub type Deed = AppliedAction;
    #[deprecated(note = "renamed to `Divergence`")]
    pub type Parting = Divergence;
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
