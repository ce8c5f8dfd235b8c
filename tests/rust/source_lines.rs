//! Tests the parsers of comments, directives and the `protocol` line on the same cases as the
//! page's parser.

use happens_before::language::{comment_in, directives_in, parse, written_protocol};
use happens_before::protocols::DECLARATIONS;
use serde_json::{Value, json};

#[test]
fn lines_are_read_as_the_page_reads_them() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("../language/lines.json")).unwrap();
    for case in &cases {
        let line = case["line"].as_str().unwrap();
        let list = |key: &str| case.get(key).cloned().unwrap_or(json!([]));
        let directives: Vec<_> = directives_in(line).map(|it| [it.words, it.text]).collect();
        assert_eq!(json!(comment_in(line)), case["comment"], "{line}");
        assert_eq!(json!(directives), list("directives"), "{line}");
        assert_eq!(json!(written_protocol(line)), case["protocol"], "{line}");
        if written_protocol(line).is_some() {
            assert_eq!(json!(parse(line, DECLARATIONS).expect(line).bugs()), list("bugs"));
        }
    }
}
