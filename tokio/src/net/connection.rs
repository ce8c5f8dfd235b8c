//! One end of a TCP connection, with the errors and the timers that Linux has.
//!
//! The network keeps a connection's segments in order unless it loses or holds one. The receiver then drops
//! those that follow, and the sender's timer sends them all again. So each takes effect in a step of its own.

use super::addresses::host_of;
use super::options::Timers;
use super::origins::Step;
use super::packet::{Content, Receipt, Segment, StreamId};
use super::{Errno, Events};
use crate::labels::{Label, Labeller};
use happens_before_test::library::Random;
use libc::{EAGAIN, EPOLLERR, EPOLLHUP, EPOLLIN, EPOLLOUT, EPOLLRDHUP};
use rand_core::Rng;
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

/// A writer waits while its peer has this many bytes to read, as it does when TCP's buffers are full.
const WINDOW: usize = 256 << 10;
/// One in this many reads and writes takes only some of the bytes, and one in this many segments is
/// sent in two parts.
const SPLIT_ONE_IN: u64 = 8;

/// The first wait before a segment is sent again. Each further one is twice as long, up to a limit.
const RESEND: Duration = Duration::from_millis(200);
const RESEND_HANDSHAKE: Duration = Duration::from_secs(1);
const RESEND_MAX: Duration = Duration::from_secs(120);
const CONNECT_TIMEOUT: Duration = Duration::from_secs(127);
/// How long a connection lasts once the program has closed its socket.
const ORPHAN_TIMEOUT: Duration = Duration::from_secs(60);
/// How often a writer that has to wait asks whether its peer is still there.
const WINDOW_PROBE: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Connecting,
    Open,
    /// It has been refused or reset, or has timed out.
    Failed,
}

/// The timer of the segments that have not been delivered.
#[derive(Clone, Copy)]
struct Resend {
    /// When the last one was delivered.
    since: Duration,
    wait: Duration,
    due: Duration,
}

pub struct Connection {
    id: StreamId,
    /// The port of this end, and that of the other.
    pub ports: (u16, u16),
    pub timers: Timers,
    phase: Phase,
    /// It is reported once.
    pub error: Option<Errno>,
    changes: u64,

    received: VecDeque<u8>,
    /// The step in which the last of them arrived.
    pub arrival: Option<Step>,
    /// How many bytes have been read here without the peer knowing it.
    unreported: usize,
    has_peer_closed: bool,
    has_stopped_reading: bool,
    /// When the peer was last known to be there.
    heard: Duration,
    /// The HTTP request that has arrived since the program last wrote anything.
    unanswered: Option<String>,

    unsent: Vec<Content>,
    undelivered: VecDeque<Arc<Segment>>,
    sent: u64,
    receipt: Receipt,
    resend: Option<Resend>,
    /// How many bytes have been written that the peer is not known to have read.
    unread: usize,
    has_closed: bool,
    /// The program has closed its socket.
    is_orphan: bool,
    labeller: Labeller,
}

/// # What the program does
impl Connection {
    pub fn open(id: StreamId, ports: (u16, u16), timers: Timers) -> Connection {
        let unsent = vec![Content::Connect { from_port: ports.0, to_port: ports.1 }];
        Connection { phase: Phase::Connecting, unsent, ..Connection::accept(id, ports, timers) }
    }

    pub fn accept(id: StreamId, ports: (u16, u16), timers: Timers) -> Connection {
        Connection {
            id,
            ports,
            timers,
            phase: Phase::Open,
            error: None,
            changes: 0,
            received: VecDeque::new(),
            arrival: None,
            unreported: 0,
            has_peer_closed: false,
            has_stopped_reading: false,
            heard: Duration::ZERO,
            unanswered: None,
            unsent: vec![Content::Accept],
            undelivered: VecDeque::new(),
            sent: 0,
            receipt: Receipt::default(),
            resend: None,
            unread: 0,
            has_closed: false,
            is_orphan: false,
            labeller: Labeller::default(),
        }
    }

