//! Parses what follows `set`, and validates a parameter's value against its declaration.

use super::cursor::{Cursor, Mention, Offer, ParseResult};
use super::diagnose::{Diagnostic, Location, suggest};
use super::lex::TokenKind;
use super::tree::{Name, Value};
use super::words;
use crate::declare::{Parameter, Suffix, Unit};
use crate::values::Span;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A value as it was written. Whether it is valid depends on the parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Written {
    Plain(Value),
    /// A whole number with a unit: `50%`.
    WithSuffix(u64, Suffix),
    /// Anything else, with its words joined by hyphens, and the reason why it is not a duration.
    Other(String, Diagnostic),
}

/// Parses an optional node, a parameter and its value. `is_live` is true in an action, where the
/// parameter changes during the run.
pub(crate) fn read(
    cursor: &mut Cursor,
    is_live: bool,
) -> ParseResult<(Option<Name>, String, Value)> {
    let parameter = || if is_live { Offer::LiveParameter } else { Offer::Parameter };
    cursor.offer(parameter());
    if !cursor.in_design() {
        cursor.offer(Offer::Node);
    }
    // A parameter may itself look like a node's name, in which case its value follows directly.
    let has_parameter =
        cursor.peek_word(1).is_some_and(|word| !word.starts_with(|c: char| c.is_ascii_digit()))
            && (cursor.peek(2).is_some() || cursor.caret != usize::MAX);
    let is_for_one =
        has_parameter && !cursor.in_design() && cursor.peek_word(0).and_then(words::name).is_some();
    let node = if is_for_one { Some(Name::from(&cursor.node()?)) } else { None };
    cursor.offer(parameter());
    let (name, location) = cursor.word("a parameter name", "For example: set NAME 75ms")?;
    cursor.mention(location, Mention::Parameter(name.to_string()));
    if is_live {
        cursor.mention(location, Mention::LiveParameter(name.to_string()));
    }
    if let Some(other) = (0..8).find_map(|k| cursor.peek_word(k + 1).and_then(words::name)) {
        let message = "the node must come before the parameter.";
        return Err(cursor.error(
            location,
            message,
            format!("For example: set {other} {name} VALUE"),
        ));
    }
    cursor.take(TokenKind::Equals);
    if cursor.at_caret() {
        cursor.offer(Offer::Setting(name.to_string()));
    }
    let location = cursor.location();
    let written = value(cursor);
    let value = match &written {
        Written::Plain(value) => value.clone(),
        Written::WithSuffix(count, _) => Value::Count(*count),
        Written::Other(text, _) => Value::Word(text.clone()),
    };
    cursor.mention(location, Mention::Setting(name.to_string(), written));
    Ok((node, name.to_string(), value))
}

impl Value {
    /// This value as the pair of lowest and highest number that `Setup` stores. A choice is stored
    /// as its index, and a duration in µs.
    pub fn numbers(&self, parameter: &Parameter) -> (u64, u64) {
        match (self, parameter.unit) {
            (Value::Count(count), Unit::Choice(words)) if words.contains(&&*format!("{count}")) => {
                Value::Word(format!("{count}")).numbers(parameter)
            }
            (Value::Count(count), _) => (*count, *count),
            (Value::Duration(range), _) => (range.low, range.high),
            (Value::Word(word), Unit::Choice(words)) => {
                let index = words.iter().position(|known| known == word).unwrap_or(0) as u64;
                (index, index)
            }
            (Value::Word(_), _) => parameter.default,
        }
    }
}

/// Takes the rest of the line.
fn value(cursor: &mut Cursor) -> Written {
    let rest = (0..).map_while(|k| cursor.peek(k));
    let rest: Vec<String> = rest
        .map(|it| if it.kind == TokenKind::Quoted { it.content() } else { it.raw.into() })
        .collect();
    let joined = rest.join(" ");
    let written = match (&rest[..], Suffix::split(&joined)) {
        (_, Some((number, suffix))) if let Ok(count) = number.parse() => {
            Written::WithSuffix(count, suffix)
        }
        ([word], _)
            if word.starts_with(|c: char| c.is_ascii_lowercase()) && !word.contains(' ') =>
        {
            Written::Plain(Value::Word(word.clone()))
        }
        _ => match number_or_duration(cursor) {
            Ok(value) => Written::Plain(value),
            Err(error) => Written::Other(joined.replace([' ', '_'], "-"), error),
        },
    };
    while !cursor.at_end() {
        cursor.skip();
    }
    written
}

fn number_or_duration(cursor: &mut Cursor) -> ParseResult<Value> {
    let is_plain = cursor.peek_word(0).is_some_and(|w| w.bytes().all(|b| b.is_ascii_digit()));
    let value = if is_plain && !cursor.number_begins_duration() {
        Value::Count(cursor.number("a value", 0, u64::MAX)?)
    } else {
        Value::Duration(cursor.range("a value", 0)?)
    };
    cursor.finish().map(|()| value)
}

/// Validates a value against its parameter's unit and range.
pub(crate) fn validate(
    parameter: &Parameter,
    written: &Written,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    let (message, hint) = match (parameter.unit, written) {
        (Unit::Choice(words), _) => choice(parameter.name, words, written),
        (Unit::Count, _) => count(parameter, written),
        (_, Written::Other(_, error)) => return Some(error.clone()),
        _ => duration(parameter, written),
    }?;
    Some(Diagnostic::new(line, location, message, hint))
}

