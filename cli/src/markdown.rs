//! Scenarios in Markdown: the fenced blocks whose info string begins with `happens-before`, and what
//! of a page is HTML. Reads CommonMark; where MkDocs or MDX see a fence and that does not, so does this.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use std::ops::{Range, RangeInclusive};

/// What marks a block as ours.
const INFO: &str = "happens-before";

/// A fenced block of ours.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fenced {
    /// Its lines with its fences, from 1.
    pub lines: RangeInclusive<u32>,
    /// Its content, without what a list or a quotation puts before each line.
    pub content: String,
    /// What stands after its name: `at=900ms view=stage`.
    pub options: String,
    /// It stands in indented code, and so is only shown; but MDX knows no such code, and plays it.
    pub is_shown: bool,
}

impl Fenced {
    /// Number of the first line of its content.
    pub fn first(&self) -> u32 {
        self.lines.start() + 1
    }
}

/// Every fenced `happens-before` block. A block inside a fenced block, a comment or the front matter
/// is none; a block without end goes as far as what holds it.
pub fn blocks(text: &str) -> Vec<Fenced> {
    let page = as_commonmark(text);
    let line =
        |at: usize| page.as_bytes()[..at].iter().filter(|&&it| it == b'\n').count() as u32 + 1;
    let mut found = Vec::new();
    let mut events = events(&page);
    while let Some((event, place)) = events.next() {
        let Event::Start(Tag::CodeBlock(kind)) = event else { continue };
        let within = events.by_ref().take_while(|(it, _)| *it != Event::End(TagEnd::CodeBlock));
        let said = |(event, _)| if let Event::Text(said) = event { Some(said) } else { None };
        let content: String = within.filter_map(said).map(|said| said.into_string()).collect();
        let first = || line(place.start);
        match kind {
            CodeBlockKind::Fenced(info) => found.extend(options(&info).map(|options| {
                let lines = first()..=line(place.start + page[place.clone()].trim_end().len());
                Fenced { lines, content, options, is_shown: false }
            })),
            CodeBlockKind::Indented if content.contains(INFO) => {
                // All of its indent at once: there may be thousands of spaces.
                let indent =
                    &content[..content.len() - content.trim_start_matches([' ', '\t']).len()];
                let lines = content.split_inclusive('\n');
                let bare: String = lines.map(|it| it.strip_prefix(indent).unwrap_or(it)).collect();
                found.extend(blocks(&bare).into_iter().map(|block| {
                    let lines = first() + block.lines.start() - 1..=first() + block.lines.end() - 1;
                    Fenced { lines, is_shown: true, ..block }
                }));
            }
            CodeBlockKind::Indented => {}
        }
    }
    found
}

