//! The writes of a history, and whether a value that is read or stored still has them. Where values
//! repeat, a write gets the benefit of the doubt.

use crate::machine::{OperationData, OperationKind, OperationOutcome, Text};
use crate::process::NodeId;
use crate::world::Operation;
use alloc::format;
use alloc::vec::Vec;

/// An operation that has changed a key, or may yet.
pub(super) struct Write {
    pub key: Text,
    value: Text,
    is_append: bool,
    pub client: NodeId,
    pub invoked_us: u64,
    /// `u64::MAX` if it was never acknowledged.
    pub returned_us: u64,
}

pub(super) struct Writes(pub Vec<Write>);

impl Writes {
    pub fn of(history: &[(&Operation, OperationData)]) -> Writes {
        let write = |(operation, data): &(&Operation, OperationData)| {
            let returned_us = operation.returned_us.filter(|_| data.outcome.is_some());
            Some(Write {
                key: data.key.clone()?,
                value: data.written()?.clone(),
                is_append: data.kind == OperationKind::Append,
                client: operation.id.client,
                invoked_us: operation.invoked_us,
                returned_us: returned_us.unwrap_or(u64::MAX),
            })
        };
        Writes(history.iter().filter_map(write).collect())
    }

    fn of_key<'a>(&'a self, key: &'a str) -> impl Iterator<Item = &'a Write> {
        self.0.iter().filter(move |write| *write.key == *key)
    }

    /// The other writes that replace the whole value of this one's key.
    pub fn rivals<'a>(&'a self, write: &'a Write) -> impl Iterator<Item = &'a Write> {
        self.of_key(&write.key).filter(move |it| !it.is_append && !core::ptr::eq(*it, write))
    }

    /// The acknowledged appends to a key that no other write can have replaced by this time.
    fn lasting_appends<'a>(&'a self, key: &'a str, by_us: u64) -> impl Iterator<Item = &'a Write> {
        let replacing = self.of_key(key).filter(|it| !it.is_append && it.invoked_us <= by_us);
        let replaced_us = replacing.map(|it| it.returned_us).max();
        self.of_key(key)
            .filter(move |it| it.is_append && replaced_us.is_none_or(|us| us < it.invoked_us))
    }

    /// Whether a value, or one of its siblings, can have come from this write. An append needs as many
    /// copies of its text as it and those before it have added that `counts` accepts.
    pub fn shows(&self, write: &Write, value: &str, counts: impl Fn(&Write) -> bool) -> bool {
        if write.is_append {
            let is_same =
                |it: &&Write| it.value == write.value && it.returned_us <= write.returned_us;
            let same = self.lasting_appends(&write.key, u64::MAX).filter(is_same);
            return value.matches(&*write.value).count()
                >= same.filter(|it| counts(it)).count().max(1);
        }
        format!(" | {value} | ").contains(&format!(" | {} | ", write.value))
            || value.starts_with(&*write.value) && self.of_key(&write.key).any(|it| it.is_append)
    }

    /// Whether an operation is a read that lacks a write which was acknowledged before it began.
    pub fn is_stale(&self, read: &Operation, data: &OperationData) -> bool {
        let (Some(key), Some(OperationOutcome::Found(found))) = (&data.key, &data.outcome) else {
            return false;
        };
        let is_finished = |write: &&Write| write.returned_us < read.invoked_us;
        let Some(found) = found else { return self.of_key(key).any(|it| is_finished(&it)) };
        let puts = || self.of_key(key).filter(|write| !write.is_append);
        let latest_us = puts().filter(is_finished).map(|write| write.invoked_us).max();
        let mut sources = puts().filter(|write| self.shows(write, found, |_| true)).peekable();
        let is_overwritten =
            sources.peek().is_some() && sources.all(|write| Some(write.returned_us) < latest_us);
        let by_us = read.returned_us.unwrap_or(u64::MAX);
        let appends: Vec<&Text> =
            self.lasting_appends(key, by_us).filter(is_finished).map(|it| &it.value).collect();
        is_overwritten
            || found.len() < appends.iter().map(|text| text.len()).sum()
            || appends.iter().any(|text| !found.contains(&***text))
    }
}
