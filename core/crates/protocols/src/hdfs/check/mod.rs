//! The checks. They compare what clients were told with what is on the disks. The name node's memory
//! is consulted only to tell whether it has come to rest.

mod disks;
mod replication;

use super::client::Job;
use super::declare::{Event, Invariant, Op};
use super::namespace::{Edit, Lease};
use super::replica::{BlockId, Extent};
use super::request::Piece;
use super::{Answer, FileSystem, Node, Record};
use crate::common::checks::remains::{caught_up, concluded, on_disks};
use crate::common::pictures::text::thousands;
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::format;
use disks::Disks;
use litemap::LiteMap;

/// What was true when a client's current operation began.
#[derive(Clone, Debug)]
struct Begun {
    id: RequestId,
    file: Text,
    lease: Option<Lease>,
    /// For a read, the file's acknowledged bytes.
    acked: Vec<(BlockId, Vec<Extent>)>,
}

/// The checks' state.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    pub(super) disks: Disks,
    /// For each data node and the name node, how many of its records have been read.
    records_read: Vec<usize>,
    /// The bytes whose operations have succeeded, until their file is deleted or replaced.
    acked: BTreeMap<BlockId, Vec<Extent>>,
    /// By client.
    begun: LiteMap<NodeId, Begun>,
    /// Violations that were found when a node went down, where none can be reported.
    unreported: Vec<Finding>,
    restart: replication::Restart,
    examined: Examined,
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let volumes = alloc::vec![Default::default(); servers.into()];
        Invariants {
            disks: Disks { volumes, ..Disks::default() },
            records_read: alloc::vec![0; usize::from(servers) + 1],
            ..Invariants::default()
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, _: &Chunked<Record>) {
        match process {
            Node::Data(_) => self.disks.volumes[node.index()].erased.clear(),
            Node::Name(_) => self.note_restart(),
            Node::Client(_) => {}
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        found.extend(self.unreported.drain(..));
        match process {
            Node::Name(own) => found.extend(self.needless_copy(node, &own.config, effects, kernel)),
            Node::Client(own) => {
                for effect in effects {
                    if let Effect::Reply { request, response, .. } = effect {
                        self.answered(*request, response, found);
                    }
                }
                own.job.iter().for_each(|job| self.note_start(job));
            }
            Node::Data(_) => {}
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let durable = kernel.node(node).disk.durable as usize;
        self.read_records(node, records, durable, kernel.now_us, found);
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        let Some(read) = self.records_read.get_mut(node.index()) else { return };
        let mut found = Findings::default();
        if *read > records.len() {
            *read = records.len();
            self.disks.reload(node, records);
            found.extend(self.acked.keys().find_map(|block| self.loss(*block, node)));
        }
        self.read_records(node, records, records.len(), 0, &mut found);
        self.unreported.extend(found);
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.disks.namespace.blocks.len() * 512
    }
}

fn violation(check: Invariant, at: NodeId, block: BlockId, statement: String) -> Finding {
    check.finding(at, statement).cite(Event::Allocate.cited().index(block)).index(block)
}

impl Invariants {
    fn read_records(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        upto: usize,
        now_us: u64,
        found: &mut Findings,
    ) {
        let Some(read) = self.records_read.get_mut(node.index()).filter(|it| **it < upto) else {
            return;
        };
        let first = core::mem::replace(read, upto);
        for record in records.iter_from(first).take(upto - first) {
            match record {
                Record::Replica(block, replica) => {
                    self.disks.apply(node, record);
                    if replica.is_none() {
                        self.disks.volumes[node.index()].deleted = Some((*block, now_us));
                    }
                    found.extend(self.loss(*block, node));
                }
                Record::Edits(edits, _) => edits.iter().for_each(|it| self.edited(node, it, found)),
            }
        }
    }

    fn edited(&mut self, node: NodeId, edit: &Edit, found: &mut Findings) {
        let namespace = &mut self.disks.namespace;
        if let Edit::Lease(file, Some(Lease::Held(_))) | Edit::Delete(file) = edit
            && namespace.lease(file).is_some()
        {
            let statement = format!("{file} is opened for writing while it still has a writer.");
            let writer = match namespace.lease(file) {
                Some(Lease::Held(held)) => Some(Event::Open.cited().peer(held.client)),
                _ => None,
            };
            let finding = Invariant::OneWriter.finding(node, statement).key(file);
            found.push(writer.into_iter().fold(finding, Finding::cite));
        }
        match edit {
            Edit::Lease(_, Some(Lease::Held(_))) => {
                self.examined.note(Invariant::OneWriter.index())
            }
            Edit::Delete(file) => {
                namespace.blocks_of(file).iter().for_each(|it| _ = self.acked.remove(it))
            }
            _ => {}
        }
        namespace.apply(edit);
        if let Edit::Complete { block, .. } | Edit::Abandon(block) | Edit::Pipeline(block, ..) =
            edit
        {
            self.restart.blocks.remove(block);
            found.extend(self.loss(*block, node));
        }
    }

    /// The violation, if some acknowledged bytes of a block are gone.
    fn loss(&self, block: BlockId, at: NodeId) -> Option<Finding> {
        let acked = self.acked.get(&block)?;
        let end = acked.iter().map(|it| it.end).max()?;
        let is_kept =
            || self.disks.usable(block).any(|(_, it)| acked.iter().all(|e| it.content.holds(e)));
        let statement = match self.disks.namespace.blocks.get(&block) {
            None => {
                format!("Block {block} has acknowledged bytes, but belongs to no file any more.")
            }
            Some(it) if it.pipeline.is_none() && it.length < end => {
                let (length, end) = (thousands(it.length), thousands(end));
                format!("Block {block} is cut to {length} bytes, but {end} were acknowledged.")
            }
            Some(_) if is_kept() => return None,
            Some(_)
                if self
                    .disks
                    .volumes
                    .get(at.index())
                    .and_then(|it| it.replicas.get(&block))
                    .is_some_and(|it| it.is_corrupt) =>
            {
                format!(
                    "Block {block} is corrupt on {}, and no other replica has its bytes.",
                    server_name(at)
                )
            }
            Some(_) => format!("No usable replica of block {block} has its acknowledged bytes."),
        };
        Some(violation(Invariant::Survival, at, block, statement))
    }

    fn note_start(&mut self, job: &Job) {
        let (id, file) = (job.id, &job.request.file);
        if self.begun.get(&id.client).is_some_and(|it| it.id == id) {
            return;
        }
        let namespace = &self.disks.namespace;
        let blocks = if job.request.op == Op::Read { namespace.blocks_of(file) } else { &[] };
        let acked =
            blocks.iter().filter_map(|it| Some((*it, self.acked.get(it)?.clone()))).collect();
        let begun = Begun { id, file: file.clone(), lease: namespace.lease(file), acked };
        self.begun.insert(id.client, begun);
    }

    fn answered(&mut self, id: RequestId, answer: &Answer, found: &mut Findings) {
        let Some(begun) = self.begun.remove(&id.client).filter(|it| it.id == id) else { return };
        match answer {
            Answer::Done(written) => {
                self.examined.add(Invariant::Survival.index(), (!written.is_empty()).into());
                written
                    .iter()
                    .for_each(|(block, it)| self.acknowledged(&begun, *block, *it, found));
            }
            Answer::Read(pieces) => {
                self.examined.add(Invariant::Reads.index(), (!pieces.is_empty()).into());
                found.extend(self.bad_read(&begun, pieces));
            }
            Answer::Failed(_) => {}
        }
    }

    fn acknowledged(
        &mut self,
        begun: &Begun,
        block: BlockId,
        extent: Extent,
        found: &mut Findings,
    ) {
        let Begun { id, file, lease, .. } = begun;
        if extent.writer != *id && matches!(lease, Some(Lease::Held(it)) if *it != extent.writer) {
            let statement = format!("A client writes {file} after its lease has gone to another.");
            found.push(Invariant::OneWriter.finding(id.client, statement).key(file).operation(*id));
        }
        // The answer may arrive after somebody else has deleted or replaced the file.
        if self.disks.namespace.files.get(file).is_some_and(|it| block > it.created_after) {
            let acked = self.acked.entry(block).or_default();
            acked.retain(|it| it.writer != extent.writer);
            acked.push(extent);
            found.extend(self.loss(block, id.client));
        }
    }

    /// A read must return every byte that was acknowledged before it began.
    fn bad_read(&self, begun: &Begun, pieces: &[Piece]) -> Option<Finding> {
        let report = |piece: &Piece, what| {
            let (block, name) = (piece.block, server_name(piece.from));
            let statement =
                format!("A read returns block {block} from {name}, whose replica {what}.");
            violation(Invariant::Reads, piece.from, block, statement)
        };
        if let Some(piece) = pieces.iter().find(|it| it.replica.is_corrupt) {
            return Some(report(piece, "is corrupt"));
        }
        let mut kept = begun.acked.iter().filter(|(block, _)| self.acked.contains_key(block));
        kept.find_map(|(block, acked)| match pieces.binary_search_by_key(block, |it| it.block) {
            Ok(at) if acked.iter().all(|it| pieces[at].replica.content.holds(it)) => None,
            Ok(at) => Some(report(&pieces[at], "lacks acknowledged bytes")),
            Err(_) => {
                let statement = format!("A read leaves out block {block}.");
                Some(violation(Invariant::Reads, begun.id.client, *block, statement))
            }
        })
    }
}

pub(super) fn judgement(view: &WorldView<FileSystem>, check: u8) -> Judgement {
    let checker = view.checker();
    let (singular, plural) = match Invariant::at(check) {
        _ if checker.unreported.iter().any(|it| it.check == check) => {
            return Judgement::TooEarly("a disk has just lost records".into());
        }
        Some(Invariant::Spread) => return replication::judgement(view),
        Some(Invariant::Survival) => ("acknowledged write", "acknowledged writes"),
        Some(Invariant::Reads) => ("read", "reads"),
        Some(Invariant::OneWriter) => ("lease", "leases"),
        _ => ("restart of the name node", "restarts of the name node"),
    };
    checker.examined.judgement(check, singular, plural)
}

pub(super) fn conclude(view: &WorldView<FileSystem>, check: u8) -> Result<Judgement, Finding> {
    let unreported = view.checker().unreported.iter().find(|it| it.check == check).cloned();
    let at_rest = || replication::at_rest(view).filter(|it| it.check == check);
    unreported.or_else(at_rest).map_or_else(|| Ok(judgement(view, check)), Err)
}

/// A data node with a damaged record does not start again, so its replicas do not count.
pub(super) fn examine_loss(view: &WorldView<FileSystem>, check: u8) -> Remains {
    let (checker, name_node) = (view.checker(), NodeId(view.kernel().servers));
    let intact = |block| checker.disks.usable(block).filter(|it| !view.is_damaged(it.0));
    let remains = match Invariant::at(check) {
        Some(Invariant::Survival) => {
            checker.acked.iter().fold(concluded(view, check), |remains, (&block, acked)| {
                let whole =
                    intact(block).filter(|(_, it)| acked.iter().all(|e| it.content.holds(e)));
                let copies = whole.count();
                remains.then(|| on_disks(copies, 1, || format!("block {block}")))
            })
        }
        Some(Invariant::Spread) => {
            let mut blocks = checker.disks.namespace.complete_blocks().map(|it| it.0);
            let is_short = |block: &BlockId| {
                let usable = checker.disks.usable(*block).count();
                intact(*block).count() < usable.min(view.config_of(name_node).replication)
            };
            let doubt =
                |block| Remains::InDoubt(format!("block {block} has a replica on a damaged disk"));
            blocks.find(is_short).map_or(Remains::Intact, doubt)
        }
        _ => return Remains::Intact,
    };
    // The name node's log is the only record of which blocks make up a file.
    remains.then(|| caught_up(view, [name_node].into_iter(), |_| false, "some edits of its files"))
}
