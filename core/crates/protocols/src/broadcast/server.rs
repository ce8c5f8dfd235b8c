//! A process of the group: reliable links made of a network that loses, doubles and reorders,
//! and a disk that survives. What others are sent is sent again until they say that they have it
//! on disk; what comes is written, and taken once it is synced. The orders stand in `group`.

use super::declare::{Admin, Event, State};
use super::group::{Delivered, Group};
use super::message::{Item, Message, Record};
use super::{Config, Node, Order, Rule, Timer};
use crate::kit::*;

type Context<'a> = crate::kit::Context<'a, Node>;

/// The field `delivered` names so many of the last messages.
const SHOWN: usize = 64;

/// At most so many items are sent again to a process at a time.
const RESENT_MAX: u64 = 16;

/// A sender may be dead once a needed message of it has been missing for this many resend
/// intervals, with no other message from it either. The other processes are then asked for it.
const RELAY_AFTER: u32 = 5;

/// What is known of another process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Peer {
    /// It has all of this process's items up to this one, it says.
    pub has: u64,
    /// Items up to this one have been sent some time ago.
    sent: u64,
    /// Of its items this process has all up to this one, on disk.
    got: u64,
    /// And these.
    early: Vec<u64>,
    /// For how many resend intervals it has been silent while one of its messages was needed.
    overdue: u32,
}

impl Peer {
    fn knows(&self, number: u64) -> bool {
        number <= self.got || self.early.contains(&number)
    }

    fn note(&mut self, number: u64) {
        if self.knows(number) {
            return;
        }
        self.early.push(number);
        while let Some(place) = self.early.iter().position(|&early| early == self.got + 1) {
            self.early.swap_remove(place);
            self.got += 1;
        }
    }
}

/// A process.
#[derive(Clone, Debug)]
pub struct Server {
    config: Rc<Config>,
    id: NodeId,
    pub(super) group: Group,
    pub(super) peers: Vec<Peer>,
    /// Written and not known to be synced: by position.
    pending: Vec<(WriteId, Record)>,
    /// The last operation of each client that this process has been asked for.
    asked: Vec<RequestId>,
}

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        Server::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Item(number, item) => {
                self.hear(from);
                self.on_item(from, *number, item, cx);
            }
            Message::Missing(origin, number) => self.on_missing(from, *origin, *number, cx),
            Message::Relay(origin, number, post) => {
                self.on_item(*origin, *number, &Item::Post(post.clone()), cx);
            }
            Message::Received(upto) => self.on_received(from, *upto),
            Message::Ask(id, request) => self.on_ask(from, *id, request, cx),
            Message::Answer(..) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        if timer == Timer::Resend {
            self.on_resend(cx);
        }
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context) {
        if let (Some(Admin::Broadcast), &[number]) = (Admin::at(command), arguments) {
            self.broadcast(number.to_string().as_str().into(), None, cx);
        }
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context) {
        self.on_durable(upto, cx);
    }

    fn status(&self) -> NodeStatus {
        let state = if self.group.waits() > 0 { State::Waiting } else { State::Process };
        state.in_epoch(u64::from(self.id.0) + 1)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let delivered = &self.group.delivered;
        let last = delivered.iter_from(delivered.len().saturating_sub(SHOWN));
        let texts: Vec<String> = last.map(|one| one.text.to_string()).collect();
        let counts: Vec<String> = self.group.vector().iter().map(ToString::to_string).collect();
        let waits = self.group.waits();
        let state = if waits == 0 { String::new() } else { alloc::format!("{waits} waiting") };
        let inspection = Inspection::showing(state)
            .field("delivered", texts.join(" "))
            .field("count", delivered.len())
            .field("by sender", counts.join(" "))
            .field("waiting", waits);
        match self.config.order {
            Order::Total => inspection.field("clock", self.group.clock()),
            _ => inspection,
        }
    }

    fn cells(&self, most: usize) -> Cells {
        let delivered = &self.group.delivered;
        let from = delivered.len().saturating_sub(most);
        let cell = |one: &Delivered| Cell {
            epoch: u64::from(one.origin.0) + 1,
            safety: Safety::Committed,
            label: one.text.to_string(),
        };
        Cells { first: from as u64 + 1, cells: delivered.iter_from(from).map(cell).collect() }
    }

    fn share_with(&mut self, earlier: &Self) {
        self.group.share(&earlier.group);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let peers = self.peers.iter().map(|peer| size_of_val(&*peer.early)).sum::<usize>();
        self.group.weight(later.map(|later| &later.group))
            + size_of_val(&*self.peers)
            + peers
            + size_of_val(&*self.pending)
            + size_of_val(&*self.asked)
    }
}

