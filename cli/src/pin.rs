//! Pins: the line `# digest: 7367808d334100ad (world 1, raft 1)` of a scenario says which run its
//! author saw, and under which versions of the rules. A comment, because that is all that every
//! Markdown tool leaves as it is: not all of them allow more than a word behind a fence. Never
//! plays anything.

use crate::file::lines;
use happens_before::declare::Declaration;
use happens_before::language::{Keyword, directives_in};
use happens_before::world;

/// A pin as it stands in a text.
pub struct Pin<'a> {
    /// Its line in the text, from 1.
    pub line: u32,
    /// From its `#` to the end of its versions; more may be said behind it.
    pub written: &'a str,
    /// As it is written; empty where one is still to be put.
    digest: &'a str,
    /// As they are written; empty: the digest must never change.
    versions: &'a str,
}

/// What a run says of a pin.
#[derive(Debug, PartialEq, Eq)]
pub enum Held {
    /// It is the run that was pinned.
    Same,
    /// It is another run, and should not be.
    Broken(String),
    /// It is another run, as it may be: the rules have a newer version.
    Older(String),
}

/// All pins of a text; one is enough.
pub fn pins(text: &str) -> impl Iterator<Item = Pin<'_>> {
    (1u32..).zip(text.lines()).filter_map(|(line, source)| {
        let pin = directives_in(source).find(|it| it.keyword == Keyword::Digest)?;
        // After `//` it is an ordinary comment.
        let before = source[..source.rfind(pin.source)?].trim_end().strip_suffix('#')?;
        let (comment, said) = (source[before.len()..].trim_end(), pin.text);
        let (digest, rest) = said.split_at(said.find(char::is_whitespace).unwrap_or(said.len()));
        let enclosed = rest.trim_start().strip_prefix('(').and_then(|rest| rest.split_once(')'));
        let (versions, rest) = enclosed.unwrap_or(("", rest));
        let written = comment[..comment.len() - rest.len()].trim_end();
        Some(Pin { line, written, digest, versions })
    })
}

/// Of which rules these are versions.
fn without_numbers(versions: &str) -> String {
    versions.replace(|it: char| it.is_ascii_digit(), "")
}

/// What decides how a text of this protocol runs: `world 1, raft 1`.
fn versions(declaration: &Declaration) -> String {
    format!("world {}, {} {}", world::VERSION, declaration.name, declaration.version)
}

/// The line that pins a run, from its `#` on.
pub fn line(digest: &str, declaration: &Declaration) -> String {
    format!("# digest: {digest} ({})", versions(declaration))
}

impl Pin<'_> {
    /// Holds the pin against the digest of the run.
    pub fn judge(&self, digest: &str, declaration: &Declaration) -> Held {
        let well_formed = self.digest.len() == 16
            && self.digest.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
        let now = versions(declaration);
        if self.digest.is_empty() {
            Held::Broken(format!("no digest is pinned yet; run --update to pin {digest}"))
        } else if !well_formed {
            let what =
                format!("“{}” is not a digest, which has 16 hex digits (0-9 and a-f)", self.digest);
            Held::Broken(format!("{what}; run --update to write it"))
        } else if self.digest == digest {
            Held::Same
        } else if self.versions == now || without_numbers(self.versions) != without_numbers(&now) {
            let what = format!(
                "the run has changed: the pinned digest is {}, but it is now {digest}",
                self.digest
            );
            Held::Broken(format!("{what}; check the run, then use --update"))
        } else {
            let what = format!("the digest was pinned with {}, but this is {now}", self.versions);
            Held::Older(format!("{what}, and the run has changed; check it, then use --update"))
        }
    }
}

/// A pin that is to be written anew.
#[derive(Clone)]
pub struct Renewal {
    /// Of the file, from 1.
    pub line: u32,
    /// As it is written.
    pub old: String,
    /// As it should be.
    pub new: String,
}

impl Renewal {
    /// Whether it stands in that line. In HTML, the lines of a scenario need not be those of the file.
    pub fn is_in(&self, file: &str) -> bool {
        lines(file).nth(self.line as usize - 1).is_some_and(|line| line.contains(&self.old))
    }
}

/// A file with these pins written anew; all else stays byte for byte.
pub fn renewed(file: &str, pins: &[Renewal]) -> String {
    let renew = |(number, line): (u32, &str)| match pins.iter().find(|pin| pin.line == number) {
        Some(pin) => line.replacen(&pin.old, &pin.new, 1),
        None => line.to_string(),
    };
    (1u32..).zip(lines(file)).map(renew).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before::protocols::find;

    const DIGEST: &str = "7367808d334100ad";

    fn judged(comment: &str) -> Held {
        let raft = find("raft").expect("raft is registered").declaration;
        let text = format!("protocol raft\n{comment}\n");
        let pin = pins(&text).next().expect("a pin");
        assert_eq!(pin.line, 2);
        pin.judge(DIGEST, raft)
    }

    #[test]
    fn a_pin_holds_or_says_why_not() {
        let raft = find("raft").expect("raft is registered").declaration;
        assert_eq!(judged(&line(DIGEST, raft)), Held::Same);
        assert_eq!(judged("#digest:7367808d334100ad"), Held::Same);
        let other = "0000000000000000";
        for broken in
            ["# digest:", "# digest: 7367", "# digest: 7367808D334100AD", &line(other, raft)]
        {
            assert!(matches!(judged(broken), Held::Broken(_)), "{broken}");
        }
        assert!(matches!(judged("# digest: 0000000000000000"), Held::Broken(_)), "any version");
        let older = judged("# digest: 0000000000000000 (world 0, raft 1)");
        assert!(matches!(older, Held::Older(why) if why.contains("world 0, raft 1")));
        let now = line(other, raft);
        for same_rules in
            [now.clone() + " # by Ann", now.replace("raft", "paxos"), format!("end 1s {now}")]
        {
            assert!(matches!(judged(&same_rules), Held::Broken(_)), "{same_rules}");
        }
        assert_eq!(pins("\u{feff}# digest: x").count(), 1);
        assert_eq!(pins("# The digest: see below\nsay \"# digest: x\"\n").count(), 0);
    }

    #[test]
    fn a_pin_is_renewed_in_its_place() {
        let file = "a\r\n  # digest: x\r\n## b\n<a href=#c># digest: x</pre>";
        let pin = |line| Renewal { line, old: "# digest: x".into(), new: "# new".into() };
        assert_eq!([2, 3, 4, 5].map(|line| pin(line).is_in(file)), [true, false, true, false]);
        let new = "a\r\n  # new\r\n## b\n<a href=#c># new</pre>";
        assert_eq!(renewed(file, &[pin(2), pin(4)]), new);
    }
}
