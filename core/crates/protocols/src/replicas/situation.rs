//! How things stand: who the primary is, how much is committed, and whether a majority is left.

use super::Replicas;
use crate::common::explain::situation::{are, leaders, no_majority, replicated_log};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Replicas>) -> Situation {
    let progress = format!("{} committed", are(view.checker().committed(), "log entry"));
    let obstacle = no_majority(view.kernel(), "replica");
    replicated_log(view.kernel(), &leaders(view), ["primary", "term"], progress, obstacle)
}
