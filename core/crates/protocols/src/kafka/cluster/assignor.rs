//! The strategies by which the group's leader divides the partitions among the members.

use super::LogId;
use super::log::Assignment;
use super::message::Subscription;
use crate::kit::*;

choices! {
    pub enum Assignor { Range = "range", RoundRobin = "round-robin", Sticky = "sticky" }
}

impl Assignor {
    /// Gives each partition to one member. Both lists are in order, and there is a member.
    pub(super) fn assign(self, logs: &[LogId], members: &[Subscription]) -> Assignment {
        let owners = match self {
            Assignor::Range | Assignor::RoundRobin => self.first_owners(logs, members.len()),
            Assignor::Sticky => sticky(logs, members),
        };
        logs.iter().zip(owners).map(|(log, owner)| (*log, members[owner].consumer)).collect()
    }

    /// The position of each partition's owner among members that own nothing yet.
    pub(super) fn first_owners(self, logs: &[LogId], members: usize) -> Vec<usize> {
        match self {
            Assignor::Range => range(logs, members),
            _ => (0..members).cycle().take(logs.len()).collect(),
        }
    }
}

/// Each topic is cut into consecutive ranges. The first members get the partitions that are left
/// over, and they do so in every topic.
fn range(logs: &[LogId], members: usize) -> Vec<usize> {
    let mut owners = Vec::new();
    for topic in logs.chunk_by(|a, b| a.topic == b.topic) {
        for member in 0..members {
            let share = topic.len() / members + usize::from(member < topic.len() % members);
            owners.resize(owners.len() + share, member);
        }
    }
    owners
}

/// Members keep as many of their partitions as a balanced assignment allows. Each of the other
/// partitions goes to the member that has the fewest.
fn sticky(logs: &[LogId], members: &[Subscription]) -> Vec<usize> {
    let (share, mut left_over) = (logs.len() / members.len(), logs.len() % members.len());
    let mut loads = alloc::vec![0; members.len()];
    let mut kept = Vec::new();
    for log in logs {
        // A member that has missed a generation may still claim a partition that has moved on.
        let claimants = (0..members.len()).filter(|member| members[*member].owned.contains(log));
        let keeper = claimants
            .max_by_key(|member| members[*member].generation)
            .filter(|member| loads[*member] < share + usize::from(left_over > 0));
        if let Some(member) = keeper {
            left_over -= usize::from(loads[member] == share);
            loads[member] += 1;
        }
        kept.push(keeper);
    }
    let mut least_loaded = || {
        let member = (0..loads.len()).min_by_key(|member| loads[*member]).unwrap_or(0);
        loads[member] += 1;
        member
    };
    kept.into_iter().map(|keeper| keeper.unwrap_or_else(&mut least_loaded)).collect()
}
