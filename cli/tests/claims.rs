//! Crosses every subcommand that judges with every kind of claim, when it is true, false, undecided,
//! and false only after 10 s. The subcommands come from `--help`, so a new one must be added here.

use serde::Deserialize;
use std::fs;
use std::process::Command;

/// `tests/node/claims.test.ts` asks the page's questions about the same scenarios.
const MATRIX: &str = include_str!("../../tests/claims.json");

#[derive(Deserialize)]
struct Case {
    is_design: bool,
    kind: Kind,
    truth: Truth,
    /// Words by which a report names the claim.
    name: String,
    lines: Vec<String>,
}

impl Case {
    /// Appending `LONG` again and again soon reaches a limit.
    fn text(&self) -> String {
        self.lines.join("\n").replace("LONG", &"x".repeat(900)) + "\n"
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Kind {
    Check,
    Always,
    Never,
    Expectation,
    Goal,
}

#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Truth {
    True,
    False,
    Undecided,
    Late,
}

/// What a subcommand does with a kind of claim.
#[derive(Clone, Copy, PartialEq)]
enum Treats {
    /// Its exit code follows the claim's truth.
    Judges,
    /// It passes only if it names the claim.
    Names,
    /// It cannot judge the claim, so it names it and does not pass.
    Declines,
    /// It plays runs of its own, and names the lines that it leaves out of them.
    Replaces,
}

use Kind::{Always, Check, Expectation, Goal, Never};
use Treats::{Declines, Judges, Names, Replaces};

struct Judge {
    /// `FILE` stands for the scenario.
    words: &'static str,
    takes_designs: bool,
    takes_protocols: bool,
    treats: fn(Kind) -> Treats,
}

const fn of_any(words: &'static str, treats: fn(Kind) -> Treats) -> Judge {
    Judge { words, takes_designs: true, takes_protocols: true, treats }
}

const fn of_protocols(words: &'static str, treats: fn(Kind) -> Treats) -> Judge {
    Judge { takes_designs: false, ..of_any(words, treats) }
}

const fn of_designs(words: &'static str, treats: fn(Kind) -> Treats) -> Judge {
    Judge { takes_protocols: false, ..of_any(words, treats) }
}

/// A goal fails no run, so a report can only say what became of it.
fn all_but_goals(kind: Kind) -> Treats {
    if kind == Goal { Names } else { Judges }
}

fn what_holds_with_any_seed(kind: Kind) -> Treats {
    if matches!(kind, Check | Always | Never) { Judges } else { Names }
}

const OF_SCENARIOS: [Judge; 13] = [
    of_any("run FILE", all_but_goals),
    of_any("test FILE", all_but_goals),
    of_any("sweep FILE --seeds 1..2 --no-shrink --no-expect", what_holds_with_any_seed),
    of_any("sweep FILE --seeds 1..2 --no-shrink", all_but_goals),
    of_any("explore FILE --seeds 1..2 --no-expect", what_holds_with_any_seed),
    of_any("explore FILE --seeds 1..2", all_but_goals),
    of_protocols("explore FILE --terms 1 --campaigns 1", |kind| match kind {
        Check | Goal => Names,
        _ => Declines,
    }),
    of_protocols("compare FILE --protocols primary-backup", what_holds_with_any_seed),
    of_designs("design why FILE", all_but_goals),
    of_designs("design remedies FILE", all_but_goals),
    of_designs("design compare FILE FILE", |_| Replaces),
    of_designs("design failures FILE", |_| Replaces),
    of_designs("design capacity FILE", |_| Replaces),
];

const HISTORY: &str = "{:process 0 :type :invoke :f :write :value 1}\n\
                       {:process 1 :type :invoke :f :write :value 1}\n\
                       {:process 0 :type :ok :f :write :value 1}\n\
                       {:process 1 :type :ok :f :write :value 1}\n\
                       {:process 0 :type :invoke :f :read :value nil}\n\
                       {:process 0 :type :ok :f :read :value READ}\n";
const TABLE: &str = "vote cfg=(1,2,3) votes=(y,n,_)\n----\nRESULT\n";
const NODE: &str = r#"
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo: ECHO };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});"#;
const ECHO_TEST: &str =
    "maelstrom test -w echo --node-count 1 --time-limit 1 --seed 1 --no-shrink --bin node FILE";

