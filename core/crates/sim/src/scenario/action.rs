//! Parses an action: the part of a line after `at TIME` or `when EVENT:`.

use super::ast::*;
use super::cursor::{Cursor, LARGEST, Mention, Offer};
use super::diagnose::{Diagnostic, Place, nearest, suggest};
use super::hints::UNKNOWN_ACTION;
use super::lex::{Sort, Token};
use super::network;
use super::parse::operation;
use super::setting;
use super::words::{self, ACTIONS, SELECTORS};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The largest rate at which a clock can drift or slew.
pub(super) const DRIFT_MAX_PPM: i32 = 500_000;
/// The rate of a `slew` without `at`. The kernel's clock discipline uses the same rate.
pub(super) const SLEW_PPM: u32 = 500;

/// The most nodes that one line can name. No run has this many.
const NAMES_MAX: usize = 1_200;

type Read<T> = Result<T, Diagnostic>;

/// Parses an action, which extends to the end of the line.
pub(super) fn action(cursor: &mut Cursor) -> Read<Action> {
    cursor.offer(Offer::Action);
    let (word, place) = cursor.word("an action", "For example: crash n1")?;
    if let Some(client) = words::name(word) {
        let next = cursor.word_ahead(0).unwrap_or_default();
        if client.prefix == 'n' && words::form_of(ACTIONS, next).contains(" n") {
            let message = "the action must come before the node.";
            return Err(cursor.wrong(place, message, format!("Did you mean {next} {client}?")));
        }
        cursor.mention(place, Mention::Client(client));
        return Ok(Action::Request(client, operation(cursor)?));
    }
    match word {
        "crash" => Ok(Action::Crash(selector(cursor)?)),
        "kill" => Ok(Action::Kill(selector(cursor)?)),
        "restart" => Ok(Action::Restart(selector(cursor)?)),
        "pause" => {
            let whom = selector(cursor)?;
            Ok(Action::Pause(whom, span_for(cursor)?))
        }
        "suspend" => {
            let whom = selector(cursor)?;
            Ok(Action::Suspend(whom, span_for(cursor)?))
        }
        "resume" => Ok(Action::Resume(selector(cursor)?)),
        "slow" => slow(cursor),
        "wipe" => Ok(Action::Wipe(selector(cursor)?)),
        "disk" => disk(cursor),
        "cut" => cut(cursor),
        "clog" => {
            let (a, b, both) = cursor.ends()?;
            Ok(Action::Clog { a, b, both, span_us: span_for(cursor)? })
        }
        "heal" => heal(cursor),
        "partition" => partition(cursor),
        "drift" => drift(cursor),
        "step" => {
            let whom = selector(cursor)?;
            Ok(Action::Step(whom, by_signed(cursor)?))
        }
        "slew" => slew(cursor),
        "duplicate" if !network::comes(cursor) => {
            Ok(Action::Fate(Fate::Duplicate, message_name(cursor)?))
        }
        "latency" | "loss" | "duplicate" | "reorder" | "bandwidth" | "order" => {
            let (link, law) = network::law(cursor, word)?;
            Ok(Action::Network(link, law))
        }
        "timeout" => Ok(Action::Timeout(selector(cursor)?)),
        "adversary" => adversary(cursor),
        "set" => {
            setting::read(cursor, true).map(|(node, name, value)| Action::set(node, &name, &value))
        }
        "tell" => tell(cursor),
        "traitor" => traitor(cursor),
        "deliver" => Ok(Action::Deliver(message_name(cursor)?)),
        "drop" | "hold" | "delay" => {
            let (fate, message) = fate_of(cursor, word)?;
            Ok(Action::Fate(fate, message))
        }
        "say" => say(cursor),
        _ => {
            let message = format!("{UNKNOWN_ACTION} “{word}”.");
            Err(cursor.wrong(place, message, suggest(word, &words::heads(ACTIONS))))
        }
    }
}

/// `cut n1->n2`, `cut n1--n2`, or for one kind of message `cut n1->n2 append`.
fn cut(cursor: &mut Cursor) -> Read<Action> {
    let (a, b, both) = cursor.ends()?;
    if cursor.done() {
        return Ok(Action::Cut { a, b, both });
    }
    if cursor.word_ahead(0) == Some("for") {
        let hint = format!("Add a later line: at TIME heal {a}--{b}");
        return Err(cursor.wrong(cursor.place(), "a cut lasts until it is healed.", hint));
    }
    if !both {
        cursor.offer(Offer::Message);
    }
    let (kind, place) = cursor.word("a message type", "For example: cut n1->n2 append")?;
    if both {
        let hint = format!("Use two lines: cut {a}->{b} {kind}, and cut {b}->{a} {kind}.");
        return Err(cursor.wrong(
            place,
            "a message type can only be cut in one direction at a time.",
            hint,
        ));
    }
    cursor.mention(place, Mention::Message(kind.to_string()));
    let link = Link { from: a, to: b };
    Ok(Action::Fate(Fate::Drop, MessageName { link, kind: kind.to_string(), count: 0 }))
}

