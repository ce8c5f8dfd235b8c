//! Explains why a node has no reply from another, in terms that fit any protocol. It reads the
//! network, the inboxes and the trace.

use super::untyped_view::UntypedView;
use super::{EventId, Input, Location, Reason, TraceEvent, TraceEventKind};
use crate::process::{NodeId, RequestId};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Why a node has no reply from a peer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoReply {
    /// The reply was produced but not handled. The field says where it is.
    Answer(Location),
    /// The two cannot talk. See [`why_unreachable`](super::WorldView::why_unreachable).
    Hindered(String),
    /// The request has not been handled. The field says where it is.
    Question(Location),
    /// The peer has handled the request, but has not replied.
    Has,
    /// The peer handled the request, but has restarted since.
    Forgot,
    /// The peer has replied, but that was not enough.
    Answered,
    /// Neither a request nor a reply is on its way.
    Nothing,
}

impl UntypedView<'_> {
    /// The cause that says most, given where the request and the reply are. Returns `None` if the
    /// nodes can talk and neither message is anywhere.
    pub fn diagnose(
        &self,
        (me, peer): (NodeId, NodeId),
        request: Option<Location>,
        reply: Option<Location>,
    ) -> Option<NoReply> {
        let has_left = |location: &Location| *location <= Location::Held;
        let exists = |location: &Location| *location < Location::Lost;
        (reply.filter(has_left).map(NoReply::Answer))
            .or_else(|| self.why_unreachable(me, peer).map(NoReply::Hindered))
            .or(reply.filter(exists).map(NoReply::Answer))
            .or(request.filter(exists).map(NoReply::Question))
            .or(reply.map(NoReply::Answer))
            .or(request.map(NoReply::Question))
    }

    /// One sentence for each cause among these peers. `word` is what a reply is called.
    pub fn describe_peers(
        &self,
        me: NodeId,
        word: &str,
        peers: &[NodeId],
        cause: &dyn Fn(NodeId) -> NoReply,
    ) -> Vec<Reason> {
        let causes: Vec<_> = peers.iter().map(|&peer| (peer, cause(peer))).collect();
        let me = self.name(me);
        Reason::grouped(&causes, |cause, peers| {
            let many = peers.len() > 1;
            let names = self.list(&mut peers.into_iter());
            let sentence = match cause {
                NoReply::Hindered(why) => return Reason::unreachable(why),
                NoReply::Answer(location) => describe_reply(&me, word, &names, many, *location),
                NoReply::Question(location) => describe_request(&me, &names, many, *location),
                NoReply::Has if many => {
                    format!("{names} have received {me}'s request but have not answered yet.")
                }
                NoReply::Has => {
                    format!("{names} has received {me}'s request but has not answered yet.")
                }
                NoReply::Forgot if many => {
                    format!("{names} received {me}'s request but have restarted since.")
                }
                NoReply::Forgot => {
                    format!("{names} received {me}'s request but has restarted since.")
                }
                NoReply::Answered if many => {
                    format!("{me} has answers from {names}, but needs more.")
                }
                NoReply::Answered => format!("{me} has an answer from {names}, but needs more."),
                NoReply::Nothing => format!("No {word} from {names} is on its way to {me}."),
            };
            Reason::new(sentence, "")
        })
    }
}

/// What an explanation needs to know about the processes.
pub(super) trait Outboxes {
    fn has_process(&self, node: NodeId) -> bool;
    /// Where the closest message is that one node has produced for another but not sent.
    fn unsent(&self, from: NodeId, to: NodeId) -> Option<Location>;
}

/// A client's operation that has no answer yet.
pub(super) struct UnansweredOperation<'a> {
    pub view: &'a UntypedView<'a>,
    pub outboxes: &'a dyn Outboxes,
    pub id: RequestId,
}

/// The events that sent the client's last request to a peer, and that peer's last reply.
#[derive(Clone, Copy, Default)]
struct LastMessages {
    request: EventId,
    reply: Option<EventId>,
}

