//! The subcommands for those who teach with the course.

pub mod grade;
