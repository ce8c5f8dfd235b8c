//! Parses, prints and resolves steps: those of an `on` line, and the hops of a request's path.

use super::assignment::share;
use super::names::{Word, is_a};
use super::{Mistake, Origin};
use crate::design::{
    Design, PartKind, STEPS_MAX, Setting, Stage, Step, TYPES_MAX, TypeId, Unit, Verb,
};
use crate::language::Span;
use crate::language::cursor::{Cursor, Offer, ParseResult};
use crate::language::diagnose::{Location, suggest};
use crate::language::lex::TokenKind;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Display};

const EXAMPLE: &str = "For example: get cache, else get db, fill cache";

/// A [`Step`] as it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WrittenStep {
    /// A hop may leave it out.
    verb: Option<Verb>,
    pub target: Option<Word>,
    is_replica: bool,
    pub request_type: Option<Word>,
    times: u32,
    time_us: Option<u64>,
    pub is_joined: bool,
    share_ppm: Option<u64>,
    /// Where its first word is.
    pub origin: Origin,
}

/// Stages, their alternatives, and the parallel steps of each.
pub(super) type WrittenStages = Vec<Vec<Vec<WrittenStep>>>;

fn verb_named(word: &str) -> Option<Verb> {
    Verb::ALL.iter().copied().find(|verb| verb.word() == word)
}

/// Parses the rest of an `on` line. The comma before `else` or `and` is optional.
pub(super) fn stages(cursor: &mut Cursor) -> ParseResult<WrittenStages> {
    let (mut stages, mut stage, mut group) = (Vec::new(), Vec::new(), Vec::new());
    let mut is_joined = false;
    for _ in 0..STEPS_MAX {
        group.push(WrittenStep { is_joined, ..step(cursor)? });
        let has_comma = cursor.take(TokenKind::Comma);
        is_joined = cursor.take_word("with");
        if is_joined || cursor.take_word("and") {
            continue;
        }
        stage.push(core::mem::take(&mut group));
        if cursor.take_word("else") {
            continue;
        }
        stages.push(core::mem::take(&mut stage));
        if cursor.at_end() {
            return Ok(stages);
        }
        if !has_comma {
            return Err(cursor.expected("a comma, “and” or “else”", EXAMPLE));
        }
    }
    Err(too_many(cursor))
}

/// Parses `-> gateway -> app -> put db`.
pub(super) fn path(cursor: &mut Cursor, example: &str) -> ParseResult<Vec<WrittenStep>> {
    let mut path = Vec::new();
    while path.is_empty() || !cursor.at_end() && cursor.peek_word(0) != Some("for") {
        cursor.offer(Offer::Word("->"));
        if !cursor.take(TokenKind::Arrow) {
            return Err(cursor.expected("an arrow", example));
        }
        if path.len() == STEPS_MAX {
            return Err(too_many(cursor));
        }
        // A verb on its own is a part's name.
        let has_verb = cursor.peek_word(0).and_then(verb_named).and(cursor.peek_word(1)).is_some();
        path.push(if has_verb {
            step(cursor)?
        } else {
            operands(cursor, None, cursor.location())?
        });
    }
    Ok(path)
}

fn too_many(cursor: &Cursor) -> crate::language::Diagnostic {
    let message = format!("a line can have at most {STEPS_MAX} steps.");
    cursor.error(cursor.location(), message, "Move some of them to a service that this one calls.")
}

fn step(cursor: &mut Cursor) -> ParseResult<WrittenStep> {
    cursor.offer(Offer::Verb);
    let (word, location) = cursor.word("a step", EXAMPLE)?;
    let Some(verb) = verb_named(word) else {
        let verbs: Vec<&str> = Verb::ALL.iter().map(|verb| verb.word()).collect();
        let meant = match word {
            "read" | "query" => "get",
            "write" | "set" | "update" => "put",
            "invalidate" | "purge" | "evict" => "delete",
            "decrement" | "reserve" | "sell" => "take",
            "increment" => "add",
            "refund" | "cancel" | "rollback" => "undo",
            "send" | "enqueue" | "push" => "publish",
            other => other,
        };
        let message = format!("unknown step “{word}”.");
        return Err(cursor.error(location, message, suggest(meant, &verbs)));
    };
    operands(cursor, Some(verb), location)
}

