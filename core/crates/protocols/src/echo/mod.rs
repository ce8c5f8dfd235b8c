//! Echo: a client sends a text, and a server sends it back. The client retries after a timeout.
//! This is the smallest example of a protocol written with the kit.

mod declare;
mod message;
mod picture;
#[cfg(test)]
mod tests;

pub use declare::Config;
pub use message::{Message, Mirror, Shout};

use crate::common::explain::situation::answered;
use crate::kit::*;
use declare::{Event, Rule, State};

/// The echo protocol.
pub struct Echo;

/// The client's only timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Retry;

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(EchoCount),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = ();
        type Request = Shout;
        type Response = Shout;
        type Timer = Retry;
        type Config = Config;
    }
}

/// A server's whole state is the number of requests that it has answered since it booted.
type EchoCount = u64;

impl Actor<Node> for EchoCount {
    fn boot(_: &Rc<Config>, _: Disk<()>, _: &mut Context<Node>) -> Result<Self, BootError> {
        Ok(0)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Ask(id, text) = message else { return };
        *self += 1;
        cx.event(Event::Echo).peer(from).index(*self).emit();
        cx.applied(*self, Some(*id));
        cx.send(from, Message::Back(*id, text.clone()), WriteId::NONE);
    }

    fn status(&self) -> NodeStatus {
        State::Server.status()
    }

    fn inspect(&self) -> Inspection<Retry> {
        Inspection::showing(format_args!("{self} echoes")).field("echoes", self)
    }
}

impl ClientProtocol for Node {
    stock_client!(Message::Ask, Message::Back, Retry, State::Client);

    fn client(config: &Config, _: &Context<Node>) -> Client<Node> {
        Client::new(NodeId(0), config.retry).matching_ids(config.rules.is_on(Rule::MatchIds))
    }
}

impl Protocol for Echo {
    type Process = Node;
    type Machine = Mirror;
    type Check = ();
    const DECLARATION: &'static Declaration = &declare::DECLARATION;

    hooks! {
        config = Config::new,
        narration = include_str!("narration.txt"),
        situation = |view| Situation::new(answered(view.operations(), "request")),
        diagram = picture::diagram,
        observe = |_, id, events, history| picture::observe(id, events, history),
        label = |message| Some(picture::label(message)),
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Shout> {
        let text = call.arguments.first().cloned().unwrap_or_else(|| fresh.to_string());
        Some(Shout(text.as_str().into()))
    }
}

impl Explored for Echo {
    fn alike(_config: &Config, servers: u16) -> Vec<u16> {
        (0..servers).collect()
    }
}
