//! An auction with its own state machine and checker, written without the kit's macros.

use happens_before_test::Harness;
use happens_before_test::happens_before::check::{Checker, Findings, Violation};
use happens_before_test::happens_before::declare::{
    self, Argument, Declaration, Operation, Symbol,
};
use happens_before_test::happens_before::kit::client::{Client, ClientReply, RetryPolicy, Served};
use happens_before_test::happens_before::language::OperationCall;
use happens_before_test::happens_before::machine::Machine;
use happens_before_test::happens_before::process::{
    BootError, Context, Effect, EffectOf, NodeId, Process, RequestId, Role, Stored, Wire,
};
use happens_before_test::happens_before::world::{Kernel, Protocol, Setup};
use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::rc::Rc;

/// The specification that clients see: the highest bid for each lot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bids(BTreeMap<String, u64>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    Bid(String, u64),
    Highest(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    Noted,
    Highest(String, u64),
}

impl Machine for Bids {
    type Command = Command;
    type Answer = Answer;

    fn apply(&mut self, command: &Command) -> Answer {
        match command {
            Command::Bid(lot, bid) => {
                let highest = self.0.entry(lot.clone()).or_default();
                *highest = (*highest).max(*bid);
                Answer::Noted
            }
            Command::Highest(lot) => {
                Answer::Highest(lot.clone(), self.0.get(lot).copied().unwrap_or(0))
            }
        }
    }

    // Lots are independent, so each one's history is checked separately, which is much faster.
    // If commands could touch several lots, they would all have to return the same part, "".
    fn part<'a>(&self, command: &'a Command) -> &'a str {
        match command {
            Command::Bid(lot, _) | Command::Highest(lot) => lot,
        }
    }
}

// Reports print commands and answers in this form.
impl Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Bid(lot, bid) => write!(f, "bid {lot} {bid}"),
            Command::Highest(lot) => write!(f, "highest {lot}"),
        }
    }
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Noted => f.write_str("noted"),
            Answer::Highest(_, bid) => write!(f, "{bid}"),
        }
    }
}

/// The checker. It remembers the highest bid that each client last saw for each lot.
#[derive(Clone)]
pub struct NeverFalls(BTreeMap<(NodeId, String), u64>);

impl Checker<Node> for NeverFalls {
    fn new(_servers: u16) -> NeverFalls {
        NeverFalls(BTreeMap::new())
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        _process: &Node,
        effects: &[EffectOf<Node>],
        _kernel: &Kernel,
        found: &mut Findings,
    ) {
        for effect in effects {
            let Effect::Reply { response: Answer::Highest(lot, bid), .. } = effect else {
                continue;
            };
            let last = self.0.insert((node, lot.clone()), *bid).unwrap_or(0);
            if *bid < last {
                let statement = format!("The highest bid for {lot} fell from {last} to {bid}.");
                found.push(Violation::at_node(0, node, statement)); // its index in `checks`
            }
        }
    }
}

#[derive(Clone, Debug, Hash)]
pub enum Message {
    Request(RequestId, Command),
    Reply(RequestId, Answer),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        u8::from(matches!(self, Message::Reply(..)))
    }
}

pub enum Node {
    Server(Bids),
    Client(Client<Node>),
}

impl Process for Node {
    type Message = Message;
    type Record = Command;
    type Request = Command;
    type Response = Answer;
    type Timer = ();
    type Config = ();

    fn boot(
        cx: &mut Context<Self>,
        _config: &Rc<()>,
        disk: &mut dyn Iterator<Item = Stored<'_, Command>>,
    ) -> Result<Self, BootError> {
        if cx.role() == Role::Client {
            let retry = RetryPolicy { retry_us: 150_000, pause_us: 50_000, tries: 20 };
            return Ok(Node::Client(Client::new(NodeId(0), retry)));
        }
        let mut bids = Bids::default();
        for stored in disk {
            match stored {
                Stored::Record(command) => drop(bids.apply(command)),
                Stored::Torn => {}
                Stored::Corrupt => return Err(BootError("a record is corrupt")),
            }
        }
        Ok(Node::Server(bids))
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Self>) {
        match (self, message) {
            // The client calls `cx.reply`. A server only sends messages.
            (Node::Client(client), Message::Reply(id, answer)) => {
                client.on_reply(from, *id, &ClientReply::Result(answer.clone()), cx);
            }
            // Bids are idempotent, so the server needs no deduplication.
            (Node::Server(bids), Message::Request(id, command)) => {
                let answer = bids.apply(command);
                if let Command::Bid(..) = command {
                    cx.write(command.clone());
                }
                cx.send(from, Message::Reply(*id, answer), cx.written());
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, _timer: (), cx: &mut Context<Self>) {
        if let Node::Client(client) = self {
            client.on_retry(cx);
        }
    }

    fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context<Self>) {
        if let Node::Client(client) = self {
            client.on_request(id, command, cx);
        }
    }
}

impl Served for Node {
    const RETRY: () = ();
    fn ask(id: RequestId, command: &Command) -> Message {
        Message::Request(id, command.clone())
    }
}

pub struct Auction;

impl Protocol for Auction {
    type Process = Node;
    type Machine = Bids;
    type Check = NeverFalls;
    const DECLARATION: &'static Declaration = &Declaration {
        nodes: (1, 1),
        // A scenario writes `bid x 7`, or `bid x` to get a fresh number.
        operations: &[
            Operation {
                name: "bid",
                arguments: &[Argument::Key, Argument::Value],
                about: "Bids for a lot.",
            },
            Operation {
                name: "highest",
                arguments: &[Argument::Key],
                about: "Asks for the highest bid.",
            },
        ],
        checks: &[
            declare::CheckInfo { plain: "The highest bid never falls", formal: "Monotonic reads" },
            declare::CheckInfo { plain: "Clients see one copy", formal: "Linearizable" },
            declare::CheckInfo { plain: "Assumptions hold", formal: "Assertions" },
        ],
        ..Declaration::minimal(
            "auction",
            &[
                declare::message("request", Symbol::Request, "request"),
                declare::message("reply", Symbol::Reply, "reply"),
            ],
        )
    };
    fn config(_setup: &Setup) {}
    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        let lot = call.arguments.first()?.clone();
        match (&*call.name, call.arguments.get(1)) {
            ("bid", None) => Some(Command::Bid(lot, fresh)),
            ("bid", Some(bid)) => Some(Command::Bid(lot, bid.parse().ok()?)),
            ("highest", _) => Some(Command::Highest(lot)),
            _ => None,
        }
    }
}

pub fn no_bid_is_lost() {
    Harness::<Auction>::new("an auction").nodes(1..=1).seeds(0..50).run();
}
