//! Lets a restart read only the records that are new since the last one.

use super::{BootError, Context, Process, Stored};
use alloc::rc::Rc;
use core::any::Any;
use core::panic::RefUnwindSafe;

/// What a node's last start made of its records. The simulator forgets it if one of those records
/// is lost or damaged, or if a parameter changes.
#[derive(Clone, Default)]
pub(crate) struct Recovered {
    /// How many records the state covers, not counting those that compaction had removed.
    records: usize,
    /// How many compaction had removed.
    compacted: u64,
    state: Option<Rc<dyn Any + RefUnwindSafe>>,
}

impl Recovered {
    /// Forgets the state unless the disk's first `intact` records include all that it covers.
    pub(crate) fn keep_within(&mut self, intact: u64) {
        if self.compacted + self.records as u64 > intact {
            *self = Recovered::default();
        }
    }
}

impl<P: Process> Context<'_, P> {
    /// Recovers a state from the disk, by passing each record to `apply`, oldest first. Call it once,
    /// in [`Process::boot`], with a disk that has not been read yet. A torn last record is ignored.
    ///
    /// The simulator remembers the result, and at the next start applies only the newer records to a
    /// clone of it. So a run with many restarts stays cheap if the state is small. `initial` and
    /// `apply` may depend only on the node and its configuration.
    ///
    /// # Errors
    /// A record is corrupt. Return the error from `boot`, and the node refuses to start.
    pub fn recover<'r, S: Clone + RefUnwindSafe + 'static>(
        &mut self,
        disk: &mut dyn Iterator<Item = Stored<'r, P::Record>>,
        initial: S,
        mut apply: impl FnMut(&mut S, &P::Record),
    ) -> Result<S, BootError>
    where
        P::Record: 'r,
    {
        let compacted = self.host.compacted.0;
        let known =
            self.recovered.as_deref().filter(|it| it.compacted == compacted).and_then(|it| {
                let state: &dyn Any = &**it.state.as_ref()?;
                Some((it.records, state.downcast_ref::<S>()?.clone()))
            });
        let (mut records, mut state) = known.unwrap_or((0, initial));
        for stored in disk.skip(records) {
            match stored {
                Stored::Record(record) => apply(&mut state, record),
                Stored::Torn => break,
                Stored::Corrupt => return Err(BootError("a record does not match its checksum")),
            }
            records += 1;
        }
        if let Some(recovered) = self.recovered.as_deref_mut().filter(|_| records > 0) {
            *recovered = Recovered { records, compacted, state: Some(Rc::new(state.clone())) };
        }
        Ok(state)
    }
}
