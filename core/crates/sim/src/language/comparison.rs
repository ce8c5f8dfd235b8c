//! Comparisons in properties: `n1 term > 3`, `n2 offset <= 5ms`, `answered < 10`. This module parses
//! and evaluates them.

use super::cursor::{Cursor, Mention, ParseResult};
use super::lex::{TokenKind, lex};
use super::print::Quoted;
use super::quantity::magnitude;
use super::tree::Property;
use crate::declare::Suffix;
use crate::measure::Measure;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Display};

/// Each spelling of an operator with its canonical form. Longer spellings come first.
pub(crate) const OPERATORS: &[(&str, &str)] = &[
    ("<=", "<="),
    (">=", ">="),
    ("=<", "<="),
    ("=>", ">="),
    ("==", "="),
    ("!=", "!="),
    ("<>", "!="),
    ("≤", "<="),
    ("≥", ">="),
    ("≠", "!="),
    ("<", "<"),
    (">", ">"),
    ("=", "="),
];

/// The characters that an operator can begin with.
pub(crate) const OPERATOR_CHARS: [char; 7] = ['<', '>', '=', '!', '≤', '≥', '≠'];

/// The word that begins a count of messages.
pub(crate) const MESSAGES: &str = "messages";

/// A value in a property: words separated by single spaces, or any text in quotes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Literal {
    /// The value, without quotes.
    pub text: String,
    /// Whether it is in quotes, which makes it text even if it looks like a number.
    pub is_quoted: bool,
}

impl Literal {
    /// Reads the form that `Display` prints.
    pub(crate) fn parse(source: &str) -> Literal {
        let lexed = source.starts_with('"').then(|| lex(1, source).ok()).flatten();
        match lexed.as_ref().and_then(|lexed| lexed.tokens.first()) {
            Some(token) => Literal { text: token.content(), is_quoted: true },
            None => Literal { text: source.into(), is_quoted: false },
        }
    }
}

impl Display for Literal {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        if self.is_quoted { Quoted(&self.text).fmt(f) } else { f.write_str(&self.text) }
    }
}

/// What a property asks of a node's field.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FieldValue {
    /// `n1 log 1 1 2`: it is this value, or another spelling of the same time.
    Is(Literal),
    /// `n1 term >= 3`: it meets this comparison.
    Compared(Comparison),
}

impl FieldValue {
    /// Whether a field with this text matches. Returns `None` if the two cannot be compared.
    pub fn holds_of(&self, text: &str) -> Option<bool> {
        match self {
            FieldValue::Is(it) => {
                Some(text == it.text || !it.is_quoted && is_same_time(text, &it.text))
            }
            FieldValue::Compared(comparison) => comparison.holds_of(text),
        }
    }
}

impl Display for FieldValue {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            FieldValue::Is(literal) => literal.fmt(f),
            FieldValue::Compared(comparison) => comparison.fmt(f),
        }
    }
}

/// An operator and the value on its right.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Comparison {
    /// `<`, `<=`, `=`, `!=`, `>=` or `>`.
    pub operator: &'static str,
    /// The value on the right.
    pub operand: Literal,
}

impl Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{} {}", self.operator, self.operand)
    }
}

impl Comparison {
    /// Evaluates the comparison with `text` as its left side. Returns `None` if the operator needs
    /// an ordering and there is none: `text` is not a number, or the two sides have different
    /// units.
    pub fn holds_of(&self, text: &str) -> Option<bool> {
        let ((left, left_unit), (right, right_unit)) =
            (split_suffix(text), split_suffix(&self.operand.text));
        let numbers = magnitude(left).zip(magnitude(right)).filter(|_| !self.operand.is_quoted);
        let numbers = numbers.filter(|(left, right)| left.1 == right.1 || right.0 == 0);
        let numbers = numbers.filter(|_| right_unit.is_none() || right_unit == left_unit);
        let ordering = numbers.map(|(left, right)| left.0.cmp(&right.0));
        let equal = ordering.map_or_else(|| text == self.operand.text, |ordering| ordering.is_eq());
        Some(match self.operator {
            "=" => equal,
            "!=" => !equal,
            "<" => ordering?.is_lt(),
            "<=" => ordering?.is_le(),
            ">" => ordering?.is_gt(),
            _ => ordering?.is_ge(),
        })
    }
}

