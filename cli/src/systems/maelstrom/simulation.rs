//! Tests a program in virtual time: one test, a sweep of many, and the shrinking of a failure.

use super::ended::Ended;
use super::flags::Flags;
use super::plan::{Plan, Test};
use super::report::Report;
use super::store::{SCENARIO, SHRUNK, Store};
use crate::shared::file;
use crate::shared::output::{counted, note, plain, steps_under};
use crate::shared::recording::{self, SHRUNK_RECORDING};
use crate::shared::shrink::shrink;
use happens_before::check::Violation;
use happens_before::language::{Span, parse, span_us};
use happens_before::run::Conclusion;
use happens_before_maelstrom::lab::Coverage;
use happens_before_maelstrom::{DECLARATIONS, Live, lacks_final_reads};
use happens_before_test::parallel;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// The first checks are those of the nodes' behaviour and of the results.
const SAFETY_CHECKS: usize = 2;

/// How often a sweep says how far it is.
const PROGRESS: Duration = Duration::from_secs(3);

/// Plays a test until its clients have finished, a check is violated or a limit is reached.
fn play(
    mut live: Live,
    scenario: &str,
    mut log: impl FnMut(u16, &str) -> io::Result<()>,
) -> io::Result<Ended> {
    let end_us = end_of(scenario);
    let nodes = live.world().kernel.servers;
    let is_over = |live: &Live| {
        !live.world().violations().is_empty()
            || live.limit_reached().is_some()
            || live.is_finished() && (0..nodes).all(|node| live.awaited(node).is_none())
    };
    while !is_over(&live) && live.step(end_us) {
        live.logs().iter().try_for_each(|(node, lines)| log(*node, lines))?;
        live.traffic.lines.drain(..).for_each(|line| note(&line));
    }
    Ok(Ended { live, most_late_us: None, stalled: Vec::new() })
}

/// Plays a scenario whose program has been loaded, without keeping its logs.
pub fn play_quietly(scenario: &str, names: &[String]) -> Option<Ended> {
    play(Live::simulated(scenario, names).ok()?, scenario, |_, _| Ok(())).ok()
}

/// The same for a test, which gets its faults on the way if it is a varied run.
fn play_test(test: &Test) -> Option<Ended> {
    let mut live = Live::simulated(&test.scenario, &test.names).ok()?;
    test.scope.clone().into_iter().for_each(|scope| live.vary(scope));
    play(live, &test.scenario, |_, _| Ok(())).ok()
}

/// Turns a varied run into a test whose scenario has its faults as lines.
pub fn write_out(mut test: Test<'_>) -> Test<'_> {
    if let Some(ended) = test.scope.as_ref().and_then(|_| play_test(&test)) {
        (test.scenario, test.scope) = (ended.live.into_scenario(), None);
    }
    test
}

/// Plays a test, and writes its nodes' logs to the store.
pub fn run(live: Live, flags: &Flags, test: &Test, store: &Store) -> Result<Ended, String> {
    let logged = || {
        let create = |name: &String| File::create(store.log_of(name)).map(BufWriter::new);
        let mut files = test.names.iter().map(create).collect::<io::Result<Vec<_>>>()?;
        let ended = play(live, &test.scenario, |node, lines| {
            let node = usize::from(node);
            if flags.log_stderr {
                lines.lines().for_each(|line| note(&format!("{}: {line}", test.names[node])));
            }
            writeln!(files[node], "{lines}")
        })?;
        files.iter_mut().try_for_each(Write::flush).map(|()| ended)
    };
    logged().map_err(|error| store.cannot_write(&error))
}

/// What a sweep has found.
#[derive(Default)]
pub struct Swept {
    /// The index of the test to report, which has yet to be judged by [`run`]: the first that
    /// fails, or else the first that is in doubt, or else the last plain one.
    pub place: u64,
    /// The other plain tests and varied runs. Those after a failure are not counted.
    pub plain: Counts,
    pub varied: Counts,
    /// What those runs have not judged, if they are a stage's.
    pub coverage: Coverage,
}

/// What one test of a sweep means for the whole.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Passes,
    /// It has no verdict, and nothing called for one.
    Excused,
    /// It has no verdict, and so the sweep does not pass.
    Doubtful,
    Fails,
}

#[derive(Clone, Copy, Default)]
pub struct Counts {
    pub passed: u64,
    pub unknown: u64,
}

impl Counts {
    /// Such as "3 tests passed". None if there were none.
    pub fn sentence(self, noun: &str, outcome: &str) -> Option<String> {
        let passed = format!("{} {outcome}", counted(self.passed, noun));
        match (self.passed, self.unknown) {
            (0, 0) => None,
            (_, 0) => Some(passed),
            (_, unknown) => Some(format!("{passed} and {unknown} had no verdict")),
        }
    }
}

