//! One running node: passes on what it prints, and diagnoses it when it exits, hangs or floods.

use super::flags::Flags;
use super::group::Group;
use super::pipes::{Input, LINE_MAX, Output};
use crate::shared::output::note;
use happens_before::diagram::duration_text;
use happens_before_maelstrom::Live;
use happens_before_test::shell_word;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;
use std::process::{Child, Command, ExitStatus};
use std::time::Instant;

/// The most input that may wait for a node, in bytes.
const BACKLOG_MAX: u64 = 32_000_000;
/// The largest log of one process, in bytes.
const LOG_MAX: u64 = 1_000_000_000;
/// A recording keeps this many bytes of a log event, so longer batches are split.
const LOG_EVENT_BYTES: usize = 2_000;
/// After a process exits, its last output gets this long to arrive.
const LAST_OUTPUT_US: u64 = 1_000_000;
/// A line must be finished within this time, which is less than the clients' usual timeout.
const UNFINISHED_LINE_US: u64 = 3_000_000;

/// Flooding is measured with a leaky bucket. Output fills it by its bytes and a cost for each line.
/// Each input and each microsecond drain it.
mod flood {
    pub const CAPACITY: u64 = 64_000_000;
    pub const MESSAGE: u64 = 1_000;
    pub const LOG_LINE: u64 = 100;
    pub const DRAIN_PER_INPUT: u64 = 256_000;
    pub const DRAIN_PER_US: u64 = 2;
}

pub struct Process {
    node: u16,
    child: Child,
    /// None once the process has exited.
    group: Option<Group>,
    input: Input,
    stdout: Output,
    stderr: Output,
    /// The name to print its log lines under, with `--log-stderr`.
    echo_as: Option<String>,
    is_paused: bool,
    /// Whether it has read or printed anything.
    is_loaded: bool,
    /// How it exited, and how long ago.
    exit: Option<(ExitStatus, u64)>,
    /// How long it has run without finishing its setup.
    starting_us: u64,
    /// How long it has run without reading the input that waits for it.
    pub unread_us: u64,
    /// How long it has run since it began a line that it has not finished.
    unfinished_us: u64,
    /// The levels of the buckets for standard output and standard error.
    levels: [u64; 2],
    log_bytes: u64,
}

impl Process {
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Starts the program in `folder`, or else in the current one.
    pub fn start(
        node: u16,
        name: &str,
        flags: &Flags,
        log: &Path,
        folder: Option<&Path>,
    ) -> io::Result<Process> {
        let log = File::options().create(true).append(true).open(log)?;
        let (input, stdin) = Input::new()?;
        let ((stdout, stdout_end), (stderr, stderr_end)) = (io::pipe()?, io::pipe()?);
        let (stdout, stderr) = (Output::read(stdout, None)?, Output::read(stderr, Some(log))?);
        // A file in the current folder comes before a program of that name on the PATH.
        let local = Path::new(".").join(flags.bin());
        let from_folder = |word: &Path| match std::path::absolute(word) {
            Ok(path) if folder.is_some() && path.exists() => path,
            _ => word.to_path_buf(),
        };
        let program = if local.is_file() { from_folder(&local) } else { flags.bin().into() };
        let mut command = Command::new(program);
        command.args(flags.arguments().map(|word| from_folder(word.as_ref())));
        if let Some(folder) = folder {
            std::fs::create_dir_all(folder)?;
            command.current_dir(folder);
        }
        command.stdin(stdin).stdout(stdout_end).stderr(stderr_end);
        let (child, group) = Group::spawn(&mut command)?;
        Ok(Process {
            node,
            child,
            group: Some(group),
            input,
            stdout,
            stderr,
            echo_as: flags.log_stderr.then(|| name.to_string()),
            is_paused: false,
            is_loaded: false,
            exit: None,
            starting_us: 0,
            unread_us: 0,
            unfinished_us: 0,
            levels: [0; 2],
            log_bytes: 0,
        })
    }

    pub fn send(&mut self, line: String) {
        self.drain(flood::DRAIN_PER_INPUT);
        self.input.send(line);
    }

    pub fn set_paused(&mut self, is_paused: bool) {
        self.is_paused = is_paused;
        self.group.iter().for_each(|group| group.set_paused(is_paused));
    }

