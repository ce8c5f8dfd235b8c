//! Explains why a transaction has no answer: which server is waiting for its timestamp to pass.

use super::{CommitWait, Node, Timer};
use crate::world::{Question, Reason, WorldView};
use alloc::format;
use alloc::vec::Vec;

const SOURCE: &str = "Spanner paper, 2012, §4.2.1";

pub(super) fn why_not(view: &WorldView<CommitWait>, question: Question) -> Vec<Reason> {
    let Question::Answer(id) = question else { return Vec::new() };
    if !view.has_started(id) {
        return view.unanswered(id);
    }
    let mut because = Vec::new();
    for server in view.servers().filter(|&server| view.is_running(server)) {
        let Some(Node::Server(of)) = view.process(server) else { continue };
        let (name, due) = (view.name(server), view.due_in(server, Timer::Passed));
        if of.commits.iter().any(|commit| commit.request == id) {
            let sentence = format!(
                "{name} is in its commit wait until the write's timestamp has certainly passed. \
                 It checks again {due}."
            );
            because.push(Reason::new(sentence, SOURCE));
        }
        if of.has_waiting_read(id) {
            let sentence = format!(
                "{name} is waiting until no write can get the read's timestamp or an earlier \
                 one. It checks again {due}."
            );
            because.push(Reason::new(sentence, "Spanner paper, 2012, §4.1.3"));
        }
    }
    if because.is_empty() { view.unanswered(id) } else { because }
}
