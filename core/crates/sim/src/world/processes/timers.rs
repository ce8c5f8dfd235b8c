//! Maps a node's timers, which have the protocol's type, to the kernel's numbered slots.

use crate::world::Node;
use alloc::vec::Vec;

/// The timers that a node has set since it booted, by slot.
#[derive(Clone)]
pub(super) struct TimerSlots<T>(pub Vec<T>);

impl<T> Default for TimerSlots<T> {
    fn default() -> Self {
        TimerSlots(Vec::new())
    }
}

impl<T: Copy + Eq> TimerSlots<T> {
    pub fn slot_of(&self, timer: T) -> Option<u8> {
        self.0.iter().position(|&known| known == timer).map(|slot| slot as u8)
    }

    /// The slot for a timer that is being set: its own, a new one, or, once all 256 exist, that of
    /// a timer that is not running. Returns `None` if all are running.
    pub fn assign(&mut self, timer: T, node: &Node) -> Option<u8> {
        if let Some(slot) = self.slot_of(timer) {
            return Some(slot);
        }
        if let Ok(slot) = u8::try_from(self.0.len()) {
            self.0.push(timer);
            return Some(slot);
        }
        let slot = idle_slot(node)?;
        self.0[usize::from(slot)] = timer;
        Some(slot)
    }
}

fn idle_slot(node: &Node) -> Option<u8> {
    u8::try_from(node.timers.iter().position(|timer| !timer.armed)?).ok()
}
