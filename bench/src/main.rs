//! The benchmarks: the speed and memory use of the history checkers and the simulator, compared
//! with other projects. This is the only place in the repository where timing matters.

mod clients;
mod logs;
mod measure;
mod memory;
mod peers;
mod replication;
mod workloads;

use clap::Parser;
use std::path::PathBuf;
use std::process::ExitCode;
use workloads::How;

/// Run benchmarks, and print one line for each result.
#[derive(Parser)]
struct Arguments {
    /// The workloads to run. By default, all of them.
    names: Vec<String>,
    /// Print one JSON object per line instead of text.
    #[arg(long)]
    json: bool,
    /// Run each workload once at a small size, only to check that it works.
    #[arg(long)]
    quick: bool,
    /// Save the generated histories in this folder, so that other checkers can be timed on them.
    #[arg(long)]
    keep: Option<PathBuf>,
    /// Histories of your own, for the workload `files`.
    #[arg(long, num_args = 1..)]
    files: Vec<PathBuf>,
}

/// Describes this machine: its cores, processor and operating system.
fn machine() -> String {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let told = std::fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = told.lines().find_map(|line| line.strip_prefix("model name")?.split_once(": "));
    let processor = model.map_or(std::env::consts::ARCH, |(_, name)| name);
    format!("{cores} cores of {processor}, {}", std::env::consts::OS)
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let known = |name: &&String| workloads::ALL.iter().any(|(known, _)| known == name);
    if let Some(stranger) = arguments.names.iter().find(|name| !known(name)) {
        let names: Vec<&str> = workloads::ALL.iter().map(|(name, _)| *name).collect();
        eprintln!("error: there is no workload {stranger}; there is {}", names.join(", "));
        return ExitCode::from(3);
    }
    let how = How { quick: arguments.quick, keep: arguments.keep, files: arguments.files };
    // This goes to standard error, so that every line of standard output is a result.
    eprintln!("{}", machine());
    for (name, measure) in workloads::ALL {
        if !arguments.names.is_empty() && !arguments.names.iter().any(|wanted| wanted == name) {
            continue;
        }
        for line in measure(&how) {
            if arguments.json {
                match serde_json::to_string(&line) {
                    Ok(line) => println!("{line}"),
                    Err(error) => eprintln!("error: {error}"),
                }
                continue;
            }
            let ratio: String =
                line.ratio.iter().map(|(peer, ratio)| format!(" · {ratio:.2} of {peer}")).collect();
            let did: String = [&line.did, &line.digest]
                .into_iter()
                .filter(|words| !words.is_empty())
                .map(|words| format!(" · {words}"))
                .collect();
            println!(
                "{} ({}), {}: {:.3} {} ({:.3} to {:.3}){ratio}{did}",
                line.workload,
                line.setting,
                line.subject,
                line.median,
                line.unit,
                line.min,
                line.max
            );
        }
    }
    ExitCode::SUCCESS
}
