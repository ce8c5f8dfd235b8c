//! Where a message is, and why a node has no answer from another: what can be said of any protocol
//! without knowing it. Reads the network, inboxes, disks and the trace; only looks.

use super::kernel::Input;
use super::network::Flight;
use super::protocol::Protocol;
use super::scene::{Reason, WorldView};
use super::trace::{EventId, TraceEvent, TraceEventKind};
use crate::process::{NodeId, Process, RequestId};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Where a message is that has not been handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    /// It has come, and its receiver has not handled it.
    Inbox,
    /// On its way, and it will arrive if nothing else happens.
    Link,
    /// It stands still in the network: a line holds it, its link is clogged, or it waits for an
    /// earlier one.
    Held,
    /// Its sender is not done with what it did when it wrote it.
    Sender,
    /// Its sender's disk comes first.
    Disk,
    /// It does not arrive.
    Lost,
    /// It had come when its receiver went down, unread.
    Gone,
}

impl Place {
    /// "it is on its way".
    pub fn words(self) -> &'static str {
        match self {
            Place::Inbox => "it has arrived but has not been handled yet",
            Place::Link => "it is on its way",
            Place::Held => "it is held up in the network",
            Place::Sender => "its sender is still preparing it",
            Place::Disk => "it is waiting for its sender's disk to sync",
            Place::Lost => "it was lost in the network",
            Place::Gone => "it arrived but was lost in a crash",
        }
    }

    fn of(flight: &Flight) -> Place {
        match (flight.lost, flight.held) {
            (Some(_), _) => Place::Lost,
            (None, Some(_)) => Place::Held,
            (None, None) => Place::Link,
        }
    }
}

/// Why a node has no answer from another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Silence {
    /// The answer is there.
    Answer(Place),
    /// The two cannot speak to each other: why, as [`WorldView::hindrance`] says it.
    Hindered(String),
    /// The question is there.
    Question(Place),
    /// It has handled the question, and has not answered.
    Has,
    /// It had the question, and has been started anew since.
    Forgot,
    /// It has answered, and more is needed.
    Answered,
    /// Neither question nor answer is on its way.
    Nothing,
}

type MessageOf<P> = <<P as Protocol>::Process as Process>::Message;

/// A question to others and their answers, by what the messages say.
pub struct Exchange<'a, P: Protocol> {
    /// Who asks.
    pub asks: NodeId,
    /// Whether a message to another is this question.
    pub question: &'a dyn Fn(&MessageOf<P>) -> bool,
    /// Whether a message of another answers it.
    pub answer: &'a dyn Fn(&MessageOf<P>) -> bool,
    /// What such an answer is called: "answer", "marker".
    pub word: &'static str,
}

