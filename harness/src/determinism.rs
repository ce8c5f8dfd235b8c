//! Checks that a scenario gives the same run every time, and shows where two runs first differ.

use crate::Harness;
use crate::guard::caught;
use crate::play::{Detector, Finding, Played, panicked};
use happens_before::language::{Diagnostic, shorten};
use happens_before::protocols::Registered;
use happens_before::run::{Run, seconds, words, words_of};
use happens_before::world::{EventId, Protocol, TraceEvent, TraceEventKind};

/// The name of the check that a nondeterministic run violates.
pub const REPEATABLE: &str = "The same seed gives the same run";

/// How many pairs of runs are compared to find a difference that is known to exist.
const PAIRS_MAX: usize = 4;

/// After two runs have diverged, this many steps are searched for an event that shows it. A message
/// may first wait for the disk.
const STEPS_SEARCHED_MAX: usize = 1_000;

/// The most characters that are quoted of an event or a value.
const QUOTED_CHARS_MAX: usize = 240;

const ADVICE: &str = "A node must take time and randomness only from the simulator. Threads, \
                      static variables, random generators that a process shares and memory \
                      addresses all make runs nondeterministic. So do hash map order and system \
                      clocks, except in a tokio `App`.";

/// Where two runs diverge: the virtual time, and a description.
type Difference = (u64, String);

impl<P: Protocol> Harness<P> {
    /// Plays a scenario twice, and fails if the runs differ.
    pub(crate) fn check_determinism(text: &str) -> Result<Option<Finding>, Vec<Diagnostic>> {
        let difference = match caught(|| compare(text, Self::KNOWN, u64::MAX)) {
            Ok(difference) => difference?,
            Err(message) => return Ok(Some(panicked::<P>(0, &message))),
        };
        Ok(difference.map(|plain| {
            let (time_us, words) = Self::described_difference(text, u64::MAX).unwrap_or(plain);
            finding(time_us, format!("{words}{ADVICE}"))
        }))
    }

    /// Replays a run that has failed. Returns its failure if that repeats exactly, and otherwise a
    /// failure that says so.
    pub(crate) fn confirm(&self, text: &str, first: &Played, found: Finding) -> Finding {
        let again = self.play(text, found.detector == Detector::Search).unwrap_or_default();
        let is_same = |it: &Finding| (&it.check, it.time_us) == (&found.check, found.time_us);
        if again.digest == first.digest && again.found.as_ref().is_some_and(is_same) {
            return found;
        }
        let (time_us, difference) = Self::described_difference(text, found.time_us)
            .or_else(|| trace_difference(text, Self::KNOWN, &first.trace))
            .unwrap_or_else(|| {
                let words = "The runs have the same events, so they differ in what a node or a property \
                             has kept from an earlier run.\n";
                (found.time_us, words.to_string())
            });
        let second = match again.found {
            Some(other) => format!("violates “{}” at {}", other.check, seconds(other.time_us)),
            None => "passes".to_string(),
        };
        let (check, time) = (&found.check, seconds(found.time_us));
        let statement = format!(
            "This failure does not repeat exactly. The first run violates “{check}” at {time}: {}\n\
             A second run {second}.\n{difference}{ADVICE}",
            found.statement
        );
        finding(time_us, statement)
    }

    /// A difference that quotes the content of messages.
    fn described_difference(text: &str, until_us: u64) -> Option<Difference> {
        (0..PAIRS_MAX)
            .find_map(|_| caught(|| compare(text, Self::DESCRIBED, until_us)).ok()?.ok()?)
    }
}

fn finding(time_us: u64, statement: String) -> Finding {
    Finding::new(REPEATABLE, statement, time_us, Detector::Run)
}

