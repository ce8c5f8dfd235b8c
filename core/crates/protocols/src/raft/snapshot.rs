//! The contents of a snapshot (dissertation §5.1, figure 5.2). The state is split into items, so
//! that it can be sent in chunks.

use super::configuration::Configuration;
use crate::machine::{KeyValue, Machine, Replicated};
use crate::process::NodeId;
use alloc::rc::Rc;
use alloc::vec::Vec;
use litemap::LiteMap;

/// For each client, the number and result of its last applied command (dissertation §6.3).
pub type Sessions<M = KeyValue> = LiteMap<NodeId, (u64, <M as Machine>::Answer)>;

/// A piece of the state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Item<M: Replicated = KeyValue> {
    /// A piece of the state machine.
    Piece(M::Piece),
    /// A client's session, so that a command that is retried afterwards is not applied again
    /// (dissertation §6.3).
    Session(NodeId, u64, M::Answer),
}

/// The replicated state as of one log index.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot<M: Replicated = KeyValue> {
    /// "The index ... of the last entry in the log that the snapshot replaces" (§5.1).
    pub last_index: u64,
    /// The term of the entry at `last_index`.
    pub last_term: u64,
    /// "The latest configuration in the log as of last included index" (§5.1).
    pub configuration: Configuration,
    /// The state machine's pieces in order, followed by the sessions in order.
    pub items: Rc<[Item<M>]>,
}

/// Splits a state machine and its sessions into snapshot items.
pub fn items_of<M: Replicated>(machine: &M, sessions: Option<&Sessions<M>>) -> Rc<[Item<M>]> {
    let session = |(client, (number, answer)): (&NodeId, &(u64, M::Answer))| {
        Item::Session(*client, *number, answer.clone())
    };
    let sessions = sessions.into_iter().flat_map(|sessions| sessions.iter()).map(session);
    machine.pieces().map(Item::Piece).chain(sessions).collect::<Vec<_>>().into()
}

impl<M: Replicated> Snapshot<M> {
    /// Rebuilds the state machine and sessions from the items.
    pub fn state(&self) -> (M, Sessions<M>) {
        let (mut machine, mut sessions) = (M::default(), LiteMap::new());
        for item in self.items.iter() {
            match item {
                Item::Piece(piece) => machine.restore(piece),
                Item::Session(client, number, answer) => {
                    sessions.insert(*client, (*number, answer.clone()));
                }
            }
        }
        (machine, sessions)
    }
}
