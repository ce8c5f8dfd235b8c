//! Text handling: file encodings and line endings on input, and escaping in messages on output.

use crate::formats::Unreadable;
use std::borrow::Cow;

/// A line of a report is shortened to about this many bytes.
const LINE_MAX: usize = 2_000;

/// Decodes a file as UTF-8, or as UTF-16 if its byte order mark says so, and drops the mark. Every line
/// of the result ends in LF or CRLF.
///
/// # Errors
/// Fails if the bytes are not such a text. No character is ever replaced,
/// because that could make two different values equal.
pub fn decode(bytes: Vec<u8>) -> Result<String, Unreadable> {
    let (text, encoding, has_errors) = encoding_rs::UTF_8.decode(&bytes);
    let refuse = |at: usize, reason: &str| {
        Err(Unreadable::new(text[..at].matches('\n').count() + 1, reason))
    };
    if has_errors {
        let at = text.find(char::REPLACEMENT_CHARACTER).unwrap_or(0);
        let cure = "save the file as UTF-8, or unpack it if it is compressed";
        return refuse(at, &format!("this is not valid {}; {cure}", encoding.name()));
    }
    // Such a file is valid UTF-8, but a reader that skips unknown lines would miss its records.
    if let Some(at) = text.find('\0') {
        let reason = "the file has NUL characters, like UTF-16 without a byte order mark; save \
                      it as UTF-8 without them, or unpack it if it is an archive";
        return refuse(at, reason);
    }
    Ok(end_lines(&text))
}

/// Turns each carriage return that stands alone into LF. A record or a test may follow one, as after
/// a progress bar, and would otherwise go unseen.
fn end_lines(text: &str) -> String {
    let mut pieces = text.split('\r');
    let mut out = String::with_capacity(text.len());
    out.extend(pieces.next());
    for piece in pieces {
        out.extend([if piece.starts_with('\n') { "\r" } else { "\n" }, piece]);
    }
    out
}

/// Makes every line end in LF, and removes the byte order marks that are left where files were
/// concatenated.
pub fn plain(text: &str) -> Cow<'_, str> {
    if !text.contains('\r') && !text.contains('\u{feff}') {
        return Cow::Borrowed(text);
    }
    let text = end_lines(text).replace('\r', "").replace("\n\u{feff}", "\n");
    Cow::Owned(text.trim_prefix('\u{feff}').into())
}

/// The text as one line that is safe to print: control characters are escaped, and the middle of
/// a very long text is left out.
pub fn one_line(text: &str) -> String {
    if text.len() > LINE_MAX {
        let head = &text[..text.floor_char_boundary(LINE_MAX / 2)];
        let tail = &text[text.ceil_char_boundary(text.len() - LINE_MAX / 2)..];
        return format!("{} … {}", one_line(head), one_line(tail));
    }
    let mut line = String::with_capacity(text.len());
    for character in text.chars() {
        // Unicode line separators and bidirectional control characters.
        let is_layout = matches!(character, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        match character.is_control() || is_layout {
            true => line.extend(character.escape_default()),
            false => line.push(character),
        }
    }
    line
}

/// Removes terminal colour codes from a line.
pub fn without_colours(line: &str) -> Cow<'_, str> {
    let Some((start, rest)) = line.split_once("\x1b[") else { return Cow::Borrowed(line) };
    let texts = rest.split("\x1b[").map(|piece| {
        let text = piece.trim_start_matches(|it: char| it.is_ascii_digit() || it == ';');
        text.trim_prefix(['m', 'K'])
    });
    Cow::Owned([start].into_iter().chain(texts).collect())
}
