//! Reads and checks histories recorded by other tools. The `formats` module parses them, `models`
//! interprets their operations, and the consistency crate checks them. The `check` command wraps
//! [`check_files`], and the web checker wraps [`Inquiry`].
//!
//! This crate is internal to Happens-Before, and any release may change it. Programs use
//! `happens-before`, `happens-before-test` or `happens-before-tokio`.

mod case;
pub mod causal;
mod caveats;
mod datadriven;
mod files;
mod formats;
mod inquiry;
mod limits;
mod models;
mod picture;
mod question;
pub mod quorum;
mod report;
mod text;
mod value;

pub use files::Files;
pub use formats::{Format, Unreadable};
pub use inquiry::{Inquiry, Progress};
pub use models::{Consistency, Example, Model, Workload};
pub use picture::{Columns, Look, Picture};
pub use report::{
    Options, Report, Rules, check, check_files, check_files_with, check_with_example,
};
pub use text::{decode, one_line};

#[cfg(test)]
mod drawn;
#[cfg(test)]
mod fuzz;
#[cfg(test)]
mod small;
#[cfg(test)]
#[path = "../../tests/rust/test_seeds.rs"]
mod test_seeds;
#[cfg(test)]
mod tests;
