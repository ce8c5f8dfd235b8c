//! Reads the log of a node that uses Maelstrom's Go library. Among the node's other output, the
//! library logs each message as `Received {c1 n0 {"type":...}}` or `Sent {"src":...}`.

use super::{Reading, Unreadable, json, maelstrom, time};
use crate::value::Value;

/// A message as it is logged.
enum Logged<'a> {
    /// The whole message as JSON.
    Json(&'a str),
    /// A struct as Go prints it: the source, the destination, and the body plus the closing brace.
    Struct(&'a str, &'a str, &'a str),
}

/// Whether a line logs a message.
pub fn has_message(line: &str) -> bool {
    logged(line).is_some()
}

fn logged(line: &str) -> Option<Logged<'_>> {
    // Other output may precede it, if that did not end in a line break.
    let follows_verb =
        |at: &usize| ["Received ", "Sent "].iter().any(|it| line[..*at].ends_with(it));
    let start = line.match_indices('{').map(|(at, _)| at).find(follows_verb)?;
    let message = line[start..].trim_end();
    if message.starts_with("{\"") {
        let is_message = ["\"src\"", "\"dest\""].iter().any(|field| message.contains(field));
        return is_message.then_some(Logged::Json(message));
    }
    let mut words = message[1..].splitn(3, ' ');
    let (src, dest, body) = (words.next()?, words.next()?, words.next()?);
    body.starts_with('{').then_some(Logged::Struct(src, dest, body))
}

/// Reads a node's log, identifying events by line number.
pub fn read(text: &str, reading: &mut Reading) -> Result<(), Unreadable> {
    let messages = text.lines().enumerate().filter_map(|(index, line)| {
        let message = message(&logged(line)?, index + 1);
        Some(message.map(|message| (index + 1, message)))
    });
    reading.origin.is_log = true;
    maelstrom::read(messages, reading)?;
    let (mut lines, mut last) = (text.lines(), 0);
    for event in &mut reading.events {
        event.stamp = lines.nth(event.place.line - last - 1).and_then(time::in_head);
        last = event.place.line;
    }
    if reading.events.is_empty() && reading.origin.logged.is_empty() && !text.trim().is_empty() {
        return Err(Unreadable::new(1, "no line of this log is a message from or to a client"));
    }
    if reading.origin.logged.len() > 1 {
        let reason = "this file joins the logs of several nodes, so it is not in time order; \
             pass the logs as separate files";
        return Err(Unreadable::new(1, reason));
    }
    Ok(())
}

fn message(logged: &Logged, line: usize) -> Result<Value, Unreadable> {
    match *logged {
        Logged::Json(message) => json::parse(message, line),
        Logged::Struct(src, dest, body) => {
            let text = |text: &str| Value::Text(text.to_string());
            let body = json::parse(body.trim_suffix('}'), line)?;
            let fields = [("body", body), ("dest", text(dest)), ("src", text(src))];
            Ok(Value::Map(fields.map(|(name, value)| (text(name), value)).into()))
        }
    }
}
