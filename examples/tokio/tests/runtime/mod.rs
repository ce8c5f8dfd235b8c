//! Runs ordinary tokio code as a node of the simulator. Copy this folder as it is.
//!
//! Each node has a thread with a paused runtime. The simulator gives it one input at a time, and
//! waits until all its tasks are idle, so only one thread ever runs.
#![allow(dead_code, reason = "a test may need no disk or no clients")]

mod disk;
mod entropy;

pub use disk::Disk;

use happens_before_test::clients::{Reply, Request, RequestId, Store};
use happens_before_test::library::WriteId;
use happens_before_test::{Io, Node, NodeId};
use rand_core::Rng;
use std::cell::RefCell;
use std::fmt::{self, Debug};
use std::sync::{Arc, Once, mpsc};
use std::time::Duration;
use std::{panic, thread};
use tokio::runtime::{Builder, RngSeed, UnhandledPanic};
use tokio::sync::Notify;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

/// tokio does not say when its next timer is due, so a node is woken this often. What a timer sends
/// leaves up to this much later.
const TICK: Duration = Duration::from_millis(20);

/// If a method of the program has not returned after this much virtual time, it waits for an input.
const CALL_TIME_MAX: Duration = Duration::from_secs(60);

/// The other node, and the content.
pub type Packet = (NodeId, Vec<u8>);

/// Your program.
pub trait App: Sized + 'static {
    /// What properties and recordings see. It is read after every input, so keep it small.
    type State: Debug + Send;

    /// Starts the program's tasks. Like the other methods, it must not wait for a message or for the
    /// disk: spawn a task for that.
    async fn start(network: Network, disk: Disk) -> Self;

    /// See [`Node::on_operation`].
    async fn operate(&mut self, _choice: u64) {
        panic!("the test has operations, but the program does not implement `operate`");
    }

    /// See [`Store::on_request`].
    fn serve(&mut self, _request: Request, _client: Client) {
        panic!("the test has clients, but the program does not implement `serve`");
    }

    async fn state(&self) -> Self::State;

    /// See [`Node::describe`].
    fn describe(bytes: &[u8]) -> String {
        String::from_utf8_lossy(bytes).into()
    }
}

/// The client that waits for the answer to a request.
pub struct Client(RequestId, UnboundedSender<Response>);

/// A reply, or else the server to ask instead.
type Response = (RequestId, Result<Reply, Option<NodeId>>);

impl Client {
    /// Answers at once, without waiting for the disk.
    pub fn reply(self, reply: Reply) {
        _ = self.1.send((self.0, Ok(reply)));
    }

    /// See [`Io::redirect`].
    pub fn redirect(self, to: Option<NodeId>) {
        _ = self.1.send((self.0, Err(to)));
    }
}

/// What the program's transport is built on. A packet leaves at once, without waiting for the disk.
pub struct Network {
    pub id: NodeId,
    pub nodes: Vec<NodeId>,
    /// The machine's clock at this start, which tells one incarnation from another.
    pub started: Duration,
    pub incoming: UnboundedReceiver<Packet>,
    pub outgoing: UnboundedSender<Packet>,
}

/// The node to give to the harness.
pub struct Tokio<A: App> {
    pub state: A::State,
    worker: Worker<A>,
}

enum Input {
    Tick,
    Packet(Packet),
    Operation(u64),
    Request(Request),
    /// This many records have been synced since the start.
    Synced(u64),
}

/// What the program has sent, and its new state; or else its panic.
type Output<A> = Result<(Vec<Packet>, Vec<Response>, <A as App>::State), String>;

struct Worker<A: App> {
    inputs: Option<mpsc::Sender<(Duration, Input)>>,
    outputs: mpsc::Receiver<Output<A>>,
    thread: Option<thread::JoinHandle<()>>,
    disk: Disk,
    /// The ID before that of the first record since the start.
    first_write: WriteId,
}

impl<A: App> Node for Tokio<A> {
    type Message = Vec<u8>;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(TICK, ());
        let mut worker = Worker::spawn(io);
        Tokio { state: worker.step(Input::Tick, io), worker }
    }

    fn on_message(&mut self, from: NodeId, bytes: Vec<u8>, io: &mut Io<Self>) {
        self.state = self.worker.step(Input::Packet((from, bytes)), io);
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        io.set_timer(TICK, ());
        self.state = self.worker.step(Input::Tick, io);
    }

    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        self.state = self.worker.step(Input::Operation(choice), io);
    }

    fn on_sync(&mut self, upto: WriteId, io: &mut Io<Self>) {
        self.state = self.worker.step(Input::Synced(upto.0 - self.worker.first_write.0), io);
    }

    fn describe(bytes: &Vec<u8>) -> String {
        A::describe(bytes)
    }
}

