//! Explains why a host is not synchronised: how many sources have replied, and whether they agree.

use super::message::Message;
use super::server::Duty;
use super::{NetworkTime, Node, Timer};
use crate::process::NodeId;
use crate::world::{Exchange, Reason, WhyNot, WorldView};
use alloc::format;
use alloc::vec::Vec;

/// The maximum number of hosts to explain.
const QUESTIONS_MAX: usize = 5;

/// One question for each host that has no majority of agreeing sources.
pub(super) fn waits(view: &WorldView<NetworkTime>) -> Vec<WhyNot> {
    let of = |me: NodeId| {
        let Some(Node::Server(server)) = view.process(me) else { return None };
        let Duty::Host(host) = &server.duty else { return None };
        if host.target_us.is_some() {
            return None;
        }
        let name = view.name(me);
        let question = format!("Why is {name}'s clock not synchronized?");
        let silent: Vec<NodeId> = host
            .associations
            .iter()
            .filter(|source| source.filter.samples().is_empty())
            .map(|source| source.source)
            .collect();
        let (all, heard) = (host.associations.len(), host.associations.len() - silent.len());
        let reachable = host.reachable();
        let sentence = if reachable < all {
            format!(
                "{name} can reach {reachable} of {all} sources, and needs more than half of the \
                 reachable ones to agree."
            )
        } else if 2 * heard > all {
            format!("{name} has replies from {heard} of {all} sources, but no majority agrees.")
        } else {
            format!("{name} has replies from {heard} of {all} sources, and needs a majority.")
        };
        let mut because = alloc::vec![Reason::new(sentence, "RFC 5905, section 11.2.1")];
        because.extend(host.unfit.map(|server| {
            let sentence = format!(
                "{}'s last reply was unsynchronised, or its root distance was too large.",
                view.name(server)
            );
            Reason::new(sentence, "RFC 5905, appendix A.5.5.3")
        }));
        let exchange = Exchange {
            asks: me,
            question: &|message| matches!(message, Message::Poll { .. }),
            answer: &|message| matches!(message, Message::Stamps(_)),
            word: "answer",
        };
        because.extend(view.why_no_replies(&silent, &exchange));
        let due = view.due_in(me, Timer::Poll);
        because.push(Reason::new(format!("{name} polls all of them again {due}."), ""));
        Some(WhyNot { question, because })
    };
    view.servers().filter(|&id| view.is_running(id)).filter_map(of).take(QUESTIONS_MAX).collect()
}
