//! Every setting of the language as a suspect: at its default, and at clearly different values.
//!
//! Leaving out work that a request needs is never the cause. So no answer blames a call for being
//! required, or a queue for not giving up on messages that could be processed. `combine-reads off` is
//! blamed only behind a cache, where it causes a stampede.

use super::evidence::Evidence;
use super::suspects::{Harm, Round, Suspect};
use crate::design::answers::SECOND_US;
use crate::design::answers::change::{Change, lines_not_in};
use crate::design::answers::report::quoted;
use crate::design::answers::source::{Line, Role, Source};
use crate::design::{
    Design, Metric, Nature, PartId, PartKind, Setting, Stage, Step, Subject, Unit,
};
use crate::language::{Action, Kind};
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::cmp::Reverse;

/// A part, or its calls `to` another.
#[derive(Clone, Copy)]
pub struct Place {
    pub part: PartId,
    pub to: Option<PartId>,
}

/// One setting at one place.
struct Knob {
    place: Place,
    setting: Setting,
    /// The value of its `set` line.
    written: Option<u64>,
    /// Its value without that line.
    default: u64,
}

/// Those nearest to the trouble come first. `involved` are the parts that faults or data errors name.
pub fn of(source: &Source, evidence: &Evidence, involved: &[PartId]) -> Vec<Suspect> {
    use Setting::*;
    let design = &source.design;
    let own = |id| evidence.trouble(id) + if involved.contains(&id) { 100 } else { 0 };
    let trouble = Vec::from_iter((0..design.parts.len()).map(own));
    let mut found = Vec::new();
    for knob in knobs(evidence) {
        let (Place { part, to }, setting) = (knob.place, knob.setting);
        let at = to.unwrap_or(part);
        let callees = || evidence.calls.iter().filter(|it| it.from == at);
        let passes_on = !involved.contains(&at) && callees().any(|it| trouble[it.to] > trouble[at]);
        let is_beside_trouble = callees().any(|it| trouble[it.to] > 0);
        // These get around a bad callee, so they belong where the trouble begins.
        let is_local = matches!(
            setting,
            Attempts | Breaker | Combine | HedgeAfter | Policy | HealthCheck | UnhealthyAfter
        );
        let trouble = if passes_on && is_local { 0 } else { trouble[at] };
        // A cache or a queue can harm the parts behind it, and show no trouble of its own.
        let holds_back = to.is_none()
            && match design.parts[part].kind {
                PartKind::Queue => is_beside_trouble,
                kind => Ttl.applies_to(kind),
            };
        if knob.written.is_none() && trouble == 0 && !holds_back {
            continue;
        }
        for value in knob.values(evidence) {
            if !knob.skips_work(source, value)
                && evidence.could_help(knob.place, setting, value > knob.value(), value)
            {
                found.extend(knob.suspect(source, value).map(|it| (trouble, it)));
            }
        }
    }
    found.sort_by_key(|(trouble, it)| Reverse((it.suspicion, *trouble)));
    found.into_iter().map(|it| it.1).collect()
}

fn knobs(evidence: &Evidence) -> Vec<Knob> {
    let (design, mut knobs) = (evidence.design, Vec::new());
    for (id, part) in design.parts.iter().enumerate() {
        for &setting in Setting::ALL.iter().filter(|it| it.applies_to(part.kind)) {
            let (own, default) = (part.settings.get(setting), setting.default_for(part.kind));
            if own.is_some() || !setting.is_of_calls() {
                let place = Place { part: id, to: None };
                knobs.push(Knob { place, setting, written: own, default });
            }
            for call in evidence.calls.iter().filter(|it| it.from == id && setting.is_of_calls()) {
                let lines = design.call_settings.iter().find(|it| it.0 == (id, call.to));
                let written = lines.and_then(|it| it.1.get(setting));
                let usual = setting.default_for_call(part.kind, design.parts[call.to].kind);
                if written.is_some() || own.is_none() {
                    let place = Place { part: id, to: Some(call.to) };
                    knobs.push(Knob { place, setting, written, default: own.unwrap_or(usual) });
                }
            }
        }
    }
    knobs
}

/// Whether a part calls another one when it misses in a cache, or in its own copies.
fn is_behind_cache(design: &Design, from: PartId, to: PartId) -> bool {
    let is_cache =
        |step: &Step| step.target.is_some_and(|it| design.parts[it].kind == PartKind::Cache);
    let falls_back = |stage: Stage| {
        let (first, fallbacks) = stage.alternatives.split_at(1);
        first.concat().iter().any(is_cache)
            && fallbacks.concat().iter().any(|it| it.target == Some(to))
    };
    let requests = design.reached().into_iter().filter(|it| it.0 == from);
    design.parts[from].kind == PartKind::Cdn
        || requests.flat_map(|(part, request)| design.stages(part, request)).any(falls_back)
}

