//! Warns about a design's settings that do nothing without another, caches that stay empty, and
//! steps that never run.

use crate::language::design_lines::{Assignment, DesignLine, Word};
use crate::language::{Action, Kind};
use crate::run::Run;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::design::{Design, PartId, PartKind, Setting, Stage, Step, Verb};

#[doc(hidden)]
impl Run {
    /// The [warnings](Run::warnings) about a design's parts and settings. They are known before it runs.
    pub fn design_warnings(&self) -> Vec<(u32, String)> {
        let Some(roster) = self.world.kernel.roster() else { return Vec::new() };
        let design = &**roster.design();
        let changes = self.scenario.lines().filter_map(|(line, kind)| Some((line, change(kind)?)));
        let changed: Vec<(u32, Setting)> = changes.map(|(line, it)| (line, it.setting)).collect();
        let idle = |line: u32, it: &Assignment, design: &Design| {
            let part = |word: &Word| design.part_named(&word.text);
            let ends = (part(&it.target.part)?, it.target.callee.as_ref().and_then(part));
            let (other, needed) = unmet(design, ends, it.setting)?;
            // Another action may switch the other setting on.
            (!changed.iter().any(|(at, setting)| *at != line && *setting == other))
                .then(|| format!("{} does nothing without {needed}", it.setting.word()))
        };
        let warning = |(line, kind): (u32, &Kind)| {
            let why = match kind {
                Kind::Design(DesignLine::Part(name, PartKind::Cache)) => {
                    never_filled(design, &name.text)
                }
                Kind::Design(DesignLine::On(it)) => {
                    it.handler(design)?.stages.iter().find_map(|stage| never_run(design, stage))
                }
                Kind::Design(DesignLine::Set(it)) => idle(line, it, design),
                _ => change(kind).and_then(|it| idle(line, it, &it.applied_to(design)?)),
            };
            Some((line, why?))
        };
        self.scenario.lines().filter_map(warning).collect()
    }
}

/// The setting that an action changes.
fn change(kind: &Kind) -> Option<&Assignment> {
    match kind {
        Kind::At { action: Action::ChangeDesign(it), .. }
        | Kind::When { then: Action::ChangeDesign(it), .. } => Some(it),
        _ => None,
    }
}

/// The warning for a cache that requests read, and in which none stores anything.
fn never_filled(design: &Design, name: &str) -> Option<String> {
    let (cache, mut reader) = (design.part_named(name)?, None);
    for (part, request) in design.reached() {
        let stages = design.stages(part, request);
        for step in stages.iter().flat_map(Stage::steps).filter(|it| it.target == Some(cache)) {
            match step.verb {
                Verb::Fill | Verb::Put => return None,
                Verb::Get => reader = reader.or(Some(&design.parts[part].name)),
                _ => {}
            }
        }
    }
    Some(format!(
        "{name} is read but never filled, so every read misses; add the step “fill {name}” to {}",
        reader?
    ))
}

/// The warning for steps that no request takes, or not those that their author probably meant.
fn never_run(design: &Design, stage: &Stage) -> Option<String> {
    let text = |steps: &[Step]| {
        let mut group = stage.clone();
        group.alternatives = alloc::vec![steps.into()];
        design.stages_text(&[group])
    };
    if let Some(step) = stage.steps().find(|it| it.share_ppm == Some(0)) {
        return Some(format!("“{}” never runs, because no request takes it", text(&[*step])));
    }
    stage.alternatives.array_windows().find_map(|[first, fallback]| {
        // Nobody waits for a fill.
        let mut can_fail = first.iter().filter(|it| !matches!(it.verb, Verb::Work | Verb::Fill)).peekable();
        let [first, fallback] = [first, fallback].map(|it| text(it));
        if can_fail.peek().is_none() {
            return Some(format!("“else {fallback}” never runs, because “{first}” cannot fail"));
        }
        can_fail.all(|it| it.share_ppm.is_some()).then(|| {
            format!(
                "“else {fallback}” never runs for the requests that skip “{first}”, but only after a \
                 failure or a miss; to send those elsewhere, give them a type of request of their own"
            )
        })
    })
}

/// The setting that keeps this one from having an effect, and what it would take.
fn unmet(
    design: &Design,
    (id, callee): (PartId, Option<PartId>),
    setting: Setting,
) -> Option<(Setting, &'static str)> {
    use Setting::*;
    let part = &design.parts[id];
    let highest = |setting| match callee {
        Some(callee) => design.call_setting(id, callee, setting),
        None => {
            let calls = design.call_settings.iter().filter(|((from, _), _)| *from == id);
            calls.filter_map(|(_, it)| it.get(setting)).fold(part.get(setting), u64::max)
        }
    };
    let is_on = |setting| highest(setting) > 0;
    let has_reads = || {
        design
            .routes
            .iter()
            .any(|it| it.users == id && (it.key.is_some() || !design.is_write(id, it.request_type)))
    };
    Some(match setting {
        _ if !is_on(setting) => return None,
        Rate | Ramp if is_on(Load) => (Load, "“load open”"),
        Ramp => (Rate, "an action that changes the rate"),
        ThinkTime if !is_on(Load) => (Load, "“load closed”"),
        ReadBack if !has_reads() => (ReadBack, "a type of request that only reads"),
        Failover | Replication | Lag | ReplicaRegion if !is_on(Replicas) => (Replicas, "replicas"),
        FailoverAfter if !is_on(Failover) => (Failover, "“failover on”"),
        Burst if !is_on(RateLimit) => (RateLimit, "a rate-limit"),
        P99 if highest(P99) <= highest(Time) => (Time, "a time below it"),
        P99 if !is_on(Time) && !part.kind.runs_steps() => (Time, "a time"),
        MaxInstances if highest(MaxInstances) <= highest(Instances) => {
            (Instances, "fewer instances to start with")
        }
        StartUp if !is_on(MaxInstances) && !is_on(CrashAt) => {
            match MaxInstances.applies_to(part.kind) {
                true => (CrashAt, "max-instances or crash-at"),
                false => (CrashAt, "crash-at"),
            }
        }
        CrashAt if Connections.applies_to(part.kind) => {
            (highest(CrashAt) > highest(Connections))
                .then_some((Connections, "at least as many connections"))?
        }
        CrashAt
            if QueueLimit.applies_to(part.kind)
                && is_on(Blocking)
                && highest(CrashAt) > highest(Workers) + highest(QueueLimit) =>
        {
            (QueueLimit, "a queue that is long enough to reach it")
        }
        TargetUtilisation | ScaleInAfter if !is_on(MaxInstances) => (MaxInstances, "max-instances"),
        Backoff | BackoffCap | Jitter if highest(Attempts) < 2 => (Attempts, "further attempts"),
        BreakerWait if !is_on(Breaker) => (Breaker, "“breaker on”"),
        UnhealthyAfter if !is_on(HealthCheck) => (HealthCheck, "a health-check"),
        _ => return None,
    })
}
