//! FIFO channels over a network that delays, reorders and duplicates messages. The sender numbers
//! its messages, and the receiver holds back early ones and drops duplicates. Nothing is resent,
//! so a lost message blocks its channel for good.

use alloc::vec::Vec;

/// One process's end of its channels to and from every other process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Channels<M> {
    ends: Vec<End<M>>,
    ordered: bool,
}

/// The state of the channels to and from one peer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct End<M> {
    /// How many messages have been sent to the peer.
    sent: u64,
    /// All messages from the peer up to this sequence number have been delivered.
    taken: u64,
    /// Messages that arrived early, with their numbers. The content is `None` if already delivered.
    early: Vec<(u64, Option<M>)>,
}

impl<M: Clone> Channels<M> {
    /// Creates channels among `processes` processes. Unless `ordered`, messages are deduplicated
    /// but delivered as they arrive.
    pub fn new(processes: u16, ordered: bool) -> Channels<M> {
        let end = End { sent: 0, taken: 0, early: Vec::new() };
        Channels { ends: alloc::vec![end; usize::from(processes)], ordered }
    }

    /// Allocates the sequence number, from 1, of the next message to this process.
    pub fn next_to(&mut self, to: usize) -> u64 {
        self.ends.get_mut(to).map_or_default(|end| {
            end.sent += 1;
            end.sent
        })
    }

    /// Accepts a message. Returns those that can now be delivered, in order, with their numbers.
    pub fn take(&mut self, from: usize, number: u64, message: &M) -> Vec<(u64, M)> {
        let Some(end) = self.ends.get_mut(from) else { return Vec::new() };
        let known = end.early.iter().any(|(early, _)| *early == number);
        if number <= end.taken || known {
            return Vec::new(); // a duplicate
        }
        let mut now = Vec::new();
        let kept = if self.ordered { Some(message.clone()) } else { None };
        if !self.ordered {
            now.push((number, message.clone()));
        }
        end.early.push((number, kept));
        while let Some(at) = end.early.iter().position(|(early, _)| *early == end.taken + 1) {
            let (number, kept) = end.early.swap_remove(at);
            now.extend(kept.map(|message| (number, message)));
            end.taken += 1;
        }
        now
    }

    /// The approximate heap size in bytes.
    pub fn weight(&self) -> usize {
        size_of_val(&*self.ends)
            + self.ends.iter().map(|end| size_of_val(&*end.early)).sum::<usize>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::Purpose;
    use crate::rng::Rng;
    use crate::test_seeds::random_seeds;

    /// Every message number twice, in random order.
    fn arrivals(seed: u64, count: u64) -> Vec<u64> {
        let mut rng = Rng::new(seed, Purpose::Generate, 401);
        let mut left: Vec<u64> = (1..=count).flat_map(|n| [n, n]).collect();
        let mut order = Vec::new();
        while !left.is_empty() {
            order.push(left.swap_remove(rng.between(0, left.len() as u64 - 1) as usize));
        }
        order
    }

    #[test]
    fn whatever_the_order_of_arrival_each_is_taken_once_in_the_order_of_sending() {
        for seed in random_seeds(0..200) {
            let count = seed % 12;
            let mut channels = Channels::new(2, true);
            let order = arrivals(seed, count);
            let taken = order.iter().flat_map(|&number| channels.take(1, number, &()));
            let taken: Vec<u64> = taken.map(|(number, ())| number).collect();
            assert_eq!(taken, (1..=count).collect::<Vec<_>>());
            assert!(channels.ends.iter().all(|end| end.early.is_empty()));
        }
    }

    #[test]
    fn without_order_each_is_taken_once_as_it_comes() {
        for seed in random_seeds(0..200) {
            let mut channels = Channels::new(2, false);
            let order = arrivals(seed, 9);
            let taken = order.iter().flat_map(|&number| channels.take(1, number, &()));
            let taken: Vec<u64> = taken.map(|(number, ())| number).collect();
            let mut first = order.clone();
            let mut seen = Vec::new();
            first.retain(|number| {
                let is_new = !seen.contains(number);
                seen.push(*number);
                is_new
            });
            assert_eq!(taken, first);
        }
    }
}
