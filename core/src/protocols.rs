//! The built-in protocols. To write your own, see [`kit`](crate::kit).

pub use crate::world::Registered;
pub use happens_before_protocols::common::{channel, epoch_log, files};
pub use happens_before_protocols::kit::{client, unit as errand};
pub use happens_before_protocols::{
    DECLARATIONS, FOLDERS, Folder, PROFILES, PROTOCOLS, Profile, VOCABULARIES, find, profile,
};

use crate::explore::exhaust::Explorer;

macro_rules! export {
    ($($folder:ident::$protocol:ident $($explored:ident)?,)*) => {
        $(pub use happens_before_protocols::$folder;)*

        /// The protocols that can be explored exhaustively.
        pub const EXPLORERS: &[Explorer] = &[$($(export!($explored $folder::$protocol),)?)*];
    };
    (explored $protocol:ty) => {
        Explorer::of::<$protocol>()
    };
}
happens_before_protocols::with_protocols!(export);
