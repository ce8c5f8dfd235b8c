//! The final judgement of a write that no server has any more, in memory or on disk. If the servers
//! stay down, no step reveals such a loss.

use crate::common::explain::evidence::rule_only;
use crate::kit::*;
use alloc::format;

/// A `Protocol::conclude` in which the check `survival` also fails if `find_loss` finds a
/// write that no server has. All else is left to `Protocol::judgement`.
pub(crate) fn judge_survival<P: Protocol>(
    view: &WorldView<P>,
    check: u8,
    survival: impl Declared<Row = CheckInfo>,
    find_loss: impl FnOnce() -> Option<Finding>,
) -> Result<Judgement, Finding> {
    if check == survival.position()
        && let Some(loss) = find_loss()
    {
        return confirm_loss(view, loss);
    }
    Ok(P::judgement(view, check))
}

/// Fails with the loss, unless a message that has not been handled yet could bring the write back.
pub(crate) fn confirm_loss<P: Protocol>(
    view: &WorldView<P>,
    loss: Finding,
) -> Result<Judgement, Finding> {
    let may_carry_write = view.flights().any(|(flight, _)| {
        let sign = P::DECLARATION.messages[usize::from(flight.face.kind)].sign;
        let is_from_server = view.servers().any(|server| server == flight.from);
        let has_outlived_sender = view.process(flight.from).is_none() && sign != Symbol::Pulse;
        flight.lost.is_none() && is_from_server && (sign == Symbol::Carry || has_outlived_sender)
    });
    let may_have_unread =
        view.servers().any(|it| view.process(it).is_some() && !view.is_running(it));
    if may_carry_write || may_have_unread { Ok(only_in_transit()) } else { Err(loss) }
}

/// The judgement while a write that no server has may still reach one.
pub(crate) fn only_in_transit() -> Judgement {
    Judgement::TooEarly("a write is on no server, but a message may still carry it".into())
}

/// Adds to a passing judgement that each case was checked only once, at `moment`.
pub(crate) fn only_when(judgement: Judgement, moment: &str) -> Judgement {
    match judgement {
        Judgement::Holds(cases) => Judgement::Holds(format!("{cases}, at the moment of {moment}")),
        other => other,
    }
}

/// The first lost index, from 1, in a log of this length. Assumes that a server with an entry also
/// has all earlier entries.
pub(crate) fn first_lost(length: usize, survives: impl Fn(usize) -> bool) -> Option<u64> {
    let lost = (0..length).rev().take_while(|place| !survives(*place)).last()?;
    Some(lost as u64 + 1)
}

/// The explanation for a write that no server has. Use it instead of the protocol's usual
/// explanation, which assumes a failover.
pub(crate) fn kept_nowhere() -> Cause {
    rule_only("A write survives only as long as some server keeps it in memory or on disk.")
}
