//! Why there is no leader: no majority is in reach, an election is under way or was lost, or all
//! still wait for their election timers.

use super::{View, has_majority, leader, of_each, running, server};
use crate::process::{NodeId, Wire};
use crate::raft::message::Message;
use crate::raft::server::Role;
use crate::raft::{Event, Kind, ReadMode, Rule, Server, Timer};
use crate::world::{Location, Reason, Transit};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// "Updated on stable storage before responding to RPCs".
const DISK: &str = "Raft figure 2";
const PRE_VOTE: &str = "Raft dissertation §9.6";
const VOTES: [u8; 2] = [Kind::VoteGranted.index(), Kind::VoteRefused.index()];
const PRE_VOTES: [u8; 2] = [Kind::PreVoteGranted.index(), Kind::PreVoteRefused.index()];

/// Nothing if somebody leads and can commit.
pub fn why_none(view: &View) -> Vec<Reason> {
    if leader(view).is_some() {
        return Vec::new();
    }
    let able = running(view).filter(|(id, server)| {
        server.configuration().votes(*id) && has_majority(view, *id, server)
    });
    let able: Vec<(NodeId, &Server)> = able.collect();
    let mut because = if able.is_empty() { no_majority(view) } else { elections(view, &able) };
    because.extend(helpless(view));
    because
}

/// Leaders that can commit nothing.
fn helpless(view: &View) -> Vec<Reason> {
    let leads = |id: &NodeId| server(view, *id).is_some_and(Server::leads);
    let stands = view.servers().filter(leads).filter_map(|id| {
        let (name, term) = (view.name(id), server(view, id)?.current_term);
        let why = if view.is_running(id) { "cannot reach a majority" } else { "is paused" };
        let sentence = format!("{name} still leads term {term}, but {why}.");
        Some(Reason::new(sentence, ""))
    });
    stands.collect()
}

/// No server that runs reaches a majority: the largest group, and what keeps the others out.
fn no_majority(view: &View) -> Vec<Reason> {
    let group = |id: NodeId| view.servers().filter(move |&other| view.reaches(id, other));
    let size = |(id, server): &(NodeId, &Server)| {
        group(*id).filter(|&other| server.configuration().votes(other)).count()
    };
    // Around a server that votes, if one runs: others may reach servers that do not reach each
    // other. Of groups of one size that of the first server.
    let votes = |(id, server): &(NodeId, &Server)| server.configuration().votes(*id);
    let largest =
        running(view).max_by_key(|one| (votes(one), size(one), core::cmp::Reverse(one.0)));
    let Some((id, of)) = largest else {
        let sentence = "No server is running.".into();
        return alloc::vec![Reason::new(sentence, "")];
    };
    let configuration = of.configuration();
    let need = of_each(of).unwrap_or_else(|| {
        let voters = configuration.voting();
        format!("{} of {voters} servers", of.quorum(voters))
    });
    let reached = view.list(group(id).filter(|&other| configuration.votes(other)));
    let but = if reached.is_empty() {
        "but no voting member is running".into()
    } else {
        format!("but the largest group of servers that run and reach each other is {reached}")
    };
    let sentence = format!("A leader needs the votes of {need}, {but}.");
    let mut because = alloc::vec![Reason::new(sentence, "Raft §5.2")];
    let everyone = configuration.everyone();
    let lacking = everyone.iter().filter(|&&other| configuration.votes(other));
    because.extend(lacking.filter_map(|&other| {
        let hindrance = view.why_unreachable(id, other)?;
        Some(Reason::unreachable(&hindrance))
    }));
    because
}

/// A majority is in reach: how the elections stand.
fn elections(view: &View, able: &[(NodeId, &Server)]) -> Vec<Reason> {
    let term = able.iter().map(|(_, server)| server.current_term).max().unwrap_or(0);
    let mut because = Vec::new();
    let mut open = false;
    for &(id, server) in able.iter().filter(|(_, server)| server.current_term == term) {
        match &server.role {
            Role::Candidate { said, .. } => {
                let asked = Asked { view, id, server, said, pre: false };
                open |= asked.can_win();
                because.extend(asked.stands());
            }
            Role::PreCandidate { said } => {
                let asked = Asked { view, id, server, said, pre: true };
                open |= asked.can_win();
                because.extend(asked.stands());
            }
            Role::Follower | Role::Leader(_) => {}
        }
    }
    if !open {
        let lost = if because.is_empty() { lost_election(view, able, term) } else { Vec::new() };
        because.extend(lost);
        because.extend(waits(view, able, term, because.is_empty()));
    }
    because
}

