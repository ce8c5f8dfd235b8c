//! `happens-before-work WORKLOAD SIZE`: runs one of the wasm module's workloads natively, twice,
//! and prints the second run's CPU time in ms, its digest and its count. `scripts/bench/wasm.mjs`
//! alternates between this program and the module.

use happens_before_workloads::{Done, done};

fn main() {
    let numbers: Vec<u32> = std::env::args().skip(1).filter_map(|word| word.parse().ok()).collect();
    let [workload, size] = numbers[..] else { panic!("happens-before-work WORKLOAD SIZE") };
    done(workload, size);
    let begin = cpu_time::ThreadTime::now();
    let Done { count, digest } = done(workload, size);
    println!("{} {digest:016x} {count}", begin.elapsed().as_secs_f64() * 1e3);
}
