//! A ready-made client, so that a protocol needs to implement only its servers.
//!
//! The [`Client`] has one operation open at a time, and queues the rest. Every try of an operation
//! carries the same [`RequestId`], so that a server can recognise a retry (Raft dissertation §6.3).
//! After a timeout the client tries the next server, and it follows redirects. When it runs out of
//! tries it gives up, and the operation's outcome is unknown.
//!
//! To use it, list it in [`nodes!`](crate::nodes) and implement [`ClientProtocol`]:
//!
//! ```
//! use happens_before::kit::*;
//!
//! messages! {
//!     #[derive(Clone, Debug, Hash)]
//!     pub enum Message {
//!         Request(RequestId, UnitRequest) = message("request", Symbol::Request, "request"),
//!         Reply(RequestId, ClientReply<Done>) = message("reply", Symbol::Reply, "reply"),
//!     }
//! }
//! # impl Wire for Message {
//! #     fn kind(&self) -> u8 { Kind::of(self).index() }
//! # }
//! # states! { enum State { Client = state("client", Family::Client) } }
//! # #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
//! # pub enum Timer { Retry }
//!
//! config! {
//!     #[derive(Debug)]
//!     pub struct Config {
//!         first_servers: FirstServers,
//!         retry: RetryPolicy = client_timeout(ms(150)); client_tries(20),
//!     }
//! }
//!
//! nodes! {
//!     #[derive(Clone, Debug)]
//!     pub enum Node {
//!         // The protocol's server goes here too.
//!         Client(Client<Node>),
//!     }
//!     impl Process for Node {
//!         type Message = Message;
//!         type Record = ();
//!         type Request = UnitRequest;
//!         type Response = Done;
//!         type Timer = Timer;
//!         type Config = Config;
//!     }
//! }
//!
//! impl ClientProtocol for Node {
//!     stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);
//!
//!     fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
//!         Client::new(first_server(cx, &config.first_servers, 0), config.retry)
//!     }
//! }
//! ```

use super::{
    Actor, BootError, Context, Disk, Inspection, NodeId, NodeStatus, Process, Rc, RequestId, Role,
    ToString, Vec, WriteId, server_name,
};

/// What a protocol provides to use [`Client`] as one of its actors. If its requests and replies
/// have the usual shape, [`stock_client!`](crate::stock_client) writes everything but `client`.
pub trait ClientProtocol: Process {
    /// The timer that the client sets while it waits for a reply.
    const RETRY_TIMER: Self::Timer;
    /// The state in which a client is drawn.
    const CLIENT_STATUS: NodeStatus;
    /// Makes the client when its node boots: chooses its first server and its retry policy.
    fn client(config: &Self::Config, cx: &Context<Self>) -> Client<Self>;
    /// The message that requests an operation.
    fn request(id: RequestId, request: &Self::Request) -> Self::Message;
    /// The reply in a message, if it is one. The client ignores all other messages.
    fn reply(message: &Self::Message) -> Option<(RequestId, ClientReply<Self::Response>)>;
}

/// Writes all items of an `impl` of [`ClientProtocol`] except `client`. Its arguments are:
///
/// 1. The variant for requests, of the form `Request(RequestId, Self::Request)`.
/// 2. The variant for replies: `Reply(RequestId, Self::Response)`, or
///    `Reply(RequestId, ClientReply<Self::Response>)` if servers can redirect a client.
/// 3. The client's timer.
/// 4. The client's variant of the [`states!`](crate::states) enum.
///
/// The module [`client`](crate::kit::client) has an example.
#[macro_export]
macro_rules! stock_client {
    ($request:path, $reply:path, $timer:path, $state:path $(,)?) => {
        const RETRY_TIMER: Self::Timer = $timer;
        const CLIENT_STATUS: $crate::kit::NodeStatus = $state.status();

        fn request(id: $crate::kit::RequestId, request: &Self::Request) -> Self::Message {
            $request(id, Clone::clone(request))
        }

        #[inline]
        fn reply(
            message: &Self::Message,
        ) -> Option<($crate::kit::RequestId, $crate::kit::ClientReply<Self::Response>)> {
            let $reply(id, reply) = message else { return None };
            Some((*id, $crate::kit::client::IntoReply::into_reply(Clone::clone(reply))))
        }
    };
}

