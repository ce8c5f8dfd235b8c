//! The Byzantine generals problem, solved with oral messages, OM(m), or with signed messages,
//! SM(m). Section numbers refer to Lamport, Shostak and Pease, "The Byzantine Generals Problem"
//! (1982).

mod check;
mod declare;
mod general;
mod hearsay;
mod message;
mod picture;
mod random;
mod situation;
#[cfg(test)]
mod tests;
mod traitor;

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use declare::{Admin, Config};

/// The protocol.
pub struct ByzantineGenerals;

/// The commander is n1, and all other generals are lieutenants.
const COMMANDER: NodeId = NodeId(0);

/// A general's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The commander sends its order.
    Start,
    /// A round ends.
    Round,
}

nodes! {
    /// The commander or a lieutenant.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        General(general::General),
    }
    impl Process for Node {
        type Message = message::Message;
        type Record = traitor::Tactic;
        type Request = UnitRequest;
        type Response = Done;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for ByzantineGenerals {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names =
        Names::aliases(&["byzantine"]).related(&["bft", "byzantine-fault-tolerance", "generals"]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = nothing_at_stake,
        explain = check::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = |view, _| picture::diagram(view),
        label = |message| Some(picture::label(message)),
        adjust_random_run = random::adjust,
    }

    fn ignores_command(node: &Node, command: u8, arguments: &[u64]) -> Option<&'static str> {
        let Node::General(general) = node;
        general.tactic_for(Admin::at(command)?, arguments).err()
    }

    /// Exhaustive search fires only this timer by default. No round ends early, so the search keeps
    /// the assumption that a loyal general's messages arrive in time.
    fn election_timer() -> Option<Timer> {
        Some(Timer::Start)
    }
}

impl Explored for ByzantineGenerals {}
