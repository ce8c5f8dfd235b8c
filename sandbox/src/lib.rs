//! Runs users' programs in virtual time. Natively, the WebAssembly interpreter wasmi executes them.

pub mod javascript;
mod step;
#[cfg(not(target_family = "wasm"))]
pub mod wasi;
