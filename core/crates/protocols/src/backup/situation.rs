//! Summarises the current state: who the primary is, and how many entries are acknowledged.

use super::PrimaryBackup;
use crate::common::explain::situation::{are, leaders, replicated_log};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<PrimaryBackup>) -> Situation {
    let progress = format!("{} acknowledged", are(view.checker().committed(), "log entry"));
    replicated_log(view.kernel(), &leaders(view), ["primary", "epoch"], progress, None)
}
