//! A server of the ensemble. It runs a Zab server, sends every write through it, and answers reads
//! from its own tree. Connections and watches are local and do not survive an election.

use super::declare::{Event, State};
use super::message::{Connection, Header, Packet, Request, Response, Target, Watch};
use super::rules::Rule;
use super::{Config, Message, Node, Record, Timer};
use crate::kit::*;
use crate::zab::tree::{SessionId, Tree, TreeChange};
use crate::zab::{self, Zxid};

type Context<'a> = crate::kit::Context<'a, Node>;
type ZabStep<'a> = &'a mut dyn FnMut(&mut zab::Server, &mut crate::kit::Context<zab::Node>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Stage {
    /// The transaction that opens the session has not been delivered here.
    Opening,
    Open,
    /// It is kept so that a delayed packet cannot reopen the connection.
    Closed,
}

/// A session's connection to this server.
#[derive(Clone, Debug, Hash)]
struct Attached {
    connection: Connection,
    session: SessionId,
    stage: Stage,
    /// None of them is due between two steps.
    watches: Vec<Watch>,
    /// The request that has not been answered, with its xid and path.
    request: Option<(u64, Text, Request)>,
}

#[derive(Clone, Debug, Hash)]
pub struct Server {
    config: Rc<Config>,
    pub zab: zab::Server,
    /// The latest connection of each node.
    attached: Vec<Attached>,
    /// The sessions that it has heard from since the last tick.
    touched: Vec<SessionId>,
    /// On the leader, when each open session expires by its clock. It is empty on the others.
    deadlines_us: Vec<(SessionId, u64)>,
}

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let mut records = disk.filter_map(|stored| match stored {
            Stored::Record(Record::Zab(record)) => Some(Stored::Record(record)),
            Stored::Record(Record::Write(..)) => None,
            Stored::Torn => Some(Stored::Torn),
            Stored::Corrupt => Some(Stored::Corrupt),
        });
        let (mut effects, mut zab) = (Vec::new(), Err(BootError("Zab did not start")));
        cx.run_nested(&mut effects, |cx| zab = zab::Server::boot(&config.zab, &mut records, cx));
        let (config, zab) = (config.clone(), zab?);
        pass_on(effects, cx);
        cx.set_timer(Timer::Tick, config.zab.heartbeat_us);
        Ok(Server {
            config,
            zab,
            attached: Vec::new(),
            touched: Vec::new(),
            deadlines_us: Vec::new(),
        })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Zab(inner) => self.run_zab(&mut |zab, cx| zab.on_message(from, inner, cx), cx),
            Message::Touch(sessions) => self.on_touch(sessions, cx),
            Message::Session(header, packet) => self.on_packet(from, *header, packet, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Zab(inner) => self.run_zab(&mut |zab, cx| zab.on_timer(inner, cx), cx),
            Timer::Tick => self.on_tick(cx),
            _ => {}
        }
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context) {
        self.run_zab(&mut |zab, cx| zab.on_synced(upto, cx), cx);
    }

    fn status(&self) -> NodeStatus {
        let state = match self.zab.is_serving() {
            true if self.zab.is_leader() => State::Leader,
            true => State::Follower,
            false => State::Recovering,
        };
        state.in_epoch(self.zab.status().epoch)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let tree = self.tree();
        Inspection { fields: self.zab.inspect().fields, ..Inspection::default() }
            .field("sessions", tree.sessions.len())
            .field("znodes", tree.parents.iter().map(|it| it.children.len()).sum::<usize>())
            .field("watches", self.attached.iter().map(|it| it.watches.len()).sum::<usize>())
    }

    fn share_with(&mut self, earlier: &Self) {
        self.zab.share_with(&earlier.zab);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.zab.heap_size(later.map(|later| &later.zab))
    }
}

