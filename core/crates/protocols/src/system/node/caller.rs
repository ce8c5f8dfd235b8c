//! A node's calls to other parts: attempts, timeouts, retries, hedges and combined reads.

use super::io::{Alarm, Io};
use super::link::Link;
use crate::common::parts::id_map::IdMap;
use crate::common::traffic::alarms::AlarmId;
use crate::kit::*;
use crate::system::message::{Message, Outcome, Reply, Request};
use crate::system::report::{Attempt, AttemptId, Report};
use alloc::collections::{BTreeMap, VecDeque};
use happens_before_sim::design::{PartKind, Setting, Verb};

/// The call of a job's action that waits for a result.
#[derive(Clone, Copy)]
pub struct Waiter {
    pub job: u64,
    pub action: u16,
    pub offset: u32,
}

/// A link, and the instance to call if the caller has no choice.
type Target = (usize, Option<u16>);
/// What equal reads have in common: the link, the key and the type.
type ReadKey = (usize, u32, u16);

#[derive(Clone)]
struct Call {
    target: Target,
    request: Request,
    parent: AttemptId,
    waiter: Waiter,
    /// The equal reads that share it.
    joined: Vec<Waiter>,
    read_key: Option<ReadKey>,
    sent: u32,
    /// How many attempts are under way. If none is, `alarm` is a retry.
    open: u32,
    last_node: Option<NodeId>,
    pause_us: u64,
    /// Its hedge or its next retry.
    alarm: Option<AlarmId>,
}

#[derive(Clone)]
pub struct Caller {
    /// One for each of the part's links.
    pub links: Vec<Link>,
    calls: IdMap<u64, Box<Call>>,
    /// With its call and its timeout. An attempt outlives a call that its hedge has won.
    attempts: IdMap<u64, (Attempt, u64, AlarmId)>,
    /// Each value is in `calls`.
    joinable: BTreeMap<ReadKey, u64>,
    results: VecDeque<(Waiter, Reply)>,
    last_number: u64,
}

impl Caller {
    pub(super) fn new(io: &mut Io) -> Caller {
        let (calls, attempts, joinable, results) = Default::default();
        let links = io.part.links.clone().map(|link| Link::new(link, io)).collect();
        Caller { links, calls, attempts, joinable, results, last_number: io.first_number() }
    }

    pub(super) fn reconfigure(&mut self, io: &mut Io) {
        self.links.iter_mut().for_each(|link| link.reconfigure(io));
    }

    /// The attempts that have neither a reply nor a timeout yet.
    pub fn attempts(&self) -> impl Iterator<Item = &Attempt> {
        self.attempts.values().map(|(attempt, ..)| attempt)
    }

    /// Every call has exactly one result, which is ready at once if the call was refused.
    #[inline]
    pub(super) fn take_result(&mut self) -> Option<(Waiter, Reply)> {
        if self.results.is_empty() { None } else { self.results.pop_front() }
    }

    pub(super) fn call(
        &mut self,
        target: Target,
        request: Request,
        waiter: Waiter,
        parent: AttemptId,
        io: &mut Io,
    ) {
        self.last_number += 1;
        let (id, read_key) = (self.last_number, read_key(target.0, &request, io));
        if let Some(key) = read_key
            && let Some(call) = self.calls.get_mut(self.joinable.entry(key).or_insert(id))
        {
            return call.joined.push(waiter);
        }
        let hedge_us = io.plan.links[target.0].tuning.get(Setting::HedgeAfter);
        let call = Call {
            target,
            request,
            parent,
            waiter,
            joined: Vec::new(),
            read_key,
            sent: 0,
            open: 0,
            last_node: None,
            pause_us: 0,
            alarm: (hedge_us > 0).then(|| io.after(hedge_us, Alarm::Hedge(id))),
        };
        self.calls.insert(id, Box::new(call));
        self.link(target.0, io).open_calls += 1;
        self.attempt(id, io);
    }

    pub(super) fn on_message(&mut self, from: NodeId, message: &Message, io: &mut Io) {
        match message {
            Message::Reply(number, reply) => self.end_attempt(*number, reply, io),
            _ => self.links.iter_mut().for_each(|link| link.on_message(from, message, io)),
        }
    }

    pub(super) fn on_alarm(&mut self, alarm: Alarm, io: &mut Io) {
        match alarm {
            Alarm::Timeout(number) => self.end_attempt(number, &Reply::of(Outcome::Timeout), io),
            Alarm::Retry(id) => self.attempt(id, io),
            Alarm::Hedge(id) => {
                let link = self.calls.get(&id).map(|call| call.target.0);
                if link.is_some_and(|link| self.link(link, io).allows_retry(io)) {
                    self.attempt(id, io);
                }
            }
            Alarm::Probe(link) => self.link(link, io).probe(io),
            _ => {}
        }
    }

