//! The client library, which clients and workers share. It keeps a session alive, moves it to
//! another server when its own falls silent, and sends one request at a time.

use super::declare::Event;
use super::message::{Connection, Packet, Request, Response, Watch};
use super::rules::Rule;
use super::{Config, Node, Timer};
use crate::kit::*;
use crate::zab::Zxid;
use crate::zab::tree::SessionId;

/// What the library tells the application.
pub enum Notice {
    Response(Text, Request, Response),
    Fired(Watch),
    /// The session has ended with its znodes, watches and requests. A new one is being opened.
    Expired,
}

/// What the library knows about its session, like ZooKeeper's `KeeperState`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SessionState {
    /// The node's first session has not been connected yet.
    Connecting,
    Connected,
    /// It has lost its server. The session may still be open, or it may have expired.
    Disconnected,
    /// The last session has expired, and the next one has not been connected yet.
    Expired,
}

impl SessionState {
    pub fn name(self) -> &'static str {
        match self {
            SessionState::Connecting => "connecting",
            SessionState::Connected => "connected",
            SessionState::Disconnected => "disconnected",
            SessionState::Expired => "expired",
        }
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Session {
    config: Rc<Config>,
    pub id: SessionId,
    pub connection: Connection,
    pub state: SessionState,
    /// When a server last served this session.
    heard_us: u64,
    /// It expects a packet, so the timer `Reconnect` is running.
    is_expecting: bool,
    /// The zxid of the latest state that it has seen. It never decreases.
    pub seen: Zxid,
    /// The watches that have not fired. They move to each new server with the session.
    pub watches: Vec<Watch>,
    /// The first request has been sent with this xid, if the session is connected.
    xid: u64,
    requests: Vec<(Text, Request)>,
}

impl Session {
    pub fn open(config: &Rc<Config>, server: NodeId, cx: &mut Context<Node>) -> Session {
        let mut session = Session {
            config: config.clone(),
            // The monotonic clock keeps the numbers increasing across restarts.
            id: SessionId { owner: cx.id(), number: cx.now_us() + 1 },
            connection: Connection::new(server, 0),
            state: SessionState::Connecting,
            heard_us: 0,
            is_expecting: false,
            seen: Zxid::default(),
            watches: Vec::new(),
            xid: 1,
            requests: Vec::new(),
        };
        session.connect(server, cx);
        session
    }

    pub fn is_connected(&self) -> bool {
        self.state == SessionState::Connected
    }

    fn connect(&mut self, server: NodeId, cx: &mut Context<Node>) {
        self.connection = Connection::new(server, cx.now_us().max(self.connection.id + 1));
        self.is_expecting = false;
        self.send(Packet::Connect(self.id, self.seen, self.watches.clone()), cx);
    }

    fn send(&mut self, packet: Packet, cx: &mut Context<Node>) {
        self.connection.send(packet, cx);
        if !core::mem::replace(&mut self.is_expecting, true) {
            self.reconnect_after(self.config.set.retry.retry_us, cx);
        }
    }

    fn ping_interval_us(&self) -> u64 {
        self.config.set.session_us / 4
    }

    /// `ClientCnxn.expirationTimeout`: after 4/3 of the session timeout without a server, the
    /// library takes its session to have expired.
    fn expiry_us(&self) -> u64 {
        self.heard_us + self.config.set.session_us * 4 / 3
    }

    /// Sets the timer `Reconnect`, for an earlier time if the session's state is due to change.
    fn reconnect_after(&self, delay_us: u64, cx: &mut Context<Node>) {
        let limit_us = match self.state {
            // `ClientCnxn.readTimeout`: a server that is silent for 2/3 of the session timeout is
            // given up. Up to one ping interval of that has passed before anything is sent.
            SessionState::Connected => self.config.set.session_us * 2 / 3 - self.ping_interval_us(),
            SessionState::Disconnected => self.expiry_us().saturating_sub(cx.now_us()),
            SessionState::Connecting | SessionState::Expired => delay_us,
        };
        cx.set_timer(Timer::Reconnect, delay_us.min(limit_us));
    }

    fn disconnect(&mut self, cx: &mut Context<Node>) {
        if self.is_connected() {
            self.state = SessionState::Disconnected;
            cx.event(Event::Disconnect).peer(self.connection.peer).emit();
        }
    }

