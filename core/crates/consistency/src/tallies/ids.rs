//! Checks that generated IDs are unique.

use alloc::vec::Vec;

/// An ID that was issued more than once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Duplicate {
    /// The ID.
    pub id: i64,
    /// How many times it was issued.
    pub times: usize,
}

/// Returns the IDs that were issued more than once, sorted. An empty result means that all are
/// unique.
pub fn unique_ids(handed_out: &[i64]) -> Vec<Duplicate> {
    let mut sorted = handed_out.to_vec();
    sorted.sort_unstable();
    let same = sorted.chunk_by(|a, b| a == b).filter(|same| same.len() > 1);
    same.map(|same| Duplicate { id: same[0], times: same.len() }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_repeated_ids_are_reported() {
        assert_eq!(unique_ids(&[3, 1, 2]), []);
        let twice = |id, times| Duplicate { id, times };
        assert_eq!(unique_ids(&[3, 1, 3, 2, 1, 3]), [twice(1, 2), twice(3, 3)]);
    }
}
