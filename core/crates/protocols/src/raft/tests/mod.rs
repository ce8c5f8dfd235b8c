//! A test bench for a single server without I/O. The test plays its disk, its timers and all other
//! nodes, and can see which messages wait for which writes.

mod bugs;
mod churn;
mod etcd;
mod extended;
mod membership;
mod mixed;
mod paper;
mod schedules;
mod snapshots;
mod stories;

use super::*;
use crate::kit::client::ClientReply;
use crate::process::{Effect, EffectOf, Wire, WriteId};
use core::assert_matches;
use happens_before::host::Host;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const CLIENT: NodeId = NodeId(90);
/// A tenth of the shortest election timeout.
const TICK_US: u64 = 15_000;
const HEARTBEAT_US: u64 = 75_000;

/// Server n1, with a fake disk and timers.
struct Bench {
    server: Option<Server>,
    config: Rc<Config>,
    servers: u16,
    host: Host,
    now_us: u64,
    records: Vec<Record>,
    durable: usize,
    held: Vec<EffectOf<Node>>,
    sent: Vec<(NodeId, Message)>,
    timers: Vec<(Timer, u64)>,
    broken: Vec<&'static str>,
    /// The requested compactions: the last record to discard, and the record that must be synced
    /// first.
    compactions: Vec<(u64, u64)>,
}

impl Bench {
    /// Boots a server from a synced disk that has this current term and entries with these terms.
    fn new(servers: u16, term: u64, log: &[u64]) -> Bench {
        Bench::with(servers, 0, 1, core::iter::once(Record::Term(term)).chain(entries_of(log)))
    }

    fn with(
        servers: u16,
        rules_off: u32,
        seed: u64,
        records: impl IntoIterator<Item = Record>,
    ) -> Bench {
        let config = Config {
            rules: Rules::without(rules_off),
            heartbeat_us: HEARTBEAT_US,
            election_us: (10 * TICK_US, 20 * TICK_US - 1),
            members: 0,
            no_op: false,
            snapshot_every: 0,
            snapshot_chunk: 2,
            patience: RetryPolicy { retry_us: 1, pause_us: 1, tries: 1 },
            first_servers: Vec::new(),
            pre_vote: false,
            check_quorum: false,
            reads: ReadMode::Log,
            drift_ppm: 0,
            batch: 64,
            in_flight: 256,
            gather: 1,
        };
        let records: Vec<Record> = records.into_iter().collect();
        let mut bench = Bench {
            server: None,
            config: Rc::new(config),
            servers,
            host: Host::new(N1, servers, seed),
            now_us: 0,
            durable: records.len(),
            records,
            held: Vec::new(),
            sent: Vec::new(),
            timers: Vec::new(),
            broken: Vec::new(),
            compactions: Vec::new(),
        };
        bench.boot(false);
        bench
    }

    fn boot(&mut self, torn: bool) {
        let records = self.records.clone();
        let config = self.config.clone();
        self.durable = records.len();
        (self.server, self.held, self.timers) = (None, Vec::new(), Vec::new());
        self.with_context(|server, cx| {
            let tail = torn.then_some(Stored::Torn);
            let mut disk = records.iter().map(Stored::Record).chain(tail);
            *server = Server::boot(&config, &mut disk, cx).ok();
        });
    }

    /// Cuts the power and restarts the server. The first `survivors` unsynced records survive.
    fn crash(&mut self, survivors: usize) {
        self.records.truncate(self.durable + survivors);
        self.boot(true);
    }

    fn with_context(&mut self, act: impl FnOnce(&mut Option<Server>, &mut Context<Node>)) {
        let mut effects = Vec::new();
        (self.host.monotonic_us, self.host.wall_us) = (self.now_us, self.now_us);
        self.host.written = WriteId(self.records.len() as u64);
        let mut cx = Context::new(&mut self.host, &mut effects);
        act(&mut self.server, &mut cx);
        for effect in effects {
            match effect {
                Effect::Write(record) => self.records.push(record),
                Effect::SetTimer(timer, at_us) => {
                    self.timers.retain(|(known, _)| *known != timer);
                    self.timers.push((timer, at_us));
                }
                Effect::CancelTimer(timer) => self.timers.retain(|(known, _)| *known != timer),
                Effect::Broken(name) => self.broken.push(name),
                Effect::Compact { upto, at } => self.compactions.push((upto.0, at.0)),
                effect => self.held.push(effect),
            }
        }
        self.release();
    }

    fn release(&mut self) {
        for effect in core::mem::take(&mut self.held) {
            match effect {
                Effect::Send { after, .. } if after.0 > self.durable as u64 => {
                    self.held.push(effect);
                }
                Effect::Send { to, message, .. } => self.sent.push((to, message)),
                _ => {}
            }
        }
    }

    fn handle(&mut self, act: impl FnOnce(&mut Server, &mut Context<Node>)) {
        self.with_context(|server, cx| act(server.as_mut().expect("it booted"), cx));
    }

