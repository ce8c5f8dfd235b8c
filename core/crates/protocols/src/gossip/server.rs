//! A gossip node. It implements anti-entropy (§1.3), rumour mongering (§1.4) and deletion (§2) from
//! Demers et al. (1987).

use super::declare::{Event, State};
use super::message::{Call, Heard, Message, Record, Stamp, Update, Updates, matching};
use super::rules::Rule;
use super::{Config, Exchange, Node, Stop, Timer};
use crate::kit::*;
use alloc::format;

/// A stored update and its state as a rumour.
#[derive(Clone, Debug, Hash)]
pub struct Item {
    /// The update.
    pub update: Update,
    /// Whether the node is still spreading it ("infective" in Demers et al.) or has lost interest
    /// ("removed").
    pub hot: bool,
    /// How many contacts have counted towards losing interest.
    count: u64,
    /// The round in which it arrived. The node spreads it from the next round on.
    round: u64,
}

/// A server's state.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    config: Rc<Config>,
    /// The latest update of each key.
    pub items: Vec<Item>,
    /// Rounds so far.
    pub round: u64,
    /// The highest stamp count that it has seen.
    count: u64,
    /// How many times `items` has changed. Lets the checker skip a node that is unchanged.
    pub changes: u64,
}

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut server =
            Server { config: config.clone(), items: Vec::new(), round: 0, count: 0, changes: 0 };
        replay(disk, |record, _| match record {
            Record::Update(update) => server.put(update.clone()),
            Record::Forgotten(key) => server.items.retain(|item| item.update.key != *key),
        })?;
        // The papers assume synchronous rounds. With `apart`, they are staggered as on real
        // machines.
        let round_us = config.round_us;
        let first_us =
            if config.apart { cx.random(1, round_us) } else { round_us - cx.now_us() % round_us };
        cx.set_timer(Timer::Round, first_us);
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Push { updates, pull } => self.on_push(from, updates, *pull, cx),
            Message::Pull => self.on_pull(from, cx),
            Message::Tell(updates) => self.merge_updates(from, updates, Event::Learn, cx),
            Message::Feedback(known) => self.on_feedback(known, cx),
            Message::Compare(theirs) => self.on_compare(from, theirs, cx),
            Message::Differ(updates) => self.merge_updates(from, updates, Event::Repair, cx),
            Message::Request(id, call) => self.on_call(from, *id, call, cx),
            Message::Reply(..) => {}
        }
    }

    /// A round begins.
    fn on_timer(&mut self, _timer: Timer, cx: &mut Context<Node>) {
        cx.set_timer(Timer::Round, self.config.round_us);
        self.round += 1;
        self.drop_certificates(cx);
        if cx.servers() < 2 {
            return;
        }
        // Pick a partner uniformly at random from the other nodes.
        let drawn = cx.random(0, u64::from(cx.servers()) - 2) as u16;
        let partner = NodeId(if drawn < cx.id().0 { drawn } else { drawn + 1 });
        let every = self.config.anti_entropy;
        let after = cx.written();
        // Stagger anti-entropy across the nodes to avoid a burst of traffic.
        if every > 0 && (self.round + u64::from(cx.id().0)).is_multiple_of(every) {
            cx.send(partner, Message::Compare(self.all()), after);
            return;
        }
        let updates = self.hot();
        match self.config.exchange {
            Exchange::Pull => cx.send(partner, Message::Pull, after),
            Exchange::Push if updates.is_empty() => {}
            Exchange::PushPull if updates.is_empty() => cx.send(partner, Message::Pull, after),
            exchange => {
                let pull = exchange == Exchange::PushPull;
                if !self.config.feedback {
                    updates.iter().for_each(|update| self.count_contact(update.stamp, cx));
                }
                cx.send(partner, Message::Push { updates, pull }, after);
            }
        }
    }

    fn status(&self) -> NodeStatus {
        match self.items.iter().max_by_key(|item| item.update.stamp) {
            None => State::Unaware.status(),
            Some(newest) if newest.hot => State::Tells.in_epoch(newest.update.stamp.count),
            Some(newest) => State::Knows.in_epoch(newest.update.stamp.count),
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let updates = self.items.iter().map(|item| &item.update);
        let values = updates.map(|it| (&it.key, it.value.as_deref().unwrap_or("deleted")));
        let all: Vec<_> = values.clone().map(|(key, value)| format!("{key} = {value}")).collect();
        let inspection =
            Inspection { arc: Some(Timer::Round), ..Inspection::showing(all.join(", ")) }
                .field("round", self.round)
                .field("hot", self.items.iter().filter(|item| item.hot).count());
        values.fold(inspection, |inspection, (key, value)| inspection.field(key, value))
    }

    fn cells(&self, most: usize) -> Cells {
        let cell = |item: &Item| Cell {
            epoch: item.update.stamp.count,
            safety: Safety::OnDisk,
            label: match &item.update.value {
                Some(value) => format!("{} = {value}", item.update.key),
                None => format!("{} †", item.update.key),
            },
        };
        Cells { first: 1, cells: self.items.iter().take(most).map(cell).collect() }
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        size_of_val(&*self.items)
    }
}

