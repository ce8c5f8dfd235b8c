//! The checks. They keep their own account of what is on each disk and what each peer has sent.

mod progress;
mod rarity;

use super::declare::{Config, Invariant};
use super::peer::{Conduct, Peer};
use super::pieces::{Bitfield, Content, Piece};
use super::{Message, Node, Record, Timer};
use crate::kit::*;
use alloc::format;
use litemap::LiteMap;

/// What is known about one peer. It outlasts a crash, so the picture uses it too.
#[derive(Clone, Debug, Default)]
pub struct Account {
    /// Everything that it has written, in order.
    pub records: Vec<Record>,
    /// When each record reached its disk. It ends before the first that has not.
    pub synced_us: Vec<u64>,
    /// The pieces on its disk, and the ones among them that differ from the original.
    pub stored: Bitfield,
    pub corrupt: Bitfield,
    /// When its download finished. It is `None` while a piece is missing.
    pub finished_us: Option<u64>,
    /// It is up, and has not left.
    pub is_present: bool,
    /// It is present, and willing to upload intact pieces.
    is_source: bool,
    /// It has sent a corrupt piece, so others may have banned it.
    has_lied: bool,
    /// The peers that it has written to since it booted, and whether it has left them unchoked.
    contacts: LiteMap<NodeId, bool>,
    /// The pieces that it still lacks, and could have requested when it chose a more common one.
    skipped: Bitfield,
    config: Option<Rc<Config>>,
}

impl Account {
    pub fn missing(&self) -> Bitfield {
        self.config.as_ref().map_or(Bitfield::default(), |config| config.file() - self.stored)
    }

    fn store(&mut self, record: Record) {
        self.stored.insert(record.piece);
        self.skipped = self.skipped - self.stored;
        if record.content != Content::original(record.piece) {
            self.corrupt.insert(record.piece);
        }
    }

    /// Returns whether any more records are on disk.
    fn sync(&mut self, durable: usize, now_us: u64) -> bool {
        let new = self.synced_us.len()..durable.min(self.records.len());
        for position in new.clone() {
            self.store(self.records[position]);
            self.synced_us.push(now_us);
        }
        !new.is_empty()
    }

    fn reload(&mut self, records: &Chunked<Record>) {
        self.records = records.iter().copied().collect();
        self.synced_us.truncate(records.len());
        (self.stored, self.corrupt) = Default::default();
        records.iter().for_each(|record| self.store(*record));
        self.finished_us = self.finished_us.filter(|_| self.missing().is_empty());
        self.contacts.clear();
    }

    /// Judges whom it has told that they are unchoked, and the receiver of an upload that it starts.
    fn beyond_slots(
        &self,
        node: NodeId,
        slots: usize,
        receiver: Option<NodeId>,
    ) -> Option<Finding> {
        let unchoked = self.contacts.values().filter(|it| **it).count();
        let fault = if unchoked > slots {
            format!("has unchoked {unchoked} peers. The limit is {slots}")
        } else {
            let choked = receiver.filter(|it| self.contacts.get(it) != Some(&true))?;
            format!("starts an upload to {}, which it has choked", server_name(choked))
        };
        Some(Invariant::Slots.finding(node, format!("{} {fault}.", server_name(node))))
    }
}

