//! Nodes with quirks that Maelstrom accepts, and wrong nodes that are easy to overlook.

use super::fake::{Fake, run, sandbox};
use super::{scenario, violations};
use crate::test_seeds::random_seeds;
use crate::{Command, Live, Nemesis, Options, Workload, history, summary};
use happens_before::run::VerdictStatus;
use serde_json::{Value, json};

/// What a node prints if a word of its program changes how it handles this message.
pub fn quirk(fake: &mut Fake, message: &Value) -> Option<Vec<String>> {
    let (src, me, body) = (&message["src"], &message["dest"], &message["body"]);
    let reply = |mut reply: Value| {
        reply["in_reply_to"] = body["msg_id"].clone();
        vec![json!({ "src": me, "dest": src, "body": reply }).to_string()]
    };
    let send = |body: Value| vec![json!({ "src": me, "dest": src, "body": body }).to_string()];
    let asks_for = |offset: i64| {
        body["offsets"].as_object().is_some_and(|all| all.values().any(|it| *it == offset))
    };
    let is_even = fake.lines_read.is_multiple_of(2);
    // The tests' final polls begin after 3 s.
    let is_final = fake.now_us >= 3_000_000;
    Some(match body["type"].as_str()? {
        _ if fake.has("greets") => [send(json!({ "type": "hi" })), fake.answer(message)].concat(),
        "echo" if fake.has("unlinked") => send(json!({ "type": "echo_ok", "echo": body["echo"] })),
        "echo" if fake.has("codeless") && is_even => reply(json!({ "type": "error" })),
        "echo" if fake.has("crashes") => {
            reply(json!({ "type": "error", "code": 13, "text": "KeyError: x" }))
        }
        "echo" if fake.has("miscounts") => {
            send(json!({ "type": "echo_ok", "echo": "", "in_reply_to": 1_000 }))
        }
        "echo" if fake.has("deaf") => Vec::new(),
        "init" if fake.has("unswapped") => {
            vec![json!({ "src": src, "dest": me, "body": { "type": "init_ok" } }).to_string()]
        }
        "txn" | "read" if fake.has("zeroes") => {
            let line = fake.answer(message).remove(0).replace("null", "0");
            vec![line.replace(r#""messages":[]"#, r#""value":0"#)]
        }
        "generate" if fake.has("huge") => {
            let id = format!("1000000000000000000000000000000{}", fake.lines_read);
            vec![reply(json!({ "type": "generate_ok", "id": "ID" }))[0].replace("\"ID\"", &id)]
        }
        "read" if fake.has("repeats") => {
            let line: Value = serde_json::from_str(&fake.answer(message)[0]).ok()?;
            let values = line["body"]["messages"].as_array()?;
            let twice: Vec<&Value> = values.iter().chain(values).collect();
            reply(json!({ "type": "read_ok", "messages": twice }))
        }
        "txn" if fake.has("parrot") => reply(json!({ "type": "txn_ok", "txn": body["txn"] })),
        "cas" if fake.has("refuses") => reply(json!({ "type": "error", "code": 22 })),
        "read" | "write" | "cas" if fake.has("go") => {
            let mut request = body.clone();
            request["in_reply_to"] = 0.into();
            request.as_object_mut()?.retain(|name, value| name != "key" || *value != 0);
            vec![json!({ "src": src, "dest": "lin-kv", "body": request }).to_string()]
        }
        "list_committed_offsets" if fake.has("negative") => {
            let none = |key: &Value| Some((key.as_str()?.to_string(), json!(-1)));
            let offsets = Value::Object(body["keys"].as_array()?.iter().filter_map(none).collect());
            reply(json!({ "type": "list_committed_offsets_ok", "offsets": offsets }))
        }
        "poll" if asks_for(-1) => vec!["panic: slice bounds out of range".to_string()],
        "poll" if fake.has("lazy") && is_even => reply(json!({ "type": "poll_ok", "msgs": {} })),
        "poll" if fake.has("lagging") && fake.now_us < 8_000_000 => {
            reply(json!({ "type": "poll_ok", "msgs": {} }))
        }
        "poll" if fake.has("strict") && !fake.has_logs(&body["offsets"]) => {
            reply(json!({ "type": "error", "code": 20 }))
        }
        "poll" if fake.has("busy") && is_even => reply(json!({ "type": "error", "code": 11 })),
        "poll" if fake.has("tired") && is_final => reply(json!({ "type": "error", "code": 13 })),
        _ => return None,
    })
}

#[test]
fn quirks_that_maelstrom_accepts_pass() {
    sandbox();
    for (workload, program) in [
        ("broadcast", "greets"),
        ("echo", "codeless"),
        ("unique-ids", "huge"),
        ("lin-kv", "go"),
        ("kafka", "negative"),
        ("kafka", "lazy"),
        ("kafka", "busy"),
        ("kafka", "lagging"),
        ("kafka", "strict"),
    ] {
        let mut run = run(&scenario(workload, 1, "", program));
        assert_eq!(violations(&mut run), [""; 0], "{program}");
        let figures = summary(run.world()).expect("figures");
        assert_eq!(figures.operations.unknown > 0, program == "codeless", "{program}");
        assert!(!history(run.world()).expect("a history").contains(r#""fail","f":"write""#));
    }
}

#[test]
fn wrong_nodes_fail() {
    sandbox();
    for (workload, program, expected) in [
        ("echo", "unlinked", "without a msg_id in “in_reply_to”"),
        ("broadcast", "repeats", "Maelstrom overlooks repeated values"),
        ("lin-kv", "refuses proxy", "No cas request succeeded"),
        ("lin-kv", "refuses proxy", "Maelstrom overlooks a wrong refusal"),
    ] {
        let rate = if workload == "lin-kv" { "rate 200" } else { "rate 10" };
        let text = scenario(workload, 1, "latency 1ms", program).replace("rate 50", rate);
        let found = violations(&mut run(&text));
        assert!(found.iter().any(|it| it.contains(expected)), "{program}: {found:?}");
    }
    let echo = Options { workload: Workload::Echo, time_limit_us: 2_000_000, ..Options::DEFAULT };
    let found = violations(&mut run(&(echo.scenario() + "| codeless\n")));
    assert!(found[0].starts_with("Only "), "{found:?}");
}

#[test]
fn the_final_polls_include_the_keys_of_a_scenario() {
    sandbox();
    let text = scenario("kafka", 1, "at 1s c1 send orders 7", "-").replace("rate 50", "rate 0");
    assert_eq!(violations(&mut run(&text)), [""; 0]);
}

#[test]
fn kafka_is_unknown_without_final_polls() {
    sandbox();
    let mut run = run(&scenario("kafka", 1, "", "tired"));
    assert!(run.finish()[1].is_undecided());
    assert!(crate::report(run.world()).is_some(), "the clients have finished");
    assert!(summary(run.world()).expect("figures").operations.unknown < 60);
}

#[test]
fn transactions_that_read_nothing_are_unknown() {
    sandbox();
    let text =
        |program| scenario("txn-rw-register", 1, "set consistency read-uncommitted", program);
    assert!(run(&text("parrot")).finish()[1].is_undecided());
    assert_eq!(run(&text("-")).finish()[1].status(), VerdictStatus::Holds);
}

#[test]
fn a_short_test_has_a_partition_that_spares_clients_and_services() {
    sandbox();
    let nemeses = &[Nemesis::Partition];
    for seed in random_seeds(1..6) {
        let options =
            Options { seed, nemeses, rate: 20, time_limit_us: 2_000_000, ..Options::DEFAULT };
        let text = options.scenario() + "| proxy\n";
        assert!(text.contains(" heal\n"), "seed {seed}");
        let mut run = run(&text);
        assert_eq!(violations(&mut run), [""; 0], "seed {seed}");
        assert_eq!(summary(run.world()).expect("figures").operations.unknown, 0, "seed {seed}");
    }
}

#[test]
fn a_slow_starter_gets_its_topology_before_any_gossip() {
    let options = Options { workload: Workload::Broadcast, nodes: 2, rate: 0, ..Options::DEFAULT };
    let mut live = Live::new(&options.scenario(), &[]).expect("a valid scenario");
    let lines = [
        (0, "c0", json!({ "type": "init_ok", "in_reply_to": 1 })),
        (0, "c0", json!({ "type": "topology_ok", "in_reply_to": 2 })),
        (0, "n1", json!({ "type": "gossip" })),
        (1, "c0", json!({ "type": "init_ok", "in_reply_to": 1 })),
        (1, "c0", json!({ "type": "topology_ok", "in_reply_to": 2 })),
    ];
    for (time_ms, (node, dest, body)) in (1..).zip(lines) {
        let line = json!({ "src": format!("n{node}"), "dest": dest, "body": body });
        live.printed(node, &line.to_string(), time_ms * 1_000);
    }
    let kind = |command| match command {
        Command::Input(1, line) => {
            Some(serde_json::from_str::<Value>(&line).ok()?["body"]["type"].clone())
        }
        _ => None,
    };
    let kinds: Vec<Value> = live.commands().into_iter().filter_map(kind).collect();
    assert_eq!(kinds, ["init", "topology", "gossip"]);
}
