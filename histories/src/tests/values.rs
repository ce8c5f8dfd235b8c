//! Values compare as their format defines, and are printed so that they can be told apart.

use super::{edn, judged, verdict};
use crate::{Options, check, decode};

fn equal_in_edn(written: &str, read: &str) -> bool {
    verdict(&edn(&[
        (0, "write", written, written),
        (0, "cas", "[nil 0]", "fail"),
        (1, "read", "nil", read),
    ])) == "ok"
}

fn json(written: &str, read: &str) -> String {
    let record = |kind: &str, function: &str, value: &str| {
        format!("{{\"process\":0,\"type\":\"{kind}\",\"f\":\"{function}\",\"value\":{value}}}\n")
    };
    record("invoke", "write", written)
        + &record("ok", "write", written)
        + &record("invoke", "read", "null")
        + &record("ok", "read", read)
}

#[test]
fn edn_values_compare_as_in_clojure() {
    for (one, other) in [
        ("1", "1N"),
        ("1.5", "15e-1"),
        ("1.50M", "1.5M"),
        ("100M", "1e2M"),
        ("2/4", "1/2"),
        ("[1 2 3]", "(1 2 3)"),
        ("#{1 2}", "#{2 1}"),
        ("{:a 1 :b 2}", "{:b 2, :a 1}"),
        ("#:n{:a 1 :_/b 2}", "{:n/a 1 :b 2}"),
        ("\"\\ud83d\\ude00\"", "\"😀\""),
        ("^{:line 1} [1]", "[1]"),
        ("99999999999999999999", "99999999999999999999N"),
    ] {
        assert!(equal_in_edn(one, other), "{one} is {other}");
    }
    for (one, other) in [
        ("1", "1.0"),
        ("1.5", "1.5M"),
        ("1.5", "\"1.5\""),
        (":a", "\"a\""),
        (":a", "a"),
        ("\\a", "\"a\""),
        ("#{1 2 3}", "[1 2 3]"),
        ("{:a 1}", "[[:a 1]]"),
        ("#:n{:a 1}", "{:a 1}"),
        ("#uuid \"0\"", "\"0\""),
    ] {
        assert!(!equal_in_edn(one, other), "{one} is not {other}");
    }
}

#[test]
fn json_numbers_compare_by_value() {
    let big = "340282366920938463463374607431768211455";
    for (one, other, expected) in [
        ("1", "1.0", "ok"),
        ("100", "1e2", "ok"),
        ("0", "-0.0", "ok"),
        ("0.1", "0.10", "ok"),
        ("9007199254740993", "9007199254740993.0", "ok"),
        (&format!("[\"-1\\\"2\",3,{big}]"), &format!("[\"-1\\\"2\",3.0,{big}]"), "ok"),
        (big, "340282366920938463463374607431768211454", "violated"),
        ("1.5", "\"1.5\"", "violated"),
        ("{\"a\":1}", "[[\"a\",1]]", "violated"),
    ] {
        assert_eq!(verdict(&json(one, other)), expected, "{one} and {other}");
    }
}

#[test]
fn a_key_value_store_tells_numbers_from_strings() {
    let store = |put: &str, got: &str| {
        let (put, got) = (format!("[:x {put}]"), format!("[:x {got}]"));
        verdict(&edn(&[(0, "put", &put, &put), (0, "get", "[:x nil]", &got)]))
    };
    assert_eq!([store("7", "7"), store(":a", ":a")], ["ok"; 2]);
    assert_eq!([store("7", "\"7\""), store(":a", "\"a\"")], ["violated"; 2]);
}

#[test]
fn a_report_shows_values_as_they_are_and_on_one_short_line() {
    let reason = |read: &str| judged(&json("7", read)).unwrap().reason;
    assert!(reason("\"7\"").starts_with("line 4: read returned \"7\"; "));
    assert!(reason("\"a\\nb\\u001b\"").starts_with("line 4: read returned \"a\\nb\\u{1b}\"; "));
    assert!(reason(&format!("\"{}\"", "é".repeat(100_000))).len() < 300);
    let store = json("\"a\"", "\"x\\ny\"").replace("write", "put").replace("read", "get");
    assert!(!judged(&store).unwrap().reason.contains('\n'));
}

#[test]
fn an_initial_value_may_be_of_any_kind() {
    for (init, read) in
        [("a", ":a"), ("a", "\"a\""), ("-1", "-1"), ("true", "true"), ("\"7\"", "\"7\"")]
    {
        let options = Options { init: Some(init.to_string()), ..Options::default() };
        let report = check(&edn(&[(0, "read", "nil", read)]), &options).unwrap();
        assert_eq!(report.verdict, "ok", "{init} and {read}");
    }
}

#[test]
fn registers_in_transactions_have_an_initial_value() {
    let history = |read: &str| {
        edn(&[(0, "txn", "[[:r 1 nil] [:w 1 5]]", &format!("[[:r 1 {read}] [:w 1 5]]"))])
    };
    let from = |init: &str| Options { init: Some(init.to_string()), ..Options::default() };
    assert_eq!(verdict(&history("0")), "violated");
    assert_eq!(check(&history("0"), &from("0")).unwrap().verdict, "ok");
    assert_eq!(check(&history("nil"), &from("0")).unwrap().verdict, "violated");
    assert!(check(&history("5"), &from("5")).unwrap_err().reason.contains("initial value"));
}

#[test]
fn clojure_objects_in_other_fields_are_accepted() {
    let text = "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value nil \
                :error [#'a.b/c! #\"\\d+\" #object[java.lang.Foo 0x1f \"x\"] #<Bar <1>> \"\\ud83d\"]}";
    assert_eq!(verdict(text), "ok");
}

#[test]
fn a_byte_order_mark_chooses_the_encoding() {
    let text = "{:a \"é😀\u{fffd}\"}\r\n";
    let marked = format!("\u{feff}{text}");
    let utf16 = |bytes: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(bytes).collect();
    let (little, big) = (utf16(u16::to_le_bytes), utf16(u16::to_be_bytes));
    for bytes in [text.into(), marked.into_bytes(), little, big] {
        assert_eq!(decode(bytes).unwrap(), text);
    }
}

#[test]
fn other_bytes_are_refused_with_the_line_the_cause_and_the_cure() {
    for (bytes, line, cause, cure) in [
        (&b"a\nb\r\n\"\xc4\xe3\""[..], 3, "not valid UTF-8", "save the file as UTF-8"),
        (b"\xff\xfea\0\n\0b", 2, "not valid UTF-16", "save the file as UTF-8"),
        (b"a\0\n\0", 1, "UTF-16 without a byte order mark", "save it as UTF-8"),
        (b"\0a\0\n", 1, "UTF-16 without a byte order mark", "save it as UTF-8"),
        (b"a\nb\0\n\0", 2, "NUL characters", "save it as UTF-8"),
        (b"\xff\xfe\0\0a\0\0\0", 1, "NUL characters", "save it as UTF-8"),
        (b"\x1f\x8b\x08", 1, "not valid UTF-8", "unpack it if it is compressed"),
    ] {
        let wrong = decode(bytes.to_vec()).unwrap_err();
        assert_eq!(wrong.line, line, "{bytes:?}");
        assert!(wrong.reason.contains(cause) && wrong.reason.contains(cure), "{wrong}");
    }
}
