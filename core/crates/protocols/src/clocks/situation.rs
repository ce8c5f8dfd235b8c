//! Summarises the current state: the number of events, and the busiest process's timestamp.

use super::Clocks;
use crate::common::explain::situation::{number_of, processes};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Clocks>) -> Situation {
    let busiest = processes(view).filter(|(_, it)| it.events > 0).max_by_key(|(_, it)| it.events);
    let Some((id, node)) = busiest else {
        return Situation::new("no process that is up has stamped an event");
    };
    let events = processes(view).map(|(_, it)| it.events).sum();
    Situation::new(format!("the processes that are up have stamped {}", number_of(events, "event")))
        .and(format!("the latest timestamp at {} is {}", view.name(id), node.stamp.text(node.of)))
}
