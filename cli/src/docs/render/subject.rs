//! What `render` draws: a scenario that it plays, or a recording.

use super::{Arguments, Theme, View};
use crate::shared::input::{self, Input};
use crate::shared::output::plain;
use crate::shared::play;
use crate::shared::status::{Status, refuse_flag};
use happens_before::export::{self, Still, describe, key_instant, sequence_instant, still_in};
use happens_before::picture::{self, sequence::Query};
use happens_before::recorded::Recorded;
use happens_before::run::{Run, seconds};
use happens_before_test::shell_word;
use std::path::Path;

pub enum Subject {
    Run(Box<Run>),
    Recording(Box<Recorded>),
}

impl Subject {
    /// Prints an error if that fails.
    pub fn load(path: &Path) -> Result<Subject, Status> {
        match input::read_scenario_or_recording(path).ok_or(Status::Unreadable)? {
            Input::Scenario(text) => Ok(Subject::Run(input::run_of(&text, path)?.into())),
            Input::Recording(recorded) => Ok(Subject::Recording(recorded)),
        }
    }

    /// The view that was asked for, or else the default. Prints an error if it has no such view.
    pub fn view(&self, asked: Option<View>, path: &Path) -> Option<View> {
        match (self, asked) {
            (Subject::Run(_), _) => asked.or(Some(View::Stage)),
            (_, None) => Some(View::Sequence),
            (_, Some(view)) if view.is_sequence() => asked,
            _ => {
                let name = path.display().to_string();
                eprintln!(
                    "error: {name} is a recording, so --view must be sequence, sequence-words or \
                     steps. To watch it: happens-before open {}",
                    shell_word(&name)
                );
                None
            }
        }
    }

    pub fn end_us(&self) -> Option<u64> {
        match self {
            Subject::Run(run) => run.end_us(),
            Subject::Recording(recorded) => Some(recorded.end_us()),
        }
    }

    /// Goes to a time, or else to the instant that says most in this view, or to a recording's end.
    pub fn seek(&mut self, time_us: Option<u64>, view: View, path: &Path) -> Status {
        match self {
            Subject::Run(run) => {
                let status = play::seek(run, time_us, path.display());
                if time_us.is_none() {
                    _ = if view.is_sequence() { sequence_instant(run) } else { key_instant(run) };
                }
                status
            }
            Subject::Recording(recorded) => {
                recorded.seek(time_us.unwrap_or(u64::MAX).min(recorded.end_us()));
                Status::Done
            }
        }
    }

    /// The view at the cursor. Prints an error if that fails.
    pub fn drawn(&self, view: View, arguments: &Arguments) -> Result<String, Status> {
        let mut query = Query::default();
        query.find = arguments.find.clone().unwrap_or_default();
        let (still, size) = (still_of(view, arguments), arguments.size);
        Ok(match (self, view) {
            (_, View::Steps) => text(&self.steps()),
            (Subject::Recording(it), View::SequenceWords) => {
                text(&export::recorded_sequence_words(it, &query))
            }
            (Subject::Recording(it), _) => export::recorded_sequence(it, &query, &still, size),
            (Subject::Run(run), View::SequenceWords) => text(&export::sequence_words(run, &query)),
            (Subject::Run(run), View::Sequence) => export::sequence(run, &query, &still, size),
            (Subject::Run(run), View::Words) => describe(run).join("\n\n") + "\n",
            (Subject::Run(run), View::Stage | View::Spacetime) => {
                if still.since_us >= Some(run.time_us()) {
                    let why =
                        format!("it is not before the instant drawn, {}", seconds(run.time_us()));
                    return Err(refuse_flag("--since", &why));
                }
                still_in(run, &still, size)
            }
        })
    }

    /// The table of steps, and then the violation.
    fn steps(&self) -> Vec<String> {
        let (mut lines, statement) = match self {
            Subject::Run(run) => (
                run.transcript().steps(),
                run.violations().first().map(|it| run.with_display_names(&it.statement)),
            ),
            Subject::Recording(it) => {
                (it.transcript().steps(), it.violation().map(|it| it.statement.clone()))
            }
        };
        lines.extend((!lines.is_empty()).then(String::new));
        lines.push(statement.map_or_else(
            || "No check is violated, so there are no steps. Try --view sequence-words.".into(),
            |it| format!("Violated: {it}"),
        ));
        lines
    }
}

fn text(lines: &[String]) -> String {
    lines.iter().map(|line| plain(line) + "\n").collect()
}

fn still_of(view: View, arguments: &Arguments) -> Still {
    let theme = match arguments.theme.unwrap_or(Theme::Auto) {
        Theme::Auto => picture::Theme::Auto,
        Theme::Light => picture::Theme::Light,
        Theme::Dark => picture::Theme::Dark,
    };
    let view = match view {
        View::Spacetime => export::View::Spacetime,
        _ => export::View::Stage,
    };
    Still { view, theme, narrow: arguments.narrow, since_us: arguments.since, ..Still::default() }
}