fn choice(name: &str, words: &[&str], written: &Written) -> Option<(String, String)> {
    match written {
        Written::Plain(Value::Word(word)) if words.contains(&word.as_str()) => None,
        // A choice may begin with a digit, as the challenges 2 and 3a do.
        Written::Other(text, _)
            if text.starts_with(|it: char| it.is_ascii_digit())
                && words.contains(&text.as_str()) =>
        {
            None
        }
        Written::Plain(Value::Count(number)) if words.contains(&&*format!("{number}")) => None,
        Written::Plain(Value::Word(word)) => {
            Some((format!("“{word}” is not a valid value for {name}."), suggest(word, words)))
        }
        Written::Other(text, _) if !text.is_empty() => {
            Some((format!("{name} takes a single word in lower case."), suggest(text, words)))
        }
        _ => Some((format!("{name} takes a word."), suggest("", words))),
    }
}

fn count(parameter: &Parameter, written: &Written) -> Option<(String, String)> {
    let (name, (min, max)) = (parameter.name, parameter.range);
    let (expected, unit) = Suffix::describe(parameter.suffix);
    let range = format!("The range is {min}{unit} to {max}{unit}.");
    let count = match written {
        Written::Plain(Value::Count(count)) => *count,
        Written::WithSuffix(count, suffix) if parameter.suffix == Some(*suffix) => *count,
        Written::Other(text, _) => {
            let whole = format!("a whole number from {min}{unit} to {max}{unit}");
            let hint = match slow_rate(text).filter(|_| parameter.suffix == Some(Suffix::PerSecond))
            {
                Some((count, seconds))
                    if count % seconds == 0 && (min..=max).contains(&(count / seconds)) =>
                {
                    format!("Write it per second: {}{unit}.", count / seconds)
                }
                Some(_) => format!("Write it per second, as {whole}."),
                None => format!("Use {whole}."),
            };
            return Some((format!("{name} takes {expected}."), hint));
        }
        _ => return Some((format!("{name} takes {expected}."), range)),
    };
    (count < min || count > max).then(|| (format!("{count} is out of range for {name}."), range))
}

/// The count and the period in seconds of a rate such as `600/min` or `600-per-hour`.
fn slow_rate(text: &str) -> Option<(u64, u64)> {
    let (count, period) = text.split_once('/').or_else(|| text.split_once("per"))?;
    let seconds = match period.trim_matches('-') {
        "m" | "min" | "minute" => 60,
        "h" | "hr" | "hour" => 3_600,
        "d" | "day" => 86_400,
        _ => return None,
    };
    Some((count.trim_matches('-').parse().ok()?, seconds))
}

fn duration(parameter: &Parameter, written: &Written) -> Option<(String, String)> {
    let (name, (min, max)) = (parameter.name, parameter.range);
    let allowed = format!("The range is {} to {}.", Span(min), Span(max));
    let is_single = parameter.unit == Unit::Duration;
    let message = match written {
        Written::Plain(Value::Count(count)) => {
            let hint = format!("Did you mean {count}ms? {allowed}");
            return Some((format!("{count} has no unit."), hint));
        }
        Written::Plain(Value::Duration(range)) if !is_single || range.low == range.high => {
            let is_outside = range.low < min || range.high > max;
            is_outside.then(|| format!("{range} is out of range for {name}."))?
        }
        _ if is_single => format!("{name} takes a single duration, such as 75ms."),
        _ => format!("{name} takes a duration or a range, such as 150ms..300ms."),
    };
    Some((message, allowed))
}

#[cfg(test)]
mod tests {
    use super::super::parse;
    use super::super::sample::LOADED;
    use alloc::format;
    use alloc::string::{String, ToString};

    /// The canonical form of a line, or its error and hint.
    fn read(line: &str) -> String {
        match parse(&format!("protocol raft\n{line}"), &[&LOADED]) {
            Ok(scenario) => scenario.statements[1].to_string(),
            Err(error) => format!("{} / {}", error[0].message, error[0].hint),
        }
    }

    #[test]
    fn a_unit_must_fit_its_parameter() {
        for (line, result) in [
            ("set error-rate 50%", "set error-rate 50"),
            ("set n2 error-rate = 50 %", "set n2 error-rate 50"),
            ("set rate 100 per second", "set rate 100"),
            ("set rate 100/s", "set rate 100"),
            ("at 1s set rate 100 rps", "at 1s set rate 100"),
            ("set rate 501/s", "501 is out of range for rate. / The range is 0/s to 500/s."),
            ("at 1s set rate 5%", "rate takes a rate per second. / The range is 0/s to 500/s."),
            ("set error-rate 5/s", "error-rate takes a percentage. / The range is 0% to 100%."),
            ("set keys 5%", "keys takes a plain number. / The range is 0 to 500."),
            (
                "set error-rate 0.5%",
                "error-rate takes a percentage. / Use a whole number from 0% to 100%.",
            ),
            ("set rate 600/min", "rate takes a rate per second. / Write it per second: 10/s."),
            (
                "set rate 90 per hour",
                "rate takes a rate per second. / Write it per second, as a whole number from \
                 0/s to 500/s.",
            ),
            (
                "set service-time 5%",
                "service-time takes a single duration, such as 75ms. / The range is 1ms to 10s.",
            ),
        ] {
            assert_eq!(read(line), result);
        }
    }

    #[test]
    fn a_choice_suggests_its_words() {
        let hint = "control takes a single word in lower case. / Did you mean read-committed?";
        for value in ["read committed", "\"read committed\"", "READ_COMMITTED"] {
            assert_eq!(read(&format!("set control {value}")), hint);
        }
        assert_eq!(read("set control \"locking\""), "set control locking");
        assert_eq!(
            read("set control"),
            "control takes a word. / Choose from: locking, read-committed."
        );
    }
}
