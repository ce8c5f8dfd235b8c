//! Checks what only designs with business data have: transactions, failure steps and stocks.

use super::Mistake;
use super::build::Built;
use super::steps::WrittenStep;
use crate::design::{Design, Handler, Stage, Step, Verb};
use crate::language::diagnose::Diagnostic;
use alloc::format;
use alloc::string::String;

fn text(design: &Design, step: &Step) -> String {
    design.stages_text(&[Stage::of(Step { is_joined: false, ..*step })])
}

/// Checks the transactions among steps that run in parallel.
pub(super) fn check_transactions(
    design: &Design,
    steps: &[Step],
    written: &[WrittenStep],
) -> Result<(), Mistake> {
    let mut written = written.iter();
    for unit in steps.chunk_by(|_, next| next.is_joined) {
        for (position, (step, own)) in
            unit.iter().zip(written.by_ref()).enumerate().filter(|_| unit.len() > 1)
        {
            let refuse =
                |message: String, hint: &str| Err(Mistake::new(own.origin.0, message, hint));
            let name = |step: &Step| step.target.map_or("", |it| &design.parts[it].name);
            let is_outbox = step.verb == Verb::Publish && position > 0;
            if !is_outbox && !design.is_database_write(step) {
                return refuse(
                    format!(
                        "“{}” cannot {} a transaction.",
                        text(design, step),
                        if position == 0 { "begin" } else { "be part of" }
                    ),
                    "A transaction has writes to one database, and after them at most one publish.",
                );
            } else if is_outbox && unit[..position].iter().any(|it| it.verb == Verb::Publish) {
                return refuse(
                    "a transaction can have only one message.".into(),
                    "Let several workers take it from one queue.",
                );
            } else if !is_outbox && step.target != unit[0].target {
                return refuse(
                    format!("a transaction cannot span {} and {}.", name(&unit[0]), name(step)),
                    "Put both tables into one database, or run the steps in turn and undo the first on failure.",
                );
            } else if step.times > 1 {
                return refuse(
                    "a transaction cannot span shards, and several keys may be on different ones."
                        .into(),
                    "Remove “times”. Keys with the same number are on one shard in all tables.",
                );
            } else if position > 0 && step.share_ppm.is_some() {
                return refuse(
                    "a transaction is made whole or not at all.".into(),
                    "Give the share after its first step.",
                );
            } else if step.table.is_some()
                && unit[..position].iter().any(|it| it.table == step.table)
            {
                return refuse(
                    "a transaction can change each table only once.".into(),
                    "Remove one of the two steps.",
                );
            }
        }
    }
    Ok(())
}

/// Checks one step of a failure line against the steps that it is for.
pub(super) fn check_undo(
    design: &Design,
    handler: &Handler,
    undo: &Step,
    written: &WrittenStep,
) -> Result<(), Mistake> {
    let refuse = |message: String, hint: &str| Err(Mistake::new(written.origin.0, message, hint));
    let groups = handler.stages.iter().flat_map(|stage| &stage.alternatives);
    let mut units = groups.flat_map(|steps| steps.chunk_by(|_, next| next.is_joined));
    let name = written.target.as_ref().map_or("", |it| &it.text);
    match units.rfind(|unit| unit.iter().any(|step| undo.undoes(step))) {
        _ if undo.verb != Verb::Undo => refuse(
            "a failure line can only undo steps.".into(),
            "For example: undo pay, undo seats",
        ),
        None => refuse(
            format!(
                "{} does nothing to {name} here that could be undone.",
                design.parts[handler.part].name
            ),
            "An undo reverses a take, an add, an insert or a call to a third party in this part's own steps.",
        ),
        Some(unit) if unit.iter().any(|it| matches!(it.verb, Verb::Publish | Verb::Put)) => refuse(
            format!("the transaction that changes {name} cannot be undone."),
            "A message cannot be taken back, and a put does not keep the old value. Make that transaction the last step.",
        ),
        Some(_) => Ok(()),
    }
}

impl Built<'_> {
    /// The error if a request changes a count without saying which keys there are.
    pub(super) fn count_without_keys(&self) -> Option<Diagnostic> {
        let design = &self.design;
        let routes = design.routes.iter().zip(&self.routes);
        routes.filter(|(route, _)| route.key.is_none()).find_map(|(route, (number, line))| {
            let table = design.counted_table(route)?;
            let (request, table) = (&line.request_type, &design.tables[table].name);
            let message = format!("“{request}” changes a count in {table}, but does not say which table its key is from.");
            Some(request.mistake(message, format!("End this line with: for {table}")).on(*number))
        })
    }
}