impl<P: Protocol> WorldView<'_, P> {
    /// Where a message between two nodes is of which `is` holds; of several the one that is
    /// nearest to being handled.
    pub fn whereabouts(
        &self,
        from: NodeId,
        to: NodeId,
        is: &dyn Fn(&MessageOf<P>) -> bool,
    ) -> Option<Place> {
        let holds = |payload: u32| self.cast.message(payload).is_some_and(is);
        let came = self.kernel.node(to).inbox.iter().filter_map(|input| match input {
            Input::Message { from: sender, payload, .. } if *sender == from && holds(*payload) => {
                Some(Place::Inbox)
            }
            _ => None,
        });
        let flies = self
            .kernel
            .flights()
            .filter(|flight| (flight.from, flight.to) == (from, to) && holds(flight.payload));
        let unsent = self.cast.unsent(from, to).filter(|(_, message)| is(message));
        came.chain(flies.map(Place::of)).chain(unsent.map(|(place, _)| place)).min()
    }

    /// Whether a message of this number has ever left for another node.
    pub fn has_sent(&self, from: NodeId, to: NodeId, number: u64) -> bool {
        let is = |event: &TraceEvent| {
            (event.what, event.node, event.peer) == (TraceEventKind::Send, from, to)
                && event.b == number as u32
        };
        self.trace.iter().any(is)
    }

    /// Why a node has not answered a question.
    pub fn silence(&self, of: NodeId, exchange: &Exchange<P>) -> Silence {
        let me = exchange.asks;
        let answer = self.whereabouts(of, me, exchange.answer);
        let question = self.whereabouts(me, of, exchange.question);
        self.weighed(me, of, answer, question).unwrap_or(Silence::Nothing)
    }

    /// What of both messages says most; none if neither is anywhere.
    fn weighed(
        &self,
        me: NodeId,
        of: NodeId,
        answer: Option<Place>,
        question: Option<Place>,
    ) -> Option<Silence> {
        let left = |place: &Place| *place <= Place::Held;
        let lives = |place: &Place| *place < Place::Lost;
        if let Some(place) = answer.filter(left) {
            return Some(Silence::Answer(place));
        }
        if let Some(hindrance) = self.hindrance(me, of) {
            return Some(Silence::Hindered(hindrance));
        }
        let answers = |place| Silence::Answer(place);
        let asks = |place| Silence::Question(place);
        (answer.filter(lives).map(answers))
            .or(question.filter(lives).map(asks))
            .or(answer.map(answers))
            .or(question.map(asks))
    }

    /// Why these have not answered: those together that have not for one reason.
    pub fn silences(&self, of: &[NodeId], exchange: &Exchange<P>) -> Vec<Reason> {
        let silent: Vec<(NodeId, Silence)> =
            of.iter().map(|&other| (other, self.silence(other, exchange))).collect();
        self.said(exchange.asks, exchange.word, &silent)
    }

    fn said(&self, asks: NodeId, word: &str, silent: &[(NodeId, Silence)]) -> Vec<Reason> {
        let me = self.name(asks);
        Reason::grouped(silent, |silence, others| {
            let many = others.len() > 1;
            let names = self.list(others);
            let sentence = match silence {
                Silence::Hindered(hindrance) => return Reason::hindered(hindrance),
                Silence::Answer(place) => answer_is(&me, word, &names, many, *place),
                Silence::Question(place) => question_is(&me, &names, many, *place),
                Silence::Has if many => {
                    format!("{names} have received {me}'s request but have not answered yet.")
                }
                Silence::Has => {
                    format!("{names} has received {me}'s request but has not answered yet.")
                }
                Silence::Forgot if many => {
                    format!("{names} received {me}'s request but have restarted since.")
                }
                Silence::Forgot => {
                    format!("{names} received {me}'s request but has restarted since.")
                }
                Silence::Answered if many => {
                    format!("{me} has answers from {names}, but needs more.")
                }
                Silence::Answered => format!("{me} has an answer from {names}, but needs more."),
                Silence::Nothing => format!("No {word} from {names} is on its way to {me}."),
            };
            Reason::new(sentence, "")
        })
    }

    // ---- an operation, whatever the protocol ----

    /// Why an operation has no answer, as far as that can be seen of any protocol: what its client
    /// has sent since it began, and what became of it.
    pub fn unanswered(&self, id: RequestId) -> Vec<Reason> {
        let (me, name) = (id.client, self.name(id.client));
        if let Some(because) = self.client_cannot(id) {
            return because;
        }
        let since = self.began(id);
        let asked = self.correspondence(me, since);
        let mut because = self.said(me, "answer", &asked);
        if because.is_empty() {
            because
                .push(Reason::new(format!("{name} has not sent the request to anyone yet."), ""));
        }
        if let Some(due_us) = self.next_timer_us(me) {
            let due = self.span(due_us);
            because.push(Reason::new(format!("{name}'s next timer fires {due}."), ""));
        }
        because
    }

    /// Whether an operation's client runs and has come to it, so that it lies with others.
    pub fn attends(&self, id: RequestId) -> bool {
        self.client_cannot(id).is_none()
    }

    fn client_cannot(&self, id: RequestId) -> Option<Vec<Reason>> {
        let name = self.name(id.client);
        let place = self.cast.place_of(id);
        let unread = |input: &Input| match input {
            Input::Request { place: known, .. } => Some(*known as usize) == place,
            _ => false,
        };
        let sentence = if self.process(id.client).is_none() {
            format!("{name} is down, so it cannot receive an answer.")
        } else if !self.runs(id.client) {
            format!("{name} is paused.")
        } else if self.kernel.node(id.client).inbox.iter().any(unread) {
            format!("{name} is busy and has not started this operation yet.")
        } else {
            return None;
        };
        Some(alloc::vec![Reason::new(sentence, "")])
    }

    /// From which event on what a client sends is about its oldest open operation: that began, and
    /// so it has done with the one before.
    fn began(&self, id: RequestId) -> usize {
        let place = self.cast.place_of(id);
        let begins = |event: &TraceEvent| match event.what {
            TraceEventKind::Request => Some(event.a as usize) == place,
            TraceEventKind::Answer | TraceEventKind::GiveUp => event.node == id.client,
            _ => false,
        };
        self.trace.iter().rposition(begins).unwrap_or(0)
    }

    /// Whom a node has sent something since an event, and why that has not led to an answer.
    fn correspondence(&self, me: NodeId, since: usize) -> Vec<(NodeId, Silence)> {
        let events = &self.trace[since..];
        let id_of = |place: usize| (since + place) as EventId;
        // What goes back to something that it has sent since.
        let mut follows = alloc::vec![false; events.len()];
        let mut letters: Vec<(NodeId, Letters)> = Vec::new();
        for (place, event) in events.iter().enumerate() {
            let caused = (event.cause as usize).checked_sub(since);
            let sent = event.what == TraceEventKind::Send && event.node == me;
            follows[place] = sent || caused.is_some_and(|cause| follows.get(cause) == Some(&true));
            if sent && event.peer != me {
                let known = letters.iter().position(|(peer, _)| *peer == event.peer);
                let at = known.unwrap_or_else(|| {
                    letters.push((event.peer, Letters::default()));
                    letters.len() - 1
                });
                letters[at].1.asked = id_of(place);
            } else if event.what == TraceEventKind::Send
                && event.peer == me
                && follows[place]
                && let Some((_, known)) = letters.iter_mut().find(|(peer, _)| *peer == event.node)
            {
                known.answered = Some(id_of(place));
            }
        }
        letters.sort_by_key(|(peer, _)| peer.0);
        letters.iter().map(|&(peer, known)| (peer, self.of_letters(me, peer, known))).collect()
    }

    fn of_letters(&self, me: NodeId, peer: NodeId, letters: Letters) -> Silence {
        let question = self.letter(peer, letters.asked);
        let mut answer = letters.answered.and_then(|answer| self.letter(me, answer).err());
        if answer.is_none_or(|place| place >= Place::Lost) {
            answer = self.cast.unsent(peer, me).map(|(place, _)| place).min().or(answer);
        }
        if let Some(silence) = self.weighed(me, peer, answer, question.err()) {
            return silence;
        }
        let Ok(handled) = question else { return Silence::Nothing };
        let boots = |event: &TraceEvent| event.what == TraceEventKind::Boot && event.node == peer;
        if letters.answered.is_some_and(|answer| answer > letters.asked) {
            Silence::Answered
        } else if self.trace[handled as usize..].iter().any(boots) {
            Silence::Forgot
        } else {
            Silence::Has
        }
    }

    /// When a message was handled, by the event of its sending, or where it is.
    fn letter(&self, to: NodeId, send: EventId) -> Result<EventId, Place> {
        let handled = |event: &TraceEvent| {
            (event.what, event.cause, event.node) == (TraceEventKind::Receive, send, to)
        };
        if let Some(place) = self.trace[send as usize..].iter().position(handled) {
            return Ok(send + place as EventId);
        }
        let came = self
            .kernel
            .node(to)
            .inbox
            .iter()
            .any(|input| matches!(input, Input::Message { face, .. } if face.send == send));
        let flies = self.kernel.flights().filter(|flight| flight.face.send == send);
        let lost = |event: &TraceEvent| (event.what, event.cause) == (TraceEventKind::Lost, send);
        let gone = || if self.trace.iter().any(lost) { Place::Lost } else { Place::Gone };
        Err(if came { Place::Inbox } else { flies.map(Place::of).min().unwrap_or_else(gone) })
    }

    /// When the next timer of a node runs out, virtual µs.
    fn next_timer_us(&self, id: NodeId) -> Option<u64> {
        let node = self.kernel.node(id);
        let set = node.timers.iter().filter(|timer| timer.armed && !node.clock.is_stopped());
        set.map(|timer| node.clock.due_us(timer.deadline_us)).min()
    }
}

