//! Catches panics of the code under test, and turns each into a description with its message and
//! location. Every other panic, including the harness's own, goes to the program's panic hook.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, PanicHookInfo, catch_unwind, set_hook, take_hook};
use std::sync::Once;

thread_local! {
    static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
    static LAST_PANIC: RefCell<String> = const { RefCell::new(String::new()) };
    static LOCATIONS: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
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

/// The source location of the panic with this description, if it was caught since [`forget_panics`].
pub fn panic_location(description: &str) -> Option<String> {
    LOCATIONS.with_borrow(|locations| locations.get(description).cloned())
}

/// Call this before each run.
pub fn forget_panics() {
    LOCATIONS.with_borrow_mut(BTreeMap::clear);
}

fn remember(info: &PanicHookInfo<'_>) {
    let message = info.payload_as_str().unwrap_or("without a message");
    let location = info.location().map_or(String::new(), |at| format!(" at {at}"));
    let description = format!("it panicked{location}: {message}");
    LOCATIONS.with_borrow_mut(|locations| locations.insert(description.clone(), location));
    LAST_PANIC.set(description);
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
