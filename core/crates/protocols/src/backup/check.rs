//! What should hold of a primary-backup group, checked after every handler for the server that
//! it touched. Which of it is promised depends on the mode and on the system: see `declare`.
//! Logs are compared by chained hashes, so each check is O(log n) in the length of the run.
//! Never looks at messages: only at what servers hold and have on disk.

use super::declare::Invariant;
use super::{Mode, Node, PrimaryBackup, Record, Server};
use crate::common::epoch_log::{Change, Entry, OnDisk, chain};
use crate::common::survival::{confirm_loss, first_lost};
use crate::kit::*;
use crate::renaming::Beside;
use alloc::format;

/// What is known of one server.
#[derive(Clone, Debug, Default, Hash)]
struct Known {
    epoch: u64,
    commit: u64,
    leading: bool,
    /// It leads, and its epoch is on disk: the others may hear of it.
    announced: bool,
    /// Chained hash of the log in memory up to each index; none while it is down.
    log: Chunked<u64>,
    disk: OnDisk,
    /// Its epoch when all that it had written was last synced. A restart must not lose it.
    synced_epoch: Beside<u64>,
}

/// The checks' state.
#[derive(Clone, Debug, Hash)]
pub struct Invariants {
    servers: Vec<Known>,
    /// Who led in each epoch, in the order of time.
    leaders: Chunked<(u64, NodeId)>,
    /// By index: for each epoch in which it had an entry the log up to that, and who had it first.
    entries: Chunked<Vec<(u64, u64, NodeId)>>,
    /// What was acknowledged: by index the log up to there, as the first primary said so.
    acknowledged: Chunked<u64>,
    examined: Examined,
}

