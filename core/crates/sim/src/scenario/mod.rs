//! The scenario language: text to data and back, and what is wrong with a text.

mod action;
pub mod ast;
mod chaos;
mod check;
mod comparison;
mod complete;
mod cursor;
mod diagnose;
mod draft;
mod edit;
mod former_names;
mod hints;
mod lex;
mod live;
mod model;
mod network;
mod parse;
mod print;
mod program;
mod protocol_names;
mod quantity;
#[cfg(test)]
mod random;
mod read;
pub mod reference;
mod retime;
mod run_note;
#[cfg(test)]
mod sample;
mod services;
mod setting;
mod switch;
#[cfg(test)]
mod tests;
mod units;
mod words;

#[doc(hidden)]
pub use crate::released::scenario::*;
pub use ast::*;
#[doc(hidden)]
pub use chaos::CHAOS_ACTIONS_MAX;
pub use chaos::{NEVER_DRAWN, expand};
#[doc(hidden)]
pub use comparison::{Comparison, MessageCount, Total, is_same_time, is_value};
pub use complete::{Completion, Completions, completions};
#[doc(hidden)]
pub use diagnose::shorten;
pub use diagnose::{Diagnostic, suggest};
pub use draft::Draft;
pub use edit::{
    comment_out, freeze_chaos, insert_action, parse_action, remove_bug, set_chaos, set_seed,
};
pub use lex::LINE_BYTES_MAX;
pub use parse::{LINES_MAX, SPOKEN_MAX, TEXT_BYTES_MAX, parse};
pub use print::{Shift, Span};
pub use program::set_program;
pub use protocol_names::{Mode, other_names, protocol_of_alias, suggest_protocol};
pub use quantity::span_us;
pub use read::{ClientLine, split_parameter};
pub use retime::{remove_line, set_time};
pub use run_note::{RUN_WORDS, RunNote, Runs, is_caption};
pub use services::counting_parameter;
pub use switch::{Aside, Switched, switch};
pub use words::{
    CHAOS, LINEARIZABLE, TRAITOR, check_called, check_index, check_words, event, name,
};
