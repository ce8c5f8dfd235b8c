//! Reads the interaction traces of etcd's raft (`testdata/*.txt`). They have no vector clocks, so
//! the clocks are derived from who sent and received each message.
//!
//! A line such as `1->2 MsgVote Term:1 ...` is a send if it follows `Messages:`, and all sends in
//! that block are one step. Elsewhere it is a receive, in a step of its own. A message marked
//! `dropped: ` never arrived. With asynchronous storage writes, the storage threads count as hosts
//! too: they receive requests, and their replies follow `Responses:`.

use super::log::{Entry, Execution, event_bytes};
use crate::formats::Unreadable;
use crate::limits::Meter;
use std::collections::{BTreeMap, VecDeque};

/// The maximum number of nodes. Each step stores a clock with an entry for every node.
const NODES_MAX: usize = 100;

/// Commands that identify an interaction trace.
const COMMANDS: [&str; 4] = ["add-nodes", "campaign", "process-ready", "stabilize"];

type Clock = BTreeMap<String, u32>;

/// Whether a text is an interaction trace: commands with output, including raft commands or
/// messages.
pub fn looks_so(text: &str) -> bool {
    let is_command = |line: &str| COMMANDS.contains(&line.split(' ').next().unwrap_or_default());
    text.lines().any(|line| line.trim_end() == "----")
        && text.lines().any(|it| is_command(it.trim_end()) || message(it).is_some())
}

/// Parses a message line into its sender, its receiver and its full text.
fn message(line: &str) -> Option<(&str, &str, &str)> {
    let line = line.trim();
    let (link, what) = line.split_once(' ')?;
    let (from, to) = link.split_once("->")?;
    let is_name =
        |name: &str| !name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric());
    (is_name(from) && is_name(to) && what.starts_with("Msg")).then_some((from, to, line))
}

/// How to interpret the message lines that follow.
enum Mode {
    /// The messages are received.
    Receives,
    /// The messages are sent, by the storage thread `thread` if set. `step` is the step of the
    /// earlier messages in the same block.
    Sends { thread: Option<String>, step: Option<usize> },
}

/// The steps so far.
#[derive(Default)]
struct Trace {
    clocks: BTreeMap<String, Clock>,
    /// The clocks of the messages in flight, keyed by the text of the message.
    sent: BTreeMap<String, VecDeque<Clock>>,
    entries: Vec<Entry>,
    meter: Meter,
}

/// Reads the steps of a trace, in order.
///
/// # Errors
/// Fails if the trace has too many nodes or steps.
pub fn read(text: &str) -> Result<Execution, Unreadable> {
    let (mut trace, mut mode, mut thread) = (Trace::default(), Mode::Receives, None);
    // `in_responses` is set inside a `Responses:[...]` list, which a storage thread only sends
    // later. `sends` is set if the output of the current command lists sent messages.
    let (mut in_responses, mut sends) = (false, false);
    for (index, line) in text.lines().enumerate() {
        let trimmed = line.trim();
        if in_responses {
            in_responses = trimmed != "]";
            continue;
        }
        let Some((from, to, whole)) = message(line) else {
            match trimmed {
                "Messages:" => mode = Mode::Sends { thread: None, step: None },
                "Responses:" => mode = Mode::Sends { thread: thread.clone(), step: None },
                "----" if sends => mode = Mode::Sends { thread: None, step: None },
                "" | "----" | "Processing:" => mode = Mode::Receives,
                _ if trimmed.starts_with('>') => mode = Mode::Receives,
                _ => {}
            }
            sends = trimmed.starts_with("send-snapshot");
            continue;
        };
        in_responses = whole.ends_with('[');
        let (host, other) = match (&mut mode, to.ends_with("Thread")) {
            (Mode::Receives, true) => {
                let host = format!("{from}.{to}");
                thread = Some(host.clone());
                (host, from)
            }
            (Mode::Receives, false) => (to.to_string(), from),
            (Mode::Sends { thread, .. }, _) => {
                (thread.clone().unwrap_or_else(|| from.to_string()), to)
            }
        };
        match &mut mode {
            Mode::Receives => trace.receive(&host, other, whole, index + 1)?,
            Mode::Sends { step, .. } => trace.send(&host, other, whole, step, index + 1)?,
        }
    }
    let label = String::new();
    Ok(Execution {
        label,
        line: 1,
        entries: trace.entries,
        unmatched: 0,
        unmatched_first: None,
        skipped_clocks: Vec::new(),
    })
}

impl Trace {
    fn receive(
        &mut self,
        host: &str,
        from: &str,
        whole: &str,
        line: usize,
    ) -> Result<(), Unreadable> {
        let known = self.sent.get_mut(whole).and_then(VecDeque::pop_front);
        let text = format!("receives {} from {from}", kind(whole));
        self.step(host, known, text, line).map(|_| ())
    }

