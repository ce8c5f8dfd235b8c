//! Checks against the definitions on small random histories, and against the paper's examples.

mod brute;
mod examples;
mod random;
