//! State-space reductions for exhaustive exploration: which states are equivalent, and which
//! messages can be dropped.

use super::message::{Message, Record};
use super::snapshot::Snapshot;
use super::{Config, Node, Raft, ReadMode, Role, Rule, Server};
use crate::process::Wire;
use crate::world::{Ends, Explored};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

impl Explored for Raft {
    /// Servers are interchangeable, because votes and acknowledgements are only counted. The
    /// exception is an initial configuration that has just the first `members` servers.
    fn alike(config: &Config, servers: u16) -> Vec<u16> {
        if config.members == 0 { (0..servers).collect() } else { Vec::new() }
    }

    /// Hashes only what `Server::boot` recovers from the records: the term, the vote, the snapshot
    /// and the entries after it.
    fn disk<H: Hasher>(records: &mut dyn Iterator<Item = &Record>, state: &mut H) {
        let (mut term, mut vote, mut snapshot, mut log) = (0, None, None, Vec::new());
        for record in records {
            match record {
                Record::Term(same) if *same == term => {}
                Record::Term(new) => (term, vote) = (*new, None),
                Record::Vote(candidate) => vote = Some(*candidate),
                Record::Entry(entry) => log.push(&**entry),
                Record::Truncate(index) => {
                    let base =
                        snapshot.map_or_default(|snapshot: &Rc<Snapshot>| snapshot.last_index);
                    log.truncate(index.saturating_sub(base + 1) as usize);
                }
                Record::Snapshot(new) => {
                    snapshot = Some(&new.snapshot);
                    log = new.behind.iter().collect();
                }
            }
        }
        (term, vote, snapshot, log).hash(state);
    }

    fn incites(process: &Node) -> bool {
        matches!(process, Node::Server(server) if server.transfer_target().is_some())
    }

    fn is_inciting(message: &Message) -> bool {
        matches!(message, Message::TimeoutNow(_))
    }

    /// Whether delivering the message can no longer have any effect. Terms only increase, and a
    /// server is a candidate or leader at most once per term, so a response is inert once its
    /// receiver has left the role that sent the request.
    ///
    /// A request cannot change a receiver that is in a later term or has already voted. But the
    /// reply carries the receiver's term and could depose the sender, so the sender must already be
    /// a follower in the last term explored.
    fn is_inert(message: &Message, ends: &Ends<Raft>) -> bool {
        let Some(Node::Server(to)) = ends.to else { return false };
        if !state_is_stable(to, ends.may_crash) || message.epoch() > to.current_term {
            return false;
        }
        let is_stale = message.epoch() < to.current_term;
        match message {
            Message::Vote(vote) => is_stale || !vote_changes_tally(to, ends, vote.granted),
            Message::Appended(_) => is_stale || !matches!(to.role, Role::Leader(_)),
            Message::RequestVote(_) => {
                (is_stale || to.voted_for.is_some()) && sender_ignores_reply(ends)
            }
            Message::AppendEntries(_) => is_stale && sender_ignores_reply(ends),
            _ => false,
        }
    }
}

/// Whether the server will keep its term and vote, and ignores responses from earlier terms. This
/// is false with any of the dissertation's extensions, which may act on a response that figure 2
/// ignores.
fn state_is_stable(server: &Server, may_crash: bool) -> bool {
    let (config, rules) = (&server.config, server.config.rules);
    let plain = config.snapshot_every == 0 && config.reads == ReadMode::Log;
    // A membership change can make a leader step down without a new term.
    let settled = config.members == 0 && server.configurations.len() == 1;
    if config.pre_vote || config.check_quorum || !plain || !settled {
        return false;
    }
    let on_disk = rules.is_on(Rule::PersistTerm)
        && rules.is_on(Rule::PersistVote)
        && server.state_write <= server.durable;
    rules.is_on(Rule::KeepVote) && rules.is_on(Rule::OwnTermAcks) && (on_disk || !may_crash)
}

/// Whether a vote in the current term would change the candidate's tally. A grant that follows a
/// refusal from the same voter does.
fn vote_changes_tally(candidate: &Server, ends: &Ends<Raft>, granted: bool) -> bool {
    let Role::Candidate { said: responses, .. } = &candidate.role else { return false };
    let as_set = candidate.config.rules.is_on(Rule::VotesAreASet);
    match responses.get(ends.sender.index()) {
        Some(None) => true,
        Some(Some(false)) => granted,
        Some(Some(true)) => granted && !as_set,
        None => false,
    }
}

/// Whether no reply can affect the sender, because it is a follower in the last term explored.
fn sender_ignores_reply(ends: &Ends<Raft>) -> bool {
    let Some(Node::Server(from)) = ends.from else { return false };
    from.current_term == ends.epochs_end
        && from.role == Role::Follower
        && state_is_stable(from, ends.may_crash)
}
