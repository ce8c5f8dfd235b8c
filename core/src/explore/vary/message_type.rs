//! Tells types of message apart without knowing the protocol.

use crate::draw::mix;
use core::fmt::{self, Write};

/// A word beyond this many is probably part of the payload.
const WORDS_MAX: usize = 16;

/// The type of a message, as far as its text shows it: the words in it, whatever the numbers are. So
/// a granted vote differs from a refused one, and an append with entries from one without.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct MessageType {
    pub(super) hash: u64,
    /// A Bloom filter of the words.
    words: u128,
}

impl MessageType {
    /// The type of a message's text. That of a text without words is its approximate length.
    pub fn of(text: fmt::Arguments<'_>) -> MessageType {
        let mut reader = Reader::default();
        _ = write!(reader, "{text} ");
        let words = &reader.words[..reader.count];
        let size = [reader.length.pow(2).ilog2().into()];
        let words = if words.is_empty() { &size } else { words };
        words.iter().fold(MessageType::default(), |so_far, word| so_far.with(*word))
    }

    /// Adds a word, by its number.
    pub(super) fn with(self, word: u64) -> MessageType {
        let hash = mix(word);
        let bits = 1 << (hash % 128) | 1 << (hash / 128 % 128);
        MessageType { hash: self.hash.wrapping_add(hash), words: self.words | bits }
    }

    /// Whether it has all the words of another, as an append with entries has those of a heartbeat.
    pub(super) fn extends(self, other: MessageType) -> bool {
        other.words & !self.words == 0
    }
}

#[derive(Default)]
struct Reader {
    /// The hashes of the different words.
    words: [u64; WORDS_MAX],
    count: usize,
    word: u64,
    /// A word with a digit is a number, a hash or a name.
    has_digit: bool,
    length: u64,
}

impl Write for Reader {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.length += text.len() as u64;
        for byte in text.bytes() {
            if byte.is_ascii_alphanumeric() || byte == b'_' {
                self.word = self.word.wrapping_mul(31).wrapping_add(byte.into());
                self.has_digit |= byte.is_ascii_digit();
            } else if self.word != 0 {
                let is_new = !self.has_digit && !self.words[..self.count].contains(&self.word);
                if is_new && self.count < WORDS_MAX {
                    self.words[self.count] = self.word;
                    self.count += 1;
                }
                (self.word, self.has_digit) = (0, false);
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn type_of(text: &str) -> MessageType {
        MessageType::of(format_args!("{text}"))
    }

    #[test]
    fn words_tell_messages_apart_and_numbers_do_not() {
        let vote = type_of("Vote { term: 3, from: n1, granted: true }");
        assert_eq!(vote, type_of("Vote { term: 41, from: n2, granted: true }"));
        assert_ne!(vote, type_of("Vote { term: 3, from: n1, granted: false }"));
        let heartbeat = type_of(r#"{"type":"append","entries":[]}"#);
        let append = type_of(r#"{"type":"append","entries":[{"key":1}]}"#);
        assert_eq!(append, type_of(r#"{"type":"append","entries":[{"key":1},{"key":2}]}"#));
        assert!(
            append.extends(heartbeat) && !heartbeat.extends(append) && !vote.extends(heartbeat)
        );
    }

    #[test]
    fn bytes_are_told_apart_by_their_length() {
        assert_eq!(type_of("[1, 2, 3]"), type_of("[7, 8, 9]"));
        assert_ne!(type_of("[1, 2, 3]"), type_of("[1, 2, 3, 4, 5, 6, 7]"));
    }
}
