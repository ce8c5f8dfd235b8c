//! A property that compares a measurement of a design with a value:
//! `[SUBJECT] [recent] METRIC OPERATOR VALUE [from TIME to TIME]`.

use super::assignment::quantity;
use super::names::{Target, is_a};
use super::{Mistake, Origin};
use crate::design::{Design, Metric, PartKind, Period, Subject, Threshold, Unit};
use crate::language::cursor::{Cursor, Mention, Offer, ParseResult};
use crate::language::diagnose::{Location, suggest};
use crate::language::lex::{Token, TokenKind};
use crate::language::{MESSAGES, OPERATOR_CHARS, OPERATORS, Property, Span};
use crate::measure::SAMPLE_US;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::fmt::{self, Display};

impl Property {
    /// The threshold that this property states about a design, if it states one.
    pub fn threshold(&self, design: &Design) -> Option<Threshold> {
        let Property::Threshold(written) = self else { return None };
        written.resolve(design).ok()
    }

    /// When the period of a threshold ends, in µs, if it names one.
    pub(in crate::language) fn period_end_us(&self) -> Option<u64> {
        let Property::Threshold(written) = self else { return None };
        let Period::Between(_, to_us) = written.rest.period else { return None };
        Some(to_us)
    }

    /// The same property, but a threshold for a period applies to the whole run.
    pub fn for_whole_run(&self) -> Property {
        let mut property = self.clone();
        if let Property::Threshold(WrittenThreshold { rest, .. }) = &mut property
            && matches!(rest.period, Period::Between(..))
        {
            rest.period = Period::Run;
        }
        property
    }
}

/// A [`Threshold`] whose subject is still a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrittenThreshold {
    pub(super) target: Option<Target>,
    is_replica: bool,
    metric_origin: Origin,
    rest: Threshold,
}

/// Whether an instance's field can go without quotes. Any other word might be a misspelt metric.
pub(crate) fn is_plain_field(word: &str) -> bool {
    matches!(word, "status" | "state")
}

/// Whether the property that comes next is about a field of an instance.
pub(crate) fn is_field(cursor: &Cursor) -> bool {
    cursor.peek(1).is_some_and(|it| it.kind == TokenKind::Quoted || is_plain_field(it.raw))
}

/// Parses the property that comes next, if it is meant as a threshold.
pub(crate) fn threshold(cursor: &mut Cursor) -> ParseResult<Option<Property>> {
    let location = cursor.location();
    let Some(written) = WrittenThreshold::parse(cursor)? else {
        offer_next_word(cursor);
        return Ok(None);
    };
    cursor.mention(location, Mention::Threshold(written.clone()));
    Ok(Some(Property::Threshold(written)))
}

/// During completion, offers what can follow a threshold that has not reached its operator.
fn offer_next_word(cursor: &mut Cursor) {
    let tokens: Vec<Token> = (0..).map_while(|k| cursor.peek(k)).collect();
    let ([.., last, _caret], true) = (&tokens[..], cursor.caret != usize::MAX) else { return };
    cursor.offers.push(match last.kind {
        TokenKind::Arrow => Offer::Part(None),
        _ if metric_named(last.raw).is_some() => Offer::Operator,
        _ => Offer::Metric(tokens[0].raw.into(), tokens[1].kind == TokenKind::Arrow),
    });
}

fn metric_named(word: &str) -> Option<Metric> {
    Metric::named(if word == "utilization" { "utilisation" } else { word })
}

