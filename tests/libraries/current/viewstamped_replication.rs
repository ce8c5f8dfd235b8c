//! A key-value store on viewstamped-replication. It has no disk, so nothing crashes here.

use happens_before_test::clients::{Reply, Request, RequestId, StateMachine, Store, WithClients};
use happens_before_test::{Harness, Io, Node, NodeId};
use serde_json::{from_value, json};
use std::{fmt, time::Duration};
use viewstamped_replication::buffer::{BufferedMailbox, ProtocolPayload as Payload};
use viewstamped_replication::{Protocol, Replica, Service};

const TICK: Duration = Duration::from_millis(50);
/// A backup that has not heard from the primary for this long begins a view change.
const TIMEOUT: Duration = Duration::from_millis(300);

struct Map(StateMachine);

impl Protocol for Map {
    type Request = Request;
    type Prediction = ();
    type Reply = (RequestId, Reply);
    type Checkpoint = StateMachine;
}

impl From<StateMachine> for Map {
    fn from(state: StateMachine) -> Self {
        Map(state)
    }
}

impl Service for Map {
    fn predict(&self, _: &Request) {}

    fn checkpoint(&self) -> StateMachine {
        self.0.clone()
    }

    fn invoke(&mut self, request: &Request, (): &()) -> (RequestId, Reply) {
        (request.id, self.0.apply(request))
    }
}

struct Server {
    replica: Replica<Map>,
    mail: BufferedMailbox<Map>,
    last_heard: Duration,
}

impl Server {
    fn flush(&mut self, io: &mut Io<Self>) {
        // A message that the library puts back is dropped, as the network might have dropped it.
        self.mail.drain_inbound().for_each(drop);
        for envelope in self.mail.drain_replies() {
            let (id, reply) = envelope.payload.payload;
            io.reply(id, reply);
        }
        for envelope in self.mail.drain_send() {
            let mut to = NodeId(envelope.destination as u16);
            // The library draws this destination from `thread_rng`.
            if matches!(envelope.payload, Payload::GetState(_)) {
                let peers: Vec<NodeId> = io.peers().collect();
                to = peers[io.random(0..=peers.len() as u64 - 1) as usize];
            }
            io.send(to, envelope.payload);
        }
        for payload in self.mail.drain_broadcast() {
            io.peers().for_each(|to| io.send(to, payload.clone()));
        }
    }
}

impl Node for Server {
    type Message = Payload<Map>;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(TICK, ());
        let map = Map(StateMachine::default());
        let replica = Replica::new(io.nodes().len().into(), io.id().0.into(), map);
        Server { replica, mail: BufferedMailbox::default(), last_heard: io.now() }
    }

    fn on_message(&mut self, _: NodeId, message: Payload<Map>, io: &mut Io<Self>) {
        let (replica, mail) = (&mut self.replica, &mut self.mail);
        let view = replica.view();
        let is_from_primary = match &message {
            Payload::Prepare(it) => it.view == view,
            Payload::Commit(it) => it.view == view,
            _ => false,
        };
        match message {
            Payload::Prepare(it) => replica.handle_prepare(it, mail),
            Payload::PrepareOk(it) => replica.handle_prepare_ok(it, mail),
            Payload::Commit(it) => replica.handle_commit(it, mail),
            Payload::GetState(it) => replica.handle_get_state(it, mail),
            Payload::NewState(it) => replica.handle_new_state(it, mail),
            Payload::StartViewChange(it) => replica.handle_start_view_change(it, mail),
            Payload::DoViewChange(it) => replica.handle_do_view_change(it, mail),
            Payload::StartView(it) => replica.handle_start_view(it, mail),
            Payload::Recovery(it) => replica.handle_recovery(it, mail),
            Payload::RecoveryResponse(it) => replica.handle_recovery_response(it, mail),
        }
        if is_from_primary || view != replica.view() {
            self.last_heard = io.now();
        }
        self.flush(io);
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        if self.replica.is_primary() || io.now() > self.last_heard + TIMEOUT {
            self.replica.idle(&mut self.mail);
            self.last_heard = io.now();
        }
        io.set_timer(TICK, ());
        self.flush(io);
    }
}

impl Store for Server {
    const RETRIES_WRITES: bool = true;

    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        if self.replica.is_backup() {
            let primary = self.replica.configuration() % self.replica.view();
            return io.redirect(request.id, Some(NodeId(primary as u16)));
        }
        // The library's identifiers have no constructor that takes a number.
        let client = from_value(json!(request.id.client)).unwrap();
        let id = from_value(json!(request.id.number)).unwrap();
        let request = viewstamped_replication::Request { payload: request, client, id };
        self.replica.handle_request(request, &mut self.mail);
        self.flush(io);
    }
}

impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let checkpoint = self.replica.checkpoint();
        f.debug_struct("Server")
            .field("view", &self.replica.view())
            .field("primary", &self.replica.is_primary())
            .field("committed", &checkpoint.committed)
            .field("state", &checkpoint.state)
            .finish()
    }
}

/// The primary takes a request during its view change, as in
/// `reproductions/viewstamped_replication_diverges.rs`. The new view's log lacks that request, so the
/// primary panics when a backup acknowledges it. A host that withholds such requests meets the
/// library's other bugs in `reproductions/`.
#[test]
fn a_primary_panics_after_a_view_change() {
    let test = Harness::<WithClients<Server>>::new("viewstamped-replication");
    let test = test.chaos(5..=5, "partition pause clock link").shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("it panics");
    assert!(failure.statement.contains("out of bounds access"), "{failure}");
}