impl Server {
    /// The stored item for a key.
    pub fn find(&self, key: &str) -> Option<&Item> {
        self.items.iter().find(|item| &*item.update.key == key)
    }

    fn all(&self) -> Updates {
        matching(self.items.iter().map(|item| &item.update), |_| true)
    }

    /// The hot rumours that arrived before the current round.
    fn hot(&self) -> Updates {
        let hot = self.items.iter().filter(|item| item.hot && item.round < self.round);
        matching(hot.map(|item| &item.update), |_| true)
    }

    /// Stores an update in memory as a hot rumour, replacing any other for its key.
    fn put(&mut self, update: Update) {
        self.count = self.count.max(update.stamp.count);
        self.changes += 1;
        let round = self.round;
        let item = Item { update, hot: true, count: 0, round };
        match self.items.iter_mut().find(|known| known.update.key == item.update.key) {
            Some(known) => *known = item,
            None => self.items.push(item),
        }
    }

    fn store(&mut self, update: &Update, cx: &mut Context<Node>) {
        if self.config.rules.is_on(Rule::StampsOnDisk) {
            cx.write(Record::Update(update.clone()));
        }
        self.put(update.clone());
    }

    // ---- clients ----

    fn on_call(&mut self, from: NodeId, id: RequestId, call: &Call, cx: &mut Context<Node>) {
        let heard = match call {
            Call::Tell(key, value) => {
                self.originate(key, Some(value.clone()), Event::Tell, cx);
                Heard::Taken
            }
            Call::Delete(key) if self.config.rules.is_on(Rule::DeathCertificate) => {
                self.originate(key, None, Event::Delete, cx);
                Heard::Taken
            }
            Call::Delete(key) => {
                cx.event(Event::Delete).epoch(self.count).emit();
                self.forget(&key.clone(), cx);
                Heard::Taken
            }
            Call::Read(key) => {
                Heard::Value(self.find(key).and_then(|item| item.update.value.clone()))
            }
        };
        let after = cx.written();
        cx.send(from, Message::Reply(id, heard), after);
    }

    fn originate(&mut self, key: &Text, value: Option<Text>, kind: Event, cx: &mut Context<Node>) {
        let stamp = Stamp { count: self.count + 1, node: cx.id() };
        cx.event(kind).epoch(stamp.count).index(stamp.count).emit();
        let (key, at_us) = (key.clone(), cx.wall_us());
        self.store(&Update { key, stamp, value, at_us }, cx);
    }

    fn forget(&mut self, key: &Text, cx: &mut Context<Node>) {
        self.items.retain(|item| item.update.key != *key);
        self.changes += 1;
        cx.write(Record::Forgotten(key.clone()));
    }

    // ---- rounds ----

