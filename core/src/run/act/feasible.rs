//! Whether an action can be done at the cursor. It is tried on a copy of the world, so the answer
//! is exactly what would happen to its line.

use crate::language::{Action, Diagnostic, shorten};
use crate::run::observe::line_effects;
use crate::run::{Edit, Run, STEPS_PER_CALL};
use crate::world::{LineClass, Skip, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// Reasons for skipping a line which only mean that what it asks for is already so.
const ALREADY_SO: [Skip; 8] = [
    Skip::IsUp,
    Skip::IsPaused,
    Skip::NotPaused,
    Skip::IsCut,
    Skip::Whole,
    Skip::NotDivided,
    Skip::IsSound,
    Skip::IsSo,
];

impl Run {
    /// Fails if the line of `edit`, which the user wrote as `words`, could not do what it says.
    pub(in crate::run) fn check_feasible(
        &self,
        words: &str,
        action: &Action,
        edit: &Edit,
    ) -> Result<(), Vec<Diagnostic>> {
        let Some(skipped) = self.try_line(edit)? else { return Ok(()) };
        let is = |skip: Skip| skip as u32 == skipped.b;
        let stops = matches!(action, Action::Crash(_) | Action::Kill(_));
        if ALREADY_SO.into_iter().any(is) || stops && is(Skip::IsDown) {
            return Ok(());
        }
        let (why, hint) = if is(Skip::Nobody) && self.declaration().runs_designs() {
            ("it applies to no instance".into(), "Name a part or an instance.")
        } else if is(Skip::Nobody) {
            ("no node has that role".into(), "Name a node, such as n1, or try again later.")
        } else {
            (line_effects::skip_reason(skipped.b, skipped.node, &self.names), "")
        };
        Err(alloc::vec![Diagnostic {
            line: 1,
            column: 1,
            length: words.chars().count() as u32,
            message: format!("“{}” cannot be done now: {why}.", shorten(words, 80)),
            hint: hint.into(),
        }])
    }

    /// Plays a copy of the run up to the new line, and returns its `Skipped` event if it causes
    /// one.
    fn try_line(&self, edit: &Edit) -> Result<Option<TraceEvent>, Vec<Diagnostic>> {
        let scenario = self.parse_scenario(&edit.replaced)?;
        if self.starts_another_design(&scenario) {
            // The line asks for instances that this world has no nodes for.
            return Ok(None);
        }
        let plan = self.plan_of(&scenario);
        let Some(rank) = plan.at.iter().position(|at| at.line == edit.line) else {
            return Ok(None);
        };
        let mut world = self.world.copy().unwrap_or_else(|| self.world_from(None));
        world.set_plan(Rc::new(plan));
        let is_of_line = |event: &&TraceEvent| {
            matches!(event.what, TraceEventKind::Line | TraceEventKind::Skipped)
                && (event.sub, event.a as usize) == (LineClass::At as u8, rank)
        };
        let work_max = if self.yielding.is_on() { self.guest_work_max() } else { u64::MAX };
        while world.kernel.steps < self.steps() + STEPS_PER_CALL
            && world.kernel.guest_work() <= work_max
            && world.next_time().is_some()
            && self.yielding.step(&mut world)
        {
            if let Some(last) = world.kernel.out.iter().rfind(is_of_line) {
                return Ok((last.what == TraceEventKind::Skipped).then_some(*last));
            }
            world.kernel.out.clear();
        }
        Ok(None)
    }
}
