//! Reads the totals of an event's line, and the samples of the last line.

use super::fields::{items_or_empty, must_be, number, whole_number};
use super::{Read, Value};
use crate::measure::Measure;
use crate::recorded::measured::{REQUESTS, Series, Totals, is_total};
use alloc::vec::Vec;

pub fn totals<V: Value>(value: &V) -> Read<Totals> {
    let names = Measure::ALL.iter().filter(|it| is_total(**it)).map(|it| it.word());
    let given = names.chain([REQUESTS]).filter(|name| value.field(name).is_some());
    given.map(|name| Ok((name, number(value, name)?))).collect()
}

pub fn series<V: Value>(value: &V) -> Read<Series> {
    let samples = |name: &'static str| {
        let sample = |sample: &V| match sample.items()?.as_slice() {
            [time, value] => whole_number(time).zip(whole_number(value)),
            _ => None,
        };
        let samples: Option<Vec<_>> = items_or_empty(value, name)?.iter().map(sample).collect();
        let samples = samples.filter(|samples| samples.is_sorted_by(|a, b| a.0 < b.0));
        Ok((
            name,
            samples.ok_or_else(|| must_be(name, "pairs of a time and a value, in time order"))?,
        ))
    };
    Measure::ALL.iter().filter(|it| it.is_sampled()).map(|it| samples(it.word())).collect()
}
