//! Summarises the current state: whether the replicas agree, and whether there are siblings or
//! hints.

use super::{Dynamo, Node};
use crate::common::explain::situation::{have, processes, quoted};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Dynamo>) -> Situation {
    let (config, servers) = (view.config(), view.kernel().servers);
    let answer_at = |id, key| match view.process(id)? {
        Node::Server(server) => Some(server.object(key).answer()),
        Node::Client(_) => None,
    };
    let (mut hints, mut siblings, mut differing) = (0, None, view.checker().differing.first());
    for (_, node) in processes(view) {
        let Node::Server(server) = node else { continue };
        hints += server.hints.len() as u64;
        differing = differing.or_else(|| {
            server.client_keys().map(|(key, _)| key).find(|key| {
                let homes = config.ring(key, servers).take(config.n(servers).into());
                let answers: Vec<_> = homes.filter_map(|id| answer_at(id, key)).collect();
                answers.iter().any(|it| *it != answers[0])
            })
        });
        siblings =
            siblings.or(server.client_keys().find(|(_, it)| it.object.count() > 1).map(|it| it.0));
    }
    let written = format!("{} an acknowledged write", have(view.checker().committed(), "key"));
    Situation::new(match differing {
        Some(key) => format!("the replicas of {} differ", quoted(key)),
        None if view.checker().committed() == 0 => "no write has been acknowledged".into(),
        None => format!("{written}, and the replicas that are up agree"),
    })
    .and(
        siblings
            .map(|key| format!("the key {} has siblings, which a client must merge", quoted(key))),
    )
    .and((hints > 0).then(|| format!("{} yet to be handed off", have(hints, "hinted write"))))
}
