//! Peers that are separate programs. Each is built when it is first measured, run alternately with
//! ours, and measured by its CPU time.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use wait4::Wait4;

/// A program that was built.
pub struct Peer {
    program: PathBuf,
}

/// The time and standard output of one run of a peer.
pub struct Run {
    /// CPU time, summed over all threads.
    pub millis: f64,
    pub said: String,
}

fn cargo() -> Command {
    Command::new(std::env::var_os("CARGO").unwrap_or("cargo".into()))
}

fn target() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../target/peers")
}

fn build(program: PathBuf, command: &mut Command) -> Option<Peer> {
    if !program.exists() {
        eprintln!("building {}, once ...", program.display());
    }
    if !command.stdout(Stdio::null()).status().is_ok_and(|status| status.success()) {
        eprintln!("warning: {} is left out, for it could not be built", program.display());
        return None;
    }
    Some(Peer { program })
}

/// A simulator of `bench/peers`; none if it can't be built.
pub fn simulator(name: &str) -> Option<Peer> {
    // Each needs different compiler flags, so each has its own target folder.
    let folder = target().join(name);
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR")).join("peers/Cargo.toml");
    let flags = if name == "madsim" { "--cfg madsim" } else { "" };
    let mut command = cargo();
    command.args(["build", "--quiet", "--locked", "--release", "--features", name, "--bin", name]);
    command.arg("--manifest-path").arg(manifest).arg("--target-dir").arg(&folder);
    build(folder.join("release").join(name), command.env("RUSTFLAGS", flags))
}

/// Builds an example of stateright 0.31.0 from its unmodified published package.
pub fn stateright(example: &str) -> Option<Peer> {
    let folder = target().join("stateright");
    let mut command = cargo();
    command.args(["install", "--quiet", "--locked", "--version", "0.31.0", "stateright"]);
    command.args(["--example", example, "--no-track", "--root"]).arg(&folder);
    command.arg("--target-dir").arg(folder.join("build"));
    let program = folder.join("bin").join(example);
    // A published version never changes, so an existing build is up to date.
    if program.exists() { Some(Peer { program }) } else { build(program, &mut command) }
}

impl Peer {
    /// Runs the program, pinned to one core on Linux.
    pub fn run(&self, arguments: &[&str]) -> Run {
        let mut command = if cfg!(target_os = "linux") {
            let mut command = Command::new("taskset");
            command.args(["--cpu-list", "0"]).arg(&self.program);
            command
        } else {
            Command::new(&self.program)
        };
        let child = command.args(arguments).stdout(Stdio::piped()).spawn();
        let mut child = child.unwrap_or_else(|error| panic!("{}: {error}", self.program.display()));
        let said = child.stdout.take().map(std::io::read_to_string);
        let end = child.wait4().unwrap_or_else(|error| panic!("{error}"));
        assert!(end.status.success(), "{} failed", self.program.display());
        let time = end.rusage.utime + end.rusage.stime;
        let said = said.and_then(Result::ok).unwrap_or_default();
        Run { millis: time.as_secs_f64() * 1e3, said }
    }
}
