//! Parses a scenario. Each line is parsed on its own, and then `validate` looks at them together.
//! Parsing continues after an error, so that all errors are reported at once. No input makes it
//! panic.

use super::action::{action, fate_of, message_name};
use super::ast::*;
use super::check::{self, Line};
use super::comparison;
use super::cursor::{Cursor, LARGEST, Mention, Offer};
use super::diagnose::{Diagnostic, Place, nearest, suggest};
use super::hints::{self, UNKNOWN_KEYWORD};
use super::lex::{Sort, lex};
use super::model;
use super::network;
use super::print::{Quoted, is_plain_argument};
use super::protocol_names::{self, ProtocolName};
use super::setting;
use super::words::{self, ACTIONS, STATEMENTS};
use crate::declare::Declaration;
use crate::measure::Measure;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The maximum number of lines in a scenario.
pub const LINES_MAX: usize = 10_000;
/// The maximum size of a scenario's source, in bytes.
pub const TEXT_BYTES_MAX: usize = 4_000_000;
/// The most bugs that one line can name.
const BUGS_MAX: usize = 64;
/// The most captions that events can trigger in one run. A viewer loads them all, and a line such
/// as `when append again say` would otherwise produce more than a page can hold.
pub const SPOKEN_MAX: usize = 500;
/// The most servers in a scenario.
pub(super) const NODES_MAX: u64 = 1_000;
/// The most entries in an initial log.
pub(super) const LOG_MAX: usize = 1_000;
/// The shortest time between two operations of a client.
pub(super) const EVERY_LEAST_US: u64 = 1_000;

type Read<T> = Result<T, Diagnostic>;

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
        let (place, hint) = (Place { column: 1, length: 1 }, "Check that this file is a scenario.");
        return Err(alloc::vec![Diagnostic::new(1, place, message, hint)]);
    }
    let mut lines = Vec::new();
    let mut wrong = Vec::new();
    for (k, source) in text.lines().enumerate() {
        let number = k as u32 + 1;
        if k >= LINES_MAX {
            let place = Place { column: 1, length: 1 };
            let message = format!("a scenario can have at most {LINES_MAX} lines.");
            wrong.push(Diagnostic::new(
                number,
                place,
                message,
                "Remove this line and those below it.",
            ));
            break;
        }
        lines.push(line(number, source).unwrap_or_else(|diagnostic| {
            wrong.push(diagnostic);
            Line::unreadable(source)
        }));
    }
    let declaration = resolve_protocol(&mut lines, protocols);
    if !wrong.is_empty() {
        let sources: Vec<&str> = text.lines().take(LINES_MAX).collect();
        hints::improve(&mut wrong, &sources, declaration);
    }
    wrong.extend(check::whole(&lines, declaration, protocols));
    if wrong.is_empty() {
        let statements = lines.into_iter().map(|line| line.statement).collect();
        return Ok(Scenario { statements });
    }
    wrong.sort_by_key(|d| (d.line, d.column));
    Err(wrong)
}

/// Finds the protocol's declaration, and rewrites the name in the `protocol` line as the canonical
/// name followed by what the line implies.
fn resolve_protocol<'a>(
    lines: &mut [Line],
    protocols: &[&'a Declaration],
) -> Option<&'a Declaration> {
    let has_nodes = lines.iter().any(|line| matches!(line.statement.kind, Kind::Nodes(_)));
    let name = lines.iter_mut().find_map(|line| match &mut line.statement.kind {
        Kind::Protocol { name, .. } => Some(name),
        _ => None,
    })?;
    let (declaration, mode) = protocol_names::resolve(name, protocols)?;
    let nodes = (!has_nodes).then(|| protocol_names::default_nodes(declaration));
    *name = ProtocolName::stored(declaration.name, mode, nodes);
    Some(declaration)
}

/// Parses one line without validating it. Returns `None` if it has a syntax error.
pub(super) fn kind_of(source: &str) -> Option<Kind> {
    line(1, source).ok().map(|line| line.statement.kind)
}

