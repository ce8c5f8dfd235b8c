//! The values of flags that several subcommands have.

use happens_before::language::span_us;
use happens_before_test::parallel;

/// A time as scenarios write it.
pub fn time_of(word: &str) -> Result<u64, String> {
    span_us(word).ok_or_else(|| "expected a time such as 1500ms or 2s".to_string())
}

/// All cores, or as many as asked for.
pub fn threads(wanted: Option<usize>) -> usize {
    let cores = parallel::cores();
    if wanted == Some(0) {
        eprintln!("warning: --threads 0 is treated as 1, because the work needs a thread");
    }
    wanted.unwrap_or(cores).clamp(1, 4 * cores)
}
