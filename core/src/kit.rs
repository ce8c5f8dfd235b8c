//! The protocol kit: everything needed to write a protocol, in one import.
//!
//! A protocol is a set of nodes that react to messages and timers. The simulator runs them under
//! the faults that a *scenario* describes, and checks invariants after every step. You write three
//! things:
//!
//! 1. An [`Actor`] for each kind of node. [`nodes!`] joins the actors into the one [`Process`] type
//!    that the simulator runs. The documentation of [`Process`] explains the model: handlers,
//!    effects, durability and crashes.
//! 2. A [`Checker`] for your invariants, if you have any. Linearizability needs no code.
//! 3. A [`Protocol`], which ties these together and lists the protocol's vocabulary in a
//!    [`Declaration`].
//!
//! # The macros
//!
//! Most of the macros define an ordinary type with a constant `TABLE` for the declaration.
//! [`Declared`] lists what the generated enums have in common.
//!
//! | To declare | Use | Then |
//! |---|---|---|
//! | Kinds of node | [`nodes!`] | Implement [`Actor`] for each; [`Client`] is ready-made |
//! | Messages | [`messages!`], or [`message_kinds!`] if variants and kinds differ | `Kind::of(&message)` |
//! | Events | [`events!`] | `cx.event(Event::Vote).peer(node).epoch(term).emit()` |
//! | Node states | [`states!`] | `State::Leader.in_epoch(term)` |
//! | Checks | [`checks!`] | `Invariant::OneLeader.finding(node, statement).cite(Event::Vote.cited())` |
//! | Bugs | [`rules!`] | `config.rules.is_on(Rule::VoteOnDisk)` |
//! | Parameters | [`config!`], [`choices!`], [`live_commands!`] | `Config::new(setup)` |
//! | Client operations | [`operations!`] | `Op::of(call)` |
//! | Operator commands | [`commands!`] | `Admin::at(command)` |
//! | Methods of `Protocol` that are functions elsewhere | [`hooks!`] | `diagram = picture::diagram` |
//!
//! # A complete protocol
//!
//! In this election, n1 has the only vote and gives it to the first candidate that asks. The vote
//! must be on disk before it is sent, or a crash lets n1 vote twice. That rule can be switched off,
//! so the example can show that its check catches the bug.
//!
//! ```
//! use happens_before::kit::*;
//! use happens_before::run::Run;
//!
//! const VOTER: NodeId = NodeId(0);
//!
//! messages! {
//!     #[derive(Clone, Debug, Hash)]
//!     enum Message {
//!         Ask = message("ask", Symbol::Ask, "vote request"),
//!         Vote = message("vote", Symbol::Grant, "vote"),
//!     }
//! }
//!
//! impl Wire for Message {
//!     fn kind(&self) -> u8 {
//!         Kind::of(self).index()
//!     }
//! }
//!
//! rules! {
//!     enum Rule {
//!         SyncVote = bug("unsynced-vote", "Sync the vote", "A crash can erase a vote.", ""),
//!     }
//! }
//!
//! config! {
//!     struct Config {
//!         rules: Rules<Rule>,
//!     }
//! }
//!
//! nodes! {
//!     #[derive(Clone)]
//!     enum Node {
//!         Voter(Voter),
//!         Candidate(Candidate),
//!     }
//!     impl Process for Node {
//!         type Message = Message;
//!         type Record = NodeId; // the candidate that has the vote
//!         type Request = UnitRequest; // There are no clients.
//!         type Response = Done;
//!         type Timer = ();
//!         type Config = Config;
//!     }
//! }
//!
//! #[derive(Clone)]
//! struct Voter {
//!     rules: Rules<Rule>,
//!     voted_for: Option<NodeId>,
//! }
//!
//! impl Actor<Node> for Voter {
//!     fn runs_on(_: &Config, cx: &Context<Node>) -> bool {
//!         cx.id() == VOTER
//!     }
//!
//!     fn boot(
//!         config: &Rc<Config>,
//!         disk: Disk<NodeId>,
//!         _: &mut Context<Node>,
//!     ) -> Result<Self, BootError> {
//!         let mut voted_for = None;
//!         replay(disk, |candidate, _| voted_for = Some(*candidate))?;
//!         Ok(Voter { rules: config.rules, voted_for })
//!     }
//!
//!     fn on_message(&mut self, from: NodeId, _: &Message, cx: &mut Context<Node>) {
//!         if self.voted_for.is_none() {
//!             self.voted_for = Some(from);
//!             cx.write(from);
//!         }
//!         if self.voted_for == Some(from) {
//!             let is_careful = self.rules.is_on(Rule::SyncVote);
//!             let after = if is_careful { cx.written() } else { WriteId::NONE };
//!             cx.send(from, Message::Vote, after);
//!         }
//!     }
//! }
//!
//! #[derive(Clone)]
//! struct Candidate {
//!     is_leader: bool,
//! }
//!
//! impl Actor<Node> for Candidate {
//!     fn boot(
//!         _: &Rc<Config>,
//!         _: Disk<NodeId>,
//!         cx: &mut Context<Node>,
//!     ) -> Result<Self, BootError> {
//!         cx.set_timer((), 0);
//!         Ok(Candidate { is_leader: false })
//!     }
//!
//!     // Messages can be lost, so it keeps asking.
//!     fn on_timer(&mut self, _: (), cx: &mut Context<Node>) {
//!         cx.send(VOTER, Message::Ask, WriteId::NONE);
//!         cx.set_timer((), ms(100));
//!     }
//!
//!     fn on_message(&mut self, _: NodeId, _: &Message, cx: &mut Context<Node>) {
//!         self.is_leader = true;
//!         cx.cancel_timer(());
//!     }
//! }
//!
//! checks! {
//!     enum Invariant {
//!         OneLeader = invariant("One leader", "Election safety"),
//!     }
//! }
//!
//! /// Remembers the first leader, whatever happens to it later.
//! #[derive(Clone)]
//! struct FirstLeader(Option<NodeId>);
//!
//! impl Checker<Node> for FirstLeader {
//!     fn new(_servers: u16) -> Self {
//!         FirstLeader(None)
//!     }
//!
//!     fn after_handler(
//!         &mut self,
//!         id: NodeId,
//!         node: &Node,
//!         _: &[EffectOf<Node>],
//!         _: &Kernel,
//!         found: &mut Findings,
//!     ) {
//!         let Node::Candidate(Candidate { is_leader: true }) = node else { return };
//!         if *self.0.get_or_insert(id) != id {
//!             found.push(Invariant::OneLeader.finding(id, "There are two leaders.".into()));
//!         }
//!     }
//! }
//!
//! struct Election;
//!
//! impl Protocol for Election {
//!     type Process = Node;
//!     type Machine = NoMachine;
//!     type Check = FirstLeader;
//!
//!     const DECLARATION: &'static Declaration = &Declaration {
//!         operations: &[],
//!         bugs: Rule::TABLE,
//!         checks: Invariant::TABLE,
//!         ..Declaration::minimal("election", Kind::TABLE)
//!     };
//!
//!     fn config(setup: &Setup) -> Config {
//!         Config::new(setup)
//!     }
//!
//!     fn request(_: &OperationCall, _: u64) -> Option<UnitRequest> {
//!         None
//!     }
//!
//!     // The check holds only if there was a leader to look at.
//!     fn judgement(view: &WorldView<Self>, _check: u8) -> Judgement {
//!         Judgement::of(view.checker().0.is_some().into(), "election", "elections")
//!     }
//! }
//!
//! const KNOWN: &[Registered] = &[Registered::of::<Election>()];
//!
//! // The voter loses power while its vote is being synced, and then only n3 can reach it.
//! let faults = "nodes 3
//! latency 10ms
//! disk 200ms
//! at 0s partition n1 n2 | n3
//! at 50ms crash n1
//! at 60ms restart n1
//! at 60ms partition n1 n3 | n2
//! end 1s";
//! let violations = |protocol: &str| {
//!     let scenario = format!("protocol {protocol}\nseed 2\n{faults}");
//!     let mut run = Run::among(&scenario, KNOWN).expect("a valid scenario");
//!     run.finish();
//!     run.violations().iter().map(|it| it.statement.clone()).collect::<Vec<_>>()
//! };
//! assert!(violations("election").is_empty());
//! assert_eq!(violations("election with bug unsynced-vote"), ["There are two leaders."]);
//! ```
//!
//! # Next steps
//!
//! The crate `happens-before-test` runs a protocol under random faults from `cargo test`, and its
//! example is a key-value store with clients. The tutorial "Write a protocol"
//! (`docs/guides/write-a-protocol.md`) adds a state machine of your own, parameters and a picture.

