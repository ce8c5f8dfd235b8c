//! A node's processes on Unix, and three ways of making sure that none outlives the command.
//!
//! Each node leads a process group, which is killed when the node is dropped. SIGINT and SIGTERM
//! kill all groups before they end the command. If the command dies in any other way, a watchdog
//! process sees its input close and kills them.
//!
//! A process that has left its group is found only on Linux, where the command adopts orphans, and
//! only if the command ends by itself or by one of those two signals.

use crate::shared::status::Status;
use rustix::process::{Pid, Signal, WaitOptions, kill_process, kill_process_group, waitpid};
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::iterator::Signals;
use std::collections::BTreeSet;
use std::io::{self, PipeReader, Write};
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::sync::{Mutex, MutexGuard, Once, PoisonError};

/// Exists from the start of a test's first node until [`end_all`].
static SUPERVISOR: Mutex<Option<Supervisor>> = Mutex::new(None);

struct Supervisor {
    watchdog: Child,
    /// Children that are not ours to kill, such as a `tee` that the shell started before `exec`.
    inherited: Vec<Pid>,
}

fn supervisor() -> MutexGuard<'static, Option<Supervisor>> {
    SUPERVISOR.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Supervisor {
    fn start() -> io::Result<Supervisor> {
        static HANDLER: Once = Once::new();
        let mut outcome = Ok(());
        HANDLER.call_once(|| outcome = handle_signals());
        outcome?;
        // This makes orphaned descendants our children, even those that left their group.
        #[cfg(target_os = "linux")]
        let _ = rustix::process::set_child_subreaper(Some(rustix::process::getpid()));
        let inherited = children();
        let mut command = Command::new(std::env::current_exe()?);
        command.args(["maelstrom", "watchdog"]).process_group(0);
        let watchdog = command.stdin(Stdio::piped()).stdout(Stdio::null()).spawn()?;
        Ok(Supervisor { watchdog, inherited })
    }

    /// Tells the watchdog about a new group, or with a negative number that the group is gone.
    fn tell(&mut self, group: i32) {
        if let Some(input) = &mut self.watchdog.stdin {
            let _ = input.write_all(format!("{group}\n").as_bytes());
        }
    }

    fn end(mut self) {
        // Waiting closes its input.
        let _ = self.watchdog.wait();
        // Killing one generation of orphans hands us the next.
        loop {
            let mut orphans = children();
            orphans.retain(|it| {
                !self.inherited.contains(it) && kill_process(*it, Signal::KILL).is_ok()
            });
            if orphans.is_empty() {
                return;
            }
            for orphan in orphans {
                let _ = waitpid(Some(orphan), WaitOptions::empty());
            }
        }
    }
}

fn handle_signals() -> io::Result<()> {
    let mut signals = Signals::new([SIGINT, SIGTERM])?;
    let handle = move || {
        let Some(signal) = signals.forever().next() else { return };
        // The lock is never released, so the driver can neither start nor blame a node.
        let mut guard = supervisor();
        if let Some(supervisor) = guard.take() {
            supervisor.end();
        }
        let _ = signal_hook::low_level::emulate_default_handler(signal);
    };
    std::thread::Builder::new().spawn(handle).map(drop)
}

/// The children of this process. Only Linux lists them.
fn children() -> Vec<Pid> {
    let threads = std::fs::read_dir("/proc/self/task").into_iter().flatten().flatten();
    let lists = threads.filter_map(|it| std::fs::read_to_string(it.path().join("children")).ok());
    let numbers = lists.collect::<Vec<_>>().join(" ");
    numbers.split_whitespace().filter_map(|it| Pid::from_raw(it.parse().ok()?)).collect()
}

/// Ends whatever is left of a test's processes, after its groups have been dropped.
pub fn end_all() {
    let mut guard = supervisor();
    if let Some(supervisor) = guard.take() {
        supervisor.end();
    }
}

/// The watchdog process: it kills the groups that are still there when its input closes.
pub fn watchdog() -> Status {
    let mut groups = BTreeSet::new();
    for line in io::stdin().lines().map_while(Result::ok) {
        match line.parse::<i32>() {
            Ok(group @ 2..) => groups.insert(group),
            Ok(gone) => groups.remove(&gone.saturating_neg()),
            Err(_) => false,
        };
    }
    for group in groups.into_iter().filter_map(Pid::from_raw) {
        let _ = kill_process_group(group, Signal::KILL);
    }
    Status::Done
}

/// A process and everything that it starts. Dropping it kills them, even if they are paused.
pub struct Group(Pid);

impl Group {
    pub fn spawn(command: &mut Command) -> io::Result<(Child, Group)> {
        let mut guard = supervisor();
        let supervisor = match &mut *guard {
            Some(supervisor) => supervisor,
            None => guard.insert(Supervisor::start()?),
        };
        let child = command.process_group(0).spawn()?;
        let leader = Pid::from_child(&child);
        supervisor.tell(leader.as_raw_pid());
        Ok((child, Group(leader)))
    }

    pub fn set_paused(&self, is_paused: bool) {
        let _ = kill_process_group(self.0, if is_paused { Signal::STOP } else { Signal::CONT });
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        if let Some(supervisor) = &mut *supervisor() {
            let _ = kill_process_group(self.0, Signal::KILL);
            supervisor.tell(-self.0.as_raw_pid());
        }
    }
}

/// How many bytes are waiting in a pipe.
pub fn unread(pipe: &PipeReader) -> u64 {
    rustix::io::ioctl_fionread(pipe).unwrap_or(0)
}