/// Carries out what the Zab server has asked for.
fn pass_on(effects: Vec<EffectOf<zab::Node>>, cx: &mut Context) {
    for effect in effects {
        match effect {
            Effect::Send { to, message, after } => cx.send(to, Message::Zab(message), after),
            Effect::Write(record) => _ = cx.write(Record::Zab(record)),
            Effect::Compact { upto, at } => cx.compact(upto, at),
            Effect::SetTimer(timer, at_us) => cx.set_timer(Timer::Zab(timer), at_us - cx.now_us()),
            Effect::CancelTimer(timer) => cx.cancel_timer(Timer::Zab(timer)),
            Effect::Mark(mark) if mark.event == zab::Event::Leader.index() => {
                cx.event(Event::Leader).epoch(mark.epoch).emit();
            }
            Effect::Broken(assumption) => _ = cx.ensure(false, assumption),
            _ => {}
        }
    }
}

impl Server {
    pub fn tree(&self) -> &Tree {
        &self.zab.database.tree
    }

    /// Runs one step of Zab, and then tells the sessions what it has changed.
    fn run_zab(&mut self, step: ZabStep, cx: &mut Context) {
        let mut effects = Vec::new();
        cx.run_nested(&mut effects, |cx| step(&mut self.zab, cx));
        pass_on(effects, cx);
        if !self.zab.is_leader() {
            self.deadlines_us.clear();
        }
        self.serve(cx);
    }

    fn submit(&mut self, change: TreeChange, cx: &mut Context) {
        self.run_zab(&mut |zab, cx| zab.submit(zab::Change::Tree(change.clone()), cx), cx);
    }

    fn on_packet(&mut self, from: NodeId, header: Header, packet: &Packet, cx: &mut Context) {
        if let Packet::Connect(session, seen, watches) = packet {
            self.on_connect(header, *session, *seen, watches, cx);
        }
        let is_sender = |it: &Attached| it.connection.peer == from && it.stage != Stage::Closed;
        let Some(place) = self.attached.iter().position(is_sender) else { return };
        let session = self.attached[place].session;
        for (_, packet) in self.attached[place].connection.receive(header, packet) {
            if !self.touched.contains(&session) {
                self.touched.push(session);
            }
            match packet {
                Packet::Ping => self.attached[place].connection.send(Packet::Ping, cx),
                Packet::Request(xid, path, request) => self.on_call(place, xid, path, request, cx),
                _ => {}
            }
        }
    }

    /// A server that is behind what the session has seen refuses it, so that no client goes back
    /// in time. A new session is opened by a transaction.
    fn on_connect(
        &mut self,
        header: Header,
        session: SessionId,
        seen: Zxid,
        watches: &[Watch],
        cx: &mut Context,
    ) {
        let is_owners = |it: &Attached| it.session.owner == session.owner;
        if self.attached.iter().any(|it| is_owners(it) && it.connection.id >= header.connection) {
            return;
        }
        self.attached.retain(|it| !is_owners(it));
        let connection = Connection::new(session.owner, header.connection);
        let (stage, watches) = (Stage::Opening, watches.to_vec());
        let mut attached = Attached { connection, session, stage, watches, request: None };
        let is_behind = self.zab.database.zxid < seen;
        if is_behind {
            attached.close(Packet::Close, cx);
        }
        self.attached.push(attached);
        if is_behind || self.tree().knows(session) {
            self.serve(cx);
        } else {
            self.submit(TreeChange::Open(session), cx);
        }
    }

    /// A write goes through Zab. A read is answered at once.
    fn on_call(&mut self, place: usize, xid: u64, path: Text, request: Request, cx: &mut Context) {
        let session = self.attached[place].session;
        self.attached[place].request = Some((xid, path.clone(), request));
        match request {
            Request::Create => self.submit(TreeChange::Create { session, xid, path }, cx),
            Request::Delete(sequence) => {
                self.submit(TreeChange::Delete { session, xid, path, sequence }, cx);
            }
            Request::Children { .. } | Request::Exists(_) => self.serve(cx),
        }
    }

    fn serve(&mut self, cx: &mut Context) {
        let (tree, zxid) = (&self.zab.database.tree, self.zab.database.zxid);
        for attached in self.attached.iter_mut().filter(|it| it.stage != Stage::Closed) {
            if !self.zab.is_serving() {
                attached.close(Packet::Close, cx);
            } else if tree.is_open(attached.session) {
                attached.update(tree, zxid, cx);
            } else if tree.knows(attached.session) {
                attached.close(Packet::Expired, cx);
            }
        }
    }