/// The subcommands whose only claims are checks, of something other than a scenario. They have no
/// timed lines. Each row has the words, the file and the exit code.
fn of_other_inputs() -> Vec<(String, String, i32)> {
    let rows = [
        ("check FILE", HISTORY.replace("READ", "1"), 0),
        ("check FILE", HISTORY.replace("READ", "2"), 1),
        ("check FILE --budget 1", HISTORY.replace("READ", "1"), 2),
        ("quorum FILE", TABLE.replace("RESULT", "VotePending"), 0),
        ("quorum FILE", TABLE.replace("RESULT", "VoteWon"), 1),
        ("quorum FILE", "# No cases.\n".into(), 2),
        ("models echo --seeds 0..1", String::new(), 0),
        (ECHO_TEST, NODE.replace("ECHO", "body.echo"), 0),
        (ECHO_TEST, NODE.replace("ECHO", "0"), 1),
    ];
    rows.map(|(words, file, code)| (words.to_string(), file, code)).into()
}

/// These claim no verdict. Each of those with `FILE` exits with 0 although the scenario fails.
const PRINTERS: [&str; 14] = [
    "digest FILE",
    "fmt FILE",
    "export FILE --as mermaid",
    "render FILE",
    "embed FILE",
    "design measure FILE",
    "design trace FILE",
    "open",
    "catalogue",
    "reference",
    "causal",
    "mdbook supports",
    "grade",
    "maelstrom serve",
];

/// The exit code, and both outputs.
fn call(words: &str, file: &str) -> (i32, String) {
    let folder = tempfile::tempdir().unwrap();
    let name = match words.split(' ').next() {
        Some("check") => "history.edn",
        Some("maelstrom") => "node.cjs",
        _ => "input.hb",
    };
    fs::write(folder.path().join(name), file).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_happens-before"));
    command.args(words.replace("FILE", name).split(' ')).current_dir(&folder);
    let output = command.output().unwrap();
    let text = String::from_utf8_lossy_owned([output.stdout, output.stderr].concat());
    (output.status.code().unwrap(), text)
}

/// The subcommands under each heading of this page of help, up to its options.
fn listed_in(help: &str) -> Vec<Vec<String>> {
    let sections = help.split("\n\n").skip_while(|it| !it.starts_with("Usage:")).skip(1);
    let lists = sections.take_while(|it| !it.starts_with("Options:"));
    let name = |line: &str| line.strip_prefix("  ")?.split(' ').next().map(String::from);
    let names = |list: &str| list.lines().filter_map(name).filter(|it| it != "help").collect();
    lists.filter(|list| !list.starts_with("Arguments:")).map(names).collect()
}

pub fn help_groups() -> Vec<Vec<String>> {
    listed_in(&call("--help", "").1)
}

fn cases() -> Vec<Case> {
    serde_json::from_str(MATRIX).unwrap()
}

/// What is wrong with a subcommand's answer to a case, if anything.
fn mistake(judge: &Judge, case: &Case) -> Option<String> {
    let (code, output) = call(judge.words, &case.text());
    let is_named = output.to_lowercase().contains(&case.name.to_lowercase());
    let is_right = match ((judge.treats)(case.kind), case.truth) {
        // A test is silent about a goal, which its solutions test.
        (Names, _) if judge.words.starts_with("test") => code == 0,
        (Judges, Truth::True) => code == 0,
        (Judges, Truth::False | Truth::Late) => code == 1,
        (Judges, Truth::Undecided) => code == 2,
        (Names, Truth::True) if case.kind == Check => code == 0,
        (Names, _) => code == 0 && is_named,
        (Declines, _) => code == 2 && is_named,
        (Replaces, _) => code < 3 && is_named,
    };
    let Case { kind, truth, lines, .. } = case;
    let input = lines.join("\n");
    (!is_right).then(|| {
        format!("{}: {kind:?}, {truth:?}: exit {code}\n{input}\n{output:.900}", judge.words)
    })
}

fn assert_no_mistake(is_wanted: fn(&Judge, &Case) -> bool) {
    let mut mistakes = Vec::new();
    for case in cases() {
        let takes =
            |it: &&Judge| if case.is_design { it.takes_designs } else { it.takes_protocols };
        let judges = OF_SCENARIOS.iter().filter(takes).filter(|it| is_wanted(it, &case));
        mistakes.extend(judges.filter_map(|judge| mistake(judge, &case)));
    }
    assert!(mistakes.is_empty(), "{} mistakes:\n\n{}", mistakes.len(), mistakes.join("\n"));
}

