//! What a scenario calls its clients.

use super::NodeId;
use crate::declare::name::Name;
use alloc::rc::Rc;
use core::hash::{Hash, Hasher};

/// The names of a run's clients. They do not follow from the IDs, because the only client of a
/// scenario may be `c7`. A clone is cheap.
#[derive(Clone, Debug, Default)]
pub struct ClientNames {
    /// The ID of the first client.
    first: u16,
    names: Rc<[Name]>,
}

impl ClientNames {
    pub(crate) fn new(first: u16, names: Rc<[Name]>) -> ClientNames {
        ClientNames { first, names }
    }

    /// The name of the client with this ID.
    pub fn of(&self, client: NodeId) -> Name {
        self.at(client.0.saturating_sub(self.first))
    }

    /// The name of the client with this [index](super::Context::client_index). Outside a run, the
    /// clients are `c1`, `c2` and so on.
    pub fn at(&self, index: u16) -> Name {
        let known = self.names.get(usize::from(index)).copied();
        known.unwrap_or(Name { prefix: 'c', number: index.saturating_add(1) })
    }
}

/// The names are the same in every state of a run.
impl Hash for ClientNames {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
