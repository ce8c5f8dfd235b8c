//! Counts a run's costs and availability up to the cursor: messages, bytes, syncs, response times
//! and time without service.

use crate::declare::Family;
use crate::language::{Kind, LinkSetting};
use crate::process::NodeId;
use crate::run::Run;
use crate::run::observe::critical_path::{Path, critical_path};
use crate::world::{EventId, TraceEvent, TraceEventKind};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A wait is an outage if it is longer than this time plus this many message delays, whatever the
/// protocol's own timeouts are.
const OUTAGE_MIN_US: u64 = 50_000;
const OUTAGE_MIN_DELAYS: u64 = 6;

/// The costs of a run up to an instant. A message counts when it is sent, whether or not it
/// arrives, and only once even if the network duplicates it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Counts {
    /// Messages from server to server.
    pub messages: u64,
    /// Their size in bytes, according to `Wire::bytes`.
    pub bytes: u64,
    /// Messages to and from clients.
    pub client_messages: u64,
    /// Their size in bytes.
    pub client_bytes: u64,
    /// Disk syncs that succeeded and were reported to their server.
    pub syncs: u64,
    /// Client operations that were answered.
    pub answered: u64,
    /// Client operations that their client stopped waiting for.
    pub given_up: u64,
    /// The median number of message delays on an operation's critical [`Path`]. If the client
    /// retried, only its last attempt counts.
    pub rounds: u32,
    /// The largest number of message delays on such a path.
    pub rounds_most: u32,
    /// The median number of syncs on such a path.
    pub syncs_waited: u32,
    /// The median time from request to answer, in virtual µs.
    pub wait: u64,
    /// The longest such time, including operations that are still waiting.
    pub wait_longest: u64,
    /// The time without service, in virtual µs. It is the sum of all periods in which some client
    /// was always waiting and none got an answer, if they are longer than 50 ms plus six message delays.
    pub unavailable: u64,
    /// The longest of those periods.
    pub unavailable_longest: u64,
    /// How many times a server became leader.
    pub leaders: u32,
    /// The highest epoch, such as a term or ballot, that any server has reported.
    pub epoch: u64,
    /// All messages by kind, including those of clients. Kinds that were never sent are left out.
    pub kinds: Vec<KindCount>,
}

/// How many messages of one kind were sent.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct KindCount {
    /// The kind's name, as written in scenarios.
    pub name: String,
    /// The number of messages.
    pub messages: u64,
    /// Their total size in bytes.
    pub bytes: u64,
}

impl Counts {
    /// The median of each field over several runs, taken separately for each field.
    pub fn median_of(all: &[Counts]) -> Counts {
        let of = |number: fn(&Counts) -> u64| median(all.iter().map(number).collect());
        let mut names: Vec<&String> = Vec::new();
        for kind in all.iter().flat_map(|counts| &counts.kinds) {
            if !names.contains(&&kind.name) {
                names.push(&kind.name);
            }
        }
        let of_kind = |name: &String, number: fn(&KindCount) -> u64| {
            let in_run = |counts: &Counts| {
                counts.kinds.iter().find(|kind| kind.name == *name).map_or_default(number)
            };
            median(all.iter().map(in_run).collect())
        };
        let kinds = names.into_iter().map(|name| KindCount {
            name: name.clone(),
            messages: of_kind(name, |kind| kind.messages),
            bytes: of_kind(name, |kind| kind.bytes),
        });
        Counts {
            messages: of(|counts| counts.messages),
            bytes: of(|counts| counts.bytes),
            client_messages: of(|counts| counts.client_messages),
            client_bytes: of(|counts| counts.client_bytes),
            syncs: of(|counts| counts.syncs),
            answered: of(|counts| counts.answered),
            given_up: of(|counts| counts.given_up),
            rounds: of(|counts| u64::from(counts.rounds)) as u32,
            rounds_most: of(|counts| u64::from(counts.rounds_most)) as u32,
            syncs_waited: of(|counts| u64::from(counts.syncs_waited)) as u32,
            wait: of(|counts| counts.wait),
            wait_longest: of(|counts| counts.wait_longest),
            unavailable: of(|counts| counts.unavailable),
            unavailable_longest: of(|counts| counts.unavailable_longest),
            leaders: of(|counts| u64::from(counts.leaders)) as u32,
            epoch: of(|counts| counts.epoch),
            kinds: kinds.collect(),
        }
    }
}

