//! A small interface. `tests/node/released-api.test.ts` changes it in many ways, and expects
//! `assertions.rs` to notice each break. After editing it, run `node scripts/released-api.mjs sample`.

pub mod shapes {
    #[derive(Clone, Copy)]
    pub enum Vote { Yes, No(u8) }

    #[non_exhaustive]
    pub enum Reason { Late }

    #[derive(Default)]
    pub struct Entry { pub term: u64, pub text: String }

    #[derive(Clone)]
    pub struct Log<T = u8> { pub first: u32, pub(crate) items: Vec<T> }

    pub struct Id(pub u16);
}
pub use shapes::Entry;
use shapes::Log;

pub type Index = u32;
pub const NAMES: [&str; 1] = ["raft"];
pub static LIMIT: u16 = 5;

pub const fn majority(nodes: usize) -> usize { nodes / 2 + 1 }

impl<T> Log<T> {
    pub fn items(&self, _from: &str) -> &[T] { &self.items }
    pub fn extend(&mut self, _: impl Iterator<Item = T>) {}
    pub fn find<K: Clone>(&self, _: K) {}
}

pub trait Machine: Send {
    type Output: Clone;
    fn apply(&mut self, input: u8) -> Self::Output;
    fn reset(&mut self) {}
}

impl Machine for Entry {
    type Output = i32;
    fn apply(&mut self, _: u8) -> Self::Output { 0 }
}

#[macro_export]
macro_rules! nodes { () => {} }
