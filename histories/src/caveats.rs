//! Adjusts a checker's verdict for incomplete evidence. A history in which nothing succeeded proves
//! nothing, and part of a history may look wrong when the whole is correct.

use crate::models::{
    Call, Consistency, Ending, Judgement, Model, Subject, Verdict, Workload, culprits, notes,
};
use crate::question::Asked;

/// Corrects and annotates the judgement on these operations.
pub fn apply(judgement: &mut Judgement, calls: &[Call], has_faults: bool, asked: &Asked) {
    let missing: Vec<&str> =
        asked.origin.cluster.difference(&asked.origin.logged).map(String::as_str).collect();
    let missing = missing.join(", ");
    match &judgement.verdict {
        Verdict::Violated(found) if !missing.is_empty() && others_may_explain(judgement, asked) => {
            judgement.verdict = Verdict::Inconclusive(format!(
                "the logs of {missing} are missing, and their clients may explain this: {}. Give \
                 all node logs, or check the run's history.edn",
                found.sentence
            ));
        }
        Verdict::Violated(found) => {
            let Subject::Model(model) = asked.subject else { return };
            let is_register = model.has_start() && !matches!(model, Model::Bank | Model::Counter);
            let culprit = is_register.then(|| culprits::of(calls, found, model, asked.unit.name()));
            let culprit = culprit.flatten();
            if is_register && !asked.is_init_given && culprit.is_none() {
                judgement.explanation.extend(notes::initial_value(calls, model));
            }
            let checked = (model, asked.consistency);
            let notes = notes::other_checkers(calls, checked, found, &judgement.anomalies);
            judgement.explanation.extend(notes);
            culprit.into_iter().for_each(|it| it.add_to(judgement));
        }
        Verdict::Holds(_) | Verdict::NothingToCheck => {
            if let Some(reason) = why_inconclusive(judgement, calls, has_faults, asked) {
                judgement.verdict = Verdict::Inconclusive(reason);
            } else if !missing.is_empty() {
                judgement.verdict = Verdict::Inconclusive(format!(
                    "no violation was found, but the logs of {missing} are missing, so their \
                     clients were not checked. Give all node logs, or check the run's history.edn"
                ));
            }
        }
        _ => {}
    }
}

/// Whether operations that are missing from the file could explain the violation.
fn others_may_explain(judgement: &Judgement, asked: &Asked) -> bool {
    let only = |names: &[&str]| judgement.anomalies.iter().all(|it| names.contains(&it.as_str()));
    match asked.subject {
        Subject::Model(Model::UniqueIds) | Subject::Workload(Workload::Echo) => false,
        Subject::Model(Model::Set | Model::SetFull) => only(&["unexpected"]),
        Subject::Workload(Workload::Kafka) => only(&["unexpected", "unseen", "lost-write"]),
        _ => true,
    }
}

fn why_inconclusive(
    judgement: &Judgement,
    calls: &[Call],
    has_faults: bool,
    asked: &Asked,
) -> Option<String> {
    let succeeded = |call: &Call| call.ending() == Ending::Ok;
    if calls.is_empty() {
        let is_empty = !has_faults && asked.origin.logged.is_empty();
        return (!is_empty).then(|| "no operation succeeded: no client invoked one".to_string());
    }
    if !calls.iter().any(succeeded) {
        let failed = calls.iter().filter(|call| call.ending() == Ending::Fail).count();
        let open = calls.len() - failed;
        return Some(format!("no operation succeeded ({failed} failed, {open} indeterminate)"));
    }
    if asked.lacks_invocations && asked.consistency.orders_by_real_time() {
        return Some(format!(
            "no violation was found, but {} depends on real time, and a history without \
             invocations does not say which transactions overlapped",
            asked.consistency.words()
        ));
    }
    // Counting checkers learn everything from reads, so Jepsen reports a run without one as
    // unknown.
    let is_blind =
        asked.consistency == Consistency::Tally && judgement.verdict == Verdict::NothingToCheck;
    let is_read = |call: &&Call| matches!(&*call.event.function, "read" | "poll");
    let function = &calls.iter().find(is_read)?.event.function;
    (is_blind && !calls.iter().filter(is_read).any(succeeded))
        .then(|| format!("no {function} succeeded, so nothing is known about the state"))
}