/// Parses one line, including its comment.
fn line(number: u32, source: &str) -> Read<Line> {
    let code = super::program::read(source).filter(|_| source.len() <= super::LINE_BYTES_MAX);
    let lexed = lex(number, if code.is_some() { "" } else { source })?;
    // With old Mac line endings, one comment would swallow the rest of the file.
    if let Some(before) = source.trim_end().chars().position(|c| c == '\r') {
        let place = Place { column: before as u32 + 1, length: 1 };
        let message = "there is a carriage return without a line feed here.";
        return Err(Diagnostic::new(
            number,
            place,
            message,
            "Save the file with LF or CRLF line endings.",
        ));
    }
    let comment = lexed.comment.map(String::from);
    let mut cursor = Cursor::new(number, lexed);
    let head = cursor.place();
    let kind = if cursor.done() { code.unwrap_or(Kind::Blank) } else { kind(&mut cursor)? };
    cursor.finish()?;
    let statement = Statement { kind, comment };
    Ok(Line { statement, head, mentions: cursor.mentions, unreadable: None })
}

/// Parses the statement on a line that is not blank.
pub(super) fn kind(cursor: &mut Cursor) -> Read<Kind> {
    let place = cursor.place();
    cursor.offer(Offer::Statement);
    let first = cursor.ahead(0).map_or("", |token| token.raw);
    if ["/*", "--", ";", "%", "<!"].iter().any(|sign| first.starts_with(sign)) {
        let message = "a comment cannot begin like this.";
        return Err(cursor.wrong(place, message, "Begin each line of a comment with #."));
    }
    let (word, _) = cursor.word("a keyword", "For example: at 900ms crash n1")?;
    if cursor.comes(Sort::Colon) && !words::form_of(STATEMENTS, word).is_empty() {
        let hint = format!("For example: {}", words::form_of(STATEMENTS, word));
        return Err(cursor.wrong(cursor.place(), format!("{word} takes no colon."), hint));
    }
    match word {
        "scenario" => Ok(Kind::Title(cursor.text("a title")?.content())),
        "protocol" => protocol(cursor),
        "nodes" => {
            let place = cursor.place();
            let nodes = cursor.number("a number of nodes", 1, NODES_MAX)? as u16;
            cursor.mention(place, Mention::Nodes(nodes));
            Ok(Kind::Nodes(nodes))
        }
        "seed" => Ok(Kind::Seed(cursor.number("a seed", 0, u64::MAX)?)),
        "duplicate" if !network::comes(cursor) => {
            Ok(Kind::Fate { fate: Fate::Duplicate, message: message_name(cursor)? })
        }
        "latency" | "loss" | "duplicate" | "reorder" | "bandwidth" | "order" => {
            let (link, law) = network::law(cursor, word)?;
            Ok(Kind::Network { link, law })
        }
        "chaos" => network::chaos(cursor).map(Kind::Chaos),
        "drop" | "hold" | "delay" => {
            let (fate, message) = fate_of(cursor, word)?;
            Ok(Kind::Fate { fate, message })
        }
        "disk" => Ok(Kind::Disk(cursor.range("a sync time", 0)?)),
        "timing" => model::timing(cursor).map(Kind::Timing),
        "failures" => model::failures(cursor).map(Kind::Failures),
        "set" => set(cursor),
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
        _ => Err(no_such_line(cursor, word, place)),
    }
}

/// The error for a line that begins with an unknown word, which may be an action without its time.
fn no_such_line(cursor: &Cursor, word: &str, place: Place) -> Diagnostic {
    let form = words::form_of(ACTIONS, word);
    if !form.is_empty() {
        let message = format!("“{word}” needs a time or an event.");
        return cursor.wrong(place, message, format!("For example: at 900ms {form}"));
    }
    let possible = words::heads(STATEMENTS);
    let message = format!("{UNKNOWN_KEYWORD} “{word}”.");
    if nearest(word, &possible).is_none()
        && let Some(near) = nearest(word, &words::heads(ACTIONS))
    {
        let form = words::form_of(ACTIONS, near);
        return cursor.wrong(place, message, format!("Did you mean: at 900ms {form}"));
    }
    cursor.wrong(place, message, suggest(word, &possible))
}

