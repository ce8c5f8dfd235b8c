//! Parses and prints the lines that describe a design.

use super::assignment::{Assignment, share};
use super::names::Word;
use super::steps::{self, WrittenStages, WrittenStep, joined, stage_text};
use super::{MARK, reread};
use crate::design::{PartKind, Unit};
use crate::scenario::ast::{Kind, Value};
use crate::scenario::cursor::{Cursor, Mention, Offer, ParseResult};
use crate::scenario::diagnose::{Location, suggest};
use crate::scenario::lex::TokenKind;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A line of a design as it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::scenario) enum DesignLine {
    Part(Word, PartKind),
    Request(RequestLine),
    On(OnLine),
    Set(Assignment),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::scenario) struct RequestLine {
    pub users: Word,
    pub request_type: Word,
    pub share_ppm: Option<u64>,
    /// Where the share is, or would be.
    pub share_location: Location,
    pub path: Vec<WrittenStep>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::scenario) struct OnLine {
    pub part: Word,
    /// `None` is written `any`.
    pub request_type: Option<Word>,
    pub stages: WrittenStages,
}

/// Parses what follows `keyword`, which is `part`, `request`, `on` or `set`.
pub(in crate::scenario) fn statement(cursor: &mut Cursor, keyword: &str) -> ParseResult<Kind> {
    let location = cursor.location();
    let line = DesignLine::parse(cursor, keyword)?;
    let (head, rest) = line.text();
    cursor.mention(location, Mention::DesignLine(line));
    Ok(Kind::Set { name: format!("{MARK}{head}"), value: Value::Word(rest) })
}

impl DesignLine {
    pub(super) fn of(kind: &Kind) -> Option<DesignLine> {
        let (head, rest) = kind.design_line()?;
        let (keyword, head) = head.split_once(' ')?;
        reread(&format!("{head} {rest}"), |cursor| DesignLine::parse(cursor, keyword))
    }

    fn parse(cursor: &mut Cursor, keyword: &str) -> ParseResult<DesignLine> {
        match keyword {
            "part" => part(cursor),
            "request" => request(cursor).map(DesignLine::Request),
            "on" => on(cursor).map(DesignLine::On),
            _ => Assignment::parse(cursor, false).map(DesignLine::Set),
        }
    }

    /// The canonical form, in the two halves of [`Kind::design_line`].
    fn text(&self) -> (String, String) {
        match self {
            DesignLine::Part(name, kind) => (format!("part {name}"), kind.word().into()),
            DesignLine::Request(RequestLine { users, request_type, share_ppm, path, .. }) => {
                let share = share_ppm.map(|ppm| Unit::Share.text(ppm) + " ").unwrap_or_default();
                let path = joined(path, " -> ", WrittenStep::to_string);
                (format!("request {users} {request_type}"), format!("{share}-> {path}"))
            }
            DesignLine::On(OnLine { part, request_type, stages }) => {
                let request_type = request_type.as_ref().map_or("any", |word| &word.text);
                let steps = joined(stages, ", ", |it| stage_text(it, WrittenStep::to_string));
                (format!("on {part} {request_type}:"), steps)
            }
            DesignLine::Set(it) => {
                (format!("set {} {}", it.target, it.setting.word()), it.value_text())
            }
        }
    }
}

fn part(cursor: &mut Cursor) -> ParseResult<DesignLine> {
    let name = Word::parse(cursor, "a name for the part", "For example: part app service")?;
    let kinds: Vec<&str> = PartKind::ALL.iter().map(|kind| kind.word()).collect();
    kinds.iter().for_each(|word| cursor.offer(Offer::Word(word)));
    let (word, location) = cursor.word("the kind of part", &suggest("", &kinds))?;
    let Some(kind) = PartKind::named(word) else {
        let hint = match word {
            "client" | "clients" => suggest("users", &kinds),
            "load-balancer" | "lb" | "proxy" | "gateway" => suggest("balancer", &kinds),
            "server" | "servers" => suggest("service", &kinds),
            _ if kinds.contains(&name.text.as_str()) && !suggest(word, &kinds).ends_with('?') => {
                format!("The name comes first: part {word} {name}")
            }
            "db" | "store" => suggest("database", &kinds),
            _ => suggest(word, &kinds),
        };
        return Err(cursor.error(location, format!("unknown kind of part “{word}”."), hint));
    };
    Ok(DesignLine::Part(name, kind))
}

fn request(cursor: &mut Cursor) -> ParseResult<RequestLine> {
    const EXAMPLE: &str = "For example: request shoppers view 90% -> gateway -> app";
    const TYPE: &str = "a name for this type of request";
    let at_number = |cursor: &Cursor| {
        cursor.peek_word(0).is_some_and(|word| word.starts_with(|c: char| c.is_ascii_digit()))
    };
    cursor.offer(Offer::Part(None));
    let users = Word::parse(cursor, "the name of the users", EXAMPLE)?;
    if at_number(cursor) {
        return Err(cursor.expected(TYPE, EXAMPLE));
    }
    let request_type = Word::parse(cursor, TYPE, EXAMPLE)?;
    let share_location = cursor.location();
    let share_ppm = at_number(cursor).then(|| share(cursor)).transpose()?;
    let path = steps::path(cursor, EXAMPLE)?;
    Ok(RequestLine { users, request_type, share_ppm, share_location, path })
}

fn on(cursor: &mut Cursor) -> ParseResult<OnLine> {
    const EXAMPLE: &str = "For example “on app view: get db”, or “on app any: get db”.";
    cursor.offer(Offer::Part(None));
    let part = Word::parse(cursor, "a part's name", EXAMPLE)?;
    cursor.offer(Offer::RequestType);
    let request_type = match cursor.take_word("any") {
        true => None,
        false => Some(Word::parse(cursor, "a type of request", EXAMPLE)?),
    };
    if !cursor.take(TokenKind::Colon) {
        return Err(cursor.expected("a colon before the steps", EXAMPLE));
    }
    Ok(OnLine { part, request_type, stages: steps::stages(cursor)? })
}