    /// The leader extends the sessions that some server has heard from.
    fn on_touch(&mut self, sessions: &[SessionId], cx: &mut Context) {
        for (session, deadline_us) in &mut self.deadlines_us {
            if sessions.contains(session) && *deadline_us != u64::MAX {
                *deadline_us = cx.now_us() + self.config.set.session_us;
            }
        }
    }

    fn on_tick(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Tick, self.config.zab.heartbeat_us);
        let touched = core::mem::take(&mut self.touched);
        if self.zab.is_leader() {
            self.on_touch(&touched, cx);
            self.expire_sessions(cx);
        } else if let Some(leader) = self.zab.leader().filter(|_| !touched.is_empty()) {
            cx.send(leader, Message::Touch(touched), WriteId::NONE);
        }
    }

    /// Only the leader's clock decides that a session has expired, and the decision is a
    /// transaction. A new leader cannot know when a session was last heard, so it allows a full
    /// timeout.
    fn expire_sessions(&mut self, cx: &mut Context) {
        let tree = &self.zab.database.tree;
        self.deadlines_us.retain(|(session, _)| tree.is_open(*session));
        for (session, _) in &tree.sessions {
            if self.deadlines_us.iter().all(|(known, _)| known != session) {
                self.deadlines_us.push((*session, cx.now_us() + self.config.set.session_us));
            }
        }
        let deletes_znodes = self.config.set.rules.is_on(Rule::DeleteEphemerals);
        while let Some(late) = self.deadlines_us.iter_mut().find(|(_, at_us)| *at_us <= cx.now_us())
        {
            let session = late.0;
            late.1 = u64::MAX;
            cx.event(Event::Expire).peer(session.owner).emit();
            self.submit(TreeChange::Close { session, deletes_znodes }, cx);
        }
    }
}

impl Attached {
    fn close(&mut self, why: Packet, cx: &mut Context) {
        self.stage = Stage::Closed;
        self.watches.clear();
        self.connection.send(why, cx);
    }

    /// Notifications are sent before the response, so "the client will see the notification event
    /// before it sees the new state of the system" (Hunt et al. 2010, §2.3).
    fn update(&mut self, tree: &Tree, zxid: Zxid, cx: &mut Context) {
        if self.stage == Stage::Opening {
            self.stage = Stage::Open;
            self.connection.send(Packet::Connected, cx);
        }
        while let Some(place) = self.watches.iter().position(|watch| watch.is_due(tree)) {
            cx.event(Event::Notify).peer(self.session.owner).emit();
            self.connection.send(Packet::Notification(self.watches.remove(place)), cx);
        }
        if let Some(response) = self.response(tree) {
            self.request = None;
            self.connection.send(Packet::Response(zxid, response), cx);
        }
    }

    /// The response to the open request, unless it is a write that has not been delivered.
    fn response(&mut self, tree: &Tree) -> Option<Response> {
        let (xid, path, request) = self.request.clone()?;
        let children = tree.children(&path);
        let (response, target) = match request {
            Request::Create | Request::Delete(_) if tree.last_xid(self.session)? < xid => {
                return None;
            }
            Request::Create => {
                (Response::Created(*children.iter().rfind(|it| it.session == self.session)?), None)
            }
            Request::Delete(_) => (Response::Deleted, None),
            Request::Children { sets_watch } => {
                let pzxid = tree.parent(&path).map_or(Zxid::default(), |parent| parent.pzxid);
                let response = Response::Children(children.to_vec(), pzxid);
                (response, sets_watch.then_some(Target::Children(pzxid)))
            }
            Request::Exists(sequence) => {
                let exists = children.iter().any(|znode| znode.sequence == sequence);
                (Response::Exists(exists), exists.then_some(Target::Child(sequence)))
            }
        };
        let watch = target.map(|target| Watch { path, target });
        self.watches.extend(watch.filter(|watch| !self.watches.contains(watch)));
        Some(response)
    }
}
