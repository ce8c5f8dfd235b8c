//! Extracts the initial state of a search from a running world.

use super::server::{ClientRequest, Environment, Server};
use super::{Bounds, Explored, MessageOf, ProcessOf, TimerOf, Unsupported};
use crate::declare::{Argument, Operation};
use crate::language::{DiskFault, OperationCall};
use crate::process::{EffectOf, NodeId};
use crate::view::Status;
use crate::world::{Input, Processes, World};
use alloc::string::ToString;
use alloc::vec::Vec;

/// The parts of the initial state.
pub(super) struct Start<P: Explored> {
    pub environment: Environment<P>,
    pub servers: Vec<Server<P>>,
    /// Each server's effects that have not been released yet.
    pub pending: Vec<Vec<EffectOf<ProcessOf<P>>>>,
    pub flights: Vec<(NodeId, NodeId, MessageOf<P>)>,
    pub checker: P::Check,
    pub client_requests: Vec<ClientRequest<P>>,
    pub origin: Origin,
}

/// What is needed to name the requests and messages of a counterexample.
pub(super) struct Origin {
    /// The client requests, as a scenario writes them.
    pub calls: Vec<OperationCall>,
    /// How many messages had been sent, by sender, receiver and kind.
    pub sent: Vec<((u16, u16, u8), u32)>,
    /// The ids of the packets that were in flight.
    pub flights: Vec<u32>,
    /// The sequence number in the name of each of those packets, such as 4 in "append #4".
    pub counts: Vec<u32>,
}

/// Reads a world's servers, the messages in flight to them, and the checker's state.
pub(super) fn read<P: Explored>(world: &World, bounds: &Bounds) -> Result<Start<P>, Unsupported> {
    let unsupported = |why: &str| Unsupported(why.to_string());
    let Some(processes) = world.members.as_any().downcast_ref::<Processes<P>>() else {
        return Err(unsupported("The run uses a different protocol."));
    };
    if processes.has_own_configs() {
        return Err(unsupported("Exhaustive search needs the same parameters on all nodes."));
    }
    let kernel = &world.kernel;
    let servers = kernel.servers;
    let environment = Environment {
        config: processes.config(),
        servers,
        now_us: kernel.now_us,
        sync_at_once: !bounds.split_sync,
    };
    let (mut server_states, mut pending, mut flights, mut counts) =
        (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for flight in kernel.flights().filter(|flight| flight.lost.is_none()) {
        if flight.to.0 < servers
            && let Some(message) = processes.message(flight.payload)
        {
            flights.push((flight.from, flight.to, message.clone()));
            counts.push(flight.face.count);
        }
    }
    for id in (0..servers).map(NodeId) {
        let node = kernel.node(id);
        let disk = &node.disk;
        let is_faulty = disk.faults.iter().any(|(fault, _)| !matches!(fault, DiskFault::Slow(_)))
            || !disk.rotten.is_empty()
            || !disk.holes.is_empty()
            || disk.failed
            || disk.safe != disk.durable;
        if is_faulty {
            return Err(unsupported(
                "The search cannot start at that time, because a disk is faulty.",
            ));
        }
        for input in &node.inbox {
            match input {
                Input::Message { from, payload, face, .. } => {
                    if let Some(message) = processes.message(*payload) {
                        flights.push((*from, id, message.clone()));
                        counts.push(face.count);
                    }
                }
                Input::Timer { .. } => {}
                _ => {
                    return Err(unsupported(
                        "The search cannot start at that time, because a server has yet to \
                         handle a disk event or a command.",
                    ));
                }
            }
        }
        let still = processes.snapshot(id);
        let armed = |(index, timer): (usize, &TimerOf<P>)| {
            node.timers.get(index).is_some_and(|slot| slot.armed).then_some(*timer)
        };
        server_states.push(Server {
            node: id,
            process: still.process.filter(|_| node.status != Status::Down),
            halted: node.halted,
            records: still.records,
            durable: disk.durable,
            syncing: disk.syncing,
            compacted: disk.compacted,
            compactions: disk.compactions.clone(),
            held: still.held,
            timers: still.timers.iter().enumerate().filter_map(armed).collect(),
        });
        pending.push(still.fresh);
    }
    let calls = request_calls(P::DECLARATION.operations, bounds.requests);
    let request = |(index, call): (usize, &OperationCall)| {
        let client = NodeId((kernel.nodes.len() + index) as u16);
        ClientRequest::new(&environment, client, &P::request(call, 0)?)
    };
    let client_requests: Option<Vec<_>> = calls.iter().enumerate().map(request).collect();
    let Some(client_requests) = client_requests else {
        return Err(unsupported("The protocol has no client operation for the search to use."));
    };
    let mut sent = Vec::new();
    for from in 0..kernel.nodes.len() as u16 {
        for to in 0..servers {
            for kind in 0..P::DECLARATION.messages.len() as u8 {
                let count = kernel.sent(from, to, kind);
                if count > 0 {
                    sent.push(((from, to, kind), count));
                }
            }
        }
    }
    let origin = Origin { calls, sent, flights: Vec::new(), counts };
    let checker = processes.checker().clone();
    Ok(Start {
        environment,
        servers: server_states,
        pending,
        flights,
        checker,
        client_requests,
        origin,
    })
}

/// Calls of the first declared operation, all on one key and each with a different value.
fn request_calls(operations: &[Operation], requests: u8) -> Vec<OperationCall> {
    let Some(operation) = operations.first() else { return Vec::new() };
    let call = |number: u8| {
        let argument = |argument: &Argument| match argument {
            Argument::Key => "x".to_string(),
            Argument::Value => number.to_string(),
        };
        let arguments = operation.arguments.iter().map(argument).collect();
        OperationCall { name: operation.name.to_string(), arguments }
    };
    (1..=requests).map(call).collect()
}
