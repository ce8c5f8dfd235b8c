//! A test whose nodes each run an entry point of their own.

use crate::machine::Thread;
use crate::panics::fail;
use crate::{App, Disk, Network, Tokio};
use futures_util::future::{FutureExt, LocalBoxFuture};
use futures_util::stream::{StreamExt, poll_fn};
use happens_before_test::happens_before::language::shorten;
use happens_before_test::library::sockets::HAS_FAILED;
use happens_before_test::{Cluster, Harness, NodeId, Servers};
use std::any::{Any, type_name};
use std::cell::Cell;
use std::fmt::{self, Debug};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

const OPERATION_INTERVAL: Duration = Duration::from_millis(200);
/// The most characters of an error that are kept as the reason for an exit.
const ERROR_MAX: usize = 200;

/// The protocol of a test that [`Services`] has built.
pub type System = Cluster<Tokio<Program>>;

type Main = Box<dyn Fn(Host) -> LocalBoxFuture<'static, Result<(), String>> + Send + Sync>;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Service,
    StandIn,
    Client,
}

/// Builds a test in which each node has a name and runs an entry point of its own.
///
/// The name is the node's host name. Its entry point is called at the start of each run, and again after each
/// crash or stop. If it returns an error, the process exits and is started again 200 ms later. If it
/// returns anything else before it is asked to stop, its tasks go on.
///
/// ```no_run
/// # use happens_before_tokio::Services;
/// # async fn serve(_: &str, _: impl Future) -> std::io::Result<()> { Ok(()) }
/// # async fn buy(_: &str, _: u64) {}
/// Services::new("shop")
///     .service("shop", async |host| serve("0.0.0.0:80", host.stopping()).await)
///     .client("customer", async |host| host.operations(async |order| buy("http://shop", order).await).await)
///     .harness()
///     .run();
/// ```
pub struct Services {
    test: String,
    programs: Vec<(String, Role, Main)>,
}

impl Services {
    /// A test without nodes. `name` appears in reports and in the names of recordings.
    #[must_use]
    pub fn new(name: &str) -> Services {
        Services { test: name.to_string(), programs: Vec::new() }
    }

    /// Adds a node that gets every kind of fault, including graceful stops.
    #[must_use]
    #[track_caller]
    pub fn service<T: Outcome>(
        self,
        name: &str,
        main: impl AsyncFn(Host) -> T + Send + Sync + 'static,
    ) -> Services {
        self.with(name, Role::Service, main)
    }

    /// Adds a node that is [spared](Harness::spare) from faults, such as one that stands in for a database or
    /// for another company's service. Its connections still fail.
    #[must_use]
    #[track_caller]
    pub fn stand_in<T: Outcome>(
        self,
        name: &str,
        main: impl AsyncFn(Host) -> T + Send + Sync + 'static,
    ) -> Services {
        self.with(name, Role::StandIn, main)
    }

    /// Adds a node that is spared too, and that gets the test's [operations](Host::operations). It is the
    /// test's own code, so an error from its entry point fails the test.
    #[must_use]
    #[track_caller]
    pub fn client<T: Outcome>(
        self,
        name: &str,
        main: impl AsyncFn(Host) -> T + Send + Sync + 'static,
    ) -> Services {
        self.with(name, Role::Client, main)
    }

    /// The test, to which you add its properties. If it has clients, one of them gets an operation about
    /// [every](Harness::operations_every) 200 ms.
    ///
    /// # Panics
    /// If there is no node.
    #[must_use]
    #[track_caller]
    pub fn harness(self) -> Harness<System> {
        assert!(!self.programs.is_empty(), "the test “{}” has no node", self.test);
        let with_role = |is_wanted: fn(Role) -> bool| -> Vec<NodeId> {
            (0..)
                .zip(&self.programs)
                .filter(|(_, it)| is_wanted(it.1))
                .map(|(id, _)| NodeId(id))
                .collect()
        };
        let (clients, spared) =
            (with_role(|it| it == Role::Client), with_role(|it| it != Role::Service));
        let mut test = spared.into_iter().fold(Harness::new(&self.test), Harness::spare);
        if !clients.is_empty() {
            test = test.operations_every(OPERATION_INTERVAL);
        }
        test.hosting(self.names(), clients, Arc::new(self))
    }

    #[track_caller]
    fn with<T: Outcome>(
        mut self,
        name: &str,
        role: Role,
        main: impl AsyncFn(Host) -> T + Send + Sync + 'static,
    ) -> Services {
        let is_numbered = name.strip_prefix('n').is_some_and(|it| it.parse::<u16>().is_ok());
        let is_host = name.starts_with(|it: char| it.is_ascii_alphabetic())
            && name.chars().all(|it| it.is_ascii_alphanumeric() || "-_.".contains(it));
        assert!(
            is_host,
            "“{name}” is no host name. Begin with a letter, and use letters, digits, “-”, “_” and “.”"
        );
        let is_taken = is_numbered
            || self.names().iter().any(|it| it.eq_ignore_ascii_case(name))
            || name == "localhost";
        assert!(
            !is_taken,
            "the host name “{name}” is taken. Each node needs its own, and has one such as n1 already"
        );
        let main = Arc::new(main);
        let boxed: Main = Box::new(move |host| {
            let main = main.clone();
            async move { main(host).await.into_result() }.boxed_local()
        });
        self.programs.push((name.to_string(), role, boxed));
        self
    }

    pub(crate) fn names(&self) -> Vec<String> {
        self.programs.iter().map(|it| it.0.clone()).collect()
    }
}

/// The services of the test that this thread plays, if it was built from them.
pub fn programs() -> Option<Arc<Services>> {
    happens_before_test::library::context()?.downcast().ok()
}

