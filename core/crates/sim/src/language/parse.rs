//! Parses a scenario. Each line is parsed on its own, and then `validate` looks at them together.
//! Parsing continues after an error, so that all errors are reported at once. No input makes it
//! panic.

use super::action::{action, message_fate, message_name};
use super::cursor::{Cursor, Dialect, Mention, NUMBER_MAX, Offer, ParseResult};
use super::design_lines;
use super::diagnose::{Diagnostic, Location, nearest, suggest};
use super::hints::{self, UNKNOWN_KEYWORD};
use super::lex::{TokenKind, lex};
use super::model;
use super::network;
use super::print::is_plain_argument;
use super::property::{expect, goal, property};
use super::protocol_line::{self, ImpliedSetting, ProtocolLine, written_protocol};
use super::setting;
use super::tree::*;
use super::unicode::{composed, is_letter_or_digit, point_into_source};
use super::validate::{self, Line};
use super::words::{self, ACTIONS, STATEMENTS};
use crate::declare::Declaration;
use alloc::borrow::Cow;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The maximum number of lines in a scenario.
pub const SCENARIO_LINES_MAX: usize = 100_000;
/// The maximum size of a scenario's source, in bytes.
pub const TEXT_BYTES_MAX: usize = 4_000_000;
/// The most bugs that one line can name.
const BUGS_MAX: usize = 64;
/// The most captions that events can trigger in one run. A viewer loads them all, and a line such
/// as `when append again say` would otherwise produce more than a page can hold.
pub const CAPTIONS_MAX: usize = 500;
/// The most servers in a scenario.
pub(crate) const NODES_MAX: u64 = 1_000;
/// The most entries in an initial log.
pub(crate) const LOG_ENTRIES_MAX: usize = 1_000;
/// The shortest time between two operations of a client.
pub(crate) const CLIENT_INTERVAL_MIN_US: u64 = 1_000;

/// Parses a scenario's source, and validates it against the protocol that it names, which must be
/// one of `protocols`. The [module documentation](super) has an example.
///
/// # Errors
///
/// Returns all errors, sorted by line and column. [`Diagnostic::render`] formats one for printing.
pub fn parse(text: &str, protocols: &[&Declaration]) -> Result<Scenario, Vec<Diagnostic>> {
    if text.len() > TEXT_BYTES_MAX {
        let message =
            format!("this scenario has {} bytes; the limit is {TEXT_BYTES_MAX}.", text.len());
        let (location, hint) =
            (Location { column: 1, length: 1 }, "Check that this file is a scenario.");
        return Err(alloc::vec![Diagnostic::new(1, location, message, hint)]);
    }
    let dialect = Dialect::among(text, protocols);
    let sources: Vec<Cow<str>> = text.lines().take(SCENARIO_LINES_MAX + 1).map(composed).collect();
    let sources: Vec<&str> = sources.iter().map(|source| &**source).collect();
    let mut lines = Vec::new();
    let mut errors = Vec::new();
    for (k, source) in sources.iter().copied().enumerate() {
        let number = k as u32 + 1;
        if k >= SCENARIO_LINES_MAX {
            let location = Location { column: 1, length: 1 };
            let message = format!("a scenario can have at most {SCENARIO_LINES_MAX} lines.");
            errors.push(Diagnostic::new(
                number,
                location,
                message,
                "Remove this line and those below it.",
            ));
            break;
        }
        lines.push(line(number, source, dialect).unwrap_or_else(|diagnostic| {
            errors.push(protocol_line::split_name(number, source, protocols).unwrap_or(diagnostic));
            Line::unparsed(source)
        }));
    }
    let declaration = resolve_protocol(&mut lines, protocols);
    if !errors.is_empty() {
        hints::improve(&mut errors, &sources[..lines.len()], declaration);
    }
    let design = validate::scenario(&lines, declaration, protocols, &mut errors);
    if let Some((design, declaration)) = design.zip(declaration) {
        for line in &mut lines {
            line.statement.kind.use_plain_check_name(declaration);
            if let Kind::Protocol(protocol) = &mut line.statement.kind {
                protocol.default_nodes = design.roster.servers();
            }
        }
    }
    if errors.is_empty() {
        let statements = lines.into_iter().map(|line| line.statement).collect();
        return Ok(Scenario { statements });
    }
    let sources: Vec<&str> = text.lines().take(SCENARIO_LINES_MAX).collect();
    for error in &mut errors {
        point_into_source(error, sources.get(error.line as usize - 1).unwrap_or(&""));
    }
    errors.order_by_key(|d| (d.line, d.column));
    Err(errors)
}

