//! Chooses the request to show, and gathers its messages and each replica's votes.

use super::super::declare::Rule;
use super::super::message::{Kind, Message};
use super::history::{self, Entry, Voters, entries, request_key};
use super::lanes::{Hop, Stage, add_due, hops};
use super::{View, label, replica};
use crate::kit::*;
use happens_before_sim::world::Operation;

/// The request that is shown is among this many of the latest.
const OPERATIONS_MAX: usize = 40;

/// A replica's votes in one phase, and whether they are a quorum.
#[derive(Clone, Copy, Default)]
pub struct Votes {
    pub voters: Voters,
    pub is_complete: bool,
}

/// How far one replica has come.
pub struct Progress {
    pub id: NodeId,
    /// The request that it has accepted, or else the one that it has been sent.
    pub request: Option<String>,
    pub has_accepted: bool,
    pub has_rejected: bool,
    pub prepares: Votes,
    pub commits: Votes,
}

/// One sequence number in one view, with the messages of its five phases.
pub struct Round<'a> {
    pub view: &'a View<'a>,
    pub operation: Option<&'a Operation>,
    /// The view, which is also the colour.
    pub number: u64,
    /// It is 0 until the primary has given the request one.
    pub sequence: u64,
    pub replicas: Vec<Progress>,
    pub requests: Vec<Hop>,
    pub pre_prepares: Vec<Hop>,
    pub prepares: Vec<Hop>,
    pub commits: Vec<Hop>,
    pub replies: Vec<Hop>,
}

/// The oldest request that is still open, or else the one that was answered last.
fn operation<'a>(view: &'a View) -> Option<&'a Operation> {
    let latest = || view.operations().iter().rev().take(OPERATIONS_MAX);
    let open = latest().filter(|it| it.returned_us.is_none() && !it.given_up);
    open.filter(|it| view.has_started(it.id)).last().or(latest().max_by_key(|it| it.returned_us))
}

impl<'a> Round<'a> {
    pub fn new(view: &'a View, past: &Past) -> Round<'a> {
        let (operation, servers) = (operation(view), view.servers().collect::<Vec<_>>());
        let id = operation.map(|operation| operation.id);
        let proposals = entries(past, history::PROPOSED, history::SHARED);
        let proposal = proposals.iter().rfind(|it| Some(it.detail) == id.map(request_key));
        let active =
            servers.iter().filter_map(|&id| replica(view, id)).filter(|it| it.log.is_active);
        let current = active.map(|it| it.log.view).max().unwrap_or(1);
        let (number, sequence) = proposal.map_or((current, 0), |it| (it.view, it.number));

        let of_round =
            |kind| hops(view, past, kind, &servers, &|_, v, n| (v, n) == (number, sequence));
        let is_request = |client, number| id == Some(RequestId { client, number });
        let client: Vec<NodeId> = id.iter().map(|id| id.client).collect();
        let mut round = Round {
            view,
            operation,
            number,
            sequence,
            replicas: Vec::new(),
            requests: hops(view, past, Kind::Request, &servers, &|from, _, n| is_request(from, n)),
            pre_prepares: of_round(Kind::PrePrepare),
            prepares: of_round(Kind::Prepare),
            commits: of_round(Kind::Commit),
            replies: hops(view, past, Kind::Reply, &client, &|_, _, n| is_request(client[0], n)),
        };
        if let Some(proposal) = proposal {
            let primary = view.config().primary(number);
            add_due(&mut round.pre_prepares, view, Kind::PrePrepare, primary, &proposal.text);
        }
        round.add_claims();
        round.replicas = servers.iter().map(|&id| round.progress(past, id)).collect();
        round.add_due_votes();
        round
    }

    /// Adds what the traitors have said, but still waits for their disks.
    fn add_claims(&mut self) {
        let request = self.operation.map(|operation| operation.id);
        for (from, to, message) in &self.view.checker().claims {
            let hops = match message {
                Message::PrePrepare(it)
                    if (it.view, it.sequence) == (self.number, self.sequence) =>
                {
                    &mut self.pre_prepares
                }
                Message::Reply { id, .. } if Some(*id) == request => &mut self.replies,
                _ => continue,
            };
            let is_new = hops.iter().all(|hop| (hop.from, hop.to) != (*from, *to));
            if let Some(label) = label(message).filter(|_| is_new && self.view.is_running(*from)) {
                hops.push(Hop::due(self.view, Kind::of(message), (*from, *to), &label.text));
            }
        }
    }

    fn add_due_votes(&mut self) {
        let (view, config) = (self.view, self.view.config());
        for it in &self.replicas {
            if it.has_accepted && it.id != config.primary(self.number) {
                add_due(&mut self.prepares, view, Kind::Prepare, it.id, "");
            }
            if it.prepares.is_complete && config.rules.is_on(Rule::CommitPhase) {
                add_due(&mut self.commits, view, Kind::Commit, it.id, "");
            }
        }
    }

    fn progress(&self, past: &Past, id: NodeId) -> Progress {
        let is_own = |it: &Entry| (it.view, it.number) == (self.number, self.sequence);
        let find = |track| entries(past, track, id).into_iter().find(is_own);
        let votes = |track, kind| match find(track) {
            Some(entry) => Votes { voters: Voters(entry.detail), is_complete: true },
            None => {
                let replica = replica(self.view, id).filter(|it| it.log.view == self.number);
                let voters = replica.and_then(|it| history::voters(it, kind, self.sequence));
                Votes { voters: voters.unwrap_or_default(), is_complete: false }
            }
        };
        let accepted = find(history::ACCEPTED).map(|entry| entry.text);
        let sent = self.pre_prepares.iter().find(|hop| hop.to == id && hop.stage != Stage::Lost);
        Progress {
            id,
            has_accepted: accepted.is_some(),
            has_rejected: accepted.is_none() && sent.is_some() && find(history::REJECTED).is_some(),
            request: accepted.or(sent.map(|hop| hop.text.clone())),
            prepares: votes(history::PREPARED, Kind::Prepare),
            commits: votes(history::COMMITTED, Kind::Commit),
        }
    }
}
