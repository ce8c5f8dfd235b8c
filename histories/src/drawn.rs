//! Differential tests on random histories of a small, occasionally buggy server, written in each
//! format. The verdict and the position of the first unexplained return are compared with a naive
//! implementation of Lowe's just-in-time search (2017).

use crate::fuzz::{Case, Draws};
use crate::test_seeds::random_seeds;
use crate::{Options, check};
use std::collections::BTreeSet;

const CLIENTS: usize = 5;
const KEYS: usize = 3;

#[derive(Clone, Copy, PartialEq)]
enum Grammar {
    Console,
    KeyValue,
    Edn,
    Json,
}

impl Grammar {
    const ALL: [Grammar; 4] = [Grammar::Console, Grammar::KeyValue, Grammar::Edn, Grammar::Json];

    /// Whether the object is a key-value store of appendable strings, rather than one numeric
    /// register.
    fn has_keys(self) -> bool {
        self == Grammar::KeyValue
    }

    fn initial_value(self) -> &'static str {
        if self.has_keys() { "" } else { "nil" }
    }

    /// Draws a random call: its function and argument.
    fn call(self, draws: &mut Draws) -> (&'static str, String) {
        let (old, new) = (draws.below(4), draws.below(4));
        match (draws.below(4), self.has_keys()) {
            (0 | 1, false) => ("read", "nil".into()),
            (2, false) => ("write", new.to_string()),
            (_, false) => ("cas", format!("[{old} {new}]")),
            (0 | 1, true) => ("get", String::new()),
            (2, true) if old == 0 => ("put", format!("{new};")),
            (_, true) => ("append", format!("{new};")),
        }
    }

    /// Formats an event as a line or record. Returns `None` if the format cannot express it.
    fn line(self, event: &Event) -> Option<String> {
        let Event { process, key, kind, function, value } = event;
        let end = *kind == "ok" || *kind == "invoke";
        Some(match self {
            Grammar::Console => {
                let value =
                    if end || *kind == "fail" && *function == "cas" { value } else { ":timed-out" };
                format!("INFO  jepsen.util - {process}\t:{kind}\t:{function}\t{value}")
            }
            Grammar::KeyValue => {
                let none = *kind == "invoke" && *function == "get";
                let value = if none { "nil".into() } else { format!("\"{value}\"") };
                end.then(|| {
                    format!(
                        "{{:process {process}, :type :{kind}, :f :{function}, :key \"{key}\", \
                         :value {value}}}"
                    )
                })?
            }
            Grammar::Edn => {
                format!("{{:process {process}, :type :{kind}, :f :{function}, :value {value}}}")
            }
            Grammar::Json => {
                let value = value.replace("nil", "null").replace(' ', ",");
                format!(
                    "{{\"process\":{process},\"type\":\"{kind}\",\"f\":\"{function}\",\
                     \"value\":{value}}}"
                )
            }
        })
    }

    fn text(self, events: &[Event]) -> String {
        let lines: Vec<String> = events.iter().filter_map(|event| self.line(event)).collect();
        match self {
            Grammar::Json => format!("[{}]", lines.join(",")),
            _ => lines.join("\n"),
        }
    }

    /// The position that a report gives for event `at`: a 1-based line or a 0-based record index.
    fn position(self, at: usize) -> u64 {
        // The JSON is written on a single line, so reports use record indexes.
        let from = if matches!(self, Grammar::Json) { 0 } else { 1 };
        (at + from) as u64
    }
}

struct Event {
    process: usize,
    key: usize,
    kind: &'static str,
    function: &'static str,
    value: String,
}

/// The state after a call, or `None` if the call cannot take effect in `state`.
fn after(function: &str, value: &str, state: &str) -> Option<String> {
    match function {
        "write" | "put" => Some(value.into()),
        "append" => Some(format!("{state}{value}")),
        "cas" => {
            let (old, new) = value.trim_matches(['[', ']']).split_once(' ')?;
            (old == state).then(|| new.into())
        }
        _ => Some(state.into()),
    }
}