/// A candidate of this term that is none any more: who voted for whom.
fn lost_election(view: &View, able: &[(NodeId, &Server)], term: u64) -> Vec<Reason> {
    // A term that had a leader was won.
    if able.iter().any(|(_, server)| server.current_term == term && server.leader.is_some()) {
        return Vec::new();
    }
    let of_term = || running(view).filter(|(_, server)| server.current_term == term);
    let candidates: Vec<NodeId> =
        of_term().filter(|(id, server)| server.voted_for == Some(*id)).map(|(id, _)| id).collect();
    let Some((&first, _)) = candidates.split_first() else { return Vec::new() };
    let shares: Vec<String> = candidates
        .iter()
        .map(|&candidate| {
            let votes = of_term().filter(|(_, server)| server.voted_for == Some(candidate));
            format!("{} voted for {}", view.list(votes.map(|(id, _)| id)), view.name(candidate))
        })
        .collect();
    let sentence = format!("Nobody won term {term}: {}.", shares.join("; "));
    let mut because = alloc::vec![Reason::new(sentence, "Raft §5.2")];
    if let Some(first) = server(view, first) {
        let none = of_term().filter(|(_, server)| server.voted_for.is_none());
        because.extend(none.filter_map(|(id, voter)| shorter(view, (id, voter), first)));
    }
    because
}

/// Nobody asks any more, or yet: whose timer runs out next.
fn waits(view: &View, able: &[(NodeId, &Server)], term: u64, first: bool) -> Vec<Reason> {
    let mut because = Vec::new();
    // Heartbeats wind up the timer of who still hears a leader.
    let hears = |id: NodeId, server: &Server| {
        server.leader.is_some_and(|leader| view.why_unreachable(id, leader).is_none())
    };
    let next = able
        .iter()
        .filter_map(|(id, server)| {
            Some((hears(*id, server), view.due_us(*id, Timer::Election)?, *id))
        })
        .min_by_key(|(hears, due_us, id)| (*hears, *due_us, id.0));
    if first {
        let sentence = match next {
            Some(_) => {
                "No server is asking for votes, because no election timeout has expired yet."
            }
            None => "No server is asking for votes, and no election timer is running.",
        };
        because.push(Reason::new(sentence.into(), "Raft §5.2"));
    }
    if let Some((_, _, id)) = next {
        let due = view.due_in(id, Timer::Election);
        let sentence = format!("{} will time out next, {due}.", view.name(id));
        because.push(Reason::new(sentence, "Raft §5.2"));
    }
    let follows = able.iter().filter(|(_, server)| server.current_term == term);
    let cut_off: Vec<(NodeId, (NodeId, String))> = follows
        .filter_map(|(id, server)| Some((*id, server.leader?)))
        .filter_map(|(id, leader)| Some((id, (leader, view.why_unreachable(id, leader)?))))
        .collect();
    because.extend(Reason::grouped(&cut_off, |(leader, hindrance), who| {
        let follow = if who.len() == 1 { "follows" } else { "follow" };
        let (who, leader) = (view.list(who), view.name(*leader));
        Reason::new(format!("{who} still {follow} {leader}, but {hindrance}."), "")
    }));
    because
}

/// The voter's log is more up to date than the candidate's.
fn shorter(view: &View, voter: (NodeId, &Server), candidate: &Server) -> Option<Reason> {
    let (id, voter) = voter;
    let end = |server: &Server| (server.log.last_term(), server.log.last_index());
    let ((own_term, own_index), (term, index)) = (end(voter), end(candidate));
    let behind = if voter.config.rules.is_on(Rule::LastTermFirst) {
        (term, index) < (own_term, own_index)
    } else {
        index < own_index
    };
    if !voter.config.rules.is_on(Rule::UpToDate) || !behind {
        return None;
    }
    let sentence = format!(
        "{} refuses to vote: its log ends at index {own_index} in term {own_term}, and the \
         candidate's at index {index} in term {term}.",
        view.name(id)
    );
    Some(Reason::new(sentence, "Raft §5.4.1"))
}