/// Splits `p99<300ms` into three tokens.
fn split_at_operators(token: Token<'_>) -> Vec<Token<'_>> {
    if token.kind != TokenKind::Word {
        return vec![token];
    }
    let (mut pieces, mut rest, mut column) = (Vec::new(), token.raw, token.location.column);
    while !rest.is_empty() {
        let is_operator = rest.starts_with(OPERATOR_CHARS);
        let end = rest.find(|c| OPERATOR_CHARS.contains(&c) != is_operator).unwrap_or(rest.len());
        let (raw, after) = rest.split_at(end);
        let location = Location { column, length: raw.chars().count() as u32 };
        pieces.push(Token { raw, start: token.end() - rest.len(), location, ..token });
        (rest, column) = (after, column + location.length);
    }
    pieces
}

impl WrittenThreshold {
    fn parse(cursor: &mut Cursor) -> ParseResult<Option<WrittenThreshold>> {
        cursor.split_rest(split_at_operators);
        let words: Vec<&str> = (0..).map_while(|k| Some(cursor.peek(k)?.raw)).collect();
        let has_value = |pair: &[&str]| {
            metric_named(pair[0]).is_some() && pair[1].starts_with(|c: char| c.is_ascii_digit())
        };
        let operator = words.iter().position(|word| word.starts_with(OPERATOR_CHARS));
        let end = operator.or_else(|| Some(words.windows(2).position(has_value)? + 1));
        let end = end.or_else(|| metric_named(words.last()?).map(|_| words.len()));
        let Some((last, before)) = end.and_then(|end| words[..end].split_last()) else {
            return Ok(None);
        };
        if words[0] == MESSAGES && metric_named(last).is_none() {
            return Ok(None);
        }
        let has_subject = before.first().is_some_and(|word| *word != "recent");
        let target = has_subject.then(|| Target::parse(cursor)).transpose()?;
        let is_replica = has_subject && cursor.take_word("replica");
        let is_recent = cursor.take_word("recent");
        let (word, metric_location) = cursor.word("a metric", "For example: p99 < 300ms")?;
        let Some(metric) = metric_named(word) else {
            let hint = suggest(word, &metrics(|_| true));
            return Err(cursor.error(metric_location, format!("unknown metric “{word}”."), hint));
        };
        let (operator, value) = comparison(cursor, metric)?;
        let period = if is_recent { Period::Recent } else { period(cursor)? };
        let rest = Threshold { subject: Subject::Whole, metric, period, operator, value };
        Ok(Some(WrittenThreshold {
            target,
            is_replica,
            metric_origin: Origin(metric_location),
            rest,
        }))
    }

    pub(super) fn resolve(&self, design: &Design) -> Result<Threshold, Mistake> {
        let subject = self.subject(design)?;
        if design.measures(subject, self.rest.metric) {
            return Ok(Threshold { subject, ..self.rest });
        }
        let word = self.rest.metric.word();
        let message = match subject {
            Subject::Whole => format!("the system as a whole has no metric “{word}”."),
            Subject::Part(part) | Subject::Replicas(part) => {
                format!("{}, so it has no metric “{word}”.", is_a(design, part))
            }
            Subject::Requests(_) => format!("a type of request has no metric “{word}”."),
            _ => format!("a call has no metric “{word}”."),
        };
        let has_it = |id: &usize| design.measures(Subject::Part(*id), self.rest.metric);
        let hint = match (0..design.parts.len()).find(has_it) {
            Some(id) => format!("Name a part that has it: {} {word}", design.parts[id].name),
            None => suggest("", &metrics(|metric| design.measures(subject, metric))),
        };
        Err(Mistake::new(self.metric_origin.0, message, hint))
    }

    fn subject(&self, design: &Design) -> Result<Subject, Mistake> {
        let Some(target) = &self.target else { return Ok(Subject::Whole) };
        let name = &target.part.text;
        let is_alone =
            target.callee.is_none() && !self.is_replica && design.part_named(name).is_none();
        if let Some(id) = design.sent_types().find(|it| is_alone && design.types[*it] == *name) {
            return Ok(Subject::Requests(id));
        }
        let (part, callee) = target.resolve(design)?;
        let last = callee.unwrap_or(part);
        if self.is_replica && design.parts[last].kind != PartKind::Database {
            let message = format!("{}, so it has no replicas.", is_a(design, last));
            return Err(Mistake::new(target.location(), message, "Remove the word “replica”."));
        }
        Ok(match (callee, self.is_replica) {
            (None, false) => Subject::Part(part),
            (None, true) => Subject::Replicas(part),
            (Some(callee), false) => Subject::Call(part, callee),
            (Some(callee), true) => Subject::ReplicaCall(part, callee),
        })
    }
}

fn metrics(fits: impl Fn(Metric) -> bool) -> Vec<&'static str> {
    Metric::ALL.iter().filter(|metric| fits(**metric)).map(|metric| metric.word()).collect()
}

/// Parses `>= 99.9%`.
fn comparison(cursor: &mut Cursor, metric: Metric) -> ParseResult<(&'static str, u64)> {
    let value = if matches!(metric.unit(), Unit::Duration | Unit::Share) { 300_000 } else { 100 };
    let hint = format!("For example: {} < {}", metric.word(), metric.unit().text(value));
    let (location, mut spelling) = (cursor.location(), String::new());
    cursor.offer(Offer::Operator);
    while let Some(token) = cursor.peek(0).filter(|it| it.raw.starts_with(OPERATOR_CHARS)) {
        spelling += token.raw;
        cursor.skip();
    }
    let Some((_, operator)) = OPERATORS.iter().find(|(known, _)| *known == spelling) else {
        let message = format!("{} must be followed by <, <=, =, !=, >= or >.", metric.word());
        return Err(cursor.error(location, message, hint));
    };
    Ok((operator, quantity(cursor, metric.unit(), &hint)?))
}

/// Parses an optional `from 10s to 20s`.
fn period(cursor: &mut Cursor) -> ParseResult<Period> {
    if !cursor.take_word("from") {
        return Ok(Period::Run);
    }
    let from_us = cursor.time("a time", 0)?;
    cursor.keyword("to", "For example: from 10s to 20s")?;
    let (location, to_us) = (cursor.location(), cursor.time("a time", 0)?);
    if to_us / SAMPLE_US <= from_us / SAMPLE_US {
        let hint = format!("End it at least {} after it begins.", Span(SAMPLE_US));
        return Err(cursor.error(location, "this period contains no measurement.", hint));
    }
    Ok(Period::Between(from_us, to_us))
}

impl Display for WrittenThreshold {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let Threshold { metric, period, operator, value, .. } = self.rest;
        self.target.iter().try_for_each(|target| write!(f, "{target} "))?;
        f.write_str(if self.is_replica { "replica " } else { "" })?;
        f.write_str(if period == Period::Recent { "recent " } else { "" })?;
        write!(f, "{} {operator} {}", metric.word(), metric.unit().text(value))?;
        let Period::Between(from_us, to_us) = period else { return Ok(()) };
        write!(f, " from {} to {}", Span(from_us), Span(to_us))
    }
}
