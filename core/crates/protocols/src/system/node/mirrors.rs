//! How the copies of a queue stand in for each other.
//!
//! The copy that accepts a message is its *home*, and delivers it. Before it acknowledges the
//! message, it has every copy that it still hears store it too. Such a copy delivers the message
//! itself once the home has fallen silent or has lost it, so a message may be delivered twice.

use super::io::Io;
use crate::kit::*;
use crate::system::message::{Copies, Message, Mirroring, Outcome, Reply, Request};
use crate::system::report::Ticket;
use alloc::collections::BTreeMap;
use happens_before_sim::design::Setting;

/// No acknowledgement waits for a copy that has been silent for this long.
const SILENT_US: u64 = ms(600);

#[derive(Clone, Copy)]
struct Peer {
    heard_us: u64,
    /// The oldest message that it held at its last two heartbeats, the earlier one first.
    oldest: [u64; 2],
}

#[derive(Clone)]
pub struct Mirrors {
    peers: Vec<Peer>,
    /// The messages that are not acknowledged yet, each with the copies that have not stored it.
    unconfirmed: BTreeMap<u64, (Ticket, Copies)>,
}

fn own_index(io: &Io) -> u16 {
    io.part.index_of(io.cx.id())
}

/// A message's number tells its home.
pub fn home_of(number: u64, io: &Io) -> u16 {
    (number % u64::from(io.part.copies())) as u16
}

pub fn is_own(number: u64, io: &Io) -> bool {
    home_of(number, io) == own_index(io)
}

pub fn tell_others(news: &Mirroring, io: &mut Io) {
    let own = own_index(io);
    for index in (0..io.part.copies()).filter(|it| *it != own) {
        io.send(io.part.node(index), Message::Mirror(news.clone()));
    }
}

impl Mirrors {
    pub fn new(io: &Io) -> Mirrors {
        let peers =
            alloc::vec![Peer { heard_us: io.now_us, oldest: [0; 2] }; io.part.copies().into()];
        Mirrors { peers, unconfirmed: BTreeMap::new() }
    }

    fn alive(&self, io: &Io) -> Copies {
        let peers = (0..)
            .zip(&self.peers)
            .filter(|(index, it)| *index != own_index(io) && io.now_us - it.heard_us < SILENT_US);
        peers.map(|(index, _)| 1 << index).sum()
    }

    /// Acknowledges a new message as soon as the other copies have it.
    pub fn publish(&mut self, number: u64, ticket: &Ticket, request: &Rc<Request>, io: &mut Io) {
        tell_others(&Mirroring::Store(number, request.clone()), io);
        self.unconfirmed.insert(number, (*ticket, self.alive(io)));
        self.confirm(number, Copies::MAX, io);
    }

    /// Only the copies in `awaited` are still waited for.
    fn confirm(&mut self, number: u64, awaited: Copies, io: &mut Io) {
        let Some((ticket, missing)) = self.unconfirmed.get_mut(&number) else { return };
        *missing &= awaited;
        if *missing == 0 {
            io.answer_after(
                ticket,
                Reply { token: number, ..Reply::of(Outcome::Ok) },
                io.cx.written(),
            );
            self.unconfirmed.remove(&number);
        }
    }

    pub fn on_news(&mut self, from: NodeId, news: &Mirroring, io: &mut Io) {
        let index = io.part.index_of(from);
        let peer = &mut self.peers[usize::from(index)];
        peer.heard_us = io.now_us;
        match *news {
            Mirroring::Stored(number) => self.confirm(number, !(1 << index), io),
            Mirroring::Oldest(number) => peer.oldest = [peer.oldest[1], number],
            _ => {}
        }
    }

    /// Sends a heartbeat, gives up on silent copies, and repeats what the others have not stored.
    pub fn tick(&mut self, oldest: u64, io: &mut Io) {
        tell_others(&Mirroring::Oldest(oldest), io);
        let (alive, numbers) = (self.alive(io), Vec::from_iter(self.unconfirmed.keys().copied()));
        numbers.into_iter().for_each(|number| self.confirm(number, alive, io));
        for (number, (ticket, _)) in &self.unconfirmed {
            tell_others(&Mirroring::Store(*number, Rc::new(ticket.request)), io);
        }
    }

    /// This copy must deliver a home's messages below this number.
    pub fn orphaned_below(&self, home: usize, io: &Io) -> u64 {
        let Peer { heard_us, oldest } = self.peers[home];
        let is_gone = io.now_us - heard_us >= io.get(Setting::RedeliverAfter).max(SILENT_US);
        if is_gone { u64::MAX } else { oldest[0].min(oldest[1]) }
    }

    pub fn heap_size(&self) -> usize {
        2 * self.unconfirmed.len() * size_of::<Ticket>()
    }
}
