//! Shows on one line of the terminal what a command is doing, once it has taken two seconds. The line
//! makes way for all other output, and is never written to a file or a pipe.

use std::fmt::Display;
use std::io::{self, IsTerminal, Write};
use std::sync::{Mutex, MutexGuard, Once, PoisonError};
use std::time::Duration;

const QUIET_SECONDS: u64 = 2;
/// A longer line might wrap, and could then not be erased.
const TASK_CHARACTERS_MAX: usize = 45;

struct Line {
    task: String,
    percent: Option<u128>,
    /// How many characters are on the screen.
    shown: usize,
}

static LINE: Mutex<Line> = Mutex::new(Line { task: String::new(), percent: None, shown: 0 });

fn line() -> MutexGuard<'static, Line> {
    LINE.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Line {
    fn text(&self, seconds: u64) -> String {
        let task: String = self.task.chars().take(TASK_CHARACTERS_MAX).collect();
        let share = self.percent.map_or_default(|it| format!("{it}%, "));
        format!("{task}: {share}{seconds} s. Ctrl-C stops.")
    }

    fn show(&mut self, text: &str) {
        if self.shown > 0 || !text.is_empty() {
            let _ = write!(io::stderr(), "\r{:1$}\r{text}", "", self.shown);
            self.shown = text.chars().count();
        }
    }
}

/// Names the work that the command begins now, such as "Shrinking the run".
pub fn begin(task: impl Display) {
    static CLOCK: Once = Once::new();
    CLOCK.call_once(|| {
        if io::stderr().is_terminal() {
            std::thread::spawn(show_each_second);
        }
    });
    let mut line = line();
    (line.task, line.percent) = (task.to_string(), None);
}

/// Says how much of that work has been done, in any unit.
pub fn advance(done: u64, all: u64) {
    line().percent = (100 * u128::from(done.min(all))).checked_div(all.into());
}

/// Shows nothing more until the next task begins.
pub fn end() {
    let mut line = line();
    line.task.clear();
    line.show("");
}

/// Erases the line while something else is written.
pub fn without_line<T>(write: impl FnOnce() -> T) -> T {
    let mut line = line();
    line.show("");
    write()
}

fn show_each_second() {
    for seconds in 1..=u64::MAX {
        std::thread::sleep(Duration::from_secs(1));
        let mut line = line();
        if seconds >= QUIET_SECONDS && !line.task.is_empty() {
            let text = line.text(seconds);
            line.show(&text);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_line_fits_a_terminal() {
        let line = |task: &str, percent| Line { task: task.into(), percent, shown: 0 };
        assert_eq!(line("Playing", Some(45)).text(3), "Playing: 45%, 3 s. Ctrl-C stops.");
        assert_eq!(line("Reading", None).text(2), "Reading: 2 s. Ctrl-C stops.");
        assert!(line(&"x".repeat(500), Some(100)).text(86_400).len() < 80);
    }
}
