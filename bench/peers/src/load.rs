//! What a simulator is asked to do. `bench/ours` reads this file as well, so that all do the same.

/// µs between two rounds of a node that gossips.
pub const ROUND_US: u64 = 10_000;

/// The three others to whom one of so many nodes speaks in a round; in time, to all.
pub fn listeners(me: u64, round: u64, nodes: u64) -> [u64; 3] {
    [0, 1, 2].map(|k| (me + 1 + (3 * round + k) * 37 % (nodes - 1)) % nodes)
}

/// Datagrams of 16 bytes, each 1 to 10 ms on its way.
#[derive(Clone, Copy, Debug)]
pub enum Load {
    /// One server echoes what it gets.
    Echo {
        /// So many speak to it.
        clients: u64,
        /// Each keeps so many datagrams under way.
        window: u64,
    },
    /// In each round a node tells its `listeners` the highest number that it knows, at first its own.
    Gossip {
        /// So many take part.
        nodes: u64,
    },
}

impl Load {
    /// From the words `MESSAGES CLIENTS WINDOW` or `MESSAGES NODES`: how many messages have to
    /// arrive, and of which load.
    ///
    /// # Panics
    /// At other words.
    pub fn read(words: impl Iterator<Item = String>) -> (u64, Load) {
        let numbers: Vec<u64> = words.filter_map(|word| word.parse().ok()).collect();
        match numbers[..] {
            [messages, clients, window] => (messages, Load::Echo { clients, window }),
            [messages, nodes] => (messages, Load::Gossip { nodes }),
            _ => panic!("MESSAGES CLIENTS WINDOW, or MESSAGES NODES"),
        }
    }
}
