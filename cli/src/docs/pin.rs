//! Digest pins. A line such as `# digest: 7367808d334100ad (world 1, raft 1)` records the run that
//! a scenario's author saw, and the versions of the simulator and protocol that produced it. A pin
//! is a comment in the scenario because some Markdown tools allow only one word after a fence. This
//! module plays nothing.

use happens_before::declare::Declaration;
use happens_before::language::{Keyword, directives_in};
use happens_before::world;
use std::collections::BTreeMap;

/// A pin as it is written in a scenario.
pub struct Pin<'a> {
    /// Its line in the text, from 1.
    pub line: u32,
    /// Its text, from the `#` to the end of the versions. The comment may continue after that.
    pub written: &'a str,
    /// The pinned digest, or empty if it has not been filled in yet.
    digest: &'a str,
    /// The pinned versions. If they are empty, the digest must never change.
    versions: &'a str,
}

/// The result of comparing a pin with a run.
#[derive(Debug, PartialEq, Eq)]
pub enum Held {
    /// The digests match.
    Same,
    /// The pin is empty or malformed, or the run has changed without a change of version.
    Broken(String),
    /// The run has changed, but so has the version of the simulator or protocol, which allows that.
    Older(String),
}

/// All pins in a scenario. It normally has at most one.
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

/// The components that a version list names, without their version numbers.
fn without_numbers(versions: &str) -> String {
    versions.replace(|it: char| it.is_ascii_digit(), "")
}

/// The versions that determine a run of this protocol, such as `world 1, raft 1`.
fn versions(declaration: &Declaration) -> String {
    format!("world {}, {} {}", world::VERSION, declaration.name, declaration.version)
}

/// The line that pins a run, from its `#` on.
pub fn line(digest: &str, declaration: &Declaration) -> String {
    format!("# digest: {digest} ({})", versions(declaration))
}

impl Pin<'_> {
    /// Compares the pin with a run's digest.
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

/// A pin to update.
#[derive(Clone)]
pub struct Renewal {
    /// Its line in the file, from 1.
    pub line: u32,
    /// The current text.
    pub old: String,
    /// The replacement.
    pub new: String,
}

impl Renewal {
    /// Whether the pin is on that line. In HTML, a scenario's lines may differ from the file's.
    pub fn is_in(&self, lines: &[&str]) -> bool {
        lines.get(self.line as usize - 1).is_some_and(|line| line.contains(&self.old))
    }
}

/// The file with these pins updated, and every other byte unchanged.
pub fn renewed(file: &str, pins: &[Renewal]) -> String {
    let by_line = BTreeMap::from_iter(pins.iter().rev().map(|pin| (pin.line, pin)));
    let renew = |(number, line): (u32, &str)| match by_line.get(&number) {
        Some(pin) => line.replacen(&pin.old, &pin.new, 1),
        None => line.to_string(),
    };
    (1u32..).zip(file.split_inclusive('\n')).map(renew).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before::protocols::find;
    use std::assert_matches;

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
            assert_matches!(judged(broken), Held::Broken(_), "{broken}");
        }
        assert_matches!(judged("# digest: 0000000000000000"), Held::Broken(_), "any version");
        let older = judged("# digest: 0000000000000000 (world 0, raft 1)");
        assert_matches!(older, Held::Older(why) if why.contains("world 0, raft 1"));
        let now = line(other, raft);
        for same_rules in
            [now.clone() + " # by Ann", now.replace("raft", "paxos"), format!("end 1s {now}")]
        {
            assert_matches!(judged(&same_rules), Held::Broken(_), "{same_rules}");
        }
        assert_eq!(pins("\u{feff}# digest: x").count(), 1);
        assert_eq!(pins("# The digest: see below\nsay \"# digest: x\"\n").count(), 0);
    }

    #[test]
    fn a_pin_is_renewed_in_its_place() {
        let file = "a\r\n  # digest: x\r\n## b\n<a href=#c># digest: x</pre>";
        let pin = |line| Renewal { line, old: "# digest: x".into(), new: "# new".into() };
        assert_eq!(
            [2, 3, 4, 5].map(|line| pin(line).is_in(&Vec::from_iter(file.lines()))),
            [true, false, true, false]
        );
        let new = "a\r\n  # new\r\n## b\n<a href=#c># new</pre>";
        assert_eq!(renewed(file, &[pin(2), pin(4)]), new);
    }
}
