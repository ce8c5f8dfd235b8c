//! Runs users' programs natively and in virtual time, in the WebAssembly interpreter wasmi.

pub mod javascript;
pub mod wasi;
