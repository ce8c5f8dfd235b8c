//! Plays each of a protocol's scenarios once, and keeps what the tests ask about it.

use super::{checks, scenarios};
use crate::testing::{play, violated};
use happens_before::check::Judgement;
use happens_before::declare::CheckInfo;
use happens_before::protocols::{FOLDERS, Folder};
use happens_before::run::{Verdict, why_switched_off};
use std::path::Path;
use std::string::{String, ToString};
use std::sync::OnceLock;
use std::vec::Vec;

/// The outcome of a scenario. A `Run` itself cannot be shared between the tests' threads.
pub(super) struct Played {
    pub text: String,
    pub protocol: &'static str,
    pub bugs: Vec<String>,
    pub digest: String,
    pub failures: Vec<Verdict>,
    /// The formal names of the violated checks.
    pub violated: Vec<&'static str>,
    /// What the other checks say, as far as they apply to the scenario's settings.
    pub judgements: Vec<(&'static CheckInfo, Judgement)>,
    pub lines_without_effect: Vec<(u32, String)>,
    pub captions_not_shown: Vec<u32>,
}

impl Played {
    pub fn new(folder: &Folder, text: &str) -> Played {
        let run = play(text);
        let violated = violated(&run);
        let is_judged = |(index, check): &(u8, &CheckInfo)| {
            !violated.contains(&check.formal)
                && why_switched_off(run.parsed(), run.declaration(), (*index).into()).is_none()
        };
        let judge = |(index, check)| (check, run.world().judgement(index, run.time_us()));
        Played {
            text: text.to_string(),
            protocol: run.declaration().name,
            bugs: run.parsed().bugs().to_vec(),
            digest: run.digest(),
            failures: run.verdicts().into_iter().filter(|verdict| verdict.fails).collect(),
            judgements: checks(folder).filter(is_judged).map(judge).collect(),
            violated,
            lines_without_effect: run.without_effect(),
            captions_not_shown: run.pending_captions(),
        }
    }
}

/// All of a folder's scenarios.
pub(super) struct Outcomes {
    /// In the order of [`scenarios`].
    pub catalogue: Vec<Played>,
    /// Those in `tests/bugs`, each with the name of its file, which is that of a bug.
    pub bugs: Vec<(String, Played)>,
    /// Those in `tests/checks`.
    checks: Vec<(String, Played)>,
}

impl Outcomes {
    pub fn of(folder: &Folder) -> &'static Outcomes {
        static ALL: [OnceLock<Outcomes>; FOLDERS.len()] = [const { OnceLock::new() }; _];
        let index = FOLDERS.iter().position(|it| it.name == folder.name).expect("registered");
        ALL[index].get_or_init(|| Outcomes {
            catalogue: scenarios(folder).map(|(it, _)| Played::new(folder, it.text)).collect(),
            bugs: in_tests(folder, "bugs"),
            checks: in_tests(folder, "checks"),
        })
    }

    pub fn all(&self) -> impl Iterator<Item = &Played> {
        self.catalogue.iter().chain(self.bugs.iter().chain(&self.checks).map(|(_, it)| it))
    }
}

fn in_tests(folder: &Folder, name: &str) -> Vec<(String, Played)> {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(folder.name).join("tests");
    let files = tests.join(name).read_dir().into_iter().flatten();
    let play_file = |file: &Path| {
        let stem = file.file_stem().expect("a name").to_string_lossy().into_owned();
        (stem, Played::new(folder, &std::fs::read_to_string(file).expect("a scenario")))
    };
    files.map(|file| play_file(&file.expect("a file").path())).collect()
}
