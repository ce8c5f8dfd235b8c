//! Builds or changes a scenario's source line by line, for tools that generate scenarios.

use super::cursor::Dialect;
use super::validate::unique_setting;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Display};

/// The lines of a scenario that is being edited. Nothing is validated until the result is parsed.
#[derive(Clone, Debug)]
pub struct Draft(Vec<String>);

impl Draft {
    /// Starts from this source.
    pub fn new(text: &str) -> Draft {
        Draft(text.lines().map(ToString::to_string).collect())
    }

    /// Adds a line. A setting that a scenario can have only once, such as `nodes`, `set timeout` or
    /// `client c1`, replaces the existing one.
    pub fn put(&mut self, line: impl Display) {
        let line = line.to_string();
        let dialect = Dialect::of(self.0.iter().map(String::as_str));
        let setting = |line: &str| unique_setting(&dialect.kind_of(line)?);
        let first_word = line.split(' ').next().unwrap_or_default();
        let existing = setting(&line).and_then(|new| {
            let is_same = |old: &String| {
                old.trim_start().starts_with(first_word) && setting(old).as_ref() == Some(&new)
            };
            self.0.iter().position(is_same)
        });
        match existing {
            Some(index) => self.0[index] = line,
            None => self.0.push(line),
        }
    }

    /// Removes every line that begins with these whole words, and returns whether there was one.
    pub fn remove(&mut self, words: &str) -> bool {
        let before = self.0.len();
        self.0.retain(|line| strip_words(line, words).is_none());
        self.0.len() < before
    }

    /// The rest of the first line that begins with these whole words: `get("nodes")` is `"5"`.
    pub fn get(&self, words: &str) -> Option<&str> {
        self.0.iter().find_map(|line| strip_words(line, words))
    }

    /// Whether the parameter is set to this value.
    pub fn is_set(&self, parameter: &str, value: &str) -> bool {
        self.get(&format!("set {parameter}")) == Some(value)
    }
}

fn strip_words<'a>(line: &'a str, words: &str) -> Option<&'a str> {
    let rest = line.trim().strip_prefix(words)?;
    (rest.is_empty() || rest.starts_with(' ')).then(|| rest.trim_start())
}

impl Display for Draft {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|line| writeln!(f, "{line}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_setting_replaces_its_line_and_an_action_is_added() {
        let mut draft = Draft::new("nodes 3\nset r 1\nclient c1\nclient c10\nat 1s heal");
        for line in ["nodes 5", "set w 2", "client c1 at n2", "at 2s heal"] {
            draft.put(line);
        }
        assert!(draft.remove("at 1s") && !draft.remove("client c"));
        assert_eq!(draft.get("nodes"), Some("5"));
        assert!(draft.is_set("w", "2"));
        let lines = "nodes 5\nset r 1\nclient c1 at n2\nclient c10\nset w 2\nat 2s heal\n";
        assert_eq!(draft.to_string(), lines);
    }
}