fn protocol(cursor: &mut Cursor) -> Read<Kind> {
    cursor.offer(Offer::Protocol);
    let (name, place) = cursor.word("a protocol name", "For example: protocol raft")?;
    cursor.mention(place, Mention::Protocol(name.to_string()));
    let more = (0..4).map_while(|k| cursor.word_ahead(k)).take_while(|word| *word != "with");
    let joined = more.fold(name.to_string(), |name, word| format!("{name}-{word}"));
    if joined != name && protocol_names::is_built_in(&joined.to_ascii_lowercase()) {
        let hint = format!("Did you mean {}?", joined.to_ascii_lowercase());
        return Err(cursor.wrong(place, "a protocol's name is a single word.", hint));
    }
    let mut bugs: Vec<String> = Vec::new();
    if !cursor.done() {
        cursor.keyword("with", "For example: protocol raft with bug NAME")?;
        if !cursor.take_word("bugs") {
            cursor.keyword("bug", "For example: protocol raft with bug NAME")?;
        }
        loop {
            cursor.offer(Offer::Bug);
            let (bug, place) = cursor.word("a bug name", "A bug's name is a single word.")?;
            if bugs.iter().any(|known| known == bug) {
                let message = format!("“{bug}” is named twice.");
                return Err(cursor.wrong(place, message, "Remove the duplicate."));
            }
            if bugs.len() == BUGS_MAX {
                let message = format!("a line can name at most {BUGS_MAX} bugs.");
                return Err(cursor.wrong(place, message, "Remove the rest."));
            }
            cursor.mention(place, Mention::Bug(bug.to_string()));
            bugs.push(bug.to_string());
            if !cursor.take(Sort::Comma) {
                break;
            }
        }
    }
    Ok(Kind::Protocol { name: name.to_string(), bugs })
}

/// `heartbeat 75ms`, or for one node `n3 heartbeat 75ms`.
fn set(cursor: &mut Cursor) -> Read<Kind> {
    let (node, name, value) = setting::read(cursor, false)?;
    Ok(Kind::Set { name: node.map_or(name.clone(), |node| format!("{node} {name}")), value })
}

