//! Tests of the runtime: its entropy, its disk and its panics.

#[path = "../runtime/mod.rs"]
mod runtime;

use happens_before_test::clients::{Operation, Request, StateMachine, WithClients};
use happens_before_test::{Cluster, Harness};
use runtime::{App, Client, Disk, Network, Tokio};
use std::hash::{BuildHasher, RandomState};
use std::time::Duration;

/// Draws from each source of randomness, and sends the numbers to every node.
struct Dice([u64; 5]);

impl App for Dice {
    type State = [u64; 5];

    async fn start(network: Network, _: Disk) -> Dice {
        let hash = RandomState::new().hash_one(0);
        let numbers =
            [hash, rand_07::random(), rand_08::random(), rand_09::random(), rand_010::random()];
        for node in network.nodes {
            network.outgoing.send((node, format!("{numbers:?}").into_bytes())).unwrap();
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
struct Log<const SYNCS: bool>(StateMachine, Disk);

impl<const SYNCS: bool> App for Log<SYNCS> {
    type State = ();

    async fn start(_: Network, disk: Disk) -> Self {
        let mut state = StateMachine::default();
        disk.records.iter().for_each(|record| _ = state.apply(&Request::from_bytes(record)));
        Log(state, disk)
    }

    fn serve(&mut self, request: Request, client: Client) {
        if request.operation != Operation::Get {
            self.1.write(request.to_bytes());
        }
        let (reply, disk) = (self.0.apply(&request), self.1.clone());
        tokio::spawn(async move {
            if SYNCS {
                disk.sync().await;
            }
            client.reply(reply);
        });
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

struct WaitsAtStart;

impl App for WaitsAtStart {
    type State = ();

    async fn start(_: Network, disk: Disk) -> WaitsAtStart {
        disk.write(vec![1]);
        disk.sync().await;
        WaitsAtStart
    }

    async fn state(&self) {}
}

#[test]
fn a_start_that_waits_for_the_disk_fails_instead_of_hanging() {
    let failure =
        Harness::<Cluster<Tokio<WaitsAtStart>>>::new("waits").try_run().expect_err("it waits");
    assert!(failure.statement.contains("Spawn a task for that"), "{failure}");
}

struct Panics;

impl App for Panics {
    type State = ();

    async fn start(_: Network, _: Disk) -> Panics {
        tokio::spawn(async {
            tokio::time::sleep(Duration::from_secs(3)).await;
            panic!("the task gives up");
        });
        Panics
    }

    async fn state(&self) {}
}

#[test]
fn a_panic_in_a_task_fails_the_test_on_time() {
    let test = Harness::<Cluster<Tokio<Panics>>>::new("panics").chaos(0..=0, "");
    let failure = test.try_run().expect_err("it panics");
    assert!(failure.statement.contains("main.rs:"), "{failure}");
    assert!(failure.statement.contains("the task gives up"), "{failure}");
    assert!((3_000_000..=3_020_000).contains(&failure.time_us), "{failure}");
}
