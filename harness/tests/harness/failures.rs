//! A store that makes one mistake, by a parameter, and what the harness says of each.

use happens_before_test::happens_before::declare::{
    CheckInfo, Declaration, MessageKind, Parameter, Symbol, Unit,
};
use happens_before_test::happens_before::machine::{Answer, Command, KeyValue, Machine};
use happens_before_test::happens_before::process::{
    BootError, Context, NodeId, NodeStatus, Process, RequestId, Role, Stored, Wire, WriteId,
};
use happens_before_test::happens_before::protocols::client::{Client, Patience, Said, Served};
use happens_before_test::happens_before::scenario::OperationCall;
use happens_before_test::happens_before::world::{Protocol, Setup};
use happens_before_test::{Harness, Servers};
use std::hash::{BuildHasher, RandomState};
use std::process::Command as Program;
use std::rc::Rc;
use std::time::Duration;

const NOT_DURABLE: u64 = 1;
const PANICS: u64 = 2;
const DRAWS_ELSEWHERE: u64 = 3;
const SILENT: u64 = 4;
const READS_NOTHING: u64 = 5;
const SPINS: u64 = 6;
const HAS_NO_FACE: u64 = 7;
const SENDS_FAR: u64 = 8;
const HAS_NO_CONFIG: u64 = 9;
const PANICS_IN_TWO_WAYS: u64 = 10;
const PANICS_LATE: u64 = 11;
const WILL_NOT_GO: u64 = 12;

#[derive(Clone, Debug, Hash)]
enum Message {
    Ask(RequestId, Command),
    Back(RequestId, Answer),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        u8::from(matches!(self, Message::Back(..)))
    }
}

enum Node {
    Server { store: KeyValue, last: Option<(RequestId, Answer)>, mistake: u64, asked: u64 },
    Client(Client<Node>),
}

impl Drop for Node {
    fn drop(&mut self) {
        let stays = matches!(self, Node::Server { mistake: WILL_NOT_GO, .. });
        assert!(!stays || std::thread::panicking(), "it will not go");
    }
}

impl Process for Node {
    type Message = Message;
    type Record = (RequestId, Command);
    type Request = Command;
    type Response = Answer;
    type Timer = ();
    type Config = u64;

