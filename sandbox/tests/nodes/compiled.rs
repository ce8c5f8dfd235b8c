//! Compiled code gives the interpreter's output in every step, including the work that it counts.
//! These tests need the feature `jit` and Go, so only `npm run test:all -- jit` runs them.

use crate::programs;
use crate::support::Node;
use happens_before::run::Run;
use happens_before_maelstrom::lab::{self, STAGES, Stage};
use happens_before_maelstrom::{Nemesis, Options, PROTOCOLS, Sandbox, Workload, set_sandbox};
use happens_before_sandbox::Execution::{self, Compiled, Interpreted, Tiered};
use happens_before_sandbox::javascript::sandbox_with;
use happens_before_sandbox::wasi::Module;
use serde_json::{Value, json};
use std::assert_matches;
use std::cell::Cell;
use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;
use std::time::Duration;

const RAFT_IN_JAVASCRIPT: &str = include_str!("../../../maelstrom/lab/raft.js");

static RUST: LazyLock<[Module; 2]> = LazyLock::new(|| both(programs::rust()));
static GO: LazyLock<[Module; 2]> = LazyLock::new(|| both(programs::go()));

fn load(path: &Path, execution: Execution) -> Module {
    Module::with_execution(&std::fs::read(path).unwrap(), execution).unwrap()
}

fn both(path: &Path) -> [Module; 2] {
    [Interpreted, Compiled].map(|execution| load(path, execution))
}

/// Takes every step in two sandboxes, which must agree, and counts the steps.
struct Twins([Rc<dyn Sandbox>; 2], Cell<u64>);

impl Sandbox for Twins {
    fn version(&self) -> String {
        assert_eq!(self.0[0].version(), self.0[1].version());
        self.0[0].version()
    }

    fn create(&self) -> u32 {
        let [one, other] = self.0.each_ref().map(|it| it.create());
        assert_eq!(one, other);
        one
    }

    fn step(&self, id: u32, input: &str) -> String {
        let [one, other] = self.0.each_ref().map(|it| it.step(id, input));
        self.1.update(|steps| steps + 1);
        assert!(one == other, "after {input:.300}\n{one:.2000}\n{other:.2000}");
        one
    }

    fn free(&self, id: u32) {
        self.0.iter().for_each(|it| it.free(id));
    }

    fn has_files(&self) -> bool {
        self.0[0].has_files()
    }
}

/// Plays a scenario in both sandboxes at once, and then in the second alone. Returns its steps.
fn assert_same_run(
    sandboxes: impl Fn() -> [Rc<dyn Sandbox>; 2],
    scenario: &str,
    program: &str,
) -> u64 {
    let code: String = program.lines().flat_map(|line| ["| ", line, "\n"]).collect();
    let play = |sandbox: Rc<dyn Sandbox>| {
        set_sandbox(sandbox);
        let mut run = Run::among(&format!("{scenario}\n{code}"), PROTOCOLS).unwrap();
        let verdicts = format!("{:?}", run.finish());
        assert!(run.event_count() > 100, "{verdicts}");
        (run.digest(), verdicts)
    };
    let ([_, compiled], twins) = (sandboxes(), Rc::new(Twins(sandboxes(), Cell::new(0))));
    assert_eq!(play(twins.clone()), play(compiled));
    twins.1.get()
}

fn assert_same_module_run(modules: &[Module; 2], arguments: &str, scenario: &str) {
    let arguments = Vec::from_iter(arguments.split(' ').map(String::from));
    let sandboxes = || modules.each_ref().map(|it| it.sandbox(&arguments));
    let before = modules[1].compiled_steps();
    let steps = assert_same_run(sandboxes, scenario, "// The module ignores this.");
    // Another test may be using the module too.
    assert!(modules[1].compiled_steps() - before >= 2 * steps, "{arguments:?} was interpreted");
}

/// Returns the number of steps.
fn assert_same_steps(modules: &[Module; 2], kind: &str, names: &str) -> u64 {
    let mut steps = 0;
    for name in names.split_whitespace() {
        let [one, other] = modules.each_ref().map(|it| Node::run(it, &format!("{kind} {name}"), 1));
        let differing = one.outputs.iter().zip(&other.outputs).find(|(one, other)| one != other);
        assert_eq!(differing, None, "{name}");
        assert_eq!(one.outputs.len(), other.outputs.len(), "{name}");
        assert_eq!(one.error().is_empty(), kind == "probe", "{name}: {}", one.error());
        steps += one.outputs.len() as u64;
    }
    steps
}

#[test]
fn rust_programs_see_and_count_the_same_also_unoptimised() {
    for modules in [&both(programs::rust()), &both(programs::unoptimised_rust())] {
        let names = "world nans imports waits pieces errors files folders";
        let steps = assert_same_steps(modules, "probe", names);
        assert_eq!(modules.each_ref().map(Module::compiled_steps), [0, steps]);
    }
}