/// Finds the protocol, and fills in its canonical name and what its line implies.
fn resolve_protocol<'a>(
    lines: &mut [Line],
    protocols: &[&'a Declaration],
) -> Option<&'a Declaration> {
    let has_nodes = lines.iter().any(|line| matches!(line.statement.kind, Kind::Nodes(_)));
    let line = lines.iter_mut().find_map(|line| match &mut line.statement.kind {
        Kind::Protocol(line) => Some(line),
        _ => None,
    })?;
    let (protocol, mode) = protocol_line::resolve_protocol(&line.name, protocols)?;
    line.name = protocol.name.into();
    line.mode = mode.map(ImpliedSetting::of);
    if !has_nodes {
        line.default_nodes = protocol_line::default_nodes(protocol);
    }
    Some(protocol)
}

/// Parses one line without validating it. Returns `None` if it has a syntax error.
pub(crate) fn kind_of(source: &str) -> Option<Kind> {
    Dialect::Numbered.kind_of(source)
}

impl Dialect {
    pub(crate) fn new(is_design: bool) -> Dialect {
        if is_design { Dialect::Design } else { Dialect::Numbered }
    }

    /// The dialect of a scenario's lines, going by the protocol's name alone.
    pub(crate) fn of<'a>(mut lines: impl Iterator<Item = &'a str>) -> Dialect {
        Dialect::new(lines.find_map(written_protocol) == Some(crate::design::PROTOCOL))
    }

    /// The dialect of a scenario that should name one of these protocols. If it does not, a `part`
    /// line shows what was meant.
    pub(crate) fn among(text: &str, protocols: &[&Declaration]) -> Dialect {
        let name = written_protocol(text);
        Dialect::new(match name.and_then(|name| protocol_line::resolve_protocol(name, protocols)) {
            Some((protocol, _)) => protocol.runs_designs(),
            None => text.lines().any(|line| line.split_whitespace().next() == Some("part")),
        })
    }

    /// Like [`kind_of`], in this dialect.
    pub(crate) fn kind_of(self, source: &str) -> Option<Kind> {
        line(1, source, self).ok().map(|line| line.statement.kind)
    }
}

/// Parses one line, including its comment.
fn line(number: u32, source: &str, dialect: Dialect) -> ParseResult<Line> {
    let code = super::program::read(source).filter(|_| source.len() <= super::LINE_BYTES_MAX);
    let lexed = lex(number, if code.is_some() { "" } else { source })?;
    // With old Mac line endings, one comment would swallow the rest of the file.
    if let Some(before) = source.trim_end().chars().position(|c| c == '\r') {
        let location = Location { column: before as u32 + 1, length: 1 };
        let message = "there is a carriage return without a line feed here.";
        return Err(Diagnostic::new(
            number,
            location,
            message,
            "Save the file with LF or CRLF line endings.",
        ));
    }
    let comment = lexed.comment.map(String::from);
    // In `/a//b` and `/page#top`, the end of the path would be taken for a comment.
    let cut_path = lexed.tokens.last().filter(|it| {
        it.kind == TokenKind::Word && is_path(it.raw) && source[it.end()..].starts_with(['/', '#'])
    });
    let cut_path = cut_path.map(|token| token.location);
    let mut cursor = Cursor::new(number, lexed, dialect);
    let head = cursor.location();
    let kind = if cursor.at_end() { code.unwrap_or(Kind::Blank) } else { kind(&mut cursor)? };
    cursor.finish()?;
    let has_operation = cursor.mentions.iter().any(|it| matches!(it.1, Mention::Operation(_)));
    if let Some(location) = cut_path.filter(|_| has_operation) {
        let message = "a comment begins in the middle of this path.";
        return Err(cursor.error(location, message, "Put the whole path in double quotes."));
    }
    let statement = Statement { kind, comment };
    Ok(Line { statement, head, mentions: cursor.mentions, unparsed: None })
}

