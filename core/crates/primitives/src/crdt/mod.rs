//! Conflict-free replicated data types (CRDTs). Every replica accepts updates by itself, and
//! replicas that have received the same updates have the same value. The designs are those of
//! Shapiro, Preguiça, Baquero and Zawirski, "A comprehensive study of Convergent and Commutative
//! Replicated Data Types" (2011).
//!
//! # Choosing a CRDT
//!
//! | You need | Type | If two updates are concurrent | Size | Limit |
//! |---|---|---|---|---|
//! | A count that only grows | [`GCounter`] | Both count | One number per replica | It cannot go down |
//! | A count that also shrinks | [`PnCounter`] | Both count | Two numbers per replica | It cannot enforce a minimum |
//! | A set in which removal is final | [`TwoPhaseSet`] | The remove wins | Every element that was ever added | A removed element can never return |
//! | A general set | [`OrSet`] | The add wins | The elements with their dots, and one number per replica | Its operations need causal order |
//! | A single value | [`MvRegister`] | Both values are kept | The values with their dots, and one number per replica | You have to combine the values |
//!
//! Each replica needs an ID of its own, of any ordered type. It must store an update durably before
//! it sends it, and take a new ID if it loses its state. Otherwise two updates can get the same dot,
//! and one of them is lost.
//!
//! # Sending states or operations
//!
//! There are two ways to replicate each type:
//!
//! - **Send the state**, and call `merge` at the receiver. Merging is commutative, associative and
//!   idempotent, so messages may be lost, duplicated or reordered.
//! - **Send the operation** that an update returns, and call `apply` at every other replica. Every
//!   operation must reach every replica, and some types ask more of the network:
//!
//! | Type | Operations need causal order | Duplicates must be removed |
//! |---|---|---|
//! | [`GCounter`], [`PnCounter`] | No | Yes |
//! | [`OrSet`] | Yes | No |
//! | [`TwoPhaseSet`], [`MvRegister`] | No | No |
//!
//! ```
//! # use happens_before_primitives as happens_before;
//! use happens_before::crdt::OrSet;
//!
//! let (mut phone, mut laptop) = (OrSet::new(), OrSet::new());
//! let operation = phone.add("phone", "milk");
//! laptop.apply(&operation); // Send the operation,
//! laptop.add("laptop", "eggs");
//! phone.merge(&laptop); // or send the state.
//! assert_eq!(phone, laptop);
//! ```

mod counter;
mod or_set;
mod register;
#[cfg(test)]
mod tests;
mod two_phase_set;

pub use counter::{CounterOp, GCounter, Increment, PnCounter};
pub use or_set::{OrSet, OrSetOp};
pub use register::{MvRegister, RegisterOp};
pub use two_phase_set::{TwoPhaseOp, TwoPhaseSet};
