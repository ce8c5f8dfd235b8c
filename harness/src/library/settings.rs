//! The library's own settings, which each run draws.

use super::{Io, Node};
use happens_before::draw::{Purpose, below, draw, hash_of};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Debug;

thread_local! {
    /// The settings that this thread's runs have drawn, for the report of a failure.
    static DRAWN: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
}

/// Calls `play`, and also returns each setting that it has drawn, with its value.
pub(crate) fn with_settings<T>(play: impl FnOnce() -> T) -> (T, BTreeMap<String, String>) {
    DRAWN.take();
    (play(), DRAWN.take())
}

/// # Settings
impl<N: Node> Io<N> {
    /// One of these values for a setting of the library, such as the size of a batch. The run's seed
    /// and the name decide which, so all nodes get the same, also after a restart. The report of a
    /// failure lists the values.
    ///
    /// Include extreme ones: a batch of 1 or a snapshot every 3 entries reaches code that the defaults
    /// hardly ever run.
    ///
    /// # Panics
    /// If there are no values.
    #[track_caller]
    pub fn setting<T: Clone + Debug>(&self, name: &str, values: &[T]) -> T {
        assert!(!values.is_empty(), "the setting “{name}” has no value to draw");
        let value = values[self.settings().place(name, values.len())].clone();
        DRAWN.with_borrow_mut(|drawn| drawn.insert(name.to_string(), format!("{value:?}")));
        value
    }

    #[doc(hidden)]
    pub fn settings(&self) -> Settings {
        Settings(self.run_seed)
    }
}

/// Draws a run's settings, on any thread.
#[derive(Clone, Copy)]
pub struct Settings(u64);

impl Settings {
    /// Which of this many values a setting has.
    pub fn place(self, name: &str, count: usize) -> usize {
        below(draw(self.0, Purpose::Generate, &[hash_of(&name)]), count as u64) as usize
    }
}
