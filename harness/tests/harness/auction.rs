use happens_before_test::Harness;
use happens_before_test::happens_before::check::{Check, Violation};
use happens_before_test::happens_before::declare::{
    self, Argument, Declaration, Operation, Symbol,
};
use happens_before_test::happens_before::machine::Machine;
use happens_before_test::happens_before::process::{
    BootError, Context, Effect, EffectOf, NodeId, Process, RequestId, Role, Stored, Wire,
};
use happens_before_test::happens_before::protocols::client::{Client, Patience, Said, Served};
use happens_before_test::happens_before::scenario::OperationCall;
use happens_before_test::happens_before::world::{Kernel, Protocol, Setup};
use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::rc::Rc;

/// What the clients believe that they talk to: the highest bid for each lot.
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

    // No lot depends on another: each has a history of its own, which is judged much sooner.
    // Where commands touch several parts at once, all have the same: "".
    fn part<'a>(&self, command: &'a Command) -> &'a str {
        match command {
            Command::Bid(lot, _) | Command::Highest(lot) => lot,
        }
    }
}

// Reports say commands and answers in these words.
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

/// The protocol's own check: what each client was told last of each lot.
#[derive(Clone)]
pub struct NeverFalls(BTreeMap<(NodeId, String), u64>);

impl Check<Node> for NeverFalls {
    fn new(_servers: u16) -> NeverFalls {
        NeverFalls(BTreeMap::new())
    }

    // After each handler of any node, with the effects that it wants.
    fn handled(
        &mut self,
        node: NodeId,
        _process: &Node,
        fresh: &[EffectOf<Node>],
        _kernel: &Kernel,
        found: &mut Vec<Violation>,
    ) {
        for effect in fresh {
            let Effect::Reply { response: Answer::Highest(lot, bid), .. } = effect else {
                continue;
            };
            let last = self.0.insert((node, lot.clone()), *bid).unwrap_or(0);
            if *bid < last {
                let statement = format!("The highest bid for {lot} fell from {last} to {bid}.");
                found.push(Violation::at_node(0, node, statement)); // 0: its place in `checks`
            }
        }
    }
}

#[derive(Clone, Debug, Hash)]
pub enum Message {
    Ask(RequestId, Command),
    Back(RequestId, Answer),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        u8::from(matches!(self, Message::Back(..)))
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
            let patience = Patience { retry_us: 150_000, pause_us: 50_000, tries: 20 };
            return Ok(Node::Client(Client::new(NodeId(0), patience)));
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
            // Calls `cx.reply`: only a client does, a server sends it a message.
            (Node::Client(client), Message::Back(id, answer)) => {
                client.on_said(from, *id, &Said::Result(answer.clone()), cx);
            }
            // A bid that comes twice changes nothing, so nobody's last answer is remembered.
            (Node::Server(bids), Message::Ask(id, command)) => {
                let answer = bids.apply(command);
                if let Command::Bid(..) = command {
                    cx.write(command.clone());
                }
                cx.send(from, Message::Back(*id, answer), cx.written());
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
        Message::Ask(id, command.clone())
    }
}

pub struct Auction;

impl Protocol for Auction {
    type Process = Node;
    type Machine = Bids;
    type Check = NeverFalls;
    const DECLARATION: &'static Declaration = &Declaration {
        nodes: (1, 1),
        // As a text says them: `bid x 7`, or `bid x` for a number that is drawn.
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
                declare::message("ask", Symbol::Request, "request"),
                declare::message("back", Symbol::Reply, "reply"),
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

// In a test of your own: #[test]
pub fn no_bid_is_lost() {
    Harness::<Auction>::new("an auction").nodes(1..=1).seeds(0..50).run();
}
