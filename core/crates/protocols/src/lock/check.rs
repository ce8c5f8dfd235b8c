//! The safety checks for locks, tokens and storage. They look at the clients' own state and clocks
//! and at what storage writes, never at what the lock service believes.

use super::client::INVENTED_LEAD;
use super::declare::{Event, Invariant};
use super::message::Message;
use super::{Config, Held, Node, Record, Turn};
use crate::check::{Checker, Examined, Finding, Findings, Judgement};
use crate::chunks::Chunked;
use crate::common::checks::deferred::Deferred;
use crate::common::files::{self, Found, Refusal, Synced, Watch};
use crate::fencing::Token;
use crate::machine::Text;
use crate::process::{ClientNames, Effect, EffectOf, NodeId};
use crate::world::Kernel;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The checker's model of one running client.
#[derive(Clone, Debug, Default, Hash)]
struct Known {
    relies_on: Vec<Held>,
    asks_for: Option<(Text, Turn)>,
    /// The highest token that any client had received for the lock when this client requested it.
    floor: Token,
}

/// The recipient of each token of one lock.
#[derive(Clone, Debug, Default, Hash)]
struct Grants {
    /// The grants that arrived in token order.
    in_order: Chunked<(Token, (NodeId, Turn))>,
    /// The grants that arrived after a higher token.
    late: BTreeMap<Token, (NodeId, Turn)>,
}

impl Grants {
    fn highest(&self) -> Token {
        self.in_order.last().map_or(Token::NONE, |(token, _)| *token)
    }

    /// The client that got a token first.
    fn recipient(&self, token: Token) -> Option<NodeId> {
        let in_order = self.in_order.get(self.in_order.partition_point(|(it, _)| *it < token));
        let in_order = in_order.filter(|(it, _)| *it == token).map(|(_, holder)| holder);
        in_order.or(self.late.get(&token)).map(|(client, _)| *client)
    }

    /// Records a grant, and returns the first recipient of its token.
    fn insert(&mut self, token: Token, holder: (NodeId, Turn)) -> (NodeId, Turn) {
        match self.in_order.get(self.in_order.partition_point(|(known, _)| *known < token)) {
            Some(&(known, first)) if known == token => first,
            Some(_) => *self.late.entry(token).or_insert(holder),
            None => {
                self.in_order.push((token, holder));
                holder
            }
        }
    }
}

/// The state of the lock service's safety checks.
#[derive(Clone, Debug, Hash)]
pub struct Invariants {
    servers: u16,
    client_names: ClientNames,
    clients: LiteMap<NodeId, Known>,
    /// The grants so far, by lock name.
    grants: LiteMap<Text, Grants>,
    store: Watch,
    /// By file, the newest holder that has read it without storage being able to tell it from older
    /// ones. `store` knows only the tokens that storage has recorded.
    unfenced_reads: LiteMap<Text, (Token, NodeId)>,
    synced: Synced,
    /// Violations found when storage crashed, which are reported at the next step.
    lost: Deferred,
    examined: Examined,
}

fn of_store(record: &Record) -> Option<&files::Record> {
    if let Record::File(record) = record { Some(record) } else { None }
}

