//! The intruder, Mallory. Every message passes through it, and it can send only what its
//! [`Knowledge`] can build.

mod everything;
mod knowledge;
mod moves;

pub(super) use knowledge::Knowledge;

use super::declare::{Admin, Config, Event, Handshake, Rule, State, Strategy};
use super::message::{Body, Content, Letter, Message};
use super::symbols::{Certificate, Fresh, Transcript};
use super::{ALICE, BOB, Entry, MALLORY, Node, Timer, name};
use crate::kit::*;
use everything::Flood;
use moves::{Move, Plan};

/// The intruder. What it has heard is on its disk, so a restart does not make it forget.
#[derive(Clone, Debug, Hash)]
pub struct Intruder {
    config: Rc<Config>,
    pub(super) knowledge: Knowledge,
    strategy: Strategy,
    /// While this is set, the strategy does not apply and the notes stay empty.
    flood: Option<Flood>,
    notes: Notes,
}

/// What the intruder needs to choose its moves. None of it adds to what it can build.
#[derive(Clone, Debug, Default, Hash)]
struct Notes {
    /// Every message received, with its sender.
    heard: Chunked<(NodeId, Message)>,
    /// The latest of them that is not a leak. The commands are about this one.
    latest: Option<(NodeId, Message)>,
    /// The latest payment, with its sender.
    payment: Option<(NodeId, Message)>,
    /// Each party's latest handshake as that party sees it. The intruder's own value stands in for
    /// a reply that has not been sent yet.
    views: [Option<Transcript>; 2],
    /// Higher than the counter of every record that it has heard or made up.
    next_counter: u64,
}

impl Notes {
    fn hear(&mut self, from: NodeId, message: Message) {
        self.heard.push((from, message));
        self.follow(from, message.body);
        if let Body::Record(record) = message.body
            && let Content::Payment(_) = record.content
        {
            self.payment = Some((from, message));
        }
        if !matches!(message.body, Body::Leak(_)) {
            self.latest = Some((from, message));
        }
    }

    /// Follows a party's session through a message from or to that party.
    fn follow(&mut self, party: NodeId, body: Body) {
        let Some(view) = self.views.get_mut(party.index()) else { return };
        let (nonces, own) = (Handshake::NeedhamSchroeder, Fresh::MALLORYS);
        match body {
            Body::Sealed { reader, letter: Letter::Hello { nonce, .. } } if reader != party => {
                *view = Some(Transcript::new(nonces, (party, nonce), (reader, own)));
            }
            Body::Sealed { reader, letter: Letter::Challenge { first, second, .. } } => {
                *view = match reader == party {
                    true => view
                        .map(|it| if it.first == first { Transcript { second, ..it } } else { it }),
                    false => Some(Transcript::new(nonces, (reader, first), (party, second))),
                };
            }
            Body::Offer { initiator, responder, share } if initiator == party => {
                let handshake = Handshake::DiffieHellman;
                *view = Some(Transcript::new(handshake, (party, share), (responder, own)));
            }
            Body::Signed { side, transcript, .. } if transcript.name_of(side) == party => {
                *view = Some(transcript);
            }
            Body::Record(record) => {
                self.next_counter = self.next_counter.max(record.counter.saturating_add(1));
            }
            _ => {}
        }
    }
}

