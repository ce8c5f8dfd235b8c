//! Fencing tokens: numbers that increase every time a lock is granted.

use core::fmt;

/// "A number that increases every time a lock is granted" (DDIA, chapter 8, "Fencing tokens").
/// Token 0 is never issued.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token(pub u64);

impl Token {
    /// A token that is lower than every issued token.
    pub const NONE: Token = Token(0);
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Issues fencing tokens with the properties that DDIA requires (chapter 8, "Correctness of an
/// algorithm"):
///
/// - *Uniqueness*: no two requests get the same token.
/// - *Monotonicity*: if one request completed before another began, its token is lower.
/// - *Availability*: a client that requests a token and does not crash gets a response.
///
/// The only state is the last token issued. Store it on disk or in a replicated log before sending
/// it to a client. If it is lost, tokens are no longer unique or monotonic.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::fencing::{Token, Tokens};
///
/// let mut tokens = Tokens::default();
/// assert_eq!(tokens.issue(), Token(1));
/// assert_eq!(tokens.issue(), Token(2));
///
/// // After a restart, resume from the saved state.
/// let mut tokens = Tokens::after(Token(2));
/// assert_eq!(tokens.issue(), Token(3));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tokens {
    last: Token,
}

impl Tokens {
    /// An issuer whose next token is the one after `last`.
    pub const fn after(last: Token) -> Tokens {
        Tokens { last }
    }

    /// Issues the next token.
    ///
    /// # Panics
    /// After 2^64 - 1 tokens, because wrapping around would break uniqueness and monotonicity.
    pub fn issue(&mut self) -> Token {
        self.last = Token(self.last.0.checked_add(1).expect("a token is left"));
        self.last
    }

    /// The last token issued. It must be stored durably, so that it survives a restart.
    pub fn last(&self) -> Token {
        self.last
    }
}
