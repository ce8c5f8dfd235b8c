//! Keeps a node off the real network, also where it goes around the replaced sockets.

use crate::machine::Thread;
use crate::net::address_of;
use libc::{BPF_ABS, BPF_JEQ, BPF_JMP, BPF_K, BPF_LD, BPF_RET, BPF_W};
use libc::{addrinfo, c_char, c_int, c_ulong, sock_filter, sock_fprog};
use std::ffi::CStr;

/// Makes Linux refuse a real socket to this thread, and to the threads and processes that it starts. That
/// stops raw system calls and the C library's own resolver. Where seccomp is not available, this does nothing.
pub fn forbid_real_sockets() {
    let instruction = |code: u32, k: u32, jt: u8| sock_filter { code: code as u16, jt, jf: 0, k };
    let mut filter = [
        // The call's number is the first word.
        instruction(BPF_LD | BPF_W | BPF_ABS, 0, 0),
        instruction(BPF_JMP | BPF_JEQ | BPF_K, libc::SYS_socket as u32, 2),
        instruction(BPF_JMP | BPF_JEQ | BPF_K, libc::SYS_io_uring_setup as u32, 1),
        instruction(BPF_RET | BPF_K, libc::SECCOMP_RET_ALLOW, 0),
        instruction(BPF_RET | BPF_K, libc::SECCOMP_RET_ERRNO | libc::EACCES as u32, 0),
    ];
    let program = sock_fprog { len: filter.len() as u16, filter: filter.as_mut_ptr() };
    let [yes, none]: [c_ulong; 2] = [1, 0];
    // SAFETY: the kernel copies the program, and both calls only restrict this thread.
    unsafe {
        libc::prctl(libc::PR_SET_NO_NEW_PRIVS, yes, none, none, none);
        libc::prctl(
            libc::PR_SET_SECCOMP,
            c_ulong::from(libc::SECCOMP_MODE_FILTER),
            &raw const program,
        );
    }
}

replace! {
    /// The original only builds the answer, from the digits of a node's address.
    fn getaddrinfo(host: *const c_char, service: *const c_char, hints: *const addrinfo, found: *mut *mut addrinfo) -> c_int {
        let thread = Thread::current().filter(|_| !host.is_null())?;
        let Some(node) = thread.lock().sockets.look_up(&CStr::from_ptr(host).to_string_lossy()) else {
            return Some(libc::EAI_NONAME);
        };
        let mut hints = hints.as_ref().copied().unwrap_or(std::mem::zeroed());
        hints.ai_flags = hints.ai_flags & !libc::AI_ADDRCONFIG | libc::AI_NUMERICHOST | libc::AI_V4MAPPED;
        Some(real::getaddrinfo(format!("{}\0", address_of(node)).as_ptr().cast(), service, &hints, found))
    }

    /// A proxy in the environment is not in the simulated network. Finding the original could allocate, and
    /// an allocator may call this, so it goes to another function that does the same.
    fn getenv(name: *const c_char) -> *mut c_char {
        unsafe extern "C" {
            fn secure_getenv(name: *const c_char) -> *mut c_char;
        }
        let is_proxy = |it: &[u8; 6]| it.eq_ignore_ascii_case(b"_proxy");
        let is_hidden = CStr::from_ptr(name).to_bytes().last_chunk().is_some_and(is_proxy) && Thread::current().is_some();
        Some(if is_hidden { std::ptr::null_mut() } else { secure_getenv(name) })
    }
}
