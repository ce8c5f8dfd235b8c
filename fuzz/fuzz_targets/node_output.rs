//! Whatever a user's nodes print or report, their run ends with verdicts and can be drawn.
//!
//! The input's first line names the workload, or `raft-lab`. The other lines are the nodes' output.
#![no_main]

use happens_before::export::{Still, still};
use happens_before::run::Run;
use happens_before_fuzz::json;
use happens_before_maelstrom::{PROTOCOLS, Sandbox, history, set_sandbox};
use libfuzzer_sys::{fuzz_mutator, fuzz_target};
use serde_json::{Value, json};
use std::cell::Cell;
use std::hint::black_box;
use std::rc::Rc;

/// Nodes that answer each request with the next of these lines, in a cycle.
struct Script {
    lines: Vec<String>,
    next: Cell<usize>,
    instances: Cell<u32>,
}

impl Script {
    /// What a node prints and logs. A body is sent as a reply, and a Raft state is reported.
    fn answer(&self, request: &Value) -> (Vec<String>, Vec<String>) {
        let reply = |mut body: Value| {
            body["in_reply_to"] = request["body"]["msg_id"].clone();
            json!({ "src": request["dest"], "dest": request["src"], "body": body }).to_string()
        };
        let kind = request["body"]["type"].as_str().unwrap_or_default();
        if matches!(kind, "init" | "topology") {
            return (vec![reply(json!({ "type": format!("{kind}_ok") }))], Vec::new());
        }
        let line = &self.lines[self.next.replace(self.next.get() + 1) % self.lines.len()];
        match serde_json::from_str::<Value>(line) {
            Ok(state) if state.get("role").is_some() => {
                (Vec::new(), vec![format!("raft-state {line}")])
            }
            Ok(mut body) if body.is_object() && body.get("dest").is_none() => {
                if body.get("type").is_none() {
                    body["type"] = format!("{kind}_ok").into();
                }
                (vec![reply(body)], Vec::new())
            }
            _ => (vec![line.clone()], vec![line.clone()]),
        }
    }
}

impl Sandbox for Script {
    fn version(&self) -> String {
        "script".to_string()
    }

    fn create(&self) -> u32 {
        self.instances.replace(self.instances.get() + 1) + 1
    }

    fn step(&self, _: u32, input: &str) -> String {
        let input: Value = serde_json::from_str(input).expect("an input is JSON");
        // A node may have sent another what this parser refuses, such as a number out of range.
        let request = input["line"].as_str().and_then(|line| serde_json::from_str(line).ok());
        // Nodes that always answered each other would spend the time on a message loop.
        let is_from_node =
            |request: &Value| request["src"].as_str().is_some_and(|src| src.starts_with('n'));
        let request = request.filter(|request| !is_from_node(request));
        let (lines, logs) = request.map(|request| self.answer(&request)).unwrap_or_default();
        json!({ "lines": lines, "logs": logs, "work": 1 }).to_string()
    }

    fn free(&self, _: u32) {}
}

fuzz_target!(|text: &str| {
    let mut lines = text.lines().map(String::from);
    let header = match lines.next().and_then(|line| serde_json::from_str::<String>(&line).ok()) {
        Some(name) if name == "raft-lab" => "protocol raft-lab\nend 3s".to_string(),
        Some(name) if name.chars().all(|it| it.is_ascii_lowercase() || it == '-') => format!(
            "protocol maelstrom\nnodes 2\nset workload {name}\nset rate 12\nset time-limit 1s\n\
             set recovery 100ms\nset timeout 200ms\nend 20s"
        ),
        _ => return,
    };
    let lines: Vec<String> = lines.collect();
    if lines.is_empty() {
        return;
    }
    set_sandbox(Rc::new(Script { lines, next: Cell::new(0), instances: Cell::new(0) }));
    if let Ok(mut run) = Run::among(&format!("{header}\n| script\n"), PROTOCOLS) {
        assert!(!run.finish().is_empty());
        black_box((history(run.world()), still(&run, &Still::default())));
    }
});

fuzz_mutator!(|data: &mut [u8], size: usize, max_size: usize, seed: u32| {
    json::mutate_input(data, size, max_size, seed)
});
