//! Plays a test step by step: the opening, each fault's script, random requests up to the time
//! limit, and a last audit. It acts whenever a client has a turn, and schedules those turns.

use super::faults::Fault;
use super::holds::{Holds, Policy, message_name};
use super::observer::Observer;
use super::progress::{Demand, Stall};
use super::report::{Reports, Role};
use super::script::{
    BRIEF_MS, CATCH_UP_MS, ELECTION_TIMEOUT_MAX_MS, PATIENT_MS, Probe, Script, Step,
};
use super::successions::{Modes, Situation};
use super::workload::{Load, Workload, opening};
use crate::client::Call;
use crate::declare::Config;
use crate::history::Line;
use crate::nemesis::shuffle;
use crate::request::Request;
use happens_before::draw::Purpose;
use happens_before::language::{Action, Fate, MessageName};
use happens_before::process::NodeId;
use happens_before::rng::Rng;
use happens_before::world::Kernel;
use std::collections::VecDeque;
use std::rc::Rc;

/// A node that has been silent for this long is not about to send.
const SILENCE_US: u64 = 1_200 * ELECTION_TIMEOUT_MAX_MS;
/// By then a node that can win an election has usually won it.
const ELECTION_US: u64 = 2 * SILENCE_US;
/// The timeout of a request that outlasts an election.
const LONG_TIMEOUT_MS: u64 = 3_000;

/// What the director needs from the judge.
pub enum Cue {
    Check,
    Finish,
    /// Why, and how many elections have been won since the request was first made.
    Stalled(Stall, usize),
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
    holds: Holds,
    modes: Modes,
    /// How many elections had been won when the present fault or succession began.
    winners_before: usize,
    /// The same for the present demand.
    winners_at_demand: usize,
    /// Until then a client waits for a request with a long timeout.
    patient_until_us: u64,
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

    /// Takes in what a node has done in one handler, before its messages leave.
    pub fn watch(&mut self, node: NodeId, reports: &Reports, kernel: &mut Kernel) {
        let made = self.observer.roles.note(node, reports, kernel.now_us);
        if let Some(made) = made {
            self.holds.note_move(node, made, kernel);
        }
        // These draws are apart from the scripts', which therefore do not depend on the traffic.
        let mut rng = Rng::new(kernel.seed, Purpose::Chaos, kernel.events.into());
        self.holds.intercept(node, &reports.sent, &self.observer.roles, &mut rng, kernel);
        let must_act = match self.steps.front() {
            Some(Step::AwaitSends(links)) => links.iter().any(|(from, _)| *from == node),
            Some(Step::AwaitHeartbeat(from, _)) => *from == node,
            Some(Step::AwaitStepDown(nodes)) => nodes.contains(&node),
            Some(Step::AwaitTimeouts(..) | Step::AwaitWinner) => made.is_some(),
            _ => false,
        };
        if must_act {
            kernel.schedule_turn(kernel.now_us);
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
            Some(Fault::HoldMessages) => self.modes.holds = true,
            Some(Fault::CrashNodes) => self.modes.crashes = true,
            Some(Fault::DuplicateMessages) => {
                // An earlier request may still be forwarded, so its key is not read again.
                self.workload.retire_keys(0);
                self.workload.is_idempotent = true;
            }
            Some(fault) => self.steps.extend([Step::Serve(Probe::Write), Step::Begin(fault)]),
            None if kernel.now_us <= config.time_limit_us => {
                self.steps.push_back(Step::LoadMs(200))
            }
            None => {
                self.workload.retire_keys(3);
                self.steps.extend([
                    Step::ReleaseAll,
                    Step::Serve(Probe::Write),
                    Step::Audit,
                    Step::Finish,
                ]);
            }
        }
    }

