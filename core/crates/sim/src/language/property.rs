//! Parses properties, and the `expect` and `goal` lines that are built from them.

use super::comparison::{self, FieldValue, Literal};
use super::cursor::{Cursor, Mention, NUMBER_MAX, Offer, ParseResult};
use super::design_lines;
use super::lex::TokenKind;
use super::parse::event_name;
use super::print::Quoted;
use super::tree::{Expectation, Goal, Kind, Property, Reached};
use super::words;
use crate::measure::Measure;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

impl Kind {
    /// The property that this line is about.
    pub fn property(&self) -> Option<&Property> {
        match self {
            Kind::Always(property)
            | Kind::Never(property)
            | Kind::Goal(Goal { reached: Reached::Holds(property, _), .. })
            | Kind::Expect(
                Expectation::Finally(property)
                | Expectation::At(property, _)
                | Expectation::Within(property, ..),
            ) => Some(property),
            _ => None,
        }
    }

    /// The name of the check that this line is about.
    pub fn check_name(&self) -> Option<&str> {
        match (self, self.property()) {
            (Kind::Goal(Goal { reached: Reached::Violated(name), .. }), _)
            | (Kind::Expect(Expectation::Violated(name, _)), _)
            | (_, Some(Property::Check(name))) => Some(name),
            _ => None,
        }
    }
}

/// Parses what follows `expect`.
pub(crate) fn expect(cursor: &mut Cursor) -> ParseResult<Kind> {
    if cursor.take_word("violated") {
        let check = check_name(cursor)?;
        let by_us = if cursor.take_word("by") { Some(cursor.time("a time", 0)?) } else { None };
        return Ok(Kind::Expect(Expectation::Violated(check, by_us)));
    }
    let property = property(cursor)?;
    if cursor.take_word("at") {
        return Ok(Kind::Expect(Expectation::At(property, cursor.time("a time", 0)?)));
    }
    if cursor.take_word("within") {
        let us = cursor.time("a duration", 0)?;
        cursor.keyword("of", "For example: within 1s of crash")?;
        return Ok(Kind::Expect(Expectation::Within(property, us, event_name(cursor)?)));
    }
    if cursor.peek_word(0) == Some("by") {
        return Err(cursor.expected("the word “at”", "For example: expect leader at 800ms"));
    }
    Ok(Kind::Expect(Expectation::Finally(property)))
}

/// `"Lose a majority and keep the data" answered 20 after 3 crash`
pub(crate) fn goal(cursor: &mut Cursor) -> ParseResult<Kind> {
    let text = cursor.quoted("a description of the goal")?.content();
    if cursor.take_word("violated") {
        let reached = Reached::Violated(check_name(cursor)?);
        return Ok(Kind::Goal(Goal { text, reached }));
    }
    let only_counts = cursor.peek_word(0) == Some("after") && ends_property(cursor, 0);
    let property = if only_counts { Property::Answered(0) } else { property(cursor)? };
    let after = if cursor.take_word("after") {
        let count = cursor.number("a number of events", 1, NUMBER_MAX)? as u32;
        Some((count, event_name(cursor)?))
    } else {
        None
    };
    let reached = match (property, after) {
        // This property always holds, so the goal only counts events.
        (Property::Answered(0), Some((count, event))) => Reached::After(count, event),
        (property, after) => Reached::Holds(property, after),
    };
    Ok(Kind::Goal(Goal { text, reached }))
}

/// Whether the property ends before the token `k` positions ahead: the line ends there, or `at T`,
/// `by T`, `within T` or `after N` begins. The word alone is not enough, because a check's name may
/// contain it.
fn ends_property(cursor: &Cursor, k: usize) -> bool {
    let time = |word: &str| word.starts_with(|c: char| c.is_ascii_digit());
    match cursor.peek_word(k) {
        None => cursor.peek(k).is_none(),
        Some("at" | "by" | "within" | "after") => cursor.peek_word(k + 1).is_none_or(time),
        Some(_) => false,
    }
}

/// The number of tokens that are left in the property, which is at least 1.
fn property_length(cursor: &Cursor) -> usize {
    (1..).find(|k| ends_property(cursor, *k)).unwrap_or(1)
}

