//! A violation, and what its checker knows about it. Figures, hints and explanations are made from
//! this data. The violation's sentence is only searched for times, such as "at 1.231 s", and for
//! the names of nodes, whose events become steps.

use crate::process::{NodeId, RequestId};
use crate::trace::{EventId, TraceEvent, TraceEventKind};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;
use core::ops::{Deref, DerefMut};

/// The failure of a check. A run keeps only the first violation of each check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// An index into [`Declaration::checks`](crate::declare::Declaration::checks).
    pub check: u8,
    /// The virtual time of the violation, in microseconds.
    pub time_us: u64,
    /// The index of its event in the trace.
    pub event: u32,
    /// What is wrong, in one sentence with the values involved.
    pub statement: String,
    /// The nodes involved.
    pub nodes: Vec<NodeId>,
    /// The log entries involved, each as a node and a log index.
    pub cells: Vec<(NodeId, u64)>,
    /// The epoch involved, or 0.
    pub epoch: u64,
    /// The log index involved, or 0.
    pub index: u64,
}

impl Violation {
    /// A violation at one node. The simulator fills in the time and the event.
    pub fn at_node(check: u8, node: NodeId, statement: String) -> Violation {
        Violation {
            check,
            time_us: 0,
            event: 0,
            statement,
            nodes: alloc::vec![node],
            cells: Vec::new(),
            epoch: 0,
            index: 0,
        }
    }
}

/// The cause of a violation, as [`Protocol::explain`](crate::world::Protocol::explain) finds it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cause {
    /// The explanation, in one sentence. It is empty if there is none.
    pub sentence: String,
    /// The virtual time at which things began to go wrong, in microseconds.
    pub time_us: Option<u64>,
    /// The messages to blame, each as the IDs of its sender and its receiver.
    pub arrows: Vec<(u16, u16)>,
}

/// What a violation is about, and what proves it. Its nodes and log entries are in the
/// [`Violation`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Evidence {
    /// The things concerned, by their names in the protocol: keys, locks, files, partitions.
    pub keys: Vec<String>,
    /// The values that are wrong, lost or in conflict.
    pub values: Vec<String>,
    /// The value that would have been right, if there is only one.
    pub expected: Option<String>,
    /// The earlier events that the violation rests on. The step that revealed it needs no citation.
    pub citations: Vec<Citation>,
    /// More citations, each with a sentence that says what its event means.
    pub described: Vec<(Citation, String)>,
    /// Further such events, which the checker knows by their IDs. Each has a sentence that says what
    /// it means, or an empty one if the event speaks for itself.
    pub steps: Vec<(EventId, String)>,
    /// Whether the check looks back on a history, so that the step in which it failed has no part.
    pub is_in_hindsight: bool,
    /// The explanation, if the checker knows it. It replaces that of
    /// [`Protocol::explain`](crate::world::Protocol::explain).
    pub cause: Option<Cause>,
    /// Advice for the author of the code under test. The violation's sentence ends with it.
    pub hint: Option<String>,
    /// The violation's sentence without the hint or the [postscript](Finding::postscript), if it has one.
    pub summary: Option<String>,
    /// If the violation is a missed deadline: when the time for it began, in virtual µs. The
    /// explanation then says what is stuck.
    pub stalled_since_us: Option<u64>,
}

/// The evidence for a violation, given a run's violations and the evidence for each.
pub(crate) fn evidence_among<'a>(
    violations: &[Violation],
    evidence: &'a [Evidence],
    violation: &Violation,
) -> &'a Evidence {
    static NONE: Evidence = Evidence {
        keys: Vec::new(),
        values: Vec::new(),
        expected: None,
        citations: Vec::new(),
        described: Vec::new(),
        steps: Vec::new(),
        is_in_hindsight: false,
        cause: None,
        hint: None,
        summary: None,
        stalled_since_us: None,
    };
    let mut both = violations.iter().zip(evidence);
    both.find(|(known, _)| known.check == violation.check).map_or(&NONE, |(_, evidence)| evidence)
}

/// Describes an event, so that it can be found in the trace. A checker therefore need not remember
/// the events that it has seen. A description that fits several events means the latest, and one
/// that fits none is left out of the proof.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Citation {
    kind: Option<TraceEventKind>,
    /// The index of one of the protocol's events.
    event: Option<u8>,
    node: Option<NodeId>,
    peer: Option<NodeId>,
    epoch: Option<u32>,
    index: Option<u32>,
    until_us: u64,
    operation: Option<RequestId>,
    /// How many later events fit too.
    skipped: u8,
}

