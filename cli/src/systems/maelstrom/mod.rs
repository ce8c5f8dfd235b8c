//! `maelstrom test`: runs a user's program under Maelstrom's workloads, as real processes or, if it
//! is a WASI module or plain JavaScript, in virtual time. See
//! `docs/reference/bring-your-own-node.md`.
#![expect(clippy::disallowed_types, reason = "real processes run by the wall clock")]

mod driver;
mod edn;
mod ended;
mod faults;
mod flags;
#[cfg_attr(unix, path = "group_unix.rs")]
#[cfg_attr(windows, path = "group_windows.rs")]
mod group;
mod levels;
mod pipes;
mod plan;
mod plots;
mod process;
mod report;
mod results;
mod serve;
mod simulation;
mod starvation;
mod store;
mod values;
mod varied;

use crate::shared::guests;
use crate::shared::output::{note, out, out_line, plain, steps_under};
use crate::shared::serving::Serving;
use crate::shared::status::{Status, judged};
use driver::Driver;
use flags::Flags;
use happens_before::run::{Claims, Conclusion};
use happens_before_maelstrom::Live;
use happens_before_maelstrom::lab::Coverage;
use plan::{Plan, Program, Test};
use report::Report;
use simulation::Swept;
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

pub fn run(command: &Command) -> Status {
    let outcome = match command {
        Command::Test(flags) => test_all(flags).map(|claims| judged(Ok(claims))),
        Command::Serve(serving) => serve::run(serving),
        #[cfg(unix)]
        Command::Watchdog => Ok(group::watchdog()),
    };
    outcome.unwrap_or_else(|why| {
        eprintln!("error: {}", plain(&why));
        Status::Unreadable
    })
}

/// Runs the tests that the flags ask for, up to the first that does not pass. A test of a weaker
/// model than was asked for cannot pass, but a later one may still find a violation.
fn test_all(flags: &Flags) -> Result<Claims, String> {
    let nemeses = flags.nemeses();
    let plan = Plan::new(flags, &nemeses)?;
    let (count, mut places, mut coverage) = (plan.count(), 0..plan.count(), Coverage::default());
    if let Some(program) = &plan.program {
        match program {
            Program::Module(module) => guests::load_module(flags.bin(), module.arguments.clone())?,
            Program::JavaScript(_) => guests::load_javascript()?,
        }
        let Swept { place, plain, varied, coverage: of_others } = simulation::sweep(&plan);
        (places, coverage) = (place..place + 1, of_others);
        let seed = plan.test(0).number;
        let outcome = if flags.approximated().is_empty() { "passed" } else { "found no violation" };
        if let Some(plain) = plain.sentence("test", outcome) {
            out_line!("From seed {seed} on, {plain}, besides the one below.");
        }
        if let Some(varied) = varied.sentence("varied run", outcome) {
            out_line!("{varied}.");
        }
    }
    let (mut claims, mut caveats) = (Claims::default(), Vec::new());
    for place in places {
        if place >= count {
            out_line!("\nVaried run {} of {}", place - count + 1, plan.varied_count());
        } else if count > 1 {
            out_line!("{}Test {} of {count}", if place > 0 { "\n" } else { "" }, place + 1);
        }
        let report = test(flags, &simulation::write_out(plan.test(place)))?;
        claims.merge(report.claims);
        if claims.conclusion() != Conclusion::Holds && !report.is_only_approximate {
            return Ok(claims);
        }
        coverage.merge(&report.coverage);
        caveats = report.caveats;
    }
    if let Some(achievement) = plan.achievement() {
        out_line!("\n{achievement}");
        coverage.caveats().iter().chain(&caveats).for_each(|caveat| out_line!("{caveat}"));
    }
    Ok(claims)
}

fn test(flags: &Flags, test: &Test) -> Result<Report, String> {
    let Test { options, names, is_simulated, .. } = test;
    let start = if *is_simulated { Live::simulated } else { Live::new };
    let mut live = start(&test.scenario, names).map_err(|wrong| {
        let reasons = wrong.iter().take(1).map(|it| format!("{} {}", it.message, it.hint));
        format!("these flags make a test that cannot be run: {}", String::from_iter(reasons))
    })?;
    live.traffic.logs_sends = flags.log_net_send;
    live.traffic.logs_receipts = flags.log_net_recv;
    let store = Store::create(options.workload.word())?;
    let heading = report::heading(test);
    note(&format!("Testing {}: {heading}.", flags.bin().display()));
    let ended = match is_simulated {
        true => simulation::run(live, flags, test, &store),
        false => Driver::new(live, flags, test, &store).run(),
    };
    let ended = ended.inspect_err(|_| store.discard())?;

    let mut report = Report::of(&ended, test);
    report.approximate(&flags.approximated(), options.consistency);
    let violated = ended.live.world().violations().first().map(|it| usize::from(it.check));
    let results = results::text(&report, &ended.live, options.workload);
    let mut text =
        format!("{heading}\n\n{}", report.text(&ended, names, |name| store.tail_of_log(name)));
    // The files come first, because the command ends if nobody reads its output.
    let written = store.write(test, ended, &report, &results).inspect_err(|_| out!("{text}"))?;
    let shrinks =
        violated.filter(|it| *it < report.verdicts.len() && *is_simulated && !flags.no_shrink);
    let steps = steps_under("How it happened", &written.steps);
    // The steps of the shrunk run say more.
    if shrinks.is_none() {
        text += &steps;
    }
    text += &written.text;
    if test.has_own_names() {
        text += "The recording calls the nodes n0, n1 and so on, in the order of --nodes.\n";
    }
    text += &match is_simulated {
        true => simulation::keep(test, &store).inspect_err(|_| out!("{text}"))?,
        false => format!(
            "--seed {} repeats the faults, but not the run: the timing of real processes differs \
             each time.\n",
            options.seed
        ),
    };
    // The test is stored and reported before shrinking begins, so that can be interrupted.
    let mut stored = store.finish(test, &results, &(text.clone() + &report.conclusion()));
    out!("{text}");
    if let Some(check) = shrinks {
        let shrink =
            |()| simulation::keep_shrunk(test, report.verdicts[check].name, &steps, &store);
        stored = stored.and_then(shrink).map(|shrunk| out!("{shrunk}"));
    }
    out!("{}", report.conclusion());
    stored.map(|()| report)
}
