//! Nodes for the tests of the WASI sandbox. They need no crate, so one quick `rustc` builds them.

mod bad;
mod message;
mod nodes;
mod probes;
mod wasi;

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [] | ["echo"] => nodes::echo(),
        ["unique-ids"] => nodes::unique_ids(),
        ["broadcast"] => nodes::broadcast(true),
        ["broadcast", "no-retries"] => nodes::broadcast(false),
        ["lin-kv"] => nodes::lin_kv(true),
        ["lin-kv", "no-fsync"] => nodes::lin_kv(false),
        ["bad", name] => bad::run(name),
        ["probe", name] => probes::run(name),
        _ => panic!("unknown arguments {arguments:?}"),
    }
}
