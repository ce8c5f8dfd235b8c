//! What the protocol declares: parameters, states, events, checks and its fault model.

use super::message::Kind;
use super::{Rule, Rules};
use crate::declare::{CUT, CUT_RECEIVE, CUT_SEND};
use crate::kit::Field::{From, Index, Node, To, Value};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub rules: Rules,
        pub money: u64 = count("money", 100, 1..=1_000_000, "The opening balance of each branch."),
        pub patience: RetryPolicy = client_timeout(ms(250)); client_tries(20),
        pub first_servers: FirstServers,
    }
}

states! {
    pub enum State {
        Branch = state("branch", Family::Store),
        Recording = state("recording", Family::Seeks).labelled(),
        Client = state("client", Family::Client),
        RollingBack = state("rolling back", Family::Seeks).labelled(),
    }
}

operations! {
    pub enum Op {
        Transfer = operation("transfer", &[],
            "A branch sends a random amount of money to another branch, chosen at random."),
        Snapshot = operation("snapshot", &[], "A branch begins a snapshot of the whole bank."),
    }
}

commands! {
    pub enum Admin {
        Snapshot = command("snapshot", &[], "Take a snapshot",
            "The branch begins a snapshot of the whole bank."),
        Transfer = command(
            "transfer", &[CommandArgument::Node, CommandArgument::Number], "Send money to {n}",
            "The branch sends this amount to another branch, or its whole balance if that is less.",
        ),
        Checkpoint = command("checkpoint", &[], "Take a checkpoint",
            "The branch begins a snapshot that every branch saves to its disk."),
        Rollback = command("rollback", &[], "Roll back to the last checkpoint",
            "All branches stop, and restore the latest checkpoint that they have all saved."),
    }
}

events! {
    pub enum Event {
        Snapshot = event("snapshot", &[Node, Index], "A process begins a snapshot.", ""),
        Record = event(CUT, &[Node, From, Index, Value],
            "A process records its state and sends a marker along each channel.",
            "Chandy and Lamport 1985, §3.2"),
        Complete = event("complete", &[Node, Index, Value],
            "A process has recorded its own state and that of all its incoming channels.",
            "Chandy and Lamport 1985, §3.3"),
        Total = event("total", &[Node, Index, Value],
            "The initiator has collected all parts of the snapshot.",
            "Chandy and Lamport 1985, §3.3"),
        Transfer = event(CUT_SEND, &[Node, To, Index, Value], "A branch sends money.", ""),
        Receive = event(CUT_RECEIVE, &[Node, From, Index, Value], "A branch receives money.", ""),
        Checkpoint = event("checkpoint", &[Node, Index, Value], "A branch begins a checkpoint.", ""),
        Save = event("save", &[Node, Index, Value],
            "A branch writes its part of a checkpoint to disk.", ""),
        Finished = event("finished", &[Node, Index],
            "The branch that began a checkpoint knows that all of it is on disk.", ""),
        Rollback = event("rollback", &[Node, Index],
            "A branch stops for a rollback, and tells the others which checkpoints it has.", ""),
        Restore = event("restore", &[Node, Index, Value],
            "A branch restores its balance from a checkpoint.", ""),
        Replay = event("replay", &[Node, From, Index, Value],
            "A branch receives again a transfer that was in flight at the checkpoint.", ""),
        Recovered = event("recovered", &[Node, Index, Value],
            "A branch has completed a rollback, and goes back to work.", ""),
    }
}

checks! {
    pub enum Invariant {
        Consistent = invariant("The cut is consistent", "Consistent cut"),
        State = invariant("The recorded state really existed", "Recorded state"),
        Conserved = invariant("No money is made or lost", "Conservation"),
        NoDomino = invariant("Rollbacks keep finished checkpoints", "No domino effect"),
    }
}

const LOST: &str = "The algorithm assumes reliable channels. A lost transfer is lost money.";
const GONE: &str = "Balances are kept in memory. A branch can restart only after a checkpoint.";
const DISK: &str = "A branch exits if it cannot record on disk that it has opened.";

const BEYOND: &[UntoleratedFault] = &[
    untolerated("loss", LOST),
    untolerated("drop", LOST),
    untolerated("cut", LOST),
    untolerated("partition", LOST),
    untolerated("crash", GONE),
    untolerated("kill", GONE),
    untolerated("wipe", GONE),
    untolerated("disk fails", DISK),
    untolerated("disk full", DISK),
    untolerated("disk tears", DISK),
    untolerated("disk corrupts", DISK),
    untolerated("disk lies", DISK),
];

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Distributed snapshot",
    source: "Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed \
         Systems, ACM Transactions on Computer Systems 3(1), 1985",
    epoch: "snapshot",
    roles: &[NodeKind { prefix: 'n', name: "branch" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (2, 100),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    faults: FaultModel {
        beyond: BEYOND,
        live_while: "Every branch is up and every message arrives.",
    },
    ..Declaration::minimal("snapshot", Kind::TABLE)
};