/// The checks' state.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    /// By node, without the tracker.
    pub(super) accounts: Vec<Account>,
    watchdog: progress::Watchdog,
    /// Whether a peer has gone since the last handler.
    has_departure: bool,
    examined: Examined,
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let accounts = alloc::vec![Account::default(); servers.into()];
        Invariants { accounts, ..Invariants::default() }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        if let (Some(account), Node::Peer(peer)) = (self.accounts.get_mut(node.index()), process) {
            account.config = Some(peer.config.clone());
            account.reload(records);
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        let Some(account) = self.accounts.get_mut(node.index()) else { return };
        account.reload(records);
        self.has_departure |= account.is_present;
        (account.is_present, account.is_source) = (false, false);
        self.watchdog.restart();
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Peer(peer) = process else { return };
        self.follow(node, peer, kernel, found);
        let mut is_rechoke = false;
        for effect in effects {
            match effect {
                Effect::Write(record) => self.accounts[node.index()].records.push(*record),
                Effect::Send { to, message, .. } => self.sent(node, peer, *to, message, found),
                Effect::SetTimer(Timer::Rechoke, _) => is_rechoke = true,
                _ => {}
            }
        }
        let starts_upload =
            effects.iter().any(|it| matches!(it, Effect::SetTimer(Timer::Upload, _)));
        let receiver = peer.uplink.current.filter(|_| starts_upload).map(|it| it.to);
        found.extend(self.accounts[node.index()].beyond_slots(node, peer.config.slots, receiver));
        if core::mem::take(&mut self.has_departure)
            && progress::downloaders(&self.accounts).next().is_some()
        {
            self.examined.note(Invariant::Skipped.index());
            found.extend(rarity::lost_piece(&self.accounts));
        }
        found.extend(self.watchdog.watch(&self.accounts, kernel, is_rechoke));
    }

    /// How many peers have downloaded the whole file.
    fn committed(&self) -> u64 {
        self.accounts.iter().filter(|it| it.finished_us.is_some()).count() as u64
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let size =
            |it: &Account| it.records.len() * (size_of::<Record>() + 8) + it.contacts.len() * 4;
        size_of_val(&*self.accounts) + self.accounts.iter().map(size).sum::<usize>()
    }
}

fn about_piece(check: Invariant, node: NodeId, piece: Piece, statement: String) -> Finding {
    check.finding(node, statement).index(piece.into())
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Finishes) => {
                return progress::judgement(&self.accounts, self.committed());
            }
            Some(Invariant::Original) => ("finished file", "finished files"),
            Some(Invariant::Announced) => ("announcement", "announcements"),
            Some(Invariant::Slots) => ("unchoke", "unchokes"),
            _ => ("departure during a download", "departures during a download"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// Brings a peer's account up to date, and judges its file if that is now complete.
    fn follow(&mut self, node: NodeId, peer: &Peer, kernel: &Kernel, found: &mut Findings) {
        let account = &mut self.accounts[node.index()];
        let is_source = !peer.is_away && peer.uploads() && peer.conduct == Conduct::Honest;
        if (account.is_present, account.is_source) != (!peer.is_away, is_source) {
            self.has_departure |= account.is_present && peer.is_away;
            (account.is_present, account.is_source) = (!peer.is_away, is_source);
            self.watchdog.restart();
        }
        if account.sync(kernel.node(node).disk.durable as usize, kernel.now_us) {
            self.watchdog.restart();
        }
        if account.finished_us.is_none()
            && account.missing().is_empty()
            && account.records.iter().any(|it| it.supplier.is_some())
        {
            account.finished_us = Some(kernel.now_us);
            self.examined.note(Invariant::Original.index());
            if let Some(piece) = account.corrupt.first() {
                let statement =
                    format!("{} finishes with a corrupt piece {piece}.", server_name(node));
                found.push(about_piece(Invariant::Original, node, piece, statement));
            }
        }
    }

    fn sent(
        &mut self,
        node: NodeId,
        peer: &Peer,
        to: NodeId,
        message: &Message,
        found: &mut Findings,
    ) {
        let account = &mut self.accounts[node.index()];
        match *message {
            Message::Status(_, status) => {
                let was_unchoked = account.contacts.insert(to, status.unchoke.is_some());
                if was_unchoked.is_none() {
                    self.watchdog.restart();
                }
                if status.unchoke.is_some() && was_unchoked != Some(true) {
                    self.examined.note(Invariant::Slots.index());
                }
                self.examined.add(Invariant::Announced.index(), (!status.have.is_empty()).into());
                if let Some(piece) = (status.have - (account.stored - account.corrupt)).first() {
                    let is_stored = account.stored.contains(piece);
                    let fault = if is_stored { "corrupt" } else { "not on its disk" };
                    let name = server_name(node);
                    let statement = format!("{name} announces piece {piece}, which is {fault}.");
                    found.push(about_piece(Invariant::Announced, node, piece, statement));
                }
            }
            Message::Piece { piece, content, .. } if content != Content::original(piece) => {
                account.has_lied = true;
                self.watchdog.restart();
            }
            Message::Request(piece) => {
                account.skipped = account.skipped | rarity::skipped(account, peer, to, piece);
            }
            _ => {}
        }
    }
}
