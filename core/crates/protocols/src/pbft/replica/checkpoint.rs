//! Checkpoints, garbage collection and state transfer (§4.3, and the end of §4.4).

use super::Replica;
use crate::common::parts::signature::digest_of;
use crate::kit::*;
use crate::pbft::Node;
use crate::pbft::certificate::Proof;
use crate::pbft::declare::{Event, Rule};
use crate::pbft::log::{Record, Snapshot};
use crate::pbft::message::{Kind, Message, Vote};

impl Replica {
    /// §4.3. The state goes to disk first, because others may have to fetch what this replica
    /// signs.
    pub(super) fn take_checkpoint(&mut self, cx: &mut Context<Node>) {
        let snapshot = Rc::new(self.state.clone());
        cx.event(Event::Checkpoint).epoch(self.log.view).index(snapshot.sequence).emit();
        self.store(Record::Checkpoint(snapshot.clone()), cx);
        self.vote_for_checkpoint(&snapshot, cx);
    }

    /// §4.3: multicasts the digest of a checkpoint that is not stable yet.
    pub(super) fn vote_for_checkpoint(&mut self, snapshot: &Snapshot, cx: &mut Context<Node>) {
        if snapshot.sequence > self.log.stable.sequence {
            let vote = Vote::new(Kind::Checkpoint, 0, snapshot.sequence, digest_of(snapshot), cx);
            self.multicast(&Message::Checkpoint(vote), cx);
            self.on_checkpoint(&vote, cx);
        }
    }

    /// §4.3: 2f + 1 checkpoint messages with the same digest prove a checkpoint. A replica that has
    /// not reached it keeps its log for now, which may save it a state transfer.
    pub(super) fn on_checkpoint(&mut self, vote: &Vote, cx: &mut Context<Node>) {
        let Vote { sequence, digest, .. } = *vote;
        if !vote.is_valid(Kind::Checkpoint) || !self.admits(sequence) {
            return;
        }
        let votes = &mut self.checkpoint_votes;
        votes.retain(|it| (it.sequence, it.voter()) != (sequence, vote.voter()));
        votes.push(*vote);
        let matching = votes.iter().filter(|it| (it.sequence, it.digest) == (sequence, digest));
        let signatures: Vec<_> = matching.map(|it| it.signature).collect();
        if signatures.len() >= self.config.quorum() && sequence <= self.state.sequence {
            self.make_stable(&Rc::new(Proof { sequence, digest, signatures }), cx);
        }
    }

    /// §4.3: discards the log up to a stable checkpoint, which moves both water marks.
    pub(super) fn make_stable(&mut self, proof: &Rc<Proof>, cx: &mut Context<Node>) {
        let Some(place) = self.log.place(proof.sequence) else { return };
        self.log.slots.drain(..self.log.slots.len().min(place + 1));
        self.tallies.drain(..self.tallies.len().min(place + 1));
        self.log.checkpoints.retain(|snapshot| snapshot.sequence >= proof.sequence);
        self.checkpoint_votes.retain(|vote| vote.sequence > proof.sequence);
        self.log.stable = proof.clone();
        cx.event(Event::Stable).epoch(self.log.view).index(proof.sequence).emit();
        let before = cx.written();
        let compacted = cx.write(Record::Compacted(Rc::new(self.log.clone())));
        cx.compact(before, compacted);
    }

    /// §4.3, §4.4: a replica that is behind takes a stable checkpoint from any other. It need not
    /// trust the sender, because the proof names the digest of the correct state.
    pub(super) fn on_state(
        &mut self,
        from: NodeId,
        proof: &Rc<Proof>,
        snapshot: &Rc<Snapshot>,
        cx: &mut Context<Node>,
    ) {
        let sequence = proof.sequence;
        let is_needed = sequence > self.state.sequence && sequence >= self.log.stable.sequence;
        let verifies = is_needed && self.config.rules.is_on(Rule::VerifyState);
        if !proof.is_valid(&self.config)
            || snapshot.sequence != sequence
            || verifies && digest_of(snapshot) != proof.digest
        {
            return self.reject(from, sequence, cx);
        }
        if is_needed {
            cx.event(Event::Install).peer(from).epoch(self.log.view).index(sequence).emit();
            self.state = Snapshot::clone(snapshot);
            self.store(Record::Checkpoint(snapshot.clone()), cx);
            self.stop_waiting(None, cx);
        }
        self.make_stable(proof, cx);
    }
}
