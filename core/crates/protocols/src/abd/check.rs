//! The ABD register's invariants, checked after every handler for the node that ran it. Durability
//! is checked against the disks, not against what replicas report.

use super::declare::Invariant;
use super::message::{Content, Message, Record, Tag};
use super::{Abd, Client, Node, content_text};
use crate::common::checks::remains::{concluded, on_disks};
use crate::common::checks::survival::kept_nowhere;
use crate::common::checks::survival::{confirm_loss, only_in_transit};
use crate::kit::*;
use crate::renaming::Beside;
use alloc::format;
use litemap::LiteMap;

/// The checker's record of one replica.
#[derive(Clone, Debug, Default, Hash)]
struct Known {
    /// The latest tag of each register.
    tags: LiteMap<Text, Tag>,
    /// The highest tag acknowledged for each register. This is kept across restarts.
    acked: LiteMap<Text, Tag>,
    /// The highest tag synced to disk for each register.
    synced: LiteMap<Text, Tag>,
    /// How many of its disk records the checker has read.
    records: Beside<usize>,
    /// Written tags that are not yet known to be synced, each with its record's position.
    unsynced: Vec<(Text, Tag, u64)>,
    /// The contents of its disk while it is down.
    kept: Beside<Chunked<Record>>,
}

/// The checks' state.
#[derive(Clone, Debug, Hash)]
pub struct Invariants {
    replicas: Vec<Known>,
    /// For each register, the first value seen with each tag, in the order of the tags.
    values: LiteMap<Text, Chunked<(Tag, Content)>>,
    /// The highest tag of a complete operation, by register.
    complete: LiteMap<Text, Tag>,
    examined: Examined,
}

/// Raises the tag of `key` to `tag`, unless it is already higher.
fn raise(tags: &mut LiteMap<Text, Tag>, key: &Text, tag: Tag) {
    match tags.get_mut(key) {
        Some(known) => *known = (*known).max(tag),
        None => drop(tags.insert(key.clone(), tag)),
    }
}

