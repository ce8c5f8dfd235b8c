//! Runs a `Load` in `turmoil`, and prints how many messages arrived.

mod load;

use load::{Load, ROUND_US, listeners};
use std::cell::Cell;
use std::net::{IpAddr, Ipv4Addr};
use std::rc::Rc;
use std::time::Duration;
use turmoil::net::UdpSocket;

const PORT: u16 = 9_000;
const ANY: (IpAddr, u16) = (IpAddr::V4(Ipv4Addr::UNSPECIFIED), PORT);

fn main() {
    let (messages, load) = Load::read(std::env::args().skip(1));
    let under_way = match load {
        Load::Echo { clients, window } => clients * window,
        Load::Gossip { nodes } => nodes,
    };
    let mut sim = turmoil::Builder::new()
        .rng_seed(1)
        .simulation_duration(Duration::from_secs(1_000_000))
        .tick_duration(Duration::from_millis(1))
        .min_message_latency(Duration::from_millis(1))
        .max_message_latency(Duration::from_millis(10))
        .udp_capacity(2 * under_way as usize)
        .build();
    let received = Rc::new(Cell::new(0));
    match load {
        Load::Echo { clients, window } => echo(&mut sim, &received, messages, clients, window),
        Load::Gossip { nodes } => gossip(&mut sim, &received, messages, nodes),
    }
    sim.run().unwrap_or_else(|error| panic!("{error}"));
    println!("{}", received.get());
}

fn echo(
    sim: &mut turmoil::Sim,
    received: &Rc<Cell<u64>>,
    messages: u64,
    clients: u64,
    window: u64,
) {
    let count = received.clone();
    sim.host("server", move || {
        let count = count.clone();
        async move {
            let socket = UdpSocket::bind(ANY).await?;
            let mut data = [0; 16];
            loop {
                let (_, from) = socket.recv_from(&mut data).await?;
                count.set(count.get() + 1);
                socket.send_to(&data, from).await?;
            }
        }
    });
    for client in 0..clients {
        let count = received.clone();
        sim.client(format!("client{client}"), async move {
            let socket = UdpSocket::bind(ANY).await?;
            let server = (turmoil::lookup("server"), PORT);
            let mut data = [0; 16];
            for _ in 0..window {
                socket.send_to(&data, server).await?;
            }
            while count.get() < messages {
                socket.recv_from(&mut data).await?;
                count.set(count.get() + 1);
                socket.send_to(&data, server).await?;
            }
            Ok(())
        });
    }
}

fn gossip(sim: &mut turmoil::Sim, received: &Rc<Cell<u64>>, messages: u64, nodes: u64) {
    let all: Rc<[IpAddr]> = (0..nodes).map(|node| sim.lookup(format!("node{node}"))).collect();
    for me in 0..nodes {
        let (count, all) = (received.clone(), all.clone());
        sim.client(all[me as usize], async move {
            let socket = Rc::new(UdpSocket::bind(ANY).await?);
            let highest = Rc::new(Cell::new(me));
            let (ear, heard, counted) = (socket.clone(), highest.clone(), count.clone());
            tokio::task::spawn_local(async move {
                let mut data = [0; 16];
                while ear.recv_from(&mut data).await.is_ok() {
                    heard.set(heard.get().max(u128::from_le_bytes(data) as u64));
                    counted.set(counted.get() + 1);
                }
            });
            for round in (0..).take_while(|_| count.get() < messages) {
                tokio::time::sleep(Duration::from_micros(ROUND_US)).await;
                let data = u128::from(highest.get()).to_le_bytes();
                for to in listeners(me, round, nodes) {
                    socket.send_to(&data, (all[to as usize], PORT)).await?;
                }
            }
            assert_eq!(highest.get(), nodes - 1, "the rumour has spread");
            Ok(())
        });
    }
}
