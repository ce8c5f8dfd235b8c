//! A member of the group. It builds reliable links on a network that loses, duplicates and reorders
//! messages. Outgoing items are resent until they are acknowledged. Incoming items are synced to
//! disk, then acknowledged and passed to `group`, which implements the delivery orders.

use super::declare::{Admin, Event, State};
use super::group::{Delivered, Group};
use super::message::{Item, Message, Record};
use super::{Config, Node, Order, Rule, Timer};
use crate::kit::*;

type Context<'a> = crate::kit::Context<'a, Node>;

/// How many of the latest messages the `delivered` field lists.
const SHOWN: usize = 64;

/// The maximum number of items resent to one peer at a time.
const RESENT_MAX: u64 = 16;

/// A sender is suspected to have crashed once it has been silent for this many resend intervals
/// while one of its messages is needed. The other processes are then asked to relay the message.
const RELAY_AFTER: u32 = 5;

/// The state of the link to another process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Peer {
    /// The peer has acknowledged this process's items up to this sequence number.
    pub has: u64,
    /// Items up to this number were sent before the last resend timeout, so they may be resent.
    sent: u64,
    /// All of the peer's items up to this sequence number are on the local disk.
    got: u64,
    /// Sequence numbers above `got` that arrived out of order and are also on disk.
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
        while let Some(position) = self.early.iter().position(|&early| early == self.got + 1) {
            self.early.swap_remove(position);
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
    /// Records that are waiting to be synced, in write order.
    pending: Vec<(WriteId, Record)>,
    /// The latest request from each client, for deduplication.
    asked: Vec<RequestId>,
}

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        Server::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Item(number, item) => {
                self.note_alive(from);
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
    /// Restores the state by replaying the disk records.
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
        replay(disk, |record, _| server.apply(record))?;
        // Acknowledgements are not stored, so every item may need to be resent.
        let sent = server.group.own.len() as u64;
        server.peers.iter_mut().for_each(|peer| peer.sent = sent);
        cx.set_timer(Timer::Resend, config.resend_us);
        Ok(server)
    }

    /// Applies a disk record to the state.
    fn apply(&mut self, record: &Record) {
        match record {
            Record::Posted(text, request) => {
                if let Some(id) = request {
                    self.note_request(*id);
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

    fn note_request(&mut self, id: RequestId) {
        self.asked.retain(|known| known.client != id.client);
        self.asked.push(id);
    }

    // ---- client requests ----

    /// Handles a client's request. A retry does not cause a second broadcast.
    pub fn on_ask(
        &mut self,
        client: NodeId,
        id: RequestId,
        request: &UnitRequest,
        cx: &mut Context,
    ) {
        let known = self.asked.iter().find(|known| known.client == id.client);
        if known.is_some_and(|known| known.number >= id.number) {
            if self.group.delivered.iter().rev().any(|delivered| delivered.request == Some(id)) {
                cx.send(client, Message::Answer(id, ClientReply::Result(Done)), WriteId::NONE);
            }
            return;
        }
        self.note_request(id);
        self.broadcast(request.said.clone(), Some(id), cx);
    }

    /// Broadcasts a text once it is on disk.
    pub fn broadcast(&mut self, text: Text, request: Option<RequestId>, cx: &mut Context) {
        let record = Record::Posted(text, request);
        if self.config.rules.is_on(Rule::KeepSequence) {
            let write = cx.write(record.clone());
            self.pending.push((write, record));
        } else {
            self.apply_and_send(&record, cx);
        }
    }

    // ---- receiving ----

    /// Handles an item from another process. It is applied and acknowledged once it is on disk.
    pub fn on_item(&mut self, from: NodeId, number: u64, item: &Item, cx: &mut Context) {
        let Some(peer) = self.peers.get(from.index()) else { return };
        let once = self.config.rules.is_on(Rule::Once);
        if once && peer.knows(number) {
            // The acknowledgement was lost or is still in flight.
            cx.event(Event::Duplicate).peer(from).index(number).emit();
            cx.send(from, Message::Received(peer.got), WriteId::NONE);
            return;
        }
        let is_it = |(_, record): &(WriteId, Record)| match record {
            Record::Got(origin, known, _) => (*origin, *known) == (from, number),
            Record::Posted(..) => false,
        };
        if once && self.pending.iter().any(is_it) {
            return; // already written, and waiting to be synced
        }
        let record = Record::Got(from, number, item.clone());
        let write = cx.write(record.clone());
        if self.config.rules.is_on(Rule::SyncBeforeAck) {
            self.pending.push((write, record));
        } else {
            self.apply_and_send(&record, cx);
        }
    }

    /// Processes the records that have just been synced.
    pub fn on_durable(&mut self, upto: WriteId, cx: &mut Context) {
        let (ready, pending): (Vec<_>, Vec<_>) =
            core::mem::take(&mut self.pending).into_iter().partition(|(write, _)| *write <= upto);
        self.pending = pending;
        for (_, record) in ready {
            self.apply_and_send(&record, cx);
        }
    }

    /// Applies a record and sends the results: an acknowledgement to the item's sender, replies to
    /// clients, and any new items to all peers.
    fn apply_and_send(&mut self, record: &Record, cx: &mut Context) {
        let (items, delivered) = (self.group.own.len(), self.group.delivered.len());
        let waited = self.group.waits();
        self.apply(record);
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
        for (position, one) in
            (delivered as u64 + 1..).zip(self.group.delivered.iter_from(delivered))
        {
            cx.event(Event::Deliver).peer(one.origin).epoch(position).index(one.number).emit();
            if let Some(id) = one.request {
                cx.send(id.client, Message::Answer(id, ClientReply::Result(Done)), WriteId::NONE);
            }
        }
        for (number, item) in (items as u64 + 1..).zip(self.group.own.iter_from(items)) {
            send_all(cx.peers(), Message::Item(number, item.clone()), cx);
        }
    }

    // ---- reliable links ----

    /// Handles a cumulative acknowledgement.
    pub fn on_received(&mut self, from: NodeId, upto: u64) {
        let most = self.group.own.len() as u64;
        if let Some(peer) = self.peers.get_mut(from.index()) {
            peer.has = peer.has.max(upto.min(most));
        }
    }

    /// Resends the items that have gone unacknowledged for a full resend interval.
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
    fn note_alive(&mut self, from: NodeId) {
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

    /// The configuration of this run.
    pub(super) fn config(&self) -> &Config {
        &self.config
    }

    /// This process's ID.
    pub(super) fn id(&self) -> NodeId {
        self.id
    }
}
