//! A replica's state, and which handler gets which input. Every message that a replica sends waits
//! until its log is on disk.

mod checkpoint;
mod normal;
mod resend;
mod traitor;
mod view_change;

use super::certificate::ViewChange;
use super::declare::{Admin, Event, State};
use super::log::{Log, Record, Snapshot};
use super::message::{Kind, Message, PrePrepare, Request, Vote};
use super::{Config, Node, Timer};
use crate::kit::*;

/// The votes of the current view for one sequence number.
#[derive(Clone, Debug, Hash)]
pub(super) struct Tally {
    /// At most one from each backup, and none from the primary.
    pub prepares: Vec<Vote>,
    /// At most one from each replica.
    pub commits: Vec<Vote>,
    /// The paper's committed-local.
    pub is_committed: bool,
    /// The replica counts its own latest vote only once this record is on disk.
    write: WriteId,
}

impl Tally {
    const EMPTY: Tally = Tally {
        prepares: Vec::new(),
        commits: Vec::new(),
        is_committed: false,
        write: WriteId::NONE,
    };
}

/// The primary or a backup.
#[derive(Clone, Debug, Hash)]
pub struct Replica {
    pub(super) config: Rc<Config>,
    me: NodeId,
    pub(super) log: Log,
    durable: WriteId,
    /// The state after the last request that it has executed. It is behind the stable checkpoint
    /// only while the replica waits for a state transfer.
    pub(super) state: Snapshot,
    /// In the same positions as the log's slots.
    tallies: Vec<Tally>,
    /// The requests that it waits for, oldest first, at most one of each client.
    waiting: Vec<Rc<Request>>,
    /// Checkpoint messages between the water marks, at most one for each number and replica.
    pub(super) checkpoint_votes: Vec<Vote>,
    /// The highest valid view-change message of each replica.
    pub(super) view_changes: Vec<Rc<ViewChange>>,
    /// Pre-prepares that overtook the new-view message of the view that it is changing to.
    early: Vec<PrePrepare>,
    /// How many view changes it has started since it last executed a new request.
    view_changes_started: u32,
    is_view_timer_set: bool,
    is_resend_timer_set: bool,
    /// Since it last sent its status, it has seen a sign that others are ahead.
    is_behind: bool,
    /// The messages that it keeps for replaying, if it is that kind of traitor.
    recorded: Vec<Message>,
}

impl Actor<Node> for Replica {
    /// Resumes from the latest checkpoint. Later requests are executed again once the other
    /// replicas have resent their commits.
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut log = Log::new();
        replay(disk, |record, _| log.apply(record))?;
        let mut replica = Replica {
            config: config.clone(),
            me: cx.id(),
            state: log.checkpoints.last().map(|it| Snapshot::clone(it)).unwrap_or_default(),
            log,
            durable: cx.written(),
            tallies: Vec::new(),
            waiting: Vec::new(),
            checkpoint_votes: Vec::new(),
            view_changes: Vec::new(),
            early: Vec::new(),
            view_changes_started: 0,
            is_view_timer_set: false,
            is_resend_timer_set: false,
            is_behind: cx.written() > WriteId::NONE,
            recorded: Vec::new(),
        };
        replica.repeat_votes(cx);
        replica.carry_on(cx);
        Ok(replica)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        self.record_for_replay(message, cx);
        match message {
            Message::Request(request) => self.on_client_request(from, request, cx),
            Message::PrePrepare(pre_prepare) => self.on_pre_prepare(from, pre_prepare, cx),
            Message::Prepare(vote) => self.on_vote(Kind::Prepare, vote, cx),
            Message::Commit(vote) => self.on_vote(Kind::Commit, vote, cx),
            Message::Checkpoint(vote) => self.on_checkpoint(vote, cx),
            Message::ViewChange(change) => self.on_view_change(from, change, cx),
            Message::NewView(new_view) => self.on_new_view(from, new_view, cx),
            Message::Status(status) => self.on_status(from, status, cx),
            Message::State(proof, snapshot) => self.on_state(from, proof, snapshot, cx),
            Message::Reply { .. } => {}
        }
        self.carry_on(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::View => self.on_view_timeout(cx),
            Timer::Resend => self.send_status(cx),
            Timer::Retry => {}
        }
        self.carry_on(cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        self.durable = upto;
        for sequence in self.log.sequences() {
            self.count_votes(sequence, cx);
        }
        self.carry_on(cx);
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context<Node>) {
        let Some(command) = Admin::at(command) else { return };
        if self.log.behaviour.is_none() {
            cx.event(Event::Betray).epoch(self.log.view).emit();
        }
        self.store(Record::Traitor(command.behaviour()), cx);
    }