    fn boot(
        cx: &mut Context<Self>,
        mistake: &Rc<u64>,
        disk: &mut dyn Iterator<Item = Stored<'_, Self::Record>>,
    ) -> Result<Self, BootError> {
        if cx.role() == Role::Client {
            let patience = Patience { retry_us: 150_000, pause_us: 50_000, tries: 20 };
            return Ok(Node::Client(Client::new(NodeId(0), patience)));
        }
        let (mut store, mut last) = (KeyValue::default(), None);
        for stored in disk {
            match stored {
                Stored::Record((id, command)) => last = Some((*id, store.apply(command))),
                Stored::Torn => {}
                Stored::Corrupt => return Err(BootError("a record is corrupt")),
            }
        }
        if **mistake == SPINS {
            cx.set_timer((), 1_000_000);
        }
        Ok(Node::Server { store, last, mistake: **mistake, asked: 0 })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Self>) {
        match (self, message) {
            (Node::Client(client), Message::Back(id, answer)) => {
                client.on_said(from, *id, &Said::Result(answer.clone()), cx);
            }
            (Node::Server { store, last, mistake, asked }, Message::Ask(id, command)) => {
                *asked += 1;
                assert!(*mistake != PANICS || *asked < 30, "thirty is too many");
                assert!(*mistake != PANICS_LATE || *asked < 200, "two hundred is too many");
                if *mistake == PANICS_IN_TWO_WAYS {
                    let is_append = matches!(command, Command::Append(..));
                    assert!(*asked > 1 || !is_append, "it begins badly");
                    assert!(*asked < 5, "five is too many");
                }
                if last.as_ref().is_some_and(|(known, _)| known.number > id.number) {
                    return; // an old copy
                }
                let known = last.clone().filter(|(known, _)| known == id);
                let (answer, written) = match known {
                    Some((_, answer)) => (answer, cx.written()),
                    None => (store.apply(command), cx.write((*id, command.clone()))),
                };
                *last = Some((*id, answer.clone()));
                if *mistake == SENDS_FAR && *asked > 10 {
                    cx.send(NodeId(50), Message::Back(*id, Answer::Done), WriteId::NONE);
                }
                let answer = match command {
                    Command::Get(_) if *mistake == READS_NOTHING => Answer::Value(None),
                    _ => answer,
                };
                let after = if *mistake == NOT_DURABLE { WriteId::NONE } else { written };
                let coin = || RandomState::new().hash_one(0) % 8;
                let drops = *mistake == DRAWS_ELSEWHERE && *asked > 5 && coin() == 0;
                if *mistake != SILENT && !drops {
                    cx.send(from, Message::Back(*id, answer), after);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, _timer: (), cx: &mut Context<Self>) {
        match self {
            Node::Client(client) => client.on_retry(cx),
            Node::Server { .. } => cx.set_timer((), 0),
        }
    }

    fn on_request(&mut self, id: RequestId, request: &Command, cx: &mut Context<Self>) {
        if let Node::Client(client) = self {
            client.on_request(id, request, cx);
        }
    }

    fn status(&self) -> NodeStatus {
        if let Node::Server { mistake: HAS_NO_FACE, asked, .. } = self {
            assert!(*asked < 10, "ten is too many to look at");
        }
        NodeStatus { state: 0, epoch: 0 }
    }
}

impl Served for Node {
    const RETRY: () = ();
    fn ask(id: RequestId, request: &Command) -> Message {
        Message::Ask(id, request.clone())
    }
}

struct Mistaken;

impl Protocol for Mistaken {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration = &Declaration {
        nodes: (1, 5),
        parameters: &[Parameter {
            name: "mistake",
            unit: Unit::Count,
            default: (0, 0),
            range: (0, 20),
            about: "Which mistake it makes.",
        }],
        ..Declaration::minimal(
            "mistaken",
            &[
                MessageKind { name: "ask", sign: Symbol::Request, label: "request" },
                MessageKind { name: "back", sign: Symbol::Reply, label: "reply" },
            ],
        )
    };
    fn config(setup: &Setup) -> u64 {
        assert!(setup.parameters[0].0 != HAS_NO_CONFIG, "there is no such mistake");
        setup.parameters[0].0
    }
    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        Command::parse(&call.name, &call.arguments, fresh)
    }
}

/// The same, which promises its clients nothing.
struct Unpromised;

impl Protocol for Unpromised {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration = &Declaration {
        checks: &[CheckInfo { plain: "Assumptions hold", formal: "Assertions" }],
        ..*Mistaken::DECLARATION
    };
    fn config(setup: &Setup) -> u64 {
        Mistaken::config(setup)
    }
    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        Mistaken::request(call, fresh)
    }
}

/// One client: what it was answered last is all that the server must remember.
fn test_of(mistake: u64, name: &str) -> Harness<Mistaken> {
    let set = format!("set mistake {mistake}");
    Harness::new(name).nodes(1..=1).clients(1).line(&set).seeds(0..60)
}

#[test]
fn without_a_mistake_it_holds_and_says_what_was_tested() {
    let tally = test_of(0, "no mistake").run();
    assert_eq!(tally.runs, 60);
    assert!(tally.times("operations", "answered") > 1_000, "{tally:?}");
    assert!(tally.times("faults", "crash") > 20, "{tally:?}");
}

#[test]
fn what_is_answered_before_it_is_on_disk_is_found_and_shrunk() {
    let failure = test_of(NOT_DURABLE, "not durable").try_run().expect_err("a crash loses it");
    assert_eq!(failure.check, "Clients see one copy");
    let faults = failure.shrunk.lines().filter(|line| line.starts_with("at ")).count();
    assert!(faults <= 8, "few of dozens are needed: {}", failure.shrunk);
    assert!(failure.shrunk.contains("restart n1"), "{}", failure.shrunk);
    assert!(failure.shrunk.contains(&format!("seed {}\n", failure.seed)), "{}", failure.shrunk);
    assert!(failure.link.is_none(), "the page does not have this protocol");
    assert!(failure.to_string().contains("Recorded:  happens-before open "), "{failure}");
    let earlier = test_of(NOT_DURABLE, "not durable").seeds(0..failure.seed).try_run();
    assert!(earlier.is_ok(), "of those that fail it is the first, on any number of cores");
    let said = failure.to_string();
    assert_ne!(failure.shrunk_statement, failure.statement, "it has other values");
    assert!(said.contains(&failure.shrunk_statement), "{said}");
    assert!(said.contains(&format!("HAPPENS_BEFORE_SEED={}", failure.seed)), "{said}");
    let only_this = "found_and_shrunk -- --exact --include-ignored";
    assert!(failure.replay.ends_with(only_this), "{}", failure.replay);
    let file = std::fs::read_to_string(failure.trace.as_ref().expect("recorded")).expect("there");
    assert!(file.starts_with("{\"format\":\"happens-before-trace\""));
    assert!(file.trim_end().ends_with('}') && file.contains("\"violations\":[{\"check\""));
}

#[test]
#[ignore = "long"]
fn a_panic_is_a_verdict_with_its_message_and_place() {
    let failure = test_of(PANICS, "panics").try_run().expect_err("it panics");
    assert_eq!(failure.check, "Assumptions hold");
    assert!(failure.statement.contains("thirty is too many"), "{failure}");
    assert!(failure.statement.contains("mistakes.rs:"), "{failure}");
}

/// A text that is shrunk to another panic, or to another setting, explains nothing.
#[test]
fn what_is_shrunk_fails_in_the_same_way_under_the_same_settings() {
    let test = || test_of(PANICS_IN_TWO_WAYS, "two ways").nodes(3..=4).chaos(0..=0, "");
    let said = "five is too many";
    let failures = (0..9).map(|seed| test().seeds(seed..seed + 1).try_run().expect_err("panics"));
    let failure = failures.into_iter().find(|failure| failure.statement.contains(said));
    let failure = failure.expect("not all begin with an append");
    assert!(failure.shrunk.contains("nodes 3\n"), "{failure}");
    assert!(failure.shrunk.contains("set mistake 10\n"), "{failure}");
    let again = Harness::<Mistaken>::new("again").scenario(&failure.shrunk).try_run();
    let again = again.expect_err("it fails as it stands");
    assert!(again.statement.contains(said), "{again}");
}

#[test]
fn an_invariant_is_shrunk_under_the_same_settings() {
    let limit = |servers: Servers<'_, Mistaken>| {
        for (_, process) in servers.up() {
            match process {
                Node::Server { mistake: 0, .. } => return Err("nothing is set".to_string()),
                Node::Server { asked: 11.., .. } => return Err("it is asked more".to_string()),
                _ => {}
            }
        }
        Ok(())
    };
    let failure = test_of(PANICS, "limit").nodes(2..=2).always("limit", limit).try_run();
    let failure = failure.expect_err("it is asked more");
    assert_eq!(failure.statement, "it is asked more");
    assert!(failure.shrunk.contains("nodes 2\n"), "{failure}");
    assert!(failure.shrunk.contains("set mistake 2\n"), "{failure}");
}

