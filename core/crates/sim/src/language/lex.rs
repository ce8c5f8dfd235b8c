//! Splits one line into tokens, without interpreting any word. Typographic quotes, dashes, arrows
//! and non-breaking spaces, which editors and chat programs substitute, count as their plain forms.

use super::diagnose::{Diagnostic, Location};
use alloc::string::String;
use alloc::vec::Vec;

/// The maximum length of a line, in bytes.
pub const LINE_BYTES_MAX: usize = 65_536;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TokenKind {
    /// A run of characters without spaces or separators: `crash`, `20ms`, `n3`, `-500ppm`.
    Word,
    /// `"..."`
    Quoted,
    /// A string without its closing quote. `lex` returns an error instead of such a token.
    UnclosedQuote,
    /// `->`
    Arrow,
    /// `--` or `<->`
    TwoWayArrow,
    /// `..`
    Dots,
    /// `|`
    Bar,
    /// `:`
    Colon,
    /// `,`
    Comma,
    /// `=`
    Equals,
    /// The `#4` after a message type.
    MessageNumber,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'a> {
    pub kind: TokenKind,
    /// The token's source. A string includes its quotes.
    pub raw: &'a str,
    /// The byte offset of its start within the line.
    pub start: usize,
    pub location: Location,
}

impl Token<'_> {
    /// The byte offset just after the token.
    pub(crate) fn end(&self) -> usize {
        self.start + self.raw.len()
    }

    /// The characters of a string, each with its column, after removing the quotes and escapes.
    pub(crate) fn characters(&self) -> Vec<(u32, char)> {
        let inner = self.raw.chars().zip(self.location.column..).skip(1);
        let inner: Vec<(u32, char)> = inner.map(|(c, column)| (column, c)).collect();
        let inner = &inner[..inner.len().saturating_sub(1)];
        let mut out = Vec::with_capacity(inner.len());
        let mut k = 0;
        while k < inner.len() {
            let escaped = inner[k].1 == '\\'
                && inner.get(k + 1).is_some_and(|(_, c)| matches!(c, '"' | '\\'));
            k += usize::from(escaped);
            let (column, c) = inner[k];
            out.push((column, if is_blank(c) || c.is_control() { ' ' } else { c }));
            k += 1;
        }
        out
    }

    /// The value of a string.
    pub(crate) fn content(&self) -> String {
        self.characters().into_iter().map(|(_, c)| c).collect()
    }
}

/// The tokens of a line, and the comment after `#` or `//`.
pub(crate) struct Lexed<'a> {
    pub tokens: Vec<Token<'a>>,
    pub comment: Option<&'a str>,
    /// The column after the last token, where an error about a missing token points.
    pub end: u32,
}

/// Whether this is Unicode whitespace, or a zero-width character of the kind that copied text often
/// contains.
pub(crate) fn is_blank(c: char) -> bool {
    c.is_whitespace() || matches!(c, '\u{feff}' | '\u{200b}' | '\u{2060}')
}

/// Splits a line into tokens. Fails if the line is too long or a string has no closing quote.
pub(crate) fn lex(number: u32, line: &str) -> Result<Lexed<'_>, Diagnostic> {
    if line.len() > LINE_BYTES_MAX {
        let bytes = line.len();
        let message = alloc::format!("this line has {bytes} bytes; the limit is {LINE_BYTES_MAX}.");
        let hint = "Check that this file is a scenario, with one statement per line.";
        return Err(Diagnostic::new(number, Location { column: 1, length: 1 }, message, hint));
    }
    let chars: Vec<(usize, char)> = line.char_indices().collect();
    let mut lexed = Lexed { tokens: Vec::new(), comment: None, end: 1 };
    let mut k = 0;
    while k < chars.len() {
        let c = chars[k].1;
        if is_blank(c) {
            k += 1;
            continue;
        }
        let slashes = c == '/' && chars.get(k + 1).is_some_and(|(_, next)| *next == '/');
        if slashes || c == '#' && !begins_message_number(&chars[k..], &lexed.tokens) {
            let rest = line.get(chars[k].0 + 1 + usize::from(slashes)..);
            lexed.comment = rest.map(|rest| rest.trim_matches(is_blank));
            break;
        }
        let (kind, length) = token_at(&chars[k..]);
        let start = chars[k].0;
        let after = chars.get(k + length).map_or(line.len(), |(byte, _)| *byte);
        let location = Location { column: k as u32 + 1, length: length as u32 };
        if kind == TokenKind::UnclosedQuote {
            let message = "this string has no closing quote.";
            return Err(Diagnostic::new(number, location, message, "Close it with \"."));
        }
        lexed.tokens.push(Token {
            kind,
            raw: line.get(start..after).unwrap_or(""),
            start,
            location,
        });
        lexed.end = location.column + location.length;
        k += length;
    }
    Ok(lexed)
}

