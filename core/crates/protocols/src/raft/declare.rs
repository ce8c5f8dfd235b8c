//! What Raft declares: parameters, states, messages, events, commands, checks and promises.

use super::{ReadMode, Rule, Rules};
use crate::common::parts::traitor::Behaviour;
use crate::kit::Field::{From, Index, Node, Term, To};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        /// Which rules are on.
        pub rules: Rules,
        /// For each client, the server that it contacts first.
        pub first_servers: FirstServers,
        pub heartbeat_us: u64 = duration("heartbeat", ms(75), ms(1)..=secs(10), Scale::Heartbeat,
            "The time between a leader's heartbeats."),
        pub election_us: (u64, u64) = duration_range(
            "election-timeout", ms(150)..=ms(300), ms(2)..=secs(60), Scale::TimeoutRange,
            "How long a follower waits for a leader. Each timeout is drawn from this range."),
        pub patience: RetryPolicy =
            client_timeout(ms(250))
                .about("How long a client waits before it asks the next server.");
            client_tries(20),
        pub no_op: bool = switch("no-op",
            "Whether a leader begins its term with a no-op entry, to learn what is committed."),
        pub members: u16 = count("members", 0, 0..=1_000,
            "How many servers, counting from n1, are members at the start. 0 means all of them."),
        pub pre_vote: bool = switch("pre-vote",
            "Whether a server asks if it could win before it starts an election, so that a server \
             that cannot win never raises its term (dissertation §9.6)."),
        pub check_quorum: bool = switch("check-quorum",
            "Whether a leader steps down after an election timeout without hearing from a majority \
             (dissertation §6.2), and a server that hears from a leader ignores candidates \
             (§4.2.3). The second rule alone would keep a leader that no server can reach."),
        pub reads: ReadMode = choice("reads", ReadMode::TABLE,
            "How reads are answered: through the log, by a read index that a round of heartbeats \
             confirms (dissertation §6.4), or by a lease (§6.4.1), which implies check-quorum and \
             relies on the clocks."),
        pub drift_ppm: u64 = count("clock-drift-bound", 10_000, 0..=1_000_000,
            "How much faster one server's clock may run than another's, in parts per million. \
             Leases rely on this bound (dissertation §6.4.1).").parts_per_million(),
        pub batch: u64 = count("batch", 64, 1..=1_000,
            "The most entries in one AppendEntries (dissertation §10.2.2)."),
        pub in_flight: u64 = count("in-flight", 256, 1..=10_000,
            "The most unacknowledged entries that a leader sends to one follower. Later entries \
             wait and are sent in one batch (dissertation §10.2.2)."),
        pub snapshot_every: u64 = count("snapshot-every", 0, 0..=1_000_000,
            "A server takes a snapshot after applying this many entries. With 0, it takes one only \
             on command."),
        pub snapshot_chunk: usize = count("snapshot-chunk", 16, 1..=1_000_000,
            "How many keys and sessions of a snapshot are sent in one message."),
        pub gather: u64 = count("gather", 1, 1..=1_000,
            "While entries are in flight to a follower, new ones wait until there are this many \
             (Nagle's algorithm). That saves messages but delays replies. With 1, each entry is \
             sent at once."),
    }
}

states! {
    pub enum State {
        Follower = state("follower", Family::Follows),
        Candidate = state("candidate", Family::Seeks).labelled(),
        Leader = state("leader", Family::Leads).labelled(),
        Client = state("client", Family::Client),
        PreCandidate = state("pre-candidate", Family::Seeks).labelled(),
        Learner = state("learner", Family::Learns).labelled(),
        Outside = state("outside", Family::Learns).labelled(),
    }
}

