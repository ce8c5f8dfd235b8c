//! A node written in Rust, and a sandbox that runs it. The words of its program switch on bugs.

use crate::{PROTOCOLS, Sandbox, set_sandbox};
use happens_before::run::Run;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Serves every workload from its own memory, so it is correct only as a single node. It forwards
/// broadcasts once, and with `proxy` it forwards everything else to lin-kv.
#[derive(Default)]
pub struct Fake {
    pub program: String,
    name: String,
    peers: Vec<String>,
    values: Vec<Value>,
    keys: BTreeMap<String, Value>,
    /// How many lines it has read.
    pub lines_read: u64,
    /// In a sandbox, its clock.
    pub now_us: u64,
}

impl Fake {
    pub fn has(&self, word: &str) -> bool {
        self.program.split_whitespace().any(|it| it == word)
    }

    /// Whether each of these keys has been sent a message.
    pub fn has_logs(&self, offsets: &Value) -> bool {
        offsets.as_object().is_some_and(|all| all.keys().all(|key| self.keys.contains_key(key)))
    }

    /// The lines that it prints in answer to one.
    pub fn handle(&mut self, line: &str) -> Vec<String> {
        self.lines_read += 1;
        let message: Value = serde_json::from_str(line).expect("JSON");
        super::compatibility::quirk(self, &message).unwrap_or_else(|| self.answer(&message))
    }

    /// The same without its quirks.
    pub fn answer(&mut self, message: &Value) -> Vec<String> {
        let (src, body) = (&message["src"], &message["body"]);
        let kind = body["type"].as_str().expect("a type");
        let print = |src: &Value, dest: Value, body: &Value| {
            json!({ "src": src, "dest": dest, "body": body }).to_string()
        };
        if kind == "init" {
            self.name = body["node_id"].as_str().expect("a name").to_string();
            self.peers = serde_json::from_value(body["node_ids"].clone()).expect("names");
            self.peers.retain(|peer| *peer != self.name);
        }
        let me = json!(self.name);
        let mut lines = Vec::new();
        match kind {
            _ if self.has("mute") => return lines,
            "init" | "topology" => {}
            _ if self.has("proxy") => return vec![print(src, json!("lin-kv"), body)],
            _ if self.has("sequential") => return vec![print(src, json!("seq-kv"), body)],
            _ if self.has("stale") => return vec![print(src, json!("lww-kv"), body)],
            _ if self.has("chatty") => return vec!["hello".to_string()],
            _ if self.has("astray") => return vec![print(&me, json!("n9"), body)],
            "gossip" => self.values.push(body["message"].clone()),
            "broadcast" => {
                let gossip = json!({ "type": "gossip", "message": body["message"] });
                lines.extend(self.peers.iter().map(|peer| print(&me, json!(peer), &gossip)));
            }
            _ => {}
        }
        if kind != "gossip" {
            let mut reply = json!({ "type": format!("{kind}_ok"), "in_reply_to": body["msg_id"] });
            if let Some((name, value)) = self.serve(kind, body).filter(|_| !self.has("terse")) {
                reply[name] = value;
            }
            let dest = if self.has("misdirects") { json!("c0") } else { src.clone() };
            lines.push(print(&me, dest, &reply));
        }
        lines
    }

    fn serve(&mut self, kind: &str, body: &Value) -> Option<(&'static str, Value)> {
        let is_wrong = self.has("wrong");
        Some(match kind {
            "echo" => ("echo", if is_wrong { json!("what?") } else { body["echo"].clone() }),
            "generate" => {
                self.values.push(Value::Null);
                ("id", json!([if is_wrong { "" } else { &self.name }, self.values.len()]))
            }
            "broadcast" | "add" => {
                let value = ["message", "element", "delta"].iter().find_map(|it| body.get(it));
                self.values.push(value?.clone());
                return None;
            }
            "read" if self.has("counter") => {
                ("value", self.values.iter().filter_map(Value::as_i64).sum::<i64>().into())
            }
            "read" => (if self.has("set") { "value" } else { "messages" }, json!(self.values)),
            "send" => {
                let log = self.keys.entry(body["key"].as_str()?.into()).or_insert(json!([]));
                let offset = log.as_array()?.len();
                log.as_array_mut()?.push(json!([offset, body["msg"]]));
                ("offset", offset.into())
            }
            "poll" => {
                let batch = |(key, from): (&String, &Value)| {
                    let log = self.keys.get(key)?.as_array()?.iter();
                    let skipped = from.as_u64()? as usize + usize::from(is_wrong);
                    Some((key.clone(), log.skip(skipped).take(3).cloned().collect::<Value>()))
                };
                (
                    "msgs",
                    Value::Object(body["offsets"].as_object()?.iter().filter_map(batch).collect()),
                )
            }
            "list_committed_offsets" => ("offsets", Value::Null),
            "txn" => ("txn", body["txn"].as_array()?.iter().map(|it| self.step(it)).collect()),
            _ => return None,
        })
    }

    fn step(&mut self, step: &Value) -> Value {
        let value = self.keys.entry(step[1].to_string()).or_default();
        match (step[0].as_str(), value) {
            (Some("r"), value) => return json!(["r", step[1], value]),
            (Some("w"), value) => *value = step[2].clone(),
            (_, Value::Array(list)) => list.push(step[2].clone()),
            (_, value) => *value = json!([step[2]]),
        }
        step.clone()
    }
}

#[derive(Default)]
pub struct FakeSandbox {
    pub instances: RefCell<BTreeMap<u32, Fake>>,
    pub steps: Cell<u32>,
    created: Cell<u32>,
}

impl Sandbox for FakeSandbox {
    fn version(&self) -> String {
        "fake".to_string()
    }

    fn create(&self) -> u32 {
        self.created.set(self.created.get() + 1);
        self.instances.borrow_mut().insert(self.created.get(), Fake::default());
        self.created.get()
    }

    fn step(&self, instance: u32, input: &str) -> String {
        self.steps.set(self.steps.get() + 1);
        let input: Value = serde_json::from_str(input).expect("JSON");
        let mut instances = self.instances.borrow_mut();
        let fake = instances.get_mut(&instance).expect("a live instance");
        if let Some(source) = input["boot"]["source"].as_str() {
            fake.program = source.to_string();
        }
        fake.now_us = input["monotonicUs"].as_u64().expect("a time");
        let lines = input["line"].as_str().map(|line| fake.handle(line)).unwrap_or_default();
        let count = fake.values.len();
        let mut output = json!({
            "lines": lines,
            "logs": [format!("<b>{count}</b> values")],
            "show": [["values", count.to_string()]],
            "work": if fake.has("heavy") { 12_000_000 } else { 1 },
        });
        if fake.has("unfinished") {
            output["unfinished"] = "{}".into();
        }
        if fake.has("throw") && count == 2 {
            output["error"] = json!({ "message": "TypeError: oops", "line": 2 });
        }
        output.to_string()
    }

    fn free(&self, instance: u32) {
        self.instances.borrow_mut().remove(&instance);
    }
}

/// Gives this thread a new sandbox.
pub fn sandbox() -> Rc<FakeSandbox> {
    let sandbox = Rc::new(FakeSandbox::default());
    set_sandbox(sandbox.clone());
    sandbox
}

pub fn run(text: &str) -> Run {
    Run::among(text, PROTOCOLS).unwrap_or_else(|wrong| panic!("{wrong:?} in\n{text}"))
}
