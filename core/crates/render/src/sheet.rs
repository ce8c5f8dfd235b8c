//! A picture that stands alone: words above, a drawing below, and its own colours, so that any
//! viewer of SVG shows it. Knows neither what the words say nor what is drawn.

use super::layout::Size;
use super::pen::{Anchor, Pen};
use super::style;
use alloc::string::String;
use alloc::vec::Vec;

/// Whose colours a picture has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Those that the reader prefers, light or dark: one file for both.
    #[default]
    Auto,
    /// On white.
    Light,
    /// On black.
    Dark,
}

impl Theme {
    /// The theme of that name: "auto", "light" or "dark".
    pub fn named(name: &str) -> Option<Theme> {
        match name {
            "auto" => Some(Theme::Auto),
            "light" => Some(Theme::Light),
            "dark" => Some(Theme::Dark),
            _ => None,
        }
    }
}

/// What stands above a drawing, and what it says to those who do not see it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Words {
    /// Its name.
    pub title: String,
    /// All that is to be seen, in words.
    pub description: String,
    /// What is said of the instant, in large letters.
    pub caption: String,
    /// What runs here, and when: in small ones.
    pub about: String,
    /// Room for so many lines of the caption, however many it has: pictures of one film are of
    /// one height.
    pub lines: usize,
}

/// Sizes of the words, px.
struct Head {
    margin: f64,
    caption: f64,
    line: f64,
    first: f64,
    about: f64,
    below: f64,
    /// Lines that a caption may have.
    lines: usize,
}

const WIDE: Head = Head {
    margin: 28.0,
    caption: 20.0,
    line: 26.0,
    first: 40.0,
    about: 13.0,
    below: 22.0,
    lines: 2,
};
const NARROW: Head = Head {
    margin: 16.0,
    caption: 16.0,
    line: 21.0,
    first: 30.0,
    about: 12.0,
    below: 19.0,
    lines: 4,
};
/// Below this width words are small.
const NARROW_UNDER: f64 = 500.0;
/// Estimated width of a letter, a share of its size.
const LETTER: f64 = 0.54;

/// Writes a picture; `draw` gets the y at which the drawing begins.
pub(super) fn sheet(
    words: &Words,
    theme: Theme,
    body: Size,
    draw: impl FnOnce(&mut Pen, f64),
) -> String {
    let head = if body.width < NARROW_UNDER { &NARROW } else { &WIDE };
    let letters = (body.width - 2.0 * head.margin) / (head.caption * LETTER);
    let caption = wrapped(&words.caption, letters as usize, head.lines);
    let below = |lines: usize| head.first + (lines.max(1) - 1) as f64 * head.line + head.below;
    let top = below(words.lines.max(caption.len())) + head.below / 2.0;
    let height = top + body.height;
    let mut pen = Pen::default();
    pen.raw("<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"hb-picture\" viewBox=\"0 0 ");
    pen.num(body.width).raw(" ").num(height).raw("\"");
    pen.attribute("width", body.width).attribute("height", height);
    pen.raw(" role=\"img\"><title>").text(&words.title).raw("</title><desc>");
    pen.text(&words.description).raw("</desc><style>").raw(&style::alone(theme));
    pen.raw("</style>");
    pen.rect("hb-fs", (body.width / 2.0, height / 2.0), (body.width, height), 0.0);
    for (k, line) in caption.iter().enumerate() {
        let at = (head.margin, head.first + k as f64 * head.line);
        pen.label("hb-title hb-fi", at, head.caption, Anchor::Start, line);
    }
    let at = (head.margin, below(caption.len()));
    pen.label("hb-note hb-f3", at, head.about, Anchor::Start, &words.about);
    draw(&mut pen, top);
    pen.raw("</svg>\n").take()
}

/// A text in lines of at most so many letters, parted between words; the last one that there is
/// room for says by "…" that there was more.
fn wrapped(text: &str, most: usize, lines_max: usize) -> Vec<String> {
    let letters = |text: &str| text.chars().count();
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let full = lines.len() == lines_max;
        match lines.last_mut() {
            Some(last) if letters(last) + 1 + letters(word) <= most => {
                last.push(' ');
                last.push_str(word);
            }
            Some(last) if full => {
                last.push('…');
                break;
            }
            _ => lines.push(word.into()),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_caption_is_parted_between_words_and_says_when_it_is_cut() {
        assert_eq!(wrapped("one two three", 7, 2), ["one two", "three"]);
        assert_eq!(wrapped("one two three four", 7, 2), ["one two", "three…"]);
        assert_eq!(wrapped("  ", 7, 2), [""; 0]);
        assert_eq!(wrapped("überlange Wörter", 5, 3), ["überlange", "Wörter"]);
    }

    #[test]
    fn words_are_escaped_and_pictures_of_one_film_are_of_one_height() {
        let body = Size { width: 904.0, height: 100.0 };
        let words = |caption: &str| Words {
            title: "a < b".into(),
            caption: caption.into(),
            lines: 2,
            ..Words::default()
        };
        let height = |svg: &str| svg.split("height=\"").nth(1).map(|rest| String::from(&rest[..5]));
        let short = sheet(&words("one"), Theme::Auto, body, |_, _| {});
        let long = sheet(&words(&"word ".repeat(30)), Theme::Auto, body, |_, _| {});
        assert!(short.contains("<title>a &lt; b</title>"));
        assert_eq!(height(&short), height(&long));
    }
}
