//! Judges whether the actual state has reached the desired state once the cluster is at rest.

use super::super::declare::Invariant;
use super::super::objects::{Cluster, Pod, Workload};
use super::super::{Config, Plane};
use super::Invariants;
use crate::kit::*;
use alloc::format;

/// For how many resync periods nothing must happen. A repair starts within one, or two on a slow
/// clock, and then takes three messages of at most half a period each.
const PERIODS: u64 = 4;

/// Measures for how long there has been no fault and no change.
#[derive(Clone, Debug, Default)]
pub struct Rest {
    /// The longest resync period of any watcher, including its lag.
    period_us: u64,
    /// The longest bake time of any machine.
    bake_us: u64,
    since_us: Option<u64>,
    /// Looking at every node and link is costly, so it is done only a few times in each period.
    next_look_us: u64,
    /// How many pauses there had been at the last look. Nobody looks while all nodes are paused.
    pauses: u64,
}

impl Rest {
    pub fn allow_for(&mut self, config: &Config) {
        self.period_us = self.period_us.max(config.resync_us + config.lag_us);
        self.bake_us = self.bake_us.max(config.bake_us);
    }

    pub fn disturb(&mut self) {
        self.since_us = None;
    }

    /// During a rollout, the cluster also gets the time to bake a stage, even on a slow clock.
    pub fn has_lasted(&mut self, stored: &Cluster, kernel: &Kernel, now_us: u64) -> bool {
        if kernel.links.has_cuts() {
            self.disturb();
            return false;
        }
        if now_us < self.next_look_us {
            return false;
        }
        self.next_look_us = now_us + self.period_us / 4;
        let pauses = kernel.nodes.iter().map(|node| u64::from(node.pauses)).sum();
        if core::mem::replace(&mut self.pauses, pauses) != pauses || !self.is_calm(kernel) {
            self.disturb();
            return false;
        }
        let is_rolling = stored.workloads.values().any(|it| it.target != it.stable);
        let needed_us = PERIODS * self.period_us + if is_rolling { 2 * self.bake_us } else { 0 };
        now_us - *self.since_us.get_or_insert(now_us) >= needed_us
    }

    fn is_calm(&self, kernel: &Kernel) -> bool {
        let store = Plane::Store.id(kernel.servers);
        let is_sound = |from, to| {
            let link = kernel.links.settings_of(from, to);
            link.loss_ppm == 0
                && link.latency.0.high <= self.period_us / 2
                && !kernel.links.clogged(from, to)
        };
        let is_well = |id| {
            let node = kernel.node(id);
            let is_idle =
                node.ready() && node.slow.0 == 0 && node.disk.written == node.disk.durable;
            is_idle && (id == store || (is_sound(id, store) && is_sound(store, id)))
        };
        kernel.ids().filter(|id| !kernel.is_client(*id)).all(is_well)
            && kernel.flights().all(|it| {
                it.held.is_none() && it.until_us.saturating_sub(it.sent_us) <= self.period_us / 2
            })
    }
}

impl Invariants {
    pub(super) fn convergence(&self) -> Judgement {
        if let Some(difference) = self.difference() {
            return Judgement::TooEarly(difference);
        }
        if self.actual.iter().flatten().any(|it| it.is_crashing) {
            return Judgement::not_judged("pods crash with a configuration that passed all stages");
        }
        if self.stored.unbound().next().is_some() {
            return Judgement::not_judged("no machine can take the pods that are still pending");
        }
        Judgement::of(self.stored.workloads.len() as u64, "workload", "workloads")
    }

    /// Handlers are rare in a cluster that has stopped resyncing, so the run's end counts too.
    pub(in super::super) fn difference_at_end(
        &self,
        kernel: &Kernel,
        now_us: u64,
    ) -> Option<Finding> {
        self.difference_at_rest()
            .filter(|_| self.rest.clone().has_lasted(&self.stored, kernel, now_us))
    }

    pub(super) fn difference_at_rest(&self) -> Option<Finding> {
        let is_complete = self.stored.machines.len() == self.actual.len();
        let difference =
            self.difference().filter(|_| is_complete && self.stored.unreachable() == 0)?;
        let statement = format!("The cluster is at rest, but {difference}.");
        Some(Invariant::Converges.finding(self.id(Plane::Controller), statement))
    }

    fn difference(&self) -> Option<String> {
        self.stored.workloads.values().find_map(|workload| self.difference_in(workload))
    }

    /// How the pods on the machines differ from the desired state, apart from pending pods that
    /// fit nowhere.
    fn difference_in(&self, workload: &Workload) -> Option<String> {
        let (name, desired) = (&workload.template.name, workload.replicas);
        let pods = || self.containers(name).map(|it| &it.pod);
        let stuck = self.stored.active(name).filter(|pod| self.fits_nowhere(pod)).count();
        let actual = pods().count();
        if actual + stuck != desired {
            Some(format!("{name} has {actual} running and {desired} desired"))
        } else if let Some(pod) = pods().find(|pod| !self.is_wanted(pod)) {
            Some(format!("{} still runs after its deletion", pod.name()))
        } else if actual > 0 && workload.target != workload.stable {
            Some(format!("the rollout of {name} is unfinished"))
        } else {
            let pod = pods().find(|pod| pod.release != workload.stable)?;
            Some(format!("{} has the wrong configuration", pod.name()))
        }
    }

    fn fits_nowhere(&self, pod: &Pod) -> bool {
        pod.machine.is_none()
            && self.stored.machines.iter().all(|(&id, member)| {
                !self.stored.is_ready(id)
                    || member.is_cordoned
                    || pod.template.selector.is_some_and(|only| only != id)
                    || !(self.used(id) + pod.template.request).fits(member.capacity)
            })
    }
}
