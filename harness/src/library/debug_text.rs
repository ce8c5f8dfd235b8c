//! Reads what `Debug` prints, which is all that the harness knows about a library's types.

use happens_before::diagram::struct_fields;
use happens_before::draw::hash_of;
use happens_before::language::shorten;
use std::fmt::{self, Debug, Write};

/// The most characters that are kept of one field.
const VALUE_MAX: usize = 1_000;

/// A hash of a value's `Debug` output that ignores the order of its pieces. Equal hash maps print
/// their entries in different orders, and that alone does not make two runs different.
pub fn fingerprint(value: &dyn Debug) -> u64 {
    struct Sum(u64);
    impl Write for Sum {
        fn write_str(&mut self, piece: &str) -> fmt::Result {
            self.0 = self.0.wrapping_add(hash_of(&piece));
            Ok(())
        }
    }
    let mut sum = Sum(0);
    _ = write!(sum, "{value:?}");
    sum.0
}

/// The JSON in a message that is a string or bytes, given its `Debug` output. Any other text is kept.
pub fn decoded(text: String) -> String {
    let content = match text.as_bytes().first() {
        Some(b'"') => serde_json::from_str::<String>(&text).ok(),
        Some(b'[') => serde_json::from_str(&text).ok().and_then(|it| String::from_utf8(it).ok()),
        _ => None,
    };
    let is_json = |it: &String| {
        it.starts_with(['{', '"']) && serde_json::from_str::<serde::de::IgnoredAny>(it).is_ok()
    };
    content.filter(is_json).unwrap_or(text)
}

/// A struct's fields, each on one line. It is `Err` with the whole text for anything else.
pub fn fields(value: &dyn Debug) -> Result<Vec<(String, String)>, String> {
    let text = format!("{value:?}").replace('\n', " ");
    let fields = struct_fields(&text).ok_or_else(|| shorten(&text, VALUE_MAX))?;
    Ok(fields.into_iter().map(|(name, value)| (name.into(), shorten(value, VALUE_MAX))).collect())
}

#[cfg(test)]
#[allow(dead_code, reason = "the fields are only printed")]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[derive(Debug)]
    struct Inner {
        term: u64,
        log: Vec<(u8, &'static str)>,
        peers: BTreeMap<u8, Option<bool>>,
    }

    #[derive(Debug)]
    struct Named {
        inner: Inner,
    }

    #[derive(Debug)]
    struct Tuple(Named);

    #[test]
    fn wrappers_give_the_fields_of_what_they_wrap() {
        let inner = Inner { term: 3, log: vec![(1, "a: b\n")], peers: [(2, Some(true))].into() };
        let fields = fields(&Tuple(Named { inner })).expect("a struct");
        let lines: Vec<String> = fields.iter().map(|(name, it)| format!("{name}={it}")).collect();
        assert_eq!(lines, ["term=3", r#"log=[(1, "a: b\n")]"#, "peers={2: Some(true)}"]);
    }

    #[test]
    fn json_is_taken_out_of_a_string_or_bytes() {
        let json = r#"{"Fetch":{"part":1}}"#;
        assert_eq!(decoded(format!("{json:?}")), json);
        assert_eq!(decoded(format!("{:?}", json.as_bytes())), json);
        for other in ["[49, 50]", "[123, 255]", "\"{ no JSON\"", "Ping"] {
            assert_eq!(decoded(other.to_string()), other);
        }
    }

    #[test]
    fn anything_else_is_one_text() {
        assert_eq!(fields(&vec![1, 2]), Err("[1, 2]".to_string()));
        assert_eq!(fields(&format_args!("leader\nterm 3")), Err("leader term 3".to_string()));
        assert_eq!(fields(&format_args!("")), Err(String::new()));
    }

    #[test]
    fn a_fingerprint_sees_other_values_but_not_another_order() {
        assert_eq!(fingerprint(&[("a", 1), ("b", 2)]), fingerprint(&[("b", 2), ("a", 1)]));
        assert_ne!(fingerprint(&[("a", 1), ("b", 2)]), fingerprint(&[("a", 1), ("b", 3)]));
    }
}
