//! What the protocol declares: parameters, commands, states, events, bugs and checks.

use super::message::Kind;
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

operations! {
    pub enum Op {
        Deposit = operation("deposit", &[Argument::Value],
            "Submits a payment of the coin with this number to the client, and waits for its \
             confirmations."),
    }
}

commands! {
    /// What a miner can be told to do.
    pub enum Admin {
        Mine = command("mine", &[], "Find a block now", "The miner finds its next block at once."),
        SecretChain = command("traitor-secret-chain", &[], "Traitor: mine in secret",
            "The miner answers each payment with a secret chain that spends the same coin."),
        EasyBlocks = command("traitor-easy-blocks", &[], "Traitor: mine easy blocks",
            "The miner builds its secret chain from blocks with a quarter of the work."),
        InvalidBlocks = command("traitor-invalid-blocks", &[], "Traitor: mine invalid blocks",
            "The miner's blocks spend a spent coin again, or claim twice the reward."),
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) first_servers: FirstServers,
        pub(super) interval_us: u64 = duration(
            "block-interval", ms(500), ms(10)..=secs(3_600), Scale::MaxLatencies(8),
            "The mean time between blocks, if every miner has a power of 1."),
        pub(super) confirmations: u32 = count("confirmations", 3, 1..=30,
            "How many blocks a payment waits for, counting the one that contains it.")
            .sampled_from(&[1, 2, 3, 6]),
        pub(super) power: u64 = count("power", 1, 0..=10,
            "A miner's relative hash power. With 0, it finds a block only when told to."),
        pub(super) traitor_share: u64 = count("traitor-share", 30, 1..=90,
            "A traitor's percentage of all hash power, if the other miners have a power of 1.").percent()
            .sampled_from(&[10, 30, 45]),
        #[expect(dead_code, reason = "only chaos reads it")]
        pub(super) traitors: u16 = count("traitors", 0, 0..=3,
            "How many miners chaos may turn into traitors.").sampled_from(&[1]),
        pub(super) retries: RetryPolicy = client_timeout(secs(2)); client_tries(30),
    }
}

impl Config {
    /// How many confirmations a node really waits for.
    pub(super) fn required(&self) -> u32 {
        if self.rules.is_on(Rule::WaitForConfirmations) { self.confirmations } else { 0 }
    }
}

states! {
    pub enum State {
        Miner = state("miner", Family::Follows),
        Traitor = state("traitor", Family::Seeks).labelled(),
        Client = state("client", Family::Client),
    }
}

const BLOCK: &[Field] = &[Field::Node, Field::Index];
const COIN: &[Field] = &[Field::Node, Field::Value];

events! {
    pub enum Event {
        Mine = event("mine", BLOCK, "A miner finds a block and broadcasts it.", "Bitcoin §5"),
        Extend = event("extend", BLOCK, "A node's chain grows.", "Bitcoin §5"),
        Fork = event("fork", BLOCK, "A node keeps a rival block, but stays on its own chain.",
            "Bitcoin §5"),
        Reorganise = event("reorganise", &[Field::Node, Field::Index, Field::Value],
            "A node abandons blocks for a better chain. The value is their number.", "Bitcoin §5"),
        Fetch = event("fetch", BLOCK, "A node asks for a block's missing ancestors.", "Bitcoin §5"),
        Reject = event("reject", BLOCK, "A node rejects a block as invalid.", "Bitcoin §5"),
        Confirm = event("confirm", COIN, "A node tells a client that it has been paid.",
            "Bitcoin §11"),
        Refuse = event("refuse", COIN, "A node tells a client that its coin went elsewhere.", ""),
        Attack = event("attack", COIN, "A traitor starts a secret chain.", "Bitcoin §11"),
        Withhold = event("withhold", BLOCK, "A traitor finds a block and keeps it secret.",
            "Bitcoin §11"),
        Publish = event("publish", BLOCK, "A traitor publishes its secret chain.", "Bitcoin §11"),
        Abandon = event("abandon", COIN, "A traitor gives up its secret chain.", ""),
        Forge = event("forge", BLOCK, "A traitor broadcasts an invalid block.", ""),
    }
}

rules! {
    pub enum Rule {
        WaitForConfirmations = bug(
            "no-confirmations",
            "Wait for confirmations",
            "A node confirms a payment as soon as it sees it, before it is in any block.",
            "Bitcoin §11",
        ),
        Validate = bug(
            "no-validation",
            "Validate every block",
            "Nodes accept any block that has a proof of work.",
            "Bitcoin §5",
        ),
        CompareWork = bug(
            "length-not-work",
            "Compare chains by work",
            "Nodes follow the chain with the most blocks, however easy they were to find.",
            "Bitcoin §4",
        ),
        SameRules = bug(
            "two-rule-sets",
            "Use the same rules everywhere",
            "Even-numbered nodes run old code, which rejects blocks with more than one payment.",
            "BIP 50, the Bitcoin fork of March 2013",
        ),
    }
}

checks! {
    pub enum Invariant {
        OnlyValid = invariant("No miner overpays itself", "Block validity"),
        SpentOnce = invariant("No chain spends a coin twice", "No double spend"),
        SameRules = invariant("No valid block is rejected", "Common validity rules"),
        MostWork = invariant("Nodes follow the most work", "Fork choice"),
        Final = invariant("Confirmed payments are final", "Finality"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Nakamoto consensus",
    source: "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008",
    roles: &[NodeKind { prefix: 'n', name: "miner" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (2, 12),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    // Finality is only likely, so it is promised in no model.
    promises: &[
        Invariant::OnlyValid.promised(&[], Asynchronous),
        Invariant::SpentOnce.promised(&[], Asynchronous),
        Invariant::SameRules.promised(&[], Asynchronous),
        Invariant::MostWork.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: &[],
        live_while: "A client's node is up, and can reach a loyal miner.",
    },
    ..Declaration::minimal("nakamoto", Kind::TABLE)
};
