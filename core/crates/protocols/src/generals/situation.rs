//! Summarises what each general has decided.

use super::TwoGenerals;
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<TwoGenerals>) -> Situation {
    let checker = view.checker();
    let decision = |at: usize| match (checker.has_attacked[at], checker.has_stayed[at]) {
        (true, _) => "attacks",
        (_, true) => "stays in camp",
        _ => "has not decided",
    };
    Situation::new(match (checker.has_attacked, checker.has_stayed) {
        ([true, true], _) => "both generals attack".into(),
        ([false, false], [true, true]) => "both generals stay in camp".into(),
        ([false, false], [false, false]) => "neither general has decided".into(),
        _ => format!("n1 {}, and n2 {}", decision(0), decision(1)),
    })
}
