//! Deprecated aliases.
#![allow(deprecated)]

use crate::check::{Tags, Witness};
use crate::machine::Machine;
use crate::process::NodeId;
use crate::scenario::ast::Law;
use crate::world::{Clock, Flight, Kernel, LinkSettings, Links, Model, TraceEvent, WallClock};

#[doc(hidden)]
pub(crate) mod faults {
    use crate::declare::Declaration;
    use crate::faults::{Fault, why_untolerated};
    use crate::scenario::ast::Scenario;

    #[deprecated(note = "renamed to `why_untolerated`")]
    pub fn beyond(fault: &Fault, declaration: &Declaration, scenario: &Scenario) -> &'static str {
        why_untolerated(fault, declaration, scenario)
    }
}

#[doc(hidden)]
pub(crate) mod stamps {
    use crate::stamps::VECTOR_NODES_MAX;

    #[deprecated(note = "renamed to `VECTOR_NODES_MAX`")]
    pub const WIDE: usize = VECTOR_NODES_MAX;
}

#[doc(hidden)]
pub(crate) mod view {
    use crate::view::{LinkOverride, NodeFault, recent_losses};
    use crate::world::TraceEvent;

    #[deprecated(note = "renamed to `NodeFault`")]
    pub type Ail = NodeFault;
    #[deprecated(note = "renamed to `LinkOverride`")]
    pub type OwnLaw = LinkOverride;

    #[deprecated(note = "renamed to `recent_losses`")]
    pub fn lost_lately<'a>(
        events: impl DoubleEndedIterator<Item = &'a TraceEvent> + ExactSizeIterator,
        now_us: u64,
    ) -> impl Iterator<Item = (u32, &'a TraceEvent)> {
        recent_losses(events, now_us)
    }
}

#[doc(hidden)]
impl Clock {
    #[deprecated(note = "renamed to `resume`")]
    pub fn go_on(&mut self, global_us: u64) {
        self.resume(global_us);
    }
}

#[doc(hidden)]
impl WallClock {
    #[deprecated(note = "renamed to `read_us`")]
    pub fn show_us(&self, local_us: u64) -> u64 {
        self.read_us(local_us)
    }
}

#[doc(hidden)]
impl Kernel {
    #[deprecated(note = "renamed to `release_flights`")]
    pub fn let_go(&mut self, matches: impl Fn(&Flight) -> bool) {
        self.release_flights(matches);
    }
    #[deprecated(note = "renamed to `release_unordered_flights`")]
    pub fn let_overtake(&mut self) {
        self.release_unordered_flights();
    }
    #[deprecated(note = "renamed to `reorder_delay_us`")]
    pub fn overtaken_us(
        &self,
        from: NodeId,
        to: NodeId,
        rank: u64,
        settings: &LinkSettings,
    ) -> u64 {
        self.reorder_delay_us(from, to, rank, settings)
    }
    #[deprecated(note = "renamed to `set_model`")]
    pub fn promise(&mut self, model: Model) {
        self.set_model(model);
    }
    #[deprecated(note = "renamed to `reschedule`")]
    pub fn redirect(&mut self, slot: u32, until_us: u64) {
        self.reschedule(slot, until_us);
    }
}

#[doc(hidden)]
impl Links {
    #[deprecated(note = "renamed to `never_hold_messages`")]
    pub fn hold_nothing(&self) -> bool {
        self.never_hold_messages()
    }
    #[deprecated(note = "renamed to `settings_of`")]
    pub fn laws_of(&self, from: NodeId, to: NodeId) -> LinkSettings {
        self.settings_of(from, to)
    }
    #[deprecated(note = "renamed to `overrides`")]
    pub fn own(&self) -> impl Iterator<Item = ((u16, u16), &[Law])> {
        self.overrides()
    }
    #[deprecated(note = "renamed to `restore_settings`")]
    pub fn relax(&mut self, initial: &Links, between: &impl Fn(u16, u16) -> bool) {
        self.restore_settings(initial, between);
    }
    #[deprecated(note = "renamed to `heap_size`")]
    pub fn weight(&self) -> usize {
        self.heap_size()
    }
}

#[doc(hidden)]
impl TraceEvent {
    #[deprecated(note = "renamed to `link_setting`")]
    pub fn law(&self) -> Option<Law> {
        self.link_setting()
    }
}

#[doc(hidden)]
impl<M: Machine> Tags<M> {
    #[deprecated(note = "renamed to `heap_size`")]
    pub fn weight(&self) -> usize {
        self.heap_size()
    }
}

#[doc(hidden)]
impl<M: Machine> Witness<M> {
    #[deprecated(note = "renamed to `heap_size`")]
    pub fn weight(&self) -> usize {
        self.heap_size()
    }
}

#[doc(hidden)]
pub(crate) mod world {
    use crate::scenario::ast::Law;
    use crate::world::{
        LINK_SETTING_WORDS, LinkSettings, MessageHeader, OutgoingHeader, WallClock,
        link_setting_code,
    };

    #[deprecated(note = "renamed to `MessageHeader`")]
    pub type FlightFace = MessageHeader;
    #[deprecated(note = "renamed to `LinkSettings`")]
    pub type Laws = LinkSettings;
    #[deprecated(note = "renamed to `OutgoingHeader`")]
    pub type Printed = OutgoingHeader;
    #[deprecated(note = "renamed to `WallClock`")]
    pub type Wall = WallClock;
    #[deprecated(note = "renamed to `LINK_SETTING_WORDS`")]
    pub const LAW_WORDS: [&str; 6] = LINK_SETTING_WORDS;

    #[deprecated(note = "renamed to `link_setting_code`")]
    pub fn law_code(setting: Law) -> (u8, u32) {
        link_setting_code(setting)
    }
}
