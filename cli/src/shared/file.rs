//! Files: reads them up to a size limit, replaces them in one step, and rewrites a text in the encoding
//! that it had.

use encoding_rs::{Encoding, UTF_16BE, UTF_16LE};
use happens_before_histories::decode;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};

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

/// The decoded content of a file, and what is needed to write it back.
pub struct TextFile {
    /// The content without a byte order mark, in which each line ends in LF or CRLF.
    pub content: String,
    pub path: PathBuf,
    /// The encoding that the file's byte order mark names, if it has one.
    mark: Option<&'static Encoding>,
}

/// Whether a path is `-`, which means standard input or output.
pub fn is_standard(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// Whether two paths lead to the same existing file.
pub fn is_same(one: &Path, other: &Path) -> bool {
    matches!((one.canonicalize(), other.canonicalize()), (Ok(one), Ok(other)) if one == other)
}

/// Whether a path leads to a device, a pipe or an open descriptor, which has no content to replace.
pub fn is_stream(path: &Path) -> bool {
    path.metadata().is_ok_and(|it| !it.is_file())
        || ["/dev/stdout", "/dev/stderr", "/dev/fd", "/proc/self/fd"]
            .iter()
            .any(|it| path.starts_with(it))
}

/// Creates or replaces a file, keeping its permissions and any symbolic link to it. The new content is
/// written beside it first, so a failure leaves the old file intact. Creates its folder if necessary.
pub fn replace<T>(
    path: &Path,
    fill: impl FnOnce(&mut dyn Write) -> io::Result<T>,
) -> io::Result<T> {
    let write = |to: &mut dyn Write| {
        let mut out = BufWriter::new(to);
        fill(&mut out).and_then(|result| out.flush().map(|()| result))
    };
    if is_stream(path) {
        super::progress::end();
        // If standard output is a file, a second descriptor would have a position of its own.
        return match is_same(path, "/dev/stdout".as_ref()) {
            true => write(&mut io::stdout()),
            false => write(&mut File::options().append(true).open(path)?),
        };
    }
    // Renaming would replace even a read-only file, so ask for write access first.
    let permissions = match File::options().write(true).open(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        old => Some(old?.metadata()?.permissions()),
    };
    let mut path = std::path::absolute(path)?;
    while let Ok(target) = path.read_link() {
        path.pop();
        path.push(target);
    }
    let folder = path.parent().unwrap_or(&path);
    fs::create_dir_all(folder)?;
    let mut new = tempfile::Builder::new().make_in(folder, |path| File::create_new(path))?;
    if let Some(permissions) = &permissions {
        new.as_file().set_permissions(permissions.clone())?;
    }
    let result = write(new.as_file_mut())?;
    if permissions.is_some() {
        new.as_file().sync_all()?;
    }
    new.persist(&path)?;
    Ok(result)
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
        let mark = Encoding::for_bom(&bytes).map(|(encoding, _)| encoding);
        let content = decode(bytes).map_err(|wrong| io::Error::other(wrong.to_string()))?;
        Ok(TextFile { content, path: path.to_path_buf(), mark })
    }

    /// The ending of the first line.
    pub fn line_ending(&self) -> &'static str {
        let first = self.content.split_inclusive('\n').next().unwrap_or_default();
        if first.ends_with("\r\n") { "\r\n" } else { "\n" }
    }

    /// Replaces the file, keeping its encoding.
    pub fn rewrite(&self, content: &str) -> io::Result<()> {
        if is_standard(&self.path) || is_stream(&self.path) {
            return Err(io::Error::other("it is not a regular file"));
        }
        let text = String::from_iter(self.mark.map(|_| '\u{feff}')) + content;
        // `encoding_rs` has no encoder for UTF-16.
        let utf16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
        let bytes = match self.mark {
            Some(mark) if mark == UTF_16LE => utf16(u16::to_le_bytes),
            Some(mark) if mark == UTF_16BE => utf16(u16::to_be_bytes),
            _ => text.into_bytes(),
        };
        replace(&self.path, |out| out.write_all(&bytes))
    }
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