    /// Records a send. Messages that are sent together share one step.
    fn send(
        &mut self,
        host: &str,
        to: &str,
        whole: &str,
        step: &mut Option<usize>,
        line: usize,
    ) -> Result<(), Unreadable> {
        let what = kind(whole);
        let at = match *step {
            Some(at) => {
                self.entries[at].text += &format!(", {what} to {to}");
                at
            }
            None => self.step(host, None, format!("sends {what} to {to}"), line)?,
        };
        *step = Some(at);
        let clock = self.entries[at].clock.clone();
        self.sent.entry(whole.to_string()).or_default().push_back(clock);
        Ok(())
    }

    /// Adds a step on `host`, merging in the clock of the received message, if any. Returns its
    /// index.
    fn step(
        &mut self,
        host: &str,
        known: Option<Clock>,
        text: String,
        line: usize,
    ) -> Result<usize, Unreadable> {
        let clock = self.clocks.entry(host.to_string()).or_default();
        for (other, count) in known.into_iter().flatten() {
            let own = clock.entry(other).or_default();
            *own = (*own).max(count);
        }
        let own = clock.entry(host.to_string()).or_default();
        *own =
            own.checked_add(1).ok_or_else(|| Unreadable::new(line, "there are too many steps"))?;
        // The clock is stored twice: with the event, and with the message that it sends.
        self.meter.add(2 * (event_bytes(clock.len()) + text.len()), line)?;
        self.entries.push(Entry { line, host: host.to_string(), clock: clock.clone(), text });
        if self.clocks.len() > NODES_MAX {
            let reason = format!("the trace has more than {NODES_MAX} nodes");
            return Err(Unreadable::new(line, reason));
        }
        Ok(self.entries.len() - 1)
    }
}

/// The type of a message, such as `MsgVote`.
fn kind(whole: &str) -> &str {
    whole.split_whitespace().nth(1).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::super::{Options, causal};

    #[test]
    fn a_send_happens_before_its_receive() {
        let trace = "campaign 1\n----\nok\n\nstabilize\n----\n\
            > 1 handling Ready\n  Ready MustSync=true:\n  Messages:\n\
            \x20 1->2 MsgVote Term:1 Log:1/2\n  1->3 MsgVote Term:1 Log:1/2\n  INFO 1 waits\n\
            > 2 receiving messages\n  1->2 MsgVote Term:1 Log:1/2\n\
            > 2 handling Ready\n  Messages:\n  2->1 MsgVoteResp Term:1 Log:0/0\n\
            > 3 receiving messages\n  1->3 MsgVote Term:1 Log:1/2\n\n\
            deliver-msgs 1 drop=(3)\n----\n2->1 MsgVoteResp Term:1 Log:0/0\n\
            dropped: 3->1 MsgVoteResp Term:1 Log:0/0\n";
        let relation = Some(("3#1".to_string(), "1#2".to_string()));
        let report = causal(trace, &Options { relation, ..Options::default() }).unwrap();
        let hosts: Vec<_> = report.hosts.iter().map(|it| (it.name.as_str(), it.events)).collect();
        assert_eq!(hosts, [("1", 2), ("2", 2), ("3", 1)]);
        assert_eq!((report.edges, report.events, report.warnings_total), (3, 5, 0));
        let related = report.relation.unwrap();
        assert_eq!(related.relation, "concurrent");
        assert_eq!((related.b.line, related.b.text.as_str()), (23, "receives MsgVoteResp from 2"));
    }

    #[test]
    fn a_storage_thread_is_a_separate_host() {
        let trace = "add-nodes 1 voters=(1) index=2\n----\nok\n\nstabilize\n----\n\
            > 1 handling Ready\n  Messages:\n\
            \x20 1->AppendThread MsgStorageAppend Term:0 Log:0/0 Responses:[\n\
            \x20   1->1 MsgVoteResp Term:1 Log:0/0\n\
            \x20   AppendThread->1 MsgStorageAppendResp Term:0 Log:0/0\n  ]\n\
            \x20 1->2 MsgVote Term:1 Log:1/2\n\
            > 1 processing append thread\n  Processing:\n\
            \x20 1->AppendThread MsgStorageAppend Term:0 Log:0/0 Responses:[\n\
            \x20   1->1 MsgVoteResp Term:1 Log:0/0\n  ]\n  Responses:\n\
            \x20 1->1 MsgVoteResp Term:1 Log:0/0\n\
            > 1 receiving messages\n  1->1 MsgVoteResp Term:1 Log:0/0\n\
            > 2 receiving messages\n  1->2 MsgVote Term:1 Log:1/2\n";
        let relation = Some(("1#1".to_string(), "1.AppendThread#2".to_string()));
        let report = causal(trace, &Options { relation, ..Options::default() }).unwrap();
        let hosts: Vec<_> = report.hosts.iter().map(|it| (it.name.as_str(), it.events)).collect();
        assert_eq!(hosts, [("1", 2), ("1.AppendThread", 2), ("2", 1)]);
        assert_eq!((report.edges, report.relation.unwrap().relation), (3, "before"));
    }

    #[test]
    fn a_trace_without_messages_is_accepted() {
        let alone =
            "add-nodes 1 voters=(1) index=3\n----\nINFO newRaft 1\n\ncampaign 1\n----\nok\n";
        assert_eq!(causal(alone, &Options::default()).unwrap().events, 0);
    }
}
