//! Tests of the command, with a module for each subject. They are one binary, so it is linked once.

mod claims;
mod command;
mod common;
mod compat;
mod compat_commands;
mod compat_names;
mod compat_scenarios;
mod design;
mod faults;
mod files;
mod histories;
mod language;
mod layers;
mod maelstrom;
mod open;
mod protocol_names;
#[path = "../../tests/rust/released_scenarios.rs"]
mod released_scenarios;
mod streams;
mod verdicts;
