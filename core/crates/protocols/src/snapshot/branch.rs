//! A bank branch: a process in Chandy and Lamport's algorithm, whose state is its balance. The two
//! rules of §3.2 are implemented in `record` (marker-sending) and `on_marker` (marker-receiving).

use super::checkpoint::Record;
use super::declare::{Admin, Event, Op, State};
use super::message::{Body, Message, Report};
use super::recovery::Recovery;
use super::{Config, Node, Rule, Timer};
use crate::common::parts::channel::Channels;
use crate::kit::*;

type Context<'a> = crate::kit::Context<'a, Node>;

/// How long markers or recording are delayed when `MarkerFirst` or `RecordAtOnce` is off, in µs.
const PUT_OFF_US: u64 = 20_000;
/// How far in the future the recording time is set when `Markers` is off, in µs.
const APPOINTED_US: u64 = 100_000;

/// A branch's part of one snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recording {
    /// The snapshot's number.
    pub snapshot: u64,
    /// The recorded state of the process: its balance.
    pub balance: u64,
    /// The state of each incoming channel, indexed by sender.
    pub channels: Vec<Channel>,
}

/// The state of one channel, as it is being recorded.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Channel {
    /// Whether it is still being recorded, because its marker has not arrived.
    pub open: bool,
    /// The transfers that arrived on it after the process recorded its own state.
    pub transfers: Vec<u64>,
}

impl Recording {
    /// Whether a marker has arrived on every channel.
    pub(super) fn is_complete(&self) -> bool {
        self.channels.iter().all(|channel| !channel.open)
    }

    /// The total amount that was in flight on the incoming channels.
    pub fn on_the_way(&self) -> u64 {
        self.channels.iter().flat_map(|channel| &channel.transfers).sum()
    }
}

/// The reports that a snapshot's initiator has collected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Collected {
    /// The snapshot's number.
    pub snapshot: u64,
    /// How many branches have reported.
    pub parts: u16,
    /// The total of the reported balances and channel states.
    pub total: u64,
}

/// A branch's state. Only its checkpoints survive a crash.
#[derive(Clone, Debug, Hash)]
pub struct Branch {
    pub(super) config: Rc<Config>,
    id: NodeId,
    servers: u16,
    /// Its current balance.
    pub(super) balance: u64,
    channels: Channels<Body>,
    /// Outgoing messages wait until this write is on disk.
    pub(super) last_write: WriteId,
    /// How many snapshots it has initiated.
    begun: u64,
    /// Its parts of snapshots that are not complete.
    pub(super) open: Vec<Recording>,
    /// Its most recently completed parts. One step can complete several, when a late message
    /// releases the markers that were queued behind it.
    pub(super) complete: Vec<Recording>,
    /// The number of the last snapshot for which it recorded its state.
    pub(super) last: u64,
    /// The reports so far for the unfinished snapshots that it initiated.
    collecting: Vec<Collected>,
    /// The last snapshot for which it has collected every report.
    pub(super) collected: Option<Collected>,
    /// Work that a bug has delayed: a snapshot's markers to send, or a marker from this node to
    /// handle.
    put_off: Vec<(u64, Option<NodeId>)>,
    /// When `Markers` is off: the wall clock time at which to record, in µs, and the snapshot's
    /// number.
    pub(super) appointment: Option<(u64, u64)>,
    pub(super) recovery: Recovery,
}

impl Actor<Node> for Branch {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        Branch::start(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            // It is from before a rollback, which has undone its send or replays it.
            Message::Channel { round, .. } if round != self.recovery.round => {}
            Message::Channel { number, ref body, is_checkpoint, .. } => {
                self.on_channel(from, number, body, is_checkpoint, cx);
            }
            // A stopped branch ignores its clients, who will retry.
            Message::Request(..) if self.recovery.is_stopped() => {}
            Message::Request(id, ref request) => self.on_client_request(from, id, request, cx),
            Message::Rollback(ref offer) => self.on_rollback(from, offer, cx),
            Message::Reply(..) => {}
        }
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

/// Lists a recorded balance and the recorded transfers, as in "90 and 10 and 5".
fn sum(recording: &Recording) -> String {
    let mut out = recording.balance.to_string();
    for amount in recording.channels.iter().flat_map(|channel| &channel.transfers) {
        out.push_str(" and ");
        out.push_str(&amount.to_string());
    }
    out
}

impl Branch {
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

    fn send(&mut self, to: NodeId, body: Body, cx: &mut Context) -> u64 {
        let number = self.channels.next_to(to.index());
        cx.send(to, self.channel_message(number, body), self.last_write);
        number
    }

    /// Drops all but the last completed part. Called at the start of a step.
    fn forget_complete(&mut self) {
        self.complete.drain(..self.complete.len().saturating_sub(1));
    }

