//! The values in a history. Two are equal exactly if their format says so: in EDN a keyword is not
//! a string and a set is not a vector, and in JSON `1.0` is `1`.

use happens_before_consistency::linear;
use std::fmt::{self, Write};

/// A printed value is cut off after this many bytes.
const PRINTED_MAX: usize = 200;

/// An EDN or JSON value.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    #[default]
    Nil,
    Bool(bool),
    Int(i64),
    /// Any other number, in a canonical spelling so that equal numbers compare equal.
    Number(String),
    Text(String),
    /// A keyword, without its colon.
    Keyword(String),
    Symbol(String),
    Char(char),
    /// A vector, list or array.
    List(Vec<Value>),
    /// A set, with its elements sorted.
    Set(Vec<Value>),
    /// A map, with its entries sorted by key.
    Map(Vec<(Value, Value)>),
    Tagged(Box<(String, Value)>),
}

impl Value {
    /// Builds a map from these entries.
    ///
    /// # Errors
    /// Fails if a key occurs twice.
    pub fn map(mut entries: Vec<(Value, Value)>) -> Result<Value, String> {
        entries.sort_by(|(one, _), (other, _)| one.cmp(other));
        entries.shrink_to_fit();
        match entries.windows(2).find(|pair| pair[0].0 == pair[1].0) {
            Some(pair) => Err(format!("the key {} occurs twice in one map", pair[0].0)),
            None => Ok(Value::Map(entries)),
        }
    }

    /// An integer of any size, from decimal digits with an optional sign.
    pub fn integer(text: &str) -> Value {
        let digits = || text.trim_start_matches(['+', '-']).trim_start_matches('0');
        let sign = if text.starts_with('-') { "-" } else { "" };
        text.parse().map_or_else(|_| Value::Number(format!("{sign}{}", digits())), Value::Int)
    }

    /// The value without its tags.
    pub fn untagged(&self) -> &Value {
        match self {
            Value::Tagged(tagged) => tagged.1.untagged(),
            value => value,
        }
    }

    /// Looks up a keyword or string key in a map. Falls back to a case-insensitive match.
    pub fn get(&self, name: &str) -> Option<&Value> {
        let entries = self.entries()?;
        let exact = entries.iter().find(|(key, _)| key.word() == Some(name));
        let folded = |key: &Value| key.word().is_some_and(|key| key.eq_ignore_ascii_case(name));
        exact.or_else(|| entries.iter().find(|(key, _)| folded(key))).map(|(_, value)| value)
    }

    /// The entries of a map.
    pub fn entries(&self) -> Option<&[(Value, Value)]> {
        if let Value::Map(entries) = self.untagged() { Some(entries) } else { None }
    }

    /// The elements of a list.
    pub fn list(&self) -> Option<&[Value]> {
        if let Value::List(values) = self.untagged() { Some(values) } else { None }
    }

    /// The elements of a two-element list.
    pub fn pair(&self) -> Option<(&Value, &Value)> {
        if let [first, second] = self.list()? { Some((first, second)) } else { None }
    }

    /// The elements of a list or a set.
    pub fn elements(&self) -> Option<&[Value]> {
        if let Value::Set(values) = self.untagged() { Some(values) } else { self.list() }
    }

    /// The text of a string, keyword or symbol.
    pub fn word(&self) -> Option<&str> {
        match self {
            Value::Text(word) | Value::Keyword(word) | Value::Symbol(word) => Some(word),
            _ => None,
        }
    }

    pub fn int(&self) -> Option<i64> {
        if let Value::Int(number) = self { Some(*number) } else { None }
    }

    /// Formats the value for use as a name, such as a key, without quotes or colons.
    pub fn name(&self) -> String {
        format!("{self:#}")
    }

    /// Whether `test` holds for this value or for one inside it.
    pub fn any(&self, test: &mut impl FnMut(&Value) -> bool) -> bool {
        test(self)
            || match self {
                Value::List(values) | Value::Set(values) => values.iter().any(|it| it.any(test)),
                Value::Map(entries) => entries.iter().any(|it| it.0.any(test) || it.1.any(test)),
                Value::Tagged(tagged) => tagged.1.any(test),
                _ => false,
            }
    }