/// Plays a scenario twice in lockstep, up to its end or `until_us`.
fn compare(
    text: &str,
    known: &[Registered],
    until_us: u64,
) -> Result<Option<Difference>, Vec<Diagnostic>> {
    let mut runs = [Run::among(text, known)?, Run::among(text, known)?];
    let until_us = until_us.min(runs[0].length_us());
    let step = |run: &mut Run| run.next_time().is_some_and(|us| us <= until_us) && run.step();
    let digest = |run: &Run| run.world().kernel.digest_value();
    // The first event of the last step.
    let mut first = 0;
    while digest(&runs[0]) == digest(&runs[1]) {
        first = runs[0].event_count();
        if runs.each_mut().map(step) == [false; 2] {
            return Ok(None);
        }
    }
    let time_us = runs[0].time_us();
    let mut text = format!("Two runs with the same seed diverge at {}", seconds(time_us));
    let event = runs[0].event(first).filter(|_| first > 0 && first < runs[0].event_count());
    match event.filter(|it| it.what != TraceEventKind::Line) {
        Some(_) => {
            text += &format!(", after “{}”.", shorten(&words_of(&runs[0], first), QUOTED_CHARS_MAX))
        }
        None => text += ".",
    }
    let field = different_field(&runs);
    let mut event = None;
    for _ in 0..STEPS_SEARCHED_MAX {
        event = different_event(&runs, first);
        first = runs[0].event_count();
        if event.is_some() || runs.each_mut().map(step) == [false; 2] {
            break;
        }
    }
    let shown: Vec<String> = field.into_iter().chain(event).collect();
    text += &match shown.is_empty() {
        true => " The node writes other records or sets other timers.\n".to_string(),
        false => format!("\n{}", shown.concat()),
    };
    Ok(Some((time_us, text.trim_end().to_string() + "\n")))
}

/// The first event from this one on that differs, with its content.
fn different_event(runs: &[Run; 2], first: EventId) -> Option<String> {
    let last = runs[0].event_count().max(runs[1].event_count());
    (first..last).find_map(|id| {
        let [one, other] = runs.each_ref().map(|run| match id < run.event_count() {
            true => words_of(run, id),
            false => "nothing more happens in this step".to_string(),
        });
        differs(&one, &other).then(|| side_by_side("The first event that differs", &one, &other))
    })
}

/// The first field of a node that differs.
fn different_field(runs: &[Run; 2]) -> Option<String> {
    runs[0].world().kernel.ids().find_map(|node| {
        let [one, other] = runs.each_ref().map(|run| run.world().members.inspect(node));
        let mut pairs = one?.fields.into_iter().zip(other?.fields);
        let ((name, one), (_, other)) = pairs.find(|(one, other)| differs(&one.1, &other.1))?;
        Some(side_by_side(&format!("{}'s {name}", runs[0].names()[node.index()]), &one, &other))
    })
}

/// Equal hash maps print their entries in different orders, which is no difference.
fn differs(one: &str, other: &str) -> bool {
    fn words(text: &str) -> Vec<&str> {
        let mut words: Vec<&str> = text.split([' ', ',', '{', '}']).collect();
        words.sort_unstable();
        words
    }
    one != other && words(one) != words(other)
}

/// Two texts below each other. Long ones begin shortly before their first difference.
fn side_by_side(subject: &str, one: &str, other: &str) -> String {
    let common = one.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
    let skipped = common.saturating_sub(QUOTED_CHARS_MAX / 2);
    let [one, other] = [one, other].map(|text| {
        let shown: String = text.chars().skip(skipped).take(QUOTED_CHARS_MAX).collect();
        let more = if text.chars().count() > skipped + QUOTED_CHARS_MAX { "…" } else { "" };
        format!("{}{shown}{more}", if skipped > 0 { "…" } else { "" })
    });
    format!("{subject}:\n  in one run:   {one}\n  in the other: {other}\n")
}

/// The first event in which a new run differs from an earlier one. It finds a difference that no
/// later pair of runs has.
fn trace_difference(
    text: &str,
    known: &[Registered],
    earlier: &[TraceEvent],
) -> Option<Difference> {
    let compare = || {
        let mut run = Run::among(text, known).ok()?;
        while run.events().len() < earlier.len() && run.step() {}
        let (one, other) = earlier.iter().zip(run.events()).find(|(one, other)| one != other)?;
        let line = |it| {
            format!("{}, at {}", words(it, run.names(), run.declaration()), seconds(it.time_us))
        };
        let shown = side_by_side("The first event that differs", &line(one), &line(other));
        Some((one.time_us.min(other.time_us), shown))
    };
    caught(compare).ok()?
}