impl Actor<Node> for Intruder {
    fn runs_on(_: &Config, cx: &Context<Node>) -> bool {
        cx.id() == MALLORY
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Entry>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let certificate = Certificate::issued(MALLORY, config.lifetime_us);
        let (mut knowledge, mut notes) =
            (Knowledge::with_certificate(certificate), Notes::default());
        replay(disk, |entry, _| {
            if let Entry::Heard(from, message) = *entry {
                knowledge.learn(message.body);
                notes.hear(from, message);
            }
        })?;
        cx.set_timer(Timer::TryEverything, u64::MAX);
        let strategy = config.strategy;
        Ok(Intruder { config: config.clone(), knowledge, strategy, flood: None, notes })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        cx.write(Entry::Heard(from, *message));
        self.knowledge.learn(message.body);
        match message.body {
            Body::Leak(_) => cx.event(Event::Steal).peer(from).emit(),
            Body::Record(record)
                if record.content != Content::Welcome && self.knowledge.can_read(message.body) =>
            {
                cx.event(Event::Read).peer(from).emit();
            }
            _ => {}
        }
        if let Some(flood) = &mut self.flood {
            flood.hear(message.body);
            return self.send_everything(cx);
        }
        self.notes.hear(from, *message);
        if !matches!(message.body, Body::Leak(_)) {
            self.follow_strategy(from, message, cx);
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        let mut flood = Flood::default();
        let notes = core::mem::take(&mut self.notes);
        notes.heard.iter().for_each(|(_, message)| flood.hear(message.body));
        self.flood = Some(flood);
        cx.event(Event::Flood).emit();
        self.send_everything(cx);
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<Node>) {
        match Admin::at(command).map(|command| self.plan(command, arguments)) {
            Some(Ok(Plan::Adopt(strategy))) => self.strategy = strategy,
            Some(Ok(Plan::Send(chosen))) => self.make(chosen, cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        State::Intruder.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let list =
            |items: Vec<String>| if items.is_empty() { "none".into() } else { items.join(", ") };
        let known = &self.knowledge;
        let stolen = [ALICE, BOB].into_iter().filter(|&party| known.has_private_key(party));
        let mut nonces: Vec<String> =
            known.nonces().rev().take(NONCES_LISTED).map(|it| alloc::format!("N{it}")).collect();
        nonces.reverse();
        let password = Content::Password { owner: ALICE, peer: BOB };
        let has_password = known.contents().any(|content| content == password);
        Inspection::default()
            .field("strategy", if self.flood.is_some() { "floods" } else { self.strategy.row() })
            .field("keys", list(stolen.map(|party| name(party).into()).collect()))
            .field("nonces", list(nonces))
            .field("password", if has_password { "known" } else { "unknown" })
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let heard = self.notes.heard.weight(later.map(|it| &it.notes.heard), |_| 0);
        self.knowledge.heap_size() + heard
    }
}

/// The inspector lists at most this many nonces.
const NONCES_LISTED: usize = 8;

impl Intruder {
    fn signs(&self) -> bool {
        self.config.rules.is_on(Rule::SignTranscript)
    }

    fn tags(&self) -> bool {
        self.config.rules.is_on(Rule::IntegrityTag)
    }

    /// Makes the first of the strategy's moves that it can.
    fn follow_strategy(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let commands: &[Admin] = match self.strategy {
            Strategy::Holds => return cx.event(Event::Hold).peer(from).emit(),
            Strategy::Relays if message.to == MALLORY => &[Admin::Pose],
            Strategy::Relays => &[Admin::Forward],
            Strategy::Intercepts => &[Admin::SwapShare, Admin::ReEncrypt, Admin::Forward],
        };
        if let Some(Plan::Send(chosen)) = commands.iter().find_map(|&it| self.plan(it, &[]).ok()) {
            self.make(chosen, cx);
        }
    }

    fn make(&mut self, Move { event, message }: Move, cx: &mut Context<Node>) {
        self.notes.follow(message.to, message.body);
        cx.event(event).peer(message.to).emit();
        self.send(message, cx);
    }

    fn send_everything(&mut self, cx: &mut Context<Node>) {
        let Some(flood) = &mut self.flood else { return };
        for message in flood.new_messages(&self.knowledge, &self.config) {
            self.send(message, cx);
        }
    }

    /// The only place where the intruder sends anything.
    fn send(&self, message: Message, cx: &mut Context<Node>) {
        let is_derived = self.knowledge.can_build(message.body);
        if cx.ensure(is_derived, "the intruder sends only what it can derive") {
            cx.send(message.to, message, WriteId::NONE);
        }
    }
}
