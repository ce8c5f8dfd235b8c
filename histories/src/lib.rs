//! Histories recorded elsewhere: how other projects write them, and the verdict on each. The
//! formats are read in `formats`; what their operations mean is said in `models`; what holds is
//! decided by the core. The command `check` is a shell over [`check_files`], the page's checker over
//! [`Inquiry`].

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