/// A selector such as `leader` or `all`, or a list of node names.
fn selector(cursor: &mut Cursor) -> Read<Selector> {
    let mut seen = Vec::new();
    selector_of(cursor, &mut seen)
}

/// Parses a selector that must not repeat any name in `seen`, and adds its names to `seen`.
fn selector_of(cursor: &mut Cursor, seen: &mut Vec<Name>) -> Read<Selector> {
    cursor.offer(Offer::Selector);
    let word = cursor.word_ahead(0);
    if let Some((_, selector)) = SELECTORS.iter().find(|(known, _)| word == Some(known)) {
        cursor.skip();
        return Ok(selector.clone());
    }
    let mut names = Vec::new();
    let is_name =
        |word: Option<&str>| word.and_then(|it| words::name(it).or(wildcard(it))).is_some();
    loop {
        // Commas between names are optional.
        if !names.is_empty() && cursor.comes(Sort::Comma) && is_name(cursor.word_ahead(1)) {
            cursor.skip();
        }
        if !is_name(cursor.word_ahead(0)) {
            break;
        }
        let place = cursor.place();
        let name = match cursor.word_ahead(0).and_then(wildcard) {
            Some(all) => {
                cursor.skip();
                cursor.mention(place, Mention::Node(all));
                all
            }
            None => cursor.node()?,
        };
        if seen.contains(&name) {
            let message = format!("{name} is named twice.");
            return Err(cursor.wrong(place, message, "Remove the duplicate."));
        }
        if seen.len() == NAMES_MAX {
            let message = format!("a line can name at most {NAMES_MAX} nodes.");
            return Err(cursor.wrong(place, message, "Remove the rest."));
        }
        seen.push(name);
        names.push(name);
    }
    if names.is_empty() {
        let possible: Vec<&str> = SELECTORS.iter().map(|(word, _)| *word).collect();
        let hint = match word.and_then(|word| nearest(word, &possible)) {
            Some(near) => format!("Did you mean {near}?"),
            None => format!("Choose from: n1, {}.", possible.join(", ")),
        };
        return Err(cursor.wanted("a node", hint));
    }
    Ok(Selector::Names(names))
}

/// `k*`: every service with that letter.
fn wildcard(word: &str) -> Option<Name> {
    let [letter @ b'a'..=b'z', b'*'] = *word.as_bytes() else { return None };
    Some(Name { prefix: char::from(letter), number: 0 }).filter(|name| name.is_wildcard())
}

/// An optional duration, `for 300ms` or just `300ms`, in µs.
fn span_for(cursor: &mut Cursor) -> Read<Option<u64>> {
    let said = cursor.take_word("for");
    let timed = cursor.word_ahead(0).is_some_and(|w| w.starts_with(|c: char| c.is_ascii_digit()));
    if said || timed { cursor.time("a duration", 1).map(Some) } else { Ok(None) }
}

