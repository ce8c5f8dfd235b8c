//! Plays a test step by step: the opening, each fault's script, random requests up to the time
//! limit, and a last audit. It acts whenever a client has a turn, and schedules those turns.

use super::declare::DECLARATION;
use super::faults::Fault;
use super::observer::Observer;
use super::progress::{Demand, Stall};
use super::script::{CATCH_UP_MS, ELECTION_TIMEOUT_MAX_MS, Probe, Script, Step, name};
use super::workload::{Workload, opening};
use crate::client::Call;
use crate::declare::Config;
use crate::history::Line;
use happens_before::draw::Purpose;
use happens_before::language::{Action, Fate, Link, MessageName};
use happens_before::process::NodeId;
use happens_before::rng::Rng;
use happens_before::world::Kernel;
use std::collections::VecDeque;
use std::rc::Rc;

/// A node that has been silent for this long is not about to send.
const SILENCE_US: u64 = 1_200 * ELECTION_TIMEOUT_MAX_MS;
/// The longest gap between two random requests, and their timeout.
const LOAD_GAP_US: u64 = 100_000;
const LOAD_TIMEOUT_US: u64 = 400_000;

/// What the director needs from the judge.
pub enum Cue {
    Check,
    Finish,
    Stalled(Stall),
}

enum Flow {
    Next,
    /// The step goes on at this time, or at an earlier turn.
    WaitUntil(u64),
    Wait,
    Cue(Cue),
}

/// The director's latest request.
#[derive(Clone, Default)]
enum Latest {
    #[default]
    None,
    /// No client has taken it yet.
    Offered(Call),
    /// Its client, and a time by which it must have ended.
    Open(NodeId, u64),
    Ended(Line),
}

#[derive(Clone, Default)]
pub struct Director {
    pub observer: Observer,
    /// How many requests have been served before their deadline.
    pub served: u64,
    steps: VecDeque<Step>,
    /// When the first of the steps began, and after how many events.
    began_us: u64,
    began_after: u32,
    faults: VecDeque<Fault>,
    /// How many of the kernel's commands it has seen.
    commands: usize,
    workload: Workload,
    latest: Latest,
    demand: Option<Demand>,
    held: Option<MessageName>,
    next_load_us: u64,
    wake_us: u64,
    draws: u64,
}

impl Director {
    pub fn new() -> Director {
        let mut script = Script::default();
        // A rival may still depose the first leader.
        script.write().sleep(CATCH_UP_MS);
        script.0.extend(opening().map(|request| Step::Serve(Probe::Exactly(request))));
        script.then(Step::AllowDataLoss).then(Step::LoadMs(400)).then(Step::Check);
        Director { steps: script.0.into(), ..Director::default() }
    }

    /// The request for a client that is free.
    pub fn take_call(&mut self, client: NodeId, kernel: &mut Kernel) -> Option<Call> {
        let Latest::Offered(call) = self.latest.clone() else { return None };
        let overdue_us = kernel.now_us + call.timeout_us + 1;
        self.latest = Latest::Open(client, overdue_us);
        kernel.schedule_turn(overdue_us);
        Some(call)
    }

    pub fn note_line(&mut self, line: &Line, kernel: &Kernel) {
        self.observer.note_line(line, kernel);
        if line.entry.ending.is_some()
            && matches!(self.latest, Latest::Open(it, _) if it == line.client)
        {
            self.latest = Latest::Ended(line.clone());
        }
    }

    /// Whether it must act as soon as this node has sent something.
    pub fn watches(&self, node: NodeId) -> bool {
        match self.steps.front() {
            Some(Step::AwaitSends(links)) => links.iter().any(|(from, _)| *from == node),
            Some(Step::AwaitHeartbeat(from, _)) => *from == node,
            _ => false,
        }
    }

