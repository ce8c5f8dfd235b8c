//! Cluster configurations (dissertation ch. 4) and their quorums.

use crate::process::NodeId;
use crate::renaming::{Beside, hash_set};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

/// A consecutive range of more servers than this is printed as "first … last".
const LISTED: usize = 9;

/// A sorted list of distinct servers.
pub type Servers = Rc<[NodeId]>;

/// "The set of servers participating in the consensus algorithm" (dissertation §4.1).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Configuration {
    /// The voting members. In a joint configuration, this is C_old.
    pub voters: Servers,
    /// C_new, if this is the joint configuration C_old,new (§4.3).
    pub joint: Option<Servers>,
    /// "A new server joins the cluster as a non-voting member" (§4.2.1).
    pub learners: Servers,
    /// The union of the three sets above.
    everyone: Servers,
}

impl Hash for Configuration {
    fn hash<H: Hasher>(&self, state: &mut H) {
        hash_set(self.voters.iter(), state);
        self.joint.is_some().hash(state);
        self.joint.iter().for_each(|servers| hash_set(servers.iter(), state));
        hash_set(self.learners.iter(), state);
    }
}

impl Configuration {
    /// Creates a configuration. If `joint` is given, it is C_new and `voters` is C_old.
    pub fn new(
        voters: impl IntoIterator<Item = NodeId>,
        joint: Option<Servers>,
        learners: impl IntoIterator<Item = NodeId>,
    ) -> Configuration {
        let voters = sorted(voters);
        let votes = |server: &NodeId| {
            voters.contains(server) || joint.iter().any(|new| new.contains(server))
        };
        let learners = sorted(learners.into_iter().filter(|server| !votes(server)));
        let new = joint.iter().flat_map(|new| new.iter());
        let everyone = sorted(voters.iter().chain(new).chain(learners.iter()).copied());
        Configuration { voters, joint, learners, everyone }
    }

    /// The first `members` servers, or all `servers` of the run when that is 0.
    pub fn first(members: u16, servers: u16) -> Configuration {
        let members = if members == 0 { servers } else { members.min(servers) };
        Configuration::new((0..members).map(NodeId), None, [])
    }

    /// All voters and learners, including both halves of a joint configuration.
    pub fn everyone(&self) -> Servers {
        self.everyone.clone()
    }

    /// Whether `server` is a member, with or without a vote.
    pub fn has(&self, server: NodeId) -> bool {
        is_among(server, &self.everyone)
    }

    /// Whether a server's vote counts.
    pub fn votes(&self, server: NodeId) -> bool {
        let of = |servers: &Servers| is_among(server, servers);
        of(&self.voters) || self.joint.as_ref().is_some_and(of)
    }

    /// Whether the two are clones of one configuration. This compares pointers, not contents.
    pub fn is(&self, other: &Configuration) -> bool {
        Rc::ptr_eq(&self.everyone, &other.everyone)
    }

    /// The number of voters, including both halves of a joint configuration.
    pub fn voting(&self) -> usize {
        self.everyone.len() - self.learners.len()
    }

    /// Whether the servers that satisfy `holds` form a quorum, where `need` maps a number of voters
    /// to a quorum size. In a joint configuration, "agreement (for elections and entry commitment)
    /// requires separate majorities from both the old and new configurations" (§4.3).
    pub fn has_quorum(
        &self,
        need: impl Fn(usize) -> usize,
        holds: impl Fn(NodeId) -> bool,
    ) -> bool {
        let of = |servers: &Servers| {
            servers.iter().filter(|&&server| holds(server)).count() >= need(servers.len())
        };
        of(&self.voters) && self.joint.as_ref().is_none_or(of)
    }

    /// Formats the configuration for display: "n1 n2 n3", "n1 n2 n3 and n1 n4 n5" (joint), "n1 n2
    /// n3 + n4" (with a learner) or "n1 … n100".
    pub fn short(&self) -> String {
        let names = |servers: &Servers| {
            if let [first, .., last] = &**servers
                && servers.len() > LISTED
                && usize::from(last.0 - first.0) + 1 == servers.len()
            {
                return alloc::format!("n{} … n{}", first.0 + 1, last.0 + 1);
            }
            let names: Vec<String> =
                servers.iter().map(|server| alloc::format!("n{}", server.0 + 1)).collect();
            names.join(" ")
        };
        let mut out = names(&self.voters);
        if let Some(joint) = &self.joint {
            out += " and ";
            out += &names(joint);
        }
        if !self.learners.is_empty() {
            out += " + ";
            out += &names(&self.learners);
        }
        out
    }
}

/// An upper bound on the number of servers that are ahead of the quorum. Each response can add at
/// most one, so the leader of a large cluster can skip the full count until the bound reaches a
/// quorum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ahead(Beside<usize>);

impl Ahead {
    /// Resets the bound to an exact count.
    pub fn counted(servers: usize) -> Ahead {
        Ahead(Beside(servers))
    }

    /// Records one response, and returns whether `need` servers could now be ahead.
    pub fn may_suffice(&mut self, need: usize) -> bool {
        *self.0 += 1;
        *self.0 >= need
    }
}

fn is_among(server: NodeId, servers: &[NodeId]) -> bool {
    // Fast path: the servers are usually numbered consecutively from 0.
    servers.get(server.index()) == Some(&server) || servers.binary_search(&server).is_ok()
}

/// More than half (paper §5.2).
pub fn majority(of: usize) -> usize {
    of / 2 + 1
}

/// Sorts the servers and removes duplicates.
pub fn sorted(servers: impl IntoIterator<Item = NodeId>) -> Servers {
    // Insertion sort is enough for these lists, and avoids the code size of the library's sort.
    let mut list: Vec<NodeId> = Vec::new();
    for server in servers {
        // Fast path: the input is usually sorted already.
        let found =
            if list.last() < Some(&server) { Err(list.len()) } else { list.binary_search(&server) };
        if let Err(position) = found {
            list.insert(position, server);
        }
    }
    list.into()
}
