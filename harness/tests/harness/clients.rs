//! Stores with clients: each kind of bug is found, and a correct store raises no alarm.

use crate::library::{actions, ms};
use happens_before_test::clients::{Operation, Reply, Request, StateMachine, Store, WithClients};
use happens_before_test::{Harness, Io, Node, NodeId, Tally};
use std::collections::BTreeMap;
use std::time::Duration;

const CORRECT: u8 = 0;
const REPLIES_BEFORE_SYNC: u8 = 1;
/// The primary restarts with an empty store.
const FORGETS: u8 = 2;
/// A backup answers reads from its own copy.
const READS_AT_BACKUP: u8 = 3;
/// The primary applies a write, and then refuses it.
const REFUSES_LATE: u8 = 4;
/// Clients retry their writes, and the primary recognises a retry.
const DEDUPLICATES: u8 = 5;
/// Clients retry their writes, and the primary applies each copy.
const APPLIES_RETRIES: u8 = 6;
const REPLIES_WRONGLY: u8 = 7;
/// After a restart, the primary answers nothing.
const STAYS_SILENT: u8 = 8;
/// After a restart, the primary answers nothing for 20 s.
const RECOVERS_SLOWLY: u8 = 9;
const IGNORES_APPENDS: u8 = 10;

const PRIMARY: NodeId = NodeId(0);

/// n1 serves all requests, and copies its state to the others.
#[derive(Debug, Default)]
struct Primary<const BUG: u8> {
    state: StateMachine,
    /// Each client's latest write.
    sessions: BTreeMap<u16, (u64, Reply)>,
    silent_until: Duration,
}

impl<const BUG: u8> Primary<BUG> {
    fn write(&mut self, request: &Request) -> Reply {
        let (client, number) = (request.id.client, request.id.number);
        match self.sessions.get(&client) {
            Some((last, reply)) if BUG == DEDUPLICATES && *last >= number => reply.clone(),
            _ => {
                let reply = self.state.apply(request);
                self.sessions.insert(client, (number, reply.clone()));
                reply
            }
        }
    }
}

impl<const BUG: u8> Node for Primary<BUG> {
    type Message = StateMachine;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        let silent_until = match BUG {
            STAYS_SILENT if io.now() > ms(0) => Duration::MAX,
            RECOVERS_SLOWLY if io.now() > ms(0) => io.now() + ms(20_000),
            _ => ms(0),
        };
        let mut node = Primary { silent_until, ..Self::default() };
        for bytes in io.records::<Vec<u8>>().filter(|_| BUG != FORGETS) {
            node.write(&Request::from_bytes(bytes));
        }
        node
    }

    fn on_message(&mut self, _: NodeId, state: StateMachine, _: &mut Io<Self>) {
        self.state = state;
    }

    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}
}

impl<const BUG: u8> Store for Primary<BUG> {
    const RETRIES_WRITES: bool = matches!(BUG, DEDUPLICATES | APPLIES_RETRIES);

    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        let (id, is_read) = (request.id, request.operation == Operation::Get);
        let is_ignored =
            BUG == IGNORES_APPENDS && matches!(request.operation, Operation::Append(_));
        if is_ignored || io.now() < self.silent_until {
            return;
        }
        if is_read && (io.id() == PRIMARY || BUG == READS_AT_BACKUP) {
            return io.reply(id, self.state.apply(&request));
        }
        if io.id() != PRIMARY {
            return io.redirect(id, Some(PRIMARY));
        }
        io.write(request.to_bytes());
        let reply = self.write(&request);
        io.peers().for_each(|peer| io.send(peer, self.state.clone()));
        match BUG {
            REPLIES_BEFORE_SYNC => io.reply_at_once(id, reply),
            REFUSES_LATE if io.random(0..=9) == 0 => io.redirect(id, None),
            REPLIES_WRONGLY => io.reply(id, Reply::Value(None)),
            _ => io.reply(id, reply),
        }
    }
}

fn test<const BUG: u8>() -> Harness<WithClients<Primary<BUG>>> {
    Harness::new("primary").lasting(ms(4_000)).line("disk 10ms..80ms").line("duplicate 10%")
}

fn holds(tally: &Tally, check: &str) -> u64 {
    tally.checks().find(|(name, _)| *name == check).expect(check).1.holds
}

