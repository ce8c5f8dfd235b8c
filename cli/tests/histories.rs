//! Tests `check` and `causal` on the files and folders that real test tools produce.

use flate2::{Compression, write::GzEncoder};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A fresh folder with these files.
fn folder(name: &str, files: &[(&str, &[u8])]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("histories").join(name);
    for (file, bytes) in files {
        let path = folder.join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, bytes).unwrap();
    }
    folder
}

/// Runs the command in a folder, and asserts its exit code and a part of its output.
#[track_caller]
fn expect(folder: &Path, arguments: &str, code: i32, words: &str) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_happens-before"));
    let output = command.args(arguments.split(' ')).current_dir(folder).output().unwrap();
    let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(code), "{said}");
    assert!(said.contains(words), "{said}");
}

const STALE: &str = "\
{:process 0 :type :invoke :f :txn :value [[:w 1 1]]}
{:process 0 :type :ok :f :txn :value [[:w 1 1]]}
{:process 1 :type :invoke :f :txn :value [[:r 1 nil]]}
{:process 1 :type :ok :f :txn :value [[:r 1 nil]]}
";

#[test]
fn check_finds_the_history_in_a_run_folder() {
    let log = b"lein run test --consistency-models read-uncommitted --rate 10\n";
    let store = folder(
        "store",
        &[
            ("latest/history.edn", STALE.as_bytes()),
            ("latest/history.txt", b"not this one"),
            ("weak/history.edn", STALE.as_bytes()),
            ("weak/jepsen.log", log),
            ("other/results.edn", b"{}"),
        ],
    );
    expect(&store, "check latest", 1, "impossible under strict serializable");
    expect(&store, "check .", 1, "history.edn");
    expect(&store, "check weak", 0, "possible under read uncommitted");
    expect(&store, "check weak --consistency strict-serializable", 1, "impossible");
    expect(&store, "check other", 3, "this folder has no history.edn");
    expect(&store, "check latest --model kafka", 3, "kafka does not support");
}

#[test]
fn only_a_file_named_gz_is_decompressed() {
    let mut packer = GzEncoder::new(Vec::new(), Compression::fast());
    packer.write_all(STALE.as_bytes()).unwrap();
    let packed = packer.finish().unwrap();
    let files: [(&str, &[u8]); 4] = [
        ("run/history.edn.gz", &packed),
        ("packed.edn", &packed),
        ("cut.edn.gz", &packed[..packed.len() - 9]),
        ("plain.edn.gz", STALE.as_bytes()),
    ];
    let place = folder("gzip", &files);
    expect(&place, "check run", 1, "impossible");
    expect(&place, "check packed.edn", 3, "unpack it if it is compressed");
    expect(&place, "check cut.edn.gz", 3, "cut.edn.gz: it is not valid gzip");
    expect(&place, "check plain.edn.gz", 3, "remove .gz from its name");
}

#[test]
fn a_history_that_cannot_be_decoded_gets_no_verdict() {
    let unmarked: Vec<u8> = STALE.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let code_page = [STALE.as_bytes(), b"{:process 2 :type :invoke :f :write :value \"\xe9\"}"];
    let files: [(&str, &[u8]); 2] = [("unmarked", &unmarked), ("code-page", &code_page.concat())];
    let place = folder("undecodable", &files);
    expect(&place, "check unmarked", 3, "without a byte order mark; save it as UTF-8");
    expect(&place, "check code-page", 3, "code-page: line 5: this is not valid UTF-8; save");
}

#[test]
fn histories_of_single_clients_are_merged_by_time() {
    let client = |function: &str, value: &str, time: u8| {
        let record = |kind: &str, time: u8| {
            format!(
                "{{\"process\":0,\"type\":\"{kind}\",\"f\":\"{function}\",\"value\":{value},\"time\":{time}}}\n"
            )
        };
        (record("invoke", time) + &record("ok", time + 1)).into_bytes()
    };
    let (write, early, late) =
        (client("write", "1", 3), client("read", "null", 1), client("read", "null", 5));
    let (append, read) =
        (client("txn", "[[\"append\",1,1]]", 3), client("txn", "[[\"r\",1,null]]", 1));
    let files: [(&str, &[u8]); 6] = [
        ("w", &write),
        ("early", &early),
        ("late", &late),
        ("append", &append),
        ("read", &read),
        ("untimed", STALE.as_bytes()),
    ];
    let clients = folder("clients", &files);
    expect(&clients, "check w early", 0, "linearizable: 2 operations");
    expect(&clients, "check late w", 1, "line 2: read returned nil");
    expect(&clients, "check append read", 0, "possible under strict serializable");
    expect(&clients, "check untimed untimed", 3, "untimed: line 1: this record has no time");
}

