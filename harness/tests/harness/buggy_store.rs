//! A key-value store with one bug, which the parameter `bug` chooses. It is written without the
//! kit.

use happens_before_test::happens_before::declare::{
    CheckInfo, Declaration, MessageKind, Symbol, Unit, parameter,
};
use happens_before_test::happens_before::kit::client::{Client, ClientReply, RetryPolicy, Served};
use happens_before_test::happens_before::language::OperationCall;
use happens_before_test::happens_before::machine::{Answer, Command, KeyValue, Machine};
use happens_before_test::happens_before::process::{
    BootError, Context, NodeId, NodeStatus, Process, RequestId, Role, Stored, Wire, WriteId,
};
use happens_before_test::happens_before::world::{Protocol, Setup};
use std::hash::{BuildHasher, RandomState};
use std::rc::Rc;

pub const NOT_DURABLE: u64 = 1;
pub const PANICS: u64 = 2;
pub const NONDETERMINISTIC: u64 = 3;
pub const SILENT: u64 = 4;
pub const READS_NOTHING: u64 = 5;
pub const SPINS: u64 = 6;
pub const PANICS_IN_STATUS: u64 = 7;
pub const SENDS_TO_UNKNOWN_NODE: u64 = 8;
pub const PANICS_IN_CONFIG: u64 = 9;
pub const PANICS_IN_TWO_WAYS: u64 = 10;
pub const PANICS_LATE: u64 = 11;
pub const PANICS_IN_DROP: u64 = 12;
pub const EXITS_AFTER_A_RESTART: u64 = 13;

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
    Server { store: KeyValue, last: Option<(RequestId, Answer)>, bug: u64, requests: u64 },
    Client(Client<Node>),
}

impl Drop for Node {
    fn drop(&mut self) {
        let panics = matches!(self, Node::Server { bug: PANICS_IN_DROP, .. });
        assert!(!panics || std::thread::panicking(), "it panics when dropped");
    }
}

impl Process for Node {
    type Message = Message;
    type Record = (RequestId, Command);
    type Request = Command;
    type Response = Answer;
    type Timer = ();
    type Config = u64;

    fn boot(
        cx: &mut Context<Self>,
        bug: &Rc<u64>,
        disk: &mut dyn Iterator<Item = Stored<'_, Self::Record>>,
    ) -> Result<Self, BootError> {
        if cx.role() == Role::Client {
            let retry = RetryPolicy { retry_us: 150_000, pause_us: 50_000, tries: 20 };
            return Ok(Node::Client(Client::new(NodeId(0), retry)));
        }
        let (mut store, mut last) = (KeyValue::default(), None);
        for stored in disk {
            match stored {
                Stored::Record((id, command)) => last = Some((*id, store.apply(command))),
                Stored::Torn => {}
                Stored::Corrupt => return Err(BootError("a record is corrupt")),
            }
        }
        if **bug == SPINS || **bug == EXITS_AFTER_A_RESTART && cx.now_us() > 0 {
            cx.set_timer((), 1_000_000);
        }
        Ok(Node::Server { store, last, bug: **bug, requests: 0 })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Self>) {
        match (self, message) {
            (Node::Client(client), Message::Reply(id, answer)) => {
                client.on_reply(from, *id, &ClientReply::Result(answer.clone()), cx);
            }
            (Node::Server { store, last, bug, requests }, Message::Request(id, command)) => {
                *requests += 1;
                assert!(*bug != PANICS || *requests < 30, "thirty is too many");
                assert!(*bug != PANICS_LATE || *requests < 200, "two hundred is too many");
                if *bug == PANICS_IN_TWO_WAYS {
                    let is_append = matches!(command, Command::Append(..));
                    assert!(*requests > 1 || !is_append, "it begins badly");
                    assert!(*requests < 5, "five is too many");
                }
                if last.as_ref().is_some_and(|(known, _)| known.number > id.number) {
                    return; // a delayed duplicate
                }
                let known = last.clone().filter(|(known, _)| known == id);
                let (answer, written) = match known {
                    Some((_, answer)) => (answer, cx.written()),
                    None => (store.apply(command), cx.write((*id, command.clone()))),
                };
                *last = Some((*id, answer.clone()));
                if *bug == SENDS_TO_UNKNOWN_NODE && *requests > 10 {
                    cx.send(NodeId(50), Message::Reply(*id, Answer::Done), WriteId::NONE);
                }
                let answer = match command {
                    Command::Get(_) if *bug == READS_NOTHING => Answer::Value(None),
                    _ => answer,
                };
                let after = if *bug == NOT_DURABLE { WriteId::NONE } else { written };
                let coin = || RandomState::new().hash_one(0) % 8;
                let drops = *bug == NONDETERMINISTIC && *requests > 5 && coin() == 0;
                if *bug != SILENT && !drops {
                    cx.send(from, Message::Reply(*id, answer), after);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, _timer: (), cx: &mut Context<Self>) {
        match self {
            Node::Client(client) => client.on_retry(cx),
            Node::Server { bug: EXITS_AFTER_A_RESTART, .. } => cx.exit("it has had enough"),
            Node::Server { .. } => cx.set_timer((), 0),
        }
    }

    fn on_request(&mut self, id: RequestId, request: &Command, cx: &mut Context<Self>) {
        if let Node::Client(client) = self {
            client.on_request(id, request, cx);
        }
    }

    fn status(&self) -> NodeStatus {
        if let Node::Server { bug: PANICS_IN_STATUS, requests, .. } = self {
            assert!(*requests < 10, "ten is too many to look at");
        }
        NodeStatus { state: 0, epoch: 0 }
    }
}

impl Served for Node {
    const RETRY: () = ();
    fn ask(id: RequestId, request: &Command) -> Message {
        Message::Request(id, request.clone())
    }
}

pub struct BuggyStore;

impl Protocol for BuggyStore {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration = &Declaration {
        nodes: (1, 5),
        parameters: &[parameter("bug", Unit::Count, (0, 0), (0, 20), "Which bug the store has.")],
        ..Declaration::minimal(
            "buggy",
            &[
                MessageKind { name: "request", sign: Symbol::Request, label: "request" },
                MessageKind { name: "reply", sign: Symbol::Reply, label: "reply" },
            ],
        )
    };
    fn config(setup: &Setup) -> u64 {
        assert!(setup.parameters[0].0 != PANICS_IN_CONFIG, "there is no such bug");
        setup.parameters[0].0
    }
    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        Command::parse(&call.name, &call.arguments, fresh)
    }
}

/// The same store without a linearizability check.
pub struct UncheckedStore;

impl Protocol for UncheckedStore {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration = &Declaration {
        checks: &[CheckInfo { plain: "Assumptions hold", formal: "Assertions" }],
        ..*BuggyStore::DECLARATION
    };
    fn config(setup: &Setup) -> u64 {
        BuggyStore::config(setup)
    }
    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        BuggyStore::request(call, fresh)
    }
}

/// The same store without client operations.
pub struct NoOperations;

impl Protocol for NoOperations {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration =
        &Declaration { operations: &[], ..*BuggyStore::DECLARATION };
    fn config(_setup: &Setup) -> u64 {
        0
    }
    fn request(_call: &OperationCall, _fresh: u64) -> Option<Command> {
        None
    }
}
