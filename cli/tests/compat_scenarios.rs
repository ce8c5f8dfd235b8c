//! The scenario files of every release (`tests/compat/scenarios/`) still pass with their digests.

use crate::released_scenarios::{self, Released};
use happens_before::catalogue::{self, CATALOGUE, FILES};
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;
use happens_before::scenario::{Kind, Scenario, parse};
use happens_before_test::parallel;
use std::collections::BTreeMap;

/// The scenarios whose digest changed because a wrong result was corrected, as (release, name, why).
const CORRECTED: &[(&str, &str, &str)] = &[(
    "2084938",
    "snapshot-without-members",
    "Raft added n2 to an empty log without waiting for an answer from it; now it waits.",
)];

/// A scenario's statements without its comments, which affect neither events nor verdicts.
fn statements(scenario: &Scenario) -> Vec<Kind> {
    let kinds = scenario.statements.iter().map(|statement| &statement.kind);
    kinds.filter(|kind| **kind != Kind::Blank).cloned().collect()
}

/// The scenarios that are already played elsewhere, grouped by their expected digest.
type Played<'a> = BTreeMap<&'a str, Vec<Vec<Kind>>>;

/// The scenarios that the conformance tests play.
fn played_in_catalogue() -> Played<'static> {
    let mut played = Played::new();
    for (entry, file) in CATALOGUE.iter().zip(FILES) {
        assert_eq!(entry.name, file.name);
        let scenario = parse(entry.text, DECLARATIONS).expect(entry.name);
        played.entry(file.digest).or_default().push(statements(&scenario));
    }
    played
}

impl Released {
    fn is_corrected(&self) -> bool {
        CORRECTED.iter().any(|(release, name, _)| *release == self.release && *name == self.name)
    }

    /// Reads the file without playing it, and returns its statements. A comment that is no longer
    /// understood, such as a button or a caption's pin, gives only a warning.
    fn open(&self) -> Result<Vec<Kind>, String> {
        catalogue::find(&self.name).ok_or("its name, which is an address, is gone")?;
        let run = Run::new(&self.text).map_err(|errors| format!("it is refused: {errors:?}"))?;
        let has_comment = |line: u32| {
            let statement = run.scenario().statements.get((line as usize).wrapping_sub(1));
            statement.is_some_and(|it| it.comment.is_some())
        };
        match run.warnings().into_iter().find(|(line, _)| has_comment(*line)) {
            Some((line, why)) if !self.is_corrected() => Err(format!("line {line}: {why}")),
            _ => Ok(statements(run.scenario())),
        }
    }

    fn play(&self) -> Result<(), String> {
        let mut run = Run::new(&self.text).expect("it has been opened");
        if let Some(failed) = run.finish().iter().find(|verdict| verdict.fails) {
            return Err(format!("it fails: {failed:?}"));
        }
        match (run.digest() == self.digest, self.is_corrected()) {
            (false, false) => Err(format!("its digest is {}, not {}", run.digest(), self.digest)),
            (true, true) => Err("it is listed as corrected, but has its digest".into()),
            _ => Ok(()),
        }
    }
}

/// Opens every file, plays those that are not already covered, and returns the problems.
fn problems<'a>(files: &'a [Released], mut played: Played<'a>) -> Vec<String> {
    let of = |file: &Released, why: String| format!("{} of {}: {why}", file.name, file.release);
    let (mut problems, mut to_play) = (Vec::new(), Vec::new());
    for file in files {
        let known = played.entry(&file.digest).or_default();
        match file.open() {
            Err(why) => problems.push(of(file, why)),
            Ok(statements) if known.contains(&statements) => {}
            Ok(statements) => {
                known.push(statements);
                to_play.push(file);
            }
        }
    }
    let results = parallel::map(0..to_play.len() as u64, parallel::cores(), |index| {
        let file = to_play[index as usize];
        file.play().err().map(|why| of(file, why))
    });
    problems.extend(results.into_iter().flatten());
    problems
}

#[test]
fn the_scenarios_of_every_release_pass_with_their_digests() {
    let files = released_scenarios::all();
    let releases = files.chunk_by(|a, b| a.release == b.release);
    assert_eq!(releases.map(<[_]>::len).collect::<Vec<_>>(), [184, 457, 565, 10, 10, 4]);
    let problems = problems(&files, played_in_catalogue());
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_scenario_that_no_longer_works_is_reported() {
    let text = released_scenarios::text("7387fcc0", "tie");
    let digest = "96ff7e438b084b69";
    let file = |name: &str, text: &str, digest: &str| Released {
        release: "sample".into(),
        name: name.into(),
        text: text.into(),
        digest: digest.into(),
    };
    for (broken, expected) in [
        (file("tie", &text, "0000000000000000"), "its digest is"),
        (file("tie", &text.replace("seed 1", "seed 2"), digest), "written for another run"),
        (
            file("tie", &format!("{text}always one node in the critical section\n"), digest),
            "it fails",
        ),
        (file("tie", &text.replace("set algorithm", "set method"), digest), "it is refused"),
        (file("tie", &format!("{text}# figure: gone\n"), digest), "has no figure"),
        (file("no-such-name", &text, digest), "an address"),
    ] {
        // The intact file comes first, and must not hide the broken one.
        let problems = problems(&[file("tie", &text, digest), broken], Played::new());
        assert!(matches!(&problems[..], [one] if one.contains(expected)), "{problems:?}");
    }
}

#[test]
fn a_scenario_that_has_changed_in_the_catalogue_needs_a_copy() {
    let (released, changed) = ("protocol raft\n", "protocol raft\nseed 2\n");
    let entry = format!("-- tie 0 {} --\n", released_scenarios::hash(released));
    let read = |copy: &str, today: Option<&str>| {
        let files = released_scenarios::parse("sample", &format!("{entry}{copy}"), |_| {
            today.map(Into::into)
        });
        files.map(|files| files[0].text.clone())
    };
    assert_eq!(read("", Some(released)).as_deref(), Ok(released));
    assert_eq!(read(released, Some(changed)).as_deref(), Ok(released));
    for (copy, today, expected) in [
        ("", Some(changed), "tie of sample has changed in the catalogue"),
        ("", None, "tie of sample has changed in the catalogue"),
        (changed, Some(changed), "tie of sample has a copy that is not the released file"),
        (released, Some(released), "tie of sample is stored twice"),
    ] {
        assert!(read(copy, today).is_err_and(|why| why.contains(expected)), "{expected}");
    }
}
