//! The run's observer. It passes the nodes' reports to the measurements, the traces and the checks.
//!
//! All checks look at every run, but only those that the design promises can fail it.

mod anomaly;
mod books;
mod counts;
mod durability;
mod effects;
mod history;
mod journal;
mod ledger;
mod processing;
mod reads;
mod requests;
mod series;
mod slowest;
mod traces;
mod unsynced;

pub use books::Total;
pub use ledger::{HANGING_US, share};
pub use series::{Count, Window};
pub use traces::waterfalls;

use super::View;
use super::declare::{Config, Invariant};
use super::message::{Outcome, Record, Stamp};
use super::node::{Node, Specialty};
use super::plan::{PartPlan, Plan};
use super::report::Report;
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::format;
use anomaly::Anomaly;
use happens_before_sim::design::{DataError, PartId, PartKind};
use happens_before_sim::diagram::instant_text;

#[derive(Clone, Default)]
pub struct Watch {
    pub(super) ledger: ledger::Ledger,
    /// When each node began to act as a primary, and in which epoch.
    pub(super) primaries: Chunked<(u64, NodeId, u32)>,
    /// When each node ran out of memory.
    pub(super) crashes: Chunked<(u64, NodeId)>,
    pub(super) traces: traces::Traces,
    pub(super) slowest: slowest::Slowest,
    pub(super) books: books::Books,
    journal: journal::Journal,
    reads: reads::Reads,
    requests: requests::Requests,
    counts: counts::Counts,
    durability: durability::Durability,
    effects: effects::Effects,
    unsynced: unsynced::Unsynced,
    processing: processing::Processing,
    examined: Examined,
    /// The first error of each kind.
    pub(super) errors: Vec<Rc<DataError>>,
    /// One [bit](bit) for each of them.
    found: u32,
    /// The nodes that have gone down since the last handler.
    stopped: Vec<NodeId>,
    /// The part and the index of each copy of a queue.
    queues: BTreeMap<NodeId, (PartId, u16)>,
}

/// What a check has at hand while it looks at one handler.
struct Case<'a> {
    config: &'a Config,
    plan: &'a Plan,
    part: &'a PartPlan,
    node: NodeId,
    now_us: u64,
    examined: &'a mut Examined,
    found: &'a mut u32,
    anomalies: Vec<Anomaly>,
    /// Every request that has lost something, and not only the first of its kind.
    losses: Vec<(Invariant, Stamp)>,
}

fn bit(check: Option<Invariant>) -> u32 {
    check.map_or(1, |it| 2 << it.index())
}

/// Most reports are about requests that only read, and the checks of writes need not see those.
#[inline]
fn may_concern_writes(report: &Report, plan: &Plan) -> bool {
    match report {
        // A miss shows that a cache has lost a write.
        Report::Answered(_, Outcome::Miss, _) => true,
        Report::Began(request) | Report::Ended { request, .. } => !plan.only_reads(request),
        Report::Arrived(ticket) | Report::Answered(ticket, ..) => !plan.only_reads(&ticket.request),
        Report::Sent { attempt, .. } | Report::Returned { attempt, .. } => {
            !plan.only_reads(&attempt.request)
        }
        Report::Waited(_) | Report::Works(_) | Report::Lookup { .. } => false,
        _ => true,
    }
}

impl Case<'_> {
    /// Whether no error of this kind has been found yet.
    #[inline]
    fn is_new(&self, check: Option<Invariant>) -> bool {
        *self.found & bit(check) == 0
    }

    #[inline]
    fn is_open(&self, check: Invariant) -> bool {
        self.is_new(Some(check))
    }

    fn violate(&mut self, anomaly: Anomaly) {
        if matches!(anomaly.kind, anomaly::Kind::Loss) {
            self.losses.extend(anomaly.check.map(|check| (check, anomaly.stamp)));
        }
        if self.is_new(anomaly.check) {
            *self.found |= bit(anomaly.check);
            self.anomalies.push(anomaly);
        }
    }
}

impl Watch {
    /// The finding, if the design promises the check.
    fn finding(&self, anomaly: &Anomaly, config: &Config) -> Option<Finding> {
        let check = anomaly.check.filter(|it| config.promises(*it))?;
        Some(anomaly.finding(check, self.traces.name(anomaly.stamp, &config.plan)))
    }