impl Server {
    /// Starts from what is on disk: played again, it gives the state that was.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Server, BootError> {
        let group = Group::new(cx.id(), cx.servers(), config.order, config.rules);
        let peers = alloc::vec![Peer::default(); usize::from(cx.servers())];
        let (pending, asked) = (Vec::new(), Vec::new());
        let mut server =
            Server { config: config.clone(), id: cx.id(), group, peers, pending, asked };
        replay(disk, |record, _| server.act(record))?;
        // It does not know what others have of it.
        let sent = server.group.own.len() as u64;
        server.peers.iter_mut().for_each(|peer| peer.sent = sent);
        cx.set_timer(Timer::Resend, config.resend_us);
        Ok(server)
    }

    /// One input of the group, that is on disk.
    fn act(&mut self, record: &Record) {
        match record {
            Record::Posted(text, request) => {
                if let Some(id) = request {
                    self.note_asked(*id);
                }
                self.group.post(text.clone(), *request);
            }
            Record::Got(origin, number, item) => {
                if let Some(peer) = self.peers.get_mut(origin.index()) {
                    peer.note(*number);
                    self.group.take(*origin, *number, item);
                }
            }
        }
    }

    fn note_asked(&mut self, id: RequestId) {
        self.asked.retain(|known| known.client != id.client);
        self.asked.push(id);
    }

    // ---- what is asked ----

    /// A client asks; its operation is done once, however often it asks.
    pub fn on_ask(
        &mut self,
        client: NodeId,
        id: RequestId,
        errand: &UnitRequest,
        cx: &mut Context,
    ) {
        let known = self.asked.iter().find(|known| known.client == id.client);
        if known.is_some_and(|known| known.number >= id.number) {
            if self.group.delivered.iter().rev().any(|delivered| delivered.request == Some(id)) {
                cx.send(client, Message::Answer(id, ClientReply::Result(Done)), WriteId::NONE);
            }
            return;
        }
        self.note_asked(id);
        self.broadcast(errand.said.clone(), Some(id), cx);
    }

    /// Broadcasts a text once it is on disk.
    pub fn broadcast(&mut self, text: Text, request: Option<RequestId>, cx: &mut Context) {
        let record = Record::Posted(text, request);
        if self.config.rules.is_on(Rule::KeepSequence) {
            let write = cx.write(record.clone());
            self.pending.push((write, record));
        } else {
            self.proceed(&record, cx);
        }
    }

    // ---- what comes ----

    /// An item of another process: it is taken and acknowledged once it is on disk.
    pub fn on_item(&mut self, from: NodeId, number: u64, item: &Item, cx: &mut Context) {
        let Some(peer) = self.peers.get(from.index()) else { return };
        let once = self.config.rules.is_on(Rule::Once);
        if once && peer.knows(number) {
            // The acknowledgement was lost, or is on its way.
            cx.event(Event::Duplicate).peer(from).index(number).emit();
            cx.send(from, Message::Received(peer.got), WriteId::NONE);
            return;
        }
        let is_it = |(_, record): &(WriteId, Record)| match record {
            Record::Got(origin, known, _) => (*origin, *known) == (from, number),
            Record::Posted(..) => false,
        };
        if once && self.pending.iter().any(is_it) {
            return; // it waits for the disk
        }
        let record = Record::Got(from, number, item.clone());
        let write = cx.write(record.clone());
        if self.config.rules.is_on(Rule::SyncBeforeAck) {
            self.pending.push((write, record));
        } else {
            self.proceed(&record, cx);
        }
    }

    /// Records are on disk.
    pub fn on_durable(&mut self, upto: WriteId, cx: &mut Context) {
        let (ready, pending): (Vec<_>, Vec<_>) =
            core::mem::take(&mut self.pending).into_iter().partition(|(write, _)| *write <= upto);
        self.pending = pending;
        for (_, record) in ready {
            self.proceed(&record, cx);
        }
    }

    /// Acts on a record, and tells what came of it: new items to all, an acknowledgement to
    /// whoever sent it, answers to clients.
    fn proceed(&mut self, record: &Record, cx: &mut Context) {
        let (items, delivered) = (self.group.own.len(), self.group.delivered.len());
        let waited = self.group.waits();
        self.act(record);
        match record {
            Record::Posted(..) => cx.event(Event::Post).index(items as u64 + 1).emit(),
            Record::Got(from, number, _) => {
                let got = self.peers[from.index()].got;
                cx.send(*from, Message::Received(got), WriteId::NONE);
                if self.group.waits() > waited {
                    cx.event(Event::Wait).peer(*from).index(*number).emit();
                }
            }
        }
        for (place, one) in (delivered as u64 + 1..).zip(self.group.delivered.iter_from(delivered))
        {
            cx.event(Event::Deliver).peer(one.origin).epoch(place).index(one.number).emit();
            if let Some(id) = one.request {
                cx.send(id.client, Message::Answer(id, ClientReply::Result(Done)), WriteId::NONE);
            }
        }
        for (number, item) in (items as u64 + 1..).zip(self.group.own.iter_from(items)) {
            send_all(cx.peers(), Message::Item(number, item.clone()), cx);
        }
    }

    // ---- reliable links ----

    /// A process has all items up to this one.
    pub fn on_received(&mut self, from: NodeId, upto: u64) {
        let most = self.group.own.len() as u64;
        if let Some(peer) = self.peers.get_mut(from.index()) {
            peer.has = peer.has.max(upto.min(most));
        }
    }

    /// Sends again what others don't have, although it was sent before the last time.
    pub fn on_resend(&mut self, cx: &mut Context) {
        for node in cx.peers() {
            let peer = &mut self.peers[node.index()];
            let from = peer.has + 1;
            let upto = peer.sent.min(peer.has + RESENT_MAX);
            peer.sent = self.group.own.len() as u64;
            for number in from..=upto {
                let Some(item) = self.group.own.get(number as usize - 1) else { break };
                cx.event(Event::Resend).peer(node).index(number).emit();
                cx.send(node, Message::Item(number, item.clone()), WriteId::NONE);
            }
        }
        self.ask_for_missing(cx);
        cx.set_timer(Timer::Resend, self.config.resend_us);
    }

    // ---- relaying ----

    /// A process has sent an item itself, so it is alive and will resend what is missing.
    fn hear(&mut self, from: NodeId) {
        if let Some(peer) = self.peers.get_mut(from.index()) {
            peer.overdue = 0;
        }
    }

    /// Asks the rest of the group for messages that block delivery here and whose sender is silent.
    /// Without this, a sender that dies halfway through a broadcast would block every message that
    /// depends on it.
    fn ask_for_missing(&mut self, cx: &mut Context) {
        for origin in cx.peers() {
            let peer = &mut self.peers[origin.index()];
            let needed = self.group.needs_more_of(origin, peer.got);
            peer.overdue = if needed { peer.overdue.saturating_add(1) } else { 0 };
            if peer.overdue >= RELAY_AFTER {
                send_all(
                    cx.peers().filter(|other| *other != origin),
                    Message::Missing(origin, peer.got + 1),
                    cx,
                );
            }
        }
    }

    /// Relays the delivered messages of `origin`, from number `first` on.
    fn on_missing(&self, from: NodeId, origin: NodeId, first: u64, cx: &mut Context) {
        for number in first..first + RESENT_MAX {
            let Some(post) = self.group.delivered_post(origin, number) else { break };
            cx.send(from, Message::Relay(origin, number, post.clone()), WriteId::NONE);
        }
    }

    /// In which order messages are delivered.
    pub(super) fn config(&self) -> &Config {
        &self.config
    }

    /// Its place in the run.
    pub(super) fn id(&self) -> NodeId {
        self.id
    }
}
