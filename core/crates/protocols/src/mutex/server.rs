//! A process that competes for the resource. It implements both Lamport's five rules (CACM 21(7),
//! 1978, "Ordering the Events Totally") and Ricart and Agrawala's three (CACM 24(1), 1981). Each
//! handler branches on the configured algorithm.

use super::declare::{Admin, Event, State};
use super::message::{Body, Message, Stamp, Started};
use super::{Algorithm, Config, Node, Rule, Timer};
use crate::common::parts::channel::Channels;
use crate::kit::*;
use alloc::format;

type Context<'a> = crate::kit::Context<'a, Node>;

/// On whose behalf a process enters the critical section.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Requester {
    /// An operator's command.
    Told,
    /// A client's operation.
    Asked(RequestId),
}

/// A process's state with respect to the critical section.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Want {
    /// It has not requested the resource.
    Nothing,
    /// It has requested the resource and is waiting.
    Waiting(Stamp),
    /// It has the resource.
    Inside(Stamp),
}

impl Want {
    /// The stamp of its request.
    pub fn stamp(self) -> Option<Stamp> {
        match self {
            Want::Nothing => None,
            Want::Waiting(stamp) | Want::Inside(stamp) => Some(stamp),
        }
    }

    fn state(self) -> State {
        match self {
            Want::Nothing => State::Outside,
            Want::Waiting(_) => State::Waiting,
            Want::Inside(_) => State::Inside,
        }
    }
}

/// A process. None of its state survives a crash.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    config: Rc<Config>,
    id: NodeId,
    channels: Channels<Body>,
    /// The write of the `Started` record. Every message waits until that is on disk.
    started: WriteId,
    /// Lamport's clock; Ricart and Agrawala's highest sequence number.
    pub(super) clock: u64,
    pub(super) want: Want,
    /// Lamport's request queue, sorted by timestamp.
    pub(super) queue: Vec<Stamp>,
    /// Lamport: the latest timestamp received from each process.
    heard: Vec<u64>,
    /// Ricart and Agrawala: for each process, whether its reply is still outstanding.
    awaits: Vec<bool>,
    /// Ricart and Agrawala: the processes to reply to on leaving the critical section.
    pub(super) deferred: Vec<NodeId>,
    /// The queue of local requesters. The first is the one being served.
    errands: Vec<Requester>,
    /// The last completed operation of each client, for deduplication.
    done: Vec<RequestId>,
    /// How many times it has entered the critical section.
    pub(super) entered: u64,
}

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, disk: Disk<Started>, cx: &mut Context) -> Result<Self, BootError> {
        Server::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Channel(number, body) => self.on_channel(from, *number, body, cx),
            Message::Ask(id, _) => self.on_ask(from, *id, cx),
            Message::Answer(..) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        if timer == Timer::Leave {
            self.leave(cx);
        }
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context) {
        match Admin::at(command) {
            Some(Admin::Enter) => self.told_to_enter(cx),
            Some(Admin::Leave) => self.leave(cx),
            None => {}
        }
    }

    fn status(&self) -> NodeStatus {
        self.want.state().status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let (heard, others) = (self.heard_from(), self.others());
        let waiting = matches!(self.want, Want::Waiting(_));
        let votes = waiting.then_some(Votes { have: heard, need: others, of: others });
        let arc = matches!(self.want, Want::Inside(_)).then_some(Timer::Leave);
        let asked = self.want.stamp().map_or("no".to_string(), |stamp| stamp.time.to_string());
        let entry = |stamp: &Stamp| format!("{} {}", stamp.time, server_name(stamp.node));
        let queue = self.queue.iter().map(entry).collect::<Vec<_>>().join(", ");
        let deferred = self.deferred.iter().copied().map(server_name).collect::<Vec<_>>().join(" ");
        let pending = if queue.is_empty() { &deferred } else { &queue };
        let colon = if pending.is_empty() { "" } else { ": " };
        let state = format!("time {}{colon}{pending}", self.clock);
        Inspection { arc, votes, state, ..Inspection::default() }
            .field("clock", self.clock)
            .field("state", self.want.state().row().name)
            .field("asked", asked)
            .field("entered", self.entered)
            .field("heard", format!("{heard} of {others}"))
            .field("queue", queue)
            .field("deferred", deferred)
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.channels.weight()
            + size_of_val(&*self.queue)
            + size_of_val(&*self.heard)
            + size_of_val(&*self.awaits)
            + size_of_val(&*self.deferred)
            + size_of_val(&*self.errands)
            + size_of_val(&*self.done)
    }
}

