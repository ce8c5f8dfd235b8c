//! A branch of the bank: a process of Chandy and Lamport's paper, whose state is its money. The
//! two rules of §3.2 stand in `record` (marker-sending) and in `on_marker` (marker-receiving).

use super::checkpoint::{Content, Record};
use super::declare::{Admin, Event, Op, State};
use super::message::{Body, Message, Opened, Report};
use super::recovery::Recovery;
use super::{Config, Node, Packet, Rule, Timer};
use crate::common::parts::channel::Channels;
use crate::kit::*;

type Context<'a> = crate::kit::Context<'a, Node>;

/// Without the rules `MarkerFirst` and `RecordAtOnce`: how long that is put off, µs.
const PUT_OFF_US: u64 = 20_000;
/// Without the rule `Markers`: so long ahead is the appointment, µs.
const APPOINTED_US: u64 = 100_000;

/// A branch's part of one snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recording {
    /// Number of the snapshot.
    pub snapshot: u64,
    /// The state of the process: its money.
    pub balance: u64,
    /// By node the state of the channel from there.
    pub channels: Vec<Channel>,
}

/// The state of one channel, as it is being recorded.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Channel {
    /// The marker has not come along it.
    pub open: bool,
    /// Transfers that came along it since the process was recorded.
    pub transfers: Vec<u64>,
}

impl Recording {
    /// Whether all markers have come.
    pub(super) fn is_complete(&self) -> bool {
        self.channels.iter().all(|channel| !channel.open)
    }

    /// What was on its way.
    pub fn on_the_way(&self) -> u64 {
        self.channels.iter().flat_map(|channel| &channel.transfers).sum()
    }
}

/// What the initiator of a snapshot has been told of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Collected {
    /// Number of the snapshot.
    pub snapshot: u64,
    /// Parts that have come.
    pub parts: u16,
    /// Money in them, in processes and channels.
    pub total: u64,
}

/// A branch's state. Only its checkpoints survive a crash.
#[derive(Clone, Debug, Hash)]
pub struct Branch {
    pub(super) config: Rc<Config>,
    id: NodeId,
    servers: u16,
    /// What it has.
    pub(super) balance: u64,
    channels: Channels<Body>,
    /// Nothing leaves before this record is on disk.
    pub(super) last_write: WriteId,
    /// Snapshots that it has begun.
    begun: u64,
    /// Its parts of snapshots that are not complete.
    pub(super) open: Vec<Recording>,
    /// The last one that was completed, behind others of the same step: a message that others
    /// waited for brings the markers of several snapshots at once.
    pub(super) complete: Vec<Recording>,
    /// The last snapshot for which it recorded.
    pub(super) last: u64,
    /// What it has been told of snapshots that it has begun and that are not complete.
    collecting: Vec<Collected>,
    /// The last one that is.
    pub(super) collected: Option<Collected>,
    /// Snapshots whose markers, or whose recording, are put off.
    put_off: Vec<(u64, Option<NodeId>)>,
    /// An appointment: time of the wall clock, µs, and number of the snapshot.
    pub(super) appointment: Option<(u64, u64)>,
    pub(super) recovery: Recovery,
}

