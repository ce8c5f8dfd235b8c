//! Published examples, replayed in the simulator, and what the store promises to its clients.

mod published;
mod store;

use crate::testing::passes;