/// Parses the statement on a line that is not blank.
pub(crate) fn kind(cursor: &mut Cursor) -> ParseResult<Kind> {
    let location = cursor.location();
    cursor.offer(Offer::Statement);
    let first = cursor.peek(0).map_or_default(|token| token.raw);
    if ["/*", "--", ";", "%", "<!"].iter().any(|marker| first.starts_with(marker)) {
        let message = "a comment cannot begin like this.";
        return Err(cursor.error(location, message, "Begin each line of a comment with #."));
    }
    let (word, _) = cursor.word("a keyword", "For example: at 900ms crash n1")?;
    if cursor.next_is(TokenKind::Colon) && !words::usage_of(STATEMENTS, word).is_empty() {
        let hint = format!("For example: {}", words::usage_of(STATEMENTS, word));
        return Err(cursor.error(cursor.location(), format!("{word} takes no colon."), hint));
    }
    match word {
        "part" | "table" | "request" | "on" if cursor.in_design() => {
            design_lines::statement(cursor, word)
        }
        "set" if cursor.in_design() && design_lines::is_assignment(cursor) => {
            design_lines::statement(cursor, word)
        }
        "nodes" | "client" | "log" if cursor.in_design() => {
            let message = format!("a design has no {word} line: its nodes follow from its parts.");
            let hint = "Use lines such as “part shoppers users” and “set app instances 3”.";
            Err(cursor.error(location, message, hint))
        }
        "scenario" => Ok(Kind::Title(cursor.quoted("a title")?.content())),
        "protocol" => protocol(cursor),
        "nodes" => {
            let location = cursor.location();
            let nodes = cursor.number("a number of nodes", 1, NODES_MAX)? as u16;
            cursor.mention(location, Mention::Nodes(nodes));
            Ok(Kind::Nodes(nodes))
        }
        "seed" => Ok(Kind::Seed(cursor.number("a seed", 0, u64::MAX)?)),
        "duplicate" if !network::is_duplication_rate(cursor) => {
            Ok(Kind::Fate { fate: Fate::Duplicate, message: message_name(cursor)? })
        }
        "latency" | "loss" | "duplicate" | "reorder" | "bandwidth" | "order" => {
            let (link, setting) = network::link_setting(cursor, word)?;
            Ok(Kind::Network { link, setting })
        }
        "chaos" => network::chaos(cursor).map(Kind::Chaos),
        "drop" | "hold" | "delay" => {
            let (fate, message) = message_fate(cursor, word)?;
            Ok(Kind::Fate { fate, message })
        }
        "disk" => Ok(Kind::Disk(cursor.range("a sync time", 0)?)),
        "timing" => model::timing(cursor).map(Kind::Timing),
        "failures" => model::failures(cursor).map(Kind::Failures),
        "set" => set(cursor),
        "module" => super::module::read(cursor),
        "client" => client(cursor),
        "log" => log(cursor),
        "at" => {
            let time_us = cursor.time("a time", 0)?;
            Ok(Kind::At { time_us, action: action(cursor)? })
        }
        "when" => when(cursor),
        "expect" => expect(cursor),
        "goal" => goal(cursor),
        "always" => Ok(Kind::Always(property(cursor)?)),
        "never" => Ok(Kind::Never(property(cursor)?)),
        "end" => Ok(Kind::End(cursor.time("a time", 1)?)),
        _ => Err(unknown_statement(cursor, word, location)),
    }
}