    /// Discards expired tombstones, if the rule `KeepCertificate` is off.
    fn drop_certificates(&mut self, cx: &mut Context<Node>) {
        if self.config.rules.is_on(Rule::KeepCertificate) {
            return;
        }
        let (now_us, life_us) = (cx.wall_us(), self.config.tombstone_us);
        let is_over = |item: &Item| {
            item.update.value.is_none() && item.update.at_us.saturating_add(life_us) <= now_us
        };
        while let Some(key) =
            self.items.iter().find(|item| is_over(item)).map(|item| item.update.key.clone())
        {
            cx.event(Event::Drop).epoch(self.count).emit();
            self.forget(&key, cx);
        }
    }

    // ---- rumour mongering ----

    fn on_push(&mut self, from: NodeId, updates: &Updates, pull: bool, cx: &mut Context<Node>) {
        let own = self.hot();
        self.merge_updates(from, updates, Event::Learn, cx);
        if pull && !own.is_empty() {
            self.tell(from, own, cx);
        }
    }

    fn on_pull(&mut self, from: NodeId, cx: &mut Context<Node>) {
        let own = self.hot();
        if !own.is_empty() {
            self.tell(from, own, cx);
        }
    }

    fn tell(&mut self, to: NodeId, updates: Updates, cx: &mut Context<Node>) {
        if !self.config.feedback {
            updates.iter().for_each(|update| self.count_contact(update.stamp, cx));
        }
        let after = cx.written();
        cx.send(to, Message::Tell(updates), after);
    }

    /// Stores the updates that are newer than the local ones. With feedback, tells the sender which
    /// were new.
    fn merge_updates(
        &mut self,
        from: NodeId,
        updates: &Updates,
        kind: Event,
        cx: &mut Context<Node>,
    ) {
        let mut known: Vec<(Stamp, bool)> = Vec::new();
        for update in updates.iter() {
            let held = self.find(&update.key).map(|item| item.update.stamp);
            let newer = held.is_none_or(|held| update.stamp > held);
            let other = held != Some(update.stamp);
            known.push((update.stamp, newer));
            if newer || other && !self.config.rules.is_on(Rule::NewerWins) {
                cx.event(kind)
                    .peer(from)
                    .epoch(update.stamp.count)
                    .index(update.stamp.count)
                    .emit();
                let mut update = update.clone();
                if !self.config.rules.is_on(Rule::NullableValues) {
                    update.value.get_or_insert_with(|| "".into());
                }
                self.store(&update, cx);
            }
        }
        let rumours = kind == Event::Learn;
        if self.config.feedback && rumours && self.config.stop != Stop::Never {
            let after = cx.written();
            cx.send(from, Message::Feedback(known.into()), after);
        }
    }

    fn on_feedback(&mut self, known: &[(Stamp, bool)], cx: &mut Context<Node>) {
        for (stamp, news) in known {
            if !news {
                self.count_contact(*stamp, cx);
            }
        }
    }

    /// Counts a contact towards losing interest in a rumour (§1.4). Without feedback every contact
    /// counts; with feedback, only those whose partner already knew the rumour.
    fn count_contact(&mut self, stamp: Stamp, cx: &mut Context<Node>) {
        let after = self.config.stop_after;
        let same = |item: &&mut Item| item.update.stamp == stamp && item.hot;
        let Some(item) = self.items.iter_mut().find(same) else { return };
        item.count += 1;
        let tired = match self.config.stop {
            Stop::Never => false,
            Stop::Counter => item.count >= after,
            Stop::Coin => cx.random(1, after) == 1,
        };
        if tired {
            item.hot = false;
            cx.event(Event::Tire).epoch(stamp.count).index(stamp.count).emit();
        }
    }

    // ---- anti-entropy ----

    fn on_compare(&mut self, from: NodeId, theirs: &Updates, cx: &mut Context<Node>) {
        let of = |key: &str| theirs.iter().find(|update| &*update.key == key);
        let newer = |own: &Update| of(&own.key).is_none_or(|update| update.stamp < own.stamp);
        let differ = matching(self.items.iter().map(|item| &item.update), newer);
        self.merge_updates(from, theirs, Event::Repair, cx);
        if !differ.is_empty() {
            let after = cx.written();
            cx.send(from, Message::Differ(differ), after);
        }
    }

    /// The configuration of this run.
    pub(super) fn config(&self) -> &Config {
        &self.config
    }
}
