//! The lanes of a diagram that are read from a world.

use super::{Protocol, WorldView};
use crate::diagram::{Chip, Fill, Lane, Lanes, Span};
use crate::operation::Operation;
use crate::process::NodeId;
use alloc::format;
use alloc::vec::Vec;

/// Only this many of the latest operations are shown.
const OPERATIONS_MAX: usize = 80;

impl Lane {
    /// An empty lane for a node, which shows when the node was paused or down.
    pub fn of<P: Protocol>(view: &WorldView<P>, node: NodeId) -> Lane {
        Lane::new(view.name(node)).for_nodes([node])
    }
}

impl Lanes {
    /// The clients' history: a lane for each client, and a bar from each request to its reply. The
    /// operation whose reply violated a check is ringed in red.
    pub fn history<P: Protocol>(view: &WorldView<P>, colour: impl Fn(&Operation) -> u64) -> Lanes {
        let bar = |operation: &Operation| {
            let Operation { request, answer, returned_us, .. } = operation;
            let chip = match returned_us {
                Some(_) if answer == "ok" => Chip::new(Fill::Settled, request),
                Some(_) => Chip::settled(format!("{request} → {answer}")),
                None if operation.given_up => Chip::pending(format!("{request}: no reply")),
                None => Chip::pending(request),
            };
            let is_wrong = view.violations().iter().any(|violation| {
                Some(violation.time_us) == *returned_us
                    && violation.nodes.contains(&operation.id.client)
            });
            let chip = chip.colour(colour(operation)).wrong_if(is_wrong);
            Span::new(operation.invoked_us, *returned_us, chip)
        };
        let mut latest: Vec<_> = view.operations().iter().rev().take(OPERATIONS_MAX).collect();
        latest.reverse();
        let lane = |client| {
            // An operation that was queued behind another gets its bar when that one has ended.
            let (mut bars, mut free_us) = (Vec::new(), 0);
            let mut own = latest.iter().filter(|operation| operation.id.client == client);
            while let Some(operation) = own.next() {
                let mut span = bar(operation);
                span.from_us = span.from_us.max(free_us).min(span.to_us.unwrap_or(u64::MAX));
                free_us = operation.returned_us.unwrap_or(free_us);
                let is_open = operation.returned_us.is_none() && !operation.given_up;
                if is_open && own.clone().all(|later| later.returned_us.is_none()) {
                    for queued in own.by_ref().take(2) {
                        span.chip.text += &format!(", then {}", queued.request);
                    }
                    bars.push(span);
                    break;
                }
                bars.push(span);
            }
            Lane::of(view, client).spans(bars)
        };
        Lanes::new("History", "each bar runs from request to reply").lanes(view.clients().map(lane))
    }
}
