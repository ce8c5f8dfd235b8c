//! A node, which is either a source or a host. It also serves clients: it reports the time, and
//! runs tasks that it times with both of its clocks.

use super::declare::{Discipline, Event, State};
use super::filter::{STAGES, Sample};
use super::host::{Association, Host};
use super::message::{Answer, Call, Message, duration};
use super::source::Source;
use super::{Config, Node, Rule, Timer};
use crate::kit::*;
use crate::language::Shift;
use alloc::format;

/// A node's role in clock synchronisation.
#[derive(Clone, Debug, Hash)]
pub enum Duty {
    /// It serves the reference time.
    Source(Source),
    /// It synchronises its clock with other nodes.
    Host(Host),
}

/// A running task, with the clock readings at its start, in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Task {
    id: RequestId,
    due_us: u64,
    wall_us: u64,
    monotonic_us: u64,
}

/// A task's duration according to each clock, in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Measured {
    /// By the wall clock. It can be negative if that clock was stepped back.
    pub wall_us: i64,
    /// By the monotonic clock.
    pub monotonic_us: i64,
}

/// A source or a host, with its running tasks. Its state is kept only in memory.
#[derive(Clone, Debug)]
pub struct Server {
    config: Rc<Config>,
    /// Source or host.
    pub duty: Duty,
    /// The running tasks, sorted by due time.
    tasks: Vec<Task>,
    /// The duration of the last task to finish.
    pub measured: Option<Measured>,
}

impl core::hash::Hash for Server {
    fn hash<H: core::hash::Hasher>(&self, state: &mut H) {
        self.duty.hash(state);
        self.tasks.hash(state);
        self.measured.hash(state);
    }
}

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        Ok(Server::boot(config, cx))
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        Server::on_message(self, from, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        Server::on_timer(self, timer, cx);
    }

    fn status(&self) -> NodeStatus {
        match &self.duty {
            Duty::Source(_) => State::Source.status(),
            Duty::Host(host) if host.target_us.is_some() => State::Host.status(),
            Duty::Host(_) => State::Unset.status(),
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let mut seen = Inspection::default();
        let mut say = |name: &str, value: String| seen.fields.push((name.to_string(), value));
        match &self.duty {
            Duty::Source(source) => say("waiting", source.waiting().to_string()),
            Duty::Host(host) => {
                seen.arc = Some(Timer::Poll);
                if let Some(taken) = &host.taken {
                    let exchange = taken.exchange;
                    let error = duration(exchange.error());
                    seen.state = Shift(taken.offset_us).to_string();
                    say("source", server_name(taken.source));
                    say("there", Shift(exchange.t2 - exchange.t1).to_string());
                    say("back", Shift(exchange.t4 - exchange.t3).to_string());
                    say("offset", Shift(taken.offset_us).to_string());
                    say("delay", duration(exchange.delay()).to_string());
                    say("error", error.to_string());
                }
                if let Some(correction) = &host.correction {
                    let way = if correction.step { "step" } else { "slew" };
                    say("correction", format!("{way} {}", Shift(correction.by_us)));
                }
                if self.has_strata() {
                    say("stratum", host.stratum().to_string());
                    if let Some(root) = host.reference.map(|it| it.root) {
                        say("root-delay", duration(root.delay_us).to_string());
                        say("root-dispersion", duration(root.dispersion_us).to_string());
                        say("root-distance", duration(root.distance_us()).to_string());
                    }
                }
            }
        }
        if self.busy() > 0 {
            say("tasks", self.busy().to_string());
        }
        if let Some(measured) = &self.measured {
            say("took-by-wall", duration(measured.wall_us).to_string());
            say("took-by-monotonic", duration(measured.monotonic_us).to_string());
        }
        seen
    }

    /// Shows each sample's delay in ms and highlights the best. With several sources, shows only
    /// the best sample from each.
    fn cells(&self, most: usize) -> Cells {
        let Duty::Host(host) = &self.duty else {
            return Cells::default();
        };
        let cell = |sample: &Sample, counts: bool| Cell {
            epoch: 0,
            safety: if counts { Safety::Committed } else { Safety::Written },
            label: ((sample.delay_us + 500) / 1_000).to_string(),
        };
        let mut cells = Vec::new();
        if let [known] = host.associations.as_slice() {
            let best = known.filter.best();
            let samples = known.filter.samples().iter();
            cells.extend(samples.map(|sample| cell(sample, Some(*sample) == best)));
            // The log table has one column fewer than the filter has stages.
            if cells.len() == STAGES {
                cells.remove(usize::from(cells[0].safety == Safety::Committed));
            }
        } else {
            let best = host.associations.iter().filter_map(|known| known.filter.best());
            cells.extend(best.map(|sample| cell(&sample, true)));
        }
        cells.truncate(most);
        Cells { first: 1, cells }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        match &self.duty {
            Duty::Source(source) => source.waiting() * 40,
            Duty::Host(host) => {
                host.associations.len() * (size_of::<Association>() + STAGES * size_of::<Sample>())
            }
        }
    }
}

