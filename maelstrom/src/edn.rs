//! Writes operations and their values in EDN, as Jepsen does.

use crate::Operation;
use happens_before::export;
use happens_before::run::Run;
use serde_json::json;

/// The history of a run of any protocol, for other checkers. The operations of a user's program are
/// those of its workload, of which [`export::jepsen`] knows only that they began.
pub fn jepsen(run: &Run) -> String {
    if crate::judge_of(run.world()).is_none() {
        return export::jepsen(run);
    }
    let fields = |it: Operation| {
        let (Operation { process, kind, function, .. }, value) = (&it, value_of(&it));
        let last = if it.is_final { ", :final? true" } else { "" };
        let fields =
            format!(":process {process}, :type :{kind}, :f :{function}, :value {value}{last}");
        (it.time_ns / 1_000, fields)
    };
    export::jepsen_of(run, crate::operations(run.world()).map(fields).collect())
}

/// An operation's `:value`.
pub fn value_of(Operation { function, value, .. }: &Operation) -> String {
    match (*function, value.strip_prefix(r#"{"echo":"#)) {
        ("echo", Some(rest)) => format!("{{:echo {}", from_json(rest, false)),
        _ => from_json(value, matches!(*function, "txn" | "send" | "poll")),
    }
}

/// Translates valid JSON token by token, so that no number is rounded. With `has_steps` the value is
/// a list of steps, and the first string of each becomes a keyword.
pub fn from_json(json: &str, has_steps: bool) -> String {
    let (mut out, mut rest, mut depth) = (String::with_capacity(json.len()), json, 0);
    while let Some(letter) = rest.chars().next() {
        let mut length = letter.len_utf8();
        match letter {
            '"' => {
                let mut strings = serde_json::Deserializer::from_str(rest).into_iter::<String>();
                let Some(Ok(text)) = strings.next() else { return string(json) };
                length = strings.byte_offset();
                let is_keyword = has_steps && depth == 2 && out.ends_with('[');
                out += &if is_keyword { format!(":{text}") } else { string(&text) };
            }
            'n' => {
                length = "null".len();
                out += "nil";
            }
            ',' | ':' => out.push(' '),
            _ if letter.is_whitespace() => {}
            _ => {
                depth += i32::from("[{".contains(letter)) - i32::from("]}".contains(letter));
                out.push(letter);
            }
        }
        rest = rest.get(length..).unwrap_or_default();
    }
    out
}

/// Clojure reads all the escapes that `serde_json` writes.
pub fn string(text: &str) -> String {
    json!(text).to_string()
}

#[cfg(test)]
mod tests {
    use super::from_json;

    #[test]
    fn json_becomes_edn_without_losing_digits() {
        let id = r#"{"a:b, null": [123456789012345678901234567890, null, "\/\"\n", true]}"#;
        let edn = r#"{"a:b, null" [123456789012345678901234567890 nil "/\"\n" true]}"#;
        assert_eq!(from_json(id, false), edn);
        let steps = r#"[ ["r", 1, null], ["poll", {"k": [["x", 2]]}]]"#;
        assert_eq!(from_json(steps, true), r#"[[:r 1 nil] [:poll {"k" [["x" 2]]}]]"#);
    }
}
