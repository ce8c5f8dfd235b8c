//! Scenarios in `<happens-before>` tags of HTML, read as the element in a page reads them
//! (`web/widget/source.ts`).

use crate::shared::file::LineIndex;
use happens_before::export;
use html5gum::emitters::default::DefaultEmitter;
use html5gum::{HtmlString, Spanned, StartTag, Token, Tokenizer};
use std::collections::BTreeMap;

const TAG: &[u8] = b"happens-before";
/// HTML's void elements, which have no end tag.
const VOID: [&[u8]; 6] = [b"img", b"br", b"source", b"hr", b"input", b"wbr"];
/// Browsers do not nest elements more deeply than this, either.
const DEPTH_MAX: usize = 512;

/// The scenario and attributes of one tag.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tagged {
    /// Number of the first line of the scenario, from 1.
    pub first: u32,
    /// The scenario.
    pub text: String,
    /// Its `src` attribute, if the scenario is in that file instead of in the tag.
    pub file: Option<String>,
    /// Its attributes, in the form of a Markdown block's options: `at=900ms view=stage,script`.
    pub options: String,
}

/// A text and where it begins, in bytes.
#[derive(Default)]
struct Words {
    text: String,
    from: Option<usize>,
}

impl Words {
    fn add(&mut self, said: &str, at: usize) {
        let blank = said.len() - said.trim_start().len();
        if self.from.is_none() && blank < said.len() {
            self.from = Some(at + blank);
            self.text.push_str(&said[blank..]);
        } else if self.from.is_some() {
            self.text.push_str(said);
        }
    }
}

/// A `<happens-before>` tag whose end has not been read yet.
struct Open {
    options: String,
    /// Its attribute `scenario`.
    given: Option<Words>,
    /// Its attribute `src`.
    file: Option<Words>,
    /// The content of its `<pre>` or `<script type="text/happens-before">`.
    held: Option<Words>,
    /// Its plain text content.
    plain: Words,
    /// The elements that are open inside it.
    within: Vec<HtmlString>,
    /// The nesting depth of that `<pre>` or `<script>`, while it is open.
    holder: Option<usize>,
}

/// The scenarios of all tags of a page.
pub fn tagged(html: &str) -> Vec<Tagged> {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    emitter.naively_switch_states(true);
    let lines = LineIndex::of(html);
    let mut found = Vec::new();
    let mut open: Option<Open> = None;
    for token in Tokenizer::new_with_emitter(html, emitter) {
        let Ok(token) = token;
        match (token, &mut open) {
            (Token::StartTag(tag), _) if *tag.name == TAG => open = Some(opened(&tag.attributes)),
            (Token::EndTag(tag), _) if *tag.name == TAG => {
                found.extend(open.take().and_then(|open| closed(open, &lines)));
            }
            (Token::StartTag(tag), Some(open)) => open.begin(&tag),
            (Token::EndTag(tag), Some(open)) => open.end(&tag.name),
            (Token::String(said), Some(open)) => open.say(&said),
            _ => {}
        }
    }
    found
}

fn opened(attributes: &BTreeMap<HtmlString, Spanned<HtmlString>>) -> Open {
    let value = |name: &str| attributes.get(name.as_bytes());
    let option = |name: &str| {
        let words = value(name).map(|it| String::from_utf8_lossy(it).into_owned())?;
        let words = words.split_whitespace().collect::<Vec<_>>().join(",");
        Some(if words.is_empty() { name.to_string() } else { format!("{name}={words}") })
    };
    let words = |it: &Spanned<HtmlString>| {
        let mut words = Words::default();
        words.add(&String::from_utf8_lossy(it), it.span.start);
        words
    };
    Open {
        options: export::options().filter_map(option).collect::<Vec<_>>().join(" "),
        given: value("scenario").map(words),
        file: value("src").map(words),
        held: None,
        plain: Words::default(),
        within: Vec::new(),
        holder: None,
    }
}

