//! The WASI calls that the standard library does not offer. Addresses are plain numbers here, so
//! that a test can pass bad ones.

use std::time::Duration;

#[link(wasm_import_module = "wasi_snapshot_preview1")]
unsafe extern "C" {
    pub fn fd_fdstat_set_flags(fd: u32, flags: u32) -> u32;
    pub fn fd_pread(fd: i32, buffers: usize, count: u32, position: u64, result: usize) -> u32;
    pub fn fd_pwrite(fd: i32, buffers: usize, count: u32, position: u64, result: usize) -> u32;
    pub fn fd_write(fd: u32, buffers: usize, count: u32, result: usize) -> u32;
    pub fn poll_oneoff(subscriptions: usize, events: usize, count: u32, result: usize) -> u32;
    pub fn random_get(buffer: usize, length: u32) -> u32;
    pub fn sock_accept(fd: u32, flags: u32, result: usize) -> u32;
}

pub fn address<T>(value: &mut T) -> usize {
    std::ptr::from_mut(value) as usize
}

/// A subscription to the monotonic clock, with the user data 0.
fn timeout(duration: Duration) -> [u64; 6] {
    [0, 0, 1, duration.as_nanos() as u64, 0, 0]
}

/// The user data of the first event.
fn poll<const N: usize>(mut subscriptions: [[u64; 6]; N]) -> u64 {
    let (mut events, mut count) = ([[0_u64; 4]; N], 0_u32);
    let (from, to) = (address(&mut subscriptions), address(&mut events));
    assert_eq!(unsafe { poll_oneoff(from, to, N as u32, address(&mut count)) }, 0);
    events[0][0]
}

pub fn has_input_within(duration: Duration) -> bool {
    const STDIN_IS_READABLE: [u64; 6] = [1, 1, 0, 0, 0, 0];
    poll([STDIN_IS_READABLE, timeout(duration)]) == 1
}

/// `thread::sleep` would not call the host for this.
pub fn sleep_for_no_time() {
    poll([timeout(Duration::ZERO)]);
}

/// Makes the module import every function that wasi-libc knows, with the type that it has there.
pub fn import_everything() {
    macro_rules! keep {
        ($($name:ident)*) => {$({
            unsafe extern "C" {
                #[link_name = concat!("__wasi_", stringify!($name))]
                fn function();
            }
            std::hint::black_box(function as *const ());
        })*};
    }
    keep! {
        args_get args_sizes_get environ_get environ_sizes_get clock_res_get clock_time_get fd_advise
        fd_allocate fd_close fd_datasync fd_fdstat_get fd_fdstat_set_flags fd_fdstat_set_rights
        fd_filestat_get fd_filestat_set_size fd_filestat_set_times fd_pread fd_prestat_dir_name
        fd_prestat_get fd_pwrite fd_read fd_readdir fd_renumber fd_seek fd_sync fd_tell fd_write
        path_create_directory path_filestat_get path_filestat_set_times path_link path_open
        path_readlink path_remove_directory path_rename path_symlink path_unlink_file poll_oneoff
        proc_exit random_get sched_yield sock_accept sock_recv sock_send sock_shutdown
    }
}
