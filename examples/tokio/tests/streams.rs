//! Tests of `happens-before-tokio` itself: a stream behaves as TCP does for an application.

use happens_before_tokio::{App, Cluster, Disk, Harness, Network, NodeId, Stream, Tokio};
use std::io::{self, ErrorKind};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::time::{Instant, sleep};

/// Every node echoes what it gets on port 7, and never reads on port 9. An operation opens a stream.
struct Echo {
    network: Network,
    seen: Arc<Mutex<Seen>>,
}

#[derive(Clone, Debug, Default)]
struct Seen {
    open: u32,
    /// How each operation has ended, and after how many milliseconds.
    ends: Vec<(Result<(), ErrorKind>, u128)>,
    has_read_a_piece: bool,
    unread_bytes: usize,
}

// The operations. The choice is one of these plus the number of the peer.
const ROUNDS: u64 = 0;
const LARGE: u64 = 10;
const NO_LISTENER: u64 = 20;
const NO_READER: u64 = 30;

impl App for Echo {
    type State = Seen;

    async fn start(network: Network, _: Disk) -> Echo {
        let (echo, deaf) = (network.listen(7).unwrap(), network.listen(9).unwrap());
        assert_eq!(network.listen(7).unwrap_err().kind(), ErrorKind::AddrInUse);
        tokio::spawn(async move {
            let _deaf = deaf;
            while let Ok((stream, _)) = echo.accept().await {
                tokio::spawn(async move {
                    let (mut reader, mut writer) = tokio::io::split(stream);
                    tokio::io::copy(&mut reader, &mut writer).await
                });
            }
        });
        Echo { network, seen: Arc::default() }
    }

    async fn operate(&self, choice: u64) {
        let (peer, begun) = (self.network.host(NodeId(choice as u16 % 10 % 3)), Instant::now());
        self.seen.lock().unwrap().open += 1;
        let port = match choice / 10 * 10 {
            NO_LISTENER => 8,
            NO_READER => 9,
            _ => 7,
        };
        let result = match self.network.connect(&format!("{peer}:{port}")).await {
            Ok(stream) if choice / 10 * 10 == NO_READER => self.flood(stream).await,
            Ok(stream) if choice / 10 * 10 == LARGE => self.large(stream).await,
            Ok(stream) => self.rounds(stream, choice).await,
            Err(error) => Err(error),
        };
        let mut seen = self.seen.lock().unwrap();
        seen.open -= 1;
        seen.ends.push((result.map_err(|it| it.kind()), begun.elapsed().as_millis()));
    }

    async fn state(&self) -> Seen {
        self.seen.lock().unwrap().clone()
    }
}

impl Echo {
    /// Writes ten lines without waiting for their echo, closes its half, and reads them all back.
    async fn rounds(&self, mut stream: Stream, name: u64) -> io::Result<()> {
        let lines: Vec<String> = (0..10).map(|it| format!("line {it} of {name:04}\n")).collect();
        for line in &lines {
            stream.write_all(line.as_bytes()).await?;
            sleep(Duration::from_millis(100)).await;
        }
        stream.shutdown().await?;
        let (sent, mut echo) = (lines.concat().into_bytes(), Vec::with_capacity(1_000));
        while stream.read_buf(&mut echo).await? > 0 {
            assert!(sent.starts_with(&echo), "{}", String::from_utf8_lossy(&echo));
            self.seen.lock().unwrap().has_read_a_piece |= echo.len() % lines[0].len() > 0;
        }
        if echo == sent { Ok(()) } else { Err(ErrorKind::UnexpectedEof.into()) }
    }

    async fn large(&self, stream: Stream) -> io::Result<()> {
        let sent: Vec<u8> = (0..700_000).map(|it| (it % 251) as u8).collect();
        let ((mut reader, mut writer), mut echo) = (tokio::io::split(stream), vec![0; sent.len()]);
        tokio::try_join!(writer.write_all(&sent), reader.read_exact(&mut echo))?;
        assert!(echo == sent);
        Ok(())
    }

    async fn flood(&self, mut stream: Stream) -> io::Result<()> {
        loop {
            let written = stream.write(&[0; 10_000]).await?;
            self.seen.lock().unwrap().unread_bytes += written;
        }
    }
}