impl Actor<Node> for Branch {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        Branch::start(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, packet: &Packet, cx: &mut Context) {
        self.on_packet(from, packet, cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context) {
        self.on_durable(upto, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::PutOff => self.on_put_off(cx),
            Timer::Appointed => self.on_appointed(cx),
            Timer::Retry => {}
        }
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context) {
        match (Admin::at(command), arguments) {
            (Some(Admin::Rollback), _) => self.stop(self.recovery.round + 1, false, cx),
            _ if self.recovery.is_stopped() => {}
            (Some(Admin::Checkpoint), _) => self.checkpoint(cx),
            (Some(Admin::Snapshot), _) => self.begin(cx),
            (Some(Admin::Transfer), &[to, amount]) => self.transfer(NodeId(to as u16), amount, cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        let state = if self.open.is_empty() { State::Branch } else { State::Recording };
        if self.recovery.is_stopped() { State::RollingBack } else { state }.in_epoch(self.last)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let recorded = self.open.last().or(self.complete.last()).map(sum);
        let total = self.collected.map(|collected| collected.total.to_string());
        let state = match &recorded {
            Some(recorded) => alloc::format!("{}, recorded {recorded}", self.balance),
            None => self.balance.to_string(),
        };
        Inspection::showing(state)
            .field("balance", self.balance)
            .field("snapshot", self.last)
            .field("recorded", recorded.as_deref().unwrap_or("nothing"))
            .field("recording", if self.open.is_empty() { "no" } else { "yes" })
            .field("total", total.as_deref().unwrap_or("none"))
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let recordings = self.open.iter().chain(&self.complete);
        let channels = recordings.map(|recording| {
            size_of_val(&*recording.channels)
                + recording.channels.iter().map(|c| size_of_val(&*c.transfers)).sum::<usize>()
        });
        self.channels.weight() + channels.sum::<usize>() + size_of_val(&*self.recovery.checkpoints)
    }
}

/// "90 and 10 and 5": what was in a branch, and what came along its channels.
fn sum(recording: &Recording) -> String {
    let mut out = recording.balance.to_string();
    for amount in recording.channels.iter().flat_map(|channel| &channel.transfers) {
        out.push_str(" and ");
        out.push_str(&amount.to_string());
    }
    out
}

impl Branch {
    /// Opens the branch. One that finds on its disk that it has been open before has lost its
    /// money and its part in every snapshot: it does not open again (the paper knows no crashes).
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Opened>,
        cx: &mut Context,
    ) -> Result<Branch, BootError> {
        for stored in disk {
            if !matches!(stored, Stored::Torn) {
                return Err(BootError("it has forgotten what it had"));
            }
        }
        Ok(Branch::new(config, cx.write(Record(Content::Opened)), cx))
    }

    pub(super) fn new(config: &Rc<Config>, last_write: WriteId, cx: &Context) -> Branch {
        let servers = cx.servers();
        Branch {
            config: config.clone(),
            id: cx.id(),
            servers,
            balance: config.money,
            channels: Channels::new(servers, config.rules.is_on(Rule::InOrder)),
            last_write,
            begun: 0,
            open: Vec::new(),
            complete: Vec::new(),
            last: 0,
            collecting: Vec::new(),
            collected: None,
            put_off: Vec::new(),
            appointment: None,
            recovery: Recovery::new(config.money, servers),
        }
    }

    /// A rollback undoes the snapshots in progress and whatever is in the channels.
    pub(super) fn abandon_snapshots_and_channels(&mut self) {
        self.channels = Channels::new(self.servers, self.config.rules.is_on(Rule::InOrder));
        self.open.clear();
        self.collecting.clear();
        self.put_off.clear();
        self.appointment = None;
    }

    fn say(&mut self, to: NodeId, body: Body, cx: &mut Context) -> u64 {
        let number = self.channels.next_to(to.index());
        cx.send(to, self.packet(number, body), self.last_write);
        number
    }

    /// Another step: of what was completed before only the last is kept.
    fn forget_complete(&mut self) {
        self.complete.drain(..self.complete.len().saturating_sub(1));
    }

    /// A message comes along a channel.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        self.forget_complete();
        match message {
            Message::Channel(number, body) => {
                for (number, body) in self.channels.take(from.index(), *number, body) {
                    match body {
                        Body::Transfer(amount) => self.on_transfer(from, number, amount, cx),
                        Body::Marker(snapshot) => self.on_marker(from, snapshot, cx),
                        Body::Report(report) => self.on_report(report, cx),
                        Body::Appointment(snapshot, wall_us) => self.appoint(snapshot, wall_us, cx),
                    }
                }
            }
            Message::Request(id, errand) => self.on_client_request(from, *id, errand, cx),
            Message::Reply(..) => {}
        }
    }

