//! Tests of a single server without I/O. The test plays its disk, its timers and all other nodes,
//! and follows the rules in the paper.

use crate::kit::client::RetryPolicy;
use crate::paxos::{
    Attempt, Ballot, Config, Context, Message, Node, Propose, Record, Rules, Server, Timer, Value,
};
use crate::process::{Effect, EffectOf, NodeId, RequestId, Stored, WriteId};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::assert_matches;
use happens_before::host::Host;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

fn value(text: &str) -> Value {
    let request = RequestId { client: NodeId(90), number: u64::from(text.as_bytes()[0]) };
    Value { request, text: text.into() }
}

fn request(text: &str) -> Message {
    Message::Request(value(text).request, Propose(text.into()))
}

/// One server, with a fake disk and timer.
struct Bench {
    id: NodeId,
    server: Server,
    config: Rc<Config>,
    records: Vec<Record>,
    held: Vec<EffectOf<Node>>,
    sent: Vec<(NodeId, Message)>,
    durable: usize,
    back_off_us: Option<u64>,
}

impl Bench {
    fn new(id: NodeId) -> Bench {
        let config = Rc::new(Config {
            rules: Rules::without(0),
            back_off_us: (10, 20),
            round_us: 1_000,
            patience: RetryPolicy { retry_us: 1, pause_us: 1, tries: 1 },
            first_servers: Vec::new(),
        });
        let mut server = None;
        run(id, 0, &mut Vec::new(), |cx| {
            server = Server::boot(&config, &mut core::iter::empty(), cx).ok();
        });
        Bench {
            id,
            server: server.expect("an empty disk"),
            config,
            records: Vec::new(),
            held: Vec::new(),
            sent: Vec::new(),
            durable: 0,
            back_off_us: None,
        }
    }

    /// Cuts the power and restarts the server. The first `survivors` unsynced records survive.
    fn crash(&mut self, survivors: usize) {
        self.records.truncate(self.durable + survivors);
        self.durable = self.records.len();
        self.held.clear();
        let mut disk = self.records.iter().map(Stored::Record).chain([Stored::Torn]);
        let mut server = None;
        run(self.id, self.durable as u64, &mut Vec::new(), |cx| {
            server = Server::boot(&self.config, &mut disk, cx).ok();
        });
        self.server = server.expect("it boots");
    }

    fn handle(&mut self, act: impl FnOnce(&mut Server, &mut Context<Node>)) {
        let (written, server) = (self.records.len() as u64, &mut self.server);
        let mut effects = Vec::new();
        run(self.id, written, &mut effects, |cx| act(server, cx));
        for effect in effects {
            match effect {
                Effect::Write(record) => self.records.push(record),
                Effect::SetTimer(Timer::Round, at_us) => self.back_off_us = Some(at_us),
                effect => self.held.push(effect),
            }
        }
        self.release();
    }

    fn release(&mut self) {
        for effect in core::mem::take(&mut self.held) {
            match effect {
                Effect::Send { after, .. } if after.0 > self.durable as u64 => {
                    self.held.push(effect);
                }
                Effect::Send { to, message, .. } => self.sent.push((to, message)),
                _ => {}
            }
        }
    }

    /// Delivers a message, and returns the messages sent without waiting for the disk.
    fn deliver(&mut self, from: NodeId, message: Message) -> Vec<(NodeId, Message)> {
        self.handle(|server, cx| server.on_message(from, &message, cx));
        core::mem::take(&mut self.sent)
    }

    /// Syncs all writes, and returns the messages that this releases.
    fn sync(&mut self) -> Vec<(NodeId, Message)> {
        while self.durable < self.records.len() {
            self.durable = self.records.len();
            self.release();
            let upto = WriteId(self.durable as u64);
            self.handle(|server, cx| server.on_durable(upto, cx));
        }
        core::mem::take(&mut self.sent)
    }

