//! The names that earlier releases used, so that programs written against them still compile. The
//! rest of the repository uses only the type `Members` and the functions in [`forward`].
//!
//! Each module here is re-exported by the module of the same name. Traits, enums and tuple structs
//! keep their old names by `pub use`, which cannot warn: a type alias would lose their variants and
//! constructors.
#![allow(deprecated, missing_docs)]

use crate::check::{Tags, Witness};
use crate::machine::Machine;
use crate::process::{Context, EffectOf, NodeId, Process, RequestId};
use crate::scenario::ast::Law;
use crate::scenario::{Link, LinkSetting, Scenario};
use crate::world::{
    Clock, Exchange, Flight, Guard, Kernel, LinkSettings, Links, Location, MessageOf, Model,
    NoReply, Node, NodeSnapshot, Processes, Protocol, Reason, Setup, TraceEvent, Transit,
    WallClock, World, WorldView,
};
use alloc::string::String;
use alloc::vec::Vec;

pub(crate) mod ast {
    use crate::scenario::ast::CommandCall;
    pub use crate::scenario::ast::{CommandValue as OrderWord, LinkSetting as Law};

    #[doc(hidden)]
    #[deprecated(note = "renamed to `CommandCall`")]
    pub type OrderCall = CommandCall;
}

pub(crate) mod check {
    pub use crate::check::Checker as Check;
}

pub(crate) mod declare {
    use crate::declare::{
        AdminCommand, CUT_RECEIVE, CUT_SEND, CheckInfo, LOST_DISKS, NodeKind, StateKind,
        UntoleratedFault, untolerated,
    };
    pub use crate::declare::{CommandArgument as OrderArgument, Symbol as Sign};

    #[doc(hidden)]
    #[deprecated(note = "renamed to `UntoleratedFault`")]
    pub type Beyond = UntoleratedFault;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `CheckInfo`")]
    pub type Check = CheckInfo;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `AdminCommand`")]
    pub type Order = AdminCommand;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `NodeKind`")]
    pub type Role = NodeKind;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `StateKind`")]
    pub type State = StateKind;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `LOST_DISKS`")]
    pub const COMMON_BEYOND: &[UntoleratedFault] = LOST_DISKS;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `untolerated`")]
    pub const fn beyond(fault: &'static str, because: &'static str) -> UntoleratedFault {
        untolerated(fault, because)
    }

    #[doc(hidden)]
    #[deprecated(note = "write the text itself")]
    pub const fn prose(text: &'static str) -> &'static str {
        text
    }
    #[doc(hidden)]
    #[deprecated(note = "renamed to `CUT_SEND`")]
    pub const LEAVES: &str = CUT_SEND;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `CUT_RECEIVE`")]
    pub const TAKEN: &str = CUT_RECEIVE;
}

pub(crate) mod design {
    pub use crate::language::design_lines::{
        Assignment, DesignLine, MapFact, MapNote, OnLine, RequestLine, TableLine, Target, Word,
        WrittenThreshold, check_name,
    };
}

pub(crate) mod faults {
    use crate::declare::Declaration;
    use crate::faults::{Fault, why_untolerated};
    use crate::scenario::ast::Scenario;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `why_untolerated`")]
    pub fn beyond(fault: &Fault, declaration: &Declaration, scenario: &Scenario) -> &'static str {
        why_untolerated(fault, declaration, scenario)
    }
}

pub(crate) mod process {
    pub use crate::process::BootError as Refusal;
    use crate::process::NodeStatus;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `NodeStatus`")]
    pub type Face = NodeStatus;
}

pub(crate) mod scenario {
    use crate::scenario::{
        CAPTIONS_MAX, DisabledLine, LINE_BYTES_MAX, SCENARIO_LINES_MAX, TEXT_BYTES_MAX,
    };

    #[doc(hidden)]
    #[deprecated(note = "renamed to `LINE_BYTES_MAX`")]
    pub const LINE_BYTES_MOST: usize = LINE_BYTES_MAX;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `SCENARIO_LINES_MAX`")]
    pub const LINES_MOST: usize = SCENARIO_LINES_MAX;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `CAPTIONS_MAX`")]
    pub const SPOKEN_MOST: usize = CAPTIONS_MAX;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `TEXT_BYTES_MAX`")]
    pub const TEXT_BYTES_MOST: usize = TEXT_BYTES_MAX;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `DisabledLine`")]
    pub type Aside = DisabledLine;
}

