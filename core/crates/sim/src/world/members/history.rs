//! The history of client operations: how much memory it may take, and the verdict on an answer that
//! the protocol's own order does not explain.

use super::{Kernel, MachineOf, Processes, Protocol};
use crate::check::{Recorded, Verdict, Violation, conflict, search};
use crate::declare::CheckKind;
use crate::machine::{Edit, Machine};
use crate::process::NodeId;
use crate::scenario::shorten;
use crate::world::Limit;
use alloc::format;
use alloc::string::String;

/// Long answers are kept in full until they add up to this many bytes. Every read of a value that
/// keeps growing is a new copy, so keeping them all would take quadratic memory.
pub const ANSWER_BYTES_MAX: u64 = 32_000_000;
/// An answer of at most this many bytes is always kept in full.
const SHORT_ANSWER: usize = 200;
/// A run stops when the text of its requests adds up to this many bytes.
const REQUEST_BYTES_MAX: u64 = 128_000_000;
/// A run stops when appended text adds up to this many bytes on one server, or on all together.
const APPENDED_BYTES_MAX: (u64, u64) = (4_000_000, 64_000_000);
/// A run stops when the snapshots on its disks, old ones included, add up to this many bytes.
const SNAPSHOT_BYTES_MAX: u64 = 1_000_000_000;

/// Steps that one search for a linearization may take while a run is played.
const SEARCH_BUDGET: u64 = 200_000;
/// Up to so many operations, searching the whole history for each answer is cheap enough.
const SHORT_HISTORY: usize = 64;
/// The most characters of a request or answer that a violation quotes.
const QUOTED_MAX: usize = 60;

/// Bytes of client data that a run has accumulated.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Volume {
    requests: u64,
    appended: u64,
    long_answers: u64,
    snapshots: u64,
}

impl Volume {
    /// The text to keep of an answer, and whether that is all of it.
    pub(super) fn keep_answer(&mut self, answer: String) -> (String, bool) {
        if answer.len() <= SHORT_ANSWER {
            return (answer, true);
        }
        self.long_answers += answer.len() as u64;
        if self.long_answers <= ANSWER_BYTES_MAX {
            return (answer, true);
        }
        (format!("{} ({} bytes)", shorten(&answer, QUOTED_MAX), answer.len()), false)
    }
}

impl<P: Protocol> Processes<P> {
    /// Without such a check, nobody needs a search, whose cost grows with the history.
    pub(super) const fn checks_linearizability() -> bool {
        let mut checks = P::DECLARATION.checks;
        while let [check, rest @ ..] = checks {
            if matches!(check.kind(), CheckKind::Linearizability) {
                return true;
            }
            checks = rest;
        }
        false
    }

    /// Counts the newest request of the history against the limits.
    pub(super) fn count_request(
        &mut self,
        kernel: &mut Kernel,
        command: &<MachineOf<P> as Machine>::Command,
    ) {
        let volume = &mut self.volume;
        volume.requests += self.history.last().map_or(0, |last| last.request.len() as u64);
        if let Some(Edit::Appends(text)) = MachineOf::<P>::edit(command, None) {
            volume.appended += text.len() as u64;
        }
        let (on_one, on_all) = APPENDED_BYTES_MAX;
        let replicated = volume.appended * u64::from(kernel.servers);
        kernel.stop_if(volume.appended > on_one, Limit::AppendedBytes(on_one));
        kernel.stop_if(replicated > on_all, Limit::ReplicatedBytes(on_all));
        kernel.stop_if(volume.requests > REQUEST_BYTES_MAX, Limit::RequestBytes(REQUEST_BYTES_MAX));
    }

    /// Counts a snapshot against the limit. The simulated disk keeps compacted records for the checks.
    pub(super) fn count_snapshot(&mut self, kernel: &mut Kernel) {
        self.volume.snapshots += self.volume.appended;
        let is_exceeded = self.volume.snapshots > SNAPSHOT_BYTES_MAX;
        kernel.stop_if(is_exceeded, Limit::SnapshotBytes(SNAPSHOT_BYTES_MAX));
    }

    /// The protocol's own order does not explain an answer: search for any order that does.
    /// Only what the operation touches has got a new answer to explain.
    pub(super) fn judge(&mut self, kernel: &mut Kernel, client: NodeId, place: usize) {
        let (history, commands) = (&self.history, &self.commands);
        let recorded = Recorded { operations: history, commands, answers: &self.answers };
        if history.len() > SHORT_HISTORY && self.linearization.explains(&recorded, place) {
            return;
        }
        match search::<MachineOf<P>>(history, commands, &self.answers, Some(place), SEARCH_BUDGET) {
            Verdict::Linearizable => {}
            Verdict::Unknown => self.judged.unknown = true,
            Verdict::Violated => {
                self.judged.violated = true;
                let mut checks = P::DECLARATION.checks.iter();
                if let Some(check) =
                    checks.position(|check| check.kind() == CheckKind::Linearizability)
                    && let Some(statement) = self.describe_conflict(kernel, place)
                {
                    kernel.found.push(Violation::at_node(check as u8, client, statement));
                }
            }
        }
    }

    /// Names the client whose answer is impossible, and the operation that rules it out.
    fn describe_conflict(&self, kernel: &Kernel, place: usize) -> Option<String> {
        let describe = |place: usize| {
            let operation = self.history.get(place)?;
            let client = kernel.node(operation.id.client).name;
            let request = shorten(&operation.request, QUOTED_MAX);
            Some((format!("{client}'s “{request}”"), shorten(&operation.answer, QUOTED_MAX)))
        };
        let (request, answer) = describe(place)?;
        let other = conflict::<MachineOf<P>>(&self.history, &self.commands, &self.answers, place);
        let Some(other) = other else {
            return Some(format!(
                "{request} returned “{answer}”, which no order of operations explains."
            ));
        };
        let (earlier, its_answer) = describe(other)?;
        let edit =
            MachineOf::<P>::edit(self.commands.get(other)?, self.answers.get(other)?.as_ref());
        let conflict = match edit {
            Some(Edit::Reads(_)) => format!("but {earlier} returned “{its_answer}”"),
            _ => format!("despite {earlier}"),
        };
        Some(format!("{request} returned “{answer}”, {conflict}."))
    }
}
