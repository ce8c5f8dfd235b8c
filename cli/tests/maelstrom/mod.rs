//! `maelstrom test` with real processes. They run `node.mjs`, so these tests need Node.

#[cfg(unix)]
mod cases;
mod modules;
#[path = "../../../tests/programs/mod.rs"]
mod programs;
mod serve;

use happens_before::recorded::{Recorded, Value};
use std::io::Read;
use std::net::{TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use tempfile::TempDir;

const NODE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/maelstrom/node.mjs");
const ECHO: &str = "-w echo --node-count 1 --time-limit 0.5 --rate 50";

/// The command, in a folder of its own.
struct Place(TempDir);

impl Place {
    fn new() -> Place {
        Place(TempDir::new().expect("a folder"))
    }

    fn command(&self, words: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_happens-before"));
        command.current_dir(self.0.path()).args(words.split_whitespace());
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    fn call(&self, words: &str) -> (i32, String) {
        finish(self.command(words).spawn().expect("the command starts"))
    }

    fn start(&self, flags: &str) -> Child {
        let mut command = self.command("maelstrom test --seed 1 --bin node");
        command.arg(NODE).args(flags.split_whitespace()).spawn().expect("the command starts")
    }

    #[track_caller]
    fn test(&self, flags: &str, code: i32, parts: &[&str]) -> String {
        let outcome = finish(self.start(flags));
        assert_has(&outcome, code, parts);
        outcome.1
    }

    /// The folder of the only test of a workload, without relying on links.
    fn results(&self, workload: &str) -> String {
        let entries = self.0.path().join("store").join(workload).read_dir().expect("a folder");
        let name = entries.map(|it| it.expect("an entry").file_name()).min().expect("a test");
        format!("store/{workload}/{}", name.display())
    }

    fn read(&self, path: &str) -> String {
        std::fs::read_to_string(self.0.path().join(path)).expect(path)
    }
}

/// The exit code, and everything that was printed.
fn finish(child: Child) -> (i32, String) {
    let output = child.wait_with_output().expect("the command ends");
    let text = String::from_utf8([output.stderr, output.stdout].concat()).expect("UTF-8");
    (output.status.code().unwrap_or(-1), text)
}

#[track_caller]
fn assert_has((found, text): &(i32, String), code: i32, parts: &[&str]) {
    assert_eq!(*found, code, "{text}");
    for part in parts {
        assert!(text.contains(part), "{part:?} is not in:\n{text}");
    }
    assert!(!text.contains(['\u{1b}', '\u{7}']), "{text:?}");
}

struct Json(serde_json::Value);

impl Value for Json {
    fn field(&self, name: &str) -> Option<Self> {
        self.0.get(name).filter(|field| !field.is_null()).cloned().map(Json)
    }
    fn items(&self) -> Option<Vec<Self>> {
        Some(self.0.as_array()?.iter().cloned().map(Json).collect())
    }
    fn number(&self) -> Option<f64> {
        self.0.as_f64()
    }
    fn text(&self) -> Option<String> {
        self.0.as_str().map(str::to_string)
    }
    fn truth(&self) -> Option<bool> {
        self.0.as_bool()
    }
}

#[test]
fn a_correct_node_passes_and_leaves_its_results() {
    let place = Place::new();
    let flags = "-w unique-ids --nodes a,b --concurrency 2n --time-limit 1 --rate 50 \
                 --availability 0.9999 --log-stderr --log-net-recv";
    let parts = ["The test passed.", "100%", "but not the run", "b: b is ", "recv a -> c1 {"];
    place.test(flags, 0, &parts);
    let folder = place.results("unique-ids");
    assert!(place.read(&format!("{folder}/results.edn")).ends_with(" :valid? true}\n"));
    assert_eq!(place.read(&format!("{folder}/node-logs/a.log")), "a is \u{7}ready\n");
    for history in ["history.edn", "history.txt"] {
        assert_has(&place.call(&format!("check {folder}/{history}")), 0, &["unique-ids"]);
    }
    let recording = place.read(&format!("{folder}/recording.jsonl"));
    assert!(recording.contains("generate_ok") && recording.contains("b is "));
    let parse = |line| serde_json::from_str(line).map(Json).map_err(|wrong| wrong.to_string());
    assert!(Recorded::read(recording.lines().map(parse)).is_ok());
    #[cfg(unix)]
    assert_eq!(place.read("store/latest/recording.jsonl"), recording);
}

#[test]
fn a_wrong_node_fails_here_and_in_check() {
    let place = Place::new();
    let flags = "same-ids -w unique-ids --node-count 2 --time-limit 1 --rate 50";
    place.test(flags, 1, &["both got the ID", "The test FAILED.\nAnalysis invalid!"]);
    let folder = place.results("unique-ids");
    assert!(place.read(&format!("{folder}/results.edn")).ends_with(" :valid? false}\n"));
    assert_eq!(place.call(&format!("check {folder}")).0, 1);
}

#[test]
fn check_uses_the_isolation_level_of_the_test() {
    let place = Place::new();
    let flags = "-w txn-list-append --node-count 1 --time-limit 1 --rate 50 \
                 --consistency-models read-uncommitted,read-committed";
    place.test(flags, 0, &[]);
    let checked = place.call(&format!("check {}", place.results("txn-list-append")));
    assert_has(&checked, 0, &["possible under read committed"]);
}

#[test]
fn a_model_that_is_checked_only_in_part_gives_no_pass() {
    let flags = "-w txn-list-append --node-count 1 --time-limit 0.5 --rate 1 --rate 99.5 --no-ssh \
                 --consistency-models update-atomic --consistency-models read-committed";
    let parts = [
        "99.5 requests per second",
        "unknown  Results are valid: no violation of read-atomic was found, but update-atomic cannot",
        "Test 2 of 2",
        " without a target",
    ];
    let place = Place::new();
    assert!(!place.test(flags, 2, &parts).contains("looks good"));
    let results = place.read(&format!("{}/results.edn", place.results("txn-list-append")));
    assert!(results.ends_with(" :valid? :unknown}\n"), "{results}");
}

#[test]
fn what_a_test_would_not_honour_is_refused() {
    let place = Place::new();
    for (words, complaint) in [
        ("–-nemesis partition", "Type --nemesis again"),
        ("-w echo —nemesis partition", "Type --nemesis again"),
        ("‑w echo", "does not begin with plain hyphens"),
        ("\u{200b}--nemesis partition", "Type --nemesis again"),
        ("--nemesis partition kill", "“kill” belongs to no flag"),
        ("--rate 1 000", "“000” belongs to no flag"),
        ("--nemesis partition --node-count 1", "needs at least two nodes"),
        ("--nemesis partition --nemesis kill --time-limit 0.01", "--nemesis partition cannot"),
        ("--nemesis-interval 1", "there is no --nemesis"),
        ("--latency-dist exponential", "--latency is 0"),
        ("--consistency-models serializable", "no effect on the workload lin-kv"),
        ("-w echo --topology line", "no effect on the workload echo"),
        ("--leave-db-running", "--leave-db-running"),
        ("./a-b 2-fast ./-c -- –-nemesis", "cannot start ./missing"),
    ] {
        assert_has(
            &place.call(&format!("maelstrom test --bin ./missing {words}")),
            3,
            &[complaint],
        );
    }
    let (_, text) =
        finish(place.command("maelstrom test --bin").arg("it's here").spawn().expect("a child"));
    assert!(cfg!(windows) || text.contains("--bin \"it's\" here"), "{text}");
}

#[test]
fn results_have_the_keys_of_each_workload_and_the_history_has_the_nemesis() {
    for (flags, code, parts) in [
        (
            "broadcast --node-count 2 --nemesis partition --recovery 3",
            1,
            &[":lost (0 1 ", ":stable-count 0"][..],
        ),
        ("g-set --node-count 1", 0, &[":lost-count 0,", ":lost (),", ":stable-latencies {0 0,"]),
        ("g-counter --node-count 1 -- counter", 0, &[":final-reads (", ":acceptable (["]),
    ] {
        let place = Place::new();
        let text =
            place.test(&format!("--time-limit 1 --recovery 0.5 --rate 50 -w {flags}"), code, &[]);
        let folder = place.results(flags.split(' ').next().expect("a workload"));
        assert_has(&(code, place.read(&format!("{folder}/results.edn"))), code, parts);
        assert!(place.read(&format!("{folder}/jepsen.log")).ends_with(
            text.lines().last().map(|it| format!("{it}\n")).expect("a verdict").as_str()
        ));
        if code == 1 {
            let start = r#":process :nemesis, :f :start-partition, :value [:isolated {"n0" #{"n1"}, "n1" #{"n0"}}]}"#;
            let history = place.read(&format!("{folder}/history.edn"));
            assert_has(&(0, history), 0, &[start, ":f :stop-partition, :value :network-healed}"]);
            for history in ["history.edn", "history.txt"] {
                assert_has(&place.call(&format!("check {folder}/{history}")), 1, &["lost"]);
            }
        }
    }
}

#[test]
fn a_test_without_requests_is_unknown() {
    let flags = "-w echo --node-count 1 --time-limit 0.1 --rate 0";
    Place::new().test(
        flags,
        2,
        &["not judged  Requests are answered: the clients made no requests"],
    );
}

#[test]
fn mistakes_are_diagnosed_with_the_log() {
    let cases = [
        ("exit", "n0 exited with status 7"),
        ("text", "n0 printed “hello  [2J”, which is not a JSON object"),
        ("indented", "print each message on a single line"),
        ("no-newline", "without a line feed (end each message with a newline"),
        ("bytes", "n0 printed a line that is not valid UTF-8"),
        ("endless", "n0 printed a line of more than 8 MB"),
        ("flood-out", "n0 flooded standard output"),
    ];
    for (mode, diagnosis) in cases {
        let flags = format!("{mode} {ECHO}");
        Place::new().test(&flags, 1, &[diagnosis, r"| n0 is \u{7}ready"]);
    }
}

#[test]
fn a_flooded_log_is_diagnosed() {
    let flags = "flood-log -w echo --node-count 1 --time-limit 60 --rate 1 --node-timeout 60";
    Place::new().test(flags, 1, &["n0 flooded standard error", "| again"]);
}

#[test]
fn a_node_that_does_not_answer_init_is_diagnosed() {
    let flags = format!("silent {ECHO} --node-timeout 1");
    Place::new().test(&flags, 1, &["n0 did not answer init with init_ok within 1 s"]);
}

#[cfg(unix)]
#[test]
fn a_node_that_stops_reading_is_diagnosed() {
    // A shell starts at once even on a busy machine, so the timeout can be short.
    let script = r#"read line; echo '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}'; sleep 60"#;
    let place = Place::new();
    let mut command = place.command(&format!("maelstrom test {ECHO} --node-timeout 1 --bin sh"));
    let child = command.args(["--", "-c", script]).spawn().expect("the command starts");
    assert_has(&finish(child), 1, &["n0 seems to hang", "The log of n0 is empty."]);
}

#[test]
fn unusable_input_is_refused() {
    let place = Place::new();
    let cases = [
        ("test --bin ./missing", "cannot start ./missing: there is no such file."),
        ("test --bin x --rate 0.0001", "a number from 0.001"),
        ("test --bin x --availability 99", "a fraction from 0 to 1"),
        ("test --bin x --nemesis partition,clock", "one of partition, kill, pause"),
        ("test --bin x --consistency-models serialisable", "expected one of strict-serializable"),
        ("test --bin x --nodes a,../b", "a node's name"),
        ("test --bin x --nodes a,a", "named twice"),
        ("test --bin x --concurrency 300n", "at most 1000 clients"),
        ("test --bin x --challenge 3d --rate 1", "cannot be used with"),
        ("serve", "there is no test in store/"),
    ];
    for (words, complaint) in cases {
        assert_has(&place.call(&format!("maelstrom {words}")), 3, &[complaint]);
    }
}

/// Starts a long test, and returns a connection from its node and one from that node's child.
fn start_family(place: &Place, mode: &str, flags: &str) -> (Child, [TcpStream; 2]) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let port = listener.local_addr().expect("an address").port();
    let child = place.start(&format!("{mode} {port} -w echo --node-count 1 {flags}"));
    (child, [(); 2].map(|()| listener.accept().expect("a connection").0))
}

#[track_caller]
fn assert_dead(connections: [TcpStream; 2]) {
    for mut connection in connections {
        connection.set_read_timeout(Some(Duration::from_secs(20))).expect("a timeout");
        let error = connection.read(&mut [0]).err().map(|error| error.kind());
        assert!(error.is_none_or(|it| it == std::io::ErrorKind::ConnectionReset), "{error:?}");
    }
}

#[test]
fn no_process_survives_if_the_command_is_killed() {
    let place = Place::new();
    let (mut child, connections) = start_family(&place, "-", "");
    child.kill().and_then(|()| child.wait()).expect("the command ends");
    assert_dead(connections);
}

#[cfg(unix)]
#[test]
fn no_process_survives_a_signal() {
    use rustix::process::{Pid, Signal, kill_process};
    use std::os::unix::process::ExitStatusExt;
    // Only Linux lets the command find a process that has left its group.
    let mode = if cfg!(target_os = "linux") { "detach" } else { "-" };
    for signal in [Signal::INT, Signal::TERM] {
        let place = Place::new();
        let (mut child, connections) = start_family(&place, mode, "");
        kill_process(Pid::from_child(&child), signal).expect("a signal");
        assert_eq!(child.wait().expect("the command ends").signal(), Some(signal.as_raw()));
        assert_dead(connections);
    }
}

#[cfg(unix)]
#[test]
fn no_process_survives_the_end_of_a_test_even_if_it_is_paused() {
    // The node reports its child, and both then stop themselves.
    let script = r#"read line; sleep 60 & echo $$ $! >&2; kill -STOP 0"#;
    let place = Place::new();
    let mut command = place.command(&format!("maelstrom test {ECHO} --node-timeout 1 --bin sh"));
    let child = command.args(["--", "-c", script]).spawn().expect("the command starts");
    assert_has(&finish(child), 1, &["did not answer init"]);
    let log = place.read("store/latest/node-logs/n0.log");
    let pids: Vec<i32> = log.split_whitespace().map(|it| it.parse().expect("a number")).collect();
    assert_eq!(pids.len(), 2);
    for pid in pids.into_iter().filter_map(rustix::process::Pid::from_raw) {
        // Elsewhere than on Linux, the system removes a killed orphan a moment later.
        let is_gone = |_| {
            std::thread::sleep(Duration::from_millis(10));
            rustix::process::test_kill_process(pid).is_err()
        };
        assert!((0..1_000).any(is_gone), "{pid:?}");
    }
}

#[cfg(unix)]
#[test]
fn killed_and_paused_nodes_are_not_blamed() {
    let place = Place::new();
    let flags = "-w echo --node-count 1 --time-limit 1.5 --rate 50 --concurrency 10 \
                 --nemesis kill,pause --nemesis-interval 0.4";
    // On a busy machine the node may never be up for long enough to answer, so the exit code varies.
    let (_, text) = finish(place.start(flags));
    for part in ["kill n0", "pause n0", "restart n0", "holds  Nodes follow the protocol"] {
        assert!(text.contains(part), "{part:?} is not in:\n{text}");
    }
}
