//! Draws faults that hit individual messages.

use super::{Shape, Timed, client, distinct_pair, server};
use crate::draw::Purpose;
use crate::language::*;
use crate::rng::Rng;
use alloc::string::ToString;
use alloc::vec::Vec;

/// Drops, holds, duplicates or delays individual messages. A held message is delivered at a random
/// time.
pub(super) fn add_message_faults(
    seed: u64,
    shape: &Shape,
    kinds: &mut Vec<Kind>,
    timed: &mut Timed,
) {
    let mut rng = Rng::new(seed, Purpose::Generate, 4);
    if shape.nodes < 2 || rng.percent(50) {
        return;
    }
    for _ in 0..rng.between(1, 12) {
        let message = random_message(&mut rng, shape);
        let later_us = rng.between(0, shape.end_us);
        let fate = match rng.between(0, 3) {
            0 => Fate::Drop,
            1 => Fate::Hold,
            2 => Fate::Duplicate,
            _ => Fate::Delay(shape.election_us * rng.between(10, 800) / 100),
        };
        if fate == Fate::Hold {
            timed.push((later_us, Action::Deliver(message.clone())));
        }
        if rng.percent(60) {
            kinds.push(Kind::Fate { fate, message });
        } else {
            timed.push((later_us / 2, Action::Fate(fate, message)));
        }
    }
}

fn random_message(rng: &mut Rng, shape: &Shape) -> MessageName {
    let (a, b) = distinct_pair(rng, u64::from(shape.nodes));
    let with_client = rng.percent(20) || shape.protocol.hints.messages.is_empty();
    let requests = shape.protocol.requests();
    let client_name = client(rng.between(1, u64::from(shape.clients)));
    let (from, to, kinds): (Name, Name, &[&str]) = match with_client {
        true if rng.percent(50) => (client_name, server(a), &requests[..]),
        true => (server(a), client_name, shape.protocol.hints.replies),
        false => (server(a), server(b), shape.protocol.hints.messages),
    };
    let kind = rng.pick(kinds).to_string();
    let count = rng.small(200) as u32 + 1;
    MessageName::new(Link::new(from, to), kind, count)
}
