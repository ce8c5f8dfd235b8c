//! How runs and the harness report the judgements of a user's protocol.

use happens_before_test::Harness;
use happens_before_test::happens_before::kit::*;
use happens_before_test::happens_before::protocols::echo::Echo;
use happens_before_test::happens_before::run::{Conclusion, Run, Verdict, VerdictStatus};
use happens_before_test::happens_before::world::{CommandOf, ConfigOf, MachineOf, ProcessOf};

checks! {
    enum Invariant {
        Silent = invariant("Silent", "Silent"),
        Counted = invariant("Counted", "Counted"),
        Settled = invariant("Settled", "Settled"),
        Prompt = invariant("Prompt", "Prompt"),
    }
}

/// Echo, with a check for each kind of judgement.
struct Judged;

impl Protocol for Judged {
    type Process = ProcessOf<Echo>;
    type Machine = MachineOf<Echo>;
    type Check = ();
    const DECLARATION: &'static Declaration =
        &Declaration { name: "judged", checks: Invariant::TABLE, ..*Echo::DECLARATION };

    fn config(setup: &Setup) -> ConfigOf<Echo> {
        Echo::config(setup)
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<CommandOf<Echo>> {
        Echo::request(call, fresh)
    }

    fn judgement(view: &WorldView<Judged>, check: u8) -> Judgement {
        let is_open = view.operations().iter().any(|it| it.returned_us.is_none());
        match Invariant::at(check) {
            Some(Invariant::Silent) => Judgement::Unreported,
            Some(Invariant::Settled) if is_open => Judgement::TooEarly("a request is open".into()),
            _ => Judgement::of(view.operations().len() as u64, "request", "requests"),
        }
    }

    fn conclude(view: &WorldView<Judged>, check: u8) -> Result<Judgement, Finding> {
        let mut open = view.operations().iter().filter(|it| it.returned_us.is_none());
        match open.find(|it| it.invoked_us + secs(1) < view.now_us()) {
            Some(late) if check == Invariant::Prompt.index() => {
                Err(Invariant::Prompt.finding(late.id.client, "A request is late.".into()))
            }
            _ => Ok(Judged::judgement(view, check)),
        }
    }
}

const NO_REPLY: &str = "client c1\nat 0s crash all\nat 10ms c1 echo 1\n";

fn text(lines: &str) -> String {
    format!("protocol judged\n{lines}\n")
}

fn finished(lines: &str) -> Run {
    const KNOWN: &[Registered] = &[Registered::of::<Judged>()];
    let mut run = Run::among(&text(lines), KNOWN).expect("a valid scenario");
    run.finish();
    run
}

fn verdict(run: &Run, plain: &str) -> Verdict {
    run.verdicts().into_iter().find(|verdict| verdict.plain == plain).expect(plain)
}

#[test]
fn a_check_holds_only_for_what_it_has_examined() {
    let idle = verdict(&finished("end 1s\nexpect counted"), "Counted");
    assert_eq!((idle.status(), idle.reason()), (VerdictStatus::NotJudged, "no requests so far"));
    assert_eq!(finished("end 1s\nexpect counted").claims().conclusion(), Conclusion::Unknown);

    let busy = verdict(&finished("client c1\nat 10ms c1 echo 1\nend 1s"), "Counted");
    assert_eq!((busy.status(), busy.reason()), (VerdictStatus::Holds, "1 request"));
}

#[test]
fn a_check_that_does_not_say_what_it_examined_is_not_judged() {
    let silent = verdict(&finished("end 1s"), "Silent");
    assert_eq!(silent.status(), VerdictStatus::NotJudged);
}

#[test]
fn too_early_is_unknown_and_matters_only_if_the_check_is_expected() {
    for (line, conclusion) in [("", Conclusion::Holds), ("expect settled", Conclusion::Unknown)] {
        let run = finished(&format!("{NO_REPLY}end 500ms\n{line}"));
        assert_eq!(verdict(&run, "Settled").status(), VerdictStatus::Unknown);
        assert_eq!(run.claims().conclusion(), conclusion);
    }
}

#[test]
fn a_line_about_nothing_is_not_judged() {
    for line in [
        "always counted",
        "expect counted at 500ms",
        "expect counted within 100ms of restart",
        "expect n1 status up within 100ms of crash",
    ] {
        let line = verdict(&finished(&format!("end 1s\n{line}")), line);
        assert_eq!((line.status(), line.fails), (VerdictStatus::NotJudged, false), "{line:?}");
    }
    assert_eq!(finished("end 1s\ngoal \"Count\" counted").goals()[0].reached, None);
}

#[test]
fn a_window_with_nothing_to_judge_does_not_hide_a_later_one() {
    let line = "expect settled within 100ms of crash";
    let lines =
        "client c1\nat 0s crash all\nat 500ms c1 echo 1\nat 600ms restart n3\nat 601ms crash n3";
    let line = verdict(&finished(&format!("{lines}\nend 1s\n{line}")), line);
    assert_eq!((line.status(), line.fails), (VerdictStatus::Violated, true));
}

#[test]
fn a_final_violation_is_recorded_at_the_end_and_moves_with_it() {
    let ending = |end: &str| format!("{NO_REPLY}end {end}");
    let times = |run: &Run| run.violations().iter().map(|it| it.time_us).collect::<Vec<_>>();
    let mut run = finished(&ending("5s"));
    assert_eq!(times(&run), [secs(5)]);
    run.seek(secs(5) - 1);
    assert!(run.violations().is_empty());

    for end in ["7s", "500ms", "2s", "2s", "30s"] {
        run.finish();
        run.edit(&text(&ending(end))).expect("a valid scenario");
        run.finish();
        let fresh = finished(&ending(end));
        assert_eq!((run.events(), run.verdicts()), (fresh.events(), fresh.verdicts()), "{end}");
        assert_eq!(run.digest(), fresh.digest());
    }
    assert_eq!(times(&finished(NO_REPLY)), [secs(10)]);
}

#[test]
fn the_harness_counts_verdicts_and_finds_a_final_violation() {
    let tally = Harness::<Judged>::new("calm").chaos(0..=0, "").seeds(0..3).try_run();
    let tally = tally.expect("nothing is late");
    assert!(tally.never_judged().any(|(name, _)| name == "Silent"));
    let (_, counted) = tally.checks().find(|(name, _)| *name == "Counted").expect("declared");
    assert_eq!((counted.holds, counted.runs()), (3, 3));

    let late = Harness::<Judged>::new("late").scenario(&text(&format!("{NO_REPLY}end 5s")));
    assert_eq!(late.try_run().expect_err("a request is late").check, "Prompt");
}
