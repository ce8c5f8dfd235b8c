//! The names by which a scenario refers to nodes.

use crate::declare::{NodeKind, name::Name};
use alloc::sync::Arc;
use core::fmt::{self, Display};

/// A name that stands for one node or for several.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum NodeName {
    /// `n3` or `c1`.
    Numbered(Name),
    /// `k*`: every service with this letter.
    Every(char),
    /// `lin-kv`: one of the [services that have a word](NodeKind::NAMED_SERVICES) as their name.
    Service(&'static str),
    /// `app` or `app-2`: a part, region or instance of a design.
    Part(Arc<str>),
}

impl NodeName {
    /// The name of a design's part, region or instance.
    pub fn part(name: &str) -> NodeName {
        NodeName::Part(name.into())
    }

    /// Parses the name of a single node outside a design: a lower-case letter and a number from 1
    /// without leading zeros. It also accepts `n0` and services such as `lin-kv`, which exist when
    /// the nodes run a user's program.
    pub fn parse(word: &str) -> Option<NodeName> {
        if let Some(service) = NodeKind::NAMED_SERVICES.iter().find(|it| it.name == word) {
            return Some(NodeName::Service(service.name));
        }
        let mut rest = word.chars();
        let prefix = rest.next().filter(char::is_ascii_lowercase)?;
        let digits = rest.as_str();
        if digits.starts_with('0') && word != "n0" || !digits.bytes().all(|b| b.is_ascii_digit()) {
            return None;
        }
        digits.parse().ok().map(|number| NodeName::Numbered(Name { prefix, number }))
    }

    /// Its letter and number, if it has them.
    pub fn numbered(&self) -> Option<Name> {
        match self {
            NodeName::Numbered(name) => Some(*name),
            _ => None,
        }
    }

    /// Whether this is the name of that node, or a wildcard that selects it. Only a design's
    /// [roster](crate::design::Roster::nodes_of) knows which nodes a part has.
    pub fn selects(&self, node: &NodeName) -> bool {
        match (self, node) {
            (NodeName::Every(prefix), NodeName::Numbered(name)) => *prefix == name.prefix,
            _ => self == node,
        }
    }
}

impl Display for NodeName {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            NodeName::Numbered(Name { prefix, number }) => write!(f, "{prefix}{number}"),
            NodeName::Every(prefix) => write!(f, "{prefix}*"),
            NodeName::Service(name) => f.write_str(name),
            NodeName::Part(name) => f.write_str(name),
        }
    }
}

impl Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        NodeName::from(*self).fmt(f)
    }
}