/// The error for a line that begins with an unknown word, which may be an action without its time.
fn unknown_statement(cursor: &Cursor, word: &str, location: Location) -> Diagnostic {
    let usage = words::usage_of(ACTIONS, word);
    if !usage.is_empty() {
        let message = format!("“{word}” needs a time or an event.");
        return cursor.error(location, message, format!("For example: at 900ms {usage}"));
    }
    let mut keywords = words::keywords(STATEMENTS);
    if cursor.in_design() {
        keywords.extend(words::keywords(words::DESIGN_STATEMENTS));
    } else if word == "part" {
        let hint = format!("Use “protocol {}”.", crate::design::PROTOCOL);
        return cursor.error(location, "only a design has parts.", hint);
    }
    let message = format!("{UNKNOWN_KEYWORD} “{word}”.");
    if nearest(word, &keywords).is_none()
        && let Some(near) = nearest(word, &words::keywords(ACTIONS))
    {
        let usage = words::usage_of(ACTIONS, near);
        return cursor.error(location, message, format!("Did you mean: at 900ms {usage}"));
    }
    cursor.error(location, message, suggest(word, &keywords))
}

fn protocol(cursor: &mut Cursor) -> ParseResult<Kind> {
    cursor.offer(Offer::Protocol);
    let (name, location) = cursor.word("a protocol name", "For example: protocol raft")?;
    cursor.mention(location, Mention::Protocol(name.to_string()));
    let mut bugs: Vec<String> = Vec::new();
    if !cursor.at_end() {
        cursor.keyword("with", "For example: protocol raft with bug NAME")?;
        if !cursor.take_word("bugs") {
            cursor.keyword("bug", "For example: protocol raft with bug NAME")?;
        }
        loop {
            cursor.offer(Offer::Bug);
            let (bug, location) = cursor.word("a bug name", "A bug's name is a single word.")?;
            if bugs.iter().any(|known| known == bug) {
                let message = format!("“{bug}” is named twice.");
                return Err(cursor.error(location, message, "Remove the duplicate."));
            }
            if bugs.len() == BUGS_MAX {
                let message = format!("a line can name at most {BUGS_MAX} bugs.");
                return Err(cursor.error(location, message, "Remove the rest."));
            }
            cursor.mention(location, Mention::Bug(bug.to_string()));
            bugs.push(bug.to_string());
            if !cursor.take(TokenKind::Comma) {
                break;
            }
        }
    }
    Ok(Kind::Protocol(ProtocolLine::new(name, &bugs)))
}

/// `heartbeat 75ms`, or for one node `n3 heartbeat 75ms`.
fn set(cursor: &mut Cursor) -> ParseResult<Kind> {
    let (node, name, value) = setting::read(cursor, false)?;
    Ok(Kind::Set { node, name, value })
}

fn client(cursor: &mut Cursor) -> ParseResult<Kind> {
    let location = cursor.location();
    let name = Name::from(&cursor.name()?);
    cursor.mention(location, Mention::NewClient(name));
    let at = if cursor.take_word("at") { Some(Name::from(&cursor.server()?)) } else { None };
    if cursor.at_end() {
        return Ok(Kind::Client { name, at, every_us: None, operations: Vec::new() });
    }
    // Operations without an interval would never run.
    cursor.keyword("every", "For example: every 100ms put x")?;
    let every_us = Some(cursor.time("a duration", CLIENT_INTERVAL_MIN_US)?);
    let mut operations = Vec::new();
    loop {
        operations.push(operation(cursor)?);
        if !cursor.take_word("or") {
            break;
        }
    }
    Ok(Kind::Client { name, at, every_us, operations })
}

/// `put x 3`, up to `or` or the end.
pub(crate) fn operation(cursor: &mut Cursor) -> ParseResult<OperationCall> {
    cursor.offer(Offer::Operation);
    let (name, location) = cursor.word("a client operation", "For example: put x 3")?;
    let mut arguments = Vec::new();
    let mut last = location;
    while !cursor.at_end() && cursor.peek_word(0) != Some("or") {
        last = cursor.location();
        arguments.push(argument(cursor)?);
    }
    let call = OperationCall { name: name.to_string(), arguments };
    cursor.mention(location.to(last), Mention::Operation(call.clone()));
    Ok(call)
}

