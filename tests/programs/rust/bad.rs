//! Programs that the sandbox has to stop.

use std::hint::black_box;
use std::io::Write;
use std::time::{Duration, Instant};
use std::{fs, io, process, thread};

pub fn run(name: &str) {
    match name {
        "loop" => forever(|count| count),
        "clock-loop" => forever(|_| Instant::now()),
        "yield-loop" => forever(|_| thread::yield_now()),
        "zero-sleep-loop" => forever(|_| crate::wasi::sleep_for_no_time()),
        "short-sleep-loop" => forever(|_| thread::sleep(Duration::from_nanos(1))),
        "read-loop" => {
            fs::write("file", vec![1; 100_000]).unwrap();
            forever(|_| (fs::read("file"), thread::yield_now()));
        }
        "write-loop" => forever(|_| fs::write("file", "text")),
        "memory" => forever(|_| Vec::<u8>::with_capacity(150 << 20).leak()),
        "stack" => _ = recurse(0),
        "disk" => fs::File::create("file").unwrap().set_len(1 << 40).unwrap(),
        "files" => forever(|count| fs::create_dir(count.to_string())),
        "output" => forever(|_| println!()),
        "long-line" => forever(|_| print!("{}", "x".repeat(100_000))),
        "log" => forever(|_| eprintln!("again")),
        "utf-8" => {
            io::stdout().write_all(b"caf\xe9\n").unwrap();
            thread::sleep(Duration::MAX);
        }
        "panic" => panic!("no leader is known"),
        "thread" => _ = thread::spawn(|| ()),
        "trap" => process::abort(),
        "exit" => process::exit(3),
        "return" => {}
        _ => panic!("unknown name {name}"),
    }
}

fn forever<T>(mut body: impl FnMut(u64) -> T) {
    (0..).for_each(|count| _ = black_box(body(count)));
}

fn recurse(depth: u64) -> u64 {
    if black_box(true) { black_box(recurse(depth + 1)) } else { depth }
}
