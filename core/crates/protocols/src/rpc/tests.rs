//! Six different failures look the same to a client.

mod versions;

use crate::testing::play;
use crate::world::TraceEventKind;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::catalogue::find;
use happens_before::run::Run;

/// Everything a client can observe: the events it handled, what it sent, and when. An operation's
/// index in the history is masked, because only the simulator knows it.
fn seen_by(run: &Run, client: &str) -> Vec<(u64, TraceEventKind, u32, u32)> {
    let index = run.names().iter().position(|name| name == client).expect("a client");
    let own = run.events().iter().filter(|event| event.node.index() == index);
    own.filter(|event| {
        let own = [
            TraceEventKind::Boot,
            TraceEventKind::Send,
            TraceEventKind::Receive,
            TraceEventKind::Timer,
            TraceEventKind::Mark,
            TraceEventKind::Request,
            TraceEventKind::Answer,
            TraceEventKind::GiveUp,
        ];
        own.contains(&event.what)
    })
    .map(|event| {
        let ours = [TraceEventKind::Request, TraceEventKind::Answer, TraceEventKind::GiveUp]
            .contains(&event.what);
        (event.time_us, event.what, if ours { 0 } else { event.a }, event.b)
    })
    .collect()
}

const CLIENTS: [&str; 6] = ["c1", "c2", "c3", "c4", "c5", "c6"];

#[test]
fn six_different_failures_look_the_same_to_the_client() {
    let run = play(find("six-silences").expect("in the catalogue").text);
    let until_gave_up = |client| -> Vec<_> {
        let seen = seen_by(&run, client);
        let end = seen.iter().position(|(_, what, ..)| *what == TraceEventKind::GiveUp);
        seen[..=end.expect("it gives up")].to_vec()
    };
    let first = until_gave_up("c1");
    let kinds: Vec<TraceEventKind> = first.iter().map(|(_, what, ..)| *what).collect();
    let expected = [
        TraceEventKind::Boot,
        TraceEventKind::Request,
        TraceEventKind::Send,
        TraceEventKind::Timer,
        TraceEventKind::Mark,
        TraceEventKind::GiveUp,
    ];
    assert_eq!(kinds, expected);
    for client in CLIENTS {
        assert_eq!(until_gave_up(client), first, "{client}");
    }
    // Yet the outcomes differ: n1 and n3 never executed the request, n5 and n6 executed it before
    // the client gave up, and n2 and n4 afterwards.
    let executed = |server: usize| {
        let marks = run.events().iter().filter(|event| event.what == TraceEventKind::Mark);
        marks.filter(|event| event.node.index() == server).map(|event| event.time_us).next()
    };
    let gave_up_us = first.last().map_or_default(|(time_us, ..)| *time_us);
    assert_eq!([executed(0), executed(2)], [None, None]);
    assert!(executed(4).is_some_and(|at| at < gave_up_us));
    assert!(executed(5).is_some_and(|at| at < gave_up_us));
    assert!(executed(1).is_some_and(|at| at > gave_up_us));
    assert!(executed(3).is_some_and(|at| at > gave_up_us));
}

#[test]
fn retries_and_keys_decide_how_often_a_call_takes_effect() {
    let counters = |name: &str| -> Vec<String> {
        let run = play(find(name).expect("in the catalogue").text);
        let counter = |server: &str| {
            let fields = run.inspect(server).into_iter().flatten();
            fields.filter(|(name, _)| name == "counter").map(|(_, value)| value).collect()
        };
        ["n1", "n2", "n3", "n4", "n5", "n6"].map(counter).to_vec()
    };
    // In the first scenario, n3 never restarts.
    assert_eq!(counters("six-silences"), ["0", "1", "", "1", "1", "1"]);
    assert_eq!(counters("asking-again"), ["1", "2", "1", "2", "2", "2"]);
    assert_eq!(counters("with-a-key"), ["1"; 6]);
}

#[test]
fn a_lost_effect_is_reported_with_the_clients_name() {
    let run = play(
        "protocol rpc with bug answer-before-sync\nnodes 2\nlatency 5ms\ndisk 100ms\n\
         client c1 at n2\nat 100ms c1 add 1\nat 130ms crash n2\nat 200ms restart n2\nend 1s\n",
    );
    let said: Vec<&str> = run.violations().iter().map(|one| one.statement.as_str()).collect();
    assert_eq!(said, ["c1's operation 1 was confirmed, but n2 has lost its effect."]);
}

#[test]
fn an_addition_that_was_answered_but_never_executed_does_not_count_as_holding() {
    let text = "protocol rpc with bug key-without-client\nnodes 1\nset keys on\nclient c1\nclient c2\nat 0s c1 add\nat 500ms c2 add\n";
    let verdict = crate::testing::verdict_on("At least once", text);
    assert_eq!(verdict, "not judged: a client got the reply to another operation");
}
