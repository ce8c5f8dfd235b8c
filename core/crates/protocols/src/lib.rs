//! The built-in protocols, and the [`kit`] that they are written with.
//!
//! This crate is internal to Happens-Before, and any release may change it. Programs use
//! `happens-before`, `happens-before-test` or `happens-before-tokio`.
//!
//! Each protocol is one folder with its code, scenarios, tests and documentation, one line in
//! `registry.rs` and a feature.
#![no_std]
#![forbid(unsafe_code)]
// Shared code is unused when the protocols that need it are left out.
#![cfg_attr(not(all_protocols), allow(dead_code, unused_imports, unused_macros))]
extern crate alloc;
#[cfg(test)]
extern crate std;

include!(concat!(env!("OUT_DIR"), "/with_protocols.rs"));

pub mod catalogue;
mod common;
#[cfg(test)]
mod conformance;
pub mod kit;
#[cfg(test)]
#[path = "../../../../tests/rust/play.rs"]
mod play;
#[cfg(test)]
#[path = "../../../../tests/rust/test_seeds.rs"]
mod test_seeds;
#[cfg(test)]
mod testing;

use happens_before_primitives::{
    chunks, detect, draw, fencing, machine, order, quorum, renaming, rng, segments,
};
use happens_before_sim::world::Registered;
use happens_before_sim::{check, declare, language, process, stamps, view, world};

/// A protocol's folder.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Folder {
    /// The protocol.
    pub declaration: &'static declare::Declaration,
    /// The folder's name, which is also the module's.
    pub name: &'static str,
    /// Its documentation, in Markdown: a title, a one-paragraph summary, and then anything else.
    pub readme: &'static str,
}

/// A table that is stored once. Every crate that uses a plain constant gets a copy of it, with all
/// that it refers to.
#[cfg(not(test))]
macro_rules! stored {
    ($row:ty, &[$($value:expr),*]) => {{
        static ROWS: [$row; <[&str]>::len(&[$(stringify!($value)),*])] = [$($value),*];
        &ROWS
    }};
}

/// The tests take these tables from the ordinary build, through `happens-before`. A static would make
/// the compiler generate the code of every protocol again, whereas an unused constant costs nothing.
#[cfg(test)]
macro_rules! stored {
    ($row:ty, $rows:expr) => {
        $rows
    };
}

/// What a protocol exports besides its type.
macro_rules! also_export {
    (raft) => {
        // Users run Raft under a state machine of their own, in the simulator or on a `Host`.
        pub use crate::raft::{Config, Invariants, Message, Node, Record, Timer};
    };
    ($other:ident) => {};
}

macro_rules! register {
    ($($folder:ident::$protocol:ident $($explored:ident)?,)*) => {
        $(mod $folder;)*

        /// What other crates see of each protocol's folder.
        pub mod exported {
            $(
                #[doc = concat!("The protocol [`", stringify!($protocol), "`](", stringify!($folder), "::", stringify!($protocol), ").")]
                pub mod $folder {
                    pub use crate::$folder::$protocol;
                    also_export!($folder);
                }
            )*
        }

        /// The built-in protocols: all of them, or those that the features select.
        pub const PROTOCOLS: &[Registered] =
            stored!(Registered, &[$(Registered::of::<$folder::$protocol>()),*]);

        /// Their declarations, in the same order, for a parser that need not run them.
        pub const DECLARATIONS: &[&declare::Declaration] =
            stored!(&declare::Declaration, &[$(Registered::declaration_of::<$folder::$protocol>()),*]);

        /// Their folders.
        pub const FOLDERS: &[Folder] = &[$(Folder {
            declaration: Registered::declaration_of::<$folder::$protocol>(),
            name: stringify!($folder),
            readme: include_str!(concat!(stringify!($folder), "/README.md")),
        }),*];
    };
}
with_protocols!(register);

/// Whether the features have left any built-in protocol out of [`PROTOCOLS`].
pub const IS_SELECTION: bool = cfg!(not(all_protocols));

/// The built-in protocol with this canonical name.
pub fn find(name: &str) -> Option<&'static Registered> {
    PROTOCOLS.iter().find(|it| it.declaration.name == name)
}
