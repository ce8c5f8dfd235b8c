//! Explains why an operation has no answer: its client's phase, which instances refuse the lock,
//! who holds it there, and for how long.

use super::client::Phase;
use super::message::{Message, Mine};
use super::{Node, Redlock, Timer};
use crate::common::explain::waiting::Asked;
use crate::process::NodeId;
use crate::world::{Exchange, Question, Reason, WorldView};
use alloc::format;
use alloc::vec::Vec;

const SOURCE: &str = "Distributed Locks with Redis";

pub(super) fn why_not(view: &WorldView<Redlock>, question: Question) -> Vec<Reason> {
    let Question::Answer(id) = question else { return Vec::new() };
    let client = match view.process(id.client) {
        Some(Node::Client(client)) if view.has_started(id) => client,
        _ => return view.unanswered(id),
    };
    let (me, name) = (id.client, view.name(id.client));
    let Some(phase) = client.phase() else { return view.unanswered(id) };
    let sentence = match phase {
        Phase::Locking => return locking(view, me, client),
        Phase::Resting => {
            let due = view.due_in(me, Timer::Retry);
            format!("{name} has to start over, and will ask for the lock again {due}.")
        }
        Phase::Working => {
            let due = view.due_in(me, Timer::Work);
            format!("{name} is still editing, and will be ready to write {due}.")
        }
        Phase::Fetching | Phase::Reading => {
            format!("{name} is waiting for storage to answer its read.")
        }
        Phase::Writing => format!("{name} is waiting for storage to confirm its write."),
    };
    let mut because = alloc::vec![Reason::new(sentence, SOURCE)];
    if matches!(phase, Phase::Fetching | Phase::Reading | Phase::Writing) {
        let exchange = Exchange {
            asks: me,
            question: &|message| matches!(message, Message::ToStore(_)),
            answer: &|message| matches!(message, Message::Stored(_)),
            word: "reply",
        };
        because.extend(view.why_no_replies(&view.services().collect::<Vec<_>>(), &exchange));
    }
    because
}

/// Explains which instances have not granted the lock, and why.
fn locking(view: &WorldView<Redlock>, me: NodeId, client: &super::Client) -> Vec<Reason> {
    let Some((lock, mine, replies, need)) = client.asks_for() else { return Vec::new() };
    let with = |wanted: Option<bool>| {
        let is = |server: &NodeId| replies.get(server.index()) == Some(&wanted);
        view.servers().filter(is).collect::<Vec<NodeId>>()
    };
    let of_this = |known: &Mine| *known == mine;
    let exchange = Exchange {
        asks: me,
        question: &|message| matches!(message, Message::Set(_, known) if of_this(known)),
        answer: &|message| matches!(message, Message::Yes(known) | Message::No(known) if of_this(known)),
        word: "reply",
    };
    let what = format!("{} asks the instances for the lock on “{lock}”", view.name(me));
    let (have, silent) = (with(Some(true)).len(), with(None));
    let asked = Asked { what: &what, have, need, silent: &silent, source: SOURCE };
    let refusals = with(Some(false));
    let mut because = asked.why(view, &exchange, refusals.len());
    for refuses in refusals {
        let name = view.name(refuses);
        let held = match view.process(refuses) {
            Some(Node::Instance(instance)) => instance.held(&lock),
            _ => None,
        };
        let clocks = view.clocks_us(refuses);
        let sentence = match held {
            Some((holder, until_us, monotonic)) if holder != me => {
                let now_us = if monotonic { clocks.0 } else { clocks.1 };
                let left_ms = until_us.saturating_sub(now_us) / 1_000;
                let holder = view.name(holder);
                format!(
                    "{name} refused because it has {holder}'s key, which expires in {left_ms} ms."
                )
            }
            _ => format!("{name} refused because the key was already set."),
        };
        because.push(Reason::new(sentence, SOURCE));
    }
    because
}
