//! For the checks: the committed tree, and when each of its parents and znodes changed.

use super::message::{Target, Watch};
use crate::kit::*;
use crate::zab::tree::Tree;
use crate::zab::{Change, Txn, Zxid};

/// What has happened under one parent.
#[derive(Clone, Debug, Default)]
struct Changes {
    /// Every zxid that created or deleted a child, in order.
    zxids: Chunked<Zxid>,
    /// For each sequence number from 1, the zxid that deleted that child.
    deletions: Chunked<Option<Zxid>>,
    /// The sequence numbers of the present children.
    children: Vec<u64>,
}

#[derive(Clone, Debug, Default)]
pub struct TreeHistory {
    pub tree: Tree,
    /// How many transactions the tree reflects.
    pub index: u64,
    /// One for each of the tree's parents, in the same order.
    parents: Vec<Changes>,
}

impl TreeHistory {
    pub fn apply(&mut self, txn: &Txn) {
        self.index += 1;
        let Change::Tree(change) = &txn.change else { return };
        self.tree.apply(txn.zxid, change);
        self.parents.resize_with(self.tree.parents.len(), Changes::default);
        let parents = self.tree.parents.iter().zip(&mut self.parents);
        for (parent, changes) in parents.filter(|(parent, _)| parent.pzxid == txn.zxid) {
            changes.zxids.push(txn.zxid);
            if (changes.deletions.len() as u64) < parent.sequence {
                changes.deletions.push(None);
            }
            let children: Vec<u64> = parent.children.iter().map(|znode| znode.sequence).collect();
            for gone in changes.children.iter().filter(|it| children.binary_search(it).is_err()) {
                if let Some(deletion) = changes.deletions.get_mut(*gone as usize - 1) {
                    *deletion = Some(txn.zxid);
                }
            }
            changes.children = children;
        }
    }

    /// The zxid of the change that a watch waits for, if that change is committed.
    pub fn trigger(&self, watch: &Watch) -> Option<Zxid> {
        let place = self.tree.parents.iter().position(|parent| parent.path == watch.path)?;
        let Changes { zxids, deletions, .. } = &self.parents[place];
        match watch.target {
            Target::Children(since) => zxids.get(zxids.partition_point(|it| *it <= since)).copied(),
            Target::Child(sequence) => *deletions.get(sequence.checked_sub(1)? as usize)?,
        }
    }

    /// Roughly how many heap bytes it does not share with a later copy.
    pub fn heap_size(&self, later: Option<&TreeHistory>) -> usize {
        let of = |(place, changes): (usize, &Changes)| {
            let later = later.and_then(|later| later.parents.get(place));
            changes.zxids.weight(later.map(|it| &it.zxids), |_| 0)
                + changes.deletions.weight(later.map(|it| &it.deletions), |_| 0)
        };
        self.parents.iter().enumerate().map(of).sum()
    }
}
