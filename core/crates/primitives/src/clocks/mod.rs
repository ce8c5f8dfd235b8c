//! Clocks as plain data types: logical clocks, hybrid logical clocks, uncertainty intervals and the
//! arithmetic of clock synchronisation. They do not depend on the simulator, so any program can use
//! them. They use only integers and never read a clock: the caller passes the time in.
//!
//! # Choosing a clock
//!
//! | You need | Type | Size | Limit | Source |
//! |---|---|---|---|---|
//! | A total order that puts causes before effects | [`Lamport`], with [`Stamp`] to break ties | 8 bytes | It cannot detect concurrency | Lamport 1978 |
//! | To know whether two events are concurrent | [`VectorClock`] | A counter per process | It grows with the number of processes | Fidge 1988, Mattern 1989 |
//! | To know which version of an object is newer | [`VersionVector`] | A counter per replica | It cannot tell two clients of one replica apart | Parker et al. 1983 |
//! | To keep concurrent values | [`Siblings`], [`DottedVersion`] | A counter per replica and a dot per value | You have to merge the values | Preguiça et al. 2010 |
//! | Lamport's order, close to the time of day | [`Hlc`] | 12 bytes | It can be off by as much as the clock skew | Kulkarni et al. 2014 |
//! | To know that a time has certainly passed | [`Interval`] | 16 bytes | You have to wait out the uncertainty | Corbett et al. 2012 |
//!
//! # Clock synchronization
//!
//! [`Exchange`] computes the offset between two clocks as NTP does (RFC 5905). [`cristian`] and
//! [`berkeley`] are the older algorithms, and [`marzullo`] finds the range on which most sources
//! agree. They take integers in any unit.
//!
//! An [`Interval`] contains the true time only while the clock drifts no faster than you assumed.
//! [`Interval::drifted`] tells you how much to widen it as time passes.

mod dotted;
mod hybrid;
mod interval;
mod lamport;
mod physical;
#[cfg(test)]
mod tests;
mod vector;

pub use dotted::{Dot, DottedVersion, Siblings};
pub use hybrid::{Hlc, TooFarAhead};
pub use interval::Interval;
pub use lamport::{Lamport, Stamp};
pub use physical::{Exchange, Reading, berkeley, cristian, marzullo};
pub use vector::{VectorClock, VersionVector};
