//! The checks, and the record of what really happened to the latest requests.

use super::collector::{Collector, PERCENT};
use super::declare::Invariant;
use super::histogram::BOUNDS_US;
use super::instrumented::LocalSpan;
use super::spans::Span;
use super::{Node, Shop};
use crate::common::traffic::picture::rounded;
use crate::common::traffic::service::{Origin, Step};
use crate::kit::*;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::format;

/// So many sampled requests are kept with their spans after they end, and so many in all.
pub const ENDED_MAX: usize = 30;
const RECORDED_MAX: usize = 300;

/// A sampled request. Its spans have their true parents and true times, and the first is the root.
#[derive(Clone)]
pub struct Recorded {
    pub origin: Origin,
    pub spans: Vec<Span>,
}

impl Recorded {
    pub fn has_ended(&self) -> bool {
        self.spans[0].outcome.is_some()
    }
}

/// What the root span of a user's request decided.
#[derive(Clone, Copy)]
struct Root {
    number: u64,
    trace_id: u128,
    is_sampled: bool,
}

#[derive(Clone, Default)]
pub struct Invariants {
    /// For each client, all its requests in the order of their numbers.
    roots: BTreeMap<NodeId, Chunked<Root>>,
    examined: Examined,
    /// The oldest first.
    pub recorded: VecDeque<Recorded>,
    /// For each client, the requests that it has left out while waiting for its present one.
    skipped: BTreeMap<NodeId, u64>,
}

impl Checker<Node> for Invariants {
    fn new(_servers: u16) -> Self {
        Invariants::default()
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        _: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let name = |node| kernel.node(node).name.to_string();
        let mut report = |check: Invariant, what: String| {
            found.push(check.finding(node, format!("{} {what}", name(node))));
        };
        match process {
            Node::Collector(collector) => {
                let pairs = judge_nesting(collector, &name, &mut report);
                self.examined.add(Invariant::Nesting.index(), pairs);
                if let Some(estimate_us) = collector.percentile_us() {
                    self.examined.note(Invariant::Percentile.index());
                    judge_percentile(collector, estimate_us, &mut report);
                }
            }
            Node::Service(service) => {
                for local in &service.log {
                    self.judge_span(local, &mut report);
                    self.record(local, kernel.now_us as i64);
                }
                service
                    .service
                    .log
                    .iter()
                    .for_each(|it| self.judge_omission(node, it, &mut report));
            }
        }
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let roots = self.roots.iter().map(|(client, roots)| {
            roots.weight(later.and_then(|later| later.roots.get(client)), |_| 0)
        });
        roots.chain(self.recorded.iter().map(|it| size_of_val(&*it.spans))).sum()
    }
}

pub(super) fn judgement(view: &WorldView<Shop>, check: u8) -> Judgement {
    let audit = view.checker();
    let of = |singular, plural| audit.examined.judgement(check, singular, plural);
    match Invariant::at(check) {
        Some(Invariant::OneTrace | Invariant::Sampling) => of("span", "spans"),
        Some(Invariant::Nesting) => {
            of("comparison of collected spans", "comparisons of collected spans")
        }
        Some(Invariant::Percentile) => of("estimate", "estimates"),
        Some(Invariant::Omission) if !audit.skipped.is_empty() => {
            Judgement::TooEarly("a client sends nothing while it waits for a reply".into())
        }
        Some(Invariant::Omission) => of("request", "requests"),
        Some(Invariant::Assertions) | None => Judgement::Unreported,
    }
}

/// An omission is reported when the request that caused it ends, or else here.
pub(super) fn conclude(view: &WorldView<Shop>, check: u8) -> Result<Judgement, Finding> {
    match view.checker().skipped.first_key_value() {
        Some((&client, skipped)) if check == Invariant::Omission.index() => {
            let statement = format!(
                "{} waited for one request that never ended, and left out {skipped} that were due.",
                view.name(client)
            );
            Err(Invariant::Omission.finding(client, statement).value(skipped))
        }
        _ => Ok(judgement(view, check)),
    }
}

type Report<'a> = &'a mut dyn FnMut(Invariant, String);

impl Invariants {
    fn root(&self, (client, number): Origin) -> Option<Root> {
        let roots = self.roots.get(&client)?;
        let root = roots.get(roots.partition_point(|it| it.number < number))?;
        (root.number == number).then_some(*root)
    }

