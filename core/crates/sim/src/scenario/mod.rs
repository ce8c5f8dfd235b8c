//! The scenario language in the form in which it was first released. Programs that use it keep
//! working, but its syntax tree cannot grow. New code should use [`language`](crate::language),
//! which has the same functions and a variant for every kind of line.
//!
//! Everything here converts its arguments, calls `language` and converts the result. `From`
//! converts a whole scenario in either direction, and loses nothing:
//!
//! ```
//! use happens_before_sim::declare::Declaration;
//! use happens_before_sim::{language, scenario};
//!
//! const ECHO: Declaration = Declaration::minimal("echo", &[]);
//!
//! let released = scenario::parse("protocol echo\nat 1s crash n1\n", &[&ECHO]).unwrap();
//! let typed = language::Scenario::from(&released);
//! assert_eq!(scenario::Scenario::from(&typed), released);
//! ```

pub mod ast;
mod comparison;
pub(crate) mod convert;
pub(crate) mod former_checks;
pub(crate) mod functions;
mod methods;
#[cfg(test)]
pub(crate) mod random;
pub(crate) mod script;
mod vocabulary;

pub use crate::declare::Mode;
#[doc(hidden)]
pub use crate::language::{
    Button, ButtonEffect, CHAOS_ACTIONS_MAX, LABEL_CHARS_MAX, PictureNote, ScenarioChange, Total,
    is_same_time, shorten, token_ranges,
};
pub use crate::language::{
    CAPTIONS_MAX, CHAOS, ClientLine, Completion, Completions, Diagnostic, DisabledLine, Draft,
    LINE_BYTES_MAX, LINEARIZABLE, ModuleLine, NEVER_DRAWN, RUN_WORDS, RunNote, Runs,
    SCENARIO_LINES_MAX, Shift, Span, Switched, TEXT_BYTES_MAX, TRAITOR, check_called, check_index,
    check_words, comment_out, counting_parameter, event, name, reference, remove_line, set_program,
    span_us, suggest,
};
#[doc(hidden)]
pub use crate::released::scenario::*;
pub use ast::*;
#[doc(hidden)]
pub use comparison::{Comparison, MessageCount, is_value};
pub use convert::split_parameter;
pub use functions::{
    completions, expand, freeze_chaos, insert_action, is_caption, parse, parse_action, remove_bug,
    set_chaos, set_figure, set_seed, set_time, suggest_protocol, switch,
};
pub use vocabulary::{other_names, protocol_of_alias};
