//! Checks the search against brute force, and against small examples with known verdicts.

mod agreement;
mod brute;
mod examples;
mod just_in_time;
mod objects;
mod sentences;
mod unique;
