//! The check of progress: requests that the cluster must serve in time.

use super::declare::check;
use super::hints::{Diagnosis, Rule};
use super::workload::objection;
use crate::advice::{self, Clues};
use crate::declare::{Backend, Config};
use crate::history::Line;
use crate::request::{Ending, Request};
use happens_before::check::Finding;
use happens_before::process::NodeId;
use happens_before::run::seconds;
use happens_before::view::Status;
use happens_before::world::Kernel;

/// A majority that is running and connected must serve a request within this time.
const DEADLINE_US: u64 = 10_000_000;
/// The pause before the next node is tried.
const RETRY_US: u64 = 60_000;

/// Whether both nodes are running, and messages pass both ways.
pub fn reaches(kernel: &Kernel, a: NodeId, b: NodeId) -> bool {
    let passes = |from, to| {
        kernel.node(from).effective_status() == Status::Up
            && (from == to || kernel.links.connected(from, to) && !kernel.links.clogged(from, to))
    };
    passes(a, b) && passes(b, a)
}

/// The nodes that reach a majority.
pub fn majority(kernel: &Kernel) -> Vec<NodeId> {
    let nodes = || (0..kernel.servers).map(NodeId);
    let reached = |node| nodes().filter(|peer| reaches(kernel, node, *peer)).count();
    nodes().filter(|node| 2 * reached(*node) > kernel.servers.into()).collect()
}

/// Why a test cannot go on.
#[derive(Clone)]
pub enum Stall {
    Violated(Diagnosis),
    Unknown(String),
}

#[derive(Clone)]
pub struct Demand {
    pub request: Request,
    /// The majority, and since when it has been the same.
    nodes: Vec<NodeId>,
    since_us: u64,
    /// The ends of the attempts so far.
    failures: Vec<Line>,
}

impl Demand {
    pub fn new(request: Request) -> Demand {
        Demand { request, nodes: Vec::new(), since_us: 0, failures: Vec::new() }
    }

    /// Takes in the end of an attempt, and returns whether the request has been served.
    pub fn is_met_by(&mut self, line: Line) -> Result<bool, Stall> {
        let is_open = |it: &Line| it.entry.ending == Some(Ending::Info);
        match line.entry.ending.as_ref().filter(|it| it.is_handled(&self.request)) {
            // An earlier attempt with an unknown outcome may have changed the key.
            Some(Ending::Fail(code))
                if let Some(why) = objection(&self.request, *code)
                    && !self.failures.iter().any(is_open) =>
            {
                let statement = format!("“{}” got error {code}, although {why}.", self.request);
                let finding = Finding::new(check::ANSWERS, line.entry.node, statement);
                Err(Stall::Violated(Diagnosis::new(finding, &[Rule::Store, Rule::Apply])))
            }
            Some(_) => Ok(true),
            None => {
                self.failures.push(line);
                Ok(false)
            }
        }
    }

    /// Starts the deadline again whenever the majority changes, and until the scenario's faults are over.
    pub fn watch(&mut self, config: &Config, kernel: &Kernel) {
        let nodes = majority(kernel);
        let is_whole = nodes.iter().all(|a| nodes.iter().all(|b| reaches(kernel, *a, *b)));
        if nodes != self.nodes || nodes.is_empty() || !is_whole || kernel.now_us < config.calm_us {
            (self.nodes, self.since_us) = (nodes, kernel.now_us);
        }
    }

    /// The node for the next attempt, or else when to ask again.
    pub fn next_node(&self, leader: Option<NodeId>, now_us: u64) -> Result<NodeId, u64> {
        let wanted = match self.failures.last() {
            Some(last) if now_us < last.time_us + RETRY_US => return Err(last.time_us + RETRY_US),
            Some(last) => last.entry.node.0 + 1,
            None => leader.map_or_default(|it| it.0),
        };
        let next = self.nodes.iter().find(|it| it.0 >= wanted).or(self.nodes.first());
        next.copied().ok_or((now_us / RETRY_US + 1) * RETRY_US)
    }

    pub fn check_deadline(
        &self,
        now_us: u64,
        is_first: bool,
        config: &Config,
    ) -> Result<(), Stall> {
        if now_us < self.since_us + DEADLINE_US || self.failures.is_empty() {
            return Ok(());
        }
        if let Backend::Processes(transcript) = &config.backend {
            let lag = &transcript.borrow().lag;
            if 4 * lag.within(self.since_us, now_us) > DEADLINE_US {
                return Err(Stall::Unknown(lag.excuse("the nodes may have had too little time")));
            }
        }
        let names: Vec<&str> = self.nodes.iter().map(|it| config.name(*it)).collect();
        let open = self.failures.iter().filter(|it| it.entry.ending == Some(Ending::Info)).count();
        let mut statement = format!(
            "No node served “{}” for {} s, although a majority ({}) was running and connected from \
             {} on. Of {} attempts, {open} timed out or had an unknown outcome.",
            self.request,
            DEADLINE_US / 1_000_000,
            names.join(", "),
            seconds(self.since_us),
            self.failures.len(),
        );
        let is_unsupported =
            self.failures.iter().any(|it| it.entry.ending == Some(Ending::Fail(10)));
        if is_first || is_unsupported || config.nodes == 1 {
            statement +=
                &advice::for_errors(self.failures.iter(), false, &Clues::default(), config);
        }
        // A leader that cannot commit leaves its requests open.
        let rules: &[Rule] = match open {
            _ if is_unsupported => &[Rule::Store],
            _ if config.nodes == 1 => &[Rule::Store, Rule::Apply, Rule::Elect],
            3.. if config.needs_replication => &[Rule::Replicate, Rule::Elect, Rule::Apply],
            _ => &[Rule::Elect, Rule::Replicate],
        };
        let violation =
            Finding::new(check::PROGRESS, NodeId(0), statement).stalled_since(self.since_us);
        Err(Stall::Violated(Diagnosis::new(violation.nodes(self.nodes.clone()), rules)))
    }
}
