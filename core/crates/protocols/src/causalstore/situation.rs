//! How things stand: whether every site shows the latest writes.

use super::{CausalStore, Node};
use crate::common::explain::situation::{are, have, processes, quoted};
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::format;

pub(super) fn of(view: &WorldView<CausalStore>) -> Situation {
    let (mut hidden, mut shown) = (0, BTreeMap::<_, Vec<_>>::new());
    for (_, node) in processes(view) {
        let Node::Shard(shard) = node else { continue };
        hidden += shard.hidden.len() as u64;
        for (key, write) in shard.latest.iter() {
            shown.entry(key).or_default().push(write.version);
        }
    }
    let sites = usize::from(view.config().topology.sites);
    let behind =
        shown.iter().find(|(_, all)| all.len() < sites || all.iter().any(|it| *it != all[0]));
    let accepted = format!("{} been accepted", have(view.checker().committed(), "write"));
    Situation::new(match behind {
        Some((key, _)) => {
            format!("{accepted}, but not every site shows the latest {}", quoted(key))
        }
        None if shown.is_empty() => accepted,
        None => format!("{accepted}, and every site shows the same values"),
    })
    .and((hidden > 0).then(|| {
        format!("{} hidden, waiting for a cause to arrive", are(hidden, "replicated write"))
    }))
}