    fn status(&self) -> NodeStatus {
        self.role().in_epoch(self.log.view)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let mut inspection = self
            .summary()
            .field("state", self.role().row().name)
            .field("view", self.log.view)
            .field("executed", self.state.sequence)
            .field("stable", self.log.stable.sequence)
            .field("slots", self.log.slots.len())
            .field("waiting", self.waiting.len())
            .field("traitor", self.log.behaviour.map_or("no", |behaviour| behaviour.word()));
        inspection.fields.extend(self.state.machine.entries());
        inspection
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.state.machine.get(key).cloned()
    }

    fn summary(&self) -> Inspection<Timer> {
        let arc = self.is_view_timer_set.then_some(Timer::View);
        Inspection { arc, ..Inspection::showing(self.state.machine.short()) }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let votes: usize = self.tallies.iter().map(|it| it.prepares.len() + it.commits.len()).sum();
        size_of::<Replica>()
            + size_of_val(&*self.log.slots)
            + votes * size_of::<Vote>()
            + self.state.machine.weight()
    }
}

impl Replica {
    pub(super) fn role(&self) -> State {
        match self.log.is_active {
            false => State::ChangingView,
            true if self.primary() == self.me => State::Primary,
            true => State::Backup,
        }
    }

    fn primary(&self) -> NodeId {
        self.config.primary(self.log.view)
    }

    /// Whether a sequence number is between the water marks (§4.2). A higher one suggests that this
    /// replica has missed a checkpoint.
    fn admits(&mut self, sequence: u64) -> bool {
        let low = self.log.stable.sequence;
        let is_in_window = self.config.is_in_window(low, sequence);
        self.is_behind |= !is_in_window && sequence > low;
        is_in_window
    }

    pub(super) fn tally(&self, sequence: u64) -> Option<&Tally> {
        self.tallies.get(self.log.place(sequence)?)
    }

    fn tally_mut(&mut self, sequence: u64) -> Option<&mut Tally> {
        let place = self.log.place(sequence)?;
        if self.tallies.len() <= place {
            self.tallies.resize(place + 1, Tally::EMPTY);
        }
        self.tallies.get_mut(place)
    }

    pub(super) fn is_committed(&self, sequence: u64) -> bool {
        self.tally(sequence).is_some_and(|tally| tally.is_committed)
    }

    fn store(&mut self, record: Record, cx: &mut Context<Node>) {
        self.log.apply(&record);
        cx.write(record);
    }

    fn multicast(&mut self, message: &Message, cx: &mut Context<Node>) {
        for peer in cx.peers() {
            self.send(peer, message, cx);
        }
    }

    fn reject(&self, from: NodeId, sequence: u64, cx: &mut Context<Node>) {
        cx.event(Event::Reject).peer(from).epoch(self.log.view).index(sequence).emit();
    }

    /// After a restart, signs again what the log shows that it has voted for.
    fn repeat_votes(&mut self, cx: &mut Context<Node>) {
        for snapshot in self.log.checkpoints.clone() {
            self.vote_for_checkpoint(&snapshot, cx);
        }
        if !self.log.is_active {
            return self.send_view_change(cx);
        }
        for sequence in self.log.sequences() {
            self.cast_vote(Kind::Prepare, sequence, cx);
            if self.log.is_prepared(sequence) {
                self.cast_vote(Kind::Commit, sequence, cx);
            }
            self.count_votes(sequence, cx);
        }
    }

    /// Does what any input may have made possible or necessary.
    fn carry_on(&mut self, cx: &mut Context<Node>) {
        self.execute_committed(cx);
        self.order_requests(cx);
        self.update_view_timer(cx);
        self.update_resend_timer(cx);
    }
}