/// Lets `stock_client!` accept both a bare response and a [`ClientReply`].
#[doc(hidden)]
pub trait IntoReply<A> {
    fn into_reply(self) -> ClientReply<A>;
}

impl<A> IntoReply<A> for A {
    fn into_reply(self) -> ClientReply<A> {
        ClientReply::Result(self)
    }
}

impl<A> IntoReply<A> for ClientReply<A> {
    fn into_reply(self) -> ClientReply<A> {
        self
    }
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
            self.on_reply(from, id, &reply, cx);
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

/// The part of [`ClientProtocol`] that a [`Client`] itself needs. Implement it instead if an actor
/// of your own contains the client, and calls its `on_request`, `on_reply` and `on_retry`.
pub trait Served: Process {
    /// The message that requests an operation.
    fn ask(id: RequestId, request: &Self::Request) -> Self::Message;
    /// The timer that the client sets while it waits for a reply.
    const RETRY: Self::Timer;
}

/// A server's reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ClientReply<A> {
    /// The operation's result.
    Result(A),
    /// A redirect: this server cannot handle the request. It names the server that probably can,
    /// such as the leader, if it knows one.
    Elsewhere(Option<NodeId>),
}

/// The server that this client contacts first. That is the one that the scenario names for it, as
/// in `client c1 at n2`; pass the configuration's [`FirstServers`](super::FirstServers) as `named`.
/// Otherwise clients are spread round-robin over the servers, except the first `skipped` of them.
pub fn first_server<P: Process>(cx: &Context<P>, named: &[Option<NodeId>], skipped: u16) -> NodeId {
    let client = cx.client_index();
    let named = named.get(usize::from(client)).copied().flatten();
    named.unwrap_or(NodeId(skipped + client % cx.servers().saturating_sub(skipped).max(1)))
}

/// When a client retries, and when it gives up. In [`config!`](crate::config), fill it with
/// [`client_timeout`](super::client_timeout) and [`client_tries`](super::client_tries).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RetryPolicy {
    /// How long the client waits for a reply before it tries again, in µs.
    pub retry_us: u64,
    /// How long it waits after a redirect that it cannot follow, in µs.
    pub pause_us: u64,
    /// How often it sends a request, the first time included, before it gives up.
    pub tries: u32,
}

/// A client that retries and follows redirects; see the [module](self). It stores nothing on disk,
/// so a crash loses all its operations.
#[derive(Clone, Debug, Hash)]
pub struct Client<P: Process> {
    /// The server that gets the next request.
    target: NodeId,
    /// The latest server in the round-robin order. Redirects do not move it, or they could lead
    /// the client back, again and again, to an old leader on the wrong side of a partition.
    round_robin: NodeId,
    policy: RetryPolicy,
    /// Whether it stays with its server after a timeout.
    is_sticky: bool,
    /// Whether it ignores a reply that carries the ID of another request.
    matches_ids: bool,
    /// The operation that waits for a reply.
    open: Option<(RequestId, P::Request)>,
    /// How often the open operation has been sent.
    tries: u32,
    /// The operations that wait for the open one, oldest first.
    queue: Vec<(RequestId, P::Request)>,
}

impl<P: Served> Client<P> {
    /// A client that contacts `target` first, and the next server after each timeout.
    pub fn new(target: NodeId, policy: RetryPolicy) -> Client<P> {
        Client {
            target,
            round_robin: target,
            policy,
            is_sticky: false,
            matches_ids: true,
            open: None,
            tries: 0,
            queue: Vec::new(),
        }
    }

    /// A client that retries at the same server after a timeout. Use it if no other server could
    /// recognise the retry.
    pub fn sticky(target: NodeId, policy: RetryPolicy) -> Client<P> {
        Client { is_sticky: true, ..Client::new(target, policy) }
    }

