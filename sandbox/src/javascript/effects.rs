//! Collects what a node prints, logs, writes and shows, and enforces the limits on those. This is done
//! outside the guest, where a program cannot interfere with it. An error is the sentence that ends the node.

use super::limits::{Limits, count, size};
use super::text;
use crate::step::Output;
use std::mem::take;

const QUOTED_CHARACTERS: usize = 200;

/// Standard output or standard error.
#[derive(Default)]
pub struct Stream {
    name: &'static str,
    lines_max: usize,
    bytes_max: usize,
    lines: Vec<String>,
    unfinished: String,
    bytes: usize,
}

impl Stream {
    fn new(name: &'static str, lines_max: usize, bytes_max: usize) -> Stream {
        Stream { name, lines_max, bytes_max, ..Stream::default() }
    }

    pub fn write(&mut self, mut text: &str) -> Result<(), String> {
        self.bytes += text.len();
        if self.bytes > self.bytes_max {
            return Err(self.exceeded(&size(self.bytes_max)));
        }
        while let Some((end, rest)) = text.split_once('\n') {
            if self.lines.len() >= self.lines_max {
                return Err(self.exceeded(&format!("{} lines", count(self.lines_max))));
            }
            self.lines.push(take(&mut self.unfinished) + end);
            text = rest;
        }
        self.unfinished.push_str(text);
        Ok(())
    }

    /// Returns the finished lines. An unfinished line counts towards the step that finishes it.
    fn take(&mut self) -> Vec<String> {
        if !self.lines.is_empty() {
            self.bytes = self.unfinished.len();
        }
        take(&mut self.lines)
    }

    fn exceeded(&self, amount: &str) -> String {
        format!("The node wrote more than {amount} to {} in one step.", self.name)
    }
}

#[derive(Default)]
pub struct Effects {
    pub stdout: Stream,
    pub stderr: Stream,
    limits: Limits,
    fields: Vec<(String, String)>,
    fields_changed: bool,
    writes: Vec<String>,
    disk_records: usize,
    disk_bytes: usize,
}

impl Effects {
    pub fn new(limits: Limits) -> Effects {
        let stdout =
            Stream::new("standard output", limits.lines_per_step, limits.line_bytes_per_step);
        let stderr = Stream::new("its log", limits.logs_per_step, limits.log_bytes_per_step);
        Effects { stdout, stderr, limits, ..Effects::default() }
    }

    /// Counts a record that is on the disk.
    pub fn count_record(&mut self, record: &str) -> Result<(), String> {
        let Limits { disk_records, disk_bytes, .. } = self.limits;
        self.disk_records += 1;
        self.disk_bytes += record.len();
        if self.disk_records > disk_records || self.disk_bytes > disk_bytes {
            return Err(format!(
                "The node's disk is full. It holds at most {} records and {}.",
                count(disk_records),
                size(disk_bytes)
            ));
        }
        Ok(())
    }

    pub fn append(&mut self, record: String) -> Result<(), String> {
        if self.writes.len() >= self.limits.writes_per_step {
            let limit = count(self.limits.writes_per_step);
            return Err(format!("The node appended more than {limit} records in one step."));
        }
        self.count_record(&record)?;
        self.writes.push(record);
        Ok(())
    }

    pub fn show(&mut self, name: String, value: String) -> Result<(), String> {
        let limit = self.limits.shown_fields;
        match self.fields.iter().position(|(shown, _)| *shown == name) {
            Some(index) if self.fields[index].1 == value => return Ok(()),
            Some(index) => self.fields[index].1 = value,
            None if self.fields.len() < limit => self.fields.push((name, value)),
            None => return Err(format!("The node shows more than {limit} fields.")),
        }
        self.fields_changed = true;
        Ok(())
    }

    /// Returns the effects of the step that has just ended.
    pub fn take(&mut self) -> Output {
        let unfinished = text::start(&self.stdout.unfinished, QUOTED_CHARACTERS);
        Output {
            lines: self.stdout.take(),
            logs: self.stderr.take(),
            writes: take(&mut self.writes),
            show: take(&mut self.fields_changed).then(|| self.fields.clone()),
            unfinished: Some(unfinished).filter(|it| !it.chars().all(text::is_space)),
            ..Output::default()
        }
    }
}
