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

/// What `--consistency-models` asks for.
pub struct Levels {
    /// The levels that no other one in the list implies. Each needs a test of its own.
    pub strongest: Vec<&'static str>,
    /// The models that are checked only in part, so that no test can pass.
    pub approximated: Vec<String>,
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

/// One name in `--consistency-models`.
#[derive(Clone)]
pub struct Level {
    checked: Vec<Model>,
    /// Its name, if what is checked is weaker.
    approximated: Option<String>,
}

pub fn parse(name: &str) -> Result<Level, String> {
    let name = name.trim();
    let mut exact = Model::ALL.into_iter().map(|it| (word(it), it)).chain(ALIASES);
    if let Some((_, model)) = exact.find(|(known, _)| *known == name) {
        Ok(Level { checked: vec![model], approximated: None })
    } else if let Some((_, weaker)) = APPROXIMATED.iter().find(|it| it.0.contains(&name)) {
        Ok(Level { checked: weaker.to_vec(), approximated: Some(name.to_string()) })
    } else {
        Err(format!("expected one of {}", words().join(", ")))
    }
}

pub fn combine(levels: &[Level]) -> Levels {
    let mut models = Vec::from_iter(levels.iter().flat_map(|it| &it.checked).copied());
    let approximated = levels.iter().filter_map(|it| it.approximated.clone()).collect();
    models.sort();
    models.dedup();
    let strongest = models.iter().filter(|weak| !models.iter().any(|it| implies(*it, **weak)));
    Levels { strongest: strongest.copied().map(word).collect(), approximated }
}

#[cfg(test)]
mod tests {
    use super::{combine, parse};

    #[test]
    fn a_list_needs_a_test_for_each_level_that_no_other_implies() {
        for (list, strongest, approximated) in [
            ("read-uncommitted, PL-2", &["read-committed"][..], 0),
            ("strong-serializable,read-atomic", &["strict-serializable"], 0),
            ("snapshot-isolation,repeatable-read", &["repeatable-read", "snapshot-isolation"], 0),
            ("update-atomic", &["read-atomic", "cursor-stability"], 1),
        ] {
            let levels = combine(&Vec::from_iter(list.split(',').map(|it| parse(it).expect(list))));
            assert_eq!(
                (&levels.strongest[..], levels.approximated.len()),
                (strongest, approximated)
            );
        }
        assert!(parse("serialisable").is_err_and(|why| why.contains("monotonic-atomic-view")));
    }
}
