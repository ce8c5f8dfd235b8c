//! Text files: reads UTF-8 and UTF-16 up to a size limit, and rewrites a file in the encoding that
//! it had.

use happens_before_histories::archive_kind;
use std::fs::{File, OpenOptions};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

const BYTE_ORDER_MARK: char = '\u{feff}';

/// The largest file of one kind that is read. `docs/reference/limits.md` lists these.
#[derive(Clone, Copy)]
pub struct Limit {
    megabytes: usize,
    kind: &'static str,
}

impl Limit {
    pub const SCENARIO: Limit = Limit { megabytes: 8, kind: "a scenario" };
    pub const MARKDOWN: Limit = Limit { megabytes: 16, kind: "a Markdown page" };
    pub const HTML: Limit = Limit { megabytes: 64, kind: "an HTML page" };
    pub const BOOK: Limit = Limit { megabytes: 64, kind: "a book" };
    pub const MODULE: Limit = Limit { megabytes: 256, kind: "a module" };
    pub const RESUME: Limit = Limit { megabytes: 512, kind: "a resume file" };
    pub const ANY: Limit = Limit { megabytes: 1024, kind: "any file" };

    /// An error if this many bytes are too many.
    pub fn check(self, bytes: usize) -> io::Result<()> {
        let Limit { megabytes, kind } = self;
        if bytes > megabytes << 20 {
            return Err(io::Error::other(format!(
                "it is larger than {megabytes} MiB, the limit for {kind}"
            )));
        }
        Ok(())
    }

    /// Reads a stream to its end, or until it passes the limit.
    pub fn read(self, stream: impl Read) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        stream.take((self.megabytes << 20) as u64 + 1).read_to_end(&mut bytes)?;
        self.check(bytes.len()).map(|()| bytes)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Encoding {
    Utf8,
    Utf16Le,
    Utf16Be,
}

/// The decoded content of a file, and what is needed to write it back.
pub struct TextFile {
    /// The content without a byte order mark, with its line endings as they are in the file.
    pub content: String,
    pub path: PathBuf,
    encoding: Encoding,
    has_mark: bool,
}

/// Whether a path is `-`, which means standard input or output.
pub fn is_standard(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// Whether two paths lead to the same existing file.
pub fn is_same(one: &Path, other: &Path) -> bool {
    matches!((one.canonicalize(), other.canonicalize()), (Ok(one), Ok(other)) if one == other)
}

/// Warns if a flag that needs a file was given `-`, which elsewhere means a standard stream.
pub fn warn_if_standard(flag: &str, path: &Path) {
    if is_standard(path) {
        eprintln!("warning: {flag} cannot use standard output, so it writes a file named -");
    }
}

impl TextFile {
    /// Reads a file, or standard input for `-`.
    pub fn open(path: &Path, limit: Limit) -> io::Result<TextFile> {
        let bytes = if is_standard(path) {
            limit.read(io::stdin())?
        } else {
            let file = File::open(path)?;
            limit.check(file.metadata()?.len().try_into().unwrap_or(usize::MAX))?;
            limit.read(file)?
        };
        if let Some(archive) = archive_kind(&bytes) {
            return Err(io::Error::other(format!("it is {archive}; unpack it first")));
        }
        // Without a byte order mark, UTF-16 shows in the zero bytes of its first characters.
        let encoding = match bytes[..] {
            [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => {
                return Err(io::Error::other("it is UTF-32; save it as UTF-8 or UTF-16"));
            }
            [0xff, 0xfe, ..] | [1..=127, 0, 1..=127, 0, ..] => Encoding::Utf16Le,
            [0xfe, 0xff, ..] | [0, 1..=127, 0, 1..=127, ..] => Encoding::Utf16Be,
            _ => Encoding::Utf8,
        };
        let mut content = match encoding {
            Encoding::Utf8 => from_utf8(bytes)?,
            Encoding::Utf16Le => from_utf16(&bytes, u16::from_le_bytes)?,
            Encoding::Utf16Be => from_utf16(&bytes, u16::from_be_bytes)?,
        };
        let has_mark = content.starts_with(BYTE_ORDER_MARK);
        if has_mark {
            content.remove(0);
        }
        Ok(TextFile { content, path: path.to_path_buf(), encoding, has_mark })
    }

    /// The content for a parser: a carriage return that ends a line by itself becomes a line feed.
    pub fn text(&self) -> String {
        let ended = |line: &str| match line.strip_suffix('\r') {
            Some(rest) => format!("{rest}\n"),
            None => line.to_string(),
        };
        lines(&self.content).map(ended).collect()
    }

    /// The ending of the first line.
    pub fn line_ending(&self) -> &'static str {
        let first = lines(&self.content).next().unwrap_or_default();
        ["\r\n", "\r"].into_iter().find(|ending| first.ends_with(ending)).unwrap_or("\n")
    }

    /// Replaces the file, keeping its encoding, its permissions and any symbolic link to it. The
    /// new content is written beside it first, so a full disk leaves the old file intact.
    pub fn rewrite(&self, content: &str) -> io::Result<()> {
        let path = self.path.canonicalize()?;
        let (true, Some(folder)) = (path.is_file(), path.parent()) else {
            return Err(io::Error::other("it is not a regular file"));
        };
        // Renaming would replace even a read-only file, so ask for write access first.
        let permissions = OpenOptions::new().write(true).open(&path)?.metadata()?.permissions();
        let mark = self.has_mark.then_some(BYTE_ORDER_MARK);
        let text = String::from_iter(mark) + content;
        let bytes = match self.encoding {
            Encoding::Utf8 => text.into_bytes(),
            Encoding::Utf16Le => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Encoding::Utf16Be => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        };
        let mut new = tempfile::NamedTempFile::new_in(folder)?;
        new.write_all(&bytes)?;
        new.as_file().set_permissions(permissions)?;
        new.as_file().sync_all()?;
        new.persist(&path)?;
        Ok(())
    }
}

/// The lines of a text, each with its ending: LF, CRLF or CR.
pub fn lines(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let end = match text.bytes().position(|byte| matches!(byte, b'\r' | b'\n')) {
            Some(at) if text[at..].starts_with("\r\n") => at + 2,
            Some(at) => at + 1,
            None => text.len(),
        };
        let line;
        (line, text) = text.split_at(end);
        (end > 0).then_some(line)
    })
}

/// Finds the line of a byte offset.
pub struct LineIndex(Vec<usize>);

impl LineIndex {
    pub fn of(text: &str) -> LineIndex {
        LineIndex(text.match_indices('\n').map(|(at, _)| at).collect())
    }

    /// The line number, from 1.
    pub fn line(&self, offset: usize) -> u32 {
        self.0.partition_point(|&end| end < offset) as u32 + 1
    }
}

fn from_utf8(bytes: Vec<u8>) -> io::Result<String> {
    String::from_utf8(bytes).map_err(|error| {
        let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        invalid(&String::from_utf8_lossy(valid), "UTF-8")
    })
}

fn from_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> io::Result<String> {
    let (pairs, rest) = bytes.as_chunks();
    let mut text = String::with_capacity(pairs.len());
    for letter in char::decode_utf16(pairs.iter().copied().map(unit)) {
        text.push(letter.map_err(|_| invalid(&text, "UTF-16"))?);
    }
    if rest.is_empty() { Ok(text) } else { Err(invalid(&text, "UTF-16")) }
}

fn invalid(before: &str, encoding: &str) -> io::Error {
    let line = lines(before).filter(|line| line.ends_with(['\r', '\n'])).count() + 1;
    io::Error::other(format!("line {line} is not valid {encoding}; save the file as UTF-8"))
}