fn has_poison(source: &Source) -> bool {
    let poisons = |line: &Line| match &line.kind {
        Kind::At { action: Action::ChangeDesign(it), .. }
        | Kind::When { then: Action::ChangeDesign(it), .. } => it.setting == Setting::Poison,
        _ => false,
    };
    source.design.parts.iter().any(|it| it.is_on(Setting::Poison))
        || source.lines(Role::Event).any(poisons)
}

impl Knob {
    fn value(&self) -> u64 {
        self.written.unwrap_or(self.default)
    }

    /// How many times larger or smaller than its default it is, if both are amounts.
    fn ratio(&self) -> Option<u64> {
        let (low, high) = (self.value().min(self.default), self.value().max(self.default));
        high.checked_div(low)
            .filter(|_| !matches!(self.setting.unit(), Unit::Choice(_) | Unit::Region))
    }

    /// The values to try, beginning with the default.
    fn values(&self, evidence: &Evidence) -> Vec<u64> {
        let (now, (least, most)) = (self.value(), self.setting.range());
        let others = match self.setting.unit() {
            Unit::Choice(_) => Vec::from_iter(least..=most),
            Unit::Region => {
                let parts = (1..).zip(&evidence.design.parts);
                let regions = parts.filter(|(id, it)| it.kind == PartKind::Region && *id != now);
                return regions.map(|it| it.0).collect();
            }
            _ if now == 0 && self.default == 0 => Vec::from_iter(self.when_on(evidence)),
            _ if self.setting.nature() == Nature::Machines || self.setting == Setting::Attempts => {
                vec![3 * now]
            }
            _ => {
                let both = || [now, self.default].into_iter().filter(|it| *it > 0);
                let (low, high) = (both().min().unwrap_or(0), both().max().unwrap_or(0));
                // A time can be further from a usual one than these factors reach. That of a hedge
                // follows from the latency, which a mistaken hedge distorts.
                let has_usual =
                    self.setting.unit() == Unit::Duration && self.setting != Setting::HedgeAfter;
                let usual = self.when_on(evidence).filter(|_| has_usual);
                [low.div_ceil(5), 10 * high].into_iter().chain(usual).collect()
            }
        };
        let mut values = Vec::new();
        for value in [self.default].into_iter().chain(others).map(|it| it.clamp(least, most)) {
            values.extend((value != now && !values.contains(&value)).then_some(value));
        }
        values
    }

    /// A usual value for a safeguard that is off.
    fn when_on(&self, evidence: &Evidence) -> Option<u64> {
        let part = &evidence.design.parts[self.place.part];
        let usual = |metric| evidence.seen.opening.of(&self.subject(evidence.design), metric);
        Some(match self.setting {
            Setting::HealthCheck | Setting::ShedAfter => SECOND_US / 10,
            Setting::StaleIfError | Setting::StaleWhileRevalidate => 60 * SECOND_US,
            Setting::HedgeAfter => (3 * usual(Metric::P50)?).next_multiple_of(10_000),
            Setting::RateLimit => {
                (2 * usual(Metric::Load)? / part.get(Setting::Instances)).next_multiple_of(10)
            }
            Setting::Bulkhead if Setting::Blocking.applies_to(part.kind) => {
                part.get(Setting::Workers).div_ceil(4)
            }
            Setting::MaxDeliveries => 3,
            Setting::Replicas => 2,
            _ => return None,
        })
    }

    /// Whether this value would help only by leaving out work that requests need. That can be a
    /// remedy, but doing the work is no mistake.
    fn skips_work(&self, source: &Source, value: u64) -> bool {
        let (design, Place { part, to }) = (&source.design, self.place);
        match self.setting {
            Setting::Required => {
                value == 0 && to.is_none_or(|it| design.parts[it].kind != PartKind::Cache)
            }
            // Whoever fills a cache gives one answer to many requests already.
            Setting::Combine => {
                value == 1 && !to.is_some_and(|it| is_behind_cache(design, part, it))
            }
            // Only a poison message can be given up without losing any work.
            Setting::MaxDeliveries => {
                value > 0 && (self.value() == 0 || value < self.value()) && !has_poison(source)
            }
            _ => false,
        }
    }

    /// Whether trying this value takes back what the user wrote.
    fn is_taken_back_by(&self, value: u64) -> bool {
        let is_towards_default = (value > self.value()) == (self.default > self.value());
        self.value() != self.default && (self.ratio().is_none() || is_towards_default)
    }

    fn round(&self, kind: PartKind, value: u64) -> Option<Round> {
        let given = |round| self.written.map(|_| round);
        match self.setting.nature() {
            // The distances between all regions are one suspect.
            _ if self.setting == Setting::Latency => None,
            Nature::Condition => given(Round::Conditions),
            Nature::Load | Nature::Work => given(Round::Workload),
            Nature::Machines | Nature::MachineSize => Some(Round::Capacity),
            _ if kind == PartKind::ThirdParty && self.setting != Setting::Idempotency => {
                given(Round::Conditions)
            }
            _ if self.is_taken_back_by(value) => Some(Round::Written),
            _ => Some(Round::Others),
        }
    }

