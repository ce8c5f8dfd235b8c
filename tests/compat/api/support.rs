//! What the generated assertions are written with. None of it is ever called.

pub use std::fmt::Debug;
pub use std::hash::Hash;
use std::marker::PhantomData;
pub use std::panic::{RefUnwindSafe, UnwindSafe};

/// Stands for exactly `T`: it is invariant, and does not coerce.
pub struct Type<T: ?Sized>(PhantomData<*mut T>);

/// Holds only if `Self` is `T`.
pub trait Same<T: ?Sized> {}
impl<T: ?Sized> Same<T> for T {}

impl<T: ?Sized> Type<T> {
    /// Compiles only if `T` is the released type.
    pub fn is<Released: ?Sized>(self)
    where
        T: Same<Released>,
    {
    }
}

/// The type of a value.
pub fn of<T: ?Sized>(_: &T) -> Type<T> {
    Type(PhantomData)
}

/// The element type of an array of any length.
pub fn element<T, const N: usize>(_: &[T; N]) -> Type<T> {
    Type(PhantomData)
}

/// A value of any type.
pub fn any<T>() -> T {
    unreachable!()
}