#[test]
fn govector_writes_one_log_per_process() {
    let utf16: Vec<u8> = "\u{feff}b {\"b\":1}\r\nstarts\r\nb {\"a\":1, \"b\":2}\r\nhears\r\n"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let files: [(&str, &[u8]); 3] =
        [("a-Log.txt", b"a {\"a\":1}\nasks"), ("b-Log.txt", &utf16), ("notes.txt", b"no log")];
    let logs = folder("govector", &files);
    expect(&logs, "causal .", 0, "3 events on 2 hosts");
    expect(
        &logs,
        "causal a-Log.txt b-Log.txt --relation a#1 b#2",
        0,
        "b#2 (b-Log.txt, line 3): hears",
    );
    expect(
        &logs,
        "causal a-Log.txt b-Log.txt --json",
        0,
        "{\"name\":\"b-Log.txt\",\"first_line\":3}",
    );
    expect(
        &logs,
        "causal b-Log.txt",
        3,
        "b-Log.txt: line 3: the clock of host \"b\" refers to \"a\"",
    );
}

#[test]
fn causal_names_the_file_and_line_that_it_does_not_recognise() {
    let files: [(&str, &[u8]); 2] =
        [("a-Log.txt", b"a {\"a\":1}\nasks\n"), ("b-Log.txt", b"b {\"b\":1}\nstarts\noops\n")];
    let logs = folder("unrecognised", &files);
    expect(&logs, "causal .", 3, "b-Log.txt: line 3: this line has text that is not part of any");
}

#[test]
fn a_flag_that_cannot_apply_is_refused() {
    let history = |function: &str, value: &str, read: &str| {
        format!(
            "[0 :invoke :{function} {value}]\n[0 :ok :{function} {value}]\n\
             [0 :invoke :read nil]\n[0 :ok :read {read}]\n"
        )
    };
    let (set, counter) = (history("add", "1", "#{1}"), history("add", "1", "1"));
    let register = history("write", "1", "1");
    let files: [(&str, &[u8]); 6] = [
        ("set", set.as_bytes()),
        ("counter", counter.as_bytes()),
        ("register", register.as_bytes()),
        ("txn", STALE.as_bytes()),
        ("echo", b"[0 :invoke :echo 1]\n[0 :ok :echo {:echo 1}]\n"),
        ("log", b"a {\"a\":1}\nasks\n"),
    ];
    let here = folder("flags", &files);
    for unsearched in ["set", "echo", "set --model set-full --consistency linearizable"] {
        expect(&here, &format!("check {unsearched}"), 0, "");
        for flag in ["--budget=99", "--every-key", "--init=1"] {
            let complaint = format!("{} cannot be used here", flag.split('=').next().unwrap());
            expect(&here, &format!("check {unsearched} {flag}"), 3, &complaint);
        }
    }
    for searched in ["register", "counter", "set --model set --consistency linearizable"] {
        expect(&here, &format!("check {searched} --budget 99"), 0, "");
    }
    expect(&here, "check txn --budget 9999", 1, "impossible");
    expect(&here, "causal log --delimiter ^---$", 3, "--delimiter cannot be used");
    expect(&here, "causal log log --delimiter ^---$", 3, "the delimiter matches nothing");
    expect(&here, "causal log --trace log", 3, "it is an input");
    expect(&here, "causal log --trace -", 3, "cannot use standard output");
    expect(&here, "causal log --relation a#1 a#1 --relation a#1 a#1", 3, "more than once");
}

#[test]
fn a_file_beyond_the_limit_is_refused_unread() {
    let large = folder("large", &[("history.edn", b"")]);
    let file = large.join("history.edn");
    std::fs::File::create(&file).unwrap().set_len(513 << 20).unwrap();
    for command in ["check", "causal", "quorum"] {
        expect(&large, &format!("{command} history.edn"), 3, "limit of 512 MiB");
    }
    std::fs::remove_file(file).unwrap();
}

#[test]
fn a_bank_may_allow_overdrafts() {
    let history = b"[0 :invoke :transfer {}]\n[1 :invoke :read nil]\n[1 :ok :read {0 -4, 1 4}]\n";
    let here = folder("bank", &[("bank", history), ("txn", STALE.as_bytes())]);
    expect(&here, "check bank", 1, "use --allow-negative-balances");
    expect(&here, "check bank --allow-negative-balances", 0, "every read finds the same total");
    expect(&here, "check txn --allow-negative-balances", 3, "has no balances");
}

#[test]
fn one_clients_file_of_an_etcd_report_is_unknown() {
    let get = br#"{"ClientId":0,"Input":{"Type":"range","Range":{"Start":"a"}},"Call":1,
        "Output":{"Range":{"Count":0},"Revision":6},"Return":2}"#;
    let report = folder("etcd", &[("client-1/operations.json", get), ("all.json", get)]);
    expect(&report, "check client-1/operations.json", 2, "pass the whole folder");
    expect(&report, "check all.json", 1, "no operation here made revision 6");
}
