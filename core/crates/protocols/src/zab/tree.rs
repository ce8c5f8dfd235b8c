//! ZooKeeper's data tree and session table (Hunt et al. 2010, §2.1). They are part of Zab's
//! database, so that snapshots carry them, but only the protocol `registry` changes them.

use super::Zxid;
use crate::kit::*;

/// A session's identifier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SessionId {
    pub owner: NodeId,
    /// Each session of an owner has a higher number than the one before. It is never 0.
    pub number: u64,
}

/// An ephemeral, sequential znode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Znode {
    /// Its name under its parent, from 1.
    pub sequence: u64,
    pub session: SessionId,
    /// The zxid of the transaction that created it.
    pub czxid: Zxid,
}

/// A persistent znode, which is created along with its first child.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Parent {
    pub path: Text,
    /// The highest sequence number that it has given out.
    pub sequence: u64,
    /// The zxid of the last change to its children.
    pub pzxid: Zxid,
    /// In the order of their sequence numbers.
    pub children: Vec<Znode>,
}

/// What a transaction does to the tree. An `xid` numbers a request within its session.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TreeChange {
    Open(SessionId),
    /// `deletes_znodes` is false only with the bug `entry-stays`.
    Close {
        session: SessionId,
        deletes_znodes: bool,
    },
    Create {
        session: SessionId,
        xid: u64,
        path: Text,
    },
    Delete {
        session: SessionId,
        xid: u64,
        path: Text,
        sequence: u64,
    },
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tree {
    pub parents: Vec<Parent>,
    /// The open sessions, each with the xid of its latest write.
    pub sessions: Vec<(SessionId, u64)>,
    /// Each owner's latest session, so that a delayed `Open` cannot revive one that has ended.
    latest: Vec<SessionId>,
}

impl Tree {
    pub fn parent(&self, path: &str) -> Option<&Parent> {
        self.parents.iter().find(|parent| *parent.path == *path)
    }

    pub fn children(&self, path: &str) -> &[Znode] {
        self.parent(path).map_or(&[], |parent| &parent.children)
    }

    /// The xid of an open session's latest write.
    pub fn last_xid(&self, session: SessionId) -> Option<u64> {
        self.sessions.iter().find(|(open, _)| *open == session).map(|(_, xid)| *xid)
    }

    pub fn is_open(&self, session: SessionId) -> bool {
        self.last_xid(session).is_some()
    }

    /// Whether the session has been opened, or superseded by a later one of its owner.
    pub fn knows(&self, session: SessionId) -> bool {
        self.latest.iter().any(|it| it.owner == session.owner && it.number >= session.number)
    }

    pub(crate) fn apply(&mut self, zxid: Zxid, change: &TreeChange) {
        match change {
            TreeChange::Open(session) => {
                if !self.knows(*session) {
                    self.latest.retain(|it| it.owner != session.owner);
                    self.latest.push(*session);
                    self.sessions.push((*session, 0));
                }
            }
            TreeChange::Close { session, deletes_znodes } => {
                self.sessions.retain(|(open, _)| open != session);
                if *deletes_znodes {
                    self.delete(zxid, &|_, znode| znode.session == *session);
                }
            }
            TreeChange::Create { session, xid, path } => {
                if self.admit(*session, *xid) {
                    self.create(zxid, *session, path);
                }
            }
            TreeChange::Delete { session, xid, path, sequence } => {
                if self.admit(*session, *xid) {
                    self.delete(zxid, &|parent, it| *parent == **path && it.sequence == *sequence);
                }
            }
        }
    }

    /// A write takes effect only if its session is open and it is not a retry.
    fn admit(&mut self, session: SessionId, xid: u64) -> bool {
        let open = self.sessions.iter_mut().find(|(open, last)| *open == session && *last < xid);
        open.map(|(_, last)| *last = xid).is_some()
    }

    fn create(&mut self, zxid: Zxid, session: SessionId, path: &Text) {
        let place = self.parents.iter().position(|it| it.path == *path).unwrap_or_else(|| {
            let (path, children) = (path.clone(), Vec::new());
            self.parents.push(Parent { path, sequence: 0, pzxid: zxid, children });
            self.parents.len() - 1
        });
        let parent = &mut self.parents[place];
        parent.sequence += 1;
        parent.pzxid = zxid;
        parent.children.push(Znode { sequence: parent.sequence, session, czxid: zxid });
    }

    fn delete(&mut self, zxid: Zxid, matches: &dyn Fn(&str, &Znode) -> bool) {
        for parent in &mut self.parents {
            let before = parent.children.len();
            parent.children.retain(|znode| !matches(&parent.path, znode));
            if parent.children.len() < before {
                parent.pzxid = zxid;
            }
        }
    }
}