    fn play(&mut self, step: &Step, config: &Config, kernel: &mut Kernel) -> Flow {
        let (now_us, began_us) = (kernel.now_us, self.began_us);
        let until = |us: u64| if now_us < us { Flow::WaitUntil(us) } else { Flow::Next };
        let sent = |from, to| self.observer.sent_since(from, to, self.began_after);
        let roles = &self.observer.roles;
        let is_won = roles.winners.len() > self.winners_before;
        match step {
            Step::Inject(action) => kernel.schedule_action(action.clone()),
            Step::SleepMs(ms) => return until(began_us + 1_000 * ms),
            Step::AwaitSends(links) => {
                if links.iter().any(|(from, to)| sent(*from, *to).is_none()) {
                    return until(began_us + SILENCE_US);
                }
            }
            Step::LearnHeartbeats(leader) => self.observer.learn_heartbeats(*leader),
            Step::AwaitHeartbeat(from, to) => {
                if !sent(*from, *to).is_some_and(|it| self.observer.is_like_heartbeat(it)) {
                    return until(began_us + SILENCE_US);
                }
            }
            Step::AwaitStepDown(nodes) => {
                if nodes.iter().any(|node| roles.of(*node) == Role::Leader) {
                    return until(began_us + 1_000 * PATIENT_MS);
                }
            }
            Step::AwaitTimeouts(nodes, count) => {
                if nodes.iter().any(|node| roles.attempts_since(*node, began_us) < *count) {
                    return until(began_us + ELECTION_US);
                }
            }
            Step::AwaitWinner if !is_won => return until(began_us + ELECTION_US),
            Step::ExpectElection => self.begin_election(),
            Step::HoldBy(policy) => self.holds.policy = *policy,
            Step::ReleaseSome => {
                let mut rng = self.rng(kernel);
                self.holds.release_some(&mut rng, kernel);
            }
            Step::ReleaseRequestsOf(node) => self.holds.release_requests_of(*node, kernel),
            Step::ReleaseAll => self.holds.release_all(kernel),
            // It must see the faults that the steps before it have injected.
            Step::Serve(_) if now_us == began_us => return until(now_us + 1),
            Step::Hold(from, to) => self.hold(*from, *to, kernel),
            Step::Release => {
                if let Some(message) = self.held.take() {
                    kernel.schedule_action(Action::Deliver(message));
                }
            }
            Step::Serve(probe) => {
                self.holds.policy = Policy::None;
                let flow = self.serve(probe, config, kernel);
                let winners = self.observer.roles.winners.len() - self.winners_at_demand;
                return flow.unwrap_or_else(|stall| Flow::Cue(Cue::Stalled(stall, winners)));
            }
            Step::Send(node, probe, timeout_ms) => {
                let request = self.workload.request(probe);
                self.offer(request, *node, 1_000 * timeout_ms);
            }
            Step::SendPatiently(node, probe) => {
                let timeout_ms =
                    if now_us < self.patient_until_us { 3 * BRIEF_MS } else { LONG_TIMEOUT_MS };
                self.patient_until_us = self.patient_until_us.max(now_us + 1_000 * timeout_ms);
                self.steps.push_front(Step::Send(*node, probe.clone(), timeout_ms));
            }
            Step::AwaitReplyMs(ms) if self.is_waiting() => return until(began_us + 1_000 * ms),
            Step::AwaitReply if self.is_waiting() => return Flow::Wait,
            Step::LoadMs(ms) if now_us < began_us + 1_000 * ms => return self.load(config, kernel),
            Step::Audit => {
                let reads = self.workload.audit().map(|read| Step::Serve(Probe::Exactly(read)));
                self.insert(Script(reads.chain([Step::Check]).collect()));
            }
            Step::Check => return Flow::Cue(Cue::Check),
            Step::AllowDataLoss if !config.needs_replication => self.workload.retire_keys(0),
            Step::RetireKeys(kept) => self.workload.retire_keys(*kept),
            Step::Suspect(what, rule) => self.observer.suspicion = Some((what, *rule)),
            Step::Begin(fault) => {
                self.observer.begin_fault();
                self.workload.begin_fault();
                self.begin_election();
                let (nodes, mut rng) = (self.leader_first(kernel), self.rng(kernel));
                self.insert(fault.script(&nodes, &kernel.links.laws, &mut rng));
            }
            Step::HandOver(node) => self.hand_over(*node, kernel),
            Step::Succession(left) => {
                self.begin_election();
                self.improvise(kernel, |script, now| script.succession(now, *left));
            }
            Step::Reign(election) => {
                self.improvise(kernel, |script, now| script.reign(*election, is_won, now))
            }
            Step::Improvise(write) => {
                self.begin_election();
                self.improvise(kernel, write);
            }
            Step::Finish if self.faults.is_empty() => return Flow::Cue(Cue::Finish),
            Step::AwaitWinner
            | Step::AwaitReply
            | Step::AwaitReplyMs(_)
            | Step::LoadMs(_)
            | Step::AllowDataLoss
            | Step::Finish => {}
        }
        Flow::Next
    }