fn raises_no_alarm(seeds: std::ops::Range<u64>) {
    let every_kind = "every 20ms put x 1 or put x or get x or cas x 1 or append \"a:key\"";
    for tally in [
        test::<CORRECT>().chaos(1..=10, "").seeds(seeds.clone()).run(),
        test::<CORRECT>().workload(every_kind).seeds(seeds.clone()).run(),
        test::<DEDUPLICATES>().chaos(1..=10, "").seeds(seeds.clone()).run(),
    ] {
        for check in ["Clients see one copy", "Acknowledged writes survive"] {
            assert!(holds(&tally, check) * 10 >= tally.runs * 9, "{check}: {tally:?}");
        }
    }
}

#[test]
fn a_correct_store_raises_no_alarm() {
    raises_no_alarm(0..15);
}

#[test]
#[ignore = "long"]
fn a_correct_store_raises_no_alarm_in_many_runs() {
    raises_no_alarm(100..2_100);
}

#[test]
fn each_bug_is_found_and_its_scenario_passes_without_it() {
    fn find<const BUG: u8, const FIXED: u8>() {
        let failure = test::<BUG>().try_run().expect_err("it has a bug");
        assert_eq!(failure.check, "Clients see one copy", "bug {BUG}: {failure}");
        assert!(actions(&failure).len() <= 12, "bug {BUG}: {failure}");
        let again = Harness::<WithClients<Primary<BUG>>>::new("again").scenario(&failure.shrunk);
        assert_eq!(again.try_run().expect_err("it repeats").time_us, failure.shrunk_us);
        Harness::<WithClients<Primary<FIXED>>>::new("fixed").scenario(&failure.shrunk).run();
    }
    find::<REPLIES_BEFORE_SYNC, CORRECT>();
    find::<READS_AT_BACKUP, CORRECT>();
    find::<REFUSES_LATE, CORRECT>();
    find::<APPLIES_RETRIES, DEDUPLICATES>();
}

#[test]
fn a_lost_write_is_found_although_the_workload_never_reads() {
    let test =
        |kinds| test::<FORGETS>().workload("every 100ms append y").chaos(1..=1, kinds).seeds(0..5);
    let failure = test("crash").try_run().expect_err("the last read finds nothing");
    assert_eq!((&*failure.check, failure.seed), ("Clients see one copy", 0), "{failure}");
    // A test without crashes gets none at its end either.
    assert_eq!(test("partition").run().times("effects", "crashes"), 0);
}

#[test]
fn a_store_that_never_answers_the_last_reads_has_not_passed() {
    let failure = test::<STAYS_SILENT>().chaos(1..=1, "crash").seeds(0..5).try_run();
    let failure = failure.expect_err("nothing shows that the writes survive");
    assert_eq!(failure.check, "Acknowledged writes survive");
    assert!(failure.statement.contains("no read of x was answered"), "{failure}");
}

#[test]
fn a_reply_of_the_wrong_kind_is_named() {
    let failure = test::<REPLIES_WRONGLY>().try_run().expect_err("a write has no value");
    assert!(failure.statement.contains("Value(None) is no reply to “"), "{failure}");
}

#[test]
fn a_store_may_recover_slowly_and_then_go_idle() {
    let tally = test::<RECOVERS_SLOWLY>().chaos(1..=1, "crash").seeds(0..3).run();
    assert!(holds(&tally, "Acknowledged writes survive") > 0);
    let tally = test::<CORRECT>().eventually("Constant", ms(2_000), |_| Ok(())).seeds(0..3).run();
    assert_eq!(holds(&tally, "Constant"), 3);
    let never = test::<CORRECT>().eventually("Never", ms(2_000), |_| Err("No".into())).try_run();
    assert!(never.expect_err("it is false").statement.contains("has had 2 s without faults"));
}

#[test]
fn a_kind_of_request_that_is_never_answered_fails_the_test() {
    let failure =
        test::<IGNORES_APPENDS>().seeds(0..5).try_run().expect_err("appends are untested");
    assert!(failure.statement.starts_with("No “append y” was answered"), "{failure}");
    assert!(failure.statement.contains("Leave out of `.workload(…)`"), "{failure}");
}