    /// Whether `answer` is this value with some of its nils filled in.
    pub fn is_completed_by(&self, answer: &Value) -> bool {
        match (self, answer) {
            (Value::Nil, _) => true,
            (Value::List(asked), Value::List(got)) => {
                asked.len() == got.len() && asked.iter().zip(got).all(|(a, b)| a.is_completed_by(b))
            }
            _ => self == answer,
        }
    }

    /// Converts from the consistency crate's value type.
    pub fn from_core(value: &linear::Value) -> Value {
        match value {
            linear::Value::Nil => Value::Nil,
            linear::Value::Bool(value) => Value::Bool(*value),
            linear::Value::Int(value) => Value::Int(*value),
            linear::Value::Text(text) => Value::Text(text.clone()),
            linear::Value::List(values) => {
                Value::List(values.iter().map(Value::from_core).collect())
            }
        }
    }

    /// Converts to the closest value of the consistency crate, which has fewer types.
    pub fn to_core(&self) -> linear::Value {
        let list = linear::Value::List;
        match self {
            Value::Nil => linear::Value::Nil,
            Value::Bool(value) => linear::Value::Bool(*value),
            Value::Int(value) => linear::Value::Int(*value),
            Value::Number(text)
            | Value::Text(text)
            | Value::Keyword(text)
            | Value::Symbol(text) => linear::Value::Text(text.clone()),
            Value::Char(value) => linear::Value::Text(value.to_string()),
            Value::List(values) | Value::Set(values) => {
                list(values.iter().map(Value::to_core).collect())
            }
            Value::Map(entries) => {
                list(entries.iter().map(|it| list(vec![it.0.to_core(), it.1.to_core()])).collect())
            }
            Value::Tagged(tagged) => tagged.1.to_core(),
        }
    }

    fn print(&self, out: &mut Printer) -> fmt::Result {
        match self {
            Value::Nil => out.write_str("nil"),
            Value::Bool(value) => write!(out, "{value}"),
            Value::Int(value) => write!(out, "{value}"),
            Value::Text(word) | Value::Keyword(word) if out.bare => out.write_str(word),
            Value::Number(word) | Value::Symbol(word) => out.write_str(word),
            Value::Text(text) => write!(out, "{text:?}"),
            Value::Keyword(word) => write!(out, ":{word}"),
            Value::Char(value) => write!(out, "\\{value}"),
            Value::List(values) => out.sequence("[", values.iter(), "]"),
            Value::Set(values) => out.sequence("#{", values.iter(), "}"),
            Value::Map(entries) => {
                out.sequence("{", entries.iter().flat_map(|(key, value)| [key, value]), "}")
            }
            Value::Tagged(tagged) => {
                write!(out, "#{} ", tagged.0)?;
                tagged.1.print(out)
            }
        }
    }
}

/// Prints the value as EDN, cut off if it is long. `{:#}` leaves out quotes and colons.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut out = Printer { text: String::new(), bare: f.alternate() };
        if self.print(&mut out).is_err() {
            out.text.push('…');
        }
        f.write_str(&crate::text::one_line(&out.text))
    }
}

/// Collects a printed value, and fails when it reaches the length limit.
struct Printer {
    text: String,
    bare: bool,
}

impl Printer {
    fn sequence<'a>(
        &mut self,
        opener: &str,
        values: impl Iterator<Item = &'a Value>,
        closer: &str,
    ) -> fmt::Result {
        self.write_str(opener)?;
        for (index, value) in values.enumerate() {
            self.write_str(if index == 0 { "" } else { " " })?;
            value.print(self)?;
        }
        self.write_str(closer)
    }
}

impl Write for Printer {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        let fits = text.floor_char_boundary(PRINTED_MAX - self.text.len());
        self.text.push_str(&text[..fits]);
        if fits == text.len() { Ok(()) } else { Err(fmt::Error) }
    }
}

/// A value that serves as a key, and is printed as a name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub Value);

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#}", self.0)
    }
}
