//! Parses the subset of EDN that histories use, and Clojure's extensions to it: vars, regular
//! expressions, metadata and namespaced maps. A custom parser is needed to accept tagged records of
//! unknown types and to track line numbers.

mod atoms;

use super::{Record, Unreadable};
use crate::limits;
use crate::value::Value;
use atoms::atom;

/// Whether a line starts like an EDN record or a sequence of records.
pub fn looks_so(line: &str) -> bool {
    match line.strip_prefix(['[', '(']).map(str::trim_start) {
        Some(rest) => {
            let second = rest.split_whitespace().nth(1).unwrap_or_default();
            rest.is_empty()
                || rest.starts_with(['{', '[', '#', ';', ']', ')'])
                || second.starts_with(':')
        }
        // A line that starts with `# ` is probably a shell prompt.
        None => line.starts_with(['{', '#']) && !line.starts_with("# "),
    }
}

/// The records of a text: either the elements of one sequence, or values one after another.
pub fn records(text: &str) -> impl Iterator<Item = Record> {
    let mut reader = Reader::new(text);
    let mut sequence = Some(reader.open());
    std::iter::from_fn(move || {
        let open = sequence.take()?;
        let record = open.clone().and_then(|open| reader.record(open)).transpose()?;
        sequence = record.is_ok().then_some(open);
        Some(record)
    })
}

/// Parses the first value in a text, and returns it with the remaining text.
pub fn first_value(text: &str) -> Result<(Value, &str), Unreadable> {
    let mut reader = Reader::new(text);
    Ok((reader.value()?, reader.rest))
}

/// Parses a text that holds exactly one value.
pub fn whole_value(text: &str) -> Option<Value> {
    first_value(text).ok().filter(|(_, rest)| rest.trim().is_empty()).map(|(value, _)| value)
}

/// The sequence that encloses the records, if any: its closing bracket and its first line.
type Sequence = Option<(char, usize)>;

#[derive(Clone)]
struct Reader<'a> {
    rest: &'a str,
    line: usize,
    depth: usize,
    /// The number of values read in the current record. `start` is the length of `rest` at its
    /// start.
    count: usize,
    start: usize,
}

impl<'a> Reader<'a> {
    fn new(text: &'a str) -> Self {
        Reader { rest: text, line: 1, depth: 0, count: 0, start: text.len() }
    }

    /// Enters the sequence around the records, if there is one.
    fn open(&mut self) -> Result<Sequence, Unreadable> {
        self.skip()?;
        let closer = match self.rest.chars().next() {
            Some('(') => ')',
            Some('[') if !self.is_at_event()? => ']',
            _ => return Ok(None),
        };
        self.take();
        Ok(Some((closer, self.line)))
    }

    fn record(&mut self, sequence: Sequence) -> Result<Option<(usize, Value)>, Unreadable> {
        (self.count, self.start) = (0, self.rest.len());
        self.skip()?;
        match (self.rest.chars().next(), sequence) {
            (None, None) => Ok(None),
            (None, Some((_, begin))) => {
                self.wrong(format!("the collection that begins on line {begin} is never closed"))
            }
            (Some(next), Some((closer, _))) if next == closer => {
                self.take();
                self.skip()?;
                if self.rest.is_empty() {
                    Ok(None)
                } else {
                    self.wrong("unexpected text after the end of the data")
                }
            }
            _ => {
                self.start = self.rest.len();
                Ok(Some((self.line, self.value()?)))
            }
        }
    }

    fn check_length(&self) -> Result<(), Unreadable> {
        limits::check_record(self.start - self.rest.len(), self.line)
    }

    /// Whether the next vector is a single `[process type f value]`, rather than a vector of
    /// records.
    fn is_at_event(&self) -> Result<bool, Unreadable> {
        let mut ahead = self.clone();
        ahead.take();
        ahead.skip()?;
        Ok(ahead.rest.starts_with(|c: char| c == ':' || c.is_ascii_digit()))
    }

    fn wrong<T>(&self, reason: impl Into<String>) -> Result<T, Unreadable> {
        Err(Unreadable::new(self.line, reason))
    }