type Test = Harness<Cluster<Tokio<Echo>>>;

#[test]
fn bytes_arrive_once_and_in_order_under_all_faults() {
    let ended = |kind| move |seen: &Seen| seen.ends.iter().any(|it| it.0 == kind);
    let mut test = Test::new("streams").operations_every(Duration::from_millis(300)).seeds(0..30);
    let errors = [
        ErrorKind::ConnectionReset,
        ErrorKind::ConnectionRefused,
        ErrorKind::BrokenPipe,
        ErrorKind::UnexpectedEof,
    ];
    for kind in errors.map(Err).into_iter().chain([Ok(())]) {
        let name = format!("A stream ends with {kind:?}");
        test = test.sometimes(&name, move |nodes| nodes.up().any(|(_, it)| ended(kind)(it)));
    }
    test.sometimes("A line is split", |nodes| nodes.up().any(|(_, it)| it.has_read_a_piece)).run();
}

/// Without a crash, no stream is left waiting for something that will never come.
#[test]
fn every_stream_ends_once_the_network_has_healed() {
    Test::new("healing")
        .operations_every(Duration::from_millis(300))
        .chaos(8..=8, "partition pause clock link")
        .seeds(0..30)
        .eventually("Every stream has ended", Duration::from_secs(30), |nodes| {
            match nodes.up().find(|(_, it)| it.open > 0 && it.unread_bytes == 0) {
                Some((id, it)) => Err(format!("{} has {} open.", nodes.name(id), it.open)),
                None => Ok(()),
            }
        })
        .run();
}

/// What n1 has seen by the end of a scenario in which it begins one operation with n2, at 1 s.
fn seen_after(operation: u64, faults: &str) -> Seen {
    let last = Arc::new(Mutex::new(Seen::default()));
    let kept = last.clone();
    let choice = operation + 1;
    let lines = format!("at 1s tell n1 operation {choice}\n{faults}\nend 140s");
    Test::new("one stream")
        .scenario(&format!("scenario \"one stream\"\nprotocol library\nnodes 3\nseed 1\n{lines}\n"))
        .always("It is watched", move |nodes| {
            nodes.get(NodeId(0)).inspect(|it| kept.lock().unwrap().clone_from(&it.state));
            Ok(())
        })
        .run();
    last.lock().unwrap().clone()
}

/// The first lost segment is sent again after 0.2, 0.6, 1.4, 3, 6.2, 12.6 and 25.4 s.
#[test]
fn a_partition_stalls_a_stream_until_its_timer_fires() {
    let seen = seen_after(ROUNDS, "at 1500ms partition n1 | n2 n3\nat 15s heal");
    assert!(matches!(seen.ends[..], [(Ok(()), 25_500..26_500)]), "{seen:?}");
}

#[test]
fn after_a_power_cut_a_writer_is_reset_once_the_machine_is_back() {
    let seen = seen_after(ROUNDS, "at 1500ms crash n2\nat 4s restart n2");
    assert!(matches!(seen.ends[..], [(Err(ErrorKind::ConnectionReset), 3_000..4_000)]), "{seen:?}");
}

#[test]
fn a_port_without_a_listener_and_a_process_that_was_killed_refuse() {
    for seen in [seen_after(NO_LISTENER, ""), seen_after(ROUNDS, "at 500ms kill n2")] {
        assert!(matches!(seen.ends[..], [(Err(ErrorKind::ConnectionRefused), ..100)]), "{seen:?}");
    }
}

#[test]
fn a_machine_without_power_does_not_answer() {
    let seen = seen_after(ROUNDS, "at 500ms crash n2");
    assert_eq!(seen.ends, [(Err(ErrorKind::TimedOut), 127_000)]);
}

#[test]
fn a_writer_waits_for_its_reader() {
    let seen = seen_after(NO_READER, "");
    assert_eq!((seen.open, seen.unread_bytes), (1, 256 << 10));
    let seen = seen_after(LARGE, "");
    assert!(matches!(seen.ends[..], [(Ok(()), _)]), "{seen:?}");
}
