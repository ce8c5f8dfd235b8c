//! Tests that cross rooms: properties of whole runs, through the public interface only.

mod allocations;
mod bugs;
mod causality;
mod exports;
mod faults;
mod language;
mod laws;
mod limits;
mod live;
mod logs;
mod models;
mod promises;
mod recorded;
mod reference;
mod services;
mod shrink;
mod sources;
mod sweep;
mod test_seeds;
mod time;
mod world;