/// The page with all its lines, in which nothing looks like a tag that a browser does not get as one.
pub fn html(text: &str) -> String {
    let mut bytes = text.as_bytes().to_vec();
    let mut is_indented = false;
    for (event, place) in events(&as_commonmark(text)) {
        let own = &mut bytes[place];
        match event {
            Event::Start(Tag::CodeBlock(kind)) => is_indented = kind == CodeBlockKind::Indented,
            Event::End(TagEnd::CodeBlock) => is_indented = false,
            Event::Start(Tag::BlockQuote(_)) => {
                for line in own.split_mut(|&it| it == b'\n') {
                    let before = line.iter_mut().take_while(|it| b"> \t".contains(it));
                    before.filter(|it| **it == b'>').take(1).for_each(|it| *it = b' ');
                }
            }
            Event::Text(_) | Event::Code(_) if !is_indented => {
                own.iter_mut().filter(|it| **it == b'<').for_each(|it| *it = b'(');
            }
            _ => {}
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

fn events(page: &str) -> impl Iterator<Item = (Event<'_>, Range<usize>)> {
    // The parser takes a rule and what follows it for front matter anywhere, tools only at the top.
    let has_matter = page.starts_with("---");
    let matter =
        if has_matter { Options::ENABLE_YAML_STYLE_METADATA_BLOCKS } else { Options::empty() };
    Parser::new_ext(page, matter | Options::ENABLE_FOOTNOTES).into_offset_iter()
}

/// A text of the same length in which CommonMark finds the fences that other dialects do.
fn as_commonmark(text: &str) -> String {
    let mut page = String::with_capacity(text.len());
    let mut lines = text.split_inclusive('\n').peekable();
    while let Some(line) = lines.next() {
        let line = line.strip_prefix('\u{feff}').map_or(line, |rest| {
            // Three bytes, and as many spaces change nothing.
            page.push_str("   ");
            rest
        });
        let (said, indent) = (line.trim(), line.len() - line.trim_start().len());
        let is_before_ours = lines.peek().is_some_and(|next| opens_ours(next));
        if ["!!! ", "??? ", "???+", "=== "].iter().any(|sign| said.starts_with(sign)) {
            // An admonition or a tab of MkDocs holds what is indented by four, as this item does.
            page.extend([&line[..indent], "-   ", &line[indent + 4..]]);
        } else if is_before_ours && is_tag(said) {
            // HTML would go on up to an empty line.
            let end = line.trim_end().len();
            page.extend([&" ".repeat(end), &line[end..]]);
        } else {
            page.push_str(line);
        }
    }
    page
}

fn is_tag(said: &str) -> bool {
    said.starts_with('<') && said.ends_with('>') && !said.starts_with("<!")
}

fn opens_ours(line: &str) -> bool {
    let line = line.trim_start();
    let info = line.trim_start_matches(['`', '~']);
    line.len() - info.len() >= 3 && options(info).is_some()
}

/// What stands after our name in an info string; nothing if it begins with another. As
/// `web/package/block.ts` reads it.
fn options(info: &str) -> Option<String> {
    let rest = info.trim_start().strip_prefix(INFO)?;
    let is_ours = rest.chars().next().is_none_or(|it| it.is_whitespace() || ",{".contains(it));
    is_ours.then(|| rest.replace(['{', '}'], " ").trim().trim_matches([' ', ',']).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    const BLOCK: &str = "```happens-before\nseed 1\n\n# a\n```\n";

    /// The block with this before its first line, and that before the others.
    fn within(first: &str, others: &str) -> String {
        format!("{first}{}\n", BLOCK.trim_end().replace('\n', &format!("\n{others}")))
    }

    #[test]
    fn a_block_wherever_a_tool_plays_it() {
        for (line, text) in [
            (2, format!("a\n{BLOCK}b\n")),
            (1, BLOCK.replace("```", "~~~")),
            (1, BLOCK.replace('\n', "\r\n")),
            (1, format!("\u{feff}{BLOCK}")),
            (1, within("- ", "  ")),
            (1, within("> 1. ", ">    ")),
            (2, format!("!!! note\n{}", within("    ", "    "))),
            (3, format!("=== \"Tab\"\n\n{}", within("    ", "    "))),
            (3, format!("<details>\n<summary>a</summary>\n{BLOCK}</details>\n")),
            (2, format!("::: tip\n{BLOCK}:::\n")),
            (4, format!("a\n\n---\n{BLOCK}\n---\n")),
            // Behind fences whose ends are easily missed.
            (5, format!("1. ```sh\n   ls\n   ```\n\n{BLOCK}")),
            (4, format!("> ```sh\n> ls\n\n{BLOCK}")),
            (5, format!("```md\n    ```\n> ```\n```\n{BLOCK}")),
        ] {
            let (content, options) = ("seed 1\n\n# a\n".to_string(), String::new());
            let block = Fenced { lines: line..=line + 4, content, options, is_shown: false };
            assert_eq!(blocks(&text), [block], "{text}");
        }
    }

    #[test]
    fn a_block_without_end_goes_as_far_as_what_holds_it() {
        assert_eq!(blocks("> ```happens-before\n> seed 1\n\n# Heading\n")[0].lines, 1..=2);
    }

    #[test]
    fn an_indented_block_is_shown() {
        let found = blocks(&format!("Write:\n\n{}", within("    ", "    ")));
        assert!(matches!(&found[..], [it] if it.is_shown && it.lines == (3..=7)), "{found:?}");
    }

    #[test]
    fn options_in_each_tool_s_manner() {
        for info in [" at=1s", ",at=1s", "{at=1s}", " {at=1s} ", " at=1s,"] {
            assert_eq!(options(&format!("{INFO}{info}")).as_deref(), Some("at=1s"), "{info}");
        }
    }

    #[test]
    fn what_is_no_block_of_ours() {
        for text in [
            "```rust\nhappens-before\n```\n".to_string(),
            "```happens-before-not\nx\n```\n".to_string(),
            "```happens-before``` in a line\nx\n".to_string(),
            format!("````markdown\n{BLOCK}````\n"),
            format!("<!--\n{BLOCK}-->\n"),
            format!("---\nsay: |\n{}---\n", within("  ", "  ")),
        ] {
            assert_eq!(blocks(&text), [], "{text}");
        }
    }

    #[test]
    fn only_tags_look_like_tags() {
        let text = "`<script>` if a<b\n```html\n<i>\n```\n> > <p>\n> > a->b</p>\n";
        assert_eq!(html(text), "`(script>` if a(b\n```html\n(i>\n```\n    <p>\n    a->b</p>\n");
    }
}
