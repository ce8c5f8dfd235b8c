//! The names that earlier releases used, so that programs written against them still compile.
//! Nothing else in this repository uses them, except through the functions in [`forward`].
//!
//! Each module here is re-exported by the module of the same name. Traits, enums and tuple structs
//! keep their old names by `pub use`, which cannot warn: a type alias would lose their variants and
//! constructors.
#![allow(deprecated)]

pub(crate) mod check {
    pub use crate::check::Checker as Check;
}

pub(crate) mod declare {
    use crate::declare::{AdminCommand, CheckInfo, LOST_DISKS, NodeKind, StateKind};
    pub use crate::declare::{CommandArgument as OrderArgument, Symbol as Sign};
    use crate::declare::{UntoleratedFault, untolerated};

    #[deprecated(note = "renamed to `UntoleratedFault`")]
    pub type Beyond = UntoleratedFault;
    #[deprecated(note = "renamed to `CheckInfo`")]
    pub type Check = CheckInfo;
    #[deprecated(note = "renamed to `AdminCommand`")]
    pub type Order = AdminCommand;
    #[deprecated(note = "renamed to `NodeKind`")]
    pub type Role = NodeKind;
    #[deprecated(note = "renamed to `StateKind`")]
    pub type State = StateKind;
    #[deprecated(note = "renamed to `LOST_DISKS`")]
    pub const COMMON_BEYOND: &[UntoleratedFault] = LOST_DISKS;

    #[deprecated(note = "renamed to `untolerated`")]
    pub const fn beyond(fault: &'static str, because: &'static str) -> UntoleratedFault {
        untolerated(fault, because)
    }

    #[deprecated(note = "write the text itself")]
    pub const fn prose(text: &'static str) -> &'static str {
        text
    }
}

pub(crate) mod process {
    pub use crate::process::BootError as Refusal;
    use crate::process::NodeStatus;

    #[deprecated(note = "renamed to `NodeStatus`")]
    pub type Face = NodeStatus;
}

pub(crate) mod scenario {
    use crate::scenario::{LINE_BYTES_MAX, LINES_MAX, SPOKEN_MAX, TEXT_BYTES_MAX};

    #[deprecated(note = "renamed to `LINE_BYTES_MAX`")]
    pub const LINE_BYTES_MOST: usize = LINE_BYTES_MAX;
    #[deprecated(note = "renamed to `LINES_MAX`")]
    pub const LINES_MOST: usize = LINES_MAX;
    #[deprecated(note = "renamed to `SPOKEN_MAX`")]
    pub const SPOKEN_MOST: usize = SPOKEN_MAX;
    #[deprecated(note = "renamed to `TEXT_BYTES_MAX`")]
    pub const TEXT_BYTES_MOST: usize = TEXT_BYTES_MAX;
}

pub(crate) mod world {
    pub use crate::world::TraceEventKind as What;
    use crate::world::{Processes, Reason, TraceEvent, WorldView};

    #[deprecated(note = "renamed to `Reason`")]
    pub type Because = Reason;
    #[deprecated(note = "renamed to `Processes`")]
    pub type Cast<P> = Processes<P>;
    #[deprecated(note = "renamed to `TraceEvent`")]
    pub type Event = TraceEvent;
    #[deprecated(note = "renamed to `WorldView`")]
    pub type Scene<'a, P> = WorldView<'a, P>;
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