#[doc(hidden)]
impl Run {
    /// What the run has cost up to the cursor.
    pub fn counts(&self) -> Counts {
        let mut counts = Counts::default();
        self.count_messages(&mut counts);
        let mut availability = Availability::new(self.longest_normal_wait_us());
        let (mut rounds, mut syncs, mut waits) = (Vec::new(), Vec::new(), Vec::new());
        let (landmarks, kept) = (&self.trace.landmarks, self.trace.kept());
        let is_sync = |event: &&TraceEvent| event.what == TraceEventKind::Durable;
        counts.syncs = landmarks.syncs_before(kept.first())
            + self.events().iter().filter(is_sync).count() as u64;
        for (id, event) in self.notable_events() {
            availability.observe(&event, self.is_client(event.node));
            match event.what {
                TraceEventKind::GiveUp => counts.given_up += 1,
                TraceEventKind::Answer => {
                    counts.answered += 1;
                    if let Some(path) =
                        landmarks.path_to(id).or_else(|| critical_path(id, |id| kept.get(id)))
                    {
                        rounds.push(u64::from(path.messages));
                        syncs.push(u64::from(path.syncs));
                    }
                }
                _ => {}
            }
        }
        for operation in self.world().members.history().iter() {
            waits.extend(operation.returned_us.map(|us| us - operation.invoked_us));
        }
        let so_far = self.world().awaited().map(|operation| self.time_us() - operation.invoked_us);
        counts.wait_longest = so_far.max().unwrap_or(0);
        counts.wait_longest = waits.iter().copied().max().unwrap_or(0).max(counts.wait_longest);
        counts.rounds_most = rounds.iter().copied().max().unwrap_or(0) as u32;
        counts.rounds = median(rounds) as u32;
        counts.syncs_waited = median(syncs) as u32;
        counts.wait = median(waits);
        (counts.unavailable, counts.unavailable_longest) = availability.until(self.time_us());
        (counts.leaders, counts.epoch) = self.leaders();
        counts
    }

    /// The critical path to an answer event, found by following causes back to the request or its
    /// last retry. Returns `None` if the chain breaks, as it does on a slow node, whose delayed
    /// effects name no cause.
    pub fn path_to(&self, answer: EventId) -> Option<Path> {
        critical_path(answer, |id| self.event(id))
    }

    fn is_client(&self, node: NodeId) -> bool {
        self.world().kernel.is_client(node) && node.index() < self.names().len()
    }

    fn count_messages(&self, counts: &mut Counts) {
        let mut kinds: Vec<(u64, u64)> = Vec::new();
        kinds.resize(self.declaration().messages.len(), (0, 0));
        for ((from, to, kind), (messages, bytes)) in self.world().kernel.traffic() {
            let messages = u64::from(messages);
            if self.is_client(NodeId(from)) || self.is_client(NodeId(to)) {
                counts.client_messages += messages;
                counts.client_bytes += bytes;
            } else {
                counts.messages += messages;
                counts.bytes += bytes;
            }
            if let Some(of_kind) = kinds.get_mut(usize::from(kind)) {
                of_kind.0 += messages;
                of_kind.1 += bytes;
            }
        }
        let named = self.declaration().messages.iter().zip(kinds);
        counts.kinds = named
            .filter(|(_, (messages, _))| *messages > 0)
            .map(|(kind, (messages, bytes))| {
                let name = kind.name.to_string();
                KindCount { name, messages, bytes }
            })
            .collect();
    }

    /// The longest wait that is no outage. It depends only on the network, so it is the same under
    /// every protocol.
    fn longest_normal_wait_us(&self) -> u64 {
        let latencies = self.parsed().lines().filter_map(|(_, line)| match line {
            Kind::Network { setting: LinkSetting::Latency(range, ..), .. } => Some(range.high),
            _ => None,
        });
        OUTAGE_MIN_US + OUTAGE_MIN_DELAYS * latencies.fold(self.parsed().latency().high, u64::max)
    }

    /// How many times a server became leader, and the highest epoch reported.
    fn leaders(&self) -> (u32, u64) {
        let (mut leaders, mut epoch) = (0, 0);
        let mut leading: Vec<Option<u32>> = Vec::new();
        leading.resize(usize::from(self.world().kernel.servers), None);
        for change in
            self.notable_events().map(|(_, it)| it).filter(|it| it.what == TraceEventKind::Face)
        {
            let Some(known) = leading.get_mut(change.node.index()) else { continue };
            epoch = epoch.max(u64::from(change.a));
            let leads = self.world().family(change.sub) == Family::Leads && !is_down(&change);
            let now = leads.then_some(change.a);
            leaders += u32::from(now.is_some() && now != *known);
            *known = now;
        }
        (leaders, epoch)
    }
}

fn is_down(change: &TraceEvent) -> bool {
    change.b == crate::view::Status::Down as u32
}

/// The median, or the lower of the two middle values. It is 0 for an empty list.
pub(in crate::run) fn median(values: Vec<u64>) -> u64 {
    let mut values = values;
    values.sort_unstable();
    values.get(values.len().saturating_sub(1) / 2).copied().unwrap_or(0)
}

/// Adds up the periods in which clients wait and none is answered.
struct Availability {
    normal_wait_us: u64,
    /// Each waiting client, with its number of open operations.
    waiting: Vec<(NodeId, u32)>,
    /// When the current period without an answer began, if a client is waiting.
    since_us: Option<u64>,
    total_us: u64,
    longest_us: u64,
}

