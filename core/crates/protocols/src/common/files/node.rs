//! Runs the [`Storage`] on a node, for protocols that each wrap its records in their own type.

use super::{Ask, Guard, Outcome, Record, Storage};
use crate::kit::*;

impl Storage {
    /// Boots from a node's disk. `unwrap` picks out the store's records.
    pub(crate) fn recover<P: Process>(
        guard: Guard,
        disk: Disk<P::Record>,
        unwrap: impl Fn(&P::Record) -> Option<&Record>,
        cx: &mut Context<P>,
    ) -> Result<Storage, BootError> {
        let mut records = Vec::new();
        replay(disk, |record, _| records.extend(unwrap(record).cloned()))?;
        Ok(Storage::boot(guard, records.iter(), cx))
    }

    /// Handles a request and writes its records. The caller must send the reply after
    /// `cx.written()`, even if nothing has changed: it may reveal a write that is not synced yet.
    pub(crate) fn serve<P: Process>(
        &mut self,
        ask: &Ask,
        wrap: impl Fn(Record) -> P::Record,
        cx: &mut Context<P>,
    ) -> Outcome {
        let outcome = self.on_ask(ask);
        for record in &outcome.records {
            cx.write(wrap(record.clone()));
        }
        let (Ask::Fetch { id, .. } | Ask::Write { id, .. } | Ask::Read { id, .. }) = ask;
        Storage::place(*id, &outcome, cx);
        outcome
    }

    /// What a user sees on inspecting the store.
    pub(crate) fn inspection<T>(&self) -> Inspection<T> {
        Inspection { fields: self.fields(), ..Inspection::showing(self.short()) }
    }
}
