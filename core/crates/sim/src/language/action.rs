//! Parses an action: the part of a line after `at TIME` or `when EVENT:`.

use super::cursor::{Cursor, Mention, NUMBER_MAX, Offer, ParseResult};
use super::design_lines::{self as design, Assignment};
use super::diagnose::{Location, nearest, suggest};
use super::hints::UNKNOWN_ACTION;
use super::lex::{Token, TokenKind};
use super::parse::operation;
use super::tree::*;
use super::words::{self, ACTIONS, SELECTORS};
use super::{network, setting};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The largest rate at which a clock can drift or slew.
pub(crate) const DRIFT_MAX_PPM: i32 = 500_000;
/// The rate of a `slew` without `at`. The kernel's clock discipline uses the same rate.
pub(crate) const DEFAULT_SLEW_PPM: u32 = 500;

/// The most nodes that one line can name. No run has this many.
const NAMES_MAX: usize = 1_200;

/// Parses an action, which extends to the end of the line.
pub(crate) fn action(cursor: &mut Cursor) -> ParseResult<Action> {
    cursor.offer(Offer::Action);
    let (word, location) = cursor.word("an action", "For example: crash n1")?;
    if let Some(client) = words::name(word).filter(|_| !cursor.in_design()) {
        let next = cursor.peek_word(0).unwrap_or_default();
        if client.prefix == 'n' && words::usage_of(ACTIONS, next).contains(" n") {
            let message = "the action must come before the node.";
            return Err(cursor.error(location, message, format!("Did you mean {next} {client}?")));
        }
        cursor.mention(location, Mention::Client(client.into()));
        return Ok(Action::Request(client, operation(cursor)?));
    }
    match word {
        "crash" => Ok(Action::Crash(selector(cursor)?)),
        "kill" => Ok(Action::Kill(selector(cursor)?)),
        "restart" => Ok(Action::Restart(selector(cursor)?)),
        "pause" => {
            let target = selector(cursor)?;
            Ok(Action::Pause(target, optional_duration(cursor)?))
        }
        "suspend" => {
            let target = selector(cursor)?;
            Ok(Action::Suspend(target, optional_duration(cursor)?))
        }
        "resume" => Ok(Action::Resume(selector(cursor)?)),
        "slow" => slow(cursor),
        "wipe" => Ok(Action::Wipe(selector(cursor)?)),
        "disk" => disk(cursor),
        "cut" => cut(cursor),
        "clog" => {
            let (a, b, both) = cursor.link_ends()?;
            Ok(Action::Clog { a, b, both, span_us: optional_duration(cursor)? })
        }
        "heal" => heal(cursor),
        "partition" => partition(cursor),
        "isolate" if cursor.in_design() => Ok(Action::Isolate(selector(cursor)?)),
        "set" if cursor.in_design() && design::is_assignment(cursor) => {
            Assignment::parse(cursor, true).map(Action::ChangeDesign)
        }
        _ if cursor.in_design() && words::NOT_IN_DESIGNS.contains(&word) => {
            let hint = "Use a fault such as crash, slow or isolate, or change a setting with set.";
            Err(cursor.error(location, format!("“{word}” does not apply to a design."), hint))
        }
        "drift" => drift(cursor),
        "step" => {
            let target = selector(cursor)?;
            Ok(Action::Step(target, signed_offset(cursor)?))
        }
        "slew" => slew(cursor),
        "duplicate" if !network::is_duplication_rate(cursor) => {
            Ok(Action::Fate(Fate::Duplicate, message_name(cursor)?))
        }
        "latency" | "loss" | "duplicate" | "reorder" | "bandwidth" | "order" => {
            let (link, setting) = network::link_setting(cursor, word)?;
            Ok(Action::Network(link, setting))
        }
        "timeout" => Ok(Action::Timeout(selector(cursor)?)),
        "adversary" => adversary(cursor),
        "set" => {
            setting::read(cursor, true).map(|(node, name, value)| Action::Set { node, name, value })
        }
        "tell" => tell(cursor),
        "traitor" => traitor(cursor),
        "deliver" => Ok(Action::Deliver(message_name(cursor)?)),
        "hold" if cursor.peek_word(0) == Some("copy") && cursor.peek_word(1) == Some("of") => {
            cursor.skip();
            cursor.skip();
            Ok(Action::HoldCopy(message_name(cursor)?))
        }
        "drop" | "hold" | "delay" => {
            let (fate, message) = message_fate(cursor, word)?;
            Ok(Action::Fate(fate, message))
        }
        "say" => say(cursor),
        _ => {
            let message = format!("{UNKNOWN_ACTION} “{word}”.");
            let mut known = words::keywords(ACTIONS);
            if cursor.in_design() {
                known.retain(|it| !words::NOT_IN_DESIGNS.contains(it));
                known.push("isolate");
            }
            Err(cursor.error(location, message, suggest(word, &known)))
        }
    }
}