#[test]
#[ignore = "the next one plays it"]
#[should_panic(
    expected = "    client c1 every 20ms put x or get x or append x\n    set mistake 11\n"
)]
fn late() {
    let test = test_of(PANICS_LATE, "late").lasting(Duration::from_secs(60));
    test.chaos(5..=5, "pause").run();
}

/// Its text must not grow either: two hundred requests would be longer than what makes them.
#[test]
fn a_late_failure_is_told_before_it_is_shrunk() {
    let program = std::env::current_exe().expect("this one");
    let played = Program::new(program).args(["mistakes::late", "--exact", "--ignored"]).output();
    let played = played.expect("it runs");
    assert!(played.status.success(), "{played:?}");
    let said = String::from_utf8_lossy(&played.stderr);
    for early in ["“late” fails with seed 0", "two hundred is too many", "HAPPENS_BEFORE_SEED=0"]
    {
        assert!(said.contains(early), "{said}");
    }
}

#[test]
fn a_panic_outside_of_any_handler_has_its_seed_too() {
    for (mistake, said) in [
        (HAS_NO_FACE, "ten is too many to look at"),
        (SENDS_FAR, ""),
        (HAS_NO_CONFIG, "there is no such mistake"),
        (WILL_NOT_GO, "it will not go"),
    ] {
        let failure = test_of(mistake, "panics outside").seeds(3..9).try_run();
        let failure = failure.expect_err("it panics");
        assert_eq!((&*failure.check, failure.seed), ("Assumptions hold", 3), "{failure}");
        assert!(failure.statement.contains(said), "{failure}");
        assert!(failure.shrunk.contains(&format!("set mistake {mistake}\n")), "{failure}");
    }
}

