//! The folder `store/WORKLOAD/TIME/` with a test's results, laid out as Maelstrom's is.

use super::ended::Ended;
use super::plan::Test;
use super::plots::Plots;
use super::report::Report;
use super::{edn, faults};
use crate::shared::file::replace;
use crate::shared::recording::{self, RECORDING};
use happens_before::run::seconds;
use happens_before_maelstrom::{Live, Workload, operations};
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

pub const ROOT: &str = "store";
pub const REPORT: &str = "report.json";
pub const LATENCY_PLOT: &str = "latency-raw.svg";
pub const RATE_PLOT: &str = "rate.svg";
/// A test in virtual time also leaves its scenario and, if it fails, the shrunk one.
pub const SCENARIO: &str = "scenario.hb";
pub const SHRUNK: &str = "shrunk.hb";
/// How much of a log a diagnosis shows: lines, and characters of each.
const TAIL: (usize, usize) = (15, 200);

pub struct Store {
    folder: PathBuf,
}

/// The folders of the finished tests, the latest first.
pub fn tests() -> Vec<PathBuf> {
    let inside = |folder: PathBuf| {
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        entries
            .filter(|it| it.file_name() != "latest" && it.file_name() != "current")
            .map(|it| it.path())
    };
    let mut tests: Vec<PathBuf> = inside(ROOT.into()).flat_map(inside).collect();
    tests.retain(|test| test.join("jepsen.log").is_file());
    tests.sort_by(|one, other| other.file_name().cmp(&one.file_name()));
    tests
}

/// Points a link at a test's folder. Not every system allows links, and `serve` does not need them.
fn link(place: &Path, name: &str, test: &Path) {
    #[cfg(unix)]
    use std::os::unix::fs::symlink;
    #[cfg(windows)]
    use std::os::windows::fs::symlink_dir as symlink;
    unlink(&place.join(name));
    let _ = test.strip_prefix(place).map(|target| symlink(target, place.join(name)));
}

fn unlink(link: &Path) {
    if link.is_symlink() {
        let _ = fs::remove_file(link).or_else(|_| fs::remove_dir(link));
    }
}

/// What there is to say about a test that has been written to the store.
pub struct Written {
    /// The lines that say where it is.
    pub text: String,
    /// The steps that led to its violation.
    pub steps: Vec<String>,
}

impl Store {
    pub fn create(workload: &str) -> Result<Store, String> {
        let parent = Path::new(ROOT).join(workload);
        let create = || loop {
            let time = humantime::format_rfc3339_millis(SystemTime::now()).to_string();
            let folder = parent.join(time.replace(['-', ':'], ""));
            match fs::create_dir(&folder) {
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                created => {
                    created.and_then(|()| fs::create_dir(folder.join("node-logs")))?;
                    link(ROOT.as_ref(), "current", &folder);
                    return Ok(Store { folder });
                }
            }
        };
        let store = fs::create_dir_all(&parent).and_then(|()| create());
        store.map_err(|error| format!("cannot create a folder in {}: {error}", parent.display()))
    }

    /// Removes the folder of a test that could not be run.
    pub fn discard(&self) {
        let _ = fs::remove_dir_all(&self.folder);
        unlink(&Path::new(ROOT).join("current"));
        tests().first().inspect(|latest| link(ROOT.as_ref(), "current", latest));
    }

    pub fn log_of(&self, node: &str) -> PathBuf {
        self.folder.join("node-logs").join(format!("{node}.log"))
    }

    /// The folder that stands for a real process's disk in the Raft lab.
    pub fn files_of(&self, node: &str) -> PathBuf {
        self.folder.join("node-files").join(node)
    }

    /// The last lines of a node's log.
    pub fn tail_of_log(&self, node: &str) -> Vec<String> {
        let mut bytes = Vec::new();
        let _ = File::open(self.log_of(node)).and_then(|mut file| {
            file.seek(SeekFrom::Start(file.metadata()?.len().saturating_sub(1 << 20)))?;
            file.read_to_end(&mut bytes)
        });
        let text = String::from_utf8_lossy(&bytes);
        let shortened = |line: &str| match line.char_indices().nth(TAIL.1) {
            Some((end, _)) => format!("{}…", &line[..end]),
            None => line.to_string(),
        };
        let mut tail: Vec<String> =
            text.trim_end().lines().rev().take(TAIL.0).map(shortened).collect();
        tail.reverse();
        tail
    }

    /// Writes the results, the history, the plots and the recording. Returns lines that say where they are.
    pub fn write(
        &self,
        test: &Test,
        Ended { live, .. }: Ended,
        report: &Report,
        results: &str,
    ) -> Result<Written, String> {
        let mut text = String::new();
        let (end_us, last_us) = (live.replay_end_us(), live.time_us());
        if end_us < last_us {
            text += &format!(
                "warning: the recording reached its size limit at {} of {}. The verdict and the \
                 history cover the whole test.\n",
                seconds(end_us),
                seconds(last_us)
            );
        }
        let plots =
            Plots::new(operations(live.world()), faults::periods(&test.faults, last_us), last_us);
        let files = [
            ("results.edn", results.to_string()),
            (REPORT, format!("{:#}\n", report.json(test))),
            (LATENCY_PLOT, plots.latency()),
            (RATE_PLOT, plots.rate()),
        ];
        for (name, text) in files {
            self.save(name, &text)?;
        }
        let steps = self
            .write_history(test, &live)
            .and_then(|()| {
                replace(&self.folder.join(RECORDING), |out| recording::of_test(live, out))
            })
            .map_err(|error| self.cannot_write(&error))?;
        let folder = self.folder.display();
        text += &format!(
            "The results are in {folder}. Watch the run with `happens-before maelstrom serve`.\n"
        );
        Ok(Written { text, steps })
    }

    fn write_history(&self, test: &Test, live: &Live) -> io::Result<()> {
        let mut history = edn::history(live.world(), &test.faults, live.time_us()).enumerate();
        replace(&self.folder.join("history.edn"), |maps| {
            replace(&self.folder.join("history.txt"), |columns| {
                history.try_for_each(|(index, operation)| {
                    let [map, row] = operation.texts(index);
                    writeln!(maps, "{map}").and_then(|()| writeln!(columns, "{row}"))
                })
            })
        })
    }

    /// Writes a file, and returns its path.
    pub fn save(&self, name: &str, text: &str) -> Result<PathBuf, String> {
        let file = self.folder.join(name);
        replace(&file, |out| out.write_all(text.as_bytes()))
            .map(|()| file)
            .map_err(|error| self.cannot_write(&error))
    }

    /// Writes the log, in which `check` finds the isolation level, and makes this the latest test.
    pub fn finish(&self, test: &Test, results: &str, report: &str) -> Result<(), String> {
        let level = match test.options.workload {
            Workload::TxnRwRegister | Workload::TxnListAppend => {
                format!("Checked with --consistency-models {}\n\n", test.options.consistency)
            }
            _ => String::new(),
        };
        let log =
            format!("{level}The test as a scenario:\n\n{}\n{results}\n{report}", test.scenario);
        self.save("jepsen.log", &log)?;
        for place in self.folder.ancestors().skip(1).take(2) {
            link(place, "latest", &self.folder);
        }
        Ok(())
    }

    pub fn cannot_write(&self, error: &io::Error) -> String {
        format!("cannot write the results to {}: {error}", self.folder.display())
    }
}
