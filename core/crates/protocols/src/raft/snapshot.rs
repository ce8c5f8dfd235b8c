//! What a snapshot holds (dissertation §5.1, figure 5.2): the state after an entry of the log,
//! in items, so that it can travel in chunks. Plain data.

use super::configuration::Configuration;
use crate::machine::{KeyValue, Machine, Replicated};
use crate::process::NodeId;
use alloc::rc::Rc;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The last command applied for each client, and its answer (dissertation §6.3).
pub type Sessions<M = KeyValue> = LiteMap<NodeId, (u64, <M as Machine>::Answer)>;

/// A piece of the state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Item<M: Replicated = KeyValue> {
    /// Of the state machine.
    Piece(M::Piece),
    /// A client's session, so that a command that is retried afterwards is not applied again
    /// (dissertation §6.3).
    Session(NodeId, u64, M::Answer),
}

/// The state after an entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot<M: Replicated = KeyValue> {
    /// "The index ... of the last entry in the log that the snapshot replaces" (§5.1).
    pub last_index: u64,
    /// Its term.
    pub last_term: u64,
    /// "The latest configuration in the log as of last included index" (§5.1).
    pub configuration: Configuration,
    /// State machine and sessions, the machine first, each in order.
    pub items: Rc<[Item<M>]>,
}

/// State machine and sessions as items.
pub fn items_of<M: Replicated>(machine: &M, sessions: Option<&Sessions<M>>) -> Rc<[Item<M>]> {
    let session = |(client, (number, answer)): (&NodeId, &(u64, M::Answer))| {
        Item::Session(*client, *number, answer.clone())
    };
    let sessions = sessions.into_iter().flat_map(|sessions| sessions.iter()).map(session);
    machine.pieces().map(Item::Piece).chain(sessions).collect::<Vec<_>>().into()
}

impl<M: Replicated> Snapshot<M> {
    /// State machine and sessions, put together again.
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