    /// Queues a request, unless the same one is already waiting to be sent.
    pub fn request(&mut self, path: &Text, request: Request, cx: &mut Context<Node>) {
        let entry = (path.clone(), request);
        if !self.requests.iter().skip(1).any(|queued| *queued == entry) {
            self.requests.push(entry);
            if self.requests.len() == 1 {
                self.send_request(cx);
            }
        }
    }

    fn send_request(&mut self, cx: &mut Context<Node>) {
        if let Some((path, request)) = self.requests.first().filter(|_| self.is_connected()) {
            self.send(Packet::Request(self.xid, path.clone(), *request), cx);
        }
    }

    pub fn on_ping_timer(&mut self, cx: &mut Context<Node>) {
        if self.is_connected() {
            self.send(Packet::Ping, cx);
            cx.set_timer(Timer::Ping, self.ping_interval_us());
        }
    }

    /// The session moves on. Its open request may or may not have taken effect, so it is sent again
    /// with the same xid, by which the ensemble recognises it.
    pub fn on_reconnect_timer(&mut self, cx: &mut Context<Node>) -> Option<Notice> {
        let next = NodeId((self.connection.peer.0 + 1) % cx.servers());
        self.disconnect(cx);
        if self.state == SessionState::Disconnected && cx.now_us() >= self.expiry_us() {
            return Some(self.expire(next, cx));
        }
        if !self.config.set.rules.is_on(Rule::CreateOnce) {
            self.xid += 1;
        }
        cx.event(Event::Reconnect).peer(next).emit();
        self.connect(next, cx);
        None
    }

    /// Handles the next packet of the connection. The application must act on the notice before
    /// it passes in another, because a response's watch may fire in the very next packet.
    pub fn on_packet(&mut self, packet: Packet, cx: &mut Context<Node>) -> Option<Notice> {
        self.is_expecting = false;
        cx.cancel_timer(Timer::Reconnect);
        if packet != Packet::Close {
            self.heard_us = cx.now_us();
        }
        match packet {
            Packet::Connected => self.on_connected(cx),
            Packet::Close => self.on_close(cx),
            Packet::Expired => return Some(self.expire(self.connection.peer, cx)),
            Packet::Response(zxid, response) => return self.on_response(zxid, response, cx),
            Packet::Notification(watch) => return self.on_notification(&watch),
            _ => {}
        }
        None
    }

    /// Records a watch that the server has set.
    pub fn add_watch(&mut self, watch: Watch) {
        self.watches.retain(|known| !known.is_like(&watch));
        self.watches.push(watch);
    }

    fn on_connected(&mut self, cx: &mut Context<Node>) {
        self.state = SessionState::Connected;
        cx.event(Event::Connect).peer(self.connection.peer).emit();
        cx.set_timer(Timer::Ping, self.ping_interval_us());
        self.send_request(cx);
    }

    fn on_close(&mut self, cx: &mut Context<Node>) {
        self.disconnect(cx);
        self.reconnect_after(self.config.set.retry.pause_us, cx);
    }

    /// Gives up the session and opens a new one at this server. If the ensemble has not expired
    /// the old one yet, its znodes stay until it does.
    fn expire(&mut self, server: NodeId, cx: &mut Context<Node>) -> Notice {
        self.state = SessionState::Expired;
        cx.event(Event::Expired).emit();
        self.id.number = cx.now_us().max(self.id.number + 1);
        self.watches.clear();
        self.requests.clear();
        self.connect(server, cx);
        Notice::Expired
    }

    fn on_response(
        &mut self,
        zxid: Zxid,
        response: Response,
        cx: &mut Context<Node>,
    ) -> Option<Notice> {
        let is_in_order = !self.requests.is_empty() && zxid >= self.seen;
        if !cx.ensure(is_in_order, "a response answers the open request and is not from the past") {
            return None;
        }
        let (path, request) = self.requests.remove(0);
        (self.seen, self.xid) = (zxid, self.xid + 1);
        if let Response::Created(znode) = &response {
            cx.event(Event::Created).index(znode.sequence).emit();
        }
        self.send_request(cx);
        Some(Notice::Response(path, request, response))
    }

    /// A watch fires once. It says that something has changed, but not what the new state is.
    fn on_notification(&mut self, watch: &Watch) -> Option<Notice> {
        let place = self.watches.iter().position(|known| known.is_like(watch))?;
        Some(Notice::Fired(self.watches.remove(place)))
    }
}
