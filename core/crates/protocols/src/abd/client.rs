//! A client, which both reads and writes. Each operation has two phases, and each phase waits for a
//! majority (Attiya, Bar-Noy and Dolev 1995; for multiple writers, Lynch and Shvartsman 1997). No
//! server coordinates. Retries are idempotent because they carry the same tag.

use super::declare::{Event, State};
use super::message::{Content, Message, Phase, Record, Round, Tag};
use super::{Config, Node, Rule, Timer};
use crate::kit::*;
use crate::machine::{Answer, Command};

type Context<'a> = crate::kit::Context<'a, Node>;

/// An operation in progress.
#[derive(Clone, Debug, Hash)]
pub struct Open {
    /// The ID of the request.
    pub id: RequestId,
    /// The read or write to perform.
    pub command: Command,
    /// The current phase.
    pub phase: Phase,
    /// The highest tag received so far in the query phase, or the tag being written in the update
    /// phase.
    pub tag: Tag,
    /// The value that belongs to `tag`.
    pub content: Content,
    /// Which replicas have replied in this phase.
    pub from: Vec<bool>,
    /// The number of replies that count towards the quorum.
    pub count: u16,
    /// How many attempts have timed out in this phase.
    tries: u32,
    /// The disk write of a new tag number, which must be synced before the tag is sent.
    after: WriteId,
}

/// A client's state.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    pub(super) config: Rc<Config>,
    /// The highest tag number that this client has used. It is kept on disk.
    pub(super) used: u64,
    /// The operation in progress. Others wait in `queue`.
    pub(super) open: Option<Open>,
    /// The request ID, key and tag of the last completed operation.
    pub(super) last: Option<(RequestId, Text, Tag)>,
    queue: Vec<(RequestId, Command)>,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(config: &Rc<Config>, disk: Disk<Record>, _: &mut Context) -> Result<Self, BootError> {
        Client::boot(config, disk)
    }

    fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        Client::on_request(self, id, command, cx);
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        Client::on_message(self, from, message, cx);
    }

    fn on_timer(&mut self, _timer: Timer, cx: &mut Context) {
        self.on_retry(cx);
    }

    fn status(&self) -> NodeStatus {
        match self.open.as_ref().map(|open| open.phase) {
            None => State::Client.status(),
            Some(Phase::Query) => State::Asking.status(),
            Some(Phase::Update) => State::Telling.status(),
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let idle = Inspection::default().field("used", self.used);
        let Some(open) = &self.open else { return idle };
        let tag = if open.tag == Tag::NONE { "none".to_string() } else { open.tag.short() };
        Inspection { arc: Some(Timer::Retry), votes: self.votes(), ..idle }
            .field("doing", &open.command)
            .field("tag", tag)
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        size_of_val(&*self.queue) + self.open.as_ref().map_or_default(|open| open.from.len())
    }
}

impl Client {
    /// Recovers the highest used tag number from disk.
    pub fn boot(config: &Rc<Config>, disk: Disk<Record>) -> Result<Client, BootError> {
        let mut used = 0;
        replay(disk, |record, _| {
            if let Record::Used(number) = record {
                used = used.max(*number);
            }
        })?;
        Ok(Client { config: config.clone(), used, open: None, last: None, queue: Vec::new() })
    }

