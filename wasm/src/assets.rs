//! Constants that the page needs before an engine has loaded. The build writes them to files.

use crate::objects::object;
use crate::protocols::DECLARATIONS;
use happens_before::picture::{signs, spacetime, style};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// What every protocol declares.
#[wasm_bindgen]
#[must_use]
pub fn declarations() -> JsValue {
    object(DECLARATIONS)
}

/// The symbols of messages and events.
#[wasm_bindgen]
#[must_use]
pub fn symbols() -> JsValue {
    object(signs())
}

/// The dimensions of the space-time diagram.
#[wasm_bindgen]
#[must_use]
pub fn spacetime_measures() -> JsValue {
    object(&spacetime::MEASURES)
}

/// The style sheet of the drawings.
#[wasm_bindgen]
#[must_use]
pub fn picture_style() -> String {
    style()
}
