//! The checks. They note in true time what the origin and the name servers issue, and judge each
//! reply by the moment at which its request was sent, never by the age that a cache claims.

mod content;
mod names;

use super::declare::{Event, Invariant};
use super::{Message, Node, Record};
use crate::kit::*;
use alloc::collections::BTreeMap;

/// Requests that get no reply would pile up, so only the latest so many are remembered.
const UNANSWERED_MAX: usize = 10_000;

/// Requests that have not been answered yet, by sender and ID.
#[derive(Clone, Debug)]
struct Unanswered<T> {
    /// The number is the request's key in `order`.
    requests: BTreeMap<(NodeId, u64), (T, u64)>,
    order: BTreeMap<u64, (NodeId, u64)>,
}

impl<T> Default for Unanswered<T> {
    fn default() -> Self {
        Unanswered { requests: BTreeMap::new(), order: BTreeMap::new() }
    }
}

impl<T> Unanswered<T> {
    fn insert(&mut self, sender: NodeId, id: u64, request: T) {
        let place = self.order.last_key_value().map_or_default(|(last, _)| last + 1);
        self.order.insert(place, (sender, id));
        self.requests.insert((sender, id), (request, place));
        if self.order.len() > UNANSWERED_MAX
            && let Some((_, oldest)) = self.order.pop_first()
        {
            self.requests.remove(&oldest);
        }
    }

    fn take(&mut self, sender: NodeId, id: u64) -> Option<T> {
        let (request, place) = self.requests.remove(&(sender, id))?;
        self.order.remove(&place);
        Some(request)
    }

    fn heap_size(&self) -> usize {
        self.order.len() * (size_of::<T>() + 48) * 3 / 2
    }
}

/// What one node has issued, in ascending order of its serial numbers.
#[derive(Clone, Debug)]
struct Issued<T>(Chunked<(u64, T)>);

impl<T: Clone> Default for Issued<T> {
    fn default() -> Self {
        Issued(Chunked::default())
    }
}

impl<T: Clone> Issued<T> {
    /// A message that waits for the disk is seen twice, and the first time counts.
    fn note(&mut self, serial: u64, facts: T) {
        if self.0.last().is_none_or(|last| last.0 < serial) {
            self.0.push((serial, facts));
        }
    }

    fn get(&self, serial: u64) -> Option<&T> {
        let found = self.0.get(self.0.partition_point(|it| it.0 < serial))?;
        (found.0 == serial).then_some(&found.1)
    }
}

/// One step of a node, and where its verdicts go.
struct Step<'a> {
    node: NodeId,
    now_us: u64,
    examined: &'a mut Examined,
    found: &'a mut Findings,
}

impl Step<'_> {
    fn judge(&mut self, check: Invariant, holds: bool, statement: impl FnOnce() -> String) {
        self.judge_object(check, None, holds, statement);
    }

    /// The same for a check of the object with this key.
    fn judge_object(
        &mut self,
        check: Invariant,
        key: Option<&Text>,
        holds: bool,
        statement: impl FnOnce() -> String,
    ) {
        self.examined.note(check.index());
        if !holds {
            self.found.push(key.iter().fold(check.finding(self.node, statement()), Finding::key));
        }
    }
}

/// The checks' state.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    content: content::Audit,
    names: names::Audit,
    examined: Examined,
    /// For the picture: how many requests and queries each node has sent to each other one.
    pub(super) sent: BTreeMap<(NodeId, NodeId), u64>,
    /// For the picture: the object that a client asked for last.
    pub(super) latest_key: Option<Text>,
}

impl Checker<Node> for Invariants {
    fn new(_servers: u16) -> Invariants {
        Invariants::default()
    }

    fn booted(&mut self, node: NodeId, _: &Node, _: &Chunked<Record>) {
        self.content.abandon_fetches(node);
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let step = &mut Step { node, now_us: kernel.now_us, examined: &mut self.examined, found };
        for effect in effects {
            match effect {
                Effect::Send { to, message, .. } => {
                    if let Message::Get(..) | Message::Query { .. } = message {
                        *self.sent.entry((node, *to)).or_default() += 1;
                    }
                    if let (Message::Get(_, request), Node::Client(_)) = (message, process) {
                        self.latest_key = Some(request.key.clone());
                    }
                    self.content.sent(process, *to, message, step);
                    self.names.sent(process, *to, message, step);
                }
                Effect::Write(Record::PurgeFinished(id, scope)) => self.content.purged(*id, scope),
                Effect::Mark(mark) if mark.event == Event::FetchFailed.index() => {
                    self.content.fetch_failed(node, kernel.now_us);
                }
                _ => {}
            }
        }
        if let Node::Client(client) = process {
            self.names.client_stepped(client, effects, step);
        }
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.content.heap_size(later.map(|it| &it.content))
            + self.names.heap_size(later.map(|it| &it.names))
    }
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Ttl) => ("use of a DNS answer", "uses of DNS answers"),
            Some(Invariant::Purge) => ("response after a purge", "responses after a purge"),
            Some(Invariant::Private) => ("private response", "private responses"),
            Some(Invariant::OneFetch) => ("shareable fetch", "shareable fetches"),
            _ => ("response", "responses"),
        };
        self.examined.judgement(check, singular, plural)
    }
}