/// `cut n1->n2`, `cut n1--n2`, or for one kind of message `cut n1->n2 append`.
fn cut(cursor: &mut Cursor) -> ParseResult<Action> {
    let (a, b, both) = cursor.link_ends()?;
    if cursor.at_end() {
        return Ok(Action::Cut { a, b, both });
    }
    if cursor.peek_word(0) == Some("for") {
        let hint = format!("Add a later line: at TIME heal {a}--{b}");
        return Err(cursor.error(cursor.location(), "a cut lasts until it is healed.", hint));
    }
    if !both {
        cursor.offer(Offer::Message);
    }
    let (kind, location) = cursor.word("a message type", "For example: cut n1->n2 append")?;
    if both {
        let hint = format!("Use two lines: cut {a}->{b} {kind}, and cut {b}->{a} {kind}.");
        return Err(cursor.error(
            location,
            "a message type can only be cut in one direction at a time.",
            hint,
        ));
    }
    cursor.mention(location, Mention::Message(kind.to_string()));
    Ok(Action::CutMessages(Link { from: a, to: b }, kind.to_string()))
}

/// A selector such as `leader` or `all`, or a list of node names.
fn selector(cursor: &mut Cursor) -> ParseResult<Selector> {
    selector_excluding(cursor, &mut Vec::new(), &[])
}

/// Parses a selector that must not repeat any name in `seen`, and adds its names to `seen`. A
/// list of names ends before any word in `ends`.
fn selector_excluding(
    cursor: &mut Cursor,
    seen: &mut Vec<NodeName>,
    ends: &[&str],
) -> ParseResult<Selector> {
    cursor.offer(Offer::Selector);
    let word = cursor.peek_word(0);
    if let Some((_, selector)) = SELECTORS.iter().find(|(known, _)| word == Some(known)) {
        cursor.skip();
        return Ok(selector.clone());
    }
    let mut names = Vec::new();
    let in_design = cursor.in_design();
    let is_name = |word: Option<&str>| match in_design {
        true => word.is_some_and(design::is_node),
        false => word.and_then(|it| NodeName::parse(it).or(wildcard(it))).is_some(),
    };
    loop {
        // Commas between names are optional.
        if !names.is_empty() && cursor.next_is(TokenKind::Comma) && is_name(cursor.peek_word(1)) {
            cursor.skip();
        }
        if !is_name(cursor.peek_word(0).filter(|word| names.is_empty() || !ends.contains(word))) {
            break;
        }
        let location = cursor.location();
        let name = match cursor.peek_word(0).and_then(wildcard).filter(|_| !in_design) {
            Some(all) => {
                cursor.skip();
                cursor.mention(location, Mention::Node(all.clone()));
                all
            }
            None => cursor.node()?,
        };
        if seen.contains(&name) {
            let message = format!("{name} is named twice.");
            return Err(cursor.error(location, message, "Remove the duplicate."));
        }
        if seen.len() == NAMES_MAX {
            let message = format!("a line can name at most {NAMES_MAX} nodes.");
            return Err(cursor.error(location, message, "Remove the rest."));
        }
        seen.push(name.clone());
        names.push(name);
    }
    if names.is_empty() {
        let choices: Vec<&str> = SELECTORS.iter().map(|(word, _)| *word).collect();
        let hint = match word.and_then(|word| nearest(word, &choices)) {
            Some(near) => format!("Did you mean {near}?"),
            None if in_design => "Name a part, a region or an instance.".to_string(),
            None => super::hints::any_node(),
        };
        return Err(cursor.expected("a node", hint));
    }
    Ok(Selector::Names(names))
}

/// `k*`: every service with that letter.
fn wildcard(word: &str) -> Option<NodeName> {
    let [letter @ b'a'..=b'z', b'*'] = *word.as_bytes() else { return None };
    // Servers are selected with `all`.
    (letter != b'n').then_some(NodeName::Every(letter.into()))
}

