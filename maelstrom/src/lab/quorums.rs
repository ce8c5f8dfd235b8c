//! Judges Raft's rules at the moment when they are broken, before any damage is done: a leader needs
//! the votes of a majority, a commit needs its copies, and no node goes back on either.
//!
//! The lab cannot read messages. It takes a node to have confirmed whatever it had reported when it
//! sent a message that has arrived. That is sound only if a program reports each change before it sends
//! what follows from it. A breach that a missing report could explain is a doubt, and the run does not
//! pass. If the reports are seen to come late, these rules are not judged by them at all.
//!
//! A node cannot have voted for a winner if the winner has had no message from it in that term, if
//! it was a candidate in that term itself, or if its log was more up to date. An entry of an
//! earlier term may be committed by counting copies only if every node has it, because nothing can
//! overwrite it then.
//!
//! Reports count as late if a node answers a leader before it has reported that leader's term, if a
//! follower reports a higher term or new entries from a timer, or if the first leader reports its
//! victory from a timer.

use super::declare::check;
use super::hints::{Diagnosis, Rule, list};
use super::promises::{forgotten_entries, lost_term, removed_entry};
use super::report::{Change, Reports, Role, State};
use super::safety::{COUNTED_WRONGLY, Checked, Safety, is_majority, peers, violation};
use crate::declare::Config;
use crate::message::Message;
use happens_before::check::Judgement;
use happens_before::process::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// The lab cannot tell a missing vote or copy from a missing report of it.
const CAVEAT: &str = "That is a bug, unless a node answered before it reported its new state.";

/// A node's first report of a term.
#[derive(Clone)]
struct Arrival {
    at_us: u64,
    /// Whether it began the term itself, and so has voted for itself.
    is_candidate: bool,
    is_by_timer: bool,
    /// Whether it was the leader of an earlier term until then.
    was_leader: bool,
    /// The nodes that it has written to since, as a candidate.
    asked: BTreeSet<NodeId>,
    /// The term and the index of its last entry.
    last: (u64, usize),
}

/// An election that its candidate should have won. Each node comes with the term and the index of its
/// last entry.
pub struct LostElection {
    pub term: u64,
    pub candidate: (NodeId, (u64, usize)),
    /// Of those that should have voted for it, the one with the longest log.
    pub voter: (NodeId, (u64, usize)),
}

/// Why a node cannot have voted for a candidate.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Abstention {
    Silent,
    Rival,
    Ahead,
}

#[derive(Clone, Default)]
pub struct Quorums {
    arrivals: BTreeMap<(NodeId, u64), Arrival>,
    /// By receiver and sender: when the newest message that has arrived was sent.
    heard_us: BTreeMap<(NodeId, NodeId), u64>,
    /// By receiver and sender: the highest term of a message that has arrived, and when the first did.
    informed: BTreeMap<(NodeId, NodeId), (u64, u64)>,
    /// For each node, the leader that it has last heard from, with that leader's term.
    told: BTreeMap<NodeId, (NodeId, u64)>,
    /// The first node whose report has come late.
    laggard: Option<NodeId>,
    /// The first breach that a missing report could explain.
    doubt: Option<Diagnosis>,
    /// How many elections and commits have had their majority.
    elections: u64,
    commits: u64,
    /// How many restarts and removals of entries have been judged.
    losses: u64,
}

fn names(nodes: impl Iterator<Item = NodeId>, config: &Config) -> String {
    list(&nodes.map(|node| config.name(node)).collect::<Vec<_>>())
}

impl Quorums {
    pub fn judgement(&self, check: u8, config: &Config) -> Judgement {
        if config.is_real() {
            return Judgement::not_judged(
                "the reports and the messages of a real process arrive separately",
            );
        } else if let Some(name) = self.laggard.map(|it| config.name(it)) {
            return Judgement::not_judged(&format!(
                "{name}'s reports may be late; change and report a term, role or entry as soon as the \
                 message that causes it arrives, and not in a timer"
            ));
        }
        match (check, &self.doubt) {
            (_, Some(doubt)) if doubt.finding.check == check => {
                let advice = "Report each change before any message that follows from it.";
                let words = doubt.clone().and(CAVEAT).and(advice).with_hint(true).statement.clone();
                Judgement::Unknown(format!("by the reports, {}", words.trim_end_matches('.')))
            }
            (_, Some(_)) => Judgement::not_judged("the reports may be incomplete"),
            (check::VOTES, _) => Judgement::of(self.elections, "election", "elections"),
            (check::COPIES, _) => Judgement::of(self.commits, "commit", "commits"),
            _ => Judgement::of(
                self.losses,
                "restart or removal of entries",
                "restarts and removals of entries",
            ),
        }
    }

