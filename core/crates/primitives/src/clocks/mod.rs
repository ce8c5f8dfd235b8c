//! Clocks as plain data types: logical clocks, hybrid logical clocks, uncertainty intervals and the
//! arithmetic of clock synchronisation. They do not depend on the simulator, so any program can use
//! them. They use only integers and never read a clock: the caller passes the time in.
//!
//! | Type | What it tells you | Size | Source |
//! |---|---|---|---|
//! | [`Lamport`] | If a → b, then a is smaller | 8 bytes | Lamport 1978 |
//! | [`VectorClock`] | a → b if and only if a is smaller | One count per process | Fidge 1988, Mattern 1989 |
//! | [`VersionVector`] | Which version of an object is newer | One count per replica | Parker et al. 1983 |
//! | [`Siblings`] | Which writes are concurrent | One count per replica and per value | Preguiça et al. 2010 |
//! | [`Hlc`] | Lamport order, close to wall-clock time | 12 bytes | Kulkarni et al. 2014 |
//! | [`Interval`] | A definite order, or "unknown" | 16 bytes | Corbett et al. 2012 |
//! | [`Exchange`] | The offset between two clocks | Four timestamps | Mills, RFC 5905 |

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
