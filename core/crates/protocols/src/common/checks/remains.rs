//! Parts of `Protocol::examine_loss`: what is left after a fault has destroyed data.

use super::survival::{confirm_loss, kept_nowhere};
use crate::kit::*;
use alloc::format;

/// For a protocol that has no checks about stored data. Its checks judge events as they happen, so
/// data loss cannot hide a violation from them.
pub(crate) fn nothing_at_stake<P: Protocol>(_: &WorldView<P>, _: u8) -> Remains {
    Remains::Intact
}

/// For a protocol whose `conclude` looks for the data that these checks are about. Its other checks
/// judge events.
pub(crate) fn as_concluded<P: Protocol>(
    view: &WorldView<P>,
    check: u8,
    about_data: &[impl Declared<Row = CheckInfo>],
) -> Remains {
    if about_data.iter().all(|it| it.position() != check) {
        return Remains::Intact;
    }
    concluded(view, check).then(|| unrecovered(view))
}

/// What the final judgement would be now.
pub(crate) fn concluded<P: Protocol>(view: &WorldView<P>, check: u8) -> Remains {
    of_conclusion(P::conclude(view, check))
}

fn of_conclusion(conclusion: Result<Judgement, Finding>) -> Remains {
    match conclusion {
        Err(finding) => Remains::Lost(finding),
        Ok(Judgement::TooEarly(why)) => Remains::InDoubt(why),
        Ok(_) => Remains::Intact,
    }
}

/// Reports data that no server has any more as a violation of `check`. If the loss was found for a
/// different check, then `check` concerns only disks, and fails only if a disk really was erased.
/// Otherwise the protocol itself overwrote the data.
pub(crate) fn lost<P: Protocol>(view: &WorldView<P>, check: u8, loss: Option<Finding>) -> Remains {
    let Some(mut loss) = loss else { return Remains::Intact };
    if loss.check != check {
        if !view.servers().any(|id| view.has_lost_records(id) && !view.is_damaged(id)) {
            return Remains::InDoubt("a disk is damaged, and a write is on no server".into());
        }
        loss = loss.because(kept_nowhere());
        loss.violation.check = check;
    }
    of_conclusion(confirm_loss(view, loss))
}

/// Returns `InDoubt` while a disk is damaged, or while a node that has lost records is down.
pub(crate) fn unrecovered<P: Protocol>(view: &WorldView<P>) -> Remains {
    let doubt = |id: NodeId| {
        if view.is_damaged(id) {
            Some(damage(view, id))
        } else {
            let is_out = view.has_lost_records(id) && view.process(id).is_none();
            is_out.then(|| format!("{} has lost records, and has not restarted", view.name(id)))
        }
    };
    view.servers().chain(view.services()).find_map(doubt).map_or(Remains::Intact, Remains::InDoubt)
}

/// Returns `InDoubt` if data is on fewer intact disks than it needs. `what` names the data, as in
/// "entry 3".
pub(crate) fn on_disks(copies: usize, needed: usize, what: impl FnOnce() -> String) -> Remains {
    match copies {
        _ if copies >= needed => Remains::Intact,
        0 => Remains::InDoubt(format!("{} is on no intact disk", what())),
        1 => Remains::InDoubt(format!("{} is on only 1 intact disk", what())),
        _ => Remains::InDoubt(format!("{} is on only {copies} intact disks", what())),
    }
}

/// Returns `InDoubt` if one of these nodes has lost the data and not caught up, or has it on a
/// damaged disk.
pub(crate) fn caught_up<P: Protocol>(
    view: &WorldView<P>,
    mut nodes: impl Iterator<Item = NodeId>,
    has_it: impl Fn(NodeId) -> bool,
    what: &str,
) -> Remains {
    match nodes.find(|&id| view.is_damaged(id) || (view.has_lost_records(id) && !has_it(id))) {
        Some(id) if view.is_damaged(id) => Remains::InDoubt(damage(view, id)),
        Some(id) => {
            Remains::InDoubt(format!("{} has lost records, and lacks {what}", view.name(id)))
        }
        None => Remains::Intact,
    }
}

fn damage<P: Protocol>(view: &WorldView<P>, id: NodeId) -> String {
    format!("{}'s disk has a damaged record", view.name(id))
}

/// The state that a node would recover now, if it is down and has lost records. Pictures show this
/// instead of its last state, which is out of date.
pub(crate) fn after_loss<P: Protocol>(view: &WorldView<P>, id: NodeId) -> Option<P::Process> {
    (view.process(id).is_none() && view.has_lost_records(id)).then(|| view.recovered(id))?
}

/// Whether a node is down, and has lost everything on its disk.
pub(crate) fn is_wiped<P: Protocol>(view: &WorldView<P>, id: NodeId) -> bool {
    let is_empty = view.kernel().node(id).disk.written == 0;
    view.process(id).is_none() && view.has_lost_records(id) && is_empty
}

/// What a figure shows in place of the data of a node that is down.
pub(crate) fn stored_chip<P: Protocol>(view: &WorldView<P>, id: NodeId) -> Chip {
    Chip::plain(match is_wiped(view, id) {
        true => "wiped",
        false if view.is_damaged(id) => "damaged",
        false => "on disk",
    })
}

/// Looks at a node's process or, while it is down, at the one that would start from its disk.
pub(crate) fn with_state<P: Protocol, T>(
    view: &WorldView<P>,
    id: NodeId,
    look: impl FnOnce(&P::Process) -> Option<T>,
) -> Option<T> {
    match view.process(id) {
        Some(process) => look(process),
        None => look(&view.recovered(id)?),
    }
}
