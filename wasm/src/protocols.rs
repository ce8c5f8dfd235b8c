//! The protocols that this engine can run, and those that it can read scenarios of.

use crate::diagnostics;
use happens_before::language::{Diagnostic, parse};
use happens_before::protocols::Registered;
use happens_before::run::Run;
use wasm_bindgen::JsValue;

#[cfg(feature = "first")]
pub use happens_before::protocols::DECLARATIONS;
#[cfg(not(feature = "first"))]
pub use happens_before_maelstrom::DECLARATIONS;

#[cfg(not(feature = "nodes"))]
pub static KNOWN: &[Registered] = happens_before::protocols::PROTOCOLS;
#[cfg(feature = "nodes")]
pub static KNOWN: &[Registered] = happens_before_maelstrom::PROTOCOLS;

pub fn run(text: &str) -> Result<Run, JsValue> {
    Run::among(text, KNOWN).map_err(|wrong| errors(text, wrong))
}

/// A scenario's errors, with suggestions from among all declared protocols.
pub fn errors(text: &str, in_this_build: Vec<Diagnostic>) -> JsValue {
    let mut errors = parse(text, DECLARATIONS).err().unwrap_or(in_this_build);
    // The small engine gets another protocol's scenario only in a player that has no other engine.
    if cfg!(feature = "first") {
        for error in errors.iter_mut().filter(|it| it.message.starts_with("unknown protocol")) {
            let names: Vec<&str> = DECLARATIONS.iter().map(|known| known.name).collect();
            error.hint = format!("This player was built with only: {}.", names.join(", "));
        }
    }
    diagnostics(&errors)
}
