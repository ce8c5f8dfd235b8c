//! The message workloads. `bench/ours` includes this file too, so every simulator runs the same.

/// µs between two gossip rounds of a node.
pub const ROUND_US: u64 = 10_000;

/// The three nodes that `me` gossips to in a round. The choice rotates through the other nodes.
pub fn listeners(me: u64, round: u64, nodes: u64) -> [u64; 3] {
    [0, 1, 2].map(|k| (me + 1 + (3 * round + k) * 37 % (nodes - 1)) % nodes)
}

/// A workload of 16-byte datagrams, each with a latency of 1 to 10 ms.
#[derive(Clone, Copy, Debug)]
pub enum Load {
    /// One server echoes what it gets.
    Echo {
        /// The number of clients.
        clients: u64,
        /// The number of datagrams that each client keeps in flight.
        window: u64,
    },
    /// In each round, a node sends its `listeners` the highest node number that it has seen.
    Gossip {
        /// The number of nodes.
        nodes: u64,
    },
}

impl Load {
    /// Parses `MESSAGES CLIENTS WINDOW` or `MESSAGES NODES` into the number of messages to deliver
    /// and the load.
    ///
    /// # Panics
    /// On any other arguments.
    pub fn read(words: impl Iterator<Item = String>) -> (u64, Load) {
        let numbers: Vec<u64> = words.filter_map(|word| word.parse().ok()).collect();
        match numbers[..] {
            [messages, clients, window] => (messages, Load::Echo { clients, window }),
            [messages, nodes] => (messages, Load::Gossip { nodes }),
            _ => panic!("MESSAGES CLIENTS WINDOW, or MESSAGES NODES"),
        }
    }
}
