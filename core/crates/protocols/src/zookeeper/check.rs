//! What the registry and its recipes guarantee, judged against the committed history of the tree.

use super::client::Client;
use super::declare::{Event, Invariant};
use super::history::TreeHistory;
use super::message::Watch;
use super::server::Server;
use super::services::Tokens;
use super::{Node, Record};
use crate::kit::*;
use crate::zab::tree::{SessionId, Tree, TreeChange};
use crate::zab::{Change, Txn, Zxid};
use alloc::format;
use litemap::LiteMap;

/// A client that believes that it is a holder.
#[derive(Clone, Debug)]
struct Holder {
    session: SessionId,
    path: Text,
    /// How many permits it takes the path to have.
    permits: usize,
}

/// For each sequence number from 1, the clients that the deletion of that znode has woken.
type Woken = Chunked<Vec<NodeId>>;

#[derive(Clone, Debug, Default)]
pub struct Invariants {
    history: TreeHistory,
    holders: Vec<Holder>,
    woken: LiteMap<Text, Woken>,
    store: Option<NodeId>,
    /// The tokens of the writes that the store has accepted, except those that a crash undid
    /// before they were acknowledged.
    tokens: Tokens,
    /// The tokens of the writes that the store has ever synced, and how many of its records that is.
    synced: (Tokens, usize),
    examined: Examined,
}

fn note_tokens<'a>(tokens: &mut Tokens, records: impl Iterator<Item = &'a Record>) {
    for record in records {
        if let Record::Write(path, token) = record {
            tokens.note(path, *token);
        }
    }
}

impl Invariants {
    /// The latest tree that any server has delivered.
    pub fn tree(&self) -> &Tree {
        &self.history.tree
    }

    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Ephemeral) => {
                ("expired session with znodes", "expired sessions with znodes")
            }
            Some(Invariant::WatchOrder) => ("watch", "watches"),
            Some(Invariant::Holders) => ("acquisition", "acquisitions"),
            Some(Invariant::OneZnode) => ("create request", "create requests"),
            Some(Invariant::NoHerd) => ("wake-up", "wake-ups"),
            Some(Invariant::Fencing) => ("write to the store", "writes to the store"),
            Some(Invariant::Assertions) | None => return Judgement::Unreported,
        };
        self.examined.judgement(check, singular, plural)
    }

    /// Takes in the transactions that this server is the first to deliver.
    fn check_deliveries(&mut self, server: &Server, kernel: &Kernel, found: &mut Findings) {
        while let Some(txn) = server.zab.delivered(self.history.index + 1) {
            self.check_transaction(txn, kernel, found);
        }
    }

    fn check_transaction(&mut self, txn: &Txn, kernel: &Kernel, found: &mut Findings) {
        match &txn.change {
            Change::Tree(TreeChange::Close { session, .. }) => {
                let mut znodes = self.tree().parents.iter().flat_map(|parent| &parent.children);
                let has_znodes = znodes.any(|znode| znode.session == *session);
                self.examined.add(Invariant::Ephemeral.index(), has_znodes.into());
            }
            Change::Tree(TreeChange::Create { .. }) => {
                self.examined.note(Invariant::OneZnode.index());
            }
            _ => {}
        }
        self.history.apply(txn);
        let tree = self.tree();
        for parent in &tree.parents {
            for (place, znode) in parent.children.iter().enumerate() {
                let (owner, path) = (znode.session.owner, &parent.path);
                let name = kernel.node(owner).name;
                if !tree.is_open(znode.session) {
                    let statement =
                        format!("{name}'s session has ended, but {path}/{} stays.", znode.sequence);
                    found.push(
                        Invariant::Ephemeral
                            .finding(owner, statement)
                            .key(path)
                            .cite(Event::Expire.cited().peer(owner)),
                    );
                }
                if parent.children[..place].iter().any(|it| it.session == znode.session) {
                    let statement = format!("{name} has two znodes under {path}.");
                    found.push(
                        Invariant::OneZnode
                            .finding(owner, statement)
                            .key(path)
                            .cite(Event::Created.cited().at(owner)),
                    );
                }
            }
        }
    }

    /// No watch may still be waiting for a change that precedes the state that its client has seen.
    fn check_watches(&self, client: &Client, kernel: &Kernel, found: &mut Findings) {
        let (node, seen) = (client.session.id.owner, client.session.seen);
        let is_overdue = |watch: &&Watch| self.history.trigger(watch).is_some_and(|it| it <= seen);
        if let Some(watch) = client.session.watches.iter().find(is_overdue) {
            let (name, path) = (kernel.node(node).name, &watch.path);
            let statement = format!("{name} has seen zxid {seen}, but missed a change to {path}.");
            found.push(Invariant::WatchOrder.finding(node, statement).key(path).value(seen));
        }
    }

    /// A holder whose session has expired does not count. Nothing can tell it in time, which is why
    /// the store checks tokens. Holders that disagree about the permits are held to the fewest.
    fn check_holders(&mut self, client: &Client, found: &mut Findings) {
        let session = client.session.id;
        self.holders.retain(|holder| holder.session.owner != session.owner);
        let Some((path, _)) = client.held() else { return };
        let permits = client.config.permits(path);
        self.holders.push(Holder { session, path: path.clone(), permits });
        let counts = |it: &&Holder| it.path == *path && self.tree().is_open(it.session);
        let count = self.holders.iter().filter(counts).count();
        if self.holders.iter().filter(counts).any(|holder| count > holder.permits) {
            let statement = format!("{count} clients with open sessions hold {path}.");
            found.push(Invariant::Holders.finding(session.owner, statement).key(path).value(count));
        }
    }

    fn check_wake(&mut self, client: &Client, sequence: u64) -> Option<Finding> {
        let (node, (path, _)) = (client.session.id.owner, client.claim.as_ref()?);
        self.examined.note(Invariant::NoHerd.index());
        if !self.woken.contains_key(path) {
            self.woken.insert(path.clone(), Woken::default());
        }
        let by_sequence = self.woken.get_mut(path)?;
        while (by_sequence.len() as u64) < sequence {
            by_sequence.push(Vec::new());
        }
        let woken = by_sequence.get_mut(sequence.checked_sub(1)? as usize)?;
        if !woken.contains(&node) {
            woken.push(node);
        }
        let count = woken.len();
        (count > client.config.permits(path)).then(|| {
            let statement = format!("Deleting {path}/{sequence} has woken {count} clients.");
            Invariant::NoHerd.finding(node, statement).key(path).value(count)
        })
    }

    fn check_client_event(&mut self, client: &Client, event: u8, index: u64) -> Option<Finding> {
        match Event::at(event)? {
            Event::Wake => return self.check_wake(client, index),
            Event::Acquire => self.examined.note(Invariant::Holders.index()),
            // A client sets a watch with each of these.
            Event::Wait | Event::Discover => self.examined.note(Invariant::WatchOrder.index()),
            _ => {}
        }
        None
    }

    fn check_write(&mut self, store: NodeId, path: &Text, token: Zxid) -> Option<Finding> {
        self.examined.note(Invariant::Fencing.index());
        let highest = self.tokens.highest(path);
        self.tokens.note(path, token);
        (token < highest).then(|| {
            let statement = format!("The store accepted token {token} after {highest}.");
            Invariant::Fencing.finding(store, statement).key(path).value(token).value(highest)
        })
    }
}

