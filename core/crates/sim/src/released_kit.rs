//! Deprecated aliases.

use crate::process::{Context, EffectOf, Process, RequestId};
use alloc::vec::Vec;

#[doc(hidden)]
pub(crate) mod declare {
    use crate::declare::{CUT_RECEIVE, CUT_SEND};

    #[deprecated(note = "renamed to `CUT_SEND`")]
    pub const LEAVES: &str = CUT_SEND;
    #[deprecated(note = "renamed to `CUT_RECEIVE`")]
    pub const TAKEN: &str = CUT_RECEIVE;
}

#[doc(hidden)]
impl<P: Process> Context<'_, P> {
    #[deprecated(note = "renamed to `client_index`")]
    pub fn client_place(&self) -> u16 {
        self.client_index()
    }

    #[deprecated(note = "renamed to `tagged`")]
    pub fn placed(&mut self, number: u64, writer: u64, request: RequestId) {
        self.tagged(number, writer, request);
    }

    #[deprecated(note = "renamed to `run_nested`")]
    pub fn lend<Inner: Process>(
        &mut self,
        effects: &mut Vec<EffectOf<Inner>>,
        run: impl FnOnce(&mut Context<Inner>),
    ) {
        self.run_nested(effects, run);
    }
}