/// The bytes of each word, string and separator before a line's comment, for tools that edit a line
/// in place. A line that cannot be split has none.
pub fn token_ranges(line: &str) -> Vec<core::ops::Range<usize>> {
    let tokens = lex(1, line).map(|lexed| lexed.tokens).unwrap_or_default();
    tokens.iter().map(|token| token.start..token.end()).collect()
}

/// Whether a line can contain this as one word, without quotes.
pub(crate) fn is_word(text: &str) -> bool {
    let is_whole = |token: &Token| token.kind == TokenKind::Word && token.raw == text;
    lex(1, text).is_ok_and(|lexed| lexed.tokens.first().is_some_and(is_whole))
}

/// The kind of the token that begins here, and its length in characters, which is at least 1.
fn token_at(chars: &[(usize, char)]) -> (TokenKind, usize) {
    let at = |k: usize| chars.get(k).map(|(_, c)| *c);
    match (chars[0].1, at(1)) {
        ('"' | '“' | '”' | '„', _) => match quoted_length(chars) {
            Some(length) => (TokenKind::Quoted, length),
            None => (TokenKind::UnclosedQuote, chars.len()),
        },
        ('-', Some('>')) => (TokenKind::Arrow, 2),
        ('→', _) => (TokenKind::Arrow, 1),
        ('<', Some('-')) if at(2) == Some('>') => (TokenKind::TwoWayArrow, 3),
        ('-', Some('-')) => (TokenKind::TwoWayArrow, 2),
        ('–' | '—', _) => (TokenKind::TwoWayArrow, 1),
        ('.', Some('.')) => (TokenKind::Dots, 2),
        ('…', _) => (TokenKind::Dots, 1),
        ('|', _) => (TokenKind::Bar, 1),
        (':', _) => (TokenKind::Colon, 1),
        (',', _) => (TokenKind::Comma, 1),
        ('=', _) => (TokenKind::Equals, 1),
        ('#', _) => (TokenKind::MessageNumber, 1 + digits(&chars[1..])),
        _ => {
            let continues = |k: usize| match at(k) {
                None | Some('"' | '“' | '”' | '„' | '→' | '–' | '—' | '…') => false,
                // No action begins with a digit, so `1:1` is one word.
                Some(':') => at(k + 1).is_some_and(|next| next.is_ascii_digit()),
                Some('|' | ',' | '=' | '#') => false,
                Some('-') => !matches!(at(k + 1), Some('>' | '-')),
                Some('.') => at(k + 1) != Some('.'),
                Some('/') => at(k + 1) != Some('/'),
                Some('<') => (at(k + 1), at(k + 2)) != (Some('-'), Some('>')),
                Some(c) => !is_blank(c),
            };
            (TokenKind::Word, (1..).find(|k| !continues(*k)).unwrap_or(1))
        }
    }
}

/// The length in characters of the string that begins here, including its quotes. A string that
/// opens with a typographic quote can close with either kind.
fn quoted_length(chars: &[(usize, char)]) -> Option<usize> {
    let closes = |c: char| c == '"' || chars[0].1 != '"' && matches!(c, '“' | '”');
    let mut k = 1;
    while k < chars.len() {
        match chars[k].1 {
            '\\' => k += 1,
            c if closes(c) => return Some(k + 1),
            _ => {}
        }
        k += 1;
    }
    None
}

