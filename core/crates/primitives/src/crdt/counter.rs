//! Counters with one entry for each replica.

use crate::clocks::VersionVector;

/// A grow-only counter. Each replica increments only its own entry, a merge takes the maximum of
/// each entry, and the value is their sum. An entry stops growing at `u64::MAX`.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::crdt::GCounter;
///
/// let (mut a, mut b) = (GCounter::new(), GCounter::new());
/// a.increment("a", 2);
/// b.increment("b", 1);
/// a.merge(&b);
/// a.merge(&b); // A duplicate changes nothing.
/// assert_eq!(a.value(), 3);
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GCounter<R>(VersionVector<R>);

/// The operation of a [`GCounter`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Increment<R> {
    /// The replica that accepted the update.
    pub replica: R,
    /// How much its entry grows.
    pub amount: u64,
}

impl<R> Default for GCounter<R> {
    fn default() -> Self {
        GCounter(VersionVector::default())
    }
}

impl<R: Ord + Clone> GCounter<R> {
    /// A counter at zero.
    pub const fn new() -> Self {
        GCounter(VersionVector::new())
    }

    /// The sum of all entries, or `u64::MAX` if it is larger.
    pub fn value(&self) -> u64 {
        u64::try_from(self.sum()).unwrap_or(u64::MAX)
    }

    fn sum(&self) -> i128 {
        self.0.iter().map(|(_, count)| i128::from(count)).sum()
    }

    /// How much each replica has added.
    pub fn entries(&self) -> &VersionVector<R> {
        &self.0
    }

    /// Adds to the counter at this replica.
    pub fn increment(&mut self, replica: R, amount: u64) -> Increment<R> {
        let operation = Increment { replica, amount };
        self.apply(&operation);
        operation
    }

    /// Applies another replica's operation. Order does not matter, but a duplicate counts twice.
    pub fn apply(&mut self, Increment { replica, amount }: &Increment<R>) {
        self.0.set(replica.clone(), self.0.get(replica).saturating_add(*amount));
    }

    /// Merges another replica's state into this one.
    pub fn merge(&mut self, other: &Self) {
        self.0.merge(&other.0);
    }
}

/// A counter that can also go down. It consists of two [`GCounter`]s, one for increments (P) and
/// one for decrements (N). It cannot enforce a limit such as "never below zero":
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::crdt::PnCounter;
///
/// let mut a = PnCounter::new();
/// a.increment("a", 1);
/// let mut b = a.clone();
/// a.decrement("a", 1);
/// b.decrement("b", 1);
/// assert_eq!((a.value(), b.value()), (0, 0));
/// a.merge(&b);
/// assert_eq!(a.value(), -1);
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PnCounter<R> {
    increments: GCounter<R>,
    decrements: GCounter<R>,
}

/// The operation of a [`PnCounter`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CounterOp<R> {
    /// An update of the increments.
    Up(Increment<R>),
    /// An update of the decrements.
    Down(Increment<R>),
}

impl<R> Default for PnCounter<R> {
    fn default() -> Self {
        PnCounter { increments: GCounter::default(), decrements: GCounter::default() }
    }
}

impl<R: Ord + Clone> PnCounter<R> {
    /// A counter at zero.
    pub const fn new() -> Self {
        PnCounter { increments: GCounter::new(), decrements: GCounter::new() }
    }

    /// The increments minus the decrements, limited to the range of an `i64`.
    pub fn value(&self) -> i64 {
        let value = self.increments.sum() - self.decrements.sum();
        value.clamp(i64::MIN.into(), i64::MAX.into()) as i64
    }

    /// The counter of all increments.
    pub fn increments(&self) -> &GCounter<R> {
        &self.increments
    }

    /// The counter of all decrements.
    pub fn decrements(&self) -> &GCounter<R> {
        &self.decrements
    }

    /// Adds to the counter at this replica.
    pub fn increment(&mut self, replica: R, amount: u64) -> CounterOp<R> {
        CounterOp::Up(self.increments.increment(replica, amount))
    }

    /// Subtracts from the counter at this replica.
    pub fn decrement(&mut self, replica: R, amount: u64) -> CounterOp<R> {
        CounterOp::Down(self.decrements.increment(replica, amount))
    }

    /// Applies another replica's operation. Order does not matter, but a duplicate counts twice.
    pub fn apply(&mut self, operation: &CounterOp<R>) {
        match operation {
            CounterOp::Up(increment) => self.increments.apply(increment),
            CounterOp::Down(increment) => self.decrements.apply(increment),
        }
    }

    /// Merges another replica's state into this one.
    pub fn merge(&mut self, other: &Self) {
        self.increments.merge(&other.increments);
        self.decrements.merge(&other.decrements);
    }
}
