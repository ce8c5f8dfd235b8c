//! Text handling: file encodings and line endings on input, and escaping in messages on output.

use crate::formats::{self, Unreadable};
use crate::{causal, limits};
use std::borrow::Cow;

/// A line of a report is shortened to about this many bytes.
const LINE_MAX: usize = 2_000;

/// Decodes the bytes of a file: UTF-8 or UTF-16, with or without a byte order mark. Jepsen's files
/// and logs with vector clocks may also use a Windows code page.
///
/// # Errors
/// Fails if the file is too large, or is not text in one of these encodings.
pub fn decode(bytes: Vec<u8>) -> Result<String, Unreadable> {
    limits::check_input(bytes.len())?;
    let refuse = |reason: &str| Err(Unreadable::new(1, reason));
    if let Some(archive) = archive_kind(&bytes) {
        return refuse(&format!("this file is {archive}; unpack it first"));
    }
    let mut text = match bytes.as_slice() {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => {
            return refuse("this file is in UTF-32; save it as UTF-8");
        }
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => utf16(&bytes, u16::from_le_bytes)?,
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => utf16(&bytes, u16::from_be_bytes)?,
        _ => String::from_utf8(bytes).or_else(|error| {
            let text = in_code_page(error.as_bytes());
            if formats::is_from_jepsen(&text) || causal::has_clocks(&text) {
                return Ok(text);
            }
            let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
            let reason = "this is not text in UTF-8 or UTF-16; save the file as UTF-8";
            Err(Unreadable::new(last_line(valid), reason))
        })?,
    };
    if text.starts_with('\u{feff}') {
        text.remove(0);
    }
    Ok(text)
}

/// What kind of archive or compressed file begins with these bytes, as in "a tar archive".
pub fn archive_kind(bytes: &[u8]) -> Option<&'static str> {
    let has =
        |offset: usize, magic: &[u8]| bytes.get(offset..).is_some_and(|it| it.starts_with(magic));
    Some(match bytes {
        [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => "a ZIP archive",
        [0x1f, 0x8b, ..] => "compressed with gzip",
        [b'B', b'Z', b'h', b'1'..=b'9', ..] if has(4, b"1AY&SY") => "compressed with bzip2",
        _ if has(0, b"\xfd7zXZ\0") => "compressed with xz",
        _ if has(0, b"\x28\xb5\x2f\xfd") => "compressed with Zstandard",
        _ if has(0, b"7z\xbc\xaf\x27\x1c") => "a 7-Zip archive",
        _ if has(0, b"Rar!\x1a\x07") => "a RAR archive",
        _ if has(257, b"ustar\0") || has(257, b"ustar  \0") => "a tar archive",
        _ => return None,
    })
}

/// Decodes text in an unknown code page, as Java writes it on Windows. The syntax is ASCII in every
/// code page. Bytes that are not UTF-8 are read as Latin-1 instead of being replaced, so that
/// different values stay different.
fn in_code_page(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().copied().map(char::from));
    }
    text
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, Unreadable> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let mut text = String::with_capacity(pairs.len());
    let damaged = |text: &str| {
        Unreadable::new(last_line(text.as_bytes()), "this UTF-16 text is damaged or cut off")
    };
    for character in char::decode_utf16(pairs.iter().copied().map(unit)) {
        text.push(character.map_err(|_| damaged(&text))?);
    }
    if rest.is_empty() { Ok(text) } else { Err(damaged(&text)) }
}

/// The number of the line in which a text ends, whatever its line endings are.
fn last_line(text: &[u8]) -> usize {
    let ends_line = |&(at, &byte): &(usize, &u8)| {
        byte == b'\n' || byte == b'\r' && text.get(at + 1) != Some(&b'\n')
    };
    text.iter().enumerate().filter(ends_line).count() + 1
}

/// Normalises line endings to `\n` and removes byte order marks, including those in the middle of
/// concatenated files.
pub fn plain(text: &str) -> Cow<'_, str> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    if !text.contains('\r') && !text.contains('\u{feff}') {
        return Cow::Borrowed(text);
    }
    let mut plain = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let line = line.strip_prefix('\u{feff}').unwrap_or(line);
        let (line, end) = line.strip_suffix("\r\n").map_or((line, ""), |line| (line, "\n"));
        for (index, part) in line.split('\r').enumerate() {
            plain.extend([if index == 0 { "" } else { "\n" }, part]);
        }
        plain.push_str(end);
    }
    Cow::Owned(plain)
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
        text.strip_prefix(['m', 'K']).unwrap_or(text)
    });
    Cow::Owned([start].into_iter().chain(texts).collect())
}
