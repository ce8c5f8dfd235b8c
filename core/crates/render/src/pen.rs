//! A small SVG writer: coordinates rounded to one decimal, escaped text and a few basic elements.

use alloc::string::String;
use core::fmt::Write;

/// Where text is anchored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Anchor {
    Start,
    Middle,
    End,
}

/// A buffer of SVG markup.
#[derive(Default)]
pub(super) struct Pen {
    /// The markup so far.
    pub out: String,
}

impl Pen {
    /// Appends markup without escaping it.
    pub fn raw(&mut self, markup: &str) -> &mut Self {
        self.out.push_str(markup);
        self
    }

    /// Writes a whole number.
    pub fn int(&mut self, n: u64) -> &mut Self {
        // Writing to a String cannot fail.
        let _ = write!(self.out, "{n}");
        self
    }

    /// Writes a coordinate rounded to one decimal, without a trailing ".0".
    pub fn num(&mut self, x: f64) -> &mut Self {
        let tenths = libm::round(x * 10.0);
        // Formatting a float is slow, and a plot has thousands of them.
        if tenths.abs() < 1e12 {
            let size = tenths.abs() as u64;
            self.raw(if tenths < 0.0 { "-" } else { "" }).int(size / 10);
            if !size.is_multiple_of(10) {
                self.raw(".").int(size % 10);
            }
        } else {
            let _ = write!(self.out, "{}", tenths / 10.0);
        }
        self
    }

    /// Writes a point as "x y".
    pub fn point(&mut self, (x, y): (f64, f64)) -> &mut Self {
        self.num(x).raw(" ").num(y)
    }

    /// Writes text with XML's five special characters escaped. Control characters become spaces,
    /// and U+FFFE and U+FFFF, which XML forbids, become U+FFFD.
    pub fn text(&mut self, text: &str) -> &mut Self {
        let mut rest = 0;
        for (i, letter) in text.char_indices() {
            let instead = match letter {
                '&' => "&amp;",
                '<' => "&lt;",
                '>' => "&gt;",
                '"' => "&quot;",
                '\'' => "&#39;",
                '\0'..='\x1f' => " ",
                '\u{fffe}' | '\u{ffff}' => "\u{fffd}",
                _ => continue,
            };
            self.raw(text.get(rest..i).unwrap_or_default()).raw(instead);
            rest = i + letter.len_utf8();
        }
        self.raw(text.get(rest..).unwrap_or_default());
        self
    }

    /// Writes ` name="number"`.
    pub fn attribute(&mut self, name: &str, value: f64) -> &mut Self {
        self.raw(" ").raw(name).raw("=\"").num(value).raw("\"")
    }

    /// Opens an element with a class, without closing its tag.
    pub fn open(&mut self, element: &str, class: &str) -> &mut Self {
        self.raw("<").raw(element).raw(" class=\"").raw(class).raw("\"")
    }

    /// Writes a circle.
    pub fn circle(&mut self, class: &str, (x, y): (f64, f64), r: f64) -> &mut Self {
        self.open("circle", class).attribute("cx", x).attribute("cy", y).attribute("r", r).raw("/>")
    }

    /// Writes a rounded rectangle, given its centre.
    pub fn rect(
        &mut self,
        class: &str,
        (x, y): (f64, f64),
        (width, height): (f64, f64),
        radius: f64,
    ) -> &mut Self {
        self.open("rect", class)
            .attribute("x", x - width / 2.0)
            .attribute("y", y - height / 2.0)
            .attribute("width", width)
            .attribute("height", height)
            .attribute("rx", radius)
            .raw("/>")
    }

    /// Writes a path with the path data `d`.
    pub fn path(&mut self, class: &str, d: &str) -> &mut Self {
        self.open("path", class).raw(" d=\"").raw(d).raw("\"/>")
    }

    /// Writes one line of text with its baseline at `y`.
    pub fn label(
        &mut self,
        class: &str,
        (x, y): (f64, f64),
        size: f64,
        anchor: Anchor,
        text: &str,
    ) -> &mut Self {
        self.open_label(class, (x, y), size, anchor).text(text).raw("</text>")
    }

    /// Opens a `<text>` element. The caller writes its content and closes it.
    pub fn open_label(
        &mut self,
        class: &str,
        (x, y): (f64, f64),
        size: f64,
        anchor: Anchor,
    ) -> &mut Self {
        self.open("text", class).attribute("x", x).attribute("y", y).attribute("font-size", size);
        match anchor {
            Anchor::Start => {}
            Anchor::Middle => {
                self.raw(" text-anchor=\"middle\"");
            }
            Anchor::End => {
                self.raw(" text-anchor=\"end\"");
            }
        }
        self.raw(">")
    }

    /// Adds a straight stroke to path data.
    pub fn stroke(&mut self, from: (f64, f64), to: (f64, f64)) -> &mut Self {
        self.raw("M").point(from).raw("L").point(to)
    }

    /// Returns the markup and clears the buffer.
    pub fn take(&mut self) -> String {
        core::mem::take(&mut self.out)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn written(x: f64) -> String {
        Pen::default().num(x).take()
    }

    #[test]
    fn numbers_are_rounded_to_one_decimal() {
        assert_eq!(written(0.0), "0");
        assert_eq!(written(-0.04), "0");
        assert_eq!(written(-0.06), "-0.1");
        assert_eq!(written(12.0), "12");
        assert_eq!(written(-12.34), "-12.3");
        assert_eq!(written(0.96), "1");
    }

    #[test]
    fn text_is_escaped() {
        let written = Pen::default().text("<b> & \"x\" 'y' \u{1}z").take();
        assert_eq!(written, "&lt;b&gt; &amp; &quot;x&quot; &#39;y&#39;  z");
        assert_eq!(Pen::default().text("é\u{fffe}<\u{ffff}").take(), "é\u{fffd}&lt;\u{fffd}");
    }
}
