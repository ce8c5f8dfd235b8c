//! The three checks of the aggregator's watermark.

use super::super::aggregator::Aggregator;
use super::super::declare::Invariant;
use super::super::{AGGREGATOR, gateway_of};
use super::ledger::Input;
use super::{Invariants, violation};
use crate::kit::*;
use alloc::format;

impl Invariants {
    /// `before` has the inputs as they were before this step.
    pub(super) fn check_watermark(
        &mut self,
        own: &Aggregator,
        before: &[Input],
        local_us: u64,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let (old_ms, new_ms) = (self.ledger.watermark_ms, own.state.valve.watermark_ms);
        let (timeout_us, windowing) = (own.config.idle_us, own.config.windowing());
        let text = |time_ms| windowing.text(time_ms);
        let name = |input| server_name(gateway_of(input));
        self.ledger.advance(new_ms, windowing.size_ms);
        self.recent.set_watermark(new_ms, kernel.now_us);
        let is_silent_for =
            |input: usize, span_us| timeout_us > 0 && local_us - self.heard_us[input] >= span_us;
        for (input, known) in self.ledger.inputs.iter_mut().enumerate() {
            known.is_silent |= is_silent_for(input, timeout_us);
        }
        let inputs = || self.ledger.inputs.iter().enumerate();

        self.examined.add(Invariant::Monotonic.index(), (new_ms != old_ms).into());
        if new_ms < old_ms {
            let (old, new) = (text(old_ms), text(new_ms));
            let statement = format!("The watermark goes back from {old} to {new}.");
            return found.push(violation(Invariant::Monotonic, statement).value(new).expected(old));
        }

        // An input that was behind the watermark has been given up on, until it catches up.
        let awaited =
            inputs().filter(|(at, it)| it.is_active() && before[*at].watermark_ms >= old_ms);
        if let Some((input, slowest)) = awaited.min_by_key(|(_, it)| it.watermark_ms)
            && new_ms > old_ms
        {
            self.examined.note(Invariant::Slowest.index());
            if new_ms > slowest.watermark_ms {
                let (new, name) = (text(new_ms), name(input));
                let statement =
                    format!("The watermark moves to {new}, ahead of the active input {name}.");
                found.push(violation(Invariant::Slowest, statement).key(name).value(new));
            }
        }

        // After a pause, the aggregator's timers wait in its inbox like everything else.
        let has_caught_up = kernel.node(AGGREGATOR).inbox.is_empty();
        let is_overdue = |(input, known): &(usize, &Input)| {
            known.is_declared_idle
                || has_caught_up && is_silent_for(*input, timeout_us + timeout_us / 2 + 1_000)
        };
        let idle = inputs().filter(is_overdue).min_by_key(|(_, it)| it.watermark_ms);
        let due_ms = inputs().filter(|it| !is_overdue(it)).map(|(_, it)| it.watermark_ms).min();
        if let Some(((input, _), due_ms)) = idle.zip(due_ms)
            && inputs().any(|(_, it)| it.is_active())
        {
            self.examined.note(Invariant::Unblocked.index());
            if new_ms < due_ms {
                let (name, due) = (name(input), text(due_ms));
                let statement =
                    format!("The watermark waits for the idle {name}. It should be at {due}.");
                found.push(violation(Invariant::Unblocked, statement).key(name).expected(due));
            }
        }
    }
}