fn client(cursor: &mut Cursor) -> Read<Kind> {
    let place = cursor.place();
    let name = cursor.name()?;
    cursor.mention(place, Mention::NewClient(name));
    let at = if cursor.take_word("at") { Some(cursor.server()?) } else { None };
    if cursor.done() {
        return Ok(Kind::Client { name, at, every_us: None, operations: Vec::new() });
    }
    // Operations without an interval would never run.
    cursor.keyword("every", "For example: every 100ms put x")?;
    let every_us = Some(cursor.time("a duration", EVERY_LEAST_US)?);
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
pub(super) fn operation(cursor: &mut Cursor) -> Read<OperationCall> {
    cursor.offer(Offer::Operation);
    let (name, place) = cursor.word("a client operation", "For example: put x 3")?;
    let mut arguments = Vec::new();
    let mut last = place;
    while !cursor.done() && cursor.word_ahead(0) != Some("or") {
        last = cursor.place();
        arguments.push(argument(cursor)?);
    }
    let call = OperationCall { name: name.to_string(), arguments };
    cursor.mention(place.to(last), Mention::Operation(call.clone()));
    Ok(call)
}

/// A key or value: `x`, `100`, `"*.orange.#"`.
fn argument(cursor: &mut Cursor) -> Read<String> {
    // Histories and their exports separate arguments by spaces, and answers list values
    // with bars and commas.
    const SYMBOLS: &str = "_-.*#:/@+=";
    if let Some(word) = cursor.word_ahead(0).filter(|word| is_plain_argument(word)) {
        cursor.skip();
        return Ok(word.to_string());
    }
    if !cursor.comes(Sort::Text) {
        let hint = "Use letters, digits, _ and -, or put it in double quotes: \"*.orange.#\".";
        return Err(cursor.wanted("a key or value", hint));
    }
    let token = cursor.text("a key or value")?;
    let content = token.content();
    let message = match content.chars().find(|c| !c.is_alphanumeric() && !SYMBOLS.contains(*c)) {
        None if !content.is_empty() => return Ok(content),
        None => "a key or value cannot be empty.".to_string(),
        Some(' ') => "a key or value cannot contain a space.".to_string(),
        Some(other) => format!("a key or value cannot contain “{other}”."),
    };
    Err(cursor.wrong(token.place, message, format!("Use letters, digits and these: {SYMBOLS}")))
}

fn log(cursor: &mut Cursor) -> Read<Kind> {
    let place = cursor.place();
    let node = cursor.server()?;
    cursor.mention(place, Mention::StartingLog);
    let mut terms = Vec::new();
    while terms.is_empty() || !cursor.done() {
        let place = cursor.place();
        let term = cursor.number("a term", 1, LARGEST)?;
        if terms.last().is_some_and(|before| *before > term) {
            let message =
                format!("terms in a log cannot decrease, but term {term} follows a higher one.");
            return Err(cursor.wrong(place, message, "For example: log n1 1 1 4"));
        }
        if terms.len() >= LOG_MAX {
            let message = format!("an initial log can have at most {LOG_MAX} entries.");
            return Err(cursor.wrong(place, message, "Remove the rest."));
        }
        terms.push(term);
    }
    Ok(Kind::Log { node, terms })
}

/// `EVENT [of NODE]`
fn event_name(cursor: &mut Cursor) -> Read<EventName> {
    cursor.offer(Offer::Event);
    let (name, place) = cursor.word("an event", "For example: crash")?;
    cursor.mention(place, Mention::Event(name.to_string()));
    let of = if cursor.take_word("of") { Some(cursor.node()?) } else { None };
    Ok(EventName { name: name.to_string(), of })
}

fn when(cursor: &mut Cursor) -> Read<Kind> {
    let event = event_name(cursor)?;
    cursor.event = Some(event.name.clone());
    let again = cursor.take_word("again");
    let by_us = if cursor.take_word("by") { Some(cursor.time("a time", 0)?) } else { None };
    cursor.offer(Offer::Word("say"));
    if !cursor.take(Sort::Colon) && cursor.word_ahead(0) != Some("say") {
        let node = cursor.word_ahead(0).filter(|word| words::name(word).is_some());
        let of = node.filter(|_| event.of.is_none()).map(|node| format!(" of {node}"));
        let hint = format!("For example: when {}{}: crash n1", event.name, of.unwrap_or_default());
        return Err(cursor.wanted("a colon before the action", hint));
    }
    Ok(Kind::When { event, again, by_us, then: action(cursor)? })
}

fn expect(cursor: &mut Cursor) -> Read<Kind> {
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
    if cursor.word_ahead(0) == Some("by") {
        return Err(cursor.wanted("the word “at”", "For example: expect leader at 800ms"));
    }
    Ok(Kind::Expect(Expectation::Finally(property)))
}

/// `"Lose a majority and keep the data" answered 20 after 3 crash`
fn goal(cursor: &mut Cursor) -> Read<Kind> {
    let text = cursor.text("a description of the goal")?.content();
    if cursor.take_word("violated") {
        let reached = Reached::Violated(check_name(cursor)?);
        return Ok(Kind::Goal(Goal { text, reached }));
    }
    // A goal that only counts events has a property that always holds.
    let only_counts = cursor.word_ahead(0) == Some("after") && ends_property(cursor, 0);
    let property = if only_counts { Property::Answered(0) } else { property(cursor)? };
    let after = if cursor.take_word("after") {
        let count = cursor.number("a number of events", 1, LARGEST)? as u32;
        Some((count, event_name(cursor)?))
    } else {
        None
    };
    Ok(Kind::Goal(Goal { text, reached: Reached::Holds(property, after) }))
}

/// Whether the property ends before the token `k` positions ahead: the line ends there, or `at T`,
/// `by T`, `within T` or `after N` begins. The word alone is not enough, because a check's name may
/// contain it.
fn ends_property(cursor: &Cursor, k: usize) -> bool {
    let time = |word: &str| word.starts_with(|c: char| c.is_ascii_digit());
    match cursor.word_ahead(k) {
        None => cursor.ahead(k).is_none(),
        Some("at" | "by" | "within" | "after") => cursor.word_ahead(k + 1).is_none_or(time),
        Some(_) => false,
    }
}

/// The number of tokens that are left in the property, which is at least 1.
fn property_length(cursor: &Cursor) -> usize {
    (1..).find(|k| ends_property(cursor, *k)).unwrap_or(1)
}

fn property(cursor: &mut Cursor) -> Read<Property> {
    cursor.offer(Offer::Property);
    // This comes first, because `p99` also looks like a node's name.
    if let Some(comparison) = comparison::of_total(cursor, property_length(cursor))? {
        return Ok(Property::Check(comparison));
    }
    let lacks_operator = cursor.word_ahead(0).and_then(Measure::named).is_some()
        && cursor.word_ahead(1).is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()));
    if cursor.word_ahead(0).and_then(words::name).is_some() && !lacks_operator {
        return field(cursor);
    }
    let second = cursor.word_ahead(1);
    let counted = second.is_some_and(|w| w.bytes().all(|b| b.is_ascii_digit()));
    match cursor.word_ahead(0) {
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
        Some("committed") if counted => {
            cursor.skip();
            Ok(Property::Committed(cursor.number("an index", 0, LARGEST)?))
        }
        Some("answered") if counted => {
            cursor.skip();
            Ok(Property::Answered(cursor.number("a number of operations", 0, LARGEST)?))
        }
        _ => Ok(Property::Check(check_name(cursor)?)),
    }
}

