//! What the groups of subcommands share. Nothing here uses a subcommand.

pub mod arguments;
pub mod errors;
pub mod fence;
pub mod file;
pub mod guests;
pub mod input;
pub mod kinds;
pub mod markdown;
pub mod output;
pub mod play;
pub mod progress;
pub mod protocol_names;
pub mod recording;
pub mod recordings;
pub mod saving;
mod server;
pub mod serving;
pub mod shrink;
pub mod status;
