//! Resolves the process of each record in a Jepsen history. Clients usually have numbers, a nemesis
//! has a name, and some histories have no processes at all.

use super::Kind;
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The limit on pending operations in a history without processes, where each reply is compared
/// with all of them.
const UNNAMED_RUNNING_MAX: usize = 10_000;

/// The process that a record belongs to.
pub enum Who {
    /// A client, with its process number.
    Client(u64),
    /// A process that injects faults, with its name.
    Nemesis(String),
    /// A negative process number, which is invalid.
    Negative,
    /// No record in the history has a process.
    Unnamed,
    /// This record has no valid process, although other records do.
    Missing,
}

/// A pending operation in a history without processes.
struct Running {
    process: u64,
    function: String,
    value: Value,
}

/// The processes of a history.
#[derive(Default)]
pub struct Processes {
    /// The numbers assigned to named clients. A name that only has `info` records is a nemesis.
    names: BTreeMap<String, u64>,
    /// Whether any record names a process.
    named: bool,
    /// The function that each client last invoked.
    asked: BTreeMap<u64, String>,
    /// The next unused process number.
    fresh: u64,
    /// For a history without processes: the pending operations, and the idle process numbers.
    running: Vec<Running>,
    free: BTreeSet<u64>,
}

impl Processes {
    /// Collects the processes. Each item is a record's process and whether its type is not `info`.
    pub fn of<'a>(records: impl Iterator<Item = (Option<&'a Value>, bool)>) -> Processes {
        let mut it = Processes::default();
        let mut names: Vec<&str> = Vec::new();
        for (process, is_active) in records {
            it.named |= process.is_some();
            match process {
                Some(Value::Int(number)) => {
                    it.fresh = it.fresh.max(u64::try_from(*number).map_or_default(|it| it + 1));
                }
                Some(name) if is_active => names.extend(name.word().filter(|it| *it != "nemesis")),
                _ => {}
            }
        }
        for name in names {
            if !it.names.contains_key(name) {
                it.names.insert(name.to_string(), it.fresh);
                it.fresh += 1;
            }
        }
        it
    }

    /// Classifies the process field of a record.
    pub fn who(&self, process: Option<&Value>) -> Who {
        match process {
            Some(Value::Int(number)) => u64::try_from(*number).map_or(Who::Negative, Who::Client),
            Some(Value::Keyword(name) | Value::Text(name) | Value::Symbol(name)) => {
                match self.names.get(name) {
                    Some(&number) => Who::Client(number),
                    None => Who::Nemesis(name.clone()),
                }
            }
            None if !self.named => Who::Unnamed,
            _ => Who::Missing,
        }
    }

    /// The function of a client's record. A completion that omits it inherits it from the
    /// invocation.
    pub fn function(&mut self, process: u64, given: Option<&str>) -> Option<String> {
        if let Some(given) = given
            && self.asked.get(&process).is_none_or(|asked| asked != given)
        {
            self.asked.insert(process, given.to_string());
        }
        self.asked.get(&process).cloned()
    }

    /// Assigns a process to an event in a history without processes. A completion is matched with
    /// the first pending invocation that fits it. If there is none, it gets a process of its own.
    pub fn unnamed(&mut self, kind: Kind, function: &str, value: &Value) -> Result<u64, String> {
        if kind != Kind::Invoke {
            let asked = |it: &Running| it.function == function;
            let index =
                self.running.iter().position(|it| asked(it) && it.value.is_completed_by(value));
            let index = index.or_else(|| self.running.iter().position(asked));
            if let Some(index) = index {
                let process = self.running.remove(index).process;
                if kind != Kind::Info {
                    self.free.insert(process);
                }
                return Ok(process);
            }
        }
        let process = self.free.pop_first().unwrap_or_else(|| {
            self.fresh += 1;
            self.fresh - 1
        });
        if kind == Kind::Invoke {
            let (function, value) = (function.to_string(), value.clone());
            self.running.push(Running { process, function, value });
        }
        if self.running.len() > UNNAMED_RUNNING_MAX {
            return Err(format!(
                "more than {UNNAMED_RUNNING_MAX} operations without a process are running at \
                 once, which is the limit; give each record a process"
            ));
        }
        Ok(process)
    }

    /// A note for the report if processes had to be inferred.
    pub fn assumed(&self) -> Option<String> {
        let words =
            "no process is named, so each reply is matched with the first call that it fits";
        (!self.named && self.fresh > 0).then(|| words.to_string())
    }
}
