//! Explains why a process has not entered: which process is inside, which requests are ahead of its
//! own, and whose replies are missing.

use super::message::{Body, Message};
use super::server::Want;
use super::{Algorithm, Mutex, Node, Server, Timer};
use crate::process::NodeId;
use crate::world::{Exchange, Question, Reason, WhyNot, WorldView};
use alloc::format;
use alloc::vec::Vec;

/// The maximum number of processes to explain.
const QUESTIONS_MAX: usize = 5;

type View<'a> = WorldView<'a, Mutex>;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id) {
        Some(Node::Server(server)) => Some(server),
        _ => None,
    }
}

/// Explains why a client's request has not been answered.
pub(super) fn why_not(view: &View, question: Question) -> Vec<Reason> {
    let Question::Answer(id) = question else { return Vec::new() };
    let target = match view.process(id.client) {
        Some(Node::Client(client)) if view.has_started(id) => client.target(),
        _ => return view.unanswered(id),
    };
    let waits = server(view, target).filter(|server| view.is_running(target) && server.serves(id));
    match waits.map(|server| (server, server.want)) {
        Some((server, Want::Waiting(_))) => not_inside(view, target, server),
        Some((_, Want::Inside(_))) => {
            let (name, due) = (view.name(target), view.due_in(target, Timer::Leave));
            let sentence =
                format!("{name} is in the critical section, and replies when it leaves {due}.");
            alloc::vec![Reason::new(sentence, "")]
        }
        _ => view.unanswered(id),
    }
}

/// One question for each process that is waiting to enter.
pub(super) fn waits(view: &View) -> Vec<WhyNot> {
    let of = |id: NodeId| {
        let server = server(view, id).filter(|server| matches!(server.want, Want::Waiting(_)))?;
        let because = not_inside(view, id, server);
        Some(WhyNot { question: format!("Why has {} not entered yet?", view.name(id)), because })
    };
    view.servers().filter_map(of).take(QUESTIONS_MAX).collect()
}

fn not_inside(view: &View, me: NodeId, of: &Server) -> Vec<Reason> {
    let Some(mine) = of.want.stamp() else { return Vec::new() };
    let name = view.name(me);
    if !view.is_running(me) {
        return alloc::vec![Reason::new(format!("{name} is paused."), "")];
    }
    let (heard, others) = (of.heard_from(), of.others());
    let source = match of.algorithm() {
        Algorithm::Lamport => "Lamport 1978, rule 5",
        Algorithm::RicartAgrawala => "Ricart and Agrawala 1981",
    };
    let mut because = Vec::new();
    let inside = |other: &NodeId| {
        *other != me && server(view, *other).is_some_and(|s| matches!(s.want, Want::Inside(_)))
    };
    let inside: Vec<NodeId> = view.servers().filter(inside).collect();
    if !inside.is_empty() {
        let verb = if inside.len() == 1 { "is" } else { "are" };
        because.push(Reason::new(
            format!("{} {verb} in the critical section.", view.list(inside)),
            "",
        ));
    }
    let before = of.queue.iter().filter(|stamp| **stamp < mine).map(|stamp| stamp.node);
    let before: Vec<NodeId> = before.collect();
    if !before.is_empty() {
        let one = before.len() == 1;
        let (requests, are) = if one { ("request", "is") } else { ("requests", "are") };
        let sentence = format!(
            "The {requests} from {} {are} ahead of {name}'s own, which has timestamp {}.",
            view.list(before),
            mine.time
        );
        because.push(Reason::new(sentence, source));
    }
    if heard < others {
        let sentence =
            format!("{name} has heard back from {heard} of the {others} other processes.");
        because.push(Reason::new(sentence, source));
    }
    let lacks = of.lacks();
    let (puts_off, silent): (Vec<NodeId>, Vec<NodeId>) = lacks.into_iter().partition(|other| {
        server(view, *other).is_some_and(|server| server.deferred.contains(&me))
    });
    if !puts_off.is_empty() {
        let rest = match puts_off.len() {
            1 => "defers its reply until it has left the critical section",
            _ => "defer their replies until they have left the critical section",
        };
        let sentence = format!("{} {rest}.", view.list(puts_off));
        because.push(Reason::new(sentence, source));
    }
    let exchange = Exchange {
        asks: me,
        question: &|message| matches!(message, Message::Channel(_, Body::Request(_))),
        answer: &|message| matches!(message, Message::Channel(..)),
        word: "answer",
    };
    because.extend(view.why_no_replies(&silent, &exchange));
    because
}
