//! Maelstrom's echo workload: each reply must repeat its request.

use crate::formats::Unreadable;
use crate::models::calls::Call;
use crate::models::{Found, Judgement, Verdict};

/// Checks that every reply repeats its request.
pub fn judge(calls: &[Call]) -> Result<Judgement, Unreadable> {
    let (mut wrong, mut unanswered) = (Vec::new(), 0);
    for call in calls {
        let ("echo", sent) = call.asked() else {
            return Err(call.unsupported_by("echo", "echo value"));
        };
        let Some(answer) = call.answer() else {
            unanswered += 1;
            continue;
        };
        // Maelstrom records the whole body of the reply.
        let echoed = answer.get("echo").unwrap_or(answer);
        if echoed != sent && answer != sent {
            wrong.push((call.index(), sent, echoed));
        }
    }
    wrong.sort_unstable();
    let mut judgement = Judgement { operations: calls.len(), ..Judgement::default() };
    judgement.verdict = match wrong.first() {
        Some((at, sent, echoed)) => {
            judgement.anomalies.push("wrong-echo".to_string());
            let sentence = format!("{sent} was sent, but {echoed} came back");
            let shrunk = wrong.iter().map(|(at, ..)| *at).collect();
            Verdict::Violated(Found { at: Some(*at), first: true, sentence, shrunk })
        }
        None if unanswered == calls.len() => Verdict::NothingToCheck,
        None => Verdict::Holds("every reply repeats its request".to_string()),
    };
    if unanswered > 0 {
        judgement.explanation.push(format!(
            "{unanswered} of {} requests got no echo; that is not a wrong result, but Maelstrom \
             fails a run for it",
            calls.len()
        ));
    }
    Ok(judgement)
}
