//! Judges what a node gives up: its term, or entries of its log. Others may have relied on them.

use super::declare::check;
use super::hints::Rule;
use super::report::{Entry, Role, State};
use super::safety::{Checked, Safety, is_majority, violation};
use crate::declare::Config;
use happens_before::process::NodeId;

/// A majority must stay in the latest leader's term or a later one, or an earlier term could be won again.
pub fn lost_term(
    node: NodeId,
    before: &State,
    has_restarted: bool,
    safety: &Safety,
    config: &Config,
) -> Checked {
    let (name, old) = (config.name(node), before.term);
    let new = safety.state(node).map_or_default(|it| it.term);
    // A pre-candidate may have reported the term that it hoped for.
    if !has_restarted && before.role != Role::Candidate {
        let statement = format!("{name} went back from term {old} to term {new}.");
        return violation(check::PROMISES, &[node], 0, statement, &[Rule::Terms]);
    }
    let Some((&term, &leader)) = safety.leaders().last_key_value() else { return Ok(()) };
    let left = safety.states().filter(|(_, state)| state.term >= term).count();
    let (mut statement, nodes) = (
        format!("{name} restarted in term {new}, although it had been in term {old}."),
        config.nodes,
    );
    if !is_majority(left, config) && nodes > 1 {
        let leader = config.name(leader);
        statement += &format!(
            " A majority elected {leader} in term {term}, but only {left} of {nodes} nodes \
             still know that term."
        );
    } else if let Some((index, entry, left)) = unguarded_commit(node, safety, config) {
        statement += &format!(
            " An earlier leader could now make it remove the committed entry at index {index}: \
             only {left} of {nodes} nodes have that entry and know its term {}.",
            entry.term
        );
    } else {
        return Ok(());
    }
    violation(check::PROMISES, &[node], 0, statement, &[Rule::StoreVote, Rule::Recover])
}

/// A node's last committed entry, if too few of its holders know its term. The number is theirs.
fn unguarded_commit<'a>(
    node: NodeId,
    safety: &'a Safety,
    config: &Config,
) -> Option<(usize, &'a Entry, usize)> {
    let state = safety.state(node)?;
    let mut entries =
        (1..=state.log.len()).rev().filter_map(|index| Some((index, state.entry(index)?)));
    let (index, entry) =
        entries.find(|(index, entry)| safety.commit_term(*index, entry).is_some())?;
    let guards =
        |(_, it): &(NodeId, &State)| it.entry(index) == Some(entry) && it.term >= entry.term;
    let left = safety.states().filter(guards).count();
    (state.term < entry.term && !is_majority(left, config)).then_some((index, entry, left))
}

/// A committed entry must stay on a majority.
pub fn forgotten_entries(
    node: NodeId,
    before: &State,
    first: usize,
    safety: &Safety,
    config: &Config,
) -> Checked {
    for (index, entry) in (first..).zip(before.log.iter_from(first - 1)) {
        let left = safety.states().filter(|(_, state)| state.entry(index) == Some(entry)).count();
        if safety.commit_term(index, entry).is_some() && !is_majority(left, config) {
            let (name, nodes) = (config.name(node), config.nodes);
            let holders = match left {
                0 => "No node has that entry now.".to_string(),
                _ => format!("That entry is now on only {left} of {nodes} nodes."),
            };
            let statement = format!(
                "{name} restarted without its entry at index {index}, which is committed. {holders}"
            );
            return violation(
                check::PROMISES,
                &[node],
                index,
                statement,
                &[Rule::StoreLog, Rule::Recover],
            );
        }
    }
    Ok(())
}

/// No append of a node's term can conflict with an entry that the leader of that term has.
pub fn removed_entry(
    node: NodeId,
    before: &State,
    index: usize,
    sender_term: Option<u64>,
    safety: &Safety,
    config: &Config,
) -> Checked {
    let (Some(entry), Some(state)) = (before.entry(index), safety.state(node)) else {
        return Ok(());
    };
    let leader = safety.leaders().get(&state.term).filter(|leader| {
        safety
            .state(**leader)
            .is_some_and(|it| it.term == state.term && it.entry(index) == Some(entry))
    });
    let reason = match leader {
        _ if safety.commit_term(index, entry).is_some_and(|term| term <= state.term) => {
            "it is committed".into()
        }
        Some(leader) => format!("its leader {} has the same entry there", config.name(*leader)),
        None => return Ok(()),
    };
    let mut statement =
        format!("{} removed its entry at index {index}, although {reason}.", config.name(node));
    let rules: &[Rule] = match sender_term.filter(|term| *term < state.term) {
        Some(term) => {
            statement += &format!(
                " It was in term {}, and acted on a message from term {term}.",
                state.term
            );
            &[Rule::Terms]
        }
        None if state.entry(index).is_none() => &[Rule::TruncateOnConflict],
        None => &[Rule::ConsistencyCheck, Rule::Terms],
    };
    violation(check::PROMISES, &[node], index, statement, rules)
}
