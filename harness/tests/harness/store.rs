use happens_before_test::Harness;
use happens_before_test::happens_before::kit::*;
use happens_before_test::happens_before::machine::{Answer, Command, KeyValue};
use std::collections::BTreeMap;

messages! {
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request(RequestId, Command) = message("request", Symbol::Request, "request"),
        Reply(RequestId, Answer) = message("reply", Symbol::Reply, "reply"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
}

nodes! {
    pub enum Node {
        Server(Server),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = (RequestId, Command);
        type Request = Command;
        type Response = Answer;
        type Timer = ();
        type Config = ();
    }
}

#[derive(Default)]
pub struct Server {
    store: KeyValue,
    /// Each client's latest request number and its answer, so that a retry is not applied again.
    answered: BTreeMap<NodeId, (u64, Answer)>,
}

impl Server {
    fn apply(&mut self, id: RequestId, command: &Command) -> Answer {
        let answer = self.store.apply(command);
        self.answered.insert(id.client, (id.number, answer.clone()));
        answer
    }
}

impl Actor<Node> for Server {
    fn boot(
        _: &Rc<()>,
        disk: Disk<(RequestId, Command)>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut server = Server::default();
        replay(disk, |(id, command), _| drop(server.apply(*id, command)))?;
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Request(id, command) = message else { return };
        let answer = match self.answered.get(&id.client) {
            Some((number, answer)) if *number == id.number => answer.clone(),
            Some((number, _)) if *number > id.number => return, // a delayed duplicate
            _ => {
                cx.write((*id, command.clone()));
                self.apply(*id, command)
            }
        };
        // The reply leaves once everything that it depends on is on disk.
        cx.send(from, Message::Reply(*id, answer), cx.written());
    }
}

/// The kit's client retries until it gets a reply.
impl ClientProtocol for Node {
    const RETRY_TIMER: () = ();
    const CLIENT_STATUS: NodeStatus = NodeStatus { state: 0, epoch: 0 };

    fn client(_: &(), _: &Context<Node>) -> Client<Node> {
        Client::new(NodeId(0), RetryPolicy { retry_us: ms(150), pause_us: ms(50), tries: 20 })
    }

    fn request(id: RequestId, command: &Command) -> Message {
        Message::Request(id, command.clone())
    }

    fn reply(message: &Message) -> Option<(RequestId, ClientReply<Answer>)> {
        let Message::Reply(id, answer) = message else { return None };
        Some((*id, ClientReply::Result(answer.clone())))
    }
}

/// The protocol. By default its clients' history must be linearizable.
pub struct Store;

impl Protocol for Store {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration =
        &Declaration { nodes: (1, 1), ..Declaration::minimal("store", Kind::TABLE) };

    fn config(_setup: &Setup) {}

    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        Command::parse(&call.name, &call.arguments, fresh)
    }
}

// In a test of your own: #[test]
pub fn survives_chaos() {
    Harness::<Store>::new("a store with one disk").nodes(1..=1).seeds(0..50).run();
}
