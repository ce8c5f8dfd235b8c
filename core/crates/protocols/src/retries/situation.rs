//! How things stand: how requests fare, or how many competing writers are done.

use super::{Node, Retries};
use crate::common::explain::situation::{number_of, processes, service, share};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Retries>) -> Situation {
    let writers = processes(view).find_map(|(_, node)| match node {
        Node::Writers(writers) => Some(writers),
        _ => None,
    });
    if let Some(writers) = writers {
        let done = share(writers.done, writers.stages().count(), "writer", ["has", "have"]);
        return Situation::new(format!("{done} updated the row"))
            .and(format!("they have tried {} in all", number_of(writers.writes, "write")));
    }
    let retries = view.meter().total(Measure::Retries);
    service(view).and(
        (retries > 0).then(|| format!("callers have made {}", number_of(retries, "extra attempt"))),
    )
}