    /// Takes a message from another branch, and handles those that are now next on its channel.
    pub(super) fn receive(&mut self, from: NodeId, number: u64, body: &Body, cx: &mut Context) {
        self.forget_complete();
        for (number, body) in self.channels.take(from.index(), number, body) {
            match body {
                Body::Transfer(amount) => self.on_transfer(from, number, amount, cx),
                Body::Marker(snapshot) => self.on_marker(from, snapshot, cx),
                Body::Report(report) => self.on_report(report, cx),
                Body::Appointment(snapshot, wall_us) => self.appoint(snapshot, wall_us, cx),
            }
        }
    }

    fn on_client_request(
        &mut self,
        client: NodeId,
        id: RequestId,
        request: &UnitRequest,
        cx: &mut Context,
    ) {
        self.forget_complete();
        if &*request.word == Op::Snapshot.row().name {
            self.begin(cx);
        } else {
            let amount = cx.random(1, self.config.money.max(1));
            let offset = cx.random(1, u64::from(self.servers.max(2)) - 1) as u16;
            let to = NodeId((self.id.0 + offset) % self.servers);
            self.transfer(to, amount, cx);
        }
        cx.send(client, Message::Reply(id, ClientReply::Result(Done)), self.last_write);
    }

    /// Sends `amount`, or the whole balance if that is less.
    pub fn transfer(&mut self, to: NodeId, amount: u64, cx: &mut Context) {
        if self.refusal(to, amount).is_some() {
            return;
        }
        let amount = amount.min(self.balance);
        self.balance -= amount;
        let number = self.send(to, Body::Transfer(amount), cx);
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
        // A channel's state is the messages that arrive after the process has recorded its own
        // state and before that channel's marker (§3.2).
        let records = self.config.rules.is_on(Rule::RecordChannels);
        for recording in self.open.iter_mut().filter(|_| records) {
            if let Some(channel) = recording.channels.get_mut(from.index()).filter(|c| c.open) {
                channel.transfers.push(amount);
            }
        }
    }

    /// Initiates a snapshot by recording the local state and sending markers. Any process may do
    /// so.
    pub fn begin(&mut self, cx: &mut Context) {
        let snapshot = self.next_number();
        self.begin_numbered(snapshot, cx);
    }

    /// Allocates a snapshot number. No two branches ever choose the same one.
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
            self.send(peer, Body::Appointment(snapshot, wall_us), cx);
        }
        self.appoint(snapshot, wall_us, cx);
    }

    /// Records the state of the process, and applies the marker-sending rule (§3.2): send one
    /// marker on each outgoing channel before any other message.
    fn record(&mut self, snapshot: u64, marker_from: Option<NodeId>, cx: &mut Context) {
        cx.event(Event::Record).peer(marker_from).epoch(self.balance).index(snapshot).emit();
        self.last = snapshot;
        let markers = self.config.rules.is_on(Rule::Markers);
        // The channel that delivered the first marker is recorded as empty, since everything sent
        // before that marker has arrived. The others are recorded until their markers arrive.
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
            self.send(peer, Body::Marker(snapshot), cx);
        }
    }

    /// The marker-receiving rule (§3.2). On its first marker, a process records its state, and
    /// records that channel as empty. A later marker ends the recording of the channel on which it
    /// arrives.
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

    /// Sends or handles the markers that a bug has delayed.
    pub fn on_put_off(&mut self, cx: &mut Context) {
        self.forget_complete();
        for (snapshot, first) in core::mem::take(&mut self.put_off) {
            match first {
                Some(from) => self.take_marker(from, snapshot, cx),
                None => self.send_markers(snapshot, cx),
            }
        }
    }

    /// Termination (§3.3): a process is done once it has recorded its own state and that of all
    /// incoming channels. The paper leaves open how the parts are collected. Here, each process
    /// reports to the initiator.
    fn complete(&mut self, cx: &mut Context) {
        while let Some(index) = self.open.iter().position(Recording::is_complete) {
            let done = self.open.remove(index);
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
                self.send(began, Body::Report(report), cx);
            }
        }
    }

    fn on_report(&mut self, report: Report, cx: &mut Context) {
        let known = self.collecting.iter().position(|known| known.snapshot == report.snapshot);
        let Some(index) = known else { return };
        let collected = &mut self.collecting[index];
        collected.parts += 1;
        collected.total += report.balance + report.on_the_way;
        if collected.parts == self.servers {
            let collected = self.collecting.remove(index);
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

    /// Records the state when this branch's wall clock reaches the agreed time.
    pub fn on_appointed(&mut self, cx: &mut Context) {
        if let Some((snapshot, _)) = self.appointment.take() {
            self.record(snapshot, None, cx);
        }
    }
}