pub fn sweep(plan: &Plan) -> Swept {
    let (plain, cores) = (plan.count(), parallel::cores());
    let count = plain + plan.varied_count();
    if count == 1 {
        return Swept::default();
    }
    note(&format!("Running {count} tests on {}.", counted(cores as u64, "core")));
    let progress = Mutex::new((0, Instant::now()));
    let judge = |turn: u64, (unknown, coverage): &mut (Vec<(u64, Outcome)>, Coverage)| {
        let place = plan.place_at(turn);
        let test = plan.test(place);
        let Some(ended) = play_test(&test) else { return Some(()) };
        let report = Report::of(&ended, &test);
        match outcome_of(&report, &ended, &test) {
            // If all pass, this one is played again and reported.
            Outcome::Passes if place == plain - 1 => {}
            Outcome::Passes => coverage.merge(&report.coverage),
            Outcome::Fails => return Some(()),
            outcome => unknown.push((place, outcome)),
        }
        let (done, shown_at) = &mut *progress.lock().ok()?;
        *done += 1;
        if shown_at.elapsed() >= PROGRESS {
            *shown_at = Instant::now();
            note(&format!("{done} of {count} tests have run."));
        }
        None
    };
    let (parts, failed) = parallel::find_first(0..count, cores, judge);
    let (mut unknown, mut coverage) = (Vec::new(), Coverage::default());
    for part in parts {
        unknown.extend(part.0);
        coverage.merge(&part.1);
    }
    let failed = failed.map(|(turn, ())| turn);
    let doubtful = unknown.iter().filter(|it| it.1 == Outcome::Doubtful).map(|it| it.0);
    let place = failed.map(|turn| plan.place_at(turn)).or(doubtful.min()).unwrap_or(plain - 1);
    let unknown: BTreeSet<u64> = unknown.into_iter().map(|it| it.0).collect();
    let mut swept = Swept { place, coverage, ..Swept::default() };
    let played = (0..failed.unwrap_or(count)).map(|turn| plan.place_at(turn));
    for other in played.filter(|it| *it != place) {
        let counts = if other < plain { &mut swept.plain } else { &mut swept.varied };
        *if unknown.contains(&other) { &mut counts.unknown } else { &mut counts.passed } += 1;
    }
    swept
}

/// The faults of a varied run may leave a correct program too little time to answer, or to be quick.
/// So outside the lab, which allows for that, it must only avoid a wrong result or a node's mistake, and
/// answer the final reads.
fn outcome_of(report: &Report, ended: &Ended, test: &Test) -> Outcome {
    let world = ended.live.world();
    let is_safety = |it: &Violation| usize::from(it.check) < SAFETY_CHECKS;
    let is_lenient = test.scope.is_some() && test.stage.is_none();
    match report.claims.conclusion() {
        Conclusion::Holds => Outcome::Passes,
        Conclusion::Violated if !is_lenient || world.violations().iter().any(is_safety) => {
            Outcome::Fails
        }
        _ if !is_lenient || lacks_final_reads(world) => Outcome::Doubtful,
        _ => Outcome::Excused,
    }
}

/// Stores the test as a scenario, and returns the line that says how to repeat it.
pub fn keep(test: &Test, store: &Store) -> Result<String, String> {
    let file = store.save(SCENARIO, &test.scenario)?;
    let replay = match test.has_own_names() {
        true => String::new(),
        false => format!(", and so does `happens-before run {}`", file.display()),
    };
    Ok(format!("{} repeats this run exactly{replay}.\n", test.replay_flags()))
}

/// Shrinks a test that violates this check, and stores the result. Returns the lines that show it,
/// or else the test's own `steps`.
pub fn keep_shrunk(test: &Test, check: &str, steps: &str, store: &Store) -> Result<String, String> {
    let unshrunk = |why: &str| {
        Ok(format!("It was not shrunk, because {why}.\n\n{steps}").trim_end().to_string() + "\n")
    };
    note("Shrinking the failure. --no-shrink skips this.");
    let Ok(small) = shrink(&test.scenario, Some(check), parallel::cores()) else {
        return unshrunk("it does not fail when the nodes are called n0, n1 and so on");
    };
    if small.text == test.scenario {
        return unshrunk("every try would run the loop again");
    }
    let scenario = as_test(&small.text, test);
    let file = store.save(SHRUNK, &scenario)?;
    let Ended { live, .. } =
        play_quietly(&scenario, &[]).ok_or("the shrunk scenario cannot be played")?;
    let violation = live.world().violations().first().map(|it| plain(&it.statement));
    let steps =
        file::replace(&file.with_file_name(SHRUNK_RECORDING), |out| recording::of_test(live, out))
            .map_err(|error| store.cannot_write(&error))?;
    let (code, lines): (Vec<&str>, Vec<&str>) = scenario.lines().partition(|it| is_code(it));
    let indented: String = lines.iter().map(|line| format!("    {}\n", plain(line))).collect();
    let steps = steps_under("How it happened there", &steps);
    let copy = if code.is_empty() { "" } else { "Its file holds a copy of your program.\n" };
    Ok(format!(
        "\nThe smallest failing scenario that was found:\n\n{indented}\n{steps}{}\n\n\
         {copy}Replay it: happens-before run {}\nWatch it:  happens-before maelstrom serve\n",
        violation.unwrap_or_default(),
        file.display()
    ))
}

/// A shrunk scenario expects its violation and ends there. This one fails instead, and gives a
/// fixed program the time to finish.
fn as_test(shrunk: &str, test: &Test) -> String {
    let limit_us = shrunk.lines().find_map(|line| span_us(line.strip_prefix("set time-limit ")?));
    let end_us = match limit_us.filter(|_| test.stage.is_none()) {
        Some(limit_us) => end_of(&test.scenario) - test.options.time_limit_us + limit_us,
        None => end_of(&test.scenario),
    };
    let lines = shrunk.lines().filter(|it| !it.starts_with("expect ") && !it.starts_with("end "));
    // The program stays first, so that its lines keep their numbers.
    let lines = lines.clone().filter(|it| is_code(it)).chain(lines.filter(|it| !is_code(it)));
    let text: String = lines.flat_map(|line| [line, "\n"]).collect();
    let text = text.replacen("scenario \"Test of", "scenario \"Shrunk test of", 1);
    format!("{text}end {}\n", Span(end_us))
}

fn is_code(line: &str) -> bool {
    line.starts_with('|')
}

fn end_of(scenario: &str) -> u64 {
    parse(scenario, DECLARATIONS).map_or_default(|it| it.length_us())
}
