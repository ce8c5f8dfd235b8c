//! A client and its recipes (Hunt et al. 2010, §2.4). Locks, semaphores and elections share one
//! recipe, a queue of znodes. Service discovery is a cached list with a watch.

use super::declare::{ELECTIONS, Event, LOCKS, Op, STORE, State, WORKERS};
use super::message::{Header, Packet, Request, Response, Target, Watch};
use super::rules::Rule;
use super::session::{Notice, Session};
use super::{Config, Message, Node, Record, Timer};
use crate::kit::*;
use crate::zab::Zxid;
use crate::zab::tree::Znode;

type Context<'a> = crate::kit::Context<'a, Node>;

/// How far a client has come in a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    Creating,
    Waiting(Znode),
    /// It believes that it is a holder. Its session may have expired without its knowledge.
    Holding(Znode),
    /// `ends_operation` is false if the release only makes way for the current operation.
    Releasing {
        ends_operation: bool,
    },
}

#[derive(Clone, Debug, Hash)]
pub struct Client {
    pub config: Rc<Config>,
    pub session: Session,
    /// Its operations. The first is the current one.
    operations: Vec<(RequestId, UnitRequest)>,
    /// The queue that it is in.
    pub claim: Option<(Text, Stage)>,
    /// Its cached list of workers, and the zxid of that list, from its first call on.
    pub workers: Option<(Vec<NodeId>, Zxid)>,
    /// The worker that it called last.
    callee: Option<NodeId>,
    /// How often the current call has timed out.
    timeouts: u32,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(config: &Rc<Config>, _: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let server = first_server(cx, &config.set.first_servers, 0);
        Ok(Client {
            config: config.clone(),
            session: Session::open(config, server, cx),
            operations: Vec::new(),
            claim: None,
            workers: None,
            callee: None,
            timeouts: 0,
        })
    }