    fn take(&mut self) -> Option<char> {
        let next = self.rest.chars().next()?;
        self.rest = &self.rest[next.len_utf8()..];
        self.line += usize::from(next == '\n');
        Some(next)
    }

    /// Skips white space, commas, comments and values discarded with `#_`.
    fn skip(&mut self) -> Result<(), Unreadable> {
        loop {
            match self.rest.as_bytes() {
                [b'#', b'_', ..] => {
                    self.rest = &self.rest[2..];
                    self.value()?;
                }
                [b';', ..] => {
                    let end = self.rest.find('\n').unwrap_or(self.rest.len());
                    self.rest = &self.rest[end..];
                }
                [b' ' | b',', ..] => self.rest = &self.rest[1..],
                [b'!'..=b'~', ..] => return Ok(()),
                _ if self.rest.starts_with(char::is_whitespace) => drop(self.take()),
                _ => return Ok(()),
            }
        }
    }

    fn value(&mut self) -> Result<Value, Unreadable> {
        self.depth += 1;
        self.count += 1;
        limits::check_value(self.count, self.depth).or_else(|reason| self.wrong(reason))?;
        self.skip()?;
        let value = self.bare_value()?;
        self.depth -= 1;
        self.check_length()?;
        Ok(value)
    }

    fn bare_value(&mut self) -> Result<Value, Unreadable> {
        match self.rest.chars().next() {
            None => self.wrong("the input ends where a value was expected"),
            Some('[') => Ok(Value::List(self.sequence(']')?)),
            Some('(') => Ok(Value::List(self.sequence(')')?)),
            Some('{') => self.map(),
            Some('"') => self.string(),
            Some('#') => self.dispatch(),
            Some('^') => {
                // Drop the metadata, because it does not affect equality.
                self.take();
                self.value()?;
                self.value()
            }
            Some('\\') => self.character(),
            Some(closer @ (']' | ')' | '}')) => self.wrong(format!("unmatched {closer}")),
            Some(_) => match self.symbol() {
                "" => self.wrong("this is not a valid EDN value"),
                symbol => Ok(atom(symbol)),
            },
        }
    }

    /// Parses a form that starts with `#`.
    fn dispatch(&mut self) -> Result<Value, Unreadable> {
        self.take();
        if self.rest.starts_with('{') {
            let mut values = self.sequence('}')?;
            values.sort();
            return Ok(Value::Set(values));
        }
        if self.rest.starts_with('<') {
            return self.object();
        }
        let tag = self.symbol();
        if tag.starts_with('#') {
            return Ok(Value::Number(format!("#{tag}")));
        }
        if tag.starts_with('\'') {
            return Ok(Value::Symbol(format!("#{tag}")));
        }
        match (tag.strip_prefix(':'), self.value()?) {
            (Some(namespace), Value::Map(entries)) => {
                if namespace.len().saturating_mul(entries.len()) > limits::RECORD_BYTES_MAX {
                    return self.wrong("the namespace of this map is too long");
                }
                let entry = |(key, value)| (atoms::qualified(namespace, key), value);
                Value::map(entries.into_iter().map(entry).collect()).or_else(|it| self.wrong(it))
            }
            (_, Value::Text(id)) if tag == "uuid" => {
                Ok(tagged(tag, Value::Text(id.to_lowercase())))
            }
            (_, value) => Ok(tagged(tag, value)),
        }
    }

    /// Parses `#<Class text>`, which is how Clojure printed Java objects before version 1.7.
    fn object(&mut self) -> Result<Value, Unreadable> {
        let mut depth = 0;
        let end = self.rest.find(|it| {
            depth += i32::from(it == '<') - i32::from(it == '>');
            depth == 0 || it == '\n'
        });
        let Some(end) = end.filter(|_| depth == 0) else {
            return self.wrong("#< is never closed");
        };
        let (object, rest) = self.rest.split_at(end + 1);
        self.rest = rest;
        Ok(Value::Symbol(format!("#{object}")))
    }

