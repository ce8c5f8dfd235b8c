//! A custom state machine, which hands out numbered tickets, replicated by the built-in Raft.

use happens_before_test::Harness;
use happens_before_test::happens_before::kit::{
    Declaration, Operation, OperationCall, Protocol, Setup,
};
use happens_before_test::happens_before::machine::{Machine, Replicated};
use happens_before_test::happens_before::protocols::raft::{Config, Invariants, Node, Raft};

/// The last ticket given out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Tickets(u64);

impl Machine for Tickets {
    type Command = &'static str;
    type Answer = u64;
    fn apply(&mut self, _take: &&'static str) -> u64 {
        self.0 += 1;
        self.0
    }
    fn part<'a>(&self, _take: &'a &'static str) -> &'a str {
        "tickets"
    }
}

impl Replicated for Tickets {
    type Logged = Self::Command;
    type Piece = u64;
    fn pieces(&self) -> impl Iterator<Item = u64> {
        std::iter::once(self.0)
    }
    fn restore(&mut self, last: &u64) {
        self.0 = *last;
    }
}

impl Protocol for Tickets {
    type Process = Node<Tickets>;
    type Machine = Tickets;
    type Check = Invariants<Tickets>;
    const DECLARATION: &'static Declaration = &Declaration {
        name: "tickets",
        operations: &[Operation { name: "take", arguments: &[], about: "Takes the next ticket." }],
        starting_log: false,
        ..*Raft::DECLARATION
    };
    fn config(setup: &Setup) -> Config {
        Config { snapshot_every: 4, ..Raft::config(setup) }
    }
    fn request(_: &OperationCall, _: u64) -> Option<&'static str> {
        Some("take")
    }
}

fn harness() -> Harness<Tickets> {
    Harness::new("tickets").nodes(3..=5).clients(2).seeds(0..30)
}

#[test]
fn no_ticket_is_given_out_twice() {
    harness().run();
}

#[test]
fn a_snapshot_that_lacks_its_last_command_is_caught() {
    let failure =
        harness().bug("index-before-state").try_run().expect_err("a ticket would come twice");
    assert!(failure.to_string().contains("does not match the committed log"), "{failure}");
}