    fn on_client_request(
        &mut self,
        client: NodeId,
        id: RequestId,
        errand: &UnitRequest,
        cx: &mut Context,
    ) {
        if &*errand.word == Op::Snapshot.row().name {
            self.begin(cx);
        } else {
            let amount = cx.random(1, self.config.money.max(1));
            let place = cx.random(1, u64::from(self.servers.max(2)) - 1) as u16;
            let to = NodeId((self.id.0 + place) % self.servers);
            self.transfer(to, amount, cx);
        }
        cx.send(client, Message::Reply(id, ClientReply::Result(Done)).into(), self.last_write);
    }

    /// Sends money, at most what there is.
    pub fn transfer(&mut self, to: NodeId, amount: u64, cx: &mut Context) {
        if self.refusal(to, amount).is_some() {
            return;
        }
        let amount = amount.min(self.balance);
        self.balance -= amount;
        let number = self.say(to, Body::Transfer(amount), cx);
        self.recovery.totals[to.index()].sent += amount;
        cx.event(Event::Transfer)
            .peer(to)
            .epoch(amount)
            .index(self.recovery.trace_index(number))
            .emit();
    }

    /// Why a transfer would move no money, if that is so.
    pub(super) fn refusal(&self, to: NodeId, amount: u64) -> Option<&'static str> {
        if to == self.id || to.0 >= self.servers {
            return Some("can only transfer money to another branch");
        }
        (amount.min(self.balance) == 0).then_some("has nothing to transfer")
    }

    fn on_transfer(&mut self, from: NodeId, number: u64, amount: u64, cx: &mut Context) {
        self.balance += amount;
        if let Some(totals) = self.recovery.totals.get_mut(from.index()) {
            totals.received += amount;
        }
        cx.event(Event::Receive)
            .peer(from)
            .epoch(amount)
            .index(self.recovery.trace_index(number))
            .emit();
        // A channel's state is what came along it after the process was recorded and before the
        // marker came (§3.2).
        let records = self.config.rules.is_on(Rule::RecordChannels);
        for recording in self.open.iter_mut().filter(|_| records) {
            if let Some(channel) = recording.channels.get_mut(from.index()).filter(|c| c.open) {
                channel.transfers.push(amount);
            }
        }
    }

    /// Begins a snapshot, as any process may of its own accord: it records and sends markers.
    pub fn begin(&mut self, cx: &mut Context) {
        let snapshot = self.next_number();
        self.begin_numbered(snapshot, cx);
    }

    /// No two branches ever choose the same number.
    pub(super) fn next_number(&mut self) -> u64 {
        self.begun += 1;
        (self.begun - 1) * u64::from(self.servers) + u64::from(self.id.0) + 1
    }

    /// Makes sure that this branch's next snapshot has a higher number than `highest`.
    pub(super) fn number_after(&mut self, highest: u64) {
        let skipped = highest.saturating_sub(self.id.0.into()).div_ceil(self.servers.into());
        self.begun = self.begun.max(skipped);
    }

    pub(super) fn begin_numbered(&mut self, snapshot: u64, cx: &mut Context) {
        cx.event(Event::Snapshot).index(snapshot).emit();
        self.collecting.push(Collected { snapshot, parts: 0, total: 0 });
        if self.config.rules.is_on(Rule::Markers) {
            self.record(snapshot, None, cx);
            return;
        }
        let wall_us = cx.wall_us() + APPOINTED_US;
        for peer in cx.peers() {
            self.say(peer, Body::Appointment(snapshot, wall_us), cx);
        }
        self.appoint(snapshot, wall_us, cx);
    }

    /// Records the state of the process. Marker-sending rule (§3.2): along each of its channels
    /// it sends one marker, after it has recorded and before it sends anything else there.
    fn record(&mut self, snapshot: u64, marker_from: Option<NodeId>, cx: &mut Context) {
        cx.event(Event::Record).peer(marker_from).epoch(self.balance).index(snapshot).emit();
        self.last = snapshot;
        let markers = self.config.rules.is_on(Rule::Markers);
        // The channel along which the first marker came is empty: all that was sent there before
        // the marker has come. Of the others it does not know yet.
        let open = |node: NodeId| node != self.id && Some(node) != marker_from && markers;
        let channel = |node| Channel { open: open(node), transfers: Vec::new() };
        let channels = (0..self.servers).map(NodeId).map(channel).collect();
        self.open.push(Recording { snapshot, balance: self.balance, channels });
        if markers && self.config.rules.is_on(Rule::MarkerFirst) {
            self.send_markers(snapshot, cx);
        } else if markers {
            self.put_off.push((snapshot, None));
            cx.set_timer(Timer::PutOff, PUT_OFF_US);
        }
        self.complete(cx);
    }

