//! Why there is no leader, and why an operation has no answer: read from the state of all servers,
//! rule by rule. Says only what that state shows, and nothing where it does not.

mod answer;
mod leader;

use super::{Configuration, Node, Raft, Rule, Server};
use crate::process::NodeId;
use crate::world::{Question, Reason, WorldView};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

type Sight<'a> = WorldView<'a, Raft>;

pub(super) fn why_not(scene: &Sight, question: Question) -> Vec<Reason> {
    match question {
        Question::Leader => leader::why_none(scene),
        Question::Answer(id) => answer::why_none(scene, id),
    }
}

/// A server that is not down.
fn server<'a>(scene: &'a Sight, id: NodeId) -> Option<&'a Server> {
    match scene.process(id) {
        Some(Node::Server(server)) => Some(server),
        _ => None,
    }
}

/// Servers that can act.
fn running<'a>(scene: &'a Sight) -> impl Iterator<Item = (NodeId, &'a Server)> {
    scene.servers().filter(|&id| scene.runs(id)).filter_map(|id| Some((id, server(scene, id)?)))
}

/// What two joint configurations ask for; nothing where one majority decides (dissertation §4.3).
fn of_each(server: &Server) -> Option<String> {
    let Configuration { voters, joint, .. } = server.configuration();
    let both = joint.as_ref().filter(|_| server.config.rules.is_on(Rule::JointBoth))?;
    let both = Configuration::new(voters.iter().copied(), Some(both.clone()), []);
    Some(format!("a majority in each of the configurations {}", both.short()))
}

/// Whether a server and those that it can speak to are a quorum of its configuration.
fn has_majority(scene: &Sight, id: NodeId, server: &Server) -> bool {
    server.has_quorum(|other| scene.reaches(id, other))
}

/// The leader that can commit, of the highest term.
fn leader<'a>(scene: &'a Sight) -> Option<(NodeId, &'a Server)> {
    let leads =
        running(scene).filter(|(id, server)| server.leads() && has_majority(scene, *id, server));
    leads.max_by_key(|(_, server)| server.current_term)
}
