//! The command `load`, which gives anti-entropy many keys to compare without a write for each.
//!
//! The keys are called `#0001`, `#0002` and so on. A scenario cannot spell these names, so no client
//! can read a value that the history has no write for.

use super::super::object::{Dot, Object, Seen, Version};
use super::{Context, Kept, Server};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::clocks::DottedVersion;

/// The most keys that can be loaded.
pub const LOADED_MAX: u64 = 2_000;

pub fn is_loaded(key: &str) -> bool {
    key.starts_with('#')
}

impl Server {
    /// Stores the keys among the first `count` that this server is a replica of. All servers create
    /// the same version of a key, as if they had restored the same backup.
    pub(super) fn load(&mut self, count: u64, cx: &mut Context) {
        for number in 1..=count {
            let key: Text = format!("#{number:04}").into();
            let homes = self.homes(&key, cx);
            if homes.contains(&cx.id()) {
                let version = Version {
                    clock: DottedVersion::new(Dot { replica: homes[0], count: 1 }, Seen::new()),
                    stamp_us: 0,
                    request: RequestId { client: homes[0], number: 0 },
                    text: number.to_string().into(),
                };
                let mut object = Object::new(self.config.last_write_wins);
                object.add(version, false, true);
                self.merge_object(&key, &object, cx);
            }
        }
    }

    /// The stored keys, except those that `load` created.
    pub(in crate::dynamo) fn client_keys(&self) -> impl Iterator<Item = (&Text, &Kept)> {
        self.store.iter().filter(|(key, _)| !is_loaded(key))
    }
}
