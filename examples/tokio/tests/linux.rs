//! Tests of `happens-before-tokio` itself: the same calls on its sockets and on real ones have the same results.

use happens_before_tokio::Services;
use rand_010::rngs::StdRng;
use rand_010::{RngExt, SeedableRng};
use socket2::SockRef;
use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream, UdpSocket};
use std::sync::{Arc, Mutex};
use std::thread::sleep;
use std::time::Duration;

const SCRIPTS: u64 = 400;

#[derive(Clone, Copy, Debug)]
enum Call {
    Write,
    Read,
    Peek,
    ShutDown,
    TakeError,
    PeerAddress,
    /// A killed process has its sockets closed in the same way.
    Close,
    Abort,
}

/// Calls on the two ends of a connection.
fn script(seed: u64) -> Vec<(usize, Call)> {
    use Call::*;
    let calls = [
        Write,
        Write,
        Write,
        Read,
        Read,
        Read,
        Peek,
        ShutDown,
        TakeError,
        PeerAddress,
        Close,
        Close,
        Abort,
    ];
    let mut random = StdRng::seed_from_u64(seed);
    (0..12)
        .map(|_| (random.random_range(0..2), calls[random.random_range(0..calls.len())]))
        .collect()
}

fn outcome<T: std::fmt::Debug>(result: io::Result<T>) -> String {
    format!("{:?}", result.map_err(|it| it.kind()))
}

/// `pause` is long enough for each call's segments and their answers to arrive.
fn play(seed: u64, pause: Duration) -> io::Result<Vec<String>> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let mut ends = [Some(TcpStream::connect(listener.local_addr()?)?), Some(listener.accept()?.0)];
    for stream in ends.iter().flatten() {
        stream.set_nonblocking(true)?;
        stream.set_nodelay(true)?;
    }
    let mut results = Vec::new();
    for (end, call) in script(seed) {
        let Some(stream) = &mut ends[end] else { continue };
        let result = match call {
            Call::Write => outcome(stream.write(&[1])),
            Call::Read => outcome(stream.read(&mut [0])),
            Call::Peek => outcome(stream.peek(&mut [0])),
            Call::ShutDown => outcome(stream.shutdown(Shutdown::Write)),
            Call::TakeError => outcome(stream.take_error().map(|it| it.map(|it| it.kind()))),
            Call::PeerAddress => outcome(stream.peer_addr().map(drop)),
            Call::Close | Call::Abort => {
                let linger = matches!(call, Call::Abort).then_some(Duration::ZERO);
                let result = outcome(SockRef::from(&*stream).set_linger(linger));
                ends[end] = None;
                result
            }
        };
        results.push(format!("{end} {call:?}: {result}"));
        sleep(pause);
    }
    Ok(results)
}

/// What needs no connection that works.
fn play_without_connection(pause: Duration) -> io::Result<Vec<String>> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let address = listener.local_addr()?;
    let mut results = vec![outcome(TcpListener::bind(address).map(drop))];
    let mut unaccepted = TcpStream::connect_timeout(&address, Duration::from_secs(5))?;
    unaccepted.set_read_timeout(Some(pause))?;
    results.push(outcome(unaccepted.read(&mut [0])));
    drop(listener);
    sleep(pause);
    results.extend([
        outcome(unaccepted.read(&mut [0])),
        outcome(TcpStream::connect(address).map(drop)),
    ]);

    let [one, other] = [UdpSocket::bind("127.0.0.1:0")?, UdpSocket::bind("127.0.0.1:0")?];
    results
        .extend([outcome(one.send(&[1])), outcome(one.send_to(&[0; 70_000], other.local_addr()?))]);
    for bytes in [&b"long"[..], b""] {
        one.send_to(bytes, other.local_addr()?)?;
        let (length, from) = other.recv_from(&mut [0; 2])?;
        results.push(format!("{length} {}", from.port() == one.local_addr()?.port()));
    }
    other.set_nonblocking(true)?;
    results.push(outcome(other.recv(&mut [0])));
    Ok(results)
}

fn play_all(pause: Duration) -> io::Result<Vec<Vec<String>>> {
    (0..SCRIPTS).map(|seed| play(seed, pause)).chain([play_without_connection(pause)]).collect()
}

#[test]
fn sockets_answer_as_those_of_linux_do() {
    let real = play_all(Duration::from_millis(1)).unwrap();
    let simulated = Arc::new(Mutex::new(Vec::new()));
    let results = simulated.clone();
    Services::new("linux")
        .service("host", async move |_| {
            play_all(Duration::from_millis(20)).map(|it| *results.lock().unwrap() = it)
        })
        .harness()
        .scenario("protocol library\nnodes 1\nseed 1\nlatency 1ms..2ms\nend 120s\n")
        .run();
    let simulated = simulated.lock().unwrap();
    assert_eq!(simulated.len(), real.len());
    let differing = Vec::from_iter(
        (0..).zip(real.iter().zip(&*simulated)).filter(|(_, (real, ours))| real != ours),
    );
    for (seed, (real, ours)) in &differing {
        println!("seed {seed}\n  Linux: {real:?}\n  ours:  {ours:?}");
    }
    assert_eq!(differing.len(), 0);
    for error in [
        "ConnectionReset",
        "BrokenPipe",
        "NotConnected",
        "ConnectionRefused",
        "WouldBlock",
        "Ok(0)",
    ] {
        assert!(real.iter().flatten().any(|it| it.contains(error)), "no script gets {error}");
    }
}
