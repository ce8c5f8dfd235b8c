//! A step that fans out or is repeated as a suspect: it is tried as a single call. Many different
//! calls to one part are tried in parallel.

use super::suspects::{Harm, Round, Suspect};
use crate::design::answers::change::Change;
use crate::design::edit::{Join, StepChange};
use crate::design::{Design, PartId, Stage, Step, TypeId, Verb};
use alloc::format;
use alloc::vec::Vec;

/// Fewer calls than this are an ordinary design, and are suspected only after the written settings.
const MANY_CALLS: u32 = 4;
/// Of two calls in a row, the second usually needs the first.
const SERIES_MIN: usize = 3;

/// A part and a type of request, which have one list of steps.
type Line = (PartId, TypeId);

pub fn of(design: &Design) -> Vec<Suspect> {
    let mut lines = design.reached();
    lines.retain(|(part, _)| design.parts[*part].kind.runs_steps());
    let of_line = |line: Line| {
        let stages = design.written_stages(line.0, line.1);
        [
            fan_outs(design, line, &stages),
            repeats(design, line, &stages),
            series(design, line, &stages),
        ]
        .concat()
    };
    lines.into_iter().flat_map(of_line).collect()
}

/// The steps of a stage change together, so that a fallback fetches no more than was asked for.
fn fan_outs(design: &Design, line: Line, stages: &[Stage]) -> Vec<Suspect> {
    let (mut suspects, mut indexes) = (Vec::new(), 0..);
    for stage in stages {
        let mut wide = Vec::from_iter(stage.steps().zip(&mut indexes));
        wide.retain(|(step, _)| step.times > 1);
        let change = wide.iter().fold(Change::default(), |change, (_, index)| {
            change.step(design, line, *index, StepChange::Times(1))
        });
        let widest = wide.iter().map(|it| it.0).max_by_key(|step| step.times);
        suspects.extend(widest.and_then(|step| suspect(design, line, step, step.times, change)));
    }
    suspects
}

/// A step after `else` is a further attempt, and no repeat.
fn repeats(design: &Design, line: Line, stages: &[Stage]) -> Vec<Suspect> {
    let (mut usual, mut first_index) = (Vec::<(&Step, usize)>::new(), 0);
    for stage in stages {
        if let [group] = &stage.alternatives[..] {
            usual.extend(group.iter().zip(first_index..));
        }
        first_index += stage.steps().count();
    }
    let repeated = |&(step, index): &(&Step, usize)| {
        let same = Vec::from_iter(usual.iter().filter(|it| it.0 == step).map(|it| it.1));
        let later = same.strip_prefix(&[index]).filter(|it| !it.is_empty())?;
        let change = later.iter().rev().fold(Change::default(), |change, index| {
            change.step(design, line, *index, StepChange::Remove)
        });
        suspect(design, line, step, same.len() as u32, change)
    };
    usual.iter().filter_map(repeated).collect()
}

/// Different calls to one part, in a row of stages that only read and call, and have no fallbacks.
fn series(design: &Design, line: Line, stages: &[Stage]) -> Vec<Suspect> {
    let is_plain = |stage: &Stage| {
        stage.alternatives.len() == 1
            && stage.steps().all(|it| matches!(it.verb, Verb::Get | Verb::Call))
    };
    let (mut suspects, mut indexes) = (Vec::new(), 0..);
    for row in stages.chunk_by(|one, next| is_plain(one) && is_plain(next)) {
        let steps = Vec::from_iter(row.iter().flat_map(Stage::steps).zip(&mut indexes));
        let calls =
            |part| row.iter().filter(|it| it.steps().any(|it| it.target == Some(part))).count();
        let Some(part) = steps.iter().filter_map(|it| it.0.target).max_by_key(|it| calls(*it))
        else {
            continue;
        };
        // Equal calls are a repeat.
        if calls(part) < SERIES_MIN || steps.iter().all(|it| it.0 == steps[0].0) {
            continue;
        }
        let change = steps[1..].iter().fold(Change::default(), |change, (_, index)| {
            change.step(design, line, *index, StepChange::Join(Join::And))
        });
        let [caller, callee] = [line.0, part].map(|it| &design.parts[it].name);
        let words = [
            format!("{caller} makes {} calls to {callee} one after another", calls(part)),
            format!("with the calls of {caller} in parallel"),
        ];
        suspects.push(Suspect {
            suspicion: 2,
            remedy: Some(format!("Make the calls of {caller} in parallel")),
            caveat: Some(
                "That is possible only for calls that do not need each other's answers.".into(),
            ),
            ..Suspect::new(design, Round::Others, &[line.0, part], words, change)
        });
    }
    suspects
}

fn suspect(
    design: &Design,
    line: Line,
    step: &Step,
    calls: u32,
    change: Change,
) -> Option<Suspect> {
    let (parts, request) = ([line.0, step.target?], &design.types[line.1]);
    let [caller, callee] = parts.map(|it| &design.parts[it].name);
    let words = [
        format!("{caller} calls {callee} {calls} times for each {request} request"),
        format!("with the {calls} calls from {caller} to {callee} batched into one"),
    ];
    let round = if calls >= MANY_CALLS { Round::Written } else { Round::Others };
    Some(Suspect {
        harm: Harm::FanOut,
        suspicion: 2 + calls.ilog2(),
        remedy: Some(format!("Batch the {calls} calls from {caller} to {callee} into one")),
        caveat: Some(format!(
            "{callee} must then do the work of {calls} calls in one, and is assumed to take no longer."
        )),
        ..Suspect::new(design, round, &parts, words, change)
    })
}