    fn has_timely_reports(&self, config: &Config) -> bool {
        !config.is_real() && self.laggard.is_none()
    }

    /// Whether nothing so far suggests that a report is late or missing.
    fn has_complete_reports(&self, config: &Config) -> bool {
        self.has_timely_reports(config) && self.doubt.is_none()
    }

    /// A breach that is no violation by itself, but that could explain a violation of this check.
    pub fn doubt(&self, check: u8, config: &Config) -> Option<&Diagnosis> {
        let fits =
            |it: &&Diagnosis| it.finding.check == check::VOTES || check != check::ELECTION_SAFETY;
        self.doubt.as_ref().filter(fits).filter(|_| self.has_timely_reports(config))
    }

    pub fn note_receipt(
        &mut self,
        node: NodeId,
        (from, message): &(NodeId, Message),
        now_us: u64,
        safety: &Safety,
    ) {
        let informed = self.informed.entry((node, *from)).or_default();
        if message.term > informed.0 {
            *informed = (message.term, now_us);
        }
        let sent_us = self.heard_us.entry((node, *from)).or_default();
        *sent_us = message.sent_us.max(*sent_us);
        if safety.leaders().get(&message.term) == Some(from) {
            self.told.insert(node, (*from, message.term));
        }
    }

    /// A node that answers a leader must have reported that leader's term by then.
    pub fn note_send(&mut self, node: NodeId, (to, message): &(NodeId, Message)) {
        if self.told.get(&node).is_some_and(|(leader, term)| leader == to && message.term < *term) {
            self.laggard.get_or_insert(node);
        }
    }

    /// Notes what a handler has sent, after its reports have been checked.
    pub fn note_campaign(&mut self, node: NodeId, reports: &Reports) {
        if let Some(state) = &reports.state
            && let Some(arrival) = self.arrivals.get_mut(&(node, state.term))
            && state.role == Role::Candidate
        {
            arrival.asked.extend(reports.sent.iter().map(|it| it.0));
        }
    }

    /// Judges a report that `safety` has not seen yet.
    pub fn check(
        &mut self,
        node: NodeId,
        change: &Change,
        now_us: u64,
        safety: &Safety,
        config: &Config,
    ) -> Checked {
        let (state, empty) = (&change.state, State::default());
        let before = safety.state(node).filter(|_| !change.is_first).unwrap_or(&empty);
        let leads = state.role == Role::Leader;
        let is_elected = leads && (before.role, before.term) != (state.role, state.term);
        // Only a message can cause these, so a timer's report of one comes late.
        let has_followed = state.role == Role::Follower
            && (state.term > before.term || change.kept < state.log.len());
        let has_waited = self.arrivals.get(&(node, state.term)).is_none_or(|it| it.at_us < now_us);
        let is_first_win = is_elected && has_waited && self.elections == 0 && config.nodes > 1;
        if change.is_by_timer && !change.is_first && (has_followed || is_first_win) {
            self.laggard.get_or_insert(node);
        }
        self.note_term(node, change, before.role == Role::Leader, now_us);
        if is_elected {
            match self.election(node, before, state, config) {
                Ok(()) => self.elections += 1,
                Err(breach) => {
                    // A program may appoint its first leader, which the lab cannot tell from a bug.
                    let is_appointed = self.elections == 0 && before.role == Role::Follower;
                    if !is_appointed && self.has_heard_too_few(node, state.term, config) {
                        return Err(breach);
                    }
                    let is_explicable =
                        is_appointed || self.may_have_won(node, before, state, config);
                    self.raise(breach, is_explicable, config)?;
                }
            }
        }
        if state.committed() as u64 > safety.committed() {
            let checked = match leads && !is_elected {
                true => self.leader_commit(node, state, safety, config),
                false => follower_commit(node, state, safety, config),
            };
            match checked {
                Ok(()) => self.commits += 1,
                // Followers may not report their entries at all.
                Err(breach) => self.raise(breach, self.commits == 0, config)?,
            }
        }
        Ok(())
    }