    /// Whether it has been established, and has neither failed nor been closed by both ends.
    pub fn is_connected(&self) -> bool {
        self.is_open() && !(self.has_closed && self.has_peer_closed)
    }

    fn is_open(&self) -> bool {
        self.phase == Phase::Open
    }

    pub fn is_connecting(&self) -> bool {
        self.phase == Phase::Connecting
    }

    pub fn unread_bytes(&self) -> usize {
        self.received.len()
    }

    /// Takes up to `most` bytes, or leaves them there if it only peeks. There are none at the end of the stream.
    pub fn read(
        &mut self,
        most: usize,
        peeks: bool,
        random: &mut Random,
    ) -> Result<Vec<u8>, Errno> {
        if self.received.is_empty() && most > 0 && !self.has_peer_closed {
            return match self.error.take() {
                Some(error) => Err(error),
                None if self.phase == Phase::Failed || self.has_stopped_reading => Ok(Vec::new()),
                None => Err(EAGAIN),
            };
        }
        let available = self.received.len().min(most);
        if peeks {
            return Ok(self.received.iter().take(available).copied().collect());
        }
        let count = self.piece(available, random);
        self.unreported += count;
        if self.unreported >= WINDOW / 2 && self.is_open() {
            self.unsent.push(Content::Window(std::mem::take(&mut self.unreported)));
        }
        Ok(self.received.drain(..count).collect())
    }

    pub fn write(&mut self, bytes: &[u8], random: &mut Random) -> Result<usize, Errno> {
        if self.phase == Phase::Failed || self.has_closed {
            return Err(self.error.take().unwrap_or(libc::EPIPE));
        } else if self.is_connecting() || self.unread >= WINDOW {
            return Err(EAGAIN);
        }
        let count = self.piece(bytes.len().min(WINDOW - self.unread), random);
        (self.unread, self.unanswered) = (self.unread + count, None);
        match self.unsent.last_mut() {
            Some(Content::Bytes(unsent)) => unsent.extend(&bytes[..count]),
            _ => self.unsent.extend((count > 0).then(|| Content::Bytes(bytes[..count].to_vec()))),
        }
        Ok(count)
    }

    /// `how` is `SHUT_RD`, `SHUT_WR` or `SHUT_RDWR`.
    pub fn shut_down(&mut self, how: i32) -> Result<(), Errno> {
        if !self.is_connected() {
            return Err(libc::ENOTCONN);
        }
        self.changes += 1;
        self.has_stopped_reading |= how != libc::SHUT_WR;
        if how != libc::SHUT_RD && !std::mem::replace(&mut self.has_closed, true) {
            self.unsent.push(Content::Close);
        }
        Ok(())
    }

    /// The program has closed its socket. If there are bytes still to read, that resets the connection.
    /// Returns a sentence for the report if it gives up a request because the client has gone.
    pub fn close(&mut self, aborts: bool) -> Option<String> {
        let how = if self.has_peer_closed { "closed" } else { "lost" };
        let cancelled = self.unanswered.take().filter(|_| self.has_peer_closed || !self.is_open());
        match self.phase {
            Phase::Open if aborts || !self.received.is_empty() => self.abort(),
            Phase::Open => _ = self.shut_down(libc::SHUT_WR),
            Phase::Connecting => self.fail(libc::ECONNABORTED),
            Phase::Failed => {}
        }
        self.is_orphan = true;
        let client = host_of(self.id.peer);
        cancelled.map(|it| {
            format!("{it} ends without an answer, because {client} has {how} the connection.")
        })
    }

