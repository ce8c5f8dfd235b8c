//! A store that rejects requests with stale fencing tokens.

use super::token::Token;

/// The error for a request whose token is lower than one that the store has already seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stale {
    /// The highest token seen.
    pub seen: Token,
}

/// A value that only the latest holder of a lock may change: "the storage server remembers that it
/// has already processed a write with a higher token number, and so it rejects the request" (DDIA,
/// chapter 8). Only *lower* tokens are rejected, so the same holder can write again.
///
/// For a read-modify-write, the holder must also present its token when it reads (`read`).
/// Otherwise an earlier holder could write between the read and the write, because the store has
/// not seen a higher token yet, and that update would be lost.
///
/// The value and the highest token must be stored durably together. A store that forgets the token
/// in a restart will accept stale writes.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::fencing::{Store, Token};
///
/// let mut store = Store::new(0);
/// assert!(store.write(Token(34), 1).is_ok());
/// assert!(store.write(Token(34), 2).is_ok(), "the same holder again");
/// assert_eq!(store.write(Token(33), 3).unwrap_err().seen, Token(34));
///
/// // After a restart, resume from the saved state.
/// let mut store = Store::resume(*store.peek(), store.highest());
/// assert!(store.write(Token(33), 3).is_err());
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store<V> {
    value: V,
    highest: Token,
}

impl<V> Store<V> {
    /// A store that has not seen any token.
    pub const fn new(value: V) -> Store<V> {
        Store { value, highest: Token::NONE }
    }

    /// Restores a store from its saved value and highest token.
    pub const fn resume(value: V, highest: Token) -> Store<V> {
        Store { value, highest }
    }

    /// The highest token seen.
    pub fn highest(&self) -> Token {
        self.highest
    }

    /// Checks a token and records it as the highest seen.
    ///
    /// # Errors
    /// The token is lower than the highest seen.
    pub fn admit(&mut self, token: Token) -> Result<(), Stale> {
        if token < self.highest {
            return Err(Stale { seen: self.highest });
        }
        self.highest = token;
        Ok(())
    }

    /// Reads the value for a read-modify-write. From now on, earlier holders are rejected.
    ///
    /// # Errors
    /// The token is lower than the highest seen.
    pub fn read(&mut self, token: Token) -> Result<&V, Stale> {
        self.admit(token)?;
        Ok(&self.value)
    }

    /// Replaces the value.
    ///
    /// # Errors
    /// The token is lower than the highest seen; nothing is changed.
    pub fn write(&mut self, token: Token, value: V) -> Result<(), Stale> {
        self.admit(token)?;
        self.value = value;
        Ok(())
    }

    /// Reads the value without checking or recording a token.
    pub fn peek(&self) -> &V {
        &self.value
    }
}
