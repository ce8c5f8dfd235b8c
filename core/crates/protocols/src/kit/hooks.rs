//! Implements the methods of a protocol that only call a function elsewhere.

/// Implements methods of [`Protocol`](crate::kit::Protocol), each by a function or a closure with
/// that method's arguments. `narration` takes the text itself, and the function for `situation`
/// returns a plain [`Situation`](crate::kit::Situation).
///
/// ```
/// use happens_before::kit::*;
/// # use happens_before::protocols::echo::Echo;
/// # use happens_before::world::{ConfigOf, MachineOf, ProcessOf};
/// # struct Mine;
/// # fn settings(setup: &Setup) -> ConfigOf<Echo> { Echo::config(setup) }
///
/// impl Protocol for Mine {
/// #   type Process = ProcessOf<Echo>;
/// #   type Machine = MachineOf<Echo>;
/// #   type Check = ();
/// #   const DECLARATION: &'static Declaration = Echo::DECLARATION;
///     // ...
///     hooks! {
///         config = settings,
///         request = |_, _| None,
///         narration = "",
///     }
/// }
/// ```
#[macro_export]
macro_rules! hooks {
    ($($method:ident = $function:expr),* $(,)?) => {
        $($crate::hook!($method, $function);)*
    };
}

/// One method of [`hooks!`].
#[doc(hidden)]
#[macro_export]
macro_rules! hook {
    (@ $method:ident($($name:ident: $type:ty),*) -> $result:ty, $function:expr) => {
        #[inline]
        fn $method($($name: $type),*) -> $result {
            // The type lets a closure do without annotations.
            let function: fn($($type),*) -> $result = $function;
            function($($name),*)
        }
    };
    // A method whose first argument is the view.
    (@view $method:ident($($name:ident: $type:ty),*) -> $result:ty, $function:expr) => {
        $crate::hook!(
            @ $method(view: &$crate::kit::WorldView<'_, Self> $(, $name: $type)*) -> $result,
            $function
        );
    };
    (config, $f:expr) => {
        $crate::hook!(
            @ config(setup: &$crate::kit::Setup) -> <Self::Process as $crate::kit::Process>::Config,
            $f
        );
    };
    (request, $f:expr) => {
        $crate::hook!(
            @ request(call: &$crate::kit::OperationCall, fresh: u64)
                -> Option<<Self::Machine as $crate::kit::Machine>::Command>,
            $f
        );
    };
    (judgement, $f:expr) => {
        $crate::hook!(@view judgement(check: u8) -> $crate::kit::Judgement, $f);
    };
    (conclude, $f:expr) => {
        $crate::hook!(
            @view conclude(check: u8) -> Result<$crate::kit::Judgement, $crate::kit::Finding>, $f
        );
    };
    (examine_loss, $f:expr) => {
        $crate::hook!(@view examine_loss(check: u8) -> $crate::kit::Remains, $f);
    };
    (explain, $f:expr) => {
        $crate::hook!(
            @ explain(
                violation: &$crate::kit::Violation,
                trace: &[$crate::kit::TraceEvent],
                names: &[$crate::kit::String]
            ) -> $crate::kit::Cause,
            $f
        );
    };
    (why_not, $f:expr) => {
        $crate::hook!(
            @view why_not(question: $crate::kit::Question) -> $crate::kit::Vec<$crate::kit::Reason>, $f
        );
    };
    (waits, $f:expr) => {
        $crate::hook!(@view waits() -> $crate::kit::Vec<$crate::kit::WhyNot>, $f);
    };
    (narration, $text:expr) => {
        $crate::hook!(@ narration() -> &'static str, || $text);
    };
    (situation, $f:expr) => {
        $crate::hook!(@view situation() -> Option<$crate::kit::Situation>, |view| {
            let function: fn(&$crate::kit::WorldView<'_, Self>) -> $crate::kit::Situation = $f;
            Some(function(view))
        });
    };
    (diagram, $f:expr) => {
        $crate::hook!(@view diagram(past: &$crate::kit::Past) -> $crate::kit::Diagram, $f);
    };
    (observe, $f:expr) => {
        $crate::hook!(
            @view observe(
                node: $crate::kit::NodeId,
                events: &[$crate::kit::TraceEvent],
                history: &mut $crate::kit::History
            ) -> (),
            $f
        );
    };
    (label, $f:expr) => {
        $crate::hook!(
            @ label(message: &<Self::Process as $crate::kit::Process>::Message)
                -> Option<$crate::kit::Chip>,
            $f
        );
    };
    (traces, $f:expr) => {
        $crate::hook!(@view traces() -> $crate::kit::Vec<$crate::kit::RequestTrace>, $f);
    };
    (adjust_random_run, $f:expr) => {
        $crate::hook!(
            @ adjust_random_run(
                draft: &mut $crate::kit::Draft, latency_us: u64, rng: &mut $crate::kit::Rng
            ) -> (),
            $f
        );
    };
    (adjust_live_run, $f:expr) => {
        $crate::hook!(
            @ adjust_live_run(draft: &mut $crate::kit::Draft, latency_us: u64, core_us: u64) -> (), $f
        );
    };
}
