//! Records a run of a user's program, so that the page opens it at the violation.

use happens_before::recorded::{ExternalViolation, Line, record_sampled};
use happens_before::run::Run;
use happens_before::world::World;
use happens_before_maelstrom::{Blame, Live};
use std::io::{self, Write};
use std::path::Path;

/// The name of the recording in a test's folder.
pub const RECORDING: &str = "recording.jsonl";
/// The same for its shrunk run.
pub const SHRUNK_RECORDING: &str = "shrunk.jsonl";

/// The recording of a test with more events than this has only `SAMPLES` pictures.
const EXACT_EVENTS_MAX: u32 = 5_000;
const SAMPLES: u64 = 3_000;

/// What must be known of a run before it is recorded.
struct Outline {
    end_us: u64,
    sample_us: u64,
    /// A violation after the end of the recording.
    extra: Option<ExternalViolation>,
    blamed: Option<u64>,
}

/// The file that shows a test best. One that Maelstrom or Jepsen has run has no recording.
pub fn main_file(test: &Path) -> &'static str {
    let mut recordings = [SHRUNK_RECORDING, RECORDING].into_iter();
    recordings.find(|name| test.join(name).is_file()).unwrap_or("history.edn")
}

/// Records a test that has ended. Returns the steps that led to its violation, if it has one.
pub fn of_test(live: Live, out: impl Write) -> io::Result<Vec<String>> {
    let outline = Outline::of(live.world(), live.replay_end_us());
    live.replay(|run| {
        outline.record(run, out)?;
        Ok(run.causes().map_or_default(|_| run.transcript().steps()))
    })
}

/// Plays a run to its end, and records it.
pub fn of_run(run: &mut Run, out: impl Write) -> io::Result<()> {
    run.finish();
    Outline::of(run.world(), run.time_us()).record(run, out)
}

impl Outline {
    fn of(world: &World, end_us: u64) -> Outline {
        let sample_us = if world.kernel.events > EXACT_EVENTS_MAX { end_us / SAMPLES } else { 1 };
        let first = world.violations().first();
        // A recording that ends early still shows that the test failed.
        let extra = first.filter(|it| it.time_us > end_us).map(|it| ExternalViolation {
            check: world.members.declaration().checks[usize::from(it.check)].plain.to_string(),
            statement: format!("After the end of this recording: {}", it.statement),
            time_us: end_us,
        });
        let blamed = match first.filter(|_| extra.is_none()).and_then(Blame::of) {
            Some(Blame::Event(event)) => Some(event),
            _ => None,
        };
        Outline { end_us, sample_us, extra, blamed }
    }

    fn record(self, run: &mut Run, mut out: impl Write) -> io::Result<()> {
        let mut outcome = Ok(());
        run.keep_no_checkpoints();
        record_sampled(run, self.end_us, self.sample_us, self.extra, &mut |line| {
            if outcome.is_ok() {
                outcome = write_line(&mut out, line, self.blamed);
            }
        });
        outcome.and_then(|()| out.flush())
    }
}

/// Writes a line of a recording. An invalid result is found only when the test ends, so the last
/// line moves that violation back to the `blamed` event, at which its operation ended.
fn write_line(out: &mut impl Write, line: &Line, blamed: Option<u64>) -> io::Result<()> {
    if let (Line::End(_), Some(event)) = (line, blamed) {
        let mut end = serde_json::to_value(line)?;
        if let Some(violation) =
            end.pointer_mut("/violations/0").filter(|it| it["cause_t"].is_u64())
        {
            (violation["t"], violation["event"]) = (violation["cause_t"].clone(), event.into());
        }
        serde_json::to_writer(&mut *out, &end)?;
    } else {
        serde_json::to_writer(&mut *out, line)?;
    }
    out.write_all(b"\n")
}