/// An optional duration, `for 300ms` or just `300ms`, in µs.
fn optional_duration(cursor: &mut Cursor) -> ParseResult<Option<u64>> {
    let has_for = cursor.take_word("for");
    let has_duration =
        cursor.peek_word(0).is_some_and(|w| w.starts_with(|c: char| c.is_ascii_digit()));
    if has_for || has_duration { cursor.time("a duration", 1).map(Some) } else { Ok(None) }
}

/// `adversary`, `adversary within 200ms`, `adversary off`
fn adversary(cursor: &mut Cursor) -> ParseResult<Action> {
    if cursor.take_word("off") {
        return Ok(Action::Adversary(Adversary::Off));
    }
    if cursor.take_word("within") {
        let within_us = cursor.time("a duration", 1)?;
        return Ok(Action::Adversary(Adversary::Within(within_us)));
    }
    Ok(Action::Adversary(Adversary::Patient))
}

/// `tell leader transfer n3`. The command is validated later, against the declaration.
fn tell(cursor: &mut Cursor) -> ParseResult<Action> {
    let target = selector(cursor)?;
    cursor.offer(Offer::Command);
    let (name, location) = cursor.word("a command", "For example: tell leader transfer n3")?;
    command(cursor, target, name.to_string(), location)
}

/// `traitor n2 lies`. The behaviour is validated later, against the declaration.
fn traitor(cursor: &mut Cursor) -> ParseResult<Action> {
    let target = selector(cursor)?;
    cursor.offer(Offer::TraitorBehaviour);
    let (behaviour, location) =
        cursor.word("a behaviour for the traitor", "For example: traitor n2 lies")?;
    command(cursor, target, format!("{}{behaviour}", words::TRAITOR), location)
}

/// Parses the arguments of the command whose name is at `location`.
fn command(
    cursor: &mut Cursor,
    target: Selector,
    name: String,
    location: Location,
) -> ParseResult<Action> {
    let mut call = CommandCall { name, arguments: Vec::new() };
    while let Some(word) = cursor.peek_word(0) {
        call.arguments.push(if words::name(word).is_some() {
            CommandValue::Node(Name::from(&cursor.server()?))
        } else if word.starts_with(|first: char| first.is_ascii_digit()) {
            CommandValue::Number(cursor.number("a number", 0, u64::MAX)?)
        } else {
            let hint = "Use a server's name, such as n3, or a whole number.";
            return Err(cursor.expected("a node or a number", hint));
        });
        if cursor.next_is(TokenKind::Comma) {
            cursor.skip();
        }
    }
    cursor.mention(location, Mention::Command(call.clone()));
    Ok(Action::Tell(target, call))
}

/// `slow n1 by 5ms for 2s`
fn slow(cursor: &mut Cursor) -> ParseResult<Action> {
    let target = selector(cursor)?;
    cursor.keyword("by", "For example: slow n1 by 5ms for 2s")?;
    let by_us = cursor.time("a duration", 0)?;
    Ok(Action::Slow(target, by_us, optional_duration(cursor)?))
}

/// `disk n1 lies for 2s`
fn disk(cursor: &mut Cursor) -> ParseResult<Action> {
    const CHOICES: [&str; 7] = ["lies", "fails", "full", "tears", "slow", "corrupts", "sound"];
    let target = selector_excluding(cursor, &mut Vec::new(), &CHOICES)?;
    cursor.offer(Offer::Words(&CHOICES));
    let (word, location) = cursor.word("a disk fault", "For example: disk n1 lies")?;
    let fault = match word {
        "lies" => DiskFault::Lies,
        "fails" => DiskFault::Fails,
        "full" => DiskFault::Full,
        "tears" => DiskFault::Tears,
        "sound" => DiskFault::Sound,
        "slow" => {
            cursor.keyword("by", "For example: disk n1 slow by 20ms")?;
            DiskFault::Slow(cursor.time("a duration", 1)?)
        }
        "corrupts" if cursor.take_word("last") => DiskFault::Corrupts(0),
        "corrupts" => DiskFault::Corrupts(cursor.number("a record number", 1, NUMBER_MAX)?),
        _ => {
            let message = format!("unknown disk fault “{word}”.");
            return Err(cursor.error(location, message, suggest(word, &CHOICES)));
        }
    };
    let is_instant = matches!(fault, DiskFault::Corrupts(_) | DiskFault::Sound);
    let span_us = if is_instant { None } else { optional_duration(cursor)? };
    Ok(Action::Disk(target, fault, span_us))
}