pub(crate) mod stamps {
    use crate::stamps::VECTOR_NODES_MAX;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `VECTOR_NODES_MAX`")]
    pub const WIDE: usize = VECTOR_NODES_MAX;
}

pub(crate) mod view {
    use crate::view::{LinkOverride, NodeFault, recent_losses};
    use crate::world::TraceEvent;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `NodeFault`")]
    pub type Ail = NodeFault;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `LinkOverride`")]
    pub type OwnLaw = LinkOverride;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `recent_losses`")]
    pub fn lost_lately<'a>(
        events: impl DoubleEndedIterator<Item = &'a TraceEvent> + ExactSizeIterator,
        now_us: u64,
    ) -> impl Iterator<Item = (u32, &'a TraceEvent)> {
        recent_losses(events, now_us)
    }
}

pub(crate) mod world {
    use crate::scenario::ast::Law;
    use crate::world::{
        HistoryStatus, LINK_SETTING_WORDS, LinkSettings, MessageHeader, NodeInspection,
        OutgoingHeader, Processes, Reason, TraceEvent, WallClock, WorldView, link_setting_code,
    };
    pub use crate::world::{
        Location as Place, NoReply as Silence, TraceEventKind as What, Transit as Coming,
    };

    #[doc(hidden)]
    #[deprecated(note = "renamed to `HistoryStatus`")]
    pub type Judged = HistoryStatus;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `NodeInspection`")]
    pub type Seen = NodeInspection;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `Reason`")]
    pub type Because = Reason;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `Processes`")]
    pub type Cast<P> = Processes<P>;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `TraceEvent`")]
    pub type Event = TraceEvent;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `WorldView`")]
    pub type Scene<'a, P> = WorldView<'a, P>;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `MessageHeader`")]
    pub type FlightFace = MessageHeader;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `LinkSettings`")]
    pub type Laws = LinkSettings;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `OutgoingHeader`")]
    pub type Printed = OutgoingHeader;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `WallClock`")]
    pub type Wall = WallClock;
    #[doc(hidden)]
    #[deprecated(note = "renamed to `LINK_SETTING_WORDS`")]
    pub const LAW_WORDS: [&str; 6] = LINK_SETTING_WORDS;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `link_setting_code`")]
    pub fn law_code(setting: Law) -> (u8, u32) {
        link_setting_code(setting)
    }
}

#[doc(hidden)]
impl<P: Process> Context<'_, P> {
    #[deprecated(note = "renamed to `client_index`")]
    pub fn client_place(&self) -> u16 {
        self.client_index()
    }

    #[deprecated(note = "renamed to `tagged`")]
    pub fn placed(&mut self, number: u64, writer: u64, request: RequestId) {
        self.tagged(number, writer, request);
    }

    #[deprecated(note = "renamed to `run_nested`")]
    pub fn lend<Inner: Process>(
        &mut self,
        effects: &mut Vec<EffectOf<Inner>>,
        run: impl FnOnce(&mut Context<Inner>),
    ) {
        self.run_nested(effects, run);
    }
}

