//! The built-in protocols. To write your own, see [`kit`](crate::kit).

#[doc(hidden)]
pub use crate::released::protocols::*;
pub use crate::world::Registered;
pub use happens_before_protocols::common::{channel, epoch_log, files};
pub use happens_before_protocols::kit::client;
pub use happens_before_protocols::{
    DECLARATIONS, FOLDERS, Folder, PROFILES, PROTOCOLS, Profile, VOCABULARIES, find, profile,
};

macro_rules! export {
    ($($folder:ident::$protocol:ident $($explored:ident)?,)*) => {
        $(pub use happens_before_protocols::$folder;)*
    };
}
happens_before_protocols::with_protocols!(export);
