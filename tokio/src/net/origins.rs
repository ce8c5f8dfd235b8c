//! Which earlier steps the current one goes on from: those in which its bytes and its tasks' requests arrived.

use std::collections::{BTreeMap, BTreeSet};
use tokio::task::Id;

/// As [`Io::step`](happens_before_test::Io::step) gives it.
pub type Step = u32;

/// The request that a task is handling.
#[derive(Clone, Copy)]
struct Request {
    arrival: Step,
    /// Another task has read it, and has then spawned this one.
    is_inherited: bool,
}

#[derive(Default)]
pub struct Origins {
    /// The step in which a segment last arrived. It is known only while the harness keeps a log.
    pub step: Option<Step>,
    pub earlier: BTreeSet<Step>,
    requests: BTreeMap<Id, Request>,
    polled: Option<Id>,
}

#[cfg_attr(
    not(tokio_unstable),
    allow(dead_code, reason = "only that flag gives the hooks for tasks")
)]
impl Origins {
    /// A task is about to be polled, or no longer is.
    pub fn poll(&mut self, task: Option<Id>) {
        self.polled = task;
        self.earlier.extend(self.request().map(|it| it.arrival));
    }

    pub fn spawn(&mut self, task: Id) {
        self.requests.extend(self.request().map(|it| (task, Request { is_inherited: true, ..it })));
    }

    /// The program has read bytes that arrived in that step, either of a request or of a response.
    pub fn read(&mut self, arrival: Step, is_request: bool) {
        self.earlier.insert(arrival);
        let Some(task) = self.polled else { return };
        if is_request {
            self.requests.insert(task, Request { arrival, is_inherited: false });
        } else if self.request().is_some_and(|it| it.is_inherited) {
            // It looks after a connection of a pool, which later requests use too.
            self.requests.remove(&task);
        }
    }

    fn request(&self) -> Option<Request> {
        self.requests.get(&self.polled?).copied()
    }
}
