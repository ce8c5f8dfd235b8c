//! The text of a failure tells the bug without a browser, and its scenario has no needless line.

use happens_before_test::clients::{Operation, Request, StateMachine, Store, WithClients};
use happens_before_test::{Failure, Harness, Io, Node, NodeId};
use std::time::Duration;

const FORGETS: u8 = 0;
const APPENDS_TWICE: u8 = 1;
const PANICS: u8 = 2;

/// One server, which keeps nothing on its disk.
#[derive(Debug)]
struct Server<const BUG: u8> {
    state: StateMachine,
    requests: u32,
}

impl<const BUG: u8> Node for Server<BUG> {
    type Message = ();
    type Timer = ();

    fn start(_: &mut Io<Self>) -> Self {
        Server { state: StateMachine::default(), requests: 0 }
    }

    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}

    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}
}

impl<const BUG: u8> Store for Server<BUG> {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        assert!(BUG != PANICS || request.operation != Operation::Get, "no reads today");
        self.requests += 1;
        io.reply(request.id, self.state.apply(&request));
        if BUG == APPENDS_TWICE && self.requests == 1 {
            self.state.apply(&request);
        }
    }
}

/// Shrinking has no time, so only the tidying changes the scenario.
fn failure_of<const BUG: u8>(name: &str, lines: &str) -> Box<Failure> {
    let scenario = format!("protocol library\nnodes 1\nclient c1\nclient c2\n{lines}\nend 3s");
    let test = Harness::<WithClients<Server<BUG>>>::new(name).scenario(&scenario);
    test.shrinking(Duration::ZERO).try_run().expect_err("it has a bug")
}

const LOSES_A_WRITE: &str =
    "at 100ms c1 put x 1\nat 500ms kill n1\nat 600ms restart n1\nat 1s c2 get x";

#[test]
fn a_report_has_the_steps_with_what_they_changed() {
    let report = failure_of::<FORGETS>("steps", LOSES_A_WRITE).to_string();
    let mut lines = report.lines().skip_while(|line| !line.starts_with("How it happened"));
    for parts in [
        &["c1 -> n1", "put x 1", "requests: 0 → 1"][..],
        &["n1 -> c1", "ok"],
        &["n1 is killed. *"],
        &["c2 -> n1", "get x"],
        &["n1 -> c2", "nothing"],
        &["* Without this, the violation does not happen."],
    ] {
        assert!(lines.any(|line| parts.iter().all(|it| line.contains(it))), "{parts:?}: {report}");
    }
}

#[test]
fn a_scenario_is_tidied_even_when_time_has_run_out() {
    let noise = "at 10ms heal\nat 20ms drift n1 0ppm\nat 30ms restart n1\nat 2s crash n1";
    let failure = failure_of::<FORGETS>("tidy", &format!("{noise}\n{LOSES_A_WRITE}"));
    let actions: Vec<&str> = failure.shrunk.lines().filter(|it| it.starts_with("at ")).collect();
    assert_eq!(actions.join("\n"), LOSES_A_WRITE, "{failure}");
    assert!(failure.shrunk.starts_with("# Shrinking stopped early"), "{failure}");
}

#[test]
fn a_doubled_append_is_named_and_no_innocent_one() {
    let lines = "at 100ms c1 append x\nat 500ms c2 append x\nat 1s c2 get x";
    let Failure { statement, .. } = *failure_of::<APPENDS_TWICE>("doubled", lines);
    assert!(statement.ends_with("so c1's “append x 1_” took effect twice."), "{statement}");
}

#[test]
fn a_panic_names_its_node() {
    let report = failure_of::<PANICS>("names its node", "at 100ms c1 get x").to_string();
    assert!(
        report.contains("\nn1 panicked at 0.") && report.contains("no reads today"),
        "{report}"
    );
    assert!(!report.contains("ssumption"), "{report}");
}