    /// The writes and messages that are nowhere any more, although no event has shown that yet.
    fn abandoned(&self, view: &View) -> Vec<Anomaly> {
        let (config, plan) = (view.config(), &view.config().plan);
        let (mut requests, mut durability) = (self.requests.clone(), self.durability.clone());
        let (examined, found) = (&mut Examined::default(), &mut { self.found });
        let Some(part) = plan.parts.first() else { return Vec::new() };
        let case = &mut Case {
            config,
            plan,
            part,
            node: NodeId(0),
            now_us: view.now_us(),
            examined,
            found,
            anomalies: Vec::new(),
            losses: Vec::new(),
        };
        self.processing.turnover.iter().for_each(|it| requests.note_turnover(*it));
        requests.sweep(view.kernel(), view.now_us());
        requests.settle(&mut durability, case);
        self.processing.abandoned(view).into_iter().for_each(|it| case.violate(it));
        core::mem::take(&mut case.anomalies)
    }
}

impl Checker<Node> for Watch {
    fn new(_: u16) -> Watch {
        Watch::default()
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        if process.config.plan.part_of(node).kind == PartKind::ThirdParty {
            self.unsynced.note_boot(node, records);
        }
        if self.ledger.nodes.is_empty() {
            self.ledger = ledger::Ledger::new(&process.config);
        }
        if let Some(Specialty::Queue(broker)) = process.server().map(|it| &it.specialty) {
            let part = process.config.plan.part_of(node);
            let queue = (part.id, part.index_of(node));
            self.queues.insert(node, queue);
            self.processing.recover(queue, |number, worker| broker.holds(number, worker));
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let (config, plan, now_us) = (&*process.config, &process.config.plan, kernel.now_us);
        while let Some(stopped) = self.stopped.pop() {
            self.ledger.stop(stopped, plan, now_us);
            self.journal.record_stop(stopped, now_us);
        }
        let Some(server) = process.server() else { return };
        let part = plan.part_of(node);
        self.ledger.occupy(node, server.occupancy(part), plan, now_us);

        let (examined, anomalies) = (&mut self.examined, Vec::new());
        let case = &mut Case {
            config,
            plan,
            part,
            node,
            now_us,
            examined,
            found: &mut self.found,
            anomalies,
            losses: Vec::new(),
        };
        while let Some((party, report)) = self.unsynced.survivors.pop() {
            (case.node, case.part) = (party, plan.part_of(party));
            self.ledger.record(party, &report, plan, now_us);
            self.journal.record(&report, case);
            self.requests.record(&report, case);
            self.effects.record(&report, &mut self.books, case);
        }
        (case.node, case.part) = (node, part);
        for report in &process.reports {
            self.ledger.record(node, report, plan, now_us);
            if kernel.keeps_spans || matches!(report, Report::Began(_) | Report::Ended { .. }) {
                self.traces.record(report, case);
            }
            self.journal.record(report, case);
            self.books.record(report, &server.specialty, &self.durability, case);
            if may_concern_writes(report, plan) {
                self.unsynced.record(node, report);
                self.durability.record(report, &server.specialty, case);
                self.requests.record(report, case);
                self.counts.record(report, case, &mut self.books, &mut |count, amount| {
                    self.ledger.add(count, amount, now_us)
                });
                self.processing.record(report, case);
            }
            match report {
                Report::Ended { request, user, outcome, values } => {
                    let path = || self.traces.critical_path(request.stamp, now_us);
                    self.slowest.offer(
                        now_us,
                        now_us.saturating_sub(request.stamp.began_us()),
                        path,
                    );
                    if *outcome != Outcome::Ok {
                        continue;
                    }
                    let stale = self.reads.record(request, *user, values.all(), case);
                    if !values.all().is_empty() {
                        self.ledger.record_read(
                            (node, request.request_type),
                            stale.map(|it| it.source),
                            plan,
                            now_us,
                        );
                    }
                    if let Some(value) = stale {
                        self.traces.mark_stale(request.stamp, value);
                    }
                }
                Report::Effect(..) | Report::Refund(..) => {
                    self.effects.record(report, &mut self.books, case)
                }
                Report::OutOfMemory => self.crashes.push((now_us, node)),
                Report::Leads(epoch) => {
                    self.primaries.push((now_us, node, *epoch));
                    self.requests.reopen(&self.durability, case);
                }
                _ => {}
            }
        }
        if kernel.keeps_spans {
            self.traces.record_syncs(node, &process.reports, effects, kernel);
        }
        self.processing.report_loss(case);
        if !self.processing.turnover.is_empty() {
            self.processing.turnover.drain(..).for_each(|it| self.requests.note_turnover(it));
        }
        if self.requests.is_due(now_us) {
            self.requests.sweep(kernel, now_us);
            let incomplete = self.requests.settle(&mut self.durability, case);
            self.ledger.add(Count::Incomplete, incomplete, now_us);
            self.books.add(Total::errors(Invariant::Agreement), incomplete as i64, now_us);
        }
        while let Some((check, stamp)) = case.losses.pop() {
            self.books.note_loss(check, stamp, now_us);
        }
        for anomaly in &case.anomalies {
            self.errors.push(history::tell(anomaly, &self.journal, plan, now_us).into());
            if let Some(finding) = self.finding(anomaly, config) {
                self.traces.pin(anomaly.stamp);
                found.push(finding);
            }
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.stopped.push(node);
        self.requests.note_stop(node);
        self.traces.note_stop(node);
        self.unsynced.note_stop(node, records);
        self.durability.note_stop(node, records.is_empty());
        if let Some(&queue) = self.queues.get(&node).filter(|_| records.is_empty()) {
            self.processing.recover(queue, |_, _| false);
        }
    }

    fn heap_size(&self, later: Option<&Watch>) -> usize {
        self.ledger.heap_size(later.map(|it| &it.ledger))
            + self.traces.heap_size(later.map(|it| &it.traces))
            + self.slowest.heap_size(later.map(|it| &it.slowest))
            + self.journal.heap_size(later.map(|it| &it.journal))
            + self.requests.heap_size(later.map(|it| &it.requests))
            + self.books.heap_size(later.map(|it| &it.books))
            + self.counts.heap_size(later.map(|it| &it.counts))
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
        Some(it) if !config.promises(it) => {
            let error = watch.errors.iter().find(|it| it.check == Some(check));
            let broken =
                error.map(|it| format!(", and does not keep it at {}", instant_text(it.time_us)));
            Judgement::NotJudged(format!(
                "the design does not promise it{}",
                broken.unwrap_or_default()
            ))
        }
        Some(Invariant::Durability) => {
            let doubt =
                watch.durability.doubt(&config.plan).or_else(|| watch.requests.doubt(&config.plan));
            match (
                doubt,
                examined("write to a database", "writes to a database"),
                watch.requests.unstored(&config.plan),
            ) {
                (Some(doubt), ..) => Judgement::TooEarly(doubt),
                (_, judgement, 0) => judgement,
                (_, Judgement::Holds(what), more) => {
                    Judgement::Holds(format!("{what}, and {more} still on the way"))
                }
                _ => Judgement::TooEarly("no saved write has reached a database yet".into()),
            }
        }
        Some(Invariant::OwnWrites) => {
            examined("read of a user's own write", "reads of a user's own write")
        }
        Some(Invariant::Staleness) => examined("read of an older write", "reads of older writes"),
        Some(Invariant::EffectsOnce) if watch.examined.count(Invariant::Updates.index()) > 0 => {
            examined("change of a count", "effects and changes of counts")
        }
        Some(Invariant::EffectsOnce) => examined("effect", "effects"),
        Some(Invariant::Updates) => examined("change of a count", "changes of counts"),
        Some(Invariant::Stock) => examined("sale", "sales"),
        Some(Invariant::Agreement)
            if watch.examined.count(check) > 0
                && let Some(doubt) = watch.durability.doubt(&config.plan) =>
        {
            Judgement::TooEarly(doubt)
        }
        Some(Invariant::Agreement) => {
            match watch.requests.overdue_us(&config.plan, view.now_us()) {
                Some(began_us) => Judgement::TooEarly(format!(
                    "a request from {} has yet to finish all its steps",
                    instant_text(began_us)
                )),
                None => examined(
                    "request with several lasting steps",
                    "requests with several lasting steps",
                ),
            }
        }
        Some(Invariant::Processing) => watch.processing.judgement(
            examined("processed message", "processed messages"),
            watch.examined.count(check),
            view,
        ),
    }
}

pub fn conclude(view: &View, check: u8) -> Result<Judgement, Finding> {
    let watch = view.checker();
    let is_promised = Invariant::at(check).is_some_and(|it| view.config().promises(it));
    let abandoned = if is_promised { watch.abandoned(view) } else { Vec::new() };
    let anomaly = abandoned.into_iter().find(|it| it.check == Invariant::at(check));
    match anomaly.and_then(|it| watch.finding(&it, view.config())) {
        Some(finding) => Err(finding),
        None => Ok(judgement(view, check)),
    }
}

pub fn data_errors(view: &View, is_over: bool) -> Vec<Rc<DataError>> {
    let watch = view.checker();
    let abandoned = if is_over { watch.abandoned(view) } else { Vec::new() }.into_iter();
    let told =
        abandoned.map(|it| history::tell(&it, &watch.journal, &view.config().plan, view.now_us()));
    watch.errors.iter().cloned().chain(told.map(Rc::new)).collect()
}