    /// Makes a breach a violation, or else a doubt if missing reports can explain it.
    fn raise(&mut self, breach: Diagnosis, is_explicable: bool, config: &Config) -> Checked {
        if !is_explicable && self.has_complete_reports(config) {
            return Err(breach.and(CAVEAT));
        }
        self.doubt.get_or_insert(breach);
        Ok(())
    }

    fn note_term(
        &mut self,
        node: NodeId,
        Change { state, is_first, is_by_timer, .. }: &Change,
        was_leader: bool,
        at_us: u64,
    ) {
        let last = state.last_before(u64::MAX);
        if *is_first {
            self.told.remove(&node);
            // It may have lost what it had not synced, and then it has promised nothing about that.
            for (_, arrival) in self.arrivals.range_mut((node, state.term)..=(node, u64::MAX)) {
                (arrival.is_candidate, arrival.last) = (false, arrival.last.min(last));
            }
        }
        let is_candidate = state.role == Role::Candidate;
        let first = Arrival {
            at_us,
            is_candidate,
            is_by_timer: *is_by_timer,
            was_leader,
            asked: BTreeSet::new(),
            last,
        };
        let arrival = self.arrivals.entry((node, state.term)).or_insert(first);
        // A candidate may report another node's term before it reports that it follows.
        arrival.is_candidate &= state.role != Role::Follower || arrival.is_by_timer;
    }

    fn has_heard(&self, node: NodeId, peer: NodeId, since_us: u64) -> bool {
        self.heard_us.get(&(node, peer)).is_some_and(|sent_us| *sent_us >= since_us)
    }

    /// The elections among these nodes that were lost although nothing stood in their way, oldest first.
    /// Each had a single candidate, and a majority whose logs were no better has answered it.
    pub fn needless_losses(
        &self,
        nodes: &[NodeId],
        since_us: u64,
        safety: &Safety,
        config: &Config,
    ) -> Vec<LostElection> {
        let campaigns =
            self.arrivals.iter().filter(|(_, it)| it.is_candidate && it.at_us >= since_us);
        let mut losses = Vec::new();
        for (&(candidate, term), own) in campaigns.filter(|it| nodes.contains(&it.0.0)) {
            let arrival_of = |peer| Some((peer, self.arrivals.get(&(peer, term))?));
            let others: Vec<_> = peers(candidate, config).filter_map(arrival_of).collect();
            let voters: Vec<_> = others
                .iter()
                .filter(|(voter, it)| {
                    it.last <= own.last && self.has_heard(candidate, *voter, it.at_us)
                })
                .collect();
            let is_lost = !safety.leaders().contains_key(&term)
                && safety.state(candidate).is_some_and(|it| it.term > term);
            if is_lost
                && others.iter().all(|(_, it)| !it.is_candidate)
                && is_majority(1 + voters.len(), config)
                && let Some((voter, arrival)) = voters.iter().max_by_key(|it| it.1.last.1)
            {
                let (candidate, voter) = ((candidate, own.last), (*voter, arrival.last));
                losses.push(LostElection { term, candidate, voter });
            }
        }
        losses.sort_by_key(|it| it.term);
        if self.has_timely_reports(config) { losses } else { Vec::new() }
    }

    /// Whether this node and all peers that can have answered it in this term are fewer than a majority.
    fn has_heard_too_few(&self, node: NodeId, term: u64, config: &Config) -> bool {
        // If it asked everyone after it reported the term, earlier messages, such as pre-votes, are
        // not votes. Otherwise it may have asked before that report.
        let arrival = self.arrivals.get(&(node, term));
        let campaign =
            arrival.filter(|it| peers(node, config).all(|peer| it.asked.contains(&peer)));
        let since_us = campaign.filter(|_| self.laggard.is_none()).map_or_default(|it| it.at_us);
        let heard = peers(node, config).filter(|it| self.has_heard(node, *it, since_us));
        !config.is_real() && !is_majority(1 + heard.count(), config)
    }

