//! The snapshot invariants, checked after every handler for the branch that ran it. The checker
//! tracks the transfers on each channel itself, and compares what the branches recorded with that.

use super::declare::{Event, Invariant};
use super::recovery_check::Rollbacks;
use super::{Body, Branch, Message, Node, Recording};
use crate::kit::*;
use crate::process::Mark;
use alloc::format;

/// The transfers on one channel: the sequence number and amount of each one sent, and the numbers
/// received.
#[derive(Clone, Debug, Default)]
struct Channel {
    sent: Chunked<(u64, u64)>,
    received: Chunked<u64>,
    /// The highest number received.
    highest: u64,
}

/// Where the cut crosses one branch: its true balance and its position on each channel.
#[derive(Clone, Debug)]
struct Place {
    balance: u64,
    /// For each peer, how many transfers had been sent to it before the cut.
    sent: Vec<usize>,
    /// For each peer, how many transfers had arrived from it, and their highest sequence number.
    received: Vec<(usize, u64)>,
    /// The total of its recorded balance and channels, once its part is complete.
    recorded: Option<u64>,
}

/// One snapshot that is not complete.
#[derive(Clone, Debug)]
struct Taken {
    number: u64,
    places: Vec<Option<Place>>,
}

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    servers: usize,
    /// The total money in the bank.
    money: u64,
    /// By sender, then receiver.
    channels: Vec<Channel>,
    /// Each branch's true balance, computed from its transfers.
    balances: Vec<Option<u64>>,
    taken: Vec<Taken>,
    /// How many snapshots are complete.
    complete: u64,
    pub(super) rollbacks: Rollbacks,
    examined: Examined,
}

fn name(node: usize) -> String {
    format!("n{}", node + 1)
}

fn found_at(check: Invariant, nodes: [usize; 2], number: u64, statement: String) -> Finding {
    let of = |node: usize| NodeId(node as u16);
    let nodes: Vec<NodeId> = nodes.into_iter().map(of).collect();
    check
        .finding(of(0), statement)
        .cite(Event::Snapshot.cited().index(number))
        .nodes(nodes)
        .index(number)
}

/// The event at which a branch records its balance for a snapshot.
fn record_at(node: usize, snapshot: u64) -> Citation {
    Event::Record.cited().at(NodeId(node as u16)).index(snapshot)
}