fn violation(what: Found, store: NodeId) -> Finding {
    let (check, statement) = match what {
        Found::Older(statement) => (Invariant::Fenced, statement),
        Found::Lost(statement) => (Invariant::NoLostUpdate, statement),
        Found::Back(statement) => (Invariant::Highest, statement),
        Found::Newest(statement) => (Invariant::Newest, statement),
    };
    check.finding(store, statement).cite(Event::Write.cited().at(store))
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            servers,
            client_names: ClientNames::default(),
            clients: LiteMap::new(),
            grants: LiteMap::new(),
            store: Watch::default(),
            unfenced_reads: LiteMap::new(),
            synced: Synced::default(),
            lost: Deferred::default(),
            examined: Examined::default(),
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.client_names.clone_from(kernel.client_names());
        match process {
            Node::Client(client) => {
                let before = self.clients.get(&node).cloned().unwrap_or_default();
                let asks_for = client.asks_for().map(|(lock, turn)| (lock.clone(), turn));
                let mut now = Known { relies_on: client.relies_on().to_vec(), ..before.clone() };
                for held in &now.relies_on {
                    let known = |old: &Held| (&old.lock, old.token) == (&held.lock, held.token);
                    if !before.relies_on.iter().any(known) {
                        self.check_grant(node, held, &before, found);
                    }
                }
                if asks_for != now.asks_for {
                    let grants = asks_for.as_ref().and_then(|(lock, _)| self.grants.get(lock));
                    now.floor = grants.map_or(Token::NONE, Grants::highest);
                    now.asks_for = asks_for;
                }
                let gained = now.relies_on != before.relies_on;
                self.clients.insert(node, now);
                if gained {
                    self.check_one_holder(node, kernel, found);
                }
            }
            Node::Store(storage) => self.check_store(node, storage, fresh, found),
            Node::Server(server) => {
                for effect in fresh {
                    let Effect::Mark(mark) = effect else { continue };
                    let Some(victim) = mark.peer.filter(|_| mark.event == Event::Deadlock.index())
                    else {
                        continue;
                    };
                    // A client that has been granted its lock is not waiting for it, even if the
                    // grant has not arrived yet.
                    let waiting = |client: NodeId| {
                        let known = self.clients.get(&client)?;
                        let (lock, turn) = known.asks_for.as_ref()?;
                        let granted = server.holding(lock).owner == Some((client, *turn));
                        (!granted).then(|| lock.clone())
                    };
                    self.examined.note(Invariant::RealDeadlock.index());
                    if !server.is_in_a_cycle(victim, waiting) {
                        let statement = format!(
                            "The service refuses {} because of a deadlock that does not exist.",
                            self.client_names.of(victim)
                        );
                        found.push(
                            Invariant::RealDeadlock
                                .finding(victim, statement)
                                .cite(Event::Deadlock.cited()),
                        );
                    }
                }
            }
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.lost.report(found);
        if node.0 == self.servers {
            self.synced.follow(records, kernel.node(node).disk.durable, of_store);
        }
    }

    /// The number of writes that storage has accepted.
    fn committed(&self) -> u64 {
        self.store.count()
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.clients.remove(&node);
        if node.0 == self.servers {
            self.store.ended(records.iter().filter_map(of_store));
            let mut defer = |what| self.lost.push(violation(what, node));
            self.synced.compare(&self.store, records.len(), &mut defer);
        }
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let grants = self.grants.iter().map(|(lock, grants)| {
            let later = later.and_then(|later| later.grants.get(lock));
            grants.in_order.weight(later.map(|it| &it.in_order), |_| 0) + grants.late.len() * 64
        });
        grants.sum::<usize>() + self.clients.len() * size_of::<Known>()
    }
}

