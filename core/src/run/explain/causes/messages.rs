//! Follows the messages of the operations in a wrong history: which were lost or came too late for
//! another of its operations, and which fault was in their way.

use super::Failure;
use crate::language::listed;
use crate::process::NodeId;
use crate::run::Run;
use crate::run::narration::Phrases;
use crate::world::{EventId, Loss, TraceEvent, TraceEventKind as Kind};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

/// Messages are followed this many hops from the client, which reaches the copies of a forwarded write.
const HOPS_MAX: u8 = 3;
const STEPS_MAX: usize = 2;

/// The operations that a check cites.
pub(super) struct Operations<'a> {
    run: &'a Run,
    /// By the send event of each message that they have caused: its operation, and how it ends.
    sent: BTreeMap<EventId, (u32, Option<(EventId, Kind)>)>,
    /// The event that sends each one's reply.
    replies: BTreeMap<u32, (EventId, TraceEvent)>,
}

impl<'a> Operations<'a> {
    pub fn cited(run: &'a Run, failure: &Failure) -> Operations<'a> {
        let is_operation =
            |it: &TraceEvent| matches!(it.what, Kind::Request | Kind::Answer | Kind::GiveUp);
        let of = |&id: &EventId| {
            run.trace.get(id).filter(is_operation).or_else(|| Some(run.end_in_step(id)?.1))
        };
        let cited: Vec<u32> = failure.cited.iter().filter_map(of).map(|it| it.a).collect();
        let (mut sent, mut replies) = (BTreeMap::new(), BTreeMap::new());
        // The operation that each event follows from, and after how many hops.
        let mut origins: BTreeMap<EventId, (u32, u8)> = BTreeMap::new();
        let end = failure.last_cause + 1;
        for (id, event) in run.trace.known(0..end).take_while(|_| !cited.is_empty()) {
            if event.what == Kind::Answer && cited.contains(&event.a) {
                let cause = |it: &TraceEvent| run.trace.get(it.cause);
                let receipt = core::iter::successors(cause(&event), cause)
                    .find(|it| it.what != Kind::Request);
                let send = receipt.filter(|it| it.what == Kind::Receive).map(|it| it.cause);
                replies.extend(send.and_then(|id| Some((event.a, (id, run.trace.get(id)?)))));
            }
            let origin = match event.what {
                Kind::Request => cited.contains(&event.a).then_some((event.a, 0)),
                Kind::Timer => None,
                _ => origins.get(&event.cause).copied(),
            };
            let Some((operation, hops)) = origin else { continue };
            match event.what {
                Kind::Send if hops == HOPS_MAX => continue,
                Kind::Send => _ = sent.insert(id, (operation, None)),
                Kind::Receive | Kind::Lost => {
                    _ = sent.get_mut(&event.cause).map(|it| it.1.get_or_insert((id, event.what)))
                }
                _ => {}
            }
            origins.insert(id, (operation, hops + u8::from(event.what == Kind::Send)));
        }
        Operations { run, sent, replies }
    }

    /// The events that send the replies, each with its operation.
    pub fn replies(&self) -> impl Iterator<Item = (u32, EventId, TraceEvent)> {
        self.replies.iter().map(|(operation, (id, event))| (*operation, *id, *event))
    }

    pub fn is_empty(&self) -> bool {
        self.sent.is_empty()
    }

    /// The messages that were lost or late, each as its event and its sentence.
    pub fn fates(&self, phrases: &Phrases) -> Vec<(EventId, String)> {
        let (run, mut steps) = (self.run, Vec::new());
        for (&send, &(operation, end)) in self.sent.iter().rev() {
            let Some(message) = run.trace.get(send).filter(|_| steps.len() < STEPS_MAX) else {
                continue;
            };
            let arrival = end.filter(|it| it.1 == Kind::Receive).map_or(EventId::MAX, |it| it.0);
            // Another operation was answered by its receiver, which had not got it.
            let missed = self.replies.iter().rfind(|(other, (reply, it))| {
                **other != operation
                    && it.node == message.peer
                    && (send..arrival).contains(reply)
                    && self.replies.get(&operation).is_none_or(|own| own.0 < *reply)
            });
            let is_reply = run.world().kernel.is_client(message.peer);
            match (end, missed) {
                (Some((id, Kind::Lost)), _) if missed.is_some() || is_reply => {
                    steps.push((id, format!("{} is lost.", phrases.message(send, &message))));
                    steps.extend(self.cut_before(id, phrases));
                }
                (_, Some((_, (_, reply)))) => {
                    let [node, client] = [reply.node, reply.peer].map(|it| phrases.name(it.0));
                    let message = phrases.message(send, &message);
                    steps.push((
                        send,
                        format!("{message} has not arrived when {node} answers {client}."),
                    ));
                }
                _ => {}
            }
        }
        steps
    }

    /// The partition or the cut that has lost a message, if one has.
    pub fn cut_before(&self, loss: EventId, phrases: &Phrases) -> Option<(EventId, String)> {
        let lost = self.run.trace.get(loss).filter(|it| it.sub == Loss::Cut as u8)?;
        let is_on_link = |it: &TraceEvent| {
            [it.node, it.peer] == [lost.node, lost.peer]
                || it.a == 1 && [it.peer, it.node] == [lost.node, lost.peer]
        };
        let is_it =
            |it: &TraceEvent| it.what == Kind::Partition || it.what == Kind::Cut && is_on_link(it);
        let (id, event) = self.run.trace.known(0..loss).filter(|(_, it)| is_it(it)).last()?;
        if event.what == Kind::Cut {
            return Some((id, phrases.event(id, &event)?.0));
        }
        let kernel = self.run.world_before(loss)?.kernel;
        let side = |node: NodeId| {
            let servers = (0..kernel.servers).map(NodeId);
            listed(
                servers.filter(|it| !kernel.links.divided(node, *it)).map(|it| phrases.name(it.0)),
            )
        };
        Some((id, format!("A partition separates {} from {}.", side(lost.node), side(lost.peer))))
    }

    /// The node that answered last, with the events between the first answer and that one.
    pub fn last_server(&self) -> Option<(NodeId, Range<EventId>)> {
        let first = self.replies.values().map(|it| it.0).min()?;
        self.replies.values().max_by_key(|it| it.0).map(|(last, reply)| (reply.node, first..*last))
    }
}