    /// Parses a character literal such as `\a`, `\newline` or `\u0041`.
    fn character(&mut self) -> Result<Value, Unreadable> {
        self.take();
        let Some(first) = self.take() else {
            return self.wrong("the input ends where a character was expected");
        };
        let name = first.to_string() + self.symbol();
        let code = |digits: Option<&str>, radix| {
            digits.and_then(|it| u32::from_str_radix(it, radix).ok()).and_then(char::from_u32)
        };
        let known = match name.as_str() {
            "newline" => Some('\n'),
            "space" => Some(' '),
            "tab" => Some('\t'),
            "return" => Some('\r'),
            "formfeed" => Some('\u{c}'),
            "backspace" => Some('\u{8}'),
            name if name.len() == 5 => code(name.strip_prefix('u'), 16),
            name if name.len() == first.len_utf8() => Some(first),
            _ => None,
        };
        Ok(known.map_or_else(|| Value::Symbol(format!("\\{name}")), Value::Char))
    }

    fn symbol(&mut self) -> &'a str {
        let ends = |c: char| {
            matches!(c, ',' | ';' | '"' | '(' | ')' | '[' | ']' | '{' | '}') || c.is_whitespace()
        };
        let end = self.rest.find(ends).unwrap_or(self.rest.len());
        let (symbol, rest) = self.rest.split_at(end);
        self.rest = rest;
        symbol
    }

    fn sequence(&mut self, closer: char) -> Result<Vec<Value>, Unreadable> {
        let begin = self.line;
        self.take();
        let mut values = Vec::new();
        loop {
            self.skip()?;
            if self.rest.is_empty() {
                return self
                    .wrong(format!("the collection that begins on line {begin} is never closed"));
            }
            if self.rest.starts_with(closer) {
                self.take();
                values.shrink_to_fit();
                return Ok(values);
            }
            values.push(self.value()?);
        }
    }

    fn map(&mut self) -> Result<Value, Unreadable> {
        let values = self.sequence('}')?;
        if values.len() % 2 != 0 {
            return self.wrong("a key of this map has no value");
        }
        let mut entries = Vec::with_capacity(values.len() / 2);
        let mut values = values.into_iter();
        while let (Some(key), Some(value)) = (values.next(), values.next()) {
            entries.push((key, value));
        }
        Value::map(entries).or_else(|reason| self.wrong(reason))
    }

    fn string(&mut self) -> Result<Value, Unreadable> {
        let begin = self.line;
        self.take();
        let mut string = String::new();
        loop {
            self.check_length()?;
            match self.take() {
                None => {
                    return self
                        .wrong(format!("the string that begins on line {begin} is never closed"));
                }
                Some('"') => return Ok(Value::Text(string)),
                Some('\\') => match self.take() {
                    Some('n') => string.push('\n'),
                    Some('t') => string.push('\t'),
                    Some('r') => string.push('\r'),
                    Some('b') => string.push('\u{8}'),
                    Some('f') => string.push('\u{c}'),
                    Some('u') => self.unicode_escape(&mut string)?,
                    Some(other) => string.push(other),
                    None => {}
                },
                Some(other) => string.push(other),
            }
        }
    }

    /// Parses the digits after `\u`, and the second half of a surrogate pair if one follows.
    fn unicode_escape(&mut self, string: &mut String) -> Result<(), Unreadable> {
        let unit = |text: &str| u16::from_str_radix(text.get(..4)?, 16).ok();
        let Some(first) = unit(self.rest) else {
            return self.wrong("\\u must be followed by the four hex digits of a valid character");
        };
        self.rest = &self.rest[4..];
        let second = self.rest.strip_prefix("\\u").and_then(unit);
        match char::decode_utf16([first].into_iter().chain(second)).next() {
            Some(Ok(character)) => {
                self.rest = &self.rest[6 * (character.len_utf16() - 1)..];
                string.push(character);
            }
            // Java strings may hold an unpaired surrogate but Rust strings may not, so keep it
            // escaped.
            _ => string.push_str(&format!("\\u{first:04x}")),
        }
        Ok(())
    }
}

fn tagged(tag: &str, value: Value) -> Value {
    Value::Tagged(Box::new((tag.to_string(), value)))
}