/// What an entry point returns: `()`, `!` or any `Result`.
pub trait Outcome: 'static {
    #[doc(hidden)]
    fn into_result(self) -> Result<(), String>;
}

impl Outcome for () {
    fn into_result(self) -> Result<(), String> {
        Ok(())
    }
}

impl Outcome for ! {
    fn into_result(self) -> Result<(), String> {
        self
    }
}

impl<T: 'static, E: Debug + 'static> Outcome for Result<T, E> {
    fn into_result(self) -> Result<(), String> {
        self.map(drop).map_err(|error| format!("{error:?}"))
    }
}

trait Value: Any + Debug + Send {
    fn type_name(&self) -> &'static str {
        type_name::<Self>()
    }
}

impl<T: Any + Debug + Send> Value for T {}

type Show = Box<dyn Fn() -> Box<dyn Value> + Send>;

/// The node that an entry point runs on.
#[derive(Clone)]
pub struct Host {
    network: Network,
    disk: Disk,
    show: Arc<Mutex<Option<Show>>>,
    operations: Arc<tokio::sync::Mutex<UnboundedReceiver<u64>>>,
}

impl Host {
    /// Completes when the node is asked to stop. Pass it where your program takes its shutdown signal.
    ///
    /// `tokio::signal` never fires, because tokio keeps one set of listeners for the whole process, so a
    /// signal would reach every node of every run.
    ///
    /// The program then has two seconds to return from its entry point, and is killed after that. One that
    /// holds no such future ends at once.
    pub fn stopping(&self) -> impl Future<Output = ()> + Send + Sync + use<> {
        let mut stop = self.network.stop().subscribe();
        async move { _ = stop.wait_for(|is_asked| *is_asked).await }
    }

    /// Gives the node a state, which reports show and properties can [read](shown). Call it before the entry
    /// point waits for anything. `state` is called after
    /// every step of the node, so keep its result small.
    pub fn show<T: Debug + Send + 'static>(&self, state: impl Fn() -> T + Send + 'static) {
        *self.show.lock().unwrap_or_else(PoisonError::into_inner) =
            Some(Box::new(move || Box::new(state())));
    }

    /// Calls `operate` for each operation that this [client](Services::client) gets, and never returns. Its
    /// argument is a random number below 10,000 that is part of the scenario: decide everything by it. Calls
    /// may wait, and so overlap.
    pub async fn operations(&self, operate: impl AsyncFn(u64)) {
        let mut choices = self.operations.lock().await;
        poll_fn(|cx| choices.poll_recv(cx))
            .for_each_concurrent(None, |choice| operate(choice))
            .await;
    }

    /// The node's folder, for its database and its other files. It is empty at the start of a run, and is
    /// removed at its end. A power cut keeps only what has been synced there, and a part of the rest.
    #[track_caller]
    pub fn folder(&self) -> PathBuf {
        self.disk.folder()
    }

    /// The node's disk.
    pub fn disk(&self) -> Disk {
        self.disk.clone()
    }
}

/// What the node with this name [shows](Host::show), unless it is down or still starting.
///
/// # Panics
/// If there is no such node, or if it shows nothing or another type.
#[track_caller]
pub fn shown<'a, T: 'static>(nodes: &Servers<'a, System>, name: &str) -> Option<&'a T> {
    let Some(place) = programs()?.programs.iter().position(|it| it.0 == name) else {
        panic!("there is no node “{name}”")
    };
    let node = nodes.get(NodeId(place as u16)).filter(|it| it.has_begun)?;
    let Some(value) = node.value.as_deref() else {
        panic!("“{name}” shows nothing. Call `host.show` at the start of its entry point")
    };
    let Some(value) = (value as &dyn Any).downcast_ref() else {
        panic!("“{name}” shows a `{}`, and not a `{}`", value.type_name(), type_name::<T>())
    };
    Some(value)
}

/// One of the nodes of [`Services`].
pub struct Program {
    services: Arc<Services>,
    host: Host,
    choices: UnboundedSender<u64>,
    has_begun: Cell<bool>,
}

/// The state of such a node.
pub struct Shown {
    value: Option<Box<dyn Value>>,
    /// Whether its entry point has got as far as its first `await`. A sync before that takes time.
    has_begun: bool,
}

impl Debug for Shown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Some(value) => value.fmt(f),
            None => f.write_str("unknown"),
        }
    }
}

impl App for Program {
    type State = Shown;

    async fn start(network: Network, disk: Disk) -> Program {
        let services =
            network.services().expect("only `Services::harness` builds a test of these nodes");
        let (choices, operations) = unbounded_channel();
        let host =
            Host { network, disk, show: Arc::default(), operations: Arc::new(operations.into()) };
        Program { services, host, choices, has_begun: Cell::new(false) }
    }

    async fn main(&self) {
        let Some((_, role, main)) = self.services.programs.get(self.host.network.id().index())
        else {
            panic!("the scenario has more nodes than the test has services")
        };
        self.has_begun.set(true);
        match main(self.host.clone()).await {
            Err(error) if *role == Role::Client => fail(format!("{HAS_FAILED}{error}")),
            Err(error) => {
                tracing::error!(target: "exit", "{HAS_FAILED}{error}");
                if let Some(thread) = Thread::current() {
                    let mut kernel = thread.lock();
                    kernel.error = Some(shorten(&kernel.folder.without_path(&error), ERROR_MAX));
                }
            }
            Ok(()) if *self.host.network.stop().borrow() => {}
            Ok(()) => std::future::pending().await,
        }
    }

    async fn operate(&self, choice: u64) {
        _ = self.choices.send(choice);
    }

    async fn state(&self) -> Shown {
        let value = self
            .host
            .show
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .as_ref()
            .map(|show| show());
        Shown { value, has_begun: self.has_begun.get() }
    }
}
