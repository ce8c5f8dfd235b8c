//! The names by which a scenario refers to nodes.

use crate::declare::{NodeKind, name::Name};
use crate::draw::mix;
use alloc::sync::Arc;
use core::fmt::{self, Display};

/// The first character of the two private-use planes. In a design, a key's prefix is one of them.
const PRIVATE_USE: u32 = 0xf_0000;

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

impl Name {
    /// The 33 bits from which a design's part, region or instance gets its key. Like `n3`, they stay
    /// the same when other nodes are added or removed, and so do the node's random numbers.
    pub(crate) fn hash_of_part(part: &str) -> u64 {
        let hash = part.bytes().fold(1, |hash, byte| mix(hash ^ u64::from(byte))) % (1 << 33);
        // The key's number is the lowest 16 bits, and 0 would make it a wildcard.
        hash | u64::from(hash as u16 == 0)
    }
}

/// The node's key.
impl From<&NodeName> for Name {
    fn from(name: &NodeName) -> Name {
        match name {
            NodeName::Numbered(name) => *name,
            NodeName::Every(prefix) => Name { prefix: *prefix, number: 0 },
            NodeName::Service(name) => {
                let service = NodeKind::NAMED_SERVICES.iter().find(|it| it.name == *name);
                Name { prefix: service.map_or(char::MAX, |it| it.prefix), number: 1 }
            }
            NodeName::Part(part) => {
                let hash = Name::hash_of_part(part);
                let prefix = char::from_u32(PRIVATE_USE + (hash >> u16::BITS) as u32);
                Name { prefix: prefix.unwrap_or(char::MAX), number: hash as u16 }
            }
        }
    }
}

/// What a key stands for outside a design. In a design, ask `Kernel::node_name`.
impl From<Name> for NodeName {
    fn from(name: Name) -> NodeName {
        match NodeKind::NAMED_SERVICES.iter().find(|it| it.prefix == name.prefix) {
            Some(service) => NodeName::Service(service.name),
            None if name.number == 0 && name.prefix != 'n' => NodeName::Every(name.prefix),
            None => NodeName::Numbered(name),
        }
    }
}

impl Display for NodeName {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            NodeName::Numbered(Name { prefix, number }) => {
                debug_assert!(u32::from(*prefix) < PRIVATE_USE, "a key in a design is not a name");
                write!(f, "{prefix}{number}")
            }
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
