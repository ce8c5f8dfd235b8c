//! Keeps the message of a panic. JavaScript sees only a trap, and asks for the message afterwards.

use std::cell::Cell;
use wasm_bindgen::prelude::wasm_bindgen;

thread_local! {
    static MESSAGE: Cell<Option<String>> = const { Cell::new(None) };
}

#[wasm_bindgen(start)]
fn keep_panic_messages() {
    std::panic::set_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        let message = info.payload_as_str().unwrap_or("panic");
        let place = info.location().map(|place| format!(" ({}:{})", place.file(), place.line()));
        MESSAGE.set(Some(format!("{message}{}", place.unwrap_or_default())));
    }));
}

/// Returns the message and location of the last panic, and clears them.
#[wasm_bindgen]
#[must_use]
pub fn take_panic_message() -> Option<String> {
    MESSAGE.take()
}
