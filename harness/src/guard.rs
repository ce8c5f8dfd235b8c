//! Catches panics of the code under test, and turns each into a description with its message and
//! location. Every other panic, including the harness's own, goes to the program's panic hook.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::panic::{
    AssertUnwindSafe, PanicHookInfo, catch_unwind, resume_unwind, set_hook, take_hook,
};
use std::sync::Once;

thread_local! {
    static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
    static LAST_PANIC: RefCell<String> = const { RefCell::new(String::new()) };
    static STUCK: RefCell<Option<String>> = const { RefCell::new(None) };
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

/// Whether the panic with this description happened in the source of the simulator or the harness.
pub fn is_our_panic(description: &str) -> bool {
    description.strip_prefix("it panicked at ").is_some_and(|place| is_our_source(place, file!()))
}

/// Our crates are beside each other, in a checkout or in a registry's folder. `own` is this file's path.
fn is_our_source(path: &str, own: &str) -> bool {
    let [path, own] = [path, own].map(|it| it.replace('\\', "/"));
    match (own.strip_suffix("harness/src/guard.rs"), own.rsplit_once("happens-before-test-")) {
        (Some(root), _) => path.strip_prefix(root).is_some_and(|file| {
            ["core/src/", "core/crates/", "harness/src/"].iter().any(|it| file.starts_with(it))
        }),
        (_, Some((registry, _))) => path.starts_with(&format!("{registry}happens-before-")),
        _ => false,
    }
}

/// The words for [such a panic](is_our_panic), which follow "because".
pub fn our_fault(description: &str) -> String {
    format!(
        "Happens-Before itself {}. That is no verdict on your code. Please report it, with this scenario.",
        description.trim_start_matches("it ")
    )
}

/// Call this before each run.
pub fn forget_panics() {
    LOCATIONS.with_borrow_mut(BTreeMap::clear);
    STUCK.take();
}

/// Ends the run, because a node's code does not return. Each replay would wait as long, so this failure is
/// neither shrunk nor recorded.
pub fn give_up(statement: String) -> ! {
    STUCK.set(Some(statement));
    resume_panic(None, Some("it is stuck"))
}

/// Whether the current run has been [given up](give_up).
pub fn has_given_up() -> bool {
    STUCK.with_borrow(Option::is_some)
}

/// The statement of [`give_up`], if the run has ended in that way.
pub fn take_stuck() -> Option<String> {
    STUCK.take()
}

fn remember(info: &PanicHookInfo<'_>) {
    describe(info.location().map(|it| it.to_string()), info.payload_as_str());
}

/// Goes on with a panic of a node's code that has happened on another thread, so that the report has
/// its own location.
pub fn resume_panic(location: Option<String>, message: Option<&str>) -> ! {
    describe(location, message);
    resume_unwind(Box::new(LAST_PANIC.with_borrow(String::clone)))
}

fn describe(location: Option<String>, message: Option<&str>) {
    let message = message.unwrap_or("without a message");
    let location = location.map_or_default(|at| format!(" at {at}"));
    let description = format!("it panicked{location}: {message}");
    LOCATIONS.with_borrow_mut(|locations| locations.insert(description.clone(), location));
    LAST_PANIC.set(description);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn our_source_is_told_from_that_of_users_wherever_cargo_keeps_it() {
        for (own, ours, theirs) in [
            ("harness/src/guard.rs", "core/crates/sim/src/kernel/clock.rs", "harness/tests/a.rs"),
            ("/git/hb/harness/src/guard.rs", "/git/hb/core/src/run/mod.rs", "core/src/lib.rs"),
            (r"C:\hb\harness\src\guard.rs", r"C:\hb\harness\src\play.rs", r"C:\app\src\lib.rs"),
            (
                "/crates/happens-before-test-0.2.2/src/guard.rs",
                "/crates/happens-before-sim-0.2.2/src/lib.rs",
                "/crates/raft-0.7.0/src/lib.rs",
            ),
        ] {
            assert!(is_our_source(ours, own) && !is_our_source(theirs, own), "{own}");
        }
        let message = caught(|| panic!("here")).map_or_else(|it| it, |()| String::new());
        assert!(is_our_panic(&message), "{message}");
    }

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
