//! The standard streams: lines that wait to be read, and bytes that are cut into lines.

use super::abi::{Failure, Memory, Outcome};
use super::limits::{LINES_PER_STEP, MIB};
use std::collections::VecDeque;

/// How much of an unfinished line is reported, for a diagnosis.
const QUOTED_BYTES: usize = 200;

#[derive(Default)]
pub struct Reader {
    lines: VecDeque<String>,
    /// How much of the first line has been read.
    position: usize,
}

impl Reader {
    pub fn push(&mut self, line: String) {
        self.lines.push_back(line + "\n");
    }

    /// What one read can return. It is never more than a line, so a program that polls before each
    /// line leaves none behind in its own buffer.
    pub fn available(&self) -> &[u8] {
        self.lines.front().map_or(&[], |line| &line.as_bytes()[self.position..])
    }

    pub fn read(&mut self, memory: &mut Memory, buffers: &[(u64, u64)]) -> Outcome<usize> {
        let length = memory.scatter(buffers, self.available())?;
        self.position += length;
        if self.available().is_empty() {
            self.lines.pop_front();
            self.position = 0;
        }
        Ok(length)
    }
}

pub struct Writer {
    name: &'static str,
    bytes_max: usize,
    lines: Vec<Vec<u8>>,
    unfinished: Vec<u8>,
    /// The size of `lines` and `unfinished`.
    bytes: usize,
}

impl Writer {
    pub fn new(name: &'static str, bytes_max: usize) -> Writer {
        Writer { name, bytes_max, lines: Vec::new(), unfinished: Vec::new(), bytes: 0 }
    }

    pub fn write(&mut self, mut bytes: &[u8]) -> Outcome {
        self.bytes += bytes.len();
        if self.bytes > self.bytes_max {
            return Err(self.too_much(self.bytes_max / MIB, "MiB"));
        }
        while let Some(end) = memchr::memchr(b'\n', bytes) {
            if self.lines.len() >= LINES_PER_STEP {
                return Err(self.too_much(LINES_PER_STEP, "lines"));
            }
            self.unfinished.extend_from_slice(&bytes[..end]);
            self.unfinished.pop_if(|byte| *byte == b'\r');
            self.lines.push(std::mem::take(&mut self.unfinished));
            bytes = &bytes[end + 1..];
        }
        self.unfinished.extend_from_slice(bytes);
        Ok(())
    }

    fn too_much(&self, count: usize, unit: &str) -> Failure {
        Failure::Stop(format!(
            "The program wrote more than {count} {unit} to {} in one step. Look for a loop that \
             prints without waiting.",
            self.name
        ))
    }

    /// Ends the unfinished line, if there is one.
    pub fn finish(&mut self) {
        if !self.unfinished.is_empty() {
            self.lines.push(std::mem::take(&mut self.unfinished));
        }
    }

    /// The finished lines. An unfinished line counts towards the step that finishes it.
    pub fn take(&mut self) -> Vec<Vec<u8>> {
        self.bytes = self.unfinished.len();
        std::mem::take(&mut self.lines)
    }

    /// The start of the unfinished line, unless it is blank.
    pub fn unfinished(&self) -> Option<String> {
        let start = &self.unfinished[..self.unfinished.len().min(QUOTED_BYTES)];
        (!start.trim_ascii().is_empty()).then(|| String::from_utf8_lossy(start).into_owned())
    }
}