#[test]
fn bad_rust_programs_end_the_same_way() {
    let names = "loop read-loop clock-loop yield-loop zero-sleep-loop short-sleep-loop write-loop \
                 memory stack disk files output long-line log utf-8 panic thread trap exit return";
    assert_same_steps(&RUST, "bad", names);
}

#[test]
fn go_programs_see_and_count_the_same_and_end_the_same_way() {
    assert_same_steps(&GO, "probe", "files waits order");
    assert_same_steps(&GO, "bad", "loop signal memory stack panic deadlock exit");
}

#[test]
fn runs_with_crashes_and_disk_faults_are_the_same() {
    let nemeses = &[Nemesis::Partition];
    let options = Options { nodes: 3, time_limit_us: 10_000_000, nemeses, ..Options::DEFAULT };
    let broadcast = Options { workload: Workload::Broadcast, ..options }.scenario();
    assert_same_module_run(&RUST, "broadcast", &broadcast);
    assert_same_module_run(&GO, "broadcast", &broadcast);
    assert_same_module_run(&GO, "raft rewrite", &(options.scenario() + &options.disk_faults()));
    let last = Stage::named("raft-5").unwrap();
    assert_same_module_run(&GO, "", &last.scenario(1));
    assert_same_module_run(&GO, "raft no-fsync", &last.scenario(2));
}

#[test]
fn a_node_that_began_in_the_interpreter_goes_on_as_compiled_code() {
    let modules = [Interpreted, Tiered].map(|it| load(programs::rust(), it));
    let mut nodes = modules.each_ref().map(|it| Node::run(it, "probe busy-poll", 1));
    let mut end_us = 2_000_000;
    while modules[1].compiled_steps() == 0 {
        assert!(end_us < 5_000_000, "the compiler has not finished");
        std::thread::sleep(Duration::from_millis(100));
        end_us += 1_000;
        nodes.iter_mut().for_each(|it| it.run_until(end_us));
    }
    for node in &mut nodes {
        node.step("line", "at last".into());
        node.run_until(end_us + 1_000);
        assert_eq!(node.all("lines"), ["at last"]);
    }
    assert_eq!(nodes[0].outputs, nodes[1].outputs);
}

fn javascript(executions: [Execution; 2]) -> impl Fn() -> [Rc<dyn Sandbox>; 2] {
    let first = executions.map(|it| sandbox_with(it).unwrap());
    move || first.each_ref().map(|it| it.another().unwrap())
}

#[test]
fn a_raft_in_javascript_plays_each_stage_the_same() {
    // The nodes of the first stages move from the interpreter while they run.
    for executions in [[Interpreted, Compiled], [Interpreted, Tiered]] {
        let sandboxes = javascript(executions);
        for stage in STAGES {
            assert_same_run(&sandboxes, &stage.scenario(1), RAFT_IN_JAVASCRIPT);
        }
    }
    set_sandbox(sandbox_with(Compiled).unwrap());
    let code: String = RAFT_IN_JAVASCRIPT.lines().flat_map(|line| ["| ", line, "\n"]).collect();
    let mut run = Run::among(&format!("{}\n{code}", STAGES[0].scenario(1)), PROTOCOLS).unwrap();
    assert_matches!(lab::judge(&mut run), lab::Verdict::Passed);
}

#[test]
fn javascript_reaches_its_limits_at_the_same_point() {
    let twins = Twins(javascript([Interpreted, Compiled])(), Cell::new(0));
    let boot = |source: &str| {
        let input = json!({ "boot": { "source": source, "seed": "0000000000000001", "disk": [] } });
        serde_json::from_str::<Value>(&twins.step(twins.create(), &input.to_string())).unwrap()
    };
    let nest = "let it = []; for (let i = 0; i < 1e5; i++) it = [it];";
    for (source, words) in [
        ("for (let i = 0; ; i++) if (i % 1e5 === 0) console.error(i);", "endless loop"),
        ("/(a+)+$/.test('a'.repeat(60) + 'b')", "endless loop"),
        ("(function f(n) { console.error(n); f(n + 1); })(0)", "recursion"),
        ("(function f() { [1].map(f); })()", "recursion"),
        ("const p = new Proxy({}, { get: (_, key) => p[key] }); p.x", "recursion"),
        (&format!("{nest} JSON.stringify(it)"), "recursion"),
        ("JSON.parse('['.repeat(1e5))", "recursion"),
        ("eval('('.repeat(1e5))", "recursion"),
        ("new RegExp('(?:'.repeat(1e5))", "recursion"),
        (
            "for (const all = []; ; console.error(all.length)) all.push(new Uint8Array(4e6));",
            "memory",
        ),
    ] {
        let output = boot(source);
        assert!(
            output["error"]["message"].as_str().unwrap().contains(words),
            "{source}: {output:.300}"
        );
    }
    let nans =
        "const zero = Number('0'), bytes = (it) => new Uint8Array(new Float64Array([it]).buffer);
        for (const it of [zero / zero, -(zero / zero), Math.sqrt(zero - 1), 1 / zero - 1 / zero])
            console.error(bytes(it).join());";
    assert_eq!(boot(nans)["logs"].as_array().unwrap().len(), 4);
}
