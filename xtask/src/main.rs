//! Builds what the page needs from Rust: `cargo run -p xtask -- wasm` compiles `wasm/`, makes
//! its JavaScript and TypeScript bindings and shrinks it, into `web/generated/`, beside the
//! catalogue and the signs. Writes nowhere else and does nothing when the compiled modules are
//! the same. With `--quick` the same modules come sooner, and some are larger; with `--again` they
//! are made as they were made last.

mod data;
mod order;
mod rehearse;
mod sources;
mod streams;
mod sweep;
mod wasm;

use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let done = match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["wasm"] => wasm::build(false),
        ["wasm", "--quick"] => wasm::build(true),
        ["wasm", "--again"] => wasm::build_again(),
        ["sources"] => wasm::sources(),
        _ => Err("usage: cargo run -p xtask -- wasm [--quick|--again]|sources".into()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("xtask: {message}");
            ExitCode::FAILURE
        }
    }
}
