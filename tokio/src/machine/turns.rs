//! Which nodes of the whole test program are taking a step now.
//!
//! Runs on other threads share a few locks with this one, such as those of `tracing` and of any `LazyLock`.
//! A thread that has to wait for one of these must keep its turn, or else its run would depend on the others.
//! It cannot tell whose lock it is, but another node releases its locks before its step ends.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

const POLL_INTERVAL: Duration = Duration::from_micros(50);
/// A step that lasts for more polls than this is stuck.
const POLLS_MAX: u32 = 20_000;

struct Steps {
    begun: u64,
    open: BTreeSet<u64>,
}

fn steps() -> MutexGuard<'static, Steps> {
    static STEPS: Mutex<Steps> = Mutex::new(Steps { begun: 0, open: BTreeSet::new() });
    STEPS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A node is taking a step for as long as this exists.
pub struct OpenStep(u64);

impl OpenStep {
    pub fn begin() -> OpenStep {
        let mut steps = steps();
        steps.begun += 1;
        let number = steps.begun;
        steps.open.insert(number);
        OpenStep(number)
    }
}

impl Drop for OpenStep {
    fn drop(&mut self) {
        steps().open.remove(&self.0);
    }
}

/// Waits in real time until `is_done`, or until all steps that are open now have ended.
pub fn await_others(is_done: impl Fn() -> bool) {
    let last = steps().begun;
    for _ in 0..POLLS_MAX {
        if is_done() || steps().open.first().is_none_or(|first| *first > last) {
            return;
        }
        std::thread::sleep(POLL_INTERVAL);
    }
}