impl Open {
    fn begin(&mut self, tag: &StartTag<usize>) {
        let name: &[u8] = &tag.name;
        let ours = |kind: &Spanned<HtmlString>| ***kind == *b"text/happens-before";
        let holds = name == b"pre"
            || (name == b"script" && tag.attributes.get(&b"type"[..]).is_some_and(ours));
        if holds && self.held.is_none() {
            self.held = Some(Words::default());
            self.holder = Some(self.within.len());
        } else if name == b"br" {
            self.line();
        }
        if !VOID.contains(&name) && !tag.self_closing && self.within.len() < DEPTH_MAX {
            self.within.push(tag.name.clone());
        }
    }

    fn end(&mut self, name: &HtmlString) {
        if let Some(place) = self.within.iter().rposition(|open| open == name) {
            self.within.truncate(place);
            if self.holder.is_some_and(|holder| place <= holder) {
                self.holder = None;
            }
            if **name == *b"p" {
                self.line();
            }
        }
    }

    /// Adds a line break. Markdown turns those of plain text into `<p>` and `<br>` elements.
    fn line(&mut self) {
        let words = if self.holder.is_some() { self.held.as_mut() } else { Some(&mut self.plain) };
        words.into_iter().for_each(|words| words.add("\n", 0));
    }

    fn say(&mut self, said: &Spanned<HtmlString>) {
        let text = String::from_utf8_lossy(said);
        if let (Some(held), Some(_)) = (&mut self.held, self.holder) {
            held.add(&text, said.span.start);
        } else if self.within.iter().all(|name| **name == *b"p") {
            self.plain.add(&text, said.span.start);
        }
    }
}

fn closed(open: Open, lines: &LineIndex) -> Option<Tagged> {
    let is_in_file = open.given.is_none() && open.file.is_some();
    let words = open.given.or(open.file).or(open.held).unwrap_or(open.plain);
    let first = lines.line(words.from?);
    let said = words.text.trim_end().to_string();
    let (text, file) = if is_in_file { (String::new(), Some(said)) } else { (said + "\n", None) };
    Some(Tagged { first, text, file, options: open.options })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn one(html: &str) -> (u32, String, String) {
        let [tag] = &tagged(html)[..] else { panic!("{:?} in {html}", tagged(html)) };
        (tag.first, tag.text.clone(), tag.options.clone())
    }

    #[test]
    fn a_scenario_in_each_place_that_the_element_reads() {
        let read = |first, options: &str| (first, "seed 1\nnodes 3\n".into(), options.into());
        for (html, expected) in [
            ("<happens-before>\n\nseed 1\nnodes 3\n</happens-before>", read(3, "")),
            (
                "<happens-before at=1s><pre>\nseed 1\nnodes 3</pre></happens-before>",
                read(2, "at=1s"),
            ),
            (
                "<happens-before view=\"stage script\" loop><a href=x>Open <b>it</b></a><img src=y>\
                 <script type=\"text/happens-before\">seed 1\nnodes 3</script></happens-before>",
                read(1, "view=stage,script loop"),
            ),
            ("a\n<happens-before\n scenario=\"seed 1\nnodes 3\"></happens-before>", read(3, "")),
            ("<happens-before>\r\n\u{3000}seed 1\nnodes 3</happens-before>", read(2, "")),
            ("<happens-before><p>seed 1<br>nodes 3</p></happens-before>", read(1, "")),
            (
                "<happens-before><pre><code>seed&#32;1&#10;nodes 3</code></pre></happens-before>",
                read(1, ""),
            ),
        ] {
            assert_eq!(one(html), expected, "{html}");
        }
        let two =
            "<happens-before>seed 1</happens-before>\n<happens-before>seed 2</happens-before>";
        assert_eq!(tagged(two).iter().map(|tag| tag.first).collect::<Vec<_>>(), [1, 2]);
    }

    #[test]
    fn what_is_no_scenario() {
        for html in [
            "",
            "<!-- <happens-before>seed 1</happens-before> -->",
            "<happens-before>seed 1",
            "<happens-before><a href=x>Only a link</a></happens-before>",
        ] {
            assert!(tagged(html).is_empty(), "{html}");
        }
    }
}