impl Server {
    /// Starts the process. If the disk shows that it has run before, it refuses to start, because
    /// it has lost its queue and neither paper covers crash recovery.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Started>,
        cx: &mut Context,
    ) -> Result<Server, BootError> {
        for stored in disk {
            if !matches!(stored, Stored::Torn) {
                return Err(BootError("it has forgotten who waits"));
            }
        }
        // Ricart and Agrawala's algorithm does not need FIFO channels.
        let ordered = config.algorithm == Algorithm::Lamport && config.rules.is_on(Rule::InOrder);
        let servers = cx.servers();
        Ok(Server {
            config: config.clone(),
            id: cx.id(),
            channels: Channels::new(servers, ordered),
            started: cx.write(Started),
            clock: 0,
            want: Want::Nothing,
            queue: Vec::new(),
            heard: alloc::vec![0; usize::from(servers)],
            awaits: alloc::vec![false; usize::from(servers)],
            deferred: Vec::new(),
            errands: Vec::new(),
            done: Vec::new(),
            entered: 0,
        })
    }

    fn send(&mut self, to: NodeId, body: Body, cx: &mut Context) {
        let number = self.channels.next_to(to.index());
        cx.send(to, Message::Channel(number, body), self.started);
    }

    fn send_to_all(&mut self, body: &Body, cx: &mut Context) {
        for peer in cx.peers() {
            self.send(peer, body.clone(), cx);
        }
    }

    // ---- clients and commands ----

    /// Handles a client's request. A retry does not cause a second entry.
    pub fn on_ask(&mut self, client: NodeId, id: RequestId, cx: &mut Context) {
        match self.done.iter().find(|known| known.client == id.client) {
            // A stale retry: the client has already completed a later operation.
            Some(last) if last.number > id.number => {}
            Some(last) if *last == id => {
                cx.send(client, Message::Answer(id, ClientReply::Result(Done)), self.started);
            }
            _ if self.errands.contains(&Requester::Asked(id)) => {}
            _ => {
                self.errands.push(Requester::Asked(id));
                self.next(cx);
            }
        }
    }

    /// Handles an operator's command to enter the critical section.
    pub fn told_to_enter(&mut self, cx: &mut Context) {
        self.errands.push(Requester::Told);
        self.next(cx);
    }

    fn next(&mut self, cx: &mut Context) {
        if self.want == Want::Nothing && !self.errands.is_empty() {
            self.request(cx);
        }
    }

    // ---- the rules ----

    /// Requests the resource. Lamport's rule 1: add a timestamped request to the local queue and
    /// send it to every other process. Ricart and Agrawala: choose a sequence number higher than
    /// any seen so far, and send the request to every other process.
    fn request(&mut self, cx: &mut Context) {
        self.clock += 1; // IR1
        let stamp = Stamp { time: self.clock, node: self.id };
        self.want = Want::Waiting(stamp);
        cx.event(Event::Request).index(stamp.time).emit();
        match self.config.algorithm {
            Algorithm::Lamport => self.enqueue(stamp),
            Algorithm::RicartAgrawala => {
                self.awaits.fill(true);
                self.awaits[self.id.index()] = false;
            }
        }
        self.send_to_all(&Body::Request(stamp.time), cx);
        self.enter_if_granted(cx);
    }

    /// Handles a message from another process.
    pub fn on_channel(&mut self, from: NodeId, number: u64, body: &Body, cx: &mut Context) {
        for (_, body) in self.channels.take(from.index(), number, body) {
            match self.config.algorithm {
                Algorithm::Lamport => self.lamport(from, &body, cx),
                Algorithm::RicartAgrawala => self.ricart_agrawala(from, &body, cx),
            }
            self.enter_if_granted(cx);
        }
    }

    fn lamport(&mut self, from: NodeId, body: &Body, cx: &mut Context) {
        let (Body::Request(time) | Body::Reply(time) | Body::Release(time)) = *body;
        self.advance(time);
        let heard = &mut self.heard[from.index()];
        *heard = (*heard).max(time);
        match body {
            // Rule 2: queue the request and send back a timestamped acknowledgement.
            Body::Request(_) => {
                self.enqueue(Stamp { time, node: from });
                self.clock += 1;
                cx.event(Event::Reply).peer(from).index(self.clock).emit();
                self.send(from, Body::Reply(self.clock), cx);
            }
            Body::Reply(_) => {}
            // Rule 4: remove the sender's request from the queue.
            Body::Release(_) => self.queue.retain(|stamp| stamp.node != from),
        }
    }

    fn ricart_agrawala(&mut self, from: NodeId, body: &Body, cx: &mut Context) {
        match body {
            Body::Request(time) => {
                self.advance(*time);
                let theirs = Stamp { time: *time, node: from };
                if self.defers(theirs) {
                    cx.event(Event::Defer).peer(from).index(*time).emit();
                    self.deferred.push(from);
                } else {
                    cx.event(Event::Reply).peer(from).index(*time).emit();
                    self.send(from, Body::Reply(0), cx);
                }
            }
            Body::Reply(_) => self.awaits[from.index()] = false,
            Body::Release(_) => {}
        }
    }

    /// Lamport's rule IR2: advances the clock past a received timestamp. Ricart and Agrawala only
    /// track the highest sequence number seen; the next request uses one more.
    fn advance(&mut self, time: u64) {
        if self.config.rules.is_on(Rule::Advance) {
            self.clock = self.clock.max(time);
            if self.config.algorithm == Algorithm::Lamport {
                self.clock += 1;
            }
        }
    }

    /// Ricart and Agrawala: a process defers its reply if it is in the critical section, or if its
    /// own request has a lower sequence number. The lower process ID wins a tie.
    fn defers(&self, theirs: Stamp) -> bool {
        match self.want {
            Want::Nothing => false,
            Want::Inside(_) => true,
            Want::Waiting(mine) => {
                self.config.rules.is_on(Rule::Defer) && self.before(mine, theirs)
            }
        }
    }

    /// Whether this process's request has priority over another's.
    fn before(&self, mine: Stamp, theirs: Stamp) -> bool {
        if self.config.rules.is_on(Rule::Ties) { mine < theirs } else { mine.time < theirs.time }
    }

    fn enqueue(&mut self, stamp: Stamp) {
        let by_stamp = self.config.rules.is_on(Rule::QueueByStamp);
        let index = if by_stamp {
            self.queue.partition_point(|&known| known < stamp)
        } else {
            self.queue.len()
        };
        self.queue.insert(index, stamp);
    }

    fn enter_if_granted(&mut self, cx: &mut Context) {
        let Want::Waiting(mine) = self.want else { return };
        if !self.is_granted(mine) {
            return;
        }
        self.want = Want::Inside(mine);
        self.entered += 1;
        cx.event(Event::Enter).index(mine.time).emit();
        cx.set_timer(Timer::Leave, self.config.stay_us);
    }

    fn is_granted(&self, mine: Stamp) -> bool {
        if self.config.algorithm == Algorithm::RicartAgrawala {
            return !self.awaits.contains(&true);
        }
        // Rule 5(i): its own request is first in its queue.
        let is_first = if self.config.rules.is_on(Rule::Ties) {
            self.queue.first() == Some(&mine)
        } else {
            self.queue.iter().all(|stamp| stamp.time >= mine.time)
        };
        // Rule 5(ii): every other process has sent a message with a later timestamp than the
        // request.
        let later = |(node, &time): (usize, &u64)| {
            node == self.id.index() || Stamp { time, node: NodeId(node as u16) } > mine
        };
        let has_heard =
            !self.config.rules.is_on(Rule::HearAll) || self.heard.iter().enumerate().all(later);
        is_first && has_heard
    }

    /// Leaves the critical section. Lamport's rule 3: remove the request from the local queue and
    /// send a timestamped release to every other process. Ricart and Agrawala: send the deferred
    /// replies.
    pub fn leave(&mut self, cx: &mut Context) {
        let Want::Inside(stamp) = self.want else { return };
        self.want = Want::Nothing;
        cx.cancel_timer(Timer::Leave);
        cx.event(Event::Leave).index(stamp.time).emit();
        match self.config.algorithm {
            Algorithm::Lamport => {
                self.queue.retain(|known| known.node != self.id);
                self.clock += 1;
                self.send_to_all(&Body::Release(self.clock), cx);
            }
            Algorithm::RicartAgrawala => {
                for node in core::mem::take(&mut self.deferred) {
                    cx.event(Event::Reply).peer(node).emit();
                    self.send(node, Body::Reply(0), cx);
                }
            }
        }
        if !self.errands.is_empty()
            && let Requester::Asked(id) = self.errands.remove(0)
        {
            self.done.retain(|known| known.client != id.client);
            self.done.push(id);
            cx.send(id.client, Message::Answer(id, ClientReply::Result(Done)), self.started);
        }
        self.next(cx);
    }

    /// How many other processes have answered its request.
    pub(super) fn heard_from(&self) -> u16 {
        if self.want == Want::Nothing { 0 } else { self.others() - self.lacks().len() as u16 }
    }

    /// The processes whose answer it still needs in order to enter.
    pub(super) fn lacks(&self) -> Vec<NodeId> {
        let Some(mine) = self.want.stamp() else { return Vec::new() };
        let heard = |node: NodeId| match self.config.algorithm {
            Algorithm::Lamport => Stamp { time: self.heard[node.index()], node } > mine,
            Algorithm::RicartAgrawala => !self.awaits[node.index()],
        };
        let others = (0..self.heard.len() as u16).map(NodeId).filter(|node| *node != self.id);
        others.filter(|&node| !heard(node)).collect()
    }

    /// The algorithm that it runs.
    pub(super) fn algorithm(&self) -> Algorithm {
        self.config.algorithm
    }

    /// Whether its current request or stay in the critical section is for this client operation.
    pub(super) fn serves(&self, id: RequestId) -> bool {
        self.errands.first() == Some(&Requester::Asked(id))
    }

    /// The number of other processes.
    pub(super) fn others(&self) -> u16 {
        self.heard.len() as u16 - 1
    }
}
