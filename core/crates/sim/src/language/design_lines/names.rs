//! The names in a design's lines: which words can be one, and which part each refers to.

use super::{Mistake, Origin};
use crate::design::{Design, NAME_CHARS_MAX, PartId, PartKind};
use crate::language::cursor::{Cursor, Mention, Offer, ParseResult};
use crate::language::diagnose::{Location, shorten, suggest};
use crate::language::lex::TokenKind;
use crate::language::words::SELECTORS;
use crate::language::{NodeName, is_letter_or_digit};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Display};

/// Words that mean something else where a name can stand, as the selectors do.
const RESERVED: &[&str] =
    &["and", "any", "by", "else", "for", "off", "recent", "times", "violated"];

/// Checks that a part or a type of request can have this name.
///
/// # Errors
/// Returns what is wrong, and a hint.
pub fn check_name(name: &str) -> Result<(), (String, String)> {
    let is_allowed = |c: &char| is_letter_or_digit(*c) || matches!(c, '-' | '_');
    let problem = if RESERVED.contains(&name) || SELECTORS.iter().any(|(word, _)| *word == name) {
        let hint = format!("Choose another name, such as my-{name}.");
        return Err((format!("“{name}” is a keyword, so it cannot be a name."), hint));
    } else if name.chars().count() > NAME_CHARS_MAX {
        "is too long".into()
    } else if let Some(other) = name.chars().find(|c| !is_allowed(c)) {
        format!("cannot contain “{other}”")
    } else if !name.starts_with(char::is_alphabetic) {
        "must begin with a letter".into()
    } else if name.ends_with('-') || name.contains("--") {
        "can have a hyphen only between other characters".into()
    } else {
        return Ok(());
    };
    let hint = format!("Use up to {NAME_CHARS_MAX} letters, digits, - and _, as in web-app.");
    Err((format!("the name “{}” {problem}.", shorten(name, 40)), hint))
}

/// A name as it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Word {
    /// The name.
    pub text: String,
    pub(super) origin: Origin,
}

impl Word {
    pub(super) fn parse(cursor: &mut Cursor, what: &str, hint: &str) -> ParseResult<Word> {
        let (text, location) = cursor.word(what, hint)?;
        check_name(text).map_err(|(message, hint)| cursor.error(location, message, hint))?;
        Ok(Word { text: text.into(), origin: Origin(location) })
    }

    /// The part with this name.
    pub(super) fn part(&self, design: &Design) -> Result<PartId, Mistake> {
        design.part_named(&self.text).ok_or_else(|| {
            let names: Vec<&str> = design.parts.iter().map(|part| part.name.as_str()).collect();
            let is_its_part =
                |name: &&&str| self.text.strip_prefix(**name).is_some_and(|it| it.starts_with('-'));
            let hint = match names.iter().find(is_its_part) {
                Some(part) => format!("Did you mean {part}? Only a whole part can be named here."),
                None => format!("{} Or add: part {self} KIND", suggest_name(&self.text, &names)),
            };
            self.mistake(format!("unknown part “{self}”."), hint)
        })
    }

    pub(super) fn mistake(&self, message: impl Into<String>, hint: impl Into<String>) -> Mistake {
        Mistake::new(self.origin.0, message, hint)
    }
}

impl Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// A part or a call, as in `app` or `app->db`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Target {
    /// The part, or the caller.
    pub part: Word,
    /// The other end, if it is a call.
    pub callee: Option<Word>,
}

impl Target {
    pub(super) fn parse(cursor: &mut Cursor) -> ParseResult<Target> {
        let part = |cursor: &mut Cursor| {
            cursor.offer(Offer::Part(None));
            Word::parse(cursor, "a part's name", "For example app, or app->db for a call.")
        };
        let first = part(cursor)?;
        if cursor.next_is(TokenKind::TwoWayArrow) {
            return Err(cursor.expected("a one-way arrow", "A call has a direction: app->db."));
        }
        let callee = if cursor.take(TokenKind::Arrow) { Some(part(cursor)?) } else { None };
        Ok(Target { part: first, callee })
    }

    pub(super) fn resolve(&self, design: &Design) -> Result<(PartId, Option<PartId>), Mistake> {
        Ok((self.part.part(design)?, self.callee.as_ref().map(|it| it.part(design)).transpose()?))
    }

    pub(super) fn location(&self) -> Location {
        self.part.origin.0.to(self.callee.as_ref().unwrap_or(&self.part).origin.0)
    }
}

impl Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}", self.part)?;
        self.callee.iter().try_for_each(|callee| write!(f, "->{callee}"))
    }
}

/// Like [`suggest`], but the names may have capital letters.
pub(super) fn suggest_name(word: &str, names: &[&str]) -> String {
    match names.iter().find(|name| name.eq_ignore_ascii_case(word)) {
        Some(name) => format!("Did you mean {name}?"),
        None => suggest(word, names),
    }
}

/// "app is a service", to begin an error with.
pub(super) fn is_a(design: &Design, part: PartId) -> String {
    let part = &design.parts[part];
    let group = if part.kind == PartKind::Users { "group of " } else { "" };
    format!("{} is a {group}{}", part.name, part.kind.noun())
}

/// Whether a word can be the name of a part, region or instance in a fault.
pub(crate) fn is_node(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) && !RESERVED.contains(&word)
}

/// Parses the name of a part, region or instance.
pub(crate) fn node(cursor: &mut Cursor) -> ParseResult<NodeName> {
    let Some(word) = cursor.peek_word(0).filter(|word| is_node(word)) else {
        let hint = "Use a name from a part line, or that of one instance, such as app-2.";
        return Err(cursor.expected("a part, region or instance", hint));
    };
    cursor.mention(cursor.location(), Mention::DesignNode(word.into()));
    cursor.skip();
    Ok(NodeName::part(word))
}

/// An example with parts in place of its numbered nodes. A name that the line has mentioned stays,
/// because a part may be called `n1`.
pub(crate) fn with_parts(example: &str, mentions: &[(Location, Mention)]) -> String {
    let is_own = |node: &str| {
        mentions
            .iter()
            .any(|(_, it)| matches!(it, Mention::DesignNode(name) if name.contains(node)))
    };
    let parts = [(" n4 n5", ""), ("n1", "app"), ("n2", "db"), ("n3", "cache")];
    let parts = parts.iter().filter(|(node, _)| !is_own(node));
    parts.fold(example.into(), |example, (node, part)| example.replace(node, part))
}
