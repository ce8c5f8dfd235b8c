//! A design is a scenario like any other: its faults, expectations and tools work, in its author's
//! names. The protocol's own tests cover how the parts behave.

mod expectations;
mod faults;
mod tools;
mod truth;

use crate::play::play;
use happens_before::run::Run;

const SHOP: &str = "\
protocol system
part shoppers users
part app service
part cache cache
part db database
part eu region
request shoppers view 70% -> app
request shoppers edit -> app
on app view: get cache, else get db replica, fill cache
on app edit: put db, delete cache
set shoppers rate 40
set app instances 2
set app region eu
set cache region eu
set db replicas 1
set db failover on
end 4s
";

/// The shop with more lines, which are separated by semicolons.
fn shop_with(lines: &str) -> String {
    format!("{SHOP}{}\n", lines.replace("; ", "\n"))
}

fn started(text: &str) -> Run {
    Run::new(text).unwrap_or_else(|errors| panic!("{}", errors[0].render(text, "design")))
}
