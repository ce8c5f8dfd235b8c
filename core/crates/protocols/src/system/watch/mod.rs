//! The run's observer. It passes the nodes' reports to the measurements, the traces and the checks.

mod anomaly;
mod durability;
mod effects;
mod ledger;
mod processing;
mod reads;
mod series;
mod traces;

pub use ledger::share;
pub use series::{Count, Window};
pub use traces::waterfalls;

use super::View;
use super::declare::{Config, Invariant};
use super::message::Record;
use super::node::{Node, Specialty};
use super::plan::Plan;
use super::report::Report;
use crate::kit::*;
use alloc::collections::BTreeMap;
use anomaly::Anomaly;
use happens_before_sim::design::PartId;

#[derive(Clone, Default)]
pub struct Watch {
    pub(super) ledger: ledger::Ledger,
    /// When each node began to act as a primary, and in which epoch.
    pub(super) primaries: Chunked<(u64, NodeId, u32)>,
    pub(super) traces: traces::Traces,
    reads: reads::Reads,
    durability: durability::Durability,
    effects: effects::Effects,
    processing: processing::Processing,
    examined: Examined,
    /// The first finding of each check.
    findings: Vec<Anomaly>,
    /// The nodes that have gone down since the last handler.
    stopped: Vec<NodeId>,
    queues: BTreeMap<NodeId, PartId>,
}

/// What a check has at hand while it looks at one handler.
struct Case<'a> {
    config: &'a Config,
    plan: &'a Plan,
    node: NodeId,
    now_us: u64,
    examined: &'a mut Examined,
    findings: &'a mut Vec<Anomaly>,
}

impl Case<'_> {
    /// Whether a check is promised, and has not been violated yet.
    fn is_open(&self, check: Invariant) -> bool {
        self.config.promises(check) && self.findings.iter().all(|it| it.check != check)
    }

    fn violate(&mut self, finding: Anomaly) {
        if self.is_open(finding.check) {
            self.findings.push(finding);
        }
    }
}

impl Watch {
    fn finding(&self, anomaly: &Anomaly, plan: &Plan, now_us: u64) -> Finding {
        anomaly.finding(self.traces.name(anomaly.stamp, plan), plan, now_us)
    }
}

impl Checker<Node> for Watch {
    fn new(_: u16) -> Watch {
        Watch::default()
    }

    fn booted(&mut self, node: NodeId, process: &Node, _: &Chunked<Record>) {
        if self.ledger.nodes.is_empty() {
            self.ledger = ledger::Ledger::new(&process.config);
        }
        if let Some(Specialty::Queue(broker)) = process.server().map(|it| &it.specialty) {
            let queue = process.config.plan.part_of(node).id;
            self.queues.insert(node, queue);
            self.processing.recover(queue, |number, worker| broker.holds(number, worker));
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        _: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let (config, plan, now_us) = (&*process.config, &process.config.plan, kernel.now_us);
        while let Some(stopped) = self.stopped.pop() {
            self.ledger.stop(stopped, plan, now_us);
        }
        let Some(server) = process.server() else { return };
        self.ledger.occupy(node, server.occupancy(plan.part_of(node)), plan, now_us);

        let known = self.findings.len();
        let (examined, findings) = (&mut self.examined, &mut self.findings);
        let case = &mut Case { config, plan, node, now_us, examined, findings };
        for report in &process.reports {
            self.ledger.record(node, report, plan, now_us);
            self.traces.record(report, case);
            self.durability.record(report, &server.specialty, case);
            self.processing.record(report, case);
            match report {
                Report::Ended { request, user, outcome, values } if outcome.is_success() => {
                    let stale = self.reads.record(request, *user, values.all(), case);
                    if !values.all().is_empty() {
                        self.ledger.record_read(node, stale.map(|it| it.source), plan, now_us);
                    }
                    if let Some(value) = stale {
                        self.traces.mark_stale(request.stamp, value);
                    }
                }
                Report::Effect(stamp, effect) => self.effects.record(*stamp, *effect, case),
                Report::Leads(epoch) => self.primaries.push((now_us, node, *epoch)),
                _ => {}
            }
        }
        self.processing.report_loss(case);
        for finding in &self.findings[known..] {
            self.traces.pin(finding.stamp);
            found.push(self.finding(finding, plan, now_us));
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.stopped.push(node);
        if records.is_empty() {
            self.durability.note_empty_disk(node);
            if let Some(&queue) = self.queues.get(&node) {
                self.processing.recover(queue, |_, _| false);
            }
        }
    }

    fn heap_size(&self, later: Option<&Watch>) -> usize {
        self.ledger.heap_size(later.map(|it| &it.ledger))
            + self.traces.heap_size(later.map(|it| &it.traces))
            + self.reads.heap_size(later.map(|it| &it.reads))
            + self.durability.heap_size(later.map(|it| &it.durability))
            + self.effects.heap_size(later.map(|it| &it.effects))
            + self.processing.heap_size(later.map(|it| &it.processing))
    }
}

pub fn judgement(view: &View, check: u8) -> Judgement {
    let (watch, config) = (view.checker(), view.config());
    let examined = |singular, plural| watch.examined.judgement(check, singular, plural);
    match Invariant::at(check) {
        None | Some(Invariant::Assertions) => Judgement::Unreported,
        Some(check) if !config.promises(check) => {
            Judgement::not_judged("the design does not promise it")
        }
        Some(Invariant::Durability) => match watch.durability.doubt(&config.plan) {
            Some(doubt) => Judgement::TooEarly(doubt),
            None => examined("write to a database", "writes to a database"),
        },
        Some(Invariant::OwnWrites) => {
            examined("read of a user's own write", "reads of a user's own write")
        }
        Some(Invariant::Staleness) => examined("read of an older write", "reads of older writes"),
        Some(Invariant::EffectsOnce) => examined("effect", "effects"),
        Some(Invariant::Processing) => watch.processing.judgement(
            examined("processed message", "processed messages"),
            watch.examined.count(check),
            view,
        ),
    }
}

pub fn final_judgement(view: &View, check: u8) -> Result<Judgement, Finding> {
    let watch = view.checker();
    if check == Invariant::Processing.index()
        && let Some(finding) = watch.processing.abandoned(view)
    {
        return Err(watch.finding(&finding, &view.config().plan, view.now_us()));
    }
    Ok(judgement(view, check))
}