#[test]
fn every_subcommand_either_judges_or_prints() {
    let own = OF_SCENARIOS.iter().map(|it| it.words.to_string());
    let others = of_other_inputs().into_iter().map(|it| it.0);
    let known: Vec<String> = own.chain(others).chain(PRINTERS.map(String::from)).collect();
    for name in help_groups().concat() {
        let below = listed_in(&call(&format!("{name} --help"), "").1).concat();
        let paths = below.iter().map(|it| format!("{name} {it}"));
        for path in paths.chain(below.is_empty().then(|| name.clone())) {
            let is_known = known.iter().any(|it| format!("{it} ").starts_with(&format!("{path} ")));
            assert!(is_known, "say here whether `{path}` judges or only prints");
        }
    }
}

#[test]
fn the_matrix_has_every_kind_of_claim_in_every_state() {
    let cases = cases();
    for kind in [Check, Always, Never, Expectation, Goal] {
        for truth in [Truth::True, Truth::False, Truth::Undecided, Truth::Late] {
            // A goal is either reached or not.
            let is_there = cases.iter().any(|it| (it.kind, it.truth) == (kind, truth));
            assert!(is_there || (kind, truth) == (Goal, Truth::Undecided), "{kind:?}, {truth:?}");
        }
    }
}

#[test]
fn no_subcommand_passes_a_claim_of_a_scenario_that_it_has_not_judged_or_named() {
    assert_no_mistake(|_, case| !case.is_design);
}

#[test]
fn nor_does_any_pass_such_a_claim_of_a_design() {
    assert_no_mistake(|judge, case| case.is_design && (judge.treats)(case.kind) != Replaces);
}

#[test]
#[ignore = "long"]
fn a_question_with_runs_of_its_own_judges_each_claim_or_names_it() {
    assert_no_mistake(|judge, case| (judge.treats)(case.kind) == Replaces);
}

#[test]
fn a_history_a_table_a_model_and_a_program_get_the_exit_code_of_their_verdict() {
    for (words, file, expected) in of_other_inputs() {
        let (code, output) = call(&words, &file);
        assert_eq!(code, expected, "{words}\n{file}\n{output}");
    }
}

#[test]
fn a_search_for_one_check_does_not_pass_unless_it_has_judged_that_check() {
    let idle = "protocol raft\nend 1s\n";
    let busy = "protocol raft\nclient c1 every 100ms put x\nend 1s\n";
    for (words, file, expected) in [
        ("explore FILE --seeds 0..2 --check linearizable", busy, 0),
        ("explore FILE --seeds 0..2 --check linearizable", idle, 2),
        ("explore FILE --check linearizable", busy, 3),
        ("explore FILE --check Non-blocking", "protocol commit\nset check-blocking on\n", 3),
    ] {
        let (code, output) = call(words, file);
        assert_eq!(code, expected, "{words}\n{output}");
        let says_success = output.contains("no violation with") || output.contains("clean");
        assert_eq!(says_success, code == 0, "{words}\n{output}");
    }
}

#[test]
fn a_line_with_nothing_to_examine_leaves_a_comparison_and_a_question_about_a_design_open() {
    let idle = "protocol raft\nalways linearizable\nend 1s\n";
    let (code, output) = call("compare FILE --protocols raft", idle);
    assert!(code == 2 && output.contains("unknown: always linearizable"), "{output}");
    let no_sales = "protocol system\npart users users\npart app service\nrequest users buy -> app\n\
                    expect nothing is sold twice\nend 3s\n";
    let (code, output) = call("design why FILE", no_sales);
    assert!(code == 2 && output.starts_with("“Nothing is sold twice” has no verdict."), "{output}");
}

#[test]
fn no_write_counts_as_kept_or_lost_until_the_partition_heals() {
    let cut_off = "protocol primary-backup\nset mode async\nclient c1 at n1\n\
                   at 1s partition n1 c1 | n2 n3\nat 1100ms c1 put x 2\nend 5s\n";
    for (more, lost) in [("", "-"), ("at 3s heal\n", "1")] {
        let (_, output) =
            call("compare FILE --protocols primary-backup", &format!("{cut_off}{more}"));
        let cell = output.lines().find_map(|line| line.strip_prefix("  lost writes"));
        assert_eq!(cell.map(str::trim), Some(lost), "{output}");
    }
}

#[test]
fn a_subcommand_that_only_prints_succeeds_although_the_scenario_fails() {
    let failing = cases().into_iter().find(|it| it.is_design && it.truth == Truth::False).unwrap();
    for words in PRINTERS.into_iter().filter(|it| it.contains("FILE")) {
        let (code, output) = call(words, &failing.text());
        assert_eq!(code, 0, "{words}\n{output}");
    }
}
