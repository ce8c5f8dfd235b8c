//! The names in a design's lines: which words can be one, and which part each refers to.

use super::Mistake;
use crate::design::{Design, NAME_CHARS_MAX, PartId, PartKind, spell};
use crate::scenario::ast::Name;
use crate::scenario::cursor::{Cursor, Mention, Offer, ParseResult};
use crate::scenario::diagnose::{Location, shorten, suggest};
use crate::scenario::lex::TokenKind;
use crate::scenario::words::SELECTORS;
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
    let is_accent = |c: char| ('\u{300}'..='\u{36f}').contains(&c);
    let is_allowed = |c: &char| c.is_alphanumeric() || matches!(c, '-' | '_') || is_accent(*c);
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
pub(in crate::scenario) struct Word {
    pub text: String,
    pub location: Location,
}

impl Word {
    pub(super) fn parse(cursor: &mut Cursor, what: &str, hint: &str) -> ParseResult<Word> {
        let (text, location) = cursor.word(what, hint)?;
        check_name(text).map_err(|(message, hint)| cursor.error(location, message, hint))?;
        Ok(Word { text: text.into(), location })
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
        Mistake::new(self.location, message, hint)
    }
}

impl Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// A part or a call, as in `app` or `app->db`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::scenario) struct Target {
    pub part: Word,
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
        self.part.location.to(self.callee.as_ref().unwrap_or(&self.part).location)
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
pub(in crate::scenario) fn is_node(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) && !RESERVED.contains(&word)
        || Name::of_placeholder(word).is_some()
}

/// Parses the name of a part, region or instance.
pub(in crate::scenario) fn node(cursor: &mut Cursor) -> ParseResult<Name> {
    let Some(word) = cursor.peek_word(0).filter(|word| is_node(word)) else {
        let hint = "Use a name from a part line, or that of one instance, such as app-2.";
        return Err(cursor.expected("a part, region or instance", hint));
    };
    cursor.mention(cursor.location(), Mention::DesignNode(word.into()));
    cursor.skip();
    Ok(Name::in_design(word))
}

/// Puts the names that a line has mentioned into its syntax error, and replaces the nodes in the
/// hint's example with parts.
pub(in crate::scenario) fn spell_error(cursor: &Cursor, message: &mut String, hint: &mut String) {
    if hint.starts_with("For example") || hint.starts_with("Did you mean:") {
        *hint = with_parts(hint);
    }
    for text in [message, hint] {
        *text = spell_mentioned(text, &cursor.mentions);
    }
}

/// An example with parts in place of its numbered nodes.
pub(in crate::scenario) fn with_parts(example: &str) -> String {
    let parts = [(" n4 n5", ""), ("n1", "app"), ("n2", "db"), ("n3", "cache")];
    parts.iter().fold(example.into(), |example, (node, part)| example.replace(node, part))
}

/// Replaces the placeholders of the names that a line has mentioned.
pub(in crate::scenario) fn spell_mentioned(text: &str, mentions: &[(Location, Mention)]) -> String {
    spell(text, |name| {
        mentions.iter().find_map(|(_, mention)| match mention {
            Mention::DesignNode(word) if Name::in_design(word) == name => Some(word.as_str()),
            _ => None,
        })
    })
}
