//! End-to-end tests of each format, with consistent, inconsistent and malformed histories.

mod bank;
mod console;
mod cost;
mod counters;
mod kafka;
mod maelstrom;
mod porcupine;
mod refusals;
mod time;
mod values;

use crate::models::Model;
use crate::{Consistency, Format, Inquiry, Options, Report, Unreadable, check};
use std::assert_matches;

fn judged(text: &str) -> Result<Report, Unreadable> {
    check(text, &Options::default())
}

fn asked(text: &str, consistency: &str) -> Result<Report, Unreadable> {
    let consistency = Some(consistency.parse::<Consistency>().unwrap());
    check(text, &Options { consistency, ..Options::default() })
}

#[track_caller]
fn holds(text: &str, format: Format, model: Model, operations: usize) {
    let report = judged(text).unwrap();
    assert_eq!((report.format, report.model), (format.name(), model.name()));
    assert_eq!((report.verdict, report.operations), ("ok", operations), "{}", report.reason);
    assert!(!report.nothing_to_check);
}

/// Asserts that the history has a violation, and returns the report.
#[track_caller]
fn found(text: &str, format: Format) -> Report {
    let report = judged(text).unwrap();
    assert_eq!((report.format, report.verdict), (format.name(), "violated"));
    report
}

#[track_caller]
fn unreadable(text: &str, line: usize, reason: &str) {
    let wrong = judged(text).unwrap_err();
    assert_eq!((wrong.line, wrong.reason.as_str()), (line, reason));
}

const ETCD: &str = "\
INFO  jepsen.util - 0\t:invoke\t:write\t3
INFO  jepsen.util - 1  :invoke  :read  nil
INFO  jepsen.util - 1\t:fail\t:read\t:timed-out
INFO  jepsen.util - 0\t:ok\t:write\t3
INFO  jepsen.util - 2\t:invoke\t:cas\t[3 4]
INFO  jepsen.util - 2\t:info\t:cas\t:timed-out
INFO  jepsen.util - 0\t:invoke\t:cas\t[7 8]
INFO  jepsen.util - 0\t:fail\t:cas\t[7 8]
INFO  jepsen.util - 3\t:invoke\t:read\tnil
INFO  jepsen.util - 3\t:ok\t:read\t4
";

/// Asserts that a text is rejected at `line`, with a reason that contains `words`.
#[track_caller]
fn refused(text: &str, line: usize, words: &str) {
    let wrong = judged(text).unwrap_err();
    assert!(wrong.line == line && wrong.reason.contains(words), "{wrong}");
}

#[track_caller]
fn verdict(text: &str) -> &'static str {
    judged(text).unwrap().verdict
}

#[test]
fn a_console_log_of_etcd() {
    // The timed-out read is ignored, but the failed cas is checked as a comparison.
    holds(ETCD, Format::Etcd, Model::CasRegister, 4);
    let stale = ETCD.to_string()
        + "INFO  jepsen.util - 3\t:invoke\t:read\tnil\nINFO  jepsen.util - 3\t:ok\t:read\t3\n";
    let found = found(&stale, Format::Etcd);
    assert_eq!((found.first_unexplained, found.shrunk), (Some(12), [10, 12].to_vec()));
    // This cas fails although the register must have held the expected value.
    let refused = "INFO  jepsen.util - 0 :invoke :cas [nil 8]\n\
                   INFO  jepsen.util - 0 :fail :cas [nil 8]\n";
    assert_eq!(self::found(refused, Format::Etcd).first_unexplained, Some(2));
}

#[test]
fn an_empty_log_has_nothing_to_check() {
    let report = judged("").unwrap();
    assert_eq!((report.format, report.verdict), ("etcd", "unknown"));
    assert!(report.nothing_to_check);
}

