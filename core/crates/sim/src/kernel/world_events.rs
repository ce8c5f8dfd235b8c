//! The index of each of the simulator's own events in [`WORLD_EVENTS`].
#![allow(missing_docs)]

use crate::declare::{WORLD_EVENTS, same};

const fn world_event(name: &str) -> u8 {
    let mut index = 0;
    while index < WORLD_EVENTS.len() {
        if same(WORLD_EVENTS[index].name, name) {
            return index as u8;
        }
        index += 1;
    }
    panic!("not an event of the world");
}

pub const CRASH: u8 = world_event("crash");
pub const KILL: u8 = world_event("kill");
pub const RESTART: u8 = world_event("restart");
pub const PAUSE: u8 = world_event("pause");
pub const RESUME: u8 = world_event("resume");
pub const PARTITION: u8 = world_event("partition");
pub const CUT: u8 = world_event("cut");
pub const HEAL: u8 = world_event("heal");
pub const WIPE: u8 = world_event("wipe");
pub const SUSPEND: u8 = world_event("suspend");
pub const SLOW: u8 = world_event("slow");
pub const DISK: u8 = world_event("disk");
pub const CLOG: u8 = world_event("clog");
pub const STEP: u8 = world_event("step");
pub const SLEW: u8 = world_event("slew");
pub const DRIFT: u8 = world_event("drift");
pub const EXIT: u8 = world_event("exit");
pub const REQUEST: u8 = world_event("request");
pub const ANSWER: u8 = world_event("answer");
pub const GIVE_UP: u8 = world_event("give-up");
pub const LOST: u8 = world_event("lost");
pub const GST: u8 = world_event("gst");
pub const CORE: u8 = world_event("core");
