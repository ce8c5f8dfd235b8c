//! The services that nodes can use: three key-value stores and a timestamp oracle.

use crate::message::{Body, Fields, value};
use crate::process::Cx;
use happens_before::process::NodeId;
use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// How many states of seq-kv a request may see, the newest included.
const STATES: usize = 32;
const LWW_REPLICAS: usize = 3;

/// A JSON value as the node wrote it.
type Text = Rc<str>;
/// The type of a reply and its further fields.
type Reply = (&'static str, String);
/// How a service prints a JSON value in an error.
type Print = fn(&str) -> String;

#[derive(Clone)]
pub enum Service {
    Linearizable(BTreeMap<Text, Text>),
    Sequential(Sequential),
    /// The number of writes, and for each key each replica's value with its timestamp.
    LastWriteWins(u64, BTreeMap<Text, [Option<(u64, Text)>; LWW_REPLICAS]>),
    Oracle(u64),
}

#[derive(Clone, Default)]
pub struct Sequential {
    values: BTreeMap<Text, Text>,
    /// The number of changes so far.
    version: u64,
    /// The latest changes, newest first: the key and what it held before.
    undo: VecDeque<(Text, Option<Text>)>,
    /// The version that each caller saw last.
    seen: BTreeMap<NodeId, u64>,
    /// The caller of the latest request, if that was answered from a value that had been replaced.
    pub misled: Option<NodeId>,
}

impl Service {
    /// The service at this place of the declaration.
    pub fn new(place: u16) -> Service {
        match place {
            0 => Service::Linearizable(BTreeMap::new()),
            1 => Service::Sequential(Sequential::default()),
            2 => Service::LastWriteWins(0, BTreeMap::new()),
            _ => Service::Oracle(0),
        }
    }

    /// Whether a message is a reply, which must not be answered: that could start an endless
    /// exchange of errors. A request from Go may have 0 in `in_reply_to`.
    pub fn ignores(body: &Body) -> bool {
        let is_request = matches!(body.kind.as_str(), "read" | "write" | "cas" | "ts");
        !is_request && (body.is_reply || body.kind == "error")
    }

    pub fn answer(&mut self, caller: NodeId, request: &Body, cx: &mut Cx) -> Rc<Body> {
        let fields = request.fields();
        let (kind, mut rest) = self.handle(caller, &request.kind, &fields, cx);
        if let Some(id) = fields.get("msg_id") {
            rest += &format!(r#","in_reply_to":{id}"#);
        }
        Body::new(kind, &rest)
    }

    fn handle(&mut self, caller: NodeId, kind: &str, fields: &Fields, cx: &mut Cx) -> Reply {
        let operation = match (&mut *self, kind) {
            (Service::Oracle(next), "ts") => {
                *next += 1;
                return ("ts_ok", format!(r#","ts":{}"#, *next - 1));
            }
            (Service::Oracle(_), _) => Err(error(10, "this service only supports ts")),
            _ => Operation::parse(kind, fields),
        };
        let (key, operation) = match operation {
            Ok(parsed) => parsed,
            Err(reply) => return reply,
        };
        match self {
            Service::Linearizable(values) => {
                let (reply, written) = operation.apply(values.get(&key), as_clojure);
                values.extend(written.map(|value| (key, value)));
                reply
            }
            Service::Sequential(store) => store.apply(caller, key, &operation, cx),
            Service::LastWriteWins(clock, keys) => {
                let [from, to, at] =
                    [(); 3].map(|()| cx.random(0, LWW_REPLICAS as u64 - 1) as usize);
                let replicas = keys.entry(key).or_default();
                replicas[to] = replicas[to].clone().max(replicas[from].clone());
                let (reply, written) =
                    operation.apply(replicas[at].as_ref().map(|it| &it.1), as_plain_text);
                if let Some(value) = written {
                    *clock += 1;
                    replicas[at] = Some((*clock, value));
                }
                reply
            }
            Service::Oracle(_) => unreachable!("the oracle has answered"),
        }
    }

    /// How many keys it has, or how many timestamps it has issued.
    pub fn size(&self) -> (usize, &'static str) {
        match self {
            Service::Linearizable(values) => (values.len(), "keys"),
            Service::Sequential(store) => (store.values.len(), "keys"),
            Service::LastWriteWins(_, keys) => (keys.len(), "keys"),
            Service::Oracle(next) => (*next as usize, "timestamps"),
        }
    }

    /// Its keys with their newest values.
    pub fn entries(&self) -> Box<dyn Iterator<Item = (&Text, &Text)> + '_> {
        match self {
            Service::Linearizable(values) => Box::new(values.iter()),
            Service::Sequential(store) => Box::new(store.values.iter()),
            Service::LastWriteWins(_, keys) => Box::new(
                keys.iter().filter_map(|(key, all)| Some((key, &all.iter().flatten().max()?.1))),
            ),
            Service::Oracle(_) => Box::new(std::iter::empty()),
        }
    }
}

impl Sequential {
    /// Tries the operation on a state that the caller may still see. If it changes nothing there,
    /// that is the answer. Otherwise it runs on the newest state.
    fn apply(&mut self, caller: NodeId, key: Text, operation: &Operation, cx: &mut Cx) -> Reply {
        let oldest = self.version - self.undo.len() as u64;
        let seen = self.seen.entry(caller).or_default();
        *seen = cx.random(oldest.max(*seen), self.version);
        let later = self.undo.iter().take((self.version - *seen) as usize);
        let undone = later.rev().find(|(changed, _)| *changed == key);
        let old = undone.map_or(self.values.get(&key), |(_, before)| before.as_ref());
        let (reply, written) = operation.apply(old, as_clojure);
        self.misled = None;
        if written.is_none_or(|new| old.is_some_and(|old| is_same(old, &new))) {
            self.misled = (old != self.values.get(&key)).then_some(caller);
            return reply;
        }
        let (reply, written) = operation.apply(self.values.get(&key), as_clojure);
        if let Some(value) = written {
            self.undo.push_front((key.clone(), self.values.insert(key, value)));
            self.undo.truncate(STATES - 1);
            self.version += 1;
        }
        *seen = self.version;
        reply
    }
}

enum Operation {
    Read,
    Write(Text),
    Cas { from: Text, to: Text, creates: bool },
}

impl Operation {
    /// The key and the operation, or the error to reply with.
    fn parse(kind: &str, fields: &Fields) -> Result<(Text, Operation), Reply> {
        // Go can leave out a field that is nil, 0 or empty. Maelstrom reads it as null.
        let text = |name: &str| Text::from(fields.get(name).map_or("null", |it| it.get()));
        let operation = match kind {
            "read" => Operation::Read,
            "write" => Operation::Write(text("value")),
            "cas" => {
                let creates = value(fields, "create_if_not_exists") == Some(Value::Bool(true));
                Operation::Cas { from: text("from"), to: text("to"), creates }
            }
            _ => return Err(error(10, "this service only supports read, write and cas")),
        };
        let key = value(fields, "key").map_or_else(|| text("key"), |key| key.to_string().into());
        Ok((key, operation))
    }

    /// The reply, and the value to store.
    fn apply(&self, current: Option<&Text>, print_from: Print) -> (Reply, Option<Text>) {
        let stored = |kind, value: &Text| ((kind, String::new()), Some(value.clone()));
        match (self, current) {
            (Operation::Write(value), _) => stored("write_ok", value),
            (Operation::Read, Some(value)) => (("read_ok", format!(r#","value":{value}"#)), None),
            (Operation::Cas { to, creates: true, .. }, None) => stored("cas_ok", to),
            (_, None) => (error(20, "key does not exist"), None),
            (Operation::Cas { from, to, .. }, Some(it)) if is_same(from, it) => {
                stored("cas_ok", to)
            }
            (Operation::Cas { from, .. }, Some(value)) => {
                (error(22, &mismatch(value, from, print_from)), None)
            }
        }
    }
}

/// Maelstrom's text for a failed `cas`. Published programs read the current value from it.
fn mismatch(current: &str, from: &str, print_from: Print) -> String {
    format!("current value {} is not {}", as_clojure(current), print_from(from))
}

/// A JSON value as Clojure's `str` prints it: a string has no quotes, and nil is nothing.
fn as_plain_text(json: &str) -> String {
    match serde_json::from_str(json) {
        Ok(Value::String(text)) => text,
        Ok(Value::Null) => String::new(),
        _ => as_clojure(json),
    }
}

/// A JSON value as Clojure's `pr-str` prints it.
fn as_clojure(json: &str) -> String {
    fn print(value: &Value) -> String {
        match value {
            Value::Null => "nil".to_string(),
            Value::Array(items) => {
                format!("[{}]", items.iter().map(print).collect::<Vec<_>>().join(" "))
            }
            Value::Object(fields) => {
                let fields =
                    fields.iter().map(|(key, value)| format!("{} {}", json!(key), print(value)));
                format!("{{{}}}", fields.collect::<Vec<_>>().join(", "))
            }
            other => other.to_string(),
        }
    }
    serde_json::from_str(json).map_or_else(|_| json.to_string(), |value| print(&value))
}

fn is_same(one: &str, other: &str) -> bool {
    let parse = |text| serde_json::from_str::<Value>(text).ok();
    one == other || parse(one).is_some_and(|one| Some(one) == parse(other))
}

fn error(code: u32, text: &str) -> Reply {
    ("error", format!(r#","code":{code},"text":{}"#, json!(text)))
}

#[cfg(test)]
mod tests {
    use super::{as_clojure, as_plain_text, mismatch};

    /// In Maelstrom's service.clj, `PersistentKV` prints both values with `pr-str`, and `LWWKV` prints
    /// the second with `str`. Only the keys of a message's body become keywords.
    #[test]
    fn a_failed_cas_has_the_text_of_maelstrom() {
        let object = r#"{"a":[1,null],"b":"c"}"#;
        for (current, from, usual, of_lww_kv) in [
            ("3", "0", "3 is not 0", "3 is not 0"),
            (r#""a""#, r#""b""#, r#""a" is not "b""#, r#""a" is not b"#),
            (r#"{"n":1}"#, "null", r#"{"n" 1} is not nil"#, r#"{"n" 1} is not "#),
            (
                "null",
                object,
                r#"nil is not {"a" [1 nil], "b" "c"}"#,
                r#"nil is not {"a" [1 nil], "b" "c"}"#,
            ),
        ] {
            assert_eq!(mismatch(current, from, as_clojure), format!("current value {usual}"));
            assert_eq!(
                mismatch(current, from, as_plain_text),
                format!("current value {of_lww_kv}")
            );
        }
    }
}