/// Splits off a number's `%`, `/s` or `ppm`, if it has one.
fn split_suffix(text: &str) -> (&str, Option<Suffix>) {
    Suffix::split(text).map_or((text, None), |(number, unit)| (number, Some(unit)))
}

/// Whether two texts are spellings of one time, such as `+1500ms` and `1.5s`.
pub fn is_same_time(left: &str, right: &str) -> bool {
    magnitude(right).is_some_and(|time| time.1 && magnitude(left) == Some(time))
}

/// A count over the whole run that can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Total {
    /// Committed log entries.
    Committed,
    /// Answered operations.
    Answered,
    /// Operations that were refused or aborted.
    Refused,
    /// A measurement of the load.
    Measured(Measure),
}

impl Total {
    pub(crate) fn named(word: &str) -> Option<Total> {
        match word {
            "committed" => Some(Total::Committed),
            "answered" => Some(Total::Answered),
            "refused" => Some(Total::Refused),
            _ => Measure::named(word).map(Total::Measured),
        }
    }

    /// Its word in a scenario.
    pub fn word(self) -> &'static str {
        match self {
            Total::Committed => "committed",
            Total::Answered => "answered",
            Total::Refused => "refused",
            Total::Measured(measure) => measure.word(),
        }
    }
}

/// If a subject is `messages` or `messages append`, the type that it counts.
pub(crate) fn counted_messages(subject: &str) -> Option<Option<&str>> {
    match subject.strip_prefix(MESSAGES)? {
        "" => Some(None),
        rest => rest.strip_prefix(' ').filter(|kind| !kind.contains(' ')).map(Some),
    }
}

/// What a subject can be compared with.
#[derive(Clone, Copy, PartialEq)]
enum Operand {
    /// A number, optionally with this unit.
    Number(Option<Suffix>),
    Time,
    /// A field can have any value.
    Any,
}

/// A comparison as it was written.
struct Written {
    subject: String,
    operator: &'static str,
    operand: String,
}

/// The comparison that the next `count` tokens make up, however they are spaced. Its subject is
/// whatever precedes the operator, which may be nothing or several words.
fn written(cursor: &Cursor, count: usize) -> Option<Written> {
    let (mut text, mut end, mut quoted) = (String::new(), None, None);
    for token in (0..count).filter_map(|k| cursor.peek(k)) {
        match token.kind {
            _ if quoted.is_some() => return None,
            TokenKind::Bar => text.push_str(" | "),
            TokenKind::Word | TokenKind::Equals => {
                text.extend(end.filter(|end| *end < token.start).map(|_| ' '));
                text.push_str(token.raw);
            }
            TokenKind::Quoted => quoted = Some(Quoted(&token.content()).to_string()),
            _ => return None,
        }
        end = Some(token.end());
    }
    let (subject, rest) = text.split_at(text.find(OPERATOR_CHARS)?);
    let (spelling, operator) = OPERATORS.iter().find(|(spelling, _)| rest.starts_with(spelling))?;
    let operand = rest.strip_prefix(spelling)?;
    // A protocol may show a value such as `<none>`.
    let is_literal = *spelling == "<" && operand.ends_with('>');
    let operand = match quoted {
        Some(quoted) => operand.is_empty().then_some(quoted)?,
        None => operand.split_whitespace().collect::<Vec<_>>().join(" "),
    };
    (!is_literal).then(|| Written { subject: subject.trim_end().to_string(), operator, operand })
}

/// Takes the `count` tokens of a comparison, and returns it without its subject.
fn take(
    cursor: &mut Cursor,
    count: usize,
    written: &Written,
    expected: Operand,
) -> ParseResult<Comparison> {
    let Written { subject, operator, operand } = written;
    let last = cursor.peek(count - 1).map_or(cursor.location(), |token| token.location);
    let location = cursor.location().to(last);
    let joined = match operand.split_once(' ') {
        Some((number, unit)) if !unit.starts_with(|c: char| c.is_ascii_digit() || c == '.') => {
            format!("{number}{unit}")
        }
        _ => operand.clone(),
    };
    let (number, unit) = split_suffix(&joined);
    let is_number = magnitude(number).is_some_and(|(_, is_time)| match expected {
        Operand::Number(own) => !is_time && (unit.is_none() || unit == own),
        Operand::Time => is_time,
        Operand::Any => true,
    });
    let takes_text = expected == Operand::Any && matches!(*operator, "=" | "!=");
    let is_text = operand.starts_with(|c| c != '|' && !OPERATOR_CHARS.contains(&c))
        && !operand.ends_with('|');
    if !(is_number || takes_text && is_text) {
        let (what, example) = match expected {
            _ if takes_text => ("a value", "3".to_string()),
            Operand::Any => ("a number or a time", "3".to_string()),
            Operand::Time => ("a time", "200ms".to_string()),
            Operand::Number(None) if unit.is_none() => ("a number", "3".to_string()),
            Operand::Number(own) => {
                let (what, unit) = Suffix::describe(own);
                (what, format!("90{unit}"))
            }
        };
        let message = format!("“{operator}” must be followed by {what}.");
        let hint = format!("For example: {subject} {operator} {example}");
        return Err(cursor.error(location, message, hint));
    }
    (0..count).for_each(|_| cursor.skip());
    let operand = match expected {
        _ if takes_text => operand,
        // A field's unit is known only when it is compared.
        Operand::Any => &joined,
        _ => number,
    };
    Ok(Comparison { operator, operand: Literal::parse(operand) })
}

