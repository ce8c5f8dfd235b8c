//! Runs two real libraries, TiKV's `raft` and `omnipaxos`, unmodified and with the harness's clients.
//!
//! For 10,000 runs each:
//! `HAPPENS_BEFORE_SEEDS=0..1000 cargo test -p happens-before-guests -- --nocapture`
//!
//! They must agree on what they apply, elect one leader per term, stay linearizable, keep
//! acknowledged writes and never panic.

mod omni;
mod tikv;

use happens_before_test::clients::{Request, RequestId, StateMachine, Store, WithClients};
use happens_before_test::{Harness, Io, NodeId};
use std::collections::BTreeMap;
use std::time::Duration;

/// How often a guest's clock ticks.
const TICK: Duration = Duration::from_millis(10);

/// What the properties need to know of a consensus library.
trait Guest: Store {
    /// The term or ballot in which it is the leader.
    fn leads(&self) -> Option<u64>;
    fn applied(&self) -> &Applied;
}

/// A server's state machine, and the log entries that it has applied since its start.
#[derive(Default)]
struct Applied {
    state: StateMachine,
    entries: Vec<Option<RequestId>>,
}

impl Applied {
    /// An entry without a request is a leader's no-op.
    fn apply<S: Store>(&mut self, request: Option<Request>, io: &mut Io<S>) {
        self.entries.push(request.as_ref().map(|it| it.id));
        if let Some(request) = request {
            io.reply_at_once(request.id, self.state.apply(&request));
        }
    }
}

fn survives_chaos<G: Guest>(name: &str) {
    let tally = Harness::<WithClients<G>>::new(name)
        .nodes(2..=5)
        .clients(3)
        .chaos(1..=10, "")
        .seeds(0..24)
        .always_with("One leader per term", |leaders: &mut BTreeMap<u64, NodeId>, nodes| {
            let mut now = nodes.up().filter_map(|(id, it)| Some((id, it.leads()?)));
            match now.find(|(id, term)| leaders.entry(*term).or_insert(*id) != id) {
                Some((id, term)) => {
                    Err(format!("{} is the second leader of {term}.", nodes.name(id)))
                }
                None => Ok(()),
            }
        })
        .always_with(
            "All servers apply the same commands",
            |log: &mut Vec<Option<RequestId>>, nodes| {
                for (id, server) in nodes.up() {
                    let entries = &server.applied().entries;
                    log.extend(entries.iter().skip(log.len()));
                    if !log.starts_with(entries) {
                        return Err(format!("{} has applied other entries.", nodes.name(id)));
                    }
                }
                Ok(())
            },
        )
        .run();
    assert!(tally.times("operations", "answered") > 20 * tally.runs, "{tally:?}");
}

#[test]
fn tikvs_raft_survives_chaos() {
    survives_chaos::<tikv::TikvRaft>("TiKV raft");
}

#[test]
fn omnipaxos_survives_chaos() {
    survives_chaos::<omni::OmniServer>("OmniPaxos");
}
