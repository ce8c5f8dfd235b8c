//! How things stand: whether the replicas agree, and whether there are siblings or hints.

use super::{Dynamo, Node};
use crate::common::explain::situation::{have, processes, quoted};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Dynamo>) -> Situation {
    let (mut hints, mut siblings) = (0, None);
    for (_, node) in processes(view) {
        let Node::Server(server) = node else { continue };
        hints += server.hints.len() as u64;
        siblings =
            siblings.or(server.client_keys().find(|(_, it)| it.object.count() > 1).map(|it| it.0));
    }
    let written = format!("{} an acknowledged write", have(view.checker().committed(), "key"));
    Situation::new(match view.checker().differing.first() {
        Some(key) => format!("the replicas of {} differ", quoted(key)),
        None if view.checker().committed() == 0 => "no write has been acknowledged".into(),
        None => format!("{written}, and no replicas are known to differ"),
    })
    .and(
        siblings
            .map(|key| format!("the key {} has siblings, which a client must merge", quoted(key))),
    )
    .and((hints > 0).then(|| format!("{} yet to be handed off", have(hints, "hinted write"))))
}
