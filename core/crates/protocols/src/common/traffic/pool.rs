//! A pool of workers behind a bounded queue. The owner decides how long a job holds its worker: for
//! a random service time, and perhaps while it waits for other services.

use super::load::Spread;
use crate::kit::*;
use alloc::collections::{BinaryHeap, VecDeque};
use core::cmp::Reverse;

/// A server's capacity: `work: Work = workers(4); queue(100); service_time(ms(40)); service_times()`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Work {
    pub workers: usize,
    pub queue: usize,
    pub mean_us: u64,
    pub spread: Spread,
}

pub const fn workers(default: u64) -> Parameter {
    count("workers", default, 1..=1_000, "How many requests a server works on at once.").live()
}

pub const fn queue(default: u64) -> Parameter {
    let about = "How many requests can wait at a server. It refuses any more at once.";
    count("queue", default, 0..=100_000, about).live()
}

pub const fn service_time(default_us: u64) -> Parameter {
    let about = "The mean time that a worker needs for one request.";
    duration("service-time", default_us, 1..=secs(60), Scale::Fixed, about).live()
}

pub const fn service_times() -> Parameter {
    let about = "Whether service times are exponentially distributed or all equal.";
    choice("service-times", Spread::TABLE, about).live()
}

impl Setting for Work {
    const PARAMETERS: usize = 4;
    fn read(values: &[(u64, u64)], setup: &Setup) -> Self {
        let (workers, queue) = (usize::read(values, setup), usize::read(&values[1..], setup));
        Work { workers, queue, mean_us: values[2].0, spread: Spread::read(&values[3..], setup) }
    }
}

impl Work {
    pub fn draw_us<P: Process>(&self, cx: &mut Context<P>) -> u64 {
        self.spread.draw(self.mean_us, cx)
    }

    /// How many requests per second one server can finish.
    pub fn capacity(&self) -> u64 {
        self.workers as u64 * secs(1) / self.mean_us
    }
}

/// A worker's position in its pool.
pub type Worker = usize;

/// Jobs are served first come, first served. After each `offer`, `finish` or change of the
/// parameters, call `start_next` until it returns `None`.
#[derive(Clone, Debug)]
pub struct Pool<Job> {
    workers: Vec<Option<Job>>,
    /// The positions in `workers` that have no job.
    idle: BinaryHeap<Reverse<Worker>>,
    busy: usize,
    waiting: VecDeque<Job>,
    /// The queue depth last reported to the meter.
    reported: usize,
}

impl<Job> Default for Pool<Job> {
    fn default() -> Self {
        let (workers, idle, waiting) = Default::default();
        Pool { workers, idle, busy: 0, waiting, reported: 0 }
    }
}

impl<Job> Pool<Job> {
    /// Adds a job, or gives it back if all workers are busy and the queue is full.
    #[inline]
    pub fn offer(&mut self, job: Job, work: &Work) -> Result<(), Job> {
        if self.waiting.len() >= work.queue + work.workers.saturating_sub(self.busy) {
            return Err(job);
        }
        self.waiting.push_back(job);
        Ok(())
    }

    /// Gives the oldest waiting job to an idle worker, if there are both.
    #[inline]
    pub fn start_next<P: Process>(&mut self, work: &Work, cx: &mut Context<P>) -> Option<Worker> {
        if self.busy >= work.workers || self.waiting.is_empty() {
            if core::mem::replace(&mut self.reported, self.waiting.len()) != self.reported {
                cx.measure(Observation::QueueDepth(self.reported as u64));
            }
            return None;
        }
        let worker = self.idle.pop().map_or(self.workers.len(), |Reverse(lowest)| lowest);
        if worker == self.workers.len() {
            self.workers.push(None);
        }
        self.workers[worker] = self.waiting.pop_front();
        self.busy += 1;
        Some(worker)
    }

    /// Like [`start_next`](Self::start_next), but takes the newest job (LIFO).
    pub fn start_newest<P: Process>(&mut self, work: &Work, cx: &mut Context<P>) -> Option<Worker> {
        if self.busy < work.workers && !self.waiting.is_empty() {
            self.waiting.rotate_right(1);
        }
        self.start_next(work, cx)
    }

    /// Adds a job that was admitted earlier and needs a worker again, even if the queue is full.
    pub fn resume(&mut self, job: Job) {
        self.waiting.push_back(job);
    }

    #[inline]
    pub fn job(&self, worker: Worker) -> Option<&Job> {
        self.workers.get(worker)?.as_ref()
    }

    /// Frees a worker, and returns its job.
    #[inline]
    pub fn finish(&mut self, worker: Worker) -> Option<Job> {
        let job = self.workers.get_mut(worker)?.take()?;
        self.idle.push(Reverse(worker));
        self.busy -= 1;
        Some(job)
    }

    #[inline]
    pub fn busy(&self) -> usize {
        self.busy
    }

    /// The waiting jobs, the oldest first.
    pub fn waiting(&self) -> impl ExactSizeIterator<Item = &Job> {
        self.waiting.iter()
    }

    /// The jobs that are in service, and then those that wait.
    pub fn jobs(&self) -> impl Iterator<Item = &Job> {
        self.workers.iter().flatten().chain(&self.waiting)
    }

    /// The jobs that are in service or waiting.
    #[inline]
    pub fn held(&self) -> usize {
        self.busy + self.waiting.len()
    }

    /// The pool as a row of a [`Queues`] panel.
    pub fn row(
        &self,
        label: impl core::fmt::Display,
        work: &Work,
        chip: impl Fn(&Job) -> Chip,
    ) -> Queue {
        let in_use = self.workers.iter().rposition(Option::is_some).map_or_default(|last| last + 1);
        let workers = (0..work.workers.max(in_use)).map(|worker| self.job(worker).map(&chip));
        Queue::new(label, Some(work.queue as u64))
            .waiting(self.waiting.iter().map(&chip))
            .workers(workers)
    }

    pub fn heap_size(&self) -> usize {
        (self.workers.len() + self.waiting.len()) * size_of::<Option<Job>>()
    }
}
