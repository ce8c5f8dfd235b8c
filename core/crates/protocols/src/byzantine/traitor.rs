//! What a treacherous general sends.

use super::COMMANDER;
use super::declare::Admin;
use super::general::General;
use super::hearsay::Heard;
use super::message::Order;
use crate::common::parts::traitor::{Behaviour, is_deceived};
use crate::kit::*;
use alloc::vec;

/// One instruction to a traitor. Of those that apply to a message, the latest counts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Tactic {
    /// It behaves like this towards everyone.
    Behaviour(Behaviour),
    /// It sends every possible message.
    Both,
    /// It tells one lieutenant what the user has chosen.
    Tell {
        /// The lieutenant.
        to: NodeId,
        /// Only when it relays what came along this path. An empty path stands for all of them.
        path: Vec<NodeId>,
        /// `None` sends nothing.
        order: Option<Order>,
    },
}

impl General {
    /// The tactic that a command asks for, or why it can have no effect.
    pub(super) fn tactic_for(
        &self,
        command: Admin,
        arguments: &[u64],
    ) -> Result<Tactic, &'static str> {
        let has_finished = match self.me {
            COMMANDER => self.has_commanded,
            _ => (1..self.hearsay.rounds).all(|round| self.hearsay.awaited(round).is_empty()),
        };
        if has_finished {
            return Err("has no more messages to send");
        }
        let order = match command {
            Admin::Silent => return Ok(Tactic::Behaviour(Behaviour::Silent)),
            Admin::Lies => return Ok(Tactic::Behaviour(Behaviour::Lies)),
            Admin::Equivocates => return Ok(Tactic::Behaviour(Behaviour::Equivocates)),
            Admin::Replays => return Ok(Tactic::Behaviour(Behaviour::Replays)),
            Admin::SaysBoth => return Ok(Tactic::Both),
            Admin::SaysAttack | Admin::RelaysAttack => Some(Order::Attack),
            Admin::SaysRetreat | Admin::RelaysRetreat => Some(Order::Retreat),
            Admin::SaysNothing => None,
        };
        let mut nodes = arguments.iter().map(|&node| NodeId(node as u16));
        let (to, path): (_, Vec<NodeId>) = (nodes.next().unwrap_or(self.me), nodes.collect());
        if to == COMMANDER || !self.hearsay.others(&path).any(|other| other == to) {
            return Err("sends no such message to that general");
        }
        let will_relay = self.me != COMMANDER
            && path.len() < self.hearsay.rounds
            && self.hearsay.awaited(path.len()).contains(&path);
        if !path.is_empty() && !will_relay {
            return Err("has no order left to relay that comes along that path");
        }
        Ok(Tactic::Tell { to, path, order })
    }

    /// The messages that this general sends where a loyal one would send `truth`.
    pub(super) fn orders_for(
        &self,
        receiver: NodeId,
        came_by: &[NodeId],
        truth: Option<Order>,
    ) -> Vec<Option<Order>> {
        let applies = |tactic: &&Tactic| match tactic {
            Tactic::Tell { to, path, .. } => {
                *to == receiver && (path.is_empty() || path == came_by)
            }
            _ => true,
        };
        let (attack, retreat) = (Some(Order::Attack), Some(Order::Retreat));
        match self.tactics.iter().rfind(applies) {
            None => vec![truth],
            Some(Tactic::Behaviour(Behaviour::Silent) | Tactic::Tell { order: None, .. }) => vec![],
            Some(Tactic::Tell { order, .. }) => vec![*order],
            Some(Tactic::Behaviour(Behaviour::Lies)) => vec![truth.map(Order::opposite)],
            Some(Tactic::Behaviour(Behaviour::Equivocates)) if is_deceived(receiver) => {
                vec![retreat]
            }
            Some(Tactic::Behaviour(Behaviour::Equivocates)) => vec![attack],
            Some(Tactic::Behaviour(Behaviour::Replays)) => {
                vec![self.hearsay.get(&[COMMANDER]).and_then(Heard::order).or(truth); 2]
            }
            // Silence needs no message of its own: it has the same effect as an oral "retreat", or
            // as a signed report that there is nothing to relay.
            Some(Tactic::Both) if self.config.is_signed => vec![attack, retreat, None],
            Some(Tactic::Both) => vec![attack, retreat],
        }
    }
}
