//! Shared "Why not?" answers for a stock client that has no reply. They cover the client and its
//! links; each protocol adds what its servers are doing with the operation.

use crate::kit::client::{Client, Served};
use crate::process::{NodeId, RequestId};
use crate::world::{Exchange, NoReply, Protocol, Reason, WorldView};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Explains that no server can reach a quorum, by naming the largest connected group and why the
/// others are unreachable. `what` states the requirement, as in "A leader needs promises of 3
/// servers".
pub fn too_few<P: Protocol>(view: &WorldView<P>, what: &str, source: &'static str) -> Vec<Reason> {
    let group = |id: NodeId| view.servers().filter(move |&other| view.reaches(id, other));
    let runs = view.servers().filter(|&id| view.is_running(id));
    // Among groups of equal size, prefer that of the lowest-numbered server.
    let Some(id) = runs.max_by_key(|&id| (group(id).count(), core::cmp::Reverse(id))) else {
        return alloc::vec![Reason::new("No server is running.".into(), "")];
    };
    let reached = view.list(group(id));
    let group = "the largest group of running servers that can reach each other";
    let sentence = format!("{what}, but {group} is {reached}.");
    let mut because = alloc::vec![Reason::new(sentence, source)];
    let hindered = view.servers().filter_map(|other| view.why_unreachable(id, other));
    because.extend(hindered.map(|hindrance| Reason::unreachable(&hindrance)));
    because
}

/// Explains that no server has tried to become leader yet, and names the next to time out.
pub fn timers<P: Protocol>(
    view: &WorldView<P>,
    servers: impl Iterator<Item = NodeId>,
    timer: <P::Process as crate::process::Process>::Timer,
    what: &str,
    source: &'static str,
) -> Vec<Reason> {
    let due = servers.filter_map(|id| Some((view.due_us(id, timer)?, id)));
    let Some((_, id)) = due.min_by_key(|(due_us, id)| (*due_us, id.0)) else {
        return alloc::vec![Reason::new(
            format!("{what}, and no server has a timer running for it."),
            source
        )];
    };
    let (name, due) = (view.name(id), view.due_in(id, timer));
    let sentence = format!("{what}: {name} will time out first, {due}.");
    alloc::vec![Reason::new(sentence, source)]
}

/// Explains that the operation is complete, but its reply has not reached the client.
pub fn answer_is_lost<P: Protocol<Process: Served>>(
    view: &WorldView<P>,
    client: &Client<P::Process>,
    id: RequestId,
    done_by: NodeId,
    reply: u8,
) -> Vec<Reason> {
    let (name, server) = (view.name(id.client), view.name(done_by));
    let answers = |s| Some((view.name(s), view.in_transit_for(id, s, id.client, &[reply])?));
    let sentence = match view.servers().find_map(answers) {
        Some((from, coming)) => format!("The operation is done, and {from}'s answer is {coming}."),
        None => {
            let asks = again(view, client, id);
            format!(
                "{server} has completed the operation, but its answer did not reach {name}; \
                 {asks}."
            )
        }
    };
    alloc::vec![Reason::new(sentence, "")]
}

/// Describes the client's next retry, as in "c1 will retry with n2 in 40 ms".
fn again<P: Protocol<Process: Served>>(
    view: &WorldView<P>,
    client: &Client<P::Process>,
    id: RequestId,
) -> String {
    let due = view.due_in(id.client, <P::Process as Served>::RETRY);
    let whom =
        if client.is_sticky() { view.name(client.target()) } else { "the next server".into() };
    format!("{} will retry with {whom} {due}", view.name(id.client))
}

/// A client's request that has not reached the server that could execute it.
pub struct Asking {
    /// The operation.
    pub id: RequestId,
    /// The server that could execute it.
    pub leads: NodeId,
    /// The message kind of a request.
    pub ask: u8,
    /// The message kind of a reply.
    pub reply: u8,
    /// The message kind of a redirect to another server.
    pub elsewhere: Option<u8>,
}

impl Asking {
    /// Explains which server the client is trying, and why it has no reply yet.
    pub fn why<P: Protocol<Process: Served>>(
        &self,
        view: &WorldView<P>,
        client: &Client<P::Process>,
    ) -> Vec<Reason> {
        let (me, asked) = (self.id.client, client.target());
        let (name, target, leads) = (view.name(me), view.name(asked), view.name(self.leads));
        let about = |from, to, kinds: &[u8]| view.in_transit_for(self.id, from, to, kinds);
        let under_way = view.servers().find_map(|s| Some((s, about(me, s, &[self.ask])?)));
        let answering = |kind| view.servers().find_map(|s| Some((s, about(s, me, &[kind])?)));
        let elsewhere = if asked == self.leads {
            String::new()
        } else {
            format!(", but {leads} is the leader")
        };
        let sentence = if let Some((from, coming)) = answering(self.reply) {
            format!("{}'s answer is {coming}.", view.name(from))
        } else if let Some(hindrance) = view.why_unreachable(me, asked) {
            format!("{name} is trying {target}, but {hindrance}; {}.", again(view, client, self.id))
        } else if let Some((to, coming)) = under_way {
            let to_name = view.name(to);
            let but = if to == self.leads { "" } else { &elsewhere };
            format!("{name}'s request is {coming} to {to_name}{but}.")
        } else if let Some((from, coming)) = self.elsewhere.and_then(answering) {
            format!(
                "{} is redirecting {name} to another server, and the redirect is {coming}.",
                view.name(from)
            )
        } else if asked == self.leads {
            let asks = again(view, client, self.id);
            format!("{target} does not have {name}'s request, and none is on its way; {asks}.")
        } else {
            format!("{name} is trying {target}{elsewhere}; {}.", again(view, client, self.id))
        };
        alloc::vec![Reason::new(sentence, "")]
    }
}

/// A node that has sent a request to several others, and is waiting for a quorum of replies.
pub struct Asked<'a> {
    /// The start of the explanation, such as "c1 has sent its read to the replicas".
    pub what: &'a str,
    /// How many usable replies have arrived.
    pub have: usize,
    /// How many are needed.
    pub need: usize,
    /// The nodes that have not replied.
    pub silent: &'a [NodeId],
    /// The citation for the quorum rule.
    pub source: &'static str,
}

impl Asked<'_> {
    /// Explains how many replies are missing, whether a quorum is still possible, and why each
    /// silent node has not replied. `sure` counts further replies that do not depend on the silent
    /// nodes: the node's own, refusals that have arrived, and replies from substitutes.
    pub fn why<P: Protocol>(
        &self,
        view: &WorldView<P>,
        exchange: &Exchange<P>,
        sure: usize,
    ) -> Vec<Reason> {
        let Asked { what, have, need, silent, source } = *self;
        let sentence = format!("{what}, and has {have} of the {need} answers that it needs.");
        let mut because = alloc::vec![Reason::new(sentence, source)];
        let can_come =
            |other: &&NodeId| !matches!(view.why_no_reply(**other, exchange), NoReply::Hindered(_));
        if have + sure + silent.iter().filter(can_come).count() < need {
            let sentence =
                "It cannot get that many while these nodes and links stay as they are.".into();
            because.push(Reason::new(sentence, source));
        }
        because.extend(view.why_no_replies(silent, exchange));
        because
    }
}
