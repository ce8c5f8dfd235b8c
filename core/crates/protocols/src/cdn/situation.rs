//! How things stand: how requests fare, and how many of them reach the origin.

use super::{ContentDelivery, Node};
use crate::common::explain::situation::{are, number_of, processes, service};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<ContentDelivery>) -> Situation {
    let origin = processes(view).find_map(|(_, node)| match node {
        Node::Origin(origin) => Some(origin),
        _ => None,
    });
    let purges = origin.map_or_default(|it| it.purges.len() as u64);
    service(view)
        .and(origin.map(|it| {
            format!("the origin has had {} since it started", number_of(it.requests, "request"))
        }))
        .and((purges > 0).then(|| format!("{} unfinished", are(purges, "purge"))))
}