/// Whether this `#` begins a message number, as in `n3->n1 append #4`. Anywhere else it begins a
/// comment.
fn begins_message_number(chars: &[(usize, char)], before: &[Token]) -> bool {
    let [.., arrow, to, message_type] = before else { return false };
    let ends = |c: Option<&(usize, char)>| c.is_none_or(|(_, c)| is_blank(*c) || *c == ':');
    let digit_count = digits(&chars[1..]);
    arrow.kind == TokenKind::Arrow
        && to.kind == TokenKind::Word
        && message_type.kind == TokenKind::Word
        && message_type.raw.starts_with(char::is_alphabetic)
        && digit_count > 0
        && ends(chars.get(1 + digit_count))
}

fn digits(chars: &[(usize, char)]) -> usize {
    chars.iter().take_while(|(_, c)| c.is_ascii_digit()).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::format;

    fn words(line: &str) -> Vec<String> {
        let lexed = lex(1, line).expect("lexes");
        let mut out: Vec<String> =
            lexed.tokens.iter().map(|t| format!("{}:{}", t.location.column, t.raw)).collect();
        out.extend(lexed.comment.map(|c| format!("#{c}")));
        out
    }

    #[test]
    fn tokens_with_their_columns() {
        assert_eq!(
            words("at 1.5s  cut n1->n2"),
            ["1:at", "4:1.5s", "10:cut", "14:n1", "16:->", "18:n2"]
        );
        assert_eq!(words("20ms..40ms"), ["1:20ms", "5:..", "7:40ms"]);
        assert_eq!(words("heal n1--n2"), ["1:heal", "6:n1", "8:--", "10:n2"]);
        assert_eq!(words("drift n2 -500ppm"), ["1:drift", "7:n2", "10:-500ppm"]);
        assert_eq!(words("a|b:c,d"), ["1:a", "2:|", "3:b", "4::", "5:c", "6:,", "7:d"]);
        assert_eq!(words(""), [""; 0]);
    }

    #[test]
    fn a_message_number_is_not_a_comment() {
        assert_eq!(
            words("n3->n1 append #4 # 5"),
            ["1:n3", "3:->", "5:n1", "8:append", "15:#4", "#5"]
        );
        assert_eq!(words("crash n1 #1 why"), ["1:crash", "7:n1", "#1 why"]);
        assert_eq!(words("latency n1->n2 5ms #1 slow").last().unwrap(), "#1 slow");
        assert_eq!(words("say \"a # b\" # c"), ["1:say", "5:\"a # b\"", "#c"]);
    }

    #[test]
    fn typographic_forms_count_as_plain_ones() {
        assert_eq!(words("say\u{a0}“a b”"), ["1:say", "5:“a b”"]);
        assert_eq!(words("\u{feff}cut n1→n2"), ["2:cut", "6:n1", "8:→", "9:n2"]);
        assert_eq!(words("cut n1—n2\r"), ["1:cut", "5:n1", "7:—", "8:n2"]);
        let content = |line| lex(1, line).expect("lexes").tokens[0].content();
        assert_eq!(content("“a b\""), "a b");
        assert_eq!(content("„a b“"), "a b");
        assert_eq!(content("\"he said “a” \\\"b\\\" \\\\ c\\d\""), "he said “a” \"b\" \\ c\\d");
        assert_eq!(content("\"a\u{a0}b\""), "a b");
    }

    #[test]
    fn a_string_needs_a_closing_quote() {
        for line in ["say \"", "say \"abc", "say \"a\\\"", "say “a", "say \"a”", "say „"] {
            let error = lex(7, line).err().expect(line);
            assert_eq!((error.line, error.column), (7, 5), "{line}");
            assert_eq!(error.length as usize, line.chars().count() - 4, "{line}");
        }
    }
}
