//! A scenario's source as lines that can be replaced, added and removed without touching the others.

use crate::language::token_ranges;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

const BOM: &str = "\u{feff}";

pub(super) struct Line {
    /// Without its line ending.
    pub source: String,
    ending: &'static str,
    /// Whether the edit has written it. An error in such a line refuses the edit.
    pub is_written: bool,
}

/// The words, strings and separators of a line, without its comment.
pub(super) fn words_of(source: &str) -> Vec<&str> {
    token_ranges(source).into_iter().map(|range| &source[range]).collect()
}

pub(super) fn is_arrow(word: &str) -> bool {
    matches!(word, "->" | "→" | "--" | "<->" | "–" | "—")
}

impl Line {
    pub fn words(&self) -> Vec<&str> {
        words_of(&self.source)
    }

    /// Its first word; empty for a blank line or a comment.
    pub fn keyword(&self) -> &str {
        self.words().first().copied().unwrap_or_default()
    }

    /// The line without its indentation and comment.
    pub fn statement(&self) -> &str {
        &self.source[self.statement_range()]
    }

    /// Replaces the statement, and keeps the indentation and the comment.
    pub fn rewrite(&mut self, statement: &str) {
        self.source.replace_range(self.statement_range(), statement);
        self.is_written = true;
    }

    fn statement_range(&self) -> Range<usize> {
        let tokens = token_ranges(&self.source);
        tokens.first().map_or_default(|it| it.start)..tokens.last().map_or_default(|it| it.end)
    }
}

pub(super) struct Lines {
    pub all: Vec<Line>,
    has_bom: bool,
    has_final_ending: bool,
    /// The ending of new lines.
    ending: &'static str,
}

impl Lines {
    pub fn new(text: &str) -> Lines {
        let usual = if text.contains("\r\n") { "\r\n" } else { "\n" };
        let line = |raw: &str| {
            let ending = ["\r\n", "\n"].into_iter().find(|it| raw.ends_with(it)).unwrap_or(usual);
            Line { source: raw.trim_suffix(ending).into(), ending, is_written: false }
        };
        Lines {
            all: text.trim_prefix(BOM).split_inclusive('\n').map(line).collect(),
            has_bom: text.starts_with(BOM),
            has_final_ending: text.ends_with('\n'),
            ending: usual,
        }
    }

    pub fn text(&self) -> String {
        let mut text = String::from(if self.has_bom { BOM } else { "" });
        for (number, line) in (1..).zip(&self.all) {
            text += &line.source;
            if self.has_final_ending || number < self.all.len() {
                text += line.ending;
            }
        }
        text
    }

    pub fn insert(&mut self, index: usize, statement: &str) {
        self.all.insert(
            index,
            Line { source: statement.into(), ending: self.ending, is_written: true },
        );
    }

    /// Removes a statement. If it has a comment, that stays as a line of its own.
    pub fn remove(&mut self, index: usize) {
        let line = &mut self.all[index];
        let statement = line.statement_range();
        match line.source[statement.end..].find(['#', '/']) {
            Some(gap) => line.source.replace_range(statement.start..statement.end + gap, ""),
            None => drop(self.all.remove(index)),
        }
    }
}
