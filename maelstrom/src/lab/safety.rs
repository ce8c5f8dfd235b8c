//! Checks the five properties of the Raft paper's figure 3 on the reported states.
//!
//! The reports of different nodes may arrive in any order, as those of real processes do.

use super::declare::check;
use super::hints::{Diagnosis, Rule};
use super::report::{Change, Entry, Role, State};
use crate::declare::Config;
use happens_before::check::{Examined, Finding, Judgement};
use happens_before::chunks::Chunked;
use happens_before::process::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// What is known about the entry with some index and term.
#[derive(Clone)]
struct Known {
    entry: Entry,
    previous_term: u64,
    first_holder: NodeId,
    /// Whether that node first had it when it restarted.
    is_from_disk: bool,
    /// The nodes that have ever had it, and when each first reported it.
    holders: BTreeMap<NodeId, u64>,
    /// A node that removed it without putting another in its place.
    dropped_by: Option<NodeId>,
    /// The nodes that have had it, but not since they last started.
    forgotten_by: BTreeSet<NodeId>,
}

#[derive(Clone)]
struct Commit {
    entry: Entry,
    node: NodeId,
    /// The node's term at that time.
    term: u64,
    is_by_leader: bool,
    /// Whether a leader moved its commit index to an entry of an earlier term.
    is_of_old_term: bool,
}

#[derive(Clone, Default)]
pub struct Safety {
    states: BTreeMap<NodeId, State>,
    leaders: BTreeMap<u64, NodeId>,
    /// For each index, the entries that have been there.
    known: Chunked<Vec<Known>>,
    commits: Chunked<Commit>,
    /// For each term, a node that was in it when it went down, and has restarted.
    restarts: BTreeMap<u64, NodeId>,
    /// The term in which each node has last started.
    first_terms: BTreeMap<NodeId, u64>,
    examined: Examined,
}

/// Why a leader may commit an entry that a majority lacks: a follower can confirm what it has not stored.
pub const COUNTED_WRONGLY: &[Rule] = &[Rule::CountCopies, Rule::ConsistencyCheck];

pub type Checked = Result<(), Diagnosis>;

pub fn is_majority(count: usize, config: &Config) -> bool {
    2 * count > config.nodes.into()
}

pub fn peers(node: NodeId, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    (0..config.nodes).map(NodeId).filter(move |peer| *peer != node)
}

/// `index` is that of the entry which the nodes differ about, or 0.
pub fn violation(
    check: u8,
    nodes: &[NodeId],
    index: usize,
    statement: String,
    rules: &[Rule],
) -> Checked {
    let (mut nodes, index) = (nodes.to_vec(), index as u64);
    nodes.dedup();
    let cells: Vec<_> = nodes.iter().filter(|_| index > 0).map(|node| (*node, index)).collect();
    let finding = Finding::new(check, nodes[0], statement).nodes(nodes).cells(cells).index(index);
    Err(Diagnosis::new(finding, rules))
}

impl Safety {
    pub fn state(&self, node: NodeId) -> Option<&State> {
        self.states.get(&node)
    }

    /// Each node's latest report, even if it is down.
    pub fn states(&self) -> impl Iterator<Item = (NodeId, &State)> {
        self.states.iter().map(|(node, state)| (*node, state))
    }

    /// The winner of each term that has had one.
    pub fn leaders(&self) -> &BTreeMap<u64, NodeId> {
        &self.leaders
    }

    /// The nodes that have ever had this entry, and when each first reported it.
    pub fn holders(&self, index: usize, entry: &Entry) -> impl Iterator<Item = (NodeId, u64)> {
        let known = self.known(index, entry).into_iter();
        known.flat_map(|it| it.holders.iter().map(|(node, us)| (*node, *us)))
    }

    /// The term in which this entry was first reported as committed.
    pub fn commit_term(&self, index: usize, entry: &Entry) -> Option<u64> {
        self.commits.get(index - 1).filter(|it| it.entry == *entry).map(|it| it.term)
    }

