//! Plays the payment service without faults, here and in turmoil, and prints how much simulated time
//! each covers in a second. Both have three hosts, one payment every 200 ms and one thread at a time.

#[allow(dead_code, reason = "the test's properties are not measured")]
#[path = "../tests/payments/node.rs"]
mod node;
#[path = "../tests/payments/service.rs"]
mod service;

use axum::http::Uri;
use happens_before_tokio::{Cluster, Harness, NodeId, Tokio};
use hyper_util::client::legacy::connect::{Connected, Connection};
use hyper_util::rt::TokioIo;
use service::{Journal, Ledger, Shop};
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use turmoil::net::{TcpListener, TcpStream};

const RUNS: u64 = 200;
const PAYMENTS: u64 = 48;
const INTERVAL: Duration = Duration::from_millis(200);
const LENGTH: Duration = Duration::from_secs(10);

fn main() {
    let threads = std::env::var("RUST_TEST_THREADS");
    assert_eq!(
        threads.as_deref(),
        Ok("1"),
        "set RUST_TEST_THREADS=1, because turmoil uses one core"
    );
    measure("Happens-Before", ours);
    measure("turmoil, with its tick of 1 ms", || in_turmoil(Duration::from_millis(1)));
    measure("turmoil, with a tick of 20 ms", || in_turmoil(Duration::from_millis(20)));
}

fn measure(name: &str, play: impl Fn()) {
    let begun = Instant::now();
    play();
    let speed = (LENGTH * RUNS as u32).div_duration_f64(begun.elapsed());
    println!("{name}: {speed:.0} simulated seconds per second");
}

/// Orders alternate between n2 and n3.
fn shop_of(order: u64) -> u64 {
    2 + order % 2
}

fn ours() {
    let line = |order| {
        let time_ms = INTERVAL.as_millis() as u64 * order;
        format!("at {time_ms}ms tell n{} operation {order}\n", shop_of(order))
    };
    let lines: String = (0..PAYMENTS).map(line).collect();
    Harness::<Cluster<Tokio<node::Node<false>>>>::new("speed")
        .scenario(&format!("protocol library\nnodes 3\n{lines}end {}s\n", LENGTH.as_secs()))
        .seeds(0..RUNS)
        .sometimes("All orders are charged", |nodes| {
            nodes.get(NodeId(0)).is_some_and(|it| it.charges.len() as u64 == PAYMENTS)
        })
        .try_run()
        .unwrap();
}

fn in_turmoil(tick: Duration) {
    for seed in 0..RUNS {
        let mut builder = turmoil::Builder::new();
        builder.rng_seed(seed).tick_duration(tick).simulation_duration(2 * LENGTH);
        let mut sim = builder.max_message_latency(Duration::from_millis(40)).build();
        let ledger = Ledger::open(Memory, &[], false);
        let router = ledger.router();
        sim.host("n1", move || {
            let router = router.clone();
            async move {
                let listener = TcpListener::bind((Ipv4Addr::UNSPECIFIED, 80)).await?;
                Ok(axum::serve(Listener(listener), router).await?)
            }
        });
        for node in [2, 3] {
            sim.client(format!("n{node}"), async move {
                let connect = |_: Uri| {
                    Box::pin(async {
                        TcpStream::connect("n1:80").await.map(Socket).map(TokioIo::new)
                    })
                };
                let shop = Shop::new(tower::service_fn(connect), "http://n1");
                let begun = tokio::time::Instant::now();
                for order in (0..PAYMENTS).filter(|it| shop_of(*it) == node) {
                    tokio::time::sleep_until(begun + INTERVAL * order as u32).await;
                    shop.pay(order).await;
                }
                tokio::time::sleep_until(begun + LENGTH).await;
                Ok(())
            });
        }
        sim.run().unwrap();
        assert_eq!(ledger.charges.lock().unwrap().len() as u64, PAYMENTS);
    }
}

struct Memory;

impl Journal for Memory {
    fn append(&self, _: Vec<u8>) {}

    async fn sync(&self) {}
}

struct Listener(TcpListener);

impl axum::serve::Listener for Listener {
    type Io = TcpStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (TcpStream, SocketAddr) {
        self.0.accept().await.unwrap()
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.0.local_addr()
    }
}

/// turmoil's stream, with the trait that hyper's client asks for.
struct Socket(TcpStream);

impl Connection for Socket {
    fn connected(&self) -> Connected {
        Connected::new()
    }
}

impl AsyncRead for Socket {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(cx, buffer)
    }
}

impl AsyncWrite for Socket {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.0).poll_write(cx, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_shutdown(cx)
    }
}