/// A key or value: `x`, `100`, `"*.orange.#"`.
fn argument(cursor: &mut Cursor) -> ParseResult<String> {
    // Histories and their exports separate arguments by spaces, and answers list values
    // with bars and commas.
    const SYMBOLS: &str = "_-.*#:/@+=";
    if let Some(word) = cursor.peek_word(0).filter(|word| is_plain_argument(word) || is_path(word))
    {
        cursor.skip();
        return Ok(word.to_string());
    }
    if !cursor.next_is(TokenKind::Quoted) {
        let hint = "Use letters, digits, _ and -, or put it in double quotes: \"*.orange.#\".";
        return Err(cursor.expected("a key or value", hint));
    }
    let token = cursor.quoted("a key or value")?;
    let content = token.content();
    let message = match content.chars().find(|c| !is_letter_or_digit(*c) && !SYMBOLS.contains(*c)) {
        None if !content.is_empty() => return Ok(content),
        None => "a key or value cannot be empty.".to_string(),
        Some(' ') => "a key or value cannot contain a space.".to_string(),
        Some(other) => format!("a key or value cannot contain “{other}”."),
    };
    Err(cursor.error(token.location, message, format!("Use letters, digits and these: {SYMBOLS}")))
}

/// Whether a word is a path or a file's name, such as `/img/logo.png`.
fn is_path(word: &str) -> bool {
    (word.contains('/') || word.contains('.') && word.contains(char::is_alphabetic))
        && word.chars().all(|c| is_letter_or_digit(c) || "_-./@+".contains(c))
}

fn log(cursor: &mut Cursor) -> ParseResult<Kind> {
    let location = cursor.location();
    let node = Name::from(&cursor.server()?);
    cursor.mention(location, Mention::InitialLog);
    let mut terms = Vec::new();
    while terms.is_empty() || !cursor.at_end() {
        let location = cursor.location();
        let term = cursor.number("a term", 1, NUMBER_MAX)?;
        if terms.last().is_some_and(|before| *before > term) {
            let message =
                format!("terms in a log cannot decrease, but term {term} follows a higher one.");
            return Err(cursor.error(location, message, "For example: log n1 1 1 4"));
        }
        if terms.len() >= LOG_ENTRIES_MAX {
            let message = format!("an initial log can have at most {LOG_ENTRIES_MAX} entries.");
            return Err(cursor.error(location, message, "Remove the rest."));
        }
        terms.push(term);
    }
    Ok(Kind::Log { node, terms })
}

/// `EVENT [of NODE]`
pub(crate) fn event_name(cursor: &mut Cursor) -> ParseResult<EventName> {
    cursor.offer(Offer::Event);
    let (name, location) = cursor.word("an event", "For example: crash")?;
    cursor.mention(location, Mention::Event(name.to_string()));
    let of = if cursor.take_word("of") { Some(cursor.node()?) } else { None };
    Ok(EventName { name: name.to_string(), of })
}

fn when(cursor: &mut Cursor) -> ParseResult<Kind> {
    let event = event_name(cursor)?;
    cursor.event = Some(event.name.clone());
    let again = cursor.take_word("again");
    let by_us = if cursor.take_word("by") { Some(cursor.time("a time", 0)?) } else { None };
    cursor.offer(Offer::Word("say"));
    if !cursor.take(TokenKind::Colon) && cursor.peek_word(0) != Some("say") {
        let node = cursor.peek_word(0).filter(|word| words::name(word).is_some());
        let of = node.filter(|_| event.of.is_none()).map(|node| format!(" of {node}"));
        let hint = format!("For example: when {}{}: crash n1", event.name, of.unwrap_or_default());
        return Err(cursor.expected("a colon before the action", hint));
    }
    Ok(Kind::When { event, again, by_us, then: action(cursor)? })
}