/// A server that asks for votes, or whether it would get them.
struct Asked<'a> {
    view: &'a View<'a>,
    id: NodeId,
    server: &'a Server,
    said: &'a [Option<bool>],
    pre: bool,
}

impl Asked<'_> {
    fn said(&self, voter: NodeId) -> Option<bool> {
        self.said.get(voter.index()).copied().flatten()
    }

    /// Whether those that have not refused and whose answers can come are a majority.
    fn can_win(&self) -> bool {
        self.server.has_quorum(|voter| match self.said(voter) {
            Some(answer) => answer,
            None => self.silence(voter).is_some_and(|silence| silence.ends()),
        })
    }

    /// How it stands, then those that have not said yes, those together that do not for one
    /// reason.
    fn stands(&self) -> Vec<Reason> {
        let Asked { view, id, server, .. } = self;
        let configuration = server.configuration();
        let everyone = configuration.everyone();
        let voters = || everyone.iter().copied().filter(|&voter| configuration.votes(voter));
        let have = voters().filter(|&voter| self.said(voter) == Some(true)).count();
        let need = server.quorum(configuration.voting());
        let (name, term) = (view.name(*id), server.current_term);
        let (have, each) = match of_each(server) {
            None => (format!("{have} of the {need} that it needs"), String::new()),
            Some(each) => (format!("{have}"), format!("; it needs {each}")),
        };
        let (sentence, source) = if self.pre {
            let term = term + 1;
            let asks = format!("{name} asks for pre-votes for term {term}");
            (format!("{asks} and has {have}{each}."), PRE_VOTE)
        } else {
            let asks = format!("{name} asks for votes in term {term}");
            (format!("{asks} and has {have}{each}."), "Raft §5.2")
        };
        let mut because = alloc::vec![Reason::new(sentence, source)];
        let refused = voters().filter(|&voter| self.said(voter) == Some(false));
        because.extend(refused.map(|voter| self.refusal(voter)));
        let silent: Vec<(NodeId, Silence)> = voters()
            .filter(|&voter| self.said(voter).is_none())
            .filter_map(|voter| Some((voter, self.silence(voter)?)))
            .collect();
        because
            .extend(Reason::grouped(&silent, |silence, voters| self.of_silence(silence, voters)));
        because
    }

    fn of_silence(&self, silence: &Silence, voters: Vec<NodeId>) -> Reason {
        let Asked { view, id, .. } = self;
        let (me, many) = (view.name(*id), voters.len() > 1);
        let names = view.list(voters);
        let (sentence, source) = match silence {
            Silence::OwnDisk => (format!("{me}'s vote for itself is not on its disk yet."), DISK),
            Silence::NotSent => {
                (format!("{names} will be asked when {me}'s own vote is on its disk."), DISK)
            }
            Silence::Asking => (format!("{me} has not sent its request to {names} yet."), ""),
            Silence::Answering if many => (format!("{names} have not sent their answers yet."), ""),
            Silence::Answering => (format!("{names} has not sent its answer yet."), ""),
            Silence::Asked if many => (format!("The requests to {names} are on their way."), ""),
            Silence::Asked => (format!("The request to {names} is on its way."), ""),
            Silence::Answers if many => (format!("The answers from {names} are on their way."), ""),
            Silence::Answers => (format!("The answer from {names} is on its way."), ""),
            Silence::Disk if many => {
                (format!("{names} will answer once their disks have synced."), DISK)
            }
            Silence::Disk => (format!("{names} will answer once its disk has synced."), DISK),
            Silence::Ignored => {
                let lease = self.server.config.reads == ReadMode::Lease;
                let since =
                    if lease { "heard from a leader or restarted" } else { "heard from a leader" };
                let sentence = format!(
                    "{names} ignored the request, because {} had {since} within the last election \
                     timeout.",
                    if many { "they" } else { "it" }
                );
                (sentence, "Raft dissertation §4.2.3")
            }
            Silence::Hindered(hindrance) => return Reason::unreachable(hindrance),
            Silence::Lost((_, what)) if many => {
                (format!("The {what} {names} were lost on their way."), "")
            }
            Silence::Lost((what, _)) => (format!("The {what} {names} was lost on its way."), ""),
        };
        Reason::new(sentence, source)
    }

    /// Why a voter has said no: what it rests on lasts as long as the term.
    fn refusal(&self, id: NodeId) -> Reason {
        let Asked { view, server: candidate, .. } = self;
        let name = view.name(id);
        let refused = |why: String, source| Reason::new(format!("{name} refused: {why}."), source);
        let Some(voter) = server(view, id) else {
            return Reason::new(format!("{name} refused, and is down now."), "");
        };
        let term = candidate.current_term + u64::from(self.pre);
        if voter.current_term > term {
            return refused(format!("it is in term {}", voter.current_term), "Raft §5.1");
        }
        let other = voter.voted_for.filter(|&other| other != self.id);
        if voter.current_term == term
            && let Some(other) = other
        {
            let other = view.name(other);
            return refused(format!("it has voted for {other} in term {term}"), "Raft §5.2");
        }
        if let Some(behind) = shorter(view, (id, voter), candidate) {
            return behind;
        }
        if self.pre && voter.leads() {
            return refused(format!("it leads term {}", voter.current_term), PRE_VOTE);
        }
        if self.pre {
            return refused("it had recently heard from a leader".into(), PRE_VOTE);
        }
        Reason::new(format!("{name} refused."), "Raft §5.2")
    }

    /// Why a voter has not answered.
    fn silence(&self, id: NodeId) -> Option<Silence> {
        let Asked { view, server: candidate, .. } = self;
        let sent = self.pre || candidate.state_write <= view.durable(self.id);
        if id == self.id {
            return Some(Silence::OwnDisk);
        }
        let (ask, answers) = match self.pre {
            true => (Kind::PreVoteRequest.index(), PRE_VOTES),
            false => (Kind::VoteRequest.index(), VOTES),
        };
        let is_at = |place, from, to, kinds: &[u8]| {
            let is = |message: &Message| kinds.contains(&message.kind());
            view.locate(from, to, &is) == Some(place)
        };
        if let Some(coming) = view.in_transit(id, self.id, &answers) {
            let busy = coming == Transit::Unsent;
            return Some(if busy { Silence::Answering } else { Silence::Answers });
        }
        if let Some(hindrance) = view.why_unreachable(self.id, id) {
            return Some(Silence::Hindered(hindrance));
        }
        // What waited for a disk leaves when a busy node comes to hear that it is done.
        let waits = |from, to, kinds: &[u8]| is_at(Location::Disk, from, to, kinds);
        if !sent || waits(self.id, id, &[ask]) {
            return Some(Silence::NotSent);
        }
        if let Some(coming) = view.in_transit(self.id, id, &[ask]) {
            let busy = coming == Transit::Unsent;
            return Some(if busy { Silence::Asking } else { Silence::Asked });
        }
        let voter = server(view, id)?;
        if waits(id, self.id, &answers) {
            return Some(Silence::Disk);
        }
        if self.pre {
            return Some(Silence::Lost((
                "request to or answer from",
                "requests to or answers from",
            )));
        }
        if view.has_responded((id, Event::Ignore.index()), (self.id, Event::Election.index())) {
            return Some(Silence::Ignored);
        }
        if voter.current_term < candidate.current_term {
            return Some(Silence::Lost(("request to", "requests to")));
        }
        let granted =
            voter.current_term == candidate.current_term && voter.voted_for == Some(self.id);
        let answer =
            if granted { ("vote from", "votes from") } else { ("refusal from", "refusals from") };
        Some(Silence::Lost(answer))
    }
}

/// Why a voter has not answered.
#[derive(PartialEq)]
enum Silence {
    /// The candidate's own vote is not on its disk.
    OwnDisk,
    /// Nor is what the question says, so that it has not left.
    NotSent,
    /// The candidate is slow, and the question has not left.
    Asking,
    /// The voter is slow, and the answer has not left.
    Answering,
    /// The question is on its way.
    Asked,
    /// The answer is.
    Answers,
    /// The voter's term or vote is not on its disk.
    Disk,
    /// The voter keeps its vote for its leader's sake, and does not answer.
    Ignored,
    /// The two cannot speak to each other.
    Hindered(String),
    /// One of the two messages was lost: which, of one voter and of several.
    Lost((&'static str, &'static str)),
}

impl Silence {
    /// Whether an answer comes if nothing else happens.
    fn ends(&self) -> bool {
        !matches!(self, Silence::Ignored | Silence::Hindered(_) | Silence::Lost(_))
    }
}
