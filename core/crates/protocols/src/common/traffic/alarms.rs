//! Any number of deadlines behind one timer. A node has at most 256 timers, and may have thousands
//! of requests in progress.

use crate::kit::*;
use alloc::collections::BTreeMap;

/// Identifies an alarm, so that it can be cancelled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AlarmId {
    due_us: u64,
    number: u64,
}

/// Items that become due at times of the node's monotonic clock. `T` is the node's timer type.
#[derive(Clone, Debug)]
pub struct Alarms<T, Item> {
    timer: T,
    items: BTreeMap<AlarmId, Item>,
    set: u64,
    /// When the timer fires. No item is due earlier.
    armed_us: Option<u64>,
}

impl<T: Copy, Item> Alarms<T, Item> {
    pub fn new(timer: T) -> Self {
        Alarms { timer, items: BTreeMap::new(), set: 0, armed_us: None }
    }

    pub fn set<P: Process<Timer = T>>(
        &mut self,
        delay_us: u64,
        item: Item,
        cx: &mut Context<P>,
    ) -> AlarmId {
        self.set += 1;
        let id = AlarmId { due_us: cx.now_us().saturating_add(delay_us), number: self.set };
        self.items.insert(id, item);
        self.arm(id.due_us, cx);
        id
    }

    /// Cancels an alarm. The timer stays set, and may fire with nothing due.
    pub fn cancel(&mut self, id: AlarmId) -> Option<Item> {
        self.items.remove(&id)
    }

    /// When the timer fires, call this until it returns `None`. That last call sets the timer again.
    pub fn take_due<P: Process<Timer = T>>(&mut self, cx: &mut Context<P>) -> Option<Item> {
        let next_us = self.next_due_us();
        if next_us.is_some_and(|due_us| due_us <= cx.now_us()) {
            return self.items.pop_first().map(|(_, item)| item);
        }
        self.armed_us = None;
        self.arm(next_us?, cx);
        None
    }

    pub fn next_due_us(&self) -> Option<u64> {
        self.items.first_key_value().map(|(id, _)| id.due_us)
    }

    fn arm<P: Process<Timer = T>>(&mut self, due_us: u64, cx: &mut Context<P>) {
        if self.armed_us.is_none_or(|armed_us| due_us < armed_us) {
            self.armed_us = Some(due_us);
            cx.set_timer(self.timer, due_us - cx.now_us());
        }
    }

    pub fn heap_size(&self) -> usize {
        self.items.len() * size_of::<(AlarmId, Item)>() * 3 / 2
    }
}