    /// Whether it has a majority together with the nodes that have answered it without reporting its term.
    fn may_have_won(&self, node: NodeId, before: &State, state: &State, config: &Config) -> bool {
        // If it has reported its candidacy late, its requests bear an earlier term.
        let arrival = self.arrivals.get(&(node, state.term));
        let is_prompt = arrival.is_some_and(|it| it.is_candidate && it.is_by_timer);
        let asked_us = |voter: NodeId| match self.informed.get(&(voter, node)) {
            _ if !is_prompt => Some(0),
            informed => informed.filter(|it| it.0 >= state.term).map(|it| it.1),
        };
        let may_have_voted = |voter: &NodeId| match self.abstention(*voter, node, state) {
            Some(Abstention::Silent) => {
                asked_us(*voter).is_some_and(|us| self.has_heard(node, *voter, us))
            }
            abstention => abstention.is_none(),
        };
        !self.has_kept_office(node, before, state)
            && is_majority(1 + peers(node, config).filter(may_have_voted).count(), config)
    }

    /// Whether this leader has gone on leading in a higher term, without standing for election.
    fn has_kept_office(&self, node: NodeId, before: &State, state: &State) -> bool {
        before.role != Role::Candidate
            && self.arrivals.get(&(node, state.term)).is_some_and(|it| it.was_leader)
    }

    fn abstention(&self, voter: NodeId, candidate: NodeId, state: &State) -> Option<Abstention> {
        let first = self.arrivals.range((voter, state.term)..=(voter, u64::MAX)).next();
        match first.filter(|(_, it)| self.has_heard(candidate, voter, it.at_us)) {
            None => Some(Abstention::Silent),
            // It may have passed through the term between two reports.
            Some(((_, term), _)) if *term > state.term => None,
            // A candidate that asks itself for its vote may give it to another first.
            Some((_, it)) if it.is_candidate && !it.asked.contains(&voter) => {
                Some(Abstention::Rival)
            }
            Some((_, arrival)) => {
                (arrival.last > state.last_before(state.term)).then_some(Abstention::Ahead)
            }
        }
    }

    fn election(&self, node: NodeId, before: &State, state: &State, config: &Config) -> Checked {
        let abstentions: Vec<_> = peers(node, config)
            .filter_map(|it| Some((it, self.abstention(it, node, state)?)))
            .collect();
        let (votes, term) = (usize::from(config.nodes) - abstentions.len(), state.term);
        if is_majority(votes, config) {
            return Ok(());
        }
        let (name, nodes) = (config.name(node), config.nodes);
        // A node that has answered may have granted a vote that it had to refuse.
        let silent = abstentions.iter().filter(|it| it.1 == Abstention::Silent).count();
        let vote = if silent < abstentions.len() { "valid vote" } else { "vote" };
        let mut statement = match votes {
            1 => format!(
                "{name} became the leader of term {term} with one {vote} of {nodes}, its own."
            ),
            _ => format!(
                "{name} became the leader of term {term} with at most {votes} {vote}s of {nodes}."
            ),
        };
        let mut rules = Vec::new();
        for (why, words, rule) in [
            (Abstention::Ahead, "It had an older log than", Some(Rule::ElectionRestriction)),
            (Abstention::Rival, "It had a rival candidate in", Some(Rule::OneVote)),
            (Abstention::Silent, "It had no message of that term from", None),
        ] {
            let those = || abstentions.iter().filter(|it| it.1 == why).map(|it| it.0);
            if those().next().is_some() {
                statement += &format!(" {words} {}.", names(those(), config));
                rules.extend(rule);
            }
        }
        // If even all answers are too few, the voters' rules cannot be to blame.
        rules.retain(|_| is_majority(usize::from(nodes) - silent, config));
        rules.push(Rule::CountVotes);
        let arrival = self.arrivals.get(&(node, term));
        if arrival.is_some_and(|it| it.is_candidate && !it.is_by_timer) {
            // It may have adopted the term from a message without giving up its candidacy.
            rules.push(Rule::Terms);
        } else if arrival.is_some_and(|it| !it.is_candidate) {
            statement += " It had not begun that term as a candidate.";
            rules.retain(|_| !self.has_kept_office(node, before, state));
            rules.insert(0, Rule::Terms);
        }
        violation(check::VOTES, &[node], 0, statement, &rules)
    }

