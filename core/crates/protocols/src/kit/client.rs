//! A ready-made client. It has one operation open at a time and numbers its operations, so that a
//! server can recognise a retry (Raft dissertation §6.3). After a timeout it tries the next server,
//! and it follows redirects.

use super::{
    Actor, BootError, Context, Disk, Inspection, NodeId, NodeStatus, Process, Rc, RequestId, Role,
    ToString, Vec, WriteId,
};

/// What a protocol provides to use [`Client`] as one of its actors.
pub trait ClientProtocol: Process {
    /// The client's timer.
    const RETRY_TIMER: Self::Timer;
    /// How a client is drawn.
    const CLIENT_STATUS: NodeStatus;
    /// The client of this node.
    fn client(config: &Self::Config, cx: &Context<Self>) -> Client<Self>;
    /// The message that requests an operation.
    fn request(id: RequestId, request: &Self::Request) -> Self::Message;
    /// The reply in a message, if it is one.
    fn reply(message: &Self::Message) -> Option<(RequestId, ClientReply<Self::Response>)>;
}

impl<P: ClientProtocol> Served for P {
    fn ask(id: RequestId, request: &P::Request) -> P::Message {
        P::request(id, request)
    }
    const RETRY: P::Timer = P::RETRY_TIMER;
}

impl<P: ClientProtocol> Actor<P> for Client<P> {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<P::Config>,
        _: Disk<P::Record>,
        cx: &mut Context<P>,
    ) -> Result<Self, BootError> {
        Ok(P::client(config, cx))
    }

    fn on_message(&mut self, from: NodeId, message: &P::Message, cx: &mut Context<P>) {
        if let Some((id, reply)) = P::reply(message) {
            self.on_said(from, id, &reply, cx);
        }
    }

    fn on_timer(&mut self, _: P::Timer, cx: &mut Context<P>) {
        self.on_retry(cx);
    }

    fn on_request(&mut self, id: RequestId, request: &P::Request, cx: &mut Context<P>) {
        Client::on_request(self, id, request, cx);
    }

    fn status(&self) -> NodeStatus {
        P::CLIENT_STATUS
    }

    fn inspect(&self) -> Inspection<P::Timer> {
        Client::inspect(self)
    }

    fn summary(&self) -> Inspection<P::Timer> {
        Inspection::default()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.weight()
    }
}

/// The older name of [`ClientReply`].
pub use ClientReply as Said;
/// The older name of [`RetryPolicy`].
pub use RetryPolicy as Patience;

/// The part of [`ClientProtocol`] that a process needs if it drives a [`Client`] itself.
pub trait Served: Process {
    /// The message that asks for an operation.
    fn ask(id: RequestId, request: &Self::Request) -> Self::Message;
    /// The timer that the client uses.
    const RETRY: Self::Timer;
}

/// What a server says to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ClientReply<A> {
    /// The operation's result.
    Result(A),
    /// Not here; perhaps there.
    Elsewhere(Option<NodeId>),
}

/// The server that a client speaks to first: the one that the text names for it, else each of those
/// from place `from` on in turn.
pub fn first_server<P: Process>(cx: &Context<P>, named: &[Option<NodeId>], from: u16) -> NodeId {
    let place = cx.client_place();
    let named = named.get(usize::from(place)).copied().flatten();
    named.unwrap_or(NodeId(from + place % cx.servers().saturating_sub(from).max(1)))
}

/// How long a client waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RetryPolicy {
    /// For one try, µs.
    pub retry_us: u64,
    /// Before it asks again when nobody could say whom to ask, µs.
    pub pause_us: u64,
    /// Tries before it gives the operation up.
    pub tries: u32,
}

/// A client's state: all of it is lost in a crash.
#[derive(Clone, Debug, Hash)]
pub struct Client<P: Process> {
    /// The server it speaks to.
    target: NodeId,
    /// The server it asked last of its own accord, not because of a hint. Hints alone would
    /// lead it back, again and again, to an old leader on the wrong side of a cut.
    turn: NodeId,
    patience: RetryPolicy,
    /// It never turns to another server: what it asked there is not known elsewhere.
    faithful: bool,
    /// It ignores a reply that carries the ID of another request.
    matches_ids: bool,
    open: Option<(RequestId, P::Request)>,
    tries: u32,
    queue: Vec<(RequestId, P::Request)>,
}

