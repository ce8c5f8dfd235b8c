//! Routing keys and the bindings that match them.
//!
//! A key or pattern is written as in AMQP, `*.orange.#`, or as one plain word, `star-orange-hash`.

use super::declare::Config;
use crate::kit::*;

/// In a pattern, this stands for exactly one word.
const ONE_WORD: &str = "star";
/// In a pattern, this stands for zero or more words.
pub(super) const ANY_WORDS: &str = "hash";

/// Pairs of a queue's position and a pattern.
pub(super) type Bindings = Vec<(u8, Text)>;

/// The queues that get a message with this key, with one bit for each.
pub(super) fn route(config: &Config, bindings: &Bindings, key: &str) -> u8 {
    if !config.has_topics {
        return (1 << config.queues) - 1;
    }
    let matching = bindings.iter().filter(|(_, pattern)| matches(pattern, key));
    matching.fold(0, |queues, (queue, _)| queues | 1 << queue)
}

/// The positions of the queues whose bits are set.
pub(super) fn each_queue(queues: u8) -> impl Iterator<Item = u8> {
    (0..8).filter(move |queue| queues >> queue & 1 == 1)
}

/// The words of a key or pattern in either notation, with `*` and `#` for the wildcards.
fn words(text: &str) -> impl Iterator<Item = &str> + Clone {
    let is_amqp = text.contains(['.', '*', '#']);
    text.split(if is_amqp { '.' } else { '-' }).map(move |word| match word {
        ONE_WORD if !is_amqp => "*",
        ANY_WORDS if !is_amqp => "#",
        word => word,
    })
}

/// The plain spelling if it means the same, so that both notations give the same run.
pub(super) fn normalised(text: &str) -> Text {
    let plain = text.replace('.', "-").replace('*', ONE_WORD).replace('#', ANY_WORDS);
    if words(&plain).eq(words(text)) { plain.as_str().into() } else { text.into() }
}

pub(super) fn matches(pattern: &str, key: &str) -> bool {
    let (mut pattern, mut key) = (words(pattern), words(key));
    // After a mismatch, the latest `#` takes one more word and matching resumes behind it.
    let mut resume = None;
    loop {
        let wanted = pattern.next();
        if wanted == Some("#") {
            resume = Some((pattern.clone(), key.clone()));
            continue;
        }
        match (wanted, key.next()) {
            (None, None) => return true,
            (Some(wanted), Some(word)) if wanted == "*" || wanted == word => {}
            _ => {
                let Some((rest_of_pattern, rest_of_key)) = &mut resume else { return false };
                if rest_of_key.next().is_none() {
                    return false;
                }
                (pattern, key) = (rest_of_pattern.clone(), rest_of_key.clone());
            }
        }
    }
}

/// A key or pattern in the usual notation, such as `*.orange.#`.
pub(super) fn pattern_text(pattern: &str) -> String {
    words(pattern).collect::<Vec<_>>().join(".")
}