message_kinds! {
    pub enum Kind {
        VoteRequest = message("vote-request", Symbol::Ask, "RequestVote"),
        VoteGranted = message("vote-granted", Symbol::Grant, "granted"),
        VoteRefused = message("vote-refused", Symbol::Refuse, "refused"),
        Append = message("append", Symbol::Carry, "entry"),
        Stored = message("stored", Symbol::Stored, "ack"),
        Refused = message("refused", Symbol::Refuse, "refused"),
        Heartbeat = message("heartbeat", Symbol::Pulse, "heartbeat"),
        Beat = message("beat", Symbol::Pulse, "heartbeat"),
        Request = message("request", Symbol::Request, "request"),
        Reply = message("reply", Symbol::Reply, "reply"),
        Redirect = message("redirect", Symbol::Refuse, "refused"),
        PreVoteRequest = message("pre-vote-request", Symbol::Ask, "RequestVote"),
        PreVoteGranted = message("pre-vote-granted", Symbol::Grant, "granted"),
        PreVoteRefused = message("pre-vote-refused", Symbol::Refuse, "refused"),
        TimeoutNow = message("timeout-now", Symbol::Request, "request"),
        Snapshot = message("snapshot", Symbol::Carry, "snapshot"),
        Received = message("received", Symbol::Pulse, "received"),
        Installed = message("installed", Symbol::Stored, "ack"),
    }
}

events! {
    pub enum Event {
        Election = event("election", &[Node, Term],
            "A server starts an election, because its election timeout has passed or the leader \
             told it to take over.",
            "§5.2; dissertation §3.10"),
        Vote = event("vote", &[Node, To, Term],
            "A server grants its one vote of the term to a candidate whose log is at least as up \
             to date as its own.",
            "§5.2, §5.4.1"),
        Leader = event("leader", &[Node, Term, Index],
            "A candidate has a majority of the votes and becomes leader.", "§5.2"),
        StepDown = event("step-down", &[Node, Term],
            "A leader steps down: it saw a higher term, lost its majority or is no longer a \
             voter.",
            "§5.1; dissertation §4.2.2, §6.2"),
        Append = event("append", &[Node, Term, Index],
            "A leader adds a client's command to its log.", "§5.3"),
        Truncate = event("truncate", &[Node, Term, Index],
            "A follower truncates its log where it conflicts with the leader's.", "§5.3"),
        Commit = event("commit", &[Node, Term, Index],
            "A majority has stored an entry from the leader's term, so the leader commits it and \
             every entry before it.", "§5.3, §5.4.2"),
        Refuse = event("refuse", &[Node, From, Term, Index],
            "A follower rejects an AppendEntries, because its log does not match the leader's just \
             before the new entries.", "§5.3"),
        PreVote = event("pre-vote", &[Node, Term],
            "A server's election timeout has passed, so it asks whether it could win.",
            "dissertation §9.6"),
        Ignore = event("ignore", &[Node, From, Term],
            "A server ignores a vote request, because it leads or may have heard from a leader \
             within the election timeout.",
            "dissertation §4.2.3"),
        NoQuorum = event("no-quorum", &[Node, Term],
            "A leader has not heard from a majority for an election timeout, so it steps down.",
            "dissertation §6.2"),
        Read = event("read", &[Node, Term, Index],
            "A leader answers a read from its own state.", "dissertation §6.4"),
        Transfer = event("transfer", &[Node, To, Term],
            "A leader stops taking commands and brings its successor's log up to date.",
            "dissertation §3.10"),
        TimeoutNow = event("timeout-now", &[Node, To, Term],
            "A leader tells its successor, whose log is complete, to start an election.",
            "dissertation §3.10"),
        Abort = event("abort", &[Node, To, Term],
            "The successor has not taken over within an election timeout, so the leader carries \
             on.",
            "dissertation §3.10"),
        Snapshot = event("snapshot", &[Node, Term, Index],
            "A server saves its state and discards the log up to that index.",
            "§7; dissertation §5.1"),
        SendSnapshot = event("send-snapshot", &[Node, To, Term, Index],
            "A follower needs entries that the leader has discarded, so it gets a snapshot.",
            "§7; dissertation §5.1"),
        Install = event("install", &[Node, From, Term, Index],
            "A follower replaces its state with the leader's snapshot.", "§7, figure 13"),
        CatchUp = event("catch-up", &[Node, To, Term, Index],
            "The leader sends its log to a new server before making it a member.",
            "dissertation §4.2.1"),
        Change = event("change", &[Node, Term, Index],
            "A leader appends a configuration, which takes effect at once.", "dissertation §4.1"),
        Joint = event("joint", &[Node, Term, Index],
            "A leader appends a joint configuration, which needs a majority of both the old and \
             the new members.",
            "§6; dissertation §4.3"),
        Leave = event("leave", &[Node, Term, Index],
            "A leader steps down, because it has committed a configuration in which it has no \
             vote.",
            "§6; dissertation §4.2.2"),
        Busy = event("busy", &[Node, Term, Index],
            "A leader refuses a membership change while another change or a transfer is under \
             way.",
            "dissertation §3.10, §4.1"),
        GiveUpChange = event("give-up-change", &[Node, Term, Index],
            "A leader abandons a membership change, because a new server has not caught up or no \
             entry from the leader's term has been committed.",
            "dissertation §4.2.1"),
    }
}

