//! What the protocol declares: parameters, states, events, commands, bugs, checks and promises.

use super::message::{Kind, Order};
use crate::common::parts::traitor::Behaviour;
use crate::kit::Field::{From, Index, Node, To};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) traitors: u16 = count("traitors", 1, 0..=3,
            "How many traitors the generals prepare for. This is the m of OM(m) and SM(m), which \
             take m + 1 rounds."),
        pub(super) is_signed: bool = choice("messages", &["oral", "signed"],
            "Whether a general can alter an order that it relays without being detected."),
        pub(super) order: Order = choice("order", Order::TABLE, "The commander's order."),
        pub(super) start_us: u64 = duration(
            "start", ms(100), ms(1)..=secs(60), Scale::MaxLatencies(2),
            "When the commander sends its order."),
        pub(super) round_us: u64 = duration(
            "round", ms(100), ms(1)..=secs(60), Scale::MaxLatencies(2),
            "How long a round lasts. It must be longer than any message takes."),
    }
}

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        AllRounds = bug(
            "one-round-less",
            "Use m + 1 rounds",
            "The generals stop after m rounds, so nobody can compare the lies of the last round.",
            "§7: any solution for m traitors needs m + 1 rounds",
        ),
        Recursion = bug(
            "flat-majority",
            "Take a majority at each level",
            "A lieutenant counts everything that it has heard in one vote, so a traitor that \
             relays many orders gets many votes.",
            "§3, step 3 of OM(m)",
        ),
        CommonDefault = bug(
            "no-default",
            "Retreat on a tie",
            "On a tie, each lieutenant follows the order that it received itself.",
            "§3: without a majority, the value is RETREAT",
        ),
        VerifySignatures = bug(
            "forgeable",
            "Verify the signatures",
            "Lieutenants do not verify signatures, so a traitor can alter a signed order.",
            "§4, assumption A4",
        ),
    }
}

states! {
    pub enum State {
        Waiting = state("lieutenant", Family::Follows),
        Commander = state("commander", Family::Leads).labelled(),
    }
}

events! {
    pub enum Event {
        Command = event("command", &[Node], "The commander sends its order.", "§3 and §4, step 1"),
        Relay = event("relay", &[Node, From, Index],
            "A lieutenant tells the others what it has heard in a round.", "§3 and §4, step 2"),
        Missing = event("missing", &[Node, From, Index],
            "A round ends, and a message has not arrived.", "§3, assumption A3; §6"),
        Late = event("late", &[Node, From, Index],
            "A lieutenant ignores a message that arrives after its round has ended.", "§6"),
        Forgery = event("forgery", &[Node, From, Index],
            "A lieutenant discards an order that does not match its signatures.",
            "§4, assumption A4"),
        Attack = event("attack", &[Node], "A loyal lieutenant decides to attack.",
            "§3 and §4, step 3"),
        Retreat = event("retreat", &[Node], "A loyal lieutenant decides to retreat.",
            "§3 and §4, step 3"),
        Betray = event("betray", &[Node], "A general becomes a traitor.", ""),
        Lie = event("lie", &[Node, To, Index],
            "A traitor sends something other than what a loyal general would.", ""),
    }
}

commands! {
    pub enum Admin {
        SaysAttack = command("traitor-says-attack", &[CommandArgument::Node],
            "Traitor: say “attack” to {n}", "Every message to that lieutenant says “attack”."),
        SaysRetreat = command("traitor-says-retreat", &[CommandArgument::Node],
            "Traitor: say “retreat” to {n}", "Every message to that lieutenant says “retreat”."),
        SaysNothing = command("traitor-says-nothing", &[CommandArgument::Node],
            "Traitor: say nothing to {n}", "The general sends nothing to that lieutenant."),
        RelaysAttack = command("traitor-relays-attack", &[CommandArgument::Nodes], "",
            "One relayed message says “attack”. Name its receiver, and then the path by which the \
             order reached the traitor, starting with n1."),
        RelaysRetreat = command("traitor-relays-retreat", &[CommandArgument::Nodes], "",
            "One relayed message says “retreat”. Name its receiver, and then the path by which the \
             order reached the traitor, starting with n1."),
        Silent = Behaviour::Silent.command("The general sends nothing."),
        Lies = Behaviour::Lies.command("The general always sends the opposite order."),
        Equivocates = Behaviour::Equivocates.command(
            "The general says “retreat” to even-numbered nodes, and “attack” to the others."),
        Replays = Behaviour::Replays.command(
            "The general repeats the commander's order in every round, and sends it twice."),
        SaysBoth = command("traitor-says-both", &[], "Traitor: send both orders",
            "The general sends every possible message, and the first to arrive counts. Exhaustive \
             search then tries every lie."),
    }
}

checks! {
    pub enum Invariant {
        Agreement = invariant("Loyal lieutenants agree", "IC1"),
        Obedience = invariant("A loyal commander is obeyed", "IC2"),
    }
}

const fn late(fault: &'static str) -> UntoleratedFault {
    untolerated(fault, "A general whose message misses its round counts as one more traitor.")
}

const fn down(fault: &'static str) -> UntoleratedFault {
    untolerated(fault, "A general that goes down counts as one more traitor.")
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Byzantine generals",
    source: "Lamport, Shostak and Pease, The Byzantine Generals Problem, 1982",
    roles: &[NodeKind { prefix: 'n', name: "general" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (2, 10),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    // Both conditions also need at most m traitors and, with oral messages, more than 3m generals.
    promises: &[
        Invariant::Agreement.promised(&[], Synchronous),
        Invariant::Obedience.promised(&[], Synchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: &[
            late("loss"),
            late("drop"),
            late("hold"),
            late("delay"),
            late("cut"),
            late("partition"),
            late("clog"),
            late("latency"),
            late("reorder"),
            late("bandwidth"),
            late("pause"),
            late("suspend"),
            late("slow"),
            late("drift"),
            down("crash"),
            down("kill"),
            down("wipe"),
            down("disk tears"),
        ],
        live_while: "A lieutenant that keeps running always decides by the end of the last round.",
    },
    ..Declaration::minimal("byzantine-generals", Kind::TABLE)
};
