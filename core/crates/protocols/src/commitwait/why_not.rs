//! Why a transaction has no answer: until when its timestamp is not certain to have passed.

use super::{CommitWait, Node, Timer};
use crate::world::{Question, Reason, WorldView};
use alloc::format;
use alloc::vec::Vec;

const SOURCE: &str = "Spanner paper, 2012, §4.2.1";

pub(super) fn why_not(scene: &WorldView<CommitWait>, question: Question) -> Vec<Reason> {
    let Question::Answer(id) = question else { return Vec::new() };
    if !scene.attends(id) {
        return scene.unanswered(id);
    }
    let mut because = Vec::new();
    for server in scene.servers().filter(|&server| scene.runs(server)) {
        let Some(Node::Server(of)) = scene.process(server) else { continue };
        let (name, due) = (scene.name(server), scene.due_in(server, Timer::Passed));
        if of.commits.iter().any(|commit| commit.request == id) {
            let sentence = format!(
                "{name} is in its commit wait until the write's timestamp has certainly passed. \
                 It checks again {due}."
            );
            because.push(Reason::new(sentence, SOURCE));
        }
        if of.reads_for(id) {
            let sentence = format!(
                "{name} is waiting until no write can get the read's timestamp or an earlier \
                 one. It checks again {due}."
            );
            because.push(Reason::new(sentence, "Spanner paper, 2012, §4.1.3"));
        }
    }
    if because.is_empty() { scene.unanswered(id) } else { because }
}