/// Reads `term > 3` from the next `count` tokens as (field, value), if they are a comparison. A
/// field whose name is in quotes has been read already.
pub(crate) fn of_field(
    cursor: &mut Cursor,
    count: usize,
    quoted_field: Option<&str>,
) -> ParseResult<Option<(String, FieldValue)>> {
    let Some(mut written) = written(cursor, count) else { return Ok(None) };
    match (quoted_field, written.subject.as_str()) {
        (Some(field), "") => written.subject = field.to_string(),
        (None, field) if !field.is_empty() && !field.contains(' ') => {}
        _ => return Ok(None),
    }
    let value = match take(cursor, count, &written, Operand::Any)? {
        Comparison { operator: "=", operand } => FieldValue::Is(operand),
        comparison => FieldValue::Compared(comparison),
    };
    Ok(Some((written.subject, value)))
}

/// Reads `answered < 3` or `messages append < 3` from the next `count` tokens, if they are such a
/// comparison.
pub(crate) fn of_total(cursor: &mut Cursor, count: usize) -> ParseResult<Option<Property>> {
    let Some(mut written) = written(cursor, count) else { return Ok(None) };
    let mut kind_token = cursor.peek(1);
    // `append messages` means `messages append`, but `n1 messages` is a field of a node.
    let before = written.subject.strip_suffix(MESSAGES).and_then(|it| it.strip_suffix(' '));
    if let Some(kind) = before.filter(|word| super::name(word).is_none()) {
        (written.subject, kind_token) = (format!("{MESSAGES} {kind}"), cursor.peek(0));
    }
    let (total, messages) = (Total::named(&written.subject), counted_messages(&written.subject));
    let expected = match (total, messages) {
        (Some(Total::Measured(measure)), _) if measure.is_duration() => Operand::Time,
        (Some(Total::Measured(measure)), _) => Operand::Number(Suffix::of_measure(measure)),
        (Some(_), _) => Operand::Number(None),
        (None, Some(kind)) => {
            if let Some((kind, token)) = kind.zip(kind_token) {
                cursor.mention(token.location, Mention::Message(kind.to_string()));
            }
            Operand::Number(None)
        }
        (None, None) => return Ok(None),
    };
    let comparison = take(cursor, count, &written, expected)?;
    Ok(Some(match total {
        Some(total) => Property::Total(total, comparison),
        None => Property::Messages(messages.flatten().map(String::from), comparison),
    }))
}

#[cfg(test)]
mod tests {
    use super::{Comparison, Literal};

    #[test]
    fn units_and_quotes_are_evaluated() {
        let holds = |text, comparison: &'static str| {
            let (operator, operand) = comparison.split_once(' ').expect(comparison);
            Comparison { operator, operand: Literal::parse(operand) }.holds_of(text)
        };
        let is_value = |text: &str, value| Literal::parse(value).text == text;
        assert_eq!(holds("63%", "> 50%"), Some(true));
        assert_eq!(holds("63%", "> 70"), Some(false));
        assert_eq!(holds("63", "> 50%"), None);
        assert_eq!(holds("63/s", "> 50%"), None);
        assert_eq!(holds("n1, n2", "!= \"n1, n2\""), Some(false));
        assert!(is_value("> 3", "\"> 3\"") && is_value("a\"b", "\"a\\\"b\""));
        assert!(!is_value("1:1", "\"1:10\""));
    }
}