    /// The connection's events, and a number that grows whenever it may have new ones.
    pub fn events(&self) -> (Events, u64) {
        let has_failed = self.phase == Phase::Failed;
        let is_at_end = has_failed || self.has_peer_closed || self.has_stopped_reading;
        let all = [
            (EPOLLIN, is_at_end || !self.received.is_empty()),
            (EPOLLRDHUP, is_at_end),
            (EPOLLOUT, has_failed || self.has_closed || self.is_open() && self.unread < WINDOW),
            (EPOLLHUP, has_failed || is_at_end && self.has_closed),
            (EPOLLERR, self.error.is_some()),
        ];
        (all.iter().filter(|it| it.1).map(|it| it.0).sum(), self.changes)
    }

    /// How many of these bytes a read or a write takes. After only some, tokio waits for a new event.
    fn piece(&mut self, length: usize, random: &mut Random) -> usize {
        let count = piece(length, random);
        self.changes += u64::from(count < length || self.has_peer_closed);
        count
    }
}

/// # What the network does
impl Connection {
    /// Returns a sentence for the report if the segment cancels a request.
    pub fn receive(&mut self, segment: &Segment, now: Duration) -> Option<String> {
        match segment.content {
            _ if self.phase == Phase::Failed => {
                self.unsent.extend(segment.calls_for_reset().then_some(Content::Reset));
            }
            Content::Reset => self.fail(self.error_of_reset()),
            // It counts as delivered only once its answer has arrived, so its sender may repeat it.
            Content::Connect { .. } => {}
            _ if segment.sequence != segment.receipt.count() => {}
            Content::Accept if self.is_connecting() => {
                self.phase = Phase::Open;
                self.receipt.add_one();
                self.deliver(segment, now);
            }
            // The peer has restarted during the handshake, or the program has gone.
            Content::Accept => self.abort(),
            Content::Bytes(_) if self.is_orphan => self.abort(),
            _ => {
                self.deliver(segment, now);
                let is_cancelled = !self.id.is_opener && segment.label.as_ref()?.cancels_call();
                return is_cancelled.then(|| format!("{} cancels a call.", host_of(self.id.peer)));
            }
        }
        None
    }

    fn deliver(&mut self, segment: &Segment, now: Duration) {
        segment.receipt.add_one();
        (self.heard, self.changes) = (now, self.changes + 1);
        match &segment.content {
            Content::Bytes(bytes) => self.received.extend(bytes),
            Content::Window(bytes) => self.unread -= bytes,
            Content::Close => self.has_peer_closed = true,
            _ => {}
        }
        let request = segment.label.as_ref().and_then(Label::request);
        self.unanswered = request.or(self.unanswered.take());
    }

    /// Resets both ends. What has been written still leaves, but is not sent again.
    pub fn abort(&mut self) {
        let unsent = std::mem::take(&mut self.unsent);
        self.fail(self.error_of_reset());
        self.unsent = unsent.into_iter().chain([Content::Reset]).collect();
    }

    fn error_of_reset(&self) -> Errno {
        match self.phase {
            Phase::Connecting => libc::ECONNREFUSED,
            _ if self.has_peer_closed => libc::EPIPE,
            _ => libc::ECONNRESET,
        }
    }

    fn fail(&mut self, error: Errno) {
        (self.phase, self.error, self.resend) = (Phase::Failed, Some(error), None);
        self.unsent.clear();
        self.undelivered.clear();
        self.changes += 1;
    }

    /// Whether the program has it, and it works.
    pub fn is_in_use(&self) -> bool {
        self.is_open() && !self.is_orphan
    }

    /// Whether nothing is left to do for it.
    pub fn is_over(&self, now: Duration) -> bool {
        let is_awaited =
            self.is_open() && !self.has_peer_closed && now < self.heard + ORPHAN_TIMEOUT;
        self.is_orphan && self.undelivered.is_empty() && !is_awaited
    }
}