#[doc(inline)]
pub use happens_before_protocols::kit::{
    Actor, Bars, BootError, CheckInfo, Checker, Chip, Citation, Client, ClientProtocol,
    ClientReply, Context, Declaration, Declared, Diagram, Disk, DiskEvent, Done, Draft, Effect,
    EffectOf, EventBuilder, Evidence, Examined, Family, Field, Fill, Finding, Findings,
    FirstServers, Gauge, Graph, HangingDisk, History, Inspection, Judgement, Kernel, KeyRing,
    Lanes, Look, Machine, Meter, Mode, Names, NoMachine, NodeId, NodeStatus, Observation,
    Operation, OperationCall, Parameter, Past, Plot, Process, Protocol, Question, Queues, Reason,
    Registered, Remains, RequestId, RetryPolicy, Rng, Role, Rules, Scale, Scatter, Services, Setup,
    Situation, Stored, Symbol, Table, Text, TraceEvent, TraceEventKind, UnitRequest, Violation,
    Waterfall, WhyNot, Wire, WorldView, WriteId, bug, checks, choice, choices, client,
    client_timeout, client_tries, command, commands, config, count, duration, duration_range,
    event, events, figure, first_server, hooks, invariant, live_commands, message, message_kinds,
    messages, ms, nodes, operation, operations, replay, rules, secs, state, states, stock_client,
    switch,
};

// The rest serves the built-in protocols and the macros.
#[doc(hidden)]
pub use happens_before_protocols::kit::*;
