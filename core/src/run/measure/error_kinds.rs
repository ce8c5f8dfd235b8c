//! The kinds of data error, and the metrics that count them.

use happens_before_sim::design::{CHECKS, DATA_CHECKS, DataError, Metric};

pub fn is_stale_read(error: &DataError) -> bool {
    let [_, own_writes, staleness, ..] = DATA_CHECKS;
    error.check.is_none_or(|it| [own_writes, staleness].contains(&check_name(it)))
}

pub fn is_repeated_effect(error: &DataError) -> bool {
    let [_, _, _, at_most_once, _] = DATA_CHECKS;
    error.check.is_some_and(|it| check_name(it) == at_most_once)
}

/// Whether an update is lost, or something is sold twice.
pub fn is_race(error: &DataError) -> bool {
    error.check.is_some_and(|it| matches!(CHECKS, [.., updates, stock, _] if [*updates, *stock].contains(&check_name(it))))
}

pub fn is_disagreement(error: &DataError) -> bool {
    error.check.is_some_and(|it| CHECKS.last() == Some(&check_name(it)))
}

/// Whether a check can be judged only once a request's or a message's work has ended.
pub fn waits_for_work(check: u8) -> bool {
    let [.., processing] = DATA_CHECKS;
    [Some(&processing), CHECKS.last()].contains(&Some(&check_name(check)))
}

pub fn check_name(check: u8) -> &'static str {
    CHECKS.get(usize::from(check)).copied().unwrap_or_default()
}

/// Whether a metric counts the errors of this kind.
pub fn counts(metric: Metric, error: &DataError) -> bool {
    let is_stock =
        || matches!(CHECKS, [.., stock, _] if error.check.map(check_name) == Some(stock));
    match metric {
        Metric::StaleReads => is_stale_read(error),
        Metric::Oversold => is_stock(),
        Metric::LostUpdates => is_race(error) && !is_stock(),
        Metric::Incomplete => is_disagreement(error),
        _ => false,
    }
}
