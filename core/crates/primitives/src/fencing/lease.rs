//! Leases: locks that expire. Computes when the holder must stop and when the granter may grant the
//! lock again, allowing for clock drift between them.

use super::token::{Token, Tokens};

/// A bound on the drift between two clocks: while one advances by a million microseconds, the other
/// advances by at most `bound_ppm` more. Only the rates matter, not the readings, so leases need a
/// clock that never jumps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rates {
    /// The maximum relative drift, in parts per million.
    pub bound_ppm: u64,
}

impl Rates {
    /// No drift: all clocks run at the same rate.
    pub const EQUAL: Rates = Rates { bound_ppm: 0 };

    /// Shortens a duration so that it elapses on the slower clock no later than the full duration
    /// does on the faster one. One more microsecond is subtracted for each clock, to allow for
    /// rounding.
    pub const fn shortened_us(self, span_us: u64) -> u64 {
        let whole = span_us.saturating_sub(1) as u128 * 1_000_000;
        ((whole / (1_000_000 + self.bound_ppm as u128)) as u64).saturating_sub(1)
    }
}

/// The holder's view of a lease, measured on the holder's own clock.
///
/// The lease is counted from when the request was sent, because the granter may have started
/// counting at any time between the request and the reply. It is also shortened to allow for a
/// granter whose clock runs faster (Gray and Cheriton 1989, §2).
///
/// A lease only tells the holder when to stop *starting* operations. An operation takes time, and a
/// process may pause between checking its lease and acting on it. That is why the store must also
/// check fencing tokens.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::fencing::{Lease, Rates};
///
/// // A lease of 2 s is requested at 5 s. Clock rates may differ by 1%.
/// let lease = Lease::asked_at(5_000_000, 2_000_000, Rates { bound_ppm: 10_000 });
/// assert!(lease.holds_at(6_900_000));
/// assert!(!lease.holds_at(6_990_000), "a fast granter has given it away by now");
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lease {
    end_us: u64,
}

impl Lease {
    /// A lease that was requested at `asked_us` and lasts `length_us` on the granter's clock.
    pub const fn asked_at(asked_us: u64, length_us: u64, rates: Rates) -> Lease {
        Lease { end_us: asked_us.saturating_add(rates.shortened_us(length_us)) }
    }

    /// Whether the lease is still valid at `now_us`.
    pub const fn holds_at(&self, now_us: u64) -> bool {
        now_us < self.end_us
    }

    /// The time at which the lease expires.
    pub const fn end_us(&self) -> u64 {
        self.end_us
    }

    /// Combines this lease with a renewal. The later expiry wins, so a renewal never shortens it.
    #[must_use]
    pub fn renewed(self, by: Lease) -> Lease {
        Lease { end_us: self.end_us.max(by.end_us) }
    }
}

/// The error for acquiring a lock that another client holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Held {
    /// The holder's token.
    pub token: Token,
    /// When the holder's lease expires, by the granter's clock.
    pub until_us: u64,
}

/// The error for renewing or releasing a lock with a token that does not currently hold it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotHeld;

/// The granter's view of one lock, measured on the granter's own clock. A lease expires without any
/// message, and no token is issued twice.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::fencing::{Lock, Token};
///
/// let mut lock = Lock::first_token(1);
/// let token = lock.acquire("ann", 0, 100).unwrap();
/// assert_eq!(lock.acquire("bob", 50, 100).unwrap_err().until_us, 100);
///
/// lock.renew(token, 60, 100).unwrap();
/// assert!(lock.acquire("bob", 159, 100).is_err());
/// assert_eq!(lock.acquire("bob", 160, 100), Ok(Token(2)));
/// assert!(lock.release(token, 170).is_err(), "it is bob's now");
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Lock<O> {
    tokens: Tokens,
    holder: Option<(O, Token, u64)>,
}

impl<O: Clone + PartialEq> Lock<O> {
    /// A free lock whose first grant will get the token `first`.
    pub const fn first_token(first: u64) -> Lock<O> {
        Lock { tokens: Tokens::after(Token(first.saturating_sub(1))), holder: None }
    }

    /// The holder and its token at `now_us`, or `None` if the lock is free.
    pub fn holder(&self, now_us: u64) -> Option<(&O, Token)> {
        let held = self.holder.as_ref().filter(|(_, _, until_us)| now_us < *until_us);
        held.map(|(owner, token, _)| (owner, *token))
    }

    /// The last token issued. It must be stored durably, so that it survives a restart.
    pub fn last_token(&self) -> Token {
        self.tokens.last()
    }

    /// Grants the lock to `owner` for `length_us`. If `owner` already holds it, it gets a new
    /// token.
    ///
    /// # Errors
    /// Another client holds the lock.
    pub fn acquire(&mut self, owner: O, now_us: u64, length_us: u64) -> Result<Token, Held> {
        if let Some((other, token, until_us)) = &self.holder
            && *other != owner
            && now_us < *until_us
        {
            return Err(Held { token: *token, until_us: *until_us });
        }
        let token = self.tokens.issue();
        self.holder = Some((owner, token, now_us.saturating_add(length_us)));
        Ok(token)
    }

    /// Extends the lease of `token` to at least `length_us` from now.
    ///
    /// # Errors
    /// The token does not hold the lock, for example because its lease has expired.
    pub fn renew(&mut self, token: Token, now_us: u64, length_us: u64) -> Result<(), NotHeld> {
        match &mut self.holder {
            Some((_, held, until_us)) if *held == token && now_us < *until_us => {
                *until_us = (*until_us).max(now_us.saturating_add(length_us));
                Ok(())
            }
            _ => Err(NotHeld),
        }
    }

    /// Releases the lock.
    ///
    /// # Errors
    /// The token does not hold the lock. If another client holds it, that client keeps it.
    pub fn release(&mut self, token: Token, now_us: u64) -> Result<(), NotHeld> {
        if self.holder(now_us).is_some_and(|(_, held)| held == token) {
            self.holder = None;
            return Ok(());
        }
        Err(NotHeld)
    }
}
