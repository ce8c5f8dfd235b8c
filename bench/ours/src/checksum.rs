//! The state machine that the replication benchmarks apply their commands to.

use crate::chain;
use happens_before::machine::{Machine, Replicated};
use std::fmt::{self, Display};

/// A 16-byte command: its number, padded with zeros.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Payload(u64, u64);

impl Payload {
    /// The command with this number.
    pub fn of(number: u64) -> Payload {
        Payload(number, 0)
    }
}

impl Display for Payload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "put x {}", self.0)
    }
}

/// The answer to any command.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Applied;

impl Display for Applied {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ok")
    }
}

/// A checksum of the applied commands. The peer libraries compute the same one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Checksum {
    /// Depends on every command and on their order.
    pub digest: u64,
}

impl Machine for Checksum {
    type Command = Payload;
    type Answer = Applied;
    fn apply(&mut self, command: &Payload) -> Applied {
        self.digest = chain(self.digest, command.0);
        Applied
    }
    fn part<'a>(&self, _: &'a Payload) -> &'a str {
        ""
    }
}

impl Replicated for Checksum {
    type Logged = Payload;
    type Piece = Checksum;
    fn pieces(&self) -> impl Iterator<Item = Checksum> {
        std::iter::once(self.clone())
    }
    fn restore(&mut self, piece: &Checksum) {
        self.clone_from(piece);
    }
}
