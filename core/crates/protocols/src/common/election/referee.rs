//! Judges an election in which the highest ID should win, from what each node believes.

use crate::kit::*;
use alloc::{format, vec};

/// A node's ID, and the node that it believes to be the leader.
#[derive(Clone, Copy)]
pub(crate) struct Belief {
    pub id: u64,
    pub leader: Option<NodeId>,
}

/// How long a correct protocol may take in a synchronous system.
#[derive(Clone, Copy, Default)]
pub(crate) struct Limits {
    /// The time for an old leader to learn that it has been replaced.
    pub handover_us: u64,
    /// The time for all nodes to learn the leader, after the last crash or restart.
    pub settle_us: u64,
}

#[derive(Clone, Copy)]
struct Member {
    belief: Belief,
    up_since_us: u64,
    /// When it began its latest election.
    started_us: Option<u64>,
    leads_since_us: Option<u64>,
}

#[derive(Clone)]
pub(crate) struct Referee {
    /// `None` while a node is down.
    members: Vec<Option<Member>>,
    /// Since when some node has not known the rightful leader. A crash or restart resets it.
    unsettled_since_us: Option<u64>,
    /// The largest limits that any node's settings require.
    limits: Limits,
    /// How often a node has become the leader, and how often it won an election to do so.
    leaders: u64,
    wins: u64,
    /// How many messages of each kind have been sent.
    pub sent: [u64; 4],
}

impl Referee {
    pub fn new(servers: u16) -> Referee {
        Referee {
            members: vec![None; servers.into()],
            unsettled_since_us: None,
            limits: Limits::default(),
            leaders: 0,
            wins: 0,
            sent: [0; 4],
        }
    }

    /// Extends the limits to those that one node's settings need.
    pub fn allow(&mut self, limits: Limits) {
        self.limits.handover_us = self.limits.handover_us.max(limits.handover_us);
        self.limits.settle_us = self.limits.settle_us.max(limits.settle_us);
    }

    /// A node has crashed or restarted.
    pub fn forget(&mut self, node: NodeId) {
        if let Some(member) = self.members.get_mut(node.index()) {
            *member = None;
            self.unsettled_since_us = None;
        }
    }

    /// Judges the three [`CHECKS`](super::CHECKS) after a step of this node, in which it may have
    /// begun an election.
    pub fn judge(
        &mut self,
        node: NodeId,
        belief: Belief,
        has_started: bool,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        // This step may end an overlap that has already lasted too long.
        let overlap = self.two_leaders(kernel.now_us);
        self.note(node, belief, has_started, kernel.now_us);
        found.extend(overlap.or_else(|| self.two_leaders(kernel.now_us)));
        found.extend(self.wrong_winner(node, kernel));
        found.extend(self.uninformed(kernel));
    }

    /// The verdict so far for one of the three [`CHECKS`](super::CHECKS).
    pub fn judgement(&self, check: u8, kernel: &Kernel) -> Judgement {
        match check {
            0 => {
                let mut leaders = self.live().filter(|(_, it)| it.leads_since_us.is_some());
                let (Some((a, _)), Some((b, _))) = (leaders.next(), leaders.next()) else {
                    return match self.leaders {
                        0 => Judgement::not_judged("no leaders so far"),
                        count => Judgement::of(count, "leader", "successive leaders"),
                    };
                };
                Judgement::TooEarly(format!("{} and {} both lead", server_name(a), server_name(b)))
            }
            1 if self.wins == 0 => Judgement::not_judged("no node has won an election"),
            1 => Judgement::of(self.wins, "election", "elections"),
            _ => match self.mistaken(kernel) {
                Some((node, _)) => {
                    Judgement::TooEarly(format!("{} does not know who leads", server_name(node)))
                }
                None => match self.live().filter(|(node, _)| kernel.node(*node).ready()).count() {
                    0 => Judgement::not_judged("no node is running"),
                    running => Judgement::of(running as u64, "running node", "running nodes"),
                },
            },
        }
    }

    fn note(&mut self, node: NodeId, belief: Belief, has_started: bool, now_us: u64) {
        let fresh = Member { belief, up_since_us: now_us, started_us: None, leads_since_us: None };
        let member = self.members[node.index()].get_or_insert(fresh);
        member.belief = belief;
        if has_started {
            member.started_us = Some(now_us);
        }
        let leads = belief.leader == Some(node);
        if leads && member.leads_since_us.is_none() {
            self.leaders += 1;
            self.wins += u64::from(member.started_us.is_some());
        }
        member.leads_since_us = leads.then_some(member.leads_since_us.unwrap_or(now_us));
    }

    fn live(&self) -> impl Iterator<Item = (NodeId, &Member)> {
        (0..).zip(&self.members).filter_map(|(place, it)| Some((NodeId(place), it.as_ref()?)))
    }

    fn two_leaders(&self, now_us: u64) -> Option<Finding> {
        let mut leaders = self.live().filter_map(|(node, member)| {
            (member.leads_since_us? + self.limits.handover_us <= now_us).then_some(node)
        });
        let (a, b) = (leaders.next()?, leaders.next()?);
        let statement = format!("{} and {} both act as leader.", server_name(a), server_name(b));
        Some(Finding::new(0, a, statement).nodes([a, b]))
    }

    /// A node that restarted during the election may have missed it, so it does not count.
    fn wrong_winner(&self, node: NodeId, kernel: &Kernel) -> Option<Finding> {
        let winner = self.members[node.index()]?;
        winner.leads_since_us.filter(|&since_us| since_us == kernel.now_us)?;
        let started_us = winner.started_us?;
        let (higher, _) = self.live().find(|(other, member)| {
            member.belief.id > winner.belief.id
                && (member.up_since_us < started_us || member.up_since_us == 0)
                && reaches(kernel, node, *other)
        })?;
        let statement = format!(
            "{} won, although {} is up and higher.",
            server_name(node),
            server_name(higher)
        );
        Some(Finding::new(1, node, statement).key(server_name(higher)))
    }

    /// A node that does not follow the highest node that it can reach, and that highest node.
    fn mistaken(&self, kernel: &Kernel) -> Option<(NodeId, NodeId)> {
        self.live().find_map(|(node, member)| {
            let reached = self.live().filter(|(other, _)| reaches(kernel, node, *other));
            let (highest, _) = reached.max_by_key(|(_, other)| other.belief.id)?;
            (member.belief.leader != Some(highest)).then_some((node, highest))
        })
    }

    fn uninformed(&mut self, kernel: &Kernel) -> Option<Finding> {
        let mistaken = self.mistaken(kernel);
        let since_us = self.unsettled_since_us.unwrap_or(kernel.now_us);
        self.unsettled_since_us = mistaken.map(|_| since_us);
        let (node, highest) =
            mistaken.filter(|_| kernel.now_us > since_us + self.limits.settle_us)?;
        let statement = if node == highest {
            format!("{} is the highest node, but has not taken over.", server_name(node))
        } else {
            format!("{} still does not follow {}.", server_name(node), server_name(highest))
        };
        Some(Finding::new(2, node, statement).expected(server_name(highest)))
    }
}

fn reaches(kernel: &Kernel, a: NodeId, b: NodeId) -> bool {
    let is_linked = a == b || (kernel.links.connected(a, b) && kernel.links.connected(b, a));
    is_linked && kernel.node(a).ready() && kernel.node(b).ready()
}
