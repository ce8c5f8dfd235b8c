//! Constants that the page needs before the engine has loaded. The build writes them to files.

use crate::objects::object;
use happens_before::catalogue::CATALOGUE;
use happens_before::picture::{signs, spacetime, style};
use happens_before::protocols::DECLARATIONS;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// The scenarios that come with the page.
#[wasm_bindgen]
#[must_use]
pub fn catalogue() -> JsValue {
    object(CATALOGUE)
}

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
