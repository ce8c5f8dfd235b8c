//! Judges a write by who can have stored it before its client was answered. This needs no reports: a
//! node that has sent nothing since the request, directly or through others, has confirmed nothing.

use super::declare::check;
use super::hints::{Diagnosis, Rule, list};
use super::safety::is_majority;
use crate::declare::Config;
use crate::history::{self, History, Line};
use crate::request::{Ending, Request};
use happens_before::check::Finding;
use happens_before::process::NodeId;
use std::collections::BTreeMap;

#[derive(Clone, Default)]
pub struct Acknowledgements {
    /// For each node and client: when each node sent the latest message that can have influenced it.
    influences: BTreeMap<NodeId, BTreeMap<NodeId, u64>>,
    /// The first write that was acknowledged without a majority.
    pub breach: Option<Diagnosis>,
}

impl Acknowledgements {
    /// Notes a message. What its sender has heard since it sent it counts too, which can only excuse.
    pub fn note_message(&mut self, from: NodeId, to: NodeId, sent_us: u64) {
        let earlier = self.influences.get(&from).cloned().unwrap_or_default();
        let known = self.influences.entry(to).or_default();
        for (node, time_us) in earlier.into_iter().chain([(from, sent_us)]) {
            let latest_us = known.entry(node).or_default();
            *latest_us = time_us.max(*latest_us);
        }
    }

    pub fn note_line(&mut self, line: &Line, history: &History, config: &Config) {
        let changes_a_value = match *line.entry.request {
            Request::Cas(_, from, to) => from != to,
            ref request => matches!(request, Request::Write(..)),
        };
        let is_judged = changes_a_value && config.needs_replication && self.breach.is_none();
        if !is_judged || !matches!(line.entry.ending, Some(Ending::Ok(_))) {
            return;
        }
        let known = self.influences.get(&line.client).into_iter().flatten();
        let nodes: Vec<NodeId> =
            known.filter(|it| *it.1 >= line.called_us).map(|it| *it.0).collect();
        if is_majority(nodes.len(), config) {
            return;
        }
        let node = line.entry.node;
        let others: Vec<&str> =
            nodes.iter().filter(|it| **it != node).map(|it| config.name(*it)).collect();
        let (heard, rules) = match &others[..] {
            [] => ("no other node".to_string(), [Rule::AnswerAfterCommit, Rule::CountCopies]),
            some => (format!("only {}", list(some)), [Rule::CountCopies, Rule::AnswerAfterCommit]),
        };
        let statement = format!(
            "{} acknowledged {} when it had heard from {heard} since that request, so the write cannot \
             have been confirmed by {} of {} nodes.",
            config.name(node),
            history::describe(line, config),
            config.nodes / 2 + 1,
            config.nodes
        );
        let finding = Finding::new(check::COPIES, node, statement).nodes(nodes).in_hindsight();
        let events = history::events_of([line].into_iter(), history).into_iter();
        self.breach =
            Some(Diagnosis::new(events.fold(finding, |it, event| it.step(event, "")), &rules));
    }
}
