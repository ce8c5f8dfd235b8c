//! Checks the failure detector against the true state of each member: completeness and accuracy
//! (Chandra and Toueg 1996, §3), plus the guarantees of each kind of verdict.

use super::declare::{Event, Invariant};
use super::message::{Record, Standing};
use super::{Detector, Kind, Member, Verdict};
use crate::kit::*;
use crate::view::Status;
use alloc::format;

/// The checker's record of one member.
#[derive(Clone, Debug, Default)]
struct Life {
    /// When it last went up or down, in virtual µs.
    since_us: u64,
    up: bool,
    /// It has just gone up or down, and `since_us` will be set at the next event.
    turned: bool,
    /// When it was last seen paused or down, virtual µs.
    stopped_us: u64,
    was_paused: bool,
    /// Some member has noticed its latest crash.
    is_noticed: bool,
    /// For each member, whether this one has ever found it silent.
    silent: Vec<bool>,
    /// For each member, the incarnation in which this one considers it dead.
    dead: Vec<Option<u64>>,
    /// The incarnations of this member that any member has suspected, in increasing order.
    suspected: Vec<u64>,
}

/// Tracks which members are really up, and what each believes about the others.
#[derive(Clone, Debug)]
pub struct Invariants {
    lives: Vec<Life>,
    examined: Examined,
}

/// Whether a member gives no sign of suspecting another.
fn trusts(process: &Member, other: usize) -> bool {
    let view = process.others[other].view;
    view.standing == Standing::Alive && !view.silent
}

fn false_suspicion(node: NodeId, target: NodeId) -> Finding {
    let (n, t) = (server_name(node), server_name(target));
    Invariant::Accuracy
        .finding(node, format!("{n} suspects {t}, which is still running."))
        .nodes([node, target])
        .cite(Event::Suspect.cited().at(node).peer(target))
}

fn false_death(node: NodeId, target: NodeId) -> Finding {
    let (n, t) = (server_name(node), server_name(target));
    let statement = format!("{n} declares {t} dead, although it is still running.");
    Invariant::Confirmed
        .finding(node, statement)
        .nodes([node, target])
        .cite(Event::Dead.cited().at(node).peer(target))
}

impl Invariants {
    pub(super) fn judgement(&self, view: &WorldView<Detector>, check: u8) -> Judgement {
        // Finds a running member and another member about which it is wrong.
        let mistaken = |is_wrong: &dyn Fn(&Member, NodeId) -> bool| {
            view.servers().filter(|&node| view.is_running(node)).find_map(|node| {
                let process = view.process(node)?;
                let other = view.servers().find(|&other| is_wrong(process, other))?;
                Some((view.name(node), view.name(other)))
            })
        };
        let is_up = |other: NodeId| view.kernel().node(other).effective_status() == Status::Up;
        let is_undetected = |other: &NodeId| {
            let mut members = view.servers().filter_map(|node| view.process(node));
            !self.lives[other.index()].up && members.all(|it| trusts(it, other.index()))
        };
        let (why, singular, plural) = match Invariant::at(check) {
            Some(Invariant::Completeness) => (
                mistaken(&|it, other| !self.lives[other.index()].up && trusts(it, other.index()))
                    .map(|(node, other)| format!("{node} does not suspect {other} yet"))
                    .or_else(|| {
                        let crashed = view.servers().find(is_undetected)?;
                        Some(format!("no member suspects {} yet", view.name(crashed)))
                    }),
                "detected crash",
                "detected crashes",
            ),
            Some(Invariant::Accuracy) => (
                mistaken(&|it, other| is_up(other) && it.others[other.index()].view.silent)
                    .map(|(node, other)| format!("{node} has yet to hear from {other}")),
                "observation of a running member",
                "observations of running members",
            ),
            Some(Invariant::Confirmed) => (
                mistaken(&|it, other| {
                    is_up(other) && it.others[other.index()].view.standing == Standing::Dead
                })
                .map(|(node, other)| format!("{node} has yet to learn that {other} is back")),
                "suspicion",
                "suspicions",
            ),
            _ => (None, "declaration of death", "declarations of death"),
        };
        why.map_or_else(|| self.examined.judgement(check, singular, plural), Judgement::TooEarly)
    }

