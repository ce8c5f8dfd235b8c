//! How things stand: what the aggregator has counted, dropped and published.

use super::{AGGREGATOR, Node, Streams};
use crate::common::explain::situation::{number_of, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Streams>) -> Situation {
    let obstacle = stopped(view, AGGREGATOR);
    let situation = match view.process(AGGREGATOR) {
        Some(Node::Aggregator(aggregator)) => {
            let (windows, output) = (&aggregator.state.windows, &aggregator.state.output);
            let (counted, results) =
                (number_of(windows.counted, "reading"), number_of(output.count, "result"));
            let dropped = (windows.dropped > 0)
                .then(|| format!("it has dropped {}", number_of(windows.dropped, "late reading")));
            Situation::new(format!("the aggregator has counted {counted}, and produced {results}"))
                .and(dropped)
        }
        _ => Situation::new("no window can give a result"),
    };
    situation.stuck("no window can give a result", obstacle)
}