commands! {
    pub enum Admin {
        Transfer = command("transfer", &[CommandArgument::Node], "Transfer leadership to {n}",
            "The leader transfers its leadership to that server (dissertation §3.10)."),
        Snapshot = command("snapshot", &[], "Take a snapshot",
            "The server saves its state and discards the log entries that it has applied."),
        Add = command("add", &[CommandArgument::Node], "Add {n}",
            "The leader brings that server up to date and makes it a voting member (dissertation \
             §4.2.1)."),
        Remove = command("remove", &[CommandArgument::Node], "Remove {n}",
            "The leader removes that server from the cluster (dissertation §4.2.2). The server may \
             never find out and keep asking for votes, but with check-quorum the others ignore \
             it."),
        Learner = command("learner", &[CommandArgument::Node], "Add {n} as a learner",
            "The leader sends that server the log, but gives it no vote (dissertation §4.2.1)."),
        Members = command("members", &[CommandArgument::Nodes], "",
            "The leader switches to these voters by joint consensus (dissertation §4.3)."),
        Lies = Behaviour::Lies.command(
            "Until it restarts, the server alters the values that clients write if it leads, and \
             otherwise makes up answers. Raft does not tolerate this."),
    }
}

checks! {
    pub enum Invariant {
        ElectionSafety = invariant("One leader per term", "Election safety"),
        LeaderAppendOnly = invariant("A leader never rewrites its log", "Leader append-only"),
        LogMatching = invariant("Same index, same term: same log", "Log matching"),
        LeaderCompleteness = invariant("Committed entries survive", "Leader completeness"),
        StateMachineSafety = invariant("All servers apply the same commands", "State machine safety"),
        Durability = invariant("Acknowledged writes are on disk", "Durability"),
        Monotonic = invariant("Running servers never lower a term or index", "Monotonic state"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Raft",
    version: 2,
    source: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm \
             (extended version), 2014",
    epoch: "term",
    rack: "Logs",
    nodes: (1, 1_000),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    // Safety does not depend on timing (§5.6), except that leases do (dissertation §6.4.1).
    promises: &[
        Invariant::ElectionSafety.promised(&[], Asynchronous),
        Invariant::LeaderAppendOnly.promised(&[], Asynchronous),
        Invariant::LogMatching.promised(&[], Asynchronous),
        Invariant::LeaderCompleteness.promised(&[], Asynchronous),
        Invariant::StateMachineSafety.promised(&[], Asynchronous),
        Invariant::Durability.promised(&[], Asynchronous),
        Invariant::Monotonic.promised(&[], Asynchronous),
        Invariant::Linearizable.promised(&[("reads", "log")], Asynchronous),
        Invariant::Linearizable.promised(&[("reads", "index")], Asynchronous),
        Invariant::Linearizable.promised(&[("reads", "lease")], Synchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    starting_log: true,
    faults: FaultModel {
        beyond: &[
            untolerated(
                "wipe",
                "A server that loses its disk can vote twice in a term, and it loses entries that \
                 it has acknowledged.",
            ),
            untolerated(
                "disk lies",
                "If a disk reports a sync that it has not done, a power failure can erase entries \
                 that the server has acknowledged.",
            ),
            UntoleratedFault {
                fault: "drift",
                because: "Lease reads assume that clock rates differ by at most clock-drift-bound. \
                          On a slower clock, a leader trusts its lease after it has been replaced.",
                given: &[("reads", "lease")],
            },
            UntoleratedFault {
                fault: "suspend",
                because: "Lease reads assume that the leader's clock keeps running. After a \
                          suspension, the leader cannot tell that its lease has expired.",
                given: &[("reads", "lease")],
            },
        ],
        live_while: "A majority with working disks stays up and connected for longer than an \
                     election takes. Without check-quorum, it must also be free of two \
                     disruptions: a leader that can send but not receive, and a removed server \
                     that keeps asking for votes.",
    },
    ..Declaration::minimal("raft", Kind::TABLE)
};
