//! `grade FOLDER`: replays learners' progress files into CSV. The work is done by the site's own
//! code under Node.js, so the result is the same as on the teachers' page.

use crate::shared::output::plain;
use crate::shared::serving::configured_site;
use crate::shared::status::Status;
use clap::ValueEnum;
use std::path::PathBuf;
use std::process::Command;

/// The script in the folder of the built site.
const SCRIPT: &str = "grade.mjs";

/// Whose work to grade, and how to report it.
#[derive(clap::Args)]
pub struct Arguments {
    /// A folder with the files that learners have exported from the course. Subfolders are read too.
    folder: PathBuf,
    /// What each learner gets a row for.
    #[arg(long, value_enum, default_value_t = Table::Lesson)]
    by: Table,
    /// Grade only these lessons: the link of an assignment, or the name of a route.
    #[arg(long, value_name = "LINK")]
    assignment: Option<String>,
    /// The folder that contains the built site. Overrides HAPPENS_BEFORE_PLAYGROUND.
    #[arg(long, value_name = "FOLDER")]
    playground: Option<PathBuf>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Table {
    Lesson,
    Task,
    Prediction,
}

/// Prints the CSV. A task that fails its replay is a result, not an error.
pub fn run(arguments: &Arguments) -> Status {
    match grade(arguments) {
        Ok(status) => status,
        Err(why) => {
            eprintln!("error: {}", plain(&why));
            Status::Unreadable
        }
    }
}

fn grade(arguments: &Arguments) -> Result<Status, String> {
    let Arguments { folder, by, assignment, playground } = arguments;
    if !folder.is_dir() {
        return Err(format!(
            "{} is not a folder. Put the learners' progress files into one, and name that.",
            folder.display()
        ));
    }
    let script = configured_site(playground.as_deref()).map(|site| site.join(SCRIPT));
    let script = script.filter(|script| script.is_file()).ok_or(
        "grading needs the course, which this command was installed without. Install the npm or \
         the Python package, or run `npm run build` in a clone and pass `--playground CLONE/dist`.",
    )?;
    let table = match by {
        Table::Lesson => "lesson",
        Table::Task => "task",
        Table::Prediction => "prediction",
    };
    let ended = Command::new("node").arg(script).arg(folder).arg(table).args(assignment).status();
    let ended = ended.map_err(|error| {
        format!(
            "cannot start `node`: {error}. Grading needs Node.js 26 or later. Without it, drop \
             the files on the teachers' page of `happens-before open`."
        )
    })?;
    // If it failed, the script has already printed why.
    Ok(if ended.success() { Status::Done } else { Status::Unreadable })
}