impl Server {
    /// Starts a node. The first `sources` nodes become sources, and the rest become hosts.
    pub fn boot(config: &Rc<Config>, cx: &mut Context<Node>) -> Server {
        let duty = if cx.id().0 < config.sources {
            Duty::Source(Source::new(config.processing_us))
        } else {
            Duty::Host(Host::boot(config, cx))
        };
        Server { config: config.clone(), duty, tasks: Vec::new(), measured: None }
    }

    pub(super) fn has_strata(&self) -> bool {
        self.config.strata > 2
    }

    /// Whether the scenario allows the clock to be stepped.
    pub fn may_step(&self) -> bool {
        self.config.correction == Discipline::Step
    }

    /// Handles a message from a node or a client.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match (message, &mut self.duty) {
            (Message::Poll { number, origin }, Duty::Source(source)) => {
                source.on_poll(from, *number, *origin, cx);
            }
            (Message::Poll { number, origin }, Duty::Host(host)) if self.config.strata > 2 => {
                host.on_poll(from, *number, *origin, cx);
            }
            (Message::Stamps(reply), Duty::Host(host)) => host.on_reply(from, *reply, cx),
            (Message::Ask(id, call), _) => self.on_ask(*id, *call, cx),
            _ => {}
        }
    }

    /// Handles a timer.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match (timer, &mut self.duty) {
            (Timer::Poll, Duty::Host(host)) => host.on_poll_due(cx),
            (Timer::Answer, Duty::Source(source)) => source.on_due(cx),
            (Timer::Task, _) => self.on_task_due(cx),
            _ => {}
        }
    }

    fn on_ask(&mut self, id: RequestId, call: Call, cx: &mut Context<Node>) {
        match call {
            Call::Time => {
                let told = Message::Told(id, Answer::Time(cx.wall_us()));
                cx.send(id.client, told, WriteId::NONE);
            }
            // A retry of a task that is still running. The reply is sent when the task finishes.
            Call::Task(_) if self.tasks.iter().any(|task| task.id == id) => {}
            Call::Task(length_us) => {
                let length_us = length_us.unwrap_or(self.config.task_us);
                let (wall_us, monotonic_us) = (cx.wall_us(), cx.now_us());
                let due_us = monotonic_us + length_us;
                let index = self.tasks.partition_point(|task| task.due_us <= due_us);
                self.tasks.insert(index, Task { id, due_us, wall_us, monotonic_us });
                cx.event(Event::Begin).peer(id.client).epoch(length_us).index(id.number).emit();
                self.arm_task_timer(cx);
            }
        }
    }

    fn on_task_due(&mut self, cx: &mut Context<Node>) {
        let due = self.tasks.partition_point(|task| task.due_us <= cx.now_us());
        for task in self.tasks.drain(..due).collect::<Vec<_>>() {
            let measured = Measured {
                wall_us: cx.wall_us() as i64 - task.wall_us as i64,
                monotonic_us: (cx.now_us() - task.monotonic_us) as i64,
            };
            let by_monotonic = self.config.rules.is_on(Rule::MonotonicDuration);
            let took_us = if by_monotonic { measured.monotonic_us } else { measured.wall_us };
            self.measured = Some(measured);
            cx.event(Event::Finish)
                .peer(task.id.client)
                .epoch(took_us.unsigned_abs())
                .index(task.id.number)
                .emit();
            let told = Message::Told(task.id, Answer::Took(took_us));
            cx.send(task.id.client, told, WriteId::NONE);
        }
        self.arm_task_timer(cx);
    }

    fn arm_task_timer(&self, cx: &mut Context<Node>) {
        if let Some(next) = self.tasks.first() {
            cx.set_timer(Timer::Task, next.due_us.saturating_sub(cx.now_us()));
        }
    }

    /// The number of running tasks.
    pub fn busy(&self) -> usize {
        self.tasks.len()
    }
}