/// Whether a client, or a message in flight, may still bring this tag or a higher one to a replica.
fn is_in_transit(view: &WorldView<Abd>, key: &Text, tag: Tag) -> bool {
    let is_held = |id| {
        let Some(Node::Client(Client { open: Some(open), .. })) = view.process(id) else {
            return false;
        };
        open.command.key() == key && open.tag >= tag
    };
    let is_sent = |message: &Message| matches!(message, Message::Update(_, of, sent, _) if of == key && *sent >= tag);
    view.clients().any(is_held) || view.flights().any(|(_, message)| is_sent(message))
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            replicas: alloc::vec![Known::default(); usize::from(servers)],
            values: LiteMap::new(),
            complete: LiteMap::new(),
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        let Node::Replica(replica) = process else { return };
        let known = &mut self.replicas[node.index()];
        let registers = replica.registers.iter();
        known.tags = registers.map(|(key, register)| (key.clone(), register.tag)).collect();
        known.read_disk(records);
        *known.kept = Chunked::default();
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        match process {
            Node::Client(client) => self.check_client(node, client, fresh, kernel, found),
            Node::Replica(_) => {
                self.replicas[node.index()].count_synced(node, kernel);
                self.check_records(node, fresh, found);
                self.check_acked(node, fresh, kernel, found);
            }
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        _found: &mut Findings,
    ) {
        if let Some(known) = self.replicas.get_mut(node.index()) {
            known.read_disk(records);
            known.count_synced(node, kernel);
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if let Some(known) = self.replicas.get_mut(node.index()) {
            known.read_disk(records);
            *known.kept = records.clone();
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let of = |known: &Known| {
            let tags = known.tags.len() + known.acked.len() + known.synced.len();
            tags * size_of::<(Text, Tag)>() + size_of_val(&*known.unsynced)
        };
        let values = self.values.iter().map(|(key, values)| {
            values.weight(later.and_then(|later| later.values.get(key)), |_| 0)
        });
        size_of_val(&*self.replicas)
            + self.replicas.iter().map(of).sum::<usize>()
            + values.sum::<usize>()
            + self.complete.len() * size_of::<(Text, Tag)>()
    }

    /// The number of registers on which an operation has completed.
    fn committed(&self) -> u64 {
        self.complete.len() as u64
    }
}

impl Known {
    /// Reads new disk records, and forgets any that the disk has lost.
    fn read_disk(&mut self, records: &Chunked<Record>) {
        self.unsynced.retain(|(_, _, write)| *write <= records.len() as u64);
        *self.records = self.records.min(records.len());
        for (position, record) in (*self.records as u64 + 1..).zip(records.iter_from(*self.records))
        {
            if let Record::Stored(key, tag, _) = record {
                self.unsynced.push((key.clone(), *tag, position));
            }
        }
        *self.records = records.len();
    }

    /// Moves the tags whose records are now durable from `unsynced` to `synced`.
    fn count_synced(&mut self, node: NodeId, kernel: &Kernel) {
        let disk = &kernel.node(node).disk;
        let synced = &mut self.synced;
        self.unsynced.retain(|(key, tag, write)| {
            let holds = disk.holds(*write);
            if holds {
                raise(synced, key, *tag);
            }
            !holds
        });
    }
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        match Invariant::at(check) {
            Some(Invariant::OneValue | Invariant::Monotonic) => {
                self.examined.judgement(check, "stored value", "stored values")
            }
            Some(Invariant::Durability) => {
                self.examined.judgement(check, "operation with a value", "operations with a value")
            }
            Some(Invariant::Linearizable | Invariant::Assertions) | None => Judgement::Unreported,
        }
    }

    /// A returned value, or a newer one, must still be on some replica, even if none restarts.
    pub(super) fn conclude(&self, view: &WorldView<Abd>, check: u8) -> Result<Judgement, Finding> {
        let mut judgement = self.judgement(check);
        if check != Invariant::Durability.index() {
            return Ok(judgement);
        }
        let stored = self.stored_tags(view);
        for (key, tag) in self.complete.iter() {
            if stored.get(key).copied().unwrap_or(Tag::NONE) >= *tag {
                continue;
            }
            judgement = if is_in_transit(view, key, *tag) {
                only_in_transit()
            } else {
                let statement =
                    format!("No replica has the value of {key} with tag {} any more.", tag.short());
                let violation = Invariant::Durability
                    .finding(NodeId(0), statement)
                    .because(kept_nowhere())
                    .key(key)
                    .value(tag.short());
                confirm_loss(view, violation.epoch(tag.number))?
            };
        }
        Ok(judgement)
    }

    /// The highest tag of each register that any replica has, in memory or on disk.
    fn stored_tags(&self, view: &WorldView<Abd>) -> LiteMap<Text, Tag> {
        let mut tags = LiteMap::new();
        for (id, known) in view.servers().zip(&self.replicas) {
            if let Some(Node::Replica(replica)) = view.process(id) {
                replica.registers.iter().for_each(|(key, it)| raise(&mut tags, key, it.tag));
            }
            for record in known.kept.iter() {
                if let Record::Stored(key, tag, _) = record {
                    raise(&mut tags, key, *tag);
                }
            }
        }
        tags
    }

    /// The value first stored with this tag. If there is none, it records `content` as that value.
    fn earlier_value(&mut self, key: &Text, tag: Tag, content: &Content) -> Option<Content> {
        if !self.values.contains_key(key) {
            self.values.insert(key.clone(), Chunked::default());
        }
        let values = self.values.get_mut(key)?;
        let position = values.partition_point(|(known, _)| *known < tag);
        if let Some((_, first)) = values.get(position).filter(|(known, _)| *known == tag) {
            return Some(first.clone());
        }
        // A new tag is nearly always the highest, so little has to move.
        let higher: Vec<_> = values.iter_from(position).cloned().collect();
        values.truncate(position);
        values.push((tag, content.clone()));
        higher.into_iter().for_each(|value| values.push(value));
        None
    }

    /// Checks that a replica's tags never decrease, and that each tag has only one value.
    fn check_records(&mut self, node: NodeId, fresh: &[EffectOf<Node>], found: &mut Findings) {
        for effect in fresh {
            let Effect::Write(Record::Stored(key, tag, content)) = effect else { continue };
            let wrong = |check: Invariant, statement| {
                check.finding(node, statement).key(key).epoch(tag.number)
            };
            let known = &mut self.replicas[node.index()];
            let before = known.tags.get(key).copied().unwrap_or_default();
            if *tag < before {
                let (now, before) = (tag.short(), before.short());
                let statement = format!(
                    "{}'s tag for {key} went back from {before} to {now}.",
                    server_name(node)
                );
                found.push(wrong(Invariant::Monotonic, statement).value(now).expected(before));
            }
            known.tags.insert(key.clone(), *tag);
            self.examined.note(Invariant::Monotonic.index());
            self.examined.note(Invariant::OneValue.index());
            if let Some(first) = self.earlier_value(key, *tag, content).filter(|it| it != content) {
                let (tag, first, second) =
                    (tag.short(), content_text(&first), content_text(content));
                let statement =
                    format!("{key} = {first} and {key} = {second} have the same tag, {tag}.");
                found.push(wrong(Invariant::OneValue, statement).value(first).value(second));
            }
        }
    }

    /// Checks that a replica still has every tag that it acknowledged, even after a restart.
    fn check_acked(
        &mut self,
        node: NodeId,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let known = &mut self.replicas[node.index()];
        for (key, acked) in known.acked.iter() {
            let has = known.tags.get(key).copied().unwrap_or_default();
            if has < *acked {
                let (has, acked) = (has.short(), acked.short());
                let statement = format!(
                    "{} acknowledged tag {acked} for {key}, but now has tag {has}.",
                    server_name(node)
                );
                found.push(
                    Invariant::Monotonic
                        .finding(node, statement)
                        .key(key)
                        .value(has)
                        .expected(acked),
                );
            }
        }
        // An acknowledgement that is waiting for the disk has not been sent yet.
        let durable = kernel.node(node).disk.durable;
        for effect in fresh {
            if let Effect::Send { message: Message::Ack(_, key, tag), after, .. } = effect
                && after.0 <= durable
            {
                raise(&mut known.acked, key, *tag);
            }
        }
    }

    /// Checks that the value of a completed operation is synced on a majority of the disks.
    fn check_client(
        &mut self,
        node: NodeId,
        client: &Client,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let done = |effect: &EffectOf<Node>| matches!(effect, Effect::Reply { .. });
        let (true, Some((_, key, tag))) = (fresh.iter().any(done), &client.last) else { return };
        raise(&mut self.complete, key, *tag);
        let has = |known: &&Known| known.synced.get(key).is_some_and(|synced| synced >= tag);
        let disks = self.replicas.iter().filter(has).count();
        let of = self.replicas.len();
        self.examined.add(Invariant::Durability.index(), u64::from(*tag != Tag::NONE));
        if *tag != Tag::NONE && disks < usize::from(majority(of as u16)) {
            let who = kernel.name_of(node);
            let statement = format!(
                "{who} finished with a value of {key} that is on only {disks} of {of} disks."
            );
            found.push(Invariant::Durability.finding(node, statement).key(key));
        }
    }
}

/// Checks that each returned value, or a newer one, is on a majority of intact disks.
pub(super) fn examine_loss(view: &WorldView<Abd>, check: u8) -> Remains {
    if check != Invariant::Durability.index() {
        return Remains::Intact;
    }
    let disks: Vec<Node> = view.servers().filter_map(|id| view.recovered(id)).collect();
    view.checker().complete.iter().fold(concluded(view, check), |remains, (key, tag)| {
        let has_it = |disk: &&Node| {
            let Node::Replica(replica) = disk else { return false };
            replica.registers.get(key).map_or(Tag::NONE, |it| it.tag) >= *tag
        };
        let (copies, needed) =
            (disks.iter().filter(has_it).count(), usize::from(majority(view.kernel().servers)));
        remains.then(|| on_disks(copies, needed, || format!("the value of {key}")))
    })
}