#[doc(hidden)]
impl Scenario {
    #[deprecated(note = "renamed to `initial_link_setting`")]
    pub fn law_at_start(&self, link: Option<Link>, kind: LinkSetting) -> LinkSetting {
        self.initial_link_setting(link, kind)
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
impl World {
    #[deprecated(note = "renamed to `share_with`")]
    pub fn lean_on(&mut self, earlier: &World) {
        self.share_with(earlier)
    }
    #[deprecated(note = "renamed to `heap_size`")]
    pub fn weight(&self, later: &World) -> usize {
        self.heap_size(later)
    }
}

#[doc(hidden)]
impl Node {
    #[deprecated(note = "renamed to `effective_status`")]
    pub fn standing(&self) -> crate::view::Status {
        self.effective_status()
    }
}

#[doc(hidden)]
impl Kernel {
    #[deprecated(note = "renamed to `heap_size`")]
    pub fn weight(&self, later: &Kernel) -> usize {
        self.heap_size(later)
    }
    #[deprecated(note = "renamed to `schedule_expiry`")]
    pub fn lapse(&mut self, span_us: Option<u64>) -> u32 {
        self.schedule_expiry(span_us)
    }
    #[deprecated(note = "renamed to `set_clock_stopped`")]
    pub fn stand(&mut self, id: NodeId, is_stopped: bool) {
        self.set_clock_stopped(id, is_stopped)
    }
    #[deprecated(note = "renamed to `adjust_wall_clock`")]
    pub fn move_wall(&mut self, id: NodeId, by_us: i64, ppm: Option<u32>) -> TraceEvent {
        self.adjust_wall_clock(id, by_us, ppm)
    }
    #[deprecated(note = "renamed to `adjust_own_wall_clock`")]
    pub fn set_wall(&mut self, id: NodeId, by_us: i64, ppm: Option<u32>) {
        self.adjust_own_wall_clock(id, by_us, ppm)
    }
}

#[doc(hidden)]
impl Reason {
    #[deprecated(note = "renamed to `unreachable`")]
    pub fn hindered(cause: &str) -> Reason {
        Self::unreachable(cause)
    }
}

#[doc(hidden)]
impl<P: Protocol> Processes<P> {
    #[deprecated(note = "renamed to `guarded`")]
    pub fn guest(setup: &Setup, guard: Guard) -> Processes<P> {
        Self::guarded(setup, guard)
    }
}

#[doc(hidden)]
impl<P: Protocol<Process: Clone>> Processes<P> {
    #[deprecated(note = "renamed to `snapshot`")]
    pub fn still(&self, node: NodeId) -> NodeSnapshot<P::Process> {
        self.snapshot(node)
    }
    #[deprecated(note = "renamed to `checker`")]
    pub fn check(&self) -> &P::Check {
        self.checker()
    }
}

#[doc(hidden)]
impl<P: Protocol> WorldView<'_, P> {
    #[deprecated(note = "renamed to `is_running`")]
    pub fn runs(&self, id: NodeId) -> bool {
        self.is_running(id)
    }
    #[deprecated(note = "renamed to `why_unreachable`")]
    pub fn hindrance(&self, from: NodeId, to: NodeId) -> Option<String> {
        self.why_unreachable(from, to)
    }
    #[deprecated(note = "renamed to `in_transit`")]
    pub fn coming(&self, from: NodeId, to: NodeId, kinds: &[u8]) -> Option<Transit> {
        self.in_transit(from, to, kinds)
    }
    #[deprecated(note = "renamed to `in_transit_for`")]
    pub fn coming_about(
        &self,
        id: RequestId,
        from: NodeId,
        to: NodeId,
        kinds: &[u8],
    ) -> Option<Transit> {
        self.in_transit_for(id, from, to, kinds)
    }
    #[deprecated(note = "renamed to `in_transit_if`")]
    pub fn coming_if(
        &self,
        from: NodeId,
        to: NodeId,
        matches: &dyn Fn(&MessageOf<P>) -> bool,
    ) -> Option<Transit> {
        self.in_transit_if(from, to, matches)
    }
    #[deprecated(note = "renamed to `locate`")]
    pub fn whereabouts(
        &self,
        from: NodeId,
        to: NodeId,
        matches: &dyn Fn(&MessageOf<P>) -> bool,
    ) -> Option<Location> {
        self.locate(from, to, matches)
    }
    #[deprecated(note = "renamed to `has_responded`")]
    pub fn has_marked(&self, response: (NodeId, u8), request: (NodeId, u8)) -> bool {
        self.has_responded(response, request)
    }
    #[deprecated(note = "renamed to `time_until`")]
    pub fn span(&self, time_us: u64) -> String {
        self.time_until(time_us)
    }
    #[deprecated(note = "renamed to `why_no_reply`")]
    pub fn silence(&self, peer: NodeId, exchange: &Exchange<P>) -> NoReply {
        self.why_no_reply(peer, exchange)
    }
    #[deprecated(note = "renamed to `why_no_replies`")]
    pub fn silences(&self, peers: &[NodeId], exchange: &Exchange<P>) -> Vec<Reason> {
        self.why_no_replies(peers, exchange)
    }
    #[deprecated(note = "renamed to `has_started`")]
    pub fn attends(&self, id: RequestId) -> bool {
        self.has_started(id)
    }
}

/// The released `Members` trait. `World::members` has this type and programs may implement it, so
/// calls between the world and the processes still pass through it, by the two adapters here.
pub(crate) mod members {
    use crate::check::{Finding, Judgement, Verdict, Violation};
    use crate::chunks::Chunked;
    use crate::declare::Declaration;
    use crate::design::{DataError, Design, Diagnosis, Metric, Period, Subject};
    use crate::diagram::{Chip, Diagram, History, Past, RequestTrace};
    use crate::machine::{OperationData, Text};
    use crate::measure::Meter;
    use crate::process::{BootError, Cells, NodeId, NodeStatus};
    use crate::scenario::ast::{OperationCall, Scenario};
    use crate::world::*;
    use alloc::rc::Rc;
    use alloc::{boxed::Box, string::String, vec::Vec};
    use core::any::Any;

