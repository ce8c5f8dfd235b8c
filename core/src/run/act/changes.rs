//! Writes changes to the scenario on the user's behalf: a new action, a new time for a line, or
//! another protocol.

use crate::language::{
    Action, Diagnostic, Switched, insert_action, parse_action, resolve_protocol, set_time, switch,
};
use crate::run::Run;
use crate::run::build::declarations;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A change to one line of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Edit {
    /// The number of the new line, counted from 1.
    pub line: u32,
    /// The new line.
    pub text: String,
    /// The line's time, in virtual µs.
    pub at: u64,
    /// The whole scenario with the new line.
    pub replaced: String,
}

impl Run {
    /// Adds an action, such as `crash n1`, to the scenario as an `at` line 1 µs after the cursor.
    /// It takes effect when the cursor moves on.
    ///
    /// The trace after the cursor is discarded, but the scenario's later lines stay. Captions
    /// without a `# run:` note get one; see [`text_with_run_notes`](Run::text_with_run_notes).
    ///
    /// # Errors
    /// Fails if the action or the resulting scenario is invalid, or if the action is impossible
    /// now, such as `crash leader` without a leader. The run is then unchanged. Asking for
    /// something that is already true, such as `heal` with no link cut, is not an error.
    pub fn act(&mut self, action: &str) -> Result<Edit, Vec<Diagnostic>> {
        let (mut edit, parsed) = self.plan_action(action)?;
        self.check_feasible(action, &parsed, &edit)?;
        if !matches!(parsed, Action::Say(_)) {
            // Notes are comments, so the lines and their numbers are the same.
            let noted = self.text_with_run_notes();
            edit.replaced = insert_action(&noted, &self.scenario, edit.at, &parsed).0;
        }
        self.edit(&edit.replaced)?;
        Ok(edit)
    }

    /// The edit that [`act`](Run::act) would make, without making it or testing whether the action
    /// is possible now.
    ///
    /// # Errors
    /// Returns a diagnostic for each mistake in the action.
    #[doc(hidden)]
    pub fn preview(&self, action: &str) -> Result<Edit, Vec<Diagnostic>> {
        self.plan_action(action).map(|(edit, _)| edit)
    }

    fn plan_action(&self, action: &str) -> Result<(Edit, Action), Vec<Diagnostic>> {
        let parsed = parse_action(action, &self.scenario, self.protocol.declaration)?;
        let at = self.now_us + 1;
        let (replaced, line) = insert_action(&self.text, &self.scenario, at, &parsed);
        let text = replaced.lines().nth(line as usize - 1).unwrap_or("").to_string();
        Ok((Edit { line, text, at, replaced }, parsed))
    }

    /// The edit that would move an `at` line to `time_us`, or `None` for any other line. To apply
    /// it, pass [`Edit::replaced`] to [`edit`](Run::edit).
    #[doc(hidden)]
    pub fn retimed(&self, line: u32, time_us: u64) -> Option<Edit> {
        let (replaced, line) = set_time(&self.text, &self.scenario, line, time_us)?;
        let text = replaced.lines().nth(line as usize - 1).unwrap_or("").to_string();
        Some(Edit { line, text, at: time_us, replaced })
    }

    /// Rewrites the scenario for another protocol, without changing this run.
    ///
    /// # Errors
    /// Returns the reasons why the scenario cannot run with that protocol. The list is empty if the
    /// protocol is unknown.
    #[doc(hidden)]
    pub fn switched(&self, protocol: &str) -> Result<Switched, Vec<Diagnostic>> {
        // The name of a mode would need a `set` line as well.
        let other = resolve_protocol(protocol, &declarations(&self.known))
            .filter(|(_, mode)| mode.is_none());
        switch(&self.text, self.protocol.declaration, other.ok_or(Vec::new())?.0)
    }
}
