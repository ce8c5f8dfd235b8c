//! Comparisons in properties: `n1 term > 3`, `n2 offset <= 5ms`, `answered < 10`. The syntax tree
//! keeps them as canonical text, which this module both produces and evaluates.

use super::cursor::{Cursor, Mention, ParseResult};
use super::lex::{TokenKind, lex};
use super::print::Quoted;
use super::quantity::magnitude;
use super::units::Suffix;
use crate::measure::Measure;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Each spelling of an operator with its canonical form. Longer spellings come first.
pub(super) const OPERATORS: &[(&str, &str)] = &[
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
pub(super) const OPERATOR_CHARS: [char; 7] = ['<', '>', '=', '!', '≤', '≥', '≠'];

/// The word that begins a [`MessageCount`].
pub(super) const MESSAGES: &str = "messages";

/// An operator and the value on its right.
#[derive(Clone, Copy, Debug)]
pub struct Comparison<'a> {
    operator: &'a str,
    operand: &'a str,
}

impl<'a> Comparison<'a> {
    /// Reads the canonical form, `>= 3`.
    pub fn parse(text: &'a str) -> Option<Self> {
        let (operator, operand) = text.split_once(' ')?;
        let is_operator = OPERATORS.iter().any(|(_, canonical)| *canonical == operator);
        is_operator.then_some(Comparison { operator, operand })
    }

    /// Evaluates the comparison with `text` as its left side. Returns `None` if the operator needs
    /// an ordering and there is none: `text` is not a number, or the two sides have different
    /// units.
    pub fn holds_of(&self, text: &str) -> Option<bool> {
        let ((left, left_unit), (right, right_unit)) =
            (split_suffix(text), split_suffix(self.operand));
        let numbers = magnitude(left).zip(magnitude(right));
        let numbers = numbers.filter(|(left, right)| left.1 == right.1 || right.0 == 0);
        let numbers = numbers.filter(|_| right_unit.is_none() || right_unit == left_unit);
        let ordering = numbers.map(|(left, right)| left.0.cmp(&right.0));
        let equal =
            ordering.map_or_else(|| is_value(text, self.operand), |ordering| ordering.is_eq());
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

/// Whether a field's text is the value that a property names, with or without quotes.
pub fn is_value(text: &str, value: &str) -> bool {
    if !value.starts_with('"') {
        return text == value;
    }
    lex(1, value).is_ok_and(|lexed| lexed.tokens.first().is_some_and(|it| it.content() == text))
}

/// Whether two texts are spellings of one time, such as `+1500ms` and `1.5s`.
pub fn is_same_time(left: &str, right: &str) -> bool {
    magnitude(right).is_some_and(|time| time.1 && magnitude(left) == Some(time))
}

/// A count over the whole run that can be compared.
#[derive(Clone, Copy, Debug)]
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
    pub(super) fn named(word: &str) -> Option<Total> {
        match word {
            "committed" => Some(Total::Committed),
            "answered" => Some(Total::Answered),
            "refused" => Some(Total::Refused),
            _ => Measure::named(word).map(Total::Measured),
        }
    }

    /// Reads the canonical form, `answered < 3`.
    pub fn compared_in(text: &str) -> Option<(Total, Comparison<'_>)> {
        let (word, rest) = text.split_once(' ')?;
        Some((Total::named(word)?, Comparison::parse(rest)?))
    }
}

/// The number of messages sent so far: `messages`, or for one type `messages append`.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct MessageCount<'a> {
    /// The message type as the protocol declares it, or `None` for all types.
    pub kind: Option<&'a str>,
}

impl<'a> MessageCount<'a> {
    pub(super) fn named(subject: &'a str) -> Option<Self> {
        match subject.strip_prefix(MESSAGES)? {
            "" => Some(MessageCount { kind: None }),
            rest => {
                let kind = rest.strip_prefix(' ').filter(|kind| !kind.contains(' '))?;
                Some(MessageCount { kind: Some(kind) })
            }
        }
    }

    /// Reads the canonical form, `messages append < 3`.
    pub fn compared_in(text: &'a str) -> Option<(Self, Comparison<'a>)> {
        let (subject, rest) = text.split_at(text.find(OPERATOR_CHARS)?);
        Some((MessageCount::named(subject.trim_end())?, Comparison::parse(rest)?))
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

/// Takes the `count` tokens of a comparison, and returns its canonical form without the subject.
fn take(
    cursor: &mut Cursor,
    count: usize,
    written: &Written,
    expected: Operand,
) -> ParseResult<String> {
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
    Ok(match *operator {
        "=" if takes_text => operand.clone(),
        _ if takes_text => format!("{operator} {operand}"),
        // A field's unit is known only when it is compared.
        _ if expected == Operand::Any => format!("{operator} {joined}"),
        _ => format!("{operator} {number}"),
    })
}

/// Reads `term > 3` from the next `count` tokens as (field, value), if they are a comparison. A
/// field whose name is in quotes has been read already.
pub(super) fn of_field(
    cursor: &mut Cursor,
    count: usize,
    quoted_field: Option<&str>,
) -> ParseResult<Option<(String, String)>> {
    let Some(mut written) = written(cursor, count) else { return Ok(None) };
    match (quoted_field, written.subject.as_str()) {
        (Some(field), "") => written.subject = field.to_string(),
        (None, field) if !field.is_empty() && !field.contains(' ') => {}
        _ => return Ok(None),
    }
    let value = take(cursor, count, &written, Operand::Any)?;
    Ok(Some((written.subject, value)))
}

/// Reads `answered < 3` or `messages append < 3` from the next `count` tokens, if they are such a
/// comparison.
pub(super) fn of_total(cursor: &mut Cursor, count: usize) -> ParseResult<Option<String>> {
    let Some(mut written) = written(cursor, count) else { return Ok(None) };
    let mut kind_token = cursor.peek(1);
    // `append messages` means `messages append`, but `n1 messages` is a field of a node.
    let before = written.subject.strip_suffix(MESSAGES).and_then(|it| it.strip_suffix(' '));
    if let Some(kind) = before.filter(|word| super::name(word).is_none()) {
        (written.subject, kind_token) = (format!("{MESSAGES} {kind}"), cursor.peek(0));
    }
    let expected = match (Total::named(&written.subject), MessageCount::named(&written.subject)) {
        (Some(Total::Measured(measure)), _) if measure.is_duration() => Operand::Time,
        (Some(Total::Measured(measure)), _) => Operand::Number(Suffix::of_measure(measure)),
        (Some(_), _) => Operand::Number(None),
        (None, Some(MessageCount { kind })) => {
            if let Some((kind, token)) = kind.zip(kind_token) {
                cursor.mention(token.location, Mention::Message(kind.to_string()));
            }
            Operand::Number(None)
        }
        (None, None) => return Ok(None),
    };
    Ok(Some(format!("{} {}", written.subject, take(cursor, count, &written, expected)?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn units_and_quotes_are_evaluated() {
        let holds = |text, comparison| Comparison::parse(comparison).expect(text).holds_of(text);
        assert_eq!(holds("63%", "> 50%"), Some(true));
        assert_eq!(holds("63%", "> 70"), Some(false));
        assert_eq!(holds("63", "> 50%"), None);
        assert_eq!(holds("63/s", "> 50%"), None);
        assert_eq!(holds("n1, n2", "!= \"n1, n2\""), Some(false));
        assert!(is_value("> 3", "\"> 3\"") && is_value("a\"b", "\"a\\\"b\""));
        assert!(!is_value("1:1", "\"1:10\""));
    }
}
