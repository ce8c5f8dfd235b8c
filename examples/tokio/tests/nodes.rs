//! Tests of `happens-before-tokio` itself: a node's entropy, clocks, disk, panics and log.

use happens_before_tokio::clients::{Operation, Request, StateMachine};
use happens_before_tokio::{
    App, Client, Cluster, Disk, Failure, Harness, Network, Tokio, WithClients,
};
use std::hash::{BuildHasher, RandomState};
use std::sync::Mutex;
use std::time::{Duration, Instant, SystemTime};
use tokio::time::sleep;

/// Draws from each source of randomness, and sends the numbers to every node.
struct Dice([u64; 5]);

impl App for Dice {
    type State = [u64; 5];

    async fn start(network: Network, _: Disk) -> Dice {
        let hash = RandomState::new().hash_one(0);
        let numbers =
            [hash, rand_07::random(), rand_08::random(), rand_09::random(), rand_010::random()];
        for node in network.nodes() {
            network.send(node, format!("{numbers:?}")).unwrap();
        }
        Dice(numbers)
    }

    async fn state(&self) -> [u64; 5] {
        self.0
    }
}

/// A test with one seed also plays it twice, and compares every message.
#[test]
fn hash_maps_and_every_version_of_rand_are_seeded() {
    let test = Harness::<Cluster<Tokio<Dice>>>::new("dice").seeds(0..1);
    test.always("Each node has numbers of its own", |nodes| {
        let mut all: Vec<u64> = nodes.up().flat_map(|(_, it)| it.state).collect();
        all.sort_unstable();
        if all.windows(2).all(|pair| pair[0] != pair[1]) { Ok(()) } else { Err(format!("{all:?}")) }
    })
    .run();
}

/// One server with a write-ahead log.
struct Log<const SYNCS: bool>(Mutex<StateMachine>, Disk);

impl<const SYNCS: bool> App for Log<SYNCS> {
    type State = ();

    async fn start(_: Network, disk: Disk) -> Self {
        let mut state = StateMachine::default();
        disk.records().iter().for_each(|record| _ = state.apply(&Request::from_bytes(record)));
        Log(Mutex::new(state), disk)
    }

    async fn serve(&self, request: Request, client: Client) {
        if request.operation != Operation::Get {
            self.1.write(request.to_bytes());
        }
        let reply = self.0.lock().unwrap().apply(&request);
        if SYNCS {
            self.1.sync().await;
        }
        client.reply(reply);
    }

    async fn state(&self) {}
}

#[test]
fn a_write_survives_a_power_cut_only_after_its_sync() {
    fn test<const SYNCS: bool>() -> Harness<WithClients<Tokio<Log<SYNCS>>>> {
        Harness::new("log").nodes(1..=1).line("disk 10ms..80ms").seeds(0..30)
    }
    test::<true>().run();
    assert_eq!(
        test::<false>().try_run().expect_err("a write is lost").check,
        "Clients see one copy"
    );
}

/// Declares a program that only runs these statements at its start.
macro_rules! program {
    ($name:ident, |$network:pat_param, $disk:pat_param| $body:expr) => {
        struct $name;

        impl App for $name {
            type State = ();

            async fn start($network: Network, $disk: Disk) -> $name {
                $body;
                $name
            }

            async fn state(&self) {}
        }
    };
}

fn failure_of<A: App>() -> Box<Failure> {
    let test = Harness::<Cluster<Tokio<A>>>::new("fails").chaos(0..=0, "");
    test.shrinking(Duration::ZERO).try_run().expect_err("it fails")
}

#[test]
fn std_time_follows_the_node_and_repeats() {
    program!(Watch, |network, _| tokio::spawn(async move {
        loop {
            let (before, wall) = (Instant::now(), SystemTime::now());
            sleep(Duration::from_millis(7)).await;
            assert!(before.elapsed() >= Duration::from_millis(7));
            assert_eq!(tokio::time::Instant::now().into_std(), Instant::now());
            network.send(network.id(), format!("{before:?} {wall:?}")).unwrap();
        }
    }));
    Harness::<Cluster<Tokio<Watch>>>::new("watch").seeds(0..1).run();
}

#[test]
fn the_wall_clock_of_std_time_can_jump_back() {
    program!(Trusts, |_, _| tokio::spawn(async {
        loop {
            let before = SystemTime::now();
            sleep(Duration::from_millis(50)).await;
            before.elapsed().expect("time goes forwards");
        }
    }));
    let test = Harness::<Cluster<Tokio<Trusts>>>::new("trusts").chaos(8..=8, "clock");
    let failure = test.try_run().expect_err("a clock is set back");
    assert!(failure.statement.contains("time goes forwards"), "{failure}");
}

#[test]
fn other_threads_keep_the_real_clock() {
    let before = Instant::now();
    std::thread::sleep(Duration::from_millis(5));
    assert!(before.elapsed() >= Duration::from_millis(5));
}

#[test]
fn a_panic_in_a_task_fails_the_test_on_time_with_its_place_and_the_log() {
    program!(Panics, |network, _| tokio::spawn(async move {
        sleep(Duration::from_secs(3 + u64::from(network.id().0))).await;
        let _span = tracing::info_span!("job", id = 7).entered();
        tracing::debug!("this is below the default level");
        tracing::warn!(attempts = 2, "about to give up");
        panic!("the task gives up");
    }));
    let failure = failure_of::<Panics>();
    assert!(failure.statement.starts_with("n1 panicked at tests/nodes.rs:"), "{failure}");
    assert!(failure.statement.contains("the task gives up"), "{failure}");
    assert_eq!(failure.time_us, 3_000_000, "{failure}");
    let report = failure.to_string();
    assert!(
        report.contains("3 s  n1  WARN job{id=7}: nodes: about to give up attempts=2"),
        "{report}"
    );
    assert!(!report.contains("below the default level"), "{report}");
}

#[test]
fn a_mistake_in_the_set_up_is_named_instead_of_hanging() {
    program!(Waits, |_, disk| {
        disk.write([1]);
        disk.sync().await
    });
    program!(Spins, |_, _| tokio::spawn(async {
        loop {
            tokio::task::yield_now().await;
        }
    }));
    program!(Sleeps, |_, _| sleep(Duration::from_secs(5)).await);
    program!(WrongHost, |network, _| network.connect("payments:80").await.unwrap());
    for (failure, advice) in [
        (failure_of::<Waits>(), "Spawn a task for that"),
        (failure_of::<Spins>(), "Let its loop sleep"),
        (failure_of::<Sleeps>(), "`App::start` waits for a timer"),
        (failure_of::<WrongHost>(), "Use a host from n1 to n3"),
    ] {
        assert!(failure.statement.contains(advice), "{failure}");
    }
}