    fn judge_span(&mut self, local: &LocalSpan, report: Report) {
        let LocalSpan { span, origin, is_sampled, cause, .. } = *local;
        if span.outcome.is_some() {
            return;
        }
        if span.node == origin.0 && cause.is_none() {
            let root = Root { number: origin.1, trace_id: span.trace_id, is_sampled };
            self.roots.entry(origin.0).or_default().push(root);
            return;
        }
        let Some(root) = self.root(origin) else { return };
        let number = root.number;
        self.examined.note(Invariant::OneTrace.index());
        // A parent that is also the true cause has happened before its child.
        if span.trace_id != root.trace_id || span.parent.is_none() || span.parent != cause {
            let what = format!("began a span for request {number} outside that request's trace.");
            return report(Invariant::OneTrace, what);
        }
        self.examined.note(Invariant::Sampling.index());
        if is_sampled != root.is_sampled {
            let verbs = if is_sampled { ("sampled", "did not") } else { ("did not sample", "did") };
            report(
                Invariant::Sampling,
                format!("{} request {number}, but its root {}.", verbs.0, verbs.1),
            );
        }
    }

    fn record(&mut self, local: &LocalSpan, now_us: i64) {
        let LocalSpan { span, origin, cause, .. } = *local;
        let begun = Span { parent: cause, start_us: now_us, ..span };
        if span.outcome.is_none() && cause.is_none() && local.is_sampled {
            self.recorded.push_back(Recorded { origin, spans: alloc::vec![begun] });
            self.recorded.drain(..self.recorded.len().saturating_sub(RECORDED_MAX));
            return;
        }
        let is_sampled = self.root(origin).is_none_or(|root| root.is_sampled);
        let mut latest = self.recorded.iter_mut().rev().take_while(|_| is_sampled);
        let Some(request) = latest.find(|it| it.origin == origin) else { return };
        match request.spans.iter_mut().find(|it| it.id == span.id) {
            Some(it) => (it.outcome, it.duration_us) = (span.outcome, now_us.abs_diff(it.start_us)),
            None => request.spans.push(begun),
        }
        if cause.is_none() && self.recorded.iter().filter(|it| it.has_ended()).count() > ENDED_MAX {
            let oldest = self.recorded.iter().position(Recorded::has_ended);
            oldest.and_then(|place| self.recorded.remove(place));
        }
    }

    fn judge_omission(&mut self, node: NodeId, step: &Step, report: Report) {
        match *step {
            Step::Arrived { request, .. } if request.origin.0 == node => {
                self.examined.note(Invariant::Omission.index());
            }
            Step::Skipped => *self.skipped.entry(node).or_default() += 1,
            Step::Finished { took_us, .. } => {
                let Some(skipped) = self.skipped.remove(&node) else { return };
                let took = rounded(took_us);
                let what =
                    format!("waited {took} for one request, and left out {skipped} that were due.");
                report(Invariant::Omission, what);
            }
            _ => {}
        }
    }
}

/// A server's span starts after its caller's. It also ends before it, unless it lasted longer.
/// Returns how many such pairs it has compared.
fn judge_nesting(collector: &Collector, name: &dyn Fn(NodeId) -> String, report: Report) -> u64 {
    let mut pairs = 0;
    for rows in collector.changed.iter().map(|id| collector.trace(*id)) {
        for (_, child) in &rows {
            let is_caller = |it: &&Span| Some(it.id) == child.parent && it.node != child.node;
            let Some(caller) = rows.iter().map(|(_, span)| span).find(is_caller) else { continue };
            pairs += 1;
            let (early_us, late_us) =
                (caller.start_us - child.start_us, child.end_us() - caller.end_us());
            let wrong = if early_us > 0 {
                format!("starts {} before", rounded(early_us as u64))
            } else if late_us > 0 && child.duration_us <= caller.duration_us {
                format!("ends {} after", rounded(late_us as u64))
            } else {
                continue;
            };
            let (server, caller) = (name(child.node), name(caller.node));
            report(
                Invariant::Nesting,
                format!("shows that {server}'s work {wrong} {caller}'s call to it."),
            );
        }
    }
    pairs
}

/// Fewer than 95% of the reported requests are in buckets wholly below the estimate, and at least
/// that many are in buckets that begin at or below it.
fn judge_percentile(collector: &Collector, estimate_us: u64, report: Report) {
    let counts = collector.merged().0;
    let total: u64 = counts.iter().sum();
    let below: u64 = counts[..BOUNDS_US.partition_point(|&it| it < estimate_us)].iter().sum();
    let up_to: u64 = counts[..=BOUNDS_US.partition_point(|&it| it <= estimate_us)].iter().sum();
    let estimate = format!("reports a {PERCENT}th percentile of {}", rounded(estimate_us));
    if up_to * 100 < total * PERCENT {
        let slower = total - up_to;
        report(
            Invariant::Percentile,
            format!("{estimate}, but {slower} of {total} requests took longer."),
        );
    } else if below * 100 >= total * PERCENT {
        report(
            Invariant::Percentile,
            format!("{estimate}, but {below} of {total} requests were faster."),
        );
    }
}
