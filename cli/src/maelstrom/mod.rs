//! `maelstrom test`: runs a user's program as a cluster of real processes, under Maelstrom's
//! workloads. See `docs/maelstrom.md`.
#![expect(clippy::disallowed_types, reason = "real processes run by the wall clock")]

mod driver;
mod edn;
mod faults;
mod flags;
#[cfg_attr(unix, path = "group_unix.rs")]
#[cfg_attr(windows, path = "group_windows.rs")]
mod group;
mod levels;
mod pipes;
mod plots;
mod process;
mod report;
mod results;
mod serve;
mod store;
mod values;

pub use store::RECORDING;

use crate::open::Serving;
use crate::output::{out, out_line, plain};
use crate::status::Status;
use driver::Driver;
use faults::Fault;
use flags::Flags;
use happens_before_maelstrom::{Live, Options};
use report::Report;
use std::time::{SystemTime, UNIX_EPOCH};
use store::Store;

#[derive(clap::Subcommand)]
pub enum Command {
    /// Run a program's nodes under a workload, check the results, and write them to store/.
    #[command(args_override_self = true)]
    Test(Box<Flags>),
    /// Show the tests in store/ in the browser, beginning with the latest.
    Serve(Serving),
    /// Kills the nodes if the command that started them dies.
    #[cfg(unix)]
    #[command(hide = true)]
    Watchdog,
}

/// One test, with everything that follows from its flags and its seed.
pub struct Test<'a> {
    options: Options<'a>,
    /// The time in which the clients make `options.rate` requests.
    rate_period_us: u64,
    names: &'a [String],
    scenario: String,
    faults: Vec<Fault>,
}

pub fn run(command: &Command) -> Status {
    let outcome = match command {
        Command::Test(flags) => test_all(flags),
        Command::Serve(serving) => serve::run(serving),
        #[cfg(unix)]
        Command::Watchdog => Ok(group::watchdog()),
    };
    outcome.unwrap_or_else(|why| {
        eprintln!("error: {}", plain(&why));
        Status::Unreadable
    })
}

/// Runs the tests that the flags ask for, up to the first that does not pass.
fn test_all(flags: &Flags) -> Result<Status, String> {
    let (tests, names) = flags.tests()?;
    flags.warnings().iter().for_each(|warning| eprintln!("warning: {}", plain(warning)));
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let first_seed = flags.seed.unwrap_or(now.subsec_micros().into());
    let count = u64::from(flags.test_count) * tests.len() as u64;
    for (place, options) in (0..count).zip(tests.iter().cycle()) {
        if count > 1 {
            out_line!("{}Test {} of {count}", if place > 0 { "\n" } else { "" }, place + 1);
        }
        let seed = first_seed.wrapping_add(place / tests.len() as u64);
        let status = test(flags, &Options { seed, ..*options }, &names)?;
        if status != Status::Holds {
            return Ok(status);
        }
    }
    if let Some(challenge) = flags.challenge {
        out_line!("\nYou have passed challenge {}.", challenge.name);
    }
    Ok(Status::Holds)
}

fn test(flags: &Flags, options: &Options, names: &[String]) -> Result<Status, String> {
    let numbered: Vec<String> = (0..options.nodes).map(|node| format!("n{node}")).collect();
    let names = if names.is_empty() { &numbered } else { names };
    let rate_period_us = flags.rate_period_us();
    let title = format!("scenario \"Test of {}\"\n", options.workload.word());
    let scenario = title + &options.scenario_with_rate_period(rate_period_us);
    let faults = faults::of(&scenario, names);
    let test = Test { options: *options, rate_period_us, names, scenario, faults };
    let live = Live::new(&test.scenario, names).map_err(|wrong| {
        let reasons = wrong.iter().take(1).map(|it| format!("{} {}", it.message, it.hint));
        format!("these flags make a test that cannot be run: {}", String::from_iter(reasons))
    })?;
    let store = Store::create(options.workload.word())?;
    let heading = report::heading(&test);
    driver::note(&format!("Testing {}: {heading}.", flags.bin.display()));
    let ended = Driver::new(live, flags, &test, &store).run();
    let ended = ended.inspect_err(|_| store.discard())?;

    let report = Report::of(&ended, names);
    let results = results::text(&report, &ended.live, options.workload);
    let mut text = format!("{heading}\n\n{}", report.text(&ended, names, &store));
    // The files come first, because the command ends if nobody reads its output.
    text += &store.write(&test, ended, &report, &results).inspect_err(|_| out!("{text}"))?;
    if names != numbered {
        text += "The recording calls the nodes n0, n1 and so on, in the order of --nodes.\n";
    }
    text += &report.conclusion(options.seed);
    let finished = store.finish(&test, &results, &text);
    out!("{text}");
    finished.map(|()| report.status)
}