/// `by -5s` or `by 20ms`, in µs.
fn signed_offset(cursor: &mut Cursor) -> ParseResult<i64> {
    cursor.keyword("by", "For example: by 20ms, or by -5s")?;
    let location = cursor.location();
    let (is_negative, us) = cursor.signed_time("a duration")?;
    if us == 0 {
        return Err(cursor.error(
            location,
            "a clock cannot be moved by zero.",
            "Use at least 1us.",
        ));
    }
    Ok(if is_negative { -(us as i64) } else { us as i64 })
}

/// `slew n2 by 20ms` or `slew n2 by 20ms at 500ppm`
fn slew(cursor: &mut Cursor) -> ParseResult<Action> {
    let target = selector(cursor)?;
    let by_us = signed_offset(cursor)?;
    if !cursor.take_word("at") {
        return Ok(Action::Slew(target, by_us, DEFAULT_SLEW_PPM));
    }
    let hint = format!("Use a rate from 1ppm to {DRIFT_MAX_PPM}ppm.");
    let (raw, location) = cursor.with_unit("a rate", &hint, |unit| unit == "ppm")?;
    let ppm: Option<u32> = raw.strip_suffix("ppm").and_then(|number| number.parse().ok());
    match ppm {
        Some(ppm) if (1..=DRIFT_MAX_PPM.unsigned_abs()).contains(&ppm) => {
            Ok(Action::Slew(target, by_us, ppm))
        }
        _ => Err(cursor.error(location, format!("“{raw}” is not a rate."), hint)),
    }
}

/// `heal`, or one link: `heal n1--n2`.
fn heal(cursor: &mut Cursor) -> ParseResult<Action> {
    if cursor.at_end() {
        return Ok(Action::Heal(None));
    }
    if !cursor.at_link() && cursor.take_word("core") {
        return Ok(Action::HealCore);
    }
    let location = cursor.location();
    let (a, b, both) = cursor.link_ends()?;
    if !both {
        let message = "a link is always healed in both directions.";
        return Err(cursor.error(location, message, format!("Did you mean heal {a}--{b}?")));
    }
    Ok(Action::Heal(Some((a, b))))
}

fn partition(cursor: &mut Cursor) -> ParseResult<Action> {
    let mut seen = Vec::new();
    let mut groups = Vec::new();
    loop {
        groups.push(selector_excluding(cursor, &mut seen, &[])?);
        if !cursor.take(TokenKind::Bar) {
            break;
        }
    }
    if groups.len() < 2 {
        return Err(cursor.expected("a second group after |", "For example: partition n1 n2 | n3"));
    }
    Ok(Action::Partition(groups))
}

fn drift(cursor: &mut Cursor) -> ParseResult<Action> {
    let target = selector(cursor)?;
    let hint = format!("Use a drift from -{DRIFT_MAX_PPM}ppm to {DRIFT_MAX_PPM}ppm.");
    let (raw, location) = cursor.with_unit("a drift", &hint, |unit| unit == "ppm")?;
    let ppm: Option<i32> = raw.strip_suffix("ppm").and_then(|number| number.parse().ok());
    match ppm {
        Some(ppm) if ppm.unsigned_abs() <= DRIFT_MAX_PPM.unsigned_abs() => {
            Ok(Action::Drift(target, ppm))
        }
        Some(_) => Err(cursor.error(location, format!("{raw} is out of range."), hint)),
        None => {
            let message = format!("“{raw}” is not a drift.");
            Err(cursor.error(
                location,
                message,
                "For example 500ppm for a fast clock, or -500ppm for a slow one.",
            ))
        }
    }
}

/// Parses what follows `word`, which is `drop`, `hold`, `delay` or `duplicate`.
pub(crate) fn message_fate(cursor: &mut Cursor, word: &str) -> ParseResult<(Fate, MessageName)> {
    let message = message_name(cursor)?;
    let fate = match word {
        "drop" => Fate::Drop,
        "hold" => Fate::Hold,
        "duplicate" => Fate::Duplicate,
        _ => {
            cursor.keyword("by", "For example: by 50ms")?;
            Fate::Delay(cursor.time("a duration", 1)?)
        }
    };
    Ok((fate, message))
}