pub(crate) fn property(cursor: &mut Cursor) -> ParseResult<Property> {
    cursor.offer(Offer::Property);
    if cursor.in_design() {
        if design_lines::is_field(cursor) {
            return field(cursor);
        }
        if let Some(threshold) = design_lines::threshold(cursor)? {
            return Ok(threshold);
        }
    }
    // This comes first, because `p99` also looks like a node's name.
    if let Some(comparison) = comparison::of_total(cursor, property_length(cursor))? {
        return Ok(comparison);
    }
    if cursor.in_design() && cursor.peek_word(0) != Some("progress") {
        return check_name(cursor).map(Property::Check);
    }
    let lacks_operator = cursor.peek_word(0).and_then(Measure::named).is_some()
        && cursor.peek_word(1).is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()));
    if cursor.peek_word(0).and_then(words::name).is_some() && !lacks_operator {
        return field(cursor);
    }
    let second = cursor.peek_word(1);
    let has_count = second.is_some_and(|w| w.bytes().all(|b| b.is_ascii_digit()));
    match cursor.peek_word(0) {
        Some("leader") if ends_property(cursor, 1) => {
            cursor.skip();
            Ok(Property::Leader(None))
        }
        Some("leader") if second.and_then(words::name).is_some() => {
            cursor.skip();
            Ok(Property::Leader(Some(cursor.server()?)))
        }
        Some("no") if second == Some("leader") && ends_property(cursor, 2) => {
            cursor.skip();
            cursor.skip();
            Ok(Property::NoLeader)
        }
        Some("progress") if ends_property(cursor, 1) => {
            cursor.skip();
            Ok(Property::Progress)
        }
        Some("committed") if has_count => {
            cursor.skip();
            Ok(Property::Committed(cursor.number("an index", 0, NUMBER_MAX)?))
        }
        Some("answered") if has_count => {
            cursor.skip();
            Ok(Property::Answered(cursor.number("a number of operations", 0, NUMBER_MAX)?))
        }
        _ => Ok(Property::Check(check_name(cursor)?)),
    }
}

/// A field of a node and its value: `n1 log 1 1 2`, or `n1 x 1 | 2` for concurrent values.
fn field(cursor: &mut Cursor) -> ParseResult<Property> {
    let is_measure = cursor.peek_word(0).and_then(Measure::named).is_some();
    let node = cursor.one_node()?;
    // A percentile such as `p99` gets here while its operator is still to be typed.
    if is_measure {
        cursor.offer(Offer::Operator);
    }
    let hint = format!("For example: {node} term 2");
    let quoted_field =
        cursor.next_is(TokenKind::Quoted).then(|| cursor.quoted("a field")).transpose()?;
    let quoted_field = quoted_field.map(|token| token.content());
    let count = property_length(cursor);
    if let Some((field, value)) = comparison::of_field(cursor, count, quoted_field.as_deref())? {
        return Ok(Property::Field { node, field, value });
    }
    let field = match quoted_field {
        Some(field) => field,
        None => cursor.word("a field of the node", &hint)?.0.to_string(),
    };
    cursor.offer(Offer::Operator);
    if cursor.next_is(TokenKind::Quoted) {
        let source = Quoted(&cursor.quoted("a value")?.content()).to_string();
        let value = FieldValue::Is(Literal::parse(&source));
        return Ok(Property::Field { node, field, value });
    }
    let mut value: Vec<&str> = Vec::new();
    while value.is_empty() || !ends_property(cursor, 0) {
        let is_sibling = !value.is_empty() && cursor.take(TokenKind::Bar);
        let has_symbol = !value.is_empty() && !cursor.next_is(TokenKind::Word);
        let hint = if has_symbol { "Put the whole value in double quotes." } else { &hint };
        value.push(if is_sibling { "|" } else { cursor.word("a value", hint)?.0 });
    }
    let value = FieldValue::Is(Literal { text: value.join(" "), is_quoted: false });
    Ok(Property::Field { node, field, value })
}

/// Parses a check's name, and returns it in lower case and without punctuation.
fn check_name(cursor: &mut Cursor) -> ParseResult<String> {
    let first = cursor.location();
    let mut last = first;
    let mut name = String::new();
    while !ends_property(cursor, 0) {
        if cursor.take(TokenKind::Comma)
            || cursor.take(TokenKind::Colon)
            || cursor.take(TokenKind::Equals)
        {
            continue;
        }
        if cursor.at_caret() {
            let subject = name.trim_start();
            if subject == comparison::MESSAGES {
                cursor.offer(Offer::Message);
            }
            if comparison::Total::named(subject).is_some()
                || comparison::counted_messages(subject).is_some()
            {
                cursor.offer(Offer::Operator);
            }
            cursor.offer(Offer::Check(words::check_words(&name)));
        }
        let (word, location) =
            cursor.word("part of a check's name", "A check's name consists of words only.")?;
        name.push(' ');
        name.push_str(word);
        last = location;
    }
    let name = words::check_words(&name);
    if name.is_empty() {
        return Err(cursor.expected("a property", "For example: one leader per term"));
    }
    cursor.mention(first.to(last), Mention::Check(name.clone()));
    Ok(name)
}
