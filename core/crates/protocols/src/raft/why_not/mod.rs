//! Explains why there is no leader, or why an operation has no reply. Every reason is read from the
//! servers' current state, and nothing is guessed.

mod answer;
mod leader;

use super::{Configuration, Node, Raft, Rule, Server};
use crate::process::NodeId;
use crate::world::{Question, Reason, WorldView};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

type View<'a> = WorldView<'a, Raft>;

pub(super) fn why_not(view: &View, question: Question) -> Vec<Reason> {
    match question {
        Question::Leader => leader::why_none(view),
        Question::Answer(id) => answer::why_none(view, id),
    }
}

/// A server that is not down.
fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id) {
        Some(Node::Server(server)) => Some(server),
        _ => None,
    }
}

/// The servers that are neither down nor paused.
fn running<'a>(view: &'a View) -> impl Iterator<Item = (NodeId, &'a Server)> {
    view.servers().filter(|&id| view.is_running(id)).filter_map(|id| Some((id, server(view, id)?)))
}

/// Describes the quorum of a joint configuration (dissertation §4.3). Returns `None` if a single
/// majority is enough.
fn joint_requirement(server: &Server) -> Option<String> {
    let Configuration { voters, joint, .. } = server.configuration();
    let both = joint.as_ref().filter(|_| server.config.rules.is_on(Rule::JointBoth))?;
    let both = Configuration::new(voters.iter().copied(), Some(both.clone()), []);
    Some(format!("a majority in each of the configurations {}", both.short()))
}

/// Whether a server and those that it can reach form a quorum of its configuration.
fn has_majority(view: &View, id: NodeId, server: &Server) -> bool {
    server.has_quorum(|other| view.reaches(id, other))
}

/// The leader with the highest term among those that can reach a quorum.
fn leader<'a>(view: &'a View) -> Option<(NodeId, &'a Server)> {
    let leads =
        running(view).filter(|(id, server)| server.leads() && has_majority(view, *id, server));
    leads.max_by_key(|(_, server)| server.current_term)
}