    /// Takes each method as `fn OLD as NEW(..) -> TYPE = DEFAULT;`, under its job.
    macro_rules! members {
        ($($job:ident $note:literal {$(
            fn $old:ident as $new:ident($me:ident: $this:ty $(, $name:ident: $type:ty)*)
                $(-> $result:ty)? $(= $default:expr)?;
        )+})+) => {
            /// The processes of any protocol. A `Box<dyn Members>` implements every trait in
            /// [`jobs`], and [`Processes`] is the implementation.
            pub trait Members {$($(
                members!(@method $note fn $old($me: $this $(, $name: $type)*)
                    $(-> $result)? $(= $default)?);
            )+)+}

            impl<P: Protocol> Members for Processes<P> {$($(
                fn $old(self: $this $(, $name: $type)*) $(-> $result)? {
                    jobs::$job::$new(self $(, $name)*)
                }
            )+)+}

            $(impl jobs::$job for Box<dyn Members> {$(
                #[inline]
                fn $new(self: $this $(, $name: $type)*) $(-> $result)? {
                    (**self).$old($($name),*)
                }
            )+})+
        };
        (@method $note:literal fn $old:ident $parameters:tt $(-> $result:ty)?) => {
            #[doc(hidden)]
            #[deprecated(note = $note)]
            fn $old $parameters $(-> $result)?;
        };
        (@method $note:literal fn $old:ident $parameters:tt $(-> $result:ty)? = $default:expr) => {
            #[doc(hidden)]
            #[deprecated(note = $note)]
            #[allow(unused_variables, clippy::unused_unit)]
            fn $old $parameters $(-> $result)? {
                $default
            }
        };
    }

