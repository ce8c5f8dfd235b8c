//! What the protocol declares: parameters, states, events, checks and promises.

use super::message::Kind;
use super::{Config, Rule, Rules};
use crate::kit::Field::{From, Index, Node, Term, To};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

pub(super) const PHASE_1_QUORUM: &str = "phase-1-quorum";
pub(super) const PHASE_2_QUORUM: &str = "phase-2-quorum";

config! {
    struct Parameters {
        heartbeat_us: u64 = duration(
            "heartbeat", ms(75), ms(1)..=secs(10), Scale::Heartbeat,
            "The time between a leader's heartbeats."),
        election_us: (u64, u64) = duration_range(
            "election-timeout", ms(150)..=ms(300), ms(2)..=secs(60), Scale::TimeoutRange,
            "How long a server waits to hear from a leader. Each timeout is random."),
        retry: RetryPolicy = client_timeout(ms(250)); client_tries(20),
        phase_1: u16 = count(
            PHASE_1_QUORUM, 0, 0..=100,
            "How many promises a leader needs; 0 means a majority. It is raised until it \
             intersects every phase-2 quorum."),
        phase_2: u16 = count(
            PHASE_2_QUORUM, 0, 0..=100,
            "How many acceptances are needed to choose a value; 0 means a majority."),
        by_lease: bool = choice(
            "reads", &["log", "lease"],
            "Whether reads go through the log or use the leader's lease, which relies on clocks."),
        lease_us: u64 = duration(
            "lease", ms(120), ms(1)..=secs(60), Scale::Fixed,
            "How long an acceptor that answers a heartbeat promises nothing to other servers."),
        drift_ppm: u64 = count(
            "clock-drift-bound", 10_000, 0..=2_000_000,
            "How much faster one server's clock may run than another's, in parts per million. \
             Leases rely on this bound.").parts_per_million(),
    }
}

impl Settings for Config {
    fn new(setup: &Setup) -> Config {
        let set = Parameters::new(setup);
        Config {
            rules: Rules::without(setup.rules_off),
            heartbeat_us: set.heartbeat_us,
            election_us: set.election_us,
            quorums: (set.phase_1, set.phase_2),
            by_lease: set.by_lease,
            lease_us: set.lease_us,
            drift_ppm: set.drift_ppm,
            patience: set.retry,
            first_servers: setup.first_servers.clone(),
        }
    }
}

states! {
    pub enum State {
        Follower = state("follower", Family::Follows),
        Preparing = state("preparing", Family::Seeks).labelled(),
        Leader = state("leader", Family::Leads).labelled(),
        Client = state("client", Family::Client),
    }
}

events! {
    pub enum Event {
        Prepare = event("prepare", &[Node, Term, Index],
            "A server times out without a leader, and asks for promises for all slots at once.",
            "§3"),
        Promise = event("promise", &[Node, To, Term],
            "An acceptor promises to refuse lower ballots, and reports what it has accepted.",
            "§2.2, phase 1 (b)"),
        Leader = event("leader", &[Node, Term, Index],
            "A phase-1 quorum has promised, so the server becomes the leader.", "§3"),
        StepDown = event("step-down", &[Node, Term],
            "A server gives up its ballot because it has seen a higher one.", "§2.5"),
        TakeOver = event("take-over", &[Node, Term, Index],
            "A new leader proposes again what a promise reports for a slot.", "§3, P2c"),
        NoOp = event("no-op", &[Node, Term, Index],
            "A new leader proposes a no-op for a slot in which no promise reports a value.", "§3"),
        Propose = event("propose", &[Node, Term, Index],
            "A leader gives a client's command the next slot.", "§3"),
        Chosen = event("chosen", &[Node, Term, Index],
            "A phase-2 quorum has accepted the leader's proposal, so the slot is chosen.", "§2.2"),
        Refuse = event("refuse", &[Node, From, Term],
            "An acceptor refuses because it has promised a higher ballot.", "§2.2, P1a"),
        Missing = event("missing", &[Node, To, Index],
            "A learner asks for chosen values that it lacks.", "Chandra et al. 2007, §4.2"),
        Gap = event("gap", &[Node, Term, Index],
            "A command is chosen, but it must wait for an earlier slot.", "§3"),
        LeaseRead = event("lease-read", &[Node, Term, Index],
            "A leader that holds a lease answers a read from its own state.",
            "Chandra et al. 2007, §5.2"),
        LeaseHeld = event("lease-held", &[Node, From, Term],
            "An acceptor that has granted a lease ignores another server's Prepare.",
            "Chandra et al. 2007, §5.2"),
    }
}

checks! {
    pub enum Invariant {
        /// "Only a single value is chosen", for each slot.
        Agreement = invariant("One value per slot", "Agreement"),
        /// P2b, for each slot.
        P2b = invariant("Later ballots keep the chosen value", "P2b"),
        /// A ballot has one value in each slot.
        OneProposal = invariant("One value per slot and ballot", "Distinct ballots"),
        /// A ballot has one leader.
        OneLeader = invariant("One leader per ballot", "Election safety"),
        /// P1a, including across restarts.
        Promises = invariant("Promises are kept", "P1a"),
        /// A value that a server treats as chosen is on a phase-2 quorum of synced disks.
        Durability = invariant("Chosen values are on disk", "Durability"),
        /// Every server executes the same commands, in slot order.
        StateMachine = invariant("All servers apply the same commands", "State machine safety"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

const LEASE: Given = &[("reads", "lease")];

/// Safety does not depend on timing, except that lease reads rely on clocks.
const PROMISES: &[Promise] = &[
    Invariant::Agreement.promised(&[], Asynchronous),
    Invariant::P2b.promised(&[], Asynchronous),
    Invariant::OneProposal.promised(&[], Asynchronous),
    Invariant::OneLeader.promised(&[], Asynchronous),
    Invariant::Promises.promised(&[], Asynchronous),
    Invariant::Durability.promised(&[], Asynchronous),
    Invariant::StateMachine.promised(&[], Asynchronous),
    Invariant::Linearizable.promised(&[("reads", "log")], Asynchronous),
    Invariant::Linearizable.promised(LEASE, Synchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
];

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Multi-Paxos",
    source: "Lamport, Paxos Made Simple, 2001, section 3; Chandra, Griesemer and Redstone, Paxos \
         Made Live, 2007; van Renesse and Altinbuken, Paxos Made Moderately Complex, 2015; Howard, \
         Malkhi and Spiegelman, Flexible Paxos, 2016",
    epoch: "ballot",
    rack: "Slots",
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Parameters::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: PROMISES,
    faults: FaultModel {
        beyond: &[
            untolerated(
                "wipe",
                "An acceptor that loses its disk forgets what it has promised and accepted.",
            ),
            untolerated(
                "disk lies",
                "If a disk reports a sync that it has not done, a power failure can undo a promise \
                 or an acceptance.",
            ),
            UntoleratedFault {
                fault: "drift",
                because: "Lease reads assume that clock rates differ by at most clock-drift-bound. \
                          On a slower clock, a leader trusts its lease after it has been replaced.",
                given: LEASE,
            },
            UntoleratedFault {
                fault: "suspend",
                because: "Lease reads assume that the leader's clock keeps running. After a \
                          suspension, the leader cannot tell that its lease has expired.",
                given: LEASE,
            },
        ],
        live_while: "A phase-1 and a phase-2 quorum with working disks stay up and connected for \
                     longer than an election takes, and are not held up by a leader that can send \
                     but not receive.",
    },
    ..Declaration::minimal("multipaxos", Kind::TABLE)
};
