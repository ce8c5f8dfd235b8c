//! The text of a line that the pins in `# run:` notes are checksums of. Stored scenarios hold those
//! sums, so this text must never change. It is the canonical form, except in a design.

use super::rename::{rename_action, renamed};
use super::tree::*;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

impl Kind {
    /// This line as a caption's pin covers it.
    pub fn pinned_text(&self) -> String {
        let mut kind = self.clone();
        if let Kind::At { action, .. } | Kind::When { then: action, .. } = &mut kind {
            spell_out_held_copy(action);
        }
        renamed(&kind, &as_key).unwrap_or(kind).to_string()
    }
}

impl Action {
    /// This action as a caption's pin covers it.
    pub fn pinned_text(&self) -> String {
        let mut action = self.clone();
        spell_out_held_copy(&mut action);
        rename_action(&mut action, &as_key);
        action.to_string()
    }
}

/// A name in a design counts as its key, such as `@0fd19f2a8`.
fn as_key(name: &NodeName) -> Option<NodeName> {
    Some(match name {
        NodeName::Part(part) => NodeName::part(&format!("@{:09x}", Name::hash_of_part(part))),
        other => other.clone(),
    })
}

/// A held copy keeps the names of its link. Unless both look like `n1`, `tell all` precedes it.
fn spell_out_held_copy(action: &mut Action) {
    let Action::HoldCopy(MessageName { link, .. }) = action else { return };
    match [&link.from, &link.to].map(|name| NodeName::parse(&name.to_string())) {
        [Some(from), Some(to)] => *link = Link { from, to },
        _ => {
            let call = CommandCall { name: action.to_string(), arguments: Vec::new() };
            *action = Action::Tell(Selector::All, call);
        }
    }
}