impl Checker<Node> for Invariants {
    fn new(_: u16) -> Invariants {
        Invariants::default()
    }

    /// A store that has lost synced writes is still bound by their tokens.
    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        if let Node::Store(_) = process {
            self.store = Some(node);
            self.synced.1 = self.synced.1.min(records.len());
            self.tokens = self.synced.0.clone();
            note_tokens(&mut self.tokens, records.iter_from(self.synced.1));
        }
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
            Node::Server(server) => self.check_deliveries(server, kernel, found),
            Node::Client(client) => {
                self.check_watches(client, kernel, found);
                self.check_holders(client, found);
            }
            Node::Worker(_) | Node::Store(_) => {}
        }
        for effect in fresh {
            match (effect, process) {
                (Effect::Mark(mark), Node::Client(client)) => {
                    found.extend(self.check_client_event(client, mark.event, mark.index));
                }
                (Effect::Write(Record::Write(path, token)), _) => {
                    found.extend(self.check_write(node, path, *token));
                }
                _ => {}
            }
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        _: &mut Findings,
    ) {
        if self.store == Some(node) {
            let (tokens, count) = &mut self.synced;
            let newly = (kernel.node(node).disk.durable as usize).saturating_sub(*count);
            note_tokens(tokens, records.iter_from(*count).take(newly));
            *count += newly;
        }
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<Record>) {
        self.holders.retain(|holder| holder.session.owner != node);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let woken = self.woken.iter().map(|(path, woken)| {
            woken.weight(later.and_then(|it| it.woken.get(path)), |nodes| size_of_val(&**nodes))
        });
        woken.sum::<usize>() + self.history.heap_size(later.map(|it| &it.history))
    }

    fn committed(&self) -> u64 {
        self.history.index
    }
}
