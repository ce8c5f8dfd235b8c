//! What clients ask for, what travels between nodes, and what is stored.

use super::block::{Block, BlockId, Payment};
use super::declare::Admin;
use crate::kit::*;
use core::fmt;

/// A client has been paid with this coin, and wants to know when it can rely on that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Deposit(pub u32);

impl fmt::Display for Deposit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "deposit {}", self.0)
    }
}

/// What became of a deposit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The payment has enough confirmations.
    Confirmed,
    /// A payment of the same coin to someone else has.
    Refused,
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if *self == Outcome::Confirmed { "confirmed" } else { "refused" })
    }
}

/// The types of the clients' operations. The protocol's own checks judge the outcomes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Coins;

impl Machine for Coins {
    type Command = Deposit;
    type Answer = Outcome;

    fn apply(&mut self, _: &Deposit) -> Outcome {
        Outcome::Confirmed
    }

    fn part<'a>(&self, _: &'a Deposit) -> &'a str {
        ""
    }

    fn is_refusal(outcome: &Outcome) -> bool {
        *outcome == Outcome::Refused
    }
}

messages! {
    /// What travels between nodes.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request(RequestId, u32) = message("request", Symbol::Request, "deposit"),
        Reply(RequestId, u32, Outcome) = message("reply", Symbol::Reply, "reply"),
        Payment(Payment) = message("payment", Symbol::Pulse, "payment"),
        Block(Rc<Block>) = message("block", Symbol::Carry, "block"),
        /// Asks for the last `count` blocks of the chain that ends in `tip`.
        Fetch { tip: BlockId, count: u32 } = message("fetch", Symbol::Ask, "request for blocks"),
        /// Consecutive blocks, the oldest first.
        Branch(Vec<Rc<Block>>) = message("branch", Symbol::Stored, "several blocks"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(id, _) | Message::Reply(id, ..) => id.number,
            Message::Block(block) => block.id.height.into(),
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        let size = |block: &Rc<Block>| 80 + 16 * block.payments.len() as u32;
        match self {
            Message::Block(block) => size(block),
            Message::Branch(blocks) => blocks.iter().map(size).sum(),
            _ => 64,
        }
    }
}

/// What a miner keeps on disk.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    /// A block that it has accepted.
    Block(Rc<Block>),
    /// The command that made it a traitor.
    Traitor(Admin),
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A miner finds a proof of work.
    Mine,
    /// A client asks again.
    Retry,
}