impl<A: App> Store for Tokio<A> {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        self.state = self.worker.step(Input::Request(request), io);
    }
}

impl<A: App> Debug for Tokio<A> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.state.fmt(f)
    }
}

impl<A: App> Worker<A> {
    fn spawn(io: &mut Io<Tokio<A>>) -> Worker<A> {
        let ((inputs, input), (output, outputs)) = (mpsc::channel(), mpsc::channel());
        let ((deliver, incoming), (outgoing, sent)) = (unbounded_channel(), unbounded_channel());
        let (id, nodes, started) = (io.id(), io.nodes().collect(), io.now());
        let network = Network { id, nodes, started, incoming, outgoing };
        let (mut random, disk) = (io.rng(), Disk::open(io));
        let its_disk = disk.clone();
        remember_panics();
        let thread = thread::spawn(move || {
            let seed = RngSeed::from_bytes(&random.next_u64().to_le_bytes());
            entropy::seed(random);
            let run = || run::<A>(seed, (network, its_disk), (deliver, sent), input, &output);
            if panic::catch_unwind(panic::AssertUnwindSafe(run)).is_err() {
                _ = output.send(Err(FIRST_PANIC.take().unwrap_or_default()));
            }
        });
        Worker {
            inputs: Some(inputs),
            outputs,
            thread: Some(thread),
            disk,
            first_write: WriteId::NONE,
        }
    }

    fn step(&mut self, input: Input, io: &mut Io<Tokio<A>>) -> A::State {
        _ = self.inputs.as_ref().map(|inputs| inputs.send((io.now(), input)));
        let output = self.outputs.recv().expect("the node's thread answers");
        let (packets, responses, state) = output.unwrap_or_else(|panic| panic!("{panic}"));
        self.first_write = self.disk.flush(io).unwrap_or(self.first_write);
        packets.into_iter().for_each(|(to, bytes)| io.send_at_once(to, bytes));
        for (id, response) in responses {
            match response {
                Ok(reply) => io.reply_at_once(id, reply),
                Err(server) => io.redirect(id, server),
            }
        }
        state
    }
}

/// A crash. The runtime drops all its tasks, and whatever they send then is lost.
impl<A: App> Drop for Worker<A> {
    fn drop(&mut self) {
        self.inputs = None;
        _ = self.thread.take().map(thread::JoinHandle::join);
    }
}

/// The body of a node's thread.
fn run<A: App>(
    seed: RngSeed,
    (network, disk): (Network, Disk),
    (deliver, mut sent): (UnboundedSender<Packet>, UnboundedReceiver<Packet>),
    inputs: mpsc::Receiver<(Duration, Input)>,
    outputs: &mpsc::Sender<Output<A>>,
) {
    let idle = Arc::new(Notify::new());
    let on_park = idle.clone();
    let runtime = Builder::new_current_thread()
        .enable_time()
        .start_paused(true)
        .rng_seed(seed)
        .unhandled_panic(UnhandledPanic::ShutdownRuntime)
        .on_thread_park(move || on_park.notify_waiters())
        .build()
        .expect("a runtime");
    runtime.block_on(async {
        let (origin, started) = (tokio::time::Instant::now(), network.started);
        let (respond, mut responses) = unbounded_channel();
        let mut app = promptly(A::start(network, disk.clone())).await;
        for (now, input) in inputs {
            // A paused clock jumps from timer to timer whenever all tasks are idle.
            tokio::time::sleep_until(origin + (now - started)).await;
            match input {
                Input::Tick => {}
                Input::Packet(packet) => _ = deliver.send(packet),
                Input::Operation(choice) => promptly(app.operate(choice)).await,
                Input::Request(request) => {
                    let client = Client(request.id, respond.clone());
                    app.serve(request, client);
                }
                Input::Synced(count) => disk.set_synced(count),
            }
            idle.notified().await;
            let packets = std::iter::from_fn(|| sent.try_recv().ok()).collect();
            let responses = std::iter::from_fn(|| responses.try_recv().ok()).collect();
            _ = outputs.send(Ok((packets, responses, promptly(app.state()).await)));
        }
    });
}

async fn promptly<T>(call: impl Future<Output = T>) -> T {
    let result = tokio::time::timeout(CALL_TIME_MAX, call).await;
    result.unwrap_or_else(|_| {
        panic!("a method of `App` waits for a message or for the disk. Spawn a task for that")
    })
}

thread_local! {
    static FIRST_PANIC: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Keeps a node's first panic for the report, instead of printing it.
fn remember_panics() {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let other_hook = panic::take_hook();
        panic::set_hook(Box::new(move |info| match entropy::is_seeded() {
            true => FIRST_PANIC.with_borrow_mut(|first| _ = first.get_or_insert(info.to_string())),
            false => other_hook(info),
        }));
    });
}