fn operands(
    cursor: &mut Cursor,
    verb: Option<Verb>,
    location: Location,
) -> ParseResult<WrittenStep> {
    let (target, request_type, time_us) = (None, None, None);
    let mut step = WrittenStep {
        verb,
        target,
        is_replica: false,
        request_type,
        times: 1,
        time_us,
        is_joined: false,
        share_ppm: None,
        origin: Origin(location),
    };
    let has_operand = |cursor: &Cursor| {
        let is_keyword = |word| matches!(word, "and" | "else" | "times" | "for");
        !cursor.at_caret() && cursor.peek_word(0).is_some_and(|word| !is_keyword(word))
    };
    if verb == Some(Verb::Work) {
        let (at, most_us) = (cursor.location(), Setting::Time.range().1);
        step.time_us = has_operand(cursor).then(|| cursor.time("a duration", 0)).transpose()?;
        if step.time_us > Some(most_us) {
            let hint = format!("The limit is {}.", Span(most_us));
            return Err(cursor.error(at, "this is too long for one step.", hint));
        }
        return with_share(cursor, step);
    }
    cursor.offer(Offer::Part(verb));
    step.target = Some(Word::parse(cursor, "a part's name", "Use a name from a part line.")?);
    step.is_replica = matches!(verb, None | Some(Verb::Get)) && cursor.take_word("replica");
    // A type of request may be called `with`.
    let joins =
        cursor.peek_word(0) == Some("with") && cursor.peek_word(1).and_then(verb_named).is_some();
    if verb == Some(Verb::Call) && has_operand(cursor) && !joins {
        let hint = "For example: call search suggest";
        step.request_type = Some(Word::parse(cursor, "a type of request", hint)?);
    }
    if cursor.take_word("times") {
        step.times = cursor.number("a number of calls", 1, Step::TIMES_MAX.into())? as u32;
    }
    with_share(cursor, step)
}

/// Parses an optional `for 10%`.
fn with_share(cursor: &mut Cursor, step: WrittenStep) -> ParseResult<WrittenStep> {
    let is_share =
        cursor.peek_word(1).is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()));
    let share_ppm = (is_share && cursor.take_word("for")).then(|| share(cursor)).transpose()?;
    Ok(WrittenStep { share_ppm, ..step })
}

/// The type of request with this name, which is added if it is new.
pub(super) fn request_type(design: &mut Design, word: &Word) -> Result<TypeId, Mistake> {
    if let Some(known) = design.type_named(&word.text) {
        return Ok(known);
    }
    if design.types.len() == TYPES_MAX {
        let message = format!("a design can have at most {TYPES_MAX} types of request.");
        return Err(word.mistake(message, "Each queue counts as one. Merge those that are alike."));
    }
    design.types.push(word.text.clone());
    Ok(design.types.len() - 1)
}