/// Cites both ends of the transfer with this number on a channel.
fn with_transfer(finding: Finding, ends: [usize; 2], number: u64) -> Finding {
    let [from, to] = ends.map(|node| NodeId(node as u16));
    let receipt = Event::Receive.cited().at(to).peer(from).index(number);
    finding
        .cite(Event::Transfer.cited().at(from).peer(to).index(number))
        .cite_as(receipt, format_args!("{} receives the money.", server_name(to)))
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let servers = usize::from(servers);
        Invariants {
            servers,
            money: 0,
            channels: alloc::vec![Channel::default(); servers * servers],
            balances: alloc::vec![None; servers],
            taken: Vec::new(),
            complete: 0,
            rollbacks: Rollbacks::new(servers),
            examined: Examined::default(),
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        _kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Branch(branch) = process else { return };
        let at = node.index();
        if self.balances.get(at).is_some_and(Option::is_none) {
            self.balances[at] = Some(branch.config.money);
            self.money += branch.config.money;
        }
        for effect in fresh {
            match effect {
                Effect::Send {
                    to, message: Message::Channel { number, body, round, .. }, ..
                } => {
                    if let Body::Transfer(sum) = body
                        && *round == self.rollbacks.round
                    {
                        self.record_send(
                            at,
                            to.index(),
                            branch.recovery.trace_index(*number),
                            *sum,
                        );
                    }
                }
                Effect::Mark(mark) => self.marked(at, branch, mark, found),
                _ => {}
            }
        }
    }

    fn share_with(&mut self, earlier: &Invariants) {
        for (channel, before) in self.channels.iter_mut().zip(&earlier.channels) {
            channel.sent.share(&before.sent);
            channel.received.share(&before.received);
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let channels = self.channels.iter().enumerate().map(|(index, channel)| {
            let later = later.and_then(|later| later.channels.get(index));
            channel.sent.weight(later.map(|later| &later.sent), |_| 0)
                + channel.received.weight(later.map(|later| &later.received), |_| 0)
        });
        let snapshot_bytes =
            self.servers * (size_of::<Place>() + 3 * size_of::<usize>() * self.servers);
        size_of_val(&*self.channels) + channels.sum::<usize>() + self.taken.len() * snapshot_bytes
    }

    fn committed(&self) -> u64 {
        self.complete
    }
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Consistent) => ("cut", "cuts"),
            Some(Invariant::State) => ("recorded branch", "recorded branches"),
            Some(Invariant::Conserved) => ("snapshot or rollback", "snapshots or rollbacks"),
            _ => ("restore after a finished checkpoint", "restores after a finished checkpoint"),
        };
        let needs_snapshot = check != Invariant::NoDomino.index();
        match self.taken.first().filter(|_| needs_snapshot && self.examined.count(check) == 0) {
            Some(open) => Judgement::TooEarly(format!("snapshot {} is not complete", open.number)),
            None => self.examined.judgement(check, singular, plural),
        }
    }

    fn record_send(&mut self, from: usize, to: usize, number: u64, amount: u64) {
        if let Some(channel) = self.channels.get_mut(from * self.servers + to) {
            // A transfer that has waited for the disk is seen again when it leaves.
            if channel.sent.last().is_some_and(|(last, _)| *last >= number) {
                return;
            }
            channel.sent.push((number, amount));
        }
        if let Some(Some(balance)) = self.balances.get_mut(from) {
            *balance = balance.saturating_sub(amount);
        }
    }

    fn record_receipt(&mut self, from: usize, to: usize, number: u64, amount: u64) {
        if let Some(channel) = self.channels.get_mut(from * self.servers + to) {
            channel.received.push(number);
            channel.highest = channel.highest.max(number);
        }
        if let Some(Some(balance)) = self.balances.get_mut(to) {
            *balance += amount;
        }
    }

    fn marked(&mut self, at: usize, branch: &Branch, mark: &Mark, found: &mut Findings) {
        self.rollbacks.marked(at, branch, mark, self.money, &mut self.examined, found);
        if Event::at(mark.event) == Some(Event::Rollback) && mark.index == self.rollbacks.round {
            self.channels.fill(Channel::default());
            self.taken.clear();
        }
        match (Event::at(mark.event), mark.peer) {
            _ if !self.rollbacks.is_current(at) => {}
            (Some(Event::Recovered), _) => self.balances[at] = Some(mark.epoch),
            (Some(Event::Receive), Some(from)) => {
                self.record_receipt(from.index(), at, mark.index, mark.epoch);
            }
            (Some(Event::Record), _) => self.record_cut(at, mark.index, mark.epoch, found),
            (Some(Event::Complete), _) => {
                // A restarted branch may reuse the number of a snapshot from before the rollback.
                let done = branch.complete.iter().rfind(|done| done.snapshot == mark.index);
                if let Some(done) = done {
                    self.examined.note(Invariant::State.index());
                    self.check_recorded(at, done, found);
                    self.check_sum(at, done, found);
                }
            }
            _ => {}
        }
    }

    /// Notes where the cut crosses a branch that has just recorded, and checks its balance and the
    /// cut's consistency.
    fn record_cut(&mut self, at: usize, number: u64, balance: u64, found: &mut Findings) {
        let servers = self.servers;
        let channel = |from: usize, to: usize| &self.channels[from * servers + to];
        let received = |from: usize| (channel(from, at).received.len(), channel(from, at).highest);
        let cut_point = Place {
            balance: self.balances[at].unwrap_or(0),
            sent: (0..servers).map(|to| channel(at, to).sent.len()).collect(),
            received: (0..servers).map(received).collect(),
            recorded: None,
        };
        if balance != cut_point.balance {
            let statement = format!(
                "{} records ${balance} in snapshot {number}, but its balance is ${}.",
                name(at),
                cut_point.balance
            );
            found.push(found_at(Invariant::State, [at, at], number, statement));
        }
        let of = self.taken.iter().position(|taken| taken.number == number);
        let of = of.unwrap_or_else(|| {
            self.taken.push(Taken { number, places: alloc::vec![None; servers] });
            self.taken.len() - 1
        });
        let places = &mut self.taken[of].places;
        if places[at].is_none() {
            places[at] = Some(cut_point);
            let is_whole = places.iter().all(Option::is_some);
            self.examined.add(Invariant::Consistent.index(), is_whole.into());
        }
        for other in (0..servers).filter(|&other| other != at) {
            self.check_consistent(of, at, other, found);
            self.check_consistent(of, other, at, found);
        }
    }

    /// Checks that everything `to` received from `from` before the cut was also sent before the cut
    /// (Chandy and Lamport 1985, §2).
    fn check_consistent(&self, of: usize, from: usize, to: usize, found: &mut Findings) {
        let taken = &self.taken[of];
        let (Some(sender), Some(receiver)) = (&taken.places[from], &taken.places[to]) else {
            return;
        };
        let sent = &self.channels[from * self.servers + to].sent;
        let last = sender.sent[to].checked_sub(1).and_then(|index| sent.get(index));
        if receiver.received[from].1 > last.map_or_default(|(number, _)| *number) {
            let after = sent.iter_from(sender.sent[to]);
            let (number, amount) = after.copied().next().unwrap_or_default();
            let statement = format!(
                "In snapshot {}, {} has received ${amount} that {} has not sent.",
                taken.number,
                name(to),
                name(from)
            );
            let finding = found_at(Invariant::Consistent, [from, to], taken.number, statement);
            let finding = finding.cite(record_at(from, taken.number));
            found.push(with_transfer(finding, [from, to], number));
        }
    }

    /// Checks that each recorded channel holds exactly the transfers that were sent before the cut
    /// and received after it.
    fn check_recorded(&self, at: usize, done: &Recording, found: &mut Findings) {
        let Some(taken) = self.taken.iter().find(|taken| taken.number == done.snapshot) else {
            return;
        };
        let Some(own) = &taken.places[at] else { return };
        for (from, recorded) in done.channels.iter().enumerate() {
            let Some(sender) = &taken.places[from] else { continue };
            let channel = &self.channels[from * self.servers + at];
            let (count, highest) = own.received[from];
            // Fast path: skip the received transfers if they are a prefix of those sent. Otherwise,
            // look each one up.
            let is_first = count > 0
                && channel.sent.get(count - 1).is_some_and(|(number, _)| *number == highest);
            let skipped = if is_first { count } else { 0 };
            let was_received =
                |number: u64| channel.received.iter().take(count).any(|known| *known == number);
            let sent = sender.sent[at].saturating_sub(skipped);
            let before = channel.sent.iter_from(skipped).take(sent);
            let in_flight = before.filter(|(number, _)| count == skipped || !was_received(*number));
            let (numbers, on_the_way): (Vec<u64>, Vec<u64>) = in_flight.copied().unzip();
            if on_the_way != recorded.transfers {
                let statement = format!(
                    "Snapshot {} shows {} in flight from {} to {}, instead of {}.",
                    done.snapshot,
                    amounts(&recorded.transfers),
                    name(from),
                    name(at),
                    amounts(&on_the_way)
                );
                let finding = found_at(Invariant::State, [from, at], done.snapshot, statement);
                let finding = finding.cite(record_at(at, done.snapshot));
                found.push(match numbers.first() {
                    Some(number) => with_transfer(finding, [from, at], *number),
                    None => finding,
                });
                return;
            }
        }
    }

    /// Checks that a complete snapshot adds up to the money in the bank.
    fn check_sum(&mut self, at: usize, done: &Recording, found: &mut Findings) {
        let Some(of) = self.taken.iter().position(|taken| taken.number == done.snapshot) else {
            return;
        };
        if let Some(Some(cut_point)) = self.taken[of].places.get_mut(at) {
            cut_point.recorded = Some(done.balance + done.on_the_way());
        }
        let parts =
            self.taken[of].places.iter().flatten().filter_map(|cut_point| cut_point.recorded);
        let parts: Vec<u64> = parts.collect();
        if parts.len() < self.servers {
            return;
        }
        self.taken.remove(of);
        self.complete += 1;
        self.examined.note(Invariant::Conserved.index());
        let total: u64 = parts.iter().sum();
        if total != self.money {
            let statement = format!(
                "Snapshot {} adds up to ${total}, but the bank has ${}.",
                done.snapshot, self.money
            );
            found.push(found_at(Invariant::Conserved, [at, at], done.snapshot, statement));
        }
    }
}

