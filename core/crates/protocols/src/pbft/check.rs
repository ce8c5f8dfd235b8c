//! The safety properties of §4.2 and §4.5.1, judged from what the loyal replicas write and execute.

use super::Node;
use super::certificate::{NewView, latest_stable};
use super::declare::{Event, Invariant};
use super::log::{Record, Snapshot};
use super::message::{Message, PrePrepare};
use crate::common::checks::remains::unrecovered;
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::common::parts::signature::digest_of;
use crate::kit::*;
use alloc::format;

/// The first execution of a sequence number.
#[derive(Clone, Copy, Debug)]
struct Execution {
    replica: NodeId,
    view: u64,
    request: Option<RequestId>,
}

/// What the first loyal replica to get there did with a sequence number.
#[derive(Clone, Debug, Default)]
struct Firsts {
    /// For each view, the digest that was prepared, and by whom.
    prepared: Vec<(u64, u64, NodeId)>,
    execution: Option<Execution>,
    /// The digest of the checkpoint, and whose it was.
    checkpoint: Option<(u64, NodeId)>,
}

/// What the loyal replicas must agree on, and who is not loyal.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    /// By sequence number, from 0.
    sequences: Chunked<Firsts>,
    executed: u64,
    /// Every replica that has ever been a traitor.
    pub(super) traitors: Vec<NodeId>,
    /// For the picture: the last claim that each traitor has made to each receiver.
    pub(super) claims: Vec<(NodeId, NodeId, Message)>,
    examined: Examined,
}

type Objection = Option<(Invariant, u64, String)>;

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::OnePrepared) => {
                ("comparison of prepared requests", "comparisons of prepared requests")
            }
            Some(Invariant::SameExecution) => {
                ("comparison of executed requests", "comparisons of executed requests")
            }
            Some(Invariant::SurvivesViewChange) => {
                ("executed request in a new view", "executed requests in a new view")
            }
            Some(Invariant::CheckpointsAgree) => {
                ("comparison of checkpoints", "comparisons of checkpoints")
            }
            Some(Invariant::Linearizable | Invariant::Assertions) | None => {
                return Judgement::Unreported;
            }
        };
        self.examined.judgement(check, singular, plural)
    }

    fn firsts(&mut self, sequence: u64) -> Option<&mut Firsts> {
        while self.sequences.len() <= sequence as usize {
            self.sequences.push(Firsts::default());
        }
        self.sequences.get_mut(sequence as usize)
    }

    fn prepared(&mut self, replica: NodeId, pre_prepare: &PrePrepare) -> Objection {
        let PrePrepare { view, sequence, digest, .. } = *pre_prepare;
        let known = &mut self.firsts(sequence)?.prepared;
        let Some(&(_, first, other)) = known.iter().find(|it| it.0 == view) else {
            known.push((view, digest, replica));
            return None;
        };
        self.examined.note(Invariant::OnePrepared.index());
        (first != digest).then(|| {
            let both = both(other, replica);
            let what = format!("prepared different requests as number {sequence} of view {view}");
            (Invariant::OnePrepared, sequence, format!("{both} {what}."))
        })
    }

    fn execution(&mut self, sequence: u64, execution: Execution) -> Objection {
        self.executed = self.executed.max(sequence);
        let first = *self.firsts(sequence)?.execution.get_or_insert(execution);
        let is_comparison = first.replica != execution.replica;
        self.examined.add(Invariant::SameExecution.index(), is_comparison.into());
        (first.request != execution.request).then(|| {
            let both = both(first.replica, execution.replica);
            let statement = format!("{both} executed different requests as number {sequence}.");
            (Invariant::SameExecution, sequence, statement)
        })
    }

    fn checkpoint(&mut self, replica: NodeId, snapshot: &Snapshot) -> Objection {
        let (sequence, digest) = (snapshot.sequence, digest_of(snapshot));
        let (first, other) = *self.firsts(sequence)?.checkpoint.get_or_insert((digest, replica));
        self.examined.add(Invariant::CheckpointsAgree.index(), (other != replica).into());
        (first != digest).then(|| {
            let both = both(other, replica);
            let statement = format!("{both} have different states at checkpoint {sequence}.");
            (Invariant::CheckpointsAgree, sequence, statement)
        })
    }

    /// A new view must propose again whatever was executed in an earlier one since its checkpoint.
    fn new_view(&mut self, new_view: &NewView) -> Objection {
        let (view, after) = (new_view.view, latest_stable(&new_view.view_changes).sequence + 1);
        (after..=self.executed).find_map(|sequence| {
            let first = self.sequences.get(sequence as usize)?.execution?;
            let proposed = new_view.pre_prepares.iter().find(|it| it.sequence == sequence);
            self.examined.add(Invariant::SurvivesViewChange.index(), (first.view < view).into());
            (first.view < view && proposed.map(PrePrepare::id) != Some(first.request)).then(|| {
                let name = server_name(first.replica);
                let statement = format!(
                    "View {view} drops the request that {name} executed as number {sequence}."
                );
                (Invariant::SurvivesViewChange, sequence, statement)
            })
        })
    }

    /// A vote does not displace the proposal that it is for, which says more.
    fn note_claim(&mut self, traitor: NodeId, receiver: NodeId, message: &Message) {
        let known = self.claims.iter_mut().find(|it| (it.0, it.1) == (traitor, receiver));
        match (message, known) {
            (Message::Commit(_) | Message::Status(_) | Message::Request(_), _) => {}
            (Message::Prepare(vote), Some((.., Message::PrePrepare(it))))
                if it.view == vote.view => {}
            (_, Some((.., claim))) => *claim = message.clone(),
            (_, None) => self.claims.push((traitor, receiver, message.clone())),
        }
    }
}

