//! Collections of signatures that convince a replica which did not see the original messages.

use super::declare::Rule;
use super::message::{Kind, NULL, PrePrepare, statement};
use super::{Config, Node};
use crate::common::parts::signature::{Signature, digest_of};
use crate::kit::*;

/// How many different replicas have signed this statement.
fn signers(signatures: &[Signature], signed: u64, config: &Config) -> usize {
    if !config.rules.is_on(Rule::DistinctVoters) {
        return signatures.iter().filter(|it| it.covers(signed)).count();
    }
    let has_signed = |&replica: &u16| signatures.iter().any(|it| it.is_by(NodeId(replica), signed));
    (0..config.replicas.0).filter(has_signed).count()
}

/// The proof that a checkpoint is stable (§4.3). The empty state at sequence number 0 needs none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Proof {
    pub(super) sequence: u64,
    pub(super) digest: u64,
    pub(super) signatures: Vec<Signature>,
}

impl Proof {
    pub(super) fn is_valid(&self, config: &Config) -> bool {
        let signed = statement(Kind::Checkpoint, 0, self.sequence, self.digest);
        self.sequence == 0 || signers(&self.signatures, signed, config) >= config.quorum()
    }
}

/// The proof that a request is prepared: a pre-prepare and 2f matching prepares from different
/// backups (§4.2).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Prepared {
    pub(super) pre_prepare: PrePrepare,
    pub(super) prepares: Vec<Signature>,
}

impl Prepared {
    fn is_valid(&self, config: &Config) -> bool {
        let PrePrepare { view, sequence, digest, .. } = self.pre_prepare;
        let signed = statement(Kind::Prepare, view, sequence, digest);
        self.pre_prepare.is_valid(config)
            && self.prepares.iter().all(|it| it.signer() != config.primary(view))
            && signers(&self.prepares, signed, config) + 1 >= config.quorum()
    }
}

/// A replica's vote for the next view, with everything that the view must preserve (§4.4).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    pub(super) view: u64,
    /// The paper's n and C.
    pub(super) stable: Rc<Proof>,
    /// The paper's P: for each later sequence number, what was prepared in the highest view.
    pub(super) prepared: Vec<Rc<Prepared>>,
    pub(super) signature: Signature,
}

impl ViewChange {
    pub(super) fn new(
        view: u64,
        stable: Rc<Proof>,
        prepared: Vec<Rc<Prepared>>,
        cx: &Context<Node>,
    ) -> Rc<ViewChange> {
        let signature = Signature::new(digest_of(&(view, &stable, &prepared)), cx);
        Rc::new(ViewChange { view, stable, prepared, signature })
    }

    pub(super) fn sender(&self) -> NodeId {
        self.signature.signer()
    }

    pub(super) fn is_valid(&self, config: &Config) -> bool {
        let is_valid = |it: &Rc<Prepared>| {
            it.pre_prepare.view < self.view
                && config.is_in_window(self.stable.sequence, it.pre_prepare.sequence)
                && it.is_valid(config)
        };
        self.signature.covers(digest_of(&(self.view, &self.stable, &self.prepared)))
            && self.stable.is_valid(config)
            && self.prepared.iter().all(is_valid)
    }
}

/// The latest stable checkpoint in these messages. Its sequence number is the paper's min-s.
pub(super) fn latest_stable(view_changes: &[Rc<ViewChange>]) -> Rc<Proof> {
    let proofs = view_changes.iter().map(|change| &change.stable);
    proofs.max_by_key(|proof| proof.sequence).cloned().unwrap_or_default()
}

/// What a new view must propose for each sequence number after min-s, up to max-s: the request that
/// was prepared in the highest view, or `None` where there is a gap (§4.4).
pub(super) fn carried_over(view_changes: &[Rc<ViewChange>]) -> Vec<(u64, Option<&PrePrepare>)> {
    let all = || view_changes.iter().flat_map(|it| &it.prepared).map(|it| &it.pre_prepare);
    let highest = |sequence| all().filter(|it| it.sequence == sequence).max_by_key(|it| it.view);
    let min_s = latest_stable(view_changes).sequence;
    let max_s = all().map(|it| it.sequence).max().unwrap_or(0);
    (min_s + 1..=max_s).map(|sequence| (sequence, highest(sequence))).collect()
}

/// A new primary's announcement of its view (§4.4).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView {
    pub(super) view: u64,
    /// The paper's V.
    pub(super) view_changes: Vec<Rc<ViewChange>>,
    /// The paper's O.
    pub(super) pre_prepares: Vec<PrePrepare>,
    pub(super) signature: Signature,
}

impl NewView {
    pub(super) fn new(
        view: u64,
        view_changes: Vec<Rc<ViewChange>>,
        pre_prepares: Vec<PrePrepare>,
        cx: &Context<Node>,
    ) -> Rc<NewView> {
        let signature = Signature::new(digest_of(&(view, &view_changes, &pre_prepares)), cx);
        Rc::new(NewView { view, view_changes, pre_prepares, signature })
    }

    /// Whether the primary has signed it, V is a quorum of valid messages for this view, and O is
    /// what follows from V.
    pub(super) fn is_valid(&self, config: &Config) -> bool {
        let NewView { view, view_changes, pre_prepares, signature } = self;
        let has_voted = |&replica: &u16| view_changes.iter().any(|it| it.sender().0 == replica);
        let min_s = latest_stable(view_changes).sequence;
        let is_proper = |it: &PrePrepare| {
            it.view == *view && config.is_in_window(min_s, it.sequence) && it.is_valid(config)
        };
        signature.is_by(config.primary(*view), digest_of(&(view, view_changes, pre_prepares)))
            && view_changes.iter().all(|change| change.view == *view && change.is_valid(config))
            && (0..config.replicas.0).filter(has_voted).count() >= config.quorum()
            && pre_prepares.iter().all(is_proper)
            && (self.follows_from_view_changes() || !config.rules.is_on(Rule::VerifyNewView))
    }

    fn follows_from_view_changes(&self) -> bool {
        let expected = carried_over(&self.view_changes).into_iter();
        let expected = expected.map(|(sequence, it)| (sequence, it.map_or(NULL, |it| it.digest)));
        expected.eq(self.pre_prepares.iter().map(|it| (it.sequence, it.digest)))
    }
}
