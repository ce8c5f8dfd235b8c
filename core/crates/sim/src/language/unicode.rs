//! Names in every script: which characters count as letters, and one form for each accented letter.

use super::diagnose::Diagnostic;
use alloc::borrow::Cow;
use alloc::vec::Vec;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Whether a word can contain this character like a letter or a digit. Most scripts of South Asia
/// need combining marks, and Persian and Sinhala need the zero-width joiners.
pub(crate) fn is_letter_or_digit(c: char) -> bool {
    c.is_alphanumeric() || is_combining_mark(c) || matches!(c, '\u{200c}' | '\u{200d}')
}

/// A line of a scenario as the parser sees it: in Unicode's composed form (NFC), so that “ä” is the
/// same whether it was typed as one character or two. A line of a program stays as it is.
pub fn composed(line: &str) -> Cow<'_, str> {
    if line.is_ascii() || super::program::read(line).is_some() {
        return Cow::Borrowed(line);
    }
    Cow::Owned(line.nfc().collect())
}

/// Moves an error in a [`composed`] line to the same letters of its source.
pub(super) fn point_into_source(error: &mut Diagnostic, source: &str) {
    if source.len() > super::LINE_BYTES_MAX || composed(source) == source {
        return;
    }
    let starts: Vec<usize> = source.char_indices().map(|it| it.0).collect();
    // The column that follows the longest start of the source with fewer composed characters.
    let in_source = |column: u32| {
        let length = |end: usize| source[..end].nfc().count() as u32;
        let ends = starts.iter().copied().skip(1).chain([source.len()]);
        let ends: Vec<usize> = ends.collect();
        ends.partition_point(|end| length(*end) < column) as u32 + 1
    };
    let (start, end) = (in_source(error.column), in_source(error.column + error.length));
    (error.column, error.length) = (start, (end - start).max(1));
}