impl<P: Served> Client<P> {
    /// Speaks to `target` first.
    pub fn new(target: NodeId, patience: RetryPolicy) -> Client<P> {
        let (open, queue) = (None, Vec::new());
        let (faithful, matches_ids) = (false, true);
        Client { target, turn: target, patience, faithful, matches_ids, open, tries: 0, queue }
    }

    /// Speaks to this server and to no other.
    pub fn faithful(target: NodeId, patience: RetryPolicy) -> Client<P> {
        Client { faithful: true, ..Client::new(target, patience) }
    }

    /// With `false`, the client has a bug: it takes any reply for that of its open request.
    #[must_use]
    pub fn matching_ids(self, matches_ids: bool) -> Client<P> {
        Client { matches_ids, ..self }
    }

    /// The server it speaks to.
    pub fn target(&self) -> NodeId {
        self.target
    }

    /// What is shown of it.
    pub fn inspect(&self) -> Inspection<P::Timer> {
        let target = alloc::format!("n{}", self.target.0 + 1);
        let fields = alloc::vec![("speaks to".to_string(), target)];
        Inspection { fields, ..Inspection::default() }
    }

    /// It never turns to another server.
    pub fn is_faithful(&self) -> bool {
        self.faithful
    }

    /// The operation that it has asked for and that has no answer; others wait behind it.
    pub fn waits_for(&self) -> Option<RequestId> {
        self.open.as_ref().map(|(id, _)| *id)
    }

    /// About how many bytes it owns on the heap.
    pub fn weight(&self) -> usize {
        size_of_val(&*self.queue)
    }

    /// The workload asks; one operation after the other.
    pub fn on_request(&mut self, id: RequestId, request: &P::Request, cx: &mut Context<P>) {
        if self.open.is_some() {
            self.queue.push((id, request.clone()));
            return;
        }
        self.open = Some((id, request.clone()));
        self.tries = 0;
        self.ask(cx);
    }

    /// A server speaks.
    pub fn on_said(
        &mut self,
        from: NodeId,
        id: RequestId,
        said: &ClientReply<P::Response>,
        cx: &mut Context<P>,
    ) {
        let Some(id) = self.waits_for().filter(|open| *open == id || !self.matches_ids) else {
            return; // the answer to an earlier try
        };
        match said {
            ClientReply::Result(response) => {
                cx.reply(id, response.clone(), WriteId::NONE);
                self.next(cx);
            }
            // A hint counts once, however often the network delivers it, and takes a try.
            ClientReply::Elsewhere(_) if from != self.target => {}
            ClientReply::Elsewhere(Some(hint))
                if *hint != from && self.tries < self.patience.tries =>
            {
                self.target = *hint;
                self.ask(cx);
            }
            // Nobody knows yet: after a pause it asks the next server.
            ClientReply::Elsewhere(_) => cx.set_timer(P::RETRY, self.patience.pause_us),
        }
    }

    /// No answer in time.
    pub fn on_retry(&mut self, cx: &mut Context<P>) {
        let Some((id, _)) = &self.open else { return };
        let id = *id;
        if !self.faithful {
            self.turn(cx);
        }
        if self.tries >= self.patience.tries {
            cx.give_up(id);
            self.next(cx);
            return;
        }
        self.ask(cx);
    }

    /// The next server in turn, but not the one that it has just asked.
    fn turn(&mut self, cx: &mut Context<P>) {
        let after = |node: NodeId| NodeId((node.0 + 1) % cx.servers().max(1));
        self.turn = after(self.turn);
        if self.turn == self.target {
            self.turn = after(self.turn);
        }
        self.target = self.turn;
    }

    fn ask(&mut self, cx: &mut Context<P>) {
        if let Some((id, request)) = &self.open {
            self.tries += 1;
            cx.send(self.target, P::ask(*id, request), WriteId::NONE);
            cx.set_timer(P::RETRY, self.patience.retry_us);
        }
    }

    fn next(&mut self, cx: &mut Context<P>) {
        cx.cancel_timer(P::RETRY);
        self.open = if self.queue.is_empty() { None } else { Some(self.queue.remove(0)) };
        self.tries = 0;
        self.ask(cx);
    }
}
