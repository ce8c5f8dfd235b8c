//! Finds the [directives](happens_before_directives) in a scenario, or in a line of its source.

use super::lex::lex;
use super::tree::{Goal, Kind, Scenario, Statement};
pub use happens_before_directives::{Directive, Keyword};

/// The comment of a line of source, without its `#` or `//`. A line of a program has none.
pub fn comment_in(line: &str) -> Option<&str> {
    lex(1, line).ok().filter(|_| super::program::read(line).is_none())?.comment
}

/// The directives in a line of source, which need not be valid.
pub fn directives_in(line: &str) -> impl Iterator<Item = Directive<'_>> {
    happens_before_directives::directives(comment_in(line).unwrap_or_default())
}

impl Statement {
    /// The directives in this line's comment.
    pub fn directives(&self) -> impl Iterator<Item = Directive<'_>> {
        happens_before_directives::directives(self.comment.as_deref().unwrap_or_default())
    }
}

impl Scenario {
    /// Every goal with its notes: the directives on its own line and in the comments directly below
    /// it, each with its line number.
    pub fn goals_with_notes(
        &self,
    ) -> impl Iterator<Item = (&Goal, impl Iterator<Item = (u32, Directive<'_>)>)> {
        self.lines().filter_map(|(line, kind)| {
            let Kind::Goal(goal) = kind else { return None };
            let from_goal = (line..).zip(&self.statements[line as usize - 1..]);
            let own = from_goal.take_while(move |(at, it)| *at == line || it.kind == Kind::Blank);
            Some((goal, own.filter_map(|(at, it)| Some((at, it.directives().next()?)))))
        })
    }
}