/// `n3->n1 append #4`
pub(crate) fn message_name(cursor: &mut Cursor) -> ParseResult<MessageName> {
    let (first, last) = (cursor.location(), cursor.peek(2).map(|token| token.location));
    let link = cursor.link()?;
    cursor.mention(first, Mention::OneNode(link.from.clone()));
    cursor.mention(last.unwrap_or(first), Mention::OneNode(link.to.clone()));
    cursor.offer(Offer::Message);
    let (kind, location) = cursor.word("a message type", "For example: n3->n1 append #4")?;
    cursor.mention(location, Mention::Message(kind.to_string()));
    let location = cursor.location();
    let hint = format!("#1 is the first {kind} that {} sends to {}.", link.from, link.to);
    let Some(token) = cursor.peek(0).filter(|token| token.kind == TokenKind::MessageNumber) else {
        return Err(cursor.expected("a message number", hint));
    };
    cursor.skip();
    match token.raw.trim_start_matches('#').parse::<u32>() {
        Ok(count) if (1..=NUMBER_MAX as u32).contains(&count) => {
            Ok(MessageName { link, kind: kind.to_string(), count })
        }
        _ => Err(cursor.error(
            location,
            format!("{} is not a valid message number.", token.raw),
            hint,
        )),
    }
}

/// `say "caption" "second line"`, `say "caption" ask "question" "answer" "answer"` or
/// `say "caption" bears out "answer"`
fn say(cursor: &mut Cursor) -> ParseResult<Action> {
    let text = caption(cursor)?;
    let under = if cursor.next_is(TokenKind::Quoted) { Some(caption(cursor)?) } else { None };
    let asks = under.is_none() && cursor.take_word("ask");
    let question = if asks { Some(question(cursor)?) } else { None };
    let mut bears_out = None;
    if cursor.take_word("bears") {
        cursor.keyword("out", "For example: bears out \"It is lost\"")?;
        let token = cursor.quoted("the correct answer")?;
        let answer = token.content();
        cursor.mention(token.location, Mention::BearsOut(answer.clone()));
        bears_out = Some(answer);
    }
    Ok(Action::Say(Caption { text, under, question, bears_out }))
}

/// `"question" "answer" "answer"`
fn question(cursor: &mut Cursor) -> ParseResult<Question> {
    let first = cursor.location();
    let text = cursor.quoted("a question")?.content();
    let mut answers: Vec<String> = Vec::new();
    while cursor.next_is(TokenKind::Quoted) {
        let token = cursor.quoted("an answer")?;
        let answer = token.content();
        if answers.contains(&answer) {
            let message = format!("the answer “{answer}” is listed twice.");
            return Err(cursor.error(token.location, message, "Make each answer different."));
        }
        if answers.len() == ANSWERS_MAX {
            let message = format!("a question can have at most {ANSWERS_MAX} answers.");
            return Err(cursor.error(token.location, message, "Remove the rest."));
        }
        answers.push(answer);
    }
    if answers.len() < 2 {
        let hint = "For example: ask \"Is the write lost?\" \"Lost\" \"Kept\"";
        return Err(cursor.expected("a list of two or three answers", hint));
    }
    cursor.mention(first, Mention::Question(answers.clone()));
    Ok(Question { text, answers })
}

/// The most answers that a question can offer.
const ANSWERS_MAX: usize = 3;

/// One line of a caption, which may contain placeholders such as `{node}`.
fn caption(cursor: &mut Cursor) -> ParseResult<String> {
    let token = cursor.quoted("a caption")?;
    mention_placeholders(cursor, &token);
    Ok(token.content())
}

fn mention_placeholders(cursor: &mut Cursor, token: &Token) {
    let characters = token.characters();
    let mut open = None;
    for (k, (_, c)) in characters.iter().enumerate() {
        match (c, open) {
            ('{', _) => open = Some(k),
            ('}', Some(start)) => {
                let column = characters[start].0;
                let location = Location { column, length: characters[k].0 + 1 - column };
                let field = characters[start + 1..k].iter().map(|(_, c)| *c).collect();
                let event = cursor.event.clone();
                cursor.mention(location, Mention::Placeholder { event, field });
                open = None;
            }
            _ => {}
        }
    }
}
