//! Tests of commit wait: the rules from the paper, the effect of each bug, and random runs.

mod bugs;
mod clocks;
mod paper;
mod random;

use crate::testing::{play, violated};
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

/// Plays these lines on a fault-free network, with an uncertainty of 4 ms.
fn calm(lines: &str) -> Run {
    play(&alloc::format!(
        "protocol commit-wait\nlatency 500us\ndisk 100us\nset client-timeout 60s\n{lines}"
    ))
}

/// The duration in µs and the result of each completed operation.
fn answers(run: &Run) -> Vec<(u64, String)> {
    let history = run.world().members.history().iter();
    let of = |op: &crate::world::Operation| {
        Some((op.returned_us?.saturating_sub(op.invoked_us), op.answer.clone()))
    };
    history.filter_map(of).collect()
}
