//! The mutual exclusion invariants, checked after every handler for the process that ran it. These
//! are Lamport's conditions (1978): (I) the holder releases the resource before another process
//! gets it, and (II) requests are granted in the order in which they are made. The checker looks
//! only at each process's state and request timestamp, never at queues or replies.

use super::Node;
use super::declare::{Event, Invariant};
use super::message::Stamp;
use super::server::Want;
use crate::kit::*;
use alloc::format;

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    wants: Vec<Want>,
    /// The last request that was granted.
    granted: Option<Stamp>,
    /// How many requests have been granted.
    entries: u64,
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        match (Invariant::at(check), self.overtaken()) {
            (Some(Invariant::Order), Some((waiting, _))) => {
                Judgement::TooEarly(format!("{} has been overtaken", server_name(waiting.node)))
            }
            _ => Judgement::of(self.entries, "entry", "entries"),
        }
    }

    /// An overtaken request is reported when it is granted, or else at the end.
    pub(super) fn conclude(&self, check: u8) -> Result<Judgement, Finding> {
        let overtaken = self.overtaken().filter(|_| check == Invariant::Order.index());
        let Some((waiting, granted)) = overtaken else { return Ok(self.judgement(check)) };
        let statement = format!(
            "{} (timestamp {}) still waits, although {} (timestamp {}) has entered.",
            server_name(waiting.node),
            waiting.time,
            server_name(granted.node),
            granted.time
        );
        let nodes = alloc::vec![granted.node, waiting.node];
        Err(Invariant::Order
            .finding(waiting.node, statement)
            .cite(Event::Request.cited().at(waiting.node))
            .cite(Event::Enter.cited().at(granted.node))
            .nodes(nodes))
    }

    /// A request that still waits, and a later one that has been granted.
    fn overtaken(&self) -> Option<(Stamp, Stamp)> {
        let granted = self.granted?;
        self.wants.iter().find_map(|want| match *want {
            Want::Waiting(stamp) if stamp < granted => Some((stamp, granted)),
            _ => None,
        })
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            wants: alloc::vec![Want::Nothing; usize::from(servers)],
            granted: None,
            entries: 0,
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        _fresh: &[EffectOf<Node>],
        _kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Server(server) = process else { return };
        let before = core::mem::replace(&mut self.wants[node.index()], server.want);
        let Want::Inside(stamp) = server.want else { return };
        if before == server.want {
            return;
        }
        let is_inside = |(_, want): &(NodeId, &Want)| matches!(want, Want::Inside(_));
        let mut others = (0..).map(NodeId).zip(&self.wants).filter(|(other, _)| *other != node);
        if let Some((other, _)) = others.find(is_inside) {
            let statement = format!(
                "{} enters the critical section while {} is inside.",
                server_name(node),
                server_name(other)
            );
            let nodes = alloc::vec![other, node];
            found.push(
                Invariant::Exclusion
                    .finding(node, statement)
                    .cite(Event::Enter.cited().at(other))
                    .cite(Event::Enter.cited().at(node))
                    .nodes(nodes),
            );
        }
        if let Some(last) = self.granted.filter(|last| *last >= stamp) {
            let statement = format!(
                "{} (timestamp {}) enters after {} (timestamp {}).",
                server_name(node),
                stamp.time,
                server_name(last.node),
                last.time
            );
            let nodes = alloc::vec![last.node, node];
            found.push(
                Invariant::Order
                    .finding(node, statement)
                    .value(stamp.time)
                    .value(last.time)
                    .cite(Event::Enter.cited().at(last.node))
                    .cite(Event::Enter.cited().at(node))
                    .nodes(nodes),
            );
        }
        self.granted = self.granted.max(Some(stamp));
        self.entries += 1;
    }

    fn ended(&mut self, node: NodeId, _records: &Chunked<super::Started>) {
        if let Some(want) = self.wants.get_mut(node.index()) {
            *want = Want::Nothing;
        }
    }

    fn heap_size(&self, _later: Option<&Invariants>) -> usize {
        size_of_val(&*self.wants)
    }

    fn committed(&self) -> u64 {
        self.entries
    }
}
