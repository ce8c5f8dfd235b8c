//! Parses link settings (`latency`, `loss` and so on), which are both statements and actions, and
//! the options of the `chaos` line.

use super::cursor::{Cursor, Offer, ParseResult};
use super::diagnose::suggest;
use super::lex::TokenKind;
use super::tree::*;
use super::words::{self, CHAOS};
use crate::values::Span;
use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The highest bandwidth of a link, in bytes per second.
pub(crate) const BYTES_PER_SECOND_MAX: u64 = 1_000_000_000_000;

/// After `duplicate`, whether a probability follows (`n1->n2 5%`) rather than one message
/// (`n1->n2 append #4`).
pub(crate) fn is_duplication_rate(cursor: &Cursor) -> bool {
    let is_percent = |k: usize| cursor.peek_word(k).is_some_and(|word| word.ends_with('%'));
    !cursor.at_link() || is_percent(3) || is_percent(4)
}

/// Parses what follows `word`, which is `latency`, `loss`, `duplicate`, `reorder`, `bandwidth` or
/// `order`.
pub(crate) fn link_setting(
    cursor: &mut Cursor,
    word: &str,
) -> ParseResult<(Option<Link>, LinkSetting)> {
    let link = if cursor.at_link() { Some(cursor.link()?) } else { None };
    let setting = match word {
        "latency" => {
            // A design has no cycle of calls, so its time advances even without a delay.
            let least_us = u64::from(!cursor.in_design());
            LinkSetting::Latency(cursor.range("a latency", least_us)?, spread(cursor)?)
        }
        "loss" => LinkSetting::Loss(cursor.percent()?),
        "duplicate" => LinkSetting::Duplicate(cursor.percent()?),
        "reorder" => LinkSetting::Reorder(cursor.percent()?),
        "bandwidth" => LinkSetting::Bandwidth(bandwidth(cursor)?),
        _ => LinkSetting::Fifo(is_fifo(cursor)?),
    };
    Ok((link, setting))
}

fn spread(cursor: &mut Cursor) -> ParseResult<Spread> {
    if cursor.at_end() || cursor.take_word("uniform") {
        return Ok(Spread::Uniform);
    }
    if cursor.take_word("normal") {
        return Ok(Spread::Normal);
    }
    if cursor.take_word("heavy") {
        return Ok(Spread::Heavy);
    }
    Err(cursor.expected("a latency distribution", "Choose from: uniform, normal, heavy."))
}

fn is_fifo(cursor: &mut Cursor) -> ParseResult<bool> {
    if cursor.take_word("fifo") {
        return Ok(true);
    }
    if cursor.take_word("datagram") {
        return Ok(false);
    }
    Err(cursor.expected("a delivery order", "Choose from: fifo, datagram."))
}

/// `100KB/s` or `5000B/s` in bytes per second, or 0 for `none`.
fn bandwidth(cursor: &mut Cursor) -> ParseResult<u64> {
    const HINT: &str = "For example 500B/s, 100KB/s, 10MB/s, or none.";
    if cursor.take_word("none") {
        return Ok(0);
    }
    let (raw, location) = cursor.with_unit("a bandwidth", HINT, |unit| unit.ends_with("/s"))?;
    let digits = raw.bytes().take_while(u8::is_ascii_digit).count();
    let (number, unit) = raw.split_at_checked(digits).unwrap_or((&raw, ""));
    let bytes_per_unit = match unit {
        "B/s" => 1,
        "KB/s" | "kB/s" => 1_000,
        "MB/s" => 1_000_000,
        _ => return Err(cursor.error(location, format!("“{raw}” is not a bandwidth."), HINT)),
    };
    let bytes = number.parse::<u64>().ok().and_then(|number| number.checked_mul(bytes_per_unit));
    match bytes {
        Some(bytes) if (1..=BYTES_PER_SECOND_MAX).contains(&bytes) => Ok(bytes),
        _ => Err(cursor.error(location, format!("the bandwidth {raw} is out of range."), HINT)),
    }
}

/// Parses the options after `chaos`, which may come in any order.
pub(crate) fn chaos(cursor: &mut Cursor) -> ParseResult<Chaos> {
    let mut chaos = Chaos {
        seed: None,
        intensity: 0,
        kinds: Vec::new(),
        keep_majority: false,
        beyond_model: false,
        from_us: 0,
        until_us: None,
    };
    let mut end = cursor.location();
    while !cursor.at_end() {
        let location = cursor.location();
        cursor.offer(Offer::Chaos);
        let (word, _) = cursor.word("a kind of fault", "For example: chaos intensity=5 crash")?;
        let Some((_, kind)) = CHAOS.iter().find(|(known, _)| *known == word) else {
            match word {
                "keep-majority" => chaos.keep_majority = true,
                "beyond-model" => chaos.beyond_model = true,
                "from" => chaos.from_us = cursor.time("a time", 0)?,
                "until" => {
                    end = location.to(cursor.location());
                    chaos.until_us = Some(cursor.time("a time", 1)?);
                }
                "seed" | "intensity" => {
                    if !cursor.take(TokenKind::Equals) {
                        let hint = format!("For example: {word}=5");
                        return Err(cursor.expected("an equals sign", hint));
                    }
                    if word == "seed" {
                        chaos.seed = Some(cursor.number("a seed", 0, u64::MAX)?);
                    } else {
                        chaos.intensity = cursor.number("an intensity", 1, 10)? as u8;
                    }
                }
                _ => {
                    let mut known: Vec<&str> = CHAOS.iter().map(|(word, _)| *word).collect();
                    known.extend(["seed", "intensity", "keep-majority", "beyond-model"]);
                    known.extend(["from", "until"]);
                    let message = format!("unknown chaos option “{word}”.");
                    return Err(cursor.error(location, message, suggest(word, &known)));
                }
            }
            continue;
        };
        if chaos.kinds.contains(kind) {
            let message = format!("“{word}” is named twice.");
            return Err(cursor.error(location, message, "Remove the duplicate."));
        }
        chaos.kinds.push(*kind);
    }
    if chaos.intensity == 0 {
        let hint = words::usage_of(words::STATEMENTS, "chaos").to_string();
        return Err(cursor.expected("an intensity", format!("For example: {hint}")));
    }
    if let Some(until_us) = chaos.until_us.filter(|&until_us| until_us <= chaos.from_us) {
        let from = Span(chaos.from_us);
        let message = format!("chaos would end at {}, but begins at {from}.", Span(until_us));
        let hint = format!("Use a time after {from}.");
        return Err(cursor.error(end, message, hint));
    }
    chaos.kinds.order();
    Ok(chaos)
}
