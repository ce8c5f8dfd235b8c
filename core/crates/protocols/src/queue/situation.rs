//! How things stand: how many messages are processed, and how many the broker still holds.

use super::{MessageQueue, Node};
use crate::common::explain::situation::{number_of, processes, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<MessageQueue>) -> Situation {
    let processed = format!(
        "the consumers have processed {}",
        number_of(view.checker().committed(), "message")
    );
    let broker = processes(view).find_map(|(_, node)| match node {
        Node::Broker(broker) => Some(broker),
        _ => None,
    });
    let situation = match broker {
        None => Situation::new(processed),
        Some(broker) => {
            let queued = broker.queues.iter().map(|it| it.entries.len() as u64).sum();
            let dead = broker.queues.iter().map(|it| it.dead_letters.len() as u64).sum();
            Situation::new(format!(
                "{processed}, and the broker holds {}",
                number_of(queued, "unacknowledged message")
            ))
            .and(
                (dead > 0)
                    .then(|| format!("it has also set aside {}", number_of(dead, "dead letter"))),
            )
        }
    };
    let no_consumer =
        || view.servers().all(|id| !view.is_running(id)).then(|| "no consumer is running".into());
    situation.stuck(
        "no new message can be processed",
        view.services().find_map(|id| stopped(view, id)).or_else(no_consumer),
    )
}