    fn known(&self, index: usize, entry: &Entry) -> Option<&Known> {
        self.known.get(index - 1)?.iter().find(|it| it.entry == *entry)
    }

    pub fn committed(&self) -> u64 {
        self.commits.len() as u64
    }

    pub fn heap_size(&self, later: Option<&Safety>) -> usize {
        self.known.weight(later.map(|it| &it.known), |all| 2 * size_of_val(&all[..]))
            + self.commits.weight(later.map(|it| &it.commits), |_| 0)
    }

    pub fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match check {
            _ if self.states.is_empty() => {
                return Judgement::not_judged("no node has reported its state");
            }
            check::ELECTION_SAFETY => ("reported leader", "reported leaders"),
            check::APPEND_ONLY => ("change to a leader's log", "changes to a leader's log"),
            check::LOG_MATCHING => ("copy of an entry", "copies of entries"),
            check::COMPLETENESS => ("leader after a commit", "leaders after a commit"),
            _ => ("repeated commit of an entry", "repeated commits of entries"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// A node that still lacks an entry which it removed without a conflict, and the entry's index.
    pub fn needless_removal(&self) -> Option<(NodeId, usize)> {
        let mut indexes = self.known.iter().zip(1..);
        indexes.find_map(|(all, index)| Some((all.last()?.dropped_by?, index)))
    }

    pub fn check(
        &mut self,
        node: NodeId,
        change: &Change,
        now_us: u64,
        config: &Config,
    ) -> Checked {
        let Change { state, kept, is_first, .. } = change;
        let earlier = self.states.insert(node, state.clone());
        let has_restarted = *is_first && earlier.is_some();
        if let Some(earlier) = &earlier {
            self.note_losses(node, earlier, change);
        }
        if *is_first {
            self.first_terms.insert(node, state.term);
        }
        let before = earlier.filter(|_| !is_first).unwrap_or_default();
        let leads = state.role == Role::Leader;
        let is_elected = leads && (before.role, before.term) != (state.role, state.term);
        if is_elected {
            self.election_safety(node, &before, state.term, config)?;
        } else if leads && *kept < before.log.len().max(state.log.len()) {
            self.append_only(node, &before, *kept, config)?;
        }
        for index in kept + 1..=state.log.len() {
            self.log_matching((node, now_us), state, index, has_restarted, config)?;
        }
        if is_elected && self.commits.get(0).is_some_and(|first| first.term < state.term) {
            self.examined.note(check::COMPLETENESS);
            (1..=self.commits.len()).try_for_each(|it| self.completeness(node, it, config))?;
        }
        (before.committed().min(*kept) + 1..=state.committed())
            .try_for_each(|index| self.state_machine_safety(node, state, index, config))
    }

    /// Keeps the evidence for hints: who has lost which entries, and how.
    fn note_losses(&mut self, node: NodeId, before: &State, change: &Change) {
        if change.is_first {
            self.restarts.insert(before.term, node);
        }
        // A program may report a truncation first, and the conflicting entries afterwards. Those
        // come from a later term than the entries that they replace.
        let is_replaced =
            |entry: &Entry| change.state.log.len() > change.kept || entry.term < change.state.term;
        for (place, entry) in (change.kept..).zip(before.log.iter_from(change.kept)) {
            let mut all = self.known.get_mut(place).into_iter().flatten();
            let Some(known) = all.find(|it| it.entry == *entry) else { continue };
            if change.is_first {
                known.forgotten_by.insert(node);
            } else if !is_replaced(entry) {
                known.dropped_by = Some(node);
            }
        }
    }

    fn election_safety(
        &mut self,
        node: NodeId,
        before: &State,
        term: u64,
        config: &Config,
    ) -> Checked {
        self.examined.note(check::ELECTION_SAFETY);
        let Some(first) = self.leaders.insert(term, node) else { return Ok(()) };
        let restart = self.restarts.range(term..).next();
        // It has not forgotten the term, and its voters have given it the same votes again.
        let has_resumed =
            before.role == Role::Candidate && self.first_terms.get(&node) == Some(&term);
        let (mut statement, rules) = match (config.name(first), config.name(node)) {
            (first, second) if first != second => (
                format!("{first} and {second} both became the leader of term {term}."),
                &[Rule::OneVote, Rule::CountVotes, Rule::Terms][..],
            ),
            // A single node has told nobody of a term that it forgets.
            (name, _) if restart.is_some() && config.nodes > 1 && !has_resumed => {
                (format!("{name} won term {term} a second time."), &[][..])
            }
            _ => return Ok(()),
        };
        let mut rules = rules.to_vec();
        if let Some((restarted_in, node)) = restart {
            statement += &format!(" {} was restarted in term {restarted_in}.", config.name(*node));
            let place = if *restarted_in == term { 0 } else { rules.len() };
            rules.splice(place..place, [Rule::StoreVote, Rule::Recover]);
        }
        violation(check::ELECTION_SAFETY, &[node, first], 0, statement, &rules)
    }

    fn append_only(&mut self, node: NodeId, old: &State, kept: usize, config: &Config) -> Checked {
        self.examined.note(check::APPEND_ONLY);
        if kept == old.log.len() {
            return Ok(());
        }
        let (name, term, index) = (config.name(node), old.term, kept + 1);
        let statement = format!(
            "{name} removed or changed its entry at index {index} while it led term {term}."
        );
        violation(
            check::APPEND_ONLY,
            &[node],
            index,
            statement,
            &[Rule::Terms, Rule::TruncateOnConflict],
        )
    }

    /// If all copies of an entry are equal and follow the same term, the logs match by induction.
    fn log_matching(
        &mut self,
        (node, now_us): (NodeId, u64),
        state: &State,
        index: usize,
        is_from_disk: bool,
        config: &Config,
    ) -> Checked {
        if self.known.len() < index {
            self.known.push(Vec::new());
        }
        let (Some(entry), Some(all)) = (state.entry(index), self.known.get_mut(index - 1)) else {
            return Ok(());
        };
        let previous_term = state.entry(index - 1).map_or_default(|it| it.term);
        // A leader that wins its term again after a crash may replace an entry that only it had, and lost.
        all.retain(|it| {
            let is_lost = it.holders.len() == 1 && it.forgotten_by.contains(&node);
            !(is_lost && it.entry.term == entry.term && it.entry != *entry && !is_from_disk)
        });
        let Some(known) = all.iter_mut().find(|it| it.entry.term == entry.term) else {
            all.push(Known {
                entry: entry.clone(),
                previous_term,
                first_holder: node,
                is_from_disk,
                holders: [(node, now_us)].into(),
                dropped_by: None,
                forgotten_by: BTreeSet::new(),
            });
            return Ok(());
        };
        self.examined.note(check::LOG_MATCHING);
        known.holders.entry(node).or_insert(now_us);
        known.forgotten_by.remove(&node);
        known.dropped_by.take_if(|it| *it == node);
        let (difference, rules) = if known.previous_term != previous_term {
            let terms = format!("terms {previous_term} and {}", known.previous_term);
            (format!("the entries before it are from {terms}"), &[Rule::ConsistencyCheck][..])
        } else if known.entry != *entry {
            ("the contents differ".to_string(), &[Rule::ConsistencyCheck, Rule::SameEntry][..])
        } else {
            return Ok(());
        };
        let nodes = [node, known.first_holder];
        let ([one, other], term) = (nodes.map(|it| config.name(it)), entry.term);
        let other = if one == other { "it had before".into() } else { format!("{other} had") };
        let mut statement = format!(
            "{one} has an entry of term {term} at index {index}, as {other}, but {difference}."
        );
        let restarted = is_from_disk.then_some(node).or(known.is_from_disk.then_some(nodes[1]));
        if let Some(name) = restarted.map(|it| config.name(it)) {
            statement = format!("{name}'s log came back changed after its restart. {statement}");
        }
        let rules = if restarted.is_some() { &[Rule::Recover, Rule::StoreLog] } else { rules };
        // A former leader that has heard of this term may have made an entry of its own.
        let has_led =
            |node: &NodeId| self.leaders.range(..term).next_back().is_some_and(|it| it.1 == node);
        let is_foreign = restarted.is_none() && known.entry != *entry && nodes.iter().any(has_led);
        let rules = [&[Rule::LeaderAppends][..is_foreign.into()], rules].concat();
        violation(check::LOG_MATCHING, &nodes, index, statement, &rules)
    }

    fn completeness(&self, node: NodeId, index: usize, config: &Config) -> Checked {
        let (state, Some(commit)) = (&self.states[&node], self.commits.get(index - 1)) else {
            return Ok(());
        };
        let is_later_leader = state.role == Role::Leader && state.term > commit.term;
        if !is_later_leader || state.entry(index) == Some(&commit.entry) {
            return Ok(());
        }
        let (leader, other) = (config.name(node), config.name(commit.node));
        let (evidence, rules) = self
            .cause_of_loss(index, commit, config)
            .unwrap_or((String::new(), &[Rule::ElectionRestriction, Rule::CountVotes]));
        let statement = format!(
            "{leader} leads term {} without the entry at index {index}, which {other} committed in \
             term {}.{evidence}",
            state.term, commit.term
        );
        violation(check::COMPLETENESS, &[node, commit.node], index, statement, rules)
    }

    fn state_machine_safety(
        &mut self,
        node: NodeId,
        state: &State,
        index: usize,
        config: &Config,
    ) -> Checked {
        let Some(entry) = state.entry(index) else { return Ok(()) };
        let Some(first) = self.commits.get(index - 1) else {
            let is_of_old_term = state.role == Role::Leader
                && state.entry(state.committed()).is_some_and(|last| last.term < state.term);
            self.commits.push(Commit {
                entry: entry.clone(),
                node,
                term: state.term,
                is_by_leader: state.role == Role::Leader,
                is_of_old_term,
            });
            return self.states.keys().try_for_each(|it| self.completeness(*it, index, config));
        };
        self.examined.note(check::STATE_MACHINE);
        if first.entry == *entry {
            return Ok(());
        }
        let (one, other) = (config.name(node), config.name(first.node));
        let leads = state.role == Role::Leader;
        let usual = if leads {
            COUNTED_WRONGLY
        } else {
            &[Rule::ConsistencyCheck, Rule::FollowerCommit, Rule::Terms]
        };
        let (evidence, rules) =
            self.cause_of_loss(index, first, config).unwrap_or((String::new(), usual));
        let statement = format!(
            "At index {index}, {one} committed an entry of term {}, but {other} had committed one \
             of term {}.{evidence}",
            entry.term, first.entry.term
        );
        violation(check::STATE_MACHINE, &[node, first.node], index, statement, rules)
    }

    /// Why even a correct election could lose this entry: a sentence after a space, and the rules.
    fn cause_of_loss(
        &self,
        index: usize,
        commit: &Commit,
        config: &Config,
    ) -> Option<(String, &'static [Rule])> {
        let known = self.known(index, &commit.entry)?;
        let is_minority = |count: usize| !is_majority(count, config);
        Some(if is_minority(known.holders.len()) {
            let of_follower = &[Rule::FollowerCommit, Rule::ConsistencyCheck];
            let rules = if commit.is_by_leader { COUNTED_WRONGLY } else { of_follower };
            (" That entry never reached a majority.".to_string(), rules)
        } else if let Some(node) = known.dropped_by {
            let name = config.name(node);
            (format!(" {name} removed that entry without a conflict."), &[Rule::TruncateOnConflict])
        } else if is_minority(known.holders.len() - known.forgotten_by.len()) {
            let name = config.name(*known.forgotten_by.first()?);
            (format!(" {name} lost that entry in a crash."), &[Rule::StoreLog, Rule::Recover])
        } else if commit.is_of_old_term {
            let evidence = format!(" That entry is from term {}.", commit.entry.term);
            (evidence, &[Rule::OwnTerm, Rule::ElectionRestriction])
        } else {
            return None;
        })
    }
}
