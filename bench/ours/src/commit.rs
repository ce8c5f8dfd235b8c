//! Two-phase commit as Gray and Lamport specify it ("Consensus on Transaction Commit", 2006), which
//! is what stateright's `2pc` example explores. n1 is the transaction manager, and the others are
//! resource managers. A node's spontaneous actions are messages to itself, so that the states here
//! correspond one to one to those of the specification.

use happens_before::check::{Checker, Findings, Violation};
use happens_before::declare::{self, Declaration, MessageKind, Symbol};
use happens_before::explore::exhaust::{Ends, Explored};
use happens_before::language::OperationCall;
use happens_before::machine::{Answer, Command, KeyValue};
use happens_before::process::{
    BootError, Context, EffectOf, NodeId, Process, RequestId, Stored, Wire, WriteId,
};
use happens_before::world::{Kernel, Protocol, Setup};
use std::rc::Rc;

const MANAGER: NodeId = NodeId(0);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    Commit,
    Abort,
}

#[derive(Clone, Copy, Debug, Hash)]
pub enum Message {
    /// RMPrepare.
    Prepare,
    /// RMChooseToAbort.
    GiveUp,
    /// TMRcvPrepared.
    Prepared,
    /// TMCommit, TMAbort.
    Decide(Decision),
    /// RMRcvCommitMsg, RMRcvAbortMsg.
    Decided(Decision),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        0
    }
}

#[derive(Clone, Default, Hash)]
pub struct Node {
    /// One bit for each resource manager that this node knows to have prepared.
    prepared: u64,
    decision: Option<Decision>,
}

impl Node {
    /// Whether a message has no effect on this node, now or later.
    fn ignores(&self, message: Message) -> bool {
        match message {
            Message::Prepare | Message::GiveUp => self.prepared != 0 || self.decision.is_some(),
            Message::Prepared | Message::Decide(_) => self.decision.is_some(),
            Message::Decided(decision) => self.decision == Some(decision),
        }
    }
}

impl Process for Node {
    type Message = Message;
    type Record = ();
    type Request = Command;
    type Response = Answer;
    type Timer = ();
    type Config = ();

    fn boot(
        cx: &mut Context<Self>,
        _: &Rc<()>,
        _: &mut dyn Iterator<Item = Stored<'_, ()>>,
    ) -> Result<Self, BootError> {
        let choices = match cx.id() {
            MANAGER => [Decision::Commit, Decision::Abort].map(Message::Decide),
            _ => [Message::Prepare, Message::GiveUp],
        };
        for choice in choices {
            cx.send(cx.id(), choice, WriteId::NONE);
        }
        Ok(Node::default())
    }

    fn on_message(&mut self, from: NodeId, &message: &Message, cx: &mut Context<Self>) {
        let all_prepared = self.prepared.count_ones() + 1 == u32::from(cx.servers());
        match message {
            _ if self.ignores(message) => {}
            Message::Prepare => {
                self.prepared = 1 << from.0;
                cx.send(MANAGER, Message::Prepared, WriteId::NONE);
            }
            Message::GiveUp => self.decision = Some(Decision::Abort),
            Message::Prepared => self.prepared |= 1 << from.0,
            // The explorer skips a step that changes nothing, so the message stays in flight.
            Message::Decide(Decision::Commit) if !all_prepared => {}
            Message::Decide(decision) => {
                self.decision = Some(decision);
                for peer in cx.peers() {
                    cx.send(peer, Message::Decided(decision), WriteId::NONE);
                }
            }
            Message::Decided(decision) => self.decision = Some(decision),
        }
    }

    fn on_timer(&mut self, (): (), _: &mut Context<Self>) {}
    fn on_request(&mut self, _: RequestId, _: &Command, _: &mut Context<Self>) {}
}

/// TCConsistent: every node's decision matches the first one made.
#[derive(Clone, Hash)]
pub struct Consistent(Option<Decision>);

impl Checker<Node> for Consistent {
    fn new(_: u16) -> Consistent {
        Consistent(None)
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        _: &[EffectOf<Node>],
        _: &Kernel,
        found: &mut Findings,
    ) {
        if process.decision.is_some_and(|own| own != *self.0.get_or_insert(own)) {
            found.push(Violation::at_node(0, node, "One commits and another aborts.".into()));
        }
    }
}

pub struct TwoPhase;

impl Protocol for TwoPhase {
    type Process = Node;
    type Machine = KeyValue;
    type Check = Consistent;
    const DECLARATION: &'static Declaration = &Declaration {
        checks: &[
            declare::CheckInfo { plain: "All decide the same", formal: "TCConsistent" },
            declare::CheckInfo { plain: "Assumptions hold", formal: "Assertions" },
        ],
        ..Declaration::minimal(
            "two-phase",
            &[MessageKind { name: "message", sign: Symbol::Carry, label: "message" }],
        )
    };
    fn config(_: &Setup) {}
    fn request(_: &OperationCall, _: u64) -> Option<Command> {
        None
    }
}

impl Explored for TwoPhase {
    fn is_inert(message: &Message, ends: &Ends<TwoPhase>) -> bool {
        ends.to.is_some_and(|to| to.ignores(*message))
    }
}
