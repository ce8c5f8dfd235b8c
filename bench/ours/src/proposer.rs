//! Our Raft as a simulated protocol that receives commands the way the peer library does: by a
//! direct call on the leader, once every millisecond.

use crate::checksum::{Applied, Checksum, Payload};
use crate::events::COMMAND_US;
use happens_before::check::{Checker, Findings};
use happens_before::chunks::Chunked;
use happens_before::declare::Declaration;
use happens_before::kit::client::ClientReply;
use happens_before::language::OperationCall;
use happens_before::process::{
    BootError, Context, DiskEvent, Effect, EffectOf, NodeId, NodeStatus, Process, RequestId, Stored,
};
use happens_before::protocols::raft::{self, Config, Raft, Timer};
use happens_before::world::{Kernel, Protocol, Setup};
use std::marker::PhantomData;
use std::rc::Rc;

type Node = raft::Node<Checksum>;
type Message = raft::Message<Checksum>;
type Record = raft::Record<Checksum>;

/// Reuses the clients' retry timer, which a server never sets.
const NEXT_COMMAND: Timer = Timer::Retry;

/// A server that is its own client while it leads.
#[derive(Clone)]
pub struct Proposer {
    /// The wrapped Raft node.
    pub raft: Node,
    /// The wrapped node's effects. Empty between handlers.
    effects: Vec<EffectOf<Node>>,
    leads: bool,
    proposed: u64,
    /// How many of its own commands have been committed and applied.
    pub answered: u64,
}

impl Proposer {
    #[inline(always)]
    fn within(&mut self, cx: &mut Context<Self>, act: impl FnOnce(&mut Node, &mut Context<Node>)) {
        cx.run_nested(&mut self.effects, |inner| act(&mut self.raft, inner));
        self.hand_on(cx);
    }

    fn hand_on(&mut self, cx: &mut Context<Self>) {
        for effect in self.effects.drain(..) {
            match effect {
                Effect::Send {
                    message: Message::Reply(_, ClientReply::Result(Applied)), ..
                } => {
                    self.answered += 1;
                }
                Effect::Send { to, message, after } => cx.send(to, message, after),
                Effect::Write(record) => _ = cx.write(record),
                Effect::SetTimer(timer, due_us) => cx.set_timer(timer, due_us - cx.now_us()),
                Effect::CancelTimer(timer) => cx.cancel_timer(timer),
                Effect::Applied { index, request } => cx.applied(index, request),
                Effect::Mark(mark) => cx.mark(mark.event, mark.peer, mark.epoch, mark.index),
                other => panic!("a sound server without snapshots and reads wants {other:?}"),
            }
        }
        let leads = matches!(&self.raft, Node::Server(server) if server.leads());
        match (std::mem::replace(&mut self.leads, leads), leads) {
            (false, true) => cx.set_timer(NEXT_COMMAND, COMMAND_US),
            (true, false) => cx.cancel_timer(NEXT_COMMAND),
            _ => {}
        }
    }
}

impl Process for Proposer {
    type Message = Message;
    type Record = Record;
    type Request = Payload;
    type Response = Applied;
    type Timer = Timer;
    type Config = Config;

    fn boot(
        cx: &mut Context<Self>,
        config: &Rc<Config>,
        disk: &mut dyn Iterator<Item = Stored<'_, Record>>,
    ) -> Result<Self, BootError> {
        let (mut effects, mut raft) = (Vec::new(), Err(BootError("it was not asked")));
        cx.run_nested(&mut effects, |inner| raft = Node::boot(inner, config, disk));
        let mut booted = Proposer { raft: raft?, effects, leads: false, proposed: 0, answered: 0 };
        booted.hand_on(cx);
        Ok(booted)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Self>) {
        self.within(cx, |raft, cx| raft.on_message(from, message, cx));
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Self>) {
        if timer != NEXT_COMMAND {
            return self.within(cx, |raft, cx| raft.on_timer(timer, cx));
        }
        cx.set_timer(NEXT_COMMAND, COMMAND_US);
        self.proposed += 1;
        let id = RequestId { client: cx.id(), number: self.proposed };
        self.on_message(id.client, &Message::Request(id, Payload::of(id.number)), cx);
    }

    fn on_request(&mut self, _: RequestId, _: &Payload, _: &mut Context<Self>) {}

    fn on_disk(&mut self, event: DiskEvent, cx: &mut Context<Self>) {
        self.within(cx, |raft, cx| raft.on_disk(event, cx));
    }

    fn status(&self) -> NodeStatus {
        self.raft.status()
    }
}

/// Runs a Raft checker on the wrapped node.
#[derive(Clone)]
pub struct Within<C>(C);

impl<C: Checker<Node>> Checker<Proposer> for Within<C> {
    fn new(servers: u16) -> Self {
        Within(C::new(servers))
    }

    fn booted(&mut self, node: NodeId, process: &Proposer, records: &Chunked<Record>) {
        self.0.booted(node, &process.raft, records);
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Proposer,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.0.after_handler(node, &process.raft, fresh, kernel, found);
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.0.after_effects(node, records, kernel, found);
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.0.ended(node, records);
    }

    fn committed(&self) -> u64 {
        self.0.committed()
    }
}

/// The protocol, checked by `C`.
pub struct Proposing<C>(PhantomData<C>);

impl<C: Checker<Node> + 'static> Protocol for Proposing<C> {
    type Process = Proposer;
    type Machine = Checksum;
    type Check = Within<C>;
    const DECLARATION: &'static Declaration = Raft::DECLARATION;
    fn config(setup: &Setup) -> Config {
        Raft::config(setup)
    }
    fn request(_: &OperationCall, _: u64) -> Option<Payload> {
        None
    }
}
