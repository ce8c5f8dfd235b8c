//! Runs a user's own design: named parts, wired into any graph.
//!
//! `plan` prepares the design for running, and `node` is the code of every part. Nodes report what
//! they do to `watch`, which measures it, traces it and checks the data. `picture` and `why` see
//! the result through `readings`, `survey` and `business`.

mod business;
mod declare;
mod message;
mod node;
mod picture;
mod plan;
mod random;
mod readings;
mod report;
mod rows;
mod survey;
#[cfg(test)]
mod tests;
mod watch;
mod why;

use crate::common::checks::remains::as_concluded;
use crate::kit::*;
use declare::Config;
use happens_before_sim::design::{DataError, Design, Diagnosis, Metric, Period, Setting, Subject};
use message::{Message, Outcome, Reply};

/// The protocol.
pub struct OwnSystem;

type View<'a> = WorldView<'a, OwnSystem>;

impl Protocol for OwnSystem {
    type Process = node::Node;
    type Machine = NoMachine;
    type Check = watch::Watch;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = watch::judgement,
        conclude = watch::conclude,
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::Durability, declare::Invariant::Processing, declare::Invariant::Agreement]),
        narration = include_str!("narration.txt"),
        diagram = |view, _| picture::diagram(view),
        traces = watch::waterfalls,
        adjust_random_run = |draft, _, rng| random::design(draft, rng),
        adjust_live_run = |draft, _, _| random::remove_obstacles(draft),
    }

    fn load_design(config: &mut Config, design: &Rc<Design>) {
        config.plan = plan::Plan::new(design);
    }

    fn connection_refused(message: &Message) -> Option<Message> {
        let Message::Request(attempt, _) = message else { return None };
        Some(Message::Reply(*attempt, Reply::of(Outcome::Down)))
    }

    fn restart_delay_us(config: &Config, node: NodeId, reason: &str) -> Option<u64> {
        (reason == node::OUT_OF_MEMORY)
            .then(|| config.plan.part_of(node).tuning.get(Setting::StartUp))
    }

    /// Any part may be a single point of failure.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn measure_design(
        view: &View,
        subject: Subject,
        metric: Metric,
        period: Period,
    ) -> Option<u64> {
        readings::Readings::of(view).measure(subject, metric, period)
    }

    fn diagnose_design(view: &View, period: Period) -> Option<Diagnosis> {
        why::diagnose(view, period)
    }

    fn data_errors(view: &View, is_over: bool) -> Vec<Rc<DataError>> {
        watch::data_errors(view, is_over)
    }
}
