//! Finds transactions without going through the whole run.

use crate::kit::*;
use core::hash::{Hash, Hasher};

/// Positions in the list of all transactions. They follow from that list, so they are not hashed.
#[derive(Clone, Debug, Default)]
pub struct Index {
    /// By client and request number, the request's latest transaction.
    latest: Vec<Chunked<Option<usize>>>,
    /// By position, the previous transaction of the same request.
    previous: Chunked<Option<usize>>,
    /// The confirmed transactions that some participant may not have applied yet.
    pub unapplied: Vec<usize>,
    /// The latest transactions whose records a participant's disk has lost.
    pub erased: Vec<usize>,
}

impl Index {
    /// Notes that the next transaction belongs to this request.
    pub fn push(&mut self, request: RequestId) {
        let (client, number) = (request.client.index(), request.number as usize);
        self.latest.resize(self.latest.len().max(client + 1), Chunked::default());
        let latest = &mut self.latest[client];
        while latest.len() <= number {
            latest.push(None);
        }
        let position = self.previous.len();
        self.previous.push(latest.get_mut(number).and_then(|it| it.replace(position)));
    }

    /// A request's transactions, newest first. It runs as a new one each time that the coordinator
    /// has lost track of it.
    pub fn attempts(&self, request: RequestId) -> impl Iterator<Item = usize> {
        let of_client = self.latest.get(request.client.index());
        let latest = of_client.and_then(|it| *it.get(request.number as usize)?);
        core::iter::successors(latest, |position| *self.previous.get(*position)?)
    }
}

impl Hash for Index {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
