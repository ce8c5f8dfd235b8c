//! Runs a program step by step, or in a whole scenario.

use happens_before::run::{Run, VerdictStatus};
use happens_before_maelstrom::{PROTOCOLS, Sandbox, set_sandbox};
use happens_before_sandbox::wasi::Module;
use serde_json::{Value, json};
use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;

pub static RUST: LazyLock<Module> = LazyLock::new(|| load(crate::programs::rust()));

pub fn load(path: &Path) -> Module {
    Module::new(&std::fs::read(path).unwrap()).unwrap()
}

fn sandbox(module: &Module, arguments: &str) -> Rc<dyn Sandbox> {
    module.sandbox(&arguments.split(' ').map(String::from).collect::<Vec<_>>())
}

/// One node without a simulator. Its disk syncs at once.
pub struct Node {
    sandbox: Rc<dyn Sandbox>,
    id: u32,
    now_us: u64,
    pub outputs: Vec<Value>,
}

impl Node {
    /// Boots a node, and lets it run for two seconds.
    pub fn run(module: &Module, arguments: &str, seed: u64) -> Node {
        let sandbox = sandbox(module, arguments);
        let mut node = Node { id: sandbox.create(), sandbox, now_us: 0, outputs: Vec::new() };
        node.step("boot", json!({ "seed": format!("{seed:016x}"), "disk": [] }));
        node.run_until(2_000_000);
        node
    }

    pub fn step(&mut self, name: &str, value: Value) {
        let input = json!({ "monotonicUs": self.now_us, "wallUs": self.now_us + 7, name: value });
        let output = self.sandbox.step(self.id, &input.to_string());
        self.outputs.push(serde_json::from_str(&output).unwrap());
        if self.last()["writes"] != json!([]) {
            self.step("synced", self.all("writes").len().into());
        }
    }

    pub fn run_until(&mut self, end_us: u64) {
        while let Some(us) = self.last()["nextTimerUs"].as_u64().filter(|us| *us <= end_us) {
            assert!(us > self.now_us, "time stands still");
            self.now_us = us;
            self.step("timer", true.into());
        }
    }

    fn last(&self) -> &Value {
        self.outputs.last().unwrap()
    }

    /// The `lines`, `logs` or `writes` of all steps.
    pub fn all(&self, field: &str) -> Vec<&str> {
        let items = self.outputs.iter().flat_map(|output| output[field].as_array().unwrap());
        items.map(|item| item.as_str().unwrap()).collect()
    }

    pub fn error(&self) -> &str {
        self.last()["error"]["message"].as_str().unwrap_or_default()
    }
}

/// Runs a probe, which panics if it finds a fault.
pub fn probe(module: &Module, name: &str) -> Node {
    let node = Node::run(module, &format!("probe {name}"), 1);
    assert_eq!(
        (node.error(), node.all("logs").pop()),
        ("", Some("done")),
        "{:?}",
        node.all("logs")
    );
    node
}

/// Each case is the name of a bad program and a part of the message that stops it.
pub fn assert_stopped(module: &Module, cases: &[(&str, &str)]) {
    for (name, expected) in cases {
        let node = Node::run(module, &format!("bad {name}"), 1);
        assert!(node.error().contains(expected), "{name}: {}", node.error());
        assert!(node.error().chars().count() <= 300, "the message of {name} would be cut");
    }
}

/// The sandbox of a `module` line is shared by all threads, so these tests use the thread's own.
pub fn start(module: &Module, arguments: &str, scenario: &str) -> Run {
    set_sandbox(sandbox(module, arguments));
    Run::among(&format!("{scenario}\n| // The module ignores this.\n"), PROTOCOLS).unwrap()
}

/// Plays a run to its end, and returns its first violation. Without one, every check must hold.
pub fn violation(run: &mut Run) -> Option<String> {
    let verdicts = run.finish();
    let statement = run.violations().first().map(|it| it.statement.clone());
    let holds = verdicts
        .iter()
        .all(|verdict| matches!(verdict.status(), VerdictStatus::Holds | VerdictStatus::NotJudged));
    assert!(holds || statement.is_some(), "{verdicts:#?}");
    statement
}
