//! Scenario lines for the protocols' random runs.

pub(crate) use crate::draw::Purpose;
pub(crate) use crate::language::{Kind, Name, Range};
pub(crate) use crate::rng::Rng;
pub(crate) use crate::world::{Pace, RandomRuns};
pub(crate) use alloc::vec::Vec;

use crate::language::Value;
use alloc::string::ToString;

pub(crate) fn exactly(us: u64) -> Range {
    Range { low: us, high: us }
}

pub(crate) fn set(name: &str, range: Range) -> Kind {
    Kind::Set { node: None, name: name.to_string(), value: Value::Duration(range) }
}

pub(crate) fn count(name: &str, value: u64) -> Kind {
    Kind::Set { node: None, name: name.to_string(), value: Value::Count(value) }
}

pub(crate) fn word(name: &str, word: &str) -> Kind {
    Kind::Set { node: None, name: name.to_string(), value: Value::Word(word.to_string()) }
}

pub(crate) fn server(number: u64) -> Name {
    Name { prefix: 'n', number: number as u16 }
}

/// Shortens a generic random run to `latencies` times the latency, with faults in all but its first
/// and last tenth.
pub(crate) fn shorten(draft: &mut crate::language::Draft, latency_us: u64, latencies: u64) {
    let end_us = latency_us * latencies;
    let chaos = draft.get("chaos").and_then(|line| line.split_once(" from "));
    if let Some(faults) = chaos.map(|(faults, _)| faults.to_string()) {
        draft.remove("chaos");
        draft.put(alloc::format!(
            "chaos {faults} from {}us until {}us",
            end_us / 10,
            end_us / 10 * 9
        ));
    }
    draft.put(alloc::format!("end {end_us}us"));
}