impl Citation {
    const ANY: Citation = Citation {
        kind: None,
        event: None,
        node: None,
        peer: None,
        epoch: None,
        index: None,
        until_us: u64::MAX,
        operation: None,
        skipped: 0,
    };

    /// The protocol's event with this index. The kit's `events!` gives each event a method `cited`.
    pub const fn event(event: u8) -> Citation {
        Citation { event: Some(event), ..Citation::of_kind(TraceEventKind::Mark) }
    }

    /// One of the simulator's events, such as a restart.
    pub const fn of_kind(kind: TraceEventKind) -> Citation {
        Citation { kind: Some(kind), ..Citation::ANY }
    }

    /// Whatever this node did at this time.
    pub const fn moment(node: NodeId, time_us: u64) -> Citation {
        Citation::ANY.at(node).until(time_us)
    }

    /// The event happened at this node.
    pub const fn at(self, node: NodeId) -> Citation {
        Citation { node: Some(node), ..self }
    }

    /// The event names this other node.
    pub const fn peer(self, peer: NodeId) -> Citation {
        Citation { peer: Some(peer), ..self }
    }

    /// The protocol's event has this epoch.
    pub const fn epoch(self, epoch: u64) -> Citation {
        Citation { epoch: Some(epoch as u32), ..self }
    }

    /// The protocol's event has this index.
    pub const fn index(self, index: u64) -> Citation {
        Citation { index: Some(index as u32), ..self }
    }

    /// The event happened no later than this.
    pub const fn until(self, until_us: u64) -> Citation {
        Citation { until_us, ..self }
    }

    /// Means the event before the latest that fits, such as the first of two payments.
    pub const fn previous(self) -> Citation {
        Citation { skipped: self.skipped.saturating_add(1), ..self }
    }

    /// The event that is meant, given those that [fit](Citation::fits) in order of time.
    pub fn choose(&self, fitting: &[EventId]) -> Option<EventId> {
        fitting.iter().nth_back(self.skipped.into()).copied()
    }

    /// Whether the description fits an event. `id_of` gives the operation with an index in the
    /// history.
    pub fn fits(&self, event: &TraceEvent, id_of: impl Fn(u32) -> Option<RequestId>) -> bool {
        self.kind.is_none_or(|kind| kind == event.what)
            && self.event.is_none_or(|sub| sub == event.sub)
            && self.node.is_none_or(|node| node == event.node)
            && self.peer.is_none_or(|peer| peer == event.peer)
            && self.epoch.is_none_or(|epoch| epoch == event.a)
            && self.index.is_none_or(|index| index == event.b)
            && event.time_us <= self.until_us
            && self.operation.is_none_or(|id| id_of(event.a) == Some(id))
    }
}

/// A [`Violation`] with its [`Evidence`]. It dereferences to the violation.
///
/// If the sentence names a client, get the name from `Kernel::name_of`, or inside a process from
/// `Context::client_names`. A scenario chooses the names, so its only client may be `c7`.
///
/// ```
/// # use happens_before_sim as happens_before;
/// # use happens_before::check::{Citation, Finding};
/// # use happens_before::process::NodeId;
/// # use happens_before::world::TraceEventKind;
///
/// let (node, key, value) = (NodeId(0), "cart", 12);
/// let finding = Finding::new(0, node, format!("The value {value} of {key} is lost."))
///     .key(key)
///     .value(value)
///     .cite(Citation::of_kind(TraceEventKind::Restart).at(node));
///
/// assert_eq!(finding.nodes, [node]);
/// assert_eq!(finding.evidence.values, ["12"]);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// The check, the sentence and the nodes.
    pub violation: Violation,
    /// The keys, the values and the events.
    pub evidence: Box<Evidence>,
}

impl Finding {
    /// A violation of the check with this index at one node, so far without evidence.
    pub fn new(check: u8, node: NodeId, statement: String) -> Finding {
        Violation::at_node(check, node, statement).into()
    }

    /// Replaces the nodes. The first is where the violation is shown.
    pub fn nodes(mut self, nodes: impl IntoIterator<Item = NodeId>) -> Finding {
        self.nodes = nodes.into_iter().collect();
        self
    }

    /// Sets the log entries involved, each as a node and a log index.
    pub fn cells(mut self, cells: impl IntoIterator<Item = (NodeId, u64)>) -> Finding {
        self.cells = cells.into_iter().collect();
        self
    }