/// Generates the history of a server that loses a write or serves a stale read about one time in
/// `wrong`.
fn history(draws: &mut Draws, grammar: Grammar, wrong: usize) -> Vec<Event> {
    let mut past = vec![vec![grammar.initial_value().to_string()]; KEYS];
    let mut processes: Vec<usize> = (0..CLIENTS).collect();
    let mut running: [Option<(Event, bool)>; CLIENTS] = [const { None }; CLIENTS];
    let mut events = Vec::new();
    for _ in 0..30 + draws.below(300) {
        let client = draws.below(CLIENTS);
        let process = processes[client];
        let Some((mut event, done)) = running[client].take() else {
            let key = if grammar.has_keys() { draws.below(KEYS) } else { 0 };
            let (function, value) = grammar.call(draws);
            events.push(Event { process, key, kind: "invoke", function, value: value.clone() });
            running[client] = Some((Event { process, key, kind: "ok", function, value }, false));
            continue;
        };
        if done {
            // After an indeterminate call, the client continues as a new process, as in Jepsen.
            processes[client] += if event.kind == "info" { CLIENTS } else { 0 };
            events.push(event);
            continue;
        }
        let reads = matches!(event.function, "read" | "get");
        let (past, is_lost) = (&mut past[event.key], !grammar.has_keys() && draws.below(25) == 0);
        let state = past[past.len() - 1].clone();
        let next = after(event.function, &event.value, &state);
        event.kind = match (is_lost, reads) {
            (true, true) => "fail",
            (true, false) => "info",
            _ if next.is_none() => "fail",
            _ => "ok",
        };
        if reads && !is_lost {
            let back = if draws.below(wrong) == 0 { draws.below(past.len().min(4)) } else { 0 };
            event.value = past[past.len() - 1 - back].clone();
        }
        let is_forgotten = is_lost && draws.below(2) == 0 || draws.below(2 * wrong) == 0;
        past.extend(next.filter(|_| !reads && !is_forgotten));
        running[client] = Some((event, true));
    }
    events
}

/// The index of the first return that no order of this key's calls can explain.
fn first_unexplained(events: &[Event], key: usize, grammar: Grammar) -> Option<usize> {
    let ends = |at: usize| {
        let of = |event: &Event| event.process == events[at].process;
        (at + 1..events.len()).find(|&end| of(&events[end]))
    };
    let apply = |call: usize, state: &str| {
        let Event { function, value, .. } = &events[call];
        let end = ends(call).map(|end| &events[end]).filter(|end| end.kind != "info");
        match (*function, end) {
            ("read" | "get", end) => {
                end.filter(|end| end.kind == "ok" && end.value == state).map(|_| state.into())
            }
            // A failed compare-and-set must have seen a different value.
            ("cas", Some(end)) if end.kind == "fail" => {
                after(function, value, state).is_none().then(|| state.into())
            }
            _ => after(function, value, state),
        }
    };
    // A failed call had no effect. In a console log, though, a failed cas did compare the value.
    let happened = |call: usize| {
        let failed = ends(call).is_some_and(|end| events[end].kind == "fail");
        !failed || grammar == Grammar::Console && events[call].function == "cas"
    };
    let mut pending = BTreeSet::new();
    let mut known =
        BTreeSet::from([(grammar.initial_value().to_string(), BTreeSet::<usize>::new())]);
    for at in (0..events.len()).filter(|&at| events[at].key == key) {
        if events[at].kind == "invoke" {
            pending.extend(happened(at).then_some(at));
            continue;
        }
        let call = pending.iter().copied().find(|&call| ends(call) == Some(at));
        let Some(call) = call.filter(|_| events[at].kind != "info") else { continue };
        // Apply the pending calls in every possible order until this call has taken effect.
        let mut open: Vec<_> = known.iter().cloned().collect();
        let mut explained = BTreeSet::new();
        while let Some((state, mut applied)) = open.pop() {
            if applied.remove(&call) {
                explained.insert((state, applied));
                continue;
            }
            for &other in pending.difference(&applied) {
                let mut applied = applied.clone();
                applied.insert(other);
                let next = apply(other, &state).map(|state| (state, applied));
                open.extend(next.filter(|next| known.insert(next.clone())));
            }
        }
        if explained.is_empty() {
            return Some(at);
        }
        pending.remove(&call);
        known = explained;
    }
    None
}

#[test]
#[ignore = "long"]
fn verdicts_agree_with_a_naive_just_in_time_search() {
    const SEED: u64 = 4;
    println!("seed {SEED}");
    let mut violated = 0;
    for case in random_seeds(0..400) {
        let _case = Case(case);
        let mut draws = Draws::new(SEED, case);
        let grammar = Grammar::ALL[case as usize % 4];
        let wrong = [1_000_000, 30, 8][draws.below(3)];
        let events = history(&mut draws, grammar, wrong);
        let first = (0..KEYS).filter_map(|key| first_unexplained(&events, key, grammar)).min();
        let report = check(&grammar.text(&events), &Options::default()).unwrap();
        let verdict = if first.is_some() { "violated" } else { "ok" };
        let position = first.map(|at| grammar.position(at));
        assert_eq!((report.verdict, report.first_unexplained), (verdict, position));
        violated += u64::from(first.is_some());
    }
    assert!((100..300).contains(&violated), "{violated} of 400 are violated");
}