impl UnansweredOperation<'_> {
    pub fn explain(&self) -> Vec<Reason> {
        if let Some(sentence) = self.why_not_started() {
            return alloc::vec![Reason::new(sentence, "")];
        }
        let (view, client) = (self.view, self.id.client);
        let last = self.last_messages();
        let peers: Vec<NodeId> =
            view.kernel.ids().filter(|id| last[id.index()].is_some()).collect();
        let cause = |peer: NodeId| self.cause(peer, last[peer.index()].unwrap_or_default());
        let mut reasons = view.describe_peers(client, "answer", &peers, &cause);
        let name = view.name(client);
        if reasons.is_empty() {
            reasons
                .push(Reason::new(format!("{name} has not sent the request to anyone yet."), ""));
        }
        let slots = 0..view.kernel.node(client).timers.len();
        if let Some(due_us) = slots.filter_map(|slot| view.due_us(client, slot)).min() {
            let due = view.time_until(due_us);
            reasons.push(Reason::new(format!("{name}'s next timer fires {due}."), ""));
        }
        reasons
    }

    /// Why the client itself is not working on the operation, if that is so.
    pub fn why_not_started(&self) -> Option<String> {
        let (view, client) = (self.view, self.id.client);
        let (name, index) = (view.name(client), view.history.index_of(self.id));
        let is_it = |input: &Input| match input {
            Input::Request { place, .. } => Some(*place as usize) == index,
            _ => false,
        };
        if !self.outboxes.has_process(client) || view.is_down(client) {
            Some(format!("{name} is down, so it cannot receive an answer."))
        } else if !view.is_running(client) {
            Some(format!("{name} is paused."))
        } else if view.kernel.node(client).inbox.iter().any(is_it) {
            Some(format!("{name} is busy and has not started this operation yet."))
        } else {
            None
        }
    }

    /// The index of the event from which the client's messages are about this operation: its
    /// invocation, or the end of the client's previous operation if that came later.
    fn start(&self) -> usize {
        let index = self.view.history.index_of(self.id);
        let starts = |event: &TraceEvent| match event.what {
            TraceEventKind::Request => Some(event.a as usize) == index,
            TraceEventKind::Answer | TraceEventKind::GiveUp => event.node == self.id.client,
            _ => false,
        };
        self.view.trace.iter().rposition(starts).unwrap_or(0)
    }

    /// For each node that the client has sent something to since the start, their last messages.
    fn last_messages(&self) -> Vec<Option<LastMessages>> {
        let (client, start) = (self.id.client, self.start());
        let events = &self.view.trace[start..];
        let mut last = alloc::vec![None::<LastMessages>; self.view.kernel.nodes.len()];
        // Whether each event is a request, or was caused by one.
        let mut follows_request = alloc::vec![false; events.len()];
        for (offset, event) in events.iter().enumerate() {
            let id = (start + offset) as EventId;
            let is_send = event.what == TraceEventKind::Send;
            let is_request = is_send && event.node == client;
            let cause = (event.cause as usize).checked_sub(start);
            follows_request[offset] =
                is_request || cause.is_some_and(|cause| follows_request.get(cause) == Some(&true));
            if is_request && event.peer != client {
                last[event.peer.index()].get_or_insert_default().request = id;
            } else if is_send
                && event.peer == client
                && follows_request[offset]
                && let Some(last) = &mut last[event.node.index()]
            {
                last.reply = Some(id);
            }
        }
        last
    }

    fn cause(&self, peer: NodeId, last: LastMessages) -> NoReply {
        let (view, client) = (self.view, self.id.client);
        let request = view.follow(last.request, peer);
        let mut reply = last.reply.and_then(|reply| view.follow(reply, client).err());
        if reply.is_none_or(|location| location >= Location::Lost) {
            reply = self.outboxes.unsent(peer, client).or(reply);
        }
        if let Some(cause) = view.diagnose((client, peer), request.err(), reply) {
            return cause;
        }
        let Ok(handled) = request else { return NoReply::Nothing };
        let boots = |event: &TraceEvent| event.what == TraceEventKind::Boot && event.node == peer;
        if last.reply.is_some_and(|reply| reply > last.request) {
            NoReply::Answered
        } else if view.trace[handled as usize..].iter().any(boots) {
            NoReply::Forgot
        } else {
            NoReply::Has
        }
    }
}

fn describe_reply(me: &str, word: &str, names: &str, many: bool, location: Location) -> String {
    match location {
        Location::Inbox if many => {
            format!("The {word}s from {names} have arrived, but {me} is busy.")
        }
        Location::Inbox => format!("The {word} from {names} has arrived, but {me} is busy."),
        Location::Link if many => format!("The {word}s from {names} are on their way."),
        Location::Link => format!("The {word} from {names} is on its way."),
        Location::Held if many => format!("The {word}s from {names} are held up in the network."),
        Location::Held => format!("The {word} from {names} is held up in the network."),
        Location::Sender if many => format!("{names} are still preparing their {word}s."),
        Location::Sender => format!("{names} is still preparing its {word}."),
        Location::Disk if many => {
            format!("{names} must sync their disks before sending their {word}s.")
        }
        Location::Disk => format!("{names} must sync its disk before sending its {word}."),
        Location::Lost if many => format!("The {word}s from {names} were lost in the network."),
        Location::Lost => format!("The {word} from {names} was lost in the network."),
        Location::Gone => format!("{me} went down before it could handle the {word} from {names}."),
    }
}

fn describe_request(me: &str, names: &str, many: bool, location: Location) -> String {
    match location {
        Location::Inbox if many => format!("{me}'s requests have reached {names}, which are busy."),
        Location::Inbox => format!("{me}'s request has reached {names}, which is busy."),
        Location::Link if many => format!("{me}'s requests to {names} are on their way."),
        Location::Link => format!("{me}'s request to {names} is on its way."),
        Location::Held if many => format!("{me}'s requests to {names} are held up in the network."),
        Location::Held => format!("{me}'s request to {names} is held up in the network."),
        Location::Sender => format!("{me} is still preparing its request to {names}."),
        Location::Disk if many => {
            format!("{me} must sync its disk before sending its requests to {names}.")
        }
        Location::Disk => format!("{me} must sync its disk before sending its request to {names}."),
        Location::Lost if many => format!("{me}'s requests to {names} were lost in the network."),
        Location::Lost => format!("{me}'s request to {names} was lost in the network."),
        Location::Gone => format!("{me}'s request reached {names} but was lost in a crash."),
    }
}
