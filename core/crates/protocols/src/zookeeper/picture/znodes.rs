//! The committed znodes in the picture, with the arrows of their owners and watchers.

use super::super::declare::{Invariant, WORKERS};
use super::super::message::{Kind, Target};
use super::history::{WOKEN, ZNODE};
use super::{View, colour, owners, session};
use crate::kit::figure::{Connector, Direction, Note, Part};
use crate::kit::*;
use crate::zab::tree::Parent;
use alloc::format;
use happens_before_primitives::order::CompactSort;

const PARENTS_MAX: usize = 3;
const CHILDREN_MAX: usize = 6;
const DELETED_MAX: usize = 2;
/// A watch that has fired is drawn for this long.
const FIRED_SHOWN_US: u64 = ms(250);

struct Child {
    sequence: u64,
    owner: NodeId,
    is_deleted: bool,
    is_holder: bool,
}

/// A parent with its first children, and those that have just been deleted.
pub(super) struct Folder {
    pub path: Text,
    children: Vec<Child>,
    more: usize,
}

pub(super) fn folders(view: &View, past: &Past) -> Vec<Folder> {
    let folder = |parent: &Parent| {
        let permits =
            if *parent.path == *WORKERS { 0 } else { view.config().permits(&parent.path) };
        let deleted = owners(view).filter_map(|owner| {
            let sequence = past.state(ZNODE, owner).filter(|it| *it.text == *parent.path)?.colour;
            let is_deleted = parent.children.iter().all(|it| it.sequence != sequence);
            is_deleted.then_some(Child { sequence, owner, is_deleted, is_holder: false })
        });
        let mut children: Vec<Child> = deleted.collect();
        children.order_by_key(|it| it.sequence);
        children.drain(..children.len().saturating_sub(DELETED_MAX));
        children.extend(parent.children.iter().take(CHILDREN_MAX).enumerate().map(
            |(place, it)| {
                let (sequence, owner) = (it.sequence, it.session.owner);
                Child { sequence, owner, is_deleted: false, is_holder: place < permits }
            },
        ));
        children.order_by_key(|it| it.sequence);
        let more = parent.children.len().saturating_sub(CHILDREN_MAX);
        Folder { path: parent.path.clone(), children, more }
    };
    view.checker().tree().parents.iter().take(PARENTS_MAX).map(folder).collect()
}

impl Folder {
    /// A child's path, which names its cell, if it is drawn.
    fn name(&self, sequence: u64) -> Option<String> {
        self.children
            .iter()
            .any(|it| it.sequence == sequence)
            .then(|| format!("{}/{sequence}", self.path))
    }

    pub(super) fn part(&self, view: &View) -> Part {
        let cell = |child: &Child| {
            let is_wrong = view.violations().iter().any(|violation| {
                let check = Invariant::at(violation.check);
                matches!(check, Some(Invariant::Ephemeral | Invariant::OneZnode))
                    && violation.nodes.contains(&child.owner)
            });
            let fill = if child.is_holder { Fill::Settled } else { Fill::Held };
            let chip = Chip::new(fill, format!("znode {}", child.sequence));
            Part::cell(chip.colour(colour(view, child.owner)).wrong_if(is_wrong))
                .named(self.name(child.sequence).unwrap_or_default())
                .subtitle(format!("of {}", view.name(child.owner)))
                .struck_if(child.is_deleted)
        };
        let more = (self.more > 0).then(|| Part::text(format!("+{}", self.more)));
        let root = Part::cell(Chip::outlined(&self.path)).named(&self.path);
        Part::tree(Direction::Flow, root, self.children.iter().map(cell).chain(more))
    }
}

/// The number of the znode whose deletion has last woken a client, and when.
fn woken(past: &Past, id: NodeId) -> Option<(u64, u64)> {
    past.points(WOKEN, id).pop().map(|point| (point.dot.colour, point.time_us))
}

/// The cell of a znode in the queue that a client has last joined.
fn name_in_queue(past: &Past, folders: &[Folder], id: NodeId, sequence: u64) -> Option<String> {
    let path = past.state(ZNODE, id)?.text;
    folders.iter().find(|it| *it.path == *path)?.name(sequence)
}

fn herd(view: &View) -> Option<NodeId> {
    view.violations()
        .iter()
        .find(|it| it.check == Invariant::NoHerd.index())?
        .nodes
        .first()
        .copied()
}

/// An arrow from each watcher to what it watches, which turns around when the watch fires.
pub(super) fn arrows(view: &View, past: &Past, folders: &[Folder]) -> Vec<Connector> {
    let mut arrows = Vec::new();
    for id in view.clients() {
        let Some(session) = session(view, id) else { continue };
        let own = colour(view, id);
        let fired = |from: String| {
            let label = Chip::held("fired").colour(own).wrong_if(herd(view).is_some());
            let arrow = Connector::new(from, id, label).bold_if(true);
            arrow.carries(session.connection.peer, id).only([Kind::Notification.index()])
        };
        for watch in &session.watches {
            let Some(folder) = folders.iter().find(|it| it.path == watch.path) else { continue };
            let watched = match watch.target {
                Target::Children(_) => Some(folder.path.to_string()),
                Target::Child(sequence) => folder.name(sequence),
            };
            arrows.extend(watched.map(|watched| match watch.is_due(view.checker().tree()) {
                true => fired(watched),
                false => Connector::new(id, watched, Chip::pending("watch").colour(own)),
            }));
        }
        let recent = woken(past, id).filter(|it| view.now_us() < it.1 + FIRED_SHOWN_US);
        arrows.extend(recent.and_then(|it| name_in_queue(past, folders, id, it.0)).map(fired));
    }
    arrows
}

pub(super) fn violation(view: &View, past: &Past, folders: &[Folder]) -> Option<Note> {
    let id = herd(view)?;
    let (sequence, _) = woken(past, id)?;
    let woken = view.clients().filter(|&it| woken(past, it).is_some_and(|it| it.0 == sequence));
    let title = format!("{} clients woken", Some(woken.count()).filter(|it| *it > 1)?);
    let note = Note::new(
        name_in_queue(past, folders, id, sequence)?,
        title,
        "Only the next in line can go on.",
    );
    Some(note.wrong_if(true))
}
