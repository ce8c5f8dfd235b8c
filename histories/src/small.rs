//! Compares the checker with a brute-force search over all orders, on small random histories of the
//! objects that `drawn` does not cover. The server sometimes loses a write or serves a stale read.

use crate::fuzz::{Case, Draws};
use crate::test_seeds::random_seeds;
use crate::{Consistency, Model, Options, check};

const KEYS: usize = 2;

/// The contents of a queue, stack, set or lock, or all values ever written to each register.
type State = [Vec<usize>; KEYS];

/// The steps of an operation, as function, key and value. Only a transaction has several.
type Asked = Vec<(&'static str, usize, usize)>;

struct Operation {
    asked: Asked,
    answer: String,
    /// The index of the call among all events. `returned` is the index of the return.
    called: usize,
    returned: Option<usize>,
}

fn is_transaction(model: Model) -> bool {
    matches!(model, Model::MultiRegister | Model::RwRegister)
}

fn ask(model: Model, draws: &mut Draws, fresh: usize) -> Asked {
    let functions: &[&str] = match model {
        Model::Queue => &["enqueue", "dequeue"],
        Model::Stack => &["push", "pop"],
        Model::Set => &["add", "remove", "contains", "read"],
        Model::Mutex => &["acquire", "release"],
        Model::MultiRegister => &["read", "write"],
        _ => &["r", "w"],
    };
    // Elle's registers never hold the same value twice.
    let again = model != Model::RwRegister && draws.below(3) == 0;
    let value = if again { draws.below(4) } else { fresh };
    let (first, count) = match is_transaction(model) {
        true => (draws.below(KEYS), 1 + draws.below(KEYS)),
        false => (0, 1),
    };
    let turns = first..first + count;
    turns.map(|key| (functions[draws.below(functions.len())], key % KEYS, value)).collect()
}

/// Applies an operation and returns the new state and the result, or `None` if it cannot run.
fn apply(model: Model, asked: &Asked, state: &State) -> Option<(State, String)> {
    let shown = |value: Option<usize>| value.map_or_else(|| "nil".to_string(), |it| it.to_string());
    let mut after = state.clone();
    if is_transaction(model) {
        let mut one = |&(function, key, value): &(&str, usize, usize)| {
            let held = &mut after[key];
            held.extend(function.starts_with('w').then_some(value));
            format!("[:{function} {key} {}]", shown(held.last().copied()))
        };
        let answers: Vec<String> = asked.iter().map(&mut one).collect();
        return Some((after, format!("[{}]", answers.join(" "))));
    }
    let (function, key, value) = asked[0];
    let held = &mut after[key];
    let index = held.iter().position(|it| *it == value);
    let answer = match (function, index) {
        ("acquire", _) if !held.is_empty() => return None,
        ("release", _) if held.is_empty() => return None,
        ("contains", index) => index.is_some().to_string(),
        ("read", _) => {
            held.sort_unstable();
            format!("#{{{}}}", held.iter().map(usize::to_string).collect::<Vec<_>>().join(" "))
        }
        ("dequeue", _) => shown((!held.is_empty()).then(|| held.remove(0))),
        ("pop", _) => shown(held.pop()),
        ("acquire", _) => {
            held.push(0);
            shown(None)
        }
        ("release", _) => {
            held.clear();
            shown(None)
        }
        ("remove", Some(index)) => shown(Some(held.remove(index))),
        ("remove", None) | ("add", Some(_)) => shown(Some(value)),
        _ => {
            held.push(value);
            shown(Some(value))
        }
    };
    Some((after, answer))
}

/// Generates a history of three clients. Returns its EDN text and its operations.
fn history(model: Model, draws: &mut Draws, wrong: usize) -> (String, Vec<Operation>) {
    let mut states: Vec<State> = vec![State::default()];
    let mut operations: Vec<Operation> = Vec::new();
    // Each client's current operation, and whether it has taken effect.
    let mut running: [Option<(usize, bool)>; 3] = [None; 3];
    let mut text = String::new();
    let mut events = 0;
    for _ in 0..10 + draws.below(15) {
        let client = draws.below(running.len());
        let Some((index, done)) = running[client] else {
            let asked = ask(model, draws, 10 + operations.len());
            let words = match (is_transaction(model), asked[0]) {
                (true, _) => {
                    let part = |&(function, key, value): &(&str, usize, usize)| {
                        let writes = function.starts_with('w');
                        let value = if writes { value.to_string() } else { "nil".to_string() };
                        format!("[:{function} {key} {value}]")
                    };
                    format!("[{}]", asked.iter().map(part).collect::<Vec<_>>().join(" "))
                }
                (false, ("enqueue" | "push" | "add" | "remove" | "contains", _, value)) => {
                    value.to_string()
                }
                _ => "nil".to_string(),
            };
            text += &line(model, operations.len(), "invoke", asked[0].0, &words);
            running[client] = Some((operations.len(), false));
            operations.push(Operation { asked, answer: words, called: events, returned: None });
            events += 1;
            continue;
        };
        let operation = &mut operations[index];
        if done {
            operation.returned = Some(events);
            text += &line(model, index, "ok", operation.asked[0].0, &operation.answer);
            running[client] = None;
            events += 1;
            continue;
        }
        let back = if draws.below(wrong) == 0 { draws.below(states.len().min(3)) } else { 0 };
        let seen = &states[states.len() - 1 - back];
        let Some((_, answer)) = apply(model, &operation.asked, seen) else { continue };
        let next = apply(model, &operation.asked, &states[states.len() - 1]);
        states.extend(next.filter(|_| draws.below(2 * wrong) != 0).map(|(after, _)| after));
        operation.answer = answer;
        // Some operations never get a reply.
        running[client] = if draws.below(10) == 0 { None } else { Some((index, true)) };
    }
    (text, operations)
}

/// Formats an event. Each operation has its own process, because a process cannot continue after an
/// operation that never returned.
fn line(model: Model, process: usize, kind: &str, function: &str, value: &str) -> String {
    let function = if is_transaction(model) { "txn" } else { function };
    format!("{{:process {process}, :type :{kind}, :f :{function}, :value {value}}}\n")
}

/// Whether some order of the remaining operations explains all their results.
fn explained(model: Model, left: &[&Operation], state: &State) -> bool {
    left.iter().all(|it| it.returned.is_none())
        || (0..left.len()).any(|next| {
            let mut others = left.to_vec();
            let it = others.remove(next);
            let is_late = |other: &&Operation| other.returned.is_some_and(|end| end < it.called);
            !others.iter().any(is_late)
                && apply(model, &it.asked, state).is_some_and(|(after, answer)| {
                    (it.returned.is_none() || answer == it.answer)
                        && explained(model, &others, &after)
                })
        })
}

#[test]
fn small_histories_agree_with_a_brute_force_search() {
    let (mut violated, mut passed) = (0, 0);
    let models = [
        Model::Queue,
        Model::Stack,
        Model::Set,
        Model::Mutex,
        Model::MultiRegister,
        Model::RwRegister,
    ];
    for case in random_seeds(0..3_000) {
        let _case = Case(case);
        let mut draws = Draws::new(5, case);
        let model = models[case as usize % models.len()];
        let wrong = [1_000_000, 3, 2][draws.below(3)];
        let (text, operations) = history(model, &mut draws, wrong);
        let consistency = (model == Model::Set).then_some(Consistency::Linearizable);
        let options = Options { model: Some(model), consistency, ..Options::default() };
        let report = check(&text, &options).unwrap_or_else(|wrong| panic!("{wrong}: {text}"));
        let all: Vec<&Operation> = operations.iter().collect();
        let is_fine = explained(model, &all, &State::default());
        // Only a result that could have been wrong makes a history pass.
        let has_result = operations.iter().any(|it| it.returned.is_some());
        let expected = match (is_fine, has_result && !report.nothing_to_check) {
            (false, _) => "violated",
            (true, true) => "ok",
            (true, false) => "unknown",
        };
        assert_eq!(report.verdict, expected, "{model:?} {is_fine}: {}\n{text}", report.reason);
        violated += usize::from(!is_fine);
        passed += usize::from(expected == "ok");
    }
    assert!(passed > violated, "{passed} pass");
    // About one history in ten is violated.
    assert!((200..2_000).contains(&violated), "{violated}");
}
