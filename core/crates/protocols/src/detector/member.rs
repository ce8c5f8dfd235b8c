//! A group member, which monitors the others. The detector (`Kind`) decides when a silence has
//! lasted too long, and the `Verdict` decides what follows from that.

use super::declare::Event;
use super::message::{Message, Record, Standing, View, Views};
use super::rules::Rule;
use super::{Config, Kind, Timer, Verdict};
use crate::detect::{PhiAccrual, Timeout};
use crate::kit::*;

/// The phi detector needs this many heartbeat intervals.
const PHI_SAMPLES_MIN: u32 = 3;

/// A member's state for one other member.
#[derive(Clone, Debug, Hash)]
pub struct Other {
    /// This member's view of it, which is included in every message.
    pub view: View,
    timeout: Timeout,
    phi: PhiAccrual,
    /// Its incarnation when it was last heard.
    life: u64,
    /// When the oldest unanswered ping to it was sent, in µs of the local clock.
    asked_us: Option<u64>,
    /// When the suspicion began, in µs of the local clock.
    suspect_us: u64,
    /// The members that it finds silent, according to its latest message.
    finds_silent: Vec<bool>,
}

/// A member's state.
#[derive(Clone, Debug, Hash)]
pub struct Member {
    config: Config,
    me: NodeId,
    /// Its own incarnation.
    pub incarnation: u64,
    /// One entry for each member, including this one.
    pub others: Vec<Other>,
    /// When it started, in µs of the local clock.
    pub started_us: u64,
    /// A majority considers it dead, so it has stepped down.
    pub outvoted: bool,
}

type Cx<'a> = Context<'a, Member>;

impl Member {
    pub(super) fn start(
        config: Config,
        disk: Disk<Record>,
        cx: &mut Cx<'_>,
    ) -> Result<Member, BootError> {
        let mut incarnation = 0;
        replay(disk, |Record(known), _| incarnation = incarnation.max(*known))?;
        let now_us = cx.now_us();
        let other = |_| {
            // Start the timeout now, so that a member that never sends anything is suspected too.
            let mut timeout = Timeout::new(config.timeout_us);
            timeout.heard(now_us);
            Other {
                view: View { standing: Standing::Alive, incarnation: 0, silent: false },
                timeout,
                phi: PhiAccrual::new(config.window, config.period_us / 10),
                life: 0,
                asked_us: None,
                suspect_us: 0,
                finds_silent: alloc::vec![false; usize::from(cx.servers())],
            }
        };
        let others = (0..cx.servers()).map(other).collect();
        let mut member = Member {
            config,
            me: cx.id(),
            incarnation,
            others,
            started_us: now_us,
            outvoted: false,
        };
        member.raise_incarnation(incarnation + 1, cx);
        // Stagger the members' heartbeats.
        let first_us = cx.random(1, config.period_us);
        cx.set_timer(Timer::Period, first_us);
        Ok(member)
    }

    /// How long another member has been silent at local time `now_us`, in µs.
    pub(super) fn silence_us(&self, other: NodeId, now_us: u64) -> Option<u64> {
        self.others.get(other.index())?.timeout.silence_us(now_us)
    }

    /// How long a ping to another member has gone unanswered, in µs. `None` if none is outstanding.
    pub(super) fn awaits_us(&self, other: NodeId, now_us: u64) -> Option<u64> {
        Some(now_us.saturating_sub(self.others.get(other.index())?.asked_us?))
    }

    /// The suspicion level φ of another member at this time of the local clock, in thousandths.
    /// There is none while the fixed timeout still decides.
    pub(super) fn milli_phi(&self, other: NodeId, now_us: u64) -> Option<u32> {
        let phi = &self.others.get(other.index())?.phi;
        (phi.samples() >= PHI_SAMPLES_MIN).then(|| phi.milli_phi(now_us))
    }

    /// Raises the incarnation number and writes it to disk, so that a restart gets a higher one.
    fn raise_incarnation(&mut self, to: u64, cx: &mut Cx<'_>) {
        self.incarnation = to;
        cx.write(Record(to));
        let me = self.me.index();
        if let Some(own) = self.others.get_mut(me) {
            own.view = View { standing: Standing::Alive, incarnation: to, silent: false };
        }
    }

    fn views(&self) -> Views {
        self.others.iter().map(|other| other.view).collect::<Vec<View>>().into()
    }

    // ---- sending ----

    pub(super) fn on_period(&mut self, cx: &mut Cx<'_>) {
        cx.set_timer(Timer::Period, self.config.period_us);
        let (now_us, after) = (cx.now_us(), cx.written());
        let views = self.views();
        for peer in cx.peers() {
            if self.config.kind == Kind::Ping {
                let other = &mut self.others[peer.index()];
                other.asked_us.get_or_insert(now_us);
                cx.send(peer, Message::Ping(views.clone()), after);
            } else {
                cx.send(peer, Message::Heartbeat(views.clone()), after);
            }
        }
        self.check_silence(cx);
    }