    /// Plays steps until one has to wait, or needs the judge.
    pub fn advance(&mut self, config: &Config, kernel: &mut Kernel) -> Option<Cue> {
        self.read_commands(kernel);
        if matches!(self.latest, Latest::Open(_, overdue_us) if overdue_us <= kernel.now_us) {
            // The client has crashed or is paused.
            self.latest = Latest::None;
        }
        loop {
            let Some(step) = self.steps.pop_front() else {
                self.plan(config, kernel);
                continue;
            };
            match self.play(&step, config, kernel) {
                Flow::Next => (self.began_us, self.began_after) = (kernel.now_us, kernel.events),
                Flow::Cue(cue) => return Some(cue),
                wait => {
                    self.steps.push_front(step);
                    if let Flow::WaitUntil(time_us) = wait
                        && std::mem::replace(&mut self.wake_us, time_us) != time_us
                    {
                        kernel.schedule_turn(time_us);
                    }
                    return None;
                }
            }
        }
    }

    fn read_commands(&mut self, kernel: &Kernel) {
        // A line gives its command to each of its nodes, and they share its list of arguments.
        for line in kernel.orders[self.commands..].chunk_by(|a, b| Rc::ptr_eq(&a.1, &b.1)) {
            let (command, arguments) = &line[0];
            let earlier = kernel.orders[..self.commands].last();
            let fault = Fault::ALL[usize::from(*command)];
            if earlier.is_none_or(|it| !Rc::ptr_eq(&it.1, arguments))
                && fault.misfit(kernel.servers).is_none()
            {
                self.faults.push_back(fault);
            }
        }
        self.commands = kernel.orders.len();
    }

    fn plan(&mut self, config: &Config, kernel: &Kernel) {
        match self.faults.pop_front() {
            Some(fault) => self.steps.extend([Step::Serve(Probe::Write), Step::Begin(fault)]),
            None if kernel.now_us <= config.time_limit_us => {
                self.steps.push_back(Step::LoadMs(200))
            }
            None => {
                self.workload.retire_keys(3);
                self.steps.extend([Step::Serve(Probe::Write), Step::Audit, Step::Finish]);
            }
        }
    }

    fn play(&mut self, step: &Step, config: &Config, kernel: &mut Kernel) -> Flow {
        let (now_us, began_us) = (kernel.now_us, self.began_us);
        let until = |us: u64| if now_us < us { Flow::WaitUntil(us) } else { Flow::Next };
        let sent = |from, to| self.observer.sent_since(from, to, self.began_after);
        match step {
            Step::Inject(action) => kernel.schedule_action(action.clone()),
            Step::SleepMs(ms) => return until(began_us + 1_000 * ms),
            Step::AwaitSends(links) => {
                if links.iter().any(|(from, to)| sent(*from, *to).is_none()) {
                    return until(began_us + SILENCE_US);
                }
            }
            Step::LearnHeartbeat(from, to) => self.observer.learn_heartbeat(*from, *to),
            Step::AwaitHeartbeat(from, to) => {
                if !sent(*from, *to).is_some_and(|it| self.observer.is_like_heartbeat(it)) {
                    return until(began_us + SILENCE_US);
                }
            }
            // It must see the faults that the steps before it have injected.
            Step::Serve(_) if now_us == began_us => return until(now_us + 1),
            Step::Hold(from, to) => self.hold(*from, *to, kernel),
            Step::Release => {
                if let Some(message) = self.held.take() {
                    kernel.schedule_action(Action::Deliver(message));
                }
            }
            Step::Serve(probe) => {
                let flow = self.serve(probe, config, kernel);
                return flow.unwrap_or_else(|stall| Flow::Cue(Cue::Stalled(stall)));
            }
            Step::Send(node, probe, timeout_ms) => {
                let request = self.workload.request(probe);
                self.latest =
                    Latest::Offered(Call { request, node: *node, timeout_us: 1_000 * timeout_ms });
            }
            Step::AwaitReply if self.is_waiting() => return Flow::Wait,
            Step::LoadMs(ms) if now_us < began_us + 1_000 * ms => return self.load(kernel),
            Step::Audit => {
                let reads = self.workload.audit().map(|read| Step::Serve(Probe::Exactly(read)));
                self.insert(Script(reads.chain([Step::Check]).collect()));
            }
            Step::Check => return Flow::Cue(Cue::Check),
            Step::AllowDataLoss if !config.needs_replication => self.workload.retire_keys(0),
            Step::Suspect(what, rule) => self.observer.suspicion = Some((what, *rule)),
            Step::Begin(fault) => {
                self.observer.begin_fault();
                self.workload.retire_keys(2);
                let (nodes, mut rng) = (self.leader_first(kernel), self.rng(kernel));
                self.insert(fault.script(&nodes, &kernel.links.laws, &mut rng));
            }
            Step::HandOver(node) => self.hand_over(*node, kernel),
            Step::Finish if self.faults.is_empty() => return Flow::Cue(Cue::Finish),
            Step::AwaitReply | Step::LoadMs(_) | Step::AllowDataLoss | Step::Finish => {}
        }
        Flow::Next
    }

