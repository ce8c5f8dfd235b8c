//! The benchmarks: how fast histories are judged and worlds are played, beside others that do
//! the same, and what memory that takes. The only place in the repository where time counts.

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

/// Measure workloads; one line for each result.
#[derive(Parser)]
struct Arguments {
    /// Which ones; without a name, all.
    names: Vec<String>,
    /// One JSON object a line instead of columns.
    #[arg(long)]
    json: bool,
    /// Small and once: whether it works, not how fast.
    #[arg(long)]
    quick: bool,
    /// A folder for the histories that are checked, so that others can be measured by them.
    #[arg(long)]
    keep: Option<PathBuf>,
    /// Histories of your own, for the workload `files`.
    #[arg(long, num_args = 1..)]
    files: Vec<PathBuf>,
}

/// What is measured on, as far as the system says.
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
    // Beside the lines, so that each of those is a result.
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
