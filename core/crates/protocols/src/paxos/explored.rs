//! State-space reductions for exhaustive exploration.

use super::Paxos;
use super::message::{Ballot, Record};
use crate::world::Explored;
use core::hash::{Hash, Hasher};

/// Servers are not interchangeable, because each owns different ballots and the higher one wins.
impl Explored for Paxos {
    /// Hashes only what `Server::boot` recovers: the ballot tried, the ballot promised and the
    /// accepted proposal. Whether accepting also raises the promise depends on a rule, so the
    /// promise is hashed both ways.
    fn disk<H: Hasher>(records: &mut dyn Iterator<Item = &Record>, state: &mut H) {
        let (mut tried, mut promised, mut implied_promise, mut accepted) =
            (Ballot::NONE, Ballot::NONE, Ballot::NONE, None);
        for record in records {
            match record {
                Record::Tried(ballot) => tried = *ballot,
                Record::Promised(ballot) => (promised, implied_promise) = (*ballot, *ballot),
                Record::Accepted(ballot, value) => {
                    accepted = Some((*ballot, value));
                    implied_promise = implied_promise.max(*ballot);
                }
            }
        }
        (tried, promised, implied_promise, accepted).hash(state);
    }
}