    /// Sets the epoch involved.
    pub fn epoch(mut self, epoch: u64) -> Finding {
        self.epoch = epoch;
        self
    }

    /// Sets the log index involved.
    pub fn index(mut self, index: u64) -> Finding {
        self.index = index;
        self
    }

    /// Adds one of the [keys](Evidence::keys).
    pub fn key(mut self, key: impl Display) -> Finding {
        self.evidence.keys.push(key.to_string());
        self
    }

    /// Adds one of the [values](Evidence::values).
    pub fn value(mut self, value: impl Display) -> Finding {
        self.evidence.values.push(value.to_string());
        self
    }

    /// Sets the [expected](Evidence::expected) value.
    pub fn expected(mut self, value: impl Display) -> Finding {
        self.evidence.expected = Some(value.to_string());
        self
    }

    /// Adds one of the [citations](Evidence::citations).
    pub fn cite(mut self, citation: Citation) -> Finding {
        self.evidence.citations.push(citation);
        self
    }

    /// Cites an event, and says [what it means](Evidence::described).
    pub fn cite_as(mut self, citation: Citation, sentence: impl Display) -> Finding {
        self.evidence.described.push((citation, sentence.to_string()));
        self
    }

    /// Cites the request of a client's operation, and its answer if it has one.
    pub fn operation(self, id: RequestId) -> Finding {
        let of = |kind| Citation { operation: Some(id), ..Citation::of_kind(kind) };
        self.cite(of(TraceEventKind::Request)).cite(of(TraceEventKind::Answer))
    }

    /// Adds one of the [steps](Evidence::steps).
    pub fn step(mut self, event: EventId, sentence: impl Display) -> Finding {
        self.evidence.steps.push((event, sentence.to_string()));
        self
    }

    /// Says that it was found [in hindsight](Evidence::is_in_hindsight).
    pub fn in_hindsight(mut self) -> Finding {
        self.evidence.is_in_hindsight = true;
        self
    }

    /// Says that it is a [missed deadline](Evidence::stalled_since_us).
    pub fn stalled_since(mut self, time_us: u64) -> Finding {
        self.evidence.stalled_since_us = Some(time_us);
        self
    }

    /// Sets the [cause](Evidence::cause).
    pub fn because(mut self, cause: Cause) -> Finding {
        self.evidence.cause = Some(cause);
        self
    }

    /// Appends a sentence that a short report may leave out, such as a quotation from a log.
    pub fn postscript(mut self, sentence: impl Display) -> Finding {
        self.evidence.summary.get_or_insert_with(|| self.violation.statement.clone());
        self.statement += &format!(" {sentence}");
        self
    }

    /// Sets the [hint](Evidence::hint), and appends it as a postscript.
    pub fn hint(mut self, hint: impl Display) -> Finding {
        self.evidence.hint = Some(hint.to_string());
        self.postscript(format_args!("Hint: {hint}"))
    }
}

impl From<Violation> for Finding {
    fn from(violation: Violation) -> Finding {
        Finding { violation, evidence: Box::default() }
    }
}

impl Deref for Finding {
    type Target = Violation;

    fn deref(&self) -> &Violation {
        &self.violation
    }
}

impl DerefMut for Finding {
    fn deref_mut(&mut self) -> &mut Violation {
        &mut self.violation
    }
}

/// Where a [`Checker`](crate::check::Checker) reports what it finds. It dereferences to a slice.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    pub(crate) all: Vec<Finding>,
}

impl Findings {
    /// Reports a [`Finding`], or a bare [`Violation`].
    pub fn push(&mut self, finding: impl Into<Finding>) {
        self.all.push(finding.into());
    }

    /// Removes and returns everything that has been reported.
    pub fn take(&mut self) -> Vec<Finding> {
        core::mem::take(&mut self.all)
    }
}

impl<T: Into<Finding>> Extend<T> for Findings {
    fn extend<I: IntoIterator<Item = T>>(&mut self, findings: I) {
        self.all.extend(findings.into_iter().map(Into::into));
    }
}

impl IntoIterator for Findings {
    type Item = Finding;
    type IntoIter = alloc::vec::IntoIter<Finding>;

    fn into_iter(self) -> Self::IntoIter {
        self.all.into_iter()
    }
}

impl Deref for Findings {
    type Target = [Finding];

    fn deref(&self) -> &[Finding] {
        &self.all
    }
}

impl DerefMut for Findings {
    fn deref_mut(&mut self) -> &mut [Finding] {
        &mut self.all
    }
}