/// A field of a node and its value: `n1 log 1 1 2`, or `n1 x 1 | 2` for concurrent values.
fn field(cursor: &mut Cursor) -> Read<Property> {
    let is_measure = cursor.word_ahead(0).and_then(Measure::named).is_some();
    let node = cursor.node()?;
    // A percentile such as `p99` gets here while its operator is still to be typed.
    if is_measure {
        cursor.offer(Offer::Operator);
    }
    let hint = format!("For example: {node} term 2");
    let quoted_field = cursor.comes(Sort::Text).then(|| cursor.text("a field")).transpose()?;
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
    if cursor.comes(Sort::Text) {
        let value = Quoted(&cursor.text("a value")?.content()).to_string();
        return Ok(Property::Field { node, field, value });
    }
    let mut value: Vec<&str> = Vec::new();
    while value.is_empty() || !ends_property(cursor, 0) {
        let beside = !value.is_empty() && cursor.take(Sort::Bar);
        let has_symbol = !value.is_empty() && !cursor.comes(Sort::Word);
        let hint = if has_symbol { "Put the whole value in double quotes." } else { &hint };
        value.push(if beside { "|" } else { cursor.word("a value", hint)?.0 });
    }
    Ok(Property::Field { node, field, value: value.join(" ") })
}

/// Parses a check's name, and returns it in lower case and without punctuation.
fn check_name(cursor: &mut Cursor) -> Read<String> {
    let first = cursor.place();
    let mut last = first;
    let mut name = String::new();
    while !ends_property(cursor, 0) {
        if cursor.take(Sort::Comma) || cursor.take(Sort::Colon) || cursor.take(Sort::Equals) {
            continue;
        }
        if cursor.at_gap() {
            let subject = name.trim_start();
            if subject == comparison::MESSAGES {
                cursor.offer(Offer::Message);
            }
            if comparison::Total::named(subject).is_some()
                || comparison::MessageCount::named(subject).is_some()
            {
                cursor.offer(Offer::Operator);
            }
            cursor.offer(Offer::Check(words::check_words(&name)));
        }
        let (word, place) =
            cursor.word("part of a check's name", "A check's name consists of words only.")?;
        name.push(' ');
        name.push_str(word);
        last = place;
    }
    let name = words::check_words(&name);
    if name.is_empty() {
        return Err(cursor.wanted("a property", "For example: one leader per term"));
    }
    cursor.mention(first.to(last), Mention::Check(name.clone()));
    Ok(name)
}
