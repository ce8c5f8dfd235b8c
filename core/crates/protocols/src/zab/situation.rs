//! How things stand: who leads, how much is committed, and whether a majority is left.

use super::Zab;
use crate::common::explain::situation::{are, leaders, no_majority, replicated_log};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Zab>) -> Situation {
    let progress = format!("{} committed", are(view.checker().committed(), "transaction"));
    let obstacle = no_majority(view.kernel(), "server");
    replicated_log(view.kernel(), &leaders(view), ["leader", "epoch"], progress, obstacle)
}
