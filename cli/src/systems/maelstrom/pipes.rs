//! A thread and a bounded queue for each pipe of a node, so that the driver never waits for one.

use super::group;
use std::fs::File;
use std::io::{self, ErrorKind, PipeReader, Read, Write};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, Sender, TryRecvError, channel, sync_channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::Instant;

/// The longest line that a node may print, in bytes.
pub const LINE_MAX: usize = 8_000_000;
const READ_BYTES: usize = 16 * 1024;
/// When this many batches are waiting, the pipe fills up and the node has to wait.
const BATCHES_MAX: usize = 16;
/// Input is written in pieces of this size, so that a slow reader's progress shows.
const WRITE_BYTES: usize = 4_096;
/// A longer unfinished line may just be a large message that takes time to write.
const UNFINISHED_MAX: usize = 64 * 1024;
/// How many of its bytes a diagnosis quotes.
const QUOTED_BYTES: usize = 120;

/// What one read has completed: whole lines, the start of a line that is too long, or the rest at
/// the end of the stream.
pub struct Batch {
    pub bytes: Vec<u8>,
    pub read_at: Instant,
}

/// A node's standard output or standard error.
pub struct Output {
    batches: Receiver<io::Result<Batch>>,
    pub is_closed: bool,
    /// The start of what has been read since the last line feed.
    unfinished: Arc<Mutex<Vec<u8>>>,
}

impl Output {
    /// Starts reading, and copies everything to `log`. Each batch unparks the calling thread.
    pub fn read(mut pipe: PipeReader, mut log: Option<File>) -> io::Result<Output> {
        let (sender, batches) = sync_channel(BATCHES_MAX);
        let driver = thread::current();
        let unfinished = Arc::new(Mutex::new(Vec::new()));
        let shared = unfinished.clone();
        let publish = move |line: &[u8]| {
            let length = if line.len() > UNFINISHED_MAX { 0 } else { line.len().min(QUOTED_BYTES) };
            line[..length].clone_into(&mut shared.lock().unwrap_or_else(PoisonError::into_inner));
        };
        thread::Builder::new().spawn(move || {
            let (mut buffer, mut pending) = ([0; READ_BYTES], Vec::new());
            loop {
                let new = match pipe.read(&mut buffer) {
                    Err(error) if error.kind() == ErrorKind::Interrupted => continue,
                    count => &buffer[..count.unwrap_or(0)],
                };
                let copied = log.as_mut().map_or(Ok(()), |log| log.write_all(new));
                pending.extend_from_slice(new);
                let rest = match new.iter().rev().position(|byte| *byte == b'\n') {
                    Some(after) => pending.split_off(pending.len() - after),
                    None if new.is_empty() || pending.len() > LINE_MAX => Vec::new(),
                    None => {
                        publish(&pending);
                        continue;
                    }
                };
                publish(&rest);
                let bytes = std::mem::replace(&mut pending, rest);
                let sent = sender.send(copied.map(|()| Batch { bytes, read_at: Instant::now() }));
                driver.unpark();
                if sent.is_err() || new.is_empty() {
                    return;
                }
            }
        })?;
        Ok(Output { batches, is_closed: false, unfinished })
    }

    /// The start of a line that has no line feed yet, unless it is blank.
    pub fn unfinished_line(&self) -> Option<String> {
        let line = self.unfinished.lock().unwrap_or_else(PoisonError::into_inner);
        Some(String::from_utf8_lossy(&line).trim().to_string()).filter(|line| !line.is_empty())
    }

    /// The next batch, if one is waiting. Fails if the log cannot be written.
    pub fn next(&mut self) -> io::Result<Option<Batch>> {
        let batch = self.batches.try_recv();
        self.is_closed = matches!(batch, Err(TryRecvError::Disconnected));
        batch.ok().transpose()
    }

    /// Waits until the stream has ended and its copy is complete, but no longer than the deadline.
    pub fn finish(&self, deadline: Instant) {
        while let Some(left) = deadline.checked_duration_since(Instant::now())
            && self.batches.recv_timeout(left).is_ok()
        {}
    }
}

/// A node's standard input. The caller bounds the queue by watching [`Input::backlog`].
pub struct Input {
    lines: Sender<String>,
    /// A copy of the node's end, which shows how much it has not read yet.
    pipe: PipeReader,
    written: Arc<AtomicU64>,
    queued: u64,
    consumed: u64,
}

impl Input {
    /// Also returns the node's end of the pipe.
    pub fn new() -> io::Result<(Input, PipeReader)> {
        let (pipe, mut writer) = io::pipe()?;
        let (lines, queue) = channel::<String>();
        let written = Arc::new(AtomicU64::new(0));
        let counter = written.clone();
        thread::Builder::new().spawn(move || -> io::Result<()> {
            for line in queue {
                for piece in line.as_bytes().chunks(WRITE_BYTES) {
                    writer.write_all(piece)?;
                    counter.fetch_add(piece.len() as u64, Ordering::SeqCst);
                }
            }
            Ok(())
        })?;
        Ok((Input { lines, pipe: pipe.try_clone()?, written, queued: 0, consumed: 0 }, pipe))
    }

    pub fn send(&mut self, mut line: String) {
        line.push('\n');
        self.queued += line.len() as u64;
        let _ = self.lines.send(line);
    }

    /// Whether the node has read anything since the last call.
    pub fn poll(&mut self) -> bool {
        // A write between these two steps can only make the result too low.
        let written = self.written.load(Ordering::SeqCst);
        let consumed = written.saturating_sub(group::unread(&self.pipe));
        let has_read = consumed > self.consumed;
        self.consumed = self.consumed.max(consumed);
        has_read
    }

    /// The bytes that the node has not been seen to read.
    pub fn backlog(&self) -> u64 {
        self.queued - self.consumed
    }
}