    /// Whether it should be answering its setup messages now.
    pub fn is_starting(&self, live: &Live) -> bool {
        !self.is_paused && live.awaited(self.node).is_some()
    }

    pub fn has_exited(&self) -> bool {
        self.exit.is_some()
    }

    /// Passes on one batch from each pipe. Returns when the older one was read, if there was one.
    pub fn relay(&mut self, live: &mut Live, now_us: u64) -> io::Result<Option<Instant>> {
        let (log, printed) = (self.stderr.next()?, self.stdout.next()?);
        let logged = log.as_ref().map(|batch| self.relay_log(&batch.bytes, live, now_us));
        let relayed = printed.as_ref().map(|batch| self.relay_lines(&batch.bytes, live, now_us));
        if let Some(Err(what)) = [relayed, logged].into_iter().flatten().find(Result::is_err) {
            live.failed(self.node, &what, now_us);
        }
        Ok(log.iter().chain(&printed).map(|batch| batch.read_at).min())
    }

    fn relay_lines(&mut self, bytes: &[u8], live: &mut Live, now_us: u64) -> Result<(), String> {
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            (self.is_loaded, self.unfinished_us) = (true, 0);
            let start = || String::from_utf8_lossy(&line[..line.len().min(80)]);
            if line.len() > LINE_MAX {
                let (size, start) = (LINE_MAX / 1_000_000, start());
                return Err(format!(
                    "printed a line of more than {size} MB that begins “{}” (does each message end \
                     with a line feed?)",
                    start.trim_end()
                ));
            }
            let text = str::from_utf8(line).map_err(|_| {
                format!("printed a line that is not valid UTF-8: “{}”", start().trim_end())
            })?;
            self.levels[0] += flood::MESSAGE + line.len() as u64;
            if self.levels[0] > flood::CAPACITY {
                return Err(flooded("standard output"));
            }
            if !text.trim().is_empty() {
                live.printed(self.node, text.trim_end(), now_us);
            }
        }
        Ok(())
    }

    fn relay_log(&mut self, bytes: &[u8], live: &mut Live, now_us: u64) -> Result<(), String> {
        let (text, mut event) = (String::from_utf8_lossy(bytes), String::new());
        self.log_bytes += bytes.len() as u64;
        self.levels[1] += bytes.len() as u64;
        for line in text.lines() {
            self.levels[1] += flood::LOG_LINE;
            let is_report = line.contains(happens_before_maelstrom::lab::REPORT_MARKER);
            let kept = if is_report { line.len() } else { 2 * LOG_EVENT_BYTES };
            let line = &line[..line.floor_char_boundary(kept)];
            if let Some(name) = &self.echo_as {
                note(&format!("{name}: {line}"));
            }
            if !event.is_empty() && event.len() + line.len() > LOG_EVENT_BYTES {
                live.logged(self.node, std::mem::take(&mut event).trim_end(), now_us);
            }
            event.extend([line, "\n"]);
        }
        if !event.trim_end().is_empty() {
            live.logged(self.node, event.trim_end(), now_us);
        }
        if self.log_bytes > LOG_MAX {
            return Err(format!("wrote more than {} MB to its log", LOG_MAX / 1_000_000));
        }
        if self.levels[1] > flood::CAPACITY { Err(flooded("standard error")) } else { Ok(()) }
    }

    /// Checks a process that has had `passed_us` to run since the last check. An error describes
    /// what it did wrong, as a phrase to print after the node's name.
    pub fn check(&mut self, live: &Live, passed_us: u64, timeout_us: u64) -> Result<(), String> {
        if let Some((status, since_us)) = &mut self.exit {
            *since_us += passed_us;
            let is_drained = self.stdout.is_closed && self.stderr.is_closed;
            let must_wait = !is_drained && *since_us < LAST_OUTPUT_US;
            return if must_wait { Ok(()) } else { Err(exited(*status)) };
        }
        if let Ok(Some(status)) = self.child.try_wait() {
            // Its children would keep the pipes open.
            (self.exit, self.group) = (Some((status, 0)), None);
            return Ok(());
        }
        if self.is_paused {
            return Ok(());
        }
        self.drain(passed_us * flood::DRAIN_PER_US);
        let has_read = self.input.poll();
        self.is_loaded |= has_read && cfg!(unix);
        let is_reading = has_read || self.input.backlog() == 0;
        self.unread_us = if is_reading { 0 } else { self.unread_us + passed_us };
        self.starting_us += passed_us;
        let unfinished = self.stdout.unfinished_line();
        self.unfinished_us = if unfinished.is_some() { self.unfinished_us + passed_us } else { 0 };
        let awaited = live.awaited(self.node);
        let is_overdue = awaited.is_some() && self.starting_us >= timeout_us;
        if let Some(text) =
            unfinished.filter(|_| is_overdue || self.unfinished_us >= UNFINISHED_LINE_US)
        {
            return Err(format!(
                "printed “{text}” without a line feed (end each message with a newline, and then \
                 flush standard output)"
            ));
        }
        let time = || duration_text(timeout_us);
        match awaited {
            Some(kind) if is_overdue => {
                let hint = match self.is_loaded || cfg!(windows) {
                    true => "print the reply on standard output, and flush it after each line",
                    false => "it has not read its input; --node-timeout gives it longer to start",
                };
                Err(format!("did not answer {kind} with {kind}_ok within {} ({hint})", time()))
            }
            _ if self.unread_us >= timeout_us => {
                Err(format!("seems to hang: it has not read its waiting input for {}", time()))
            }
            _ if self.input.backlog() > BACKLOG_MAX => {
                Err(format!("fell more than {} MB behind with its input", BACKLOG_MAX / 1_000_000))
            }
            _ => Ok(()),
        }
    }

    pub fn kill(&mut self) {
        self.group = None;
        // The process may have left its group.
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }

    /// After a kill, waits for the rest of its log to reach the file.
    pub fn finish_log(&self, deadline: Instant) {
        self.stderr.finish(deadline);
    }

    fn drain(&mut self, amount: u64) {
        self.levels = self.levels.map(|level| level.saturating_sub(amount));
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Why a program could not be started, and how to fix that.
pub fn why_not_started(bin: &Path, error: &io::Error) -> String {
    let mut start = Vec::new();
    let _ = File::open(bin).and_then(|file| file.take(256).read_to_end(&mut start));
    let first_line = start.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let is_text = !start.is_empty() && !start.contains(&0);
    let name = bin.to_string_lossy();
    let with_interpreter =
        format!("name its interpreter, as in --bin python3 {}", shell_word(&name));
    match error.kind() {
        _ if bin.is_dir() => "it is a folder".to_string(),
        _ if is_text && cfg!(windows) => format!("it is a script, so {with_interpreter}"),
        _ if is_text && !first_line.starts_with(b"#!") => format!(
            "it is a script that does not begin with #!. Make its first line one such as \
             #!/usr/bin/env python3 and run chmod +x on it, or {with_interpreter}"
        ),
        ErrorKind::NotFound if first_line.ends_with(b"\r") => {
            "its #! line ends with a carriage return; save it with Unix line endings".to_string()
        }
        ErrorKind::NotFound if bin.is_file() => {
            "the interpreter that its first line names does not exist".to_string()
        }
        ErrorKind::NotFound if name.contains(' ') => format!(
            "there is no such file. If these are a program and its arguments, leave out the quotes: \
             --bin {}",
            Vec::from_iter(name.split_whitespace().map(shell_word)).join(" ")
        ),
        ErrorKind::NotFound => "there is no such file".to_string(),
        ErrorKind::PermissionDenied if bin.extension().is_some_and(|it| it == "js") => {
            "it is not executable (try chmod +x, or remove its #! line to run it in virtual time)"
                .to_string()
        }
        ErrorKind::PermissionDenied => "it is not executable (try chmod +x)".to_string(),
        _ => error.to_string(),
    }
}

fn flooded(stream: &str) -> String {
    format!("flooded {stream} with far more than its input explains (is it printing in a loop?)")
}

fn exited(status: ExitStatus) -> String {
    match status.code() {
        Some(0) => "exited with status 0 before the test was over (keep reading standard input \
                    until it ends)"
            .to_string(),
        Some(code) => format!("exited with status {code} before the test was over"),
        None => format!("was ended by {}", status.to_string().replace(':', "")),
    }
}
