//! A design over one stretch of time, as the picture and the diagnosis see it: the measurements of
//! that stretch, and the roles, settings and faults at its end.

use super::View;
use super::message::Outcome;
use super::plan::{LinkPlan, Plan};
use super::readings::Readings;
use crate::common::traffic::picture::rounded;
use crate::kit::{NodeId, Rc, String, Vec, secs};
use alloc::format;
use happens_before_sim::design::{Design, Metric, PartId, PartKind, Period, Setting, Subject};
use happens_before_sim::language::LinkSetting;
use happens_before_sim::world::{FaultState, Impairment, Links};

/// One percent, in the unit of shares.
pub const PERCENT: u64 = 10_000;

/// The nodes that are measured together: a part, or a database's primaries, or its replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tier {
    pub part: PartId,
    pub is_replica: bool,
}

impl Tier {
    pub fn of(part: PartId) -> Tier {
        Tier { part, is_replica: false }
    }

    pub fn replicas(part: PartId) -> Tier {
        Tier { part, is_replica: true }
    }
}

impl From<Tier> for Subject {
    fn from(Tier { part, is_replica }: Tier) -> Subject {
        if is_replica { Subject::Replicas(part) } else { Subject::Part(part) }
    }
}

impl From<&LinkPlan> for Subject {
    fn from(&LinkPlan { from, to, is_replica, .. }: &LinkPlan) -> Subject {
        if is_replica { Subject::ReplicaCall(from, to) } else { Subject::Call(from, to) }
    }
}

/// The worst fault among some nodes.
pub struct Outage {
    pub fault: Impairment,
    /// The nodes that have it.
    pub nodes: Vec<NodeId>,
    /// All of them have it.
    pub is_total: bool,
    /// When it reached the last of them.
    pub since_us: u64,
}

impl Outage {
    /// What the nodes are, such as "down".
    pub fn adjective(&self) -> &'static str {
        match self.fault {
            Impairment::Down => "down",
            Impairment::Paused => "paused",
            Impairment::BrokenDisk => "unable to write",
            Impairment::SlowDisk(_) => "slow to write",
            _ => "slow",
        }
    }

    pub fn stops_all(&self) -> bool {
        self.is_total && self.fault <= Impairment::Paused
    }
}

/// What is wrong with the network between two sets of nodes.
#[derive(Clone, Copy, PartialEq)]
pub enum LinkFault {
    Cut,
    PartlyCut,
    Clogged,
    Lossy,
}

impl LinkFault {
    pub fn adjective(self) -> &'static str {
        ["cut", "partly cut", "clogged", "losing messages"][self as usize]
    }
}

pub struct Survey<'a> {
    pub view: &'a View<'a>,
    pub readings: Readings<'a>,
    /// Its settings are those of the present, so use only its structure.
    pub plan: &'a Plan,
    pub design: Rc<Design>,
    pub from_us: u64,
    pub to_us: u64,
    /// The instant of the roles, settings and faults.
    at_us: u64,
    /// The faults up to that instant.
    pub faults: &'a [Rc<FaultState>],
}

