//! The built-in protocols. A scenario names one in its `protocol` line, and a test gives its type to
//! the harness, as in `Harness::<Raft>`. To write your own, see [`kit`](crate::kit).

#[doc(hidden)]
pub use crate::world::Registered;
#[allow(unused_imports, reason = "a build may have no protocol")]
#[doc(inline)]
pub use happens_before_protocols::exported::*;
#[doc(hidden)]
pub use happens_before_protocols::{DECLARATIONS, FOLDERS, Folder, PROTOCOLS, find};