    /// Whether `member` has been continuously up (or down, if `up` is false) for over `longer_us`.
    fn has_lasted(&self, member: NodeId, up: bool, now_us: u64, longer_us: u64) -> bool {
        let life = self.lives.get(member.index());
        life.is_some_and(|life| {
            life.up == up && !life.turned && now_us - life.since_us.min(now_us) > longer_us
        })
    }

    /// Checks an event in which a member finds another silent, suspects it or declares it dead.
    fn check_event(
        &mut self,
        (node, target): (NodeId, NodeId),
        (what, incarnation): (Event, u64),
        process: &Member,
        kernel: &Kernel,
    ) -> Option<Finding> {
        let config = process.config();
        let (n, t) = (node.0 + 1, target.0 + 1);
        let now_us = kernel.now_us;
        let is_running = kernel.node(target).effective_status() == Status::Up;
        let detection_us = config.timeout_us + 3 * config.period_us;
        match what {
            Event::Silent => {
                if let Some(silent) = self.lives[node.index()].silent.get_mut(target.index()) {
                    *silent = true;
                }
                let both = self.has_lasted(target, true, now_us, detection_us)
                    && self.has_lasted(node, true, now_us, detection_us);
                (is_running && both).then(|| false_suspicion(node, target))
            }
            Event::Suspect => {
                let suspected = &mut self.lives[target.index()].suspected;
                if let Err(index) = suspected.binary_search(&incarnation) {
                    suspected.insert(index, incarnation);
                }
                self.examined.note(Invariant::Confirmed.index());
                None
            }
            Event::Dead if config.verdict == Verdict::Majority => {
                let finds = |life: &&Life| life.silent.get(target.index()) == Some(&true);
                // A vote counts only if it was really cast, and has not been withdrawn since.
                let cast = self.lives.iter().filter(finds).count();
                let votes = cast.min(process.votes(target.index()) as usize);
                self.examined.note(Invariant::Majority.index());
                (2 * votes <= self.lives.len()).then(|| {
                    let all = self.lives.len();
                    let text = format!("n{n} declares n{t} dead with only {votes} of {all} votes.");
                    Invariant::Majority
                        .finding(node, text)
                        .nodes([node, target])
                        .cite(Event::Dead.cited().at(node).peer(target))
                        .value(votes)
                })
            }
            Event::Dead => {
                self.examined.note(Invariant::SuspectedFirst.index());
                self.examined.note(Invariant::NoResurrection.index());
                if self.lives[target.index()].suspected.binary_search(&incarnation).is_err() {
                    let text = format!(
                        "n{n} declares n{t} dead, but incarnation {incarnation} was never suspected."
                    );
                    return Some(
                        Invariant::SuspectedFirst
                            .finding(node, text)
                            .nodes([node, target])
                            .cite(Event::Dead.cited().at(node).peer(target))
                            .value(incarnation),
                    );
                }
                let long_us = detection_us + config.suspicion_us;
                (is_running && self.has_lasted(target, true, now_us, long_us))
                    .then(|| false_death(node, target))
            }
            _ => None,
        }
    }

    /// Compares a member's view with the truth. [`check_event`](Self::check_event) excuses a
    /// mistake made just after a start, so this catches one that is never corrected.
    fn review(&mut self, node: NodeId, process: &Member, now_us: u64, found: &mut Findings) {
        let config = process.config();
        let grace_us = config.timeout_us + 3 * config.period_us;
        let own_stop_us = self.lives[node.index()].stopped_us;
        for (target, life) in (0..).map(NodeId).zip(&mut self.lives).filter(|(it, _)| *it != node) {
            let view = process.others[target.index()].view;
            let both_run_us = now_us - own_stop_us.max(life.stopped_us);
            if both_run_us > grace_us {
                self.examined.note(Invariant::Accuracy.index());
                found.extend(view.silent.then(|| false_suspicion(node, target)));
            }
            let is_dead = config.verdict == Verdict::Refutable && view.standing == Standing::Dead;
            if is_dead && both_run_us > grace_us + config.suspicion_us {
                found.push(false_death(node, target));
            }
            if !life.up && !life.is_noticed && !trusts(process, target.index()) {
                life.is_noticed = true;
                self.examined.note(Invariant::Completeness.index());
            }
        }
    }

