//! Notices silent machines, and evicts their pods. A machine is first marked as unreachable, then
//! tainted at a limited rate, and loses its pods one eviction timeout after that.

use super::super::declare::Event;
use super::super::message::Write;
use super::super::objects::{Cluster, Ending, Health};
use super::super::rules::Rule;
use super::super::{Config, Node, Timer};
use crate::kit::*;
use litemap::LiteMap;

/// How quickly unreachable machines are tainted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pace {
    #[default]
    Normal,
    Slowed,
    Stopped,
}

impl Pace {
    /// When many machines fall silent together, the network is the likelier cause, and their pods
    /// are probably still running.
    fn of(cache: &Cluster, config: &Config) -> Pace {
        let (silent, all) = (cache.unreachable(), cache.machines.len());
        let is_mass =
            silent >= config.unhealthy_min && silent * 100 >= all * config.unhealthy_percent;
        if silent == 0 || !config.rules.is_on(Rule::LimitEvictions) {
            Pace::Normal
        } else if silent == all || (is_mass && all <= config.small_cluster) {
            Pace::Stopped
        } else if is_mass {
            Pace::Slowed
        } else {
            Pace::Normal
        }
    }

    pub fn word(self) -> &'static str {
        match self {
            Pace::Normal => "normal",
            Pace::Slowed => "slowed",
            Pace::Stopped => "stopped",
        }
    }
}

/// What the controller has seen of one machine, by its own monotonic clock.
#[derive(Clone, Copy, Debug)]
struct Observed {
    health: Health,
    /// When the cache first showed this health.
    since_us: u64,
    heard_us: u64,
    /// The latest check found it silent, and it has not been heard from since.
    is_silent: bool,
}

/// The state of this loop.
#[derive(Clone, Debug, Default)]
pub struct Monitor {
    observed: LiteMap<NodeId, Observed>,
    last_taint_us: Option<u64>,
    pub pace: Pace,
}

impl Monitor {
    pub(super) fn hear(&mut self, machine: NodeId, now_us: u64) {
        if let Some(observed) = self.observed.get_mut(&machine) {
            (observed.heard_us, observed.is_silent) = (now_us, false);
        }
    }

    pub(super) fn find_silent(&mut self, config: &Config, now_us: u64) {
        for (_, observed) in self.observed.iter_mut() {
            observed.is_silent = now_us > observed.heard_us + config.grace_us;
        }
    }

    pub(super) fn reconcile(
        &mut self,
        cache: &Cluster,
        config: &Config,
        writes: &mut Vec<Write>,
        cx: &mut Context<Node>,
    ) {
        let pace = Pace::of(cache, config);
        if core::mem::replace(&mut self.pace, pace) == Pace::Normal && pace != Pace::Normal {
            cx.event(Event::Outage).index(cache.unreachable() as u64).emit();
        }
        let is_total = pace == Pace::Stopped && cache.unreachable() == cache.machines.len();
        let mut deadlines = Vec::new();
        for (&machine, member) in cache.machines.iter() {
            let observed = self.observe(machine, member.health, cx.now_us());
            let mark = |health| Write::Mark { machine, revision: member.revision, health };
            match member.health {
                Health::Ready if observed.is_silent => writes.push(mark(Health::Unreachable)),
                // With no machine left, there is nowhere to move pods to.
                Health::Tainted if is_total => writes.push(mark(Health::Unreachable)),
                Health::Tainted => match observed.since_us + config.toleration_us {
                    due_us if due_us > cx.now_us() => deadlines.push(due_us),
                    _ => evict(machine, cache, config, writes, cx),
                },
                _ => {}
            }
        }
        deadlines.extend(self.taint(cache, config, writes, cx.now_us()));
        if let Some(due_us) = deadlines.into_iter().min() {
            cx.set_timer(Timer::Deadline, due_us - cx.now_us());
        }
    }

    fn observe(&mut self, machine: NodeId, health: Health, now_us: u64) -> Observed {
        let new = Observed { health, since_us: now_us, heard_us: now_us, is_silent: false };
        let observed = self.observed.entry(machine).or_insert(new);
        if observed.health != health {
            *observed = new;
        }
        *observed
    }

    /// Taints the machine that has been unreachable for longest, or returns when the rate allows it.
    fn taint(
        &mut self,
        cache: &Cluster,
        config: &Config,
        writes: &mut Vec<Write>,
        now_us: u64,
    ) -> Option<u64> {
        let interval_us = match self.pace {
            _ if !config.rules.is_on(Rule::LimitEvictions) => 0,
            Pace::Normal => config.taint_interval_us,
            Pace::Slowed => config.slow_interval_us,
            Pace::Stopped => return None,
        };
        // Machines that this pass marks may turn the outage into a mass outage.
        if writes.iter().any(|write| matches!(write, Write::Mark { .. })) {
            return None;
        }
        let waiting = cache.machines.iter().filter(|(_, it)| it.health == Health::Unreachable);
        let since_us = |machine| self.observed.get(machine).map(|it: &Observed| it.since_us);
        let (&machine, member) = waiting.min_by_key(|(machine, _)| since_us(*machine))?;
        let due_us = self.last_taint_us.map_or_default(|last_us| last_us + interval_us);
        if due_us > now_us {
            return Some(due_us);
        }
        writes.push(Write::Mark { machine, revision: member.revision, health: Health::Tainted });
        self.last_taint_us = Some(now_us);
        None
    }
}

fn evict(
    machine: NodeId,
    cache: &Cluster,
    config: &Config,
    writes: &mut Vec<Write>,
    cx: &mut Context<Node>,
) {
    let mut count = 0;
    for pod in cache.pods_on(machine).filter(|pod| pod.ending.is_none()) {
        writes.push(Write::End(pod.uid, Ending::Evicted));
        if !config.rules.is_on(Rule::AwaitStop) {
            writes.push(Write::Remove(pod.uid));
        }
        count += 1;
    }
    if count > 0 {
        cx.event(Event::Evict).peer(machine).index(count).emit();
    }
}
