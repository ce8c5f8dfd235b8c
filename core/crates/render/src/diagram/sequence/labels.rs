//! Labels the arrows of users' own messages: the type, and then the few short fields that differ
//! between the messages of that type, without the sender and the receiver.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{collection_items, message_type, payload_fields};
use happens_before_sim::language::shorten;

/// The most characters of a label, and of one value in it.
const LABEL_MAX: usize = 64;
const VALUE_MAX: usize = 20;
const FIELDS_MAX: usize = 5;
/// These are a library's own bookkeeping.
const BOOKKEEPING: [&str; 3] = ["cached_size", "unknown_fields", "special_fields"];
/// A number in a field whose name has one of these words may stand for a node.
const ADDRESSES: [&str; 16] = [
    "from",
    "to",
    "src",
    "dst",
    "dest",
    "source",
    "target",
    "sender",
    "receiver",
    "id",
    "node",
    "peer",
    "leader",
    "candidate",
    "follower",
    "replica",
];

/// A message's text, with the names of its sender and its receiver.
pub(super) struct Envelope<'a> {
    pub text: &'a str,
    pub ends: [&'a str; 2],
}

/// What is known about one field of one type of message.
struct Field<'a> {
    first: &'a str,
    differs: bool,
    /// How many messages have it.
    count: usize,
    /// The [ways](ways_to_name_an_end) in which all its values name a sender or a receiver.
    addresses: u8,
}

/// The messages of one type.
#[derive(Default)]
struct Kind<'a> {
    count: usize,
    fields: BTreeMap<String, Field<'a>>,
}

/// One label for each message.
pub(super) fn labels(messages: &[Envelope]) -> Vec<String> {
    let mut kinds: BTreeMap<String, Kind> = BTreeMap::new();
    let read = |it: &Envelope<'_>| message_type(it.text);
    let names: Vec<String> = messages.iter().map(read).collect();
    for (message, name) in messages.iter().zip(&names).filter(|(it, name)| it.text != *name) {
        let kind = kinds.entry(name.clone()).or_default();
        kind.count += 1;
        for (path, value) in fields_of(message.text) {
            let addresses = ways_to_name_an_end(&path, value, message);
            let new = Field { first: value, differs: false, count: 0, addresses };
            let field = kind.fields.entry(path).or_insert(new);
            field.differs |= field.first != value;
            field.count += 1;
            field.addresses &= addresses;
        }
    }
    let label = |(message, name): (&Envelope, &String)| match kinds.get(name) {
        Some(kind) if message.text != name => kind.label(name, message.text),
        _ => shorten(name, LABEL_MAX),
    };
    messages.iter().zip(&names).map(label).collect()
}

/// Protobuf repeats a field for each item of a list. Only the first is kept.
fn fields_of(text: &str) -> Vec<(String, &str)> {
    let mut fields: Vec<(String, &str)> = Vec::new();
    for (path, value) in payload_fields(text).into_iter().take(200) {
        let is_known = fields.iter().any(|it| it.0 == path);
        if !is_known && !path.split('.').any(|it| BOOKKEEPING.contains(&it)) {
            fields.push((path, value));
        }
    }
    fields
}

/// A bit for each of the two ends and each way to write it: its name, its number, or that less 1.
fn ways_to_name_an_end(path: &str, value: &str, message: &Envelope) -> u8 {
    // In JSON, nodes are always strings, and `from` and `to` are the values of a cas.
    let may_be_number = !message.text.starts_with('{')
        && path.split(['.', '_']).any(|word| ADDRESSES.contains(&word));
    let number = value.parse::<u64>().ok().filter(|_| may_be_number);
    let ways = message.ends.iter().flat_map(|name| {
        let own = name.trim_start_matches(char::is_alphabetic).parse::<u64>().ok();
        let is = |less: u64| number.is_some() && own.and_then(|it| it.checked_sub(less)) == number;
        [value.trim_matches('"') == *name, is(0), is(1)]
    });
    ways.fold(0, |bits, is_so| bits << 1 | u8::from(is_so))
}

