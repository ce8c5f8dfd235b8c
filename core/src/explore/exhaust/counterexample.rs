//! Replays the path to a violation, and describes each transition in words and as data.

use super::search::{State, StateSpace, Transition};
use super::{Counterexample, Explored};
use crate::check::Violation;
use crate::process::{NodeId, Wire};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use litemap::LiteMap;

/// One transition of a counterexample. Servers are given by name, and messages by their index in
/// [`Counterexample::messages`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Move {
    /// The message at this index arrives. If the flag is set, a duplicate stays in flight.
    Deliver(usize, bool),
    /// A server's election timer fires, as with a `timeout` line.
    Timeout(String),
    /// Another timer of a server fires.
    Beat(String),
    /// A server's sync completes.
    Sync(String),
    /// A server crashes and reboots.
    Cut(String),
    /// A server that was down boots.
    Boot(String),
    /// The client request with this number arrives at a server.
    Request(usize, String),
}

/// A message in a counterexample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent {
    /// Its name in a scenario, such as "n1->n2 append #4".
    pub name: String,
    /// Whether it was already in flight when the search started.
    pub from_before: bool,
    /// Whether it arrives in the counterexample.
    pub arrived: bool,
}

/// A disk sync in a counterexample, when syncs are separate transitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Syncing {
    /// The server's name.
    pub server: String,
    /// The index of the transition that began it.
    pub begun: usize,
    /// The index of the transition that completes it, or `None` if none does.
    pub ended: Option<usize>,
}

/// Tracks the messages during the replay.
struct MessageLog {
    /// How many messages have been sent, by sender, receiver and kind.
    counts: LiteMap<(u16, u16, u8), u32>,
    messages: Vec<Sent>,
    /// For each message in flight, its packet id and its index in `messages`.
    in_flight: Vec<(u32, usize)>,
}

impl MessageLog {
    /// `initial_number` is the sequence number of a message that was in flight at the start.
    fn send<P: Explored>(&mut self, space: &StateSpace<P>, id: u32, initial_number: Option<u32>) {
        let packet = space.packet_by_id(id);
        let link = (packet.from.0, packet.to.0, packet.message.kind());
        let count = match initial_number {
            Some(count) => count,
            None => {
                let count = self.counts.get(&link).copied().unwrap_or(0) + 1;
                self.counts.insert(link, count);
                count
            }
        };
        let (from, successor) = (node_name(space, packet.from), node_name(space, packet.to));
        let name = format!("{from}->{successor} {} #{count}", kind_name::<P>(link.2));
        self.in_flight.push((id, self.messages.len()));
        self.messages.push(Sent { name, from_before: initial_number.is_some(), arrived: false });
    }

    fn arrive(&mut self, id: u32, is_duplicated: bool) -> usize {
        let Some(index) = self.in_flight.iter().position(|(packet, _)| *packet == id) else {
            return 0;
        };
        let (_, message) = self.in_flight[index];
        if !is_duplicated {
            self.in_flight.remove(index);
        }
        self.messages[message].arrived = true;
        message
    }
}

/// Replays a path from the initial state. Each ordinal selects one of the enabled transitions.
pub(super) fn replay<P: Explored>(
    space: &mut StateSpace<P>,
    ordinals: &[u16],
    violation: &Violation,
) -> Counterexample {
    let mut log =
        MessageLog { counts: LiteMap::new(), messages: Vec::new(), in_flight: Vec::new() };
    for &(link, count) in &space.origin.sent {
        log.counts.insert(link, count);
    }
    for (index, &id) in space.origin.flights.iter().enumerate() {
        log.send(space, id, space.origin.counts.get(index).copied());
    }
    let (mut state, mut successor, mut transitions) =
        (space.start.clone(), State::default(), Vec::new());
    let (mut steps, mut moves, mut syncs) = (Vec::new(), Vec::new(), Vec::new());
    for (position, &ordinal) in ordinals.iter().enumerate() {
        space.transitions(&state, &mut transitions);
        let Some(&transition) = transitions.get(usize::from(ordinal)) else { break };
        steps.push(describe(space, &state, transition));
        moves.push(move_of(space, &state, transition, &mut log));
        for id in space.sends(&state, transition) {
            log.send(space, id, None);
        }
        if space.successor(&state, transition, &mut successor).is_none() {
            break;
        }
        let completes = matches!(transition, Transition::Sync { .. });
        record_syncs(space, (&state, &successor), position, completes, &mut syncs);
        core::mem::swap(&mut state, &mut successor);
    }
    Counterexample {
        check: violation.check,
        statement: violation.statement.clone(),
        steps,
        moves,
        messages: log.messages,
        syncs,
        calls: space.origin.calls.clone(),
    }
}

