//! Reads the messages of a Maelstrom network, each a JSON object `{"src", "dest", "body"}`. The
//! history consists of the clients' requests and the replies to them. Messages between nodes are
//! skipped. A request is ordered by when it was sent, and a reply by when it was received.

mod bodies;

use super::{Entry, Event, Kind, Place, Reading, Record, Unreadable, json};
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The services that Maelstrom offers to nodes.
const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/// Whether the first JSON record is a Maelstrom message.
pub fn looks_so(text: &str) -> bool {
    json::first_has(text, &["src", "dest", "body"])
}

/// A message that may be from or to a client.
struct Message {
    /// The index among all messages in the file.
    index: usize,
    src: String,
    dest: String,
    time: Option<i64>,
    body: Value,
}

/// Distinguishes clients from servers.
#[derive(Default)]
struct Roles {
    /// The nodes listed in `init` messages.
    nodes: BTreeSet<String>,
    /// The recipients of messages that are not replies.
    asked: BTreeSet<String>,
}

impl Roles {
    fn is_server(&self, name: &str) -> bool {
        is_numbered(name, 'n') || SERVICES.contains(&name) || self.nodes.contains(name)
    }

    /// A client either has a name such as `c1` or only ever receives replies.
    fn is_client(&self, name: &str) -> bool {
        !self.is_server(name) && (is_numbered(name, 'c') || !self.asked.contains(name))
    }
}

fn is_numbered(name: &str, letter: char) -> bool {
    name.strip_prefix(letter).is_some_and(|number| number.parse::<u64>().is_ok())
}

/// Reads messages and adds the clients' operations to `reading`.
pub fn read(
    records: impl Iterator<Item = Record>,
    reading: &mut Reading,
) -> Result<(), Unreadable> {
    let (mut lines, mut messages, mut roles) = (Vec::new(), Vec::new(), Roles::default());
    for record in records {
        let (line, record) = record?;
        let message = message(record, lines.len()).map_err(|why| Unreadable::new(line, why))?;
        lines.push(line);
        if message.body.get("type").and_then(Value::word) == Some("init") {
            let nodes = message.body.get("node_ids").and_then(Value::list).unwrap_or_default();
            roles.nodes.extend(nodes.iter().map(Value::name));
        }
        if !roles.is_server(&message.src) || !roles.is_server(&message.dest) {
            reading.meter.event([&message.body], line)?;
            if !message.is_reply() {
                roles.asked.insert(message.dest.clone());
            }
            messages.push(message);
        }
    }
    let (place, mut clients) = (Place::of_records(&lines), Clients::default());
    let mut contacted = BTreeSet::new();
    for message in &messages {
        let place = place(message.index);
        let event = if roles.is_client(&message.dest) {
            clients.reply(message, place)
        } else if roles.is_client(&message.src) {
            contacted.insert(&message.dest);
            clients.request(message, place)
        } else {
            continue;
        };
        if let Some(event) = event.map_err(|why| Unreadable::new(place.line, why))? {
            let time = message.time.and_then(|time| time.try_into().ok());
            reading.push(Entry::Event(Event { time, stamp: message.time, ..event }));
        }
    }
    reading.origin.is_maelstrom = true;
    if reading.origin.is_log {
        reading.origin.logged = contacted.into_iter().cloned().collect();
        reading.origin.cluster = roles.nodes;
    } else if let (true, Some(&line)) = (reading.events.is_empty(), lines.first()) {
        let reason =
            "none of these messages is a client request, so there are no operations to check";
        return Err(Unreadable::new(line, reason));
    }
    Ok(())
}

fn message(record: Value, index: usize) -> Result<Message, &'static str> {
    let word = |key: &str| record.get(key).and_then(Value::word).map(str::to_string);
    let (Some(src), Some(dest)) = (word("src"), word("dest")) else {
        return Err("this is not a message: it needs \"src\" and \"dest\"");
    };
    let time = record.get("time").and_then(Value::int);
    let body = record.get("body").filter(|body| body.entries().is_some());
    let body = body.ok_or("this message needs a \"body\" that is an object")?.clone();
    Ok(Message { index, src, dest, time, body })
}