#[test]
fn what_differs_between_two_runs_of_a_seed_is_named() {
    let failure = test_of(DRAWS_ELSEWHERE, "draws elsewhere").try_run().expect_err("it differs");
    assert_eq!(failure.check, "The same seed gives the same run");
    assert!(failure.statement.contains("n1 sends back"), "{failure}");
}

#[test]
fn clients_see_one_copy_only_where_that_is_promised() {
    let failure = test_of(READS_NOTHING, "promised").try_run().expect_err("reads are wrong");
    assert_eq!(failure.check, "Clients see one copy");
    let set = format!("set mistake {READS_NOTHING}");
    Harness::<Unpromised>::new("not promised").nodes(1..=1).line(&set).seeds(0..1).run();
}

#[test]
fn a_run_that_reaches_a_limit_fails_and_names_it() {
    let test = test_of(0, "endless chain").chaos(0..=0, "").line("at 1s crash n1");
    let test = test.line("when crash again: restart n1").line("when restart again: crash n1");
    let failure = test.try_run().expect_err("the chain has no end");
    assert!(failure.statement.contains("the limit of 1000 actions"), "{failure}");
}

#[test]
#[ignore = "long"]
fn a_run_that_never_gets_on_fails() {
    let failure = test_of(SPINS, "spins").chaos(0..=0, "").try_run().expect_err("time stands");
    assert_eq!(failure.check, "The run comes to its end");
    assert!(failure.statement.contains("1.000 s of 10.000 s"), "{failure}");
}

#[test]
fn a_test_that_tested_nothing_fails() {
    let failure = test_of(SILENT, "silent").seeds(0..2).try_run().expect_err("no answers");
    assert_eq!(failure.check, "Clients are answered");
    assert!(failure.text.ends_with("end 10s\n"), "{failure}");
    let test = test_of(SILENT, "stands").line("at 1s heal core").seeds(0..1);
    let failure = test.line("expect progress within 1s of core").try_run().expect_err("it stands");
    let said = &failure.statement;
    assert!(said.contains("c1 has been waiting for “") && said.ends_with("n1 is server"), "{said}");
}

/// The same, of which nobody can ask anything.
struct Mute;

impl Protocol for Mute {
    type Process = Node;
    type Machine = KeyValue;
    type Check = ();
    const DECLARATION: &'static Declaration =
        &Declaration { operations: &[], ..*Mistaken::DECLARATION };
    fn config(_setup: &Setup) -> u64 {
        0
    }
    fn request(_call: &OperationCall, _fresh: u64) -> Option<Command> {
        None
    }
}