    fn serve(&mut self, probe: &Probe, config: &Config, kernel: &Kernel) -> Result<Flow, Stall> {
        let demand = self.demand.get_or_insert_with(|| {
            self.latest = Latest::None;
            Demand::new(self.workload.request(probe))
        });
        demand.watch(kernel);
        if let Latest::Offered(_) | Latest::Open(..) = self.latest {
            return Ok(Flow::Wait);
        }
        if let Latest::Ended(line) = std::mem::take(&mut self.latest)
            && demand.is_met_by(line)?
        {
            self.demand = None;
            self.served += 1;
            return Ok(Flow::Next);
        }
        demand.check_deadline(kernel.now_us, self.served == 0, config)?;
        Ok(match demand.next_node(self.observer.leader, kernel.now_us) {
            Ok(node) => {
                let request = demand.request.clone();
                self.latest =
                    Latest::Offered(Call { request, node, timeout_us: config.timeout_us });
                Flow::Wait
            }
            Err(time_us) => Flow::WaitUntil(time_us),
        })
    }

    /// Half of the requests go to the leader, and some follow the one before at once.
    fn load(&mut self, kernel: &Kernel) -> Flow {
        if kernel.now_us >= self.next_load_us {
            let mut rng = self.rng(kernel);
            let nodes = self.leader_first(kernel);
            let node = if rng.percent(50) { nodes[0] } else { *rng.pick(&nodes) };
            let request = self.workload.random(&mut rng);
            self.latest = Latest::Offered(Call { request, node, timeout_us: LOAD_TIMEOUT_US });
            let gap_us = if rng.percent(30) { 1_000 } else { rng.between(1_000, LOAD_GAP_US) };
            self.next_load_us = kernel.now_us + gap_us;
        }
        Flow::WaitUntil(self.next_load_us)
    }

    fn hold(&mut self, from: NodeId, to: NodeId, kernel: &mut Kernel) {
        let Some(kind) = self.observer.last_sent(from, to).map(|it| it.kind) else { return };
        let message = MessageName::new(
            Link::new(name(from), name(to)),
            DECLARATION.messages[kind as usize].name.to_string(),
            kernel.sent(from.0, to.0, kind as u8),
        );
        kernel.schedule_action(Action::Fate(Fate::Hold, self.held.insert(message).clone()));
    }

    fn hand_over(&mut self, heir: NodeId, kernel: &Kernel) {
        let nodes = self.leader_first(kernel);
        if let Some(voter) = nodes[1..].iter().find(|it| **it != heir && nodes[0] != heir) {
            let mut script = Script::default();
            script.isolate(&nodes[..1]).favour(heir, *voter).write();
            self.insert(script);
        }
    }

    fn is_waiting(&self) -> bool {
        matches!(self.latest, Latest::Offered(_) | Latest::Open(..))
    }

    fn insert(&mut self, script: Script) {
        script.0.into_iter().rev().for_each(|step| self.steps.push_front(step));
    }

    /// All nodes, with the followers from a random one onwards.
    fn leader_first(&mut self, kernel: &Kernel) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = (0..kernel.servers).map(NodeId).collect();
        nodes.swap(0, self.observer.leader.map_or(0, NodeId::index));
        let turn = self.rng(kernel).between(0, kernel.servers.saturating_sub(2).into());
        nodes[1..].rotate_left(turn as usize);
        nodes
    }

    /// The simulator's choices of a client use the streams from 0 upwards.
    fn rng(&mut self, kernel: &Kernel) -> Rng {
        self.draws += 1;
        Rng::new(kernel.seed, Purpose::Workload, u64::MAX - self.draws)
    }
}