    // ---- receiving ----

    pub(super) fn receive(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        let now_us = cx.now_us();
        // An incoming ping does not answer our own, so it does not reset the timeout.
        let counts = !matches!(message, Message::Ping(_));
        if let Some(other) = self.others.get_mut(from.index()) {
            if counts {
                other.timeout.heard(now_us);
                // A new incarnation usually means a restart, so φ must not count the gap as an
                // interval. After a refutation, this only loses one sample.
                let life = message.views().get(from.index()).map_or_default(|own| own.incarnation);
                if core::mem::replace(&mut other.life, life) == life {
                    other.phi.heard(now_us);
                } else {
                    other.phi.heard_anew(now_us);
                }
                other.asked_us = None;
                if core::mem::take(&mut other.view.silent) {
                    cx.event(Event::Hear).peer(from).index(other.view.incarnation).emit();
                    self.revive(from);
                }
            }
            let other = &mut self.others[from.index()];
            other.finds_silent = message.views().iter().map(|view| view.silent).collect();
        }
        if let Message::Ping(_) = message {
            let after = cx.written();
            cx.send(from, Message::Ack(self.views()), after);
        }
        match self.config.verdict {
            Verdict::Alone => {}
            Verdict::Majority => self.count_votes(cx),
            Verdict::Refutable => self.merge(message.views(), cx),
        }
    }

    /// Clears the suspicion of a member that has been heard again, if each member decides alone.
    /// The other verdicts need a new vote or a higher incarnation.
    fn revive(&mut self, member: NodeId) {
        let other = &mut self.others[member.index()];
        if self.config.verdict == Verdict::Alone {
            other.view.standing = Standing::Alive;
        }
    }

    // ---- detection ----

    /// Whether another member has been silent for too long.
    fn is_silent(&self, other: &Other, now_us: u64) -> bool {
        match self.config.kind {
            Kind::Heartbeat => other.timeout.suspects(now_us),
            // Only an unanswered ping counts as silence.
            Kind::Ping => other
                .asked_us
                .is_some_and(|asked| now_us.saturating_sub(asked) > self.config.timeout_us),
            // Use the fixed timeout until there are enough intervals to estimate φ.
            Kind::Phi if other.phi.samples() < PHI_SAMPLES_MIN => other.timeout.suspects(now_us),
            Kind::Phi => other.phi.suspects(now_us, self.config.threshold_tenths * 100),
        }
    }

    /// Checks which members are silent. Runs four times per period.
    pub(super) fn check_silence(&mut self, cx: &mut Cx<'_>) {
        cx.set_timer(Timer::Look, (self.config.period_us / 4).max(1));
        let now_us = cx.now_us();
        for peer in cx.peers() {
            let index = peer.index();
            let silent = self.is_silent(&self.others[index], now_us);
            let other = &mut self.others[index];
            if silent && !other.view.silent {
                other.view.silent = true;
                cx.event(Event::Silent).peer(peer).index(other.view.incarnation).emit();
            }
            let decides = self.config.verdict != Verdict::Majority;
            if silent && decides && other.view.standing == Standing::Alive {
                other.view.standing = Standing::Suspect;
                other.suspect_us = now_us;
                cx.event(Event::Suspect).peer(peer).index(other.view.incarnation).emit();
            }
        }
        match self.config.verdict {
            Verdict::Alone => {}
            Verdict::Majority => self.count_votes(cx),
            Verdict::Refutable => self.confirm(cx),
        }
    }

    // ---- a majority decides ----

    /// Counts the votes against `member`: this member's own, plus those reported by members that
    /// are not silent themselves.
    pub(super) fn votes(&self, member: usize) -> u64 {
        let says = |(index, other): (usize, &Other)| {
            let own = index == self.me.index();
            if own {
                self.others[member].view.silent
            } else {
                !other.view.silent && other.finds_silent.get(member) == Some(&true)
            }
        };
        self.others
            .iter()
            .enumerate()
            .filter(|(index, _)| *index != member)
            .filter(|&one| says(one))
            .count() as u64
    }

    /// “A node that is declared dead by a quorum must be considered dead, even if it still very
    /// much feels alive” (Designing Data-Intensive Applications, chapter 8).
    fn count_votes(&mut self, cx: &mut Cx<'_>) {
        let all = self.others.len() as u64;
        let half = !self.config.rules.is_on(Rule::Majority);
        let enough = if half { (all / 2).max(1) } else { all / 2 + 1 };
        for index in 0..self.others.len() {
            let member = NodeId(index as u16);
            let votes = self.votes(index);
            let dead = votes >= enough;
            if member == self.me {
                if dead != self.outvoted {
                    self.outvoted = dead;
                    let what = if dead { Event::StepDown } else { Event::Return };
                    cx.event(what).index(votes).emit();
                }
                continue;
            }
            let standing = &mut self.others[index].view.standing;
            if dead && *standing != Standing::Dead {
                *standing = Standing::Dead;
                cx.event(Event::Dead).peer(member).index(votes).emit();
            } else if !dead && *standing == Standing::Dead {
                *standing = Standing::Alive;
                cx.event(Event::Return).peer(member).index(votes).emit();
            }
        }
    }