    /// Of the settings that cure a problem, the one that is furthest from its default is the
    /// likeliest mistake. Those that would hide nearly any problem come last.
    fn suspicion(&self, value: u64) -> u32 {
        use Setting::*;
        match self.setting {
            Rate => 0,
            Workers | CrashAt | Time if self.is_taken_back_by(value) => 3,
            it if self.is_taken_back_by(value) => match (self.ratio(), it.unit()) {
                (Some(ratio), _) => 3 + ratio.ilog2(),
                (_, Unit::Choice(_)) => 4,
                // A limit that is off by default is more often too strict than too lax.
                _ if value > self.value() => 6,
                _ if value == self.default => 5,
                _ => 3,
            },
            _ if self.written.is_some() => 2,
            HedgeAfter | Blocking | Order | Shards | Replicas | StartUp => 0,
            _ => 1,
        }
    }

    fn subject(&self, design: &Design) -> String {
        let Place { part, to } = self.place;
        design.subject_name(to.map_or(Subject::Part(part), |to| Subject::Call(part, to)))
    }

    /// What is wrong with it, if this other value is better, and whether that is its amount.
    fn clause(&self, design: &Design, value: u64) -> (String, bool) {
        let (setting, now, subject) = (self.setting, self.value(), self.subject(design));
        let text = design.setting_text(setting, now);
        let default = if self.written.is_none() { "the default " } else { "" };
        let words = format!("{default}“{} {text}”", setting.word());
        // Zero is `off` if that is the setting's default, even where the caller has another.
        let is_optional = self.default == 0 || setting.default_for(PartKind::Service) == 0;
        let is_switched = is_optional && (now == 0 || value == 0);
        let too = |adjectives: [&str; 2]| {
            (format!("{words} is too {} for {subject}", adjectives[usize::from(value < now)]), true)
        };
        match (setting, setting.unit()) {
            (Setting::Errors, _) => (format!("{subject} fails {text} of its calls"), false),
            (Setting::Poison, _) => {
                (format!("{subject} can never process {text} of its messages"), false)
            }
            (_, Unit::Duration) if !is_switched => too(["short", "long"]),
            (_, Unit::Count | Unit::Rate | Unit::Share) if !is_switched => too(["low", "high"]),
            _ => (format!("{subject} has {words}"), false),
        }
    }

    fn suspect(&self, source: &Source, value: u64) -> Option<Suspect> {
        let (design, setting, Place { part, to }) = (&source.design, self.setting, self.place);
        let kind = design.parts[part].kind;
        let (mut round, subject) = (self.round(kind, value)?, self.subject(design));
        let (word, text) = (setting.word(), |value| design.setting_text(setting, value));
        let line = |value| format!("set {subject} {word} {}", text(value));
        let mut change = Change::default().set(design, part, to, setting, value);
        if (setting, value) == (Setting::Failover, 1)
            && !design.parts[part].is_on(Setting::Replicas)
        {
            change = change.set(design, part, None, Setting::Replicas, 1);
            (change, round) = (change.read_from(design, part, false), Round::Capacity);
        }
        let (mut experiment, title) = if value == self.default {
            let line = line(self.value());
            (format!("without “{line}”"), format!("Remove “{line}”"))
        } else {
            let title = format!("Set “{word} {}” for {subject}", text(value));
            (format!("with “{}”", line(value)), title)
        };
        if setting.nature() == Nature::Machines || !setting.is_live() {
            let mut others = side_effects(source, &change)?;
            others.retain(|it| *it != line(value));
            if !others.is_empty() {
                experiment += &format!(" (and so with {})", quoted(&others));
            }
        }
        let harm = match setting {
            Setting::Errors => Harm::Errors,
            Setting::RateLimit if self.written.is_some() => Harm::Quota,
            Setting::Time | Setting::P99 | Setting::Slowdown => Harm::Slowness,
            _ => Harm::Other,
        };
        // Nobody can choose the load, or how another company's service behaves.
        let is_choice = !matches!(round, Round::Conditions | Round::Workload)
            && (kind != PartKind::ThirdParty || setting == Setting::Idempotency);
        let parts = Vec::from_iter([part].into_iter().chain(to));
        let (clause, is_amount) = self.clause(design, value);
        let words = [clause, experiment];
        Some(Suspect {
            harm,
            is_amount,
            is_default: self.written.is_none(),
            setting: Some(setting),
            suspicion: self.suspicion(value),
            remedy: is_choice.then_some(title),
            ..Suspect::new(design, round, &parts, words, change)
        })
    }
}

/// The lines that a change of the machines adds. It is no fair experiment if it loses a fault or a goal.
fn side_effects(source: &Source, change: &Change) -> Option<Vec<String>> {
    let before = Change::default().scenario(source, 0).ok()?;
    let after = Source::new(&change.scenario(source, 0).ok()?).ok()?;
    let is_kept = |role| after.lines(role).count() == source.lines(role).count();
    (is_kept(Role::Event) && is_kept(Role::Goal)).then(|| lines_not_in(&after.text, &before))
}
