//! A server: a machine that runs one version of the application, with workers behind a queue.

use super::config::Defect;
use super::declare::{Event, State};
use super::message::{Assignment, Failure, Usage, latest_record};
use super::rules::Rule;
use super::{Config, Message, Node, Record, Timer};
use crate::common::traffic::alarms::{AlarmId, Alarms};
use crate::common::traffic::pool::{Pool, Worker};
use crate::kit::*;

/// The version that has the `defect`.
const DEFECTIVE_VERSION: u32 = 2;
/// A cold server needs so many extra service times for a request.
const COLD_PENALTY: u64 = 4;
const WINDOW_US: u64 = secs(1);

/// The state of the application.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Off,
    Starting,
    Ready,
    /// It accepts no more requests, and finishes those that it holds.
    Stopping,
}

/// Something that waits for a worker, with the balancer that sent it.
#[derive(Clone, Copy, Debug)]
pub enum Job {
    Request(NodeId, AlarmId),
    Probe(NodeId, u64),
}

/// A server's memory. Only `assignment` is also on disk.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Rc<Config>,
    assignment: Assignment,
    pub(super) phase: Phase,
    /// The version that it runs, or ran last.
    pub(super) version: u32,
    /// When it became ready, unless it was running and warm when the run began.
    ready_us: Option<u64>,
    pub(super) pool: Pool<Job>,
    alarms: Alarms<Timer, Worker>,
    served: u64,
    /// Its workers' usage while it was ready, up to `counted_us`.
    usage: Usage,
    /// The parts of `usage` in the previous window and in the present one.
    windows: [Usage; 2],
    /// The part of `usage` that the controller has not been told.
    unreported: Usage,
    counted_us: u64,
}

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let assignment = match latest_record(disk)? {
            Some(Record::Assignment(assignment)) => assignment,
            _ => Assignment { generation: 0, version: (cx.id().0 < config.initial()).then_some(1) },
        };
        let mut server = Server {
            config: config.clone(),
            assignment,
            phase: Phase::Off,
            version: 1,
            ready_us: None,
            pool: Pool::default(),
            alarms: Alarms::new(Timer::Alarm),
            served: 0,
            usage: Usage::default(),
            windows: Default::default(),
            unreported: Usage::default(),
            counted_us: cx.now_us(),
        };
        match assignment.version {
            Some(1) if cx.now_us() == 0 => server.phase = Phase::Ready,
            Some(version) => server.start(version, cx),
            None => {}
        }
        Ok(server)
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.count_usage(cx.now_us());
        self.config = config.clone();
        self.work(cx);
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        self.count_usage(cx.now_us());
        match *message {
            Message::Request(id) => match self.accept(Job::Request(from, id), cx) {
                Ok(()) => self.work(cx),
                Err(failure) => cx.send(from, Message::Error(id, failure), WriteId::NONE),
            },
            Message::Probe(probe) if self.config.are_probes_queued => {
                match self.pool.offer(Job::Probe(from, probe), &self.config.work) {
                    Ok(()) => self.work(cx),
                    Err(_) => cx.send(from, Message::Unhealthy(probe), WriteId::NONE),
                }
            }
            Message::Probe(probe) => self.answer_probe(from, probe, cx),
            Message::Assign(assignment) => self.obey(from, assignment, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        self.count_usage(cx.now_us());
        if timer == Timer::StartUp {
            (self.phase, self.ready_us) = (Phase::Ready, Some(cx.now_us()));
            return cx.event(Event::Ready).index(self.version.into()).emit();
        }
        while let Some(worker) = self.alarms.take_due(cx) {
            if let Some(Job::Request(balancer, id)) = self.pool.finish(worker) {
                self.served += 1;
                cx.measure(Observation::Served);
                cx.send(balancer, Message::Reply(id), WriteId::NONE);
            }
        }
        self.work(cx);
    }

    fn status(&self) -> NodeStatus {
        match self.phase {
            Phase::Off => State::Off.status(),
            Phase::Starting => State::Starting.in_epoch(self.version.into()),
            Phase::Ready => State::Ready.in_epoch(self.version.into()),
            Phase::Stopping => State::Stopping.in_epoch(self.version.into()),
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("version", self.version)
            .field("workers", self.config.work.workers)
            .field("held", self.pool.held())
            .field("served", self.served)
            .field("utilisation", self.utilisation())
            .field("mean-utilisation", self.usage.percent().unwrap_or(0))
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.pool.heap_size() + self.alarms.heap_size()
    }
}

impl Server {
    /// The percentage of busy workers in the last one to two windows.
    pub(super) fn utilisation(&self) -> u64 {
        let [mut usage, latest] = self.windows;
        usage.add(latest);
        usage.percent().unwrap_or(0)
    }

    fn has(&self, defect: Defect) -> bool {
        self.version == DEFECTIVE_VERSION && self.config.defect == defect
    }

    /// The phase that it reports to others.
    fn claimed_phase(&self) -> Phase {
        let is_hasty = !self.config.rules.is_on(Rule::ReadyAfterStartUp);
        if is_hasty && self.phase == Phase::Starting { Phase::Ready } else { self.phase }
    }

    fn count_usage(&mut self, now_us: u64) {
        let span_us = now_us - core::mem::replace(&mut self.counted_us, now_us);
        if self.phase == Phase::Ready {
            let (busy, workers) = (self.pool.busy() as u64, self.config.work.workers as u64);
            let more = Usage { busy_us: busy * span_us, total_us: workers.max(busy) * span_us };
            self.usage.add(more);
            self.unreported.add(more);
            self.windows[1].add(more);
            if self.windows[1].total_us >= workers * WINDOW_US {
                self.windows = [self.windows[1], Usage::default()];
            }
        }
    }

    fn accept(&mut self, job: Job, cx: &mut Context<Node>) -> Result<(), Failure> {
        if self.phase != Phase::Ready {
            return Err(Failure::Refused);
        }
        let percent = if self.has(Defect::Errors) { 100 } else { self.config.error_percent };
        if percent > 0 && cx.random(1, 100) <= percent {
            return Err(Failure::Internal);
        }
        self.pool.offer(job, &self.config.work).map_err(|_| Failure::QueueFull)
    }

    /// Gives waiting jobs to idle workers, and completes a graceful stop.
    fn work(&mut self, cx: &mut Context<Node>) {
        while let Some(worker) = self.pool.start_next(&self.config.work, cx) {
            if let Some(&Job::Probe(balancer, probe)) = self.pool.job(worker) {
                self.pool.finish(worker);
                self.answer_probe(balancer, probe, cx);
            } else {
                let service_us = self.service_time_us(cx);
                self.alarms.set(service_us, worker, cx);
            }
        }
        if self.phase == Phase::Stopping && self.pool.held() == 0 {
            self.phase = Phase::Off;
            cx.event(Event::Stop).emit();
        }
    }

    fn service_time_us(&self, cx: &mut Context<Node>) -> u64 {
        let (warm_us, warm_up_us) = (self.config.work.draw_us(cx), self.config.warm_up_us);
        let left_us =
            self.ready_us.map_or_default(|it| (it + warm_up_us).saturating_sub(cx.now_us()));
        warm_us + (COLD_PENALTY * warm_us * left_us).checked_div(warm_up_us).unwrap_or(0)
    }

    fn answer_probe(&self, balancer: NodeId, probe: u64, cx: &mut Context<Node>) {
        let (load, weight) = (self.pool.held() as u64, self.config.weight);
        let answer = match self.claimed_phase() {
            Phase::Ready => Message::Healthy { probe, load, weight },
            _ => Message::Unhealthy(probe),
        };
        cx.send(balancer, answer, WriteId::NONE);
    }

    /// The report waits for the disk, so that a restart cannot bring back an older assignment.
    fn obey(&mut self, controller: NodeId, assignment: Assignment, cx: &mut Context<Node>) {
        if assignment.generation > self.assignment.generation {
            self.assignment = assignment;
            cx.write(Record::Assignment(assignment));
            match assignment.version {
                Some(version) => self.start(version, cx),
                None if self.phase != Phase::Off => self.stop(cx),
                None => {}
            }
        }
        let (generation, phase) = (self.assignment.generation, self.claimed_phase());
        let usage = core::mem::take(&mut self.unreported);
        cx.send(controller, Message::Report { generation, phase, usage }, cx.written());
    }

    fn start(&mut self, version: u32, cx: &mut Context<Node>) {
        (self.phase, self.version) = (Phase::Starting, version);
        cx.event(Event::Start).index(version.into()).emit();
        if !self.has(Defect::NeverReady) {
            cx.set_timer(Timer::StartUp, self.config.start_up_us);
        }
    }

    fn stop(&mut self, cx: &mut Context<Node>) {
        self.phase = Phase::Stopping;
        cx.cancel_timer(Timer::StartUp);
        if !self.config.rules.is_on(Rule::DrainFirst) {
            (self.pool, self.alarms) = (Pool::default(), Alarms::new(Timer::Alarm));
        }
        self.work(cx);
    }
}
