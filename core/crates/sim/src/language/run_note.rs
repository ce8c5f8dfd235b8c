//! The comment `# run: fixed 3fa2c91b07` after a caption, which says which runs the caption is
//! true of.

use super::directive::{Directive, Keyword, comment_in};
use super::edit::splice;
use super::tree::{Action, Kind, Statement};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Display, Formatter};
use happens_before_directives::directives;

const PIN_DIGITS: usize = 10;

/// The runs that a caption is written for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Runs {
    /// The run of the scenario as it is written.
    This,
    /// The same run with the bug on.
    Buggy,
    /// The same run with the bug off.
    Fixed,
    /// The same run with the bug on or off.
    Both,
    /// Any run with the same settings, until a check is violated or a disk is faulty.
    Similar,
    /// Every run.
    Any,
}

/// The words that can follow `run:`, with their meanings.
pub const RUN_WORDS: [(&str, Runs, &str); 6] = [
    ("this", Runs::This, "The run of this scenario as it is written."),
    ("buggy", Runs::Buggy, "This run with the bug on."),
    ("fixed", Runs::Fixed, "This run after the bug is fixed."),
    ("both", Runs::Both, "This run with the bug on or off."),
    (
        "similar",
        Runs::Similar,
        "This scenario with any seed and any `at` lines. The caption no longer shows once a \
         check is violated, or a disk is faulty or wiped.",
    ),
    ("any", Runs::Any, "Every run: the caption only describes its own event."),
];

/// What a `# run:` comment says.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RunNote {
    /// The runs that the caption is written for.
    pub runs: Runs,
    /// Checksums of the scenarios that the author saw; empty until a tool has written them.
    pub pins: Vec<u64>,
}

impl RunNote {
    /// A note with these pins, of which the low 40 bits are written.
    pub fn new(runs: Runs, pins: Vec<u64>) -> RunNote {
        RunNote { runs, pins }
    }

    /// The scenario with this note added at the end of a line.
    pub fn added_to(&self, text: &str, line: u32) -> String {
        let old = text.split_inclusive('\n').nth(line as usize - 1).unwrap_or_default();
        let ending = &old[old.trim_end_matches(['\r', '\n']).len()..];
        splice(text, line, &format!("{} # {self}{ending}", old.trim_end()))
    }
}

impl Display for RunNote {
    fn fmt(&self, f: &mut Formatter) -> fmt::Result {
        let word =
            RUN_WORDS.iter().find(|(_, runs, _)| *runs == self.runs).map_or_default(|it| it.0);
        write!(f, "run: {word}")?;
        self.pins.iter().try_for_each(|pin| write!(f, " {pin:0PIN_DIGITS$x}"))
    }
}

impl Kind {
    /// Whether this line is a caption.
    pub fn is_caption(&self) -> bool {
        matches!(
            self,
            Kind::At { action: Action::Say(_), .. } | Kind::When { then: Action::Say(_), .. }
        )
    }
}

impl Statement {
    /// This line's note, if it is a caption and has a valid one.
    pub fn run_note(&self) -> Option<RunNote> {
        let mut words = last_run_note(self.written_run_note()?)?.text.split_whitespace();
        let first = words.next()?;
        let &(_, runs, _) = RUN_WORDS.iter().find(|(word, ..)| *word == first)?;
        let pin =
            |word: &str| u64::from_str_radix(word, 16).ok().filter(|_| word.len() == PIN_DIGITS);
        Some(RunNote { runs, pins: words.map(pin).collect::<Option<_>>()? })
    }

    /// The end of a caption's comment from `run:` on, valid or not. Another comment may come first.
    pub fn written_run_note(&self) -> Option<&str> {
        written_run_note(self.comment.as_deref().filter(|_| self.kind.is_caption())?)
    }
}

pub(crate) fn written_run_note(comment: &str) -> Option<&str> {
    Some(last_run_note(comment)?.source)
}

fn last_run_note(comment: &str) -> Option<Directive<'_>> {
    directives(comment).last().filter(|it| it.keyword == Keyword::Run && !it.text.contains('#'))
}

/// The word that is being typed after `# run:` at the end of a line.
pub(crate) fn word_being_typed(prefix: &str) -> Option<&str> {
    let typed = last_run_note(comment_in(prefix)?)?.text;
    (!typed.contains(' ') && prefix.ends_with(typed)).then_some(typed)
}
