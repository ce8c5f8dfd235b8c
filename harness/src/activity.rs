//! What nodes with sockets have done in a sweep. It has not tested a node that never ran, or that sent nothing.

use crate::clients::is_store;
use crate::library::MESSAGE;
use crate::library::sockets::{
    GRACE_US, HAS_FAILED, HAS_STOPPED, RESET, WAS_NOT_LISTENING, WAS_TOO_SLOW, has_sockets,
};
use crate::{Tally, effects};
use happens_before::declare::Declaration;
use happens_before::world::{EventId, TraceEvent, TraceEventKind, World};

/// The headings of a tally that count each node's messages with data, and its exits by their reasons.
const SENT: &str = "sent";
const EXITS: &str = "exits";

/// Other faults can make a stop late, so fewer late ones than this show nothing.
const LATE_STOPS_MIN: u64 = 5;

/// The counts of one run so far.
#[derive(Default)]
pub struct Activity {
    pub tally: Tally,
    /// The last command to reset a connection, until it has sent something.
    reset: Option<EventId>,
}

impl Activity {
    pub fn take(&mut self, id: EventId, event: &TraceEvent, world: &World) {
        let declaration = world.members.declaration();
        if !has_sockets(declaration) {
            return;
        }
        let node = || world.kernel.name_of(event.node);
        let effect = match event.what {
            TraceEventKind::Told
                if declaration.orders[usize::from(event.sub)].name == RESET.name =>
            {
                return self.reset = Some(id);
            }
            TraceEventKind::Send if self.reset.take_if(|it| *it == event.cause).is_some() => {
                "reset connections"
            }
            TraceEventKind::Send
                if declaration.messages[usize::from(event.sub)].name == MESSAGE.name =>
            {
                return self.tally.add_times(SENT, &node(), 1);
            }
            TraceEventKind::Exit if let Some(reason) = world.exit_reason(id) => {
                self.tally.add_times(EXITS, &format!("{} {reason}", node()), 1);
                match reason {
                    HAS_STOPPED => "graceful stops",
                    WAS_NOT_LISTENING => "stops that were not graceful",
                    WAS_TOO_SLOW => "stops that took too long",
                    _ if reason.starts_with(HAS_FAILED) => "exits with an error",
                    _ => return,
                }
            }
            _ => return,
        };
        self.tally.add_times(effects::HEADING, effect, 1);
    }
}

/// The check that such a sweep fails although no run does, and why.
pub fn untested(tally: &Tally, declaration: &Declaration) -> Option<(&'static str, String)> {
    for (row, count) in tally.rows(EXITS) {
        let (node, reason) = row.split_once(' ')?;
        if reason.starts_with(HAS_FAILED) && tally.times(SENT, node) == 0 {
            let why = format!("{node} has sent no data in any run. It exits because {reason}.");
            return Some(("Every node starts", why));
        }
        let never_stops = tally.times(EXITS, &format!("{node} {HAS_STOPPED}")) == 0;
        if reason == WAS_TOO_SLOW && count.times >= LATE_STOPS_MIN && never_stops {
            let (times, seconds) = (count.times, GRACE_US / 1_000_000);
            let why = format!(
                "{node} was asked to stop {times} times, and never returned from its entry point within \
                 {seconds} s. Give its shutdown a shorter timeout."
            );
            return Some(("A graceful stop comes to an end", why));
        }
    }
    let is_silent =
        has_sockets(declaration) && !is_store(declaration) && tally.rows(SENT).next().is_none();
    let why = "No node has sent any data in any run, so the faults have tested nothing. Check that the servers \
               listen on the ports that their clients call, and that no client ignores its errors.";
    is_silent.then(|| ("The nodes communicate", why.to_string()))
}
