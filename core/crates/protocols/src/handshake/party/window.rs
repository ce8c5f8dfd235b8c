//! The replay window, which lets records arrive out of order but only once.

use crate::handshake::declare::Event;
use alloc::collections::BTreeSet;

/// No counter may reach this limit, so none can wrap around. It is wireguard-go's
/// `RejectAfterMessages`.
pub(in crate::handshake) const COUNTER_LIMIT: u64 = u64::MAX - (1 << 13);

/// The accepted counters that are at most the window's size below the highest one.
#[derive(Clone, Debug, Default, Hash)]
pub(in crate::handshake) struct Window(BTreeSet<u64>);

impl Window {
    /// Remembers a counter, or says why its record must be discarded.
    pub fn admit(&mut self, counter: u64, size: u64) -> Result<(), Event> {
        if counter >= COUNTER_LIMIT {
            return Err(Event::TooHigh);
        }
        let highest = self.0.last().map_or(counter, |&highest| highest.max(counter));
        let lowest = highest.saturating_sub(size);
        if counter < lowest {
            return Err(Event::TooOld);
        }
        if !self.0.insert(counter) {
            return Err(Event::Repeat);
        }
        while self.0.first().is_some_and(|&first| first < lowest) {
            self.0.pop_first();
        }
        Ok(())
    }

    /// The remembered counters, in ascending order.
    pub fn counters(&self) -> impl DoubleEndedIterator<Item = u64> + ExactSizeIterator {
        self.0.iter().copied()
    }
}
