//! The checks. They judge each access in true time, against the policy that has reached the
//! authorization server's disk, and never by what a token claims to allow.

mod recent;

pub(super) use recent::{Recent, Tracked, Use};

use super::declare::{Config, Event, Invariant};
use super::message::Decision;
use super::policy::Policy;
use super::{AUTHORITY, AccessControl, Answer, Message, Node, Record};
use crate::common::checks::remains::{as_concluded, with_state};
use crate::kit::*;
use alloc::collections::BTreeSet;
use alloc::format;
use litemap::LiteMap;

/// How many decisions a service has on its disk, and the latest that the audit log has on its own.
#[derive(Clone, Copy, Debug, Default)]
struct Trail {
    decided: u64,
    logged: u64,
}

/// The checks' state.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    /// For each server, how many of its records have been read.
    records_read: Vec<u64>,
    /// The current policy.
    pub(super) policy: Rc<Policy>,
    /// Every earlier policy, with the time at which it was replaced.
    earlier: Chunked<(Rc<Policy>, u64)>,
    /// For each user, the periods whose codes have been accepted, in ascending order.
    codes: LiteMap<Text, Chunked<u64>>,
    /// The accepted codes that were older than one of those. Only a bug lets such a code in.
    older_codes: BTreeSet<(Text, u64)>,
    /// How many accesses came after a revocation but within the promised time. They prove nothing.
    accesses_in_time: u64,
    /// The users who have lost something since they first logged in.
    demoted: BTreeSet<Text>,
    /// By server.
    trails: Vec<Trail>,
    pub(super) recent: Recent,
    examined: Examined,
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            records_read: alloc::vec![0; servers.into()],
            trails: alloc::vec![Trail::default(); servers.into()],
            ..Invariants::default()
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for effect in effects {
            match (effect, process) {
                (Effect::Write(Record::Decided(decision)), Node::Service(service)) => {
                    let before = found.len();
                    self.judge(node, decision, &service.config, kernel.now_us, found);
                    self.recent.decided(node, decision, kernel.now_us, found.len() > before);
                }
                (Effect::Write(Record::Issued(token)), _) => {
                    let is_disabled = self.policy.is_disabled(&token.claims.subject);
                    self.recent.issued(token, kernel.now_us, is_disabled);
                }
                _ => {}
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
        let Some(read) = self.records_read.get_mut(node.index()) else { return };
        let durable = kernel.node(node).disk.durable;
        let read = core::mem::replace(read, durable);
        if node == AUTHORITY && durable < read {
            // The audit log has lost its end, so the next decision may leave a gap.
            self.trails.iter_mut().for_each(|trail| trail.logged = 0);
            for record in records.iter().take(durable as usize) {
                if let Record::Audited(service, decision) = record {
                    self.trails[service.index()].logged = decision.number;
                }
            }
        }
        for position in read..durable {
            if let Some(record) = records.get(position as usize) {
                self.stored(node, record, kernel.now_us, found);
            }
        }
    }

    /// The length of the audit log.
    fn committed(&self) -> u64 {
        self.examined.count(Invariant::Logged.index())
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.earlier.weight(later.map(|it| &it.earlier), |(it, _)| it.subjects.len() * 128)
    }
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let unlogged: u64 = self.trails.iter().map(|it| it.decided.saturating_sub(it.logged)).sum();
        let (singular, plural) = match (Invariant::at(check), unlogged) {
            (Some(Invariant::Logged), 1) => {
                return Judgement::TooEarly("1 decision is not in the audit log yet".into());
            }
            (Some(Invariant::Logged), 2..) => {
                let reason = format!("{unlogged} decisions are not in the audit log yet");
                return Judgement::TooEarly(reason);
            }
            (Some(Invariant::Logged), _) => ("decision", "decisions"),
            (Some(Invariant::CodeOnce), _) => ("login", "logins"),
            (Some(Invariant::Revocation), _) => {
                if self.accesses_in_time > 0 && self.examined.count(check) == 0 {
                    return Judgement::not_judged(
                        "every request after a revocation has succeeded within the promised time",
                    );
                }
                ("request after a revocation", "requests after a revocation")
            }
            _ => ("request", "requests"),
        };
        self.examined.judgement(check, singular, plural)
    }

    fn stored(&mut self, node: NodeId, record: &Record, now_us: u64, found: &mut Findings) {
        match record {
            Record::Changed(_, change) => {
                let before = self.policy.clone();
                Rc::make_mut(&mut self.policy).apply(change);
                for user in self.codes.keys().filter(|it| self.policy.takes_from(it, &before)) {
                    self.demoted.insert(user.clone());
                    self.recent.revoked(user, self.policy.version, now_us);
                }
                self.earlier.push((before, now_us));
            }
            Record::LoggedIn { id, user, period } => {
                self.examined.note(Invariant::CodeOnce.index());
                let used = self.codes.entry(user.clone()).or_default();
                if used.last() < Some(period) {
                    used.push(*period);
                } else if used.get(used.partition_point(|it| it < period)) == Some(period)
                    || !self.older_codes.insert((user.clone(), *period))
                {
                    let statement = format!("One code of {user} is accepted for a second login.");
                    let finding = Invariant::CodeOnce.finding(id.client, statement).key(user);
                    let leak = Event::Leak.cited().at(id.client);
                    found.push(finding.operation(*id).cite(leak));
                }
            }
            Record::Decided(decision) => {
                let trail = &mut self.trails[node.index()];
                // After losing records a service repeats numbers, so the log keeps only one decision of each.
                if decision.number <= trail.logged.max(trail.decided) {
                    found.push(missing(node, decision.number));
                }
                trail.decided = decision.number;
            }
            Record::Audited(service, decision) => {
                self.examined.note(Invariant::Logged.index());
                let trail = &mut self.trails[service.index()];
                if decision.number > trail.logged + 1 {
                    found.push(missing(*service, trail.logged + 1));
                }
                trail.logged = decision.number;
            }
            Record::Issued(_) | Record::Shipped(_) => {}
        }
    }

    fn judge(
        &mut self,
        service: NodeId,
        Decision { call, answer, .. }: &Decision,
        config: &Config,
        now_us: u64,
        found: &mut Findings,
    ) {
        let (claims, wanted, name) = (&call.token.claims, &call.wanted, server_name(service));
        let user = &claims.subject;
        let is_permitted = self.policy.permits(user, wanted);
        self.examined.note(Invariant::Permitted.index());
        self.examined.note(Invariant::Audience.index());
        if *answer != Answer::Ok {
            let is_revoked = !is_permitted && self.demoted.contains(user);
            self.examined.add(Invariant::Revocation.index(), is_revoked.into());
            return;
        }
        let mut report = |check: Invariant, statement| {
            found.push(check.finding(service, statement).key(user).index(claims.number));
        };
        if claims.audience != service {
            let (number, audience) = (claims.number, server_name(claims.audience));
            let statement = format!("{name} accepts token {number}, which is for {audience}.");
            report(Invariant::Audience, statement);
        }
        if is_permitted {
            return;
        }
        // An access that an earlier policy permitted is a matter of revocation.
        let access = format!("{name} lets {user} {wanted}");
        let mut earlier = self.earlier.iter().rev().take_while(|_| call.token.is_genuine());
        let Some((_, ended_us)) = earlier.find(|(policy, _)| policy.permits(user, wanted)) else {
            return report(Invariant::Permitted, format!("{access}, against the policy."));
        };
        let (age_us, promised_us) = (now_us - ended_us, config.promised_us(claims.lifetime_us()));
        if age_us <= promised_us {
            self.accesses_in_time += 1;
            return;
        }
        self.examined.note(Invariant::Revocation.index());
        let (age, promised) = (duration_text(age_us), duration_text(promised_us));
        let statement = format!("{access} {age} after the revocation. The limit is {promised}.");
        let finding = Invariant::Revocation.finding(service, statement).key(user);
        let revocation = Citation::of_kind(TraceEventKind::Mark).at(AUTHORITY).until(*ended_us);
        found.push(finding.index(claims.number).cite(revocation));
    }
}

