//! Reads one direction of an HTTP/2 connection (RFC 9113), and the gRPC calls on it.

use super::{Summary, protobuf};
use loona_hpack::Decoder;
use std::collections::BTreeSet;

/// The title of the frame that cancels a call.
pub(super) const CANCEL: &str = "RST_STREAM";

/// What a client sends first. A server begins with its settings.
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
const HEADER_BYTES: usize = 9;

// The types of frames.
const DATA: u8 = 0;
const HEADERS: u8 = 1;
const RST_STREAM: u8 = 3;
const SETTINGS: u8 = 4;
const PING: u8 = 6;
const GOAWAY: u8 = 7;
const CONTINUATION: u8 = 9;

// Their flags.
const END_STREAM: u8 = 0x1;
const END_HEADERS: u8 = 0x4;
const PADDED: u8 = 0x8;
const PRIORITY: u8 = 0x20;
const PRIORITY_BYTES: usize = 5;

/// A gRPC message begins with a flag for compression and its length.
const GRPC_PREFIX_BYTES: usize = 5;
const GRPC_STATUSES: [&str; 17] = [
    "OK",
    "CANCELLED",
    "UNKNOWN",
    "INVALID_ARGUMENT",
    "DEADLINE_EXCEEDED",
    "NOT_FOUND",
    "ALREADY_EXISTS",
    "PERMISSION_DENIED",
    "RESOURCE_EXHAUSTED",
    "FAILED_PRECONDITION",
    "ABORTED",
    "OUT_OF_RANGE",
    "UNIMPLEMENTED",
    "INTERNAL",
    "UNAVAILABLE",
    "DATA_LOSS",
    "UNAUTHENTICATED",
];

pub(super) struct Reader {
    /// How many bytes of the preface are still to come.
    preface_bytes: usize,
    /// The beginning of a frame, and of a block of headers.
    unread: Vec<u8>,
    block: Vec<u8>,
    decoder: Decoder<'static>,
    /// The open streams that carry gRPC.
    calls: BTreeSet<u32>,
}

struct Frame<'a> {
    kind: u8,
    flags: u8,
    stream: u32,
    payload: &'a [u8],
}

impl Reader {
    /// A reader, if these are the first bytes of an HTTP/2 client or server.
    pub fn if_it_begins(bytes: &[u8]) -> Option<Reader> {
        let is_settings = |it: Frame<'_>| {
            (it.kind, it.flags, it.stream) == (SETTINGS, 0, 0) && it.payload.len().is_multiple_of(6)
        };
        let is_client = bytes.starts_with(PREFACE);
        (is_client || Frame::first_of(bytes).is_some_and(is_settings)).then(|| Reader {
            preface_bytes: if is_client { PREFACE.len() } else { 0 },
            unread: Vec::new(),
            block: Vec::new(),
            decoder: Decoder::new(),
            calls: BTreeSet::new(),
        })
    }

    /// What the frames say that end within these bytes.
    pub fn read(&mut self, bytes: &[u8]) -> Summary {
        let mut unread = std::mem::take(&mut self.unread);
        unread.extend(&bytes[std::mem::take(&mut self.preface_bytes)..]);
        let (mut summary, mut rest, mut fallback) = (Summary::default(), &unread[..], None);
        while let Some(frame) = Frame::first_of(rest) {
            rest = &rest[HEADER_BYTES + frame.payload.len()..];
            match frame.kind {
                HEADERS | CONTINUATION => self.read_headers(&frame, &mut summary),
                DATA => fallback = Some(self.read_data(&frame, &mut summary)),
                RST_STREAM => summary.titles.push(CANCEL.into()),
                GOAWAY => summary.titles.push("GOAWAY".into()),
                PING => fallback = fallback.or(Some("PING")),
                SETTINGS => fallback = fallback.or(Some("HTTP/2 settings")),
                _ => {}
            }
            let ends_stream = matches!(frame.kind, DATA | HEADERS) && frame.flags & END_STREAM != 0;
            if ends_stream || frame.kind == RST_STREAM {
                self.calls.remove(&frame.stream);
            }
        }
        self.unread = rest.to_vec();
        if summary.titles.is_empty() {
            summary.titles.push(fallback.unwrap_or("HTTP/2 frames").into());
        }
        summary
    }

    fn read_headers(&mut self, frame: &Frame<'_>, summary: &mut Summary) {
        self.block.extend(frame.content());
        if frame.flags & END_HEADERS == 0 {
            return;
        }
        let headers = self.decoder.decode(&std::mem::take(&mut self.block)).unwrap_or_default();
        let header = |name: &str| {
            let found = headers.iter().find(|it| it.0 == name.as_bytes());
            found.map(|it| String::from_utf8_lossy(&it.1))
        };
        let is_grpc = header("content-type").is_some_and(|it| it.starts_with("application/grpc"));
        self.calls.extend(is_grpc.then_some(frame.stream));
        let status =
            header("grpc-status").and_then(|it| GRPC_STATUSES.get(it.parse::<usize>().ok()?));
        summary.titles.extend(match (header(":method").zip(header(":path")), status) {
            // "/bank.v1.Ledger/Pay" becomes "Ledger/Pay".
            (Some((_, path)), _) if is_grpc => {
                path.trim_start_matches('/').rsplit('.').next().map(String::from)
            }
            (Some((method, path)), _) => Some(format!("{method} {path}")),
            (None, Some(status)) => Some(status.to_string()),
            // The status of a call comes after its messages.
            (None, None) => header(":status").filter(|_| !is_grpc).map(String::from),
        });
        for (name, value) in headers.iter().filter(|it| it.0 != b"grpc-status") {
            summary.add_header(&String::from_utf8_lossy(name), value);
        }
    }

    /// Adds the content, and returns the title that it has on its own.
    fn read_data(&self, frame: &Frame<'_>, summary: &mut Summary) -> &'static str {
        if !self.calls.contains(&frame.stream) {
            summary.add_body(frame.content());
            return "more of the body";
        }
        let message = frame.content().get(GRPC_PREFIX_BYTES..).unwrap_or_default();
        match protobuf::fields(message) {
            Some(fields) => summary.fields.extend(fields),
            None => summary.add_body(message),
        }
        "gRPC message"
    }
}

impl Frame<'_> {
    fn first_of(bytes: &[u8]) -> Option<Frame<'_>> {
        let (&[l0, l1, l2, kind, flags, s0, s1, s2, s3], rest) =
            bytes.split_first_chunk::<HEADER_BYTES>()?;
        let payload = rest.get(..u32::from_be_bytes([0, l0, l1, l2]) as usize)?;
        Some(Frame { kind, flags, stream: u32::from_be_bytes([s0, s1, s2, s3]), payload })
    }

    /// The payload of `DATA`, `HEADERS` or `CONTINUATION`, without padding and priority.
    fn content(&self) -> &[u8] {
        let (padding, rest) = match self.payload {
            [padding, rest @ ..] if self.flags & PADDED != 0 => (usize::from(*padding), rest),
            all => (0, all),
        };
        let start = if self.flags & PRIORITY != 0 { PRIORITY_BYTES } else { 0 };
        rest.get(start..rest.len().saturating_sub(padding)).unwrap_or_default()
    }
}
