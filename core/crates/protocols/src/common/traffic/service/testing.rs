//! A helper for the tests of protocols that are built from services.

use crate::kit::*;
use crate::testing::world;
use crate::world::World;

/// Steps a scenario without a trace until a time, or until nothing is left to do.
pub fn run_until<P: Protocol<Process: Clone>>(text: &str, end_us: u64) -> World {
    let mut world = world::<P>(text);
    while world.next_time().is_some_and(|time_us| time_us <= end_us) {
        world.step();
    }
    world
}