fn missing(service: NodeId, number: u64) -> Finding {
    let statement =
        format!("Decision {number} of {} is missing from the audit log.", server_name(service));
    Invariant::Logged.finding(AUTHORITY, statement).value(number)
}

pub(super) fn conclude(view: &WorldView<AccessControl>, check: u8) -> Result<Judgement, Finding> {
    let loss = (check == Invariant::Logged.index()).then(|| lost_decision(view)).flatten();
    loss.map_or_else(|| Ok(view.checker().judgement(check)), Err)
}

/// A decision is lost for good if the audit log lacks it, no message carries it, and its service
/// will not send it again.
fn lost_decision(view: &WorldView<AccessControl>) -> Option<Finding> {
    with_state(view, AUTHORITY, |node| {
        let Node::Authority(authority) = node else { return None };
        view.servers().find_map(|id| {
            let (shipped, kept) = with_state(view, id, |node| {
                let Node::Service(service) = node else { return None };
                let outbox = &service.outbox;
                Some((outbox.decided - outbox.unlogged() as u64, outbox.decided))
            })?;
            let (audited, decided) =
                (authority.audited(id), view.checker().trails[id.index()].decided);
            let first_lost = if audited < shipped { audited + 1 } else { audited.max(kept) + 1 };
            let is_audit = |message: &Message| matches!(message, Message::Audit(_));
            let is_lost = first_lost <= decided.max(shipped)
                && view.in_transit_if(id, AUTHORITY, &is_audit).is_none();
            is_lost.then(|| missing(id, first_lost))
        })
    })
}

pub(super) fn examine_loss(view: &WorldView<AccessControl>, check: u8) -> Remains {
    as_concluded(view, check, &[Invariant::Logged])
}
