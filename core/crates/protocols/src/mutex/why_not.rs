//! Why a process is not inside: who is, who stands before it, and from whom it has not heard what it
//! needs to enter.

use super::message::{Body, Message};
use super::server::Want;
use super::{Algorithm, Mutex, Node, Server, Timer};
use crate::process::NodeId;
use crate::world::{Exchange, Question, Reason, WhyNot, WorldView};
use alloc::format;
use alloc::vec::Vec;

/// So many processes are asked about.
const QUESTIONS_MAX: usize = 5;

type Sight<'a> = WorldView<'a, Mutex>;

fn server<'a>(scene: &'a Sight, id: NodeId) -> Option<&'a Server> {
    match scene.process(id) {
        Some(Node::Server(server)) => Some(server),
        _ => None,
    }
}

/// What became of the client's question, and what its process waits for.
pub(super) fn why_not(scene: &Sight, question: Question) -> Vec<Reason> {
    let Question::Answer(id) = question else { return Vec::new() };
    let target = match scene.process(id.client) {
        Some(Node::Client(client)) if scene.attends(id) => client.target(),
        _ => return scene.unanswered(id),
    };
    let waits = server(scene, target).filter(|server| scene.runs(target) && server.serves(id));
    match waits.map(|server| (server, server.want)) {
        Some((server, Want::Waiting(_))) => not_inside(scene, target, server),
        Some((_, Want::Inside(_))) => {
            let (name, due) = (scene.name(target), scene.due_in(target, Timer::Leave));
            let sentence =
                format!("{name} is in the critical section, and replies when it leaves {due}.");
            alloc::vec![Reason::new(sentence, "")]
        }
        _ => scene.unanswered(id),
    }
}

/// Of each process that wants to enter.
pub(super) fn waits(scene: &Sight) -> Vec<WhyNot> {
    let of = |id: NodeId| {
        let server = server(scene, id).filter(|server| matches!(server.want, Want::Waiting(_)))?;
        let because = not_inside(scene, id, server);
        Some(WhyNot { question: format!("Why has {} not entered yet?", scene.name(id)), because })
    };
    scene.servers().filter_map(of).take(QUESTIONS_MAX).collect()
}

fn not_inside(scene: &Sight, me: NodeId, of: &Server) -> Vec<Reason> {
    let Some(mine) = of.want.stamp() else { return Vec::new() };
    let name = scene.name(me);
    if !scene.runs(me) {
        return alloc::vec![Reason::new(format!("{name} is paused."), "")];
    }
    let (heard, others) = (of.heard_from(), of.others());
    let source = match of.algorithm() {
        Algorithm::Lamport => "Lamport 1978, rule 5",
        Algorithm::RicartAgrawala => "Ricart and Agrawala 1981",
    };
    let mut because = Vec::new();
    let inside = |other: &NodeId| {
        *other != me && server(scene, *other).is_some_and(|s| matches!(s.want, Want::Inside(_)))
    };
    let inside: Vec<NodeId> = scene.servers().filter(inside).collect();
    if !inside.is_empty() {
        let verb = if inside.len() == 1 { "is" } else { "are" };
        because.push(Reason::new(
            format!("{} {verb} in the critical section.", scene.list(inside)),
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
            scene.list(before),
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
        server(scene, *other).is_some_and(|server| server.deferred.contains(&me))
    });
    if !puts_off.is_empty() {
        let rest = match puts_off.len() {
            1 => "defers its reply until it has left the critical section",
            _ => "defer their replies until they have left the critical section",
        };
        let sentence = format!("{} {rest}.", scene.list(puts_off));
        because.push(Reason::new(sentence, source));
    }
    let exchange = Exchange {
        asks: me,
        question: &|message| matches!(message, Message::Channel(_, Body::Request(_))),
        answer: &|message| matches!(message, Message::Channel(..)),
        word: "answer",
    };
    because.extend(scene.silences(&silent, &exchange));
    because
}