    members! {
        Stepping "use the trait `world::jobs::Stepping`" {
            fn prepare as preload_log(
                self: &mut Self, kernel: &mut Kernel, node: NodeId, terms: &[u64]
            );
            fn boot as boot(
                self: &mut Self, kernel: &mut Kernel, node: NodeId
            ) -> Result<(), BootError>;
            fn handle as handle(self: &mut Self, kernel: &mut Kernel, node: NodeId, input: &Input);
            fn tell as trace_marks(self: &mut Self, kernel: &mut Kernel, node: NodeId);
            fn release as release_effects(self: &mut Self, kernel: &mut Kernel, node: NodeId);
            fn end as stop(
                self: &mut Self, kernel: &mut Kernel, node: NodeId, kept: u64, is_torn: bool
            );
            fn wipe as wipe(self: &mut Self, node: NodeId);
            fn share as duplicate_message(self: &mut Self, payload: u32);
            fn free as drop_message(self: &mut Self, payload: u32);
            fn refuse_connection as refuse_connection(
                self: &mut Self, kernel: &mut Kernel, from: NodeId, to: NodeId, payload: u32
            ) = ();
            fn patience as election_timer_slot(self: &Self, node: NodeId) -> Option<u8>;
        }
        Checkpoints "use the trait `world::jobs::Checkpoints`" {
            fn copy as copy(self: &Self) -> Option<Box<dyn Members>>;
            fn as_any as as_any(self: &Self) -> &dyn Any;
            fn lean_on as share_with(self: &mut Self, earlier: &dyn Members);
            fn weight as heap_size(self: &Self, later: &dyn Members) -> usize;
        }
        Configuration "use the trait `world::jobs::Configuration`" {
            fn declaration as declaration(self: &Self) -> &'static Declaration;
            fn configure as configure(self: &mut Self, node: NodeId, setup: &Setup) = ();
            fn set_parameter as set_parameter(
                self: &mut Self, node: Option<NodeId>, parameter: usize, value: (u64, u64)
            ) = ();
            fn parameters as parameters(self: &Self, node: Option<NodeId>) -> &[(u64, u64)] = &[];
            fn overrules as overrules(
                self: &Self, node: Option<NodeId>, servers: u16, parameter: &str
            ) -> Option<(u64, &'static str)> = None;
        }
        Designs "use the trait `world::jobs::Designs`" {
            fn design as design(self: &Self) -> Option<Rc<Design>> = None;
            fn set_design as set_design(self: &mut Self, design: Rc<Design>) = ();
            fn measure_design as measure_design(
                self: &Self, world: &World, now_us: u64, what: (Subject, Metric), period: Period
            ) -> Option<u64> = None;
            fn diagnose_design as diagnose_design(
                self: &Self, world: &World, now_us: u64, period: Period
            ) -> Option<Diagnosis> = None;
            fn data_errors as data_errors(
                self: &Self, world: &World, now_us: u64, is_over: bool
            ) -> Vec<Rc<DataError>> = Vec::new();
        }
        Operations "use the trait `world::jobs::Operations`" {
            fn request as invoke(
                self: &mut Self, kernel: &mut Kernel, client: NodeId, call: &OperationCall
            ) -> Option<Input>;
            fn understands as understands(self: &Self, call: &OperationCall) -> bool = true;
            fn history as history(self: &Self) -> &Chunked<Operation>;
            fn outstanding as outstanding(self: &Self, client: NodeId) -> u32;
            fn refused as refused(self: &Self) -> u64 = 0;
            fn spelled as call_of(self: &Self, index: u32) -> Option<OperationCall>;
            fn is_abridged as is_abridged(self: &Self, index: usize) -> bool = false;
            fn operation_data as operation_data(self: &Self, index: usize) -> Option<OperationData> =
                Some(self.history().get(index)?.data_from_words(self.declaration()));
        }
        Checks "use the trait `world::jobs::Checks`" {
            fn committed as committed(self: &Self) -> u64;
            fn judged as history_status(self: &Self) -> HistoryStatus;
            fn search as search(self: &Self, budget: u64) -> Verdict;
            fn applies as applies(self: &Self, check: u8) -> bool = true;
            fn undecided as undecided(self: &Self, check: u8) -> Option<String> = None;
            fn judgement as judgement(
                self: &Self, world: &World, check: u8, now_us: u64
            ) -> Judgement = Judgement::Unreported;
            fn final_judgement as final_judgement(
                self: &Self, world: &World, check: u8, now_us: u64
            ) -> Result<Judgement, Violation> = Ok(Judgement::Unreported);
            fn conclude as conclude(
                self: &Self, world: &World, check: u8, now_us: u64
            ) -> Result<Judgement, Finding> =
                self.final_judgement(world, check, now_us).map_err(Finding::from);
            fn examine_loss as examine_loss(
                self: &Self, world: &World, check: u8, now_us: u64
            ) -> crate::check::Remains = crate::check::Remains::NotExamined;
        }
        Pictures "use the trait `world::jobs::Pictures`" {
            fn face as status(self: &Self, node: NodeId) -> Option<NodeStatus>;
            fn inspect as inspect(self: &Self, node: NodeId) -> Option<NodeInspection>;
            fn glance as summary(self: &Self, node: NodeId) -> Option<NodeInspection>;
            fn stored_value as stored_value(self: &Self, node: NodeId, key: &str) -> Option<Text> =
                self.inspect(node)?.value_of(key);
            fn cells as cells(self: &Self, node: NodeId, count: usize) -> Option<Cells>;
            fn remains as cells_on_disk(
                self: &Self, kernel: &Kernel, node: NodeId, count: usize
            ) -> Cells;
            fn timer as timer_variant(self: &Self, node: NodeId, slot: u8) -> Option<u64>;
            fn diagram as diagram(
                self: &Self, world: &World, trace: &[TraceEvent], now_us: u64, past: &Past
            ) -> Diagram = Diagram::default();
            fn observe as observe(
                self: &Self, world: &World, trace: &[TraceEvent], node: NodeId,
                events: &[TraceEvent], history: &mut History
            ) = ();
            fn label as label(self: &Self, payload: u32) -> Option<Chip> = None;
            fn meter as meter(self: &Self) -> Option<&Meter> = None;
            fn traces as traces(
                self: &Self, kernel: &Kernel, trace: &[TraceEvent]
            ) -> Vec<RequestTrace> = Vec::new();
        }
        Explanations "use the trait `world::jobs::Explanations`" {
            fn explain as explain(
                self: &Self, violation: &Violation, trace: &[TraceEvent], names: &[String]
            ) -> Cause;
            fn set_cause as set_cause(self: &mut Self, check: u8, cause: Cause) = ();
            fn why_not as why_not(
                self: &Self, kernel: &Kernel, trace: &[TraceEvent], question: Question
            ) -> Vec<Reason>;
            fn waits as waits(self: &Self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<WhyNot>;
            fn narration as narration(self: &Self) -> &'static str = "";
            fn situation as situation(
                self: &Self, world: &World, now_us: u64
            ) -> Option<Situation> = None;
            fn can_commit as can_commit(
                self: &Self, leader: NodeId, servers: u16, reached: &[NodeId]
            ) -> bool;
            fn suffices as suffices(self: &Self, servers: u16, up: &[NodeId]) -> bool;
            fn relies_on as relies_on(self: &Self, node: NodeId) -> Vec<NodeId> = Vec::new();
            fn ignores_order as ignores_command(
                self: &Self, node: NodeId, command: u8, arguments: &[u64]
            ) -> Option<&'static str> = None;
        }
        Guests "use the trait `world::jobs::Guests`" {
            fn load as load(self: &mut Self, scenario: &Scenario, kernel: &mut Kernel) = ();
            fn text_of as text_of(self: &Self, event: EventId) -> Option<&str> = None;
        }
    }
}

pub(crate) fn as_any(members: &dyn members::Members) -> &dyn core::any::Any {
    members.as_any()
}

/// Calls a renamed trait method by its old name. An older protocol implements that one, and its
/// default calls the new one, so this reaches either.
pub mod forward {
    use crate::check::Checker;
    use crate::process::{Context, Inspection, NodeStatus, Process};
    use crate::world::{Protocol, TimerOf};

    /// [`Process::on_command`]
    pub fn on_command<P: Process>(
        process: &mut P,
        command: u8,
        arguments: &[u64],
        cx: &mut Context<P>,
    ) {
        process.on_order(command, arguments, cx);
    }

    /// [`Process::status`]
    pub fn status<P: Process>(process: &P) -> NodeStatus {
        process.face()
    }

    /// [`Process::summary`]
    pub fn summary<P: Process>(process: &P) -> Inspection<P::Timer> {
        process.glance()
    }

    /// [`Process::share_with`]
    pub fn share_process<P: Process>(process: &mut P, earlier: &P) {
        process.share(earlier);
    }

    /// [`Process::heap_size`]
    pub fn process_heap_size<P: Process>(process: &P, later: Option<&P>) -> usize {
        process.weight(later)
    }

    /// [`Checker::share_with`]
    pub fn share_checker<P: Protocol>(checker: &mut P::Check, earlier: &P::Check) {
        checker.share(earlier);
    }

    /// [`Checker::heap_size`]
    pub fn checker_heap_size<P: Protocol>(checker: &P::Check, later: Option<&P::Check>) -> usize {
        checker.weight(later)
    }

    /// [`Protocol::election_timer`]
    pub fn election_timer<P: Protocol>() -> Option<TimerOf<P>> {
        P::patience()
    }
}

/// The old names of a trait's methods, to be expanded inside the trait.
macro_rules! former_methods {
    (Process) => {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `on_command`")]
        fn on_order(&mut self, command: u8, arguments: &[u64], cx: &mut Context<Self>) {
            self.on_command(command, arguments, cx);
        }
        #[doc(hidden)]
        #[deprecated(note = "renamed to `status`")]
        fn face(&self) -> NodeStatus {
            self.status()
        }
        #[doc(hidden)]
        #[deprecated(note = "renamed to `summary`")]
        fn glance(&self) -> Inspection<Self::Timer> {
            self.summary()
        }
        $crate::released::former_methods!(Checker);
    };
    (Checker) => {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `share_with`")]
        fn share(&mut self, earlier: &Self) {
            self.share_with(earlier);
        }
        #[doc(hidden)]
        #[deprecated(note = "renamed to `heap_size`")]
        fn weight(&self, later: Option<&Self>) -> usize {
            self.heap_size(later)
        }
    };
    (Protocol) => {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `election_timer`")]
        fn patience() -> Option<<Self::Process as Process>::Timer> {
            Self::election_timer()
        }
    };
}
pub(crate) use former_methods;