    fn on_request(&mut self, id: RequestId, request: &UnitRequest, cx: &mut Context) {
        self.operations.push((id, request.clone()));
        if self.operations.len() == 1 {
            self.start(cx);
        }
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Session(header, packet) => self.on_session(*header, packet, cx),
            Message::Served(id) => self.on_served(*id, cx),
            Message::Written { token, is_accepted } => self.on_written(*token, *is_accepted, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Ping => self.session.on_ping_timer(cx),
            Timer::Reconnect => {
                let notice = self.session.on_reconnect_timer(cx);
                self.on_notice(notice, cx);
            }
            Timer::Work => self.on_work_done(cx),
            Timer::Retry => self.on_call_timeout(cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let token = self.held().map(|(_, znode)| znode.czxid.to_string());
        Inspection::default()
            .field("server", server_name(self.session.connection.peer))
            .field("seen", self.session.seen)
            .field("session", self.session.state.name())
            .field(
                "holds",
                if token.is_some() && self.session.is_connected() { "yes" } else { "no" },
            )
            .field("token", token.as_deref().unwrap_or("none"))
            .field("watches", self.session.watches.len())
            .field("workers", self.workers.as_ref().map_or_default(|(workers, _)| workers.len()))
    }
}

impl Client {
    /// The path and the znode by which it believes that it is a holder.
    pub fn held(&self) -> Option<(&Text, Znode)> {
        let (path, Stage::Holding(znode)) = self.claim.as_ref()? else { return None };
        Some((path, *znode))
    }

    /// The current operation, unless it has to wait for a release.
    fn current(&self) -> Option<Op> {
        let (_, request) = self.operations.first()?;
        let is_releasing = matches!(self.claim, Some((_, Stage::Releasing { .. })));
        Op::ALL.iter().copied().find(|op| !is_releasing && op.row().name == &*request.word)
    }

    /// Starts the first operation. A leader resigns before it does anything else.
    fn start(&mut self, cx: &mut Context) {
        while let Some(op) = self.current() {
            match op {
                _ if self.claim.is_some() => return self.release(false, cx),
                Op::Acquire => return self.join_queue(LOCKS, cx),
                Op::Elect => return self.join_queue(ELECTIONS, cx),
                Op::Call => return self.start_call(cx),
                Op::Resign => cx.reply(self.operations.remove(0).0, Done, WriteId::NONE),
            }
        }
    }

    fn finish(&mut self, has_succeeded: bool, cx: &mut Context) {
        let (id, _) = self.operations.remove(0);
        if has_succeeded {
            cx.reply(id, Done, WriteId::NONE);
        } else {
            cx.give_up(id);
        }
        cx.cancel_timer(Timer::Retry);
        self.start(cx);
    }

    fn on_session(&mut self, header: Header, packet: &Packet, cx: &mut Context) {
        for (_, packet) in self.session.connection.receive(header, packet) {
            let notice = self.session.on_packet(packet, cx);
            self.on_notice(notice, cx);
        }
    }

    fn on_notice(&mut self, notice: Option<Notice>, cx: &mut Context) {
        match notice {
            Some(Notice::Response(path, request, response)) => {
                self.on_result(path, request, response, cx);
            }
            Some(Notice::Fired(watch)) => self.on_fired(&watch, cx),
            Some(Notice::Expired) => self.on_session_lost(cx),
            None => {}
        }
    }

    fn on_result(&mut self, path: Text, request: Request, response: Response, cx: &mut Context) {
        match (request, response, self.claim.as_ref().map(|(_, stage)| *stage)) {
            (Request::Children { sets_watch }, Response::Children(children, pzxid), _)
                if *path == *WORKERS =>
            {
                self.on_workers(&children, pzxid, sets_watch, cx);
            }
            (_, Response::Created(znode), _) => {
                self.claim = Some((path.clone(), Stage::Waiting(znode)));
                self.read_queue(&path, cx);
            }
            (_, Response::Children(children, _), Some(Stage::Waiting(own))) => {
                self.check_queue(path, own, &children, cx);
            }
            (Request::Exists(sequence), Response::Exists(true), Some(Stage::Waiting(_))) => {
                cx.event(Event::Wait).index(sequence).emit();
                self.session.add_watch(Watch { path, target: Target::Child(sequence) });
            }
            (_, Response::Exists(false), Some(Stage::Waiting(_))) => self.read_queue(&path, cx),
            (_, Response::Deleted, Some(Stage::Releasing { ends_operation })) => {
                self.claim = None;
                if ends_operation { self.finish(true, cx) } else { self.start(cx) }
            }
            _ => {}
        }
    }

    /// A notification carries no data, so the client reads again.
    fn on_fired(&mut self, watch: &Watch, cx: &mut Context) {
        match watch.target {
            Target::Children(_) => self.read_workers(cx),
            Target::Child(sequence) => {
                cx.event(Event::Wake).index(sequence).emit();
                self.read_queue(&watch.path, cx);
            }
        }
    }

    /// The client's znode is gone. A waiter queues again, whereas a holder's operation has failed.
    fn on_session_lost(&mut self, cx: &mut Context) {
        if self.workers.is_some() {
            self.read_workers(cx);
        }
        cx.cancel_timer(Timer::Work);
        match self.claim.take().map(|(_, stage)| stage) {
            Some(Stage::Holding(_)) if !self.operations.is_empty() => self.finish(false, cx),
            Some(Stage::Releasing { ends_operation: true }) => self.finish(true, cx),
            Some(_) => self.start(cx),
            None => {}
        }
    }

    /// Line 1 of the paper's lock: create an ephemeral, sequential znode.
    fn join_queue(&mut self, prefix: &str, cx: &mut Context) {
        let path: Text = [prefix, &self.operations[0].1.said].concat().into();
        self.session.request(&path, Request::Create, cx);
        self.claim = Some((path, Stage::Creating));
    }

    /// Line 2: list the queue, without a watch.
    fn read_queue(&mut self, path: &Text, cx: &mut Context) {
        self.session.request(path, Request::Children { sets_watch: false }, cx);
    }

    /// Lines 3 to 5: hold if no znode is ahead, or else watch the one just ahead. With k permits,
    /// fewer than k may be ahead, and one of the k nearest must go before that can be so.
    fn check_queue(&mut self, path: Text, own: Znode, children: &[Znode], cx: &mut Context) {
        let permits = self.config.permits(&path);
        let ahead = &children[..children.partition_point(|it| it.sequence < own.sequence)];
        if ahead.len() < permits {
            return self.hold(path, own, cx);
        }
        let is_nearest = self.config.set.rules.is_on(Rule::WatchPredecessor);
        let first = if is_nearest { ahead.len() - permits } else { 0 };
        for znode in &ahead[first..first + permits] {
            self.session.request(&path, Request::Exists(znode.sequence), cx);
        }
    }

    fn hold(&mut self, path: Text, own: Znode, cx: &mut Context) {
        self.session.watches.retain(|watch| watch.path != path);
        self.claim = Some((path, Stage::Holding(own)));
        cx.event(Event::Acquire).epoch(own.czxid.epoch).index(own.czxid.counter).emit();
        cx.set_timer(Timer::Work, self.config.set.work_us);
        if self.current() == Some(Op::Elect) {
            self.finish(true, cx);
        }
    }

    /// An exclusive holder writes to the store, with its znode's zxid as the fencing token. It
    /// repeats the write until the store answers, and a leader keeps writing while it leads. A
    /// disconnected holder may have been replaced, so it writes nothing until it is connected again.
    fn on_work_done(&mut self, cx: &mut Context) {
        let Some((path, znode)) = self.held() else { return };
        let store = self.config.services.all(STORE).next();
        if let Some(store) = store.filter(|_| self.config.permits(path) == 1) {
            if self.session.is_connected() {
                cx.send(store, Message::Write(path.clone(), znode.czxid), WriteId::NONE);
            }
            let set = &self.config.set;
            cx.set_timer(Timer::Work, set.work_us.max(set.retry.retry_us));
        } else if self.current() == Some(Op::Acquire) {
            self.release(true, cx);
        }
    }

    fn on_written(&mut self, token: Zxid, is_accepted: bool, cx: &mut Context) {
        if self.held().is_none_or(|(_, znode)| znode.czxid != token) {
            return;
        }
        let is_acquire = self.current() == Some(Op::Acquire);
        if is_acquire || !is_accepted {
            self.release(is_accepted, cx);
        }
        if is_acquire && !is_accepted {
            self.finish(false, cx);
        }
    }

    /// The paper's unlock: delete the znode.
    fn release(&mut self, ends_operation: bool, cx: &mut Context) {
        let Some((path, znode)) = self.held() else { return };
        let path = path.clone();
        cx.cancel_timer(Timer::Work);
        cx.event(Event::Release).index(znode.sequence).emit();
        self.session.request(&path, Request::Delete(znode.sequence), cx);
        self.claim = Some((path, Stage::Releasing { ends_operation }));
    }

    fn read_workers(&mut self, cx: &mut Context) {
        let sets_watch = self.config.set.rules.is_on(Rule::WatchWithRead);
        self.session.request(&WORKERS.into(), Request::Children { sets_watch }, cx);
    }

    /// The client caches the list, and relies on the watch to say when it has changed.
    fn on_workers(&mut self, children: &[Znode], pzxid: Zxid, has_watch: bool, cx: &mut Context) {
        let path: Text = WORKERS.into();
        // With the bug, a second request sets the watch, and its list is ignored.
        if !has_watch {
            self.session.request(&path, Request::Children { sets_watch: true }, cx);
        }
        if !has_watch || self.config.set.rules.is_on(Rule::WatchWithRead) {
            let workers: Vec<NodeId> = children.iter().map(|znode| znode.session.owner).collect();
            let has_callee = self.callee.is_some_and(|callee| workers.contains(&callee));
            cx.event(Event::Discover).index(workers.len() as u64).emit();
            self.workers = Some((workers, pzxid));
            if !has_callee && self.current() == Some(Op::Call) {
                self.call_next(cx);
            }
        }
        if let Some((_, since)) = self.workers.as_ref().filter(|_| has_watch) {
            self.session.add_watch(Watch { path, target: Target::Children(*since) });
        }
    }

    fn start_call(&mut self, cx: &mut Context) {
        if self.workers.is_none() {
            self.workers = Some(Default::default());
            self.read_workers(cx);
        }
        self.timeouts = 0;
        self.call_next(cx);
    }

    /// Calls the cached workers in turn. The ensemble is not involved.
    fn call_next(&mut self, cx: &mut Context) {
        let workers = self.workers.iter().flat_map(|(workers, _)| workers).copied();
        let next = workers.clone().filter(|worker| Some(*worker) > self.callee).min();
        self.callee = next.or(workers.min());
        if let Some(worker) = self.callee {
            cx.send(worker, Message::Call(self.operations[0].0), WriteId::NONE);
        }
        cx.set_timer(Timer::Retry, self.config.set.retry.retry_us);
    }

    fn on_call_timeout(&mut self, cx: &mut Context) {
        self.timeouts += 1;
        if self.timeouts < self.config.set.retry.tries {
            self.call_next(cx);
        } else {
            self.finish(false, cx);
        }
    }

    fn on_served(&mut self, id: RequestId, cx: &mut Context) {
        if self.operations.first().is_some_and(|(current, _)| *current == id) {
            self.finish(true, cx);
        }
    }
}