impl Kind<'_> {
    fn label(&self, name: &str, text: &str) -> String {
        // Each as its position, its words and whether it differs.
        let mut parts: Vec<(usize, String, bool)> = Vec::new();
        for (position, (path, value)) in fields_of(text).into_iter().enumerate() {
            let Some(field) = self.fields.get(&path).filter(|it| it.addresses == 0) else {
                continue;
            };
            let Some(value) = short(value).filter(|it| it.trim_matches('"') != name) else {
                continue;
            };
            let words = match self.short_name(&path) {
                // In serde's JSON, a variant is the name of its own content.
                own if own.is_empty() || own == name => value,
                own => format!("{own}={value}"),
            };
            parts.push((position, words, field.differs || field.count < self.count));
        }
        // If all are alike, as when there is only one, any field may be the one that matters. So may
        // an answer that is always yes.
        if parts.iter().any(|it| it.2) {
            parts.retain(|it| it.2 || it.1.ends_with("=true") && it.1.len() <= VALUE_MAX);
        }
        let is_answer = |words: &str| words.ends_with("true") || words.ends_with("false");
        parts.order_by_key(|it| (!is_answer(&it.1), it.1.len(), it.0));
        let mut length = name.chars().count();
        let fitting = parts.iter().take(FIELDS_MAX).take_while(|it| {
            length += 1 + it.1.chars().count();
            length <= LABEL_MAX
        });
        let fitting = fitting.count();
        let left_out = parts.split_off(fitting);
        parts.order_by_key(|it| it.0);
        let label = parts.iter().fold(shorten(name, LABEL_MAX), |label, it| label + " " + &it.1);
        if left_out.iter().any(|it| it.2) { label + " …" } else { label }
    }

    /// A field's own name, or its path if that is ambiguous. An item of a tuple has no name.
    fn short_name<'a>(&self, path: &'a str) -> &'a str {
        let last = |path: &'_ str| path.rsplit('.').next().map_or_default(str::len);
        let own = &path[path.len() - last(path)..];
        let is_namesake =
            |other: &String| other != path && other[other.len() - last(other)..] == *own;
        match own.parse::<u8>() {
            Ok(_) if !path.contains(char::is_alphabetic) => "",
            Ok(_) => path,
            Err(_) if self.fields.keys().any(is_namesake) => path,
            Err(_) => own,
        }
    }
}

/// A value without its quotes. A long list is given by its length, and any other long value not at all.
fn short(value: &str) -> Option<String> {
    let bare = value.strip_circumfix('"', '"');
    let bare = bare.filter(|it| !it.is_empty() && !it.contains(' ')).unwrap_or(value);
    if bare.chars().count() <= VALUE_MAX {
        return Some(bare.replace(", ", ","));
    }
    value.strip_circumfix('[', ']')?;
    Some(match collection_items(value).len() {
        1 => "[1 item]".into(),
        // The middle of a very long message is not kept.
        count if value.contains('…') => format!("[{}+ items]", count - 1),
        count => format!("[{count} items]"),
    })
}

#[cfg(test)]
mod tests {
    use super::{Envelope, labels};
    use alloc::string::String;
    use alloc::vec::Vec;

    /// The first message goes from n1 to n2, and the second from n3 to n1.
    fn of(texts: &[&str]) -> Vec<String> {
        let ends = [["n1", "n2"], ["n3", "n1"]].into_iter().cycle();
        labels(&Vec::from_iter(texts.iter().zip(ends).map(|(text, ends)| Envelope { text, ends })))
    }

    #[test]
    fn a_label_has_the_fields_that_differ_but_not_the_sender_or_the_receiver() {
        let json = [
            r#"{"type":"vote","term":2,"voter":"n1","granted":true,"msg_id":1}"#,
            r#"{"type":"vote","term":2,"voter":"n3","granted":false,"msg_id":2}"#,
        ];
        assert_eq!(of(&json), ["vote granted=true", "vote granted=false"]);
        let derived = [
            "Peer(Vote { from: NodeId(0), to: NodeId(1), term: 1, granted: Some(true) })",
            "Peer(Vote { from: NodeId(2), to: NodeId(0), term: 2, granted: None })",
        ];
        assert_eq!(
            of(&derived),
            ["Peer Vote term=1 granted=true", "Peer Vote term=2 granted=None"]
        );
        let protobuf = [
            "msg_type: MsgVoteResponse to: 2 from: 1 term: 1",
            "msg_type: MsgVoteResponse to: 1 from: 3 term: 1 reject: true",
        ];
        assert_eq!(of(&protobuf), ["MsgVoteResponse term=1", "MsgVoteResponse reject=true"]);
    }

    #[test]
    fn a_lone_message_has_its_short_fields_and_a_long_list_its_length() {
        for (text, label) in [
            (r#"{"type":"cas","key":"x","from":1,"to":2}"#, "cas key=x from=1 to=2"),
            (
                r#"{"type":"error","code":22,"text":"expected 1, but the value is 2"}"#,
                "error code=22",
            ),
            (r#"{"type":"gossip","new":[[1,2],[3,4],[5,6],[7,8]]}"#, "gossip new=[4 items]"),
            ("Append { log: [Entry { term: 1, command: None }] }", "Append log=[1 item]"),
            ("Ack(3, true)", "Ack 3 true"),
            (r#"{"Ack":3}"#, "Ack 3"),
            (r#"{"Fetch":{"part":1}}"#, "Fetch part=1"),
            ("Request(Id { number: 4 }, Put(\"x\", 1))", "Request number=4 x 1"),
            ("put x 1", "put x 1"),
        ] {
            assert_eq!(of(&[text]), [label]);
        }
    }
}
