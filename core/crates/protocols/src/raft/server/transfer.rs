//! Leadership transfer (dissertation §3.10).

use super::{Context, Role, Server};
use crate::kit::Emit;
use crate::machine::Replicated;
use crate::process::NodeId;
use crate::raft::message::Message;
use crate::raft::{Event, Rule, Timer};

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    /// The server that is to take over.
    target: NodeId,
    /// Whether TimeoutNow has been sent to the target.
    told: bool,
}

impl<M: Replicated> Server<M> {
    /// The target of the leadership transfer in progress, if there is one.
    pub(crate) fn transfer_target(&self) -> Option<NodeId> {
        self.transfer.map(|transfer| transfer.target)
    }

    /// 1. "The prior leader stops accepting new client requests." Reads that bypass the log are
    ///    still served.
    pub(crate) fn transfer_leadership(&mut self, target: NodeId, cx: &mut Context<M>) {
        let leads = matches!(self.role, Role::Leader(_));
        if !leads || target == cx.id() || !self.configuration().votes(target) {
            return;
        }
        self.transfer = Some(Transfer { target, told: false });
        cx.event(Event::Transfer).peer(target).epoch(self.current_term).emit();
        cx.set_timer(Timer::Transfer, self.config.election_us.1);
        self.advance_transfer(cx);
    }

    /// 2. "The prior leader fully updates the target server's log to match its own log, using
    ///    the normal log replication mechanism".
    /// 3. "The prior leader sends a TimeoutNow request to the target server."
    pub(super) fn advance_transfer(&mut self, cx: &mut Context<M>) {
        let (Some(transfer), Role::Leader(all)) = (&mut self.transfer, &self.role) else { return };
        let target = transfer.target;
        if transfer.told || all[target.index()].matched < self.log.last_index() {
            return;
        }
        transfer.told = true;
        // The target can now be elected before the lease expires (§6.4.1). That stays true if the
        // transfer is aborted, because TimeoutNow may arrive at any later time (raft-rs #234).
        if self.config.rules.is_on(Rule::TransferEndsLease) {
            self.reads.end_lease();
        }
        cx.event(Event::TimeoutNow).peer(target).epoch(self.current_term).emit();
        let after = self.after(self.state_write);
        cx.send(target, Message::TimeoutNow(self.current_term), after);
    }

    /// "This request has the same effect as the target server's election timer firing: the target
    /// server starts a new election". The target skips the pre-vote.
    pub(super) fn on_timeout_now(&mut self, term: u64, cx: &mut Context<M>) {
        let votes = self.configuration().votes(cx.id());
        if term == self.current_term && self.role == Role::Follower && votes {
            self.campaign(true, cx);
        }
    }

    /// "If leadership transfer does not complete after about an election timeout, the prior
    /// leader aborts the transfer and resumes accepting client requests."
    pub(super) fn abort_transfer(&mut self, cx: &mut Context<M>) {
        if let Some(transfer) = self.transfer.take() {
            cx.event(Event::Abort).peer(transfer.target).epoch(self.current_term).emit();
            // A membership change may have been waiting for the transfer to end.
            self.advance_change(cx);
        }
    }
}