    /// Checks completeness: a member that has been down for long enough must be suspected by every
    /// member that has been up for that long.
    fn check_completeness(&self, node: NodeId, process: &Member, now_us: u64) -> Option<Finding> {
        let config = process.config();
        let bound_us = 2 * config.timeout_us + 3 * config.period_us;
        if config.kind == Kind::Phi || !self.has_lasted(node, true, now_us, bound_us) {
            return None;
        }
        let missed = |index: &usize| {
            trusts(process, *index)
                && self.has_lasted(NodeId(*index as u16), false, now_us, bound_us)
        };
        let index = (0..process.others.len().min(self.lives.len())).find(missed)?;
        let text = format!("n{} does not suspect n{}, which is down.", node.0 + 1, index + 1);
        Some(Invariant::Completeness.finding(node, text).nodes([node, NodeId(index as u16)]))
    }

    /// Checks that a member declared dead only comes back with a higher incarnation number.
    fn check_no_resurrection(&mut self, node: NodeId, process: &Member) -> Option<Finding> {
        if process.config().verdict != Verdict::Refutable {
            return None;
        }
        let mut risen = None;
        for (index, other) in process.others.iter().enumerate() {
            let Some(dead) = self.lives[node.index()].dead.get_mut(index) else { continue };
            let (view, held) = (other.view, *dead);
            let is_dead = view.standing == Standing::Dead;
            *dead = if is_dead { Some(view.incarnation) } else { None };
            if !is_dead && held.is_some_and(|held| view.incarnation <= held) {
                risen = Some((index, view.incarnation));
            }
        }
        let (index, incarnation) = risen?;
        let (n, t) = (node.0 + 1, index + 1);
        let text =
            format!("n{n} revives n{t}, which was declared dead in incarnation {incarnation}.");
        Some(
            Invariant::NoResurrection
                .finding(node, text)
                .nodes([node, NodeId(index as u16)])
                .cite(Event::Dead.cited().at(node).peer(NodeId(index as u16)))
                .value(incarnation),
        )
    }
}

impl Checker<Member> for Invariants {
    fn new(servers: u16) -> Invariants {
        let nodes = usize::from(servers);
        let life = Life {
            silent: alloc::vec![false; nodes],
            dead: alloc::vec![None; nodes],
            ..Life::default()
        };
        Invariants { lives: alloc::vec![life; nodes], examined: Examined::default() }
    }

    fn booted(&mut self, node: NodeId, _process: &Member, _records: &Chunked<Record>) {
        if let Some(life) = self.lives.get_mut(node.index()) {
            (life.up, life.turned) = (true, true);
        }
    }

    fn ended(&mut self, node: NodeId, _records: &Chunked<Record>) {
        if let Some(life) = self.lives.get_mut(node.index()) {
            (life.up, life.turned, life.is_noticed) = (false, true, false);
            // Its beliefs about the others were only in memory.
            life.dead.iter_mut().for_each(|dead| *dead = None);
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Member,
        fresh: &[EffectOf<Member>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for (member, life) in (0..).map(NodeId).zip(&mut self.lives) {
            let is_paused = kernel.node(member).effective_status() == Status::Paused;
            if life.turned || !life.up || is_paused || life.was_paused {
                life.stopped_us = kernel.now_us;
            }
            life.was_paused = is_paused;
            if core::mem::take(&mut life.turned) {
                life.since_us = kernel.now_us;
            }
        }
        if node.index() >= self.lives.len() {
            return;
        }
        for effect in fresh {
            let Effect::Mark(mark) = effect else { continue };
            let Some(event) = Event::at(mark.event) else { continue };
            let Some(target) = mark.peer.filter(|peer| peer.index() < self.lives.len()) else {
                continue;
            };
            found.extend(self.check_event((node, target), (event, mark.index), process, kernel));
        }
        self.review(node, process, kernel.now_us, found);
        found.extend(self.check_completeness(node, process, kernel.now_us));
        found.extend(self.check_no_resurrection(node, process));
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        self.lives.len() * (size_of::<Life>() + self.lives.len() * size_of::<(bool, Option<u64>)>())
    }

    fn committed(&self) -> u64 {
        self.lives.iter().map(|life| life.suspected.len() as u64).sum()
    }
}