    fn link(&mut self, link: usize, io: &Io) -> &mut Link {
        &mut self.links[link - io.part.links.start]
    }

    fn attempt(&mut self, id: u64, io: &mut Io) {
        let Some(call) = self.calls.get_mut(&id) else { return };
        let ((link, pinned), mut request) = (call.target, call.request);
        let tuning = &io.plan.links[link].tuning;
        let left_us = request.deadline_us.saturating_sub(io.now_us);
        let timeout_us = tuning.get(Setting::Timeout).min(left_us);
        if tuning.is_on(Setting::Deadline) {
            request.deadline_us = io.now_us + timeout_us;
        }
        request.is_retry = call.sent > 0;
        let chosen = match left_us {
            0 => Err(Outcome::Expired),
            _ => {
                self.links[link - io.part.links.start].acquire(&request, pinned, call.last_node, io)
            }
        };
        self.last_number += 1;
        let number = self.last_number;
        let attempt = Attempt { number, link, to: chosen.ok(), request, sent_us: io.now_us };
        io.report(Report::Sent { attempt, parent: Some(call.parent) });
        match chosen {
            Ok(to) => {
                if request.is_retry {
                    io.cx.measure(Observation::Retry);
                }
                (call.sent, call.open, call.last_node) = (call.sent + 1, call.open + 1, Some(to));
                io.send(to, Message::Request(number, request));
                let timeout = io.after(timeout_us, Alarm::Timeout(number));
                self.attempts.insert(number, (attempt, id, timeout));
            }
            Err(outcome) => {
                io.report(Report::Returned { attempt, outcome, token: 0 });
                if call.open == 0 {
                    self.end_call(id, &Reply::of(outcome), io);
                }
            }
        }
    }

    fn end_attempt(&mut self, number: u64, reply: &Reply, io: &mut Io) {
        let Some((attempt, id, timeout)) = self.attempts.remove(&number) else { return };
        io.cancel(timeout);
        io.report(Report::Returned { attempt, outcome: reply.outcome, token: reply.token });
        let link = self.link(attempt.link, io);
        link.release(&attempt, reply.outcome, io);
        let allows_retry = link.allows_retry(io);

        let Some(call) = self.calls.get_mut(&id) else { return };
        call.open -= 1;
        let tuning = &io.plan.links[attempt.link].tuning;
        let may_retry = allows_retry && u64::from(call.sent) < tuning.get(Setting::Attempts);
        let is_final = reply.outcome.is_success() || reply.outcome == Outcome::Conflict;
        if is_final || (call.open == 0 && !may_retry) {
            self.end_call(id, reply, io);
        } else if call.open == 0 {
            call.pause_us = tuning.backoff().pause_us(call.sent, call.pause_us, io.cx);
            if let Some(hedge) = call.alarm.replace(io.after(call.pause_us, Alarm::Retry(id))) {
                io.cancel(hedge);
            }
        }
    }

    fn end_call(&mut self, id: u64, reply: &Reply, io: &mut Io) {
        let Some(call) = self.calls.remove(&id) else { return };
        self.link(call.target.0, io).open_calls -= 1;
        if let Some(alarm) = call.alarm {
            io.cancel(alarm);
        }
        if let Some(key) = call.read_key {
            self.joinable.remove(&key);
        }
        self.results.push_back((call.waiter, reply.clone()));
        for waiter in &call.joined {
            self.results.push_back((*waiter, reply.clone()));
        }
    }

    pub(super) fn heap_size(&self) -> usize {
        let links: usize = self.links.iter().map(Link::heap_size).sum();
        links
            + self.calls.len() * size_of::<Call>()
            + self.calls.heap_size()
            + self.attempts.heap_size()
    }
}

/// A call's key, if the link combines reads and the call changes nothing.
fn read_key(link: usize, request: &Request, io: &Io) -> Option<ReadKey> {
    let plan = Some(&io.plan.links[link]).filter(|it| it.tuning.is_on(Setting::Combine))?;
    let callee = &io.plan.parts[plan.to];
    match request.verb {
        Verb::Get if request.operation.0.is_none() => Some((link, request.key, 0)),
        Verb::Call if callee.kind != PartKind::ThirdParty => {
            let is_write = callee.programs.get(&request.request_type)?.footprint.is_write;
            (!is_write).then_some((link, request.key, request.request_type))
        }
        _ => None,
    }
}