impl Availability {
    fn new(normal_wait_us: u64) -> Availability {
        Availability {
            normal_wait_us,
            waiting: Vec::new(),
            since_us: None,
            total_us: 0,
            longest_us: 0,
        }
    }

    fn observe(&mut self, event: &TraceEvent, at_client: bool) {
        let index = self.waiting.iter().position(|(client, _)| *client == event.node);
        match event.what {
            TraceEventKind::Request => match index {
                Some(index) => self.waiting[index].1 += 1,
                None => self.waiting.push((event.node, 1)),
            },
            TraceEventKind::Answer | TraceEventKind::GiveUp => {
                if let Some(index) = index {
                    self.waiting[index].1 -= 1;
                    self.waiting.retain(|(_, operations)| *operations > 0);
                }
                if event.what == TraceEventKind::Answer {
                    self.end(event.time_us);
                }
            }
            // A client that has stopped is no longer waiting.
            TraceEventKind::Crash
            | TraceEventKind::Kill
            | TraceEventKind::Wipe
            | TraceEventKind::Exit
                if at_client =>
            {
                self.waiting.retain(|(client, _)| *client != event.node);
            }
            _ => return,
        }
        if self.waiting.is_empty() {
            self.end(event.time_us);
        } else {
            self.since_us.get_or_insert(event.time_us);
        }
    }

    fn end(&mut self, now_us: u64) {
        let Some(since_us) = self.since_us.take() else { return };
        let span_us = now_us - since_us;
        if span_us > self.normal_wait_us {
            self.total_us += span_us;
            self.longest_us = self.longest_us.max(span_us);
        }
    }

    /// The sum and the longest of all periods up to `now_us`.
    fn until(mut self, now_us: u64) -> (u64, u64) {
        self.end(now_us);
        (self.total_us, self.longest_us)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use crate::play::play;

    const FAULT_FREE: &str = "protocol raft\nnodes 3\nlatency 10ms..10ms\ndisk 2ms\n\
                        client c1 every 100ms put x\nend 3s\n";

    #[test]
    fn counts_match_the_sends_syncs_and_answers_in_the_trace() {
        let run = play(FAULT_FREE);
        let counts = run.counts();
        let of = |what| run.events().iter().filter(|event| event.what == what).count() as u64;
        assert_eq!(counts.messages + counts.client_messages, of(TraceEventKind::Send));
        assert_eq!(
            (counts.syncs, counts.answered),
            (of(TraceEventKind::Durable), of(TraceEventKind::Answer))
        );
        let by_kind: u64 = counts.kinds.iter().map(|kind| kind.bytes).sum();
        assert_eq!(by_kind, counts.bytes + counts.client_bytes);
        assert!(counts.answered > 20 && counts.given_up == 0);
        assert_eq!((counts.leaders, counts.epoch), (1, 1));
        // c1 → leader → follower → leader → c1, with one sync at the follower.
        assert_eq!((counts.rounds, counts.syncs_waited, counts.wait), (4, 1, 42_000));
    }

    #[test]
    fn counts_stop_at_the_cursor() {
        let mut run = play(FAULT_FREE);
        let all = run.counts();
        run.seek(1_000_000);
        let early = run.counts();
        assert!(early.messages < all.messages && early.syncs < all.syncs);
        let mut fresh = Run::new(FAULT_FREE).expect("it can be read");
        fresh.seek(1_000_000);
        assert_eq!(fresh.counts(), early);
    }

    #[test]
    fn an_outage_counts_as_time_without_service() {
        let text = "protocol raft\nnodes 3\nlatency 10ms..10ms\ndisk 0us\nseed 7\n\
                    client c1 every 50ms put x\nat 1s crash n1 n2\nat 2s restart all\nend 3s\n";
        let mut run = play(text);
        let counts = run.counts();
        assert_eq!(counts.unavailable, counts.unavailable_longest + first_election(&run));
        // From the request that no server received to the first answer after the restart.
        let (from_us, to_us) = (1_000_000 - 50_000, 2_000_000 + 900_000);
        assert!((950_000..to_us - from_us).contains(&counts.unavailable_longest), "{counts:?}");
        assert_eq!(counts.wait_longest, counts.unavailable_longest);
        // The outage ends when the only client crashes.
        run.edit(&text.replace("at 2s restart all", "at 1500ms crash c1")).expect("it can be read");
        run.finish();
        let Counts { unavailable_longest: after_crash, wait_longest, .. } = run.counts();
        assert!((450_000..=550_000).contains(&after_crash), "{after_crash}");
        // Its open operation stops counting too.
        assert!(wait_longest < 1_000_000, "{wait_longest}");
    }

    /// How long the first operation waited, if that is an outage.
    fn first_election(run: &Run) -> u64 {
        let first = run.world().members.history().iter().next().and_then(|operation| {
            operation.returned_us.map(|returned_us| returned_us - operation.invoked_us)
        });
        first.filter(|&wait_us| wait_us > run.longest_normal_wait_us()).unwrap_or(0)
    }
}