impl<'a> Survey<'a> {
    pub fn new(view: &'a View<'a>, (from_us, to_us): (u64, u64), at_us: u64) -> Survey<'a> {
        let (readings, plan, log) =
            (Readings::of(view), &view.config().plan, view.kernel().fault_log());
        let design = view.design_at(at_us).unwrap_or_else(|| plan.design.clone());
        let faults = &log[..log.partition_point(|it| it.since_us <= at_us)];
        Survey { view, readings, plan, design, from_us, to_us, at_us, faults }
    }

    pub fn period(&self) -> Period {
        Period::Between(self.from_us, self.to_us)
    }

    pub fn measure(&self, subject: impl Into<Subject>, metric: Metric) -> Option<u64> {
        self.readings.measure(subject.into(), metric, self.period())
    }

    /// A measurement, or 0 if there was nothing to measure.
    pub fn get(&self, subject: impl Into<Subject>, metric: Metric) -> u64 {
        self.measure(subject, metric).unwrap_or(0)
    }

    pub fn ended_with(&self, subject: impl Into<Subject>, outcome: Outcome) -> u64 {
        self.readings.ended_with(subject.into(), outcome, self.period())
    }

    pub fn per_second(&self, count: u64) -> u64 {
        let length_us = (self.to_us - self.from_us).max(1);
        (secs(count) + length_us / 2) / length_us
    }

    /// The most common way in which a link's attempts failed, if any did.
    pub fn main_failure(&self, link: &LinkPlan) -> Option<Outcome> {
        use Outcome::*;
        self.measure(link, Metric::Errors).filter(|&errors| errors > 0)?;
        let of_callee = [Error, CallFailed, Expired, NotServing, Full, Shed, Limited, Conflict];
        let all =
            of_callee.into_iter().chain([Timeout, Down, BreakerOpen, BulkheadFull, Unhealthy]);
        all.max_by_key(|&outcome| self.ended_with(link, outcome))
    }

    pub fn kind(&self, part: PartId) -> PartKind {
        self.design.parts[part].kind
    }

    pub fn setting(&self, part: PartId, setting: Setting) -> u64 {
        self.design.parts[part].get(setting)
    }

    pub fn has_replicas(&self, part: PartId) -> bool {
        self.setting(part, Setting::Replicas) > 0
    }

    /// All tiers, with replicas right after their primaries.
    pub fn tiers(&self) -> impl Iterator<Item = Tier> {
        let parts = (0..self.design.parts.len()).filter(|&it| self.kind(it) != PartKind::Region);
        let tiers = parts.flat_map(|part| [Tier::of(part), Tier::replicas(part)]);
        tiers.filter(|tier| !tier.is_replica || self.has_replicas(tier.part))
    }

    pub fn name(&self, Tier { part, is_replica }: Tier) -> String {
        let role = if is_replica { " replica" } else { " primary" };
        [self.plan.part_name(part), if self.has_replicas(part) { role } else { "" }].concat()
    }

    pub fn links_from(&self, part: PartId) -> &'a [LinkPlan] {
        &self.plan.links[self.plan.parts[part].links.clone()]
    }

    /// The tier that a link's attempts reach. After a failover, the primary may stand in for the
    /// replicas.
    pub fn callee(&self, link: &LinkPlan) -> Tier {
        let stands_in = || {
            self.setting(link.to, Setting::Failover) > 0
                && self.get(Tier::replicas(link.to), Metric::Requests) == 0
                && self.get(link, Metric::Throughput) > 0
        };
        let is_replica = link.is_replica && self.has_replicas(link.to) && !stands_in();
        Tier { part: link.to, is_replica }
    }

    /// A tier's nodes, including spare ones.
    pub fn nodes(&self, tier: Tier) -> Vec<NodeId> {
        let all: Vec<NodeId> = self.plan.parts[tier.part].nodes.clone().map(NodeId).collect();
        if !self.has_replicas(tier.part) {
            return all;
        }
        let shards = all.chunks(self.setting(tier.part, Setting::Replicas) as usize + 1);
        let own = shards.flat_map(|copies| {
            let primary = copies.iter().find(|it| self.readings.is_primary_at(**it, self.at_us));
            copies
                .iter()
                .filter(move |it| (*it != primary.unwrap_or(&copies[0])) == tier.is_replica)
        });
        own.copied().collect()
    }

    pub fn nodes_in_use(&self, tier: Tier) -> Vec<NodeId> {
        let mut nodes = self.nodes(tier);
        if nodes.len() > 1 && self.kind(tier.part).runs_steps() {
            let least = self.setting(tier.part, Setting::Instances);
            nodes.truncate(self.get(tier, Metric::Instances).max(least) as usize);
        }
        nodes
    }

    pub fn nodes_in_region(&self, region: PartId) -> Vec<NodeId> {
        let nodes = (0..).map(NodeId).zip(&self.plan.instances);
        nodes.filter(|(_, it)| it.region == Some(region)).map(|(node, _)| node).collect()
    }

    /// The region that all these nodes are in, if there is one.
    pub fn region_of(&self, nodes: &[NodeId]) -> Option<PartId> {
        let region = |node: &NodeId| self.plan.instances[node.index()].region;
        region(nodes.first()?).filter(|&first| nodes.iter().all(|it| region(it) == Some(first)))
    }

    pub fn outage(&self, among: &[NodeId]) -> Option<Outage> {
        let state = self.faults.last()?;
        let impaired = among.iter().filter_map(|&node| Some((node, state.of(node)?)));
        let fault = impaired.clone().map(|(_, (fault, _))| fault).min()?;
        let worst = impaired.filter(|(_, it)| it.0 == fault);
        let since_us = worst.clone().map(|(_, it)| it.1).max()?;
        let nodes: Vec<NodeId> = worst.map(|(node, _)| node).collect();
        Some(Outage { fault, is_total: nodes.len() == among.len(), nodes, since_us })
    }

    /// The fault that all servers of a region have.
    pub fn region_outage(&self, region: PartId) -> Option<Outage> {
        let mut servers = self.nodes_in_region(region);
        servers.retain(|node| !self.view.kernel().is_client(*node));
        self.outage(&servers).filter(|outage| outage.is_total)
    }

    fn network(&self) -> Option<&'a Links> {
        self.faults.last().map(|state| &state.links)
    }

    /// Whether a partition separates these nodes from all other parts.
    pub fn is_cut_off(&self, nodes: &[NodeId]) -> bool {
        let Some((links, first)) = self.network().zip(nodes.first()) else { return false };
        let serving = self.plan.parts.iter().flat_map(|part| part.nodes.clone().map(NodeId));
        !links.groups.is_empty() && { serving }
            .all(|it| links.divided(*first, it) != nodes.contains(&it))
    }

    pub fn fault_between(&self, one: Tier, other: Tier) -> Option<LinkFault> {
        let links = self.network()?;
        let lossy = links
            .overrides()
            .filter(|(_, all)| all.iter().any(|it| matches!(it, LinkSetting::Loss(1..))));
        let lossy: Vec<(u16, u16)> = lossy.map(|(pair, _)| pair).collect();
        if !links.is_broken() && lossy.is_empty() {
            return None;
        }
        let [these, those] = [one, other].map(|tier| self.nodes_in_use(tier));
        let position = |a, b| {
            Some(
                these.binary_search(&NodeId(a)).ok()? * those.len()
                    + those.binary_search(&NodeId(b)).ok()?,
            )
        };
        let pair = |(a, b): (u16, u16)| position(a, b).or_else(|| position(b, a));
        let divided = these.iter().flat_map(|a| those.iter().map(|b| links.divided(*a, *b)));
        let mut is_cut: Vec<bool> = divided.collect();
        links.cuts.iter().copied().filter_map(pair).for_each(|it| is_cut[it] = true);
        if is_cut.contains(&true) {
            Some(if is_cut.contains(&false) { LinkFault::PartlyCut } else { LinkFault::Cut })
        } else if links.clogs.iter().any(|it| pair((it.0, it.1)).is_some()) {
            Some(LinkFault::Clogged)
        } else {
            lossy.into_iter().find_map(pair).map(|_| LinkFault::Lossy)
        }
    }

    /// A measured duration in words.
    pub fn duration(&self, subject: impl Into<Subject>, metric: Metric) -> Option<String> {
        self.measure(subject, metric).map(rounded)
    }
}

/// A share in words. It is 0% or 100% only if it is exactly that.
pub fn percent(share: u64) -> String {
    match (share + PERCENT / 2) / PERCENT {
        0 if share > 0 => "under 1%".into(),
        100 if share < 100 * PERCENT => "over 99%".into(),
        whole => format!("{whole}%"),
    }
}

/// Whether any node is impaired, or any link is cut or clogged.
pub fn has_fault(state: &FaultState) -> bool {
    !state.nodes.is_empty() || state.links.is_broken()
}
