//! Safe distributed locking: fencing tokens that increase with every grant, leases that expire, and
//! a store that rejects stale tokens (Gray and Cheriton, "Leases", 1989; Kleppmann, "How to do
//! distributed locking", 2016; *Designing Data-Intensive Applications*, chapter 8, figures 8-4 and
//! 8-5). These types read no clock and send no messages: the caller passes in its own time, in
//! microseconds.
//!
//! This example follows figure 8-5:
//!
//! ```
//! use happens_before_primitives::fencing::{Lease, Lock, Rates, Store, Token};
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

mod lease;
mod store;
#[cfg(test)]
mod tests;
mod token;

pub use lease::{Held, Lease, Lock, NotHeld, Rates};
pub use store::{Stale, Store};
pub use token::{Token, Tokens};
