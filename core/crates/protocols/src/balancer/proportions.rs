//! The arithmetic of proportional scaling in Kubernetes' deployment controller.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::cmp::Reverse;
use happens_before_primitives::order::CompactSort;

/// How many servers each version should have when the limit of replicas plus surge changes from
/// `most_before` to `most`. The largest version comes first, and absorbs what rounding leaves over.
/// Among equals, a newer version grows first and an older one shrinks first.
pub fn proportions(
    sizes: &BTreeMap<u32, usize>,
    most_before: usize,
    most: usize,
) -> Vec<(u32, usize)> {
    let mut left = most as isize - sizes.values().sum::<usize>() as isize;
    let mut targets: Vec<(u32, usize)> =
        sizes.iter().map(|(&version, &size)| (version, size)).collect();
    let is_growing = left > 0;
    if is_growing {
        targets.reverse();
    }
    targets.order_by_key(|&(_, size)| Reverse(size));
    for (_, size) in &mut targets {
        if left == 0 {
            break;
        }
        let rounded = (2 * *size * most + most_before) / (2 * most_before);
        let change = rounded as isize - *size as isize;
        let change = if is_growing { change.min(left) } else { change.max(left) };
        *size = size.saturating_add_signed(change);
        left -= change;
    }
    if let Some((_, largest)) = targets.first_mut() {
        *largest = largest.saturating_add_signed(left);
    }
    targets
}
