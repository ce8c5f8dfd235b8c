//! WASI modules in virtual time: `maelstrom test`, and scenarios that name a module.

use super::{ECHO, Place, assert_has, programs};
use serde_json::Value;
use std::fs;

const BROADCAST: &str = "broadcast -w broadcast --node-count 3 --time-limit 4 --recovery 2 \
                         --latency 10 --nemesis partition --nemesis-interval 1";
const STORE: &str = "lin-kv -w lin-kv --node-count 1 --time-limit 9 --rate 40 --nemesis-interval 2";

impl Place {
    fn with_module() -> Place {
        let place = Place::new();
        place.write("node.wasm", fs::read(programs::rust()).expect("a module"));
        place
    }

    fn write(&self, path: &str, content: impl AsRef<[u8]>) {
        let path = self.0.path().join(path);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        fs::write(path, content).expect("a file");
    }

    #[track_caller]
    fn expect(&self, words: &str, code: i32, parts: &[&str]) -> String {
        let outcome = self.call(words);
        assert_has(&outcome, code, parts);
        outcome.1
    }

    #[track_caller]
    fn simulate(&self, flags: &str, code: i32, parts: &[&str]) -> String {
        self.expect(&format!("maelstrom test --seed 1 --bin node.wasm {flags}"), code, parts)
    }

    fn stored(&self, workload: &str, file: &str) -> String {
        self.read(&format!("{}/{file}", self.results(workload)))
    }
}

/// The rest of the line that contains `words`.
#[track_caller]
fn after<'a>(text: &'a str, words: &str) -> &'a str {
    text.split_once(words).and_then(|(_, rest)| rest.lines().next()).expect(text)
}

#[test]
fn flags_for_the_other_kind_of_node_are_refused() {
    let place = Place::with_module();
    place.simulate(&format!("{BROADCAST} --node-timeout 60"), 3, &["no effect in virtual time"]);
    place.test(&format!("{ECHO} --variations 2"), 3, &["real processes have no varied runs"]);
    place.simulate(&format!("{ECHO} --latency 1 --variations 2"), 3, &["nothing to vary"]);
    place.write("node.js", "require('./node').main();");
    place.expect("maelstrom test --bin node.js word", 3, &["gets no arguments"]);
}

#[test]
fn a_seed_gives_the_same_files_alone_and_at_the_end_of_a_sweep() {
    let files = |flags: &str| {
        let place = Place::with_module();
        place.simulate(&format!("{BROADCAST} {flags}"), 0, &["repeats this run exactly"]);
        ["history.edn", "results.edn", "recording.jsonl", "node-logs/n2.log"]
            .map(|file| place.stored("broadcast", file))
    };
    let alone = files("--seed 4");
    assert_eq!(alone[3], "n2 has started\n");
    assert_eq!(alone, files("--test-count 4"));
    assert_ne!(alone[0], files("--seed 5")[0]);
}

#[test]
fn a_failure_is_shrunk_and_its_replay_fails_until_the_program_is_fixed() {
    let place = Place::with_module();
    let text = place.simulate(&format!("{BROADCAST} -- no-retries"), 1, &["    nodes 2\n"]);
    assert!(text.trim_end().ends_with("┻━┻"), "{text}");
    let shrunk = place.stored("broadcast", "shrunk.hb");
    assert_eq!(shrunk.matches("\nat ").count(), 1, "{shrunk}");
    assert!(shrunk.contains("latency 10ms") && !shrunk.contains("time-limit 4s"), "{shrunk}");

    let replay = after(&text, "Replay it: happens-before ");
    place.expect(replay, 1, &["VIOLATED  Results are valid"]);
    place.write("fixed.hb", shrunk.replace(" \"no-retries\"", ""));
    place.expect("test fixed.hb", 0, &["1 of 1"]);
    let whole = format!("run {}/scenario.hb", place.results("broadcast"));
    place.expect(&whole, 1, &[after(&text, "VIOLATED  Results are valid: ")]);

    let recording = place.stored("broadcast", "shrunk.jsonl");
    assert!(recording.contains("broadcast_ok") && recording.contains("n1 has started"));
    let end: Value = serde_json::from_str(recording.lines().last().unwrap()).unwrap();
    assert!(end["violations"][0]["t"].is_u64(), "{end}");
}

