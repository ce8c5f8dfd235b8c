//! How things stand: how many requests the gateways have passed and refused.

use super::Limiter;
use crate::common::explain::situation::{number_of, others, service};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Limiter>) -> Situation {
    let accounts = || view.checker().accounts.iter();
    let passed = number_of(accounts().map(|it| it.passed).sum(), "request");
    let limited = others(accounts().map(|it| it.limited).sum(), ["was", "were"]);
    Situation::new(format!("the gateways have passed {passed}, and {limited} over the limit"))
        .and(service(view).summary)
}
