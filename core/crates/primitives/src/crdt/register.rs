//! The multi-value register.

use crate::clocks::{Dot, Siblings, VersionVector};

/// A multi-value register. A write replaces all values that its replica holds, and concurrent writes
/// are kept side by side. To let a write replace only what one client has read, use [`Siblings`].
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::crdt::MvRegister;
///
/// let (mut a, mut b) = (MvRegister::new(), MvRegister::new());
/// a.write("a", "red");
/// b.write("b", "blue");
/// a.merge(&b);
/// assert!(a.values().eq([&"red", &"blue"]));
/// a.write("a", "purple");
/// b.merge(&a);
/// assert!(b.values().eq([&"purple"]));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MvRegister<R, V>(Siblings<R, V>);

/// The operation of an [`MvRegister`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RegisterOp<R, V> {
    /// The replica that accepted the write.
    pub replica: R,
    /// The writes that it had seen, which this one replaces.
    pub observed: VersionVector<R>,
    /// The new value.
    pub value: V,
}

impl<R, V> Default for MvRegister<R, V> {
    fn default() -> Self {
        MvRegister(Siblings::default())
    }
}

impl<R: Ord + Clone, V: Clone> MvRegister<R, V> {
    /// A register without a value.
    pub const fn new() -> Self {
        MvRegister(Siblings::new())
    }

    /// The values that no write has replaced, in the order of their dots.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.0.values()
    }

    /// The same values, each with the dot of its write.
    pub fn entries(&self) -> impl Iterator<Item = (&Dot<R>, &V)> {
        self.0.dots()
    }

    /// How many writes of each replica this register has seen.
    pub fn context(&self) -> VersionVector<R> {
        self.0.context()
    }

    /// Writes a value at this replica.
    pub fn write(&mut self, replica: R, value: V) -> RegisterOp<R, V> {
        let operation = RegisterOp { replica, observed: self.context(), value };
        self.apply(&operation);
        operation
    }

    /// Applies another replica's operation. Neither order nor duplicates matter.
    pub fn apply(&mut self, RegisterOp { replica, observed, value }: &RegisterOp<R, V>) {
        let dot = Dot { replica: replica.clone(), count: observed.get(replica) + 1 };
        if !self.0.knows(&dot) {
            self.0.write(dot.replica, observed, value.clone());
        }
    }

    /// Merges another replica's state into this one.
    pub fn merge(&mut self, other: &Self) {
        self.0.merge(&other.0);
    }
}
