//! Safe distributed locking: fencing tokens that increase with every grant, leases that expire, and
//! a store that rejects stale tokens (Gray and Cheriton, "Leases", 1989; Kleppmann, "How to do
//! distributed locking", 2016; *Designing Data-Intensive Applications*, chapter 8, figures 8-4 and
//! 8-5). These types read no clock and send no messages: the caller passes in its own time, in
//! microseconds.
//!
//! This example follows figure 8-5:
//!
//! ```
//! # use happens_before_primitives as happens_before;
//! use happens_before::fencing::{Lease, Lock, Rates, Store, Token};
//!
//! let mut lock = Lock::first_token(33);
//! let mut file = Store::new("");
//!
//! // Client 1 asks at 0 ms, by its own clock, and gets a lease of one second with token 33.
//! let first = lock.acquire("client 1", 2_000, 1_000_000).unwrap();
//! let lease = Lease::asked_at(0, 1_000_000, Rates::EQUAL);
//! assert_eq!(first, Token(33));
//!
//! // Client 1 pauses until its lease has expired. Client 2 gets the lock, with token 34.
//! let second = lock.acquire("client 2", 1_002_000, 1_000_000).unwrap();
//! assert_eq!(second, Token(34));
//! assert!(!lease.holds_at(1_500_000));
//!
//! // Client 2 writes. Client 1 resumes and tries to write, but its token is stale.
//! assert!(file.write(second, "by client 2").is_ok());
//! assert_eq!(file.write(first, "by client 1").unwrap_err().seen, Token(34));
//! assert_eq!(*file.peek(), "by client 2");
//! ```
//!
//! # Leases
//!
//! The service and the holder use different clocks, so each of them assumes the worst case.
//!
//! | Side | Type | Counts from | Counts for |
//! |---|---|---|---|
//! | Service | [`Lock`] | The grant | The full length |
//! | Holder | [`Lease`] | The request, which is earlier | The length, minus a margin for clock drift |
//!
//! The clocks do not have to show the same time. While their drift stays within the bound of
//! [`Rates`], two leases are never valid at once. Pass in the time of a monotonic clock, because a
//! wall clock can be set. Even a monotonic clock may stop while its machine is suspended, and then
//! keeps to no bound.
//!
//! # Common bugs
//!
//! These scenarios of the playground run on the protocol `lock`.
//!
//! | Bug | Scenario |
//! |---|---|
//! | The store ignores tokens | `two-holders` |
//! | The holder checks its lease, and the store checks nothing | `look-before-write` |
//! | The store forgets its highest token when it restarts | `store-forgets` |
//! | Reads carry no token | `unfenced-read` |
//! | The comparison rejects equal tokens, or is reversed | `reject-equal`, `compare-backwards` |
//! | The token counter is only in memory | `tokens-from-memory` |
//! | A lease is timed by the wall clock | `wall-clock-lease` |
//! | A lease is timed from the arrival of the grant | `lease-from-grant` |
//! | A lease has no margin for clock drift | `lease-without-margin` |

mod lease;
mod store;
#[cfg(test)]
mod tests;
mod token;

pub use lease::{Held, Lease, Lock, NotHeld, Rates};
pub use store::{Stale, Store};
pub use token::{Token, Tokens};
