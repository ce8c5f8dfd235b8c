//! The controller's loop. At each sync it acts on the answers to its previous poll, stores any
//! change to its plan, and sends the plan out again, which also repairs lost messages.

use super::declare::{Event, State};
use super::message::{Endpoints, Servers, Usage, latest_record};
use super::rollout::{Plan, Seen, Stage};
use super::rules::Rule;
use super::server::Phase;
use super::{Config, Message, Node, Record, Timer};
use crate::common::traffic::autoscaler::{Stabiliser, recommend};
use crate::kit::*;

/// The controller's memory. Only `plan` is also on disk.
#[derive(Clone, Debug)]
pub struct Controller {
    pub(super) config: Rc<Config>,
    pub(super) plan: Plan,
    /// One for each server.
    pub(super) seen: Vec<Seen>,
    /// For each balancer, the generation that it has applied and the servers that it waits for.
    pub(super) applied: Vec<Option<(u64, Servers)>>,
    /// The limit of replicas plus surge at the previous sync.
    pub(super) most_running: usize,
    /// What the servers in service have reported since `measured_us`.
    usage: Usage,
    measured_us: u64,
    /// The percentage of busy workers in the last complete measurement.
    pub(super) utilisation: Option<u64>,
    stabiliser: Stabiliser,
    /// When a balancer last reported requests. It is `None` only while there are no replicas.
    demand_us: Option<u64>,
    /// When it last polled, and for each balancer whether an answer has arrived since.
    polled_us: u64,
    has_answered: Vec<bool>,
}

impl Actor<Node> for Controller {
    const ROLE: Role = Role::Service;

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let plan = match latest_record(disk)? {
            Some(Record::Plan(plan)) => plan,
            _ => Plan::initial(config),
        };
        // The earlier recommendations are lost, so a whole window must pass before scaling in.
        let mut stabiliser = Stabiliser::default();
        stabiliser.record(plan.replicas, cx.now_us());
        cx.set_timer(Timer::Sync, 0);
        Ok(Controller {
            config: config.clone(),
            seen: alloc::vec![Seen::new(plan.generation, cx.now_us()); plan.slots.len()],
            most_running: config.most_running(plan.replicas),
            demand_us: (plan.replicas > 0).then_some(cx.now_us()),
            polled_us: cx.now_us(),
            has_answered: alloc::vec![false; config.nodes.balancers.len()],
            plan,
            applied: alloc::vec![None; config.nodes.balancers.len()],
            usage: Usage::default(),
            measured_us: cx.now_us(),
            utilisation: None,
            stabiliser,
        })
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        if config.sync_interval_us != self.config.sync_interval_us {
            cx.set_timer(Timer::Sync, config.sync_interval_us);
        }
        if !self.config.scales_to_zero() {
            // Nobody has reported demand so far.
            self.demand_us = Some(cx.now_us());
        }
        self.config = config.clone();
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Report { generation, phase, usage } => {
                let (slot, seen) = (&self.plan.slots[from.index()], &mut self.seen[from.index()]);
                if generation == slot.assignment.generation {
                    (seen.phase, seen.missed_polls) = (Some(phase), 0);
                    if slot.stage == Stage::Serving && phase == Phase::Ready {
                        self.usage.add(usage);
                    }
                }
            }
            Message::Applied { generation, busy } => {
                let balancer = from.index() - self.plan.slots.len();
                self.applied[balancer] = Some((generation, busy));
                self.has_answered[balancer] = true;
            }
            Message::Demand => {
                self.demand_us = Some(cx.now_us());
                if self.plan.replicas == 0 {
                    cx.set_timer(Timer::Sync, 0);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        let before = self.plan.clone();
        self.scale(cx);
        self.reconcile(self.plan.replicas != before.replicas, cx);
        if self.plan != before {
            self.plan.generation += 1;
            cx.write(Record::Plan(self.plan.clone()));
        }
        self.poll(cx);
        cx.set_timer(Timer::Sync, self.config.sync_interval_us);
    }

    fn status(&self) -> NodeStatus {
        State::Controller.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("replicas", self.plan.replicas)
            .field("in-service", self.plan.count(|slot| slot.stage == Stage::Serving))
            .field("running", self.plan.count(|slot| slot.stage != Stage::Off))
            .field("deployed", self.plan.deployed)
            .field("utilisation", self.utilisation.unwrap_or(0))
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        size_of_val(&*self.plan.slots) + size_of_val(&*self.seen)
    }
}

impl Controller {
    /// Hearing nothing does not prove that there are no requests. So every balancer must have
    /// answered the last poll, and none may have reported demand, however short the timeout is.
    fn is_idle(&self, now_us: u64) -> bool {
        self.demand_us.is_none_or(|demand_us| {
            now_us - demand_us >= self.config.idle_timeout_us
                && demand_us < self.polled_us
                && !self.has_answered.contains(&false)
        })
    }

    /// Decides how many servers should be in service.
    fn scale(&mut self, cx: &mut Context<Node>) {
        let (config, now_us) = (self.config.clone(), cx.now_us());
        let is_due = now_us - self.measured_us >= config.scale_interval_us;
        if is_due {
            self.utilisation = core::mem::take(&mut self.usage).percent();
            self.measured_us = now_us;
        }
        if config.scales_to_zero() && self.is_idle(now_us) {
            if self.plan.replicas > 0 {
                cx.event(Event::ScaleToZero).emit();
            }
            (self.plan.replicas, self.demand_us) = (0, None);
            return;
        }
        let usual = if config.autoscales { 1 } else { config.initial() };
        let least = if config.replicas == 0 { usual } else { config.replicas };
        let least = least.min(config.nodes.servers);
        if self.plan.replicas == 0 {
            cx.event(Event::ColdStart).index(least.into()).emit();
            (self.plan.replicas, self.demand_us) = (least, Some(now_us));
            return self.stabiliser.record(least, now_us);
        }
        if !config.autoscales {
            self.plan.replicas = least;
            return self.stabiliser.record(self.plan.replicas, now_us);
        }
        let Some(utilisation) = self.utilisation.filter(|_| is_due) else { return };
        let (replicas, ready) = (self.plan.replicas, self.available() as u16);
        let mut wanted = recommend(replicas, ready, utilisation, config.target_percent)
            .max(config.replicas)
            .clamp(1, config.nodes.servers);
        self.stabiliser.record(wanted, now_us);
        if wanted < replicas && config.rules.is_on(Rule::Stabilise) {
            wanted = self.stabiliser.highest(config.stabilisation_us, now_us).min(replicas);
        }
        if wanted != replicas {
            let event = if wanted > replicas { Event::ScaleOut } else { Event::ScaleIn };
            cx.event(event).index(wanted.into()).emit();
            self.plan.replicas = wanted;
        }
    }

    /// Nothing leaves before the plan is on disk, so a generation never stands for two plans.
    fn poll(&mut self, cx: &mut Context<Node>) {
        self.polled_us = cx.now_us();
        self.has_answered.fill(false);
        for (server, slot) in self.plan.slots.iter().enumerate() {
            // A cold start needs to know which of the unused machines are up.
            if slot.stage != Stage::Off || self.config.scales_to_zero() {
                self.seen[server].missed_polls += 1;
                cx.send(NodeId(server as u16), Message::Assign(slot.assignment), cx.written());
            }
        }
        let endpoints =
            Endpoints { generation: self.plan.generation, servers: self.plan.serving() };
        for &balancer in &self.config.nodes.balancers {
            cx.send(balancer, Message::Endpoints(endpoints), cx.written());
        }
    }
}
