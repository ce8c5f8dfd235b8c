//! Says what a stream's bytes mean, for the arrows of reports and recordings: `POST /pay` or `503`.
//! It only reads them, so a mistake here can spoil a label but not a run.

mod http1;
mod http2;
mod protobuf;

use serde_json::Value;
use std::fmt::Write;

/// A longer body is given by its length.
const QUOTED_MAX: usize = 400;

/// These headers say how a message travels, not what it means.
const ROUTINE_HEADERS: [&str; 14] = [
    "accept",
    "accept-encoding",
    "connection",
    "content-length",
    "content-type",
    "date",
    "grpc-accept-encoding",
    "grpc-encoding",
    "grpc-timeout",
    "host",
    "te",
    "transfer-encoding",
    "user-agent",
    "vary",
];

/// What one node has written to a stream after one input.
#[derive(Clone, Debug)]
pub struct Label {
    content: Content,
    /// Which half it is, if the bytes travel in two.
    part: Option<u8>,
}

#[derive(Clone, Debug)]
enum Content {
    Http(Summary),
    Other(Vec<u8>),
}

/// One or more requests or responses.
#[derive(Clone, Debug, Default)]
struct Summary {
    titles: Vec<String>,
    fields: Vec<(String, Value)>,
}

impl Summary {
    fn add_header(&mut self, name: &str, value: &[u8]) {
        let name = name.to_ascii_lowercase();
        if !ROUTINE_HEADERS.contains(&name.as_str()) && !name.starts_with(':') {
            self.fields.push((name, plain(value).into()));
        }
    }

    fn add_body(&mut self, body: &[u8]) {
        let value = match body.len() {
            0 => return,
            1..=QUOTED_MAX => serde_json::from_slice(body).unwrap_or_else(|_| plain(body).into()),
            length => format!("{length} bytes").into(),
        };
        self.fields.push(("body".into(), value));
    }
}

impl Label {
    pub fn part(self, part: u8) -> Label {
        Label { part: Some(part), ..self }
    }

    /// The last HTTP request or gRPC call that it begins, such as `POST /pay`.
    pub fn request(&self) -> Option<String> {
        self.titles().iter().rfind(|it| it.contains('/') && !it.starts_with("HTTP/")).cloned()
    }

    pub fn cancels_call(&self) -> bool {
        self.part != Some(1) && self.titles().iter().any(|it| it == http2::CANCEL)
    }

    fn titles(&self) -> &[String] {
        if let Content::Http(summary) = &self.content { &summary.titles } else { &[] }
    }

    /// HTTP becomes JSON with a `type`, which is how the harness finds an arrow's name and its fields.
    pub fn text(&self, describe_bytes: fn(&[u8]) -> String) -> String {
        let Summary { titles, fields } = match &self.content {
            Content::Other(bytes) if self.part == Some(1) => {
                return format!("The first part of {}", describe_bytes(bytes));
            }
            Content::Other(bytes) => return describe_bytes(bytes),
            Content::Http(summary) => summary,
        };
        let suffix = if self.part == Some(1) { " (first part)" } else { "" };
        let mut text = format!("{{\"type\":{}", Value::from(titles.join(", ") + suffix));
        for (name, value) in fields {
            // The harness's reader knows only the names that Rust allows.
            _ = write!(text, ",{}:{value}", Value::from(name.replace('-', "_")));
        }
        text + "}"
    }
}

/// Follows one direction of a stream.
#[derive(Default)]
pub struct Labeller(Protocol);

#[derive(Default)]
enum Protocol {
    #[default]
    Unknown,
    Http1,
    Http2(Box<http2::Reader>),
    Other,
}

impl Labeller {
    /// The label of the next bytes.
    pub fn label(&mut self, bytes: &[u8]) -> Label {
        if let Protocol::Unknown = self.0 {
            self.0 = match http2::Reader::if_it_begins(bytes) {
                Some(reader) => Protocol::Http2(Box::new(reader)),
                None if http1::read(bytes).is_some() => Protocol::Http1,
                None => Protocol::Other,
            };
        }
        let content = match &mut self.0 {
            Protocol::Http2(reader) => Content::Http(reader.read(bytes)),
            Protocol::Http1 => Content::Http(http1::read(bytes).unwrap_or_else(|| more(bytes))),
            Protocol::Unknown | Protocol::Other => Content::Other(bytes.to_vec()),
        };
        Label { content, part: None }
    }
}

/// Bytes of a body whose head has been sent before.
fn more(bytes: &[u8]) -> Summary {
    let mut summary = Summary { titles: vec!["more of the body".into()], fields: Vec::new() };
    summary.add_body(bytes);
    summary
}

/// Text as it is, and other bytes as their number.
pub fn plain(bytes: &[u8]) -> String {
    let is_text = |it: &&str| !it.contains(|it: char| it.is_control() && !it.is_whitespace());
    match std::str::from_utf8(bytes).ok().filter(is_text) {
        Some(text) => text.trim_end().to_string(),
        None if bytes.len() == 1 => "1 byte".to_string(),
        None => format!("{} bytes", bytes.len()),
    }
}
