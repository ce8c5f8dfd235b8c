//! A change to one of a design's settings.

use super::{Design, PartId, Setting, Settings};

/// A `set` line with its names resolved.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Change {
    pub part: PartId,
    /// The other end, if it is about a call.
    pub callee: Option<PartId>,
    /// The node's ID, if it slows down only one.
    pub node: Option<usize>,
    pub setting: Setting,
    pub value: u64,
}

impl Change {
    pub(crate) fn apply(self, design: &mut Design) {
        let Change { part, callee, node, setting, value } = self;
        if let Some(node) = node {
            design.slowdowns.insert(node, value);
            return;
        }
        let calls = &mut design.call_settings;
        let settings = match callee {
            None => &mut design.parts[part].settings,
            Some(callee) => {
                let known = calls.iter().position(|(ends, _)| *ends == (part, callee));
                let index = known.unwrap_or(calls.len());
                calls.extend(known.is_none().then(|| ((part, callee), Settings::default())));
                &mut calls[index].1
            }
        };
        settings.set(setting, value);
    }
}