    /// The leader, and the followers that can have confirmed its entry at this index.
    fn confirmers(
        &self,
        leader: NodeId,
        state: &State,
        index: usize,
        safety: &Safety,
    ) -> Vec<NodeId> {
        let holders = state.entry(index).into_iter().flat_map(|entry| safety.holders(index, entry));
        let followers =
            holders.filter(|(node, us)| *node != leader && self.has_heard(leader, *node, *us));
        std::iter::once(leader).chain(followers.map(|it| it.0)).collect()
    }

    fn leader_commit(
        &self,
        node: NodeId,
        state: &State,
        safety: &Safety,
        config: &Config,
    ) -> Checked {
        let (index, name, nodes) = (state.committed(), config.name(node), config.nodes);
        let Some(entry) = state.entry(index) else { return Ok(()) };
        let confirmers = self.confirmers(node, state, index, safety);
        if !is_majority(confirmers.len(), config) {
            let followers = match &confirmers[1..] {
                [] => "no other node".to_string(),
                some => format!("only {}", names(some.iter().copied(), config)),
            };
            let statement = format!(
                "{name} committed index {index} in term {}, although {followers} had confirmed it. A \
                 majority is {} of {nodes} nodes.",
                state.term,
                nodes / 2 + 1
            );
            // Only a follower that has answered since the entry was made can have confirmed it falsely.
            let made_us = safety.holders(index, entry).map(|it| it.1).min().unwrap_or(u64::MAX);
            let answers =
                (0..nodes).filter(|peer| self.has_heard(node, NodeId(*peer), made_us)).count();
            let rules = if is_majority(answers + 1, config) {
                COUNTED_WRONGLY
            } else {
                &[Rule::CountCopies]
            };
            return violation(check::COPIES, &confirmers, index, statement, rules);
        }
        let first_own = state.last_before(state.term).1 + 1;
        if entry.term == state.term
            || confirmers.len() == usize::from(nodes)
            || is_majority(self.confirmers(node, state, first_own, safety).len(), config)
        {
            return Ok(());
        }
        let statement = format!(
            "{name} committed index {index} in term {}. That entry is from term {}, and no entry of the \
             leader's own term was on a majority, so another leader could still replace it.",
            state.term, entry.term
        );
        // A leader that has such an entry may just have miscounted its copies.
        let rules = [Rule::OwnTerm, Rule::CountCopies];
        violation(
            check::COPIES,
            &confirmers,
            index,
            statement,
            &rules[..1 + usize::from(first_own <= state.log.len())],
        )
    }

    /// Judges what a node has given up in one handler. `safety` has seen its reports. `sender_term` is
    /// that of the message that it has handled.
    pub fn check_losses(
        &mut self,
        node: NodeId,
        before: &State,
        changes: &[Change],
        sender_term: Option<u64>,
        safety: &Safety,
        config: &Config,
    ) -> Checked {
        let (Some(state), Some(kept)) =
            (safety.state(node), changes.iter().map(|it| it.kept).min())
        else {
            return Ok(());
        };
        let has_restarted = changes.iter().any(|it| it.is_first);
        if !self.has_complete_reports(config) {
            return Ok(());
        }
        if state.term < before.term {
            lost_term(node, before, has_restarted, safety, config)?;
        }
        let first_lost =
            (kept + 1..=before.log.len()).find(|it| state.entry(*it) != before.entry(*it));
        self.losses += u64::from(has_restarted || first_lost.is_some());
        match first_lost {
            None => Ok(()),
            Some(index) if has_restarted => forgotten_entries(node, before, index, safety, config),
            Some(index) => removed_entry(node, before, index, sender_term, safety, config),
        }
    }
}

/// A node that does not lead is the first to commit an entry.
fn follower_commit(node: NodeId, state: &State, safety: &Safety, config: &Config) -> Checked {
    let index = state.committed();
    let holders = state.entry(index).into_iter().flat_map(|entry| safety.holders(index, entry));
    let copies = 1 + holders.filter(|it| it.0 != node).count();
    if is_majority(copies, config) {
        return Ok(());
    }
    let statement = format!(
        "{} committed index {index}, although no leader had, and only {copies} of {} nodes had \
         ever had that entry.",
        config.name(node),
        config.nodes
    );
    violation(
        check::COPIES,
        &[node],
        index,
        statement,
        &[Rule::FollowerCommit, Rule::ConsistencyCheck],
    )
}