#[test]
fn a_key_value_log_of_porcupine() {
    let log = "\
{:process 0, :type :invoke, :f :append, :key \"a\", :value \"x\"}
{:process 1, :type :invoke, :f :put, :key \"b\", :value \"z\"}
{:process 0, :type :ok, :f :append, :key \"a\", :value \"x\"}
{:process 0, :type :invoke, :f :get, :key \"a\", :value nil}
{:process 0, :type :ok, :f :get, :key \"a\", :value \"x\"}
{:process 0, :type :invoke, :f :get, :key \"b\", :value nil}
";
    let ok = log.to_string() + "{:process 0, :type :ok, :f :get, :key \"b\", :value \"z\"}\n";
    holds(&ok, Format::PorcupineKv, Model::Kv, 4);
    let bad = log.to_string() + "{:process 0, :type :ok, :f :get, :key \"b\", :value \"x\"}\n";
    let found = found(&bad, Format::PorcupineKv);
    assert_eq!(found.first_unexplained, Some(7));
    assert_eq!(
        found.reason,
        "line 7: get(b) returned \"x\"; every order that explains the earlier results ends with \
         \"\" or \"z\""
    );
}

#[test]
fn an_edn_history_is_read_in_any_layout() {
    let records = "\
; first a write
{:process 0, :type :invoke, :f :write, :value 1, :index 10, :extra #{1 \\a 2.5}}
#jepsen.history.Op{:process 0 :type :ok :f :write :value 1}
{:process :nemesis, :type :info, :f :start, :value {\"n1\" #inst \"2020\"}}
#_{:process 9 :type :ok}
{:process 1, :type :invoke, :f :cas, :value [1 2]}
{:process 1, :type :fail, :f :cas, :value [1 2], :error [:oh \"no\"]}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1}
";
    holds(records, Format::Edn, Model::CasRegister, 2);
    holds(&format!("[{records}]"), Format::Edn, Model::CasRegister, 2);
    holds(&format!("; all\n({records})"), Format::Edn, Model::CasRegister, 2);
    let stale = records
        .replace(":read :value 1", ":read, :value 7")
        .replace(":read, :value 1}", ":read, :value 7}");
    // The report gives the line number, even though a record has its own `:index`.
    assert_eq!(found(&stale, Format::Edn).first_unexplained, Some(9));
    let old = "[0 :invoke :write 1]\n[0 :ok :write 1]\n[1 :invoke :read nil]\n[1 :ok :read 1]";
    holds(old, Format::Edn, Model::CasRegister, 2);
    holds(&format!("[{old}]"), Format::Edn, Model::CasRegister, 2);
}

#[test]
fn a_json_history() {
    let text = r#"[{"process":0,"type":"invoke","f":"enqueue","value":1},
        {"process":0,"type":"ok","f":"enqueue","value":1},
        {"process":"nemesis","type":"info","f":"kill","value":["n1"]},
        {"process":1,"type":"invoke","f":"dequeue","value":null},
        {"process":1,"type":"ok","f":"dequeue","value":1}]"#;
    holds(text, Format::Json, Model::Queue, 2);
    let bad = text.replace("\"dequeue\",\"value\":1", "\"dequeue\",\"value\":5");
    assert_eq!(found(&bad, Format::Json).first_unexplained, Some(5));
    assert_eq!(Format::guess("[\n  {\n \"process\": 0}]"), Format::Json);
}

#[test]
fn the_model_is_guessed_from_the_function_names() {
    let run = |f: [&str; 3], values: [&str; 3]| {
        let record = |(f, value): (&str, &str)| {
            format!("{{:process 0 :type :invoke :f {f} :value {value}}}\n")
                + &format!("{{:process 0 :type :ok :f {f} :value {value}}}\n")
        };
        f.into_iter().zip(values).map(record).collect::<String>()
    };
    let pops = run([":push", ":push", ":pop"], ["1", "2", "2"]);
    holds(&pops, Format::Edn, Model::Stack, 3);
    let set = run([":add", ":add", ":read"], ["1", "2", "#{2 1}"]);
    holds(&set, Format::Edn, Model::Set, 3);
    assert_eq!(found(&set.replace("#{2 1}", "#{2}"), Format::Edn).first_unexplained, Some(6));
    holds(&run([":acquire", ":release", ":acquire"], ["nil"; 3]), Format::Edn, Model::Mutex, 3);
    let twice = run([":acquire", ":acquire", ":release"], ["nil"; 3]);
    assert_eq!(found(&twice, Format::Edn).first_unexplained, Some(4));
    let fruit = run(
        [":txn", ":txn", ":txn"],
        ["[[:write :x 1] [:write :y 2]]", "[[:read :x 1]]", "[[:read :x 1] [:read :y 2]]"],
    );
    holds(&fruit, Format::Edn, Model::MultiRegister, 3);
    let torn = fruit.replace("[:read :x 1] [:read :y 2]", "[:read :x 1] [:read :y nil]");
    assert_eq!(found(&torn, Format::Edn).first_unexplained, Some(6));
}

#[test]
fn parse_errors_report_their_line() {
    let line = "INFO  jepsen.util - 0 :invoke :read nil\n";
    unreadable(
        &(line.to_string() + "0] 0\t:ok\t:read\tnil"),
        2,
        "this line seems to hold an operation, but does not have the form `INFO jepsen.util - PROCESS :TYPE :F VALUE`",
    );
    unreadable(
        &(line.to_string() + line),
        2,
        "process 0 invokes an operation while its operation on line 1 is still running",
    );
    unreadable(
        "INFO x - 0 :ok :read 1",
        1,
        "process 0 completes an operation that it never invoked",
    );
    unreadable("INFO jepsen.util - 0 :when :read 1", 1, "unknown operation type :when");
    unreadable("INFO jepsen.util - p :ok :read 1", 1, "p is not a process number");
    unreadable("\n\n{:process 0", 3, "the collection that begins on line 3 is never closed");
    unreadable(
        "[{:process 0 :type :ok :f :read :value 1}\n",
        2,
        "the collection that begins on line 1 is never closed",
    );
    unreadable("{:process 0 :type}", 1, "a key of this map has no value");
    unreadable(
        "{:process 1, :type :invoke, :f :read}\n{:type :ok, :f :read}",
        2,
        "this record has no :process, although others do",
    );
    unreadable(
        "{:valid? false, :anomaly-types (:G1c)}",
        1,
        "this file holds a checker's results; the history is in history.edn",
    );
    unreadable("{:process 0 :type :ok}", 1, "this record has no :f");
    unreadable("[{\"process\":0,\n\"type\":}]", 2, "this JSON cannot be read: expected value");
    let cas = "{:process 0 :type :invoke :f :cas :value 3}";
    let known = "cas-register does not support cas of 3; its operations are: read, write value, \
         cas [old new]";
    unreadable(cas, 1, known);
    let too_deep = "values are nested more deeply than the limit of 100 levels";
    let deep = "[".repeat(100_000);
    unreadable(&deep, 1, too_deep);
    unreadable(&"#_".repeat(100_000), 1, too_deep);
    unreadable(&"#a ".repeat(100_000), 1, too_deep);
}

/// Writes sequential operations as EDN. Each has a process, a function, an argument, and either a
/// result or `fail` or `info`.
fn edn(operations: &[(u64, &str, &str, &str)]) -> String {
    let mut text = String::new();
    for (process, function, asked, answer) in operations {
        let event = |kind: &str, value: &str| {
            format!("{{:process {process}, :type :{kind}, :f :{function}, :value {value}}}\n")
        };
        text += &event("invoke", asked);
        text += &match *answer {
            "fail" | "info" => event(answer, asked),
            _ => event("ok", answer),
        };
    }
    text
}

#[test]
fn key_value_pairs_are_checked_as_one_register_per_key() {
    let text = edn(&[
        (0, "write", "[7 1]", "[7 1]"),
        (1, "write", "[8 2]", "[8 2]"),
        (0, "cas", "[7 [1 3]]", "[7 [1 3]]"),
        (1, "read", "[7 nil]", "[7 3]"),
        (0, "read", "[8 nil]", "[8 2]"),
    ]);
    holds(&text, Format::Edn, Model::CasRegister, 5);
    let assumed = judged(&text).unwrap().assumed.join("; ");
    assert!(assumed.contains("each key is a separate object (guessed)"), "{assumed}");
    let bad = found(&text.replace("[7 3]", "[7 2]"), Format::Edn);
    assert_eq!(bad.first_unexplained, Some(8));
    assert!(bad.reason.starts_with("line 8: read of 7 returned 2; every order"));
}

#[test]
fn registers_queues_and_sets_are_checked_per_key() {
    let keyed = |function: &str, key: u8, value: &str, answer: &str| {
        let record = |kind: &str, value: &str| {
            format!(
                "{{\"process\":0,\"type\":\"{kind}\",\"f\":\"{function}\",\"key\":{key},\"value\":{value}}}\n"
            )
        };
        record("invoke", value) + &record("ok", answer)
    };
    let registers = keyed("write", 1, "5", "5") + &keyed("read", 2, "null", "null");
    holds(&registers, Format::Json, Model::CasRegister, 2);
    let stale = registers + &keyed("read", 1, "null", "4");
    assert_eq!(
        found(&stale, Format::Json).reason,
        "line 6: read of 1 returned 4; every order that explains the earlier results ends with 5"
    );
    let queues = keyed("enqueue", 1, "5", "5") + &keyed("dequeue", 2, "null", "null");
    holds(&queues, Format::Json, Model::Queue, 2);
    let sets = edn(&[
        (0, "add", "[1 7]", "[1 7]"),
        (0, "add", "[2 8]", "[2 8]"),
        (0, "read", "[1 nil]", "[1 [7]]"),
        (0, "read", "[2 nil]", "[2 [8]]"),
    ]);
    holds(&sets, Format::Edn, Model::Set, 4);
    let lost = found(&sets.replace("[2 [8]]", "[2 []]"), Format::Edn);
    assert_eq!(lost.reason, "line 8: key 2: lost: 1 added but missing from the final read: 8");
}

#[test]
fn a_violation_leaves_other_keys_undecided_unless_every_key_is_set() {
    // The second key needs a long search, while the first fails immediately.
    let mut text = edn(&[(0, "write", "[1 1]", "[1 1]"), (0, "read", "[1 nil]", "[1 7]")]);
    text += &edn(&[(0, "write", "[2 1]", "[2 1]"); 500]);
    text += &edn(&[(0, "read", "[2 nil]", "[2 1]")]);
    let report = found(&text, Format::Edn);
    assert_eq!(
        (report.keys, report.keys_violated, report.keys_undecided),
        (2, vec!["1".to_string()], vec!["2".to_string()])
    );
    let options = Options { every_key: true, ..Options::default() };
    let report = check(&text, &options).unwrap();
    assert_eq!((report.verdict, report.first_unexplained), ("violated", Some(4)));
    assert_eq!(report.keys_undecided, [""; 0]);
}

#[test]
fn weaker_than_linearizable() {
    // One read is stale, but all processes agree on the order.
    let late = edn(&[
        (0, "write", "1", "1"),
        (1, "read", "nil", "nil"),
        (1, "read", "nil", "1"),
        (0, "write", "2", "info"),
    ]);
    assert_eq!(found(&late, Format::Edn).first_unexplained, Some(4));
    let sequential = asked(&late, "sequential").unwrap();
    assert_eq!((sequential.verdict, sequential.ruled_out.len()), ("ok", 0));
    assert_eq!(sequential.heading(), "possible under sequential");
    // A process reads the initial value after its own write.
    let back = edn(&[(0, "write", "1", "1"), (0, "read", "nil", "nil")]);
    for consistency in ["sequential", "causal", "causal-memory", "pram", "read-your-writes"] {
        let report = asked(&back, consistency).unwrap();
        assert_eq!(report.verdict, "violated", "{consistency}");
    }
    assert_eq!(asked(&back, "monotonic-reads").unwrap().verdict, "ok");
    assert_eq!(asked(&back, "causal").unwrap().anomalies, ["WriteCOInitRead"]);
    let wrong = asked(&edn(&[(0, "cas", "[1 2]", "[1 2]")]), "causal").unwrap_err();
    assert_eq!(wrong.reason, "this consistency model covers only reads and writes, not cas");
    let wrong = asked(&back, "serializable").unwrap_err();
    assert!(
        wrong.reason.starts_with("cas-register cannot be checked for serializable; choose from ")
    );
    assert!("sorted".parse::<Consistency>().unwrap_err().contains("snapshot-isolation"));
}

/// Two transactions that each miss what the other appends.
const WRITE_SKEW: [(u64, &str, &str, &str); 3] = [
    (0, "txn", "[[:append :x 1] [:append :y 1]]", "[[:append :x 1] [:append :y 1]]"),
    (1, "txn", "[[:r :x nil] [:append :y 2]]", "[[:r :x [1]] [:append :y 2]]"),
    (3, "txn", "[[:r :x nil] [:r :y nil]]", "[[:r :x [1 2]] [:r :y [1 2]]]"),
];

#[test]
fn transactions_on_lists() {
    let skew = edn(&WRITE_SKEW[..1])
        + "{:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 2]]}\n"
        + "{:process 2, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 2]]}\n"
        + "{:process 1, :type :ok, :f :txn, :value [[:r :x [1]] [:append :y 2]]}\n"
        + "{:process 2, :type :ok, :f :txn, :value [[:r :y [1]] [:append :x 2]]}\n"
        + &edn(&WRITE_SKEW[2..]);
    let report = found(&skew, Format::Edn);
    assert_eq!((report.model, report.consistency.as_str()), ("list-append", "strict-serializable"));
    assert_eq!((report.anomalies.as_slice(), report.operations), (&["G2-item".to_string()][..], 4));
    assert!(report.ruled_out.contains(&"serializable".to_string()));
    assert_eq!(report.explanation[0], "G2-item:");
    let named = "T3 is the transaction of process 2 at line 6: [r y [1]] [append x 2]".to_string();
    assert!(report.explanation.contains(&named));
    assert_eq!(asked(&skew, "snapshot-isolation").unwrap().verdict, "ok");
    assert_eq!(asked(&skew, "serializable").unwrap().heading(), "not serializable");
    // Elle's own examples leave out process and function.
    let bare = "{:index 0 :type :invoke :value [[:append 1 1] [:r 1 nil]]}\n\
                {:index 1 :type :ok :value [[:append 1 1] [:r 1 [1]]]}\n";
    holds(bare, Format::Edn, Model::ListAppend, 1);
    let twice = edn(&[WRITE_SKEW[0], (1, "txn", "[[:append :x 1]]", "info")]);
    let reason = "each value must be written to a key at most once, but 1 is written to x twice \
         (the other transaction is on line 1)";
    unreadable(&twice, 3, reason);
    unreadable(
        &edn(&[(0, "txn", "[[:append :x nil]]", "info")]),
        1,
        "list-append does not support txn of [[:append :x nil]]; its operations are: \
         txn [[:append key value] [:r key [values]]]",
    );
}

#[test]
fn transactions_without_invocations() {
    // The example from Elle's documentation.
    let text = "[{:type :ok, :value [[:append :x 1] [:r :y [1]]]}\n\
                 {:type :ok, :value [[:append :x 2] [:append :y 1]]}\n\
                 {:type :ok, :value [[:r :x [1 2]]]}]";
    let report = found(text, Format::Edn);
    assert_eq!((report.anomalies.join(" "), report.operations), ("G1c".to_string(), 3));
    assert_eq!(report.consistency, "serializable");
    let [cycle] = report.cycles.as_slice() else { panic!("one cycle: {:?}", report.cycles) };
    let edges: Vec<&str> = cycle.transactions.iter().map(|it| it.edge).collect();
    assert_eq!((cycle.anomaly, edges.len()), ("G1c", 2));
    assert!(edges.contains(&"ww") && edges.contains(&"wr"));
    let fine = text.replace("[:r :y [1]]", "[:r :y nil]");
    holds(&fine, Format::Edn, Model::ListAppend, 3);
    // Values may be of any type.
    let words = text
        .replace("[:append :y 1]", "[:append :y \"one\"]")
        .replace("[:r :y [1]]", "[:r :y [\"one\"]]");
    let report = found(&words, Format::Edn);
    assert!(report.cycles[0].transactions.iter().any(|it| it.reason.contains("append of \"one\"")));
}

#[test]
fn clients_without_numbers() {
    // Without processes, each reply is matched with the call that it fits.
    let text = "{:type :invoke :f :write :value 1}\n{:type :invoke :f :read}\n\
                {:type :invoke :f :write :value 2}\n{:type :ok :f :write :value 2}\n\
                {:type :ok :f :read :value 2}\n{:type :ok :f :write :value 1}\n\
                {:type :invoke :f :read}\n{:type :ok :f :read :value 1}\n";
    holds(text, Format::Edn, Model::CasRegister, 4);
    assert!(judged(text).unwrap().assumed.iter().any(|it| it.starts_with("no process is named")));
    // Processes may have names. Only one that never invokes an operation is a nemesis.
    let named = "{\"process\":\"c1\",\"type\":\"invoke\",\"f\":\"write\",\"value\":1}\n\
                 {\"process\":\"chaos\",\"type\":\"info\",\"f\":\"kill\"}\n\
                 {\"process\":\"c1\",\"type\":\"ok\",\"f\":\"write\",\"value\":1}\n\
                 {\"process\":\"2\",\"type\":\"invoke\",\"f\":\"read\"}\n\
                 {\"process\":\"2\",\"type\":\"ok\",\"f\":\"read\",\"value\":2}\n";
    assert_eq!(found(named, Format::Json).first_unexplained, Some(5));
}

#[test]
fn other_log_messages_are_skipped() {
    let log = "2019-05-01 10:00:01,123{GMT}\tINFO\t[main] jepsen.core: Running test:\n {:nodes [1 2]}\n\
               2019-05-01 10:00:02,001{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t3\n\
               INFO [2019-05-01 10:00:02,005] jepsen worker 0 - jepsen.util 0\t:ok\t:write\t3\n\
               WARN jepsen.client - Timed out: again\njava.net.SocketException: closed\n\tat a.b\n\
               INFO  jepsen.util - 1\t:invoke\t:read\tnil\nINFO  jepsen.util - 1\t:ok\t:read\t4\n";
    let report = found(log, Format::Etcd);
    assert_eq!((report.first_unexplained, report.operations), (Some(9), 2));
}

#[test]
fn transactions_on_registers() {
    let text = edn(&[
        (0, "txn", "[[:w :x 1]]", "fail"),
        (0, "txn", "[[:w :x 2] [:r :y nil]]", "[[:w :x 2] [:r :y nil]]"),
        (1, "txn", "[[:r :x nil]]", "[[:r :x 1]]"),
        (1, "txn", "[[:r :x nil] [:r :x nil]]", "[[:r :x 2] [:r :x nil]]"),
    ]);
    let report = found(&text, Format::Edn);
    assert_eq!(report.model, "rw-register");
    for name in ["G1a", "internal"] {
        assert!(report.anomalies.iter().any(|it| it == name), "{:?}", report.anomalies);
    }
    assert_eq!(asked(&text, "read-uncommitted").unwrap().verdict, "ok");
}

#[test]
fn a_stale_read_violates_only_strict_serializability() {
    let stale = edn(&[
        (0, "txn", "[[:w :x 1] [:w :y 1]]", "[[:w :x 1] [:w :y 1]]"),
        (1, "txn", "[[:w :x 2]]", "[[:w :x 2]]"),
        (0, "txn", "[[:r :x]]", "[[:r :x 1]]"),
    ]);
    let report = found(&stale, Format::Edn);
    assert_eq!((report.model, report.anomalies.join(" ")), ("rw-register", "stale-read".into()));
    let why = "  No order of T1, T2, T3 that respects real time explains what was read from x.";
    assert_eq!(report.explanation[1], why);
    assert_eq!(asked(&stale, "serializable").unwrap().verdict, "ok");
    holds(&stale.replace("[:r :x 1]", "[:r :x 2]"), Format::Edn, Model::RwRegister, 3);
}

#[test]
fn transactions_with_unknown_outcomes() {
    // The reads omit their placeholders, and the client continues after each `info`.
    let text = edn(&[
        (0, "txn", "[[:append :x 1]]", "info"),
        (0, "txn", "[[:r :x] [:append :x 2]]", "info"),
        (0, "txn", "[[:r :x]]", "[[:r :x [2]]]"),
    ]);
    holds(&text, Format::Edn, Model::ListAppend, 3);
    let registers = edn(&[
        (0, "txn", "[[:write :x 1]]", "[[:write :x 1]]"),
        (1, "txn", "[[:read :x]]", "[[:read :x 1]]"),
    ]);
    holds(&registers, Format::Edn, Model::MultiRegister, 2);
}

#[test]
fn an_absent_key_reads_as_nil_or_the_empty_string() {
    let text = edn(&[
        (0, "get", "[:x nil]", "[:x nil]"),
        (0, "put", "[:x \"a\"]", "[:x \"a\"]"),
        (0, "put", "[:x nil]", "[:x nil]"),
        (0, "get", "[:x nil]", "[:x nil]"),
        (0, "get", "[:y nil]", "[:y \"\"]"),
    ]);
    holds(&text, Format::Edn, Model::Kv, 5);
}

#[test]
fn a_possible_initial_value_is_suggested() {
    let hint = "0 was read before anyone wrote it: if it is the initial value, use --init 0";
    let text = edn(&[(0, "read", "nil", "0"), (0, "write", "1", "1")]);
    assert_eq!(found(&text, Format::Edn).explanation, [hint]);
    let options = Options { init: Some("0".to_string()), ..Options::default() };
    assert_eq!(check(&text, &options).unwrap().verdict, "ok");
    let again = text.clone() + &edn(&[(0, "write", "0", "0")]);
    assert_eq!(found(&again, Format::Edn).explanation, [hint]);
    let swapped = edn(&[(0, "cas", "[7 [0 1]]", "[7 [0 1]]")]);
    assert_eq!(found(&swapped, Format::Edn).explanation, [hint]);
    // It is no initial value if a failed write had it, or if the read came after a write.
    let aborted = edn(&[(0, "write", "0", "fail")]) + &text;
    let Report { reason, explanation, .. } = found(&aborted, Format::Edn);
    assert!(reason.contains("is recorded as failed (line 2)"), "{reason}");
    assert_matches!(&explanation[..], [only] if only.contains(":info"), "{explanation:?}");
    let late = edn(&[(0, "write", "1", "1"), (0, "read", "nil", "0")]);
    assert_eq!(found(&late, Format::Edn).explanation, [""; 0]);
}

#[test]
fn counting_checkers_for_sets_queues_counters_and_ids() {
    let set = edn(&[(0, "add", "1", "1"), (0, "add", "2", "info"), (1, "read", "nil", "#{2 3}")]);
    let report = found(&set, Format::Edn);
    assert_eq!((report.model, report.anomalies.join(" ")), ("set", "lost unexpected".into()));
    assert_eq!(report.first_unexplained, Some(6));
    assert_eq!(
        report.explanation,
        ["recovered: 1 read although the add was never acknowledged: 2"]
    );
    let all = [
        (0, "broadcast", "1", "nil"),
        (1, "read", "nil", "[1]"),
        (1, "read", "nil", "[]"),
        (1, "read", "nil", "[1]"),
    ];
    holds(&edn(&all), Format::Edn, Model::SetFull, 4);
    let strictly = asked(&edn(&all), "linearizable").unwrap();
    assert_eq!((strictly.verdict, strictly.anomalies.join(" ")), ("violated", "stale".into()));
    assert_eq!(found(&edn(&all[..3]), Format::Edn).anomalies, ["lost"]);
    // Two reads that each miss what the other has seen.
    let fork = "[7 :invoke :broadcast 1] [8 :invoke :broadcast 2] [0 :invoke :read nil] \
                [1 :invoke :read nil] [0 :ok :read [1]] [1 :ok :read [2]]";
    assert_eq!(asked(fork, "tally").unwrap().verdict, "ok");
    assert_eq!(asked(fork, "linearizable").unwrap().anomalies, ["unordered"]);
    let queue = [
        (0, "enqueue", "1", "1"),
        (0, "enqueue", "2", "2"),
        (1, "dequeue", "nil", "2"),
        (1, "drain", "nil", "[1]"),
    ];
    holds(&edn(&queue), Format::Edn, Model::TotalQueue, 4);
    let report = found(&edn(&queue).replace("[1]", "[]"), Format::Edn);
    assert_eq!(report.reason, "lost: 1 enqueued but never dequeued: 1");
    let counter = [
        (0, "add", "1", "1"),
        (1, "add", "5", "info"),
        (0, "read", "nil", "6"),
        (0, "read", "nil", "2"),
        (0, "read", "nil", "0"),
    ];
    holds(&edn(&counter[..4]), Format::Edn, Model::Counter, 4);
    let report = found(&edn(&counter), Format::Edn);
    assert_eq!(report.first_unexplained, Some(10));
    assert_eq!(report.reason, "line 10: read 0, but the counter was between 1 and 6");
    // Negative amounts count. If a read is marked as final, only that read is checked.
    let less = edn(&[(0, "add", "-3", "-3"), (0, "read", "nil", "-3")]);
    holds(&less, Format::Edn, Model::Counter, 2);
    assert_eq!(
        found(
            &less.replace("nil", "-1").replace(":read, :value -3", ":read, :value 1"),
            Format::Edn
        )
        .first_unexplained,
        Some(4)
    );
    let late = edn(&[(0, "add", "3", "3"), (0, "read", "nil", "0"), (0, "read", "nil", "3")]);
    assert_eq!(found(&late, Format::Edn).first_unexplained, Some(4));
    let last = late.trim_end().strip_suffix('}').unwrap().to_string() + ", :final? true}";
    holds(&last, Format::Edn, Model::Counter, 3);
    let ids = [(0, "generate", "nil", "\"a\""), (1, "generate", "nil", "\"b\"")];
    holds(&edn(&ids), Format::Edn, Model::UniqueIds, 2);
    let report = found(&edn(&ids).replace("\"b\"", "\"a\""), Format::Edn);
    assert_eq!(report.reason, "duplicated: 1 handed out more than once: \"a\"");
}

#[test]
fn a_bank_and_comments() {
    let bank = edn(&[
        (0, "read", "nil", "{0 6, 1 4}"),
        (1, "transfer", "{:from 0, :to 1, :amount 2}", "info"),
        (0, "read", "nil", "{0 4, 1 6}"),
    ]);
    holds(&bank, Format::Edn, Model::Bank, 3);
    let less = found(&bank.replace("{0 4, 1 6}", "{0 4, 1 4}"), Format::Edn);
    assert_eq!((less.first_unexplained, less.anomalies.join(" ")), (Some(6), "wrong-total".into()));
    let options = Options { init: Some("9".to_string()), ..Options::default() };
    assert_eq!(check(&bank, &options).unwrap().first_unexplained, Some(2));
    let json = "[{\"process\":0,\"type\":\"invoke\",\"f\":\"transfer\",\"value\":{\"from\":1}},\
                {\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"value\":null},\
                {\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"value\":{\"0\":5,\"1\":-5}}]";
    assert_eq!(found(json, Format::Json).reason, "record 2: account 1 has a negative balance");

    let comments =
        edn(&[(0, "write", "1", "1"), (0, "write", "2", "2"), (1, "read", "nil", "#{1}")]);
    holds(&comments, Format::Edn, Model::Comments, 3);
    assert_eq!(found(&comments.replace("#{1}", "#{1 7}"), Format::Edn).anomalies, ["unexpected"]);
    let gap = found(&comments.replace("#{1}", "#{2}"), Format::Edn);
    assert_eq!(gap.reason, "line 6: found 2 but not 1, which had been written earlier");
}

#[test]
fn a_log_with_vector_clocks_suggests_the_causal_command() {
    let log = "[a] sends\na {\"a\":1}\n[b] receives\nb {\"a\":1, \"b\":1}\n";
    let wrong = check(log, &Options::default()).unwrap_err();
    assert!(wrong.reason.ends_with("so try the causal command"), "{wrong}");
}

#[test]
fn shrinking_removes_unrelated_operations() {
    let line = |(process, call): (u32, &str)| {
        format!(
            "INFO jepsen.util - {process} :invoke {call}\nINFO jepsen.util - {process} :ok {call}\n"
        )
    };
    let noise = [(2, ":write 7"), (2, ":read 7"), (2, ":write 8")];
    let bad = [(0, ":write 1"), (0, ":write 2"), (1, ":read 2"), (1, ":read 1")];
    let text: String = noise.into_iter().chain(bad).map(line).collect();
    for consistency in ["sequential", "causal"] {
        let report = asked(&text, consistency).unwrap();
        assert_eq!(report.verdict, "violated");
        let alone: String = text
            .lines()
            .enumerate()
            .filter(|(position, _)| report.shrunk.contains(&(*position as u64 / 2 * 2 + 2)))
            .map(|(_, line)| format!("{line}\n"))
            .collect();
        assert_eq!(alone, bad.map(line).concat(), "{consistency}: {:?}", report.shrunk);
    }
}

#[test]
fn an_operation_is_named_by_its_line_where_it_has_one() {
    let record = |kind: &str, f: &str, value: &str| {
        format!("{{\"process\":0,\"type\":\"{kind}\",\"f\":\"{f}\",\"value\":{value}}}")
    };
    let records = [
        record("invoke", "write", "1"),
        record("ok", "write", "1"),
        record("invoke", "read", "null"),
        record("ok", "read", "2"),
    ];
    for (text, position) in [
        (records.join("\n"), "line 4: "),
        (format!("[\n{}\n]", records.join(",\n")), "line 5: "),
        (format!("[{}]", records.join(",")), "record 3: "),
    ] {
        let report = found(&text, Format::Json);
        assert!(report.reason.starts_with(position), "{position} in {}", report.reason);
    }
}

#[test]
fn real_time_order_constrains_versions_across_registers() {
    let event = |process: u8, kind: &str, value: &str| {
        format!("{{:process {process}, :type :{kind}, :f :txn, :value {value}}}\n")
    };
    let one = |process, value: &str| event(process, "invoke", value) + &event(process, "ok", value);
    // Each of the first transaction's two reads is valid alone, but not both together.
    let text = event(0, "invoke", "[[:r :y nil] [:r :x nil]]")
        + &one(1, "[[:w :x 1]]")
        + &one(1, "[[:w :x 2]]")
        + &one(2, "[[:r :x 2] [:w :y 1]]")
        + &event(0, "ok", "[[:r :y 1] [:r :x 1]]");
    let report = found(&text, Format::Edn);
    assert_eq!(report.anomalies, ["G-single-realtime", "no-snapshot-order-process"]);
    assert!(!report.ruled_out.contains(&"serializable".to_string()), "{:?}", report.ruled_out);
    holds(&text.replace("[:r :x 1]]", "[:r :x 2]]"), Format::Edn, Model::RwRegister, 4);
}

#[test]
fn a_long_queue() {
    let mut text = String::new();
    let mut event = |process: u32, kind: &str, function: &str, value: String| {
        text += &format!("{{:process {process} :type :{kind} :f :{function} :value {value}}}\n");
    };
    // Operations overlap in pairs, and each pair is dequeued in reverse order.
    for n in (0..10_000).step_by(2) {
        for value in [n, n + 1] {
            event(value % 2, "invoke", "enqueue", value.to_string());
        }
        for value in [n, n + 1] {
            event(value % 2, "ok", "enqueue", value.to_string());
        }
    }
    for n in (0..10_000).step_by(2) {
        for process in [0, 1] {
            event(process, "invoke", "dequeue", "nil".to_string());
        }
        for process in [0, 1] {
            event(process, "ok", "dequeue", (n + 1 - process).to_string());
        }
    }
    holds(&text, Format::Edn, Model::Queue, 20_000);
}

#[test]
fn where_memory_runs_out_no_higher_budget_is_recommended() {
    // A value is enqueued twice, so that a search is needed.
    let mut text = edn(&[(0, "enqueue", "1", "1"), (0, "enqueue", "1", "info")]);
    for process in 1..12 {
        text += &format!("{{:process {process} :type :invoke :f :enqueue :value {process}}}\n");
    }
    text += &edn(&[(20, "dequeue", "nil", "99")]);
    let options = Options { bytes: 20_000, ..Options::default() };
    let report = check(&text, &options).unwrap();
    assert_eq!(report.verdict, "unknown");
    assert!(report.reason.contains("a higher --budget will not help"), "{}", report.reason);
    assert!(report.out_of_memory);
}

#[test]
fn explanations_use_process_names_and_line_numbers_from_the_file() {
    let one = |function: &str, asked: &str, answer: &str| {
        let record = |kind: &str, value: &str| {
            format!(
                "{{\"process\":\"c1\",\"type\":\"{kind}\",\"f\":\"{function}\",\"value\":{value}}}\n"
            )
        };
        record("invoke", asked) + &record("ok", answer)
    };
    let back = one("write", "1", "1") + &one("read", "null", "null");
    let reason = "c1's write of 1 to the register (line 2) must come before c1's read of the \
                  initial nil from the register (line 4).";
    assert_eq!(asked(&back, "causal").unwrap().reason, reason);
    let back = one("txn", r#"[["append","x",1]]"#, r#"[["append","x",1]]"#)
        + &one("txn", r#"[["r","x",null]]"#, r#"[["r","x",[]]]"#);
    let explanation = found(&back, Format::Json).explanation.join("\n");
    assert!(explanation.contains("process c1 executed T1 before T2"), "{explanation}");
}

#[test]
fn an_element_added_after_the_last_read_is_not_lost() {
    let text = edn(&[(0, "add", "1", "1"), (0, "read", "nil", "[1]"), (0, "add", "2", "2")]);
    let set = |text: &str| {
        check(text, &Options { model: Some(Model::Set), ..Options::default() }).unwrap()
    };
    assert_eq!((set(&text).verdict, set(&text).consistency.as_str()), ("ok", "tally"));
    assert_eq!(
        set(&text.replace("[1]", "[]")).reason,
        "line 4: lost: 1 added but missing from the final read: 1"
    );
}

#[test]
fn raising_the_budget_restarts_a_non_incremental_check() {
    let text = "{:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 1, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :read, :value 1}
        {:process 1, :type :invoke, :f :write, :value 2}
        {:process 1, :type :ok, :f :write, :value 2}
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :type :ok, :f :read, :value 1}";
    let options =
        Options { consistency: "sequential".parse().ok(), steps: 1, ..Options::default() };
    let mut inquiry = Inquiry::new(text, &options).unwrap();
    while inquiry.advance(1_000) {}
    assert_eq!((inquiry.report().verdict, inquiry.report().steps), ("unknown", 1));
    inquiry.raise(1_000, options.bytes);
    while inquiry.advance(1_000) {}
    assert_eq!(inquiry.report().verdict, "ok");
}

#[test]
fn independent_keys_may_each_hold_several_registers() {
    let history = |key: u8, found: &str| {
        edn(&[
            (0, "write", "[3 [[:w 0 8] [:w 1 9]]]", "[3 [[:w 0 8] [:w 1 9]]]"),
            (1, "txn", &format!("[{key} [[:r 1 nil]]]"), &format!("[{key} [[:r 1 {found}]]]")),
        ])
    };
    holds(&history(3, "9"), Format::Edn, Model::MultiRegister, 2);
    holds(&history(4, "nil"), Format::Edn, Model::MultiRegister, 2);
    assert_eq!(found(&history(3, "8"), Format::Edn).first_unexplained, Some(4));
    assert_eq!(found(&history(4, "9"), Format::Edn).keys_violated, ["4"]);
    refused(&history(3, "9").replace("[3 [[:r 1 9", "[4 [[:r 1 9"), 4, "does not match");
}

#[test]
fn a_set_that_was_not_read_after_its_adds_is_unknown() {
    for function in ["add", "broadcast"] {
        let (add, read) = ((0, function, "1", "1"), (1, "read", "nil", "[]"));
        assert_eq!(verdict(&edn(&[add])), "unknown");
        assert_eq!(verdict(&edn(&[read, add])), "unknown");
        assert_eq!(verdict(&edn(&[read, add, (1, "read", "nil", "[1]")])), "ok");
    }
    let one_of_two = [
        (0, "add", "[7 1]", "[7 1]"),
        (0, "add", "[8 1]", "[8 1]"),
        (1, "read", "[7 nil]", "[7 [1]]"),
    ];
    assert!(judged(&edn(&one_of_two)).unwrap().reason.starts_with("key 8: no read succeeded"));
}

#[test]
fn the_violated_level_is_named_once() {
    let text =
        edn(&[(0, "txn", "[[:append 1 1]]", "fail"), (1, "txn", "[[:r 1 nil]]", "[[:r 1 [1]]]")]);
    let reason = |level| asked(&text, level).unwrap().reason;
    assert!(reason("read-committed").starts_with("G1a: not read committed; "));
    assert!(reason("serializable").starts_with("G1a: not read committed, and so not serializable"));
}

#[test]
fn repeated_adds_without_a_read_imply_a_counter() {
    let report = judged(&edn(&[(0, "add", "1", "1"); 2])).unwrap();
    assert_eq!(
        (report.model, report.verdict, report.nothing_to_check),
        ("counter", "unknown", true)
    );
}
