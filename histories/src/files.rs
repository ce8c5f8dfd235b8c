//! Several files that together make one history or log, such as one file per process.

use crate::formats::Unreadable;
use crate::{limits, text};

/// The files of one history or log. Reports number lines through all files, in the order in which
/// they were added; [`Files::locate`] finds the file of such a line.
#[derive(Clone, Debug, Default)]
pub struct Files {
    files: Vec<File>,
    bytes: usize,
    lines: usize,
    test_log: Option<String>,
}

#[derive(Clone, Debug)]
struct File {
    name: String,
    text: String,
    lines_before: usize,
}

/// The text of one file, and the number of lines in the files before it.
#[derive(Clone, Copy)]
pub struct Part<'a> {
    pub text: &'a str,
    pub lines_before: usize,
}

impl Part<'_> {
    /// Treats a text as the only file.
    pub fn whole(text: &str) -> [Part<'_>; 1] {
        [Part { text, lines_before: 0 }]
    }

    /// Converts an error's line number from this file's numbering to the numbering across all
    /// files.
    pub fn renumber(&self, error: Unreadable) -> Unreadable {
        Unreadable { line: error.line + self.lines_before, ..error }
    }
}

impl Files {
    /// The maximum total size of the files, in bytes.
    pub const BYTES_MAX: usize = limits::INPUT_BYTES_MAX;

    /// Decodes a file and adds it.
    ///
    /// # Errors
    /// Fails if the file is not text, or the files are too large in total. The error's line number
    /// is relative to this file.
    pub fn add(&mut self, name: &str, bytes: Vec<u8>) -> Result<(), Unreadable> {
        self.bytes = self.bytes.saturating_add(bytes.len());
        limits::check_input(self.bytes)?;
        let mut text = text::decode(bytes)?;
        if text.contains('\r') {
            // Normalise line endings here, so that the readers do not need a second copy.
            text = text::plain(&text).into_owned();
        }
        let lines_before = self.lines;
        self.lines += text.matches('\n').count() + 1;
        self.files.push(File { name: name.to_string(), text, lines_before });
        Ok(())
    }

    /// Supplies the start of the same run's `jepsen.log`, which records what the test checked.
    pub fn set_test_log(&mut self, text: String) {
        self.test_log = Some(text);
    }

    /// The name of each file, with the number that reports give to its first line.
    pub fn first_lines(&self) -> impl ExactSizeIterator<Item = (&str, usize)> {
        self.files.iter().map(|file| (file.name.as_str(), file.lines_before + 1))
    }

    /// The file that holds a line of a report, and the number of that line within it.
    pub fn locate(&self, line: usize) -> (&str, usize) {
        let file = self.files.iter().rfind(|file| file.lines_before < line);
        file.map_or(("", line), |file| (&file.name, line - file.lines_before))
    }

    pub(crate) fn parts(&self) -> Vec<Part<'_>> {
        self.files.iter().map(|it| Part { text: &it.text, lines_before: it.lines_before }).collect()
    }

    /// Whether this is a single client's file from a report of etcd's robustness tests.
    pub(crate) fn is_one_client(&self) -> bool {
        let [file] = self.files.as_slice() else { return false };
        let mut names = file.name.rsplit(['/', '\\']);
        names.next() == Some("operations.json")
            && names.next().is_some_and(|folder| folder.starts_with("client-"))
    }

    pub(crate) fn test_log(&self) -> Option<&str> {
        self.test_log.as_deref()
    }
}
