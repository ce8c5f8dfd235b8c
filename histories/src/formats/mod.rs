//! Parses other projects' history formats into events. The `models` module gives the events their
//! meaning, and the consistency crate checks them.

mod columns;
mod edn;
mod etcd;
mod jepsen;
mod json;
mod maelstrom;
mod merge;
mod node_log;
mod porcupine;
mod processes;
mod reading;
mod skipped;
#[cfg(test)]
mod tests;
mod time;

pub use edn::whole_value;
pub use etcd::asked_consistency;
pub use merge::{Order, read_parts};
pub use reading::{Event, Fault, Kind, Origin, Place, Reading, Unit, Unreadable};

use crate::limits::{self, Meter};
use crate::text::{plain, without_colours};
use happens_before_consistency::linear;
use reading::Entry;

/// The file format of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum Format {
    /// The console output or jepsen.log of a Jepsen or Maelstrom test.
    Etcd,
    /// Porcupine's key-value log, with one map per line.
    PorcupineKv,
    /// Jepsen's history.edn.
    Edn,
    /// Jepsen's history.txt: process, type, function, value and error, separated by tabs.
    HistoryTxt,
    /// A Jepsen history or Porcupine's operations in JSON: an array, or one object per line.
    Json,
    /// Maelstrom messages: `{"src", "dest", "body"}` on each line, or the log of a Go node.
    Maelstrom,
}

impl Format {
    /// All formats.
    pub const ALL: [Format; 6] = [
        Format::Etcd,
        Format::PorcupineKv,
        Format::Edn,
        Format::HistoryTxt,
        Format::Json,
        Format::Maelstrom,
    ];

    /// The name of the format on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Format::Etcd => "etcd",
            Format::PorcupineKv => "porcupine-kv",
            Format::Edn => "edn",
            Format::HistoryTxt => "history-txt",
            Format::Json => "json",
            Format::Maelstrom => "maelstrom",
        }
    }

    /// Guesses the format of a text from its first lines. An empty text counts as an empty log, and
    /// anything unrecognised as EDN.
    pub fn guess(text: &str) -> Format {
        let text = text.trim_start();
        let start = plain(&text[..text.floor_char_boundary(GUESSED_BYTES)]);
        let lines = || start.lines().map(str::trim);
        let Some(first) = lines().find(|it| !it.is_empty() && !it.starts_with(';')) else {
            return if text.is_empty() { Format::Etcd } else { Format::Edn };
        };
        if !columns::looks_so(&without_colours(first)) && lines().any(etcd::has_operation) {
            // A client may have printed anything before Jepsen's first line.
            Format::Etcd
        } else if json::looks_so(text) {
            if maelstrom::looks_so(text) { Format::Maelstrom } else { Format::Json }
        } else if columns::looks_so(&without_colours(first)) {
            Format::HistoryTxt
        } else if edn::looks_so(first) {
            let is_kv = first.starts_with('{') && lines().take(GUESSED_LINES).any(is_porcupine);
            if is_kv { Format::PorcupineKv } else { Format::Edn }
        } else if lines().any(node_log::has_message) && !lines().any(etcd::is_jepsen) {
            Format::Maelstrom
        } else if lines().any(etcd::looks_so) {
            Format::Etcd
        } else {
            Format::Edn
        }
    }

    /// Parses a history in this format.
    ///
    /// # Errors
    /// Fails if a record is not valid in this format.
    pub fn read(self, text: &str) -> Result<Reading<linear::Value>, Unreadable> {
        self.parse(text, Meter::default()).map(Reading::into_core)
    }

    /// Parses one file. `meter` holds the memory already used by earlier files.
    fn parse(self, text: &str, meter: Meter) -> Result<Reading, Unreadable> {
        limits::check_input(text.len())?;
        let text = &*plain(text);
        skipped::check_encoding(text)?;
        let mut reading = Reading { meter, ..Reading::default() };
        match self {
            Format::Etcd => etcd::read(text, &mut reading),
            Format::Edn | Format::PorcupineKv => jepsen::read(edn::records(text), &mut reading),
            Format::HistoryTxt => columns::read(text, &mut reading),
            Format::Json if porcupine::looks_so(text) => porcupine::read(text, &mut reading),
            Format::Json => jepsen::read(json::records(text), &mut reading),
            Format::Maelstrom if json::looks_so(text) => {
                maelstrom::read(json::records(text), &mut reading)
            }
            Format::Maelstrom => node_log::read(text, &mut reading),
        }?;
        Ok(reading)
    }
}

/// How many bytes are examined to guess the format.
const GUESSED_BYTES: usize = 1 << 18;

/// How many lines are examined to distinguish Porcupine's maps from Jepsen's.
const GUESSED_LINES: usize = 100;

/// Whether a line looks like an entry of Porcupine's key-value log.
fn is_porcupine(line: &str) -> bool {
    line.contains(":key ")
        && !line.contains(":time ")
        && [":get", ":put", ":append"].iter().any(|it| line.contains(it))
}

/// A parsed record with its first line, or a parse error.
type Record = Result<(usize, crate::value::Value), Unreadable>;
