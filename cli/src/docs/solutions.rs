//! Tests the answers in the comments under a `goal` line, so that an exercise is known to be
//! solvable, and to be marked as solved for the right reason.

use happens_before::language::{Diagnostic, Directive, Draft, Keyword};
use happens_before::run::{Assessment, Run};

/// The solution of a goal that the scenario reaches by itself.
const WATCH: &str = "watch";

/// A `# solution:`, `# also:` or `# wrong:` comment.
struct Answer<'a> {
    line: u32,
    goal: &'a str,
    keyword: Keyword<'a>,
    edits: &'a str,
}

/// What is wrong with the tasks in a finished run's scenario, each with its line.
pub fn problems(text: &str, run: &Run) -> Vec<(u32, String)> {
    let answers = answers_in(run);
    // Under a goal without a solution, "also" and "wrong" are ordinary comments.
    let has_solution =
        |goal: &str| answers.iter().any(|it| it.goal == goal && it.keyword == Keyword::Solution);
    let tested = answers.iter().filter(|answer| has_solution(answer.goal));
    let failed = tested.filter_map(|answer| Some((answer.line, test(text, run, answer).err()?)));
    run.task_mistakes().into_iter().chain(failed).collect()
}

fn answers_in(run: &Run) -> Vec<Answer<'_>> {
    let mut answers = Vec::new();
    for (goal, notes) in run.parsed().goals_with_notes() {
        for (line, Directive { keyword, text, .. }) in notes {
            if matches!(keyword, Keyword::Solution | Keyword::Also | Keyword::Wrong) {
                answers.push(Answer { line, goal: &goal.text, keyword, edits: text });
            }
        }
    }
    answers
}

fn test(text: &str, unedited: &Run, answer: &Answer) -> Result<(), String> {
    let Answer { goal, keyword, edits, .. } = *answer;
    if keyword == Keyword::Solution {
        match (edits == WATCH, assessment(unedited, text, goal)?.reached.is_some()) {
            (true, true) => return Ok(()),
            (true, false) => return Err("the scenario does not reach this goal by itself".into()),
            (false, true) => return Err("the goal is reached even without this solution".into()),
            (false, false) => {}
        }
    }
    let mut draft = edited(text, edits)?;
    let mut run = played(&draft)?;
    let has_effect = run.changes(text).map_err(invalid)?.iter().any(|it| it.time_us.is_some());
    // The page lets a reader's answer play on past the end, but a solution is shown as it is.
    if keyword != Keyword::Solution && assessment(&run, text, goal)?.reached.is_none() {
        let limit_us = run.end_us().map(|end_us| end_us + unedited.end_us().unwrap_or(end_us));
        while let Some(end_us) = run.end_needed(text).map_err(invalid)? {
            draft.put(format!("end {end_us}us"));
            run = played(&draft)?;
            if assessment(&run, text, goal)?.reached.is_some() || Some(end_us) >= limit_us {
                break;
            }
        }
    }
    let Assessment { reached, objection, .. } = assessment(&run, text, goal)?;
    match (keyword, reached) {
        (Keyword::Wrong, Some(_)) => {
            Err("this wrong answer counts; add a rule that excludes it".into())
        }
        (Keyword::Wrong, None) if !has_effect => {
            Err("this wrong answer has no effect on the run".into())
        }
        (Keyword::Wrong, None) | (_, Some(_)) => Ok(()),
        _ if objection.is_empty() => Err("this solution does not reach the goal".into()),
        _ => Err(format!("this solution breaks a rule: {objection}")),
    }
}

fn edited(text: &str, edits: &str) -> Result<Draft, String> {
    let mut draft = Draft::new(text);
    for edit in edits.split(';').map(str::trim) {
        match edit.strip_prefix("remove ") {
            Some(words) if draft.remove(words) => {}
            Some(words) => return Err(format!("no line begins with `{words}`")),
            None => draft.put(edit),
        }
    }
    Ok(draft)
}

fn played(draft: &Draft) -> Result<Run, String> {
    let mut run = crate::shared::guests::run(&draft.to_string()).map_err(invalid)?;
    run.keep_no_checkpoints();
    run.finish();
    Ok(run)
}

fn assessment(run: &Run, original: &str, goal: &str) -> Result<Assessment, String> {
    let found = run.assess(original).map_err(invalid)?.into_iter().find(|it| it.goal == goal);
    found.ok_or_else(|| "this answer belongs to no goal".into())
}

fn invalid(errors: Vec<Diagnostic>) -> String {
    let causes: Vec<String> = errors.into_iter().map(|error| error.message).collect();
    format!("this answer makes the scenario invalid: {}", causes.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problem(goal: &str, solution: &str) -> Option<String> {
        let text = format!(
            "protocol raft\nat 900ms crash n1\nend 1s\ngoal \"Do it\" {goal}\n# solution: {solution}"
        );
        let mut run = Run::new(&text).expect("a valid scenario");
        run.finish();
        problems(&text, &run).pop().map(|(_, why)| why)
    }

    #[test]
    fn a_solution_must_be_both_needed_and_enough() {
        assert_eq!(problem("after 1 crash", "watch"), None);
        assert_eq!(problem("after 1 pause", "nodes 5; at 10ms pause n5"), None);
        for (goal, solution, cause) in [
            ("after 1 pause", "watch", "by itself"),
            ("after 1 crash", "at 5ms crash n2", "even without"),
            ("after 2 crash", "remove at 900ms; at 5ms crash n2", "does not reach"),
            ("after 2 crash", "remove at 5ms", "no line begins"),
            ("after 2 crash", "at 5ms crash n9", "there is no n9"),
        ] {
            assert!(problem(goal, solution).is_some_and(|why| why.contains(cause)), "{solution}");
        }
    }

    #[test]
    fn other_answers_are_held_against_the_rules() {
        let with = |notes: &str| problem("after 1 pause", &format!("at 5ms pause n2\n{notes}"));
        assert_eq!(with("# requires: pause n2\n# wrong: at 5ms pause n3"), None);
        assert_eq!(with("# also: at 1500ms pause n2"), None, "it may play on past the end");
        for (notes, cause) in [
            ("# wrong: at 5ms pause n3", "wrong answer counts"),
            ("# wrong: at 1500ms pause n3", "wrong answer counts"),
            ("# wrong: at 5ms restart n3", "no effect"),
            ("# also: at 5ms crash n3", "does not reach"),
            ("# forbids: end\n# also: at 1500ms pause n2", "does not reach"),
            ("# forbids: pause", "breaks a rule"),
            ("# forbids: explode", "no change begins with"),
            ("# forbids: set hartbeat", "no parameter called"),
        ] {
            assert!(
                with(notes).is_some_and(|why| why.contains(cause)),
                "{notes}: {:?}",
                with(notes)
            );
        }
    }
}
