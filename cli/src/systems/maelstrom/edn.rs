//! A test's history in EDN, as Maelstrom writes it.

use super::faults::{Action, Fault};
use happens_before::world::World;
use happens_before_maelstrom::edn::{self, string};
use happens_before_maelstrom::{Operation, OperationError, operation_errors, operations};
use std::collections::BTreeSet;

/// An operation of a client or of the nemesis. Its fields are EDN.
pub struct Line {
    time_ns: u64,
    process: String,
    kind: &'static str,
    function: String,
    value: String,
    error: Option<String>,
    /// Further entries, each after a comma.
    rest: String,
}

impl Line {
    /// Formats the operation's line for `history.edn` and for `history.txt`.
    pub fn texts(&self, index: usize) -> [String; 2] {
        let Line { time_ns, process, kind, function, value, error, rest } = self;
        let error_after = |label| error.as_ref().map_or_default(|it| format!("{label}{it}"));
        [
            format!(
                "{{:index {index}, :time {time_ns}, :type :{kind}, :process {process}, \
                 :f :{function}, :value {value}{}{rest}}}",
                error_after(", :error ")
            ),
            format!("{process}\t:{kind}\t:{function}\t{value}{}", error_after("\t")),
        ]
    }
}

/// The operations of the clients and of the nemesis up to this time, in order.
pub fn history(world: &World, faults: &[Fault], end_us: u64) -> impl Iterator<Item = Line> {
    let mut clients = operations(world).zip(operation_errors(world)).map(of_client).peekable();
    let mut nemesis =
        faults.iter().filter(move |it| it.at_us <= end_us).flat_map(of_nemesis).peekable();
    std::iter::from_fn(move || {
        let next_ns = clients.peek().map_or(u64::MAX, |line| line.time_ns);
        nemesis.next_if(|line| line.time_ns <= next_ns).or_else(|| clients.next())
    })
}

fn of_client((operation, error): (Operation, Option<&OperationError>)) -> Line {
    let Operation { time_ns, process, kind, function, is_final, .. } = operation;
    let value = edn::value_of(&operation);
    let mut rest = String::from(if is_final { ", :final? true" } else { "" });
    let error = error.map(|error| match error {
        OperationError::Reply { code, text } => {
            rest.extend(code.map(|code| format!(", :error-code {code}")));
            format!("[:{} {}]", error.name(), text.as_deref().map_or("nil".to_string(), string))
        }
        _ => format!(":{}", error.name()),
    });
    Line {
        time_ns,
        process: process.to_string(),
        kind,
        function: function.to_string(),
        value,
        error,
        rest,
    }
}

/// As in Jepsen, one line says what the nemesis was asked to do, and the next what it did.
fn of_nemesis(Fault { at_us, action }: &Fault) -> [Line; 2] {
    let strings = |names: &mut dyn Iterator<Item = &String>| {
        names.map(|name| string(name)).collect::<Vec<_>>().join(" ")
    };
    let isolated = || {
        let entry = |(node, others): (String, BTreeSet<String>)| {
            format!("{} #{{{}}}", string(&node), strings(&mut others.iter()))
        };
        format!(
            "[:isolated {{{}}}]",
            action.grudge().into_iter().map(entry).collect::<Vec<_>>().join(", ")
        )
    };
    let (function, values) = match action {
        Action::Partition { sides: [few, many] } => {
            let shape = match few.len() {
                1 => ":one",
                size if size + 1 >= many.len() => ":majority",
                _ => ":minority-third",
            };
            ("start-partition", [shape.to_string(), isolated()])
        }
        Action::Ring(_) => ("start-partition", [":majorities-ring".to_string(), isolated()]),
        Action::Heal => ("stop-partition", ["nil", ":network-healed"].map(String::from)),
        Action::Nodes(verb, nodes) => {
            let nodes = format!("[{}]", strings(&mut nodes.iter()));
            (if verb == "restart" { "start" } else { verb.as_str() }, [nodes.clone(), nodes])
        }
    };
    values.map(|value| Line {
        time_ns: at_us * 1_000,
        process: ":nemesis".to_string(),
        kind: "info",
        function: function.to_string(),
        value,
        error: None,
        rest: String::new(),
    })
}