    /// Delivers a message, syncs, and returns the single response.
    fn ask(&mut self, from: NodeId, message: Message) -> Message {
        let mut sent = self.deliver(from, message);
        sent.extend(self.sync());
        assert_eq!(sent.len(), 1, "{sent:?}");
        sent.remove(0).1
    }

    fn ballot(&self) -> Option<(Ballot, Option<Value>)> {
        match &self.server.attempt {
            Attempt::None => None,
            Attempt::Preparing(ballot, ..) => Some((*ballot, None)),
            Attempt::Proposing(ballot, value) => Some((*ballot, Some(value.clone()))),
        }
    }
}

fn run(
    id: NodeId,
    written: u64,
    effects: &mut Vec<EffectOf<Node>>,
    act: impl FnOnce(&mut Context<Node>),
) {
    let mut host = Host { written: WriteId(written), ..Host::keyed(id, 3, 1, 0) };
    let mut cx = Context::new(&mut host, effects);
    act(&mut cx);
}

#[test]
fn ballots_are_disjoint_and_increasing() {
    for servers in 1..=7u16 {
        for node in 0..servers {
            let of = |ballot: Ballot| (ballot.0 - 1) % u64::from(servers) == u64::from(node);
            for known in (0..40).map(Ballot) {
                let next = known.above(NodeId(node), servers);
                let none_between = (known.0 + 1..next.0).all(|between| !of(Ballot(between)));
                assert!(next > known && of(next) && none_between, "{servers} {node} {known:?}");
            }
        }
    }
}

/// P2c: acceptor 1 has accepted (1, X). Proposer 2 hears from acceptors 2 and 3, which have
/// accepted nothing, so it proposes Y. Proposer 3 hears from 1 and 2, and must propose Y.
#[test]
fn a_proposer_adopts_the_value_of_the_highest_ballot() {
    let (one, two) = (Ballot(1), Ballot(2));
    let mut second = Bench::new(N2);
    second.deliver(NodeId(90), request("Y"));
    second.sync();
    second.deliver(N3, Message::Promise(two, None));
    assert_eq!(second.ballot(), Some((two, Some(value("Y")))), "it is free");

    let mut third = Bench::new(N3);
    third.deliver(NodeId(90), request("Z"));
    third.sync();
    assert_eq!(third.ballot(), Some((Ballot(3), None)), "its own promise is one of three");
    // Discard its own promise, so that its majority consists of acceptors 1 and 2.
    let Attempt::Preparing(_, promises, count) = &mut third.server.attempt else { panic!() };
    (promises[2], *count) = (None, 0);
    third.deliver(N1, Message::Promise(Ballot(3), Some((one, value("X")))));
    third.deliver(N2, Message::Promise(Ballot(3), Some((two, value("Y")))));
    assert_eq!(third.ballot(), Some((Ballot(3), Some(value("Y")))));
}

/// P1a: after a promise, lower Prepares and Accepts are refused, even after a restart.
#[test]
fn a_promise_rejects_lower_ballots_and_survives_a_restart() {
    let mut bench = Bench::new(N1);
    let promise = |ballot, accepted| Message::Promise(Ballot(ballot), accepted);
    assert_eq!(bench.ask(N2, Message::Prepare(Ballot(5))), promise(5, None));
    for _ in 0..2 {
        let refusal = Message::Nack(Ballot(2), Ballot(5));
        assert_eq!(bench.ask(N2, Message::Prepare(Ballot(2))), refusal);
        assert_eq!(bench.ask(N2, Message::Accept(Ballot(2), value("X"))), refusal);
        bench.crash(0);
    }
    let accepted = Message::Accepted(Ballot(6), value("Y"));
    assert_eq!(bench.ask(N3, Message::Accept(Ballot(6), value("Y"))), accepted);
    bench.crash(0);
    let low = bench.ask(N2, Message::Accept(Ballot(5), value("X")));
    assert_eq!(low, Message::Nack(Ballot(5), Ballot(6)), "having accepted 6 it accepts no less");
    let known = Some((Ballot(6), value("Y")));
    assert_eq!(bench.ask(N2, Message::Prepare(Ballot(8))), promise(8, known));
    // A duplicated request gets the same response.
    let known = Some((Ballot(6), value("Y")));
    assert_eq!(bench.ask(N2, Message::Prepare(Ballot(8))), promise(8, known));
}

