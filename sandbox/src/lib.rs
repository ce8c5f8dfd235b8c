//! Runs users' programs in virtual time. Natively, the WebAssembly interpreter wasmi executes them.
//! With the feature `jit`, wasmtime also compiles them to machine code, which gives the same runs.
//!
//! This crate is internal to Happens-Before, and any release may change it. Programs use
//! `happens-before`, `happens-before-test` or `happens-before-tokio`.

pub mod javascript;
#[cfg(all(feature = "jit", not(target_family = "wasm")))]
mod jit;
mod step;
#[cfg(test)]
#[path = "../../tests/rust/test_seeds.rs"]
mod test_seeds;
#[cfg(not(target_family = "wasm"))]
pub mod wasi;

#[cfg(all(feature = "jit", not(target_family = "wasm")))]
pub use jit::Execution;
