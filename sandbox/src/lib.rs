//! Runs users' programs in virtual time. Natively, the WebAssembly interpreter wasmi executes them.

pub mod javascript;
mod step;
#[cfg(test)]
#[path = "../../tests/rust/test_seeds.rs"]
mod test_seeds;
#[cfg(not(target_family = "wasm"))]
pub mod wasi;
