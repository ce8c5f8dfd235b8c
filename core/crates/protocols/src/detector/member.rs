//! A member: it listens, suspects, hears itself suspected. Three detectors say when a silence is
//! too long, three verdicts what follows from that.

use super::declare::Event;
use super::message::{Message, Record, Standing, View, Views};
use super::rules::Rule;
use super::{Config, Kind, Timer, Verdict};
use crate::detect::{PhiAccrual, Timeout};
use crate::kit::*;

/// The phi detector needs this many heartbeat intervals.
const PHI_SAMPLES_MIN: u32 = 3;

/// What a member holds of another.
#[derive(Clone, Debug, Hash)]
pub struct Other {
    /// As it tells it.
    pub view: View,
    timeout: Timeout,
    phi: PhiAccrual,
    /// Its incarnation when it was last heard.
    life: u64,
    /// When it last asked, where it asks; and whether that is answered.
    asked_us: Option<u64>,
    /// Since when it is suspected, µs of the local clock.
    suspect_us: u64,
    /// Whom this one finds silent, as it last said.
    finds_silent: Vec<bool>,
}

/// A member's state.
#[derive(Clone, Debug, Hash)]
pub struct Member {
    config: Config,
    me: NodeId,
    /// Its own incarnation.
    pub incarnation: u64,
    /// Everybody, itself among them.
    pub others: Vec<Other>,
    /// When it started, µs of the local clock: before that it has heard nobody.
    pub started_us: u64,
    /// A majority takes it for dead; it does nothing that only a member may do.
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
            // Who was never heard counts as heard at the start: else it would never be missed.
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
        member.raise(incarnation + 1, cx);
        // Not all at the same time.
        let first_us = cx.random(1, config.period_us);
        cx.set_timer(Timer::Period, first_us);
        Ok(member)
    }

    /// For how long another has been silent at this time of the local clock, µs.
    pub(super) fn silence_us(&self, other: NodeId, now_us: u64) -> Option<u64> {
        self.others.get(other.index())?.timeout.silence_us(now_us)
    }

    /// For how long it has waited for another's answer, µs; none while it has asked nothing.
    pub(super) fn awaits_us(&self, other: NodeId, now_us: u64) -> Option<u64> {
        Some(now_us.saturating_sub(self.others.get(other.index())?.asked_us?))
    }

    /// The suspicion level φ of another member at this time of the local clock, in thousandths.
    /// There is none while the fixed timeout still decides.
    pub(super) fn milli_phi(&self, other: NodeId, now_us: u64) -> Option<u32> {
        let phi = &self.others.get(other.index())?.phi;
        (phi.samples() >= PHI_SAMPLES_MIN).then(|| phi.milli_phi(now_us))
    }

    /// A higher incarnation: kept, so that the next life's is higher still.
    fn raise(&mut self, to: u64, cx: &mut Cx<'_>) {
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

    // ---- what it says ----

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
        self.look(cx);
    }

    // ---- what it hears ----

    pub(super) fn hear(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        let now_us = cx.now_us();
        // To be asked is no answer to what one has asked.
        let counts = !matches!(message, Message::Ping(_));
        if let Some(other) = self.others.get_mut(from.index()) {
            if counts {
                other.timeout.heard(now_us);
                // Each start raises it; so does a refutation, which costs one interval.
                let life = message.views().get(from.index()).map_or(0, |own| own.incarnation);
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
            Verdict::Majority => self.count(cx),
            Verdict::Refutable => self.merge(message.views(), cx),
        }
    }

    /// Alone a member that is heard again is alive. A majority, or an incarnation, has to say so
    /// where that is what decides.
    fn revive(&mut self, member: NodeId) {
        let other = &mut self.others[member.index()];
        if self.config.verdict == Verdict::Alone {
            other.view.standing = Standing::Alive;
        }
    }

    // ---- detection ----

    /// Whether its silence is too long.
    fn is_silent(&self, other: &Other, now_us: u64) -> bool {
        match self.config.kind {
            Kind::Heartbeat => other.timeout.suspects(now_us),
            // Not silent who has not been asked.
            Kind::Ping => other
                .asked_us
                .is_some_and(|asked| now_us.saturating_sub(asked) > self.config.timeout_us),
            // Before there are intervals to compare with, a fixed timeout has to do.
            Kind::Phi if other.phi.samples() < PHI_SAMPLES_MIN => other.timeout.suspects(now_us),
            Kind::Phi => other.phi.suspects(now_us, self.config.threshold_tenths * 100),
        }
    }

    /// Looks who is silent: every period, and a few times in it.
    pub(super) fn look(&mut self, cx: &mut Cx<'_>) {
        cx.set_timer(Timer::Look, (self.config.period_us / 4).max(1));
        let now_us = cx.now_us();
        for peer in cx.peers() {
            let place = peer.index();
            let silent = self.is_silent(&self.others[place], now_us);
            let other = &mut self.others[place];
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
            Verdict::Majority => self.count(cx),
            Verdict::Refutable => self.confirm(cx),
        }
    }

    // ---- a majority decides ----

    /// Who finds this member silent: oneself, and those who said so and are not silent themselves.
    pub(super) fn votes(&self, member: usize) -> u64 {
        let says = |(place, other): (usize, &Other)| {
            let own = place == self.me.index();
            if own {
                self.others[member].view.silent
            } else {
                !other.view.silent && other.finds_silent.get(member) == Some(&true)
            }
        };
        self.others
            .iter()
            .enumerate()
            .filter(|(place, _)| *place != member)
            .filter(|&one| says(one))
            .count() as u64
    }

    /// “A node that is declared dead by a quorum must be considered dead, even if it still very
    /// much feels alive” (Designing Data-Intensive Applications, chapter 8).
    fn count(&mut self, cx: &mut Cx<'_>) {
        let all = self.others.len() as u64;
        let half = !self.config.rules.is_on(Rule::Majority);
        let enough = if half { (all / 2).max(1) } else { all / 2 + 1 };
        for place in 0..self.others.len() {
            let member = NodeId(place as u16);
            let votes = self.votes(place);
            let dead = votes >= enough;
            if member == self.me {
                if dead != self.outvoted {
                    self.outvoted = dead;
                    let what = if dead { Event::StepDown } else { Event::Return };
                    cx.event(what).index(votes).emit();
                }
                continue;
            }
            let standing = &mut self.others[place].view.standing;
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
        for (place, view) in theirs.iter().enumerate() {
            let member = NodeId(place as u16);
            let Some(known) = self.others.get(place).map(|other| other.view) else { continue };
            if member == self.me {
                if view.standing != Standing::Alive && view.incarnation >= self.incarnation {
                    self.refute(view.incarnation, cx);
                }
                continue;
            }
            if self.overrides(view, &known) {
                self.take(member, view, cx);
            }
        }
    }

    /// “{Alive, i} overrides {Suspect, j} and {Alive, j} for i > j; {Suspect, i} overrides
    /// {Suspect, j} for i > j and {Alive, j} for i >= j; {Confirm} overrides both.” A confirmation is
    /// of an incarnation, too, so that a member may come back in its next life.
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

    fn take(&mut self, member: NodeId, view: &View, cx: &mut Cx<'_>) {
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

    /// It lives, whatever they say.
    fn refute(&mut self, incarnation: u64, cx: &mut Cx<'_>) {
        if !self.config.rules.is_on(Rule::Refute) {
            return;
        }
        self.raise(incarnation + 1, cx);
        cx.event(Event::Refute).index(self.incarnation).emit();
    }

    /// A suspicion that nobody has refuted in time is confirmed.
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

    /// Whether incarnations decide anything: only a suspicion that can be refuted is of one.
    pub(super) fn tells_incarnations(&self) -> bool {
        self.config.verdict == Verdict::Refutable
    }

    /// How many it takes for dead.
    pub(super) fn dead(&self) -> usize {
        self.others.iter().filter(|other| other.view.standing == Standing::Dead).count()
    }

    /// How many it suspects, or finds silent.
    pub(super) fn suspects(&self) -> usize {
        let me = self.me.index();
        let is = |(place, other): &(usize, &Other)| {
            *place != me && (other.view.standing == Standing::Suspect || other.view.silent)
        };
        self.others.iter().enumerate().filter(is).count()
    }

    /// What was set.
    pub fn config(&self) -> &Config {
        &self.config
    }
}
