//! Explains why there is no leader: no majority is reachable, an election is in progress or was
//! lost, or no election timer has expired yet.

use super::{View, has_majority, joint_requirement, leader, running, server};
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

/// The reasons why there is no leader, or none if a leader can commit.
pub fn why_none(view: &View) -> Vec<Reason> {
    if leader(view).is_some() {
        return Vec::new();
    }
    let eligible = running(view).filter(|(id, server)| {
        server.configuration().votes(*id) && has_majority(view, *id, server)
    });
    let eligible: Vec<(NodeId, &Server)> = eligible.collect();
    let mut because =
        if eligible.is_empty() { no_majority(view) } else { elections(view, &eligible) };
    because.extend(stranded_leaders(view));
    because
}

/// Describes the leaders that cannot commit, because they are paused or cut off.
fn stranded_leaders(view: &View) -> Vec<Reason> {
    let leads = |id: &NodeId| server(view, *id).is_some_and(Server::leads);
    let reasons = view.servers().filter(leads).filter_map(|id| {
        let (name, term) = (view.name(id), server(view, id)?.current_term);
        let why = if view.is_running(id) { "cannot reach a majority" } else { "is paused" };
        let sentence = format!("{name} still leads term {term}, but {why}.");
        Some(Reason::new(sentence, ""))
    });
    reasons.collect()
}

/// When no running server can reach a majority, describes the largest connected group and why the
/// other voters are not in it.
fn no_majority(view: &View) -> Vec<Reason> {
    let group = |id: NodeId| view.servers().filter(move |&other| view.reaches(id, other));
    let size = |(id, server): &(NodeId, &Server)| {
        group(*id).filter(|&other| server.configuration().votes(other)).count()
    };
    // Centre the group on a voter if one is running, because a non-voter may reach voters that
    // cannot reach each other. Ties go to the lowest server.
    let votes = |(id, server): &(NodeId, &Server)| server.configuration().votes(*id);
    let largest =
        running(view).max_by_key(|one| (votes(one), size(one), core::cmp::Reverse(one.0)));
    let Some((id, of)) = largest else {
        let sentence = "No server is running.".into();
        return alloc::vec![Reason::new(sentence, "")];
    };
    let configuration = of.configuration();
    let need = joint_requirement(of).unwrap_or_else(|| {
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
        let cause = view.why_unreachable(id, other)?;
        Some(Reason::unreachable(&cause))
    }));
    because
}

/// Describes the state of the elections when a majority is reachable.
fn elections(view: &View, eligible: &[(NodeId, &Server)]) -> Vec<Reason> {
    let term = eligible.iter().map(|(_, server)| server.current_term).max().unwrap_or(0);
    let mut because = Vec::new();
    let mut open = false;
    for &(id, server) in eligible.iter().filter(|(_, server)| server.current_term == term) {
        match &server.role {
            Role::Candidate { said: responses, .. } => {
                let asked = Campaign { view, id, server, responses, pre: false };
                open |= asked.can_win();
                because.extend(asked.describe());
            }
            Role::PreCandidate { said: responses } => {
                let asked = Campaign { view, id, server, responses, pre: true };
                open |= asked.can_win();
                because.extend(asked.describe());
            }
            Role::Follower | Role::Leader(_) => {}
        }
    }
    if !open {
        let lost =
            if because.is_empty() { lost_election(view, eligible, term) } else { Vec::new() };
        because.extend(lost);
        because.extend(next_timeout(view, eligible, term, because.is_empty()));
    }
    because
}

/// Describes who voted for whom in an election that no candidate won.
fn lost_election(view: &View, eligible: &[(NodeId, &Server)], term: u64) -> Vec<Reason> {
    // If any server knows a leader for this term, the election was won.
    if eligible.iter().any(|(_, server)| server.current_term == term && server.leader.is_some()) {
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
        because
            .extend(none.filter_map(|(id, voter)| refusal_for_stale_log(view, (id, voter), first)));
    }
    because
}

/// When no election can be won at present, says whose election timer expires next.
fn next_timeout(
    view: &View,
    eligible: &[(NodeId, &Server)],
    term: u64,
    first: bool,
) -> Vec<Reason> {
    let mut because = Vec::new();
    // Rank servers that can still reach their leader last, because heartbeats reset their timers.
    let hears = |id: NodeId, server: &Server| {
        server.leader.is_some_and(|leader| view.why_unreachable(id, leader).is_none())
    };
    let next = eligible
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
    let follows = eligible.iter().filter(|(_, server)| server.current_term == term);
    let cut_off: Vec<(NodeId, (NodeId, String))> = follows
        .filter_map(|(id, server)| Some((*id, server.leader?)))
        .filter_map(|(id, leader)| Some((id, (leader, view.why_unreachable(id, leader)?))))
        .collect();
    because.extend(Reason::grouped(&cut_off, |(leader, cause), who| {
        let follow = if who.len() == 1 { "follows" } else { "follow" };
        let (who, leader) = (view.list(who), view.name(*leader));
        Reason::new(format!("{who} still {follow} {leader}, but {cause}."), "")
    }));
    because
}

/// Explains a refusal by a voter whose log is more up to date than the candidate's.
fn refusal_for_stale_log(
    view: &View,
    voter: (NodeId, &Server),
    candidate: &Server,
) -> Option<Reason> {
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

/// A candidate's election or pre-vote.
struct Campaign<'a> {
    view: &'a View<'a>,
    id: NodeId,
    server: &'a Server,
    responses: &'a [Option<bool>],
    pre: bool,
}