fn both(first: NodeId, second: NodeId) -> String {
    format!("{} and {}", server_name(first), server_name(second))
}

impl Checker<Node> for Invariants {
    fn new(_: u16) -> Self {
        Invariants::default()
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        _: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Replica(replica) = process else { return };
        if replica.log.behaviour.is_some() && !self.traitors.contains(&node) {
            self.traitors.push(node);
        }
        let (is_loyal, view) = (!self.traitors.contains(&node), replica.log.view);
        for effect in fresh {
            let objection = match effect {
                Effect::Send { to, message, .. } if !is_loyal => {
                    self.note_claim(node, *to, message);
                    None
                }
                _ if !is_loyal => None,
                Effect::Write(Record::Prepared(it)) => self.prepared(node, &it.pre_prepare),
                Effect::Write(Record::Checkpoint(snapshot)) => self.checkpoint(node, snapshot),
                Effect::Write(Record::NewView(new_view)) => self.new_view(new_view),
                &Effect::Applied { index, request } => {
                    self.execution(index, Execution { replica: node, view, request })
                }
                _ => None,
            };
            if let Some((invariant, index, statement)) = objection {
                found.push(
                    invariant
                        .finding(node, statement)
                        .cite(Event::PrePrepare.cited().index(index))
                        .index(index)
                        .epoch(view),
                );
            }
        }
    }

    fn committed(&self) -> u64 {
        self.executed
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.sequences.weight(later.map(|it| &it.sequences), |it| size_of_val(&*it.prepared))
    }
}

/// Names the latest lie, if there was one, and the rule that should have made it harmless.
pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let rule = match Invariant::at(violation.check) {
        Some(Invariant::OnePrepared) => "Any two quorums must have a loyal replica in common.",
        Some(Invariant::SameExecution) => "Only one request may commit at each sequence number.",
        Some(Invariant::SurvivesViewChange) => {
            "A new view must propose again every request that a loyal replica has executed."
        }
        Some(Invariant::CheckpointsAgree) => "A replica's state must be one that a quorum signs.",
        Some(Invariant::Linearizable) => "A result is safe only if a loyal replica vouches for it.",
        _ => return Cause::default(),
    };
    let prior = PriorEvents::new(violation, trace, names);
    let is_lie = |it: &TraceEvent| Event::of(it) == Some(Event::Lie);
    let lie = prior.last(|it| is_lie(it) && violation.nodes.contains(&it.peer));
    let lie = lie.or_else(|| prior.last(is_lie));
    cause(lie.map(|it| prior.fact(it, &format!("lied to {}", prior.name(it.peer)))), rule)
}

/// Committed requests are looked for only in a new view.
pub(super) fn examine_loss(view: &WorldView<super::Pbft>, check: u8) -> Remains {
    if check != Invariant::SurvivesViewChange.index() {
        return Remains::Intact;
    }
    unrecovered(view).then(|| Remains::NotExamined)
}
