//! Lamport's logical clock ("Time, Clocks, and the Ordering of Events in a Distributed System",
//! 1978).

/// A Lamport clock: a counter that holds the timestamp of its process's latest event.
///
/// If a happened before b, then a has the smaller timestamp (the clock condition). The converse
/// does not hold: an event with a smaller timestamp may be concurrent with the other.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::Lamport;
///
/// let (mut a, mut b) = (Lamport::new(), Lamport::new());
/// b.tick();
/// let sent = a.tick(); // a's message carries this
/// assert_eq!(sent, 1);
/// assert_eq!(b.receive(sent), 2);
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lamport(u64);

impl Lamport {
    /// A clock at zero, before the first event.
    pub const fn new() -> Lamport {
        Lamport(0)
    }

    /// A clock that resumes from `number`, for example a value read from disk after a restart.
    pub const fn at(number: u64) -> Lamport {
        Lamport(number)
    }

    /// The timestamp of the latest event.
    pub const fn now(self) -> u64 {
        self.0
    }

    /// Records a local or send event and returns its timestamp, which a message should carry. IR1:
    /// "Each process Pi increments Ci between any two successive events."
    pub fn tick(&mut self) -> u64 {
        self.0 += 1;
        self.0
    }

    /// Records the arrival of a message with the timestamp `carried`, and returns the timestamp of
    /// the receive event. IR2: "Upon receiving a message m, process Pj sets Cj greater than or
    /// equal to its present value and greater than Tm."
    pub fn receive(&mut self, carried: u64) -> u64 {
        self.0 = self.0.max(carried) + 1;
        self.0
    }

    /// Like [`receive`](Self::receive), for a clock that also advances by itself, as in the
    /// textbook figure of three clocks with different rates. It jumps only if it is not already
    /// past `carried`.
    pub fn receive_running(&mut self, carried: u64) -> u64 {
        self.0 = self.0.max(carried + 1);
        self.0
    }
}

/// A timestamp paired with its process, which gives Lamport's total order "⇒". Ties are broken by
/// "an arbitrary total ordering ≺ of the processes". This extends happened-before to all events:
/// concurrent events get an arbitrary order, but every process agrees on it.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::Stamp;
///
/// let (a, b) = (Stamp { number: 3, process: 2 }, Stamp { number: 3, process: 7 });
/// assert!(a < b && b < Stamp { number: 4, process: 1 });
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp<P> {
    /// The event's Lamport timestamp.
    pub number: u64,
    /// The process at which the event occurred.
    pub process: P,
}