impl Campaign<'_> {
    fn response_of(&self, voter: NodeId) -> Option<bool> {
        self.responses.get(voter.index()).copied().flatten()
    }

    /// Whether the votes granted so far and the replies that can still arrive make a majority.
    fn can_win(&self) -> bool {
        self.server.has_quorum(|voter| match self.response_of(voter) {
            Some(answer) => answer,
            None => self.silence(voter).is_some_and(|silence| silence.is_temporary()),
        })
    }

    /// Describes the tally, then each refusal, then the silent voters grouped by reason.
    fn describe(&self) -> Vec<Reason> {
        let Campaign { view, id, server, .. } = self;
        let configuration = server.configuration();
        let everyone = configuration.everyone();
        let voters = || everyone.iter().copied().filter(|&voter| configuration.votes(voter));
        let have = voters().filter(|&voter| self.response_of(voter) == Some(true)).count();
        let need = server.quorum(configuration.voting());
        let (name, term) = (view.name(*id), server.current_term);
        let (have, each) = match joint_requirement(server) {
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
        let refused = voters().filter(|&voter| self.response_of(voter) == Some(false));
        because.extend(refused.map(|voter| self.refusal(voter)));
        let silent: Vec<(NodeId, Silence)> = voters()
            .filter(|&voter| self.response_of(voter).is_none())
            .filter_map(|voter| Some((voter, self.silence(voter)?)))
            .collect();
        because.extend(Reason::grouped(&silent, |silence, voters| {
            self.describe_silence(silence, voters)
        }));
        because
    }

    fn describe_silence(&self, silence: &Silence, voters: Vec<NodeId>) -> Reason {
        let Campaign { view, id, .. } = self;
        let (me, many) = (view.name(*id), voters.len() > 1);
        let names = view.list(voters);
        let (sentence, source) = match silence {
            Silence::OwnDisk => (format!("{me}'s vote for itself is not on its disk yet."), DISK),
            Silence::NotSent => {
                (format!("{names} will be asked when {me}'s own vote is on its disk."), DISK)
            }
            Silence::RequestUnsent => {
                (format!("{me} has not sent its request to {names} yet."), "")
            }
            Silence::ReplyUnsent if many => {
                (format!("{names} have not sent their answers yet."), "")
            }
            Silence::ReplyUnsent => (format!("{names} has not sent its answer yet."), ""),
            Silence::RequestInTransit if many => {
                (format!("The requests to {names} are on their way."), "")
            }
            Silence::RequestInTransit => (format!("The request to {names} is on its way."), ""),
            Silence::ReplyInTransit if many => {
                (format!("The answers from {names} are on their way."), "")
            }
            Silence::ReplyInTransit => (format!("The answer from {names} is on its way."), ""),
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
            Silence::Unreachable(cause) => return Reason::unreachable(cause),
            Silence::Lost((_, what)) if many => {
                (format!("The {what} {names} were lost on their way."), "")
            }
            Silence::Lost((what, _)) => (format!("The {what} {names} was lost on its way."), ""),
        };
        Reason::new(sentence, source)
    }

    /// Explains a voter's refusal from its current state, which keeps the reason for the whole
    /// term.
    fn refusal(&self, id: NodeId) -> Reason {
        let Campaign { view, server: candidate, .. } = self;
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
        if let Some(behind) = refusal_for_stale_log(view, (id, voter), candidate) {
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
        let Campaign { view, server: candidate, .. } = self;
        let sent = self.pre || candidate.state_write <= view.durable(self.id);
        if id == self.id {
            return Some(Silence::OwnDisk);
        }
        let (ask, answers) = match self.pre {
            true => (Kind::PreVoteRequest.index(), PRE_VOTES),
            false => (Kind::VoteRequest.index(), VOTES),
        };
        let is_at = |location, from, to, kinds: &[u8]| {
            let is = |message: &Message| kinds.contains(&message.kind());
            view.locate(from, to, &is) == Some(location)
        };
        if let Some(coming) = view.in_transit(id, self.id, &answers) {
            let busy = coming == Transit::Unsent;
            return Some(if busy { Silence::ReplyUnsent } else { Silence::ReplyInTransit });
        }
        if let Some(cause) = view.why_unreachable(self.id, id) {
            return Some(Silence::Unreachable(cause));
        }
        // A busy node sends a message that waited for a sync only when it handles that sync.
        let waits = |from, to, kinds: &[u8]| is_at(Location::Disk, from, to, kinds);
        if !sent || waits(self.id, id, &[ask]) {
            return Some(Silence::NotSent);
        }
        if let Some(coming) = view.in_transit(self.id, id, &[ask]) {
            let busy = coming == Transit::Unsent;
            return Some(if busy { Silence::RequestUnsent } else { Silence::RequestInTransit });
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
    /// The request is held back until the candidate's term and vote are on its disk.
    NotSent,
    /// The candidate is busy, and has not sent the request yet.
    RequestUnsent,
    /// The voter is busy, and has not sent the reply yet.
    ReplyUnsent,
    /// The request is on its way.
    RequestInTransit,
    /// The reply is on its way.
    ReplyInTransit,
    /// The voter's term or vote is not on its disk.
    Disk,
    /// The voter ignored the request, because it has heard from a leader recently.
    Ignored,
    /// The voter and the candidate cannot reach each other.
    Unreachable(String),
    /// The request or the reply was lost. Holds the singular and plural wording.
    Lost((&'static str, &'static str)),
}

impl Silence {
    /// Whether a reply will arrive if no further fault occurs.
    fn is_temporary(&self) -> bool {
        !matches!(self, Silence::Ignored | Silence::Unreachable(_) | Silence::Lost(_))
    }
}
