//! A binary search for lists that grow at their end.

/// Sorts by a pair of numbers; equal ones keep their order.
#[deprecated(note = "use the slice's own `sort_by_key`")]
pub fn sort_by_key<T>(items: &mut [T], key: impl Fn(&T) -> (u64, u64)) {
    items.sort_by_key(key);
}

/// The first of `len` places at which `before` is false, when it is true up to there. Looks near
/// the end first: what grows there is mostly asked for its last items.
#[cfg_attr(not(debug_assertions), inline(always))]
pub fn border(len: usize, before: &dyn Fn(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, len);
    let mut step = 1;
    while high > 0 {
        let place = high.saturating_sub(step);
        if before(place) {
            low = place + 1;
            break;
        }
        (high, step) = (place, 2 * step);
    }
    while low < high {
        let middle = usize::midpoint(low, high);
        if before(middle) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}