/// §2.5: no message is sent before the state it depends on is synced, so a power failure can only
/// undo what was never announced.
#[test]
fn answers_wait_for_the_disk() {
    let mut bench = Bench::new(N1);
    assert!(bench.deliver(N2, Message::Prepare(Ballot(2))).is_empty());
    bench.crash(0);
    assert_eq!(bench.server.promised, Ballot::NONE);
    assert!(bench.deliver(N2, Message::Prepare(Ballot(2))).is_empty());
    bench.crash(1);
    assert_eq!(bench.server.promised, Ballot(2));
    assert!(bench.deliver(N2, Message::Accept(Ballot(2), value("X"))).is_empty());
    bench.crash(0);
    assert_eq!(bench.server.accepted, None);

    assert!(
        bench.deliver(NodeId(90), request("Y")).is_empty(),
        "no prepare before its number is kept"
    );
    assert_eq!(bench.sync().len(), 2);
    bench.crash(0);
    bench.deliver(NodeId(90), request("Y"));
    assert_eq!(bench.ballot(), Some((Ballot(7), None)), "4 is used, and never again");
}

/// Duelling proposers, as n1 sees them: it prepares ballot 1, is outbid by ballot 2, backs off,
/// prepares ballot 4, and so on.
#[test]
fn a_refused_proposer_backs_off_and_then_outbids() {
    let mut bench = Bench::new(N1);
    bench.deliver(NodeId(90), request("X"));
    bench.sync();
    let mut ballot = Ballot(1);
    for _ in 0..5 {
        assert_eq!(bench.ballot(), Some((ballot, None)));
        bench.deliver(N3, Message::Promise(ballot, None));
        bench.sync();
        assert_matches!(bench.ballot(), Some((_, Some(_))));
        // n2's higher ballot reaches n3 and n1 before n1's Accept succeeds.
        let higher = Ballot(ballot.0 + 1);
        bench.deliver(N2, Message::Prepare(higher));
        bench.deliver(N3, Message::Nack(ballot, higher));
        bench.sync();
        assert_eq!(bench.ballot(), None);
        assert!((10..=20).contains(&bench.back_off_us.expect("it waits")));
        bench.handle(|server, cx| server.on_timer(Timer::Round, cx));
        bench.sync();
        ballot = Ballot(ballot.0 + 3);
    }
    assert_eq!(bench.server.chosen, None, "never unsafe, never done");
    // A refusal of an old ballot does not end the current one.
    bench.deliver(N3, Message::Nack(Ballot(1), Ballot(2)));
    assert_eq!(bench.ballot(), Some((ballot, None)));
}

/// §2.3: a value is chosen when a majority accepts it in one ballot, and every server is told.
#[test]
fn a_value_accepted_by_a_majority_in_one_ballot_is_chosen() {
    let mut bench = Bench::new(N1);
    bench.deliver(NodeId(90), request("X"));
    bench.sync();
    bench.deliver(N2, Message::Promise(Ballot(1), None));
    bench.deliver(N2, Message::Accepted(Ballot(1), value("X")));
    assert_eq!(bench.server.chosen, None, "its own acceptance is not on disk");
    let sent = bench.sync();
    assert_eq!(bench.server.chosen, Some((Ballot(1), value("X"))));
    let is_chosen_message =
        |(_, message): &&(NodeId, Message)| matches!(message, Message::Chosen(..));
    assert_eq!(sent.iter().filter(is_chosen_message).count(), 2);
    assert!(sent.iter().any(|(to, message)| to.0 == 90 && matches!(message, Message::Reply(..))));
}