impl Message {
    fn kind(&self) -> Result<&str, &'static str> {
        let kind = self.body.get("type").and_then(Value::word);
        kind.ok_or("this message has no \"type\" in its body")
    }

    fn id(&self, field: &str) -> Option<&Value> {
        self.body.get(field).filter(|id| **id != Value::Nil)
    }

    fn is_reply(&self) -> bool {
        self.id("in_reply_to").is_some_and(|id| *id != Value::Int(0))
            || self.kind().is_ok_and(|kind| kind == "error" || kind.ends_with("_ok"))
    }
}

/// A client's request.
struct Request<'a> {
    message: &'a Message,
    line: usize,
    process: u64,
    reply: Option<&'a Value>,
    /// Whether it was sent again after its reply.
    is_repeated: bool,
}

/// Matches replies to the clients' requests.
#[derive(Default)]
struct Clients<'a> {
    /// The requests, keyed by client and message id.
    requests: BTreeMap<(&'a str, &'a Value), Request<'a>>,
    /// The process number of each client that is free to send another request.
    idle: BTreeMap<&'a str, u64>,
    processes: u64,
}

/// Whether a message type belongs to the setup at the start of a test.
fn is_setup(kind: &str) -> bool {
    matches!(kind, "init" | "topology" | "init_ok" | "topology_ok")
}

impl<'a> Clients<'a> {
    /// Converts a request to an invocation. A client that sends a request while another is pending
    /// continues as a new process, as in Jepsen.
    fn request(&mut self, message: &'a Message, place: Place) -> Result<Option<Event>, String> {
        let (client, kind, line) = (message.src.as_str(), message.kind()?, place.line);
        let mut request = Request { message, line, process: 0, reply: None, is_repeated: false };
        if is_setup(kind) {
            self.requests.extend(message.id("msg_id").map(|id| ((client, id), request)));
            return Ok(None);
        }
        let id = message.id("msg_id").ok_or_else(|| format!("this {kind} has no \"msg_id\""))?;
        if let Some(earlier) = self.requests.get_mut(&(client, id)) {
            if earlier.message.body == message.body {
                earlier.is_repeated |= earlier.reply.is_some();
                return Ok(None);
            }
            if earlier.reply.is_none() && !is_setup(earlier.message.kind()?) {
                let line = earlier.line;
                return Err(format!(
                    "{client} reuses msg_id {id} while its request on line {line} is still \
                     waiting for a reply"
                ));
            }
        }
        request.process = self.idle.remove(client).unwrap_or_else(|| {
            self.processes += 1;
            self.processes - 1
        });
        let value = bodies::argument(kind, &message.body)?;
        let event = Event::new(place, request.process, Kind::Invoke, kind, value);
        self.requests.insert((client, id), request);
        Ok(Some(Event { name: Some(client.to_string()), ..event }))
    }

    /// Converts a reply to a completion. Only the first reply to each request counts.
    fn reply(&mut self, message: &'a Message, place: Place) -> Result<Option<Event>, String> {
        let (client, kind, body) = (message.dest.as_str(), message.kind()?, &message.body);
        let id = message.id("in_reply_to");
        let Some(request) = id.and_then(|id| self.requests.get_mut(&(client, id))) else {
            return match id {
                _ if is_setup(kind) => Ok(None),
                Some(id) => {
                    Err(format!("this {kind} answers msg_id {id}, which {client} never sent"))
                }
                None => Err(format!("this {kind} to the client {client} has no \"in_reply_to\"")),
            };
        };
        let (function, line) = (request.message.kind()?, request.line);
        if is_setup(function) {
            return Ok(None);
        }
        if let Some(first) = request.reply {
            if request.is_repeated && !bodies::same_content(first, body) {
                return Err(format!(
                    "the {function} on line {line} was sent twice with the same msg_id and got \
                     two different replies; give each request its own msg_id"
                ));
            }
            return Ok(None);
        }
        request.reply = Some(body);
        let argument = bodies::argument(function, &request.message.body)?;
        let (kind, value) = match kind {
            "error" if bodies::is_definite(body) => (Kind::Fail, argument),
            "error" => (Kind::Info, argument),
            _ if kind.strip_suffix("_ok") == Some(function) => {
                (Kind::Ok, bodies::result(function, argument, body)?)
            }
            _ => {
                return Err(format!(
                    "the reply to the {function} on line {line} must be {function}_ok or error, \
                     but is {kind}"
                ));
            }
        };
        if kind != Kind::Info {
            self.idle.insert(client, request.process);
        }
        let event = Event::new(place, request.process, kind, function, value);
        Ok(Some(Event { name: Some(client.to_string()), ..event }))
    }
}
