//! Tests of WASI nodes with the programs in `tests/programs`.

mod go_programs;
mod loading;
#[path = "../../../tests/programs/mod.rs"]
mod programs;
mod runs;
mod steps;
mod support;