/// Records the syncs that the transition at `position` completed or began.
fn record_syncs<P: Explored>(
    space: &StateSpace<P>,
    (before, after): (&State, &State),
    position: usize,
    completes: bool,
    syncs: &mut Vec<Syncing>,
) {
    for server in 0..space.environment.servers {
        let (old, new) = (space.server_at(before, server), space.server_at(after, server));
        if old.syncing == new.syncing && old.durable == new.durable {
            continue;
        }
        let name = node_name(space, NodeId(server));
        if completes && let Some(sync) = syncs.iter_mut().rev().find(|sync| sync.server == name) {
            sync.ended = Some(position);
        }
        if new.syncing.is_some() {
            syncs.push(Syncing { server: name, begun: position, ended: None });
        }
    }
}

fn node_name<P: Explored>(space: &StateSpace<P>, node: NodeId) -> String {
    match space.node_names.get(node.index()) {
        Some(name) => name.clone(),
        None => format!("client {}", node.0 - space.first_new_client + 1),
    }
}

fn kind_name<P: Explored>(kind: u8) -> &'static str {
    P::DECLARATION.messages.get(usize::from(kind)).map_or("message", |kind| kind.name)
}

fn move_of<P: Explored>(
    space: &StateSpace<P>,
    state: &State,
    transition: Transition,
    log: &mut MessageLog,
) -> Move {
    let name = |server: u16| node_name(space, NodeId(server));
    match transition {
        Transition::Deliver { packet, is_duplicated } => {
            Move::Deliver(log.arrive(packet, is_duplicated), is_duplicated)
        }
        Transition::Timer { server, .. } if space.is_election_timeout(state, transition) => {
            Move::Timeout(name(server))
        }
        Transition::Timer { server, .. } => Move::Beat(name(server)),
        Transition::Sync { server } => Move::Sync(name(server)),
        Transition::Crash { server, .. } => Move::Cut(name(server)),
        Transition::Boot { server } => Move::Boot(name(server)),
        Transition::Request { server, number } => Move::Request(usize::from(number), name(server)),
    }
}

fn describe<P: Explored>(space: &StateSpace<P>, state: &State, transition: Transition) -> String {
    let name = |server: u16| node_name(space, NodeId(server));
    match transition {
        Transition::Deliver { packet, is_duplicated } => {
            let packet = space.packet_by_id(packet);
            let kind = kind_name::<P>(packet.message.kind());
            let is_duplicated = if is_duplicated { " and a duplicate stays in flight" } else { "" };
            let (from, successor) = (node_name(space, packet.from), node_name(space, packet.to));
            format!("{from}->{successor} {kind} arrives{is_duplicated}: {:?}", packet.message)
        }
        Transition::Timer { server, index } => {
            let timer = space.server_at(state, server).timers.get(usize::from(index));
            let timer = timer.map_or_default(|timer| format!("{timer:?}"));
            format!("{}: the timer {timer} fires", name(server))
        }
        Transition::Sync { server } => format!("{}: a sync completes", name(server)),
        Transition::Crash { server, keep } => {
            let crashed = space.server_at(state, server);
            let lost = match crashed.written() - crashed.durable {
                0 => String::new(),
                unsynced => format!("; {keep} of {unsynced} unsynced records survive"),
            };
            format!("{}: crashes and restarts{lost}", name(server))
        }
        Transition::Boot { server } => format!("{} boots", name(server)),
        Transition::Request { server, number } => {
            let call = space.origin.calls.get(usize::from(number) - 1);
            let call = call.map_or_default(ToString::to_string);
            format!("a client's request arrives at {}: {call}", name(server))
        }
    }
}
