//! Round numbers for axes.

/// Rounds up to 1, 2, 5, 10, 20 and so on.
pub(super) fn round_up(value: u64) -> u64 {
    next_of(value, &[10, 20, 50, 100])
}

/// A round maximum for an axis that must reach `value`. Half of it is round too.
pub(super) fn top(value: u64) -> u64 {
    next_of(value.max(2), &[10, 12, 16, 20, 30, 40, 50, 60, 80, 100])
}

/// Rounds up to a power of ten times one of the factors in `tenths`, where 25 means 2.5.
fn next_of(value: u64, tenths: &[u128]) -> u64 {
    let decade = 10u128.pow(value.max(1).ilog10());
    let mut steps = tenths.iter().map(|tenths| decade * tenths / 10);
    steps.find(|&step| step >= value.into()).and_then(|it| it.try_into().ok()).unwrap_or(value)
}