    // ---- suspicion that can be refuted (SWIM §4.2) ----

    fn merge(&mut self, theirs: &Views, cx: &mut Cx<'_>) {
        for (index, view) in theirs.iter().enumerate() {
            let member = NodeId(index as u16);
            let Some(known) = self.others.get(index).map(|other| other.view) else { continue };
            if member == self.me {
                if view.standing != Standing::Alive && view.incarnation >= self.incarnation {
                    self.refute(view.incarnation, cx);
                }
                continue;
            }
            if self.overrides(view, &known) {
                self.adopt_view(member, view, cx);
            }
        }
    }

    /// SWIM's precedence rules: “{Alive, i} overrides {Suspect, j} and {Alive, j} for i > j;
    /// {Suspect, i} overrides {Suspect, j} for i > j and {Alive, j} for i >= j; {Confirm} overrides
    /// both.” Here a confirmation also applies to only one incarnation, so a restarted member can
    /// rejoin.
    fn overrides(&self, new: &View, old: &View) -> bool {
        let (i, j) = (new.incarnation, old.incarnation);
        match (new.standing, old.standing) {
            (Standing::Suspect, Standing::Dead) if i == j => {
                !self.config.rules.is_on(Rule::DeadIsFinal)
            }
            (Standing::Alive, _) | (_, Standing::Dead) => i > j,
            (Standing::Suspect, Standing::Suspect) => i > j,
            (Standing::Suspect, Standing::Alive) | (Standing::Dead, _) => i >= j,
        }
    }

    fn adopt_view(&mut self, member: NodeId, view: &View, cx: &mut Cx<'_>) {
        let now_us = cx.now_us();
        let per_incarnation = self.config.rules.is_on(Rule::SuspectIncarnation);
        let other = &mut self.others[member.index()];
        let was = other.view;
        other.view.standing = view.standing;
        other.view.incarnation = view.incarnation;
        match view.standing {
            Standing::Alive => {
                if was.standing != Standing::Alive {
                    cx.event(Event::Alive).peer(member).index(view.incarnation).emit();
                }
                if per_incarnation {
                    other.suspect_us = 0;
                }
            }
            Standing::Suspect => {
                other.suspect_us = now_us;
                cx.event(Event::Suspect).peer(member).index(view.incarnation).emit();
            }
            Standing::Dead => cx.event(Event::Dead).peer(member).index(view.incarnation).emit(),
        }
    }

    /// Refutes a suspicion of this member by raising its incarnation number.
    fn refute(&mut self, incarnation: u64, cx: &mut Cx<'_>) {
        if !self.config.rules.is_on(Rule::Refute) {
            return;
        }
        self.raise_incarnation(incarnation + 1, cx);
        cx.event(Event::Refute).index(self.incarnation).emit();
    }

    /// Declares dead any suspect that has not refuted the suspicion in time.
    fn confirm(&mut self, cx: &mut Cx<'_>) {
        let (now_us, suspicion_us) = (cx.now_us(), self.config.suspicion_us);
        let per_incarnation = self.config.rules.is_on(Rule::SuspectIncarnation);
        for peer in cx.peers() {
            let other = &mut self.others[peer.index()];
            let runs = other.suspect_us > 0 && now_us - other.suspect_us.min(now_us) > suspicion_us;
            let suspect = other.view.standing == Standing::Suspect;
            if runs && (suspect || !per_incarnation && other.view.standing == Standing::Alive) {
                other.view.standing = Standing::Dead;
                other.suspect_us = 0;
                cx.event(Event::Dead).peer(peer).index(other.view.incarnation).emit();
            }
        }
    }

    /// Whether incarnation numbers matter. Only refutable suspicions use them.
    pub(super) fn uses_incarnations(&self) -> bool {
        self.config.verdict == Verdict::Refutable
    }

    /// How many members it considers dead.
    pub(super) fn dead(&self) -> usize {
        self.others.iter().filter(|other| other.view.standing == Standing::Dead).count()
    }

    /// How many members it suspects or finds silent.
    pub(super) fn suspects(&self) -> usize {
        let me = self.me.index();
        let is = |(index, other): &(usize, &Other)| {
            *index != me && (other.view.standing == Standing::Suspect || other.view.silent)
        };
        self.others.iter().enumerate().filter(is).count()
    }

    /// The configuration of this run.
    pub fn config(&self) -> &Config {
        &self.config
    }
}
