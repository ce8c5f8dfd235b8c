//! Finds the append that a string holds more often than it was made.

use alloc::collections::BTreeMap;
use core::ops::Bound;

/// The index of a piece that `value` has more often than `pieces` does. A value is one of the
/// strings that were `written`, or nothing, followed by appended pieces.
///
/// There is none if the value can be split without such a piece, or cannot be split at all. Nor is
/// there one if a piece begins with another, because the value may then split in several ways.
pub fn doubled_append(value: &str, written: &[&str], pieces: &[&str]) -> Option<usize> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for piece in pieces.iter().filter(|it| !it.is_empty()) {
        *counts.entry(piece).or_default() += 1;
    }
    if counts.keys().zip(counts.keys().skip(1)).any(|(piece, next)| next.starts_with(piece)) {
        return None;
    }
    let mut doubled = None;
    for rest in written.iter().filter_map(|it| value.strip_prefix(it)).chain([value]) {
        match split(rest, &counts) {
            Split::Impossible => {}
            Split::Valid => return None,
            Split::Repeats(piece) => doubled = doubled.or(Some(piece)),
        }
    }
    pieces.iter().position(|piece| Some(*piece) == doubled)
}

enum Split<'a> {
    Impossible,
    Valid,
    Repeats(&'a str),
}

fn split<'a>(mut rest: &str, counts: &BTreeMap<&'a str, usize>) -> Split<'a> {
    let (mut used, mut repeated) = (BTreeMap::new(), None);
    while !rest.is_empty() {
        let mut earlier = counts.range::<str, _>((Bound::Unbounded, Bound::Included(rest)));
        let Some((&piece, &count)) = earlier.next_back().filter(|it| rest.starts_with(it.0)) else {
            return Split::Impossible;
        };
        let times: &mut usize = used.entry(piece).or_default();
        *times += 1;
        repeated = repeated.or((*times > count).then_some(piece));
        rest = &rest[piece.len()..];
    }
    repeated.map_or(Split::Valid, Split::Repeats)
}

#[cfg(test)]
mod tests {
    use super::doubled_append;

    #[test]
    fn only_a_piece_that_is_certainly_repeated_is_named() {
        let pieces = ["1_", "3_", "13_"];
        assert_eq!(doubled_append("1_3_3_", &[], &pieces), Some(1));
        assert_eq!(doubled_append("x13_1_13_", &["x"], &pieces), Some(2));
        assert_eq!(doubled_append("13_3_", &[], &pieces), None);
        assert_eq!(doubled_append("3_3_", &["3_"], &pieces), None);
        assert_eq!(doubled_append("3_3_", &[], &["3_", "3_"]), None);
        assert_eq!(doubled_append("3_3_?", &[], &pieces), None);
        assert_eq!(doubled_append("1212", &[], &["1", "2", "12"]), None);
    }
}
