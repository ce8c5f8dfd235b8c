//! How things stand: how requests fare, and how often the caches have helped.

use super::{Caching, Node};
use crate::common::explain::situation::{number_of, processes, service};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Caching>) -> Situation {
    let (mut hits, mut misses) = (0, 0);
    for (_, node) in processes(view) {
        if let Node::Server(cache) = node {
            (hits, misses) = (hits + cache.hits, misses + cache.misses);
        }
    }
    let counts = format!("{} and {}", number_of(hits, "hit"), number_of(misses, "miss"));
    service(view)
        .and((hits + misses > 0).then(|| format!("the caches that are up have had {counts}")))
}