/// `adversary`, `adversary within 200ms`, `adversary off`
fn adversary(cursor: &mut Cursor) -> Read<Action> {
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
fn tell(cursor: &mut Cursor) -> Read<Action> {
    let whom = selector(cursor)?;
    cursor.offer(Offer::Order);
    let (name, place) = cursor.word("a command", "For example: tell leader transfer n3")?;
    command(cursor, whom, name.to_string(), place)
}

/// `traitor n2 lies`. The behaviour is validated later, against the declaration.
fn traitor(cursor: &mut Cursor) -> Read<Action> {
    let whom = selector(cursor)?;
    cursor.offer(Offer::Manner);
    let (manner, place) =
        cursor.word("a behaviour for the traitor", "For example: traitor n2 lies")?;
    command(cursor, whom, format!("{}{manner}", words::TRAITOR), place)
}

/// Parses the arguments of the command whose name is at `location`.
fn command(cursor: &mut Cursor, whom: Selector, name: String, place: Place) -> Read<Action> {
    let mut order = OrderCall { name, arguments: Vec::new() };
    while let Some(word) = cursor.word_ahead(0) {
        order.arguments.push(if words::name(word).is_some() {
            OrderWord::Node(cursor.server()?)
        } else if word.starts_with(|first: char| first.is_ascii_digit()) {
            OrderWord::Number(cursor.number("a number", 0, u64::MAX)?)
        } else {
            let hint = "Use a server's name, such as n3, or a whole number.";
            return Err(cursor.wanted("a node or a number", hint));
        });
        if cursor.comes(Sort::Comma) {
            cursor.skip();
        }
    }
    cursor.mention(place, Mention::Order(order.clone()));
    Ok(Action::Tell(whom, order))
}

/// `slow n1 by 5ms for 2s`
fn slow(cursor: &mut Cursor) -> Read<Action> {
    let whom = selector(cursor)?;
    cursor.keyword("by", "For example: slow n1 by 5ms for 2s")?;
    let by_us = cursor.time("a duration", 0)?;
    Ok(Action::Slow(whom, by_us, span_for(cursor)?))
}

/// `disk n1 lies for 2s`
fn disk(cursor: &mut Cursor) -> Read<Action> {
    const POSSIBLE: [&str; 7] = ["lies", "fails", "full", "tears", "slow", "corrupts", "sound"];
    let whom = selector(cursor)?;
    cursor.offer(Offer::Words(&POSSIBLE));
    let (word, place) = cursor.word("a disk fault", "For example: disk n1 lies")?;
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
        "corrupts" => DiskFault::Corrupts(cursor.number("a record number", 1, LARGEST)?),
        _ => {
            let message = format!("unknown disk fault “{word}”.");
            return Err(cursor.wrong(place, message, suggest(word, &POSSIBLE)));
        }
    };
    let at_once = matches!(fault, DiskFault::Corrupts(_) | DiskFault::Sound);
    let span_us = if at_once { None } else { span_for(cursor)? };
    Ok(Action::Disk(whom, fault, span_us))
}

/// `by -5s` or `by 20ms`, in µs.
fn by_signed(cursor: &mut Cursor) -> Read<i64> {
    cursor.keyword("by", "For example: by 20ms, or by -5s")?;
    let place = cursor.place();
    let (back, us) = cursor.signed_time("a duration")?;
    if us == 0 {
        return Err(cursor.wrong(place, "a clock cannot be moved by zero.", "Use at least 1us."));
    }
    Ok(if back { -(us as i64) } else { us as i64 })
}

/// `slew n2 by 20ms` or `slew n2 by 20ms at 500ppm`
fn slew(cursor: &mut Cursor) -> Read<Action> {
    let whom = selector(cursor)?;
    let by_us = by_signed(cursor)?;
    if !cursor.take_word("at") {
        return Ok(Action::Slew(whom, by_us, SLEW_PPM));
    }
    let hint = format!("Use a rate from 1ppm to {DRIFT_MAX_PPM}ppm.");
    let (raw, place) = cursor.with_unit("a rate", &hint, |unit| unit == "ppm")?;
    let ppm: Option<u32> = raw.strip_suffix("ppm").and_then(|number| number.parse().ok());
    match ppm {
        Some(ppm) if (1..=DRIFT_MAX_PPM.unsigned_abs()).contains(&ppm) => {
            Ok(Action::Slew(whom, by_us, ppm))
        }
        _ => Err(cursor.wrong(place, format!("“{raw}” is not a rate."), hint)),
    }
}

/// `heal`, or one link: `heal n1--n2`.
fn heal(cursor: &mut Cursor) -> Read<Action> {
    if cursor.done() {
        return Ok(Action::Heal(None));
    }
    if cursor.take_word("core") {
        return Ok(Action::HealCore);
    }
    let place = cursor.place();
    let (a, b, both) = cursor.ends()?;
    if !both {
        let message = "a link is always healed in both directions.";
        return Err(cursor.wrong(place, message, format!("Did you mean heal {a}--{b}?")));
    }
    Ok(Action::Heal(Some((a, b))))
}

fn partition(cursor: &mut Cursor) -> Read<Action> {
    let mut seen = Vec::new();
    let mut groups = Vec::new();
    loop {
        groups.push(selector_of(cursor, &mut seen)?);
        if !cursor.take(Sort::Bar) {
            break;
        }
    }
    if groups.len() < 2 {
        return Err(cursor.wanted("a second group after |", "For example: partition n1 n2 | n3"));
    }
    Ok(Action::Partition(groups))
}