/// # Sending
impl Connection {
    /// The segments that are due. `timeout` is how long it tries to deliver one, unless it has a limit of its own.
    pub fn take_segments(
        &mut self,
        now: Duration,
        timeout: Option<Duration>,
        random: &mut Random,
    ) -> Vec<Arc<Segment>> {
        let before = self.undelivered.len();
        self.undelivered.retain(|it| !it.is_delivered());
        if self.undelivered.len() < before {
            self.heard = now;
            self.resend.take_if(|it| it.due > now || self.undelivered.is_empty());
            self.resend.iter_mut().for_each(|it| (it.since, it.wait) = (now, RESEND / 2));
        }
        let mut segments = Vec::new();
        if self.expiry(timeout).is_some_and(|time| time <= now) {
            self.fail(libc::ETIMEDOUT);
        } else if let Some(resend) = self.resend.as_mut().filter(|it| it.due <= now) {
            resend.wait = RESEND_MAX.min(2 * resend.wait);
            resend.due = now + resend.wait;
            segments.extend(self.undelivered.iter().cloned());
        } else if self.unsent.is_empty() && self.probe_time().is_some_and(|time| time <= now) {
            self.unsent.push(Content::Probe);
        }
        for (content, label) in self.labelled(random) {
            let (id, sequence, receipt) = (self.id, self.sent, self.receipt.clone());
            let segment = Arc::new(Segment { id, sequence, receipt, content, label });
            self.sent += 1;
            self.undelivered.extend((self.phase != Phase::Failed).then(|| segment.clone()));
            segments.push(segment);
        }
        if let Some(first) = self.undelivered.front() {
            let wait = if first.sequence == 0 { RESEND_HANDSHAKE } else { RESEND };
            self.resend.get_or_insert(Resend { since: now, wait, due: now + wait });
        }
        segments
    }

    /// When it next has something to do by itself.
    pub fn deadline(&self, timeout: Option<Duration>) -> Option<Duration> {
        [self.resend.map(|it| it.due), self.expiry(timeout), self.probe_time()]
            .into_iter()
            .flatten()
            .min()
    }

    pub fn resend_at(&mut self, time: Duration) {
        self.resend.iter_mut().for_each(|it| it.due = time);
    }

    /// When it gives up, unless something is delivered.
    fn expiry(&self, timeout: Option<Duration>) -> Option<Duration> {
        let usual = match (&self.undelivered.front()?.content, self.timers.keep_alive) {
            (Content::Connect { .. }, _) => Some(CONNECT_TIMEOUT),
            _ if self.is_orphan => Some(ORPHAN_TIMEOUT),
            (Content::Probe, Some((_, probing))) => Some(probing),
            _ => timeout,
        };
        self.resend?.since.checked_add(self.timers.timeout.or(usual)?)
    }

    /// When it asks whether its peer is still there. Without that, a reader never learns of a power cut.
    fn probe_time(&self) -> Option<Duration> {
        let silence = if self.unread >= WINDOW { WINDOW_PROBE } else { self.timers.keep_alive?.0 };
        (self.is_in_use() && self.undelivered.is_empty()).then_some(self.heard + silence)
    }

    /// What has not been sent yet. Bytes may be split, so that a fault can come between the halves of a message.
    fn labelled(&mut self, random: &mut Random) -> Vec<(Content, Option<Label>)> {
        let mut all = Vec::new();
        for content in self.unsent.drain(..) {
            let Content::Bytes(mut bytes) = content else {
                all.push((content, None));
                continue;
            };
            let mut label = self.labeller.label(&bytes);
            let first = piece(bytes.len(), random);
            if first < bytes.len() {
                all.push((
                    Content::Bytes(bytes.drain(..first).collect()),
                    Some(label.clone().part(1)),
                ));
                label = label.part(2);
            }
            all.push((Content::Bytes(bytes), Some(label)));
        }
        all
    }
}

/// How many of these bytes go together: usually all, and at least one.
fn piece(length: usize, random: &mut Random) -> usize {
    match length > 1 && random.next_u64().is_multiple_of(SPLIT_ONE_IN) {
        true => 1 + (random.next_u64() % (length as u64 - 1)) as usize,
        false => length,
    }
}
