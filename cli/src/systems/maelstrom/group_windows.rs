//! A node's processes on Windows. They are in a job, which the system kills when its handle is
//! closed, however the command ends.
//!
//! A process that a node starts in the instant before it joins its job escapes.

use std::io::{self, PipeReader};
use std::os::windows::io::AsRawHandle;
use std::process::{Child, Command};
use win32job::{ExtendedLimitInfo, Job};

/// A process and everything that it starts. Dropping it kills them.
pub struct Group {
    _job: Job,
}

impl Group {
    pub fn spawn(command: &mut Command) -> io::Result<(Child, Group)> {
        let mut limits = ExtendedLimitInfo::new();
        let job = Job::create_with_limit_info(limits.limit_kill_on_job_close());
        let job = job.map_err(io::Error::other)?;
        let mut child = command.spawn()?;
        if let Err(error) = job.assign_process(child.as_raw_handle() as isize) {
            let _ = child.kill();
            return Err(io::Error::other(error));
        }
        Ok((child, Group { _job: job }))
    }

    /// Never called, because `--nemesis pause` is refused on Windows.
    pub fn set_paused(&self, _is_paused: bool) {}
}

/// Nothing is left once the groups have been dropped.
pub fn end_all() {}

/// Windows does not say how much is waiting in a pipe, so input counts as read once it is written.
pub fn unread(_pipe: &PipeReader) -> u64 {
    0
}
