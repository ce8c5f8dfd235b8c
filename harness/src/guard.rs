//! Catches panics of the code under test, and turns each into a description with its message and
//! location. Every other panic, including the harness's own, goes to the program's panic hook.

use std::cell::{Cell, RefCell};
use std::panic::{AssertUnwindSafe, PanicHookInfo, catch_unwind, set_hook, take_hook};
use std::sync::Once;

thread_local! {
    static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
    static LAST_PANIC: RefCell<String> = const { RefCell::new(String::new()) };
}

/// The simulator calls processes and checkers through this function.
pub fn guard(call: &mut dyn FnMut()) -> Result<(), String> {
    caught(call)
}

/// Calls `call`, and returns the description of its panic if it panics. Calls may be nested.
pub fn caught<T>(call: impl FnOnce() -> T) -> Result<T, String> {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let previous_hook = take_hook();
        set_hook(Box::new(
            move |info| if IS_CATCHING.get() { remember(info) } else { previous_hook(info) },
        ));
    });
    let outer = IS_CATCHING.replace(true);
    // State that a panic leaves inconsistent belongs to a node that halts, or to a run that is
    // over.
    let outcome = catch_unwind(AssertUnwindSafe(call));
    IS_CATCHING.set(outer);
    outcome.map_err(|_| LAST_PANIC.take())
}

/// How the description of a panic begins.
const PANICKED: &str = "it panicked";

/// The source location in a violation's statement, if that describes a panic.
pub fn panic_location(statement: &str) -> Option<&str> {
    let (_, location) = statement.split_once(PANICKED)?;
    location.split(": ").next()
}

fn remember(info: &PanicHookInfo<'_>) {
    let message = info.payload_as_str().unwrap_or("without a message");
    let location = info.location().map_or(String::new(), |at| format!(" at {at}"));
    LAST_PANIC.set(format!("{PANICKED}{location}: {message}"));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_within_a_guarded_call_leaves_the_outer_one_guarded() {
        let outer = caught(|| {
            let inner = caught(|| panic!("first: it breaks"));
            assert!(inner.is_err_and(|message: String| message.ends_with(": first: it breaks")));
            panic!("second")
        });
        let message = outer.map(|()| String::new()).unwrap_or_else(|message| message);
        assert!(message.ends_with(": second"), "{message}");
        assert!(
            panic_location(&message).is_some_and(|location| location.contains("guard.rs:")),
            "{message}"
        );
    }
}
