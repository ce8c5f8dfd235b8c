//! Runs a `Load` in `madsim`, and prints how many messages arrived. Needs `--cfg madsim`.

mod load;

use load::{Load, ROUND_US, listeners};
use madsim::net::Endpoint;
use madsim::runtime::Runtime;
use madsim::task::JoinHandle;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

static RECEIVED: AtomicU64 = AtomicU64::new(0);

fn main() {
    let (messages, load) = Load::read(std::env::args().skip(1));
    let mut config = madsim::Config::default();
    config.net.send_latency = Duration::from_millis(1)..Duration::from_millis(10);
    let runtime = Runtime::with_seed_and_config(1, config);
    let tasks = match load {
        Load::Echo { clients, window } => echo(&runtime, messages, clients, window),
        Load::Gossip { nodes } => gossip(&runtime, messages, nodes),
    };
    runtime.block_on(async move {
        for task in tasks {
            task.await.unwrap();
        }
    });
    println!("{}", RECEIVED.load(Relaxed));
}

fn echo(runtime: &Runtime, messages: u64, clients: u64, window: u64) -> Vec<JoinHandle<()>> {
    let server: SocketAddr = ([10, 0, 0, 1], 9_000).into();
    let node = runtime.create_node().ip(server.ip()).build();
    node.spawn(async move {
        let socket = Endpoint::bind(server).await.unwrap();
        let mut data = [0; 16];
        loop {
            let (_, from) = socket.recv_from(1, &mut data).await.unwrap();
            RECEIVED.fetch_add(1, Relaxed);
            socket.send_to(from, 1, &data).await.unwrap();
        }
    });
    let mut tasks = Vec::new();
    for client in 0..clients {
        let own: SocketAddr = ([10, 0, 1, client as u8 + 1], 9_000).into();
        let node = runtime.create_node().ip(own.ip()).build();
        tasks.push(node.spawn(async move {
            madsim::time::sleep(Duration::from_millis(1)).await;
            let socket = Endpoint::bind(own).await.unwrap();
            let mut data = [0; 16];
            for _ in 0..window {
                socket.send_to(server, 1, &data).await.unwrap();
            }
            while RECEIVED.load(Relaxed) < messages {
                socket.recv_from(1, &mut data).await.unwrap();
                RECEIVED.fetch_add(1, Relaxed);
                socket.send_to(server, 1, &data).await.unwrap();
            }
        }));
    }
    tasks
}

fn gossip(runtime: &Runtime, messages: u64, nodes: u64) -> Vec<JoinHandle<()>> {
    let address = |node: u64| SocketAddr::from(([10, 0, 0, node as u8 + 1], 9_000));
    let task = |me| {
        runtime.create_node().ip(address(me).ip()).build().spawn(async move {
            let socket = Arc::new(Endpoint::bind(address(me)).await.unwrap());
            let highest = Arc::new(AtomicU64::new(me));
            let (ear, heard) = (socket.clone(), highest.clone());
            madsim::task::spawn(async move {
                let mut data = [0; 16];
                while ear.recv_from(1, &mut data).await.is_ok() {
                    heard.fetch_max(u128::from_le_bytes(data) as u64, Relaxed);
                    RECEIVED.fetch_add(1, Relaxed);
                }
            });
            for round in (0..).take_while(|_| RECEIVED.load(Relaxed) < messages) {
                madsim::time::sleep(Duration::from_micros(ROUND_US)).await;
                let data = u128::from(highest.load(Relaxed)).to_le_bytes();
                for to in listeners(me, round, nodes) {
                    socket.send_to(address(to), 1, &data).await.unwrap();
                }
            }
            assert_eq!(highest.load(Relaxed), nodes - 1, "the rumour has spread");
        })
    };
    (0..nodes).map(task).collect()
}