    /// With `false`, the client has a bug: it takes any reply for that of its open request.
    #[must_use]
    pub fn matching_ids(self, matches_ids: bool) -> Client<P> {
        Client { matches_ids, ..self }
    }

    /// The server that it is waiting for, or will contact next.
    pub fn target(&self) -> NodeId {
        self.target
    }

    /// What a user sees on inspecting the client: its [`target`](Client::target).
    pub fn inspect(&self) -> Inspection<P::Timer> {
        let fields = alloc::vec![("speaks to".to_string(), server_name(self.target))];
        Inspection { fields, ..Inspection::default() }
    }

    /// Whether it was made by [`sticky`](Client::sticky).
    pub fn is_sticky(&self) -> bool {
        self.is_sticky
    }

    /// The open operation, which has been sent and has no result yet.
    pub fn waits_for(&self) -> Option<RequestId> {
        self.open.as_ref().map(|(id, _)| *id)
    }

    /// Roughly how many heap bytes it owns, for [`Actor::heap_size`].
    pub fn weight(&self) -> usize {
        size_of_val(&*self.queue)
    }

    /// Takes an operation from the workload. It is sent at once, unless another one is open.
    pub fn on_request(&mut self, id: RequestId, request: &P::Request, cx: &mut Context<P>) {
        if self.open.is_some() {
            self.queue.push((id, request.clone()));
            return;
        }
        self.open = Some((id, request.clone()));
        self.tries = 0;
        self.send_open(cx);
    }

    /// Handles a server's reply: completes the open operation, or follows a redirect.
    pub fn on_reply(
        &mut self,
        from: NodeId,
        id: RequestId,
        reply: &ClientReply<P::Response>,
        cx: &mut Context<P>,
    ) {
        let Some(id) = self.waits_for().filter(|open| *open == id || !self.matches_ids) else {
            return; // A late reply to an operation that has ended.
        };
        match reply {
            ClientReply::Result(response) => {
                cx.reply(id, response.clone(), WriteId::NONE);
                self.open_next(cx);
            }
            // A redirect counts once, however often the network delivers it, and uses up a try.
            ClientReply::Elsewhere(_) if from != self.target => {}
            ClientReply::Elsewhere(Some(hint))
                if *hint != from && self.tries < self.policy.tries =>
            {
                self.target = *hint;
                self.send_open(cx);
            }
            // There is no hint to follow, or no try left, so time out after only a short pause.
            ClientReply::Elsewhere(_) => cx.set_timer(P::RETRY, self.policy.pause_us),
        }
    }

    /// Handles the client's timer: sends the open operation again, or gives it up.
    pub fn on_retry(&mut self, cx: &mut Context<P>) {
        let Some(id) = self.waits_for() else { return };
        if !self.is_sticky {
            self.switch_server(cx);
        }
        if self.tries >= self.policy.tries {
            cx.give_up(id);
            self.open_next(cx);
            return;
        }
        self.send_open(cx);
    }

    /// Moves to the next server in round-robin order, skipping the one that has just failed.
    fn switch_server(&mut self, cx: &mut Context<P>) {
        let after = |node: NodeId| NodeId((node.0 + 1) % cx.servers().max(1));
        self.round_robin = after(self.round_robin);
        if self.round_robin == self.target {
            self.round_robin = after(self.round_robin);
        }
        self.target = self.round_robin;
    }

    fn send_open(&mut self, cx: &mut Context<P>) {
        if let Some((id, request)) = &self.open {
            self.tries += 1;
            cx.send(self.target, P::ask(*id, request), WriteId::NONE);
            cx.set_timer(P::RETRY, self.policy.retry_us);
        }
    }

    fn open_next(&mut self, cx: &mut Context<P>) {
        cx.cancel_timer(P::RETRY);
        self.open = if self.queue.is_empty() { None } else { Some(self.queue.remove(0)) };
        self.tries = 0;
        self.send_open(cx);
    }
}
