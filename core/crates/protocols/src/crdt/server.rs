//! A replica. It answers its clients from its own state, and never waits for another replica.

use super::declare::{Admin, Config, Event, State};
use super::machine::{Action, Call, Reply};
use super::message::{Message, Record};
use super::rules::Rule;
use super::store::{Dot, Store, Update, Vector};
use super::{Node, Timer};
use crate::kit::*;
use alloc::format;

type Context<'a> = crate::kit::Context<'a, Node>;

/// One message carries at most this many operations of each replica.
const BATCH_MAX: usize = 64;
/// Early operations beyond this number are dropped. Anti-entropy fetches them again.
const HELD_BACK_MAX: usize = 256;

#[derive(Clone, Debug)]
pub struct Server {
    pub config: Rc<Config>,
    pub store: Rc<Store>,
    /// If it ships operations: for each replica, its applied updates in order, without gaps.
    log: Vec<Chunked<Rc<Update>>>,
    /// Operations that wait for others, each once. None of them is ready.
    pub held_back: Vec<Rc<Update>>,
    /// Each client's latest request that was not a read, and its reply.
    sessions: Vec<(RequestId, Reply)>,
    /// How many rounds of anti-entropy it has started.
    rounds: usize,
}

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let empty = Server {
            config: config.clone(),
            store: Rc::default(),
            log: alloc::vec![Chunked::default(); cx.servers().into()],
            held_back: Vec::new(),
            sessions: Vec::new(),
            rounds: 0,
        };
        let server = cx.recover(disk, empty, Server::redo)?;
        cx.set_timer(Timer::Compare, config.compare_us);
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Request(id, call) => self.on_call(*id, call, cx),
            Message::State(store) => self.on_state(from, store, cx),
            Message::Operations(updates) => self.on_operations(from, updates, cx),
            Message::Compare(seen) => self.on_compare(from, seen, cx),
            Message::Reply(..) => {}
        }
    }

    /// Anti-entropy: asks the other replicas in turn for updates that this one has missed.
    fn on_timer(&mut self, _: Timer, cx: &mut Context) {
        cx.set_timer(Timer::Compare, self.config.compare_us);
        let servers = usize::from(cx.servers());
        if servers > 1 {
            let peer = (cx.id().index() + 1 + self.rounds % (servers - 1)) % servers;
            self.rounds += 1;
            self.send_to_peer(NodeId(peer as u16), Message::Compare(self.store.seen.clone()), cx);
        }
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context) {
        if let (Some(Admin::Send), &[peer]) = (Admin::at(command), arguments) {
            self.send_missing(NodeId(peer as u16), &Vector::new(), cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Replica.status()
    }

    /// The replica's own fields have a space in their names, so they cannot hide a key.
    fn inspect(&self) -> Inspection<Timer> {
        let entry = |(&replica, count)| format!("{}:{count}", server_name(replica));
        let seen: Vec<String> = self.store.seen.iter().map(entry).collect();
        let own = self.summary().field("version vector", format!("[{}]", seen.join(", ")));
        let own = own.field("held back", self.held_back.len());
        self.store.objects.iter().fold(own, |all, (key, object)| all.field(key, object.value()))
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.store.objects.get(key)?.value().register
    }

    fn summary(&self) -> Inspection<Timer> {
        let first = self.store.objects.iter().take(3);
        let first = first.map(|(key, object)| format!("{key} = {}", object.value().with_braces()));
        Inspection::showing(first.collect::<Vec<_>>().join(", "))
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let log = self.log.iter().enumerate();
        let log = log.map(|(place, it)| it.weight(later.map(|later| &later.log[place]), |_| 0));
        self.store.heap_size(later.map(|later| &*later.store))
            + log.sum::<usize>()
            + size_of_val(&*self.held_back)
            + size_of_val(&*self.sessions)
    }
}

impl Server {
    fn on_call(&mut self, id: RequestId, call: &Call, cx: &mut Context) {
        let reply = match self.sessions.iter().find(|(last, _)| last.client == id.client) {
            _ if call.action == Action::Get => Reply::Value(self.store.value(&call.key)),
            // An increment is not idempotent, so a retry gets the first reply again.
            Some((last, reply)) if last.number == id.number => reply.clone(),
            Some((last, _)) if last.number > id.number => return,
            _ => self.update(id, call, cx),
        };
        let waits = self.config.rules.is_on(Rule::SyncBeforeReply);
        let after = if waits { cx.written() } else { WriteId::NONE };
        cx.send(id.client, Message::Reply(id, reply), after);
    }

    /// Applies a client's update here, and then tells the other replicas.
    fn update(&mut self, id: RequestId, call: &Call, cx: &mut Context) -> Reply {
        let (me, object) = (cx.id(), self.store.object(&call.key));
        if call.action.overdraws(object.counter.value()) {
            cx.event(Event::Refuse).peer(id.client).emit();
            self.write(Record::Request(id, Reply::Refused, None), cx);
            return Reply::Refused;
        }
        let operation = object.prepare(me, &call.action, self.config.has_two_phase_sets);
        let update = operation.map(|operation| {
            let past = self.store.seen.clone();
            let dot = Dot { replica: me, count: past.get(&me) + 1 };
            cx.event(Event::Update).peer(id.client).index(dot.count).emit();
            Rc::new(Update { dot, past, call: call.clone(), operation })
        });
        self.write(Record::Request(id, Reply::Done, update.clone()), cx);
        if let Some(update) = update.filter(|_| !self.config.only_pulls) {
            for peer in cx.peers() {
                self.send_missing(peer, &update.past, cx);
            }
        }
        Reply::Done
    }

    /// A merge is commutative, associative and idempotent, so any state is welcome at any time.
    fn on_state(&mut self, from: NodeId, theirs: &Rc<Store>, cx: &mut Context) {
        let merged = self.store.merged(theirs, self.config.rules);
        if merged == *self.store {
            cx.event(Event::Redundant).peer(from).emit();
            return;
        }
        self.store = Rc::new(merged);
        cx.write(Record::Merged(theirs.clone()));
        cx.event(Event::Merge).peer(from).emit();
    }

    /// Causal delivery: each operation is applied once, after all those that it depends on.
    fn on_operations(&mut self, from: NodeId, updates: &[Rc<Update>], cx: &mut Context) {
        for update in updates {
            if self.store.has(&update.dot) {
                cx.event(Event::Redundant).peer(from).emit();
                if !self.config.rules.is_on(Rule::ApplyOnce) {
                    self.write(Record::Applied(update.clone()), cx);
                }
            } else if !self.holds_back(update) {
                self.held_back.push(update.clone());
            }
        }
        while let Some(place) = self.held_back.iter().position(|update| self.is_ready(update)) {
            let update = self.held_back.remove(place);
            let previous = update.past.get(&update.dot.replica);
            cx.ensure(previous + 1 == update.dot.count, "a replica's updates have no gaps");
            cx.event(Event::Apply).peer(update.dot.replica).index(update.dot.count).emit();
            self.write(Record::Applied(update), cx);
        }
        self.held_back.truncate(HELD_BACK_MAX);
        for update in updates.iter().filter(|update| self.holds_back(update)) {
            cx.event(Event::HoldBack).peer(update.dot.replica).index(update.dot.count).emit();
        }
    }

    fn holds_back(&self, update: &Update) -> bool {
        self.held_back.iter().any(|held| held.dot == update.dot)
    }

    fn is_ready(&self, Update { dot, past, .. }: &Update) -> bool {
        let is_next = dot.count == self.store.seen.get(&dot.replica) + 1;
        is_next && (self.store.seen.descends(past) || !self.config.rules.is_on(Rule::CausalOrder))
    }

    fn on_compare(&mut self, from: NodeId, theirs: &Vector, cx: &mut Context) {
        if theirs.descends(&self.store.seen) {
            cx.event(Event::InSync).peer(from).emit();
        } else {
            cx.event(Event::CatchUp).peer(from).emit();
            self.send_missing(from, theirs, cx);
        }
    }

    /// Sends the whole state, or the operations that a version vector lacks. Those include other
    /// replicas' operations, so an update spreads even if the replica that accepted it is down.
    fn send_missing(&self, peer: NodeId, theirs: &Vector, cx: &mut Context) {
        if !self.config.ships_operations {
            return self.send_to_peer(peer, Message::State(self.store.clone()), cx);
        }
        let mut missing = Vec::new();
        for (replica, log) in (0..).map(NodeId).zip(&self.log) {
            let first = theirs.get(&replica) as usize;
            missing.extend((first..first + BATCH_MAX).map_while(|place| log.get(place).cloned()));
        }
        self.send_to_peer(peer, Message::Operations(missing), cx);
    }

    /// A dot must be on disk before another replica sees it, or a crash could free it for reuse.
    fn send_to_peer(&self, peer: NodeId, message: Message, cx: &mut Context) {
        let waits = self.config.rules.is_on(Rule::SyncBeforeSend);
        cx.send(peer, message, if waits { cx.written() } else { WriteId::NONE });
    }

    fn write(&mut self, record: Record, cx: &mut Context) {
        self.redo(&record);
        cx.write(record);
    }

    /// Changes the state as a record says, both when it is written and after a restart.
    fn redo(&mut self, record: &Record) {
        match record {
            Record::Request(id, reply, update) => {
                self.sessions.retain(|(last, _)| last.client != id.client);
                self.sessions.push((*id, reply.clone()));
                update.iter().for_each(|update| self.apply(update));
            }
            Record::Applied(update) => self.apply(update),
            Record::Merged(theirs) => {
                self.store = Rc::new(self.store.merged(theirs, self.config.rules));
            }
        }
    }

    fn apply(&mut self, update: &Rc<Update>) {
        Rc::make_mut(&mut self.store).apply(update);
        let log = &mut self.log[update.dot.replica.index()];
        if self.config.ships_operations && log.len() as u64 + 1 == update.dot.count {
            log.push(update.clone());
        }
    }
}