/// "$10 and $25", or "nothing".
fn amounts(all: &[u64]) -> String {
    let all: Vec<String> = all.iter().map(|amount| format!("${amount}")).collect();
    if all.is_empty() { "nothing".into() } else { all.join(" and ") }
}

/// Money in a lost message is missing until a rollback, although no snapshot has counted it yet.
pub(super) fn judgement(view: &WorldView<super::Snapshot>, check: u8) -> Judgement {
    let checker = view.checker();
    let judgement = checker.judgement(check);
    if check != Invariant::Conserved.index() || !matches!(judgement, Judgement::Holds(_)) {
        return judgement;
    }
    let mut links = view.servers().flat_map(|from| view.servers().map(move |to| (from, to)));
    let has_lost = |&(from, to): &(NodeId, NodeId)| {
        let channel = &checker.channels[from.index() * checker.servers + to.index()];
        channel.received.len() < channel.sent.len()
            && view.in_transit_if(from, to, &|_| true).is_none()
    };
    links.find(has_lost).map_or(judgement, |(from, to)| {
        let (from, to) = (view.name(from), view.name(to));
        Judgement::TooEarly(format!("a transfer from {from} to {to} is lost"))
    })
}

/// The money is counted only in snapshots and rollbacks, and a crash is followed by a rollback.
pub(super) fn examine_loss(view: &WorldView<super::Snapshot>, check: u8) -> Remains {
    if check == Invariant::Conserved.index() && view.servers().any(|it| view.has_lost_records(it)) {
        Remains::NotExamined
    } else {
        Remains::Intact
    }
}
