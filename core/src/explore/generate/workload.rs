//! Draws the client operations and the administrative commands of a random scenario.

use super::{HintedProtocol, Shape, Timed, client, server};
use crate::draw::Purpose;
use crate::language::*;
use crate::rng::Rng;
use alloc::string::ToString;
use alloc::vec::Vec;

pub(super) fn client_line(
    protocol: HintedProtocol,
    rng: &mut Rng,
    number: u64,
    nodes: u64,
    every_us: u64,
) -> Kind {
    let keys = &["x", "y", "z"][..rng.between(1, 3) as usize];
    let operations =
        (0..rng.between(1, 5)).map(|_| random_operation(protocol, rng, keys)).collect();
    let at = rng.percent(30).then(|| server(rng.between(1, nodes)));
    Kind::Client { name: client(number), at, every_us: Some(every_us), operations }
}

fn random_operation(protocol: HintedProtocol, rng: &mut Rng, keys: &[&str]) -> OperationCall {
    // An omitted value becomes a fresh number. A few small values let `cas` succeed now and then.
    const FORMS: &[&[&str]] = &[
        &["put"],
        &["put", "1"],
        &["get"],
        &["get"],
        &["append"],
        &["cas", "1", "2"],
        &["cas", "2", "1"],
        &["cas", "1"],
    ];
    let words = *rng.pick(FORMS);
    let key = rng.pick(keys).to_string();
    if !protocol.hints.operation.is_empty() {
        return OperationCall { name: protocol.hints.operation.to_string(), arguments: Vec::new() };
    }
    // A register supports neither `append` nor `cas`, and no value is written to it twice.
    let words: &[&str] = match words {
        ["append"] | ["put", _] if !protocol.supports("append") => &["put"],
        ["cas", "1", ..] if protocol.supports("snapshot") => &["snapshot", "y"],
        ["cas", ..] if !protocol.supports("cas") => &["get"],
        words => words,
    };
    let values = words[1..].iter().map(ToString::to_string);
    OperationCall {
        name: words[0].to_string(),
        arguments: core::iter::once(key).chain(values).collect(),
    }
}

/// Adds a few scripted requests to the clients' regular workload.
pub(super) fn add_requests(seed: u64, shape: &Shape, timed: &mut Timed) {
    let mut rng = Rng::new(seed, Purpose::Generate, 6);
    for _ in 0..rng.between(0, 3) {
        let selector = client(rng.between(1, u64::from(shape.clients)));
        let operation = random_operation(shape.protocol, &mut rng, &["x", "y"]);
        timed.push((rng.between(1, shape.end_us), Action::Request(selector, operation)));
    }
}

/// Adds up to 30 administrative commands to some runs.
pub(super) fn add_commands(seed: u64, shape: &Shape, timed: &mut Timed) {
    let mut rng = Rng::new(seed, Purpose::Generate, 10);
    if rng.percent(60) {
        return;
    }
    for _ in 0..*rng.pick(&[1, 3, 10, 30]) {
        if let Some((selector, command)) =
            (shape.protocol.hints.command)(&mut rng, u64::from(shape.nodes))
        {
            timed.push((rng.between(1, shape.end_us), Action::Tell(selector, command)));
        }
    }
}