    /// Delivers a message, and returns the messages sent without waiting for the disk.
    fn deliver(&mut self, from: NodeId, message: Message) -> Vec<(NodeId, Message)> {
        self.handle(|server, cx| server.on_message(from, &message, cx));
        core::mem::take(&mut self.sent)
    }

    /// Delivers a message, syncs, and returns all the messages sent.
    fn ask(&mut self, from: NodeId, message: Message) -> Vec<(NodeId, Message)> {
        self.handle(|server, cx| server.on_message(from, &message, cx));
        self.sync()
    }

    /// Syncs all writes, and returns the messages sent since they were last collected.
    fn sync(&mut self) -> Vec<(NodeId, Message)> {
        self.durable = self.records.len();
        self.release();
        let upto = WriteId(self.durable as u64);
        self.handle(|server, cx| server.on_durable(upto, cx));
        core::mem::take(&mut self.sent)
    }

    fn fire(&mut self, timer: Timer) -> Vec<(NodeId, Message)> {
        self.timers.retain(|(known, _)| *known != timer);
        self.handle(|server, cx| server.on_timer(timer, cx));
        core::mem::take(&mut self.sent)
    }

    /// Makes the server a candidate in the next term, with its own vote synced.
    fn campaign(&mut self) -> Vec<(NodeId, Message)> {
        self.fire(Timer::Election);
        self.sync()
    }

    /// Makes the server the leader of the next term.
    fn lead(&mut self) -> Vec<(NodeId, Message)> {
        let mut sent = self.campaign();
        for peer in 1..=self.servers / 2 {
            sent = self.ask(NodeId(peer), vote(self.term(), true));
        }
        assert_matches!(self.s().role, Role::Leader(_));
        sent
    }

    fn s(&self) -> &Server {
        self.server.as_ref().expect("it booted")
    }

    fn term(&self) -> u64 {
        self.s().current_term
    }

    fn log(&self) -> Vec<u64> {
        self.s().log.iter().map(|entry| entry.term).collect()
    }

    fn role(&self) -> &'static str {
        match self.s().role {
            Role::Follower => "follower",
            Role::Candidate { .. } => "candidate",
            Role::Leader(_) => "leader",
            Role::PreCandidate { .. } => "pre-candidate",
        }
    }

    fn progress(&self, peer: NodeId) -> Progress {
        match &self.s().role {
            Role::Leader(all) => all[peer.index()].clone(),
            _ => panic!("not a leader"),
        }
    }

    fn election_due_us(&self) -> Option<u64> {
        self.timers.iter().find(|(timer, _)| *timer == Timer::Election).map(|(_, at_us)| *at_us)
    }
}

fn entries_of(terms: &[u64]) -> Vec<Record> {
    terms.iter().map(|&term| Record::Entry(Entry::empty(term).into())).collect()
}

fn append(term: u64, prev: (u64, u64), entries: &[u64], commit: u64) -> Message {
    let entries = entries.iter().map(|&term| Entry::empty(term)).collect();
    let (prev_index, prev_term) = prev;
    Message::AppendEntries(AppendEntries {
        term,
        prev_index,
        prev_term,
        entries,
        commit,
        round: Later(0),
    })
}

fn request_vote(term: u64, (last_term, last_index): (u64, u64)) -> Message {
    Message::RequestVote(RequestVote { term, last_index, last_term, transfer: Later(false) })
}

fn vote(term: u64, granted: bool) -> Message {
    Message::Vote(Vote { term, granted })
}

fn stored(term: u64, index: u64) -> Message {
    let outcome = Outcome::Stored(index);
    Message::Appended(Appended { term, outcome, heartbeat: false, round: Later(0) })
}

fn refused(term: u64, prev_index: u64, conflict: (u64, u64)) -> Message {
    let (conflict_term, conflict_index) = conflict;
    let outcome = Outcome::Refused { prev_index, conflict_term, conflict_index };
    Message::Appended(Appended { term, outcome, heartbeat: false, round: Later(0) })
}

fn command(number: u64) -> Message {
    let id = RequestId { client: CLIENT, number };
    Message::Request(id, Command::Append("x".into(), "a".into()))
}

/// Whether the single response grants the vote.
fn grants(sent: &[(NodeId, Message)]) -> bool {
    match sent {
        [(_, Message::Vote(vote))] => vote.granted,
        _ => panic!("one vote expected, not {sent:?}"),
    }
}

/// The outcome in the single AppendEntries response.
fn outcome(sent: &[(NodeId, Message)]) -> Outcome {
    match sent {
        [(_, Message::Appended(appended))] => appended.outcome,
        _ => panic!("one answer expected, not {sent:?}"),
    }
}

/// The receiver, previous index and entry count of each AppendEntries sent.
fn appends(sent: &[(NodeId, Message)]) -> Vec<(NodeId, u64, usize)> {
    let of = |(to, message): &(NodeId, Message)| match message {
        Message::AppendEntries(append) => Some((*to, append.prev_index, append.entries.len())),
        _ => None,
    };
    sent.iter().filter_map(of).collect()
}

fn kinds(sent: &[(NodeId, Message)]) -> Vec<Kind> {
    sent.iter().map(|(_, message)| Kind::at(message.kind()).expect("declared")).collect()
}
