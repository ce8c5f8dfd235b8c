//! Gives a node's thread seeded entropy, by replacing two functions of the C library for the whole
//! test program. That makes `HashMap` and every version of `rand` from 0.7 to 0.10 repeatable.

use happens_before_test::library::Random;
use libc::{c_long, c_void};
use rand_core::Rng;
use std::cell::RefCell;
use std::sync::atomic::{AtomicPtr, Ordering::Relaxed};

thread_local! {
    /// Set only on a node's thread.
    static RANDOM: RefCell<Option<Random>> = const { RefCell::new(None) };
}

/// Makes this thread a node's.
pub fn seed(random: Random) {
    RANDOM.set(Some(random));
}

pub fn is_seeded() -> bool {
    RANDOM.with_borrow(Option::is_some)
}

/// The standard library and `rand` 0.9 and later call this.
///
/// # Safety
/// `buffer` must be valid for `length` bytes, as the C function requires.
#[unsafe(no_mangle)]
unsafe extern "C" fn getrandom(buffer: *mut u8, length: usize, flags: u32) -> isize {
    // SAFETY: this is the call that the C library would make.
    unsafe {
        syscall(libc::SYS_getrandom, buffer as c_long, length as c_long, flags.into(), 0, 0, 0)
            as isize
    }
}

/// `rand` 0.7 and 0.8 make the system call through this. The C function is variadic, but on Linux
/// for x86-64 and AArch64 that does not change where its arguments are.
///
/// # Safety
/// The arguments must be valid for the system call with this number.
#[unsafe(no_mangle)]
unsafe extern "C" fn syscall(
    number: c_long,
    a: c_long,
    b: c_long,
    c: c_long,
    d: c_long,
    e: c_long,
    f: c_long,
) -> c_long {
    if number == libc::SYS_getrandom && b > 0 && is_seeded() {
        let mut bytes = vec![0; b as usize];
        RANDOM.with_borrow_mut(|random| random.iter_mut().for_each(|it| it.fill_bytes(&mut bytes)));
        // SAFETY: the caller's buffer has this length, and the vector is a new allocation.
        unsafe { (a as *mut u8).copy_from_nonoverlapping(bytes.as_ptr(), bytes.len()) };
        return b;
    }
    // A `OnceLock` would itself wait through this function.
    static ORIGINAL: AtomicPtr<c_void> = AtomicPtr::new(std::ptr::null_mut());
    type Syscall = unsafe extern "C" fn(c_long, ...) -> c_long;
    // SAFETY: the next definition of `syscall` is the C library's, which has this type.
    unsafe {
        if ORIGINAL.load(Relaxed).is_null() {
            ORIGINAL.store(libc::dlsym(libc::RTLD_NEXT, c"syscall".as_ptr()), Relaxed);
        }
        std::mem::transmute::<*mut c_void, Syscall>(ORIGINAL.load(Relaxed))(
            number, a, b, c, d, e, f,
        )
    }
}