#[test]
fn shrinking_a_missed_target_keeps_the_repair_and_the_times() {
    let place = Place::with_module();
    let flags = "-w echo --node-count 2 --time-limit 6 --nemesis kill --nemesis-interval 1";
    place.simulate(&format!("{flags} --availability total"), 1, &["VIOLATED  Available"]);
    let [whole, shrunk] = ["scenario.hb", "shrunk.hb"].map(|file| place.stored("echo", file));
    assert!(whole.matches(" kill ").count() > 1, "{whole}");
    assert_eq!([" kill ", " restart "].map(|it| shrunk.matches(it).count()), [1, 1], "{shrunk}");
    assert!(shrunk.lines().skip(1).all(|line| whole.contains(line)), "{whole}{shrunk}");
}

#[test]
fn only_a_crash_loses_what_was_not_synced() {
    let place = Place::with_module();
    let flags = |more: &str| format!("{STORE} --test-count 4 --no-shrink {more}");
    let text = place.simulate(&flags("--nemesis crash -- no-fsync"), 1, &["VIOLATED  Results"]);
    assert!(!text.contains("Replay it"), "{text}");
    assert!(after(&text, "VIOLATED  Results").contains(r#"lost writes to "writes.log""#), "{text}");
    assert!(text.contains("Unsynced data   The crash of n0 at "), "{text}");
    place.simulate(&flags("--nemesis kill -- no-fsync"), 0, &["3 tests passed", "Test 4 of 4"]);
    let passed = place.simulate(&flags("--nemesis crash"), 0, &[]);
    assert!(!passed.contains("Unsynced") && !passed.contains("Lost writes"), "{passed}");
    place.test("--nemesis crash", 3, &["needs the simulated disk"]);
}

#[test]
fn the_nemesis_disk_catches_careless_storage_and_passes_careful_storage() {
    let place = Place::with_module();
    let flags = |storage: &str| {
        format!("{STORE} --rate 10 --nemesis disk --test-count 12 --no-shrink -- {storage}")
    };
    for storage in ["", "renames"] {
        place.simulate(&flags(storage), 0, &["11 tests passed"]);
    }
    assert!(place.stored("lin-kv", "history.edn").contains(":f :disk-full"));
    place.simulate(
        &flags("rewrites-in-place"),
        1,
        &["VIOLATED  Results", "it came before the file was synced"],
    );
    place.simulate(&flags("trusts-tail"), 1, &["VIOLATED", "Unsynced data"]);
    place.simulate(
        &flags("removes-first"),
        1,
        &["VIOLATED  Results", "undid the creation, renaming or removal"],
    );
    place.simulate(&flags("ignores-errors"), 1, &["VIOLATED  Results"]);
    place.test("--nemesis disk", 3, &["needs the simulated disk"]);
}

#[test]
fn an_echo_node_need_not_answer_while_a_fault_stops_it() {
    let place = Place::with_module();
    for nemesis in ["kill", "crash", "pause", "disk"] {
        let flags = "-w echo --node-count 1 --time-limit 10 --nemesis-interval 2 --variations 0";
        place.simulate(&format!("{flags} --nemesis {nemesis}"), 0, &["looks good"]);
    }
    let flags = "-w echo --node-count 1 --time-limit 10 --nemesis-interval 2 --no-shrink";
    place.simulate(&format!("{flags} --nemesis disk --availability total"), 1, &["VIOLATED"]);
}

#[test]
fn a_program_may_give_up_when_its_disk_gives_an_error() {
    let place = Place::with_module();
    for (fault, error) in [("full", "No space left"), ("fails", "I/O error")] {
        place.write("a.hb", format!(
            "protocol maelstrom\nmodule \"node.wasm\" \"lin-kv\"\nnodes 1\nset workload lin-kv\nset rate 40\n\
             set time-limit 3s\nat 1s disk n0 {fault} for 500ms\nat 1500ms restart n0\nend 5s\n"
        ));
        place.expect("run a.hb --trace a.jsonl", 0, &["gave up after a disk error"]);
        assert!(place.read("a.jsonl").contains(error), "{fault}");
    }
}

#[test]
fn nodes_that_never_exchange_a_message_do_not_pass() {
    let place = Place::with_module();
    let flags = "lin-kv over-tcp -w lin-kv --node-count 3 --time-limit 5 --rate 30";
    let parts = [
        "NODES NEVER EXCHANGED A MESSAGE",
        "seems to have tried to use the network",
        "has no sockets",
    ];
    assert!(!place.simulate(flags, 2, &parts).contains("looks good"));
    let scenario = format!("{}/scenario.hb", place.results("lin-kv"));
    for command in ["run", "test"] {
        place.expect(
            &format!("{command} {scenario}"),
            2,
            &["The 3 nodes never exchanged a message"],
        );
    }
    assert!(!place.simulate("-w echo --time-limit 1", 0, &["looks good"]).contains("warning"));
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn javascript_without_an_interpreter_takes_a_stage_in_virtual_time() {
    let place = Place::new();
    let store =
        include_str!("../../../docs/course/16-raft-lab/nodes/1-store.js").replace("\r\n", "\n");
    let stage = |name| format!("maelstrom test --challenge {name} --bin node.js");
    place.write("node.js", format!("\u{feff}{}", store.replace('\n', "\r\n")));
    place.expect(
        &stage("raft-1"),
        0,
        &["repeats this run exactly", "You have passed challenge raft-1."],
    );
    let text = place.expect(
        &stage("raft-2"),
        1,
        &["Hint: Check who answers", "holds a copy of your program"],
    );
    assert!(!text.contains("require("), "{text}");
    place.expect(after(&text, "Replay it: happens-before "), 1, &["VIOLATED  Results are valid"]);
    place.write("node.js", format!("// One.\n\nmissing();\n{store}"));
    let text = place.expect(&stage("raft-1"), 1, &["At line 3, n0 stopped"]);
    assert_eq!(text.matches("At line ").count(), text.matches("At line 3,").count(), "{text}");
    place.write("node.js", "\n");
    place.expect(&stage("raft-1"), 3, &["cannot run node.js: it is empty"]);
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_program_that_stops_after_a_restart_does_not_pass() {
    let place = Place::new();
    place.write(
        "node.js",
        "const node = require('./node'), messages = [];
        let isDeaf = false;
        node.on('init', () => {
          isDeaf = node.disk.read().length > 0 && node.nodeId() === 'n0';
          node.disk.append({});
        });
        const on = (type, reply) =>
          node.on(type, (it) => isDeaf || node.reply(it, { type: `${type}_ok`, ...reply(it.body) }));
        node.on('topology', (it) => node.reply(it, { type: 'topology_ok' }));
        on('echo', ({ echo }) => ({ echo }));
        on('broadcast', () => { throw new node.RPCError(11); });
        on('read', () => ({ messages }));
        node.main();",
    );
    let program: String = place.read("node.js").lines().map(|it| format!("| {it}\n")).collect();
    for (workload, words) in [
        ("echo", "no echo request succeeded at n0 from"),
        ("broadcast", "no final read succeeded at n0"),
    ] {
        let lines = "nodes 2\nset time-limit 25s\nat 2s kill n0\nat 3s restart n0\nend 50s\n\
                     goal \"Behave\" nodes follow the protocol";
        place.write(
            "deaf.hb",
            format!("protocol maelstrom\nset workload {workload}\n{lines}\n{program}"),
        );
        let text = place.call("run deaf.hb").1;
        assert!(text.lines().any(|it| it.contains("unknown") && it.contains(words)), "{text}");
        // That check holds, but a goal is not reached while another is in doubt.
        assert!(text.contains("holds  Nodes follow") && text.contains("goal  Behave"), "{text}");
    }
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn frequent_kills_do_not_hide_that_a_program_stops_after_a_restart() {
    let place = Place::new();
    place.write(
        "node.js",
        "const node = require('./node'), isDeaf = node.disk.read().length > 0;
        node.disk.append({});
        node.on('generate', (it) => isDeaf || node.reply(it, { type: 'generate_ok', id: crypto.randomUUID() }));
        node.main();",
    );
    let test = "maelstrom test --bin node.js -w unique-ids --node-count 3 --time-limit 20 --seed 1";
    let kills = "--nemesis kill --nemesis-interval 2 --variations 0";
    place.expect(&format!("{test} {kills}"), 2, &["no generate request succeeded at n0 from"]);
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_varied_run_without_final_reads_does_not_pass() {
    let place = Place::new();
    place.write(
        "node.js",
        "const node = require('./node'), value = [];
        node.on('add', (it) => { value.push(it.body.element); node.reply(it, { type: 'add_ok' }); });
        node.on('read', (it) => value.length > 20 || node.reply(it, { type: 'read_ok', value }));
        node.main();",
    );
    let test = "maelstrom test --bin node.js -w g-set --node-count 1 --time-limit 3 --seed 1";
    place.expect(test, 2, &["1 test passed", "seed 1.1", "no final read succeeded"]);
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_failure_shows_the_same_steps_as_its_recording() {
    let place = Place::new();
    place.write(
        "node.js",
        "const node = require('./node');
        let next = 0;
        node.on('generate', (it) => node.reply(it, { type: 'generate_ok', id: next++ }));
        node.main();",
    );
    let test = "maelstrom test --bin node.js -w unique-ids --node-count 2 --time-limit 2 --seed 1";
    let text =
        place.expect(&format!("{test} --no-shrink"), 1, &["How it happened:", "generate_ok id=0"]);
    let recording = format!("{}/recording.jsonl", place.results("unique-ids"));
    let steps = place.expect(&format!("render {recording} --view steps"), 0, &["Violated: "]);
    let mut rows = steps.lines().take_while(|line| !line.is_empty());
    assert!(rows.clone().count() >= 4 && rows.all(|row| text.contains(row)), "{steps}\n{text}");
    // The test is judged at its end, but the page opens the recording at the wrong answer.
    place.expect(
        &format!("render {recording} --view sequence-words --at 1900ms"),
        0,
        &["Step 1, at"],
    );
    place.expect(&format!("render {recording}"), 0, &["<svg", "generate_ok id=0"]);
    place.expect(
        &format!("render {recording} --view stage"),
        3,
        &["is a recording, so --view must be"],
    );
    place.write("cut.jsonl", &place.read(&recording)[..5_000]);
    place.expect("render cut.jsonl", 3, &["error: cut.jsonl, line "]);
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn reads_do_not_hide_that_writes_have_stopped() {
    let place = Place::new();
    place.write(
        "node.js",
        "const node = require('./node');
        let value = null;
        node.on('read', (it) => node.reply(it, { type: 'read_ok', value: value ?? 0 }));
        node.on('add', (it) => {
          if (value !== null) throw new node.RPCError(11);
          value = it.body.delta;
          node.reply(it, { type: 'add_ok' });
        });
        node.main();",
    );
    let test = "maelstrom test --bin node.js -w g-counter --node-count 1 --time-limit 8 --seed 1";
    place.expect(test, 2, &["unknown  Requests are answered: no add request succeeded from"]);
}

#[test]
fn a_node_that_was_down_for_every_write_is_not_blamed_and_the_sweep_goes_on() {
    let flags = format!("{STORE} --time-limit 6 --rate 10 --nemesis kill --nemesis-interval 1");
    let parts = ["3 tests passed", "Test 3 of 4", "unknown  Requests are answered: no write"];
    Place::with_module().simulate(&format!("{flags} --test-count 4"), 2, &parts);
}

#[test]
fn a_module_has_the_names_and_logs_of_real_processes() {
    let place = Place::with_module();
    let flags =
        "-w unique-ids --nodes a,b --time-limit 2 --log-stderr --log-net-recv -- unique-ids";
    let text = place.simulate(flags, 0, &["b: b has started", "recv a -> c1 {"]);
    assert!(!text.contains("Driver") && !text.contains("scenario.hb"), "{text}");
    assert_eq!(place.stored("unique-ids", "node-logs/a.log"), "a has started\n");
    place.expect(&format!("check {}", place.results("unique-ids")), 0, &[]);
}

#[test]
fn a_bad_program_is_named_with_its_cause() {
    let place = Place::with_module();
    place.simulate("bad panic -w echo --time-limit 1", 1, &["no leader is known", "    nodes 1\n"]);
    let text = place.simulate("bad loop -w echo", 1, &["endless loop"]);
    assert!(!text.contains("Replay it"), "{text}");
    place.simulate("--bin gone.wasm", 3, &["cannot run gone.wasm: there is no such file"]);
    place.write("node.wasm", "#!/bin/sh\n");
    place.simulate("", 3, &["cannot run node.wasm: "]);
}

#[test]
fn a_stage_is_passed_only_with_all_its_seeds() {
    let place = Place::with_module();
    let stage = |name| format!("maelstrom test --bin node.wasm lin-kv --challenge {name}");
    place.expect(&stage("raft-1"), 0, &["You have passed challenge raft-1."]);
    assert!(place.stored("lin-kv", "results.edn").contains(":raft {\"A majority makes progress\""));
    place.expect(&stage("raft-1 --seed 3"), 0, &["seed 3", "only a part of raft-1"]);
    place.expect(&stage("raft-2"), 1, &["protocol raft-lab", "Replay it"]);
}

#[test]
#[ignore = "long"]
fn the_last_stage_repeats_the_varied_runs_of_the_stage_before() {
    let place = Place::new();
    let forward = "node.rpc(this.leader, { ...m.body, forwarded: true }, { timeout: 400 })";
    let retry = format!(
        "{forward}.catch((e) => {{ if (e.code === 0 && this.leader) return {forward}; throw e; }})"
    );
    let raft = include_str!("../../../tests/lab/rafts/tuned.js");
    place.write("node.js", raft.replace(forward, &retry));
    let test = |flags| format!("maelstrom test --bin node.js --no-shrink --challenge {flags}");
    let replay = "--challenge raft-4 --seed 3.1 repeats this run exactly";
    place.expect(&test("raft-5 --seed 3"), 1, &["Varied run 2 of 2", replay, "forwarded"]);
    place.expect(&test("raft-4 --seed 3.1"), 1, &["forwarded"]);
    place.expect(&test("raft-5 --seed 3 --variations 0"), 0, &["only a part of raft-5"]);
}

fn scenario(module: &str) -> String {
    format!(
        "protocol maelstrom\nmodule {module}\nnodes 2\nset workload broadcast\n\
         set time-limit 2s\nat 0s partition n0 | n1\nat 1s drift n0 50000ppm\nend 6s\n"
    )
}

#[test]
fn a_scenario_names_a_module_beside_it() {
    let place = Place::with_module();
    place.write("a/bad.hb", scenario(r#""../node.wasm" "broadcast" "no-retries""#));
    let good = scenario(r#""../node.wasm" "broadcast""#);
    place.write("a/good.hb", format!("\u{feff}{}", good.replace('\n', "\r\n")));
    place.write("page.md", "```happens-before seed=7\n{{#include a/good.hb}}\n```\n");
    place.expect("test a page.md", 1, &["FAILED  a/bad.hb", "ok      a/good.hb", "2 of 3"]);
    place.expect("test a/bad.hb", 1, &["lacks the value"]);
    place.expect("sweep a/good.hb --seeds 0..1 --print --chaos", 0, &["intensity=5 until 2s"]);
    place.expect("sweep a/bad.hb --seeds 0..2 --no-shrink --chaos", 1, &["Results are valid"]);
    place.expect("test a --skip-programs", 2, &["skipped a/bad.hb"]);
    place.expect("fmt a/good.hb", 0, &[&good]);
    place.expect("sweep a/good.hb --seeds 0..4", 0, &["0 runs failed, 0 unknown"]);
    let parts = ["violated: Results are valid", "module \"a/../node.wasm\"", "happens-before open"];
    place.expect("sweep a/bad.hb --seeds 0..2", 1, &parts);
    let explore = |threads| {
        place.expect(&format!("explore a/bad.hb --seeds 0..2 --threads {threads}"), 1, &[])
    };
    let small = explore(1);
    assert!(small.contains("partition") && !small.contains("drift"), "{small}");
    assert_eq!(small, explore(3));
    place.expect("explore a/bad.hb", 2, &["--seeds"]);
    place.expect("embed a/good.hb", 3, &["a page cannot run a module"]);
}

#[test]
fn a_resumed_sweep_forgets_the_results_of_another_build() {
    let place = Place::with_module();
    place.write("a.hb", scenario(r#""node.wasm" "broadcast""#));
    let sweep = "sweep a.hb --seeds 0..2 --resume notes";
    place.expect(sweep, 0, &[]);
    assert!(!place.expect(sweep, 0, &[]).contains("every seed is played"));
    let custom_section = vec![0, 2, 1, b'x'];
    place.write("node.wasm", [fs::read(programs::rust()).unwrap(), custom_section].concat());
    place.expect(sweep, 0, &["every seed is played"]);
}

#[test]
fn an_invalid_module_line_is_reported_with_its_line_number() {
    let place = Place::with_module();
    for (text, parts) in [
        (scenario("\"gone.wasm\""), ["a.hb:2", "no such file"]),
        (scenario("\"a.hb\""), ["a.hb:2", "cannot run a.hb"]),
        (scenario("\".\""), ["a.hb:2", "not a file"]),
        (scenario("node.wasm"), ["a.hb:2", "double quotes"]),
        (scenario("\"\""), ["a.hb:2", "path is empty"]),
        (scenario("\"node.wasm\"\nmodule \"node.wasm\""), ["a.hb:3", "already sets the module"]),
        (scenario("\"node.wasm\"\n| code();"), ["a.hb:2", "program that begins on line 3"]),
        ("protocol raft\nmodule \"node.wasm\"\n".into(), ["a.hb:2", "protocol maelstrom"]),
    ] {
        place.write("a.hb", text);
        place.expect("run a.hb", 3, &parts);
        place.expect("test a.hb", 3, &parts);
    }
}

#[test]
fn varied_runs_follow_a_seed_and_have_numbers_of_their_own() {
    let place = Place::with_module();
    place.simulate(BROADCAST, 0, &["3 varied runs passed.", "seed 1\n"]);
    let alone = place.simulate(&format!("{BROADCAST} --variations 0"), 0, &[]);
    assert!(!alone.contains("varied"), "{alone}");

    let varied = |flags: &str| {
        let place = Place::with_module();
        place.simulate(&format!("{BROADCAST} {flags}"), 0, &["--seed 1.2 repeats this run"]);
        place.stored("broadcast", "scenario.hb")
    };
    let scenario = varied("--seed 1.2");
    assert_eq!(scenario, varied("--seed 1.2 --variations 7"));
    let actions = scenario.lines().filter_map(|it| it.strip_prefix("at ")?.split(' ').nth(1));
    let actions: Vec<&str> = actions.collect();
    // The flags have set the latency, and ask only for partitions.
    let is_allowed = |word: &&str| ["partition", "cut", "heal"].contains(word);
    assert!(!actions.is_empty() && actions.iter().all(is_allowed), "{scenario}");

    place.expect("maelstrom test --bin node.wasm --seed 1.x", 3, &["such as 18.3"]);
    place.expect("maelstrom test --bin node --seed 1.2", 3, &["only a program in virtual time"]);
}
