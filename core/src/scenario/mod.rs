//! The scenario language: text to data and back, and what is wrong with a text.

mod action;
pub mod ast;
mod chaos;
mod check;
mod complete;
mod cursor;
mod diagnose;
mod edit;
mod lex;
mod model;
mod network;
mod parse;
mod print;
#[cfg(test)]
mod random;
mod read;
pub mod reference;
mod retime;
#[cfg(test)]
mod sample;
mod switch;
#[cfg(test)]
mod tests;
mod words;

pub use ast::*;
pub use chaos::{NEVER_DRAWN, expand};
pub use complete::{Completion, Completions, completions};
pub use cursor::span_us;
pub use diagnose::{Diagnostic, suggest};
pub use edit::{
    comment_out, freeze_chaos, insert_action, parse_action, remove_bug, set_chaos, set_seed,
};
pub use parse::{LINES_MOST, SPOKEN_MOST, parse};
pub use print::{Shift, Span};
pub use read::ClientLine;
pub use retime::{remove_line, set_time};
pub use switch::{Aside, Switched, switch};
pub use words::{CHAOS, LINEARIZABLE, check_called, check_index, check_words, event, name};