#[test]
fn without_clients_something_else_must_be_tested() {
    let test = || test_of(0, "nobody asks").clients(0).seeds(0..2);
    test().always("Nothing", |_| Ok(())).run();
    let failure = test().try_run().expect_err("nothing is tested");
    assert_eq!(failure.check, "Clients are answered");
    assert_eq!(Harness::<Mute>::new("mute").nodes(1..=1).seeds(0..2).run().runs, 2);
}

#[test]
fn an_invariant_of_ones_own_is_asked_after_every_event() {
    let few = |servers: Servers<'_, Mistaken>| {
        for (node, process) in servers.up() {
            if let Node::Server { asked, .. } = process
                && *asked > 10
            {
                return Err(format!("n{} was asked {asked} times", node.0 + 1));
            }
        }
        Ok(())
    };
    let failure = test_of(0, "own").always("Nobody is asked much", few).try_run();
    let failure = failure.expect_err("it is asked more often");
    assert_eq!(failure.check, "Nobody is asked much");
    assert_eq!(failure.statement, "n1 was asked 11 times");
}

#[test]
fn a_text_of_ones_own_keeps_its_faults_and_its_expectations() {
    let text = "protocol mistaken\nnodes 1\nclient c1 every 50ms put x\n\
                at 1s crash n1\nend 2s\nexpect answered 15\n";
    let test = || Harness::<Mistaken>::new("text").seeds(3..4);
    let failure = test().scenario(text).try_run().expect_err("it is down from 1 s on");
    assert_eq!(failure.check, "expect answered 15");
    assert!(failure.text.contains("seed 3\n"), "{}", failure.text);
    let restarts = text.replace("end 2s", "at 1100ms restart n1\nend 3s");
    test().scenario(&restarts).run();
}

#[test]
fn a_text_keeps_its_own_seed_unless_others_are_named() {
    let text = "protocol mistaken\nnodes 1\nseed 63\nclient c1 every 50ms put x\nend 1s\n";
    let test = || Harness::<Mistaken>::new("seed").scenario(text);
    assert_eq!(test().run().runs, 1);
    let failure = test().always("Never", |_| Err("never".to_string())).try_run();
    assert_eq!(failure.expect_err("it always fails").seed, 63);
    assert_eq!(test().seeds(3..6).run().runs, 3);
    let without = text.replace("seed 63\n", "");
    assert_eq!(Harness::<Mistaken>::new("seed").scenario(&without).run().runs, 100);
}

#[test]
#[should_panic(expected = "unknown action")]
fn a_text_that_cannot_be_read_says_where() {
    Harness::<Mistaken>::new("text").scenario("protocol mistaken\nat 1s crush n1\n").run();
}

#[test]
fn a_scenario_gets_the_lines_of_the_test() {
    let text = "protocol mistaken\nnodes 1\nseed 1\nclient c1 every 50ms put x\nend 1s";
    let test = || Harness::<Mistaken>::new("lines").scenario(text);
    test().run();
    let failure = test().line("expect answered 1000").try_run().expect_err("too few replies");
    assert_eq!(failure.check, "expect answered 1000");
}

#[test]
fn a_scenario_gets_the_bugs_of_the_test() {
    use happens_before_test::happens_before::protocols::raft::Raft;
    let text = "protocol raft\nnodes 4\nseed 1\nclient c1 every 100ms put x\n\
                at 1s partition n1 n2 | n3 n4\nat 3s heal\nend 4s\n";
    let test = || Harness::<Raft>::new("bugs").scenario(text);
    test().run();
    let failure = test().bug("half-is-enough").try_run().expect_err("half is no quorum");
    assert!(failure.text.contains("protocol raft with bug half-is-enough\n"), "{failure}");
}

#[test]
#[should_panic(expected = "no-such-bug")]
fn an_unknown_bug_is_refused_for_a_scenario_too() {
    Harness::<Mistaken>::new("text").scenario("protocol mistaken\n").bug("no-such-bug").run();
}