fn drift(cursor: &mut Cursor) -> Read<Action> {
    let whom = selector(cursor)?;
    let hint = format!("Use a drift from -{DRIFT_MAX_PPM}ppm to {DRIFT_MAX_PPM}ppm.");
    let (raw, place) = cursor.with_unit("a drift", &hint, |unit| unit == "ppm")?;
    let ppm: Option<i32> = raw.strip_suffix("ppm").and_then(|number| number.parse().ok());
    match ppm {
        Some(ppm) if ppm.unsigned_abs() <= DRIFT_MAX_PPM.unsigned_abs() => {
            Ok(Action::Drift(whom, ppm))
        }
        Some(_) => Err(cursor.wrong(place, format!("{raw} is out of range."), hint)),
        None => {
            let message = format!("“{raw}” is not a drift.");
            Err(cursor.wrong(
                place,
                message,
                "For example 500ppm for a fast clock, or -500ppm for a slow one.",
            ))
        }
    }
}

/// Parses what follows `word`, which is `drop`, `hold`, `delay` or `duplicate`.
pub(super) fn fate_of(cursor: &mut Cursor, word: &str) -> Read<(Fate, MessageName)> {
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
pub(super) fn message_name(cursor: &mut Cursor) -> Read<MessageName> {
    let link = cursor.link()?;
    cursor.offer(Offer::Message);
    let (kind, place) = cursor.word("a message type", "For example: n3->n1 append #4")?;
    cursor.mention(place, Mention::Message(kind.to_string()));
    let place = cursor.place();
    let hint = format!("#1 is the first {kind} that {} sends to {}.", link.from, link.to);
    let Some(token) = cursor.ahead(0).filter(|token| token.sort == Sort::Count) else {
        return Err(cursor.wanted("a message number", hint));
    };
    cursor.skip();
    match token.raw.trim_start_matches('#').parse::<u32>() {
        Ok(count) if (1..=LARGEST as u32).contains(&count) => {
            Ok(MessageName { link, kind: kind.to_string(), count })
        }
        _ => {
            Err(cursor.wrong(place, format!("{} is not a valid message number.", token.raw), hint))
        }
    }
}

/// `say "caption" "second line"`, `say "caption" ask "question" "answer" "answer"` or
/// `say "caption" bears out "answer"`
fn say(cursor: &mut Cursor) -> Read<Action> {
    let text = caption(cursor)?;
    let under = if cursor.comes(Sort::Text) { Some(caption(cursor)?) } else { None };
    let asks = under.is_none() && cursor.take_word("ask");
    let question = if asks { Some(question(cursor)?) } else { None };
    let mut bears_out = None;
    if cursor.take_word("bears") {
        cursor.keyword("out", "For example: bears out \"It is lost\"")?;
        let token = cursor.text("the correct answer")?;
        let answer = token.content();
        cursor.mention(token.place, Mention::BearsOut(answer.clone()));
        bears_out = Some(answer);
    }
    Ok(Action::Say(Caption { text, under, question, bears_out }))
}

/// `"question" "answer" "answer"`
fn question(cursor: &mut Cursor) -> Read<Question> {
    let first = cursor.place();
    let text = cursor.text("a question")?.content();
    let mut answers: Vec<String> = Vec::new();
    while cursor.comes(Sort::Text) {
        let token = cursor.text("an answer")?;
        let answer = token.content();
        if answers.contains(&answer) {
            let message = format!("the answer “{answer}” is listed twice.");
            return Err(cursor.wrong(token.place, message, "Make each answer different."));
        }
        if answers.len() == ANSWERS_MAX {
            let message = format!("a question can have at most {ANSWERS_MAX} answers.");
            return Err(cursor.wrong(token.place, message, "Remove the rest."));
        }
        answers.push(answer);
    }
    if answers.len() < 2 {
        let hint = "For example: ask \"Is the write lost?\" \"Lost\" \"Kept\"";
        return Err(cursor.wanted("a list of two or three answers", hint));
    }
    cursor.mention(first, Mention::Question(answers.clone()));
    Ok(Question { text, answers })
}

/// The most answers that a question can offer.
const ANSWERS_MAX: usize = 3;

/// One line of a caption, which may contain placeholders such as `{node}`.
fn caption(cursor: &mut Cursor) -> Read<String> {
    let token = cursor.text("a caption")?;
    mention_placeholders(cursor, &token);
    Ok(token.content())
}

fn mention_placeholders(cursor: &mut Cursor, token: &Token) {
    let characters = token.characters();
    let mut open = None;
    for (k, (_, c)) in characters.iter().enumerate() {
        match (c, open) {
            ('{', _) => open = Some(k),
            ('}', Some(from)) => {
                let column = characters[from].0;
                let place = Place { column, length: characters[k].0 + 1 - column };
                let field = characters[from + 1..k].iter().map(|(_, c)| *c).collect();
                let event = cursor.event.clone();
                cursor.mention(place, Mention::Placeholder { event, field });
                open = None;
            }
            _ => {}
        }
    }
}