    fn send_markers(&mut self, snapshot: u64, cx: &mut Context) {
        for peer in cx.peers() {
            self.say(peer, Body::Marker(snapshot), cx);
        }
    }

    /// Marker-receiving rule (§3.2): whoever has not recorded does so now, and the marker's
    /// channel is empty; for whoever has, the state of that channel is what came along it since.
    fn on_marker(&mut self, from: NodeId, snapshot: u64, cx: &mut Context) {
        if self.config.rules.is_on(Rule::RecordAtOnce) {
            self.take_marker(from, snapshot, cx);
        } else {
            self.put_off.push((snapshot, Some(from)));
            cx.set_timer(Timer::PutOff, PUT_OFF_US);
        }
    }

    fn take_marker(&mut self, from: NodeId, snapshot: u64, cx: &mut Context) {
        let Some(recording) = self.open.iter_mut().find(|open| open.snapshot == snapshot) else {
            self.record(snapshot, Some(from), cx);
            return;
        };
        if let Some(channel) = recording.channels.get_mut(from.index()) {
            channel.open = false;
        }
        self.complete(cx);
    }

    /// What a wrong branch has put off.
    pub fn on_put_off(&mut self, cx: &mut Context) {
        self.forget_complete();
        for (snapshot, first) in core::mem::take(&mut self.put_off) {
            match first {
                Some(from) => self.take_marker(from, snapshot, cx),
                None => self.send_markers(snapshot, cx),
            }
        }
    }

    /// Termination (§3.3): a process is done when it has recorded its state and the state of
    /// all incoming channels. How the parts are collected the paper leaves open: they are sent
    /// to whoever began.
    fn complete(&mut self, cx: &mut Context) {
        while let Some(place) = self.open.iter().position(Recording::is_complete) {
            let done = self.open.remove(place);
            cx.event(Event::Complete)
                .epoch(done.balance + done.on_the_way())
                .index(done.snapshot)
                .emit();
            let report = Report {
                snapshot: done.snapshot,
                balance: done.balance,
                on_the_way: done.on_the_way(),
            };
            self.save_part(&done, cx);
            self.complete.push(done);
            let began = NodeId(((report.snapshot - 1) % u64::from(self.servers)) as u16);
            if began == self.id {
                self.on_report(report, cx);
            } else {
                self.say(began, Body::Report(report), cx);
            }
        }
    }

    fn on_report(&mut self, report: Report, cx: &mut Context) {
        let known = self.collecting.iter().position(|known| known.snapshot == report.snapshot);
        let Some(place) = known else { return };
        let collected = &mut self.collecting[place];
        collected.parts += 1;
        collected.total += report.balance + report.on_the_way;
        if collected.parts == self.servers {
            let collected = self.collecting.remove(place);
            cx.event(Event::Total).epoch(collected.total).index(collected.snapshot).emit();
            self.collected = Some(collected);
            self.finish_checkpoint(collected.snapshot, cx);
        }
    }

    fn appoint(&mut self, snapshot: u64, wall_us: u64, cx: &mut Context) {
        if self.appointment.is_none() {
            self.appointment = Some((snapshot, wall_us));
            cx.set_timer(Timer::Appointed, wall_us.saturating_sub(cx.wall_us()));
        }
    }

    /// The appointed time has come, by this branch's clock.
    pub fn on_appointed(&mut self, cx: &mut Context) {
        if let Some((snapshot, _)) = self.appointment.take() {
            self.record(snapshot, None, cx);
        }
    }
}