impl Invariants {
    /// Reports how many cases a check has examined. Fails if a storage crash has erased synced
    /// records and no later step has reported it.
    pub(super) fn judgement(&self, config: &Config, check: u8) -> Result<Judgement, Finding> {
        self.lost.ensure_none(check)?;
        let is_idle = self.examined.count(check) == 0;
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::NoLostUpdate) => ("write", "writes"),
            _ if is_idle && !config.locks => {
                return Ok(Judgement::not_judged("clients take no locks; use set locks on"));
            }
            Some(Invariant::Newest) if is_idle && config.versions => {
                return Ok(Judgement::not_judged("storage ignores tokens; use set store tokens"));
            }
            Some(Invariant::RealDeadlock) if is_idle && !config.deadlocks => {
                return Ok(Judgement::not_judged("detection is off; use set deadlocks detect"));
            }
            Some(Invariant::RealDeadlock) => ("broken deadlock", "broken deadlocks"),
            Some(Invariant::OneHolder) => ("grant", "grants"),
            Some(Invariant::Unique | Invariant::Monotonic) => {
                ("successive grant", "successive grants")
            }
            Some(Invariant::Newest) => {
                ("token that storage checked", "tokens that storage checked")
            }
            _ => ("write with a token", "writes with a token"),
        };
        Ok(self.examined.judgement(check, singular, plural))
    }

    /// Checks that the token which a client has just received is unique and higher than earlier
    /// ones.
    fn check_grant(&mut self, node: NodeId, held: &Held, before: &Known, found: &mut Findings) {
        let Some((_, turn)) = before.asks_for.clone() else { return };
        let grants = self.grants.entry(held.lock.clone()).or_default();
        self.examined.note(Invariant::OneHolder.index());
        self.examined.add(Invariant::Unique.index(), (!grants.in_order.is_empty()).into());
        self.examined.add(Invariant::Monotonic.index(), (before.floor > Token::NONE).into());
        let (other, its_turn) = grants.insert(held.token, (node, turn));
        if (other, its_turn) != (node, turn) {
            let (a, b, token) =
                (self.client_names.of(other), self.client_names.of(node), held.token);
            let statement =
                format!("{a} and {b} both got token {token} for the lock on “{}”.", held.lock);
            let nodes = alloc::vec![other, node];
            found.push(
                Invariant::Unique
                    .finding(node, statement)
                    .key(&held.lock)
                    .value(token)
                    .cite(Event::Hold.cited().at(other).index(token.0))
                    .nodes(nodes),
            );
        }
        if held.token <= before.floor {
            let statement = format!(
                "{} gets token {} for “{}”, but token {} was already issued.",
                self.client_names.of(node),
                held.token,
                held.lock,
                before.floor
            );
            found.push(
                Invariant::Monotonic
                    .finding(node, statement)
                    .key(&held.lock)
                    .value(held.token)
                    .cite(Event::Grant.cited().index(before.floor.0)),
            );
        }
    }

    /// Checks that no other client relies on a lock that this one does. Each client's lease is
    /// judged by its own clock.
    fn check_one_holder(&self, node: NodeId, kernel: &Kernel, found: &mut Findings) {
        let Some(mine) = self.clients.get(&node) else { return };
        for (other, known) in self.clients.iter().filter(|(other, _)| **other != node) {
            for (ours, theirs) in mine
                .relies_on
                .iter()
                .flat_map(|ours| known.relies_on.iter().map(move |theirs| (ours, theirs)))
                .filter(|(ours, theirs)| ours.lock == theirs.lock)
            {
                let relies = |client: NodeId, held: &Held| {
                    let shows_us = kernel.node(client).clock.local_us(kernel.now_us);
                    held.lease.is_none_or(|lease| lease.holds_at(shows_us))
                };
                if relies(node, ours) && relies(*other, theirs) {
                    let statement = format!(
                        "{} (token {}) and {} (token {}) both hold the lock on “{}”.",
                        self.client_names.of(*other),
                        theirs.token,
                        self.client_names.of(node),
                        ours.token,
                        ours.lock
                    );
                    let nodes = alloc::vec![*other, node];
                    let violation = Invariant::OneHolder
                        .finding(node, statement)
                        .key(&ours.lock)
                        .value(theirs.token)
                        .value(ours.token)
                        .cite(Event::Hold.cited().at(*other).index(theirs.token.0))
                        .cite(Event::Hold.cited().at(node).index(ours.token.0));
                    found.push(violation.nodes(nodes));
                }
            }
        }
    }

    /// Finds a stale write that an invented token let through. Such a token is higher than any real
    /// one, so the write is judged by the token that its client was actually granted.
    fn stale_lie(&self, record: &files::Record) -> Option<Found> {
        let files::Record::Written(id, writes) = record else { return None };
        writes.iter().find_map(|write| {
            let granted = self.grants.get(&write.file)?.highest();
            let real = Token(write.token.0.checked_sub(INVENTED_LEAD)?);
            (real < granted && granted < write.token).then(|| {
                Found::Older(format!(
                    "Storage accepts invented token {} from {}, whose {real} is older than {granted}.",
                    write.token,
                    self.client_names.of(id.client)
                ))
            })
        })
    }

    fn note_read(&mut self, reader: NodeId, storage: &files::Storage) {
        for (file, token) in storage.fetched.get(&reader).into_iter().flat_map(|it| it.iter()) {
            let first = self.grants.get(file).and_then(|it| it.recipient(*token));
            let is_unfenced =
                *token > storage.highest(file) || first.is_some_and(|it| it != reader);
            if is_unfenced && self.unfenced_reads.get(file).is_none_or(|(known, _)| known <= token)
            {
                self.unfenced_reads.insert(file.clone(), (*token, reader));
            }
        }
    }

    /// Finds a write by a former holder of a file that the next holder has already read.
    fn overtaken_write(&self, record: &files::Record, store: NodeId) -> Option<Finding> {
        let files::Record::Written(id, writes) = record else { return None };
        writes.iter().find_map(|write| {
            let &(token, reader) = self.unfenced_reads.get(&write.file)?;
            let had_it_first =
                id.client != reader && self.grants.get(&write.file)?.recipient(token) == Some(id.client);
            (write.token < token || write.token == token && had_it_first).then(|| {
                let statement = format!(
                    "Storage accepts a write with token {} after {} has read “{}” with token {token}.",
                    write.token,
                    self.client_names.of(reader),
                    write.file
                );
                let hold = Event::Hold.cited().at(reader).index(token.0);
                violation(Found::Older(statement), store).cite(hold)
            })
        })
    }

    fn check_store(
        &mut self,
        node: NodeId,
        storage: &files::Storage,
        fresh: &[EffectOf<Node>],
        found: &mut Findings,
    ) {
        for effect in fresh {
            let mut report = |what| found.push(violation(what, node));
            match effect {
                Effect::Write(Record::File(record)) => {
                    self.store.written(record, &mut report);
                    self.stale_lie(record).into_iter().for_each(&mut report);
                    found.extend(self.overtaken_write(record, node));
                }
                Effect::Mark(mark) => {
                    let is_write = mark.event == Event::Write.index();
                    let has_token = mark.index > 0;
                    self.examined.add(Invariant::NoLostUpdate.index(), is_write.into());
                    for check in [Invariant::Fenced, Invariant::Highest] {
                        self.examined.add(check.index(), (is_write && has_token).into());
                    }
                    let may_refuse = has_token && storage.checks_tokens();
                    self.examined.add(Invariant::Newest.index(), may_refuse.into());
                }
                // It is correct to refuse an unsigned token, however high it is.
                Effect::Send {
                    message: Message::Stored(files::Told::Refused { reason: Refusal::Unsigned, .. }),
                    ..
                } => {}
                Effect::Send {
                    message: Message::Stored(files::Told::Fetched { id, .. }), ..
                } => {
                    self.note_read(id.client, storage);
                }
                Effect::Send { message: Message::Stored(told), .. } => {
                    let names: Vec<Text> = storage.files().map(|(name, _)| name.clone()).collect();
                    self.store.told(&names, told, &mut report);
                }
                _ => {}
            }
        }
        self.store.seen(storage, &mut |what| found.push(violation(what, node)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::process::RequestId;

    #[test]
    fn grants_are_recorded_in_any_order() {
        let holder = |client| (NodeId(client), Turn { operation: 1, attempt: 1 });
        let mut grants = Grants::default();
        for token in (2..1_000).chain([1]) {
            assert_eq!(grants.insert(Token(token), holder(4)), holder(4));
        }
        for token in [1, 2, 999] {
            assert_eq!(grants.insert(Token(token), holder(5)), holder(4));
        }
    }

    #[test]
    fn a_higher_token_of_another_file_does_not_excuse_a_refusal() {
        let mut watch = Watch::default();
        for (file, token) in [("x", 9), ("y", 2)] {
            watch.written(&files::Record::Seen(file.into(), Token(token)), &mut |_| {});
        }
        for (token, is_wrong) in [(Token(1), false), (Token(2), true)] {
            let id = RequestId { client: NodeId(4), number: 1 };
            let (seen, reason) = (Token(2), Refusal::Stale);
            let refusal = files::Told::Refused { id, attempt: 1, token, seen, reason };
            let mut is_reported = false;
            watch.told(&["x".into(), "y".into()], &refusal, &mut |_| is_reported = true);
            assert_eq!(is_reported, is_wrong);
        }
    }
}
