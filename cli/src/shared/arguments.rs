//! The values of flags that several subcommands have.

use super::file::is_standard;
use clap::builder::{PathBufValueParser, TypedValueParser};
use happens_before::language::span_us;
use happens_before_test::parallel;
use std::num::NonZeroUsize;
use std::path::PathBuf;

/// A time as scenarios write it.
pub fn time_of(word: &str) -> Result<u64, String> {
    span_us(word).ok_or_else(|| "expected a time such as 1500ms or 2s".to_string())
}

/// A file or folder to write, for a flag that cannot use standard output.
pub fn path_to_write() -> impl TypedValueParser<Value = PathBuf> {
    PathBufValueParser::new().try_map(|path| match is_standard(&path) {
        true => Err("expected a path, because this flag cannot use standard output"),
        false => Ok(path),
    })
}

/// The value of `--threads`.
pub fn thread_count(word: &str) -> Result<usize, &'static str> {
    word.parse().map(NonZeroUsize::get).map_err(|_| "expected a number of threads, from 1")
}

/// All cores, or as many as asked for.
pub fn threads(wanted: Option<usize>) -> usize {
    let cores = parallel::cores();
    wanted.unwrap_or(cores).min(4 * cores)
}