fn change(record: &Record) -> Change<'_> {
    match record {
        Record::Entry(entry) => Change::Entry(entry),
        Record::Truncate(index) => Change::Truncate(*index),
        Record::Epoch(_) => Change::None,
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            servers: alloc::vec![Known::default(); usize::from(servers)],
            leaders: Chunked::default(),
            entries: Chunked::default(),
            acknowledged: Chunked::default(),
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        let Node::Server(server) = process else { return };
        let known = &mut self.servers[node.index()];
        known.disk.follow(records, change);
        known.epoch = server.epoch;
        for entry in server.log.iter_from(1) {
            let hash = chain(known.log.last(), entry);
            known.log.push(hash);
        }
    }

    fn handled(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Vec<Violation>,
    ) {
        let Node::Server(server) = process else { return };
        let known = &self.servers[node.index()];
        let was_leading = known.leading && known.epoch == server.epoch;
        let was_announced = known.announced && known.epoch == server.epoch;
        let mut commit = known.commit;
        let earlier = known.epoch.max(*known.synced_epoch);
        self.examined.add(Invariant::Monotonic.index(), (server.epoch != earlier).into());
        if server.epoch < earlier {
            let (name, epoch) = (server_name(node), server.epoch);
            let statement = format!("{name} went back from epoch {earlier} to epoch {epoch}.");
            found.push(Invariant::Monotonic.violated_at(node, statement));
        }
        for effect in fresh {
            match effect {
                Effect::Write(Record::Entry(entry)) => {
                    self.check_log_matching(node, entry, server.config.epochs, found);
                }
                Effect::Write(Record::Truncate(index)) => {
                    commit = commit.min((*index).max(1) - 1);
                    let log = &mut self.servers[node.index()].log;
                    log.truncate((*index as usize).max(1) - 1);
                }
                _ => {}
            }
        }
        let known = &mut self.servers[node.index()];
        known.epoch = server.epoch;
        known.leading = server.leads();
        known.commit = server.commit;
        known.announced = server.is_announced();
        if server.is_announced() && !was_announced && server.config.epochs {
            self.check_epoch(node, server.epoch, found);
        }
        if server.leads() {
            if !was_leading {
                self.check_take_over(node, server, found);
            }
            for index in commit + 1..=server.commit {
                self.check_acknowledged(node, index, server, kernel, found);
            }
        }
    }

    fn released(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        _found: &mut Vec<Violation>,
    ) {
        if let Some(known) = self.servers.get_mut(node.index()) {
            known.disk.follow(records, change);
            if kernel.node(node).disk.durable >= records.len() as u64 {
                *known.synced_epoch = known.epoch;
            }
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if let Some(known) = self.servers.get_mut(node.index()) {
            let disk = core::mem::take(&mut known.disk);
            *known = Known { disk, synced_epoch: known.synced_epoch, ..Known::default() };
            known.disk.follow(records, change);
        }
    }

    fn share_with(&mut self, earlier: &Invariants) {
        for (known, before) in self.servers.iter_mut().zip(&earlier.servers) {
            known.log.share(&before.log);
            known.disk.share(&before.disk);
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let servers = self.servers.iter().enumerate().map(|(place, known)| {
            let later = later.and_then(|later| later.servers.get(place));
            known.log.weight(later.map(|later| &later.log), |_| 0)
                + known.disk.weight(later.map(|later| &later.disk))
        });
        size_of_val(&*self.servers)
            + servers.sum::<usize>()
            + self.leaders.weight(later.map(|later| &later.leaders), |_| 0)
            + self.entries.weight(later.map(|later| &later.entries), |epochs| {
                size_of_val(&**epochs) + 2 * size_of::<usize>()
            })
            + self.acknowledged.weight(later.map(|later| &later.acknowledged), |_| 0)
    }

    fn committed(&self) -> u64 {
        self.acknowledged.len() as u64
    }
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Epochs) => ("epoch", "epochs"),
            Some(Invariant::OnePrimary) => ("primary", "primaries"),
            Some(Invariant::LogMatching) => ("copied entry", "copied entries"),
            Some(Invariant::Monotonic) => ("change of epoch", "changes of epoch"),
            _ => ("acknowledged entry", "acknowledged entries"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// An acknowledged entry must still be on some server, even if none takes over again.
    pub(super) fn final_judgement(
        &self,
        view: &WorldView<PrimaryBackup>,
        check: u8,
    ) -> Result<Judgement, Violation> {
        if check == Invariant::Survives.index()
            && let Some(loss) = self.find_loss()
        {
            return confirm_loss(view, loss);
        }
        Ok(self.judgement(check))
    }

    fn find_loss(&self) -> Option<Violation> {
        let index = first_lost(self.acknowledged.len(), |place| {
            let hash = self.acknowledged.get(place).copied();
            self.servers.iter().any(|known| {
                known.log.get(place).copied() == hash
                    || known.disk.get(place as u64 + 1).map(|(stored, _)| stored) == hash
            })
        })?;
        let statement = format!("No server has the acknowledged entry {index} any more.");
        Some(Violation { index, ..Invariant::Survives.violated_at(NodeId(0), statement) })
    }

    /// No epoch is led twice. It counts from when the epoch is on disk: before, nobody can have
    /// heard of it, and a crash may take it back.
    fn check_epoch(&mut self, node: NodeId, epoch: u64, found: &mut Vec<Violation>) {
        self.examined.note(Invariant::Epochs.index());
        let first = self.leaders.iter().rev().find(|(known, _)| *known == epoch);
        if let Some(&(_, first)) = first {
            let statement = if first == node {
                format!("{} became the primary of epoch {epoch} a second time.", server_name(node))
            } else {
                format!(
                    "{} and {} both became the primary of epoch {epoch}.",
                    server_name(first),
                    server_name(node)
                )
            };
            let mut nodes = alloc::vec![first, node];
            nodes.dedup();
            let violation = Invariant::Epochs.violated_at(node, statement);
            found.push(Violation { nodes, epoch, ..violation });
        }
        self.leaders.push((epoch, node));
    }

    /// "At any time, there is at most one server whose state satisfies Prmy" (Budhiraja et al.
    /// 1993, Pb1), and who takes over has what was acknowledged.
    fn check_take_over(&mut self, node: NodeId, server: &Server, found: &mut Vec<Violation>) {
        let epoch = server.epoch;
        self.examined.note(Invariant::OnePrimary.index());
        let other = (0..).map(NodeId).zip(&self.servers).find(|(who, k)| *who != node && k.leading);
        if let Some((other, _)) = other {
            let statement =
                format!("{} and {} are both the primary.", server_name(other), server_name(node));
            found.push(Violation {
                nodes: alloc::vec![other, node],
                epoch,
                ..Invariant::OnePrimary.violated_at(node, statement)
            });
        }
        self.check_has_all(node, epoch, found);
    }

    /// Whether a primary's log holds everything that was acknowledged so far.
    fn check_has_all(&self, node: NodeId, epoch: u64, found: &mut Vec<Violation>) {
        let log = &self.servers[node.index()].log;
        let last = self.acknowledged.len();
        if last == 0 || log.get(last - 1) == self.acknowledged.get(last - 1) {
            return;
        }
        // The first acknowledged entry that it lacks: chained hashes differ from there on.
        let (mut low, mut high) = (0, last);
        while low < high {
            let middle = low + (high - low) / 2;
            let same = log.get(middle) == self.acknowledged.get(middle);
            if same { low = middle + 1 } else { high = middle }
        }
        let index = low as u64 + 1;
        let statement = format!(
            "{} is the primary, but lacks the acknowledged entry {index}.",
            server_name(node)
        );
        found.push(Violation {
            cells: alloc::vec![(node, index)],
            epoch,
            index,
            ..Invariant::Survives.violated_at(node, statement)
        });
    }

    /// A primary acknowledges an entry: on the disks that its mode asks for, no other than was
    /// acknowledged before, and no other primary that came later may be without it.
    fn check_acknowledged(
        &mut self,
        node: NodeId,
        index: u64,
        server: &Server,
        kernel: &Kernel,
        found: &mut Vec<Violation>,
    ) {
        let place = index as usize - 1;
        let Some(&hash) = self.servers[node.index()].log.get(place) else { return };
        self.check_durable(node, index, hash, server, kernel, found);
        match self.acknowledged.get(place) {
            Some(known) if *known == hash => {}
            Some(_) => {
                let statement = format!(
                    "{} acknowledged a second, different entry at index {index}.",
                    server_name(node)
                );
                found.push(Violation {
                    cells: alloc::vec![(node, index)],
                    epoch: server.epoch,
                    index,
                    ..Invariant::Survives.violated_at(node, statement)
                });
            }
            None if place == self.acknowledged.len() => {
                self.acknowledged.push(hash);
                self.examined.note(Invariant::Survives.index());
                self.examined.note(Invariant::Durability.index());
                for other in (0..self.servers.len() as u16).map(NodeId) {
                    let known = &self.servers[other.index()];
                    let later = known.epoch > server.epoch || !server.config.epochs;
                    if other != node && known.leading && later {
                        self.check_has_all(other, known.epoch, found);
                    }
                }
            }
            None => {}
        }
    }

    fn check_durable(
        &self,
        node: NodeId,
        index: u64,
        hash: u64,
        server: &Server,
        kernel: &Kernel,
        found: &mut Vec<Violation>,
    ) {
        let has = |who: &NodeId| {
            let stored = self.servers[who.index()].disk.get(index);
            let disk = &kernel.node(*who).disk;
            stored.is_some_and(|(known, write)| known == hash && disk.holds(write))
        };
        let others = || (0..self.servers.len() as u16).map(NodeId).filter(|who| *who != node);
        let holders = others().filter(has).count();
        let demanded = others().filter(|who| server.demands(who.index()));
        let enough = match server.config.mode {
            Mode::Sync => demanded.clone().all(|who| has(&who)),
            Mode::SemiSync => holders >= usize::from(server.config.acks).min(demanded.count()),
            Mode::Async => true,
        };
        if enough && has(&node) {
            return;
        }
        let lack = if has(&node) { "too few backups had it" } else { "its own disk lacked it" };
        let statement =
            format!("{} acknowledged entry {index} although {lack}.", server_name(node));
        found.push(Violation {
            cells: alloc::vec![(node, index)],
            epoch: server.epoch,
            index,
            ..Invariant::Durability.violated_at(node, statement)
        });
    }

    /// Two logs that have an entry with the same index and epoch are the same up to there. Where
    /// nobody counts epochs, the logs of two servers that run are the same as far as both go.
    fn check_log_matching(
        &mut self,
        node: NodeId,
        entry: &Entry,
        epochs: bool,
        found: &mut Vec<Violation>,
    ) {
        let known = &mut self.servers[node.index()];
        let hash = chain(known.log.last(), entry);
        known.log.push(hash);
        let index = known.log.len() as u64;
        let first = if epochs {
            self.first_with(index, entry.epoch, hash, node)
        } else {
            let other = |known: &Known| known.log.get(index as usize - 1).copied();
            let others = (0..).map(NodeId).zip(&self.servers);
            let mut others = others.filter_map(|(who, known)| Some((other(known)?, who)));
            others.find(|(other, _)| *other != hash).unwrap_or((hash, node))
        };
        let holders = self.servers.iter().filter(|known| known.log.len() as u64 >= index);
        let is_copy = first.1 != node || !epochs && holders.count() > 1;
        self.examined.add(Invariant::LogMatching.index(), is_copy.into());
        let (first, who) = first;
        if first == hash {
            return;
        }
        let of = if epochs { format!(" (epoch {})", entry.epoch) } else { String::new() };
        let statement = if who == node {
            format!("{}'s log up to entry {index}{of} has changed.", server_name(node))
        } else {
            let (a, b) = (server_name(who), server_name(node));
            format!("The logs of {a} and {b} differ at or before entry {index}{of}.")
        };
        let mut nodes = alloc::vec![who, node];
        nodes.dedup();
        found.push(Violation {
            cells: nodes.iter().map(|&node| (node, index)).collect(),
            nodes,
            epoch: entry.epoch,
            index,
            ..Invariant::LogMatching.violated_at(node, statement)
        });
    }

    /// The log up to the entry of this index and epoch as the first server had it, and which.
    fn first_with(&mut self, index: u64, epoch: u64, hash: u64, node: NodeId) -> (u64, NodeId) {
        let place = index as usize - 1;
        while self.entries.len() <= place {
            self.entries.push(Vec::new());
        }
        let Some(epochs) = self.entries.get_mut(place) else { return (hash, node) };
        match epochs.iter().find(|known| known.0 == epoch) {
            Some(&(_, first, who)) => (first, who),
            None => {
                epochs.push((epoch, hash, node));
                (hash, node)
            }
        }
    }
}
