//! Runs ordinary tokio code as a node of the simulator. Copy this file as it is.
//!
//! Each node has a thread with a paused runtime. The simulator gives it one input at a time, and
//! waits until all its tasks are idle, so only one thread ever runs.

use happens_before_test::library::Random;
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

/// The other node, and the content.
pub type Packet = (NodeId, Vec<u8>);

/// Your program.
pub trait App: Sized + 'static {
    /// What properties and recordings see. It is read after every input, so keep it small.
    type State: Debug + Send;

    /// Starts the program's tasks. It must not wait for a message.
    async fn start(network: Network) -> Self;

    /// See [`Node::on_operation`]. It must not wait for a message either: spawn a task for that.
    async fn operate(&mut self, choice: u64);

    async fn state(&self) -> Self::State;

    /// See [`Node::describe`].
    fn describe(bytes: &[u8]) -> String;
}

/// What the program's transport is built on.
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
}

/// What the program has sent, and its new state; or else its panic.
type Output<A> = Result<(Vec<Packet>, <A as App>::State), String>;

struct Worker<A: App> {
    inputs: Option<mpsc::Sender<(Duration, Input)>>,
    outputs: mpsc::Receiver<Output<A>>,
    thread: Option<thread::JoinHandle<()>>,
}

impl<A: App> Node for Tokio<A> {
    type Message = Vec<u8>;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(TICK, ());
        let worker = Worker::spawn(io);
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

    fn describe(bytes: &Vec<u8>) -> String {
        A::describe(bytes)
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
        let mut random = io.rng();
        remember_panics();
        let thread = thread::spawn(move || {
            let seed = RngSeed::from_bytes(&random.next_u64().to_le_bytes());
            RANDOM.set(Some(random));
            let run = || run::<A>(seed, network, (deliver, sent), input, &output);
            if panic::catch_unwind(panic::AssertUnwindSafe(run)).is_err() {
                _ = output.send(Err(FIRST_PANIC.take().unwrap_or_default()));
            }
        });
        Worker { inputs: Some(inputs), outputs, thread: Some(thread) }
    }

    fn step(&self, input: Input, io: &mut Io<Tokio<A>>) -> A::State {
        _ = self.inputs.as_ref().map(|inputs| inputs.send((io.now(), input)));
        let output = self.outputs.recv().expect("the node's thread answers");
        let (packets, state) = output.unwrap_or_else(|panic| panic!("{panic}"));
        packets.into_iter().for_each(|(to, bytes)| io.send(to, bytes));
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
    network: Network,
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
        let mut app = A::start(network).await;
        for (now, input) in inputs {
            // A paused clock jumps from timer to timer whenever all tasks are idle.
            tokio::time::sleep_until(origin + (now - started)).await;
            match input {
                Input::Tick => {}
                Input::Packet(packet) => _ = deliver.send(packet),
                Input::Operation(choice) => app.operate(choice).await,
            }
            idle.notified().await;
            let packets = std::iter::from_fn(|| sent.try_recv().ok()).collect();
            _ = outputs.send(Ok((packets, app.state().await)));
        }
    });
}

thread_local! {
    /// Set only on a node's thread.
    static RANDOM: RefCell<Option<Random>> = const { RefCell::new(None) };
    static FIRST_PANIC: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Keeps a node's first panic for the report, instead of printing it.
fn remember_panics() {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let other_hook = panic::take_hook();
        panic::set_hook(Box::new(move |info| match RANDOM.with_borrow(Option::is_some) {
            true => FIRST_PANIC.with_borrow_mut(|first| _ = first.get_or_insert(info.to_string())),
            false => other_hook(info),
        }));
    });
}

/// Replaces the C library's function for the whole test program, so that a node's thread gets
/// seeded entropy. That makes `HashMap` and `rand::rng()` repeatable.
///
/// # Safety
/// `buffer` must be valid for `length` bytes, as the C function requires.
#[unsafe(no_mangle)]
unsafe extern "C" fn getrandom(buffer: *mut u8, length: usize, flags: u32) -> isize {
    RANDOM.with_borrow_mut(|random| match random {
        Some(random) if length > 0 => {
            let mut bytes = vec![0; length];
            random.fill_bytes(&mut bytes);
            // SAFETY: the caller's buffer has this length, and the vector is a new allocation.
            unsafe { buffer.copy_from_nonoverlapping(bytes.as_ptr(), length) };
            length as isize
        }
        // SAFETY: this is the call that the C library would make.
        _ => unsafe { libc::syscall(libc::SYS_getrandom, buffer, length, flags) as isize },
    })
}
