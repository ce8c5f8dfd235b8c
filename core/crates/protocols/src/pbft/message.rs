//! The messages. Most are signed, so they count for their signer whoever delivers them.

use super::certificate::{NewView, Proof, ViewChange};
use super::log::Snapshot;
use super::{Config, Node};
use crate::common::parts::signature::{Signature, digest_of};
use crate::kit::*;
use crate::machine::{Answer, Command};

/// The digest of the null request, which does nothing (§4.4).
pub(super) const NULL: u64 = 0;

/// What a replica signs in a message of this kind.
pub(super) fn statement(kind: Kind, view: u64, sequence: u64, digest: u64) -> u64 {
    digest_of(&(kind.index(), view, sequence, digest))
}

/// A client's signed request (§4.1). The number in its `id` is the paper's timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub(super) id: RequestId,
    pub(super) command: Command,
    pub(super) signature: Signature,
}

impl Request {
    pub(super) fn new(id: RequestId, command: &Command, cx: &Context<Node>) -> Request {
        let signature = Signature::new(digest_of(&(id, command)), cx);
        Request { id, command: command.clone(), signature }
    }

    fn digest(&self) -> u64 {
        digest_of(&(self.id, &self.command))
    }

    pub(super) fn is_valid(&self) -> bool {
        self.signature.is_by(self.id.client, self.digest())
    }
}

/// A primary's signed assignment of a sequence number to a request (§4.2).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PrePrepare {
    pub(super) view: u64,
    pub(super) sequence: u64,
    /// `None` is the null request.
    pub(super) request: Option<Rc<Request>>,
    pub(super) digest: u64,
    pub(super) signature: Signature,
}

impl PrePrepare {
    pub(super) fn new(
        view: u64,
        sequence: u64,
        request: Option<Rc<Request>>,
        cx: &Context<Node>,
    ) -> PrePrepare {
        let digest = request.as_deref().map_or(NULL, Request::digest);
        let signature = Signature::new(statement(Kind::PrePrepare, view, sequence, digest), cx);
        PrePrepare { view, sequence, request, digest, signature }
    }

    pub(super) fn id(&self) -> Option<RequestId> {
        self.request.as_ref().map(|request| request.id)
    }

    /// Whether the client and the view's primary have signed it, and the digest is the request's.
    pub(super) fn is_valid(&self, config: &Config) -> bool {
        let signed = statement(Kind::PrePrepare, self.view, self.sequence, self.digest);
        self.signature.is_by(config.primary(self.view), signed)
            && self.request.as_deref().is_none_or(Request::is_valid)
            && self.request.as_deref().map_or(NULL, Request::digest) == self.digest
    }
}

/// A prepare, a commit or a checkpoint message. A checkpoint belongs to no view and has view 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    pub(super) view: u64,
    pub(super) sequence: u64,
    pub(super) digest: u64,
    pub(super) signature: Signature,
}

impl Vote {
    pub(super) fn new(
        kind: Kind,
        view: u64,
        sequence: u64,
        digest: u64,
        cx: &Context<Node>,
    ) -> Vote {
        let signature = Signature::new(statement(kind, view, sequence, digest), cx);
        Vote { view, sequence, digest, signature }
    }

    pub(super) fn voter(&self) -> NodeId {
        self.signature.signer()
    }

    /// A checkpoint message must be signed with view 0, or it would spoil the proof that it joins.
    pub(super) fn is_valid(&self, kind: Kind) -> bool {
        let view = if kind == Kind::Checkpoint { 0 } else { self.view };
        self.signature.covers(statement(kind, view, self.sequence, self.digest))
    }
}

/// How far a replica has come, so that the others can resend what it lacks.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Status {
    pub(super) view: u64,
    pub(super) is_active: bool,
    pub(super) stable: Rc<Proof>,
    pub(super) executed: u64,
    /// The sequence numbers that it has committed in this view.
    pub(super) committed: Vec<u64>,
}

messages! {
    /// Everything that travels.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        Request(Rc<Request>) = message("request", Symbol::Request, "request"),
        PrePrepare(PrePrepare) = message("pre-prepare", Symbol::Carry, "pre-prepare"),
        Prepare(Vote) = message("prepare", Symbol::Stored, "prepare"),
        Commit(Vote) = message("commit", Symbol::Grant, "commit"),
        Reply { view: u64, id: RequestId, answer: Answer } = message("reply", Symbol::Reply, "reply"),
        Checkpoint(Vote) = message("checkpoint", Symbol::Pulse, "checkpoint"),
        ViewChange(Rc<ViewChange>) = message("view-change", Symbol::Ask, "view-change"),
        NewView(Rc<NewView>) = message("new-view", Symbol::Carry, "new-view"),
        Status(Rc<Status>) = message("status", Symbol::Pulse, "status"),
        State(Rc<Proof>, Rc<Snapshot>) = message("state", Symbol::Carry, "state"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn epoch(&self) -> u64 {
        match self {
            Message::Request(_) | Message::State(..) => 0,
            Message::PrePrepare(pre_prepare) => pre_prepare.view,
            Message::Prepare(vote) | Message::Commit(vote) | Message::Checkpoint(vote) => vote.view,
            Message::Reply { view, .. } => *view,
            Message::ViewChange(change) => change.view,
            Message::NewView(new_view) => new_view.view,
            Message::Status(status) => status.view,
        }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(request) => request.id.number,
            Message::Reply { id, .. } => id.number,
            Message::PrePrepare(pre_prepare) => pre_prepare.sequence,
            Message::Prepare(vote) | Message::Commit(vote) | Message::Checkpoint(vote) => {
                vote.sequence
            }
            Message::State(proof, _) => proof.sequence,
            Message::ViewChange(_) | Message::NewView(_) | Message::Status(_) => 0,
        }
    }

    /// Each signed statement counts 64 bytes for its signature, and 48 for its numbers and digest.
    fn bytes(&self) -> u32 {
        const HEADER: usize = 64;
        const SIGNED: usize = 112;
        let request = |request: &Request| SIGNED + request.command.bytes();
        let pre_prepare = |it: &PrePrepare| SIGNED + it.request.as_deref().map_or_default(request);
        let proof = |proof: &Proof| SIGNED * proof.signatures.len();
        let view_change = |change: &Rc<ViewChange>| {
            let prepared = change.prepared.iter();
            let prepared =
                prepared.map(|it| pre_prepare(&it.pre_prepare) + SIGNED * it.prepares.len());
            SIGNED + proof(&change.stable) + prepared.sum::<usize>()
        };
        let body = match self {
            Message::Request(it) => request(it),
            Message::PrePrepare(it) => pre_prepare(it),
            Message::Prepare(_) | Message::Commit(_) | Message::Checkpoint(_) => SIGNED,
            Message::Reply { answer, .. } => SIGNED + answer.bytes(),
            Message::ViewChange(change) => view_change(change),
            Message::NewView(it) => {
                let changes: usize = it.view_changes.iter().map(view_change).sum();
                SIGNED + changes + it.pre_prepares.iter().map(pre_prepare).sum::<usize>()
            }
            Message::Status(status) => 24 + proof(&status.stable) + 8 * status.committed.len(),
            Message::State(stable, snapshot) => {
                let pairs =
                    snapshot.machine.pairs().map(|(key, value)| 16 + key.len() + value.len());
                proof(stable) + pairs.sum::<usize>() + 32 * snapshot.replies.len()
            }
        };
        (HEADER + body) as u32
    }
}
