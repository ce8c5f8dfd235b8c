//! Keeps the first panic on a node's threads for the report, instead of printing it.

use crate::machine::Thread;
use std::cell::RefCell;
use std::panic::{self, AssertUnwindSafe, PanicHookInfo};
use std::sync::Once;

#[derive(Default)]
pub struct Panic {
    pub location: Option<String>,
    pub message: Option<String>,
}

thread_local! {
    static FIRST: RefCell<Option<Panic>> = const { RefCell::new(None) };
}

/// Runs a node's main thread. The panic of a task makes the runtime panic too, so the first one counts.
pub fn caught<T>(run: impl FnOnce() -> T) -> Result<T, Panic> {
    panic::catch_unwind(AssertUnwindSafe(run)).map_err(|_| FIRST.take().unwrap_or_default())
}

/// Call this before a node starts.
pub fn prepare() {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let other_hook = panic::take_hook();
        panic::set_hook(Box::new(move |info| match Thread::current() {
            Some(thread) => remember(&thread, info),
            None => other_hook(info),
        }));
    });
}

/// Fails the test from a node's thread, for a reason that has no place in the source.
pub fn fail(message: String) {
    if let Some(thread) = Thread::current() {
        thread.lock().news.failure.get_or_insert(Panic { location: None, message: Some(message) });
    }
}

/// Forgets a panic that the program has caught itself.
pub fn forget() {
    FIRST.take();
}

fn remember(thread: &Thread, info: &PanicHookInfo<'_>) {
    let panic = Panic {
        location: info.location().map(|it| it.to_string()),
        message: info.payload_as_str().map(String::from),
    };
    match thread.is_main() {
        true => _ = FIRST.try_with(|first| _ = first.borrow_mut().get_or_insert(panic)),
        false => _ = thread.lock().news.failure.get_or_insert(panic),
    }
}