    /// Queues an operation, and starts it if the client is idle.
    pub fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        self.queue.push((id, command.clone()));
        if self.open.is_none() {
            self.start_next(cx);
        }
    }

    /// Counts a replica's reply, and ends the phase once a quorum has replied.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        let (round, phase) = match message {
            Message::Value(round, ..) => (round, Phase::Query),
            Message::Ack(round, ..) => (round, Phase::Update),
            Message::Query(..) | Message::Update(..) => return,
        };
        let rules = self.config.rules;
        let Some(open) = &mut self.open else { return };
        let own = open.id.number == round.request || !rules.is_on(Rule::OwnRound);
        let Some(has_replied) = open.from.get_mut(from.index()) else { return };
        if open.phase != phase || !own {
            return;
        }
        let is_new = !core::mem::replace(has_replied, true);
        if !is_new && rules.is_on(Rule::ASet) {
            return;
        }
        if let Message::Value(_, tag, content) = message {
            let first = open.count == 0;
            let better = if rules.is_on(Rule::HighestTag) { *tag > open.tag } else { first };
            if better {
                (open.tag, open.content) = (*tag, content.clone());
            }
        }
        open.count += 1;
        if open.count >= self.config.quorum(cx.servers()) {
            match phase {
                Phase::Query => self.finish_query(cx),
                Phase::Update => self.complete(cx),
            }
        }
    }

    /// Ends the query phase: a writer chooses its tag, and a reader writes back what it found.
    fn finish_query(&mut self, cx: &mut Context) {
        let Some(open) = &self.open else { return };
        let (tag, content) = (open.tag, open.content.clone());
        match open.command.clone() {
            Command::Put(_, value) => {
                let number = tag.number.max(self.used) + 1;
                self.choose_tag(number, value, cx);
            }
            // The initial value needs no write-back, because every replica has it.
            _ if tag == Tag::NONE || !self.config.rules.is_on(Rule::WriteBack) => self.complete(cx),
            // Write the value to a majority before returning it, or a later reader might miss it.
            _ => {
                cx.event(Event::WriteBack).epoch(tag.number).index(u64::from(tag.writer)).emit();
                self.start_update(tag, content, WriteId::NONE, cx);
            }
        }
    }

    /// Chooses a tag higher than any that the quorum reported: the next number, with the writer's
    /// ID to break ties. The number goes to disk first, so that a writer that crashes cannot reuse
    /// the tag for another value (Guerraoui and Levy 2004).
    fn choose_tag(&mut self, number: u64, value: Text, cx: &mut Context) {
        let rules = self.config.rules;
        let named = rules.is_on(Rule::WriterInTag);
        let tag = Tag { number, writer: if named { cx.id().0 + 1 } else { 0 } };
        self.used = number;
        let persist = rules.is_on(Rule::PersistNumber);
        let after = if persist { cx.write(Record::Used(number)) } else { WriteId::NONE };
        if let Some(open) = &self.open {
            cx.tagged(tag.number, u64::from(tag.writer), open.id);
        }
        cx.event(Event::Choose).epoch(tag.number).index(u64::from(tag.writer)).emit();
        self.start_update(tag, Some(value), after, cx);
    }

    /// Starts the update phase.
    fn start_update(&mut self, tag: Tag, content: Content, after: WriteId, cx: &mut Context) {
        let Some(open) = &mut self.open else { return };
        (open.phase, open.tag, open.content, open.after) = (Phase::Update, tag, content, after);
        (open.count, open.tries) = (0, 0);
        open.from.fill(false);
        self.ask(cx);
    }

    /// Completes the operation, returns its result and starts the next one.
    fn complete(&mut self, cx: &mut Context) {
        let Some(open) = self.open.take() else { return };
        let answer = match &open.command {
            Command::Get(_) => Answer::Value(open.content),
            _ => Answer::Done,
        };
        cx.tagged(open.tag.number, u64::from(open.tag.writer), open.id);
        cx.event(Event::Complete).epoch(open.tag.number).index(u64::from(open.tag.writer)).emit();
        cx.reply(open.id, answer, WriteId::NONE);
        self.last = Some((open.id, open.command.key().clone(), open.tag));
        cx.cancel_timer(Timer::Retry);
        self.start_next(cx);
    }

    /// Retries the replicas that have not replied in time, or gives up after the last attempt.
    pub fn on_retry(&mut self, cx: &mut Context) {
        let tries = self.config.tries;
        let Some(open) = &mut self.open else { return };
        open.tries += 1;
        if open.tries >= tries {
            cx.give_up(open.id);
            self.open = None;
            self.start_next(cx);
            return;
        }
        cx.event(Event::AskAgain).epoch(open.tag.number).index(u64::from(open.tag.writer)).emit();
        self.ask(cx);
    }

    fn start_next(&mut self, cx: &mut Context) {
        if self.queue.is_empty() {
            return;
        }
        let (id, command) = self.queue.remove(0);
        let unqueried_value = match &command {
            Command::Put(_, value) if !self.config.rules.is_on(Rule::QueryFirst) => {
                Some(value.clone())
            }
            _ => None,
        };
        self.open = Some(Open {
            id,
            command,
            phase: Phase::Query,
            tag: Tag::NONE,
            content: None,
            from: alloc::vec![false; usize::from(cx.servers())],
            count: 0,
            tries: 0,
            after: WriteId::NONE,
        });
        match unqueried_value {
            Some(value) => self.choose_tag(self.used + 1, value, cx),
            None => self.ask(cx),
        }
    }

    /// Sends the current phase's request to every replica that has not replied.
    fn ask(&mut self, cx: &mut Context) {
        let Some(open) = &self.open else { return };
        let round = Round { request: open.id.number, phase: open.phase };
        let key = open.command.key();
        for replica in 0..cx.servers() {
            if open.from.get(usize::from(replica)) != Some(&false) {
                continue;
            }
            let message = match open.phase {
                Phase::Query => Message::Query(round, key.clone()),
                Phase::Update => {
                    Message::Update(round, key.clone(), open.tag, open.content.clone())
                }
            };
            cx.send(NodeId(replica), message, open.after);
        }
        cx.set_timer(Timer::Retry, self.config.retry_us);
    }

    /// The progress of the current phase towards its quorum.
    pub(super) fn votes(&self) -> Option<Votes> {
        let open = self.open.as_ref()?;
        let of = open.from.len() as u16;
        Some(Votes { have: open.count, need: self.config.quorum(of), of })
    }
}