impl WrittenStep {
    pub(super) fn resolve(&self, design: &mut Design) -> Result<Step, Mistake> {
        let WrittenStep { is_replica, times, time_us, is_joined, share_ppm, .. } = *self;
        let Some(word) = &self.target else {
            return Ok(Step { time_us, is_joined, share_ppm, ..Step::new(Verb::Work, None) });
        };
        let is_party = design
            .part_named(&word.text)
            .is_some_and(|it| design.parts[it].kind == PartKind::ThirdParty);
        let table = match self.verb {
            Some(verb) if verb.needs_table() && !(verb == Verb::Undo && is_party) => {
                Some(word.table(design)?)
            }
            _ => design.table_named(&word.text),
        };
        let target =
            table.map_or_else(|| word.part(design), |it| Ok(design.tables[it].database))?;
        let kind = design.parts[target].kind;
        let what = table.map_or_else(|| is_a(design, target), |_| format!("{word} is a table"));
        let Some(usual) = Verb::usual_for(kind) else {
            let hint = match kind {
                PartKind::Worker => format!("Publish to a queue, and add: on {word} QUEUE: work"),
                PartKind::Region => "Name one of the parts in it.".into(),
                _ => "Users only send requests.".into(),
            };
            return Err(word.mistake(format!("{what}, so it cannot be called."), hint));
        };
        let verb = self.verb.unwrap_or(usual);
        if !verb.applies_to(kind) {
            let fitting = Verb::ALL.iter().filter(|verb| {
                verb.applies_to(kind)
                    && **verb != Verb::Undo
                    && (table.is_some() || !verb.needs_table())
            });
            let hint = suggest("", &fitting.map(|verb| verb.word()).collect::<Vec<_>>());
            let message = format!("{what}, so “{}” does not apply to it.", verb.word());
            return Err(Mistake::new(self.origin.0, message, hint));
        }
        if is_replica && kind != PartKind::Database {
            let message = format!("{what}, so it has no replicas.");
            return Err(word.mistake(message, "Remove the word “replica”."));
        }
        let named = self.request_type.as_ref();
        let request_type = named.map(|word| request_type(design, word)).transpose()?;
        Ok(Step {
            verb,
            target: Some(target),
            is_replica,
            request_type,
            times,
            time_us,
            table,
            is_joined,
            share_ppm,
        })
    }

    fn of(design: &Design, step: &Step) -> WrittenStep {
        let Step { verb, is_replica, times, time_us, is_joined, share_ppm, .. } = *step;
        let origin = Origin(Location { column: 1, length: 1 });
        let word = |text: &String| Word { text: text.clone(), origin };
        let table = step.table.map(|id| word(&design.tables[id].name));
        let target = table.or_else(|| step.target.map(|part| word(&design.parts[part].name)));
        let request_type = step.request_type.map(|id| word(&design.types[id]));
        WrittenStep {
            verb: Some(verb),
            target,
            is_replica,
            request_type,
            times,
            time_us,
            is_joined,
            share_ppm,
            origin,
        }
    }
}

impl Display for WrittenStep {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let words = [
            self.verb.map(|verb| verb.word().to_string()),
            self.target.as_ref().map(Word::to_string),
            self.is_replica.then(|| "replica".into()),
            self.request_type.as_ref().map(Word::to_string),
            (self.times > 1).then(|| format!("times {}", self.times)),
            self.time_us.map(|us| Span(us).to_string()),
            self.share_ppm.map(|ppm| format!("for {}", Unit::Share.text(ppm))),
        ];
        f.write_str(&words.into_iter().flatten().collect::<Vec<_>>().join(" "))
    }
}

pub(super) fn joined<T>(items: &[T], separator: &str, text: impl Fn(&T) -> String) -> String {
    items.iter().map(text).collect::<Vec<_>>().join(separator)
}

/// `step` gives a step's text, and before that whether it is joined to the previous one.
pub(super) fn stage_text<T>(
    alternatives: &[Vec<T>],
    step: impl Fn(&T) -> (bool, String),
) -> String {
    let extend = |(_, all): (bool, String), (is_joined, text): (bool, String)| {
        (false, all + if is_joined { " with " } else { " and " } + &text)
    };
    joined(alternatives, ", else ", |group| {
        group.iter().map(&step).reduce(extend).unwrap_or_default().1
    })
}

impl Design {
    /// Steps as they follow the colon of an `on` line.
    pub fn stages_text(&self, stages: &[Stage]) -> String {
        let step = |step: &Step| (step.is_joined, WrittenStep::of(self, step).to_string());
        joined(stages, ", ", |stage| stage_text(&stage.alternatives, step))
    }
}