    fn serve(&mut self, probe: &Probe, config: &Config, kernel: &Kernel) -> Result<Flow, Stall> {
        let demand = self.demand.get_or_insert_with(|| {
            self.latest = Latest::None;
            self.winners_at_demand = self.observer.roles.winners.len();
            Demand::new(self.workload.request(probe))
        });
        demand.watch(config, kernel);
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
                self.offer(request, node, config.timeout_us);
                Flow::Wait
            }
            Err(time_us) => Flow::WaitUntil(time_us),
        })
    }

    /// Half of the requests go to a leader, and some follow the one before at once.
    fn load(&mut self, config: &Config, kernel: &mut Kernel) -> Flow {
        if kernel.now_us >= self.next_load_us {
            let load = if config.varies_load { Load::varied(kernel.seed) } else { Load::FIXED };
            let mut rng = self.rng(kernel);
            let mut nodes = self.leader_first(kernel);
            let leads = |node: &NodeId| self.observer.roles.of(*node) == Role::Leader;
            // A node that has been replaced without knowing it gets its share.
            if config.varies_load && nodes.iter().any(leads) && rng.percent(load.leaders_percent) {
                nodes.retain(leads);
            }
            let node =
                if !config.varies_load && rng.percent(50) { nodes[0] } else { *rng.pick(&nodes) };
            let request = match config.varies_load && rng.percent(load.reads_percent) {
                true => self.workload.read(),
                false => self.workload.random(&mut rng),
            };
            let is_patient =
                config.varies_load && self.patient_until_us <= kernel.now_us && rng.percent(30);
            let timeout_us = if is_patient { 1_000 * LONG_TIMEOUT_MS } else { load.timeout_us };
            if is_patient {
                self.patient_until_us = kernel.now_us + timeout_us / 4;
            }
            self.offer(request, node, timeout_us);
            if self.modes.holds {
                self.holds.policy = Policy::Some;
                self.holds.release_some(&mut rng, kernel);
            }
            let gap_us = if rng.percent(30) { 1_000 } else { rng.between(1_000, load.gap_us) };
            self.next_load_us = kernel.now_us + gap_us;
        }
        Flow::WaitUntil(self.next_load_us)
    }

    fn hold(&mut self, from: NodeId, to: NodeId, kernel: &mut Kernel) {
        let Some(latest) = self.observer.last_sent(from, to) else { return };
        let message = message_name((from, to), latest, 0, kernel);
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

    fn offer(&mut self, request: Request, node: NodeId, timeout_us: u64) {
        let may_be_repeated = self.workload.is_idempotent && matches!(request, Request::Write(..));
        self.latest = Latest::Offered(Call { request, node, timeout_us, may_be_repeated });
    }

    fn begin_election(&mut self) {
        self.winners_before = self.observer.roles.winners.len();
        if self.workload.is_idempotent {
            self.holds.allow_duplicates();
        }
    }

    /// Inserts steps that depend on who leads now.
    fn improvise(&mut self, kernel: &Kernel, write: impl FnOnce(&mut Script, Situation)) {
        self.observer.leader = self.observer.roles.winners.last().copied().or(self.observer.leader);
        let (mut nodes, mut rng) = (self.leader_first(kernel), self.rng(kernel));
        shuffle(&mut nodes[1..], &mut rng);
        let mut script = Script::default();
        write(
            &mut script,
            Situation { nodes, roles: &self.observer.roles, kernel, modes: self.modes, rng },
        );
        self.insert(script);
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
        nodes.swap(0, self.observer.leader.map_or_default(NodeId::index));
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
