//! What can be told about a cluster from the outside: who leads, and which rule an invalid result
//! points to. It sees who sends to whom, which messages have the same type, and the clients' history.

use super::hints::Rule;
use super::progress::{majority, reaches};
use crate::declare::Config;
use crate::history::Line;
use crate::message::Message;
use crate::request::{Ending, Request};
use happens_before::check::Finding;
use happens_before::process::NodeId;
use happens_before::world::{EventId, Kernel};
use std::collections::{BTreeMap, BTreeSet};

/// A write that took longer may have been committed under another leader.
const PROMPT_US: u64 = 1_000_000;

#[derive(Clone, Default)]
pub struct Observer {
    /// The latest message on each link between nodes, and how many events came before it.
    sent: BTreeMap<(NodeId, NodeId), (EventId, Message)>,
    /// The type of an idle leader's messages.
    heartbeat: String,
    /// When each node last got a message from another.
    heard_us: BTreeMap<NodeId, u64>,
    /// The leader at the time of the latest successful request.
    pub leader: Option<NodeId>,
    /// The nodes that a partition cut off from the leader at the latest successful write.
    behind: BTreeSet<NodeId>,
    /// One of those, if it was the next leader.
    stale_winner: Option<NodeId>,
    /// A node that acknowledged a write without hearing from another.
    hasty_writer: Option<NodeId>,
    /// The ends of the reads that were answered like that.
    local_reads: BTreeSet<EventId>,
    /// A node that answered such a read while it was [behind](Self::behind) and still cut off.
    stale_reader: Option<NodeId>,
    /// What the present fault has done, and the rule that it tests.
    pub suspicion: Option<(&'static str, Rule)>,
}

impl Observer {
    pub fn note_send(&mut self, link: (NodeId, NodeId), message: &Message, kernel: &Kernel) {
        self.sent.insert(link, (kernel.events, message.clone()));
    }

    pub fn note_receipt(&mut self, node: NodeId, now_us: u64) {
        self.heard_us.insert(node, now_us);
    }

    pub fn last_sent(&self, from: NodeId, to: NodeId) -> Option<&Message> {
        self.sent_since(from, to, 0)
    }

    /// The latest message on a link, if it came after this many events.
    pub fn sent_since(&self, from: NodeId, to: NodeId, events: EventId) -> Option<&Message> {
        self.sent.get(&(from, to)).filter(|it| it.0 > events).map(|it| &it.1)
    }

    pub fn learn_heartbeat(&mut self, leader: NodeId, follower: NodeId) {
        let latest = self.last_sent(leader, follower);
        self.heartbeat = latest.map(|it| it.body.kind.clone()).unwrap_or_default();
    }

    pub fn is_like_heartbeat(&self, message: &Message) -> bool {
        message.body.kind == self.heartbeat
    }

    /// When a node had last sent something to every other. Only leaders and candidates do that.
    fn last_broadcast(&self, node: NodeId, kernel: &Kernel) -> Option<EventId> {
        let peers = (0..kernel.servers).map(NodeId).filter(|peer| *peer != node);
        peers.map(|peer| Some(self.sent.get(&(node, peer))?.0)).min().flatten()
    }

    /// Forgets the evidence that concerns only the fault before.
    pub fn begin_fault(&mut self) {
        (self.suspicion, self.stale_winner) = (None, None);
    }

    pub fn note_line(&mut self, line: &Line, kernel: &Kernel) {
        let (node, Some(Ending::Ok(_))) = (line.entry.node, &line.entry.ending) else { return };
        let is_read = matches!(*line.entry.request, Request::ReadKey(_));
        let is_cut_off = !majority(kernel).contains(&node);
        if self.heard_us.get(&node).is_none_or(|us| *us < line.called_us) {
            if is_read {
                self.local_reads.insert(line.event);
                if is_cut_off && self.behind.contains(&node) {
                    self.stale_reader = Some(node);
                }
            } else {
                self.hasty_writer = Some(node);
            }
        }
        if is_cut_off || line.time_us - line.called_us > PROMPT_US {
            return;
        }
        // The node that answered may have forwarded the request.
        let nodes = || (0..kernel.servers).map(NodeId);
        let reached = nodes().filter(|it| reaches(kernel, node, *it));
        let leader = reached.max_by_key(|it| (self.last_broadcast(*it, kernel), *it == node));
        self.leader = leader;
        self.stale_winner = self.stale_winner.or(leader.filter(|it| self.behind.contains(it)));
        if let Some(leader) = leader.filter(|_| !is_read) {
            self.behind = nodes().filter(|it| kernel.links.divided(leader, *it)).collect();
        }
    }

    /// Adds the evidence and the hint to the statement about an invalid result, which ended at the
    /// event `blamed`.
    pub fn explain(
        &self,
        mut finding: Finding,
        blamed: Option<EventId>,
        config: &Config,
    ) -> Finding {
        let (evidence, rule) = if config.nodes == 1 && self.suspicion.is_none() {
            (String::new(), Rule::Store)
        } else if !config.needs_replication || config.nodes > 1 && self.sent.is_empty() {
            (String::new(), Rule::OnlyLeaderAnswers)
        } else if let Some(node) = self.hasty_writer.filter(|_| config.nodes > 1) {
            let name = config.name(node);
            let what = format!(" {name} acknowledged a write before it heard from any other node.");
            (what, Rule::AnswerAfterCommit)
        } else if let Some(node) = self.stale_reader {
            let name = config.name(node);
            (format!(" {name} answered a read while it was cut off."), Rule::ReadThroughLog)
        } else if let Some(node) = self.stale_winner {
            let name = config.name(node);
            let what = format!(" {name} became the leader after it had been cut off from a write.");
            (what, Rule::ElectionRestriction)
        } else if let Some((what, rule)) = self.suspicion {
            (format!(" {what}"), rule)
        } else if blamed.is_some_and(|event| self.local_reads.contains(&event)) {
            (" That node answered before it heard from any other.".into(), Rule::ReadThroughLog)
        } else {
            (String::new(), Rule::Unknown)
        };
        finding.statement += &evidence;
        finding.hint(rule.hint())
    }
}
