//! Elle's names for consistency models, and the isolation levels that are checked for them.

use happens_before::check::transactions::Model;
use happens_before_maelstrom::DECLARATION;

/// Elle's other names for levels that can be checked.
const ALIASES: [(&str, Model); 14] = [
    ("PL-1", Model::ReadUncommitted),
    ("PL-2", Model::ReadCommitted),
    ("PL-CS", Model::CursorStability),
    ("PL-2+", Model::ConsistentView),
    ("PL-2.99", Model::RepeatableRead),
    ("PL-SI", Model::SnapshotIsolation),
    ("PL-3", Model::Serializable),
    ("conflict-serializable", Model::Serializable),
    ("PL-SS", Model::StrictSerializable),
    ("strong-serializable", Model::StrictSerializable),
    ("strong-session-PL-1", Model::StrongSessionReadUncommitted),
    ("strong-session-PL-2", Model::StrongSessionReadCommitted),
    ("strong-PL-1", Model::StrongReadUncommitted),
    ("strong-PL-2", Model::StrongReadCommitted),
];

/// Models that cannot be checked in full, with the weaker levels that are checked in their place.
const APPROXIMATED: [(&[&str], &[Model]); 5] = [
    (
        &["update-serializable", "PL-3U", "forward-consistent-view", "PL-FCV"],
        &[Model::ConsistentView],
    ),
    (
        &["parallel-snapshot-isolation", "update-atomic"],
        &[Model::ReadAtomic, Model::CursorStability],
    ),
    (&["prefix", "causal-cerone"], &[Model::ReadAtomic]),
    (
        &[
            "monotonic-view",
            "PL-2L",
            "monotonic-snapshot-read",
            "PL-MSR",
            "view-serializable",
            "session-serializable",
            "1SR",
        ],
        &[Model::ReadCommitted],
    ),
    // These are about single objects, and Elle forbids no anomaly of transactions for them.
    (
        &[
            "linearizable",
            "sequential",
            "causal",
            "PRAM",
            "writes-follow-reads",
            "monotonic-reads",
            "monotonic-writes",
            "read-your-writes",
        ],
        &[Model::ReadUncommitted],
    ),
];

/// The value of `--consistency-models`.
#[derive(Clone, Debug, Default)]
pub struct Levels {
    /// The levels that no other one in the list implies. Each needs a test of its own.
    pub strongest: Vec<&'static str>,
    /// One for each model that is checked only in part.
    pub warnings: Vec<String>,
}

/// The words of the scenario's parameter `consistency`.
fn words() -> &'static [&'static str] {
    let parameter = DECLARATION.parameters.iter().find(|it| it.name == "consistency");
    match parameter.map(|it| it.unit) {
        Some(happens_before::declare::Unit::Choice(words)) => words,
        _ => unreachable!("the protocol declares its isolation levels"),
    }
}

fn word(model: Model) -> &'static str {
    let is_its = |word: &&&str| word.replace('-', " ") == model.name();
    words().iter().find(is_its).expect("a scenario can ask for every level")
}

fn implies(strong: Model, weak: Model) -> bool {
    strong.implies().iter().any(|next| *next == weak || implies(*next, weak))
}

pub fn parse(list: &str) -> Result<Levels, String> {
    let (mut models, mut warnings) = (Vec::new(), Vec::new());
    for name in list.split(',').map(str::trim) {
        let mut exact = Model::ALL.into_iter().map(|it| (word(it), it)).chain(ALIASES);
        if let Some((_, model)) = exact.find(|(known, _)| *known == name) {
            models.push(model);
        } else if let Some((_, weaker)) = APPROXIMATED.iter().find(|it| it.0.contains(&name)) {
            let checked: Vec<&str> = weaker.iter().copied().map(word).collect();
            let checked = checked.join(" and ");
            warnings.push(format!(
                "{name} cannot be checked in full, so the test checks only {checked}."
            ));
            models.extend(*weaker);
        } else {
            return Err(format!("expected one of {}", words().join(", ")));
        }
    }
    models.sort();
    models.dedup();
    let strongest = models.iter().filter(|weak| !models.iter().any(|it| implies(*it, **weak)));
    Ok(Levels { strongest: strongest.copied().map(word).collect(), warnings })
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn a_list_needs_a_test_for_each_level_that_no_other_implies() {
        for (list, strongest, warnings) in [
            ("read-uncommitted, PL-2", &["read-committed"][..], 0),
            ("strong-serializable,read-atomic", &["strict-serializable"], 0),
            ("snapshot-isolation,repeatable-read", &["repeatable-read", "snapshot-isolation"], 0),
            ("update-atomic", &["read-atomic", "cursor-stability"], 1),
        ] {
            let levels = parse(list).expect(list);
            assert_eq!((&levels.strongest[..], levels.warnings.len()), (strongest, warnings));
        }
        assert!(parse("serialisable").is_err_and(|why| why.contains("monotonic-atomic-view")));
    }
}
