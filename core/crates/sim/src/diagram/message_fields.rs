//! The one reader of users' messages and state, which we know only as text: JSON, Rust's derived
//! `Debug` or protobuf's text format. Text that is none of these has no fields.

use alloc::string::String;
use alloc::vec::Vec;

/// Fields are found in no more than this many nested brackets.
const DEPTH_MAX: usize = 6;

/// The fields of a message as names and values, in the order of its text. The fields of a nested
/// object are among them, with their path as in `vote.term`. A list is one value. The items of a
/// tuple have their position as their name.
///
/// ```
/// # use happens_before_sim as happens_before;
/// use happens_before::diagram::message_fields;
///
/// let fields = message_fields("Vote { id: Ballot { round: 2 }, granted: Some(true) }");
/// assert_eq!(fields, [("id.round".into(), "2"), ("granted".into(), "true")]);
/// ```
pub fn message_fields(text: &str) -> Vec<(String, &str)> {
    let mut fields = Vec::new();
    if let Some(inner) = is_text_format(text).then_some(text).or_else(|| content(text)) {
        collect(inner, "", 0, &mut fields);
    }
    fields
}

/// The fields of a message without the numbers by which a reply is matched to its request, so that
/// a message which is sent again has the same ones.
#[doc(hidden)]
pub fn payload_fields(text: &str) -> Vec<(String, &str)> {
    let mut fields = message_fields(text);
    fields.retain(|(name, _)| !["msg_id", "in_reply_to"].contains(&name.as_str()));
    fields
}

/// The fields of a struct, each with its whole value. A wrapper around one struct has that struct's
/// fields. It is `None` for anything else.
#[doc(hidden)]
pub fn struct_fields(text: &str) -> Option<Vec<(&str, &str)>> {
    let (mut text, mut found) = (text, None);
    while let Some(inner) = content(text) {
        let fields = items(inner);
        let is_struct = text.starts_with(is_in_name) && text.ends_with('}');
        if is_struct && fields.iter().all(|(name, _)| !name.is_empty()) {
            found = Some(fields.clone());
        }
        let [(_, only)] = fields[..] else { break };
        text = only;
    }
    found
}

/// The items of a list, a set or a map, as they are written. Any other value is one item.
#[doc(hidden)]
pub fn collection_items(value: &str) -> Vec<&str> {
    let inner = value.strip_circumfix(['[', '{'], [']', '}']).unwrap_or(value);
    let commas = outermost(inner).filter(|&(_, byte)| byte == b',').map(|(at, _)| at);
    let (mut items, mut start) = (Vec::new(), 0);
    for end in commas.chain([inner.len()]) {
        items.push(inner[start..end].trim());
        start = end + 1;
    }
    items
}

fn collect<'a>(inner: &'a str, path: &str, depth: usize, fields: &mut Vec<(String, &'a str)>) {
    let items = items(inner);
    for (position, &(name, value)) in items.iter().enumerate() {
        let nested = content(value).filter(|it| depth < DEPTH_MAX && !it.trim().is_empty());
        let name = match name {
            // A wrapper such as `Some(3)` or `Peer(Append { … })` adds nothing to the path.
            "" if items.len() == 1 => String::new(),
            "" => alloc::format!("{position}"),
            name => name.into(),
        };
        let dot = if path.is_empty() || name.is_empty() { "" } else { "." };
        let path = [path, dot, &name].concat();
        match nested {
            Some(inner) => collect(inner, &path, depth + 1, fields),
            None => fields.push((path, value)),
        }
    }
}

/// What is inside the brackets of `{…}`, `(…)`, `Name {…}` or `Name(…)`. A long message may have
/// lost its end.
pub(super) fn content(text: &str) -> Option<&str> {
    let rest = text.trim_start_matches(is_in_name).trim_start();
    let between = |open, close| rest.strip_prefix(open).map(|it| it.trim_suffix(close));
    between('{', '}').or_else(|| between('(', ')'))
}

