//! How things stand: how the keys are spread, and whether a rebalance is under way.

use super::Shards;
use crate::common::explain::situation::{number_of, service};
use crate::common::pictures::text::thousands;
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Shards>) -> Situation {
    let checker = view.checker();
    let stored = || checker.stored.iter().copied().filter(|keys| *keys > 0);
    let is_moving = checker.planned.as_ref().is_some_and(|map| map.step().is_some());
    let spread = match (stored().min(), stored().max(), stored().count()) {
        (Some(least), Some(most), servers) if least < most => {
            format!(
                "{servers} servers store between {} and {} each",
                thousands(least),
                number_of(most, "key")
            )
        }
        (_, Some(keys), 1) => format!("one server stores {}", number_of(keys, "key")),
        (_, Some(keys), servers) => {
            format!("{servers} servers store {} each", number_of(keys, "key"))
        }
        _ => "no server stores a key".into(),
    };
    let summary =
        if is_moving { format!("a rebalance is unfinished, and {spread}") } else { spread };
    let has_requests = view.meter().is_used() || !view.operations().is_empty();
    Situation::new(summary).and(has_requests.then(|| service(view).summary))
}