/// The last question to a node and the last answer of it, by the events of their sending.
#[derive(Clone, Copy, Default)]
struct Letters {
    asked: EventId,
    answered: Option<EventId>,
}

fn answer_is(me: &str, word: &str, names: &str, many: bool, place: Place) -> String {
    match place {
        Place::Inbox if many => format!("The {word}s from {names} have arrived, but {me} is busy."),
        Place::Inbox => format!("The {word} from {names} has arrived, but {me} is busy."),
        Place::Link if many => format!("The {word}s from {names} are on their way."),
        Place::Link => format!("The {word} from {names} is on its way."),
        Place::Held if many => format!("The {word}s from {names} are held up in the network."),
        Place::Held => format!("The {word} from {names} is held up in the network."),
        Place::Sender if many => format!("{names} are still preparing their {word}s."),
        Place::Sender => format!("{names} is still preparing its {word}."),
        Place::Disk if many => {
            format!("{names} must sync their disks before sending their {word}s.")
        }
        Place::Disk => format!("{names} must sync its disk before sending its {word}."),
        Place::Lost if many => format!("The {word}s from {names} were lost in the network."),
        Place::Lost => format!("The {word} from {names} was lost in the network."),
        Place::Gone => format!("{me} went down before it could handle the {word} from {names}."),
    }
}

fn question_is(me: &str, names: &str, many: bool, place: Place) -> String {
    match place {
        Place::Inbox if many => format!("{me}'s requests have reached {names}, which are busy."),
        Place::Inbox => format!("{me}'s request has reached {names}, which is busy."),
        Place::Link if many => format!("{me}'s requests to {names} are on their way."),
        Place::Link => format!("{me}'s request to {names} is on its way."),
        Place::Held if many => format!("{me}'s requests to {names} are held up in the network."),
        Place::Held => format!("{me}'s request to {names} is held up in the network."),
        Place::Sender => format!("{me} is still preparing its request to {names}."),
        Place::Disk if many => {
            format!("{me} must sync its disk before sending its requests to {names}.")
        }
        Place::Disk => format!("{me} must sync its disk before sending its request to {names}."),
        Place::Lost if many => format!("{me}'s requests to {names} were lost in the network."),
        Place::Lost => format!("{me}'s request to {names} was lost in the network."),
        Place::Gone => format!("{me}'s request reached {names} but was lost in a crash."),
    }
}