/// Whether it begins as protobuf's text format does: `term: 2` or `append {`.
pub(super) fn is_text_format(text: &str) -> bool {
    let rest = text.trim_start_matches(is_in_name);
    text.starts_with(|it: char| it.is_ascii_lowercase())
        && (rest.starts_with(": ") || rest.starts_with(" {"))
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// The items between a pair of brackets, each with its name if it has one.
pub(super) fn items(inner: &str) -> Vec<(&str, &str)> {
    let (mut items, mut start, mut colon) = (Vec::new(), 0, None);
    let mut push = |start: usize, colon: Option<usize>, end: usize| {
        let text = inner[start..end].trim();
        items.extend(match colon {
            Some(at) => {
                Some((inner[start..at].trim().trim_matches('"'), inner[at + 1..end].trim()))
            }
            None if is_text_format(text) => text.split_once(' '),
            None => (!matches!(text, "" | "..")).then_some(("", text)),
        });
    };
    // Protobuf's text format has only a space between its fields.
    let has_commas = outermost(inner).any(|(_, byte)| byte == b',');
    for (at, byte) in outermost(inner) {
        let has_value = || !inner[colon.map_or(start, |it| it + 1)..at].trim().is_empty();
        let ends_field = || !has_commas && is_text_format(&inner[at + 1..]) && has_value();
        if byte == b',' || byte == b' ' && ends_field() {
            push(start, colon.take(), at);
            start = at + 1;
        } else if byte == b':' {
            colon.get_or_insert(at);
        }
    }
    push(start, colon, inner.len());
    items
}

/// The commas, colons and spaces that are in no bracket, string or character.
fn outermost(text: &str) -> impl Iterator<Item = (usize, u8)> {
    let (mut depth, mut is_quoted, mut is_escaped) = (0u32, false, false);
    let is_character =
        move |at: usize| at > 0 && matches!(text.as_bytes()[at - 1..], [b'\'', _, b'\'', ..]);
    text.bytes().enumerate().filter(move |&(at, byte)| {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            _ if !is_quoted && is_character(at) => {}
            b'"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            b'{' | b'[' | b'(' => depth += 1,
            b'}' | b']' | b')' => depth = depth.saturating_sub(1),
            b',' | b':' | b' ' => return depth == 0,
            _ => {}
        }
        false
    })
}

#[cfg(test)]
mod tests {
    use super::{collection_items, message_fields, struct_fields};
    use alloc::format;
    use alloc::vec::Vec;

    #[test]
    fn a_struct_keeps_its_values_whole_whatever_they_contain() {
        let text = r#"Tuple(Named { inner: Inner { quote: '"', log: [(1, "a: b, }")], conf: voters: 1 voters: 2 } })"#;
        let fields =
            [("quote", r#"'"'"#), ("log", r#"[(1, "a: b, }")]"#), ("conf", "voters: 1 voters: 2")];
        assert_eq!(struct_fields(text), Some(fields.into()));
        assert_eq!(struct_fields("Node { vote: Some(1) }"), Some([("vote", "Some(1)")].into()));
        for other in ["[1, 2]", "Pair(1, 2)", "{1: 2}", "leader", ""] {
            assert_eq!(struct_fields(other), None, "{other}");
        }
        assert_eq!(
            collection_items(r#"[Add(9, 9), "a, b", ',']"#),
            ["Add(9, 9)", r#""a, b""#, "','"]
        );
    }

    #[test]
    fn fields_are_read_from_json_debug_and_protobuf() {
        for (text, expected) in [
            (
                r#"{"type":"cas","key":"a, b: c","from":[1,2]}"#,
                r#"type="cas" key="a, b: c" from=[1,2]"#,
            ),
            (r#"{ "m" : {"a": 1}, "none": {} }"#, "m.a=1 none={}"),
            (
                "Peer(Append { term: Term(1), log: [Entry { n: 1 }], .. })",
                "term=1 log=[Entry { n: 1 }]",
            ),
            ("Vote(3, true)", "0=3 1=true"),
            ("Ack(NodeId(3))", "=3"),
            (
                "msg_type: MsgAppend to: 2 entries {term: 1 data: \"a b: c\"} reject: true",
                "msg_type=MsgAppend to=2 entries.term=1 entries.data=\"a b: c\" reject=true",
            ),
            ("Raft(msg_type: MsgVote term: 2)", "msg_type=MsgVote term=2"),
            ("append {term: 1} from: 2", "append.term=1 from=2"),
            ("put x 1", ""),
            ("Ping", ""),
            ("Élan { é: \"", "é=\""),
            ("{:,)}", "0= 1=)"),
        ] {
            let fields: Vec<_> =
                message_fields(text).iter().map(|(n, v)| format!("{n}={v}")).collect();
            assert_eq!(fields.join(" "), expected, "{text}");
        }
    }
}
