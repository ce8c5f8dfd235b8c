//! The cost of the lock recipe, and sessions and watches across failures of the ensemble.

use crate::kit::*;
use crate::testing::{field, play, violated};
use alloc::format;
use happens_before::run::Run;

const HEADER: &str = "protocol registry\nlatency 20ms\n";

fn count(run: &Run, event: &str) -> usize {
    let name = |it: &TraceEvent| run.declaration().events[usize::from(it.sub)].name;
    run.events().iter().filter(|it| it.what == TraceEventKind::Mark && name(it) == event).count()
}

#[test]
fn ten_contenders_need_9_notifications_or_45_as_a_herd() {
    for (bug, notifications) in [("", 9), (" with bug all-watch-one", 45)] {
        let mut text = format!(
            "protocol registry{bug}\nlatency 20ms\nset workers 0\nset session-timeout 20s\nend 6s\n"
        );
        for client in 1..=10 {
            text += &format!("client c{client}\nat 600ms c{client} acquire x\n");
        }
        let run = play(&text);
        assert_eq!((count(&run, "acquire"), count(&run, "notify")), (10, notifications));
    }
}

/// The leader c1 after the whole ensemble has been down from 1 s until this time.
fn after_outage(until_ms: u64) -> Run {
    play(&format!(
        "{HEADER}set session-timeout 6s\nclient c1\nat 600ms c1 elect x\nat 1s crash all\n\
         at {until_ms}ms restart all\nend 17s"
    ))
}

#[test]
fn a_session_keeps_its_znode_when_the_ensemble_is_down_for_longer_than_its_timeout() {
    let run = after_outage(7_200);
    assert_eq!((count(&run, "leader"), count(&run, "expire")), (2, 0));
    assert_eq!([field(&run, "c1", "holds"), field(&run, "n1", "znodes")], ["yes", "3"]);
}

#[test]
fn a_client_gives_up_its_session_after_four_thirds_of_the_timeout() {
    let run = after_outage(9_000);
    assert_eq!((count(&run, "expired"), count(&run, "expire")), (3, 3));
    assert_eq!([field(&run, "c1", "holds"), field(&run, "n1", "znodes")], ["no", "2"]);
}

#[test]
fn an_isolated_leader_stops_before_its_successor_starts() {
    // A client timeout above the session timeout must not delay the disconnection.
    for client_timeout in ["250ms", "1200ms"] {
        let mut run = play(&format!(
            "{HEADER}set workers 0\nset client-timeout {client_timeout}\nclient c1\nclient c2\n\
             at 600ms c1 elect x\nat 700ms c2 elect x\nat 1s cut c1--n1\nat 1s cut c1--n2\n\
             at 1s cut c1--n3\nend 3s"
        ));
        assert_eq!((field(&run, "c2", "holds").as_str(), count(&run, "fence")), ("yes", 0));
        for (at_ms, session, holds) in
            [(1_000, "connected", "yes"), (1_667, "disconnected", "no"), (2_334, "expired", "no")]
        {
            run.seek(ms(at_ms));
            let fields = ["session", "holds"].map(|name| field(&run, "c1", name));
            assert_eq!(fields, [session, holds], "at {at_ms} ms with {client_timeout}");
        }
    }
}

#[test]
fn the_permits_are_those_of_the_clients() {
    let run = play(&format!(
        "{HEADER}set c1 permits 2\nset c2 permits 2\nclient c1\nclient c2\n\
         at 600ms c1 acquire x\nat 650ms c2 acquire x\nend 1500ms"
    ));
    assert_eq!((count(&run, "acquire"), count(&run, "wait"), violated(&run).len()), (2, 0, 0));
}

#[test]
fn a_watch_that_became_due_while_its_client_was_disconnected_fires_at_the_next_server() {
    let run = play(&format!(
        "{HEADER}set workers 0\nclient c1 at n1\nclient c2 at n2\nat 500ms c1 elect x\n\
         at 600ms c2 elect x\nat 1s crash n1\nat 1s c1 resign\nend 2s"
    ));
    assert_eq!(count(&run, "connect"), 3, "c2 was connected to n1");
    assert_eq!([field(&run, "c2", "server"), field(&run, "c2", "holds")], ["n2", "yes"]);
    assert_eq!((count(&run, "wake"), count(&run, "expire")), (1, 0));
}
